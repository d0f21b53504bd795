"""Every file of the gallery is read or refused with words that help, soon and in little memory."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from pathlib import Path

import gallery
import pytest
from gallery import HOSTILE, SMALL, Broken

pytestmark = pytest.mark.conformance

SECONDS = 4.0
MEGABYTES = 300
REMEDIES = ("Skip the file with --exclude", "above its first use", "`terraform fmt`")


@pytest.mark.parametrize("broken", HOSTILE, ids=lambda broken: broken.name)
def test_a_hostile_file_is_read_or_refused_within_limits(broken: Broken, checkout: Path) -> None:
    run = subprocess.run(
        [sys.executable, gallery.__file__, broken.name],
        capture_output=True,
        text=True,
        env={**os.environ, "PYTHONPATH": f"{checkout}{os.pathsep}{checkout / 'tests/support'}"},
        check=False,
    )

    assert run.returncode == 0, run.stderr
    seconds, megabytes, said = run.stdout.split(" ", 2)
    if broken.says:
        assert re.search(broken.says, said)
        assert any(remedy in said for remedy in REMEDIES)
    else:
        assert said.strip() == ""
    assert float(seconds) < SECONDS
    assert float(megabytes) < MEGABYTES


@pytest.mark.parametrize("broken", SMALL, ids=lambda broken: broken.name)
def test_a_broken_file_is_read_or_refused_with_words_that_help(broken: Broken) -> None:
    said = gallery.said(broken, broken.make())

    assert re.search(broken.says, said) if broken.says else said == ""
