"""Terraform's `fileset` matches the same files as in OpenTofu, or its result is unknown."""

import json
import subprocess

import pytest
from directories import Tree
from invocation import CommandResult, run_cli
from tools import require

FILES = ["a.yaml", "topics/.b.yaml", "topics/c1.json", "topics/d.yaml", "topics/eu/e.yaml"]
MATCHES = {
    (".", "*.yaml"): ["a.yaml"],
    (".", "topics/*.yaml"): ["topics/.b.yaml", "topics/d.yaml"],
    (".", "./topics/d.yaml"): ["topics/d.yaml"],
    (".", "/topics//?.yaml"): ["topics/d.yaml"],
    (".", "**/*.json"): ["topics/c1.json"],
    (".", "**/?.yaml"): ["a.yaml", "topics/d.yaml", "topics/eu/e.yaml"],
    (".", "**.yaml"): ["a.yaml"],
    (".", "*/*/*"): ["topics/eu/e.yaml"],
    (".", "topic?/c[0-9].*"): ["topics/c1.json"],
    (".", "topics/[a-d]*.{yaml,json}"): ["topics/c1.json", "topics/d.yaml"],
    (".", "missing/*"): [],
    ("topics", "*"): [".b.yaml", "c1.json", "d.yaml"],
    ("topics/", "**"): [".b.yaml", "c1.json", "d.yaml", "eu/e.yaml"],
    ("topics", "../*.yaml"): ["../a.yaml"],
}
TOPIC = """\
resource "kafka_topic" "orders" {{
  name               = "orders"
  partitions         = 6
  replication_factor = join(",", fileset("{}", "{}")) == "{}" ? 1 : 3
}}
"""


@pytest.fixture(autouse=True)
def _files(tree: Tree) -> None:
    tree(dict.fromkeys(FILES, "{}\n"))


def check_fileset(directory: str, pattern: str, expected: list[str]) -> CommandResult:
    """Run `check` on a topic that has a finding only if `fileset` returns `expected`."""
    files = {"main.tf": TOPIC.format(directory, pattern, ",".join(expected))}
    return run_cli("check", "--select=replication-factor-below-two", "--format=json", files=files)


@pytest.mark.slow
@pytest.mark.parametrize(("directory", "pattern"), MATCHES)
def test_matching_files(directory: str, pattern: str) -> None:
    assert check_fileset(directory, pattern, MATCHES[directory, pattern]).status == 1


@pytest.mark.parametrize(
    ("directory", "pattern", "reason"),
    [
        (".", "{a,b}.{yaml,yml}", "this pattern of fileset"),
        (".", "[^b].yaml", "this pattern of fileset"),
        ("top*", "*.yaml", "this pattern of fileset"),
        (".", "../shared/*.yaml", "outside the checked directory"),
    ],
)
def test_other_patterns_are_unknown(directory: str, pattern: str, reason: str) -> None:
    result = check_fileset(directory, pattern, [])

    assert result.status != 1
    assert reason in str(result.json["undecided"])


@pytest.mark.conformance
def test_opentofu_finds_the_same_files() -> None:
    require("tofu")
    calls = ", ".join(f'fileset("{directory}", "{pattern}")' for directory, pattern in MATCHES)
    answer = subprocess.check_output(["tofu", "console"], input=f"jsonencode([{calls}])", text=True)
    assert json.loads(json.loads(answer)) == list(MATCHES.values())
