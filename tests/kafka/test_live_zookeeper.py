"""Audit a ZooKeeper-mode cluster while its plan is applied, and then while nodes fail.

It has three ZooKeeper servers and three brokers with RF 2. The tests share it, and run in order.
"""

import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import plans
import pytest
from confluent_kafka.admin import NewTopic
from harness.cluster import Cluster, wait_until
from harness.installation import Kafka
from harness.jvm import Jvm
from harness.tools import Tools
from harness.workload import workload
from harness.zookeeper import ensemble, is_serving, zookeeper_brokers
from invocation import run_cli

from kafkalint.cli import run

SETTINGS = {
    "default.replication.factor": "2",
    "offsets.topic.replication.factor": "2",
    "min.insync.replicas": "1",
    # Kafka's default. Each request that waits for ZooKeeper occupies one of them.
    "num.io.threads": "8",
}
DURABILITY = ("replication", "min-isr")
type Deployment = tuple[Cluster, dict[str, Jvm]]
type Json = dict[str, Any]


@pytest.fixture(scope="module")
def deployment(kafka39: Kafka, directory: Path) -> Iterator[Deployment]:
    with (
        ensemble(kafka39, directory / "zookeeper") as servers,
        zookeeper_brokers(",".join(servers), kafka39, directory, 3, SETTINGS) as cluster,
    ):
        cluster.create_topics(NewTopic("orders", 3, 2))
        yield cluster, servers


def json_report(*arguments: str) -> Json:
    report: Json = run_cli(*arguments, "--no-config", "--env=production", "--format=json").json
    return report


def live_report(cluster: Cluster, seconds: int = 120) -> Json:
    options = ["--no-probe", f"--timeout={seconds}", f"--bootstrap={cluster.bootstrap_servers}"]
    return json_report("live", *options)


def requirements(report: Json) -> dict[str, Json]:
    (cluster,) = report["clusters"]
    return {row["id"]: row for row in cluster["requirements"]}


def test_live_and_check_agree_after_the_plan(
    deployment: Deployment, tools: Tools, tmp_path: Path
) -> None:
    out = tmp_path / "plan"
    cluster, _ = deployment
    with workload(cluster, "orders"):  # It creates __consumer_offsets.
        cluster.wait_until_in_sync()
    connection = ["--no-config", "--timeout=120", f"--bootstrap={cluster.bootstrap_servers}"]
    assert run(["plan", *connection, f"--out={out}"]) == 0

    [setup] = plans.scripts(out, "Set up")
    for script in plans.scripts(out, "Run", "Verify"):
        tools.run(f"set -eu\n{setup}\n{script}", out)
    [settings] = re.findall(r"```properties\n(.*?)```", (out / "README.md").read_text(), re.S)
    for node in cluster.nodes.values():
        node.properties.update(line.split("=") for line in settings.splitlines())
        cluster.restart(node.id)
        cluster.wait_until_in_sync()

    running = requirements(live_report(cluster))
    files = requirements(json_report("check", *(str(node.file) for node in cluster.nodes.values())))

    assert [running[name]["status"] for name in DURABILITY] == ["met", "met"]
    assert [files[name]["status"] for name in DURABILITY] == ["met", "met"]


def test_dead_broker_hides_neither_zookeeper_nor_the_release(deployment: Deployment) -> None:
    cluster, _ = deployment
    cluster.kill(2)
    wait_until(lambda: cluster.live_brokers() == {0, 1}, "the session of broker 2 expires")
    cluster.wait_for_metadata()

    report = live_report(cluster)
    cluster.start_nodes([2])
    cluster.wait_until_in_sync()

    assert requirements(report)["quorum"]["evidence"] == "2 of 3 brokers up, 3 ZooKeeper servers"
    assert report["clusters"][0]["kafka_version"] == "3.9"
    assert "broker-down" in {finding["rule"] for finding in report["findings"]}
    assert "--bootstrap-controller" not in json.dumps(report)


def test_quorum_is_unknown_once_zookeeper_loses_its_majority(deployment: Deployment) -> None:
    cluster, servers = deployment
    assert requirements(live_report(cluster))["quorum"]["status"] == "met"
    *majority, survivor = servers
    for address in majority:
        servers[address].kill()
    # A leader serves reads until its next tick shows that the followers are gone.
    wait_until(lambda: not is_serving(survivor), "the last ZooKeeper server stops serving")

    report = live_report(cluster, seconds=60)

    quorum = requirements(report)["quorum"]
    assert quorum["status"] == "unknown"
    assert "ZooKeeper" in quorum["evidence"]
    assert report["clusters"][0]["state"]["offline"] is None
