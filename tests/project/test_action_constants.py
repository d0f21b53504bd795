"""The Action's scripts cannot import kafkalint, so their copies of its constants are compared."""

import re
import runpy
from pathlib import Path

from kafkalint.core.exit_status import ExitStatus
from kafkalint.engine.outcome import Verdict
from kafkalint.engine.rules.problem_type import Severity

ROOT = Path(__file__).parents[2]
SUMMARIZE = runpy.run_path(str(ROOT / "action/summarize.py"))
COMMENT = runpy.run_path(str(ROOT / "action/comment.py"))


def test_exit_statuses() -> None:
    for name in ("OK", "INCOMPLETE", "BUG"):
        assert SUMMARIZE[name] == str(ExitStatus[name])
    for name in ("OK", "FAILED", "INCOMPLETE"):
        assert COMMENT[name] == str(ExitStatus[name])


def test_rejected_checkout_is_a_usage_error() -> None:
    steps = (ROOT / "action.yml").read_text(encoding="utf-8")

    assert {int(status) for status in re.findall(r"\bexit (\d+)", steps)} == {ExitStatus.USAGE}
    assert runpy.run_path(str(ROOT / "action/fetch_base.py"))["USAGE"] == ExitStatus.USAGE


def test_severities() -> None:
    assert SUMMARIZE["SEVERITIES"] == tuple(severity.word for severity in reversed(Severity))
    assert SUMMARIZE["LOW"] == Severity.LOW.word


def test_verdict() -> None:
    assert SUMMARIZE["NOT_READY"] == Verdict.NOT_READY
