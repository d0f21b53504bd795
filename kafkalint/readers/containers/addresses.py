"""The hosts and ports that settings and command lines name."""

from __future__ import annotations

import re
from collections.abc import Iterator
from re import Match
from typing import NamedTuple

from kafkalint.core.hosts import DOCKER_HOST, is_loopback, misspelt
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value
from kafkalint.readers.containers.members import ContainerMember
from kafkalint.syntax.placeholders import placeholder, split_list

_SEPARATOR = regex(r"[\s,;/@'\"=|<>()\[\]]+")
_VOTER = regex(r"(?s)\s*(?:(?P<id>[^@,]*)@)?(?P<address>.*)\Z")


class Address(NamedTuple):
    """A host (in lower case, unless a variable in it is open) and a port, as text.

    `id` is a voter's, "" for anything else.
    """

    host: str
    port: str
    id: str = ""

    @property
    def is_literal(self) -> bool:
        return placeholder(self.host) is None


def places(value: Value[str], match: Match[str], group: str | int) -> tuple[Origin, ...]:
    """Where a part of the text is written: the very line if the variable holds a whole file."""
    above = match.string[: match.start(group)].count("\n")
    first, span = value.origins[0], value.origins[0].span
    if not above or span is None or span.end_line <= span.line + above:
        return value.origins
    line = span.line + 1 + above
    return (first._replace(span=span._replace(line=line, end_line=line)), *value.origins[1:])


def voters(text: str) -> list[Address]:
    """The entries of controller.quorum.voters, or of its bootstrap servers."""
    entries = []
    for part in split_list(text):
        match = _VOTER.match(part)
        if match and part.strip():
            entries.append(_address(match["address"], (match["id"] or "").strip()))
    return entries


def servers(text: str) -> tuple[list[Address], str]:
    """The servers of zookeeper.connect and its chroot ("" for none)."""
    body, slash, chroot = _outside_braces(text).partition("/")
    listed = [_address(part) for part in split_list(text[: len(body)]) if part.strip()]
    return listed, slash + chroot.strip().rstrip("/") if chroot.strip() else ""


def _outside_braces(text: str) -> str:
    return re.sub(r"\{[^{}]*\}", lambda match: "_" * len(match[0]), text)


def _address(text: str, identity: str = "") -> Address:
    host, colon, port = text.strip().rpartition(":")
    if not colon or "}" in port:
        host, port = text.strip(), ""
    return Address(_host(host), port, identity)


def _host(text: str) -> str:
    host = text.strip("[]")
    return host if "{" in host else host.lower()


def mentioned(text: str) -> Iterator[Address]:
    """Everything in `text` that looks like a host and a port."""
    if ":" not in text:
        return
    for word in _SEPARATOR.split(text):
        host, colon, port = word.rpartition(":")
        if colon and host and (port.isdigit() or port.startswith("${")):
            yield Address(_host(host.rpartition(":")[2]), port)


QUORUM_KEYS = ("controller.quorum.voters", "controller.quorum.bootstrap.servers")
ID_KEYS = ("node.id", "broker.id")


def setting(member: ContainerMember, key: str) -> Value[str] | None:
    """What the member's node has for a key."""
    return member.node.settings.get(key) if member.node else None


def text_of(member: ContainerMember, key: str) -> str:
    """The same as text, "" where it is not set or not known."""
    value = setting(member, key)
    return str(value.data).strip() if value is not None and value.is_known else ""


def is_itself(address: Address, member: ContainerMember) -> bool:
    """In a container with a network of its own, loopback reaches only that container."""
    mode: str = member.container.network_mode.or_else("")
    return mode != "host" and not mode.startswith("pod:") and _is_here(address.host)


class NetworkNames:
    """Finds members by the names and published ports that others reach them by.

    A misspelt server name still refers to that server.
    """

    def __init__(self, members: list[ContainerMember]) -> None:
        self._names: dict[str, list[ContainerMember]] = {}
        self._published: dict[str, list[ContainerMember]] = {}
        self._members = members
        self._open: dict[str, list[ContainerMember]] | None = None
        self._servers = [name for each in members if each.node for name in each.container.names]
        for member in members:
            for name in member.container.names:
                self._names.setdefault(name.lower(), []).append(member)
            for port in member.container.ports:
                if port.published.is_known:
                    self._published.setdefault(str(port.published.data), []).append(member)

    def add_links(self, member: ContainerMember) -> None:
        """Names that only this member's own links give to others."""
        for target, alias in member.links:
            members = self._names.get(target.lower(), [])
            self._names.setdefault(alias.lower(), members)

    def find(self, address: Address, seen_from: ContainerMember) -> list[ContainerMember]:
        """The members behind `address`: by name, or by what they publish on the machine."""
        named = self._names.get(address.host)
        if named:
            return named
        mode: str = seen_from.container.network_mode.or_else("")
        if mode.startswith("pod:") and _is_here(address.host):
            return [
                member
                for member in self._members
                if member.container.network_mode.or_else("") == mode
                and address.port in member.open_ports()
            ]
        shares = mode == "host"
        if shares and (_is_here(address.host) or not address.is_literal):
            return self._on_machine(address.port)
        if address.host in (*DOCKER_HOST, "172.17.0.1") or not address.is_literal:
            return self._published.get(address.port, [])
        return self._names.get(misspelt(address.host, self._servers), [])

    def _on_machine(self, port: str) -> list[ContainerMember]:
        """Those that listen on a port of the machine: published, or in its own network."""
        if self._open is None:
            self._open = {}
            for member in self._members:
                if member.container.network_mode.or_else("") == "host":
                    for number in member.open_ports():
                        self._open.setdefault(number, []).append(member)
        return self._published.get(port) or self._open.get(port, [])


def _is_here(host: str) -> bool:
    return is_loopback(host) or host == "0.0.0.0"
