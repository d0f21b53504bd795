"""Progress appears on one temporary line of standard error, and only on a terminal."""

import io
import sys
import time
from pathlib import Path

import pytest

from kafkalint.cli import progress as module
from kafkalint.cli import run
from kafkalint.cli.progress import progress


class Terminal(io.StringIO):
    def isatty(self) -> bool:
        return True


def capture_stderr(
    monkeypatch: pytest.MonkeyPatch, quiet: float = 0, stream: io.StringIO | None = None
) -> io.StringIO:
    """Replace standard error with a fake terminal or `stream`, and return the replacement."""
    stream = stream or Terminal()
    monkeypatch.setattr(sys, "stderr", stream)
    monkeypatch.setattr(module, "QUIET_SECONDS", quiet)
    return stream


def test_progress_line_is_overwritten_and_cleared(monkeypatch: pytest.MonkeyPatch) -> None:
    terminal = capture_stderr(monkeypatch)
    with progress("kafka:9092") as show:
        show("topics, groups")
        show("topics")

    lines = terminal.getvalue().split("\r")
    assert lines[1] == "kafkalint: kafka:9092: topics, groups"
    assert lines[2] == "kafkalint: kafka:9092: topics" + " " * len(", groups")
    assert lines[3].strip() == ""
    assert lines[-1] == ""


def test_a_long_line_is_cut_and_no_control_character_gets_through(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    terminal = capture_stderr(monkeypatch)
    with progress("kafka:9092") as show:
        show("\x1b[2J" + "x" * 200)

    shown = terminal.getvalue().split("\r")[1]
    assert len(shown) <= module.WIDTH
    assert "\x1b" not in shown


def test_fast_steps_show_no_progress(monkeypatch: pytest.MonkeyPatch) -> None:
    terminal = capture_stderr(monkeypatch, quiet=60)
    with progress("kafka:9092") as show:
        show("topics")
    assert terminal.getvalue() == ""


def test_progress_is_hidden_without_a_terminal(monkeypatch: pytest.MonkeyPatch) -> None:
    stream = capture_stderr(monkeypatch, stream=io.StringIO())
    with progress("kafka:9092") as show:
        show("topics")
    assert stream.getvalue() == ""


@pytest.mark.skipif(sys.platform == "win32", reason="needs an interval timer")
def test_step_that_began_in_the_quiet_time_appears_later(monkeypatch: pytest.MonkeyPatch) -> None:
    terminal = capture_stderr(monkeypatch, quiet=0.05)
    deadline = time.monotonic() + 30
    with progress() as show:
        show("reading files")
        while not terminal.getvalue() and time.monotonic() < deadline:
            time.sleep(0.01)
        assert terminal.getvalue().endswith("\rkafkalint: reading files")


@pytest.mark.slow
@pytest.mark.parametrize("command", ["check", "fix"])
def test_command_clears_its_progress_before_the_output(
    monkeypatch: pytest.MonkeyPatch, checkout: Path, command: str
) -> None:
    terminal = capture_stderr(monkeypatch)
    monkeypatch.setattr(sys, "stdout", terminal)
    monkeypatch.chdir(checkout / "examples")

    run([command])

    *steps, cleared, output = terminal.getvalue().split("\r")
    assert any(step.startswith("kafkalint: checked 2 of ") for step in steps)
    assert not any("\n" in step for step in steps)
    assert cleared.isspace()
    assert output.endswith("\n")


@pytest.mark.slow
def test_verifying_edits_is_a_step(monkeypatch: pytest.MonkeyPatch, checkout: Path) -> None:
    terminal = capture_stderr(monkeypatch)

    run(["check", str(checkout / "examples/msk"), "--full"])

    assert "\rkafkalint: verifying the edits" in terminal.getvalue()


@pytest.mark.slow
def test_new_cluster_and_its_step_are_shown(
    monkeypatch: pytest.MonkeyPatch, checkout: Path
) -> None:
    terminal = capture_stderr(monkeypatch)

    run(["fix", "--new", str(checkout / "examples/msk"), "--select", "monitoring"])

    assert "\rkafkalint: writing monitoring for orders" in terminal.getvalue()


def test_verbose_log_replaces_the_progress_line(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    terminal = capture_stderr(monkeypatch)

    run(["check", str(tmp_path), "--verbose"])

    assert "stage read" in terminal.getvalue()
    assert "\r" not in terminal.getvalue()
