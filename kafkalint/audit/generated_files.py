"""Clusters in generated files, such as plans, which Git cannot compare with the base."""

from collections.abc import Collection
from dataclasses import replace

from kafkalint.audit.declarations import is_within
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import phrase
from kafkalint.core.values import is_piped
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.model import Cluster
from kafkalint.workspace.tracked_files import TrackedFiles


class GeneratedFiles:
    """Tells generated files from new ones that their author has not committed yet.

    Args:
        submodules: The submodules that cannot be compared. Their files count as generated.
        is_job: Whether a CI job made the checkout, so that all untracked files are generated.
    """

    def __init__(self, submodules: Collection[str], *, is_job: bool) -> None:
        self._submodules = submodules
        self._is_job = is_job
        self._tracked = TrackedFiles()

    def __contains__(self, path: str) -> bool:
        """Return whether a file is generated."""
        if not path or is_piped(path):
            return bool(path)
        if is_within(path, self._submodules):
            return True
        return self._tracked.holds(path) is False and (self._is_job or self._tracked.ignores(path))

    def source_of(self, cluster: Cluster) -> str:
        """Return the generated file that defines a cluster, or ""."""
        plans = [stack.path for stack in cluster.source.stacks if stack.is_plan]
        return next((path for path in (*plans, cluster.anchor.path) if path in self), "")

    def is_planned_effect(self, finding: Finding) -> bool:
        """Return whether a finding is the effect of a generated plan, and so is yet to happen."""
        return finding.effect is not None and bool(self.source_of(finding.cluster))

    def mark_accepted_as_old(self, report: Report) -> Report:
        """Return the report with the baseline's findings in generated files marked as old."""
        findings = [
            finding._replace(new=False) if self._is_accepted(finding) else finding
            for finding in report.findings
        ]
        return replace(report, findings=tuple(findings))

    def _is_accepted(self, finding: Finding) -> bool:
        if not finding.is_in_baseline:
            return False
        return finding.locations[0].path in self or all(map(self.source_of, finding.clusters))

    def mark_not_compared(self, report: Report, revision: str) -> Report:
        """Return the report with the clusters of generated files as not compared, not as new."""
        affected = dict(report.affected or {})
        results = (*report.active, *report.changes)
        with_results = {cluster.id for result in results for cluster in result.clusters}
        notices = []
        for cluster in report.clusters:
            is_added = cluster in affected and affected[cluster] is None
            if not is_added or not (path := self.source_of(cluster)):
                continue
            del affected[cluster]
            if cluster.id in with_results:
                affected[cluster] = report.checklist_of(cluster)
            has_own_base = any(stack.is_plan for stack in cluster.source.stacks)
            if not has_own_base and not is_within(path, self._submodules):  # That has a notice.
                message = phrase("comparison.generated", revision=revision)
                notices.append(Notice("compared", path, 0, message))
        return replace(
            report, affected=affected, notices=[*report.notices, *dict.fromkeys(notices)]
        )
