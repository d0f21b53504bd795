"""kafkalint reports drift between a real cluster and its files only if one of them has changed."""

from collections.abc import Iterator
from contextlib import chdir
from pathlib import Path
from typing import NamedTuple

import pytest
from confluent_kafka.admin import ConfigResource, NewTopic
from directories import Tree
from harness import auditing, topologies
from harness.cluster import Cluster
from harness.installation import Kafka

from kafkalint import audit
from kafkalint.engine.report import Report
from kafkalint.readers.live import model, notices

BROKER = ConfigResource.Type.BROKER


class Drift(NamedTuple):
    """A drift finding: its rule id, the text that identifies what differs, and its line number."""

    rule: str
    subject: str
    line: int


@pytest.fixture(scope="module")
def cluster(newest_kafka: Kafka, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    directory = tmp_path_factory.mktemp("drift")
    settings = {"log.retention.hours": "168", "log.dirs": "data"}  # reported as an absolute path
    with topologies.three_racks(newest_kafka, directory, settings) as running:
        yield running


def audit_drift(cluster: Cluster, options: audit.Options) -> Report:
    """Compare the running cluster with the files in the working directory."""
    snapshot = auditing.snapshot_of(cluster.client_config)
    return audit.audit_against(
        model.cluster(snapshot), notices.snapshot_notices(snapshot), ["."], options
    )


def drift_from_node_files(cluster: Cluster) -> set[Drift]:
    """Return the drift between the cluster and the files that its nodes were started from."""
    options = audit.Options(select=("drift", "data-left-behind"), exclude=("data/",))
    with chdir(cluster.nodes[1].directory.parent):
        report = audit_drift(cluster, options)
    return {
        Drift(finding.rule.id, finding.subject, finding.locations[0].line)
        for finding in report.active
    }


def line_of(file: Path, key: str) -> int:
    lines = file.read_text().splitlines()
    return next(number for number, line in enumerate(lines, 1) if line.startswith(f"{key}="))


def test_unchanged_cluster_has_no_drift(cluster: Cluster) -> None:
    assert drift_from_node_files(cluster) == set()


def test_dynamic_change_is_distinguished_from_unapplied_change(cluster: Cluster) -> None:
    file = cluster.nodes[2].file
    original = file.read_text()
    file.write_text(original.replace("num.io.threads=2", "num.io.threads=4"))
    cluster.configure(BROKER, "1", "log.retention.ms", "3600000")
    cluster.configure(BROKER, "3", "num.network.threads", "3")
    try:
        drift = drift_from_node_files(cluster)
    finally:
        file.write_text(original)
        cluster.configure(BROKER, "1", "log.retention.ms", None)
        cluster.configure(BROKER, "3", "num.network.threads", None)
    changed, unapplied = "changed-while-running", "change-never-applied"
    assert drift == {
        Drift(
            changed,
            "difference log.retention.ms of broker 1",
            line_of(cluster.nodes[1].file, "log.retention.hours"),
        ),
        Drift(
            changed,
            "difference num.network.threads of broker 3",
            line_of(cluster.nodes[3].file, "num.network.threads"),
        ),
        Drift(unapplied, "difference num.io.threads of broker 2", line_of(file, "num.io.threads")),
    }


def test_brokers_are_compared_with_strimzi_resources(cluster: Cluster, tree: Tree) -> None:
    tree({"kafka.yaml": STRIMZI})
    report = audit_drift(cluster, audit.Options(select=("drift",)))
    assert {
        (finding.rule.id, finding.locations[0].line, finding.message) for finding in report.active
    } == {
        (
            "change-never-applied",
            9,
            f"{RETENTION} is 24 in the files but still 168 in the cluster.",
        ),
        (
            "change-never-applied",
            15,
            "The number of brokers is 4 in the files but still 3 in the cluster.",
        ),
    }


RETENTION = "log.retention.hours of brokers 1 to 3"
STRIMZI = """\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: orders}
spec:
  kafka:
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
    config:
      num.io.threads: 2
      log.retention.hours: 24
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: nodes, labels: {strimzi.io/cluster: orders}}
spec:
  replicas: 4
  roles: [broker, controller]
  storage: {type: persistent-claim, size: 1Gi}
"""


def test_topics_are_compared_with_declared_topics(cluster: Cluster, tree: Tree) -> None:
    cluster.create_topics(NewTopic("orders", 3, 3), NewTopic("invoices", 3, 3))
    tree({"topics.tf": TOPICS})
    report = audit_drift(cluster, audit.Options(select=("drift",)))
    assert {
        (finding.rule.id, finding.subject, finding.locations[0].line) for finding in report.active
    } == {
        ("change-never-applied", "difference partitions of topic orders", 4),
        ("only-in-the-files", "difference topic returns", 7),
        ("only-in-the-cluster", "difference topic invoices", 0),
    }


TOPICS = """\
resource "kafka_topic" "orders" {
  name               = "orders"
  replication_factor = 3
  partitions         = 6
}

resource "kafka_topic" "returns" {
  name               = "returns"
  replication_factor = 3
  partitions         = 6
}
"""
