"""Advertised addresses that work only on the broker's own machine."""

from __future__ import annotations

from collections.abc import Sequence

from kafkalint.checks import Problem, Problems
from kafkalint.core.hosts import is_loopback
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, all_origins, unknown
from kafkalint.model import Cluster, Listener, Node
from kafkalint.model.facts import once
from kafkalint.model.facts.listeners.advertised_addresses import connects_to
from kafkalint.model.facts.listeners.advertised_ports import (
    advertised_listeners,
    is_advertised_on_loopback,
    is_overridable,
)
from kafkalint.model.facts.listeners.published_ports import exposure
from kafkalint.model.facts.listeners.resolution import listeners, unresolved_entry
from kafkalint.model.facts.nodes import brokers, runs

_DOCKER_BRIDGE = "172.17.0.1"  # of every Docker host
_LINK_LOCAL = regex(r"(?i)169\.254\.|\[?fe[89ab][0-9a-f]:")
_FOR_BROKERS = regex(r"(?i)inter|repl|inside|private|^brokers?$")  # names of their listeners


def local_addresses(node: Node) -> Problems:
    """Yield a problem if clients on other machines are sent to an address of their own."""
    advertised = advertised_listeners(node)
    local: Sequence[Listener] = ()
    if all(is_only_local(own) for own in advertised if own.advertised_host.is_known):
        if doubt := _possible_remote_address(node):
            yield doubt
        else:
            local = advertised
    if local := local or _local_client_listeners(node) or _exposed_local_listeners(node):
        hosts = [own.advertised_host for own in local]
        is_default = any(is_overridable(own.advertised_host) for own in advertised)
        yield Problem(
            "local-only",
            all_origins(hosts),
            local[0].name,
            host=hosts[0].data,
            is_overridable=is_default,
        )


def _possible_remote_address(node: Node) -> Value[str] | None:
    advertised, written = advertised_listeners(node), node.settings.get("advertised.listeners")
    is_complete = written is not None and written.is_known and not unresolved_entry(written.data)
    for listener in advertised if is_complete else listeners(node):
        if listener.advertised_host.is_unknown and not listener.is_controller.or_else(False):
            return listener.advertised_host
    if advertised and node.cluster.running is not None:
        reason = "the cluster was reached over loopback, so its clients may be on the same machine"
        return unknown(reason, *all_origins(own.advertised_host for own in advertised))
    return None


def is_only_local(listener: Listener) -> bool:
    """Return whether the advertised host leads to the broker only from its own machine."""
    host = listener.advertised_host
    if not host.is_known or is_overridable(host):
        return False
    address: str = host.data
    is_own = is_loopback(address) or address == _DOCKER_BRIDGE
    return is_own or _LINK_LOCAL.match(address) is not None


def _local_client_listeners(node: Node) -> list[Listener]:
    """Return the client listeners if all are on loopback and the others are only for brokers."""
    advertised = advertised_listeners(node)
    clients = [own for own in advertised if own.is_client.or_else(True)]
    internal = [own for own in advertised if own not in clients]
    if (
        len(brokers(node.cluster)) < 2
        or not internal
        or not all(map(is_advertised_on_loopback, clients))
    ):
        return []
    is_reserved = all(
        _FOR_BROKERS.search(own.name) and not is_advertised_on_loopback(own) and not _is_used(own)
        for own in internal
    )
    return clients if is_reserved else []


def _exposed_local_listeners(node: Node) -> list[Listener]:
    if node.pod is not None or runs(node):  # localhost may be for kubectl port-forward
        return []
    by_protocol: dict[str, list[Listener]] = {}
    for listener in advertised_listeners(node):
        if exposure(listener).or_else("") in ("public", "network"):
            by_protocol.setdefault(listener.protocol.or_else(""), []).append(listener)
    for group in by_protocol.values():
        if all(is_loopback(own.advertised_host.or_else("")) for own in group):
            return group
    return []


def _is_used(listener: Listener) -> bool:
    """Whether clients may use it: it is published, or a related service connects to it."""
    is_public = exposure(listener).or_else("public") == "public"
    return is_public or listener.name in _names_in_use(listener.node.cluster)


@once
def _names_in_use(cluster: Cluster) -> frozenset[str]:
    """Return the names of the listeners that related services bootstrap from."""
    return frozenset(
        listener.name
        for node in brokers(cluster)
        for listener in listeners(node)
        if any(connects_to(service, node, (listener,)) for service in cluster.related_services)
    )
