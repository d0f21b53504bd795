"""A pytest plugin that lists the test files that took longest, with their fixtures."""

from collections import Counter

import pytest

LISTED_FILES = 15
MIN_SECONDS = 10


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    """Print the seconds of each file that took at least `MIN_SECONDS`, the slowest first."""
    seconds = Counter()
    for reports in terminalreporter.stats.values():
        for report in reports:
            if isinstance(report, pytest.TestReport):
                seconds[report.location[0]] += report.duration
    slowest = [item for item in seconds.most_common(LISTED_FILES) if item[1] >= MIN_SECONDS]
    if slowest:
        terminalreporter.write_sep("-", "slowest files")
    for path, duration in slowest:
        terminalreporter.write_line(f"{duration:5.0f} s  {path}")
