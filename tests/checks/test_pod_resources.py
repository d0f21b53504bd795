"""Checks of Kafka pods' liveness probes, volume sizes, spreading and memory limits."""

import pytest
from directories import Tree
from invocation import audit_files

STATEFUL_SET = """\
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ledger}
spec:
  replicas: 3
  template:
    metadata: {labels: {app: ledger}}
    spec:
      containers:
        - name: broker
          image: confluentinc/cp-kafka:7.9.0
          ports:
            - {name: data, containerPort: 19092}
            - {name: raft, containerPort: 19093}
          env:
            - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:19092,RAFT://:19093"}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: RAFT}
            - {name: KAFKA_HEAP_OPTS, value: -Xms7g -Xmx7g}
"""
STRIMZI = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: ledger}
spec:
  kafka:
    replicas: 3
    listeners: []
    storage: STORAGE
  zookeeper: {replicas: 3, storage: {type: ephemeral}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: entries, labels: {strimzi.io/cluster: ledger}}
spec: {partitions: 1, replicas: 3, config: {retention.bytes: 12000000000}}
"""
CHART = """\
apiVersion: v2
name: ledger
version: 1.0.0
dependencies: [{name: kafka, version: 25.3.5, repository: "https://charts.bitnami.com/bitnami"}]
"""


def codes(rule: str, *, pedantic: bool = False) -> set[str]:
    report = audit_files(pedantic=pedantic)
    assert report.clusters
    return {finding.problem.code for finding in report.findings if finding.rule.id == rule}


def stateful_set(*container_fields: str) -> dict[str, str]:
    lines = [f"          {field}\n" for field in container_fields]
    return {"ledger.yaml": STATEFUL_SET + "".join(lines)}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("action", "is_reported"),
    [
        ("tcpSocket: {port: 19092}", True),
        ("tcpSocket: {port: data}", True),
        ("exec: {command: [nc, -z, localhost, '19092']}", True),
        ("tcpSocket: {port: raft}", False),
        ("tcpSocket: {port: 5556}", False),
        ("exec: {command: [nc, -z, localhost, '19093']}", False),
        ("exec: {command: [kafka-topics, --bootstrap-server, 'other:19092', --list]}", False),
    ],
)
def test_only_a_probe_of_the_broker_port_interrupts_recovery(
    tree: Tree, action: str, is_reported: bool
) -> None:
    tree(stateful_set(f"livenessProbe: {{{action}}}"))
    assert bool(codes("liveness-probe-harmful", pedantic=True)) is is_reported


@pytest.mark.parametrize(("brokers", "is_reported"), [(0, False), (3, True)])
def test_chart_probes_the_broker_port_only_on_dedicated_brokers(
    tree: Tree, brokers: int, is_reported: bool
) -> None:
    tree({"Chart.yaml": CHART, "values.yaml": f"kafka:\n  broker:\n    replicaCount: {brokers}\n"})
    assert bool(codes("liveness-probe-harmful", pedantic=True)) is is_reported


@pytest.mark.parametrize(
    ("storage", "expected"),
    [
        ("{type: persistent-claim, size: 10Gi}", {"size-limits-too-high"}),
        ("{type: ephemeral, sizeLimit: 10Gi}", {"size-limits-too-high"}),
        ("{type: ephemeral, size: 10Gi}", set()),
    ],
)
def test_size_limits_are_compared_with_the_capacity_of_the_volume_type(
    tree: Tree, storage: str, expected: set[str]
) -> None:
    tree({"ledger.yaml": STRIMZI.replace("STORAGE", storage)})
    assert codes("retention-exceeds-capacity") == expected


@pytest.mark.parametrize(
    ("persistence", "is_reported"),
    [("enabled: true", True), ("enabled: false", False), ("existingClaim: ledger", False)],
)
def test_chart_size_applies_only_to_claims_that_the_chart_creates(
    tree: Tree, persistence: str, is_reported: bool
) -> None:
    values = f"kafka:\n  controller:\n    persistence: {{size: 2Gi, {persistence}}}\n"
    tree({"Chart.yaml": CHART, "values.yaml": values})
    assert bool(codes("retention-exceeds-capacity", pedantic=True)) is is_reported


def test_missing_spread_is_reported_by_default(tree: Tree) -> None:
    tree(stateful_set())
    assert codes("pods-not-spread") == {"spread-missing"}


def test_preferred_spread_is_pedantic(tree: Tree) -> None:
    tree({"Chart.yaml": CHART})
    assert codes("pods-not-spread") == set()
    assert codes("pods-not-spread", pedantic=True) == {"spread-only-preferred"}


def test_tight_memory_limit_does_not_hide_a_probe_with_the_same_heap(tree: Tree) -> None:
    probe = "readinessProbe: {exec: {command: [kafka-topics, --list]}}"
    tree(stateful_set(probe, "resources: {limits: {memory: 8Gi}}"))
    assert codes("memory-misconfigured") == {"healthcheck-inherits-heap"}
