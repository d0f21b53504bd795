"""Version ranges match upgrade constraints, and docs/reference/upgrades.md is up to date."""

import runpy
from pathlib import Path

import pytest

from kafkalint.checks.changes.version_steps import CONDITIONS
from kafkalint.engine.rules import catalogue
from kafkalint.knowledge.version_boundaries import Artifact, VersionRange, artifacts


@pytest.mark.parametrize(
    ("version", "constraint", "expected"),
    [
        ("v2.8.1", "<2.9", True),
        ("2.9.0", "<2.9", False),
        ("~> 2.3.0", "<2.9", True),
        ("~> 2.3", "<2.9", False),
        (">= 2.1, < 3.0.0", "2", True),
        (">=2.1.0 <3.0.0", "2", True),
        (">=2.1.0 <3.0.0 || >=4", "2", False),
        ("3.9.x.kraft", "3.9", True),
        ("latest", ">=4", False),
        ("latest", "", True),
    ],
)
def test_whole_range_must_meet_a_constraint(version: str, constraint: str, expected: bool) -> None:
    assert VersionRange.parse(version).meets(constraint) is expected


@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [("2.1", "3.0", True), ("1.9", "3.0", False), ("3.0", "2.1", False), ("", "5.0", True)],
)
def test_each_crossed_major_needs_a_record(before: str, after: str, expected: bool) -> None:
    chart = Artifact("chart", majors=(3,))
    assert chart.covers(VersionRange.parse(before), VersionRange.parse(after)) is expected


def test_rows_agree_with_the_rule() -> None:
    rule = next(rule for rule in catalogue.load() if rule.id == "version-step-unsafe")
    rows = [row for artifact in artifacts().values() for row in artifact.boundaries]
    assert {row.condition for row in rows} == CONDITIONS.keys()
    assert {row.problem for row in rows} == {*rule.codes} - {"unchecked", "later-than-data"}
    assert [row for row in rows if row.effect != rule.problem(row.problem).effect] == []


def test_upgrades_page_is_up_to_date(checkout: Path, capsys: pytest.CaptureFixture[str]) -> None:
    runpy.run_path(str(checkout / "maintenance/upgrades_page.py"), run_name="__main__")
    assert capsys.readouterr().out == (checkout / "docs/reference/upgrades.md").read_text()
