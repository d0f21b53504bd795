"""The hook, run by pre-commit itself."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from directories import commit

pytestmark = pytest.mark.conformance


def test_hook_checks_all_files_of_a_cluster_when_one_changes(
    checkout: Path, tmp_path: Path
) -> None:
    project = tmp_path / "project"
    shutil.copytree(checkout / "examples/vms", project)
    changed = project / "kafka-3/server.properties"
    changed.write_text(changed.read_text().replace("node.id=3", "node.id=2"))
    commit(project)
    hook = [str(checkout), "kafkalint", "--files", str(changed)]
    done = subprocess.run(
        [sys.executable, "-m", "pre_commit", "try-repo", *hook],
        cwd=project,
        env={**os.environ, "PRE_COMMIT_HOME": str(tmp_path / "home")},
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 1, done.stdout + done.stderr
    assert "[node-id-duplicate" in done.stdout
