"""GitLab's code quality report, which its merge requests show."""

from __future__ import annotations

import json
from collections import Counter
from hashlib import sha256
from typing import TextIO

from kafkalint.core.visible import visible_texts
from kafkalint.engine.findings import Report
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
    """Write one issue for each finding that counts, except low violations outside production.

    GitLab shows only one of those with the same fingerprint, so that has the file in it as well.
    """
    repository = Repository()
    seen: Counter[str] = Counter()
    issues = []
    rated = [
        (finding, _SEVERITIES[finding.severity])
        for finding in report.active
        if style.conditions.fails_on_low or not report.is_minor_violation(finding)
    ]
    for finding, severity in rated + [(change, "info") for change in _changes.remarks(report)]:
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
