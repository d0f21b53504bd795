"""The precedence of a cluster's own files over the outputs of its stack."""

from collections.abc import Iterable, Sequence

from kafkalint.model import Cluster, platform_of
from kafkalint.model.addresses import Address, find_addresses, share_address
from kafkalint.model.facts.nodes import kafka_nodes
from kafkalint.model.identity import container_names, listener_addresses
from kafkalint.model.managed import Outputs, is_host_label_of
from kafkalint.workspace.environment_files import environment_of, environment_word


def without_replaced_outputs(
    clusters: Iterable[Cluster], audited: Sequence[Cluster]
) -> list[Cluster]:
    """Return the clusters, except undeclared outputs of one that other audited files describe."""
    return [cluster for cluster in clusters if not _is_replaced(cluster, audited)]


def _service(cluster: Cluster) -> str:
    return platform_of(cluster).family or cluster.platform


def _are_of_different_environments(one: Cluster, other: Cluster) -> bool:
    """Return whether their paths name different environments, such as `dev` and `prod`."""
    environments = set()
    for cluster in (one, other):
        path = cluster.unit.path if cluster.unit else cluster.path
        if word := environment_word(path):
            environments.add(environment_of(word))
    return len(environments) > 1


def _is_replaced(cluster: Cluster, audited: Sequence[Cluster]) -> bool:
    outputs = cluster.source.outputs
    if outputs is None or cluster.configured.declaration:
        return False
    for other in audited:
        if other.source.outputs:
            # Discovery has joined a declared file with others, and would report it again.
            if other.configured.declaration and set(other.files) < set(outputs.files):
                return True
        elif describes(other, cluster):
            return True
    return False


def describes(other: Cluster, cluster: Cluster) -> bool:
    """Return whether `cluster` is read from outputs, and `other` from its other files.

    A managed cluster matches by name, and a self-managed one by a broker address that is not
    local. Different environments in the paths, or different known regions, mean two clusters.
    """
    outputs = cluster.source.outputs
    if outputs is None or other.source.outputs or not other.nodes:
        return False
    if _are_of_different_environments(cluster, other) or _is_in_other_region(outputs, other):
        return False
    if cluster.managed is None and _shares_broker_address(outputs, other):
        return True
    return _service(other) == _service(cluster) and _has_same_name(outputs, other)


def _is_in_other_region(outputs: Outputs, other: Cluster) -> bool:
    region = other.provisioned.region.or_else("") if other.provisioned else ""
    return bool(region and outputs.region) and region != outputs.region


def _has_same_name(outputs: Outputs, other: Cluster) -> bool:
    if other.managed is None:
        return False
    if outputs.is_name_from_host:
        return is_host_label_of(outputs.cluster_name, other.name)
    return other.name == outputs.cluster_name


def _shares_broker_address(outputs: Outputs, other: Cluster) -> bool:
    # A container's name, such as "kafka", is local to its network.
    local_names = container_names(other)
    addresses: list[Address] = []
    for node in kafka_nodes(other):
        for text in listener_addresses(node):
            addresses += find_addresses(text)
    remote = {address for address in addresses if address.host not in local_names}
    return share_address(outputs.broker_addresses, remote)
