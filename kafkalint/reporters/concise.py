"""One line for each finding, for editors, scripts and agents."""

from __future__ import annotations

from typing import TextIO

from kafkalint.core.visible import visible, visible_name
from kafkalint.engine.findings import Finding, Report
from kafkalint.reporters import PLAIN, Style


def write(report: Report, stream: TextIO, style: Style = PLAIN) -> None:
    """Write `path:line:column: severity rule message` for every finding that counts."""
    stream.write("".join([f"{report.hide(_line(finding))}\n" for finding in report.active]))


def _line(finding: Finding) -> str:
    """Format a finding, using its logical location if it has no file."""
    origin = finding.locations[0]
    place = visible_name(origin.path or origin.logical)
    if origin.path:
        line, column = (origin.span.line, origin.span.column) if origin.span else (1, 1)
        place = f"{place}:{line}:{column}"
    message = visible(" ".join(finding.message.split()))
    return f"{place}: {finding.severity.word} {finding.rule.id} {message}"
