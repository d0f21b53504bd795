"""`maintenance/show_model.py` prints each value of the model with its origin and its maker."""

import subprocess
import sys
from pathlib import Path

import pytest
from directories import Tree

from kafkalint.core.record import Record

COMPOSE = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    command: [/etc/kafka/docker/run, --override, ssl.key.password=tr0ub4dor-in-command]
    environment:
      KAFKA_DEFAULT_REPLICATION_FACTOR: 1
      KAFKA_MIN_INSYNC_REPLICAS: ${MIN_ISR}
      KAFKA_SSL_KEYSTORE_PASSWORD: tr0ub4dor-in-variable
      DB_PASS: tr0ub4dor-of-another-program
    healthcheck: {test: "curl -u admin:tr0ub4dor-in-probe localhost"}
"""
KAFKA_TEMPLATE = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: orders}
spec:
  kafka:
    replicas: {{ .Values.brokers }}
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
"""
TERRAFORM = """\
variable "hours" {
  default   = "tr0ub4dor-declared-sensitive"
  sensitive = true
}
resource "aws_msk_configuration" "orders" {
  server_properties = "log.retention.hours=${var.hours}"
}
resource "aws_msk_cluster" "orders" {
  configuration_info { arn = aws_msk_configuration.orders.arn }
}
"""


def trace(checkout: Path) -> str:
    command = [sys.executable, "-X", "utf8", checkout / "maintenance/show_model.py", "--trace", "."]
    return subprocess.run(command, capture_output=True, encoding="utf-8", check=True).stdout


@pytest.mark.slow
def test_values_have_origins_and_makers_but_no_secrets(tree: Tree, checkout: Path) -> None:
    tree({"compose.yml": COMPOSE, "main.tf": TERRAFORM})

    output = trace(checkout)

    settings = [line for line in output.splitlines() if " = " in line]
    lines = dict(line.strip().split(" = ", 1) for line in settings)
    assert "factor = <'1' (explicit) @ compose.yml:6>  # knowledge/images/" in output
    assert any("min.insync.replicas" in line and "compose.yml:7" in line for line in settings)
    assert {"ssl.keystore.password", "log.retention.hours"} <= lines.keys()
    assert "tr0ub4dor" not in output


@pytest.mark.slow
def test_release_has_its_reader_and_the_command_that_selects_it(tree: Tree, checkout: Path) -> None:
    tree(
        {
            "chart/Chart.yaml": "apiVersion: v2\nname: chart\nversion: 1.0.0\n",
            "chart/values.yaml": "brokers: 3\n",
            "chart/templates/kafka.yaml": KAFKA_TEMPLATE,
            "settings/small.yaml": "brokers: 1\n",
            "deploy.sh": "#!/bin/sh\nhelm install kafka ./chart -f settings/small.yaml\n",
        }
    )

    output = trace(checkout)

    assert output.startswith("settings/small.yaml#orders:  # readers/strimzi/")
    assert "  unit:  # readers/helm/" in output
    assert "    origin = deploy.sh:2\n" in output


def test_record_shows_its_fields_without_their_values() -> None:
    class Login(Record):
        user: str
        password: str

    assert repr(Login("admin", "tr0ub4dor")) == "Login(user, password)"
