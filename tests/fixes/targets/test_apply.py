"""`fix --new` verifies each configuration step before applying it; a step may create files."""

from __future__ import annotations

import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest
from directories import Tree
from invocation import run_cli

from kafkalint.fixes.editing.draft import Draft, TargetStep
from kafkalint.fixes.targets import apply
from kafkalint.model import Cluster

Write = Callable[[Cluster, Draft], None]
Fix = Callable[..., tuple[str, str]]

BROKER = """\
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@kafka:9093
listeners=PLAINTEXT://kafka:9092,CONTROLLER://kafka:9093
controller.listener.names=CONTROLLER
offsets.topic.replication.factor=1
log.dirs=/var/lib/kafka
"""


@pytest.fixture
def fix(tree: Tree, monkeypatch: pytest.MonkeyPatch) -> Fix:
    """Return a function that runs `fix --select tls` with a stub step; it returns both streams."""
    tree({"server.properties": BROKER})

    def with_step(write: Write, *options: str) -> tuple[str, str]:
        monkeypatch.setattr(apply, "STEPS", (TargetStep(("tls",), lambda _: True, write),))
        result = run_cli("fix", "--select", "tls", *options)
        return result.stdout, " ".join(result.stderr.split())

    return with_step


def create_notes(cluster: Cluster, draft: Draft) -> None:
    draft.create("notes.txt", "new\n")
    draft.ask("Issue a certificate.")


def test_diff_creates_the_file_and_lists_what_to_supply(fix: Fix) -> None:
    diff, errors = fix(create_notes, "--new")
    assert "What you must supply 1. Issue a certificate. 2. " in errors
    subprocess.run(["git", "apply"], input=diff, text=True, check=True)
    assert Path("notes.txt").read_text() == "new\n"


def test_new_file_replaces_no_existing_one(fix: Fix) -> None:
    Path("notes.txt").write_text("old\n")
    fix(create_notes, "--new", "--write")
    assert [Path(name).read_text() for name in ("notes.txt", "notes-2.txt")] == ["old\n", "new\n"]


def test_running_cluster_gets_no_security_step(fix: Fix) -> None:
    assert "notes.txt" not in fix(create_notes, "--unsafe")[0]


def test_step_that_breaks_the_cluster_is_discarded_as_a_whole(fix: Fix) -> None:
    def write(cluster: Cluster, draft: Draft) -> None:
        create_notes(cluster, draft)
        draft.replace([draft.source("server.properties").inserted(0, ["num.io.threads=0"])])

    diff, errors = fix(write, "--new")
    assert diff == ""
    assert "the edit would cause" in errors
    assert "certificate" not in errors


def test_crash_of_a_step_keeps_the_other_edits(fix: Fix) -> None:
    def crash(cluster: Cluster, draft: Draft) -> None:
        raise KeyError("listener")

    diff, errors = fix(crash, "--new", "--select", "auto-create-topics-enabled")
    assert "+auto.create.topics.enable=false" in diff
    assert "writing tls" in errors
