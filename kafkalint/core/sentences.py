"""How names and reasons stand in sentences."""

from __future__ import annotations

from collections.abc import Iterable

from kafkalint.core.regex import regex
from kafkalint.core.visible import unlike_advice

ALL_BROKERS = "the brokers"
"""The name of a node that stands for all brokers of a cluster."""
_WORD = regex(r"(pool |user |[A-Z]\w+ |(?!kafka$|zookeeper$))([A-Z]?[a-z]+)")
"""What reads as an ordinary word, perhaps after its kind: "plain", "pool controller"."""
_ON_FILE = regex(r"( start)? on (?=[\w./-]*\.(?:properties|cfg|conf|j2)\b)")
_DEFAULT = regex(r"(.+ (?:defaults to|sets) )(\S+=\S+)")


def quoted_name(name: str, is_label: bool = False) -> str:
    """The name as it stands in a sentence: in quotes where it reads as an ordinary word.

    A label before a colon needs none, unless it follows its kind.
    """
    word = _WORD.fullmatch(name)
    return f'{word[1]}"{word[2]}"' if word and (word[1] or not is_label) else name


def smoothed(sentence: str) -> str:
    """The sentence with "in" before a file's name.

    An ellipsis stands before a name that would make it begin like a command or advice.
    """
    sentence = unlike_advice(sentence)
    return _ON_FILE.sub(lambda match: " start with " if match[1] else " in ", sentence)


def joined_reasons(reasons: Iterable[str]) -> str:
    """Each reason once, and defaults of one origin together: "Kafka defaults to a=1 and b=2"."""
    ends: dict[str, list[str]] = {}
    for reason in dict.fromkeys(reasons):
        start, end = match.groups() if (match := _DEFAULT.fullmatch(reason)) else (reason, "")
        ends.setdefault(start, []).append(end)
    return "; ".join(start + " and ".join(each) for start, each in ends.items())
