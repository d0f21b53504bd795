"""The Action's scripts cannot import kafkalint, so their copies of its constants are compared."""

from __future__ import annotations

import runpy
from pathlib import Path

from kafkalint.core.exit_status import ExitStatus
from kafkalint.engine.outcome import Verdict
from kafkalint.engine.rules.problem_type import Severity

SUMMARIZE = runpy.run_path(str(Path(__file__).parents[2] / "action/summarize.py"))


def test_exit_statuses() -> None:
    for name in ("OK", "INCOMPLETE", "BUG"):
        assert SUMMARIZE[name] == str(ExitStatus[name])


def test_severities() -> None:
    assert SUMMARIZE["SEVERITIES"] == tuple(severity.word for severity in reversed(Severity))
    assert SUMMARIZE["LOW"] == Severity.LOW.word


def test_verdict() -> None:
    assert SUMMARIZE["NOT_READY"] == Verdict.NOT_READY
