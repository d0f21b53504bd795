"""The manifests that stay in the repository, but that Flux or Argo CD no longer applies.

Only a manifest that one of them applied in the base counts. Any other may be applied from outside
these files.
"""

from typing import NamedTuple

from kafkalint.model import Cluster, Entity


class Departures(NamedTuple):
    """What leaves GitOps.

    Attributes:
        pruned: The nodes, topics, ACLs and resources of the head that their former owner deletes.
        other_files: The other files that are no longer applied, or that Flux ignores only in one
            revision.
    """

    pruned: set[Entity]
    other_files: set[str]


def departures(base: Cluster, head: Cluster) -> Departures:
    """Return the parts and files of `head` that left the sources which applied them in `base`."""
    before = base.source.inventory
    after = head.source.inventory
    result = Departures(set(), set(before.ignored_files ^ after.ignored_files))
    if not any(before.appliers.values()) or all(after.appliers.values()):
        return result

    former_paths: dict[tuple[type, str], list[str]] = {}
    for part in _parts(base):
        former_paths.setdefault((type(part), part.name), []).append(part.anchor.path)
    for part in _parts(head):
        path = part.anchor.path
        if path not in after.appliers or after.appliers[path]:
            continue
        namesakes = former_paths.get((type(part), part.name), [])
        for former_path in [path] if path in namesakes else namesakes:
            owners = before.appliers.get(former_path, frozenset())
            if owners & after.pruning_sources:
                result.pruned.add(part)
            elif owners & after.owners:
                result.other_files.add(path)
    result.other_files.difference_update(part.anchor.path for part in result.pruned)
    return result


def is_pruned(base: Cluster, head: Cluster) -> bool:
    """Return whether Flux or Argo CD deletes the resource that defines the nodes of a cluster."""
    pruned_paths = {part.anchor.path for part in departures(base, head).pruned}
    return bool(head.nodes) and head.anchor.path in pruned_paths


def _parts(cluster: Cluster) -> tuple[Entity, ...]:
    return (*cluster.nodes, *cluster.declared_topics, *cluster.acls, *cluster.resources)
