"""Derives how deploying the head changes the clusters that the base has deployed."""

import posixpath
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from kafkalint.core.notices import NO_CLUSTER
from kafkalint.core.values import Origin
from kafkalint.engine.comparison import Comparison, is_switched_off, pairing
from kafkalint.engine.comparison.coverage import unchecked_input
from kafkalint.engine.comparison.pruning import departures, is_pruned
from kafkalint.engine.comparison.takeovers import takeovers_by_cluster
from kafkalint.engine.findings import Environment
from kafkalint.model import Acl, Cluster, DeclaredResource, Node, Topic, Transition
from kafkalint.model.entity import Part
from kafkalint.model.facts.storage.volumes import holds_data, shares_storage
from kafkalint.model.kubernetes.objects import KubernetesObject
from kafkalint.model.kubernetes.resources import KubernetesResource
from kafkalint.syntax.manifest_files import is_kustomization
from kafkalint.workspace import disk


class ClusterChange(NamedTuple):
    """A transition, and the cluster's stricter environment, which decides severities."""

    transition: Transition
    environment: Environment


class _Succession(NamedTuple):
    """A cluster of the base, and the cluster of the head that replaces it, if any."""

    base: Cluster
    successor: Cluster | None


def cluster_changes(
    comparison: Comparison, unaccounted: Callable[[Cluster], Iterable[Origin]] = lambda cluster: ()
) -> Iterator[ClusterChange]:
    """Yield the transition of every cluster that may differ or is removed.

    A cluster with an input that the head does not check has none: `coverage` reports it.
    `unaccounted` returns the edits that may steer a cluster, in files that no model used.
    """
    deployed = _deployed_clusters(comparison)
    takeovers = takeovers_by_cluster(comparison)
    for base, successor in _successions(comparison):
        head = successor
        if successor and (is_switched_off(base, successor) or is_pruned(base, successor)):
            head = None
        if not _has_transition(comparison, base, head):
            continue
        environment = _stricter_environment(comparison, base, head)
        unread_edits = _unread_edits(base, head, unaccounted) if environment.is_production else ()
        is_reached = bool(unread_edits) or base in takeovers
        if head and not is_reached and not _may_differ(comparison, base, head):
            continue

        before = _existing_parts(comparison, base, successor)
        after = None
        if head:
            after = _with_deployed_scripts(base, _applied_parts(comparison, base, head))
        transition = Transition.between(before, after, _excluding(deployed, successor))
        others = _excluding(deployed, head)
        adopters = list(_adopters(comparison, base, others))
        transition = replace(
            transition,
            must_keep_storage=_must_keep_storage(comparison, base, head, others),
            is_disabled=head is None and _is_disabled(comparison, base, successor),
            adopted_topics=tuple(_adopted_topics(comparison, base, adopters)),
            adopted_resources=frozenset(_adopted_resources(comparison, base, adopters)),
            base_state=comparison.deployment(base).state,
            head_state=comparison.deployment(head).state if head else "not-deployed",
            is_between_revisions=True,
            base_clusters=comparison.base.clusters,
            unread_edits=unread_edits,
            takeovers=tuple(takeovers.get(base, ())),
        )
        yield ClusterChange(transition, environment)


def _stricter_environment(
    comparison: Comparison, base: Cluster, head: Cluster | None
) -> Environment:
    if head and comparison.is_promoted(head):
        return comparison.head.environment_of(head)
    return comparison.base.environment_of(base)


def _unread_edits(
    base: Cluster, head: Cluster | None, unaccounted: Callable[[Cluster], Iterable[Origin]]
) -> tuple[Origin, ...]:
    if head is None:
        return ()
    departed = map(Origin, departures(base, head).other_files)
    return tuple(sorted({*unaccounted(base), *unaccounted(head), *departed}, key=str))


def _is_disabled(comparison: Comparison, base: Cluster, successor: Cluster | None) -> bool:
    if successor is not None:
        return is_switched_off(base, successor)
    notices = (note for note in comparison.head.notices if note.path in base.files)
    return any(notice.find(NO_CLUSTER.key) for notice in notices)


def _deployed_clusters(comparison: Comparison) -> list[Cluster]:
    """Return the clusters of the head that can take over topics or storage."""
    deployed = []
    for cluster in comparison.head.clusters:
        if not cluster.source.outputs and cluster not in comparison.pairing.leftovers:
            deployed.append(cluster)
    return deployed


def _excluding(clusters: Sequence[Cluster], excluded: Cluster | None) -> list[Cluster]:
    return [cluster for cluster in clusters if cluster is not excluded]


def _successions(comparison: Comparison) -> Iterator[_Succession]:
    """Yield the clusters of the base with their successors, unless they only share a name."""
    for base, heads in comparison.heads.items():
        if _keeps_only_attachments(base, heads[0]):
            yield _Succession(base, None)
        elif _is_same_deployment(comparison, base, heads[0]):
            for head in heads:
                yield _Succession(base, head)

    for base in comparison.base.clusters:
        if base not in comparison.heads:
            yield _Succession(base, None)


def _keeps_only_attachments(base: Cluster, head: Cluster) -> bool:
    """Return whether only the topics, users or alarms of a cluster remain in the files."""
    if not holds_data(base) or holds_data(head):
        return False
    return head.managed is not None or not head.nodes


def _is_same_deployment(comparison: Comparison, base: Cluster, head: Cluster) -> bool:
    if base.platform == head.platform and comparison.has_same_environment(base, head):
        return True
    return _is_in_place(comparison, base, head)


def _is_in_place(comparison: Comparison, base: Cluster, head: Cluster) -> bool:
    """Return whether two clusters share a file, a directory or an advertised host."""
    base_locations = pairing.locations(base, renames={})
    head_locations = pairing.locations(head, renames=comparison.changes)
    return not base_locations.isdisjoint(head_locations)


def _has_transition(comparison: Comparison, base: Cluster, head: Cluster | None) -> bool:
    if base in comparison.pairing.not_removed or not comparison.deployment(base).exists:
        return False
    if base.source.outputs:
        return False  # Outputs record a deployment, and nothing applies them.
    if unchecked_input(comparison, base):
        return False
    latest = head or base
    is_plan = any(stack.prior for stack in latest.source.stacks)
    return not is_plan  # A plan has its own base.


def _may_differ(comparison: Comparison, base: Cluster, head: Cluster) -> bool:
    # The application that applies a directory is not among the files of its cluster.
    return base.source.destinations != head.source.destinations or comparison.may_differ(head)


def _existing_parts(comparison: Comparison, base: Cluster, head: Cluster | None) -> Cluster:
    """Return what exists of the base. If it is split, return only the share of one cluster."""
    missing = comparison.deployment(base).missing_parts
    heads = comparison.heads.get(base, [])
    if head is None or len(heads) < 2:
        return _with_parts(base, is_kept=lambda part: part not in missing) if missing else base
    share = _with_parts(
        base, is_kept=lambda part: part not in missing and _new_owner(part, heads) is head
    )
    if head is heads[0]:
        return share
    return replace(share, provisioned=None, managed=head.managed)


def _new_owner(part: Part | DeclaredResource, heads: Sequence[Cluster]) -> Cluster:
    """Return the cluster with the stack of a part. The first gets the nodes and all the rest."""
    stack_id = ""
    if isinstance(part, Topic | Acl):
        stack_id = pairing.stack_of(part)
    for head in heads:
        if stack_id in pairing.stack_ids(head):
            return head
    return heads[0]


def _applied_parts(comparison: Comparison, base: Cluster, head: Cluster) -> Cluster:
    """Return the head without the manifests that are not deployed, or no longer included."""
    dropped: set[str] = set()
    deployment = comparison.deployment(head)
    if deployment.state != "not-deployed":  # `coverage` reports a cluster that leaves GitOps.
        dropped.update(deployment.undeployed_files)
    has_unit = head.unit is not None or _is_unlisted(head, base)
    unlisted = _unlisted_files(base, head) if has_unit else set()
    pruned = departures(base, head).pruned
    if not dropped and not unlisted and not pruned:
        return head
    # What such a file already had is treated as in the base.
    loose_paths = {manifest.root.path for manifest in _manifests(base) if not manifest.unit}
    parts = (*base.nodes, *base.declared_topics, *base.acls, *base.resources)
    loose = {(part.anchor.path, part.name) for part in parts if part.anchor.path in loose_paths}

    def is_applied(part: Part | DeclaredResource) -> bool:
        path = part.anchor.path
        if path in dropped or part in pruned:
            return False
        return path not in unlisted or (path, part.name) in loose

    return _with_parts(head, is_kept=is_applied)


def _with_deployed_scripts(base: Cluster, head: Cluster) -> Cluster:
    """Return the head with the base's nodes on the machines that ignore changes of their script."""
    infrastructure = head.source.infrastructure
    if infrastructure is None:
        return head
    machines = {machine.address: machine for machine in head.machines}
    deployed: dict[str, list[Node]] = {}
    for node in base.nodes:
        resource = infrastructure.successor(node.machine.address) if node.machine else None
        machine = machines.get(resource.address) if resource else None
        if resource and machine and resource.ignores(machine.script_argument):
            deployed.setdefault(machine.address, []).append(replace(node, machine=machine))
    if not deployed:
        return head

    copy = _with_parts(head, is_kept=lambda _: True)
    nodes = [node for group in deployed.values() for node in group]
    nodes += [
        node for node in copy.nodes if not (node.machine and node.machine.address in deployed)
    ]
    return replace(copy, nodes=tuple(nodes))


def _unlisted_files(base: Cluster, head: Cluster) -> set[str]:
    """Return the files that no unit builds, although one built them or a resource in them."""
    built = [manifest for manifest in _manifests(base) if manifest.unit]
    built_paths = {manifest.root.path for manifest in built}
    built_names = {(manifest.kind, manifest.name) for manifest in built}
    paths = set()
    for manifest in _manifests(head):
        was_built = (
            manifest.root.path in built_paths or (manifest.kind, manifest.name) in built_names
        )
        if was_built and not manifest.unit:
            paths.add(manifest.root.path)
    return paths


def _manifests(cluster: Cluster) -> list[KubernetesObject]:
    return [item.manifest for item in cluster.resources if isinstance(item, KubernetesResource)]


def _with_parts(cluster: Cluster, is_kept: Callable[[Part | DeclaredResource], bool]) -> Cluster:
    def copy_kept[PartT: Part | DeclaredResource](parts: tuple[PartT, ...]) -> tuple[PartT, ...]:
        # A cluster takes ownership of its parts, and the report still needs the originals.
        return tuple(replace(part) for part in parts if is_kept(part))

    monitoring = replace(
        cluster.monitoring,
        alerts=copy_kept(cluster.monitoring.alerts),
        collectors=copy_kept(cluster.monitoring.collectors),
        scrape_targets=copy_kept(cluster.monitoring.scrape_targets),
    )
    return replace(
        cluster,
        nodes=copy_kept(cluster.nodes),
        related_services=copy_kept(cluster.related_services),
        declared_topics=copy_kept(cluster.declared_topics),
        connector_topics=copy_kept(cluster.connector_topics),
        acls=copy_kept(cluster.acls),
        resources=copy_kept(cluster.resources),
        monitoring=monitoring,
    )


def _must_keep_storage(
    comparison: Comparison, base: Cluster, head: Cluster | None, others: Sequence[Cluster]
) -> bool:
    """Return whether the data of the base is lost unless the head keeps its storage."""
    for other in others:
        if _takes_over_storage(comparison, base, other):
            return False
    if head is None:
        return True
    return _is_in_place(comparison, base, head) or shares_storage(base, head)


def _takes_over_storage(comparison: Comparison, base: Cluster, other: Cluster) -> bool:
    """Return whether another cluster of the head begins to use the storage of the base."""
    was_production = comparison.base.environment_of(base).is_production
    if was_production and not comparison.head.environment_of(other).is_production:
        return False
    if not shares_storage(base, other):
        return False
    other_in_base = comparison.base_of(other)
    return other_in_base is None or not shares_storage(base, other_in_base)


def _adopters(
    comparison: Comparison, base: Cluster, others: Sequence[Cluster]
) -> Iterator[Cluster]:
    """Yield the other clusters of the environment, to which topics or users may have moved."""
    if not base.declared_topics and not base.resources:
        return
    for other in others:
        if comparison.has_same_environment(base, other) and not _is_unlisted(other, base):
            yield other


def _is_unlisted(other: Cluster, base: Cluster) -> bool:
    """Return whether loose topics or users are below a remaining kustomization of the base."""
    if base.unit is None or other.unit or other.nodes:
        return False
    for path in base.unit.files:
        is_above = other.path.startswith(posixpath.join(posixpath.dirname(path), ""))
        if is_kustomization(path) and is_above and disk.exists(path):
            return True
    return False


def _adopted_topics(
    comparison: Comparison, base: Cluster, adopters: Sequence[Cluster]
) -> Iterator[Topic]:
    for other in adopters:
        former = comparison.base_of(other)
        deployed = former.declared_topics if former else ()
        existing = {(topic.name, topic.declared_as) for topic in deployed}
        missing = comparison.deployment(other).missing_parts | departures(base, other).pruned
        for topic in other.declared_topics:
            if (topic.name, topic.declared_as) not in existing and topic not in missing:
                yield topic


def _adopted_resources(
    comparison: Comparison, base: Cluster, adopters: Sequence[Cluster]
) -> Iterator[DeclaredResource]:
    for other in adopters:
        former = comparison.base_of(other)
        existing = {resource.name for resource in former.resources} if former else set()
        missing = comparison.deployment(other).missing_parts | departures(base, other).pruned
        for resource in other.resources:
            if resource.name not in existing and resource not in missing:
                yield resource
