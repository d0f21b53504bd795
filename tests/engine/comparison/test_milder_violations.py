"""Replacing a violation with a milder one is not a new finding, but the reverse is."""

import pytest
from invocation import audit_files

from kafkalint.engine.comparison import Comparison
from kafkalint.engine.comparison.matching import FindingMatcher
from kafkalint.engine.report import Report

BROKER = """\
process.roles=broker
node.id=1
controller.quorum.voters=7@c1:9093,8@c2:9093,9@c3:9093
controller.listener.names=CONTROLLER
listeners=APPS://:9092,PEERS://:9094
inter.broker.listener.name=PEERS
listener.security.protocol.map=APPS:SASL_SSL,PEERS:{peers},CONTROLLER:SSL
default.replication.factor={default}
offsets.topic.replication.factor={offsets}
min.insync.replicas={min_isr}
"""
TOPIC = """\
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata: {{name: {topic}, labels: {{strimzi.io/cluster: shop}}}}
spec: {{partitions: 3, replicas: {declared}, config: {{min.insync.replicas: {min_isr}}}}}
"""
CONTAINER = """\
services:
  kafka:
    image: confluentinc/cp-kafka:7.6.1
    ports: ["{address}:9092:9092"]
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zk.internal:2181
      KAFKA_ADVERTISED_LISTENERS: APPS://shop.internal:9092,PEERS://kafka:9094
      KAFKA_INTER_BROKER_LISTENER_NAME: PEERS
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: APPS:SASL_PLAINTEXT,PEERS:SSL
      KAFKA_SASL_ENABLED_MECHANISMS: {mechanism}
"""
SAFE_VALUES = {"peers": "SASL_SSL", "default": 3, "offsets": 3, "declared": 3, "min_isr": 2}

pytestmark = pytest.mark.usefixtures("tree")


def audit_broker(comment: str = "", topic: str = "orders", **changed: object) -> Report:
    values = {**SAFE_VALUES, **changed, "topic": topic}
    broker = comment + BROKER.format_map(values)
    return audit_files({"server.properties": broker, "topic.yaml": TOPIC.format_map(values)})


def new_violations(base: Report, head: Report) -> set[str]:
    is_old = FindingMatcher(
        Comparison(base, head, "main", {}), (*base.active, *base.implied), inherits=True
    ).matches
    violations = (finding for finding in head.active if finding.requirements)
    return {finding.rule.id for finding in violations if not is_old(finding)}


@pytest.mark.slow
@pytest.mark.parametrize("min_isr", [1, 2])
@pytest.mark.parametrize("replicas", [2, 3])
@pytest.mark.parametrize("topic", ["default", "offsets", "declared"])
def test_adding_replicas_to_a_single_one(topic: str, replicas: int, min_isr: int) -> None:
    single = audit_broker(min_isr=min_isr, **{topic: 1})
    replicated = audit_broker(min_isr=min_isr, **{topic: replicas})
    assert not new_violations(single, replicated)
    assert new_violations(replicated, single)


@pytest.mark.slow
@pytest.mark.parametrize("topic", ["default", "offsets", "declared"])
def test_third_replica_before_raising_min_isr(topic: str) -> None:
    assert not new_violations(
        audit_broker(min_isr=1, **{topic: 2}), audit_broker(min_isr=1, **{topic: 3})
    )


def test_replaced_violation_must_have_the_same_subject() -> None:
    base = audit_broker(topic="orders", declared=1)
    head = audit_broker(topic="invoices", declared=2)
    assert "replication-factor-below-three" in new_violations(base, head)


def test_another_violation_of_equal_severity_is_new() -> None:
    assert new_violations(audit_broker(min_isr=1), audit_broker(min_isr=3)) == {
        "min-isr-blocks-writes"
    }


def test_same_problem_is_new_if_it_violates_a_requirement_that_was_met() -> None:
    authenticated = audit_broker(peers="SASL_PLAINTEXT")
    anonymous = audit_broker(peers="PLAINTEXT")
    assert new_violations(authenticated, anonymous) == {"inter-broker-plaintext"}
    assert not new_violations(anonymous, authenticated)


def test_replacing_a_suppressed_violation_is_an_improvement_too() -> None:
    base = audit_broker("# kafkalint: ignore-file[replication] until March\n", default=1)
    assert base.suppressed
    assert not new_violations(base, audit_broker(default=2))


def audit_container(mechanism: str, address: str) -> Report:
    return audit_files({"compose.yml": CONTAINER.format(mechanism=mechanism, address=address)})


@pytest.mark.parametrize(("address", "is_new"), [("0.0.0.0", True), ("127.0.0.1", False)])
def test_milder_violation_is_new_if_its_listener_becomes_public(address: str, is_new: bool) -> None:
    base = audit_container("PLAIN", "127.0.0.1")
    head = audit_container("SCRAM-SHA-512", address)
    assert ("sasl-over-plaintext" in new_violations(base, head)) is is_new
