"""The unified diff of an edited file, without secrets.

The diff must suit `git apply` without options. Its rules are in apply.c of Git 2.55, and those for
context lines in `apply_one_fragment`.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass
from difflib import SequenceMatcher
from io import BytesIO
from typing import NamedTuple

from kafkalint.core.prefixes import common_prefix
from kafkalint.core.values import HIDDEN, MASK
from kafkalint.core.visible import visible
from kafkalint.engine.edits import Edit, cut_at_comments
from kafkalint.engine.report import Report
from kafkalint.fixes.editing.anchored_matcher import AnchoredMatcher
from kafkalint.fixes.editing.source_text import SourceText
from kafkalint.fixes.editing.variable_files import mask_unchanged_values
from kafkalint.knowledge.secrets import possible_credentials
from kafkalint.knowledge.targets import fragment_lines
from kafkalint.syntax.comments import possible_comment_start
from kafkalint.syntax.text import split_lines

_MANY_LINES = 1_000
_CONTEXT_LINES = 1
"""The least that `git apply` needs. More would reach into other services and their secrets."""
_MASKED = b"!"
"""Starts a masked line. It is invalid in a unified diff, so no tool writes the mask to a file."""
type _Opcode = tuple[str, int, int, int, int]
"""As in difflib: the kind, the start and end of the old lines, and those of the new lines."""


@dataclass(frozen=True)
class Patch:
    """The diff of one file. It does not apply if one of its lines had to be masked."""

    content: bytes
    applies: bool


def unified_diff(
    path: str, old: bytes | None, new: bytes, report: Report, sensitive_variables: Collection[str]
) -> Patch:
    """Return the diff of a file, in its encoding and line endings.

    Args:
        path: The path of the file.
        old: Its content before the edits, or None for a new file.
        new: Its content after the edits.
        report: The report of the files before the edits.
        sensitive_variables: The names of the Terraform variables that are declared as secrets.
    """
    before, after = _sides(path, old, new, report, sensitive_variables)
    # `patch` ends a name at the first space unless a tab follows it.
    name = visible(path) + ("\t" if " " in path else "")
    former = "/dev/null" if old is None else f"a/{name}"
    lines = [f"--- {former}\n+++ b/{name}\n".encode(), *_hunks(before, after)]
    return Patch(b"".join(lines), not any(line.startswith(_MASKED) for line in lines))


def changed_settings(
    path: str, old: bytes | None, new: bytes, report: Report, sensitive_variables: Collection[str]
) -> Iterator[str]:
    """Yield the hunks of a diff for a report: without context, and without the file's comments.

    The arguments are those of `unified_diff`.
    """
    before, after = _sides(path, old, new, report, sensitive_variables)
    for kind, start, end, new_start, new_end in _matcher(before, after).get_opcodes():
        if kind == "equal":
            continue
        removed = before.without_old_comments(start, end)
        added = after.without_old_comments(new_start, new_end)
        edit = Edit(path, start + 1, end, removed, added).with_only_changes()
        yield f"@@ -{_range(start, end)} +{_range(new_start, new_end)} @@"
        yield from (f"-{line}" for line in edit.old)
        yield from (f"+{line}" for line in edit.new)


def _sides(
    path: str, old: bytes | None, new: bytes, report: Report, sensitive_variables: Collection[str]
) -> tuple[_File, _File]:
    old_text = SourceText(path, old or b"")
    new_text = SourceText(path, new)
    old_masked, new_masked = mask_unchanged_values(
        old_text, new_text, report.clusters, sensitive_variables
    )
    contents = _Contents(old_text.content, new_text.content)
    before = _File(old_text, old or b"", old_masked, report, contents)
    return before, _File(new_text, new, new_masked, report, contents)


class _Contents(NamedTuple):
    """The text of a file before and after the edits, to tell the user's words from our own."""

    old: str
    new: str


class _File:
    """One side of a diff. It is compared as text, but printed as bytes, which Git must match."""

    def __init__(
        self, text: SourceText, data: bytes, masked: str, report: Report, contents: _Contents
    ) -> None:
        self._contents = contents
        self.lines = [*filter(None, map(text.raw_line, range(len(text.starts))))]
        self._masked_lines = split_lines(masked)
        self._path = text.path
        self._report = report
        self._raw = BytesIO(data).readlines()
        # Git finds no lines in UTF-16, or between carriage returns.
        self._is_text = b"\0" not in data and len(self._raw) == len(self.lines)

    def marked(self, sign: bytes, start: int, end: int) -> Iterator[bytes]:
        """Yield a range of lines with their diff sign, masked unless they can be shown exactly."""
        for number in range(start, end):
            line = self.lines[number].rstrip("\r\n")
            shown = self._redacted(number)
            if shown != line or not self._is_text:
                yield _MASKED + sign.strip() + shown.encode() + b"\n"
            elif self._raw[number].endswith(b"\n"):
                yield sign + self._raw[number]
            else:
                yield sign + self._raw[number] + b"\n\\ No newline at end of file\n"

    def without_old_comments(self, start: int, end: int) -> tuple[str, ...]:
        """Return a range of redacted lines, with only the comments that the edits write."""
        lines: list[str] = []
        for number in range(start, end):
            line = self.lines[number].rstrip("\r\n")
            comment = line[possible_comment_start(line) :]
            shown = self._redacted(number)
            lines += cut_at_comments([shown]) if comment in self._contents.old else [shown]
        return tuple(lines)

    def _redacted(self, number: int) -> str:
        line = self.lines[number].rstrip("\r\n")
        if line in fragment_lines("brokers"):  # kafkalint's own text, in the certificate script
            return line
        without_secrets = self._report.hide_line(self._path, line)
        masked_line = self._without_possible_credentials(line, self._masked_lines[number])
        if masked_line == line:
            return without_secrets
        without_values = self._report.hide_line(self._path, masked_line)
        if without_secrets in (line, without_values):
            return without_values
        # A masked value can be the name that identifies a later one as a secret.
        shown = "".join(common_prefix([without_secrets, without_values]))
        return shown.removesuffix(HIDDEN) + HIDDEN

    def _without_possible_credentials(self, line: str, masked_line: str) -> str:
        for word in possible_credentials.find(line):
            # What the edits add is kafkalint's own text, and what they replace is a setting.
            is_unchanged = all(word[0] in content for content in self._contents)
            is_in_comment = word.start() >= possible_comment_start(line)
            if is_unchanged or (is_in_comment and word[0] in self._contents.old):
                start, end = word.span()
                masked_line = masked_line[:start] + MASK * (end - start) + masked_line[end:]
        return masked_line


def _matcher(old: _File, new: _File) -> SequenceMatcher[str]:
    if len(old.lines) > _MANY_LINES:
        return AnchoredMatcher(old.lines, new.lines)
    # `autojunk` takes frequent lines such as "}" for changed ones.
    return SequenceMatcher(None, old.lines, new.lines, autojunk=False)


def _hunks(old: _File, new: _File) -> Iterator[bytes]:
    groups = _matcher(old, new).get_grouped_opcodes(_CONTEXT_LINES)
    for hunk in _without_masked_context(groups, old):
        first = hunk[0]
        last = hunk[-1]
        yield f"@@ -{_range(first[1], last[2])} +{_range(first[3], last[4])} @@\n".encode()
        for kind, start, end, new_start, new_end in hunk:
            if kind == "equal":
                yield from old.marked(b" ", start, end)
            else:
                yield from old.marked(b"-", start, end)
                yield from new.marked(b"+", new_start, new_end)


def _without_masked_context(
    hunks: Iterable[Sequence[_Opcode]], old: _File
) -> Iterator[Sequence[_Opcode]]:
    """Start a new hunk after each masked line that is directly above a change.

    This drops the masked line, so that the diff still applies. Git needs no context above a change,
    except that a hunk which starts at line 1 must match at the start of the file. The line below a
    change must stay: without it, `git apply` edits the end of the file.
    """
    for hunk in hunks:
        kept: list[_Opcode] = []
        for opcode in hunk:
            kind, start, end, new_start, new_end = opcode
            is_above_change = kind == "equal" and opcode != hunk[-1]
            # A single line between two changes is also the line below the first one.
            is_optional = is_above_change and (not kept or end - start > 1)
            # A hunk "-1,0" must match at both the start and the end, as only an empty file does.
            is_optional &= len(old.lines) > 1
            if is_optional and next(old.marked(b" ", end - 1, end)).startswith(_MASKED):
                if kept:
                    yield [*kept, (kind, start, end - 1, new_start, new_end - 1)]
                kept = []
            else:
                kept.append(opcode)
        yield kept


def _range(start: int, end: int) -> str:
    """Format a hunk range: "3", "3,2", or "0,0" for an empty file.

    Lines count from 1, but an empty range has the number of the line before it.
    """
    length = end - start
    return f"{start + 1}" if length == 1 else f"{start + bool(length)},{length}"
