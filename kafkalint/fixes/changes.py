"""The key changes on nodes, topics and services that a finding's fix requires."""

from collections.abc import Callable, Iterable, Iterator
from typing import Literal, NamedTuple

from kafkalint.checks.monitoring.controllers import working_expression
from kafkalint.core.phrases import Reason, joined, phrase, verbatim
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, absent
from kafkalint.engine.expression.tree import Environment
from kafkalint.engine.findings import Finding
from kafkalint.engine.rules.fix_template import RequestedChange
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.model import Cluster, Entity, Listener, Node, RelatedService, Topic, platform_of
from kafkalint.model.facts import topics
from kafkalint.model.facts.durability import CONTROLLER_KEYS
from kafkalint.model.facts.nodes import brokers, controllers, is_broker, process_of
from kafkalint.model.facts.settings import effective, is_set
from kafkalint.syntax.scalar import whole_number

Process = Node | RelatedService
"""An entity with settings and an optional container."""

REPLICAS = "replication.factor"
"""The key by which rules refer to a topic's replica count."""
_BROKER_DEFAULT = -1
"""The replica count with which a topic asks for the brokers' default."""

LISTS = ("volumes", "ports")
"""Attributes of a service that are lists: `new` may be several elements, a line each."""

_RETENTION_KEY = regex(
    r"(?:log\.)?(?:local\.)?(?:retention|segment|roll)\.(?:bytes|ms|minutes|hours)"
)

type ChangeTarget = Literal[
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
    instance: str = ""  # see `instance_of`

    @property
    def is_retention(self) -> bool:
        """Whether it changes the retention of records, or the size or age of segments."""
        return _RETENTION_KEY.fullmatch(self.key) is not None

    @property
    def assignment(self) -> Reason:
        """The change in a few words: "min.insync.replicas=2"."""
        if self.new is None:
            return phrase("manual.removed", key=self.key)
        if self.target == "alert":
            return phrase("manual.alert", signal=self.key, expression=self.new)
        if self.key == "variables":
            return phrase("manual.renamed", old=str(self.old), new=self.new)
        separator = {"service": ": ", "argument": " = "}.get(self.target, "=")
        return verbatim(f"{self.key}{separator}{', '.join(self.new.splitlines())}")


def instance_of(entity: Entity) -> str:
    """Return the address of a topic in a stack, since those of a `for_each` share their anchor."""
    return entity.declared_as if isinstance(entity, Topic) and entity.provisioned else ""


def manual_step(assignment: Reason, owners: Iterable[str]) -> Reason:
    """Return an assignment with the names of the nodes or topics that need it."""
    names = (phrase("subject.generated", subject=owner) for owner in owners)
    return phrase("manual.on", change=assignment, owners=joined(", ", names))


def changes(finding: Finding) -> tuple[Change, ...]:
    """Return the distinct changes that fix a finding.

    A fix with several stages is manual and has no changes.
    """
    if finding.fix_template.is_staged(finding.subjects):
        return ()
    return resolve_entries(finding, finding.fix_template.changes)


def resolve_entries(
    finding: Finding, entries_for: Callable[[Environment], Iterable[RequestedChange]]
) -> tuple[Change, ...]:
    """Return the distinct changes that the entries for a finding's subjects require."""
    cluster = finding.source_cluster
    resolver = _EntryResolver(cluster, keeps_broker_defaults=_is_about_declared_topics(finding))
    resolved: list[Change] = []
    for environment in finding.subjects:
        for entry in entries_for(environment):
            resolved += resolver.resolve(entry, environment[finding.rule.variable])

    # Adding partitions moves keys and cannot be undone, so not even a custom rule may do it.
    allowed = (change for change in resolved if change.key != "partitions")
    unique = dict.fromkeys(change._replace(cluster=cluster.id) for change in allowed)
    return tuple(_merge_list_additions(unique))


def _is_about_declared_topics(finding: Finding) -> bool:
    if finding.source_cluster.running is not None:
        return False
    subjects = (scope[finding.rule.variable] for scope in finding.subjects)
    return all(isinstance(subject, Topic) and subject.kind == "declared" for subject in subjects)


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


class _EntryResolver:
    """Finds the entities that the entries of one finding apply to.

    Args:
        keeps_broker_defaults: Whether topics override a setting that they inherit. The brokers'
            defaults only change if they have the problem themselves.
    """

    def __init__(self, cluster: Cluster, *, keeps_broker_defaults: bool) -> None:
        self._cluster = cluster
        self._keeps_broker_defaults = keeps_broker_defaults
        self._changed_defaults: set[RequestedChange] = set()

    def resolve(self, entry: RequestedChange, subject: Entity) -> Iterable[Change]:
        """Return the changes that an entry requires for one subject."""
        if isinstance(subject, Listener):
            listener_key = f"{subject.prefix}{entry.key}"
            if listener_key in subject.node.settings:
                entry = entry._replace(key=listener_key)

        if entry.target == "alert":
            return _alert_change(entry.key, self._cluster)
        if entry.target == "argument":
            return [self._argument_change(entry, subject)]
        if entry.target == "service":
            return self._service_changes(entry, subject)
        if isinstance(subject, Topic):
            return self._topic_changes(entry, subject)
        return self._setting_changes(entry, subject)

    def _argument_change(self, entry: RequestedChange, subject: Entity) -> Change:
        process = process_of(subject, self._cluster)
        owner: Entity = self._cluster
        if isinstance(process, Node) and self._cluster.managed is None:
            owner = process  # A Strimzi pool has its own arguments.
        return Change("argument", owner.anchor, owner.name, entry.key, entry.new, entry.old)

    def _service_changes(self, entry: RequestedChange, subject: Entity) -> Iterator[Change]:
        process = process_of(subject, self._cluster)
        owners: Iterable[Process] = self._cluster.nodes if process is None else [process]
        for owner in owners:
            if owner.container is not None:
                yield Change("service", owner.anchor, owner.name, entry.key, entry.new, entry.old)

    def _topic_changes(self, entry: RequestedChange, topic: Topic) -> Iterator[Change]:
        """Yield the change of a topic's setting, or of the broker default that it inherits."""
        if topic.kind == "connector":
            return  # Its settings have other keys, and the brokers' defaults do not replace them.
        explicit = _explicit_topic_value(topic, entry.key)
        if explicit is not None:
            is_needed = explicit.or_else("") != entry.new
        elif entry.target == "override" or self._keeps_broker_defaults:
            is_needed = _needs_override(topic, entry)
        else:
            yield from self._default_changes(entry, topic)
            return
        if is_needed:
            instance = instance_of(topic)
            yield Change("topic", topic.anchor, topic.name, entry.key, entry.new, instance=instance)

    def _default_changes(self, entry: RequestedChange, topic: Topic) -> Iterator[Change]:
        broker_entry = _inherited(topic, entry)
        if broker_entry in self._changed_defaults:
            return  # An earlier topic needs the same change on every broker.
        self._changed_defaults.add(broker_entry)
        yield from self._setting_changes(broker_entry, topic)

    def _setting_changes(self, entry: RequestedChange, subject: Entity) -> Iterator[Change]:
        process = process_of(subject, self._cluster)
        members = _nodes_using(self._cluster, entry.key) if process is None else [process]
        for member in members:
            yield from _setting_change(member, entry, self._cluster)


def _needs_override(topic: Topic, entry: RequestedChange) -> bool:
    """Return whether an entry adds a setting to a topic that inherits it."""
    if entry.new is None or entry.key.startswith("log."):
        return False
    return entry.target == "override" or not _has_min_isr(topic, entry)


def _has_min_isr(topic: Topic, entry: RequestedChange) -> bool:
    """Return whether the entry asks for the min ISR that a topic already has or inherits."""
    return entry.key == "min.insync.replicas" and str(topics.min_isr(topic).known_part) == entry.new


def _alert_change(signal: str, cluster: Cluster) -> Iterator[Change]:
    expression = working_expression(cluster, signal)
    if expression and any(alert.system == "prometheus" for alert in cluster.monitoring.alerts):
        yield Change("alert", cluster.anchor, cluster.name, signal, expression)


def _explicit_topic_value(topic: Topic, key: str) -> Value[str] | None:
    """Return the topic's explicit value for a key, or None if it is inherited."""
    if topic.kind != "declared" and not topic.placement.is_known:
        return None
    if key in topic.settings:
        return topic.settings[key]
    if key == REPLICAS and topic.replicas.or_else(_BROKER_DEFAULT) != _BROKER_DEFAULT:
        return topic.replicas.map(str)
    return None


def _inherited(topic: Topic, entry: RequestedChange) -> RequestedChange:
    """Convert a topic entry to the broker setting that the topic inherits, in its unit."""
    if entry.key == REPLICAS:
        return entry._replace(key=topics.replication_key(topic))
    if entry.key == "min.insync.replicas":
        return entry._replace(key=topics.min_isr_key(topic))
    synonyms = kafka_settings.synonyms(entry.key)
    explicit_keys = (key for key in synonyms if topics.is_set_on_any_broker(topic.cluster, key))
    key = next(explicit_keys, next(iter(synonyms), entry.key))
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
    dedicated = [node for node in controllers(cluster) if is_broker(node).is_false]
    return (*brokers(cluster), *dedicated)


def _setting_change(process: Process, entry: RequestedChange, cluster: Cluster) -> Iterator[Change]:
    """Yield the setting change, unless the value is already set or the platform forbids it."""
    key = entry.key
    new = entry.new
    if isinstance(process, RelatedService):
        is_needed = process.settings.get(key, absent()).or_else(None) != new
    elif new is None:
        is_needed = is_set(process, key)
    else:
        allowed_keys = platform_of(cluster).keys
        wanted = kafka_settings.parse(key, Value(new))
        present = effective(process, key)
        has_current_key = is_set(process, key) or present.is_default  # not a legacy alias
        is_same = present.is_known and wanted.is_known and present.data == wanted.data
        is_needed = (not allowed_keys or key in allowed_keys) and not (has_current_key and is_same)
    if is_needed:
        yield Change("set", process.anchor, process.name, key, new)
