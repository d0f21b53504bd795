"""Resources that the Strimzi operator rejects, ignores or warns about are reported.

The cases come from the source of Strimzi 1.2.0, grouped by the class that checks them. A case that
only causes a warning is named after the warning's reason.
"""

from typing import Any

import pytest
from invocation import audit_files

pytestmark = pytest.mark.usefixtures("tree")


ORDERS = """\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: orders
spec:
  kafka:
    version: 4.3.1
    listeners:
      - name: secure
        port: 9093
        type: internal
        tls: true
        authentication:
          type: scram-sha-512
    config:
      default.replication.factor: 3
      min.insync.replicas: 2
  entityOperator:
    topicOperator: {}
    userOperator: {}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: nodes
  labels:
    strimzi.io/cluster: orders
spec:
  replicas: 3
  roles: [broker, controller]
  storage:
    type: persistent-claim
    size: 100Gi
"""
REFUSED = "strimzi-resource-refused"
DROPPED = "strimzi-forbidden-config"
METRICS = """\
---
apiVersion: v1
kind: ConfigMap
metadata: {name: metrics}
data: {kafka-metrics.yml: "rules: []"}
"""
OLDER = (("strimzi.io/v1", "strimzi.io/v1beta2"), ("4.3.1", "3.9.0"))
"""Replacements that select API v1beta2 and Kafka 3.9, which still supports ZooKeeper."""

LISTENER = """\
      - name: secure
        port: 9093
        type: internal
        tls: true
        authentication:
          type: scram-sha-512
"""


def listener(text: str) -> tuple[str, str]:
    """Return an (old, new) edit that replaces the listener; "; " separates fields in `text`."""
    lines = "".join(f"        {line}\n" for line in text.split("; "))
    return LISTENER, f"      - {lines.lstrip()}"


VERDICTS: dict[str, tuple[Any, ...]] = {
    # ListenersValidator
    "invalid listener name": (("name: secure", "name: Secure"), REFUSED),
    "reserved port": (("port: 9093", "port: 9999"), REFUSED),
    "port below 9092": (("port: 9093", "port: 9091"), REFUSED),
    "repeated name": ((LISTENER, LISTENER + LISTENER.replace("9093", "9094")), REFUSED),
    "repeated port": ((LISTENER, LISTENER + LISTENER.replace("secure", "other")), REFUSED),
    "route without TLS": (listener("name: a; port: 9094; type: route; tls: false"), REFUSED),
    "client certificates without TLS": (
        listener("name: a; port: 9094; type: internal; tls: false; authentication: {type: tls}"),
        REFUSED,
    ),
    "own certificate without TLS": (
        listener(
            "name: a; port: 9094; type: internal; tls: false; "
            "configuration: {brokerCertChainAndKey: {secretName: a, certificate: b, key: c}}"
        ),
        REFUSED,
    ),
    "ingress without hosts": (listener("name: a; port: 9094; type: ingress; tls: true"), REFUSED),
    "TLSRoute without parents": (
        listener(
            "name: a; port: 9094; type: tlsroute; tls: true; "
            'configuration: {bootstrap: {host: a.example.com}, hostTemplate: "b-{nodeId}"}'
        ),
        REFUSED,
    ),
    "source ranges on a node port": (
        listener(
            "name: a; port: 9094; type: nodeport; tls: true; "
            "configuration: {loadBalancerSourceRanges: [10.0.0.0/8]}"
        ),
        REFUSED,
    ),
    "node port on an internal listener": (
        listener(
            "name: a; port: 9094; type: internal; tls: true; "
            "configuration: {brokers: [{broker: 0, nodePort: 32000}]}"
        ),
        REFUSED,
    ),
    # KafkaCluster
    "default RF above the brokers": (("factor: 3", "factor: 5"), "rf-exceeds-brokers"),
    "offsets RF above the brokers": (
        ("default.replication", "offsets.topic.replication.factor: 5\n      default.replication"),
        "rf-exceeds-brokers",
    ),
    "transaction RF above the brokers": (
        ("min.insync", "transaction.state.log.replication.factor: 5\n      min.insync"),
        "rf-exceeds-brokers",
    ),
    "transaction min ISR above the brokers": (
        ("min.insync", "transaction.state.log.min.isr: 4\n      min.insync"),
        REFUSED,
    ),
    "value that Kafka does not take": (("replicas: 2", "replicas: two"), "invalid-value"),
    "unsupported Kafka version": (("4.3.1", "3.9.0"), REFUSED),
    "old metadata version": (("4.3.1", "4.3.1\n    metadataVersion: 3.2-IV0"), REFUSED),
    "both limits for free space": (
        (
            "    config:",
            "    quotas:\n      minAvailableBytesPerVolume: 1\n"
            "      minAvailableRatioPerVolume: 0.1\n    config:",
        ),
        REFUSED,
    ),
    # JmxPrometheusExporterModel
    "metrics from a key that the ConfigMap lacks": (
        (
            "    config:",
            "    metricsConfig:\n      type: jmxPrometheusExporter\n      valueFrom:\n"
            "        configMapKeyRef: {name: metrics, key: kafka.yml}\n    config:",
        ),
        ("size: 100Gi\n", f"size: 100Gi\n{METRICS}"),
        REFUSED,
    ),
    # CruiseControlMetricsReporter
    "Cruise Control with one broker": (
        ("  replicas: 3", "  replicas: 1"),
        ("  entityOperator:", "  cruiseControl: {}\n  entityOperator:"),
        REFUSED,
    ),
    # NodePoolUtils
    "no controller": (("[broker, controller]", "[broker]"), REFUSED),
    "no broker": (("[broker, controller]", "[controller]"), REFUSED),
    "no roles": (("[broker, controller]", "[]"), REFUSED),
    "no replicas": (("  replicas: 3", "  replicas: 0"), REFUSED),
    # StorageUtils
    "claim without a size": (("    size: 100Gi\n", ""), REFUSED),
    "JBOD without volumes": (
        ("persistent-claim\n    size: 100Gi", "jbod\n    volumes: []"),
        REFUSED,
    ),
    "misspelt type of storage": (("type: persistent-claim", "type: jbodd"), REFUSED),
    # KafkaSpecChecker
    "KafkaDefaultReplicationFactor": (
        ("      default.replication.factor: 3\n", ""),
        "replication-factor-below-two",
    ),
    "KafkaMinInsyncReplicas": (("      min.insync.replicas: 2\n", ""), "min-isr-too-low"),
    "KafkaStorage": (
        ("persistent-claim\n    size: 100Gi", "ephemeral"),
        ("  replicas: 3", "  replicas: 1"),
        "data-not-persistent",
    ),
    "KafkaKRaftControllerNodeCount, two": (("  replicas: 3", "  replicas: 2"), "quorum-too-small"),
    "KafkaKRaftControllerNodeCount, even": (("  replicas: 3", "  replicas: 4"), "quorum-even-size"),
    # KafkaConfiguration, by KafkaClusterSpec.FORBIDDEN_PREFIXES
    "listeners of Kafka's own": (
        ("min.insync", "listeners: PLAINTEXT://:9092\n      min.insync"),
        DROPPED,
    ),
    "rack of a broker": (("min.insync", "broker.rack: a\n      min.insync"), DROPPED),
}


def rules(text: str) -> set[str]:
    """Audit the manifest, and return the rule id and the "rule/code" name of each finding."""
    report = audit_files({"kafka.yaml": text}, pedantic=True)
    return {name for finding in report.findings for name in (finding.rule.id, finding.name)}


@pytest.mark.slow
@pytest.mark.parametrize("condition", VERDICTS)
def test_condition_that_the_operator_objects_to_is_found(condition: str) -> None:
    *changes, rule = VERDICTS[condition]
    text = ORDERS
    for old, new in changes:
        assert old in text
        text = text.replace(old, new)
    assert rule in rules(text)


def test_resource_that_the_operator_accepts_has_no_objection() -> None:
    found = rules(ORDERS)
    assert not {REFUSED, DROPPED, "strimzi-api-removed"} & found


@pytest.mark.parametrize(
    "key",
    ["ssl.cipher.suites", "zookeeper.connection.timeout.ms", "controller.quorum.fetch.timeout.ms"],
)
def test_exception_from_a_forbidden_prefix_is_passed_on(key: str) -> None:
    assert DROPPED not in rules(ORDERS.replace("min.insync", f"{key}: 1\n      min.insync"))


def test_passwords_without_tls_are_accepted_and_reported() -> None:
    found = rules(ORDERS.replace("tls: true", "tls: false"))
    assert REFUSED not in found
    assert "sasl-over-plaintext" in found


@pytest.mark.parametrize(
    "version", ["3.9.0.1.4", "3.9.2", "3.9.9"], ids=["vendor", "last patch", "later patch"]
)
def test_version_that_some_operator_runs_is_not_refused(version: str) -> None:
    older = ORDERS.replace(*OLDER[0]).replace("4.3.1", version)
    assert f"{REFUSED}/version-not-in-api" not in rules(older)
