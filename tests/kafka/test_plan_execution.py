"""The commands of `kafkalint plan` run as printed on a real cluster, and no write fails."""

import json
from pathlib import Path

import plans
import pytest
from confluent_kafka.admin import NewTopic
from harness import topologies
from harness.cluster import TIMEOUT, Cluster
from harness.installation import Kafka
from harness.tools import Tools
from harness.topologies import NodeSpec
from harness.workload import workload

from kafkalint.cli import run

RACKS = {1: "a", 2: "a", 3: "b", 4: "c"}
NODE_SPECS = [
    NodeSpec(node_id, "broker" if node_id == 2 else "broker,controller", rack)
    for node_id, rack in RACKS.items()
]
SETTINGS = {
    "default.replication.factor": "3",
    "min.insync.replicas": "2",
    "unclean.leader.election.enable": "true",
    # A busy machine must not fence a broker or unseat the controller.
    "broker.session.timeout.ms": "60000",
    "controller.quorum.fetch.timeout.ms": "20000",
}
TOPICS = {"single": [[1], [1], [2]], "double": [[1, 2], [3, 4]], "triple": [[1, 2, 3], [2, 3, 4]]}
MIN_NEW_REPLICAS = (2 + 2 + 2) + (2 + 1) + (1 + 0)


def placement(cluster: Cluster) -> plans.Assignment:
    cluster.wait_for_metadata()
    topics = cluster.admin.list_topics(timeout=TIMEOUT).topics
    return {
        (name, number): partition.replicas
        for name in TOPICS
        for number, partition in topics[name].partitions.items()
    }


def test_plan_meets_requirements_without_failed_writes_and_rolls_back(
    newest_kafka: Kafka, tools: Tools, tmp_path: Path, capfd: pytest.CaptureFixture[str]
) -> None:
    out, report = tmp_path / "plan", tmp_path / "report.json"
    with topologies.kraft(newest_kafka, tmp_path, NODE_SPECS, SETTINGS) as cluster:
        cluster.create_topics(
            *(
                NewTopic(name, len(replicas), replica_assignment=replicas)
                for name, replicas in TOPICS.items()
            )
        )
        connection = ["--bootstrap", cluster.bootstrap_servers]
        # Retries would hide writes that min ISR rejects, so the producers log every error.
        debug_logging = {"debug": "msg", "log_level": "7", "linger.ms": 200}
        with (
            workload(cluster, "single", debug_logging) as single,
            workload(cluster, "double", debug_logging) as double,
        ):
            cluster.wait_until_in_sync()
            original = placement(cluster)
            assert run(["plan", *connection, "--out", str(out)]) == 0
            [setup] = plans.scripts(out, "Set up")
            for script in plans.scripts(out, "Run", "Verify"):
                tools.run(f"set -eu\n{setup}\n{script}", out)

            moved = placement(cluster)
            assert sum(len({*moved[key]} - {*original[key]}) for key in moved) == MIN_NEW_REPLICAS
            assert all(
                sorted(RACKS[number] for number in ids) == ["a", "b", "c"] for ids in moved.values()
            )
            run(["live", *connection, "--no-probe", "--env=production", f"--format=json={report}"])

            for script in reversed(plans.scripts(out, "Roll back")):
                tools.run(f"set -eu\n{setup}\n{script}", out)
            assert placement(cluster) == original
            for clients in (single, double):
                assert clients.makes_progress()
                assert not clients.failures
        assert single.count_lost_records() == double.count_lost_records() == 0

    log = capfd.readouterr().err.splitlines()
    assert any("delivered" in line for line in log)
    assert not [line for line in log if "in-sync replicas" in line]
    live = json.loads(report.read_text())
    statuses = {entry["id"]: entry["status"] for entry in live["clusters"][0]["requirements"]}
    assert [statuses[name] for name in ("replication", "min-isr", "zones")] == ["met"] * 3
    rules = {finding["rule"] for finding in live["findings"]}
    assert rules.isdisjoint({"replication-throttle-left", "unclean-leader-election-enabled"})
