"""Remote clients that cannot reach the address advertised by their bootstrap listener."""

from __future__ import annotations

from kafkalint.core.hosts import is_address, is_loopback, is_private_address
from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.model import Cluster, Listener, Node
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.listeners.advertised_ports import advertised_listeners
from kafkalint.model.facts.listeners.published_ports import has_own_network
from kafkalint.model.facts.nodes import brokers, runs

_CLOUD_HOST_NAME = regex(r"ec2-[\d-]+\.|[\w.-]+\.cloudapp\.")
"""Public names that clouds give to machines."""


@once
def redirected_client(node: Node) -> tuple[Listener, str, Value[str]] | None:
    """Return a listener that misdirects remote clients, their bootstrap host and its setting.

    Only one listener of the cluster may answer on their port: else they may mean another one.
    """
    if runs(node):
        return None
    for sought in node.cluster.client_bootstrap_addresses:
        host, _, port = (sought.data or "").lower().partition(":")
        if node.cluster.member(host) and sought.origins[0].path in node.cluster.files:
            continue  # a client in the same network, which resolves all names of the container
        answering = [
            listener for listener in _all_listeners(node.cluster) if port in _ports(listener)
        ]
        for listener in (candidate for candidate in answering if candidate.node is node):
            shown = listener.advertised_host
            is_named = bool(shown.data) and host.startswith(f"{shown.data}.".lower())
            if (is_named or len(answering) == 1) and _is_unreachable(listener, host):
                return listener, host, sought
    return None


def _all_listeners(cluster: Cluster) -> list[Listener]:
    return [listener for node in brokers(cluster) for listener in advertised_listeners(node)]


def _ports(listener: Listener) -> set[str]:
    """Return the host ports that map to the listener."""
    container, bound = listener.node.container, listener.port.or_else(None)
    if container is None or not has_own_network(container):
        return {str(bound)}
    return {str(p.published.data) for p in container.ports if p.target.or_else(0) == bound}


@fact
def redirects_known_clients(node: Node) -> bool:
    """Return whether a remote client in these files cannot reach the address that it advertises."""
    return redirected_client(node) is not None


def _is_unreachable(listener: Listener, host: str) -> bool:
    """Return whether a client that bootstraps from `host` cannot reach the advertised host."""
    if not listener.advertised_host.is_known:
        return False
    advertised = str(listener.advertised_host.data).lower()
    is_machine = is_address(host) or _CLOUD_HOST_NAME.match(host) is not None
    if is_loopback(advertised):
        return is_machine
    if not advertised:
        return is_machine and listener.node.container is None
    if "." not in advertised:
        return host.startswith(f"{advertised}.")
    return is_machine and not is_private_address(host) and is_private_address(advertised)
