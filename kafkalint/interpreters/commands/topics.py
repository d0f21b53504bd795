"""The topics that kafka-topics (TopicCommand) and kafka-configs (ConfigCommand) create or alter."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from functools import partial

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, unknown
from kafkalint.interpreters.commands.calls import Call, is_resolved
from kafkalint.interpreters.commands.run import Script
from kafkalint.model import Topic
from kafkalint.syntax.scalar import whole_number

MIN_ISR = "min.insync.replicas"

_NAME = regex(r"[\w.-]+")
_CONFIG_ENTRY = regex(r"(?:\[[^][]*\]|[^,])+")
"""An entry of `--add-config`. Square brackets group a value with commas."""

type Locate = Callable[[str, str], Value[str]]
"""Returns the text of an option or a setting with its locations, given its name and that text."""


def is_name(text: str) -> bool:
    """Return whether a text is the literal name of one topic."""
    return _NAME.fullmatch(text) is not None


def topic_name(call: Call) -> str:
    """Return the topic that a call creates or alters, which may be unresolved, or ""."""
    if call.program not in ("kafka-topics", "kafka-configs"):
        return ""
    if {"--create", "--alter"}.isdisjoint(call.arguments):
        return ""
    if call.value("--entity-type") == "topics":
        return call.value("--entity-name")
    return call.value("--topic")


def servers(call: Call) -> str:
    """Return the addresses to which a tool connects."""
    return call.value("--bootstrap-server", "--zookeeper")


def settings(call: Call) -> dict[str, str]:
    """Return the settings that a call of one of Kafka's programs passes."""
    entries = call.values("--config") + call.values("--override")
    for listed in call.values("--add-config"):
        entries += _CONFIG_ENTRY.findall(listed)
    result = {}
    for entry in entries:
        key, equals, text = entry.partition("=")
        if equals and is_resolved(key):
            result[key.strip()] = text.strip().removeprefix("[").removesuffix("]")
    return result


def replication_factor(call: Call) -> str:
    """Return the replication factor as written or as an assignment implies it, or ""."""
    assignment = call.value("--replica-assignment")
    if assignment and is_resolved(assignment):
        first_partition = assignment.split(",")[0]
        return str(len(first_partition.split(":")))
    return assignment or call.value("--replication-factor")


def topic_of(call: Call, locate: Locate) -> Topic | None:
    """Return the topic that a call creates or configures, if its name is literal."""
    name = topic_name(call)
    if not is_name(name):
        return None
    anchor = locate("--topic", name).origins[0]
    values = {key: _resolved(key, text, locate) for key, text in settings(call).items()}
    topic = Topic(name, anchor, settings=values, is_from_command=True)
    if "--create" in call.arguments:
        partitions = _count("--partitions", call.value("--partitions"), locate)
        replicas = _count("--replication-factor", replication_factor(call), locate)
        return replace(topic, partitions=partitions, replicas=replicas)
    if not values:
        return None
    reason = phrase("topic.created-elsewhere")
    elsewhere: Value[int] = unknown(reason, anchor)
    return replace(
        topic,
        partitions=elsewhere,
        replicas=elsewhere,
        incomplete_reason=reason,
        altered_keys=frozenset(values),
    )


def script_topics(script: Script) -> Iterator[Topic]:
    """Yield the topic of each command of a script."""
    for call in script.calls:
        if topic := topic_of(call, partial(script.located, call)):
            yield topic


def as_loose(topic: Topic) -> Topic:
    """Return the topic of a script that may never run, without the values that decide a status."""
    reason = phrase("command.may-not-run", path=topic.anchor.path)
    return replace(
        topic,
        replicas=unknown(reason, topic.anchor),
        settings={**topic.settings, MIN_ISR: unknown(reason, topic.anchor)},
        as_scripted=topic,
    )


def merged(topics: Iterable[Topic]) -> tuple[Topic, ...]:
    """Return a copy of each topic as it is first created, with the settings that alter it."""
    by_name: dict[str, Topic] = {}
    for topic in sorted(topics, key=lambda topic: bool(topic.incomplete_reason)):
        created = by_name.setdefault(topic.name, replace(topic))
        if topic.incomplete_reason:
            by_name[topic.name] = replace(
                created,
                settings=created.settings | topic.settings,
                altered_keys=created.altered_keys | topic.altered_keys,
            )
    return tuple(by_name.values())


def _resolved(name: str, text: str, locate: Locate) -> Value[str]:
    value = locate(name, text)
    if is_resolved(text):
        return value
    return unknown(phrase("command.unresolved", name=name), *value.origins)


def _count(option: str, text: str, locate: Locate) -> Value[int]:
    value = locate(option, text)
    if not text:
        return absent(*value.origins)
    number = whole_number(text)
    if number is None:
        return unknown(phrase("command.unresolved", name=option), *value.origins)
    return Value(number, value.origins, value.provenance)
