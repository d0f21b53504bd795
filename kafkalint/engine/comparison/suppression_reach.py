"""Keeps an old suppression from accepting findings in a further production cluster.

A comment in a shared file may have been written for staging, while production overrode the value.
If a pull request removes that override, nobody has accepted the finding for production.
"""

from collections.abc import Callable, Hashable, Sequence
from dataclasses import replace
from functools import cache

from kafkalint.core.notices import Notice
from kafkalint.core.phrases import phrase
from kafkalint.core.visible import visible
from kafkalint.engine.cluster_names import display_names
from kafkalint.engine.comparison import Comparison
from kafkalint.engine.comparison.matching import FindingMatcher
from kafkalint.engine.findings import Finding, merge
from kafkalint.engine.report import Report
from kafkalint.engine.rules import vocabulary
from kafkalint.engine.suppression import ConfiguredSuppression, Match, first_reason
from kafkalint.engine.suppression.comments import Comment
from kafkalint.model import Cluster
from kafkalint.model.entity import EntityIdentity


def with_limited_reach(
    comparison: Comparison,
    base_entries: Sequence[ConfiguredSuppression],
    base_comments: Callable[[str], Sequence[Comment]],
    base_clusters: Callable[[], Sequence[Cluster]],
) -> Report:
    """Return the head, in which no old suppression newly reaches a production cluster.

    Args:
        comparison: The two revisions.
        base_entries: The entries of `suppress` in the base.
        base_comments: Returns the comments of a file in the base, even if no cluster used it.
        base_clusters: Returns the clusters of the base, even those that are not selected.
    """
    head = comparison.head
    reach = _Reach(comparison, base_entries, base_comments, base_clusters)
    findings = []
    notices = list(head.notices)
    for shared in head.findings:
        members = shared.per_cluster()
        valid = list(map(reach.valid_matches, members))
        if valid == [member.suppressions for member in members]:
            findings.append(shared)
            continue
        by_reason: dict[str | None, list[Finding]] = {}
        for member, matches in zip(members, valid, strict=True):
            by_reason.setdefault(first_reason(matches), []).append(_with(member, matches, head))
            if not matches:
                notices.append(_notice(member, head))
            elif matches[0] != member.suppressions[0]:
                notices = _without_unused(notices, matches[0])
        findings += map(merge, by_reason.values())
    return replace(head, findings=tuple(findings), notices=list(dict.fromkeys(notices)))


class _Reach:
    """Decides which suppressions of the head count for a finding in one cluster."""

    def __init__(
        self,
        comparison: Comparison,
        base_entries: Sequence[ConfiguredSuppression],
        base_comments: Callable[[str], Sequence[Comment]],
        base_clusters: Callable[[], Sequence[Cluster]],
    ) -> None:
        self._comparison = comparison
        self._base_entries = base_entries
        self._base_comments = cache(base_comments)
        self._base_clusters = cache(base_clusters)
        self._was_suppressed = FindingMatcher(comparison, comparison.base.suppressed).matches
        self._used_in = cache(self._suppressions_used_in)
        self._resources = cache(self._resources_of_kind)

    def valid_matches(self, finding: Finding) -> tuple[Match, ...]:
        if not finding.suppressions or finding.effect:
            return finding.suppressions
        is_production = self._comparison.head.environment_of(finding.cluster).is_production
        if not is_production:
            return finding.suppressions
        if self._comparison.production_bases(finding.cluster) and self._was_suppressed(finding):
            return finding.suppressions
        return tuple(match for match in finding.suppressions if self._reaches(match, finding))

    def _reaches(self, match: Match, finding: Finding) -> bool:
        suppression = match.suppression
        if isinstance(suppression, ConfiguredSuppression):
            if suppression.policy or suppression.is_scoped:
                return True
            covers_future_resources = True
        else:
            covers_future_resources = bool(suppression.scope)
        old_versions = self._old_versions(match)
        if not old_versions or not self._used_in(finding.cluster).isdisjoint(old_versions):
            return True
        kind = finding.rule.kind
        resources = (entity.identity for entity in finding.entities(kind))
        return covers_future_resources and self._resources(kind).isdisjoint(resources)

    def _old_versions(self, match: Match) -> list[Hashable]:
        """Return the suppressions of the base that the change neither widens nor rewords."""
        suppression = match.suppression
        if isinstance(suppression, ConfiguredSuppression):
            entries = (old for old in self._base_entries if old.reason == suppression.reason)
            return [_key(match.path, old) for old in entries if old.covers(suppression)]
        path = self._comparison.base_path(match.path)
        versions = []
        for old in self._base_comments(path):
            is_same = (old.reason, old.repetition) == (suppression.reason, suppression.repetition)
            if is_same and old.covers(suppression):
                versions.append(_key(path, old))
        return versions

    def _suppressions_used_in(self, head: Cluster) -> set[Hashable]:
        """Return the suppressions that accepted something in a cluster, as production."""
        report = self._comparison.base
        used: set[Hashable] = set()
        for base in self._comparison.production_bases(head):
            implied = (finding for finding in report.implied if finding.cluster is base)
            for finding in (*report.findings_of(base), *implied):
                used.update(_key(*match) for match in finding.suppressions)
        return used

    def _resources_of_kind(self, kind: str) -> set[EntityIdentity]:
        clusters = self._base_clusters()
        return {part.identity for base in clusters for part in vocabulary.subjects(kind, base)}


def _key(path: str, suppression: Comment | ConfiguredSuppression) -> Hashable:
    """Identify a suppression of the base. The entries are all in one file, which may be renamed."""
    if isinstance(suppression, Comment):
        return path, suppression
    return suppression.number, suppression.rules, suppression.subject, suppression.reason


def _with(finding: Finding, matches: tuple[Match, ...], head: Report) -> Finding:
    details = replace(finding.comparison, is_out_of_reach=not matches)
    reason = first_reason(matches)
    return head.hide_finding(
        finding._replace(suppressed=reason, suppressions=matches, comparison=details)
    )


def _without_unused(notices: Sequence[Notice], match: Match) -> list[Notice]:
    """Remove the notice that a suppression has no effect, as it takes over from another."""
    unused = ("suppression", match.path, match.suppression.number)
    return [notice for notice in notices if (notice.kind, notice.path, notice.line) != unused]


def _notice(finding: Finding, head: Report) -> Notice:
    path, suppression = finding.suppressions[0]
    cluster = visible(head.hide(display_names(head.all_clusters)[finding.cluster]))
    message = phrase("suppression.other-cluster", cluster=cluster, rule=finding.name)
    return Notice("compared", path, suppression.number, message)
