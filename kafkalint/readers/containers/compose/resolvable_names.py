"""The names that Docker's DNS resolves for a service: those of all services in its networks."""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.core.hosts import is_address
from kafkalint.readers.containers.compose.projects.merge import scalars
from kafkalint.readers.containers.compose.projects.project import Project
from kafkalint.readers.containers.compose.service_options import Reader
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.tree_node import Mapping

_DEFAULT = frozenset({"default"})
_BRIDGE = "bridge"
"""Docker's default network, where only `links` make names resolvable."""


def read(reader: Reader) -> frozenset[str] | None:
    """Return the lower-case names that a service can resolve, or None if there may be more."""
    project, node = reader.project, reader.node
    if project.partial or project.overlay or project.missing or project.documents.playbooks:
        return None
    mode = project.plain(node.get("network_mode") or node.get("net"))
    if mode not in ("", _BRIDGE) or "external_links" in node or _has_external_networks(project):
        return None
    if mode:
        return frozenset({project.plain(node.get("hostname")).lower()})
    networks = _networks(node)
    if networks not in project.names_in:
        others = (entry for entry in project.services.values() if isinstance(entry.value, Mapping))
        near = (Reader(project, entry) for entry in others if networks & _networks(entry.value))  # type: ignore[arg-type]
        project.names_in[networks] = frozenset(
            name.lower() for peer in near for name in names(peer)
        )
    resolvable = project.names_in[networks]
    return None if any(map(placeholder, resolvable)) else resolvable


def names(reader: Reader) -> Iterator[str]:
    """Yield the host names and static addresses by which other containers reach the service."""
    node, plain = reader.node, reader.project.plain
    hostname, domain = plain(node.get("hostname")), plain(node.get("domainname"))
    yield from (reader.name, plain(node.get("container_name")))
    if not is_address(hostname):  # clients never look up an address as a name
        yield hostname
    if hostname and domain:
        yield f"{hostname}.{domain}"
    for entry in node.mapping("networks") or ():
        if isinstance(entry.value, Mapping):
            yield from map(plain, scalars(entry.value.get("aliases")))
            yield plain(entry.value.get("ipv4_address"))


def virtual(reader: Reader) -> frozenset[str]:
    """Return the names that resolve to a Swarm service's virtual IP from inside the service.

    The hostname is excluded: Docker maps it to the container's address in /etc/hosts.
    """
    mode = reader.text("deploy", "endpoint_mode")
    if not (mode.is_absent or mode.data == "vip"):
        return frozenset()
    excluded = {reader.project.plain(reader.node.get("hostname")).lower(), ""}
    return frozenset(map(str.lower, names(reader))) - excluded


def _networks(node: Mapping) -> frozenset[str]:
    """Return the project networks that a service joins, taking `network_mode` into account."""
    mode = node.scalar("network_mode") or node.scalar("net")
    if mode is not None and mode.text in (_BRIDGE, "host", "none"):
        return frozenset()
    written = node.get("networks")
    listed = written.entries if isinstance(written, Mapping) else {s.text for s in scalars(written)}
    return frozenset(listed) or _DEFAULT


def _has_external_networks(project: Project) -> bool:
    networks = (entry.value for entry in project.section("networks"))
    externals = (network.get("external") for network in networks if isinstance(network, Mapping))
    return any(flag is not None and project.plain(flag).lower() != "false" for flag in externals)
