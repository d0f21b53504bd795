"""Suppression of findings by comments and by the configuration.

# kafkalint: ignore[rule-id, other-rule] the reason    on the line, or above it
    # kafkalint: ignore-block[rule-id] the reason          the same, with all that is indented below
    # kafkalint: ignore-file[rule-id] the reason           anywhere in the file

A requirement, `guide`, a group of rules or `*` can stand for an id. With `until 2027-01-31` in the
reason, the comment counts up to that day. A comment works at the input that supplies the offending
value, at its use, and on the call of a Terraform module.
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Container, Iterable, Iterator, Sequence
from datetime import date
from fnmatch import fnmatchcase
from typing import NamedTuple

from kafkalint.core.errors import did_you_mean
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.engine.rules.selection import Selectors
from kafkalint.syntax.placeholders import is_filled_in
from kafkalint.syntax.text import split_lines
from kafkalint.workspace.exclusion import PathPatterns

_UNTIL = regex(r"\buntil (\d{4}-\d\d-\d\d)\b")

_COMMENT = regex(
    r"(?:#|//|;|--|/\*|<!--)\s*kafkalint:\s*ignore(?P<scope>-file|-block|)\[(?P<names>[^\]\n]*)\]"
    r"[ \t]*(?P<reason>[^\n]*)"
)
_ONLY_COMMENT = regex(r"\s*(?:#|//|;|--|/\*|<!--)")
_RESOURCE = regex(r"(?:^|\*/)\s*(?:resource|module|data)\b(?=[\s/]*[\"\w{/])")
"""Starts a Terraform block, regardless of its indentation."""


class ConfiguredSuppression(NamedTuple):
    """A suppression in line `number` of the configuration; without `files`, for all places."""

    number: int
    rules: tuple[str, ...]
    subject: str
    files: PathPatterns | None
    reason: str

    def accepts(self, selectors: Selectors, subject: str, paths: Iterable[str]) -> bool:
        """Return whether it matches one of `selectors`, a subject ("topic orders") and any file."""
        return (
            any(rule in selectors.for_overriding for rule in self.rules)
            and fnmatchcase(subject, self.subject)
            and (self.files is None or any(map(self.files.match, filter(None, paths))))
        )

    def covers(self, other: ConfiguredSuppression) -> bool:
        """Return whether it plainly accepts all that another entry does, for at least as long."""
        if self.files and not (other.files and self.files.includes(other.files)):
            return False
        return (
            set(other.rules) <= set(self.rules)
            and self.subject in ("*", other.subject)
            and last_day(other.reason) <= last_day(self.reason)
        )


class Usage(NamedTuple):
    """The suppressions that matched a finding, and notices for those that are invalid."""

    comments: set[tuple[str, Comment]]  # with the path
    entries: set[int]  # by index
    notices: set[Notice]


class Suppressions:
    """The suppressions of one audit, and their `usage` so far.

    Args:
        text_of: Returns the content of a checked file.
        mandatory: The selectors that cannot be suppressed.
        entries: The suppressions in the configuration file.
        configuration: The path of that file.
    """

    def __init__(
        self,
        text_of: Callable[[str], str | None] = lambda path: None,
        mandatory: Iterable[str] = (),
        entries: Sequence[ConfiguredSuppression] = (),
        configuration: str = "",
    ) -> None:
        self.usage = Usage(set(), set(), set())
        self._text_of = text_of
        self._mandatory = mandatory
        self.entries = entries
        self._configuration = configuration
        self._files: dict[str, list[tuple[Comment, Reason]]] = {}

    def reason_for(self, selectors: Selectors, subject: str, origin: Origin) -> str | None:
        """Return the reason of the configured suppression that matches, or None.

        The files of an entry may match the value at `origin`, one of its inputs, one of its uses or
        a call of its Terraform module.
        """
        paths = [location.path for location in (*origin.chain, *origin.calls)]
        for index, entry in enumerate(self.entries):
            if entry.accepts(selectors, subject, paths):
                self.usage.entries.add(index)
                wrong = self._mandatory_rule(selectors) or invalid_reason(entry.reason)
                if not wrong:
                    return entry.reason
                self._ignore(self._configuration, entry.number, wrong)
        return None

    def reason(self, selectors: Selectors, locations: Iterable[Origin]) -> str | None:
        """Return the reason of the first comment that suppresses a finding at a location, or None.

        The comments at the other locations count as used too.
        """
        reasons = [self._reason_at(selectors, origin.path, origin.line) for origin in locations]
        return next((reason for reason in reasons if reason is not None), None)

    def _reason_at(self, selectors: Selectors, path: str, line: int) -> str | None:
        names = {*selectors.for_overriding, "*"}
        ignored = []
        for comment, wrong in self._comments(path):
            if not (comment.first <= line <= comment.last) or names.isdisjoint(comment.names):
                continue
            self.usage.comments.add((path, comment))
            wrong = wrong or self._mandatory_rule(selectors)
            if not wrong:
                return comment.reason
            ignored.append((comment.number, wrong))
        for number, wrong in ignored:
            self._ignore(path, number, wrong)
        return None

    def is_mandatory(self, selectors: Selectors) -> bool:
        """Return whether nothing can suppress the findings with these selectors."""
        return any(name in selectors.for_selecting for name in self._mandatory)

    def _mandatory_rule(self, selectors: Selectors) -> Reason:
        if self.is_mandatory(selectors):
            return phrase("suppression.mandatory", rule=selectors.rule)
        return NO_REASON

    def _ignore(self, path: str, line: int, why: Reason) -> None:
        self.usage.notices.add(
            Notice("suppression", path, line, phrase("suppression.ignored", reason=why))
        )

    def unused(
        self, paths: Iterable[str], decided: Callable[[], Container[str]]
    ) -> Iterator[Notice]:
        """Yield a notice for each comment that matched nothing although its rules were decided."""
        for path in paths:
            for comment, _ in self._comments(path):
                if (path, comment) not in self.usage.comments and all(
                    name.partition("/")[0] in decided() for name in comment.names
                ):
                    yield Notice("suppression", path, comment.number, _unused_message(comment))

    def invalid(
        self, paths: Iterable[str], names: Callable[[Iterable[str]], set[str]]
    ) -> Iterator[Notice]:
        """Yield a notice for each comment in `paths` that is misplaced or names no rule.

        `names` is `catalogue.selectors` for all rules. It is called only if there is a comment.
        """
        located = [(path, comment) for path in paths for comment, _ in self._comments(path)]
        valid = (
            names(name for _, comment in located for name in comment.names) if located else set()
        )
        for path, comment in located:
            reasons = [_misplacement(comment, path, self._text_of(path) or "")]
            for name in comment.names - valid - {"*"}:
                advice = did_you_mean(name, valid) or phrase("suppression.list-rules")
                reasons.append(phrase("suppression.unknown-rule", name=name, advice=advice))
            for reason in filter(None, reasons):
                yield Notice(
                    "suppression",
                    path,
                    comment.number,
                    phrase("suppression.ignored", reason=reason),
                )

    def unused_entries(self, decided: Callable[[], Container[str]]) -> Iterator[Notice]:
        """Yield a notice for each entry that matched nothing although its rules were decided."""
        for index, entry in enumerate(self.entries):
            if index not in self.usage.entries and all(
                rule.partition("/")[0] in decided() for rule in entry.rules
            ):
                message = phrase("suppression.unused-entry")
                yield Notice("suppression", self._configuration, entry.number, message)

    def _comments(self, path: str) -> list[tuple[Comment, Reason]]:
        """Return the comments of a file, each with the reason why it is invalid, if it is."""
        if path not in self._files:
            text = self._text_of(path) or ""
            self._files[path] = [
                (comment, _misplacement(comment, path, text) or invalid_reason(comment.reason))
                for comment in parse_comments(text)
            ]
        return self._files[path]


def _unused_message(comment: Comment) -> Reason:
    if comment.scope == "-file":
        return phrase("suppression.unused-comment")
    if comment.scope == "-block":
        return phrase("suppression.unused-in-block")
    return phrase("suppression.unused-in-line", line=comment.first)


def _misplacement(comment: Comment, path: str, text: str) -> Reason:
    """Return why a comment behind a value is none: Java reads it as part of the value."""
    is_properties = path.removesuffix(".j2").endswith((".properties", ".cfg"))
    if is_properties and not split_lines(text)[comment.number - 1].lstrip().startswith("#"):
        return phrase("suppression.within-value")
    return NO_REASON


def invalid_reason(reason: str) -> Reason:
    """Return why a suppression's reason is invalid (missing or expired), or NO_REASON."""
    until = _UNTIL.search(reason)
    if not is_filled_in(_UNTIL.sub("", reason)):
        return phrase("suppression.without-reason")
    if until is None:
        return NO_REASON
    try:
        is_over = date.fromisoformat(until[1]) < date.today()
    except ValueError:
        return phrase("suppression.invalid-date", date=until[1])
    return phrase("suppression.expired", date=until[1]) if is_over else NO_REASON


def last_day(reason: str) -> str:
    """Return the last day on which a suppression's reason counts, as "2027-01-31"."""
    if invalid_reason(reason):
        return date.min.isoformat()
    until = _UNTIL.search(reason)
    return until[1] if until else date.max.isoformat()


class Comment(NamedTuple):
    """A suppression in line `number`, for the lines from `first` to `last`."""

    number: int
    first: int
    last: int
    scope: str  # "", "-block", "-file"
    names: frozenset[str]
    reason: str


def parse_comments(text: str) -> list[Comment]:
    """Parse the suppression comments of a file, the narrowest and nearest first."""
    if "kafkalint:" not in text:
        return []
    lines = split_lines(text)
    return sorted(
        _comments(lines), key=lambda comment: (comment.last - comment.first, -comment.number)
    )


def _comments(lines: Sequence[str]) -> Iterator[Comment]:
    """Yield the comments with the range of lines that each applies to."""
    pending: list[Comment] = []  # They apply to the next line that is not a comment.
    open_blocks: list[tuple[int, Comment]] = []  # by increasing indentation
    previous_number = 0
    for number, line in enumerate(lines, 1):
        if not line.strip():
            continue
        indent = _indent(line)
        while open_blocks and (open_blocks[-1][0] >= indent or _RESOURCE.search(line)):
            _, comment = open_blocks.pop()
            yield comment._replace(last=previous_number)
        previous_number = number

        for comment in _comments_in_line(number, line):
            if comment.scope == "-file":
                yield comment._replace(last=sys.maxsize)
            else:
                pending.append(comment)
        if _ONLY_COMMENT.match(line):
            continue
        for comment in pending:
            comment = comment._replace(first=number, last=number)
            if comment.scope:
                open_blocks.append((indent, comment))
            else:
                yield comment
        pending = []
    for _, comment in open_blocks:
        yield comment._replace(last=previous_number)


def _comments_in_line(number: int, line: str) -> Iterator[Comment]:
    if "kafkalint:" not in line:
        return
    for match in _COMMENT.finditer(line):
        reason = match["reason"].strip().removesuffix("*/").removesuffix("-->").strip()
        names = frozenset(name.strip() for name in match["names"].split(","))
        yield Comment(number, first=0, last=0, scope=match["scope"], names=names, reason=reason)


def _indent(line: str) -> int:
    return len(line) - len(line.lstrip())
