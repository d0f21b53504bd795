"""Run the installed `terraform`, if there is one, to compare kafkalint's results with it."""

import json
import os
import shutil
import subprocess
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest

TERRAFORM = shutil.which("terraform")
needed = pytest.mark.skipif(not TERRAFORM, reason="terraform is not installed")


def run(directory: Path, *arguments: str, stdin: str = "") -> str:
    """Run `terraform` without the user's CLI configuration, and return its standard output."""
    (directory / "empty.tfrc").touch()
    return subprocess.run(
        [TERRAFORM or "terraform", *arguments],
        input=stdin,
        capture_output=True,
        text=True,
        cwd=directory,
        timeout=60,
        check=True,
        env={
            **os.environ,
            "TF_CLI_CONFIG_FILE": str(directory / "empty.tfrc"),
            "CHECKPOINT_DISABLE": "1",
        },
    ).stdout


def values(directory: Path, expressions: Sequence[str]) -> list[Any]:
    """Return the values of the expressions, as `terraform console` evaluates them."""
    output = run(directory, "console", stdin=f"jsonencode([{', '.join(expressions)}])\n")
    found: list[Any] = json.loads(json.loads(output))
    return found
