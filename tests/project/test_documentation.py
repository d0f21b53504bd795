"""The manual has no stale page and no dead link, and its site builds without warnings."""

import os
import re
import runpy
import subprocess
import sys
from pathlib import Path

import pytest
from directories import CHECKOUT
from transcripts import BLOCK, assert_current

from kafkalint.engine.rules import catalogue

PAGES = sorted(
    path.relative_to(CHECKOUT).as_posix()
    for pattern in ("*.md", "docs/**/*.md", "examples/**/*.md", "bench/*.md", "rules/*.md")
    for path in CHECKOUT.glob(pattern)
)


def prose(page: Path) -> str:
    return BLOCK.sub("", page.read_text(encoding="utf-8"))


def anchors(page: Path) -> set[str]:
    """Return the anchors that GitHub gives the headings of a page."""
    headings = re.findall(r"(?m)^#+ (.*)", prose(page))
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


@pytest.mark.parametrize("name", PAGES)
def test_links_lead_to_files_and_headings_of_the_repository(name: str, checkout: Path) -> None:
    page = checkout / name
    without_code = re.sub(r"`[^`\n]*`", "", prose(page))
    for link in re.findall(r"\]\((?!https?:)([^)\s]+)\)", without_code):
        path, _, anchor = link.partition("#")
        target = page.parent / path if path else page
        assert target.exists(), link
        assert not anchor or anchor in anchors(target), link


def test_index_leads_to_every_page_of_the_manual(checkout: Path) -> None:
    index = prose(checkout / "docs/index.md")
    manual = [name for name in PAGES if re.match(r"docs/(?!dev/|index)", name)]

    assert [name for name in manual if f"({name.removeprefix('docs/')})" not in index] == []


def test_generated_parts_are_current(checkout: Path, update: bool) -> None:
    script = runpy.run_path(str(checkout / "maintenance/reference_pages.py"))

    for page in script["PAGES"]:
        assert_current(page, script["with_generated"](page.read_text(encoding="utf-8")), update)


@pytest.mark.conformance
def test_the_documentation_has_a_page_for_each_rule(checkout: Path, tmp_path: Path) -> None:
    run = subprocess.run(
        [sys.executable, "-m", "mkdocs", "build", "--strict", "--site-dir", tmp_path / "site"],
        cwd=checkout,
        capture_output=True,
        text=True,
        env={**os.environ, "PYTHONPATH": str(checkout)},
        check=False,
    )

    assert run.returncode == 0, run.stderr
    pages = {path.parent.name for path in (tmp_path / "site/rules").glob("*/index.html")}
    assert pages == {rule.id for rule in catalogue.load()}
    page = (tmp_path / "site/rules/min-isr-too-low/index.html").read_text(encoding="utf-8")
    assert "One replica is enough to acknowledge a write" in page
    assert page.index('id="finding"') < page.index("<blockquote>") < page.index('id="fix"')
    assert "prowler" in (tmp_path / "site/index.html").read_text(encoding="utf-8")
