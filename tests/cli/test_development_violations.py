"""Low-severity violations in a development cluster neither fail nor annotate a CI run."""

import json
from pathlib import Path

import pytest
from directories import Tree, commit
from invocation import Cli, run_cli

BROKER = "broker.id=1\nzookeeper.connect=zk:2181\nlog.dirs=/srv/kafka\n"
CHECK = ("check", "--env=development", "--select=guide")


@pytest.fixture(autouse=True)
def project(tree: Tree) -> Path:
    return tree({"server.properties": BROKER})


def report_in(format_name: str, *options: str) -> str:
    run_cli(*CHECK, *options, f"--format={format_name}=../report")
    return Path("../report").read_text(encoding="utf-8")


def test_they_are_in_sarif_but_not_annotated() -> None:
    assert json.loads(report_in("sarif"))["runs"][0]["results"]
    assert report_in("github") == ""
    assert json.loads(report_in("gitlab")) == []


def test_they_are_annotated_if_they_fail_the_check() -> None:
    assert "::notice file=server.properties" in report_in("github", "--fail-on=low")
    assert json.loads(report_in("gitlab", "--fail-on=low"))


def test_they_are_not_new_after_another_edit(cli: Cli, project: Path) -> None:
    base = commit(project)
    Path("server.properties").write_text(f"{BROKER}num.io.threads=4\n")
    assert cli(*CHECK, "--fail-on=low").status == 1
    assert cli(*CHECK, "--fail-on=low", f"--since={base}").status == 0


@pytest.mark.slow
def test_their_baseline_does_not_count_for_production(cli: Cli) -> None:
    cli(*CHECK, "--write-baseline=baseline.json")
    assert cli(*CHECK, "--baseline=baseline.json", "--fail-on=low").status == 0
    assert cli(*CHECK, "--baseline=baseline.json", "--env=production").status == 1
