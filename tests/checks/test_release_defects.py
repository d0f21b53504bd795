"""Which Kafka releases are affected by each published vulnerability and known bug."""

import re

import pytest

from kafkalint.knowledge.versions import known_bugs, known_vulnerabilities


def _affected_by_cve(version: str) -> dict[str, bool | None]:
    return {defect.id: defect.affects(version) for defect in known_vulnerabilities()}


@pytest.mark.parametrize("version", ["4.3.1", "4.2.1", "4.1.2", "4.0", "3.9", "2.4.0"])
def test_release_with_a_vulnerability_is_affected(version: str) -> None:
    assert _affected_by_cve(version)["CVE-2026-111115"] is True


@pytest.mark.parametrize("version", ["4.3.2", "4.2.2", "4.4.0", "4.4", "2.3.1"])
def test_fixed_release_is_not_affected(version: str) -> None:
    assert _affected_by_cve(version)["CVE-2026-111115"] is False


def test_version_without_patch_level_is_undecided_if_a_patch_fixed_it() -> None:
    assert _affected_by_cve("4.3")["CVE-2026-111115"] is None


@pytest.mark.parametrize(
    ("ticket", "affected", "fixed"),
    [
        ("KAFKA-20979", ["4.1.0", "4.2.2", "4.3.1"], ["4.0.1", "4.3.2", "4.4.0"]),
        ("KAFKA-20732", ["3.9.1", "4.2.2", "4.3.1"], ["3.8.1", "4.3.2", "4.4.0"]),
        ("KAFKA-13773", ["2.8.1", "3.1.2", "3.2.0"], ["2.7.2", "3.2.1", "3.3.0"]),
        ("KAFKA-13636", ["2.8.1", "3.0.0", "3.1.0"], ["2.3.1", "2.8.2", "3.0.1", "3.2.0"]),
    ],
)
def test_fault_is_in_the_releases_before_its_fix(
    ticket: str, affected: list[str], fixed: list[str]
) -> None:
    (bug,) = (defect for defect in known_bugs() if defect.id == ticket)
    assert [bug.affects(version) for version in affected] == [True] * len(affected)
    assert [bug.affects(version) for version in fixed] == [False] * len(fixed)


def test_every_defect_has_a_short_description_in_both_languages() -> None:
    for defect in (*known_bugs(), *known_vulnerabilities()):
        assert re.fullmatch(rf"[a-z].{{10,70}} \({defect.id}\)", defect.description.render("en"))
        assert re.fullmatch(rf".{{5,40}}[가-힣] \({defect.id}\)", defect.description.render("ko"))
