"""The names that Docker's DNS resolves for a service: those of all services in its networks."""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.readers.containers.compose.projects.merge import scalars
from kafkalint.readers.containers.compose.projects.project import Project
from kafkalint.readers.containers.compose.service_options import Reader
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.tree_node import Mapping

_DEFAULT = frozenset({"default"})
_BRIDGE = "bridge"
"""Docker's own network, where containers have no names but by `links`."""


def read(reader: Reader) -> frozenset[str] | None:
    """These names in lower case; None where there may be others."""
    project, node = reader.project, reader.node
    if project.partial or project.overlay or project.missing or project.documents.playbooks:
        return None
    mode = project.plain(node.get("network_mode") or node.get("net"))
    if mode not in ("", _BRIDGE) or "external_links" in node or _has_other_networks(project):
        return None
    if mode:
        return frozenset({project.plain(node.get("hostname")).lower()})
    own = _networks(node)
    if own not in project.names_in:
        others = (each for each in project.services.values() if isinstance(each.value, Mapping))
        near = (Reader(project, each) for each in others if own & _networks(each.value))  # type: ignore[arg-type]
        project.names_in[own] = frozenset(name.lower() for each in near for name in names(each))
    resolvable = project.names_in[own]
    return None if any(map(placeholder, resolvable)) else resolvable


def names(reader: Reader) -> Iterator[str]:
    """Every name and fixed address that other containers may reach the service by."""
    node, plain = reader.node, reader.project.plain
    hostname, domain = plain(node.get("hostname")), plain(node.get("domainname"))
    yield from (reader.name, plain(node.get("container_name")), hostname)
    if hostname and domain:
        yield f"{hostname}.{domain}"
    for entry in node.mapping("networks") or ():
        if isinstance(entry.value, Mapping):
            yield from map(plain, scalars(entry.value.get("aliases")))
            yield plain(entry.value.get("ipv4_address"))


def virtual(reader: Reader) -> frozenset[str]:
    """The names by which a service of a swarm finds its virtual address instead of its own.

    Docker writes the hostname into /etc/hosts, with the container's address.
    """
    mode = reader.text("deploy", "endpoint_mode")
    if not (mode.is_absent or mode.data == "vip"):
        return frozenset()
    own = {reader.project.plain(reader.node.get("hostname")).lower(), ""}
    return frozenset(map(str.lower, names(reader))) - own


def _networks(node: Mapping) -> frozenset[str]:
    """The project's networks that it is in; none where its `network_mode` keeps it out of them."""
    mode = node.scalar("network_mode") or node.scalar("net")
    if mode is not None and mode.text in (_BRIDGE, "host", "none"):
        return frozenset()
    written = node.get("networks")
    listed = written.entries if isinstance(written, Mapping) else {s.text for s in scalars(written)}
    return frozenset(listed) or _DEFAULT


def _has_other_networks(project: Project) -> bool:
    """Whether containers of other projects may be in a network of this one."""
    networks = (entry.value for entry in project.section("networks"))
    externals = (each.get("external") for each in networks if isinstance(each, Mapping))
    return any(each is not None and project.plain(each).lower() != "false" for each in externals)
