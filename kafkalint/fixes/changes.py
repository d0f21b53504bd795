"""What a finding asks to change: keys of nodes, topics and services, each with its new value."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from kafkalint.core.values import Origin, Value, absent
from kafkalint.engine.findings import Finding
from kafkalint.engine.fix_template import Entry
from kafkalint.knowledge import platforms
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.model import Cluster, Entity, Listener, Node, RelatedService, Topic
from kafkalint.model.facts.durability.replication import CONTROLLER_KEYS
from kafkalint.model.facts.monitoring.alert_coverage import proposed_expression
from kafkalint.model.facts.nodes.roles import brokers, controllers, is_broker
from kafkalint.model.facts.settings.effective_settings import effective, is_set
from kafkalint.model.facts.topics import topic_list
from kafkalint.syntax.numbers import whole_number

Process = Node | RelatedService
"""What has settings, and maybe a container."""

REPLICAS = "replication.factor"
PARTITIONS = "partitions"
"""What a declared topic has beside its settings, by the name that rules give it."""


LISTS = ("volumes", "ports")
"""Attributes of a service that are lists: `new` may be several elements, a line each."""


class Change(NamedTuple):
    """One key of one thing. `new` is None where the key goes; `old` is an element of a list.

    `target`: "set" (a setting of a process), "topic", "service" (of the process' container) or
    "argument" (of the resource that describes the cluster or node) or "alert" (on the signal
    `key`, with the expression `new`). `anchor` is its own, by
    which it is found again when its files are read anew.
    """

    target: str
    anchor: Origin
    name: str
    key: str
    new: str | None
    old: str = ""
    cluster: str = ""  # the id of its cluster: a service may be part of several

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
    """Every change that the rule's fix makes for the subjects of a finding, each once.

    None where it takes several stages: those are for people.
    """
    rule = finding.rule
    if finding.fix_template.is_staged(finding.subjects):
        return ()
    result = [
        change
        for environment in finding.subjects
        for entry in finding.fix_template.changes(environment)
        for change in _of(entry, environment[rule.variable], finding.cluster)
    ]
    each = dict.fromkeys(change._replace(cluster=finding.cluster.id) for change in result)
    return tuple(_joined(each))


def _joined(separate: Iterable[Change]) -> Iterator[Change]:
    """The changes, with all new elements of one list in one of them, a line each."""
    lists: dict[Change, list[str]] = {}
    for change in separate:
        if change.target == "service" and change.key in LISTS and not change.old:
            lists.setdefault(change._replace(new=None), []).append(change.new or "")
        else:
            yield change
    for change, elements in lists.items():
        yield change._replace(new="\n".join(elements))


def _of(entry: Entry, subject: Entity, cluster: Cluster) -> Iterator[Change]:
    process, target = _process(subject, cluster), entry.target
    if isinstance(subject, Listener) and f"{subject.prefix}{entry.key}" in subject.node.settings:
        entry = entry._replace(key=f"{subject.prefix}{entry.key}")
    if target == "alert":
        expression = proposed_expression(cluster, entry.key)
        if expression and any(alert.system == "prometheus" for alert in cluster.alerts):
            yield Change(target, cluster.anchor, cluster.name, entry.key, expression)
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
        present = _own_value(subject, entry.key)
        if present is not None or target == "override":
            if present is None or present.or_else("") != entry.new:
                yield Change("topic", subject.anchor, subject.name, entry.key, entry.new)
            return
        entry = _inherited(subject, entry)
    members = [process] if process is not None else _concerned(cluster, entry.key)
    for member in members:
        yield from _set(member, entry, cluster)


def _process(subject: Entity, cluster: Cluster) -> Process | None:
    """The process that a subject is or is a part of; None for a cluster and its topics."""
    node = getattr(subject, "node", None) or getattr(subject, "related_service", None)
    owner = node or getattr(subject, "owner", subject)
    if isinstance(owner, str):
        members = (*cluster.nodes, *cluster.related_services)
        owner = next((member for member in members if member.name == owner), None)
    return owner if isinstance(owner, (Node, RelatedService)) else None


def _own_value(topic: Topic, key: str) -> Value[str] | None:
    """What the topic itself says of a key; None where brokers or controllers decide."""
    if topic.kind != "declared":
        return None
    if key in topic.settings:
        return topic.settings[key]
    number = {REPLICAS: topic.replicas, PARTITIONS: topic.partitions}.get(key)
    return number.map(str) if number is not None and number.or_else(-1) != -1 else None


def _inherited(topic: Topic, entry: Entry) -> Entry:
    """The broker's setting that a topic takes the key from, in the unit that it is written in."""
    if entry.key == REPLICAS:
        return entry._replace(key=topic_list.replication_key(topic))
    if entry.key == PARTITIONS:
        return entry._replace(key="num.partitions")
    if entry.key == "min.insync.replicas":
        return entry._replace(key=topic_list.min_isr_key(topic))
    synonyms = kafka_settings.synonyms(entry.key)
    members = brokers(topic.cluster)
    written = (key for key in synonyms if any(is_set(node, key) for node in members))
    key = next(written, next(iter(synonyms), entry.key))
    factor = kafka_settings.factor(entry.key, key)
    if factor == 1 or entry.new is None:
        return entry._replace(key=key)
    number = whole_number(entry.new)
    if number is not None and number % factor == 0:
        return entry._replace(key=key, new=str(number // factor))
    return entry._replace(key=synonyms[0])  # which wins over the one with the greater unit


def _concerned(cluster: Cluster, key: str) -> tuple[Node, ...]:
    """The nodes that read `key`: brokers, and controllers of their own for what these decide."""
    if key not in CONTROLLER_KEYS:
        return brokers(cluster)
    alone = [node for node in controllers(cluster) if is_broker(node).or_else(True) is False]
    return (*brokers(cluster), *alone)


def _set(process: Process, entry: Entry, cluster: Cluster) -> Iterator[Change]:
    """The change of one process, unless it has that value or its platform refuses the key."""
    key, new = entry.key, entry.new
    if isinstance(process, RelatedService):
        is_due = process.settings.get(key, absent()).or_else(None) != new
    elif new is None:
        is_due = is_set(process, key)
    else:
        taken = platforms.described(cluster.managed.service).keys if cluster.managed else ()
        wanted, present = kafka_settings.parse(key, Value(new)), effective(process, key)
        is_own = is_set(process, key) or present.is_default  # not that of an older name
        is_same = present.is_known and wanted.is_known and present.data == wanted.data
        is_due = (not taken or key in taken) and not (is_own and is_same)
    if is_due:
        yield Change("set", process.anchor, process.name, key, new)
