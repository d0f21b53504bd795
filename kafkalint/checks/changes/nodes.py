"""Checks of changes that add, remove or restart nodes."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from itertools import product
from typing import Literal, NamedTuple

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.changes.arguments import stopped_machines
from kafkalint.checks.changes.keys import field_default, requests_above_limits
from kafkalint.checks.changes.transitions import node_pairs, strimzi_kafka, working_pairs
from kafkalint.checks.quorum.voters import quorum_config
from kafkalint.checks.zookeeper import connection_failures
from kafkalint.core.comparison import differs
from kafkalint.core.package_data import json_table
from kafkalint.core.values import Origin, Value, absent, all_origins
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.model import Cluster, Node, Quorum, Transition, platform_of
from kafkalint.model.addresses import VOTERS_KEY, servers
from kafkalint.model.container import Definition
from kafkalint.model.facts import nodes, once
from kafkalint.model.facts.health.running_cluster import has_dynamic_quorum
from kafkalint.model.facts.nodes import brokers, described_process_count
from kafkalint.model.facts.quorum import has_static_voters, quorum
from kafkalint.model.facts.settings import effective, text_of
from kafkalint.model.facts.storage.volumes import definition_of, may_equal
from kafkalint.model.facts.topics import replication_factor, used_topics
from kafkalint.model.kubernetes.objects import amount, in_bytes
from kafkalint.syntax.placeholders import placeholder

_SKIP_CHECK = "strimzi.io/skip-broker-scaledown-check"


@check
def lost_members(transition: Transition) -> Problems:
    """Yield the changes to the quorum and the set of brokers that interrupt the cluster."""
    base = transition.base
    head = transition.head
    pairs = working_pairs(transition)
    if head.managed is not None or (nodes.brokers(base) and not pairs):
        return
    for old, new in pairs:
        yield from _zookeeper_address(old, new)
    if transition.stops_brokers and not strimzi_kafka(head):  # Strimzi blocks that.
        yield Problem("brokers-stopped", all_origins(node.replicas for node in brokers(head)))
        return
    if transition.base_state == "stopped":
        return  # The files do not show how many nodes hold its data.
    is_comparable = _shows_removed_nodes(transition)
    removals = [*_removed_brokers(transition)] if is_comparable else []
    is_blocked = any(
        problem.code == "scale-down-blocked" and problem.values["is_proven"] for problem in removals
    )
    if not is_blocked and (problem := _quorum_problem(transition, is_comparable)):
        yield problem
    else:
        yield from removals


def _shows_removed_nodes(transition: Transition) -> bool:
    """Return whether a node that the head lacks is removed, rather than described elsewhere."""
    base = transition.base
    head = transition.head
    if head.gaps.unread:
        return False
    if base.gaps.unknown_nodes_reason or not head.gaps.unknown_nodes_reason:
        return True
    # The remaining nodes may still list the removed ones as voters.
    missing = {node.name for node in base.nodes} - {node.name for node in head.nodes}
    fragments = (other for other in transition.others if other.gaps.unknown_nodes_reason)
    has_moved = any(node.name in missing for other in fragments for node in other.nodes)
    is_resolved = not any(node.incomplete_reason for node in head.nodes)
    return base.running is None and transition.must_keep_storage and is_resolved and not has_moved


def _zookeeper_address(old: Node, new: Node) -> Problems:
    before = text_of(old, "zookeeper.connect")
    after = text_of(new, "zookeeper.connect")
    if not differs(before, after) or nodes.is_kraft(new).or_else(True) or connection_failures(old):
        return
    old_servers, old_root = servers(before.data)
    new_servers, new_root = servers(after.data)
    if old_root != new_root:
        yield Problem(
            "chroot-changed", after.origins, before=old_root or "/", after=new_root or "/"
        )
    elif old.cluster.running is None and {*old_servers}.isdisjoint(new_servers):
        yield Problem("ensemble-changed", after.origins)


def _quorum_problem(transition: Transition, has_all_nodes: bool) -> Problem | None:
    old = quorum(transition.base)
    new = quorum(transition.head)
    if old is None or new is None or (old.kind == "zookeeper") != (new.kind == "zookeeper"):
        return None
    if has_all_nodes and (problem := _removed_majority(old, new)):
        return problem
    return _changed_static_voters(old, new)


def _members(cluster_quorum: Quorum) -> Sequence[Node]:
    if cluster_quorum.kind == "zookeeper":
        return nodes.zookeepers(cluster_quorum.cluster)
    return nodes.controllers(cluster_quorum.cluster)


def _removed_majority(old: Quorum, new: Quorum) -> Problem | None:
    """Return a problem if the remaining voters are not a majority of the base's quorum."""
    head = new.cluster
    if old.kind == "zookeeper" and platform_of(head).manages_zookeeper:
        return None  # The platform scales the ensemble gradually.
    if not all(nodes.is_controller(node).is_known for node in head.nodes):
        return None
    before = nodes.process_count(_members(old))
    after = nodes.process_count(_members(new))
    if not differs(before, after) or not old.size.is_known or after.data == 0:
        return None
    kept = old.size.data - before.data + after.data
    if 0 < kept * 2 <= old.size.data:
        return Problem("majority-removed", after.origins, before=old.size.data, after=kept)
    return None


def _changed_static_voters(old: Quorum, new: Quorum) -> Problem | None:
    """Return a problem if a static KRaft quorum that works gets other voters."""
    if new.kind != "kraft-static" or old.kind == "kraft-dynamic":
        return None
    if has_dynamic_quorum(old.cluster):
        return None  # It runs with the voters in its log, whatever a file lists.
    old_ids = {voter.id for voter in old.voters}
    new_ids = {voter.id for voter in new.voters}
    is_replaced = len(old_ids) == len(new_ids) == new.size.or_else(None) and old_ids != new_ids
    if not differs(old.size, new.size) and not is_replaced:
        return None
    if any(quorum_config(node).problems for node in _members(old) if not nodes.runs(node)):
        return None
    size = new.size.or_else(0)
    added = len(new_ids - old_ids) if old_ids and new_ids else size - old.size.or_else(size)
    return Problem(
        "voters-changed",
        new.size.origins,
        is_proven=_changes_listed_voters(old, new),
        added=added,
        after=size,
        adds_majority=0 < size < added * 2,
    )


def _changes_listed_voters(old: Quorum, new: Quorum) -> bool:
    """Return whether both quorums are known to be static, with lists that follow their members."""
    if not platform_of(new.cluster).may_use_dynamic_quorum:
        return True
    if any(caveat.requirements == ("quorum",) for caveat in new.cluster.gaps.caveats):
        return False  # Such a value may list the voters, whatever the number of controllers is.
    for before, after in product(_members(old), _members(new)):
        if not has_static_voters(before) or not has_static_voters(after):
            continue
        is_generated = VOTERS_KEY in after.supplied
        if is_generated or differs(text_of(before, VOTERS_KEY), text_of(after, VOTERS_KEY)):
            return True
    return False


def _removed_brokers(transition: Transition) -> Iterator[Problem]:
    """Yield a problem if brokers that may hold replicas are removed or lose their role."""
    base = transition.base
    before = nodes.process_count(brokers(base))
    after = nodes.process_count(brokers(transition.head))
    if not (before.is_known and after.is_known):
        return
    demoted = [
        new
        for old, new in node_pairs(transition)
        if nodes.is_broker(old).is_true and nodes.is_broker(new).is_false
    ]
    kept = min(after.data, before.data - described_process_count(demoted))
    if kept >= before.data:
        return
    has_count = nodes.shown_broker_count(base).is_known
    is_proven = has_count and kept < _brokers_in_use(base, before.data)
    if base.running is not None and not is_proven:
        return
    code = "scale-down-blocked" if _strimzi_checks_scale_down(transition) else "brokers-removed"
    yield Problem(code, after.origins, before=before.data, after=kept, is_proven=is_proven)


def _strimzi_checks_scale_down(transition: Transition) -> bool:
    kafka = strimzi_kafka(transition.head)
    if kafka is None or kafka.manifest.annotations.get(_SKIP_CHECK) == "true":
        return False
    if transition.base.running:
        return True
    successors = dict(node_pairs(transition))
    return all(node in successors for node in brokers(transition.base))


def _brokers_in_use(cluster: Cluster, total: int) -> int:
    """Return the number of brokers that certainly hold replicas."""
    topics = used_topics(cluster)
    if cluster.running is not None:
        partitions = (partition for topic in topics for partition in topic.placement.or_else(()))
        return len({replica for partition in partitions for replica in partition.replicas})
    factors = (replication_factor(topic).or_else(1) for topic in topics)
    return max((factor for factor in factors if factor <= total), default=1)


@check
def restarts(transition: Transition) -> Problems:
    """Yield the machines that stop, and the brokers or else the other nodes that restart."""
    stopped = stopped_machines(transition)
    if stopped:
        change = next(iter(stopped.values()))
        is_rolling = len(stopped) == 1 and len(transition.head.machines) > 1
        yield Problem(
            "nodes" if is_rolling else "machines-stopped",
            change.origins,
            names=tuple(stopped),
            field=change.name,
            is_possible=not is_rolling,
        )
    causes = {
        node: update
        for node, updates in node_updates(transition).items()
        for update in reversed(updates)
        if update.action in ("restart", "recreate")
    }
    restarted = [node for node in brokers(transition.base) if node in causes]
    if affected := restarted or list(causes):
        count = described_process_count(restarted)
        cause = causes[affected[0]]
        yield Problem(
            "brokers" if count > 1 else "nodes",
            cause.origins,
            count=count,
            names=tuple(node.name for node in affected),
            field=cause.field,
            is_possible=not cause.is_certain,
        )


@check
def restrictions(transition: Transition) -> Problems:
    """Yield the changed fields that the platform rejects, or cannot change back."""
    codes = {
        "reject": "immutable-field",
        "exceed": "request-above-limit",
        "shrink": "smaller-volume",
        "grow": "larger-volume",
    }
    updates = [(node, item) for node, items in node_updates(transition).items() for item in items]
    for node, update in sorted(updates, key=lambda pair: not pair[1].is_certain):
        if update.action in codes:
            yield Problem(
                codes[update.action],
                update.origins,
                name=node.name,
                field=update.field,
                is_possible=not update.is_certain,
            )


type UpdateAction = Literal[
    "restart",  # the process
    "recreate",  # the container or pod
    "reject",
    "exceed",  # a limit
    "shrink",  # a volume
    "grow",  # a volume
]
"""What a platform does when a field or setting of a node changes."""


@dataclass(frozen=True)
class Update:
    """A changed field or setting."""

    action: UpdateAction
    field: str
    origins: tuple[Origin, ...]
    is_certain: bool = True

    @property
    def is_rejected(self) -> bool:
        """Whether the platform refuses or ignores it."""
        return self.action in ("reject", "exceed", "shrink")


@once
def node_updates(transition: Transition) -> Mapping[Node, tuple[Update, ...]]:
    """Return the updates of each self-managed node of the base that the head keeps.

    A rejected update hides the others of its node. Certain updates come first.
    """
    if transition.base.managed or transition.head.managed:
        return {}
    by_node = {}
    for old, new in node_pairs(transition):
        updates = [
            *_field_updates(old, new),
            *_setting_updates(old, new),
            *_operator_updates(transition),
        ]
        rejected = [update for update in updates if update.is_rejected and update.is_certain]
        by_node[old] = tuple(sorted(rejected or updates, key=lambda update: not update.is_certain))
    return by_node


def _operator_updates(transition: Transition) -> Iterator[Update]:
    """Yield the rolling update that follows a change of Strimzi, whose images run the nodes."""
    old = strimzi_kafka(transition.base)
    new = strimzi_kafka(transition.head)
    if old is None or new is None:
        return
    before = old.operator
    after = new.operator
    if before.pins and after.pins and before.constraints != after.constraints:
        has_own_image = not new.get("spec", "kafka", "image").is_absent
        is_certain = before.differs_from(after) and not has_own_image
        yield Update("recreate", "Strimzi", after.pins, is_certain)


class _FieldBehaviour(NamedTuple):
    """What a platform does when a field changes: a row of `changes/containers.json`."""

    action: Literal["none", "recreate", "reject", "resize"]
    is_possible: bool = False
    has_unknown_default: bool = False


class _FieldChange(NamedTuple):
    """The values of a definition's field in the base and the head."""

    path: str
    before: Value[str]
    after: Value[str]


def _field_updates(old: Node, new: Node) -> Iterator[Update]:
    """Yield the changed fields of the service, workload or resource that defines a node."""
    before = definition_of(old)
    after = definition_of(new)
    if before is None or after is None:
        return
    is_same = may_equal(before.name, after.name) and may_equal(before.namespace, after.namespace)
    if not is_same or before.kind != after.kind:
        yield Update("recreate", "name", (new.anchor,))
        return
    if after.kind == "service" and before.namespace != after.namespace:
        yield Update("recreate", "name", (new.anchor,), is_certain=False)
    is_partial = before.is_partial or after.is_partial
    for change in _changed_fields(before, after, new.anchor):
        behaviour = _field_behaviour(change.path, before, after)
        if update := _field_update(change, behaviour, is_partial):
            yield update
    if after.kind == "strimzi":
        return  # Its operator rejects the resource, which is a finding of the head.
    for path, origins in requests_above_limits(before.fields, after.fields).items():
        # The other values of a chart may be for a container that it does not render.
        if after.kind != "chart" or path.startswith(f"{after.role}resources."):
            yield Update("exceed", path, origins, is_certain=not is_partial)


def _changed_fields(
    before: Definition, after: Definition, anchor: Origin
) -> Iterator[_FieldChange]:
    for path in sorted({*before.fields, *after.fields}):
        old = before.fields.get(path, absent(anchor))
        new = after.fields.get(path, absent(anchor))
        if old.known_part == new.known_part:
            continue
        if (old.is_absent and new.is_default) or (old.is_default and new.is_absent):
            continue  # Neither revision sets it, and the default of one is unknown.
        yield _FieldChange(path, old, new)


def _field_update(
    change: _FieldChange, behaviour: _FieldBehaviour, is_partial: bool
) -> Update | None:
    """Return the update for a field; None if the change has no effect.

    `is_partial` is whether a definition may have fields that the files do not show.
    """
    default = field_default(change.path)
    before = _normalized(change.path, change.before.or_else(default))
    after = _normalized(change.path, change.after.or_else(default))
    if before == after or behaviour.action == "none":
        return None
    if behaviour.action == "resize":
        if not isinstance(before, int) or not isinstance(after, int):
            return None
        return Update("grow" if after > before else "shrink", change.path, change.after.origins)

    is_certain = not behaviour.is_possible
    for value in (change.before, change.after):
        may_be_set = value.is_absent and (is_partial or behaviour.has_unknown_default)
        if value.is_unknown or placeholder(value.or_else("")) or may_be_set:
            is_certain = False
    return Update(behaviour.action, change.path, change.after.origins, is_certain)


def _field_behaviour(path: str, before: Definition, after: Definition) -> _FieldBehaviour:
    """Return the first matching row whose `part`, such as one volume, is in both versions."""
    for row in json_table("changes", "containers.json")["updates"]:
        if after.kind not in row["kinds"]:
            continue
        match = re.match(rf"(?:{row['fields']})\b", path)
        if match is None:
            continue
        part = match.groupdict().get("part")
        if not part or (_has_part(before, part) and _has_part(after, part)):
            return _FieldBehaviour(
                row["action"], row.get("is_possible", False), row.get("has_unknown_default", False)
            )
    return _FieldBehaviour("recreate")


def _has_part(definition: Definition, part: str) -> bool:
    return any(path.startswith(f"{part}.") for path in definition.fields)


def _normalized(path: str, text: str | None) -> str | int | Decimal | None:
    if text and path.endswith(".cpu"):
        return amount(text) or text
    if text and path.lower().endswith(("size", "storage", "memory", "capacity")):
        return in_bytes(text) or text
    return text


def _setting_updates(old: Node, new: Node) -> Iterator[Update]:
    """Yield the changed settings and JVM options that take effect only after a restart."""
    is_running = old.cluster.running is not None
    is_rolled = platform_of(new.cluster).recreates_for_static_settings
    action: UpdateAction = "recreate" if is_rolled else "restart"
    for key in _edited_keys(old, new):
        before = _in_base_unit(old, key)
        after = _in_base_unit(new, key)
        is_certain = not (before.is_unknown or after.is_unknown)
        if is_certain and before.get() == after.get():
            continue
        if is_rolled and _is_dynamic(new, key):
            continue
        if not is_running or differs(before, after):
            origins = new.settings.get(key, absent(new.anchor)).origins
            yield Update(action, key, origins, is_certain)
    if not is_running and not new.definition and _launch_options(old) != _launch_options(new):
        yield Update("restart", "JVM", (new.anchor,))


def _edited_keys(old: Node, new: Node) -> Iterator[str]:
    """Yield the keys whose text differs, except those that a dynamic setting overrides."""
    keys = set(new.settings)
    # A running broker also reports the settings that its image or operator adds.
    has_additions = old.cluster.running and (new.definition or new.container or new.defaults)
    if not has_additions:
        keys.update(old.settings)
    for key in sorted(keys - old.changed):
        if old.settings.get(key, absent()).known_part != new.settings.get(key, absent()).known_part:
            yield key


def _launch_options(node: Node) -> set[str]:
    values = (*node.jvm_options, node.jaas, node.version, node.patch_release)
    return {word for value in values for word in value.or_else("").split()}


def _in_base_unit(node: Node, key: str) -> Value[object]:
    for alternative, factor in kafka_settings.alternatives(key).items():
        value = effective(node, alternative)
        if not value.is_absent:
            amount = value.or_else(None)
            return value.with_data(amount * factor) if type(amount) is int else value
    return effective(node, key)


def _is_dynamic(node: Node, key: str) -> bool:
    latest = next(reversed(kafka_settings.history(key).values()), None)
    setting = kafka_settings.definition(key, node.version.data) if node.version.is_known else latest
    return setting is not None and setting.update in ("cluster-wide", "per-broker")
