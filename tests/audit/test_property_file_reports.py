"""For three nodes' properties files, the report has the right quorum hint and outage summary."""

from pathlib import Path

import pytest
from invocation import audit_files

from kafkalint.engine.report import Report
from kafkalint.reporters import _losses

pytestmark = pytest.mark.usefixtures("tree")


def audit_nodes(*lines: str) -> Report:
    for number in (1, 2, 3):
        node_settings = (
            f"node.id={number}",
            "process.roles=broker,controller",
            "controller.listener.names=CONTROLLER",
            f"listeners=PLAINTEXT://kafka-{number}:9092,CONTROLLER://kafka-{number}:9093",
        )
        Path(f"kafka-{number}.properties").write_text("\n".join((*node_settings, *lines)))
    return audit_files()


def test_files_of_a_dynamic_quorum_point_to_live() -> None:
    report = audit_nodes("controller.quorum.bootstrap.servers=kafka-1:9093,kafka-2:9093")

    assert report.checklist_of(report.clusters[0])["quorum"].hint == "declare"


def test_unclean_election_loses_nothing_with_one_broker() -> None:
    report = audit_nodes(
        "controller.quorum.voters=1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093",
        "default.replication.factor=3",
        "min.insync.replicas=2",
        "unclean.leader.election.enable=true",
    )

    cluster = report.clusters[0]
    _, _, effect = _losses.summary(report, cluster)[0]
    assert effect == "reads and writes continue"
