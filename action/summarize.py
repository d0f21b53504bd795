"""Writes the job summary and the outputs of the action from kafkalint's reports.

Reads JSON_FILE, LOG_FILE, MARKDOWN_FILE, SARIF_FILE and EXIT_STATUS (each may be empty) from the
environment; appends to the files that GITHUB_STEP_SUMMARY and GITHUB_OUTPUT name. Without a report
that can be read, the exit status of the job is never 0.

The output `scope` is a hash of SCOPE_INPUTS. It identifies the comment and the SARIF category.
"""

import hashlib
import json
import os
import re
from collections import Counter
from pathlib import Path
from typing import Any

# Copies of kafkalint's `ExitStatus`, `Severity` and `Verdict`, which a test compares with them.
OK = "0"
INCOMPLETE = "3"
BUG = "70"
LOW = "low"
SEVERITIES = ("critical", "high", "medium", LOW)
NOT_READY = "not-ready"

COLOR = re.compile(r"\x1b\[[\d;]*m")
MAX_MESSAGE_LENGTH = 10_000  # characters


def main() -> None:
    """Append the job summary and the step outputs to the runner's files."""
    status = os.environ["EXIT_STATUS"]
    try:
        report = json.loads(read(os.environ["JSON_FILE"]))
        lines = outputs(report)
        lines += f"affects-kafka={json.dumps(affects_kafka(report, status))}\n"
        lines += f"alerts-file={write_alerts(os.environ['SARIF_FILE'])}\n"
        summary = read(os.environ["MARKDOWN_FILE"]) + old_findings(report)
    except OSError, ValueError, TypeError, KeyError:
        status = BUG if status == OK else status
        lines = ""
        cause = f"the exit status is {status}" if status else "a step before the check failed"
        summary = f"### kafkalint\n\nThere is no report: {cause}.\n"
        summary += error_message(os.environ["LOG_FILE"])
    append(os.environ["GITHUB_STEP_SUMMARY"], summary)
    scope = hashlib.sha256(os.environ["SCOPE_INPUTS"].encode()).hexdigest()[:8]
    append(os.environ["GITHUB_OUTPUT"], f"exit-status={status}\nscope={scope}\n{lines}")


def read(path: str) -> str:
    """Read a UTF-8 file."""
    return Path(path).read_text(encoding="utf-8")


def append(path: str, text: str) -> None:
    """Append text to a UTF-8 file."""
    with Path(path).open("a", encoding="utf-8", errors="backslashreplace") as file:
        file.write(text)


def error_message(log_path: str) -> str:
    """Return the start of kafkalint's output as a code block, or "" if there is none.

    The block is indented, because text from the checkout could close a fenced one.
    """
    if not log_path:
        return ""
    log = Path(log_path).read_text(encoding="utf-8", errors="replace")
    lines = COLOR.sub("", log[:MAX_MESSAGE_LENGTH]).splitlines()
    return "\n" + "".join(f"    {line}\n" for line in lines)


def affects_kafka(report: Any, status: str) -> bool:
    """Return whether the change touches a cluster, a suppression or an unreadable Kafka file."""
    is_incomplete = status == INCOMPLETE and (report["clusters"] or report.get("acceptance"))
    has_unchecked_edit = any(notice.get("edited") for notice in report["notices"])
    has_note = any(
        notice.get("suppresses") or notice.get("ignored") for notice in report["notices"]
    )
    return bool(report.get("affected") or is_incomplete or has_unchecked_edit or has_note)


def old_findings(report: Any) -> str:
    """Return a line on what the report of a change leaves out, if a cluster is not ready."""
    verdicts = [cluster["verdict"] for cluster in report["clusters"] if cluster["verdict"]]
    unready = verdicts.count(NOT_READY)
    old = sum(not finding["new"] and not finding["suppressed"] for finding in report["findings"])
    if "affected" not in report or not unready or not old:
        return ""
    clusters = f"{unready} of {len(verdicts)} clusters" if len(verdicts) > 1 else "The cluster"
    verb = "is" if unready == 1 else "are"
    findings = "1 finding is" if old == 1 else f"{old} findings are"
    return (
        f"\n{clusters} {verb} **NOT READY**. {findings} older than this change: "
        "run `kafkalint check` for the full report.\n"
    )


def write_alerts(path: str) -> Path:
    """Copy a SARIF report without the results that code scanning should not annotate."""
    sarif = json.loads(read(path))
    for run in sarif["runs"]:
        production = set()
        for cluster in run["properties"]["clusters"]:
            if any(requirement["required"] for requirement in cluster["requirements"]):
                production.add(cluster["id"])
        run["results"] = [result for result in run["results"] if is_alert(result, production)]
    alerts = Path(path).with_name("alerts.sarif")
    alerts.write_text(json.dumps(sarif), encoding="utf-8")
    return alerts


def is_alert(result: Any, production: set[str]) -> bool:
    """Return False for a low violation outside production."""
    properties = result["properties"]
    is_low_violation = properties["requirements"] and properties["severity"] == LOW
    return not is_low_violation or properties["cluster"] in production


def outputs(report: Any) -> str:
    """Return the counts of active findings as `name=value` lines."""
    active = [f for f in report["findings"] if f["suppressed"] is None and f["new"]]
    counts = Counter(finding["severity"] for finding in active)
    values = {"findings": len(active), **{name: counts[name] for name in SEVERITIES}}
    values["undecided"] = len(report["undecided"])
    return "".join(f"{name}={count}\n" for name, count in values.items())


if __name__ == "__main__":
    main()
