"""Versions of Kafka that a node may run if its version is unknown."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from kafkalint.core.values import Value, absent, known, unknown
from kafkalint.knowledge import versions
from kafkalint.model import Node
from kafkalint.model.facts import fact
from kafkalint.model.facts.nodes.roles import is_kraft

_LAST_WITH_ZOOKEEPER = (3, 9)


@fact
def possible_versions(node: Node) -> tuple[str, ...]:
    """Return the possible minor versions, oldest first; only one if it is known.

    Otherwise all supported ones with the node's mode: ZooKeeper mode ends with 3.9. None is older
    than the protocol that the brokers speak.
    """
    if node.version.is_known:
        minor = versions.minor(node.version.data)
        return (minor,) if minor else versions.known_from(versions.OLDEST)
    protocol = node.settings.get("inter.broker.protocol.version", absent()).or_else("") or ""
    oldest = versions.minor(protocol) if protocol in versions.released() else ""
    supported = versions.known_from(oldest or versions.OLDEST)
    if is_kraft(node).or_else(True):
        return supported
    return (
        tuple(
            version
            for version in supported
            if (versions.parts(version) or ()) <= _LAST_WITH_ZOOKEEPER
        )
        or supported
    )


def agreed(node: Node, check: Callable[[str], str]) -> Value[str]:
    """Return the result of `check` for the node's version; `agree` decides if that is unknown."""
    return agree([check(version) for version in possible_versions(node)], node)


def agree(texts: Sequence[str], node: Node) -> Value[str]:
    """Return the text for the newest possible version; unknown if only some versions have a text.

    `texts` has one entry for each possible version, oldest first.
    """
    if not any(texts) or all(texts):
        return known(texts[-1], *node.version.origins)
    return unknown(
        "the result depends on the Kafka version, which is not known", *node.version.origins
    )
