"""Finds edits of the branches and map entries that no audited deployment selects.

The variables of production are often set outside the repository, so it may select them.
"""

from collections.abc import Hashable, Sequence

from kafkalint.core.values import Origin
from kafkalint.model import Cluster, Transition
from kafkalint.model.fingerprint import Branch
from kafkalint.model.provisioning import StackState


def edited_branches(transition: Transition) -> dict[str, tuple[Origin, ...]]:
    """Return the locations of such edits, by the name of the argument that may select them."""
    base = transition.base.source.infrastructure
    head = transition.head.source.infrastructure
    if base is None or head is None or not transition.is_between_revisions:
        return {}

    before = {_identity(branch, head.stack): branch for branch in base.branches}
    after = {_identity(branch, head.stack): branch for branch in head.branches}
    deployed = _selected(transition.base, transition.base_clusters, head.stack)
    planned = _selected(transition.head, transition.others, head.stack)
    added = after.keys() - before.keys() - planned
    removed = before.keys() - after.keys() - deployed

    edits: dict[str, tuple[Origin, ...]] = {}
    for identity, branch in after.items():
        if identity in added:
            edits.setdefault(branch.name, branch.value.origins)
    for identity, branch in before.items():
        if identity in removed:
            remaining = (item for item in branch.value.origins if item.path in head.stack.files)
            edits.setdefault(branch.name, tuple(remaining))
    return edits


def _selected(cluster: Cluster, others: Sequence[Cluster], stack: StackState) -> set[Hashable]:
    """Return the branches that a cluster selects, or another deployment of its module."""
    branches: list[Branch] = []
    for deployment in (cluster, *others):
        infrastructure = deployment.source.infrastructure
        if infrastructure and deployment.anchor.path == cluster.anchor.path:
            branches += infrastructure.branches
    return {_identity(branch, stack) for branch in branches if branch.is_selected}


def _identity(branch: Branch, stack: StackState) -> Hashable:
    return branch.argument, branch.key, branch.value.after_moves(stack.destination)
