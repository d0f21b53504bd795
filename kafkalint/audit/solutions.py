"""The steps that add solutions to the findings of a report, before it is written."""

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Mapping
from dataclasses import replace

from kafkalint.core import crashes
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.engine.solutions import Solution
from kafkalint.fixes.outlines import Outliner
from kafkalint.fixes.short_fixes import Speller
from kafkalint.fixes.solver import Solver, Sources


def with_assignments(report: Report, var_files: Mapping[str, str]) -> Report:
    """Add the user's own keys, values and inputs to the advice of a report, before its redaction.

    `var_files` has the texts, by path, of the variable files that the report does not quote.
    """
    speller = Speller({**report.texts, **var_files})

    def spelled(finding: Finding) -> Finding:
        finding = finding._replace(members=tuple(map(spelled, finding.members)))
        with crashes.contained(report.notices, f"writing the fix of {finding.rule.id}"):
            assignment = speller.assignment(finding)
            supplier = speller.supplier(finding)
            if assignment or supplier:
                return finding._replace(assignment=assignment, supplier=supplier).with_advice()
        return finding

    return replace(report, findings=tuple(map(spelled, report.findings)))


def with_outlines(report: Report) -> Report:
    """Return the report with commands and manual steps, for which no file is read again."""
    outline = Outliner(report).outline
    findings = (_solved(finding, outline, report) for finding in report.findings)
    return replace(report, findings=tuple(findings))


def with_edits(report: Report, sources: Sources, wanted: Iterable[Finding] | None = None) -> Report:
    """Return the report with verified edits, which can take longer than the audit.

    Args:
        report: The report of `sources`, possibly after a baseline or a comparison.
        sources: The audited files, which are read again for each verification.
        wanted: The findings that need edits; by default all.
    """
    if wanted is None:
        wanted = report.findings
    editable = list(filter(_is_editable, wanted))
    # The budget for verification may not suffice for all, so those that count come first.
    editable.sort(key=lambda finding: finding.suppressed is not None or not finding.new)

    solver = Solver(report, sources, editable)
    solved = {}
    for finding in editable:
        solved[finding.identity] = _solved(finding, solver.solve, report)

    for group in _edited_together(solved.values()):
        with crashes.contained(report.notices, f"writing the fix of {group[0].rule.id}"):
            joint_edits = solver.joint_edits(group)
            for finding in group:
                solution = finding.solution._replace(joint_edits=joint_edits)
                solved[finding.identity] = finding._replace(solution=solution)
    findings = (solved.get(finding.identity, finding) for finding in report.findings)
    return replace(report, findings=tuple(findings))


def _is_editable(finding: Finding) -> bool:
    return finding.effect is None and finding.cluster.running is None


def _solved(finding: Finding, solve: Callable[[Finding], Solution], report: Report) -> Finding:
    """Return the finding and its members with their solutions, or unchanged after a crash."""
    with crashes.contained(report.notices, f"writing the fix of {finding.rule.id}"):
        solution = solve(finding)
        members = tuple(member._replace(solution=solve(member)) for member in finding.members)
        return finding._replace(solution=solution, members=members)
    return finding


def _edited_together(findings: Iterable[Finding]) -> list[list[Finding]]:
    """Return the groups of several findings whose edits a report shows as one diff."""
    groups: defaultdict[Hashable, list[Finding]] = defaultdict(list)
    for finding in findings:
        if finding.solution.edits:
            key = (finding.cluster, finding.name, finding.suppressed, finding.new)
            groups[key].append(finding)
    return [group for group in groups.values() if len(group) > 1]
