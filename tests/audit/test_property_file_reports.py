"""What the report says about the property files of three combined nodes."""

from __future__ import annotations

from pathlib import Path

from kafkalint import audit
from kafkalint.engine.findings import Report
from kafkalint.reporters import _losses


def audit_files(directory: Path, *lines: str) -> Report:
    for number in (1, 2, 3):
        own = (
            f"node.id={number}",
            "process.roles=broker,controller",
            "controller.listener.names=CONTROLLER",
            f"listeners=PLAINTEXT://kafka-{number}:9092,CONTROLLER://kafka-{number}:9093",
        )
        (directory / f"kafka-{number}.properties").write_text("\n".join((*own, *lines)))
    return audit.audit_paths([str(directory)], audit.Options())


def test_files_of_a_dynamic_quorum_point_to_live(tmp_path: Path) -> None:
    report = audit_files(tmp_path, "controller.quorum.bootstrap.servers=kafka-1:9093,kafka-2:9093")

    assert report.checklist_of(report.clusters[0])["quorum"].hint == "declare"


def test_unclean_election_loses_nothing_with_one_broker(tmp_path: Path) -> None:
    report = audit_files(
        tmp_path,
        "controller.quorum.voters=1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093",
        "default.replication.factor=3",
        "min.insync.replicas=2",
        "unclean.leader.election.enable=true",
    )

    cluster = report.clusters[0]
    _, _, effect = _losses.summary(cluster, report.checklist_of(cluster))[0]
    assert effect == "reads and writes continue"
