"""The key changes on nodes, topics and services that a finding's fix requires."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from typing import Literal, NamedTuple

from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, absent
from kafkalint.engine.expression.tree import Environment
from kafkalint.engine.findings import Finding
from kafkalint.engine.rules.fix_template import Entry
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.model import Cluster, Entity, Listener, Node, RelatedService, Topic, platform_of
from kafkalint.model.facts import topics
from kafkalint.model.facts.durability import CONTROLLER_KEYS
from kafkalint.model.facts.monitoring import proposed_expression
from kafkalint.model.facts.nodes import brokers, controllers, is_broker
from kafkalint.model.facts.settings import effective, is_set
from kafkalint.syntax.scalar import whole_number

Process = Node | RelatedService
"""An entity with settings and an optional container."""

REPLICAS = "replication.factor"
"""The key by which rules refer to a topic's replica count."""


LISTS = ("volumes", "ports")
"""Attributes of a service that are lists: `new` may be several elements, a line each."""

_RETENTION_KEY = regex(
    r"(?:log\.)?(?:local\.)?(?:retention|segment|roll)\.(?:bytes|ms|minutes|hours)"
)

ChangeTarget = Literal[
    "set",  # a setting of a process
    "topic",  # a setting of a topic
    "service",  # an attribute of a container
    "argument",  # of the cluster's or node's resource
    "alert",  # on the signal `key`, with the expression `new`
]
"""What a change applies to."""


class Change(NamedTuple):
    """A change to one key of one entity.

    `new` is None to remove the key; `old` selects a list element. `anchor`
    identifies the entity after its files are reloaded.
    """

    target: ChangeTarget
    anchor: Origin
    name: str
    key: str
    new: str | None
    old: str = ""
    cluster: str = ""  # the id of its cluster: a service may be part of several

    @property
    def is_retention(self) -> bool:
        """Whether it changes the retention of records, or the size or age of segments."""
        return _RETENTION_KEY.fullmatch(self.key) is not None

    @property
    def assignment(self) -> str:
        """The change in a few words: "min.insync.replicas=2"."""
        if self.new is None:
            return f"{self.key} removed"
        if self.target == "alert":
            return f"an alert on {self.key}: {self.new}"
        if self.key == "variables":
            return f"{self.old} renamed to {self.new}"
        separator = {"service": ": ", "argument": " = "}.get(self.target, "=")
        return f"{self.key}{separator}{', '.join(self.new.splitlines())}"


def changes(finding: Finding) -> tuple[Change, ...]:
    """Return the distinct changes that fix a finding.

    A fix with several stages is manual and has no changes.
    """
    if finding.fix_template.is_staged(finding.subjects):
        return ()
    return resolve_entries(finding, finding.fix_template.changes)


def resolve_entries(
    finding: Finding, entries_for: Callable[[Environment], Iterable[Entry]]
) -> tuple[Change, ...]:
    """Return the distinct changes that the entries for a finding's subjects require."""
    rule = finding.rule
    subjects = (scope[rule.variable] for scope in finding.subjects)
    # The brokers' defaults only change if they have the problem themselves.
    on_topics = finding.source_cluster.running is None and all(
        isinstance(subject, Topic) and subject.kind == "declared" for subject in subjects
    )
    inherited: set[Entry] = set()
    result = [
        change
        for environment in finding.subjects
        for entry in entries_for(environment)
        for change in _entry_changes(
            entry, environment[rule.variable], finding.source_cluster, on_topics, inherited
        )
    ]
    # Adding partitions moves keys and cannot be undone, so not even a custom rule may do it.
    allowed = (change for change in result if change.key != "partitions")
    unique = dict.fromkeys(change._replace(cluster=finding.source_cluster.id) for change in allowed)
    return tuple(_merge_list_additions(unique))


def _merge_list_additions(separate: Iterable[Change]) -> Iterator[Change]:
    """Merge additions to the same list into one change with one element per line."""
    lists: dict[Change, list[str]] = {}
    for change in separate:
        if change.target == "service" and change.key in LISTS and not change.old:
            lists.setdefault(change._replace(new=None), []).append(change.new or "")
        else:
            yield change
    for change, elements in lists.items():
        yield change._replace(new="\n".join(elements))


def _entry_changes(
    entry: Entry, subject: Entity, cluster: Cluster, on_topics: bool, inherited: set[Entry]
) -> Iterator[Change]:
    process = _process(subject, cluster)
    target = entry.target
    if isinstance(subject, Listener) and f"{subject.prefix}{entry.key}" in subject.node.settings:
        entry = entry._replace(key=f"{subject.prefix}{entry.key}")
    if target == "alert":
        yield from _alert_change(entry.key, cluster)
        return
    if target in ("argument", "service"):
        owners: Iterable[Entity] = [process] if process is not None else cluster.nodes
        if target == "argument" and (not isinstance(process, Node) or cluster.managed is not None):
            owners = [cluster]  # a pool of Strimzi has arguments of its own
        for owner in owners:
            if target == "argument" or getattr(owner, "container", None) is not None:
                yield Change(target, owner.anchor, owner.name, entry.key, entry.new, entry.old)
        return
    if isinstance(subject, Topic):
        present = _explicit_topic_value(subject, entry.key)
        if present is not None or target == "override" or on_topics:
            can_add = entry.new is not None and not entry.key.startswith("log.")
            can_add = can_add and (target == "override" or not _has_min_isr(subject, entry))
            if can_add if present is None else present.or_else("") != entry.new:
                yield Change("topic", subject.anchor, subject.name, entry.key, entry.new)
            return
        if (entry := _inherited(subject, entry)) in inherited:
            return  # An earlier topic needs the same change on every broker.
        inherited.add(entry)
    members = [process] if process is not None else _nodes_using(cluster, entry.key)
    for member in members:
        yield from _setting_change(member, entry, cluster)


def _has_min_isr(topic: Topic, entry: Entry) -> bool:
    """Return whether the entry asks for the min ISR that a topic already has or inherits."""
    return entry.key == "min.insync.replicas" and str(topics.min_isr(topic).data) == entry.new


def _alert_change(signal: str, cluster: Cluster) -> Iterator[Change]:
    expression = proposed_expression(cluster, signal)
    if expression and any(alert.system == "prometheus" for alert in cluster.monitoring.alerts):
        yield Change("alert", cluster.anchor, cluster.name, signal, expression)


def _process(subject: Entity, cluster: Cluster) -> Process | None:
    """Return the process that a subject belongs to, or None for a cluster or topic."""
    node = getattr(subject, "node", None) or getattr(subject, "related_service", None)
    owner = node or getattr(subject, "owner", subject)
    if isinstance(owner, str):
        members = (*cluster.nodes, *cluster.related_services)
        owner = next((member for member in members if member.name == owner), None)
    return owner if isinstance(owner, (Node, RelatedService)) else None


def _explicit_topic_value(topic: Topic, key: str) -> Value[str] | None:
    """Return the topic's explicit value for a key, or None if it is inherited."""
    if topic.kind != "declared" and not topic.placement.is_known:
        return None
    if key in topic.settings:
        return topic.settings[key]
    number = topic.replicas if key == REPLICAS else None
    return number.map(str) if number is not None and number.or_else(-1) != -1 else None


def _inherited(topic: Topic, entry: Entry) -> Entry:
    """Convert a topic entry to the broker setting that the topic inherits, in its unit."""
    if entry.key == REPLICAS:
        return entry._replace(key=topics.replication_key(topic))
    if entry.key == "min.insync.replicas":
        return entry._replace(key=topics.min_isr_key(topic))
    synonyms = kafka_settings.synonyms(entry.key)
    written = (key for key in synonyms if topics.is_set_on_any_broker(topic.cluster, key))
    key = next(written, next(iter(synonyms), entry.key))
    factor = kafka_settings.factor(entry.key, key)
    if factor == 1 or entry.new is None:
        return entry._replace(key=key)
    number = whole_number(entry.new)
    if number is not None and number % factor == 0:
        return entry._replace(key=key, new=str(number // factor))
    return entry._replace(key=synonyms[0])  # It overrides keys with larger units.


def _nodes_using(cluster: Cluster, key: str) -> tuple[Node, ...]:
    """Return the brokers, plus the dedicated controllers if controllers use `key`."""
    if key not in CONTROLLER_KEYS:
        return brokers(cluster)
    dedicated = [node for node in controllers(cluster) if is_broker(node).or_else(True) is False]
    return (*brokers(cluster), *dedicated)


def _setting_change(process: Process, entry: Entry, cluster: Cluster) -> Iterator[Change]:
    """Yield the setting change, unless the value is already set or the platform forbids it."""
    key = entry.key
    new = entry.new
    if isinstance(process, RelatedService):
        is_needed = process.settings.get(key, absent()).or_else(None) != new
    elif new is None:
        is_needed = is_set(process, key)
    else:
        allowed = platform_of(cluster).keys
        wanted = kafka_settings.parse(key, Value(new))
        present = effective(process, key)
        is_own = is_set(process, key) or present.is_default  # not set by a legacy alias
        is_same = present.is_known and wanted.is_known and present.data == wanted.data
        is_needed = (not allowed or key in allowed) and not (is_own and is_same)
    if is_needed:
        yield Change("set", process.anchor, process.name, key, new)
