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
