"""`kafkalint can-stop` against real restarts and kills of three combined nodes."""

from __future__ import annotations

import io
import json
import subprocess
import sys
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, redirect_stdout
from pathlib import Path
from typing import Any

import pytest
from confluent_kafka import KafkaError, KafkaException, Message, Producer
from confluent_kafka.admin import AdminClient, NewTopic
from conftest import Say
from harness.cluster import SECONDS, Cluster, wait_until
from harness.installation import Kafka
from harness.shapes import three_racks
from harness.tools import Tools
from harness.workload import workload

from kafkalint.cli import run

SETTINGS = {
    "min.insync.replicas": "2",
    "broker.session.timeout.ms": "6000",
    "broker.heartbeat.interval.ms": "500",
}


@pytest.fixture(scope="module")
def cluster(newest: Kafka, directory: Path) -> Iterator[Cluster]:
    with three_racks(newest, directory, SETTINGS) as running:
        yield running


def can_stop(cluster: Cluster, *arguments: object) -> tuple[int, Any]:
    command = ["can-stop", "--no-config", "--format=json", "--bootstrap", cluster.bootstrap_servers]
    with redirect_stdout(io.StringIO()) as output:
        status = run([*command, *map(str, arguments)])
    return status, json.loads(output.getvalue())


def write_errors(cluster: Cluster, topics: set[str]) -> dict[str | None, str]:
    """Write to each topic once with acks=all, and return the error names; "" for success."""
    errors: dict[str | None, str] = {}

    def record(error: KafkaError | None, message: Message) -> None:
        errors[message.topic()] = error.name() if error else ""

    producer = Producer({**cluster.settings, "acks": "all", "retries": 0})
    for topic in topics:
        producer.produce(topic, b"0", partition=0, on_delivery=record)
    producer.flush(SECONDS)
    return errors


def test_rolling_restart_loses_no_write(cluster: Cluster) -> None:
    cluster.make_topics(NewTopic("rolling", 3, 3))
    with workload(cluster, "rolling") as clients, ThreadPoolExecutor(1) as pool:
        status, overview = can_stop(cluster, "--wait", SECONDS)
        order = overview["restart_order"]
        assert (status, sorted(order)) == (0, [1, 2, 3])
        for number, following in zip(order, [*order[1:], order[0]], strict=True):
            down = ExitStack()
            down.enter_context(cluster.stopped(number))
            assert clients.makes_progress(), clients
            assert can_stop(cluster, following)[0] == 1
            starting = pool.submit(down.close)
            assert can_stop(cluster, "--wait", SECONDS, following)[0] == 0
            starting.result()
        assert clients.makes_progress(), clients
    assert not clients.failures
    assert clients.lost() == 0


def test_process_reports_a_healthy_node_as_safe(cluster: Cluster, say: Say) -> None:
    command = [sys.executable, "-m", "kafkalint", "can-stop", "--no-config", f"--wait={SECONDS}"]
    start = time.monotonic()

    output = subprocess.check_output([*command, "--bootstrap", cluster.bootstrap_servers, "1"])

    say(f"can-stop answered for three nodes in {time.monotonic() - start:.2f} s")
    assert output.decode() == "Stop 1: ✓ safe\n"


def test_kills_cause_the_predicted_damage(cluster: Cluster, tools: Tools, tmp_path: Path) -> None:
    """Cover a last replica, an ISR at its minimum, and a quorum with a dead voter."""
    first, second, last = can_stop(cluster, "--wait", SECONDS)[1]["restart_order"]
    replicas = {
        "single": [first],
        "shrunk": [first, second, last],
        "pair": [second, first],
        "capped": [last],
        "triple": [first, second, last],
    }
    cluster.make_topics(
        *(NewTopic(name, 1, replica_assignment=[ids]) for name, ids in replicas.items())
    )
    cluster.settle()
    move = {"topic": "shrunk", "partition": 0, "replicas": [first]}
    (tmp_path / "plan.json").write_text(json.dumps({"version": 1, "partitions": [move]}))
    tools.run(
        f"kafka-reassign-partitions.sh --bootstrap-server {cluster.bootstrap_servers} "
        "--reassignment-json-file plan.json --execute",
        tmp_path,
    )
    cluster.settle()
    writable = dict.fromkeys(replicas, "")
    wait_until(lambda: write_errors(cluster, {*replicas}) == writable, "all topics are writable")
    admin = AdminClient(
        {**cluster.settings, "bootstrap.servers": cluster.bootstrap_servers.split(",")[last - 1]}
    )

    status, prediction = can_stop(cluster, f"zone:rack-{first}")
    cluster.kill(first)
    wait_until(lambda: first not in admin.list_topics(timeout=SECONDS).brokers, "it is fenced")
    cluster.agree()

    topics = admin.list_topics(timeout=SECONDS).topics
    offline = {name for name in replicas if topics[name].partitions[0].leader == -1}
    errors = write_errors(cluster, replicas.keys() - offline)
    assert (status, prediction["quorum_lost"]) == (1, False)
    assert {part["topic"] for part in prediction["offline"]} == offline == {"single", "shrunk"}
    assert prediction["refusing_writes"] == [{"topic": "pair", "partition": 0}]
    assert errors == {"pair": "NOT_ENOUGH_REPLICAS", "capped": "", "triple": ""}

    admin.create_topics([NewTopic("with-quorum", 1, 1)])["with-quorum"].result(SECONDS)
    wait_until(lambda: can_stop(cluster, second)[1]["quorum_lost"], "the voter counts as dead")
    cluster.kill(second)

    survivor = AdminClient(cluster.settings)
    creation = survivor.create_topics([NewTopic("without-quorum", 1, 1)], request_timeout=5)
    with pytest.raises(KafkaException):
        creation["without-quorum"].result(SECONDS)
    assert "without-quorum" not in admin.list_topics(timeout=SECONDS).topics
