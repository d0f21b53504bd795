"""An edit of whole lines, and the parts of it that a report may show.

A report is shared, and a line can hold anything beside the setting that an edit changes: a comment,
other settings, or the rest of a command. So a report shows only the changed words with their keys.
"""

from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher
from itertools import accumulate
from typing import NamedTuple

from kafkalint.core.prefixes import common_prefix
from kafkalint.core.regex import regex
from kafkalint.core.values import Span
from kafkalint.syntax.comments import possible_comment_start

OMITTED = "…"

_TOKEN = regex(
    r"""(?x) [:=]
    | (?: \$\{[^{}\s]*+\} | :// | /(?![/*]) | [^\s,;{}\[\]"'\\\#/]
        | ,(?![\s"']|[\w.-]*+(?:=|:\s)) )++
    | \\[nt] | [ \t]++ | [\s\S]"""
)
"""A word, or what stands between words. A list with commas is one word, unless it has settings."""
_KEY = r"""["']?[\w.$/-]{1,200}+["']?[ \t]*+[:=]"""
_LEADING_KEY = regex(rf"[ \t-]*+(?:export |ENV )?{_KEY}|[ \t]*+[a-z]++(?:\.\w++)++(?= )")
_KEY_BEFORE_VALUE = regex(
    rf"""(?<![\w.$/-])(?:(?:name: [\w.-]{{1,200}}, )?{_KEY}|--?[\w.-]{{1,200}}+)[ \t"'\[]*+\Z"""
)
_LONGEST_KEY = 500
_OMITTED_RUN = regex(rf"{OMITTED}(?:\W*{OMITTED})+")
_WORD_CHARACTER = regex(r"\w")


class Edit(NamedTuple):
    """A replacement of lines `line` to `end_line`; an insertion if `end_line` is `line - 1`."""

    path: str
    line: int
    end_line: int
    old: tuple[str, ...]
    new: tuple[str, ...]

    def shown(self) -> Edit:
        """Return the edit as a report shows it: without comments, and with "…" for other text."""
        old = cut_at_comments(self.old)
        new = cut_at_comments(self.new)
        return self._replace(old=old, new=new).with_only_changes()

    def with_only_changes(self) -> Edit:
        """Return the edit with "…" for each run of unchanged words, apart from their keys."""
        if not self.old or not self.new:
            return self
        changes = list(_changes("\n".join(self.old), "\n".join(self.new)))
        return self._replace(
            old=_only_changed(self.old, [change.old for change in changes]),
            new=_only_changed(self.new, [change.new for change in changes]),
        )

    def replacements(self) -> list[tuple[Span, str]]:
        """Return the spans of the changed values in the file, each with its new text.

        The edit must have old lines.
        """
        old = "\n".join(self.old)
        new = "\n".join(self.new)
        result = []
        for change in _changes(old, new):
            removed = old[change.old.start : change.old.stop]
            added = new[change.new.start : change.new.stop]
            key = "".join(common_prefix([removed, added])).rfind("=") + 1
            start = self._position(old, change.old.start + key)
            result.append((Span(*start, *self._position(old, change.old.stop)), added[key:]))
        return result

    def _position(self, text: str, offset: int) -> tuple[int, int]:
        return self.line + text.count("\n", 0, offset), offset - text.rfind("\n", 0, offset)


def cut_at_comments(lines: Sequence[str]) -> tuple[str, ...]:
    """Return the lines up to where a comment may begin, without those that are only one."""
    cut = []
    for line in lines:
        start = possible_comment_start(line)
        if start == len(line):
            cut.append(line)
        elif code := line[:start].rstrip():
            cut.append(code)
    return tuple(cut)


class _Change(NamedTuple):
    """The offsets of tokens in the old text, and of those that replace them in the new one."""

    old: range
    new: range


def _changes(old: str, new: str) -> Iterator[_Change]:
    before = _TOKEN.findall(old)
    after = _TOKEN.findall(new)
    old_offsets = [0, *accumulate(map(len, before))]
    new_offsets = [0, *accumulate(map(len, after))]
    # difflib is quadratic, and most of a long line is before and after the change.
    head = len(common_prefix([before, after]))
    tail = len(common_prefix([before[head:][::-1], after[head:][::-1]]))
    matcher = SequenceMatcher(
        None, before[head : len(before) - tail], after[head : len(after) - tail]
    )
    for kind, start, end, new_start, new_end in matcher.get_opcodes():
        if kind != "equal":
            yield _Change(
                range(old_offsets[head + start], old_offsets[head + end]),
                range(new_offsets[head + new_start], new_offsets[head + new_end]),
            )


def _only_changed(lines: Sequence[str], changes: Sequence[range]) -> tuple[str, ...]:
    text = "\n".join(lines)
    shown: set[int] = set()
    for change in changes:
        shown.update(change)
        key = _KEY_BEFORE_VALUE.search(text, max(0, change.start - _LONGEST_KEY), change.start)
        if key is not None:
            shown.update(range(*key.span()))

    result = []
    start = 0
    for line in lines:
        leading_key = _LEADING_KEY.match(line)
        key_end = leading_key.end() if leading_key else 0
        pieces = [line[:key_end]]
        for token in _TOKEN.finditer(line, key_end):
            is_shown = start + token.end() - 1 in shown or not _WORD_CHARACTER.search(token[0])
            pieces.append(token[0] if is_shown else OMITTED)
        result.append(_OMITTED_RUN.sub(OMITTED, "".join(pieces)))
        start += len(line) + 1
    return tuple(result)
