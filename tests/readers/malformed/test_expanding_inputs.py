"""A small repository cannot make a check take much memory or time."""

import json
import subprocess
import sys
import tracemalloc

import pytest
from directories import Tree
from invocation import Audit, Cli
from resource_usage import limited_backtracking, limited_steps

from kafkalint.audit import Options, audit_paths
from kafkalint.audit.configuration import search
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import verbatim
from kafkalint.engine.report import Report
from kafkalint.reporters.redaction import Redaction
from kafkalint.workspace import discovery

pytestmark = pytest.mark.conformance


BROKER = "process.roles=broker\nnode.id=1\nlisteners=PLAINTEXT://:9092\n"
POD = "apiVersion: v1\nkind: Pod\nspec: {containers: [{name: kafka, image: apache/kafka}]}\n"
CLUSTER = 'resource "aws_msk_cluster" "orders" {{\n  cluster_name = {}\n}}\n'
SPACES = 'replace(format("%500s", ""), " ", format("%600s", ""))'


def chart(template: str) -> dict[str, str]:
    return {"Chart.yaml": "name: kafka\n", "values.yaml": "", "templates/pod.yaml": POD + template}


@pytest.mark.parametrize(
    "files",
    [
        chart('{{ $x := mustRepeat 400000000 "x" }}'),
        chart('{{ $x := repeat -9000000000 "x" }}{{ $y := repeat 400000000 "x" }}'),
        chart("{{ range until 20000 }}" + "#" * 15_000 + "{{ end }}"),
        {"main.tf": CLUSTER.format(f'replace(format("%1500s", ""), "/./", {SPACES})')},
        {"empty.yml": "\n" * 1_000_000},
    ],
    ids=["mustRepeat", "negative count", "loop", "replace with a pattern", "empty lines"],
)
def test_text_that_expands_takes_little_memory(tree: Tree, files: dict[str, str]) -> None:
    tree(files)
    tracemalloc.start()
    try:
        audit_paths(["."], Options(select=("authorizer-missing",)))
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()

    assert peak < 150_000_000


def test_a_long_comment_does_not_hold_up_the_search_for_secrets(audit: Audit, tree: Tree) -> None:
    tree({"compose.yml": f"services:\n  kafka: [\n# -u{'=' * 5_000}\n"})

    with limited_backtracking(2_000_000):
        report = audit()

    assert report.incomplete


def test_copies_of_a_large_file_are_not_all_read(
    audit: Audit, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(discovery, "_MOST_BYTES", 2 * len(BROKER))

    report = audit({f"{number}/server.properties": BROKER for number in range(9)})

    assert len(report.clusters) == 3
    assert report.incomplete


@pytest.mark.skipif(sys.platform != "linux", reason="other systems do not enforce the limit")
def test_a_reader_that_takes_too_much_memory_leaves_the_other_files(tree: Tree) -> None:
    directory = tree({"server.properties": BROKER, "main.tf": CLUSTER.format('"orders"')})
    program = (
        "from kafkalint import cli\n"
        "from kafkalint.readers import terraform\n"
        "terraform.read = lambda files, workspace: bytearray(3 << 30)\n"
        "cli.main()\n"
    )
    command = [sys.executable, "-c", program, "check", "--format", "json"]

    done = subprocess.run(command, cwd=directory, capture_output=True, text=True, check=False)

    report = json.loads(done.stdout)
    assert report["findings"]
    (notice,) = report["notices"]
    assert notice["path"] == "main.tf"
    assert "too much memory" in notice["message"]


def test_many_entries_of_the_configuration_take_little_time(tree: Tree) -> None:
    entries = "suppress: [&a {rule: image-withdrawn, reason: x}" + ",*a" * 2000 + "]\n"
    tree({"server.properties": BROKER, ".kafkalint.yaml": entries})

    with limited_steps(700_000):
        assert len(search.find(["."]).suppressions) == 2001


def test_secret_with_the_words_of_a_notice_takes_little_time() -> None:
    line = "ssl.key.password=suppression " + "hidden " * 500
    notice = Notice("suppression", "server.properties", 1, verbatim("suppression without effect"))
    redaction = Redaction((), {}, lambda path: line)

    with limited_steps(10_000), limited_backtracking(750_000):
        (shown,) = redaction.report(Report("", "", notices=[notice])).notices

    assert shown.message == "suppression without effect"


def test_fix_that_never_satisfies_its_rule_changes_nothing(cli: Cli, tree: Tree) -> None:
    rule = {
        "id": "never-content",
        "title": "Never content",
        "severity": dict.fromkeys(("production", "test", "development"), "high"),
        "for": "broker",
        "require": 'broker["num.partitions"] == 77',
        "message": "another variable is missing",
        "references": ["https://example.com/rules"],
        "why": "It asks for one more variable each time that it is asked.",
        "fix": {
            "summary": "Add a variable",
            "service": {"environment": {"X{size(broker.container.variables)}": "a"}},
        },
        "examples": [{kind: "a.yml", "text": "x"} for kind in ("bad", "good", "undecided")],
    }
    compose = "services:\n  kafka:\n    image: apache/kafka:4.1.0\n    environment:\n      A: b\n"
    directory = tree({"compose.yml": compose, "rules/never-content.yaml": json.dumps(rule)})

    cli(*"fix --write --unsafe --rules rules --select never-content --env production".split())

    assert (directory / "compose.yml").read_text() == compose
