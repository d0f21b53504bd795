"""Containers as cluster members: nodes and related services."""

from __future__ import annotations

from typing import NamedTuple

from kafkalint.core.record import replace
from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.model import Container, Node, Topic, Variable
from kafkalint.readers.containers import nodes, topic_jobs
from kafkalint.readers.containers.described_container import DescribedContainer
from kafkalint.readers.containers.topic_jobs import CreatedTopic

SERVERS = ("kafka", "zookeeper")
MAX_SERVERS = 200
"""The maximum number of servers per deployment; the rules take milliseconds for each."""
_PORT = regex(r":(\d{2,5})(?!\d)")


class ContainerMember(NamedTuple):
    """A Kafka-related container.

    Attributes:
        node: The Kafka node or ZooKeeper server, or None for a related service.
        links: (container, alias) pairs that only this container can resolve.
        incomplete: Why other nodes of its cluster must be defined elsewhere, or "".
        workload: An identifier shared by replicas of one definition.
    """

    name: str
    described: DescribedContainer
    container: Container
    metadata: dict[str, Value[str]]
    node: Node | None = None
    topics: tuple[Topic, ...] = ()
    created: tuple[CreatedTopic, ...] = ()
    links: tuple[tuple[str, str], ...] = ()
    incomplete: str = ""
    workload: str = ""

    def open_ports(self) -> set[str]:
        """Return the ports that the node listens on according to its settings."""
        settings = self.node.settings if self.node else {}
        ports: set[str] = set()
        for key in ("clientPort", "listeners", "advertised.listeners"):
            value = settings.get(key)
            if value is not None and value.is_known:
                text = str(value.data)
                ports.update(_PORT.findall(text) if "://" in text else (text.strip(),))
        for key, value in settings.items():  # of ZooKeeper: server.1=zk:2888:3888;2181
            if key.startswith("server.") and value.is_known and ";" in value.data:
                ports.add(value.data.rpartition(";")[2].rpartition(":")[2].strip())
        return ports


def member(
    described: DescribedContainer,
    container: Container,
    files: tuple[str, ...],
    host: Value[str],
    links: tuple[tuple[str, str], ...] = (),
    incomplete: str = "",
) -> ContainerMember:
    """Build a cluster member from a container's description and runtime options.

    `files` define its deployment, and `host` is the machine that it runs on.
    """
    created = tuple(topic_jobs.read(described))
    if described.role not in SERVERS:
        written = tuple(Variable(*item) for item in described.environment.items())
        container = replace(container, variables=written)
        return ContainerMember(
            described.name, described, container, {}, created=created, links=links
        )
    node, applied = nodes.build(described, container, files, host)
    assert node.container is not None
    return ContainerMember(
        described.name,
        described,
        node.container,
        applied.metadata,
        node,
        topics=tuple(
            Topic(
                topic.name,
                topic.anchor,
                partitions=topic.partitions,
                replicas=topic.replicas,
                settings=topic.settings,
            )
            for topic in applied.topics
        ),
        created=created,
        links=links,
        incomplete=incomplete,
    )
