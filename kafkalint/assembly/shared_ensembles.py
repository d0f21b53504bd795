"""The ensemble behind the ZooKeeper servers that the brokers of a partial cluster name.

Each broker may name only the server on its own machine. The `server.N` lines then show which of
these servers form one ensemble.
"""

from collections.abc import Hashable, Iterator, Sequence
from posixpath import dirname

from kafkalint.assembly import ensembles
from kafkalint.core.graphs import connected_components
from kafkalint.core.hosts import is_local
from kafkalint.model import Cluster
from kafkalint.model.addresses import Address, zookeeper_server
from kafkalint.model.facts.quorum import SERVER
from kafkalint.model.identity import container_names, ensemble_hosts, zookeeper_addresses
from kafkalint.syntax.placeholders import placeholder


def by_cluster(clusters: Sequence[Cluster]) -> dict[Cluster, int]:
    """Return a number for the ensemble of each cluster that the files show to use exactly one."""
    parts = [c for c in clusters if c.platform == "compose" or ensembles.is_plain_files(c)]
    groups = connected_components([part for part in parts if any(_server_lines(part))], _links)
    numbers = {part: number for number, group in enumerate(groups) for part in group}
    used = {}
    for cluster in filter(ensembles.uses_zookeeper, parts):
        owners = [cluster] if cluster in numbers else _addressed(cluster, list(numbers))
        candidates = {numbers[owner] for owner in owners}
        if len(candidates) == 1:
            used[cluster] = candidates.pop()
    return used


def _server_lines(part: Cluster) -> Iterator[tuple[str, str]]:
    for node in part.nodes:
        keys = filter(SERVER.match, node.settings)
        yield from ((key, node.settings[key].or_else("").strip().lower()) for key in keys)


def _links(part: Cluster) -> Iterator[Hashable]:
    """Yield the servers on other machines. Local addresses and container names recur anywhere."""
    containers = container_names(part)
    for key, line in _server_lines(part):
        host, quorum_port, _, _ = zookeeper_server(line)
        if not (is_local(host) or host in containers or placeholder(line)):
            yield key, host, quorum_port


def _addressed(cluster: Cluster, owners: Sequence[Cluster]) -> list[Cluster]:
    """Return the nearby parts whose ensemble has every address in zookeeper.connect."""
    addresses = zookeeper_addresses(cluster)
    if not addresses or any(node.software == "zookeeper" for node in cluster.nodes):
        return []
    near = (owner for owner in owners if ensembles.is_near(cluster, owner))
    return [owner for owner in near if all(_serves(owner, item, cluster) for item in addresses)]


def _serves(owner: Cluster, address: Address, cluster: Cluster) -> bool:
    """Return whether an address is that of a listed server, or of a local one with its file."""
    servers = [node for node in owner.nodes if address.port in ensembles.client_ports(node)]
    if address.host:
        hosts = ensemble_hosts(owner) - container_names(owner)
        return bool(servers) and address.is_literal and address.host in hosts
    directories = {dirname(node.anchor.path) for node in cluster.nodes if not node.container}
    return any(dirname(node.anchor.path) in directories for node in servers if not node.container)
