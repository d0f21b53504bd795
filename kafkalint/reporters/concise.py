"""One line for each finding, for editors, scripts and agents."""

from typing import TextIO

from kafkalint.core.visible import visible, visible_name
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.reporters import PLAIN, Style, _changes, acceptance
from kafkalint.reporters._locations import address


def write(report: Report, stream: TextIO, style: Style = PLAIN) -> None:
    """Write `path:line:column: severity rule message` for every finding and effect."""
    lines = [_line(report, finding, finding.severity.word) for finding in report.active]
    if report.is_fleet:
        named = zip(report.active, lines, strict=True)
        lines = [f"{visible_name(finding.cluster.label)} · {line}" for finding, line in named]
    lines += [_line(report, change, "note") for change in _changes.remarks(report)]
    stream.write("".join([f"{report.hide(line)}\n" for line in lines]))


def _line(report: Report, finding: Finding, level: str) -> str:
    """Format a finding, using its logical location if it has no file."""
    origin = finding.locations[0]
    location = visible_name(origin.path or origin.logical)
    if origin.path:
        line, column = (origin.span.line, origin.span.column) if origin.span else (1, 1)
        location = address(origin) or f"{location}:{line}:{column}"
    advice = acceptance.brief(report, finding)
    message = visible(" ".join([*finding.message.split(), *advice]))
    return f"{location}: {level} {finding.rule.id} {message}"
