"""A client's bootstrap servers may be IPv6 addresses."""

import pytest
from invocation import Audit

COMPOSE = """services:
  kafka:
    image: apache/kafka:4.1.0
  console:
    image: redpandadata/console:v3.1.0
    environment:
      {variable}: "{servers}"
"""


@pytest.mark.parametrize("variable", ["KAFKA_BROKERS", "KAFKA_SEEDS"])
@pytest.mark.parametrize(
    ("servers", "codes"), [("[::1]:9092", ["localhost"]), ("[fd00::1]:9092", [])]
)
def test_only_loopback_is_the_own_container(
    audit: Audit, variable: str, servers: str, codes: list[str]
) -> None:
    files = {"compose.yml": COMPOSE.format(variable=variable, servers=servers)}

    report = audit(files, select=("client-cannot-connect",))

    assert [finding.code for finding in report.findings] == codes


REGISTRY = """apiVersion: apps/v1
kind: Deployment
metadata: {name: registry}
spec:
  template:
    spec:
      containers:
        - name: registry
          image: confluentinc/cp-schema-registry:7.8.0
          env:
            - {name: SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS, value: "[::1]:9092"}
"""
MOUNTING = """services:
  kafka:
    image: apache/kafka:4.1.0
  console:
    image: redpandadata/console:v3.1.0
    volumes: [./config.yaml:/etc/console/config.yaml]
"""


@pytest.mark.parametrize("host", ["localhost", "[::1]"])
@pytest.mark.parametrize(
    "files",
    [
        {"registry.yaml": REGISTRY},
        {"compose.yml": MOUNTING, "config.yaml": 'kafka:\n  brokers: ["[::1]:9092"]\n'},
    ],
    ids=["pod without a broker", "mounted file"],
)
def test_loopback_is_found_like_localhost(audit: Audit, files: dict[str, str], host: str) -> None:
    files = {path: text.replace("[::1]", host) for path, text in files.items()}

    report = audit(files, select=("client-cannot-connect",))

    assert [finding.rule.id for finding in report.findings] == ["client-cannot-connect"]
