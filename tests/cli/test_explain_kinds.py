"""`kafkalint explain KIND` lists the fields that custom rules can use, such as a listener's."""

from __future__ import annotations

from pathlib import Path

import pytest
from invocation import Cli, run_cli

from kafkalint.cli.pages import rule_page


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
    fields = page[page.index("Fields") : page.index("Derived fields")]
    assert ["port", "int"] in [line.split() for line in fields]
    assert ["node", "Node"] in [line.split() for line in fields]


def test_fact_shows_type_and_description() -> None:
    page = page_lines("listener")
    derived = page[page.index("Derived fields") :]
    (fact,) = [line for line in derived if line.startswith("  has_truststore ")]
    assert fact.split(maxsplit=1)[1] == "bool: Whether the listener may have a truststore."


def test_field_types_have_pages() -> None:
    page = page_lines("Container")
    assert page[1] == "part of the model that rules read"
    assert any(line.split() == ["image", "Image"] for line in page)


@pytest.mark.parametrize("kind", rule_page.kinds())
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
    assert set(rule_page.kinds()) <= named
