"""The documentation site builds without warnings, and has a page for each rule."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest

from kafkalint.engine.rules import catalogue

pytestmark = pytest.mark.conformance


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
