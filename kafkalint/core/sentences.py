"""Formatting of names and reasons within messages."""

from collections.abc import Iterable

from kafkalint.core.phrases import Argument, Reason, joined, phrase
from kafkalint.core.regex import regex
from kafkalint.core.visible import escape_line_start

ALL_BROKERS = "the brokers"
"""The name of a node that stands for all brokers of a cluster."""
_WORD = regex(r"(pool |user |[A-Z]\w+ |(?!kafka$|zookeeper$))([A-Z]?[a-z]+)")
"""Matches names that look like ordinary words: "plain", "pool controller"."""
_LEADING_WORDS = ("the ", "broker ", "brokers ", "controller ", "controllers ", "pool ", "pools ")
"""The ordinary words with which the name of a node can start. Other names keep their case."""
_ON_FILE = regex(r"( start)? on (?=[\w./-]*\.(?:properties|cfg|conf|j2)\b)")
_ASSIGNMENT = regex(r"\S+=\S+")


def quoted_name(name: str, is_label: bool = False) -> str:
    """Put a name in quotes if it could be read as an ordinary word.

    A label before a colon needs none, unless it follows its kind.
    """
    word = _WORD.fullmatch(name)
    return f'{word[1]}"{word[2]}"' if word and (word[1] or not is_label) else name


def without_backticks(code: str) -> str:
    """Return code from a user's file so that it cannot end the span in which it is shown."""
    return code.replace("`", "'")


def code_span(code: str) -> str:
    """Return a key, value or path between backticks, which reports show as code."""
    return f"`{without_backticks(code)}`"


def normalize_message(sentence: str) -> str:
    """Capitalize a message, use "in" before file names, and keep it from starting a command."""
    sentence = escape_line_start(sentence)
    if sentence.startswith(_LEADING_WORDS):
        sentence = sentence[0].upper() + sentence[1:]
    return _ON_FILE.sub(lambda match: " start with " if match[1] else " in ", sentence)


def defaults_to(source: Argument, setting: Argument) -> Reason:
    """Return the reason for a default value: "Kafka 4.1 defaults to num.partitions=1"."""
    return phrase("default.of-source", source=source, setting=setting)


def kafka_release(version: str) -> Reason:
    """Return a version of Kafka as the source of a default."""
    return phrase("default.kafka-release", version=version)


def default_label(reason: Reason) -> Reason:
    """Return "Kafka's default" for the reason of a default, and any other reason unchanged."""
    if reason.key == "default.of-input":
        return phrase("default.label-of-chart")
    if reason.key == "default.of-image" and _default_assignment(reason):
        return phrase("default.label-of-image")
    if reason.key != "default.of-source":
        return reason
    source = "Kafka" if reason.find("default.kafka-release") else reason.value("source")
    return phrase("default.label", source=source)


def input_defaults_to(source: Argument, name: str, value: str) -> Reason:
    """Return the reason for the default of a chart value, which `overriding_input` can read."""
    return phrase("default.of-input", source=source, name=name, value=value)


def overriding_input(reason: Reason) -> str:
    """Return the dotted path of the chart value that overrides a default, or ""."""
    if reason.key == "default.of-input":
        return str(reason.value("name"))
    return ""


def joined_reasons(reasons: Iterable[Reason]) -> Reason:
    """Join distinct reasons, merging defaults of one source: "Kafka defaults to a=1 and b=2"."""
    groups: dict[tuple[Reason, ...], Reason] = {}
    for reason in dict.fromkeys(reasons):
        *leading, last = reason.parts
        assignment = _default_assignment(last)
        if not assignment:
            groups[(reason,)] = reason
            continue
        source = (*leading, last.with_values(setting=""))
        if source in groups:
            groups[source] = phrase("list.complete", names=groups[source], last=assignment)
        else:
            groups[source] = reason
    return joined("; ", groups.values())


def _default_assignment(reason: Reason) -> str:
    """Return the `key=value` that a default supplies, or "" for any other reason."""
    if reason.key not in ("default.of-source", "default.of-image"):
        return ""
    setting = reason.value("setting")
    if isinstance(setting, str) and _ASSIGNMENT.fullmatch(setting):
        return setting
    return ""
