"""Limits on which broker-supplied addresses may be contacted.

Brokers name hosts of their choice: in the metadata, in their listeners, in zookeeper.connect.
Without limits, a hostile one could have the operator's machine scan a network.
"""

import ipaddress
import socket
from collections import Counter
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor

from kafkalint.network.client.single_connection import Address, UnresolvedError, resolve

MAX_BROKERS = 5000
MAX_UNCONFIRMED = 100  # advertised addresses that are contacted but do not answer as Kafka
MAX_PROBED = 200  # addresses that are probed, for listeners and other ports together
MAX_PORTS = 20  # of these on one host
PROBED_PER_HOST = 6
THREADS = 16
_PRIVATE = tuple(
    ipaddress.ip_network(block)
    for block in ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "fc00::/7")
)
_METADATA_SERVICES = frozenset(
    "fd00:ec2::254 fd20:ce::254 100.100.100.200 168.63.129.16 192.0.0.192".split()
    + "fd00:ec2::23 fd00:c1::a9fe:a9fe fd00:a9fe:a9fe::1 fd00:42::42".split()
)
"""Of AWS, Google, Alibaba, Azure, Oracle, Akamai and Scaleway, beside the link-local ones."""
_OVER_IPV4 = tuple(map(ipaddress.ip_network, ("::ffff:0:0/96", "64:ff9b::/96", "::/96")))
"""IPv6 addresses that end with the IPv4 address that they lead to."""
_LINK_LOCAL = "link-local"
_THIS_MACHINE = "this machine"
_PUBLIC = "public"
_RESERVED = "reserved"

IP = ipaddress.IPv4Address | ipaddress.IPv6Address


def is_link_local(address: Address, seconds: float) -> bool:
    """Return whether the address resolves to a link-local or cloud metadata address."""
    return any(_LINK_LOCAL in _networks(ip) for ip in resolved_ips(address, seconds))


def probeable(
    addresses: Iterable[Address],
    bootstrap: Address,
    brokers: Iterable[Address],
    seconds: float,
    confirmed: Iterable[Address] = (),
) -> frozenset[Address]:
    """Return the addresses on broker hosts, up to the probe limits.

    Local, link-local and private addresses are excluded unless `bootstrap`, which the user
    chose, is in the same kind of network. The limit grows with the `confirmed` brokers' hosts.
    """
    known = {bootstrap, *brokers}
    names = {broker.host.lower() for broker in known}
    # Known broker hosts go first, so that other addresses cannot exhaust the limit.
    ordered = sorted(dict.fromkeys(addresses), key=lambda target: target.host.lower() not in names)
    hosts = {resolved_ips(broker, seconds) for broker in confirmed}
    wanted = ordered[: max(MAX_PROBED, PROBED_PER_HOST * len(hosts))]
    every = tuple(known.union(wanted))
    with ThreadPoolExecutor(THREADS) as pool:
        ips = dict(
            zip(every, pool.map(lambda target: resolved_ips(target, seconds), every), strict=True)
        )
    networks = {_PUBLIC}.union(*map(_networks, ips[bootstrap]))
    broker_ips = frozenset().union(*(ips[broker] for broker in known))
    ports: Counter[frozenset[IP]] = Counter()
    chosen = set()
    for address in wanted:
        is_near = all(_networks(ip) & networks for ip in ips[address])
        if ips[address] and ips[address] <= broker_ips and is_near:
            ports[ips[address]] += 1
            if ports[ips[address]] <= MAX_PORTS:
                chosen.add(address)
    return frozenset(chosen)


def resolved_ips(address: Address, seconds: float) -> frozenset[IP]:
    """Resolve an address; return an empty set on failure."""
    try:
        places = resolve(address, seconds)
    except UnresolvedError:
        return frozenset()
    return frozenset(_unmapped(address_info[4][0]) for address_info in places)


def _unmapped(text: str) -> IP:
    ip = ipaddress.ip_address(text.partition("%")[0])
    is_mapped = int(ip) > 1 and any(ip in network for network in _OVER_IPV4)
    return ipaddress.IPv4Address(int(ip) & 0xFFFFFFFF) if is_mapped else ip


def _networks(ip: IP) -> set[str]:
    """Classify the network of an IP address; a local interface has two classes."""
    if ip.is_link_local or str(ip) in _METADATA_SERVICES:
        return {_LINK_LOCAL}
    if ip.is_loopback or ip.is_unspecified:
        return {_THIS_MACHINE}
    block = next((str(network) for network in _PRIVATE if ip in network), "")
    kind = block or (_PUBLIC if ip.is_global and not ip.is_multicast else _RESERVED)
    return {kind, _THIS_MACHINE} if _is_of_this_machine(ip) else {kind}


def _is_of_this_machine(ip: IP) -> bool:
    family = socket.AF_INET if ip.version == 4 else socket.AF_INET6
    try:
        with socket.socket(family, socket.SOCK_DGRAM) as bound:
            bound.bind((str(ip), 0))  # succeeds only for a local address
    except OSError:
        return False
    return True
