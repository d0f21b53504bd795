"""Acceptance of effects, new findings and an incomplete check by trailers in commit messages."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Container, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import product
from operator import attrgetter

from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.problems import Effect
from kafkalint.core.regex import regex
from kafkalint.core.visible import visible
from kafkalint.engine.cluster_names import display_names
from kafkalint.engine.comparison.trailer_labels import Target, offered_labels
from kafkalint.engine.findings import Finding, Gap, Report
from kafkalint.engine.suppression import invalid_reason
from kafkalint.model import Cluster
from kafkalint.syntax.placeholders import REASON

_KEY = "Kafkalint-Accept"
_TRAILER = regex(rf"(?im)^[ \t*-]*+{_KEY}:(.*)")  # squashing indents messages or lists them
_UNUSED = phrase("accept.unused")


@dataclass(frozen=True)
class Policy:
    """The rules that no trailer accepts, and the results that fail the check."""

    mandatory: Container[str]
    fails: Callable[[Finding], bool]
    allows_incomplete: bool


def with_trailers(report: Report, messages: str, policy: Policy) -> Report:
    """Return the report with the results accepted that the trailers in commit messages match.

    Every result that still fails the check gets the trailer that accepts it, or `must_be_fixed`.
    """
    report = replace(report, findings=tuple(_separately_accepted(report.findings)))
    trailers = _Trailers(report, messages, policy)
    changes = tuple(trailers.decide(change, effects=()) for change in report.changes)
    findings = []
    for finding in report.findings:
        findings.append(trailers.decide(finding, effects=() if finding.effect else changes))

    gaps = []
    accepted_notices = {}
    for gap in _all_gaps(report):
        reason, trailer = trailers.decide_gap(gap, changes)
        if reason:
            message = phrase("accept.gap", cause=gap.cause, reason=visible(report.hide(reason)))
            accepted_notices[gap.notice] = gap.notice._replace(kind="compared", text=message)
        gaps.append(replace(gap, trailer="" if reason else trailer, is_accepted=bool(reason)))
    # Several clusters can need one unreadable file, and each of them must accept that.
    for gap in gaps:
        if not gap.is_accepted:
            accepted_notices.pop(gap.notice, None)
    notices = [accepted_notices.get(notice, notice) for notice in report.notices]
    return replace(
        report,
        findings=tuple(findings),
        changes=changes,
        gaps=tuple(gaps),
        notices=[*notices, *trailers.notices()],
        has_commits=bool(messages),
    )


def _separately_accepted(findings: Iterable[Finding]) -> Iterator[Finding]:
    """Yield the findings, and split new ones for which one message and trailer would be wrong."""
    for finding in findings:
        if finding.new and finding.suppressed is None:
            yield from finding.split(attrgetter("subject", "message", "severity"))
        else:
            yield finding


def _all_gaps(report: Report) -> Iterator[Gap]:
    """Yield the gaps of clusters, and one for every other notice that makes a check incomplete."""
    yield from report.gaps
    known = {gap.notice for gap in report.gaps}
    for notice in report.notices:
        if notice.kind == "unreadable" and notice not in known:
            owners = [gap.cluster for gap in report.gaps if notice.path in gap.paths]
            for cluster in owners or [None]:
                yield Gap(notice.path, notice.line, notice.text, cluster=cluster, read_error=notice)


class _ClusterNames:
    """The names by which trailers refer to the clusters of both revisions."""

    def __init__(self, report: Report) -> None:
        clusters = {cluster.id: cluster for cluster in report.all_clusters}
        for gap in report.gaps:
            if gap.cluster:
                clusters.setdefault(gap.cluster.id, gap.cluster)
        names = display_names([*clusters.values()]) | display_names(report.all_clusters)
        self._by_id = {cluster.id: report.hide(name) for cluster, name in names.items()}
        self._subjects = Counter(
            f"cluster {name}"
            for cluster in clusters.values()
            for name in {cluster.name, cluster.label}
        )

    def aliases(self, cluster: Cluster) -> list[str]:
        """Return its name in the report, and then those that the report gives no other cluster."""
        others = [cluster.label, cluster.name]
        unused = [name for name in others if name not in self._by_id.values()]
        return [self._by_id[cluster.id], cluster.id, *unused]

    def scope(self, finding: Finding) -> tuple[str, ...]:
        """Return the names of a finding's clusters, unless its subject can be in no other."""
        is_everywhere = len(finding.clusters) == len(self._by_id)
        if is_everywhere or self._subjects[finding.subject] == 1:
            return ()
        return tuple(self._by_id[cluster.id] for cluster in finding.clusters)


class _Trailers:
    """Matches the trailers of a change to its results, and records the ignored ones."""

    def __init__(self, report: Report, messages: str, policy: Policy) -> None:
        self._report = report
        self._policy = policy
        self._names = _ClusterNames(report)
        results = (*report.changes, *report.active)
        targets = [self._target(finding) for finding in results if self._needs_trailer(finding)]
        targets += map(self._gap_target, _all_gaps(report))
        self._offered = offered_labels(targets)
        texts = (" ".join(text.split()) for text in _TRAILER.findall(messages))
        self._why_ignored = dict.fromkeys(texts, _UNUSED)

    def decide(self, finding: Finding, effects: Sequence[Finding]) -> Finding:
        """Return a finding as accepted or with its trailer, which may be that of an effect."""
        if not finding.new:
            return finding
        finding = finding._replace(suppression_entry="")
        is_mandatory = finding.matches(self._policy.mandatory)
        objection = (
            phrase("suppression.mandatory", rule=finding.rule.id) if is_mandatory else NO_REASON
        )

        # A suppressed finding is looked up too, so that its trailer does not count as unused.
        reasons = []
        effects_by_cluster = []
        for cluster in finding.clusters:
            related = _related_effects(finding, cluster, effects)
            reason = self._reason(self._labels(finding, cluster), objection)
            reasons.append(reason or _reason_of_accepted(related))
            effects_by_cluster.append(related)

        if finding.suppressed is not None:
            return finding
        if all(reasons) and not is_mandatory:
            accepted = finding._replace(suppressed=reasons[0], is_accepted=True)
            return self._report.hide_finding(accepted)
        if not self._needs_trailer(finding):
            return finding
        if is_mandatory or _is_refused(finding, effects_by_cluster[0]):
            return finding._replace(must_be_fixed=True)
        trailers_of_effects = list(map(_first_trailer, effects_by_cluster))
        if all(trailers_of_effects):
            return finding._replace(trailer=trailers_of_effects[0])
        return finding._replace(trailer=_trailer(self._offered[self._target(finding)]))

    def decide_gap(self, gap: Gap, effects: Sequence[Finding]) -> tuple[str, str]:
        """Return the reason for which a gap is accepted, if any, and the trailer to offer."""
        offered = self._offered[self._gap_target(gap)]
        labels = [f"incomplete {subject}" for subject in self._gap_subjects(gap)]
        related = _effects_on(gap.cluster, effects) if gap.cluster else []
        reason = self._reason([offered, *labels]) or _first(
            effect.suppressed for effect in related if effect.is_accepted or effect.is_harmful
        )
        trailer = _first_trailer(related) or _trailer(offered)
        return reason, "" if self._policy.allows_incomplete else trailer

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

    def _needs_trailer(self, finding: Finding) -> bool:
        is_counted = finding.suppressed is None and not finding.is_listed_only
        return is_counted and self._policy.fails(finding)

    def _target(self, finding: Finding) -> Target:
        return Target(
            kind=finding.effect or finding.rule.id,
            problem=finding.name,
            subject=finding.subject,
            cluster_ids=tuple(sorted(cluster.id for cluster in finding.clusters)),
            scope=self._names.scope(finding),
        )

    def _gap_target(self, gap: Gap) -> Target:
        subject = self._gap_subjects(gap)[0]
        if gap.cluster:
            return Target("incomplete", "incomplete cluster", subject, (gap.cluster.id,))
        return Target("incomplete", "incomplete file", subject, ())

    def _gap_subjects(self, gap: Gap) -> list[str]:
        names = self._names.aliases(gap.cluster) if gap.cluster else []
        files = [f"file {gap.path}", gap.path] if gap.path else ["check"]
        if deployment := gap.notice.deployment:
            files += [deployment, f"{deployment}/"]
        return [*(f"cluster {name}" for name in names), *names, *files]

    def _labels(self, finding: Finding, cluster: Cluster) -> Iterator[str]:
        """Yield the labels that accept a finding in one of its clusters."""
        if offered := self._offered.get(self._target(finding)):
            yield offered
        kinds = list(finding.selectors.for_overriding)
        if finding.effect:
            kinds.append(finding.effect)
        scopes = ("", *(f"in {name}" for name in self._names.aliases(cluster)))
        yield from map(" ".join, product(kinds, [finding.subject], scopes))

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


def _prefix(label: str) -> str:
    return visible(" ".join(label.split())) + ": "


def _trailer(label: str) -> str:
    return f"{_KEY}: {_prefix(label)}{REASON}"


def _first(texts: Iterable[str | None]) -> str:
    return next(filter(None, texts), "")


def _first_trailer(effects: Iterable[Finding]) -> str:
    return _first(effect.trailer for effect in effects)


def _reason_of_accepted(effects: Iterable[Finding]) -> str:
    return _first(effect.suppressed for effect in effects if effect.is_accepted)


def _effects_on(cluster: Cluster, effects: Iterable[Finding]) -> list[Finding]:
    return [effect for effect in effects if effect.cluster.id == cluster.id]


def _related_effects(
    finding: Finding, cluster: Cluster, effects: Iterable[Finding]
) -> list[Finding]:
    return [effect for effect in _effects_on(cluster, effects) if _shares_line(effect, finding)]


def _is_refused(finding: Finding, related_effects: Iterable[Finding]) -> bool:
    """Return whether the deployment would fail, even if a trailer passed the check."""
    unacceptable = [effect for effect in related_effects if effect.must_be_fixed]
    return any(result.effect is Effect.REFUSED for result in (finding, *unacceptable))


def _shares_line(effect: Finding, finding: Finding) -> bool:
    """Return whether the primary line of one is a line of the other.

    Secondary lines alone do not count: unrelated topics inherit the same broker defaults.
    """
    return any(
        origin.line and (origin.path, origin.line) == (primary.path, primary.line)
        for primary, other in ((effect.locations[0], finding), (finding.locations[0], effect))
        for origin in other.locations
    )
