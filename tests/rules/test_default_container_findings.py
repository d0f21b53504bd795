"""In development, kafkalint omits harmless Compose misconfigurations and exposure by default."""

import pytest
from invocation import audit_files

pytestmark = pytest.mark.usefixtures("tree")

PROJECT = """\
services:
  zookeeper:
    image: zookeeper:3.9
    ports: ["2181:2181"]
  kafka:
    image: confluentinc/cp-kafka:7.6.1
    ports: ["9092:9092", "9400:9400"]
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_LISTENERS: INTERNAL://:29092,HOST://:39092
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka:29092,HOST://localhost:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INTERNAL:PLAINTEXT,HOST:PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
      KAFKA_SSL_KEY_PASSWORD: kT9w-r2Lq-88xz
"""


def finding_names(**options: object) -> set[str]:
    report = audit_files({"compose.yml": PROJECT}, **options)
    return {finding.name for finding in report.findings}


@pytest.mark.parametrize(
    ("needed", "spare"),
    [
        ("published-port-mismatch/advertised-port-closed", "published-port-mismatch/no-listener"),
        ("rf-exceeds-brokers/used-topic", "rf-exceeds-brokers/unused-topic"),
    ],
)
def test_problem_is_pedantic_unless_it_affects_clients(needed: str, spare: str) -> None:
    by_default = finding_names(environment="development")

    assert needed in by_default
    assert spare not in by_default
    assert spare in finding_names(environment="development", pedantic=True)


@pytest.mark.parametrize("name", ["control-port-exposed/zookeeper-client", "secret-in-plaintext"])
def test_exposure_is_accepted_in_development(name: str) -> None:
    assert name in finding_names(environment="production")
    assert name not in finding_names(environment="development")
