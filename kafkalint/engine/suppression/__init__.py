"""Suppression of findings by comments and by the configuration.

# kafkalint: ignore[rule-id, other-rule] the reason    on the line, or above it
    # kafkalint: ignore-block[rule-id] the reason          the same, with all that is indented below
    # kafkalint: ignore-file[rule-id] the reason           anywhere in the file

A requirement, `guide`, a group of rules or `*` can stand for an id. With `until 2099-01-31` in the
reason, the comment counts up to that day. A comment works at the input that supplies the offending
value, at its use, and on the call of a Terraform module.
"""

from collections.abc import Callable, Container, Iterable, Iterator, Sequence
from fnmatch import fnmatchcase
from typing import NamedTuple

from kafkalint.core.environments import EnvironmentName
from kafkalint.core.errors import did_you_mean
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.values import Origin
from kafkalint.engine.rules.selection import Selectors
from kafkalint.engine.suppression.comments import Comment, parse_comments
from kafkalint.engine.suppression.expiry import invalid_reason, last_day
from kafkalint.syntax.text import split_lines
from kafkalint.workspace.exclusion import PathPatterns


class AuditedCluster(NamedTuple):
    """What an entry can name of a cluster: its declared name, or "", and its environment."""

    name: str
    environment: EnvironmentName


class ConfiguredSuppression(NamedTuple):
    """An entry of `suppress`. Without `files`, `clusters` or `environments`, it is for all.

    Attributes:
        number: Its line.
        reason: The text, followed by "until DATE" if it expires.
        policy: The path of the policy that has it; "" for an entry of the repository.
    """

    number: int
    rules: tuple[str, ...]
    subject: str
    files: PathPatterns | None
    reason: str
    clusters: frozenset[str] = frozenset()
    environments: frozenset[EnvironmentName] = frozenset()
    owner: str = ""
    policy: str = ""

    @property
    def is_scoped(self) -> bool:
        """Whether it names clusters or environments."""
        return bool(self.clusters or self.environments)

    def counts_in(self, cluster: AuditedCluster) -> bool:
        """Return whether its clusters and its environments both include a cluster."""
        if self.clusters and cluster.name not in self.clusters:
            return False
        return not self.environments or cluster.environment in self.environments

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
            and _includes(self.clusters, other.clusters)
            and _includes(self.environments, other.environments)
            and self.subject in ("*", other.subject)
            and last_day(other.reason) <= last_day(self.reason)
        )


def _includes(names: frozenset[str], others: frozenset[str]) -> bool:
    """Return whether a scope includes another. An empty one stands for all names."""
    return not names or (bool(others) and others <= names)


class Match(NamedTuple):
    """A valid suppression that accepts a finding, and the file that has it. It is not redacted."""

    path: str
    suppression: Comment | ConfiguredSuppression


def first_reason(matches: Sequence[Match]) -> str | None:
    """Return the reason with which a finding is reported as suppressed, or None."""
    return matches[0].suppression.reason if matches else None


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
        entries: The suppressions in the policy and in the configuration file.
        configuration: The path of the configuration file.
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
        self.entries = sorted(entries, key=lambda entry: (not entry.policy, not entry.is_scoped))
        self._configuration = configuration
        self._files: dict[str, list[tuple[Comment, Reason]]] = {}

    def matching_entries(
        self, selectors: Selectors, subject: str, origin: Origin, cluster: AuditedCluster
    ) -> tuple[Match, ...]:
        """Return the entries that accept a finding: the policy's, scoped ones, then the others.

        The files of an entry may match the value at `origin`, one of its inputs, one of its uses or
        a call of its Terraform module. Those after the first do not count as used.
        """
        paths = [location.path for location in (*origin.chain, *origin.calls)]
        matches: list[Match] = []
        for index, entry in enumerate(self.entries):
            if not (entry.counts_in(cluster) and entry.accepts(selectors, subject, paths)):
                continue
            path = entry.policy or self._configuration
            objection = NO_REASON if entry.policy else self._mandatory_rule(selectors)
            wrong = objection or invalid_reason(entry.reason)
            if not matches:
                self.usage.entries.add(index)
                if wrong:
                    self._ignore(path, entry.number, wrong)
            if not wrong:
                matches.append(Match(path, entry))
        return tuple(matches)

    def matching_comments(
        self, selectors: Selectors, locations: Iterable[Origin]
    ) -> tuple[Match, ...]:
        """Return the comments that accept a finding at its locations, without recording a use."""
        matches = []
        for origin in locations:
            for comment, wrong in self._covering_comments(selectors, origin):
                if not wrong:
                    matches.append(Match(origin.path, comment))
        return tuple(dict.fromkeys(matches))

    def use_comments(self, selectors: Selectors, locations: Iterable[Origin]) -> None:
        """Record the first valid comment at each location as used, or why none is valid."""
        for origin in locations:
            ignored = []
            for comment, wrong in self._covering_comments(selectors, origin):
                self.usage.comments.add((origin.path, comment))
                if not wrong:
                    break
                ignored.append((comment.number, wrong))
            else:
                for number, wrong in ignored:
                    self._ignore(origin.path, number, wrong)

    def _covering_comments(
        self, selectors: Selectors, origin: Origin
    ) -> Iterator[tuple[Comment, Reason]]:
        """Yield the comments about a finding at a location, each with why it does not count."""
        for comment, wrong in self._comments(origin.path):
            if not comment.first <= origin.line <= comment.last:
                continue
            if "*" in comment.names or not comment.names.isdisjoint(selectors.for_overriding):
                yield comment, wrong or self._mandatory_rule(selectors)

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
            if index in self.usage.entries or entry.policy:  # A policy is for many repositories.
                continue
            if all(rule.partition("/")[0] in decided() for rule in entry.rules):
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
