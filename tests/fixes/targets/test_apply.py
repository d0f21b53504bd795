"""`fix --new` verifies each configuration step before applying it; a step may create files."""

import subprocess
from collections.abc import Callable
from functools import partial
from pathlib import Path
from unittest.mock import Mock

import pytest
from directories import Tree
from invocation import run_cli

from kafkalint.cli import proposed_edits
from kafkalint.fixes.editing.draft import Draft, TargetStep
from kafkalint.fixes.targets import apply
from kafkalint.model import Cluster

type Write = Callable[[Cluster, Draft], None]
type Fix = Callable[..., tuple[str, str]]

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


def _write_clusters(tree: Tree, *names: str) -> None:
    Path("server.properties").unlink()
    tree({f"{name}/server.properties": BROKER.replace("kafka:", f"{name}:") for name in names})


def _append(line: str, cluster: Cluster, draft: Draft) -> None:
    draft.replace([draft.source(cluster.path).inserted(0, [line])])


def test_one_audit_verifies_a_step_of_all_clusters(
    tree: Tree, fix: Fix, monkeypatch: pytest.MonkeyPatch
) -> None:
    _write_clusters(tree, "east", "north", "west")
    audit = Mock(wraps=proposed_edits.audit_with_sources)
    monkeypatch.setattr(proposed_edits, "audit_with_sources", audit)

    diff, _ = fix(partial(_append, "num.io.threads=4"), "--new")

    assert diff.count("+num.io.threads=4") == 3
    assert {len(call.args[1].contents) for call in audit.call_args_list} == {0, 3}


@pytest.mark.slow
def test_step_that_breaks_one_cluster_is_kept_for_the_others(tree: Tree, fix: Fix) -> None:
    _write_clusters(tree, "east", "north", "west")

    def write(cluster: Cluster, draft: Draft) -> None:
        threads = 0 if cluster.path.startswith("north") else 4
        _append(f"num.io.threads={threads}", cluster, draft)

    diff, errors = fix(write, "--new")

    assert diff.count("+num.io.threads") == diff.count("+num.io.threads=4") == 2
    assert errors.count("the edit would cause") == 1


def test_clusters_that_create_the_same_file_get_one_each(tree: Tree, fix: Fix) -> None:
    _write_clusters(tree, "east", "west")

    fix(create_notes, "--new", "--write")

    assert sorted(map(str, Path().glob("notes*"))) == ["notes-2.txt", "notes.txt"]


@pytest.mark.slow
@pytest.mark.parametrize("stage", ["checking", "linking"])
def test_running_out_of_memory_writes_nothing(
    fix: Fix, monkeypatch: pytest.MonkeyPatch, stage: str
) -> None:
    def exhaust_memory(cluster: Cluster, draft: Draft) -> None:
        create_notes(cluster, draft)
        target = "engine.evaluation.evaluate" if stage == "checking" else "audit.pipeline.link"
        monkeypatch.setattr(f"kafkalint.{target}", Mock(side_effect=MemoryError))

    written, errors = fix(
        exhaust_memory, "--new", "--write", "--select", "auto-create-topics-enabled"
    )

    assert written == ""
    assert errors.startswith("kafkalint: incomplete: this takes too much memory")
    assert Path("server.properties").read_text() == BROKER
