"""Checks that an application does not deploy a cluster to another location than its volumes.

Argo CD applies the resources without a namespace to that of the destination. After a change of that
namespace it prunes them and creates them again. After a change of the server it creates them there,
and leaves the previous ones unmanaged: https://github.com/argoproj/argo-cd/issues/1640
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from kafkalint.model import Node
from kafkalint.model.facts.storage.volumes import definition_of, may_equal
from kafkalint.model.inputs import Destination


class Relocation(NamedTuple):
    """The move of a node to another destination, with the problem code that describes it."""

    code: str
    before: str
    after: str
    destination: Destination
    is_certain: bool


def relocations(old: Node, new: Node) -> Iterator[Relocation]:
    """Yield a move for each destination of a node that the head replaces with another one."""
    sources = _destinations(old)
    targets = _destinations(new)
    added = _unmatched(targets, sources)
    for source in _unmatched(sources, targets):
        moves = [move for target in added if (move := _relocation(source, target))]
        if moves:
            yield min(moves, key=lambda move: (move.is_certain, move.code))


def _destinations(node: Node) -> list[Destination]:
    """Return where a node is deployed. The namespace of its manifest takes precedence."""
    cluster = node.cluster
    definition = definition_of(node)
    if definition is None or definition.kind == "service":
        return []  # The volumes of Docker belong to a host, whichever project mounts them.
    destinations = list(cluster.source.destinations)
    if cluster.unit and cluster.unit.destination:
        destinations = [cluster.unit.destination]
    if not destinations:
        destinations = [Destination(cluster.anchor, cluster.source.default_namespace)]
    if not definition.namespace:
        return destinations
    return [replace(destination, namespace=definition.namespace) for destination in destinations]


def _unmatched(
    destinations: Sequence[Destination], others: Sequence[Destination]
) -> Sequence[Destination]:
    return [item for item in destinations if all(_relocation(item, other) for other in others)]


def _relocation(source: Destination, target: Destination) -> Relocation | None:
    is_applied = source.is_certain and target.is_certain
    for before, after in ((source.name, target.name), (source.server, target.server)):
        if not may_equal(before, after):
            return Relocation("server-changed", before, after, target, is_applied)
    if not may_equal(source.namespace, target.namespace):
        return Relocation(
            "namespace-changed", source.namespace, target.namespace, target, is_applied
        )
    # Only Argo CD knows which URL belongs to a name.
    before = source.server or source.name
    after = target.server or target.name
    if not may_equal(before, after):
        return Relocation("server-changed", before, after, target, is_certain=False)
    return None
