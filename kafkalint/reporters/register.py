"""The register of exceptions, for the formats that auditors read."""

from __future__ import annotations

from collections.abc import Container, Iterator

from kafkalint.engine.cluster_names import display_names
from kafkalint.engine.findings import Finding
from kafkalint.engine.register import Row, suppression_row
from kafkalint.engine.report import Report
from kafkalint.reporters.localization import say

_COLUMNS = ("kind", "rule", "cluster", "subject", "reason", "owner", "until", "location")


def has_register(format_name: str, shown: Container[str]) -> bool:
    """Return whether a report has the register, given its format and the value of `--show`."""
    if format_name == "markdown":
        return "suppressed" in shown
    return format_name in ("json", "html")


def rows(report: Report) -> Iterator[Row]:
    """Yield a redacted row for each accepted result in each cluster, and for each setting."""
    for shared in report.findings:
        if shared.suppressed is not None or shared.is_in_baseline:
            for row in filter(None, (_row(finding, report) for finding in shared.per_cluster())):
                yield _redacted(row, report)
    for row in report.register.rows:
        yield _redacted(row, report)


def headings() -> list[str]:
    """Return the headings of the columns of `table`."""
    return [say(f"register.{column}") for column in _COLUMNS]


def table(report: Report) -> list[list[str]]:
    """Return the cells of each row as unescaped text, in the language of the report."""
    names = {cluster.id: name for cluster, name in display_names(report.all_clusters).items()}
    lines = []
    for row in rows(report):
        cluster = report.hide(names.get(row.cluster or "", ""))
        location = f"{row.path}:{row.line}" if row.line else row.path
        kind = say(f"register.kind-{row.kind}")
        cells = (kind, row.rule, cluster, row.subject, row.reason, row.owner, row.until, location)
        lines.append([cell or "" for cell in cells])
    return lines


def sources(report: Report) -> Iterator[str]:
    """Yield a line each for the policy and the commit, if the report has them."""
    if report.register.policy:
        yield say("register.policy", path=report.register.policy)
    if report.register.commit:
        yield say("register.commit", commit=report.register.commit)


def _row(finding: Finding, report: Report) -> Row | None:
    """Return the row of a finding in one cluster. What a trailer accepts has none."""
    cluster = finding.cluster.id
    if finding.suppressions:
        return suppression_row(finding.suppressions[0], finding.name, cluster, finding.subject)
    if finding.is_in_baseline and not finding.new:
        return Row("baseline", finding.name, cluster, finding.subject, report.register.baseline)
    return None


def _redacted(row: Row, report: Report) -> Row:
    return row._replace(
        subject=report.hide(row.subject),
        reason=row.reason and report.hide_prose(row.reason),
        owner=row.owner and report.hide_prose(row.owner),
    )
