"""Each file in gallery.py is parsed or rejected with a helpful error, within resource limits."""

import os
import re
import subprocess
import sys
from pathlib import Path

import gallery
import pytest
from gallery import HOSTILE, SMALL, Broken

pytestmark = pytest.mark.conformance

MEGABYTES = 300
HINTS = ("Skip the file with --exclude", "above its first use", "`terraform fmt`")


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
    megabytes, message = run.stdout.split(" ", 1)
    if broken.error_pattern:
        assert re.search(broken.error_pattern, message)
        assert any(hint in message for hint in HINTS)
    else:
        assert message.strip() == ""
    assert float(megabytes) < MEGABYTES


@pytest.mark.parametrize("broken", SMALL, ids=lambda broken: broken.name)
def test_a_broken_file_is_read_or_refused_with_words_that_help(broken: Broken) -> None:
    message = gallery.error_message(broken, broken.make())

    assert re.search(broken.error_pattern, message) if broken.error_pattern else message == ""
