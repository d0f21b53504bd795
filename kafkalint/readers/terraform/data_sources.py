"""The clusters of other root modules that a root module looks up by name with a data source."""

from collections.abc import Iterable, Sequence
from contextlib import suppress

from kafkalint.core.limits import BudgetExceeded
from kafkalint.core.values import Value
from kafkalint.interpreters.commands import shared_depth
from kafkalint.interpreters.stacks.resource import referenced_name
from kafkalint.interpreters.stacks.typed_arguments import msk_cluster_name, text
from kafkalint.model import Cluster
from kafkalint.readers.terraform import bodies
from kafkalint.readers.terraform.module import DeclaredBlock, RootModule
from kafkalint.workspace.environment_files import environment_of, environment_word

_SELECTING_ARGUMENTS = {
    "aws_msk_cluster": "cluster_name",
    "aws_msk_bootstrap_brokers": "cluster_arn",
}
"""The argument that selects the cluster, by the type of the data source."""


def cluster_names(root: RootModule, targets: Iterable[Value[object]]) -> frozenset[str]:
    """Return the names of the MSK clusters from which addresses or ARNs come; "" for any other."""
    with suppress(BudgetExceeded):
        return frozenset(_cluster_name(root, target) for target in targets)
    return frozenset()


def _cluster_name(root: RootModule, value: Value[object], depth: int = 0) -> str:
    if depth > len(_SELECTING_ARGUMENTS):
        return ""  # The data sources refer to each other.
    if name := msk_cluster_name(value):
        return name
    address, _, _ = referenced_name(value).rpartition(".")
    source = root.registry.get(address)
    if not isinstance(source, DeclaredBlock) or source.block.type != "data":
        return ""
    argument = _SELECTING_ARGUMENTS.get(source.block.labels[0])
    if argument is None:
        return ""
    selector = bodies.argument(argument, source.block.body, source.scope)
    if argument == "cluster_name":
        return text(selector).or_else("")
    return _cluster_name(root, selector, depth + 1)


def named_clusters(name: str, part: Cluster, clusters: Sequence[Cluster]) -> list[Cluster]:
    """Return the MSK clusters of a name that suit `part` best.

    A name is unique only within an account and a region, so each environment may repeat it. The
    same environment is preferred, and then the nearest directory.
    """
    candidates = []
    for cluster in clusters:
        is_named = cluster.managed is not None and cluster.managed.name.or_else(None) == name
        is_msk = cluster.platform.startswith("msk")
        if is_named and is_msk and _may_share_environment(part, cluster):
            candidates.append(cluster)
    best = max((_closeness(part, cluster) for cluster in candidates), default=None)
    return [cluster for cluster in candidates if _closeness(part, cluster) == best]


def _environment_name(cluster: Cluster) -> str:
    if cluster.unit is None:
        return environment_word(cluster.path).lower()
    return (cluster.unit.environment or environment_word(cluster.unit.path)).lower()


def _may_share_environment(part: Cluster, cluster: Cluster) -> bool:
    environments = {environment_of(_environment_name(member)) for member in (part, cluster)}
    return len(environments - {""}) < 2


def _closeness(part: Cluster, cluster: Cluster) -> tuple[bool, int]:
    has_same_environment = _environment_name(part) == _environment_name(cluster)
    return has_same_environment, shared_depth(f"{part.entry_point}/", f"{cluster.entry_point}/")
