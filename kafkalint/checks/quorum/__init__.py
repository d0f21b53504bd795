"""Checks of the quorum: roles, voters, IDs and the losses that it survives.

Rule files name the checks as `quorum.NAME`, so this module imports them all.
"""

from kafkalint.checks.quorum.ids import consistent_cluster_id, own_cluster_id, unique_node_id
from kafkalint.checks.quorum.size import failure_domains, minimum_size
from kafkalint.checks.quorum.voters import quorum_config

__all__ = [
    "consistent_cluster_id",
    "failure_domains",
    "minimum_size",
    "own_cluster_id",
    "quorum_config",
    "unique_node_id",
]
