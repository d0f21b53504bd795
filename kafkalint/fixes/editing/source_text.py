"""Editable text that keeps its encoding and line endings."""

import codecs
import json
from bisect import bisect_right
from collections.abc import Callable, Iterable, Sequence
from functools import cached_property
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.core.values import Span
from kafkalint.engine.edits import Edit
from kafkalint.syntax.text import Lines, Text, encoding_of, printable, split_lines

_KEY = regex(r"""["']?([\w.\-/]+)["']?\s*(?::(?=\s|\Z)|=(?!=))""")
_GENERATED = regex(
    r"""\A\s*+\{[^\n]*+\s*+\Z"""  # JSON on one line
    r"""|\A\s*+\{\s*+"(?:format_version|planned_values|values)\""""  # `terraform show`
    r"""|\A\s*+\{[\s\S]*?"(?:terraform_version"|urn:pulumi:|aws:cdk:path")"""  # states and CDK
    r"""|\bmac"?[:=] ?"?ENC\["""  # values that SOPS has signed
)
_ANCHOR = regex(r"&([\w-]{1,200})[ \t]{1,80}[\"']?\Z")


class Replacement(NamedTuple):
    """A replacement of the characters from `start` up to `end` of a file with `text`."""

    path: str
    start: int
    end: int
    text: str


type CandidateEdit = tuple[Replacement, ...]
"""The replacements that together apply one change."""


class SourceText:
    """A file's content without its byte order mark, decoded losslessly."""

    def __init__(self, path: str, data: bytes) -> None:
        self.path = path
        self._encoding = encoding_of(data)
        self._is_big_endian = data.startswith((codecs.BOM_UTF16_BE, codecs.BOM_UTF32_BE))
        self._escaped = data.decode(self._encoding, "surrogateescape")
        self.content = printable(self._escaped)
        self.starts = Lines(Text(path, self.content)).starts

    @property
    def is_generated(self) -> bool:
        """Whether a program wrote it, so that an edit would be lost or break it.

        Its lines can also be long enough to hold other resources and their secrets.
        """
        return _GENERATED.search(self.content) is not None

    def _is_aliased(self, start: int) -> bool:
        """Return whether the value at an offset has a YAML anchor that an alias refers to."""
        anchor = _ANCHOR.search(self.content, max(0, start - 300), start)
        return anchor is not None and f"*{anchor[1]}" in self.content

    def offsets(self, span: Span) -> tuple[int, int]:
        """Return the start and end character offsets of a span."""
        return (
            self.starts[span.line - 1] + span.column - 1,
            self.starts[span.end_line - 1] + span.end_column - 1,
        )

    def line_of(self, offset: int) -> int:
        """Return the zero-based line number of a character offset."""
        return bisect_right(self.starts, offset) - 1

    def line(self, number: int) -> str:
        """Return a line (zero-based) without its line break, or "" past the end."""
        return self.raw_line(number).rstrip("\r\n")

    def raw_line(self, number: int) -> str:
        """Return a line (zero-based) with its line break."""
        return self.content[self.start_of(number) : self.start_of(number + 1)]

    def lines(self) -> list[str]:
        """Return all lines without line breaks, including the text after the last break."""
        return [self.line(number) for number in range(len(self.starts))]

    def start_of(self, number: int) -> int:
        """Return the character offset at which a line (zero-based) starts."""
        return self.starts[number] if number < len(self.starts) else len(self.content)

    def line_break(self) -> str:
        """Return the line ending that the file uses."""
        first = self.raw_line(0)
        return first[len(first.rstrip("\r\n")) :] or "\n"

    def inserted(self, number: int, lines: Sequence[str]) -> Replacement:
        """Return a replacement that inserts lines before line `number` (zero-based)."""
        at = self.start_of(number)
        line_break = self.line_break()
        text = "".join(line + line_break for line in lines)
        is_open = at == len(self.content) and self.content[-1:] not in ("\n", "\r", "")
        text = line_break + text.removesuffix(line_break) if is_open else text
        return Replacement(self.path, at, at, text)

    def paragraph(self, number: int, lines: Sequence[str]) -> Replacement:
        """Return a replacement like `inserted`, ensuring a blank line above the new lines."""
        blank = [""] if number and self.line(number - 1).strip() else []
        return self.inserted(number, [*blank, *lines])

    def replaced(self, replacements: Iterable[Replacement]) -> bytes | None:
        """Return the file's bytes with the replacements applied.

        Return None if they overlap, change an aliased YAML value, cannot be encoded, produce
        invalid JSON or duplicate a key.
        """
        pieces = []
        position = 0
        for _, start, end, text in sorted(dict.fromkeys(replacements), key=lambda part: part[1:3]):
            if start < position or self._is_aliased(start):
                return None
            pieces += [self._escaped[position:start], text.translate(self._legacy_bytes)]
            position = end
        content = "".join([*pieces, self._escaped[position:]])
        if repeated_keys(content) > self._repeated_keys:
            return None
        try:
            if self.path.endswith(".json"):
                json.loads(content)  # strict readers have to take it as well
            if self._is_big_endian:
                return f"\ufeff{content}".encode(f"{self._encoding}-be")
            return content.encode(self._encoding, "surrogateescape")
        except ValueError, RecursionError:
            return None

    @cached_property
    def _legacy_bytes(self) -> dict[int, str]:
        """The bytes that characters of `content` stand for, which an edit may copy."""
        escaped = set(self._escaped).difference(self.content)
        return {ord(printable(character)): character for character in escaped}

    @cached_property
    def _repeated_keys(self) -> int:
        return repeated_keys(self.content)


def apply_replacements(
    replacements: Iterable[Replacement], source: Callable[[str], SourceText | None]
) -> dict[str, bytes] | None:
    """Apply replacements and return the contents by path, or None on a conflict."""
    contents = {}
    for path, group in group_by_path(replacements).items():
        text = source(path)
        content = text.replaced(group) if text is not None else None
        if content is None:
            return None
        contents[path] = content
    return contents


def flatten_edits(candidates: Iterable[CandidateEdit]) -> list[Replacement]:
    """Flatten edits into distinct replacements.

    The first replacement of every edit comes first, so that a new mount at the end of a file
    precedes the declaration of its volume.
    """
    candidates = list(candidates)
    first = [part for edit in candidates for part in edit[:1]]
    return list(dict.fromkeys([*first, *(part for edit in candidates for part in edit)]))


def group_by_path(replacements: Iterable[Replacement]) -> dict[str, list[Replacement]]:
    """Return the replacements of each file."""
    by_path: dict[str, list[Replacement]] = {}
    for replacement in replacements:
        by_path.setdefault(replacement.path, []).append(replacement)
    return by_path


def indent_of(line: str) -> str:
    """Return the leading whitespace of a line."""
    return line[: len(line) - len(line.lstrip())]


def repeated_keys(content: str) -> int:
    """Count duplicate keys within blocks of YAML, HCL or a properties file.

    Compose and Terraform reject duplicates; other parsers keep only one value.
    """
    blocks: list[tuple[int, set[str]]] = []  # with how far each is indented
    repeated = 0
    for line in content.splitlines():
        text = line.lstrip(" \t-")
        indent = len(line) - len(text)
        if not text or text[0] == "#":
            blocks = [] if line.startswith("---") else blocks
            continue
        is_item = "-" in line[:indent]
        while blocks and blocks[-1][0] + is_item > indent:
            blocks.pop()
        match = _KEY.match(text)
        if match is not None:
            if not blocks or blocks[-1][0] < indent:
                blocks.append((indent, set()))
            keys = blocks[-1][1]
            repeated += match[1] in keys
            keys.add(match[1])
    return repeated


def edits(source: SourceText, replacements: Iterable[Replacement]) -> tuple[Edit, ...]:
    """Convert non-overlapping character replacements to whole-line edits."""
    regions: list[list[Replacement]] = []
    reach = -1
    for replacement in sorted(dict.fromkeys(replacements), key=lambda part: part[1:3]):
        if regions and source.line_of(replacement.start) <= reach:
            regions[-1].append(replacement)
        else:
            regions.append([replacement])
        reach = max(reach, source.line_of(replacement.end))
    return tuple(_edit(source, region) for region in regions)


def _edit(source: SourceText, region: Sequence[Replacement]) -> Edit:
    """Merge replacements on adjacent lines into one edit, trimming unchanged lines."""
    first = source.line_of(region[0].start)
    last = source.line_of(max(part.end for part in region)) + 1
    pieces = []
    position = source.start_of(first)
    for _, start, end, text in region:
        pieces += [source.content[position:start], text]
        position = end
    pieces.append(source.content[position : source.start_of(last)])
    old = [source.line(number) for number in range(first, last)]
    new = split_lines("".join(pieces))
    if not new[-1] and source.raw_line(last - 1) != source.line(last - 1):
        new.pop()
    while old and new and old[0] == new[0]:
        old = old[1:]
        new = new[1:]
        first = first + 1
    while old and new and old[-1] == new[-1]:
        old = old[:-1]
        new = new[:-1]
    return Edit(source.path, first + 1, first + len(old), tuple(old), tuple(new))
