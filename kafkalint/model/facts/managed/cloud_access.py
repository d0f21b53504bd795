"""Ports that the firewall rules of a cloud expose."""

from __future__ import annotations

from collections.abc import Iterable
from ipaddress import ip_network

from kafkalint.core.values import Value, all_of, any_of, derive
from kafkalint.model.facts import fact
from kafkalint.model.managed import Ingress

_SMALLEST_NETWORK = 8  # bits: no organisation owns a larger network
_BROKER_PORTS = (9092, 9094, 9096, 9098)
_PUBLIC_PORTS = (9194, 9196, 9198)  # of MSK's public access; the others stay private
_ZOOKEEPER_PORTS = (2181, 2182)


def _exposes(ingress: Ingress, ports: Iterable[int]) -> Value[bool]:
    """Return whether it opens one of the ports to any address."""
    is_open = derive(
        lambda first, last: any(first <= port <= last for port in ports),
        ingress.from_port,
        ingress.to_port,
    )
    return all_of([ingress.range.map(_is_internet_range), is_open])


def _is_internet_range(network: str) -> bool:
    """Return whether it is the internet, or a part of it such as 0.0.0.0/1."""
    try:
        return ip_network(network.strip(), strict=False).prefixlen < _SMALLEST_NETWORK
    except ValueError:  # the name of a prefix list or of another group
        return False


@fact
def exposes_brokers(ingress: Ingress) -> Value[bool]:
    """Return whether the rule opens a port of brokers or of their ZooKeeper to any address."""
    of_zookeeper = all_of([_exposes(ingress, _ZOOKEEPER_PORTS), ingress.zookeeper.map(bool)])
    if ingress.zookeeper.is_absent:
        return _exposes(ingress, _BROKER_PORTS)
    return any_of([_exposes(ingress, _BROKER_PORTS), of_zookeeper])


@fact
def exposes_public_listeners(ingress: Ingress) -> Value[bool]:
    """Return whether it opens a port to any address on which MSK serves clients outside AWS."""
    return _exposes(ingress, _PUBLIC_PORTS)


@fact
def port_range(ingress: Ingress) -> str:
    """Return the opened ports: "9094" or "9092-9098"."""
    first, last = ingress.from_port.or_else(0), ingress.to_port.or_else(_LAST_PORT)
    return str(first) if first == last else f"{first}-{last}"


_LAST_PORT = 65535
