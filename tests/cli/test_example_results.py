"""`kafkalint rules --test` runs the examples of custom rules."""

import json
from pathlib import Path

import pytest
from invocation import Cli, CommandResult

RULE = """\
id: few-io-threads
for: broker
require: broker["num.io.threads"] >= 8
message: Too few threads.
"""


def broker(threads: str) -> str:
    return f"process.roles=broker,controller\nnode.id=1\nnum.io.threads={threads}\n"


def run(cli: Cli, examples: list[dict[str, object]], *options: str) -> CommandResult:
    text = RULE
    if examples:
        text += "examples:\n" + "".join(f"  - {json.dumps(example)}\n" for example in examples)
    files = {"house/few-io-threads.yaml": text}
    return cli("rules", "--test", "--rules", "house", *options, files=files)


@pytest.mark.parametrize("expected", ["good", "bad", "undecided"])
@pytest.mark.parametrize(
    ("threads", "actual"), [("8", "good"), ("2", "bad"), ("${N}", "undecided")]
)
def test_example_passes_only_with_its_verdict(
    cli: Cli, expected: str, threads: str, actual: str
) -> None:
    result = run(cli, [{expected: "server.properties", "text": broker(threads)}])

    if expected == actual:
        assert (result.status, result.stdout) == (0, "1 of 1 example passed\n")
    else:
        text = " ".join(result.stdout.split())
        assert result.status == 1
        assert text.startswith("house/few-io-threads.yaml:6: ")
        assert f"should be {expected}, but is {actual}" in text


def test_example_without_a_cluster_fails(cli: Cli) -> None:
    result = run(cli, [{"good": "notes.txt", "text": "nothing"}], "--format", "json")

    (example,) = result.json["rules"][0]["examples"]
    assert result.status == 1
    assert (example["line"], example["actual"], example["passed"]) == (6, "no-cluster", False)


def test_nothing_to_run_is_incomplete(cli: Cli) -> None:
    assert cli("rules", "--test").status == 3
    result = run(cli, [])

    assert result.status == 3
    assert "few-io-threads has no examples" in result.stdout


def test_configured_severity_changes_no_verdict(cli: Cli) -> None:
    Path(".kafkalint.yaml").write_text("severity: {few-io-threads: off}\n")

    assert run(cli, [{"bad": "server.properties", "text": broker("2")}]).status == 0


@pytest.mark.parametrize(
    "path", ["{0}/x", "before/{0}/x", "a/../../x", ".git/config", "a/.GIT./x", "C:x", "..\\x"]
)
@pytest.mark.parametrize("key", ["good", "files", "check"])
def test_paths_cannot_leave_the_directory(cli: Cli, tmp_path: Path, key: str, path: str) -> None:
    path = path.format(tmp_path)
    example: dict[str, object] = {"good": "server.properties", "text": broker("8")}
    example[key] = {path: broker("8")} if key == "files" else path
    if key == "check" and path.startswith("before/"):
        example[key] = path.removeprefix("before/")

    result = run(cli, [example])

    assert result.status == 2
    assert "few-io-threads.yaml:6:" in result.stderr
    assert "must be a relative path" in result.stderr
    assert not (tmp_path / "x").exists()


@pytest.mark.parametrize(
    "fields",
    [
        {"files": {"a": "x", "a/b": "y"}},
        {"files": {"": "x"}},
        {"files": {"a": "x"}, "check": "missing"},
        {"files": {"a": "x"}, "check": "-"},
        {"files": {"snapshot.yaml": "["}},
        {"files": {"snapshot.yaml": "[1]"}},
        {"files": {"snapshot.yaml": "brokers: 1"}},
    ],
)
def test_invalid_example_is_a_usage_error(cli: Cli, fields: dict[str, object]) -> None:
    result = run(cli, [{"good": "compose", **fields}])

    assert result.status == 2
    assert "few-io-threads.yaml:6:" in result.stderr
