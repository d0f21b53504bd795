"""Passwords in JAAS files, which are reported if the repository contains them."""

from pathlib import Path

import pytest
from directories import commit, write
from invocation import audit_files

COMPOSE = """
services:
  kafka:
    image: wurstmeister/kafka:2.13-2.8.1
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zk:2181
      KAFKA_LISTENERS: SASL_SSL://:9092
      KAFKA_OPTS: -Djava.security.auth.login.config=/etc/kafka/jaas.conf
    volumes: ["./jaas.conf:/etc/kafka/jaas.conf"]
"""
CHART = "apiVersion: v2\nname: kafka\nversion: 1.0.0\n"
TEMPLATE = """
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  template:
    spec:
      volumes: [{name: jaas, configMap: {name: jaas}}]
      containers:
        - name: kafka
          image: wurstmeister/kafka:2.13-2.8.1
          volumeMounts: [{name: jaas, mountPath: /etc/jaas}]
          env:
            - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zk:2181"}
            - {name: KAFKA_OPTS, value: -Djava.security.auth.login.config=/etc/jaas/jaas.conf}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: jaas}
data:
  jaas.conf: |
"""
JAAS = 'KafkaServer { a.PlainLoginModule required username="broker" password="%s"; };'

pytestmark = pytest.mark.usefixtures("tree")


def reported_rules(files: dict[str, str]) -> list[str]:
    write(Path(), files)
    commit()
    report = audit_files(select=("secret-in-plaintext", "default-credentials"))
    return [finding.rule.id for finding in report.findings]


@pytest.mark.parametrize(
    ("password", "ignored", "expected"),
    [
        ("Kq0p2Zr7", "", ["secret-in-plaintext"]),
        (r"Kq0p\\2Zr7", "", ["secret-in-plaintext"]),
        ("Kq0p2Zr7", "jaas.conf", []),
        ("broker-secret", "", ["default-credentials"]),
        ("broker-secret", "jaas.conf", ["default-credentials"]),
    ],
)
def test_ignored_file_is_reported_only_if_guessable(
    password: str, ignored: str, expected: list[str]
) -> None:
    files = {"compose.yml": COMPOSE, "jaas.conf": JAAS % password, ".gitignore": ignored}
    assert reported_rules(files) == expected


@pytest.mark.parametrize(
    ("password", "expected"),
    [("Kq0p2Zr7", ["secret-in-plaintext"]), ("{{ .Values.password }}", [])],
)
def test_only_a_literal_in_a_template_is_reported(password: str, expected: list[str]) -> None:
    files = {
        "kafka/Chart.yaml": CHART,
        "kafka/values.yaml": "password: Yz3d8fKq\n",
        "kafka/templates/kafka.yaml": f"{TEMPLATE}    {JAAS % password}\n",
    }
    assert reported_rules(files) == expected
