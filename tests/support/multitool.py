"""Microsoft's SARIF Multitool, which validates SARIF files, and the schema that it includes.

The npm package is about 100 MB, so it is installed once, into the user's cache.
"""

import json
import os
import re
import shutil
import subprocess
from pathlib import Path
from typing import Any

from file_locks import wait_for_lock
from tools import unavailable

VERSION = "5.7.0"
PACKAGES = ("@microsoft/sarif-multitool", "@microsoft/sarif-multitool-linux")
FINDING = re.compile(r": (error|warning|note) ([A-Z]+\d+): (.*)")

IGNORED_NOTES = frozenset(
    {
        "SARIF2002",  # message ids instead of texts: code scanning needs the text
        "SARIF2003",  # version control: the uploader of the report supplies it
        "SARIF2006",  # the schema's address could not be reached
        "SARIF2009",  # rule ids like CS2001: ours are descriptive names
        "SARIF2010",  # a snippet: viewers show the file, and masking its secrets is slow
        "SARIF2011",  # a context region: it may contain secrets
    }
)
"""The SARIF Multitool's recommendations that kafkalint deliberately does not follow."""
NO_RULES = "does not provide a 'rules' property"
"""The SARIF Multitool's note on a report that has no findings, and therefore lists no rules."""
NO_INFORMATION_URI = "does not provide 'informationUri'"
"""The SARIF Multitool's warning that kafkalint has no project URL, which GitHub does not need."""


class Multitool:
    """An installed SARIF Multitool."""

    def __init__(self, directory: Path) -> None:
        package = directory / "node_modules" / PACKAGES[1]
        self.program = package / "Sarif.Multitool"
        self.schema: Any = json.loads((package / "sarif-2.1.0.json").read_text(encoding="utf-8"))

    def validate(self, sarif: Path) -> list[str]:
        """Validate a SARIF file, and return the errors, warnings and notes that we do not ignore.

        The Multitool's exit status is not meaningful, so its output must show that it finished.
        """
        command = [str(self.program), "validate", str(sarif)]
        command += ["--rule-kind", "Sarif;Ghas", "--level", "Error;Warning;Note"]
        environment = {**os.environ, "DOTNET_SYSTEM_GLOBALIZATION_INVARIANT": "1"}
        process = subprocess.run(
            command, capture_output=True, text=True, timeout=300, env=environment, check=False
        )
        assert "1 files scanned" in process.stdout, process.stdout + process.stderr
        assert "Analysis completed successfully" in process.stdout, process.stdout + process.stderr
        findings = FINDING.findall(process.stdout)
        return [
            f"{level} {rule}: {text}"
            for level, rule, text in findings
            if level != "note" or (rule not in IGNORED_NOTES and NO_RULES not in text)
            if NO_INFORMATION_URI not in text
        ]


def install() -> Multitool:
    """Install the SARIF Multitool unless it is cached. Without npm, skip the test (fail in CI)."""
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
    directory = cache / "kafkalint-tests" / f"sarif-multitool-{VERSION}"
    directory.mkdir(parents=True, exist_ok=True)
    with (directory / "lock").open("w") as lock:
        wait_for_lock(lock)  # another test process may be installing it
        if not (directory / "complete").exists():
            _fetch(directory)
    return Multitool(directory)


def _fetch(directory: Path) -> None:
    npm = shutil.which("npm")
    if npm is None:
        unavailable("npm is not installed")
    command = [npm, "install", "--prefix", str(directory), "--ignore-scripts", "--no-audit"]
    command += ["--no-fund", *(f"{name}@{VERSION}" for name in PACKAGES)]
    process = subprocess.run(command, capture_output=True, text=True, timeout=600, check=False)
    if process.returncode:
        unavailable(f"npm cannot install the SARIF multitool: {process.stderr[-300:]}")
    program = directory / "node_modules" / PACKAGES[1] / "Sarif.Multitool"
    program.chmod(0o755)
    (directory / "complete").touch()
