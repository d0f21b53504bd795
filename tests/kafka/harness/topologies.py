"""Context managers that run KRaft clusters of common topologies, without security."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path
from types import MappingProxyType
from typing import NamedTuple

from harness.cluster import FAST_SETTINGS, Cluster, Node
from harness.installation import Kafka
from harness.ports import LOOPBACK, free_port

type Settings = Mapping[str, str]
NO_SETTINGS: Settings = {}


class NodeSpec(NamedTuple):
    """The id, roles, rack and JVM options of a KRaft node."""

    id: int
    roles: str  # "broker", "controller" or "broker,controller"
    rack: str = ""
    java_options: tuple[str, ...] = ()


@contextmanager
def running(cluster: Cluster) -> Iterator[Cluster]:
    """Start a cluster, and discard its nodes on exit."""
    try:
        cluster.start()
        yield cluster
    finally:
        cluster.discard()


@contextmanager
def kraft(
    kafka: Kafka,
    directory: Path,
    specs: Sequence[NodeSpec],
    settings: Settings = NO_SETTINGS,
    node_settings: Mapping[int, Settings] = MappingProxyType({}),
) -> Iterator[Cluster]:
    """Run a KRaft cluster; `settings` apply to all nodes, and `node_settings` by node id."""
    nodes = kraft_nodes(directory, specs, settings, node_settings)
    with running(Cluster(kafka, nodes)) as cluster:
        yield cluster


def kraft_nodes(
    directory: Path,
    specs: Sequence[NodeSpec],
    settings: Settings = NO_SETTINGS,
    node_settings: Mapping[int, Settings] = MappingProxyType({}),
) -> list[Node]:
    """Return a configured KRaft node with free ports for each spec, without starting it."""
    controllers = {spec.id: free_port() for spec in specs if "controller" in spec.roles}
    voters = ",".join(f"{node_id}@{LOOPBACK}:{port}" for node_id, port in controllers.items())
    replicas = str(min(3, sum("broker" in spec.roles for spec in specs)))
    nodes = []
    for spec in specs:
        port = free_port() if "broker" in spec.roles else 0
        listeners = [f"PLAINTEXT://{LOOPBACK}:{port}"] if port else []
        if spec.id in controllers:
            listeners.append(f"CONTROLLER://{LOOPBACK}:{controllers[spec.id]}")
        properties = {
            "process.roles": spec.roles,
            "node.id": str(spec.id),
            "controller.quorum.voters": voters,
            "controller.listener.names": "CONTROLLER",
            "listeners": ",".join(listeners),
            "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
            "offsets.topic.replication.factor": replicas,
            "transaction.state.log.replication.factor": replicas,
            **FAST_SETTINGS,
        }
        if spec.rack:
            properties["broker.rack"] = spec.rack
        properties |= {**settings, **node_settings.get(spec.id, NO_SETTINGS)}
        options = spec.java_options
        nodes.append(
            Node(spec.id, properties, directory / f"node-{spec.id}", port, java_options=options)
        )
    return nodes


def single_node_settings(controller_port: int) -> dict[str, str]:
    """Return the KRaft settings of a cluster's only node, except for its listeners."""
    return {
        "process.roles": "broker,controller",
        "node.id": "1",
        "controller.quorum.voters": f"1@{LOOPBACK}:{controller_port}",
        "controller.listener.names": "CONTROLLER",
        "offsets.topic.replication.factor": "1",
    }


@contextmanager
def one_node(kafka: Kafka, directory: Path, settings: Settings = NO_SETTINGS) -> Iterator[Cluster]:
    """Run one node that is both broker and controller."""
    with kraft(kafka, directory, [NodeSpec(1, "broker,controller")], settings) as cluster:
        yield cluster


@contextmanager
def three_racks(
    kafka: Kafka, directory: Path, settings: Settings = NO_SETTINGS
) -> Iterator[Cluster]:
    """Run three combined broker and controller nodes, one per rack."""
    specs = [NodeSpec(node_id, "broker,controller", f"rack-{node_id}") for node_id in (1, 2, 3)]
    with kraft(kafka, directory, specs, settings) as cluster:
        yield cluster


@contextmanager
def dedicated_controllers(
    kafka: Kafka, directory: Path, settings: Settings = NO_SETTINGS
) -> Iterator[Cluster]:
    """Run three brokers in three racks, and three dedicated controllers."""
    specs = [NodeSpec(node_id, "broker", f"rack-{node_id}") for node_id in (1, 2, 3)]
    specs += [NodeSpec(node_id, "controller") for node_id in (101, 102, 103)]
    with kraft(kafka, directory, specs, settings) as cluster:
        yield cluster
