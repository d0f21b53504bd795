"""The mounts of all containers, as subjects of rules."""

from __future__ import annotations

import posixpath
from collections.abc import Iterable

from kafkalint.model import Cluster, Container, Entity, Mount, Node, RelatedService
from kafkalint.model.facts import fact, subject


class NamedMount(Entity):
    """A mount of a node's or related service's container; `name` is that of the service."""

    mount: Mount
    owner: Node | RelatedService


@subject("mount")
def all_mounts(cluster: Cluster) -> Iterable[NamedMount]:
    """Yield the mounts of all containers."""
    owners: list[Node | RelatedService] = [*cluster.nodes, *cluster.related_services]
    for owner in owners:
        container = owner.container
        for mount in container.mounts if isinstance(container, Container) else ():
            yield NamedMount(owner.name, mount.origin, mount, owner)


@fact
def intended_source(mount: NamedMount) -> str:
    """Return the name of an existing file that resembles the missing source, or "" if none."""
    return posixpath.basename(mount.mount.neighbour)


@fact
def source_name(mount: NamedMount) -> str:
    """Return the last part of the path on the host."""
    return posixpath.basename(str(mount.mount.source.or_else("")))


@fact
def target_path(mount: NamedMount) -> str:
    """Return the mount path inside the container."""
    return str(mount.mount.target.or_else("") or "?")
