"""The layout of the HTML report for `examples/`, as Chromium computes it."""

import html
import json
import os
import re
import subprocess
from pathlib import Path

import pytest
from invocation import Cli
from tools import require

pytestmark = pytest.mark.conformance

# The report allows no scripts, and a window has a minimum width, so it is measured in a frame.
MEASURE = """
onload = () => {
  const page = frames[0].document;
  const all = selector => [...page.querySelectorAll(selector)];
  const right = element => element.getBoundingClientRect().right;
  all("details").forEach(details => details.open = true);
  document.body.textContent = JSON.stringify({
    width: page.documentElement.scrollWidth,
    clients: all(".clients").length,
    overflowing: all(".matrix, .machine, .finding")
      .filter(box => box.scrollWidth > box.clientWidth).map(box => box.className),
    narrowest: Math.min(...all(".machine").map(box => box.offsetWidth)),
    unused: all(".zones").map(zones =>
      right(zones) - Math.max(...[...zones.querySelectorAll(".zone:not(.clients)")].map(right))),
  });
};
"""


@pytest.mark.parametrize("width", [390, 1200])
def test_page_fits_and_drawings_fill_the_width(
    cli: Cli, width: int, checkout: Path, tmp_path: Path
) -> None:
    require("chromium")
    report = html.escape(cli("check", str(checkout / "examples"), "--format", "html").stdout)
    page = tmp_path / "frame.html"
    page.write_text(
        f'<!doctype html><meta charset="utf-8"><script>{MEASURE}</script>'
        f'<iframe width="{width}" height="800" srcdoc="{report}"></iframe>',
        encoding="utf-8",
    )
    command = ["chromium", "--headless", "--disable-gpu", "--hide-scrollbars", "--no-first-run"]
    command += ["--disable-background-networking", "--disable-component-update", "--disable-sync"]
    command += ["--no-sandbox"] if hasattr(os, "geteuid") and os.geteuid() == 0 else []
    command += [f"--user-data-dir={tmp_path / 'profile'}", "--dump-dom", page.as_uri()]

    dom = subprocess.run(command, capture_output=True, text=True, check=True, timeout=120).stdout

    layout = json.loads(re.findall(r"<body>(.*)</body>", dom)[0])
    assert layout["clients"]
    assert layout["width"] == width
    assert layout["overflowing"] == []
    assert layout["narrowest"] >= 200
    assert max(layout["unused"]) < 1
