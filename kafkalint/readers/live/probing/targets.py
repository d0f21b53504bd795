"""Addresses to probe: advertised listeners (except controller listeners), ZooKeeper and JMX."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from kafkalint.readers.live import listener_settings
from kafkalint.readers.live.client.single_connection import Address
from kafkalint.readers.live.snapshot import Broker
from kafkalint.syntax.numbers import whole_number

ZOOKEEPER_PORT = 2181
JMX_PORT = 9999
"""The port in nearly every example of JMX_PORT; nothing tells a client which one it is."""


class Target(NamedTuple):
    """An advertised listener; `protocol` is "" where the broker does not say."""

    broker: int
    address: Address
    listener: str = ""
    protocol: str = ""


def listeners(brokers: Iterable[Broker], spoken: str) -> tuple[Target, ...]:
    """Return the advertised listeners; `spoken` is the protocol if settings are unavailable."""
    return tuple(target for broker in brokers for target in _of(broker, spoken))


def _of(broker: Broker, spoken: str) -> Iterator[Target]:
    endpoints = listener_settings.advertised(broker)
    protocols = listener_settings.protocols(broker)
    if not endpoints:
        yield Target(broker.id, Address(broker.host, broker.port), "", spoken)
    for name, host, port in endpoints:
        number = whole_number(port) or 0
        if 0 < number < 65536 and name not in listener_settings.controller_listener_names(broker):
            address = Address(host.strip("[]") or broker.host, number)
            yield Target(broker.id, address, name, protocols.get(name, ""))


def zookeepers(brokers: Iterable[Broker]) -> tuple[Address, ...]:
    """Return the addresses in the brokers' zookeeper.connect."""
    addresses: dict[Address, None] = {}
    for broker in brokers:
        text = listener_settings.setting(broker, "zookeeper.connect").partition("/")[0]
        for part in filter(None, (part.strip() for part in text.split(","))):
            host, _, port = part.rpartition(":")
            host = host if port.isdecimal() else ""
            addresses[
                Address((host or part).strip("[]"), int(port) if host else ZOOKEEPER_PORT)
            ] = None
    return tuple(addresses)


def jmx(targets: Iterable[Target]) -> tuple[tuple[int, Address], ...]:
    """Return a broker ID and the conventional JMX address for each host."""
    hosts = {target.address.host: target.broker for target in targets}
    return tuple((broker, Address(host, JMX_PORT)) for host, broker in hosts.items())
