"""Checks of Swarm services: the placement, data and DNS name of each replica."""

from collections.abc import Iterator

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.containers.startup import needs_quorum_for_health
from kafkalint.core.values import Value, all_origins
from kafkalint.model import Mount, Node, addresses
from kafkalint.model.facts import fact
from kafkalint.model.facts.listeners.container_ports import has_own_network
from kafkalint.model.facts.nodes import all_containers, controllers, copies
from kafkalint.model.facts.orchestrators import is_pinned, share_host
from kafkalint.model.facts.settings import text_of
from kafkalint.model.facts.storage.data_directories import directories, mount_of
from kafkalint.model.facts.storage.volumes import is_local
from kafkalint.syntax.placeholders import literal


@check
def identical_replicas(node: Node) -> Problems:
    """Yield the data volumes that all replicas of a service share."""
    if not _has_one_replica_per_host(node):
        for mount in _data_mounts(node):
            if mount.source.is_known and (mount.shared_storage or share_host(node, node)):
                yield Problem("same-volume", (mount.origin,), volume=mount.source.data)


def _has_one_replica_per_host(node: Node) -> bool:
    container = node.container
    if container is None or node.cluster.platform != "swarm":
        return False
    is_global = literal(container.deploy_mode).get() == "global"
    return is_global or container.max_replicas_per_node.get() == 1


@check
def unpinned_volume(node: Node) -> Problems:
    """Yield a problem if Swarm can move a task away from its local volumes."""
    container = node.container
    pinned = is_pinned(node)
    if container is None or container.deploy_mode.or_else("") == "global" or pinned.is_true:
        return
    local = [mount for mount in _data_mounts(node) if is_local(mount).need()]
    if local:
        pinned.need()
        literal(container.deploy_mode).get()  # It may be global.
        volumes = tuple(
            dict.fromkeys(mount.source.or_else("") or mount.target.data for mount in local)
        )
        yield Problem("not-pinned", (local[0].origin, *pinned.origins), volumes=volumes)
    elif any(
        mount.kind in ("volume", "bind") and _is_directory(mount) for mount in container.mounts
    ):
        for directory in directories(node):  # which one of these mounts may hold
            directory.path.get()


def _data_mounts(node: Node) -> Iterator[Mount]:
    """Volumes and directories of the host that contain the node's data."""
    for directory in directories(node):
        mount = mount_of(directory)
        if mount is not None and mount.kind in ("volume", "bind"):
            yield mount


def _is_directory(mount: Mount) -> bool:
    """Whether it is mounted as a directory; names with an extension are files or sockets."""
    target = mount.target.or_else("")
    return "." not in target.rpartition("/")[2]


def hidden_voters(node: Node) -> Problems:
    """Yield a problem if Swarm hides every voter until a health check passes that needs a quorum.

    Swarm adds a task to the DNS only once it is healthy (moby, daemon/cluster/executor/container).
    """
    voters = controllers(node.cluster)
    setting = text_of(node, addresses.VOTERS_KEY)
    hosts = [address.host for address in addresses.voters(setting.or_else(""))]
    if node.container is None or node not in voters or not hosts:
        return
    is_alone = len(hosts) == 1
    for host in hosts:
        if not any(_is_hidden_at(voter, host, is_alone=is_alone) for voter in voters):
            return
    yield Problem("names-not-published", all_origins([node.container.healthcheck, setting]))


def _is_hidden_at(voter: Node, host: str, *, is_alone: bool) -> bool:
    """Return whether a host is the name of a voter's service, and resolves only with a quorum."""
    container = voter.container
    if container is None or host.removeprefix("tasks.") != container.service.lower():
        return False
    hostname = container.hostname
    # Docker writes the container's own hostname to its /etc/hosts.
    if is_alone and (hostname.is_unknown or hostname.or_else("").lower() == host):
        return False
    if any(host in other.other_hosts for other in all_containers(voter.cluster)):
        return False
    return has_own_network(container) and needs_quorum_for_health(voter)


@fact
def has_many_copies(node: Node) -> Value[bool]:
    """Return whether the service has more than one replica."""
    return copies(node).map(lambda number: number > 1)
