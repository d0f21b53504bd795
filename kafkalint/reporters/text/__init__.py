"""The terminal report: the findings by cluster, and then the summary with the verdict."""

from typing import TextIO

from kafkalint.engine.report import Report
from kafkalint.reporters import PLAIN, Style
from kafkalint.reporters.text.layout import Layout


def write(report: Report, stream: TextIO, style: Style = PLAIN) -> None:
    """Write the report in the given style."""
    # Line by line: a name that looks like the start of a private key must not hide all after it.
    stream.write("".join([f"{report.hide(line)}\n" for line in Layout(report, style).lines()]))
