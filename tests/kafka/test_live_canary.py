"""kafkalint's canary writes and reads a record per partition on real Kafka, or reports why not."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from confluent_kafka import Producer
from confluent_kafka.admin import AclOperation, NewTopic, ResourceType
from harness.acls import allow
from harness.auditing import audit_snapshot, take_snapshot
from harness.cluster import Node, wait_until
from harness.consuming import join_group, produce
from harness.installation import Kafka
from harness.ports import LOOPBACK, free_port
from harness.secured import SecuredCluster, secured_cluster

from kafkalint.core.errors import UsageError
from kafkalint.network import canary
from kafkalint.network.canary import with_canary
from kafkalint.network.client import properties
from kafkalint.network.client import settings as client_settings
from kafkalint.readers.live.snapshot import Snapshot


@pytest.fixture(scope="module")
def secured(newest_kafka: Kafka, directory: Path) -> Iterator[SecuredCluster]:
    with secured_cluster(newest_kafka, directory) as secured:
        cluster = secured.cluster
        cluster.create_topics(NewTopic("orders", 1, 1))
        produce(cluster, "orders", 1)
        # Create the group now, so that broker 1 coordinates all groups.
        join_group(cluster, "billing", "classic", "orders").close()
        principal = "User:CN=application"
        cluster.create_acls(
            [
                allow(principal, AclOperation.ALL, ResourceType.TOPIC, "*"),
                allow(principal, AclOperation.DESCRIBE, ResourceType.GROUP, "billing"),
                allow(principal, AclOperation.DESCRIBE, ResourceType.BROKER, "kafka-cluster"),
            ]
        )
        mtls_listener = f"MUTUAL://{LOOPBACK}:{free_port()}"
        port = free_port()
        broker_settings = cluster.nodes[1].properties | {
            "process.roles": "broker",
            "node.id": "2",
            "log.dirs": str(directory / "node-2" / "data"),
            "listeners": f"SASL://{LOOPBACK}:{port},{mtls_listener}",
            "advertised.listeners": f"SASL://{LOOPBACK}:{port},MUTUAL://{LOOPBACK}:{free_port()}",
        }
        cluster.nodes[2] = Node(2, broker_settings, directory / "node-2", port)
        cluster.start_nodes([2])
        wait_until(lambda: cluster.live_brokers() == {1, 2}, "broker 2 is registered")
        cluster.create_topics(NewTopic("heartbeat", 2, replica_assignment=[[1], [2]]))
        yield secured


def run_canary(client: dict[str, str], topic: str = "heartbeat") -> Snapshot:
    options = [f"{key}={value}" for key, value in client.items() if key != "sasl.password"]
    with pytest.MonkeyPatch.context() as patch:
        if "sasl.password" in client:
            patch.setenv("CANARY_PASSWORD", client["sasl.password"])
            options.append("sasl.password=${env:CANARY_PASSWORD}")
        settings = client_settings.settings((), properties.load(None, options))
    return with_canary(take_snapshot(settings), settings, topic, 6)


def outcomes(snapshot: Snapshot) -> list[tuple[int, bool, str]]:
    assert snapshot.canary
    assert not [refusal for refusal in snapshot.refusals if refusal.call == "Canary"]
    return [(record.broker, record.read, record.cause) for record in snapshot.canary.records]


def test_writes_one_record_per_partition_and_leaves_no_group(secured: SecuredCluster) -> None:
    first, second = run_canary(secured.admin), run_canary(secured.operator)

    assert outcomes(first) == outcomes(second) == [(1, True, ""), (2, True, "")]
    assert first.canary and second.canary
    for before, after in zip(first.canary.records, second.canary.records, strict=True):
        assert before.offset is not None and after.offset == before.offset + 1
        assert after.latency_ms
    assert [group.id for group in second.groups or ()] == ["billing"]


def test_finds_unreachable_advertised_address(secured: SecuredCluster) -> None:
    snapshot = run_canary(secured.application)

    assert outcomes(snapshot) == [(1, True, ""), (2, False, "unreachable")]
    (finding,) = (
        finding for finding in audit_snapshot(snapshot).active if finding.rule.id == "canary-failed"
    )
    assert "Connection refused" in finding.message


def test_finds_unreachable_address_without_delivery_report(
    secured: SecuredCluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    late_expiry = {"message.timeout.ms": 600_000}
    monkeypatch.setattr(canary, "Producer", lambda config: Producer(config | late_expiry))

    assert outcomes(run_canary(secured.application)) == [(1, True, ""), (2, False, "unreachable")]


def test_reports_missing_write_permission(secured: SecuredCluster) -> None:
    assert outcomes(run_canary(secured.auditor)) == [(1, False, "denied"), (2, False, "denied")]


def test_rejects_topic_of_consumer_group(secured: SecuredCluster) -> None:
    with pytest.raises(UsageError, match="consumer group billing"):
        run_canary(secured.admin, "orders")
