"""GitLab's code quality report, which its merge requests show."""

import json
from collections import Counter
from collections.abc import Iterator
from hashlib import sha256
from typing import TextIO

from kafkalint.core.ci_jobs import is_gitlab_default_branch
from kafkalint.core.visible import visible_texts
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.reporters import PLAIN, Style, _changes, acceptance
from kafkalint.reporters._locations import Repository, origins

_SEVERITIES = {
    Severity.CRITICAL: "critical",
    Severity.HIGH: "major",
    Severity.MEDIUM: "minor",
    Severity.LOW: "info",
}


def write(report: Report, stream: TextIO, style: Style = PLAIN) -> None:
    """Write an issue for each old and new finding, and for the effects of a change.

    GitLab shows only one of those with the same fingerprint, so that has the file in it as well.
    """
    repository = Repository()
    seen: Counter[str] = Counter()
    issues = []
    rated = [(finding, _SEVERITIES[finding.severity]) for finding in _findings(report, style)]
    rated += [(change, "info") for change in _changes.remarks(report)]
    if is_gitlab_default_branch():  # An effect happens once: merge requests would "resolve" it.
        rated = [(finding, severity) for finding, severity in rated if _persists(finding)]
    for finding, severity in rated:
        advice = acceptance.brief(report, finding)
        origin = origins(finding)[0]
        path = (origin.path and repository.path(origin.path)) or finding.cluster.id
        mark = f"{finding.fingerprint}\n{path}"
        seen[mark] += 1
        issues.append(
            {
                "description": " ".join([*finding.message.split(), *advice]),
                "check_name": finding.rule.id,
                "fingerprint": sha256(f"{mark}\n{seen[mark]}".encode()).hexdigest()[:32],
                "severity": severity,
                "location": {"path": path, "lines": {"begin": origin.line or 1}},
            }
        )
    json.dump(visible_texts(issues), stream, ensure_ascii=False, indent=2)
    stream.write("\n")


def _findings(report: Report, style: Style) -> Iterator[Finding]:
    """Yield the findings that nothing accepts, except low violations outside production.

    GitLab calls a fingerprint resolved if only the base's report has it. So old findings are
    listed, and each cluster has its own: which clusters share a finding depends on `--since`.
    """
    for shared in report.findings:
        if shared.suppressed is not None or (shared.is_in_baseline and not shared.new):
            continue
        for finding in shared.per_cluster():
            if report.is_minor_violation(finding) and not style.conditions.fails_on_low:
                continue
            prefix = f"{report.hide(finding.cluster.label)}: " if report.is_fleet else ""
            yield finding._replace(message=prefix + finding.message)


def _persists(finding: Finding) -> bool:
    return finding.effect is None and finding.suppressed is None
