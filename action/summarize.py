"""Writes the job summary and the outputs of the action from kafkalint's reports.

Reads JSON_FILE, MARKDOWN_FILE (may be empty) and EXIT_STATUS from the environment; appends to the
files that GITHUB_STEP_SUMMARY and GITHUB_OUTPUT name. Without a report that can be read, the exit
status of the job is never 0.
"""

from __future__ import annotations

import json
import os
from collections import Counter
from pathlib import Path
from typing import Any

SEVERITIES = ("critical", "high", "medium", "low")
BUG = 70
"""The exit status for a bug in kafkalint."""


def main() -> None:
    """Append the job summary and the step outputs to the runner's files."""
    status = os.environ["EXIT_STATUS"]
    try:
        counts = outputs(json.loads(read(os.environ["JSON_FILE"])))
        summary = read(os.environ["MARKDOWN_FILE"])
    except (OSError, ValueError, TypeError, KeyError):
        status = str(BUG) if status in ("", "0") else status
        counts = ""
        summary = f"### kafkalint\n\nThere is no report: the exit status is {status}.\n"
    append(os.environ["GITHUB_STEP_SUMMARY"], summary)
    append(os.environ["GITHUB_OUTPUT"], f"exit-status={status}\n{counts}")


def read(path: str) -> str:
    """Read a UTF-8 file."""
    return Path(path).read_text(encoding="utf-8")


def append(path: str, text: str) -> None:
    """Append text to a UTF-8 file."""
    with Path(path).open("a", encoding="utf-8", errors="backslashreplace") as file:
        file.write(text)


def outputs(report: Any) -> str:
    """Return the counts of active findings as `name=value` lines."""
    active = [f for f in report["findings"] if f["suppressed"] is None and f["new"]]
    counts = Counter(finding["severity"] for finding in active)
    values = {"findings": len(active), **{name: counts[name] for name in SEVERITIES}}
    values["problems"] = len(active) - counts["low"]
    values["undecided"] = len(report["undecided"])
    return "".join(f"{name}={count}\n" for name, count in values.items())


if __name__ == "__main__":
    main()
