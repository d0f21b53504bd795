"""Each file in scenarios/ gives the exit status and the output that it expects."""

import os
from pathlib import Path

import pytest
from scenario import Scenario, execute

pytestmark = pytest.mark.usefixtures("tree")


SCENARIOS = sorted((Path(__file__).parent / "scenarios").glob("*.txt"))


@pytest.mark.parametrize("path", SCENARIOS, ids=lambda path: path.stem)
def test_scenario(path: Path, update: bool, monkeypatch: pytest.MonkeyPatch) -> None:
    for name in list(os.environ):
        if name.startswith("KAFKALINT_") or name in ("NO_COLOR", "TERM"):
            monkeypatch.delenv(name)
    scenario = Scenario.read(path)
    results = [execute(expected, monkeypatch) for expected in scenario.runs()]
    assert results, "a scenario runs something"
    if update:
        scenario.write(results)
        return
    for actual, expected in zip(results, scenario.runs(), strict=True):
        assert actual.status == expected.status, actual.stderr
        assert actual.stdout == expected.stdout
        assert actual.stderr == expected.stderr
