"""The canary against real brokers, one of which advertises a closed port on one listener."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest
from confluent_kafka import Producer
from confluent_kafka.admin import AclOperation, NewTopic, ResourceType
from harness.acls import allow
from harness.cluster import Node, wait_until
from harness.consuming import member, produce
from harness.installation import Kafka
from harness.looking import judge, take_by
from harness.ports import LOOPBACK, free_port
from harness.secured import Secured, secured

from kafkalint.core.errors import UsageError
from kafkalint.network import canary
from kafkalint.network.canary import with_canary
from kafkalint.network.client import properties
from kafkalint.network.client import settings as client_settings
from kafkalint.readers.live.snapshot import Snapshot


@pytest.fixture(scope="module")
def shape(newest: Kafka, directory: Path) -> Iterator[Secured]:
    with secured(newest, directory) as shape:
        cluster = shape.cluster
        cluster.make_topics(NewTopic("orders", 1, 1))
        produce(cluster, "orders", 1)
        member(cluster, "billing", "classic", "orders").close()  # broker 1 coordinates all groups
        cluster.make_acls(
            [
                allow("User:CN=application", AclOperation.ALL, ResourceType.TOPIC, "*"),
                allow("User:CN=application", AclOperation.DESCRIBE, ResourceType.GROUP, "billing"),
                allow(
                    "User:CN=application",
                    AclOperation.DESCRIBE,
                    ResourceType.BROKER,
                    "kafka-cluster",
                ),
            ]
        )
        mutual = f"MUTUAL://{LOOPBACK}:{free_port()}"
        port = free_port()
        second = cluster.nodes[1].properties | {
            "process.roles": "broker",
            "node.id": "2",
            "log.dirs": str(directory / "node-2" / "data"),
            "listeners": f"SASL://{LOOPBACK}:{port},{mutual}",
            "advertised.listeners": f"SASL://{LOOPBACK}:{port},MUTUAL://{LOOPBACK}:{free_port()}",
        }
        cluster.nodes[2] = Node(2, second, directory / "node-2", port)
        cluster.start_nodes([2])
        wait_until(lambda: cluster.brokers_seen() == {1, 2}, "broker 2 is registered")
        cluster.make_topics(NewTopic("heartbeat", 2, replica_assignment=[[1], [2]]))
        yield shape


def run(client: dict[str, str], topic: str = "heartbeat") -> Snapshot:
    options = [f"{key}={value}" for key, value in client.items() if key != "sasl.password"]
    with pytest.MonkeyPatch.context() as patch:
        if "sasl.password" in client:
            patch.setenv("CANARY_PASSWORD", client["sasl.password"])
            options.append("sasl.password=${env:CANARY_PASSWORD}")
        settings = client_settings.settings((), properties.load(None, options))
    return with_canary(take_by(settings), settings, topic, 6)


def outcomes(snapshot: Snapshot) -> list[tuple[int, bool, str]]:
    assert snapshot.canary
    assert not [refusal for refusal in snapshot.refusals if refusal.call == "Canary"]
    return [(record.broker, record.read, record.cause) for record in snapshot.canary.records]


def test_writes_one_record_per_partition_and_leaves_no_group(shape: Secured) -> None:
    first, second = run(shape.admin), run(shape.operator)

    assert outcomes(first) == outcomes(second) == [(1, True, ""), (2, True, "")]
    assert first.canary and second.canary
    for before, after in zip(first.canary.records, second.canary.records, strict=True):
        assert before.offset is not None and after.offset == before.offset + 1
        assert after.latency_ms
    assert [group.id for group in second.groups or ()] == ["billing"]


def test_finds_unreachable_advertised_address(shape: Secured) -> None:
    snapshot = run(shape.application)

    assert outcomes(snapshot) == [(1, True, ""), (2, False, "unreachable")]
    (finding,) = (f for f in judge(snapshot).active if f.rule.id == "canary-failed")
    assert "Connection refused" in finding.message


def test_finds_unreachable_address_without_delivery_report(
    shape: Secured, monkeypatch: pytest.MonkeyPatch
) -> None:
    late_expiry = {"message.timeout.ms": 600_000}
    monkeypatch.setattr(canary, "Producer", lambda config: Producer(config | late_expiry))

    assert outcomes(run(shape.application)) == [(1, True, ""), (2, False, "unreachable")]


def test_reports_missing_write_permission(shape: Secured) -> None:
    assert outcomes(run(shape.auditor)) == [(1, False, "denied"), (2, False, "denied")]


def test_rejects_topic_of_consumer_group(shape: Secured) -> None:
    with pytest.raises(UsageError, match="consumer group billing"):
        run(shape.admin, "orders")
