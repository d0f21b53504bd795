"""Matching of separately described ZooKeeper ensembles to the clusters that use them.

Host names decide where both sides have them. Many ZooKeeper files name no host, so property files
also match by their directories if no address contradicts that.
"""

from collections import Counter
from collections.abc import Mapping, Sequence, Set
from posixpath import dirname

from kafkalint.core.prefixes import common_prefix
from kafkalint.model import Cluster, Node
from kafkalint.model.addresses import Address
from kafkalint.model.facts.nodes import zookeepers
from kafkalint.model.facts.quorum import SERVER
from kafkalint.model.identity import container_names, ensemble_hosts, zookeeper_addresses
from kafkalint.workspace.environment_files import environment_word

_MAX_DISTANCE = 2
"""Our choice: it links kafka/config/ with zookeeper/config/."""
_DIRECTORY_WORDS = ("zookeeper", "zk", "kafka")


def is_ensemble(cluster: Cluster) -> bool:
    """Return whether the cluster consists of ZooKeeper servers only."""
    return bool(cluster.nodes) and all(node.software == "zookeeper" for node in cluster.nodes)


def uses_zookeeper(cluster: Cluster) -> bool:
    """Return whether a broker sets zookeeper.connect."""
    return any("zookeeper.connect" in node.settings for node in cluster.nodes)


def is_near(first: Cluster, other: Cluster) -> bool:
    """Return whether the clusters share a directory at most two levels up.

    Host names such as "zookeeper" recur in unrelated projects, so they are not enough on their own.
    """
    return _distance(first, other) <= _MAX_DISTANCE


def match(clusters: Sequence[Cluster], ensembles: Sequence[Cluster]) -> dict[Cluster, Cluster]:
    """Return the ensemble of each cluster that has one candidate, which no other cluster has."""
    candidates = _candidates(clusters, ensembles)
    user_counts = Counter(ensemble for matches in candidates.values() for ensemble in matches)
    return {
        cluster: matches[0]
        for cluster, matches in candidates.items()
        if len(matches) == 1 and user_counts[matches[0]] == 1
    }


def _candidates(
    clusters: Sequence[Cluster], ensembles: Sequence[Cluster]
) -> dict[Cluster, list[Cluster]]:
    """Return the possible ensembles of each cluster that lacks one, by host or else by layout."""
    hosts = {ensemble: ensemble_hosts(ensemble) for ensemble in ensembles}
    candidates = {}
    matched_by_host: set[Cluster] = set()
    for cluster in clusters:
        if uses_zookeeper(cluster) and not zookeepers(cluster):
            candidates[cluster] = _by_hosts(cluster, hosts)
            matched_by_host.update(candidates[cluster])

    unmatched = [ensemble for ensemble in ensembles if ensemble not in matched_by_host]
    return {
        cluster: matches or _by_layout(cluster, unmatched, clusters)
        for cluster, matches in candidates.items()
    }


def _by_hosts(cluster: Cluster, hosts_by_ensemble: Mapping[Cluster, Set[str]]) -> list[Cluster]:
    """Return the nearby ensembles that have all hosts of zookeeper.connect, or else most of them.

    A server often lists itself as 0.0.0.0. Kubernetes Service names only match within Kubernetes.
    """
    used_hosts = {address.host for address in zookeeper_addresses(cluster)}
    if used_hosts <= container_names(cluster) | {""}:
        return []
    complete = []
    partial = []
    for ensemble, hosts in hosts_by_ensemble.items():
        is_same_network = (cluster.platform == "kubernetes") == (ensemble.platform == "kubernetes")
        if not is_same_network or not is_near(cluster, ensemble):
            continue
        if used_hosts <= hosts:
            complete.append(ensemble)
        elif len(used_hosts & hosts) > len(used_hosts - hosts):
            partial.append(ensemble)
    return complete or partial


def _by_layout(
    cluster: Cluster, ensembles: Sequence[Cluster], clusters: Sequence[Cluster]
) -> list[Cluster]:
    """Return the nearest ensembles that the cluster may use, unless another cluster is nearer."""
    possible = []
    for ensemble in ensembles:
        if not is_near(cluster, ensemble) or not _may_use(cluster, ensemble):
            continue
        distances = (_distance(other, ensemble) for other in clusters if other.nodes)
        if _distance(cluster, ensemble) == min(distances):
            possible.append(ensemble)
    shortest = min((_distance(cluster, ensemble) for ensemble in possible), default=0)
    return [ensemble for ensemble in possible if _distance(cluster, ensemble) == shortest]


def _may_use(cluster: Cluster, ensemble: Cluster) -> bool:
    """Return whether both are deployed in the same way, and their addresses do not conflict."""
    are_roles = _are_sibling_roles(cluster, ensemble)
    if not are_roles and not (is_plain_files(cluster) and is_plain_files(ensemble)):
        return False
    if environment_word(_directory(cluster)) != environment_word(_directory(ensemble)):
        return False
    if ensemble.source.other_products - cluster.source.other_products:
        return False
    addresses = zookeeper_addresses(cluster)
    if addresses and all(address.is_literal for address in addresses):
        is_remote = any(address.host for address in addresses)
        if is_remote and not _is_filed_with(cluster, ensemble):
            return False
        return _may_serve(ensemble, addresses)
    is_template = all(node.replicas.is_unknown for node in ensemble.nodes)
    return (are_roles or is_template) and _is_filed_with(cluster, ensemble)


def _is_filed_with(cluster: Cluster, ensemble: Cluster) -> bool:
    """Return whether the ensemble's directory is not that of another product, such as hbase/."""
    directories = [_directory(part).lower().split("/") for part in (cluster, ensemble)]
    distinct_parts = directories[1][len(common_prefix(directories)) :]
    return not distinct_parts or any(word in "/".join(distinct_parts) for word in _DIRECTORY_WORDS)


def _may_serve(ensemble: Cluster, addresses: Set[Address]) -> bool:
    """Return whether the addresses can be those of an ensemble that does not list their hosts."""
    ports = {port for node in ensemble.nodes for port in client_ports(node)}
    if not all(address.port in ports for address in addresses):
        return False
    is_standalone = not any(SERVER.match(key) for node in ensemble.nodes for key in node.settings)
    if is_standalone:
        return len(addresses) == 1 and not ensemble.nodes[0].incomplete_reason
    return all(not address.host for address in addresses)


def client_ports(server: Node) -> set[str]:
    """Return the ports on which a ZooKeeper server accepts clients."""
    keys = server.settings.keys() & {"clientPort", "secureClientPort"}
    return {server.settings[key].or_else("") for key in keys}


def _are_sibling_roles(*parts: Cluster) -> bool:
    """Return whether the parts are Ansible roles in one directory, without their inventory.

    Host names are unknown without the inventory, so the layout is the only evidence.
    """
    roles = [
        part.unit.path
        for part in parts
        if part.platform == "vm" and part.unit and part.unit.uses_defaults
    ]
    return len(roles) == len(parts) and len({*map(dirname, roles)}) == 1


def is_plain_files(cluster: Cluster) -> bool:
    """Return whether it is property files that no role, inventory or container deploys."""
    has_containers = any(node.container for node in cluster.nodes)
    return cluster.platform == "vm" and cluster.unit is None and not has_containers


def _directory(cluster: Cluster) -> str:
    return dirname(cluster.files[0]) if cluster.files else ""


def _distance(first: Cluster, other: Cluster) -> int:
    """Return how many levels up from the deeper cluster their common directory is."""
    directories = [_directory(cluster).split("/") for cluster in (first, other)]
    return max(map(len, directories)) - len(common_prefix(directories))
