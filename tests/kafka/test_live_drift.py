"""A running cluster held against the files that it was started from, and against changed ones."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

import pytest
from confluent_kafka.admin import ConfigResource, NewTopic
from harness import looking, shapes
from harness.cluster import Cluster
from harness.installation import Kafka

from kafkalint import audit
from kafkalint.readers.live import model, notices

BROKER = ConfigResource.Type.BROKER


class Drift(NamedTuple):
    """A difference: the rule that tells it, what differs, and the line of the file it is on."""

    rule: str
    subject: str
    line: int


@pytest.fixture(scope="module")
def cluster(newest: Kafka, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    directory = tmp_path_factory.mktemp("drift")
    settings = {"log.retention.hours": "168", "log.dirs": "data"}  # reported as an absolute path
    with shapes.three_racks(newest, directory, settings) as running:
        yield running


def differences(cluster: Cluster, monkeypatch: pytest.MonkeyPatch) -> set[Drift]:
    """What kafkalint says of the cluster held against the directory that its files are in."""
    directory = next(iter(cluster.nodes.values())).directory.parent
    monkeypatch.chdir(directory)
    snapshot = looking.take(cluster.settings)
    options = audit.Options(select=("drift", "data-left-behind"), exclude=("data/",))
    report = audit.audit_against(
        model.cluster(snapshot), notices.snapshot_notices(snapshot), ["."], options
    )
    return {
        Drift(finding.rule.id, finding.subject, finding.locations[0].line)
        for finding in report.active
    }


def line_of(file: Path, key: str) -> int:
    lines = file.read_text().splitlines()
    return next(n for n, line in enumerate(lines, 1) if line.startswith(f"{key}="))


def test_unchanged_cluster_has_no_drift(cluster: Cluster, monkeypatch: pytest.MonkeyPatch) -> None:
    assert differences(cluster, monkeypatch) == set()


def test_dynamic_change_is_distinguished_from_unapplied_change(
    cluster: Cluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    file = cluster.nodes[2].file
    plain = file.read_text()
    file.write_text(plain.replace("num.io.threads=2", "num.io.threads=4"))
    cluster.configure(BROKER, "1", "log.retention.ms", "3600000")
    cluster.configure(BROKER, "3", "num.network.threads", "3")
    try:
        found = differences(cluster, monkeypatch)
    finally:
        file.write_text(plain)
        cluster.configure(BROKER, "1", "log.retention.ms", None)
        cluster.configure(BROKER, "3", "num.network.threads", None)
    changed, unapplied = "changed-while-running", "change-never-applied"
    assert found == {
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


def test_brokers_are_held_against_the_resources_of_an_operator(
    cluster: Cluster, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    monkeypatch.chdir(tmp_path)
    Path("kafka.yaml").write_text(STRIMZI)
    snapshot = looking.take(cluster.settings)
    options = audit.Options(select=("drift",))
    report = audit.audit_against(
        model.cluster(snapshot), notices.snapshot_notices(snapshot), ["."], options
    )
    assert {(f.rule.id, f.locations[0].line, f.message) for f in report.active} == {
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


def test_topics_are_held_against_those_that_files_declare(
    cluster: Cluster, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    cluster.make_topics(NewTopic("orders", 3, 3), NewTopic("invoices", 3, 3))
    monkeypatch.chdir(tmp_path)
    Path("topics.tf").write_text(TOPICS)
    snapshot = looking.take(cluster.settings)
    options = audit.Options(select=("drift",))
    report = audit.audit_against(
        model.cluster(snapshot), notices.snapshot_notices(snapshot), ["."], options
    )
    assert {(f.rule.id, f.subject, f.locations[0].line) for f in report.active} == {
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
