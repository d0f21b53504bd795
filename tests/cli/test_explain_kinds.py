"""`kafkalint explain KIND` lists the fields that custom rules can use, such as a listener's."""

import re
from pathlib import Path

import pytest
from invocation import Cli, run_cli

from kafkalint.cli.pages import kind_page
from kafkalint.engine.expression import checker


def page_lines(name: str) -> list[str]:
    result = run_cli("explain", name)
    assert result.status == 0
    return result.stdout.splitlines()


@pytest.fixture(autouse=True)
def _columns(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("COLUMNS", "90")


def test_kind_page_shows_description_and_fields() -> None:
    page = page_lines("listener")
    assert page[:2] == ["listener", "what a rule can check, with `for: listener`"]
    fields = page[page.index("Fields") : page.index("Listeners")]
    assert ["port", "int"] in [line.split() for line in fields]
    assert ["node", "Node"] in [line.split() for line in fields]


def test_fact_shows_type_and_description() -> None:
    page = page_lines("listener")
    derived = page[page.index("Security") :]
    (fact,) = [line for line in derived if line.startswith("  has_truststore ")]
    assert fact.split(maxsplit=1)[1] == "bool: Whether the listener may have a truststore."


def test_fields_of_a_cluster_are_in_sections() -> None:
    heading_of = {}
    heading = ""
    for line in page_lines("cluster"):
        if line[:1].isalpha():
            heading = line
        elif line[2:3].isalpha():
            heading_of[line.split()[0]] = heading

    assert heading_of["name"] == "Fields"
    assert heading_of["broker_count"] == "Nodes, quorum and platform"
    assert heading_of["alerts"] == heading_of["watches_consumer_lag"] == "Monitoring"


def test_attributes_are_described_beside_their_names() -> None:
    page = page_lines("broker")

    assert not any("Attributes:" in line for line in page)
    assert any(line.split()[:3] == ["memory_limit", "int:", "The"] for line in page)


def test_sizes_and_durations_state_their_unit() -> None:
    is_amount = re.compile(
        r"size|memory|bytes|_ms|seconds|grace|period$|duration|timeout|interval"
        r"|^(?:total|usable|sent|request|accepted|silent|behind|newest|end|expiry|taken_at)$"
    )
    unit = re.compile(r"\b(?:bytes|GiB|ms|(?:milli)?seconds|hours|number of)\b")
    undocumented = []
    for name, subject_class in kind_page.reachable_classes().items():
        for field, field_type in checker.field_types(subject_class).items():
            is_number = str(field_type) in ("int", "double")
            has_unit = unit.search(kind_page.meaning_of(subject_class, field))
            if is_number and is_amount.search(field) and not has_unit:
                undocumented.append(f"{name}.{field}")

    assert undocumented == []


def test_field_types_have_pages() -> None:
    page = page_lines("Container")
    assert page[1] == "part of the model that rules read"
    assert any(line.split() == ["image", "Image"] for line in page)


@pytest.mark.slow
@pytest.mark.parametrize("kind", kind_page.kinds())
def test_every_kind_has_a_page_that_keeps_to_its_width(kind: str) -> None:
    page = page_lines(kind)
    assert "Fields" in page
    assert [line for line in page if len(line) > 90] == []


def test_misspelt_kind_is_reported(cli: Cli) -> None:
    result = cli("explain", "listner")
    assert result.status == 2
    assert "did you mean 'listener'" in result.stderr


def test_the_documentation_names_every_kind(checkout: Path) -> None:
    document = (checkout / "docs/reference/rule-files.md").read_text(encoding="utf-8")
    section = document.partition("## Subjects")[2].partition("\n## ")[0]
    named = {word.strip("`") for word in section.replace(",", " ").split() if word[0] == "`"}
    assert set(kind_page.kinds()) <= named
