"""Marks the findings that a baseline accepts, and reports its stale entries."""

from collections import Counter, defaultdict
from collections.abc import Callable, Container, Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import product

from kafkalint.core import shell_words
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason, joined, phrase
from kafkalint.engine.baseline.entries import Content, exposures_of, per_cluster
from kafkalint.engine.baseline.fragments import Fragments, Mark, marks_in_parts, marks_of
from kafkalint.engine.baseline.matching import Key, Matcher
from kafkalint.engine.baseline.proof import Proof
from kafkalint.engine.baseline.scope import Scope
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.model import Cluster

_NO_FILES = Scope()


class Baseline(Content):
    """A set of accepted findings, and the file that stores it.

    Attributes:
        source: The label in reports: "accepted in baseline.json".
        mandatory: The rules and groups whose findings cannot be accepted.
        stored: What the file held when it was read; None if there was none.
    """

    source: Reason = NO_REASON
    path: str = ""
    mandatory: Container[str] = ()
    notices: tuple[Notice, ...] = ()
    stored: bytes | None = None

    def apply(self, report: Report, scope: Scope = _NO_FILES) -> Report:
        """Return the report with accepted findings marked as old, and a notice for stale ones."""
        matcher = Matcher(self, report, scope.declared_names)
        accepted = {finding.identity for finding in self._accepted(matcher)}
        others = [item for item in per_cluster(report.active) if item.identity not in accepted]
        accepted.update(item.identity for item in self._accepted_in_wholes(others, report, scope))

        def is_accepted(finding: Finding) -> bool:
            return finding.identity in accepted

        parts = (part for finding in report.findings for part in finding.split(is_accepted))
        notices = [*report.notices, *self.notices, *self._stale_notices(matcher, scope)]
        report = replace(report, findings=tuple(parts), notices=notices)
        return mark_known(report, is_accepted, self.source, is_in_baseline=True)

    def is_mandatory(self, finding: Finding) -> bool:
        """Return whether no baseline may accept a finding: it is an effect or mandatory."""
        return finding.effect is not None or finding.matches(self.mandatory)

    def _accepted(self, matcher: Matcher) -> Iterator[Finding]:
        remaining = _Remaining(matcher)
        for finding in per_cluster(matcher.report.active):
            if not self.is_mandatory(finding) and remaining.take(finding):
                yield finding

    def _accepted_in_wholes(
        self, findings: Iterable[Finding], report: Report, scope: Scope
    ) -> Iterator[Finding]:
        """Yield the findings of partly audited clusters that are accepted in the whole cluster."""
        fragments = Fragments(self, report, scope)
        partial = [item for item in findings if fragments.wholes_of(item.source_cluster)]
        if not partial or fragments.wider is None:
            return
        matcher = Matcher(self, fragments.wider, scope.declared_names)
        accepted = {finding.identity for finding in self._accepted(matcher)}
        known: set[tuple[Cluster, Mark]] = set()
        new: set[tuple[Cluster, Mark]] = set()
        for finding in per_cluster(fragments.wider.active):
            marks = known if finding.identity in accepted else new
            marks.update((finding.cluster, mark) for mark in marks_in_parts(finding))
        known -= new

        # The severity of the whole cluster's finding counts, because a part lacks context.
        for finding in partial:
            keys = set(product(fragments.wholes_of(finding.source_cluster), marks_of(finding)))
            if keys and keys <= known and not self.is_mandatory(finding):
                yield finding

    def _stale_notices(self, matcher: Matcher, scope: Scope) -> Iterator[Notice]:
        """Yield a notice with the number of accepted findings of which no subject fails."""
        fixed = Proof(matcher, scope).fixed_entries()
        results: defaultdict[tuple[str, ...], list[bool]] = defaultdict(list)
        for entry in self.findings:
            is_stale = entry in fixed and len(entry.inputs) <= 1  # Other runs may need it.
            results[entry.place, entry.rule, entry.problem, entry.finding].append(is_stale)
        count = sum(map(all, results.values()))
        if not count or not self.path:
            return
        if scope.paths:
            message = phrase("suppression.stale-baseline", count=count)
        else:
            path = shell_words.quote(self.path)
            message = phrase("suppression.stale-live-baseline", count=count, path=path)
        yield Notice("suppression", self.path, 0, message)


class _Remaining:
    """The findings of a baseline that have not been found again."""

    def __init__(self, matcher: Matcher) -> None:
        self._matcher = matcher
        self._severities: dict[Key, list[Severity]] = {}
        self._accepted: dict[Key, list[Severity]] = {}
        self._opens: defaultdict[Key, set[str]] = defaultdict(set)
        for entry in matcher.baseline.findings:
            key = matcher.key_of(entry)
            self._accepted.setdefault(key, []).append(Severity[entry.severity.upper()])
            self._opens[key].update(entry.opens)

    def take(self, finding: Finding) -> bool:
        """Consume the entries that accept all subjects of a finding; return whether they exist."""
        return any(self._take(keys, finding) for keys in self._matcher.keys_by_location(finding))

    def _take(self, keys: Sequence[Key], finding: Finding) -> bool:
        exposures = set(exposures_of(finding))
        for key in keys:
            if key not in self._severities:
                self._provide(key, has_code=bool(finding.code))
        for key, needed in Counter(keys).items():
            available = sum(severity >= finding.severity for severity in self._severities[key])
            if available < needed or not exposures <= self._opens[key]:
                return False
        for key in keys:
            self._severities[key].remove(max(self._severities[key]))
        return bool(keys)

    def _provide(self, key: Key, has_code: bool) -> None:
        """Give a key its own copy of the entries that apply to it.

        Each heir of an entry gets one, and so does each problem if the entry has no problem code.
        """
        stored = key.stored
        if has_code and stored not in self._accepted:
            stored = stored._replace(problem="")
        self._severities[key] = list(self._accepted.get(stored, ()))
        self._opens[key] = self._opens[stored]


def mark_known(
    report: Report,
    is_known: Callable[[Finding], bool],
    source: Reason,
    is_in_baseline: bool = False,
) -> Report:
    """Return the report with known findings marked as old, labelled with `source`.

    `is_in_baseline` records that they are known from a baseline file rather than a revision.
    """
    findings = []
    for finding in report.findings:
        if finding.is_active and is_known(finding):
            is_listed = is_in_baseline or finding.is_in_baseline
            finding = finding._replace(new=False, is_in_baseline=is_listed)
        findings.append(finding)
    return replace(
        report,
        findings=tuple(findings),
        known_from=joined(" or ", filter(None, (report.known_from, source))),
    )
