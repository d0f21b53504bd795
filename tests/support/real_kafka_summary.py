"""Pytest hooks that print a summary of the tests that ran against real Kafka.

With pytest-xdist, each worker sends its part of the summary to the controller when it finishes.
"""

from typing import Any

import pytest

lines: list[str] = []
skipped_releases: dict[str, str] = {}  # the reason by release
seconds = 0.0


def pytest_configure(config: pytest.Config) -> None:
    """Make xdist start files in collection order (slowest first), not by their number of tests."""
    if hasattr(config.option, "loadscopereorder"):
        config.option.loadscopereorder = False


def pytest_sessionfinish(session: pytest.Session) -> None:
    """Send an xdist worker's summary of the tests against real Kafka to the main pytest process."""
    output: dict[str, Any] | None = getattr(session.config, "workeroutput", None)
    if output is not None:
        output["real_kafka"] = {"lines": lines, "skipped": skipped_releases, "seconds": seconds}


@pytest.hookimpl(optionalhook=True)
def pytest_testnodedown(node: Any) -> None:
    """Add a finished xdist worker's summary of the tests against real Kafka to the totals."""
    global seconds
    summary = getattr(node, "workeroutput", {}).get("real_kafka")
    if summary:
        lines.extend(summary["lines"])
        skipped_releases.update(summary["skipped"])
        seconds += summary["seconds"]


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    """Print what was compared with each Kafka release, and which releases were skipped."""
    if not lines and not skipped_releases:
        return
    terminalreporter.write_sep("-", f"real Kafka ({seconds:.0f} s)")
    for line in lines:
        terminalreporter.write_line(line)
    for release, reason in skipped_releases.items():
        terminalreporter.write_line(f"Kafka {release}: not run, because {reason}")
