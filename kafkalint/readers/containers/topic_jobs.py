"""Topics that `kafka-topics` creates or `kafka-configs` changes, where the options are literal."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import NamedTuple

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, absent, unknown
from kafkalint.model import Topic
from kafkalint.readers.containers.roles import DescribedContainer
from kafkalint.syntax import shell
from kafkalint.syntax.placeholders import no_value
from kafkalint.syntax.scalar import whole_number
from kafkalint.syntax.text import Lines, Text

_TOOL = regex(r"\bkafka-(?:topics|configs)(?:\.sh)?\b")
_OPTION = regex(r"--([a-z-]+)(?:[\s=]+(?!--)(\"[^\"]*\"|'[^']*'|[^\s\"']+))?")
_NAME = regex(r"[\w.-]+\Z")
_VARIABLE = regex(r"\$\{?(\w+)\}?\Z")
_MAX_LOCATED = 200
"""The number of topics located exactly; the rest are located at the start of the command."""
_CONTINUED = regex(r"\\\s*\n")


class CreatedTopic(NamedTuple):
    """A topic, and the servers ("kafka:9092") that the job is pointed to."""

    topic: Topic
    servers: str


def read(described: DescribedContainer) -> Iterator[CreatedTopic]:
    """Yield the topics that a container's command creates or alters."""
    start = described.start
    text = start.text.or_else("")
    for number, (_, name, options, configs) in enumerate(_commands(_CONTINUED.sub(" ", text))):
        place = (_locate(described, name) if number < _MAX_LOCATED else None) or start.text.origins[
            0
        ]
        servers = options.get("bootstrap-server") or options.get("zookeeper", "")
        yield CreatedTopic(_topic(name, options, configs, place), servers)


def script_topics(script: Text) -> Iterator[Topic]:
    """Yield the topics that a shell script creates or alters, located at their commands."""
    text = _CONTINUED.sub(lambda end: " " * len(end[0]), script.content)
    for start, name, options, configs in _commands(text):
        yield _topic(name, options, configs, Lines(script).origin(start, start + len("kafka")))


def _commands(text: str) -> Iterator[tuple[int, str, dict[str, str], list[str]]]:
    """Yield the offset, topic name, options and topic settings of each topic command."""
    if not _TOOL.search(text):
        return
    words: dict[str, list[str]] = {}  # The values of each loop variable.
    seen: set[int] = set()  # A substitution is also part of the text of its outer command.
    for command in shell.commands(text):
        if command.program == "for" and len(command.words) > 1:
            words[command.words[1]] = list(command.words[3:])
        tool = _TOOL.search(command.text)
        if tool is None or (start := command.start + tool.start()) in seen:
            continue
        seen.add(start)
        options, configs = _options(command.text[tool.end() :])
        name = options.get("topic", "") if "create" in options else ""
        if "alter" in options and options.get("entity-type") == "topics":
            name = options.get("entity-name", "")
            configs = options.get("add-config", "").split(",")
        variable = _VARIABLE.match(name)
        for topic in words.get(variable[1], ()) if variable else (name,):
            if _NAME.match(topic):
                yield start, topic, options, configs


def _options(arguments: str) -> tuple[dict[str, str], list[str]]:
    options: dict[str, str] = {}
    configs: list[str] = []
    for name, raw in _OPTION.findall(arguments):
        text = raw.strip("\"'")
        if name == "config":
            configs.append(text)
        else:
            options[name] = text
    return options, configs


def _topic(name: str, options: dict[str, str], configs: list[str], place: Origin) -> Topic:
    settings = {
        key: Value(text, (place,))
        for key, equals, text in (config.partition("=") for config in configs)
        if equals
    }
    if "alter" in options:
        reason = phrase("topic.created-elsewhere")
        elsewhere: Value[int] = unknown(reason, place)
        return Topic(
            name, place, partitions=elsewhere, replicas=elsewhere, settings=settings, partial=reason
        )
    return Topic(
        name,
        place,
        partitions=_count(options.get("partitions"), place),
        replicas=_count(options.get("replication-factor"), place),
        settings=settings,
    )


def _count(text: str | None, place: Origin) -> Value[int]:
    if text is None:
        return absent(place)
    number = whole_number(text)
    if number is None:
        return unknown(no_value(text), place)
    return Value(number, (place,))


def _locate(described: DescribedContainer, name: str) -> Origin | None:
    """Locate a topic name in the command; return None if it comes from a script."""
    word = re.compile(rf"(?<![\w.-]){re.escape(name)}(?![\w.-])")
    for logical, scalar in described.command_line:
        text = scalar.embedded_text()
        match = word.search(text.content)
        if match:
            before = text.content[: match.start()]
            line = before.count("\n") + 1
            column = match.start() - (before.rfind("\n") + 1) + 1
            origin = text.origin(line, column, line, column + len(name))
            return origin._replace(logical=logical)
    return None
