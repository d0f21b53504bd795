"""Acceptance of effects, new findings and an incomplete check by trailers in commit messages."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Container, Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import product

from kafkalint.core.notices import Notice
from kafkalint.core.problems import Effect
from kafkalint.core.record import replace
from kafkalint.core.regex import regex
from kafkalint.core.visible import visible
from kafkalint.engine.findings import Finding, Gap, Report
from kafkalint.engine.suppression import invalid_reason
from kafkalint.model import Cluster
from kafkalint.syntax.placeholders import REASON

_KEY = "Kafkalint-Accept"
_TRAILER = regex(rf"(?im)^[ \t*-]*+{_KEY}:(.*)")  # squashing indents messages or lists them
_UNUSED = "it matches no `EFFECT|RULE|incomplete SUBJECT: reason` of this change"


@dataclass(frozen=True)
class Policy:
    """The rules that no trailer accepts, and the results that fail the check."""

    mandatory: Container[str]
    fails: Callable[[Finding], bool]
    allows_incomplete: bool


def cluster_names(report: Report) -> dict[Cluster, str]:
    """Return the name of each cluster in trailers: its own if that is unique, or else its ID."""
    clusters = (*report.all_clusters, *(gap.cluster for gap in report.gaps if gap.cluster))
    ids = defaultdict[str, set[str]](set)
    for cluster in clusters:
        ids[cluster.label].add(cluster.id)
    return {x: report.hide(x.label if len(ids[x.label]) == 1 else x.id) for x in clusters}


def with_trailers(report: Report, messages: str, policy: Policy) -> Report:
    """Return the report with the results accepted that the trailers in commit messages match.

    Every result that still fails the check gets the trailer that accepts it, or `must_be_fixed`.
    """
    trailers = _Trailers(report, messages, policy)
    changes = tuple(trailers.decide(change, ()) for change in report.changes)
    findings = tuple(
        trailers.decide(finding, () if finding.effect else changes)
        for finding in _separately_accepted(report.findings)
    )
    gaps, accepted = [], {}
    for gap in _all_gaps(report):
        reason, trailer = trailers.decide_gap(gap, changes)
        if reason:
            message = f"{gap.cause} (accepted: {visible(report.hide(reason))})"
            accepted[gap.notice] = gap.notice._replace(kind="compared", message=message)
        gaps.append(replace(gap, trailer="" if reason else trailer, is_accepted=bool(reason)))
    # Several clusters can need one unreadable file.
    unaccepted = {gap.notice for gap in gaps if not gap.is_accepted}
    notices = [x if x in unaccepted else accepted.get(x, x) for x in report.notices]
    return replace(
        report,
        findings=findings,
        changes=changes,
        gaps=tuple(gaps),
        notices=[*notices, *trailers.notices()],
        has_commits=bool(messages),
    )


def _separately_accepted(findings: Iterable[Finding]) -> Iterator[Finding]:
    """Yield the findings, and split new ones for which one message and trailer would be wrong."""
    for finding in findings:
        if finding.new and finding.suppressed is None:
            yield from finding.split(lambda own: (own.subject, own.message, own.severity))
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
                yield Gap(notice.path, notice.line, notice.message, cluster=cluster)


class _Trailers:
    """Matches the trailers of a change to its results, and records the ignored ones."""

    def __init__(self, report: Report, messages: str, policy: Policy) -> None:
        self._report = report
        self._policy = policy
        self._names = cluster_names(report)
        texts = (" ".join(text.split()) for text in _TRAILER.findall(messages))
        self._why_ignored = dict.fromkeys(texts, _UNUSED)

    def decide(self, finding: Finding, effects: Sequence[Finding]) -> Finding:
        """Return a finding as accepted or with its trailer, which may be that of an effect."""
        if not finding.new:
            return finding
        finding = finding._replace(suppression_entry="")
        is_mandatory = finding.matches(self._policy.mandatory)
        objection = f"{finding.rule.id} is mandatory" if is_mandatory else ""
        clusters = finding.clusters
        related = [
            [x for x in effects if x.cluster.id == cluster.id and _shares_line(x, finding)]
            for cluster in clusters
        ]
        reasons = [
            self._reason(self._labels(finding, cluster), objection)
            or _first(x.suppressed for x in causes if x.is_accepted)
            for cluster, causes in zip(clusters, related, strict=True)
        ]
        if finding.suppressed is not None:
            return finding
        if all(reasons) and not is_mandatory:
            accepted = finding._replace(suppressed=reasons[0], is_accepted=True)
            return self._report.hide_finding(accepted)
        if finding.is_listed_only or not self._policy.fails(finding):
            return finding
        # A trailer would pass the check, but the deployment would still fail.
        causes = [finding, *(x for x in related[0] if x.must_be_fixed)]
        if is_mandatory or any(x.effect is Effect.REFUSED for x in causes):
            return finding._replace(must_be_fixed=True)
        offered = [_first(x.trailer for x in causes) for causes in related]
        if all(offered):
            return finding._replace(trailer=offered[0])
        label, name = f"{finding.effect or finding.rule.id} {finding.subject}", self._name(finding)
        return finding._replace(trailer=_trailer(f"{label} in {name}" if name else label))

    def decide_gap(self, gap: Gap, effects: Sequence[Finding]) -> tuple[str, str]:
        """Return the reason for which a gap is accepted, if any, and the trailer to offer."""
        names = self._aliases(gap.cluster) if gap.cluster else []
        subjects = [*(f"cluster {name}" for name in names), *names]
        subjects += [f"file {gap.path}", gap.path] if gap.path else ["check"]
        own = [x for x in effects if gap.cluster and x.cluster.id == gap.cluster.id]
        reason = self._reason(f"incomplete {subject}" for subject in subjects)
        reason = reason or _first(x.suppressed for x in own if x.is_accepted or x.is_harmful)
        trailer = _first(x.trailer for x in own) or _trailer(f"incomplete {subjects[0]}")
        return reason, "" if self._policy.allows_incomplete else trailer

    def notices(self) -> Iterator[Notice]:
        """Yield a notice for every trailer that accepted nothing."""
        for text, why in self._why_ignored.items():
            if why:
                shown = visible(self._report.hide_prose(text))[:200]
                yield Notice("suppression", "", 0, f"{_KEY} ignored: {why} ({shown})")

    def _name(self, finding: Finding) -> str:
        """Return the name of a finding's cluster, or "" if its trailer needs none."""
        name = self._names[finding.cluster]
        is_evident = len(self._names) == 1 or finding.subject == f"cluster {name}"
        return "" if is_evident or finding.also_in else name

    def _aliases(self, cluster: Cluster) -> list[str]:
        return [self._names[cluster], cluster.id, cluster.name]

    def _labels(self, finding: Finding, cluster: Cluster) -> Iterator[str]:
        kinds = filter(None, (finding.effect, finding.rule.id, finding.name))
        scopes = ("", *(f"in {name}" for name in self._aliases(cluster)))
        return map(" ".join, product(kinds, [finding.subject], scopes))

    def _reason(self, labels: Iterable[str], objection: str = "") -> str:
        """Return the reason of the newest valid trailer with one of the labels, or ""."""
        reasons = []
        for text, prefix in product(self._why_ignored, map(_prefix, labels)):
            if f"{text} ".startswith(prefix):
                reason = text[len(prefix) :]
                why = objection or (invalid_reason(reason) and "it has no valid reason")
                self._why_ignored[text] = self._why_ignored[text] and why
                reasons.append("" if why else self._report.hide_prose(reason))
        return _first(reasons)


def _prefix(label: str) -> str:
    return visible(" ".join(label.split())) + ": "


def _trailer(label: str) -> str:
    return f"{_KEY}: {_prefix(label)}{REASON}"


def _first(texts: Iterable[str | None]) -> str:
    return next(filter(None, texts), "")


def _shares_line(effect: Finding, finding: Finding) -> bool:
    """Return whether the primary line of one is a line of the other.

    Secondary lines alone do not count: unrelated topics inherit the same broker defaults.
    """
    return any(
        origin.line and (origin.path, origin.line) == (primary.path, primary.line)
        for primary, other in ((effect.locations[0], finding), (finding.locations[0], effect))
        for origin in other.locations
    )
