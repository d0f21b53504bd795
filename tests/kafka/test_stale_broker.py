"""`can-stop` and `live` through a real broker that is cut off from the controller.

Broker 1 reaches the controller through a forwarder. Once that closes, the broker is fenced, but
still reports itself as in sync. The user has only the permissions that the guide asks for.
"""

import socket
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest
from confluent_kafka.admin import AclOperation, NewTopic
from harness.acls import ALL_RESOURCES, allow
from harness.cluster import TIMEOUT, Cluster, properties_text, wait_until
from harness.forwarding import PortForwarder
from harness.installation import Kafka
from harness.ports import LOOPBACK, free_port
from harness.topologies import NodeSpec, kraft_nodes, running
from harness.workload import workload
from invocation import CommandResult, run_cli
from kafka.protocol.metadata import MetadataRequest

from kafkalint.network.client.single_connection import Address, BrokerConnection

CONTROLLER = 101
LINK = "127.0.0.2"
PLAIN_MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule"
SETTINGS = {
    "min.insync.replicas": "2",
    "broker.session.timeout.ms": "6000",
    "broker.heartbeat.interval.ms": "500",
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "super.users": "User:ANONYMOUS",
    "listener.security.protocol.map": (
        "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,AUDIT:SASL_PLAINTEXT"
    ),
    "sasl.enabled.mechanisms": "PLAIN",
    "listener.name.audit.plain.sasl.jaas.config": f'{PLAIN_MODULE} required user_auditor="secret";',
}
AUDITOR = {
    "security.protocol": "SASL_PLAINTEXT",
    "sasl.mechanism": "PLAIN",
    "sasl.username": "auditor",
    "sasl.password": "secret",
}


@pytest.fixture(scope="module")
def audit_port() -> int:
    """Return the port at which the auditor reaches broker 1."""
    return free_port()


@pytest.fixture(scope="module")
def cluster(newest_kafka: Kafka, directory: Path, audit_port: int) -> Iterator[Cluster]:
    """Yield the cluster once broker 1 is fenced, while a producer writes to the other two."""
    specs = [NodeSpec(number, "broker") for number in (1, 2, 3)]
    nodes = kraft_nodes(directory, [*specs, NodeSpec(CONTROLLER, "controller")], SETTINGS)
    *brokers, controller = nodes
    for broker, port in zip(brokers, (audit_port, free_port(), free_port()), strict=True):
        broker.properties["listeners"] += f",AUDIT://{LOOPBACK}:{port}"
    port = int(controller.properties["listeners"].rpartition(":")[2])
    # A broker learns the controller's advertised address, so only its name can lead elsewhere.
    controller.properties["advertised.listeners"] = f"CONTROLLER://localhost:{port}"
    for node in nodes:
        node.properties["controller.quorum.voters"] = f"{CONTROLLER}@localhost:{port}"
    (directory / "hosts").write_text(f"{LINK} localhost {socket.gethostname()}\n")
    brokers[0].java_options = (f"-Djdk.net.hosts.file={directory / 'hosts'}",)
    (directory / "client.properties").write_text(properties_text(AUDITOR))

    with (
        closing(PortForwarder((LINK, port), (LOOPBACK, port))) as link,
        running(Cluster(newest_kafka, nodes)) as started,
    ):
        started.create_topics(NewTopic("orders", 2, replica_assignment=[[2, 3, 1], [3, 1, 2]]))
        started.create_acls(
            allow("User:auditor", operation, *resource)
            for operation in (AclOperation.DESCRIBE, AclOperation.DESCRIBE_CONFIGS)
            for resource in ALL_RESOURCES[:2]
        )
        with workload(started, "orders") as clients:
            assert run(started, audit_port, "can-stop", "--wait", TIMEOUT, 3).status == 0
            link.close()
            wait_until(lambda: in_sync(started, asking=2) == {2, 3}, "broker 1 is fenced")
            assert in_sync(started, asking=1) == {1, 2, 3}
            yield started
            assert not clients.failures


def in_sync(cluster: Cluster, *, asking: int) -> set[int]:
    """Return the ISR according to one broker. A client library may ask any."""
    with BrokerConnection(Address(LOOPBACK, cluster.nodes[asking].port), TIMEOUT) as connection:
        connection.fetch_api_versions()
        response = connection.fetch(MetadataRequest(topics=None))
    (orders,) = (topic for topic in response.topics if topic.name == "orders")
    return set(orders.partitions[0].isr_nodes)


def run(cluster: Cluster, port: int, command: str, *arguments: object) -> CommandResult:
    client = cluster.nodes[1].directory.parent / "client.properties"
    options = [f"--bootstrap={LOOPBACK}:{port}", f"--command-config={client}", "--format=json"]
    return run_cli(command, "--no-config", *options, *map(str, arguments))


def test_stop_that_would_reject_writes_is_not_safe(cluster: Cluster, audit_port: int) -> None:
    result = run(cluster, audit_port, "can-stop", 3)

    assert result.status == 1
    assert {"topic": "orders", "partition": 0} in result.json["refusing_writes"]


def test_stale_broker_restarts_first(cluster: Cluster, audit_port: int) -> None:
    result = run(cluster, audit_port, "can-stop")

    assert result.json["restart_order"][0] == 1
    assert result.json["targets"]["1"]["safe"]


def test_live_reports_what_the_other_brokers_know(cluster: Cluster, audit_port: int) -> None:
    result = run(cluster, audit_port, "live", "--select=broker-down")

    assert [finding["subject"] for finding in result.json["findings"]] == ["broker 1"]
