"""A production-grade cluster: three racks, encryption, authentication and authorization."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from types import MappingProxyType
from typing import NamedTuple

from confluent_kafka.admin import AclOperation, NewTopic, ResourcePatternType, ResourceType

from harness.acls import allow
from harness.certificates import CertificateAuthority
from harness.cluster import FAST_SETTINGS, Cluster, Node
from harness.installation import Kafka
from harness.ports import LOOPBACK, free_port
from harness.topologies import NO_SETTINGS, Settings, running

PASSWORD = "kept-out-of-every-report"
USERS = ("admin", "auditor", "shop", "billing")
TOPICS = ("orders", "payments")


class HardenedCluster(NamedTuple):
    """Three brokers in three racks and three controllers; `admin` is a super user's config."""

    cluster: Cluster
    authority: CertificateAuthority
    admin: dict[str, str]
    directory: Path
    controllers: dict[int, int]  # ports by node id


@contextmanager
def hardened_cluster(
    kafka: Kafka,
    directory: Path,
    node_settings: Mapping[int, Settings] = MappingProxyType({}),
    *,
    has_dynamic_quorum: bool = False,
) -> Iterator[HardenedCluster]:
    """Run the cluster with topics and ACLs. Clients authenticate with SCRAM, nodes with mTLS."""
    directory.mkdir(parents=True, exist_ok=True)
    authority = CertificateAuthority(directory, days=400)
    controllers = {node_id: free_port() for node_id in (101, 102, 103)}
    node_ids = (1, 2, 3, *controllers)
    nodes = [hardened_node(node_id, directory, authority, controllers) for node_id in node_ids]
    for node in nodes:
        node.properties |= node_settings.get(node.id, NO_SETTINGS)
        if has_dynamic_quorum:
            _use_dynamic_quorum(node, controllers)
    client = {
        "security.protocol": "SASL_SSL",
        "sasl.mechanism": "SCRAM-SHA-512",
        "sasl.username": "admin",
        "sasl.password": PASSWORD,
        "ssl.ca.location": str(authority.certificate),
    }
    with running(Cluster(kafka, nodes, client)) as cluster:
        _create_topics_and_acls(cluster)
        admin = {"bootstrap.servers": cluster.bootstrap_servers, **client}
        yield HardenedCluster(cluster, authority, admin, directory, controllers)


def hardened_node(
    node_id: int, directory: Path, authority: CertificateAuthority, controllers: Mapping[int, int]
) -> Node:
    """Return a controller if `node_id` is in `controllers`, or else a broker in its own rack."""
    is_broker = node_id not in controllers
    role_settings, port = (
        _broker_settings(node_id) if is_broker else (_controller_settings(controllers[node_id]), 0)
    )
    voters = ",".join(
        f"{voter}@{LOOPBACK}:{voter_port}" for voter, voter_port in controllers.items()
    )
    settings = {
        "node.id": str(node_id),
        "controller.quorum.voters": voters,
        "controller.listener.names": "CONTROLLER",
        **role_settings,
        **_security_settings(authority, "broker" if is_broker else "controller"),
        **FAST_SETTINGS,
        **_REPLICATION,
    }
    users = tuple(f"SCRAM-SHA-512=[name={name},password={PASSWORD}]" for name in USERS)
    return Node(node_id, settings, directory / f"node-{node_id}", port, users)


def _use_dynamic_quorum(node: Node, controllers: Mapping[int, int]) -> None:
    addresses = {node_id: f"{LOOPBACK}:{port}" for node_id, port in controllers.items()}
    del node.properties["controller.quorum.voters"]
    node.properties["controller.quorum.bootstrap.servers"] = ",".join(addresses.values())
    if not node.is_controller:
        node.format_options = ("--no-initial-controllers",)
        return
    voters = [f"{node_id}@{addresses[node_id]}:{directory_id(node_id)}" for node_id in addresses]
    node.format_options = ("--initial-controllers", ",".join(voters))


def directory_id(node_id: int) -> str:
    """Return the directory ID with which a controller of a dynamic quorum is first formatted."""
    return f"initial-disk-of-{node_id}--A"


_REPLICATION = {
    "default.replication.factor": "3",
    "min.insync.replicas": "2",
    "num.partitions": "3",
    "offsets.topic.replication.factor": "3",
    "transaction.state.log.replication.factor": "3",
    "transaction.state.log.min.isr": "2",
    "share.coordinator.state.topic.replication.factor": "3",
    "share.coordinator.state.topic.min.isr": "2",
    "auto.create.topics.enable": "false",
    "broker.session.timeout.ms": "6000",  # A killed broker waits this long to register again.
    "broker.heartbeat.interval.ms": "500",
    "log.cleaner.dedupe.buffer.size": "33554432",
    "metadata.max.idle.interval.ms": "2000",  # Keep six idle nodes from using much CPU.
}


def _broker_settings(node_id: int) -> tuple[dict[str, str], int]:
    client_port, inter_broker_port = free_port(), free_port()
    return {
        "process.roles": "broker",
        "broker.rack": f"rack-{node_id}",
        "listeners": f"CLIENTS://{LOOPBACK}:{client_port},BROKERS://{LOOPBACK}:{inter_broker_port}",
        "inter.broker.listener.name": "BROKERS",
    }, client_port


def _controller_settings(port: int) -> dict[str, str]:
    return {"process.roles": "controller", "listeners": f"CONTROLLER://{LOOPBACK}:{port}"}


def _security_settings(authority: CertificateAuthority, name: str) -> dict[str, str]:
    scram = "org.apache.kafka.common.security.scram.ScramLoginModule"
    return {
        "listener.security.protocol.map": "CLIENTS:SASL_SSL,BROKERS:SSL,CONTROLLER:SSL",
        "ssl.keystore.type": "PEM",
        "ssl.keystore.location": str(authority.issue(name)),
        "ssl.truststore.type": "PEM",
        "ssl.truststore.location": str(authority.certificate),
        "listener.name.brokers.ssl.client.auth": "required",
        "listener.name.controller.ssl.client.auth": "required",
        "sasl.enabled.mechanisms": "SCRAM-SHA-512",
        "listener.name.clients.scram-sha-512.sasl.jaas.config": f"{scram} required;",
        "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        "super.users": "User:CN=broker;User:CN=controller;User:admin",
    }


def _create_topics_and_acls(cluster: Cluster) -> None:
    """Create two topics that the user `shop` may write and the user `billing` may read."""
    cluster.create_topics(*(NewTopic(name, 3) for name in TOPICS))
    test_topics = ("faulty.", ResourcePatternType.PREFIXED)  # topics that tests create and delete
    acls = [
        allow("User:billing", AclOperation.READ, ResourceType.GROUP, "billing"),
        allow("User:shop", AclOperation.WRITE, ResourceType.TOPIC, *test_topics),
        allow("User:shop", AclOperation.CREATE, ResourceType.TOPIC, *test_topics),
    ]
    for name in TOPICS:
        acls.append(allow("User:shop", AclOperation.WRITE, ResourceType.TOPIC, name))
        acls.append(allow("User:billing", AclOperation.READ, ResourceType.TOPIC, name))
    cluster.create_acls(acls)
