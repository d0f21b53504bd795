"""Hosts and ports in settings and command lines, and where a client's addresses lead."""

from __future__ import annotations

import re
from collections.abc import Iterator, Set
from re import Match
from typing import Final, NamedTuple

from kafkalint.core.record import Record
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value
from kafkalint.syntax.placeholders import placeholder, split_list

_SEPARATOR = regex(r"[\s,;/@'\"=|<>()\[\]]+")
_VOTER = regex(r"(?s)\s*(?:(?P<id>[^@,]*)@)?(?P<address>.*)\Z")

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
    host, _, _ = address.rpartition(":")
    return host


def _outside_braces(text: str) -> str:
    return re.sub(r"\{[^{}]*\}", lambda match: "_" * len(match[0]), text)


def _address(text: str, identity: str = "") -> Address:
    host, colon, port = text.strip().rpartition(":")
    if not colon or "}" in port:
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
    for word in _SEPARATOR.split(text):
        host, colon, port = word.rpartition(":")
        if colon and host and (port.isdigit() or port.startswith("${")):
            yield Address(_host(host.rpartition(":")[2]), port)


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
