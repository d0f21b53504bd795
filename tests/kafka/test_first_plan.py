"""A first cluster follows its first plan up to security, and then loses nodes.

It has three combined nodes, one voter in a dynamic quorum, single replicas in a temporary
directory, no racks, and eligible leader replicas. The tests share it, and run in order.
"""

from __future__ import annotations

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
from confluent_kafka.admin import NewTopic
from harness import shapes
from harness.cluster import Cluster, wait_until
from harness.installation import Kafka
from harness.tools import Tools
from harness.workload import workload

from kafkalint.cli import run

SETTINGS = {
    "offsets.topic.replication.factor": "1",
    "transaction.state.log.replication.factor": "1",
    "transaction.state.log.min.isr": "1",
}


@pytest.fixture(scope="module")
def cluster(newest: Kafka, directory: Path, kept: Path) -> Iterator[Cluster]:
    places = [shapes.Place(number, "broker,controller") for number in (1, 2, 3)]
    nodes = shapes.kraft_nodes(directory, places, SETTINGS)
    for node in nodes:
        voters = node.properties.pop("controller.quorum.voters")
        node.properties["controller.quorum.bootstrap.servers"] = re.sub(r"\d@", "", voters)
        node.format_options = ("--standalone" if node.id == 1 else "--no-initial-controllers",)
    with shapes.running(Cluster(newest, nodes)) as running:
        yield running


class Audit:
    """The reports of `kafkalint live`."""

    def __init__(self, cluster: Cluster, directory: Path, *options: str) -> None:
        formats = [f"--format={name}={directory / name}" for name in ("json", "text")]
        connection = ["--bootstrap", cluster.bootstrap_servers, "--no-config", "--no-probe"]
        run(["live", *connection, "--env=production", *formats, *options])
        report = json.loads((directory / "json").read_text())
        self.text = (directory / "text").read_text("utf-8")
        self.cluster: dict[str, Any] = report["clusters"][0]
        self.statuses = {row["id"]: row["status"] for row in self.cluster["requirements"]}
        self.rules = {finding["rule"] for finding in report["findings"]}


class Operator:
    """Follows the steps of a plan: runs their commands, and edits and restarts the nodes."""

    def __init__(self, cluster: Cluster, tools: Tools, plan: Path, disk: Path) -> None:
        self._cluster = cluster
        self._tools = tools
        self._plan = plan
        self._disk = disk
        self.restarts = 0

    def follow(self, step: str) -> None:
        for label, script in plans.labelled_scripts(step):
            if label == "Run on its host":
                for number in re.findall(r"of (?:controller )?(\d)", step):
                    self._run(script, self._cluster.nodes[int(number)].directory)
            elif label == "Before each node":
                self._restart_nodes(step, can_stop=script)
            elif label != "Roll back":
                self._run(script, self._plan)

    def _restart_nodes(self, step: str, can_stop: str) -> None:
        (order,) = re.findall(r"in the order (\d), (\d), (\d)", step)
        defaults = dict(re.findall(r"(?m)^([a-z.]+)=(.*)", step))
        for number in map(int, order):
            self._run(f"ID={number}\n{can_stop}", self._plan)
            settings = self._cluster.nodes[number].properties
            with self._cluster.stopped(number):
                for copy in re.findall(r"`(mkdir .*?)`", step):
                    moved = str(self._disk / f"node-{number}")
                    self._tools.run(copy.replace("OLD", settings["log.dirs"]).replace("NEW", moved))
                    settings["log.dirs"] = moved
                if "Set `broker.rack`" in step:
                    settings["broker.rack"] = f"zone-{number}"
                settings.update(defaults)
            self.restarts += 1

    def _run(self, script: str, directory: Path) -> None:
        (setup,) = plans.scripts(self._plan, "Set up")
        function = f'kafkalint() {{ {shlex.quote(sys.executable)} -m kafkalint "$@"; }}'
        self._tools.run(f"set -eu\n{function}\n{setup}\n{script}", directory)


def test_steps_run_in_order_and_lose_no_write(
    cluster: Cluster, tools: Tools, kept: Path, tmp_path: Path
) -> None:
    out = tmp_path / "plan"
    connection = ["--bootstrap", cluster.bootstrap_servers, "--no-config"]
    operator = Operator(cluster, tools, out, kept)
    cluster.make_topics(NewTopic("orders", 3, 1))
    with workload(cluster, "orders") as clients:
        assert run(["can-stop", *connection, "2"]) == 1
        assert run(["plan", *connection, f"--out={out}"]) == 0
        *steps, security = plans.steps(out)
        for step in steps:
            operator.follow(step)
            assert clients.makes_progress(), clients
    assert not clients.failures
    assert clients.lost() == 0
    assert operator.restarts == 3

    cluster.settle()
    audit = Audit(cluster, tmp_path)
    met = {name for name, status in audit.statuses.items() if status == "met"}
    assert met == {"quorum", "zones", "replication", "min-isr"}
    assert run(["plan", *connection, f"--out={out}"]) == 0
    assert plans.steps(out) == [security]


def test_frozen_active_controller_is_no_lost_quorum(cluster: Cluster, tmp_path: Path) -> None:
    active = Audit(cluster, tmp_path).cluster["state"]["controllers"]["active"]
    host = cluster.nodes[active].host
    assert host is not None
    host.signal(signal.SIGSTOP)
    try:
        audit = Audit(cluster, tmp_path)
    finally:
        host.signal(signal.SIGCONT)

    assert "broker-down" in audit.rules, audit.text
    assert "no-active-controller" not in audit.rules
    assert audit.statuses["quorum"] != "not-met"
    assert "kafka-plan" not in audit.text


def test_two_stopped_nodes_are_a_lost_quorum(cluster: Cluster, tmp_path: Path) -> None:
    connection = ["--bootstrap", cluster.bootstrap_servers, "--no-config"]
    assert run(["can-stop", *connection, "--wait=120", "2"]) == 0
    cluster.kill(2, 3)

    def reports_lost_quorum() -> bool:
        return Audit(cluster, tmp_path, "--timeout=10").statuses["quorum"] == "not-met"

    # A leader resigns only after its fetch timeout.
    wait_until(reports_lost_quorum, "the quorum is reported as lost")
    assert "kafka-plan" not in (tmp_path / "text").read_text("utf-8")
