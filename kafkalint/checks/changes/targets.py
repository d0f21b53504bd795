"""Pairs the topics, ACLs and users of two versions of a cluster, by their target and their name.

The target of a declaration is what selects its cluster: a cluster ID, a service, a provider, or a
namespace and a label. One name can be on several targets, and then denotes several things.
"""

from collections import defaultdict
from collections.abc import Hashable, Iterable, Iterator, Sequence, Set
from dataclasses import dataclass
from enum import IntEnum
from typing import NamedTuple

from kafkalint.checks.changes.provisioning import is_released, new_stack
from kafkalint.core.values import Origin
from kafkalint.model import Acl, Cluster, Topic, Transition
from kafkalint.model.authorizer import AclEntry
from kafkalint.model.facts import once
from kafkalint.model.facts.topics import topics
from kafkalint.model.kubernetes.objects import KubernetesObject
from kafkalint.model.kubernetes.resources import KubernetesResource
from kafkalint.model.kubernetes.strimzi import StrimziResource, target_of
from kafkalint.model.provisioning import Provisioned, StackState
from kafkalint.model.target import NAMESPACE, Selector, Target

type _Part = Topic | Acl | KubernetesResource


class TargetChange(NamedTuple):
    """A selector that a topic, an ACL or a user has in both versions, with another value.

    Attributes:
        name: The part: "topic orders", "ACL allow User:shop read topic orders", "KafkaUser shop".
        key: The selector: "kafka_cluster.id", "provider", "strimzi.io/cluster".
        origins: Its location in the head.
        replaces: Whether the tool deletes the part and creates another one.
        is_certain: False if one of the values is unknown, so that they may be equal.
    """

    name: str
    key: str
    origins: tuple[Origin, ...]
    replaces: bool
    is_certain: bool


@dataclass(frozen=True)
class Succession[PartT: (Topic, Acl, StrimziResource)]:
    """What becomes of a topic, an ACL or a user of the base.

    Attributes:
        new: Its declaration in the head. None if it is removed, certainly replaced, or left to
            no operator or to that of another cluster.
        is_removed: Whether nothing in the head continues its declaration.
        changes: The selectors that its declaration changes.
    """

    old: PartT
    new: PartT | None
    is_removed: bool
    changes: tuple[TargetChange, ...] = ()

    @property
    def replacement(self) -> TargetChange | None:
        """The change that deletes it from its cluster, preferably a certain one."""
        replacing = (change for change in self.changes if change.replaces)
        return max(replacing, key=lambda change: change.is_certain, default=None)


class AclGroup(NamedTuple):
    """The ACLs of the base that have one target, and those of the head that may be on it.

    Attributes:
        uncertain: The ACLs of the base that remain only if an unknown selector keeps its value.
    """

    before: list[Acl]
    after: list[Acl]
    uncertain: set[Acl]


def topic_pairs(transition: Transition) -> list[tuple[Topic, Topic]]:
    """Return each topic that both versions declare for one cluster, as in the base and the head."""
    return [(item.old, item.new) for item in topic_successions(transition) if item.new]


def user_pairs(transition: Transition) -> list[tuple[StrimziResource, StrimziResource]]:
    """Return each KafkaUser that both versions declare for one cluster."""
    return [(item.old, item.new) for item in user_successions(transition) if item.new]


def acl_pairs(transition: Transition) -> list[tuple[Acl, Acl]]:
    """Return each ACL that both versions declare for one cluster."""
    return [(item.old, item.new) for item in _acl_successions(transition) if item.new]


def added_acls(transition: Transition) -> list[Acl]:
    """Return the ACLs of the head that the base does not have on the same cluster."""
    kept = {new for _, new in acl_pairs(transition)}
    return [acl for acl in transition.head.acls if acl not in kept]


def added_users(transition: Transition) -> list[StrimziResource]:
    """Return the KafkaUsers of the head that the base does not have on the same cluster."""
    kept = {new for _, new in user_pairs(transition)}
    return [user for user in strimzi_users(transition.head) if user not in kept]


def retargeted_parts(transition: Transition) -> Iterator[TargetChange]:
    """Yield the changes of a target that delete nothing, such as a provider's new address."""
    for topic in topic_successions(transition):
        yield from (change for change in topic.changes if not change.replaces)
    for user in user_successions(transition):
        yield from (change for change in user.changes if not change.replaces)
    for acl in _acl_successions(transition):
        if acl.old.provisioned:  # Any other has the target of its user.
            yield from (change for change in acl.changes if not change.replaces)


@once
def strimzi_users(cluster: Cluster) -> list[StrimziResource]:
    """Return the KafkaUsers of a cluster. Those of different namespaces may have one name."""
    resources = (item for item in cluster.resources if isinstance(item, StrimziResource))
    return [resource for resource in resources if resource.manifest.kind == "KafkaUser"]


@once
def topic_successions(transition: Transition) -> list[Succession[Topic]]:
    """Return what becomes of each topic of the base, including the internal and default ones."""
    # A connector never changes the topics that it has created.
    deployed = [topic for topic in topics(transition.base) if topic.kind != "connector"]
    head = transition.head
    candidates = [_declaration(topic, head) for topic in head.declared_topics]
    candidates += [_declaration(topic, topic.cluster) for topic in transition.adopted_topics]
    candidates += _unmanaged(head, "KafkaTopic", head.declared_topics)
    return _successions(transition, deployed, candidates)


@once
def user_successions(transition: Transition) -> list[Succession[StrimziResource]]:
    """Return what becomes of each KafkaUser of the base."""
    head = transition.head
    candidates = [_declaration(user, head) for user in strimzi_users(head)]
    candidates += _unmanaged(head, "KafkaUser", strimzi_users(head))
    for other in transition.others:
        adopted = (user for user in strimzi_users(other) if user in transition.adopted_resources)
        candidates += [_declaration(user, other) for user in adopted]
    return _successions(transition, strimzi_users(transition.base), candidates)


@once
def _acl_successions(transition: Transition) -> list[Succession[Acl]]:
    candidates = [_declaration(acl, transition.head) for acl in transition.head.acls]
    return _successions(transition, transition.base.acls, candidates)


def acl_groups(transition: Transition) -> Iterator[AclGroup]:
    """Yield the ACLs by target, since an ACL grants nothing on another cluster."""
    by_target: dict[Hashable, list[Succession[Acl]]] = defaultdict(list)
    for item in _acl_successions(transition):
        by_target[tuple((selector.key, selector.value) for selector in item.old.target)].append(
            item
        )
    added = set(added_acls(transition))
    declared = {acl: _declaration(acl, transition.head) for acl in transition.head.acls}

    for members in by_target.values():
        first = _declaration(members[0].old, transition.base)
        kept = {item.new for item in members if not item.replacement}
        after = []
        for acl, declaration in declared.items():
            # An ACL that stays on another unknown target replaces none of this one.
            limit = _Distance.UNKNOWN if acl in added else _Distance.SAME
            if acl in kept or _distance(_changes(transition, first, declaration)) <= limit:
                after.append(acl)
        uncertain = {item.old for item in members if item.new and item.replacement}
        yield AclGroup([item.old for item in members], after, uncertain)


def acls_beside(transition: Transition, acl: Acl) -> list[Acl]:
    """Return the ACLs of the base that may be on the cluster of an ACL of the head."""
    new = _declaration(acl, transition.head)
    beside = []
    for old in transition.base.acls:
        changes = _changes(transition, _declaration(old, transition.base), new)
        if _distance(changes) is not _Distance.OTHER:
            beside.append(old)
    return beside


# Pairing


class _Declaration(NamedTuple):
    """A topic, an ACL or a user in the form in which they are paired.

    Attributes:
        name: What Kafka identifies it by.
        resource: What its tool identifies it by within a stack or a namespace; "" if nothing.
    """

    part: _Part
    cluster: Cluster
    name: Hashable
    resource: str
    target: Target
    provisioned: Provisioned | None = None


class _Distance(IntEnum):
    """Whether two targets are one cluster."""

    SAME = 0
    UNKNOWN = 1
    OTHER = 2


type _Pair = tuple[_Declaration, _Declaration]


def _declaration(part: _Part, cluster: Cluster) -> _Declaration:
    declaration = _as_written(part, cluster)
    target = tuple(_with_default(selector, cluster) for selector in declaration.target)
    return declaration._replace(target=target)


def _as_written(part: _Part, cluster: Cluster) -> _Declaration:
    if isinstance(part, KubernetesResource):
        target = target_of(part.manifest, _kafka_of(part))
        return _Declaration(part, cluster, part.name, part.name, target)
    if isinstance(part, Topic):
        return _Declaration(
            part, cluster, part.name, part.declared_as, part.target, part.provisioned
        )
    rule = (part.permission.or_else(""), AclEntry.of(part))
    resource = part.name if part.target else ""  # The name includes that of its KafkaUser.
    if part.provisioned:
        resource = part.provisioned.address
    return _Declaration(part, cluster, rule, resource, part.target, part.provisioned)


def _kafka_of(resource: KubernetesResource) -> KubernetesObject | None:
    if isinstance(resource, StrimziResource) and resource.kafka:
        return resource.kafka.resource
    return None


def _with_default(selector: Selector, cluster: Cluster) -> Selector:
    if selector.key == NAMESPACE and selector.is_omitted:
        return selector.with_text(cluster.source.default_namespace)
    return selector


def _unmanaged(cluster: Cluster, kind: str, managed: Iterable[_Part]) -> Iterator[_Declaration]:
    """Yield the resources that remain in Kubernetes, although the operator ignores them."""
    anchors = {part.anchor for part in managed}
    for resource in cluster.resources:
        if not isinstance(resource, KubernetesResource) or resource.manifest.kind != kind:
            continue
        if resource.anchor not in anchors:
            yield _declaration(resource, cluster)


def _successions[PartT: (Topic, Acl, StrimziResource)](
    transition: Transition, deployed: Sequence[PartT], candidates: Sequence[_Declaration]
) -> list[Succession[PartT]]:
    declarations = [_declaration(part, transition.base) for part in deployed]
    successors = _match(transition, declarations, candidates)
    successions = []
    for part, old in zip(deployed, declarations, strict=True):
        new = successors.get(part)
        if new is None:
            successions.append(Succession(part, None, is_removed=True))
            continue
        changes = tuple(_changes(transition, old, new))
        is_replaced = any(change.replaces and change.is_certain for change in changes)
        has_left = new.cluster is not transition.head and _distance(changes) is _Distance.OTHER
        successor = None
        if isinstance(new.part, type(part)) and not is_replaced and not has_left:
            successor = new.part
        successions.append(Succession(part, successor, is_removed=False, changes=changes))
    return successions


def _match(
    transition: Transition, deployed: Sequence[_Declaration], candidates: Sequence[_Declaration]
) -> dict[_Part, _Declaration]:
    """Return the successor of each part that has one: its own resource, or else a namesake."""
    candidates = candidates[::-1]  # Of several equal declarations, the last one applies.
    successors = _best_matches(transition, _same_resources(transition, deployed, candidates))
    taken = {new.part for new in successors.values()}
    remaining = [old for old in deployed if old.part not in successors]
    return successors | _best_matches(
        transition, _namesakes(transition, remaining, candidates, taken)
    )


def _same_resources(
    transition: Transition, deployed: Iterable[_Declaration], candidates: Iterable[_Declaration]
) -> Iterator[_Pair]:
    by_resource = defaultdict(list)
    for new in candidates:
        by_resource[_without_index(new.resource)].append(new)
    for old in deployed:
        for new in by_resource[_new_address(transition, old)] if old.resource else ():
            if _may_keep_name(old, new) and _may_continue(transition, old, new):
                yield old, new


def _namesakes(
    transition: Transition,
    deployed: Iterable[_Declaration],
    candidates: Iterable[_Declaration],
    taken: Set[_Part],
) -> Iterator[_Pair]:
    by_name = defaultdict(list)
    for new in candidates:
        by_name[new.name].append(new)
    for old in deployed:
        for new in by_name[old.name]:
            if old.resource and new.part in taken:
                continue
            # No rule for a removed cluster reports a new address, which destroys the resource.
            if transition.kind == "removal" and old.provisioned and _share_stack(old, new):
                continue
            may_share_target = _distance(_changes(transition, old, new)) is not _Distance.OTHER
            if may_share_target and _may_continue(transition, old, new):
                yield old, new


def _best_matches(transition: Transition, pairs: Iterable[_Pair]) -> dict[_Part, _Declaration]:
    """Return the closest successors. A declaration continues at most one resource."""

    def rank(pair: _Pair) -> tuple[bool, _Distance, bool]:
        old, new = pair
        distance = _distance(_changes(transition, old, new))
        return not _share_stack(old, new), distance, new.cluster is not transition.head

    successors: dict[_Part, _Declaration] = {}
    taken: set[_Part] = set()
    for old, new in sorted(pairs, key=rank):
        if old.part in successors or (old.resource and new.part in taken):
            continue
        successors[old.part] = new
        if old.resource:
            taken.add(new.part)
    return successors


def _new_address(transition: Transition, old: _Declaration) -> str:
    stack = _new_stack(transition, old)
    return stack.destination(old.resource) if stack else _without_index(old.resource)


def _new_stack(transition: Transition, old: _Declaration) -> StackState | None:
    return new_stack(transition, old.provisioned) if old.provisioned else None


def _may_keep_name(old: _Declaration, new: _Declaration) -> bool:
    """Return whether two versions of one resource may stand for the same thing in Kafka."""
    if not isinstance(old.part, Topic) or old.name == new.name:
        return old.name == new.name
    if old.provisioned is None:
        return True  # An operator rejects a new name.
    return any(isinstance(part, Topic) and part.unnamed for part in (old.part, new.part))


def _share_stack(old: _Declaration, new: _Declaration) -> bool:
    if old.provisioned is None or new.provisioned is None:
        return old.provisioned is new.provisioned
    return old.provisioned.stack.id == new.provisioned.stack.id


def _may_continue(transition: Transition, old: _Declaration, new: _Declaration) -> bool:
    """Return whether a part is in the same cluster, or may be the same one in another cluster."""
    if new.cluster is transition.head:
        return True
    if old.provisioned is None:
        return not _is_in_other_installation(transition, old, new)
    # Another stack has its own state, so this one still destroys the resource.
    is_same_stack = _share_stack(old, new) or new.cluster.path == transition.head.path
    return is_same_stack or transition.kind == "removal"


def _is_in_other_installation(transition: Transition, old: _Declaration, new: _Declaration) -> bool:
    """Return whether a manifest moves between two Kafka resources with one name and namespace.

    Those can only be in different Kubernetes clusters.
    """
    if not (old.target and old.cluster.nodes and new.cluster.nodes):
        return False
    # A file that stays may only have become the neighbour of another Kafka resource.
    is_moved = old.part.anchor.path != new.part.anchor.path or old.cluster.unit is not None
    return is_moved and not _changes(transition, old, new)


# Comparing targets


def _changes(transition: Transition, old: _Declaration, new: _Declaration) -> list[TargetChange]:
    """Return the selectors that both declarations have, and that may differ."""
    deployed = {selector.key: selector for selector in old.target}
    changes = []
    for after in new.target:
        before = deployed.get(after.key)
        if before is None or _is_left_to_tool(new.provisioned, after):
            continue
        if before.follows_cluster and after.follows_cluster and new.cluster is transition.head:
            continue  # The comparison of the cluster itself covers it.
        distance = _selector_distance(before, after, _new_stack(transition, old))
        if distance is not _Distance.SAME:
            is_certain = distance is _Distance.OTHER
            # An unknown value may only differ by the instances, whose edits are unchecked.
            is_evident = is_certain or "[*]" not in old.resource
            replaces = after.replaces and is_evident and not _is_retained(transition, old.part)
            origins = (after.location,)
            changes.append(TargetChange(_title(old.part), after.key, origins, replaces, is_certain))
    return changes


def _selector_distance(before: Selector, after: Selector, stack: StackState | None) -> _Distance:
    destination = stack.destination if stack else _without_index
    if before.value.after_moves(destination) == after.value.after_moves(_without_index):
        return _Distance.SAME
    # A literal ID may be that of a referenced cluster.
    are_comparable = bool(before.value.references) == bool(after.value.references)
    if before.is_known and after.is_known and are_comparable:
        return _Distance.OTHER
    if before.is_known != after.is_known and before.variable and before.variable == after.variable:
        return _Distance.SAME  # A value that is passed in overrides the added or removed default.
    if before.cluster_name and after.cluster_name:
        return _Distance.SAME if before.cluster_name == after.cluster_name else _Distance.OTHER
    return _Distance.UNKNOWN


def _is_left_to_tool(resource: Provisioned | None, selector: Selector) -> bool:
    """Return whether `ignore_changes` hides an argument, or a plan shows what is replaced."""
    if resource is None:
        return False
    return bool(resource.stack.prior) or (selector.replaces and resource.ignores(selector.key))


def _without_index(address: str) -> str:
    return address.removesuffix("[0]")


def _is_retained(transition: Transition, part: _Part) -> bool:
    if isinstance(part, KubernetesResource):
        return part.manifest.is_kept
    is_kept = isinstance(part, Topic) and part.is_retained.or_else(False)
    return is_kept or is_released(transition, part)


def _distance(changes: Sequence[TargetChange]) -> _Distance:
    if any(change.is_certain for change in changes):
        return _Distance.OTHER
    return _Distance.UNKNOWN if changes else _Distance.SAME


def _title(part: _Part) -> str:
    if isinstance(part, KubernetesResource):
        return part.name
    return f"topic {part.name}" if isinstance(part, Topic) else f"ACL {part.name}"
