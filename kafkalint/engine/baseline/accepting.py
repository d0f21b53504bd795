"""Marks the findings that a baseline accepts, and reports its stale entries."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Container, Iterator, Sequence
from dataclasses import replace

from kafkalint.core import shell_words
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason, joined, phrase
from kafkalint.engine.baseline.coverage import Coverage, Scope
from kafkalint.engine.baseline.entries import Content, exposures_of, per_cluster
from kafkalint.engine.baseline.matching import Key, Matcher
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.engine.rules.problem_type import Severity

_NO_FILES = Scope()


class Baseline(Content):
    """A set of accepted findings, and the file that stores it.

    Attributes:
        source: The label in reports: "accepted in baseline.json".
        mandatory: The rules and groups whose findings cannot be accepted.
    """

    source: Reason = NO_REASON
    path: str = ""
    mandatory: Container[str] = ()
    notices: tuple[Notice, ...] = ()

    def apply(self, report: Report, scope: Scope = _NO_FILES) -> Report:
        """Return the report with accepted findings marked as old, and a notice for stale ones."""
        matcher = Matcher(self, report, scope.declared_names)
        remaining = _Remaining(matcher)
        accepted = set()
        for finding in per_cluster(report.active):
            if not self.is_mandatory(finding) and remaining.take(finding):
                accepted.add(finding.identity)

        def is_accepted(finding: Finding) -> bool:
            return finding.identity in accepted

        parts = (part for finding in report.findings for part in finding.split(is_accepted))
        notices = [*report.notices, *self.notices, *self._stale_notices(matcher, scope)]
        report = replace(report, findings=tuple(parts), notices=notices)
        return mark_known(report, is_accepted, self.source, is_in_baseline=True)

    def is_mandatory(self, finding: Finding) -> bool:
        """Return whether no baseline may accept a finding: it is an effect or mandatory."""
        return finding.effect is not None or finding.matches(self.mandatory)

    def _stale_notices(self, matcher: Matcher, scope: Scope) -> Iterator[Notice]:
        """Yield a notice with the number of accepted findings of which no subject fails."""
        fixed = Coverage(matcher, scope).fixed_entries()
        results: defaultdict[tuple[str, ...], list[bool]] = defaultdict(list)
        for entry in self.findings:
            results[entry.place, entry.rule, entry.problem, entry.finding].append(entry in fixed)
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
