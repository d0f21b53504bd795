"""Checks of changes that add, remove or restart nodes."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from itertools import islice
from typing import Any, Literal

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.changes.transitions import node_pairs, strimzi_kafka, working_pairs
from kafkalint.checks.quorum import quorum_config
from kafkalint.checks.zookeeper import connection_failures
from kafkalint.core.comparison import differs
from kafkalint.core.package_data import json_table
from kafkalint.core.values import Origin, Value, absent, all_origins
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.model import Cluster, Node, Transition, platform_of
from kafkalint.model.addresses import servers
from kafkalint.model.container import Definition
from kafkalint.model.facts import nodes, once
from kafkalint.model.facts.nodes import brokers, described_process_count
from kafkalint.model.facts.quorum import quorum
from kafkalint.model.facts.settings import effective, text_of
from kafkalint.model.facts.storage.volumes import definition_of, may_equal
from kafkalint.model.facts.topics import replication_factor, used_topics
from kafkalint.model.kubernetes.objects import in_bytes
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
    removals = [*_brokers(transition)] if is_comparable else []
    if any(
        problem.code == "scale-down-blocked" and problem.values["is_proven"] for problem in removals
    ):
        yield from removals
    else:
        yield from [*islice(_quorum(transition, is_comparable), 1)] or removals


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
    is_resolved = not any(node.partial for node in head.nodes)
    return base.running is None and transition.must_keep_storage and is_resolved and not has_moved


def _zookeeper_address(old: Node, new: Node) -> Problems:
    before = text_of(old, "zookeeper.connect")
    after = text_of(new, "zookeeper.connect")
    if not differs(before, after) or nodes.is_kraft(new).or_else(True) or connection_failures(old):
        return
    (old_servers, old_root), (new_servers, new_root) = servers(before.data), servers(after.data)
    if old_root != new_root:
        yield Problem(
            "chroot-changed", after.origins, before=old_root or "/", after=new_root or "/"
        )
    elif old.cluster.running is None and {*old_servers}.isdisjoint(new_servers):
        yield Problem("ensemble-changed", after.origins)


def _quorum(transition: Transition, has_all_nodes: bool) -> Problems:
    base = transition.base
    head = transition.head
    old = quorum(base)
    new = quorum(head)
    if old is None or new is None or (old.kind == "zookeeper") != (new.kind == "zookeeper"):
        return
    members = nodes.zookeepers if old.kind == "zookeeper" else nodes.controllers
    before, after = (nodes.process_count(members(cluster)) for cluster in (base, head))
    has_roles = all(nodes.is_controller(node).is_known for node in head.nodes)
    if has_all_nodes and has_roles and differs(before, after) and old.size.is_known and after.data:
        kept = old.size.data - before.data + after.data
        is_gradual = old.kind == "zookeeper" and platform_of(head).manages_zookeeper
        if 0 < kept * 2 <= old.size.data and not is_gradual:
            yield Problem("majority-removed", after.origins, before=old.size.data, after=kept)
    if new.kind != "kraft-static" or old.kind == "kraft-dynamic":
        return
    old_ids, new_ids = ({voter.id for voter in side.voters} for side in (old, new))
    is_replaced = len(old_ids) == len(new_ids) == new.size.data and old_ids != new_ids
    if (differs(old.size, new.size) or is_replaced) and not any(
        quorum_config(node).problems for node in members(base) if not nodes.runs(node)
    ):
        is_static = not platform_of(head).may_use_dynamic_quorum
        yield Problem("voters-changed", new.size.origins, is_proven=is_static)


def _brokers(transition: Transition) -> Iterator[Problem]:
    base = transition.base
    head = transition.head
    before, after = (nodes.process_count(nodes.brokers(cluster)) for cluster in (base, head))
    if not (before.is_known and after.is_known):
        return
    pairs = dict(node_pairs(transition))
    demoted = [
        new
        for old, new in pairs.items()
        if nodes.is_broker(old).or_else(False) and not nodes.is_broker(new).or_else(True)
    ]
    kept = min(after.data, before.data - nodes.described_process_count(demoted))
    if kept >= before.data:
        return
    is_proven = nodes.shown_broker_count(base).is_known and kept < _brokers_in_use(
        base, before.data
    )
    if base.running is not None and not is_proven:
        return
    kafka = strimzi_kafka(head)
    is_blocked = (
        kafka
        and kafka.manifest.annotations.get(_SKIP_CHECK) != "true"
        and (base.running or all(node in pairs for node in nodes.brokers(base)))
    )
    code = "scale-down-blocked" if is_blocked else "brokers-removed"
    yield Problem(code, after.origins, before=before.data, after=kept, is_proven=is_proven)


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
    """Yield one problem for the brokers that restart, or else for the other nodes that do."""
    causes = {
        node: update
        for node, updates in node_updates(transition).items()
        for update in reversed(updates)
        if update.action in ("restart", "recreate")
    }
    restarted = [node for node in brokers(transition.base) if node in causes]
    if nodes := restarted or [*causes]:
        count = described_process_count(restarted)
        cause = causes[nodes[0]]
        yield Problem(
            "brokers" if count > 1 else "nodes",
            cause.origins,
            count=count,
            names=tuple(node.name for node in nodes),
            field=cause.field,
            is_possible=not cause.is_certain,
        )


@check
def restrictions(transition: Transition) -> Problems:
    """Yield the changed fields that the platform rejects, or cannot change back."""
    codes = {"reject": "immutable-field", "shrink": "smaller-volume", "grow": "larger-volume"}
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


UpdateAction = Literal[
    "restart",  # the process
    "recreate",  # the container or pod
    "reject",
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
        return self.action in ("reject", "shrink")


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


def _field_updates(old: Node, new: Node) -> Iterator[Update]:
    before = definition_of(old)
    after = definition_of(new)
    if before is None or after is None:
        return
    is_same = may_equal(before.name, after.name) and may_equal(before.namespace, after.namespace)
    if not is_same or before.kind != after.kind:
        yield Update("recreate", "name", (new.anchor,))
        return
    table = json_table("changes", "containers.json")
    for path in sorted({*before.fields, *after.fields}):
        values = [side.fields.get(path, absent(new.anchor)) for side in (before, after)]
        if values[0].data == values[1].data:
            continue
        if any(value.is_absent for value in values) and any(value.is_default for value in values):
            continue  # Neither revision sets it, and the default of one is unknown.
        defaults = table["defaults"].items()
        default = next((text for pattern, text in defaults if re.fullmatch(pattern, path)), None)
        was, will = (_normalized(path, value.or_else(default)) for value in values)
        row = _row(path, before, after)
        if was == will or row["action"] == "none":
            continue
        is_open = before.is_partial or after.is_partial or row.get("has_unknown_default")
        is_certain = not row.get("is_possible") and not any(
            value.is_unknown or placeholder(value.or_else("")) or (is_open and value.is_absent)
            for value in values
        )
        if row["action"] != "resize":
            yield Update(row["action"], path, values[1].origins, is_certain)
        elif isinstance(was, int) and isinstance(will, int):
            yield Update("grow" if will > was else "shrink", path, values[1].origins)


def _row(path: str, before: Definition, after: Definition) -> Mapping[str, Any]:
    """Return the first matching row whose `part`, such as one volume, is in both versions."""
    rows: list[Mapping[str, Any]] = json_table("changes", "containers.json")["updates"]
    for row in rows:
        if after.kind in row["kinds"] and (match := re.match(rf"(?:{row['fields']})\b", path)):
            part = match.groupdict().get("part")
            sides = (before, after) if part else ()
            if all(any(key.startswith(f"{part}.") for key in side.fields) for side in sides):
                return row
    return {"action": "recreate"}


def _normalized(path: str, text: str | None) -> str | int | None:
    if text and path.endswith(".cpu"):
        return in_bytes(text[:-1] if text.endswith("m") else f"{text}k") or text
    if text and path.lower().endswith(("size", "storage", "memory", "capacity")):
        return in_bytes(text) or text
    return text


def _setting_updates(old: Node, new: Node) -> Iterator[Update]:
    is_running = old.cluster.running is not None
    is_rolled = platform_of(new.cluster).recreates_for_static_settings
    # A running broker also reports the settings that its image or operator adds.
    has_additions = is_running and (new.definition or new.container or new.defaults)
    for key in sorted({*new.settings, *(() if has_additions else old.settings)} - old.changed):
        written = new.settings.get(key, absent(new.anchor))
        if old.settings.get(key, absent()).known_part == written.known_part:
            continue
        before = _in_base_unit(old, key)
        after = _in_base_unit(new, key)
        is_certain = not (before.is_unknown or after.is_unknown)
        if (is_certain and before.data == after.data) or (is_rolled and _is_dynamic(new, key)):
            continue
        if not is_running or (before.is_known and after.is_known):
            yield Update("recreate" if is_rolled else "restart", key, written.origins, is_certain)
    if not is_running and not new.definition and _launch_options(old) != _launch_options(new):
        yield Update("restart", "JVM", (new.anchor,))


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
