"""Builders of small model objects (nodes, topics, clusters) for tests that need no files."""

from kafkalint.checks import CheckResult
from kafkalint.core.phrases import NO_REASON, Reason, verbatim
from kafkalint.core.values import Origin, Span, Value, absent, known, unknown
from kafkalint.model import Cluster, Container, Gaps, Mount, Node, Topic

HERE = Origin("server.properties", Span(1, 1, 1, 2))
"""An arbitrary location, for objects whose location does not matter to the test."""


def explicit_value(text: str, line: int = 1) -> Value[str]:
    """Return a value as if it were set on a line of server.properties."""
    return Value(text, (Origin("server.properties", Span(line, 1, line, len(text) + 1)),))


def kafka(
    name: str = "kafka", version: str = "", incomplete_reason: Reason = NO_REASON, **settings: str
) -> Node:
    """Return a Kafka node. `__` in a keyword stands for a dot: `node__id="1"` sets node.id=1."""
    keys = {key.replace("__", "."): text for key, text in settings.items()}
    return Node(
        name,
        HERE,
        settings={
            key: explicit_value(text, line) for line, (key, text) in enumerate(keys.items(), 2)
        },
        version=known(version, HERE) if version else unknown(verbatim("no version here"), HERE),
        incomplete_reason=incomplete_reason,
        files=(f"{name}.properties",),
    )


def combined(number: int, voters: str, **settings: str) -> Node:
    """Return a KRaft node that is both broker and controller."""
    return kafka(
        f"kafka-{number}",
        process__roles="broker,controller",
        node__id=str(number),
        controller__quorum__voters=voters,
        **settings,
    )


def zookeeper(name: str = "zk", **settings: str) -> Node:
    keys = {key.replace("__", "."): text for key, text in settings.items()}
    return Node(
        name,
        HERE,
        software="zookeeper",
        settings={key: explicit_value(text) for key, text in keys.items()},
    )


def cluster(
    *nodes: Node, unknown_nodes_reason: Reason = NO_REASON, topics: tuple[Topic, ...] = ()
) -> Cluster:
    return Cluster(
        "c",
        HERE,
        id="c",
        platform="compose" if any(node.container for node in nodes) else "vm",
        nodes=nodes,
        gaps=Gaps(unknown_nodes_reason=unknown_nodes_reason),
        declared_topics=topics,
    )


def topic(name: str, replicas: int, **settings: str) -> Topic:
    keys = {key.replace("__", "."): explicit_value(text) for key, text in settings.items()}
    return Topic(name, HERE, replicas=known(replicas, HERE), settings=keys)


def mount(kind: str, source: str, target: str) -> Mount:
    return Mount(kind, known(source, HERE) if source else absent(HERE), known(target, HERE), HERE)


def with_container(node: Node, *mounts: Mount, image_volumes: tuple[str, ...] = ()) -> Node:
    """Return a copy of the node that runs in a container with these mounts."""
    container = Container(node.name, None, mounts=mounts, volumes_from_image=image_volumes)
    return Node(
        node.name,
        node.anchor,
        software=node.software,
        settings=node.settings,
        version=node.version,
        incomplete_reason=node.incomplete_reason,
        container=container,
    )


def problem_summary(result: CheckResult) -> str:
    """Return the code and item of each problem that a rule's check found, joined by commas.

    If the check found no problem, return "?" if a value was unknown, and otherwise "".
    """
    problems = ", ".join(f"{problem.code} {problem.item}".strip() for problem in result.problems)
    return problems or ("?" if result.unknown else "")
