"""`kafkalint can-stop` predicts the damage of killing nodes of a real three-node cluster."""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from confluent_kafka import KafkaError, KafkaException, Message, Producer
from confluent_kafka.admin import AdminClient, NewTopic
from harness.cluster import TIMEOUT, Cluster, wait_until
from harness.installation import Kafka
from harness.tools import Tools
from harness.topologies import three_racks
from invocation import run_cli

SETTINGS = {
    "min.insync.replicas": "2",
    "broker.session.timeout.ms": "6000",
    "broker.heartbeat.interval.ms": "500",
}


@pytest.fixture(scope="module")
def cluster(newest_kafka: Kafka, directory: Path) -> Iterator[Cluster]:
    with three_racks(newest_kafka, directory, SETTINGS) as running:
        yield running


def can_stop(cluster: Cluster, *arguments: object) -> tuple[int, Any]:
    command = ["can-stop", "--no-config", "--format=json", "--bootstrap", cluster.bootstrap_servers]
    result = run_cli(*command, *map(str, arguments))
    return result.status, result.json


def write_errors(cluster: Cluster, topics: set[str]) -> dict[str | None, str]:
    """Write to each topic once with acks=all, and return the error names; "" for success."""
    errors: dict[str | None, str] = {}

    def record(error: KafkaError | None, message: Message) -> None:
        errors[message.topic()] = error.name() if error else ""

    producer = Producer({**cluster.client_config, "acks": "all", "retries": 0})
    for topic in topics:
        producer.produce(topic, b"0", partition=0, on_delivery=record)
    producer.flush(TIMEOUT)
    return errors


def test_kills_cause_the_predicted_damage(cluster: Cluster, tools: Tools, tmp_path: Path) -> None:
    """Killed nodes take a last replica, shrink an ISR below its minimum, and break the quorum."""
    first, second, last = can_stop(cluster, "--wait", TIMEOUT)[1]["restart_order"]
    replicas = {
        "single": [first],
        "shrunk": [first, second, last],
        "pair": [second, first],
        "capped": [last],
        "triple": [first, second, last],
    }
    cluster.create_topics(
        *(NewTopic(name, 1, replica_assignment=[ids]) for name, ids in replicas.items())
    )
    cluster.wait_until_in_sync()
    move = {"topic": "shrunk", "partition": 0, "replicas": [first]}
    (tmp_path / "plan.json").write_text(json.dumps({"version": 1, "partitions": [move]}))
    tools.run(
        f"kafka-reassign-partitions.sh --bootstrap-server {cluster.bootstrap_servers} "
        "--reassignment-json-file plan.json --execute",
        tmp_path,
    )
    cluster.wait_until_in_sync()
    writable = dict.fromkeys(replicas, "")
    wait_until(lambda: write_errors(cluster, {*replicas}) == writable, "all topics are writable")
    admin = AdminClient(
        {
            **cluster.client_config,
            "bootstrap.servers": cluster.bootstrap_servers.split(",")[last - 1],
        }
    )

    status, prediction = can_stop(cluster, f"zone:rack-{first}")
    cluster.kill(first)
    wait_until(
        lambda: first not in admin.list_topics(timeout=TIMEOUT).brokers, "a broker is fenced"
    )
    cluster.wait_for_metadata()

    topics = admin.list_topics(timeout=TIMEOUT).topics
    offline = {name for name in replicas if topics[name].partitions[0].leader == -1}
    errors = write_errors(cluster, replicas.keys() - offline)
    assert (status, prediction["quorum_lost"]) == (1, False)
    assert {part["topic"] for part in prediction["offline"]} == offline == {"single", "shrunk"}
    assert prediction["refusing_writes"] == [{"topic": "pair", "partition": 0}]
    assert errors == {"pair": "NOT_ENOUGH_REPLICAS", "capped": "", "triple": ""}

    admin.create_topics([NewTopic("with-quorum", 1, 1)])["with-quorum"].result(TIMEOUT)
    wait_until(lambda: can_stop(cluster, second)[1]["quorum_lost"], "the voter counts as dead")
    cluster.kill(second)

    survivor = AdminClient(cluster.client_config)
    creation = survivor.create_topics([NewTopic("without-quorum", 1, 1)], request_timeout=5)
    with pytest.raises(KafkaException):
        creation["without-quorum"].result(TIMEOUT)
    assert "without-quorum" not in admin.list_topics(timeout=TIMEOUT).topics
