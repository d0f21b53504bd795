"""Recognition of error messages, with their meanings and causes from `errors.yaml`."""

from __future__ import annotations

import json
from bisect import bisect_right
from collections.abc import Iterable
from functools import cache
from typing import NamedTuple

from kafkalint.core.package_data import read_data
from kafkalint.core.regex import regex
from kafkalint.engine.findings import Finding
from kafkalint.engine.rules import rule_file
from kafkalint.syntax.checked_yaml import Mapping

_LONGEST = 2_000  # characters of a line that are looked at
_GAP = 200  # characters that `*` in a phrase may stand for
_LEVEL = regex(r"\b(?:(TRACE|DEBUG|INFO)|WARN|ERROR|FATAL)\b")
_SETTING = regex(r"\s+[a-z][\w.]+ = ")  # Kafka logs its whole configuration
_LINE_BREAK = regex(r"\\r\\n|\\n|\r?\n")  # JSON has stack traces in one line
_CONTAINER = regex(
    r"(?<![\w-])(?=\w*[a-f])(?=\w*\d)[0-9a-f]{12}(?![\w-])"
)  # its ID, Docker's host name
_PORT = regex(r"(?:(?<!\.java)(?<!\.scala): ?|\bport )(\d{3,5})\b(?![.-]\d)")
_NUMBERS = regex(r"\d+")
_COMPARED = regex(r"[^\s_\\\"'`]+")


class Text:
    """A text for comparisons: case, spaces, line breaks, quotes and underscores do not matter.

    NOT_COORDINATOR is also NotCoordinatorException, and "Not coordinator" of other clients.
    """

    def __init__(self, text: str) -> None:
        text = _CONTAINER.sub("container-id", text)
        pieces = list(_COMPARED.finditer(text))
        self._text = text
        self._compared = "".join(piece[0] for piece in pieces).lower()
        self._places = [piece.start() for piece in pieces]
        self._starts = [0]
        for piece in pieces:
            self._starts.append(self._starts[-1] + len(piece[0]))

    def contains(self, phrase: str) -> bool:
        """Return whether a phrase starts a word of the text."""
        return self.find(phrase) >= 0

    def find(self, phrase: str) -> int:
        """Return the offset at which a phrase starts a word, or -1."""
        first, *others = _parts(phrase)
        start = self._compared.find(first)
        while start >= 0:
            end = start + len(first)
            for part in others:
                offset = self._compared.find(part, end, end + _GAP + len(part))
                end = offset + len(part) if offset >= 0 else -1
                if end < 0:
                    break
            offset = self._place(start)
            if end >= 0 and self._begins_word(offset):
                return offset
            start = self._compared.find(first, start + 1)
        return -1

    def _place(self, start: int) -> int:
        piece = bisect_right(self._starts, start) - 1
        return self._places[piece] + start - self._starts[piece]

    def _begins_word(self, offset: int) -> bool:
        """Return whether a word starts at an offset, also within CamelCase."""
        around = f" {self._text} "
        before = around[offset]
        letter = around[offset + 1]
        after = around[offset + 2]
        return not (before.isalnum() and letter.isalnum()) or (
            letter.isupper() and (before.islower() or after.islower())
        )


@cache
def _parts(phrase: str) -> tuple[str, ...]:
    """Split a phrase at its `*` wildcards and normalize the parts."""
    return tuple("".join(_COMPARED.findall(part)).lower() for part in phrase.split("*"))


class PossibleCause(NamedTuple):
    """A cause of an error, with the selectors that detect it and advice for a manual check."""

    text: str
    rules: tuple[str, ...]
    advice: str
    signs: tuple[str, ...]  # phrases of texts in which it is the likeliest cause
    is_special: bool  # it applies only to texts with one of the signs
    is_advertised: bool  # present if a broker advertises the address in the error
    needs_same_port: bool  # the items of its findings are ports

    def is_shown_by(self, finding: Finding, line: str) -> bool:
        """Return whether a finding is an instance of this cause that fits the error in `line`."""
        ports = _PORT.findall(line) if self.needs_same_port else []
        return finding.matches(self.rules) and (not ports or finding.item in ports)


class KnownError(NamedTuple):
    """An error message and its causes, the most frequent first."""

    title: str
    meaning: str
    phrases: tuple[str, ...]
    causes: tuple[PossibleCause, ...]

    def place_in(self, text: Text) -> int:
        """Return the offset of the first of its phrases in a text, or -1."""
        return min(
            (offset for phrase in self.phrases if (offset := text.find(phrase)) >= 0), default=-1
        )


@cache
def load() -> tuple[KnownError, ...]:
    """Load all known errors, specific ones before general ones."""
    entries = rule_file.parse_packaged(read_data("schemas", "data", "errors.yaml").decode())
    texts_by_code = json.loads(read_data("schemas", "data", "kafka", "error_codes.json"))
    errors = []
    for title, entry in entries.items():
        phrases = [*rule_file.texts(entry, "kafka"), *rule_file.texts(entry, "others")]
        for code in rule_file.texts(entry, "codes"):
            phrases += texts_by_code[code]
        causes = tuple(map(_possible_cause, rule_file.entries(entry, "causes")))
        errors.append(KnownError(title, rule_file.text(entry, "meaning"), tuple(phrases), causes))
    return tuple(errors)


def _possible_cause(entry: Mapping) -> PossibleCause:
    return PossibleCause(
        rule_file.text(entry, "cause"),
        rule_file.texts(entry, "rules"),
        rule_file.text(entry, "do"),
        signs=(*rule_file.texts(entry, "signs"), *rule_file.texts(entry, "only")),
        is_special="only" in entry,
        is_advertised="advertised" in entry,
        needs_same_port="same-port" in entry,
    )


def find(text: str) -> dict[KnownError, str]:
    """Return the known errors in a log with the line of each, specific ones first.

    INFO and DEBUG lines count only if no other line matches.
    """
    first: dict[str, str] = {}
    for line in _LINE_BREAK.split(text):
        first.setdefault(_NUMBERS.sub("", line), line[:_LONGEST])
    lines = list(first.values())
    return _find([line for line in lines if not _is_informational(line)]) or _find(lines)


def _find(lines: Iterable[str]) -> dict[KnownError, str]:
    joined = "\n".join(lines)
    text = Text(joined)
    matches: dict[KnownError, str] = {}
    for error in load():
        if (offset := error.place_in(text)) >= 0:
            line = joined[joined.rfind("\n", 0, offset) + 1 :].partition("\n")[0]
            if line not in matches.values():  # the special error explains it, not the general one
                matches[error._replace(causes=_causes(error, text))] = line
    return matches


def _causes(error: KnownError, text: Text) -> tuple[PossibleCause, ...]:
    """Return the causes that fit a text, the likeliest first."""
    signalled = [cause for cause in error.causes if any(map(text.contains, cause.signs))]
    others = [cause for cause in error.causes if cause not in signalled and not cause.is_special]
    return (*signalled, *others)


def _is_informational(line: str) -> bool:
    level = _LEVEL.search(line)
    return bool(level[1] if level else _SETTING.match(line))
