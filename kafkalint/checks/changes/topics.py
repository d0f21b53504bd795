"""Checks of changes that delete, replace, resize or reconfigure topics."""

import math
from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import chain
from typing import Any, Final, Literal, NamedTuple

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.changes.commands import added_operations, altered_topics
from kafkalint.checks.changes.provisioning import is_deletion_uncertain, is_released
from kafkalint.checks.changes.targets import Succession, topic_successions
from kafkalint.checks.changes.transitions import broker_pairs
from kafkalint.core.comparison import differs
from kafkalint.core.package_data import json_table
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Provenance, Value, known
from kafkalint.knowledge import versions
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.knowledge.limits import effective_limit, setting_effects
from kafkalint.model import Cluster, Node, Topic, Transition, platform_of
from kafkalint.model.facts import once
from kafkalint.model.facts.nodes import broker_count, brokers, kafka_version
from kafkalint.model.facts.settings import effective
from kafkalint.model.facts.storage.amounts import format_duration
from kafkalint.model.facts.topics import (
    DEFAULT_TOPIC,
    INTERNAL,
    TIERED_STORAGE_KEY,
    common_broker_value,
    is_tiered,
    min_isr_key,
    partition_count,
    replication_factor,
    topic_setting,
)

_ARGUMENTS = {
    "partitions": ("partitions", "partitions_count", "partition_count"),
    "replicas": ("replication", "replication_factor"),
    "settings": ("config", "configs"),
}

_MIN_ISR: Final = "min.insync.replicas"
_ASSUMED = phrase("default.assumed")
type _Brokers = tuple[Node | None, Node | None]
type _Resize = Literal["adds", "applies", "replaces", "rejects", "may-reject"]
"""What a tool does if the partition count or the replication factor of a topic changes."""


class _Manager(NamedTuple):
    """How a tool updates a topic: a row of `changes/topic-managers.json`."""

    deletes: bool = False
    fewer_partitions: _Resize = "rejects"
    other_replicas: _Resize = "applies"
    keeps_removed_settings: bool = False
    is_operator: bool = False
    source: str = ""


def _manager(topic: Topic) -> _Manager:
    return _Manager(**json_table("changes", "topic-managers.json").get(topic.manager, {}))


@check
def declarations(transition: Transition) -> Problems:
    """Yield what the topics' managers do with removed and changed declarations."""
    effects = (_effects(transition, succession) for succession in _successions(transition))
    yield from _certain_first(chain.from_iterable(effects))
    for operation in added_operations(transition):
        if operation.deleted_topic:
            yield Problem("deleted-by-command", [operation.origin], operation.deleted_topic)


@check
def last_declarations(transition: Transition) -> Problems:
    """Yield the deleted topics of a cluster whose brokers are described elsewhere."""
    if not transition.base.gaps.unknown_nodes_reason or transition.base.nodes:
        return
    deletions = (_deletion(transition, succession) for succession in _successions(transition))
    problems = _certain_first(chain.from_iterable(deletions))
    yield from (problem for problem in problems if problem.code != "deletion-blocked")


def _certain_first(problems: Iterable[Problem]) -> list[Problem]:
    # A check keeps one problem for each name, and several clusters may have a topic of that name.
    return sorted(problems, key=lambda problem: bool(problem.values.get("is_possible")))


def _surviving_topics(transition: Transition) -> Iterator[tuple[Topic, Topic]]:
    """Yield each topic that keeps its records, as it is before and after the change."""
    for succession in _successions(transition):
        problems = _effects(transition, succession)
        codes = {problem.code for problem in problems if not problem.values.get("is_possible")}
        if not codes & {"deleted", "retargeted", "replaced", "resource-renamed"}:
            is_applied = codes <= {"partitions-added"}
            yield succession.old, (succession.new if is_applied else None) or succession.old


@once
def _successions(transition: Transition) -> list[Succession[Topic]]:
    """Return the topics that can exist, each with the state that the head requests."""
    successions = []
    for succession in topic_successions(transition):
        old = succession.old
        if old.kind != "internal" or not _has_refused_replicas(old):
            requested = succession.new and requested_topic(old, succession.new)
            successions.append(replace(succession, new=requested))
    return successions


def _effects(transition: Transition, succession: Succession[Topic]) -> Iterator[Problem]:
    yield from _deletion(transition, succession)
    if succession.new:
        yield from _update(succession.old, succession.new)


def _deletion(transition: Transition, succession: Succession[Topic]) -> Iterator[Problem]:
    old = succession.old
    if not _manager(old).deletes or _is_retained(transition, old):
        return
    if succession.is_removed:
        yield from _removal(transition, old)
    elif change := succession.replacement:
        is_uncertain = old.provisioned is not None and old.provisioned.is_uncertain
        code = "deletion-blocked" if _is_blocked(transition, old) else "retargeted"
        is_possible = is_uncertain or not change.is_certain
        yield Problem(code, change.origins, old.name, key=change.key, is_possible=is_possible)


def _has_refused_replicas(topic: Topic) -> bool:
    """Return whether a topic can only exist with another replication factor than it declares."""
    return not topic.placement.is_known and topic.kind != "default" and _exceeds_brokers(topic)


def _exceeds_brokers(topic: Topic) -> bool:
    count = broker_count(topic.cluster)
    return replication_factor(topic).exceeds(count) and count.data > 0


def requested_topic(old: Topic, new: Topic) -> Topic:
    """Return the state that the manager of `new` requests for the existing topic."""
    if not new.manager:
        return old
    kept: dict[str, Any] = {}
    if _manager(new).keeps_removed_settings:
        kept["settings"] = old.settings | new.settings
    for name, arguments in _ARGUMENTS.items():
        if name in new.unapplied or (
            new.provisioned and any(map(new.provisioned.ignores, arguments))
        ):
            kept[name] = getattr(old, name)
    return replace(new, **kept).attach(new.cluster) if kept else new


def _removal(transition: Transition, old: Topic) -> Iterator[Problem]:
    head = transition.head
    if old.name in head.unmanaged_topics:
        return
    names = {topic.name for topic in transition.base.declared_topics}
    is_possible = any(
        old.unnamed or new.unnamed for new in head.declared_topics if new.name not in names
    )
    if is_deletion_uncertain(transition, old):
        is_possible = True
    code = "deletion-blocked" if _is_blocked(transition, old) else "deleted"
    yield Problem(code, [transition.former_location(old)], old.name, is_possible=is_possible)


def _is_blocked(transition: Transition, old: Topic) -> bool:
    # prevent_destroy only acts while its block exists, whereas Pulumi stores `protect`.
    block = old.declared_as.rsplit("[", old.declared_as.endswith("]"))[0]
    adopted = (new for new in transition.adopted_topics if new.cluster.path == old.cluster.path)
    declared = (*transition.head.declared_topics, *adopted)
    siblings = [new for new in declared if f"{new.declared_as}[".startswith(f"{block}[")]
    return _is_protected(old, siblings) or not _allows_deletion(old, transition.head)


def _is_retained(transition: Transition, old: Topic) -> bool:
    return bool(old.is_retained.or_else(False)) or is_released(transition, old)


def _is_protected(old: Topic, successors: list[Topic]) -> bool:
    if old.provisioned and old.provisioned.guards & {"protect", "service"}:
        return True
    return any(
        new.provisioned and "prevent_destroy" in new.provisioned.guards for new in successors
    )


def _allows_deletion(old: Topic, head: Cluster) -> bool:
    values = (common_broker_value(side, "delete.topic.enable") for side in (old.cluster, head))
    return any(value.or_else(True) for value in values)


def _update(old: Topic, new: Topic) -> Iterator[Problem]:
    if _manager(old).is_operator and not (old.unnamed or new.unnamed):
        if old.name != new.name:
            values = {"key": "name", "before": old.name, "after": new.name, "is_possible": False}
            yield Problem("rejected", [new.anchor], old.name, **values)
            return
        is_deleted = not old.is_retained.or_else(False) and _allows_deletion(old, new.cluster)
        if old.declared_as != new.declared_as and is_deleted:
            yield Problem("resource-renamed", [new.anchor], old.name, before=old.declared_as)
            return
    problems = [*_resizing(old, new)]
    yield from [problem for problem in problems if problem.code == "replaced"][:1] or problems


def _resizing(old: Topic, new: Topic) -> Iterator[Problem]:
    manager = _manager(new)
    resize = "rejects" if _exceeds_brokers(new) else manager.other_replicas
    if _has_refused_replicas(old):
        resize = "applies"
    for key, before, after, if_lower, if_higher in (
        ("partition count", partition_count(old), new.partitions, manager.fewer_partitions, "adds"),
        ("replication factor", replication_factor(old), new.replicas, resize, resize),
    ):
        if min(before.or_else(0), after.or_else(0)) < 1 or before.data == after.data:
            continue
        action = if_lower if after.data < before.data else if_higher
        code = {"adds": "partitions-added", "replaces": "replaced"}.get(action, "rejected")
        if code == "replaced" and (
            _is_protected(old, [new]) or not _allows_deletion(old, new.cluster)
        ):
            code = "deletion-blocked"
        if action != "applies":
            values = {"key": key, "before": before.data, "after": after.data}
            yield Problem(
                code, after.origins, old.name, is_possible=action == "may-reject", **values
            )


class _Change(NamedTuple):
    """The effective values of a setting; `topic` is "" if both come from the brokers."""

    key: str
    before: Value[Any]
    after: Value[Any]
    topic: str = ""

    @property
    def is_edit(self) -> bool:
        """Whether the values are known to differ, other than by a new version's default."""
        is_default = self.before.is_default and self.after.is_default
        return differs(self.before, self.after) and not is_default

    @property
    def direction(self) -> str:
        """Either "lower" or "higher", or "" if the limit stays."""
        if not self.is_edit or _limit(self.before) == _limit(self.after):
            return ""
        return "lower" if _limit(self.after) < _limit(self.before) else "higher"

    def problem(self, code: str, **values: object) -> Problem:
        """Return a problem, which is only possible if one of the values is assumed."""
        values = {
            "key": self.key,
            "target": f"topic {self.topic}" if self.topic else DEFAULT_TOPIC,
            "before": self._display(self.before),
            "after": self._display(self.after),
            "is_possible": _ASSUMED in (self.before.reason, self.after.reason),
        } | values
        return Problem(code, self.after.origins, f"{self.topic} {self.key}".strip(), **values)

    def _display(self, value: Value[Any]) -> object:
        if value.sensitive:
            return value
        if self.key.endswith(".ms") and _limit(value) < math.inf:
            return format_duration(value.data)
        return value.or_else(None)


def _limit(value: Value[Any]) -> float:
    return effective_limit(value.data) if value.is_known else math.inf


@check
def settings(transition: Transition) -> Problems:
    """Yield the effects of changed settings, once for all topics that inherit a setting."""
    problems: dict[tuple[str, str], Problem] = {}
    for problem in (*_setting_problems(transition), *_cluster_limits(transition)):
        problems.setdefault((problem.code, problem.item), problem)
    if ("min-isr-reaches-replicas", _MIN_ISR) in problems:
        problems.pop(("min-isr-raised", _MIN_ISR), None)
    yield from problems.values()
    yield from _stored_min_isr(transition)
    yield from _tiered_storage_switch(transition)


def _tiered_storage_switch(transition: Transition) -> Iterator[Problem]:
    """Yield a problem if the brokers switch off tiered storage while topics use it."""
    key = TIERED_STORAGE_KEY
    changes = (_broker_change(key, (key,), False, pair) for pair in broker_pairs(transition))
    change = next((change for change in changes if change.direction == "lower"), None)
    if change is None or transition.head.managed is not None:
        return
    if names := tuple(new.name for _, new in _surviving_topics(transition) if is_tiered(new)):
        yield change.problem("tiered-storage-in-use", target=transition.title, names=names)


def _stored_min_isr(transition: Transition) -> Iterator[Problem]:
    """Yield an edit that a cluster with eligible leader replicas ignores (KIP-966)."""
    base = transition.base
    head = transition.head
    if base.running or head.managed or platform_of(head).updates_dynamic_settings:
        return
    before = common_broker_value(base, _MIN_ISR)
    after = common_broker_value(head, _MIN_ISR)
    change = _Change(_MIN_ISR, before, after)
    if change.is_edit and versions.at_least(kafka_version(base), "4.1").or_else(False):
        yield change.problem("min-isr-stored")


def _setting_problems(transition: Transition) -> Iterator[Problem]:
    pairs = _compared_brokers(transition)
    for pair in pairs:
        yield from _broker_limits(pair, transition.title)

    base = transition.base
    is_complete = base.running is not None and not base.gaps.unknown_topics_reason
    defaults = _distinct_topic_defaults(pairs)
    for old, new in _surviving_topics(transition):
        if is_complete and old.placement.is_absent:
            continue  # The topic does not exist.
        yield from _topic_problems(transition, defaults, old, new)
    for old, new in altered_topics(transition):
        for problem in _topic_problems(transition, defaults, old, new):
            values = {**problem.values, "is_possible": True}
            yield Problem(problem.code, problem.origins, problem.item, **values)


def _topic_problems(
    transition: Transition, defaults: list[list[_Change]], old: Topic, new: Topic
) -> Iterator[Problem]:
    for inherited in defaults:
        changes = {change.key: _topic_change(change, old, new) for change in inherited}
        yield from _min_isr(transition, changes[_MIN_ISR], old, new)
        if old.kind != "internal":
            yield from _record_problems(changes)


def _compared_brokers(transition: Transition) -> list[_Brokers]:
    """Return the brokers before and after the change; one pair of None if there are none."""
    pairs: list[_Brokers] = list(broker_pairs(transition))
    if not pairs:
        before = brokers(transition.base)
        after = brokers(transition.head) or before
        pairs = list(zip(before, after, strict=False))
    if transition.keeps_revision:
        pairs = [(old, old) for old, _ in pairs]
    return pairs or [(None, None)]


def _broker_limits(pair: _Brokers, target: str) -> Iterator[Problem]:
    for key, effect in setting_effects("broker").items():
        change = _broker_change(key, (key,), effect.default, pair)
        if change.direction == effect.harmful:
            yield change.problem(effect.problem, target=target)


def _distinct_topic_defaults(pairs: list[_Brokers]) -> list[list[_Change]]:
    """Return the changes that topics inherit, once for all brokers that agree on them."""
    # Brokers usually agree, and then the topics need only one pass.
    by_values: dict[object, list[_Change]] = {}
    for pair in pairs:
        inherited = [
            _broker_change(key, kafka_settings.synonyms(key), effect.default, pair)
            for key, effect in setting_effects("topic").items()
        ]
        values = [(change.before.known_part, change.after.known_part) for change in inherited]
        by_values.setdefault(tuple(values), inherited)
    return list(by_values.values())


def _broker_change(key: str, synonyms: tuple[str, ...], default: object, pair: _Brokers) -> _Change:
    def resolve(node: Node | None) -> Value[object]:
        if node is not None:
            for synonym in synonyms:
                value = effective(node, synonym)
                if value.is_known or (value.is_unknown and synonym in node.settings):
                    return kafka_settings.scaled(value, kafka_settings.factor(key, synonym))
        data = tuple(default) if isinstance(default, list) else default
        return known(data, provenance=Provenance.KAFKA, reason=_ASSUMED)

    old, new = pair
    is_overridden = old and new and _dynamic_keys(old, new).intersection(synonyms)
    return _Change(key, resolve(old), resolve(old if is_overridden else new))


def _dynamic_keys(old: Node, new: Node) -> frozenset[str]:
    """Return the stored settings that override the files."""
    return frozenset() if platform_of(new.cluster).updates_dynamic_settings else old.changed


def _topic_change(inherited: _Change, old: Topic, new: Topic) -> _Change:
    key = inherited.key
    if key not in old.settings and key not in new.settings:
        return inherited
    before = _topic_value(old, key, inherited.before)
    after = _topic_value(new, key, inherited.after.at((new.anchor,)))
    return _Change(key, before, after, old.name)


def _topic_value(topic: Topic, key: str, inherited: Value[object]) -> Value[object]:
    has_service_default = topic.provisioned is not None and key in (topic.defaults or {})
    if key in topic.settings or topic.incomplete_reason or has_service_default:
        return topic_setting(topic, key)
    return inherited


def _record_problems(changes: dict[str, _Change]) -> Iterator[Problem]:
    policy = changes["cleanup.policy"]
    before = set(policy.before.or_else(["delete"]))
    after = set(policy.after.or_else(["delete"]))
    added = after - before if policy.is_edit else set()
    limits = (changes[key].after for key in ("retention.ms", "retention.bytes"))
    if "compact" in added:
        yield policy.problem("compaction-enabled", is_possible=False)
    elif "delete" in added and min(map(_limit, limits)) < math.inf:
        yield policy.problem("expiry-enabled", is_possible=False)
    for key, effect in setting_effects("topic").items():
        change = changes[key]
        code = effect.problem
        if not code or change.direction != effect.harmful:
            continue
        if code == "remote-data-deleted":
            deletes = changes["remote.log.delete.on.disable"].after.or_else(True)
            yield change.problem(code if deletes else "remote-storage-required")
        elif code == "retention-shortened" and policy.after.is_unknown:
            yield change.problem(code, is_possible=True)  # The topic may only be compacted.
        elif code != "retention-shortened" or "delete" in before & after:
            yield change.problem(code)


def _min_isr(transition: Transition, change: _Change, old: Topic, new: Topic) -> Iterator[Problem]:
    if old.kind == "default" and change.direction == "higher":
        yield change.problem("min-isr-raised")
    # The other internal topics store their own min ISR when they are created.
    stores_min_isr = old.kind == "internal" and min_isr_key(old) != _MIN_ISR
    before = replication_factor(old)
    after = new.replicas if new.replicas.or_else(0) > 0 else before
    if stores_min_isr or _has_refused_replicas(old):
        return
    if not all(value.is_known for value in (before, after, change.before, change.after)):
        return
    # Since 3.7, Kafka caps the min ISR at the replica count (KAFKA-15583).
    is_capped = versions.at_least(kafka_version(transition.head), "3.7").or_else(True)
    spare = max(after.data - change.after.data, 0 if is_capped else -1)
    if spare <= 0 and spare < before.data - change.before.data:
        if not change.is_edit:
            change = change._replace(after=change.after.at(after.origins), topic=old.name)
        target = old.name if old.kind == "default" else f"topic {old.name}"
        values = {"is_possible": change.after.reason == _ASSUMED, "replicas": after.data}
        yield change.problem("min-isr-reaches-replicas", target=target, **values)


def _cluster_limits(transition: Transition) -> Iterator[Problem]:
    base = transition.base
    head = transition.head
    target = transition.title
    count = broker_count(head).or_else(0)
    for key in ("default.replication.factor", *(keys[0] for keys in INTERNAL.values())):
        change = _Change(key, common_broker_value(base, key), common_broker_value(head, key))
        is_applied = change.is_edit and not transition.keeps_revision
        if is_applied and change.before.data <= count < change.after.data:
            yield change.problem("replicas-above-brokers", target=target, count=count)
    for key in sorted(base.quotas.keys() & head.quotas.keys()):
        change = _Change(key, base.quotas[key], head.quotas[key])
        if change.direction == "lower":
            yield change.problem("limit-lowered", target=target)
