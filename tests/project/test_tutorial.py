"""The commands of the tutorial print what it shows, and end with a cluster that is ready."""

from __future__ import annotations

import re
import shlex
from pathlib import Path

import pytest
from directories import write

from kafkalint.cli import run

BLOCK = re.compile(r'^```\w+(?: title="(.*?)")?\n(.*?)^```', re.M | re.S)


def lines(text: str) -> list[str]:
    return [" ".join(line.split()) for line in text.splitlines()]


def test_tutorial_reaches_ready(
    checkout: Path,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    monkeypatch.chdir(tmp_path)
    statuses = []
    for file, text in BLOCK.findall((checkout / "docs/tutorial.md").read_text(encoding="utf-8")):
        if file:
            write(tmp_path, {file: text})
            continue
        for example in text.removeprefix("$ kafkalint ").split("$ kafkalint "):
            command, *shown = lines(example)
            statuses.append(run(shlex.split(command)))
            output = capsys.readouterr().out
            assert [line for line in shown if line not in lines(output)] == [], output
    assert (statuses[0], statuses[-1]) == (1, 0)
    assert run(["check", "--require-ready", "--fail-on", "medium"]) == 0
