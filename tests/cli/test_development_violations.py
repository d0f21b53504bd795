"""The low violations of a development cluster stay out of the way in CI."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from pathlib import Path

import pytest
from directories import commit

from kafkalint.cli import run

BROKER = "broker.id=1\nzookeeper.connect=zk:2181\nlog.dirs=/srv/kafka\n"
CHECK = ("check", "--env=development", "--select=guide")


@pytest.fixture(autouse=True)
def project(tree: Callable[[Mapping[str, str]], Path]) -> Path:
    return tree({"server.properties": BROKER})


def output(name: str, *options: str) -> str:
    run([*CHECK, *options, f"--format={name}=../report"])
    return Path("../report").read_text(encoding="utf-8")


def test_they_are_in_sarif_but_not_annotated() -> None:
    assert json.loads(output("sarif"))["runs"][0]["results"]
    assert output("github") == ""
    assert json.loads(output("gitlab")) == []


def test_they_are_annotated_if_they_fail_the_check() -> None:
    assert "::notice file=server.properties" in output("github", "--fail-on=low")
    assert json.loads(output("gitlab", "--fail-on=low"))


def test_they_are_not_new_after_another_edit(project: Path) -> None:
    base = commit(project)
    Path("server.properties").write_text(f"{BROKER}num.io.threads=4\n")
    assert run([*CHECK, "--fail-on=low"]) == 1
    assert run([*CHECK, "--fail-on=low", f"--since={base}"]) == 0


def test_their_baseline_does_not_count_for_production() -> None:
    run([*CHECK, "--write-baseline=baseline.json"])
    assert run([*CHECK, "--baseline=baseline.json", "--fail-on=low"]) == 0
    assert run([*CHECK, "--baseline=baseline.json", "--env=production"]) == 1
