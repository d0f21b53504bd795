"""Resolve addresses to the containers of a project."""

from __future__ import annotations

from kafkalint.core.hosts import DOCKER_HOST, is_loopback, misspelt
from kafkalint.core.values import Value
from kafkalint.model.addresses import Address
from kafkalint.readers.containers.members import ContainerMember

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
