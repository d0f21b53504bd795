"""kafkalint's pre-commit hook, run by the real pre-commit."""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from directories import commit, git, write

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


COMPOSE = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    volumes: ["first:/data"]
    environment: {KAFKA_LOG_DIRS: /data/logs}
volumes: {first: }
"""
HOOKS = f"""\
repos:
  - repo: local
    hooks:
      - id: kafkalint
        name: kafkalint
        entry: {sys.executable} -m kafkalint check --env production --since HEAD
        language: system
        pass_filenames: false
"""


@pytest.mark.parametrize("attempt", ["git add -A && git commit -m Move", "git commit -am Move"])
def test_printed_command_commits_an_effect_that_the_hook_stops(
    tmp_path: Path, attempt: str
) -> None:
    project = tmp_path / "project"
    write(project, {"compose.yml": COMPOSE, ".pre-commit-config.yaml": HOOKS})
    base = commit(project)
    environment = {**os.environ, "PRE_COMMIT_HOME": str(tmp_path / "home")}

    def shell(command: str) -> subprocess.CompletedProcess[str]:
        words = ["sh", "-c", f"exec 2>&1; {command}"]
        return subprocess.run(
            words, cwd=project, env=environment, capture_output=True, text=True, check=False
        )

    shell(f"{sys.executable} -m pre_commit install").check_returncode()
    write(project, {"compose.yml": COMPOSE.replace("first", "second")})
    stopped = shell(attempt)
    assert stopped.returncode == 1, stopped.stdout

    command = re.findall(r"git commit (?:.*\\\n)*.*", stopped.stdout)[0]
    shell(command.replace("REASON", "the data is copied")).check_returncode()

    assert git("status", "--porcelain", directory=project) == ""
    check = shell(f"{sys.executable} -m kafkalint check --env production --since {base}")
    assert check.returncode == 0, check.stdout
