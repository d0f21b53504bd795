"""A fix must not cause another finding, even where one setting affects several rules."""

from collections.abc import Mapping

import pytest
from directories import Tree

from kafkalint import audit
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.fixes import rounds

from .deployments import EVERYTHING

THREE_BROKERS = """\
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
advertised.listeners=PLAINTEXT://k1:9092
log.dirs=/var/lib/kafka
"""
ONE_BROKER = """\
services:
  kafka:
    image: apache/kafka:4.3.0
    environment:
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR: 1
"""
NEEDS_ZOOKEEPER = """\
services:
  zookeeper:
    image: confluentinc/cp-zookeeper:7.9.1
    environment: {ZOOKEEPER_CLIENT_PORT: 2181}
  kafka:
    image: confluentinc/cp-kafka:latest
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
"""
UNCLEAN_ON_TWO = "services:\n" + "".join(
    f"""\
  kafka{number}:
    image: apache/kafka:4.3.0
    environment:
      KAFKA_NODE_ID: {number}
      KAFKA_PROCESS_ROLES: broker
      KAFKA_CONTROLLER_QUORUM_VOTERS: 9@controller:9093
      KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE: "{enabled}"
"""
    for number, enabled in ((1, "false"), (2, "true"), (3, "true"))
)
SCHEMA_HISTORY = """\
resource "kafka_topic" "history" {
  name               = "shop-schema-history"
  partitions         = 1
  replication_factor = 3
  config = {
    "cleanup.policy"  = "delete"
    "retention.bytes" = "-1"
    "retention.ms"    = "604800000"
  }
}
"""


def _with_rf(default: int, offsets: int) -> str:
    return (
        f"{THREE_BROKERS}default.replication.factor={default}\n"
        f"offsets.topic.replication.factor={offsets}\n"
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("rule", "path", "text"),
    [
        ("min-isr-too-low", "server.properties", _with_rf(default=1, offsets=3)),
        ("min-isr-too-low", "server.properties", _with_rf(default=3, offsets=2)),
        ("replication-factor-below-two", "server.properties", _with_rf(default=1, offsets=1)),
        ("replication-factor-below-three", "server.properties", _with_rf(default=2, offsets=2)),
        ("internal-topic-durability", "server.properties", _with_rf(default=2, offsets=1)),
        ("rf-exceeds-brokers", "compose.yml", ONE_BROKER),
        ("latest-without-zookeeper", "compose.yml", NEEDS_ZOOKEEPER),
        ("config-drift", "compose.yml", UNCLEAN_ON_TWO),
        ("state-topic-expires", "main.tf", SCHEMA_HISTORY),
    ],
)
def test_fix_brings_no_other_finding(tree: Tree, rule: str, path: str, text: str) -> None:
    tree({path: text})

    version = "3.6" if path == "server.properties" else None

    def audit_contents(*select: str, contents: Mapping[str, bytes] = {}) -> audit.Audit:
        options = audit.Options(
            kafka_version=version, select=select, pedantic=True, contents=contents, writes=True
        )
        return audit.audit_with_sources(["."], options)

    before = {(finding.rule.id, finding.subject) for finding in audit_contents().report.active}
    assert rule in {found for found, _ in before}

    fixed = rounds.fix(lambda contents: audit_contents(rule, contents=contents), EVERYTHING)

    left = audit_contents(contents=fixed.contents).report
    after = [finding for finding in left.active if finding.severity > Severity.LOW]
    assert {(finding.rule.id, finding.subject) for finding in after} <= before


@pytest.mark.parametrize(("environment", "is_edited"), [("test", False), ("development", True)])
def test_edit_does_not_replace_a_problem_by_another_of_its_rule(
    tree: Tree, environment: str, is_edited: bool
) -> None:
    text = NEEDS_ZOOKEEPER.replace(":latest", ":7.9.1").replace(
        "kafka:9092", "kafka:9092,HOST://localhost:9094"
    )
    text = (
        f"{text}      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT\n"
        '    ports: ["19094:9094"]\n'
    )
    tree({"compose.yml": text})

    def audit_addresses(contents: Mapping[str, bytes]) -> audit.Audit:
        select = ("advertised-listener-unusable",)
        options = audit.Options(
            environment=environment, select=select, contents=contents, writes=True
        )
        return audit.audit_with_sources(["."], options)

    fixed = rounds.fix(audit_addresses, EVERYTHING)

    assert bool(fixed.contents) is is_edited
    left = audit.with_edits(fixed.left, fixed.sources)
    assert all("local-only" in str(finding.solution.objection) for finding in left.active)
