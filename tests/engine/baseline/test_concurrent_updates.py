"""Runs that update one baseline at the same time lose no entry."""

import json
import subprocess
import sys
from pathlib import Path

import pytest
from directories import Tree
from invocation import run_cli

from kafkalint.engine import baseline
from kafkalint.workspace import locks

pytestmark = pytest.mark.usefixtures("tree")

FILE = "accepted.json"
WRITE = ("--write-baseline", FILE)


def topic(name: str, replicas: int = 1) -> dict[str, str]:
    text = (
        f'provider "kafka" {{ bootstrap_servers = ["{name}.example.org:9093"] }}\n'
        f'resource "kafka_topic" "a" {{\n  name = "{name}"\n  replication_factor = {replicas}\n}}\n'
    )
    return {f"{name}/main.tf": text}


def units() -> set[str]:
    return {entry["unit"] for entry in json.loads(Path(FILE).read_text())["findings"]}


@pytest.mark.parametrize("exists", [True, False])
def test_changed_file_is_not_replaced(tree: Tree, exists: bool) -> None:
    tree(topic("a") | ({FILE: ""} if exists else {}))
    outdated = baseline.read_for_update(FILE)
    run_cli("check", *WRITE)

    with pytest.raises(baseline.ChangedError):
        baseline.write(outdated)

    assert units() == {"a"}


@pytest.mark.parametrize("options", [WRITE, ("--baseline", FILE, "--prune-baseline")])
def test_update_starts_again_after_another_one(
    tree: Tree, monkeypatch: pytest.MonkeyPatch, options: tuple[str, ...]
) -> None:
    tree(topic("a") | topic("b"))
    run_cli("check", "a", *WRITE)
    tree(topic("a", replicas=3))
    write = baseline.write

    def write_after_another_run(content: baseline.Baseline) -> None:
        monkeypatch.setattr(baseline, "write", write)
        run_cli("check", "b", *WRITE)
        write(content)

    monkeypatch.setattr(baseline, "write", write_after_another_run)

    assert run_cli("check", "a", *options).status == 0
    assert units() == {"b"}


@pytest.mark.slow
def test_parallel_runs_keep_all_entries(tree: Tree) -> None:
    names = {"a", "b", "c", "d"}
    for name in names:
        tree(topic(name))

    commands = [[sys.executable, "-m", "kafkalint", "check", name, *WRITE] for name in names]
    runs = [subprocess.Popen(command, stdout=subprocess.DEVNULL) for command in commands]

    assert [run.wait() for run in runs] == [0] * len(names)
    assert units() == names
    assert {path.name for path in Path().iterdir()} == {FILE, *names}


def test_advice_removes_a_lock_that_was_left(tree: Tree, monkeypatch: pytest.MonkeyPatch) -> None:
    tree(topic("a") | {f"{FILE}.kafkalint-lock": ""})
    monkeypatch.setattr(locks, "_ATTEMPTS", 2)

    result = run_cli("check", *WRITE)

    assert result.status == 2
    assert not Path(FILE).exists()
    Path(result.stderr.partition("delete ")[2].strip()).unlink()
    assert run_cli("check", *WRITE).status == 0
