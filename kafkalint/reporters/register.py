"""The register of exceptions, for the formats that auditors read."""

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
    # A baseline may have thousands of rows, and none of them has a reason.
    for row in sorted(rows(report), key=lambda row: row.kind == "baseline"):
        cluster = report.hide(names.get(row.cluster or "", ""))
        location = f"{row.path}:{row.line}" if row.line else row.path
        kind = say(f"register.kind-{row.kind}")
        subject = row.subject if row.value is None else f"{row.subject}: {_text(row.value)}"
        cells = (kind, row.rule, cluster, subject, row.reason, row.owner, row.until, location)
        lines.append([cell or "" for cell in cells])
    return lines


def sources(report: Report) -> Iterator[str]:
    """Yield a line each for the policy, the commit and its date, if the report has them."""
    if report.register.policy:
        yield say("register.policy", path=report.register.policy)
    if report.register.commit:
        yield say("register.commit", commit=report.register.commit)
    if report.register.commit_date:
        yield say("register.commit-date", date=report.register.commit_date)


def _text(value: object) -> str:
    """Return the value of a setting on one line: "test (a/, b/); development (c/)"."""
    if isinstance(value, dict):
        return "; ".join(f"{key} ({_text(item)})" for key, item in value.items())
    if isinstance(value, list):
        return ", ".join(map(_text, value))
    return str(value).lower() if isinstance(value, bool) else str(value)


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
        value=_redacted_value(row.value, report),
    )


def _redacted_value(value: object, report: Report) -> object:
    if isinstance(value, dict):
        return {report.hide_prose(key): _redacted_value(value[key], report) for key in value}
    if isinstance(value, list):
        return [_redacted_value(item, report) for item in value]
    return report.hide_prose(value) if isinstance(value, str) else value
