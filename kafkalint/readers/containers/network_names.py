"""Resolve addresses to the containers of a project."""

from __future__ import annotations

from kafkalint.core.hosts import DOCKER_HOST, intended_name, is_loopback
from kafkalint.core.values import Value
from kafkalint.model.addresses import Address
from kafkalint.readers.containers.members import ContainerMember

ID_KEYS = ("node.id", "broker.id")


def setting(member: ContainerMember, key: str) -> Value[str] | None:
    """Return a setting of the member's node, or None if it is not set."""
    return member.node.settings.get(key) if member.node else None


def text_of(member: ContainerMember, key: str) -> str:
    """Return a setting of the member's node as text, or "" if it is unset or unknown."""
    value = setting(member, key)
    return str(value.data).strip() if value is not None and value.is_known else ""


def is_private_loopback(address: Address, member: ContainerMember) -> bool:
    """Return whether `address` is loopback in a network namespace that only `member` uses."""
    mode: str = member.container.network_mode.or_else("")
    return mode != "host" and not mode.startswith("pod:") and _is_local(address.host)


class NetworkNames:
    """Finds members by the names and published ports that others reach them by.

    A misspelt server name still refers to that server.
    """

    def __init__(self, members: list[ContainerMember]) -> None:
        """Index the members by host name and published port."""
        self._names: dict[str, list[ContainerMember]] = {}
        self._published: dict[str, list[ContainerMember]] = {}
        self._members = members
        self._host_ports: dict[str, list[ContainerMember]] | None = None
        self._servers = [
            name for member in members if member.node for name in member.container.names
        ]
        for member in members:
            for name in member.container.names:
                self._names.setdefault(name.lower(), []).append(member)
            for port in member.container.ports:
                if port.published.is_known:
                    self._published.setdefault(str(port.published.data), []).append(member)

    def add_links(self, member: ContainerMember) -> None:
        """Register the aliases that the member's `links` define."""
        for target, alias in member.links:
            members = self._names.get(target.lower(), [])
            self._names.setdefault(alias.lower(), members)

    def find(self, address: Address, seen_from: ContainerMember) -> list[ContainerMember]:
        """Return the members that `address` reaches, by host name or by published port."""
        named = self._names.get(address.host)
        if named:
            return named
        mode: str = seen_from.container.network_mode.or_else("")
        if mode.startswith("pod:") and _is_local(address.host):
            return [
                member
                for member in self._members
                if member.container.network_mode.or_else("") == mode
                and address.port in member.open_ports()
            ]
        shares = mode == "host"
        if shares and (_is_local(address.host) or not address.is_literal):
            return self._on_host_port(address.port)
        if address.host in (*DOCKER_HOST, "172.17.0.1") or not address.is_literal:
            return self._published.get(address.port, [])
        return self._names.get(intended_name(address.host, self._servers), [])

    def _on_host_port(self, port: str) -> list[ContainerMember]:
        """Return the members that listen on a host port, published or with host networking."""
        if self._host_ports is None:
            self._host_ports = {}
            for member in self._members:
                if member.container.network_mode.or_else("") == "host":
                    for number in member.open_ports():
                        self._host_ports.setdefault(number, []).append(member)
        return self._published.get(port) or self._host_ports.get(port, [])


def _is_local(host: str) -> bool:
    return is_loopback(host) or host == "0.0.0.0"
