"""The list that `kafkalint rules` prints."""

import pytest
from invocation import Cli
from rich.cells import cell_len


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ko"])
@pytest.mark.parametrize("width", [60, 80])
def test_list_fits_the_terminal(
    cli: Cli, language: str, width: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("COLUMNS", str(width))

    result = cli("rules", "--lang", language)
    assert result.status == 0

    assert max(map(cell_len, result.stdout.splitlines())) <= width


def test_rule_shows_the_requirements_that_it_decides(cli: Cli) -> None:
    heading = cli("rules", "--select", "replication-factor-below-two").stdout.splitlines()[1]
    assert heading == "  replication-factor-below-two  critical  decides replication, min-isr"
