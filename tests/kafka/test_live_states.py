"""The text report of a real cluster lists current outages first, the worst at the top.

The cluster has four nodes in three racks. Rack `a` has two brokers, one of which is also a
controller.
"""

import io
import json
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

import pytest
from confluent_kafka import KafkaError, Message, Producer
from confluent_kafka.admin import AclOperation, NewTopic, ResourceType
from harness import auditing, topologies
from harness.acls import ALL_RESOURCES, allow
from harness.cluster import TIMEOUT, Cluster, wait_until
from harness.consuming import join_group, produce
from harness.installation import Kafka
from harness.ports import LOOPBACK, free_port
from harness.pytest_support import add_to_summary
from harness.secured import secured_cluster
from harness.tools import Tools, java_properties
from harness.topologies import NodeSpec

from kafkalint.network.client.connection_settings import Settings
from kafkalint.network.cluster_reading import take
from kafkalint.readers.live import model, notices
from kafkalint.readers.live.model import liveness
from kafkalint.readers.live.snapshot import Snapshot
from kafkalint.reporters import Style, load

NODE_SPECS = [
    NodeSpec(1, "broker,controller", "a"),
    NodeSpec(2, "broker", "a"),
    NodeSpec(3, "broker,controller", "b"),
    NodeSpec(4, "broker,controller", "c"),
]
SETTINGS = {
    "broker.session.timeout.ms": "4000",
    "broker.heartbeat.interval.ms": "500",
    "default.replication.factor": "3",
    "min.insync.replicas": "2",
}
WAIT_SECONDS = 60
TOPICS = {"orders": 6, "payments": 4, "sessions": 3}
type SetUp = Callable[[Cluster], Iterator[None]]


class State(NamedTuple):
    """A cluster state, the generator that sets it up, and the texts its report shows, in order."""

    name: str
    set_up: SetUp
    phrases: tuple[str, ...]


def healthy(cluster: Cluster) -> Iterator[None]:
    cluster.wait_until_in_sync()
    yield


def nodes_down(*node_ids: int) -> SetUp:
    """Return a setup that kills nodes and restarts them afterwards. The quorum must survive."""

    def set_up(cluster: Cluster) -> Iterator[None]:
        survivors = cluster.nodes.keys() - set(node_ids)
        cluster.kill(*node_ids)
        wait_until(lambda: cluster.live_brokers() == survivors, f"only {survivors} are up")
        cluster.wait_for_metadata()
        yield
        cluster.start_nodes(node_ids)
        cluster.wait_until_in_sync()

    return set_up


def broken_disk(cluster: Cluster) -> Iterator[None]:
    """Replace a log directory of broker 2 with a file, and create a topic that needs it."""
    log_directory = cluster.nodes[2].directory / "second"
    backup = log_directory.rename(log_directory.with_name("backup"))
    log_directory.write_text("not a directory")
    cluster.create_topics(NewTopic("archive", 8, replica_assignment=[[2, 3, 4]] * 8))
    yield
    log_directory.unlink()
    backup.rename(log_directory)
    cluster.restart(2)
    cluster.wait_until_in_sync()
    cluster.delete_topic("archive")


def lagging_group(cluster: Cluster) -> Iterator[None]:
    consumer = join_group(cluster, "billing", "consumer", "orders", 60)
    produce(cluster, "orders", 12_000, partitions=6)
    yield
    consumer.close()


STATES = [
    State("healthy", healthy, ("4 brokers", "NOT READY")),
    State(
        "one broker down",
        nodes_down(2),
        (
            "1 offline partition, affecting sessions (1/3)",
            "Broker 2 is down",
            "3 of 4 brokers up",
        ),
    ),
    State(
        "a rack down",
        nodes_down(1, 2),
        (
            "2 offline partitions, affecting sessions (2/3)",
            "below min.insync.replicas",
            "payments (4/4)",
            "Rack a (brokers 1 and 2) is down",
            "2 of 4 brokers up",
        ),
    ),
    State(
        "a log directory offline",
        broken_disk,
        ("on broker 2 is offline", "✓ quorum"),
    ),
    State(
        "a lagging group",
        lagging_group,
        ('group "billing" is 12000 records behind, mainly in orders', "✓ quorum"),
    ),
]


@pytest.fixture(scope="module")
def cluster(newest_kafka: Kafka, persistent_directory: Path) -> Iterator[Cluster]:
    node = persistent_directory / "node-2"
    disks = {2: {"log.dirs": f"{node}/first,{node}/second"}}
    with topologies.kraft(
        newest_kafka, persistent_directory, NODE_SPECS, SETTINGS, disks
    ) as cluster:
        assignment = [[1, 2, 3], [2, 1, 4], [3, 1, 2], [4, 2, 1]]
        cluster.create_topics(
            NewTopic("orders", 6, 3),
            NewTopic("payments", 4, replica_assignment=assignment),
            NewTopic("sessions", 3, replica_assignment=[[1], [2], [3]]),
        )
        produce(cluster, "orders", 60, partitions=6)
        yield cluster
    add_to_summary(f"Kafka {newest_kafka.release}: reports on {len(STATES) + 3} cluster states")


def report_text(snapshot: Snapshot) -> str:
    """Return the text report as one line, so that line wrapping does not matter."""
    stream = io.StringIO()
    load("text").write(auditing.audit_snapshot(snapshot), stream, Style(width=100))
    text = stream.getvalue()
    assert len(text.splitlines()) <= 150, text
    return " ".join(text.split())


def assert_in_order(text: str, expected: tuple[str, ...]) -> None:
    position = 0
    for phrase in expected:
        index = text.find(phrase, position)
        assert index >= 0, f"{phrase!r} is missing or out of order in:\n{text}"
        position = index


@pytest.mark.parametrize("state", STATES, ids=lambda state: state.name)
def test_summary_shows_current_outages(cluster: Cluster, state: State) -> None:
    with contextmanager(state.set_up)(cluster):
        deadline = time.monotonic() + WAIT_SECONDS
        while True:
            text = report_text(auditing.snapshot_of(cluster.client_config))
            if all(phrase in text for phrase in state.phrases) or time.monotonic() > deadline:
                break
    assert_in_order(text, state.phrases)
    is_outage = state.set_up not in (healthy, lagging_group)  # Lag is only a medium finding.
    assert ("broken now" in " ".join(text.split())) is is_outage


@pytest.mark.parametrize("is_leader", [True, False])
def test_quorum_is_met_with_one_reachable_broker(cluster: Cluster, is_leader: bool) -> None:
    quorum = auditing.snapshot_of(cluster.client_config).quorum
    assert quorum is not None
    reachable = next(
        voter.id for voter in quorum.voters if (voter.id == quorum.leader) is is_leader
    )
    addresses = {node.id: f"{LOOPBACK}:{node.port}" for node in cluster.nodes.values()}
    bootstrap = addresses.pop(reachable)
    closed = {address: f"{LOOPBACK}:{free_port()}" for address in addresses.values()}

    text = report_text(auditing.take_snapshot(Settings((bootstrap,), connect_to=closed)))

    assert_in_order(text, ("1 of 4 brokers up", "✓ quorum"))


def test_lost_quorum_is_reported_first(cluster: Cluster) -> None:
    settings = auditing.connection_settings(cluster.client_config)
    cluster.kill(1)
    wait_until(lambda: cluster.live_brokers() == {2, 3, 4}, "broker 1 is fenced")
    cluster.wait_for_metadata()
    cluster.kill(3)
    snapshot = take(settings, 60, 10)
    assert liveness.assess(snapshot).is_quorum_lost
    while snapshot.quorum is not None:  # The last leader takes a while to resign.
        snapshot = take(settings, 60, 10)
    accepted = writable_partitions(cluster)
    cluster.start_nodes((1, 3))
    cluster.wait_until_in_sync()

    assert_in_order(
        report_text(snapshot),
        (
            "No controller responds",
            "2 of 3 voters down (brokers 1 and 3)",
            "offline partition",
            "below min.insync.replicas",
            "2 of 4 brokers up",
            "✗ Controllers no active controller",
            "✗ quorum No controller responds",
        ),
    )
    assert accepted == {
        (topic.name, partition.id)
        for topic in model.cluster(snapshot).declared_topics
        for partition in topic.placement.data
        if topic.kind == "declared" and partition.leader != -1 and not partition.is_stuck
    }


def writable_partitions(cluster: Cluster) -> set[tuple[str, int]]:
    """Return the partitions that accept a write with acks=all."""
    accepted = set()

    def record_delivery(error: object, message: Message) -> None:
        if error is None:
            accepted.add((message.topic(), message.partition()))

    # One slow partition delays the response for the others in its request.
    timeouts = {"message.timeout.ms": 20_000, "request.timeout.ms": 3000}
    producer = Producer({**cluster.client_config, "acks": "all", **timeouts})
    for topic, partitions in TOPICS.items():
        for number in range(partitions):
            producer.produce(topic, b"x", partition=number, on_delivery=record_delivery)
    producer.flush(TIMEOUT)
    return accepted


def test_only_throttle_left_after_reassignment_is_reported(
    cluster: Cluster, tools: Tools, tmp_path: Path
) -> None:
    # Write more than one fetch can copy, because the first fetch is not throttled.
    produce(cluster, "payments", 200, size=100_000)
    moved = {"topic": "payments", "partition": 0, "replicas": [1, 2, 4]}
    (tmp_path / "plan.json").write_text(json.dumps({"version": 1, "partitions": [moved]}))
    reassign = (
        f"kafka-reassign-partitions.sh --bootstrap-server {cluster.bootstrap_servers} "
        "--reassignment-json-file plan.json"
    )
    tools.run(f"{reassign} --execute --throttle 1000", tmp_path)
    during = auditing.audit_running(cluster.client_config)
    tools.run(f"{reassign} --cancel --preserve-throttles", tmp_path)
    after = auditing.audit_running(cluster.client_config)

    unwanted = {"unknown-key", "partition-unhealthy", "replication-throttle-left"}
    assert [finding.message for finding in during.active if finding.rule.id in unwanted] == []
    (leftover,) = (
        finding for finding in after.active if finding.rule.id == "replication-throttle-left"
    )
    for command in leftover.solution.commands:
        tools.run(command.text)
    fixed = auditing.audit_running(cluster.client_config)
    assert "replication-throttle-left" not in {finding.rule.id for finding in fixed.active}


def test_printed_commands_grant_missing_rights_and_lock_nobody_out(
    newest_kafka: Kafka, tools: Tools, tmp_path: Path
) -> None:
    allow_everyone = {"allow.everyone.if.no.acl.found": "true"}
    with secured_cluster(newest_kafka, tmp_path, allow_everyone) as secured:
        cluster = secured.cluster
        cluster.create_topics(NewTopic("orders", 1, 1), NewTopic("payroll", 1, 1))
        cluster.delete_acls(
            [allow("User:auditor", AclOperation.DESCRIBE, *resource) for resource in ALL_RESOURCES]
        )
        cluster.create_acls([allow("User:hr", AclOperation.ALL, ResourceType.TOPIC, "payroll")])
        denied = auditing.snapshot_of(secured.auditor)

        (notice,) = notices.snapshot_notices(denied)
        (tmp_path / "admin.properties").write_text(java_properties(secured.admin))
        for command in notice.message.split("\n$ ")[1:]:
            tools.run(command, tmp_path)
        cluster.wait_for_metadata()
        granted = auditing.snapshot_of(secured.auditor)
        open_topic_error = write_error(secured.application, "orders")
        protected_topic_error = write_error(secured.application, "payroll")

    assert "topic payroll, which this user cannot see" in report_text(denied)
    assert notices.snapshot_notices(granted) == ()
    assert {topic.name for topic in granted.topics or ()} == {"orders", "payroll"}
    assert open_topic_error is None
    assert protected_topic_error == "TOPIC_AUTHORIZATION_FAILED"


def write_error(client: dict[str, str], topic: str) -> str | None:
    """Write one record, and return the name of the error with which that fails."""
    errors: list[KafkaError | None] = []
    producer = Producer(client)
    producer.produce(topic, b"record", on_delivery=lambda error, _: errors.append(error))
    producer.flush(TIMEOUT)
    (error,) = errors
    return error.name() if error else None
