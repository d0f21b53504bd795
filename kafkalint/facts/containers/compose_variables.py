"""What depends on Docker: variables that it shortens or passes to no container, and ports."""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.facts import fact
from kafkalint.facts.containers.image_variables import EnvironmentVariable, family_of, together
from kafkalint.kafka import images, versions
from kafkalint.model import Node
from kafkalint.regex import regex
from kafkalint.values import Value, all_origins, known

_OF_BROKERS = ("log.", "message.", "offsets.", "replica.", "socket.", "transaction.", "unclean.")
_ASKS_DOCKER, _SOCKET = "wurstmeister-kafka", "/var/run/docker.sock"
_OF_PORT = ("KAFKA_ADVERTISED_PORT", "KAFKA_LISTENERS", "KAFKA_ADVERTISED_LISTENERS")
_WITH_PASSWORD = regex(r"PASSWORD|SECRET|JAAS_CONFIG")
_LOST = regex(r"\w\$\{\w{1,99}-\}")


@fact
def loses_dollar(variable: EnvironmentVariable) -> bool:
    """Whether Docker Compose takes a part of a password for a variable, which nothing sets."""
    text = variable.value.or_else("") or ""
    return bool(_WITH_PASSWORD.search(variable.name) and _LOST.search(text))


@fact
def image_problem(node: Node) -> Value[str]:
    """Why the container exits before Kafka starts; "" if it does not."""
    return together((*node.refusals, *_misread_port(node)), node.anchor)


def _misread_port(node: Node) -> Iterator[Value[str]]:
    """Old wurstmeister/kafka images, which ask Docker for their port and expect one line.

    Since 20.10.6 there is one for IPv4 and one for IPv6, which the image only bears once.
    """
    container = node.container
    if container is None or container.image is None or container.image.family != _ASKS_DOCKER:
        return
    names = {each.name for each in container.variables}
    sockets = [each for each in container.mounts if each.target.or_else("") == _SOCKET]
    published = [each for each in container.ports if not each.host_ip.or_else("?")]
    is_old = versions.at_least(node.version, "2.8").or_else(True) is False
    if is_old and sockets and published and names.isdisjoint(_OF_PORT):
        text = "without KAFKA_ADVERTISED_PORT, only the first start of the container works"
        yield known(f"{text} (Docker 20.10.6 or later)", sockets[0].origin, published[0].origin)


@fact
def unpassed_settings(node: Node) -> Value[tuple[str, ...]]:
    """Variables beside the project that its image would map to settings, if it got them.

    Only those that mean nothing to clients, which may read the file themselves.
    """
    family, written = family_of(node), node.container.unpassed if node.container else {}
    meant = {
        name: value
        for name, value in written.items()
        if family and (images.property_of(family, name, node.version) or "").startswith(_OF_BROKERS)
    }
    return known(tuple(meant), *all_origins(meant.values()), node.anchor)
