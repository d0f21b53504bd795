"""Hosts and ports in settings and command lines, and where a client's addresses lead."""

from collections.abc import Iterator, Set
from re import Match
from typing import Final, NamedTuple

from kafkalint.core.hosts import IPV6_HOST
from kafkalint.core.record import Record
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value
from kafkalint.syntax.placeholders import partition, placeholder, split_list

_WORD = regex(rf"(?:{IPV6_HOST}(?=:))?[^\s,;/@'\"=|<>()\[\]]+")
_VOTER = regex(r"(?s)\s*(?:(?P<id>[^@,]*)@)?(?P<address>.*)\Z")
_BRACED = regex(r"\{[^{}]*\}")
_STARTS_WITH_IPV6 = regex(rf"\s*{IPV6_HOST}")
_ENDS_WITH_IPV6 = regex(rf"{IPV6_HOST}\s*\Z")

VOTERS_KEY: Final = "controller.quorum.voters"
BOOTSTRAP_SERVERS_KEY: Final = "controller.quorum.bootstrap.servers"
QUORUM_KEYS = (VOTERS_KEY, BOOTSTRAP_SERVERS_KEY)
MEMBERSHIP_KEYS = (*QUORUM_KEYS, "zookeeper.connect")
"""The settings that decide which cluster a node joins."""


class Address(NamedTuple):
    """A host and a port, as text.

    The host is in lower case unless it has an unresolved variable. `id` is a voter's ID, or "".
    """

    host: str
    port: str
    id: str = ""

    @property
    def is_literal(self) -> bool:
        """Whether the host has no unresolved variable."""
        return placeholder(self.host) is None


class ZooKeeperServer(NamedTuple):
    """The parts of a `server.N` line, as they are written; "" for one that is missing."""

    host: str
    quorum_port: str
    election_port: str
    client_port: str

    @property
    def bare_host(self) -> str:
        """The host without spaces, and without the brackets of an IPv6 address."""
        return self.host.strip().strip("[]")


def split_address(address: str) -> tuple[str, str]:
    """Return the host and the port of "HOST[:PORT]" as they are written; the port may be "".

    An IPv6 address keeps its brackets. Without them, its last group is the port, as in Kafka's
    Utils.getPort. A colon in a placeholder, such as `${PORT:-9092}`, separates nothing.
    """
    colon = _outside_braces(address).rfind(":")
    if colon < 0 or _ENDS_WITH_IPV6.search(address):
        return address, ""
    return address[:colon], address[colon + 1 :]


def host_of(address: str) -> str:
    """Return the host of "HOST[:PORT]", without the brackets of an IPv6 address."""
    host, _ = split_address(address)
    return host.strip("[]")


def first_host(text: str) -> str:
    """Return the host with which a text starts, as it is written, whatever follows its colon."""
    if ipv6 := _STARTS_WITH_IPV6.match(text):
        return ipv6[0]
    host, _, _ = partition(text, ":")
    return host


def port_of(address: str) -> str:
    """Return the port of "[HOST:]PORT", which is the form of an address to listen on."""
    _, _, port = address.rpartition(":")
    return port


def zookeeper_server(line: str) -> ZooKeeperServer:
    """Parse "HOST:PORT:PORT[:ROLE][;[HOST:]PORT]", as ZooKeeper's QuorumPeer.QuorumServer does."""
    peer, _, client = line.partition(";")
    host = first_host(peer)
    quorum_port, _, rest = partition(peer[len(host) + 1 :], ":")
    election_port, _, _ = partition(rest, ":")
    return ZooKeeperServer(host, quorum_port, election_port, port_of(client).strip())


def match_origins(value: Value[str], match: Match[str], group: str | int) -> tuple[Origin, ...]:
    """Return the origins of a match in `value`, narrowed to its line in a multi-line value.

    The line is the one on which the capture group `group` starts.
    """
    above = match.string[: match.start(group)].count("\n")
    first = value.origins[0]
    span = value.origins[0].span
    if not above or span is None or span.end_line <= span.line + above:
        return value.origins
    line = span.line + 1 + above
    return (first._replace(span=span._replace(line=line, end_line=line)), *value.origins[1:])


def voters(text: str) -> list[Address]:
    """Parse controller.quorum.voters or controller.quorum.bootstrap.servers."""
    entries = []
    for part in split_list(text):
        match = _VOTER.match(part)
        if match and part.strip():
            entries.append(_address(match["address"], (match["id"] or "").strip()))
    return entries


def servers(text: str) -> tuple[list[Address], str]:
    """Parse zookeeper.connect into its servers and its chroot ("" if there is none)."""
    body, slash, chroot = _outside_braces(text).partition("/")
    listed = [_address(part) for part in split_list(text[: len(body)]) if part.strip()]
    return listed, slash + chroot.strip().rstrip("/") if chroot.strip() else ""


def voter_host(entry: str) -> str:
    """Return the host of "id@host:port" or "host:port" as it is written; "" without a port."""
    _, _, address = entry.rpartition("@")
    host, _ = split_address(address)
    return "" if host == address else host


def _outside_braces(text: str) -> str:
    return _BRACED.sub(lambda match: "_" * len(match[0]), text) if "{" in text else text


def _address(text: str, identity: str = "") -> Address:
    host, port = split_address(text.strip())
    if "}" in port:
        host = text.strip()
        port = ""
    return Address(_host(host), port, identity)


def _host(text: str) -> str:
    host = text.strip("[]")
    return host if "{" in host else host.lower()


def find_addresses(text: str) -> Iterator[Address]:
    """Yield every "host:port" address in `text`."""
    if ":" not in text:
        return
    for word in _WORD.findall(text):
        host, colon, port = word.rpartition(":")
        if not host.endswith("]"):
            _, _, host = host.rpartition(":")
        if colon and host and (port.isdigit() or port.startswith("${")):
            yield Address(_host(host), port)


def share_address(one: Set[Address], other: Set[Address]) -> bool:
    """Return whether two groups have an address in common. An empty port stands for any."""
    hosts = {address.host for address in other}
    for address in one:
        if not address.port and address.host in hosts:
            return True
        if address in other or Address(address.host, "") in other:
            return True
    return False


class BootstrapService(Record):
    """The bootstrap Service of a Strimzi cluster, as one client addresses it.

    Attributes:
        omitted_namespace: The cluster's namespace, if the host name needs it and omits it.
        ports: The ports of the Service.
        missing_security: "TLS" or the authentication type that the listener requires and the client
            certainly does not use.
    """

    host: Value[str]
    port: int
    omitted_namespace: str
    ports: tuple[int, ...]
    missing_security: str

    @property
    def is_usable(self) -> bool:
        """Whether the client may be able to connect."""
        return self.port in self.ports and not (self.omitted_namespace or self.missing_security)
