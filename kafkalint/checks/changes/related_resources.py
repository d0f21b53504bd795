"""Finds the resources of a stack that are around a cluster, whose edits can reach it.

They are the resources of Kafka's providers and the IAM policies about Kafka, what these refer to,
what refers to the cluster, their secrets, and the rules for its network. Applications are clients,
and are not among them.
"""

from collections.abc import Callable, Mapping

from kafkalint.knowledge.platforms import cluster_types
from kafkalint.knowledge.safe_operations import is_in_group
from kafkalint.model import Cluster
from kafkalint.model.fingerprint import Block


def related_resources(
    cluster: Cluster, blocks: Mapping[str, Block], destination: Callable[[str], str]
) -> set[str]:
    """Return the addresses of those blocks of a stack that are around a cluster.

    Args:
        cluster: A cluster of which the stack declares a part.
        blocks: The blocks of the stack, by their address after any moves.
        destination: Returns that address for one that the cluster has.
    """
    own = set(map(destination, _own_addresses(cluster)))
    candidates = _without_other_clusters(blocks, own)
    kafka = own | {address for address, block in candidates.items() if _is_about_kafka(block)}
    # A policy refers to the roles of applications.
    users = (blocks[address] for address in kafka & blocks.keys() if not blocks[address].is_policy)
    used = {address for block in users for address in block.uses}

    infrastructure = cluster.source.infrastructure
    around = kafka.union(map(destination, infrastructure.firewall_rules if infrastructure else ()))
    for address, block in candidates.items():
        is_related = address in used or block.uses & own or is_in_group(block.kind, "ambient")
        if is_related and not is_in_group(block.kind, "applications"):
            around.add(address)
    linked = {address for address, block in candidates.items() if is_in_group(block.kind, "linked")}
    return around | _linked_with(kafka | (around & linked), linked, blocks)


def _own_addresses(cluster: Cluster) -> list[str]:
    addresses = [machine.address for machine in cluster.machines]
    if cluster.provisioned:
        addresses.append(cluster.provisioned.address)
    return addresses


def _without_other_clusters(blocks: Mapping[str, Block], own: set[str]) -> Mapping[str, Block]:
    """Return the blocks except the other clusters of the stack, and what refers only to those."""
    clusters = {address for address, block in blocks.items() if block.kind in cluster_types()}
    others = {address for address in clusters - own if not blocks[address].is_data_source}
    return {
        address: block
        for address, block in blocks.items()
        if address not in others and (block.uses & own or not block.uses & others)
    }


def _is_about_kafka(block: Block) -> bool:
    return block.is_policy or is_in_group(block.kind, "kafka")


def _linked_with(start: set[str], linked: set[str], blocks: Mapping[str, Block]) -> set[str]:
    """Return the addresses that references in either direction reach through `linked`."""
    users: dict[str, set[str]] = {}
    for address in linked:
        for used in blocks[address].uses:
            users.setdefault(used, set()).add(address)
    reached = set(start)
    pending = list(start)
    for address in pending:  # grows while it runs
        used_blocks = blocks[address].uses & linked if address in blocks else frozenset()
        found = users.get(address, set()).union(used_blocks) - reached
        reached |= found
        pending += found
    return reached
