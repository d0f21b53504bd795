"""Acceptance of the results that fail a pull request.

Effects and an incomplete check happen once, so trailers in commit messages accept them. Findings
persist, so they are accepted in files, and get an entry of `suppress` to paste.
"""

from collections import Counter
from collections.abc import Container, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import product
from operator import attrgetter

from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.problems import Effect
from kafkalint.core.regex import regex
from kafkalint.core.visible import visible
from kafkalint.engine.cluster_names import display_names
from kafkalint.engine.comparison.suppression_entries import Entries
from kafkalint.engine.comparison.trailer_labels import Target, offered_labels
from kafkalint.engine.findings import Finding
from kafkalint.engine.outcome import PassConditions
from kafkalint.engine.report import Report, UncheckedPart
from kafkalint.engine.suppression.expiry import invalid_reason
from kafkalint.model import Cluster
from kafkalint.syntax.placeholders import REASON

_KEY = "Kafkalint-Accept"
_TRAILER = regex(rf"(?im)^[ \t*-]*+{_KEY}:")  # squashing indents messages or lists them
_OTHER_ITEM = regex(r"[A-Za-z-]++(?:: | #\d)|\(cherry picked|[*-] |---")
"""Another trailer, a footer such as `Closes #12`, a list item or a rule."""
_UNUSED = phrase("accept.unused")


@dataclass(frozen=True)
class Criteria:
    """The rules that nothing accepts, and the results that fail the check."""

    mandatory: Container[str]
    conditions: PassConditions

    def is_failure(self, finding: Finding) -> bool:
        """Return whether a finding or an effect fails the check unless it is accepted."""
        return finding.is_active and not finding.is_listed_only and self.conditions.fails(finding)

    def needs_fix(self, finding: Finding) -> bool:
        """Return whether it is mandatory, or the deployment would fail even if the check passed."""
        return finding.matches(self.mandatory) or finding.effect is Effect.REFUSED


def with_acceptance(report: Report, messages: str, criteria: Criteria) -> Report:
    """Return the report with the results accepted that the trailers in commit messages match.

    Every result that still fails the check gets what accepts it, or `must_be_fixed`.
    """
    report = replace(report, findings=tuple(_separately_accepted(report.findings)))
    names = _ClusterNames(report)
    trailers = _Trailers(report, names, messages, criteria)
    changes = tuple(map(trailers.decide, report.changes))
    findings = []
    for finding in _with_entries(report, names, criteria):
        findings.append(trailers.decide(finding) if finding.effect else finding)

    unchecked_parts = []
    accepted_notices = {}
    for part in _all_unchecked_parts(report):
        reason, trailer = trailers.decide_unchecked(part, changes)
        if reason:
            message = phrase(
                "accept.unchecked", cause=part.cause, reason=visible(report.hide(reason))
            )
            accepted_notices[part.notice] = part.notice._replace(kind="compared", text=message)
        unchecked_parts.append(
            replace(part, trailer="" if reason else trailer, is_accepted=bool(reason))
        )
    # Several clusters can need one unreadable file, and each of them must accept that.
    for part in unchecked_parts:
        if not part.is_accepted:
            accepted_notices.pop(part.notice, None)
    notices = [accepted_notices.get(notice, notice) for notice in report.notices]
    return replace(
        report,
        findings=tuple(findings),
        changes=changes,
        unchecked_parts=tuple(unchecked_parts),
        notices=[*notices, *trailers.notices()],
    )


def _with_entries(report: Report, names: _ClusterNames, criteria: Criteria) -> Iterator[Finding]:
    """Yield the findings, and give those that fail the check an entry of `suppress`."""

    def needs_entry(finding: Finding) -> bool:
        return (
            not finding.effect and criteria.is_failure(finding) and not criteria.needs_fix(finding)
        )

    entries = Entries(report, list(filter(needs_entry, report.findings)), names.is_ambiguous)
    for finding in report.findings:
        details = finding.comparison
        if needs_entry(finding):
            details = replace(details, suppression_entry=entries.entry_for(finding))
        elif not finding.effect and criteria.is_failure(finding):
            details = replace(details, must_be_fixed=True)
        yield finding._replace(comparison=details)


def _separately_accepted(findings: Iterable[Finding]) -> Iterator[Finding]:
    """Yield the findings, and split new ones for which one message or entry would be wrong."""
    for finding in findings:
        if finding.new and finding.suppressed is None:
            yield from finding.split(attrgetter("subject", "message", "severity"))
        else:
            yield finding


def _all_unchecked_parts(report: Report) -> Iterator[UncheckedPart]:
    """Yield the unchecked parts of clusters, and one for each other notice of incompleteness."""
    yield from report.unchecked_parts
    known = {part.notice for part in report.unchecked_parts}
    for notice in report.notices:
        if notice.kind == "unreadable" and notice not in known:
            owners = [part.cluster for part in report.unchecked_parts if notice.path in part.paths]
            for cluster in owners or [None]:
                yield UncheckedPart(
                    notice.path, notice.line, notice.text, cluster=cluster, read_error=notice
                )


class _ClusterNames:
    """The names by which trailers refer to the clusters of both revisions."""

    def __init__(self, report: Report) -> None:
        clusters = {cluster.id: cluster for cluster in report.all_clusters}
        for part in report.unchecked_parts:
            if part.cluster:
                clusters.setdefault(part.cluster.id, part.cluster)
        names = display_names([*clusters.values()]) | display_names(report.all_clusters)
        self._by_id = {cluster.id: report.hide(name) for cluster, name in names.items()}
        self._subjects = Counter(
            cluster.title or f"cluster {name}"
            for cluster in clusters.values()
            for name in {cluster.name, cluster.label}
        )

    def aliases(self, cluster: Cluster) -> list[str]:
        """Return its name in the report, and then those that the report gives no other cluster."""
        others = [cluster.label, cluster.name]
        unused = [name for name in others if name not in self._by_id.values()]
        return [self._by_id[cluster.id], cluster.id, *unused]

    def is_ambiguous(self, finding: Finding) -> bool:
        """Return whether a finding's subject can also be in a cluster that does not have it."""
        is_everywhere = len(finding.clusters) == len(self._by_id)
        return not is_everywhere and self._subjects[finding.subject] != 1

    def scope(self, finding: Finding) -> tuple[str, ...]:
        """Return the names of a finding's clusters, unless its subject can be in no other."""
        if not self.is_ambiguous(finding):
            return ()
        return tuple(self._by_id[cluster.id] for cluster in finding.clusters)


class _Trailers:
    """Matches a change's trailers to its effects and unchecked parts, and records ignored ones."""

    def __init__(
        self, report: Report, names: _ClusterNames, messages: str, criteria: Criteria
    ) -> None:
        self._report = report
        self._criteria = criteria
        self._names = names
        effects = (result for result in (*report.changes, *report.active) if result.effect)
        targets = [self._target(effect) for effect in effects if criteria.is_failure(effect)]
        targets += map(self._unchecked_target, _all_unchecked_parts(report))
        self._offered = offered_labels(targets)
        texts = map(_unwrapped, _TRAILER.split(messages)[1:])
        self._why_ignored = dict.fromkeys(texts, _UNUSED)

    def decide(self, effect: Finding) -> Finding:
        """Return an effect as accepted, or with the trailer that accepts it."""
        if not effect.new:
            return effect
        objection = NO_REASON
        if effect.matches(self._criteria.mandatory):
            objection = phrase("suppression.mandatory", rule=effect.rule.id)
        # A suppressed effect is looked up too, so that its trailer does not count as unused.
        reason = self._reason(self._labels(effect), objection)

        details = effect.comparison
        if reason and effect.suppressed is None:
            details = replace(details, is_accepted=True)
            return self._report.hide_finding(effect._replace(suppressed=reason, comparison=details))
        if not self._criteria.is_failure(effect):
            return effect
        if self._criteria.needs_fix(effect):
            return effect._replace(comparison=replace(details, must_be_fixed=True))
        trailer = _trailer(self._offered[self._target(effect)])
        return effect._replace(comparison=replace(details, trailer=trailer))

    def decide_unchecked(self, part: UncheckedPart, effects: Sequence[Finding]) -> tuple[str, str]:
        """Return why an unchecked part is accepted, if it is, and the trailer to offer."""
        offered = self._offered[self._unchecked_target(part)]
        labels = [f"incomplete {subject}" for subject in self._unchecked_subjects(part)]
        related = _effects_on(part.cluster, effects) if part.cluster else []
        reason = self._reason([offered, *labels]) or _first(map(_accepted_reason, related))
        trailer = _first(effect.comparison.trailer for effect in related) or _trailer(offered)
        return reason, "" if self._criteria.conditions.allow_incomplete else trailer

    def notices(self) -> Iterator[Notice]:
        """Yield a notice for every trailer that accepted nothing."""
        for text, why in self._why_ignored.items():
            if why:
                shown = visible(self._report.hide_prose(text))[:200]
                yield Notice(
                    "suppression",
                    "",
                    0,
                    phrase("accept.ignored", key=_KEY, reason=why, trailer=shown),
                )

    def _target(self, effect: Finding) -> Target:
        return Target(
            kind=str(effect.effect),
            problem=effect.name,
            subject=effect.subject,
            cluster_ids=(effect.cluster.id,),
            scope=self._names.scope(effect),
        )

    def _unchecked_target(self, part: UncheckedPart) -> Target:
        subject = self._unchecked_subjects(part)[0]
        if part.cluster:
            return Target("incomplete", "incomplete cluster", subject, (part.cluster.id,))
        return Target("incomplete", "incomplete file", subject, ())

    def _unchecked_subjects(self, part: UncheckedPart) -> list[str]:
        names = self._names.aliases(part.cluster) if part.cluster else []
        files = [f"file {part.path}", part.path] if part.path else ["check"]
        if deployment := part.notice.deployment:
            files += [deployment, f"{deployment}/"]
        return [*(f"cluster {name}" for name in names), *names, *files]

    def _labels(self, effect: Finding) -> Iterator[str]:
        """Yield the labels that accept an effect."""
        if offered := self._offered.get(self._target(effect)):
            yield offered
        label = f"{effect.effect} {effect.subject}"
        yield label
        yield from (f"{label} in {name}" for name in self._names.aliases(effect.cluster))

    def _reason(self, labels: Iterable[str], objection: Reason = NO_REASON) -> str:
        """Return the reason of the newest valid trailer with one of the labels, or ""."""
        reasons = []
        for text, prefix in product(self._why_ignored, map(_prefix, labels)):
            if f"{text} ".startswith(prefix):
                reason = text[len(prefix) :]
                why = objection or (invalid_reason(reason) and phrase("accept.invalid-reason"))
                self._why_ignored[text] = self._why_ignored[text] and why
                reasons.append("" if why else self._report.hide_prose(reason))
        return _first(reasons)


def _unwrapped(text: str) -> str:
    """Return the value of the trailer with which a text starts, even if a squash has wrapped it."""
    first, *following = text.split("\n")
    words = first.split()
    has_label = any(word.endswith(":") for word in words)
    for line in map(str.strip, following):
        # In a wrapped label, the end of the subject looks like the key of another trailer.
        if not line or words[-1:] == [REASON] or (has_label and _OTHER_ITEM.match(line)):
            break
        words += line.split()
        has_label = has_label or ": " in f"{line} "
    return " ".join(words)


def _prefix(label: str) -> str:
    return visible(" ".join(label.split())) + ": "


def _trailer(label: str) -> str:
    return f"{_KEY}: {_prefix(label)}{REASON}"


def _first(texts: Iterable[str | None]) -> str:
    return next(filter(None, texts), "")


def _accepted_reason(effect: Finding) -> str | None:
    """Return the reason of a trailer, or that of an entry of `suppress` for a harmful effect."""
    return effect.suppressed if effect.comparison.is_accepted or effect.is_harmful else None


def _effects_on(cluster: Cluster, effects: Iterable[Finding]) -> list[Finding]:
    return [effect for effect in effects if effect.cluster.id == cluster.id]
