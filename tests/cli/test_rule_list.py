"""The list that `kafkalint rules` prints."""

from __future__ import annotations

import pytest
from rich.cells import cell_len

from kafkalint.cli import run


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ko"])
@pytest.mark.parametrize("width", [60, 80])
def test_list_fits_the_terminal(
    language: str, width: int, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("COLUMNS", str(width))

    assert run(["rules", "--lang", language]) == 0

    assert max(map(cell_len, capsys.readouterr().out.splitlines())) <= width


def test_rule_shows_the_requirements_that_it_decides(capsys: pytest.CaptureFixture[str]) -> None:
    run(["rules", "--select", "replication-factor-below-two"])

    heading = capsys.readouterr().out.splitlines()[1]
    assert heading == "  replication-factor-below-two  critical  decides replication, min-isr"
