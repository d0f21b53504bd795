"""A process pool gives the same reports as one process."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from folders import write

from kafkalint import reporters

PROGRAM = """\
import sys
from kafkalint.cli import run
from kafkalint.core import process_pool
from kafkalint.engine import evaluation

def no_fallback(function, items):
    assert not items, "the workers failed"
    print("forked")
    return ()

process_pool.map = no_fallback
evaluation.CLUSTERS_PER_WORKER = 2
evaluation.forkable_cores = lambda: int(sys.argv[1])
sys.exit(run(sys.argv[2:]))
"""
FILES = {
    ".kafkalint.yaml": """\
suppress:
  - {rule: zookeeper-mode-deprecated, reason: the migration is planned}
  - {rule: replication-factor-below-three, subject: topic removed, reason: only tests use it}
""",
    "legacy/server.properties": """\
broker.id=1
zookeeper.connect=zk-1.example.com:2181
# kafkalint: ignore[durability] metrics may be lost
unclean.leader.election.enable=true
# kafkalint: ignore[storage]
log.dirs=/tmp/kafka-logs
ssl.keystore.password=Zx81-hunter-77
""",
}


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux forks workers")
@pytest.mark.parametrize("language", ["en", "ko"])
def test_reports_do_not_depend_on_the_number_of_workers(
    tmp_path: Path, checkout: Path, language: str
) -> None:
    project = Path(shutil.copytree(checkout / "examples", tmp_path / "project"))
    write(project, FILES)

    def reports(cores: int) -> dict[str, str]:
        paths = {name: tmp_path / f"{cores}.{name}" for name in reporters.names()}
        options = [f"--format={name}={path}" for name, path in paths.items()]
        options += ["--env=production", "--full", f"--lang={language}"]
        result = subprocess.run(
            [sys.executable, "-c", PROGRAM, str(cores), "check", *options],
            cwd=project,
            env={**os.environ, "PYTHONPATH": str(checkout)},
            capture_output=True,
            text=True,
        )
        assert (result.returncode, result.stderr) == (1, "")
        assert ("forked" in result.stdout) is (cores > 1)
        return {name: path.read_text() for name, path in paths.items()}

    parallel = reports(2)

    assert parallel == reports(1)
    for text in ("metrics may be lost", "the migration is planned", "it has no reason"):
        assert text in parallel["json"]
