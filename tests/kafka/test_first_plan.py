"""The steps of `kafkalint plan` grow Kafka's quickstart node into a cluster without losing writes.

The node is the only voter of a dynamic quorum, advertises localhost, and has a temporary directory,
no rack, and eligible leader replicas. The first test follows the plans up to the security step, and
the later tests stop nodes. The tests share the cluster, and run in order.
"""

import json
import re
import shlex
import signal
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import plans
import pytest
from confluent_kafka import Producer
from confluent_kafka.admin import NewTopic
from harness import consuming, topologies
from harness.cluster import TIMEOUT, Cluster, Node, wait_until
from harness.installation import Kafka
from harness.ports import LOOPBACK
from harness.tools import Tools
from harness.workload import workload

from kafkalint.cli import run

PARTITIONS = 3
SETTINGS = {
    "offsets.topic.replication.factor": "1",
    "transaction.state.log.replication.factor": "1",
    "transaction.state.log.min.isr": "1",
}


@pytest.fixture(scope="module")
def cluster(newest_kafka: Kafka, directory: Path, persistent_directory: Path) -> Iterator[Cluster]:
    (node,) = topologies.kraft_nodes(
        directory, [topologies.NodeSpec(1, "broker,controller")], SETTINGS
    )
    voter = node.properties.pop("controller.quorum.voters").replace(LOOPBACK, "localhost")
    node.properties["controller.quorum.bootstrap.servers"] = voter.removeprefix("1@")
    listeners = node.properties["listeners"].replace(LOOPBACK, "localhost")
    node.properties |= {"listeners": listeners, "advertised.listeners": listeners}
    node.format_options = ("--standalone",)
    with topologies.running(Cluster(newest_kafka, [node])) as running:
        yield running


class LiveReport:
    """Runs `kafkalint live` on a cluster, and holds the text and JSON reports."""

    def __init__(self, cluster: Cluster, directory: Path, *options: str) -> None:
        formats = [f"--format={name}={directory / name}" for name in ("json", "text")]
        connection = ["--bootstrap", cluster.bootstrap_servers, "--no-config", "--no-probe"]
        run(["live", *connection, "--env=production", *formats, *options])
        report = json.loads((directory / "json").read_text())
        self.text = (directory / "text").read_text("utf-8")
        self.cluster: dict[str, Any] = report["clusters"][0]
        self.statuses = {row["id"]: row["status"] for row in self.cluster["requirements"]}
        self.rules = {finding["rule"] for finding in report["findings"]}


def with_hosts(text: str) -> str:
    """Replace each HOST<n> placeholder with 127.0.1.<n>, which localhost does not resolve to."""
    return re.sub(r"HOST(\d)", r"127.0.1.\1", text)


def settings_in(step: str) -> list[dict[str, str]]:
    blocks = re.findall(r"```properties\n(.*?)```", with_hosts(step), re.DOTALL)
    return [dict(re.findall(r"(.*?)=(.*)", block)) for block in blocks]


def assert_available(cluster: Cluster) -> None:
    """Assert that each partition of `probes` accepts a write, and that all topics have leaders."""
    settings = {"acks": "all", "enable.idempotence": True, "message.timeout.ms": TIMEOUT * 1000}
    producer = Producer({**cluster.client_config, **settings})
    errors: list[object] = []
    for partition in range(PARTITIONS):
        producer.produce(
            "probes", b"", partition=partition, on_delivery=lambda error, _: errors.append(error)
        )
    producer.flush(TIMEOUT)
    assert errors == [None] * PARTITIONS
    cluster.wait_for_metadata()  # A broker that cannot find the new controller falls behind.
    for topic in producer.list_topics(timeout=TIMEOUT).topics.values():
        assert all(partition.leader != -1 for partition in topic.partitions.values()), topic


class Operator:
    """Simulates a person who follows the steps of `kafkalint plan` on a real cluster."""

    def __init__(self, cluster: Cluster, tools: Tools, plan: Path, disk: Path) -> None:
        self._cluster = cluster
        self._tools = tools
        self._plan = plan
        self._disk = disk
        self.restarts = 0

    def plan(self) -> list[str]:
        """Run `kafkalint plan`; return its steps through the first that asks for a new plan."""
        connection = ["--bootstrap", self._cluster.bootstrap_servers, "--no-config"]
        assert run(["plan", *connection, f"--out={self._plan}"]) == 0
        steps = []
        for step in plans.steps(self._plan):
            steps.append(step)
            if "**Then:** Generate a new plan" in step:
                break
        return steps

    def follow(self, step: str) -> None:
        if step.startswith("Advertise"):
            with self._cluster.stopped(1):
                self._edit(self._cluster.nodes[1], step)
                self._cluster.nodes[1].address = with_hosts("HOST1")
        for label, script in plans.labelled_scripts(step):
            if label == "On each new node":
                self._add_nodes(step, format_storage=script)
            elif label == "Run on its host":
                for node_id in re.findall(r"of (?:controller )?(\d)", step):
                    self._run(script, self._cluster.nodes[int(node_id)].directory)
            elif label == "Before each node":
                self._restart_nodes(step, can_stop=script)
            elif label != "Roll back":
                self._run(script, self._plan)

    def _add_nodes(self, step: str, format_storage: str) -> None:
        source = self._cluster.nodes[1]
        added = {}
        for settings in settings_in(step):
            node_id = int(settings["node.id"])
            directory = self._disk / f"node-{node_id}"
            properties = source.properties | settings | {"log.dirs": str(directory / "data")}
            node = Node(node_id, properties, directory, source.port)
            node.address = with_hosts(f"HOST{node_id}")
            node.format_options = ("--no-initial-controllers",)  # The harness repeats the command.
            node.write()
            self._run(format_storage, directory)
            added[node_id] = node
        self._cluster.nodes.update(added)
        self._cluster.start_nodes(added)

    def _restart_nodes(self, step: str, can_stop: str) -> None:
        (order,) = re.findall(r"in the order ([\d, ]+), with", step)
        for node_id in map(int, order.split(",")):
            self._run(f"ID={node_id}\n{can_stop}", self._plan)
            with self._cluster.stopped(node_id):
                self._edit(self._cluster.nodes[node_id], step)
                assert_available(self._cluster)
            self.restarts += 1

    def _edit(self, node: Node, step: str) -> None:
        for copy in re.findall(r"`(mkdir .*?)`", step):
            moved = str(self._disk / f"moved-{node.id}")
            self._tools.run(copy.replace("OLD", node.properties["log.dirs"]).replace("NEW", moved))
            node.properties["log.dirs"] = moved
        if "Set `broker.rack`" in step:
            node.properties["broker.rack"] = f"zone-{node.id}"
        for settings in settings_in(step):
            node.properties.update(settings)

    def _run(self, script: str, directory: Path) -> None:
        (setup,) = plans.scripts(self._plan, "Set up")
        setup = setup.replace(LOOPBACK, self._cluster.nodes[1].address)
        function = f'kafkalint() {{ {shlex.quote(sys.executable)} -m kafkalint "$@"; }}'
        self._tools.run(f"set -eu\n{function}\n{setup}\n{script}", directory)


def test_steps_run_in_order_and_lose_no_write(
    cluster: Cluster, tools: Tools, persistent_directory: Path, tmp_path: Path
) -> None:
    operator = Operator(cluster, tools, tmp_path / "plan", persistent_directory)
    cluster.create_topics(NewTopic("orders", PARTITIONS, 1), NewTopic("probes", PARTITIONS, 1))
    consuming.produce(cluster, "probes", records=1)
    consuming.join_group(cluster, "billing", "classic", "probes").close()

    advertise, *growth_steps = operator.plan()
    assert "The cluster is down" in advertise
    operator.follow(advertise)
    with workload(cluster, "orders") as clients:
        for step in growth_steps:
            operator.follow(step)
        *steps, security = operator.plan()
        for step in steps:
            operator.follow(step)
            assert clients.makes_progress(), clients
    assert not clients.failures
    assert clients.count_lost_records() == 0
    assert operator.restarts == 3

    cluster.wait_until_in_sync()
    live = LiveReport(cluster, tmp_path)
    met = {name for name, status in live.statuses.items() if status == "met"}
    assert met == {"quorum", "zones", "replication", "min-isr"}
    assert cluster.live_brokers() == {1, 2, 3}
    assert live.cluster["state"]["controllers"]["voters"] == [1, 2, 3]
    assert operator.plan() == [security]


def test_frozen_active_controller_is_not_a_lost_quorum(cluster: Cluster, tmp_path: Path) -> None:
    active = LiveReport(cluster, tmp_path).cluster["state"]["controllers"]["active"]
    jvm = cluster.jvm_of(active)
    jvm.signal(signal.SIGSTOP)
    try:
        live = LiveReport(cluster, tmp_path)
    finally:
        jvm.signal(signal.SIGCONT)

    assert "broker-down" in live.rules, live.text
    assert "no-active-controller" not in live.rules
    assert live.statuses["quorum"] != "not-met"
    assert "kafka-plan" not in live.text


def test_two_stopped_nodes_are_a_lost_quorum(cluster: Cluster, tmp_path: Path) -> None:
    connection = ["--bootstrap", cluster.bootstrap_servers, "--no-config"]
    assert run(["can-stop", *connection, "--wait=120", "2"]) == 0
    cluster.kill(2, 3)

    def reports_lost_quorum() -> bool:
        return LiveReport(cluster, tmp_path, "--timeout=10").statuses["quorum"] == "not-met"

    # A leader resigns only after its fetch timeout.
    wait_until(reports_lost_quorum, "the quorum is reported as lost")
    assert "kafka-plan" not in (tmp_path / "text").read_text("utf-8")
