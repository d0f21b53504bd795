"""A crash loses only the affected part of the audit; the report is still written."""

import json
import subprocess
import sys
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

import pytest
from directories import Tree
from invocation import Cli, run_cli

from kafkalint import reporters
from kafkalint.audit import evaluation, linking
from kafkalint.engine import environments, readiness
from kafkalint.engine.comparison import effects
from kafkalint.engine.evaluation import grouping, ordering
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.model import Cluster, identity
from kafkalint.model.facts import SUBJECTS, topics
from kafkalint.model.facts.availability import failure_outcomes
from kafkalint.readers import compose, terraform
from kafkalint.readers.interface import Reading, SourceFile
from kafkalint.readers.live.snapshot import Acl, Broker, Config, Partition, Snapshot, Topic, to_json
from kafkalint.reporters import html
from kafkalint.reporters.redaction import Redaction
from kafkalint.workspace.access import Workspace

BROKER = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.orders.example:9092
    ports: ["9092:9092"]
"""
TOPIC = """\
resource "kafka_topic" "waybills" {
  name               = "waybills"
  partitions         = 12
  replication_factor = 2
  config = { "min.insync.replicas" = "2" }
}
"""
FILES = {"orders/compose.yml": BROKER, "payments/compose.yml": BROKER, "topics/main.tf": TOPIC}


class CheckRun:
    """Run `kafkalint check`, and keep its exit status, JSON report, text report and stderr."""

    def __init__(self, *arguments: str) -> None:
        formats = ("--format=json=report.json", "--format=text")
        result = run_cli("check", *formats, "--full", *arguments)
        self.status = result.status
        self.errors = result.stderr
        self.text = " ".join(result.stdout.split())  # Undo the line wrapping.
        self.report: Any = json.loads(Path("report.json").read_text())

    @property
    def crashes(self) -> list[Any]:
        return [notice for notice in self.report["notices"] if notice["kind"] == "bug"]

    def paths(self, rule: str) -> set[str]:
        found = (each for each in self.report["findings"] if each["rule"] == rule)
        return {each["locations"][0]["path"] for each in found}


def crash(*_: Any, **__: Any) -> Any:
    raise ValueError("hunter2")


def crash_at(path: str, read: Callable[..., Reading]) -> Callable[..., Reading]:
    """Wrap a reader's `read` function so that it crashes if it is given the file `path`."""

    def reading(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
        assert all(file.path != path for file in files)
        return read(files, workspace)

    return reading


@pytest.fixture(autouse=True)
def _files(tree: Tree) -> None:
    tree(FILES)


@pytest.mark.slow
def test_a_crash_says_that_it_is_a_bug_where_it_is_and_how_to_report_it(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(failure_outcomes, "replication_factor", crash)
    outcome = CheckRun()

    notice = next(each for each in outcome.crashes if each["path"] == "topics/main.tf")
    assert notice["line"] == 1
    location = "model/facts/availability/failure_outcomes.py:"
    prefix = f"this is a bug in kafkalint, not in your files: ValueError at {location}"
    assert notice["message"].startswith(prefix)
    assert "while checking " in notice["message"]
    assert "Please report it" in notice["message"]
    assert "this is a bug in kafkalint" in outcome.text
    assert "hunter2" not in outcome.text + outcome.errors + str(outcome.report)


@pytest.mark.slow
@pytest.mark.parametrize("error", [ValueError, RecursionError, MemoryError, KeyError])
def test_a_fact_that_crashes_leaves_the_other_rules(
    error: type[Exception], monkeypatch: pytest.MonkeyPatch
) -> None:
    def broken(_: object) -> None:
        raise error

    monkeypatch.setattr(topics, "effective", broken)
    outcome = CheckRun()

    assert outcome.status == 1
    assert outcome.crashes
    assert outcome.paths("client-listener-plaintext") == {
        "orders/compose.yml",
        "payments/compose.yml",
    }


class TestLimits:
    @pytest.mark.parametrize("step", ["__init__", "report"])
    def test_nothing_is_shown_if_redaction_fails(
        self, monkeypatch: pytest.MonkeyPatch, step: str
    ) -> None:
        monkeypatch.setattr(Redaction, step, crash)
        outcome = CheckRun()

        assert (outcome.status, outcome.report["clusters"]) == (70, [])

    @pytest.mark.slow
    @pytest.mark.skipif(sys.platform == "win32", reason="Windows has no such limit")
    @pytest.mark.parametrize("command", ["check", "fix"])
    def test_processor_time_limit_ends_an_endless_command(self, command: str) -> None:
        program = (
            "from kafkalint import cli\n"
            "from kafkalint.core import limits\n"
            "limits.MAX_PROCESS_SECONDS = 1\n"
            "cli.run = lambda arguments: any(False for _ in range(10**10))\n"
            "cli.main()\n"
        )
        words = [sys.executable, "-c", program, command]
        done = subprocess.run(words, capture_output=True, text=True, check=False)

        assert done.returncode == 3
        assert "too much processor time" in done.stderr


@pytest.mark.slow
def test_subjects_that_cannot_be_listed_leave_the_others(monkeypatch: pytest.MonkeyPatch) -> None:
    assert CheckRun().paths("client-listener-plaintext")
    monkeypatch.setitem(SUBJECTS, "topic", crash)
    outcome = CheckRun()

    messages = [notice["message"] for notice in outcome.crashes]
    assert sum("while listing each topic" in message for message in messages) == 3
    # The violations of the topics are lost, which must not turn into a met requirement.
    assert any("while evaluating the requirement min-isr" in message for message in messages)
    assert outcome.paths("client-listener-plaintext")


@pytest.mark.slow
def test_a_file_that_a_source_crashes_at_leaves_the_others(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(compose, "read", crash_at("payments/compose.yml", compose.read))
    outcome = CheckRun()

    assert outcome.status == 1
    assert [notice["path"] for notice in outcome.crashes] == ["payments/compose.yml"]
    assert outcome.paths("client-listener-plaintext") == {"orders/compose.yml"}


def test_files_that_a_source_crashes_at_together_lose_one(monkeypatch: pytest.MonkeyPatch) -> None:
    read = compose.read

    def reading(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
        assert len(files) < 2
        return read(files, workspace)

    monkeypatch.setattr(compose, "read", reading)
    outcome = CheckRun()

    assert [notice["path"] for notice in outcome.crashes] == ["payments/compose.yml"]
    assert outcome.paths("client-listener-plaintext") == {"orders/compose.yml"}


@pytest.mark.slow
def test_a_parser_that_panics_leaves_the_other_files(tree: Tree) -> None:
    alert = f'{{alert: KafkaDown, expr: "kafka_brokers < 3", for: "{"9" * 20}"}}'
    tree({"alerts.yml": f"groups: [{{name: kafka, rules: [{alert}]}}]\n"})
    outcome = CheckRun()

    assert [notice["path"] for notice in outcome.crashes] == ["alerts.yml"]
    assert len(outcome.paths("client-listener-plaintext")) == 2


@pytest.mark.slow
def test_a_file_that_cannot_be_recognised_leaves_the_others(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(terraform, "claims", lambda path, content: path.endswith(".tf") and 1 / 0)
    outcome = CheckRun()

    assert [notice["path"] for notice in outcome.crashes] == ["topics/main.tf"]
    assert len(outcome.report["clusters"]) == 2


def test_a_cluster_that_cannot_be_assembled_leaves_the_others(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    names = identity.container_names

    def container_names(cluster: Cluster) -> frozenset[str]:
        assert "payments/compose.yml" not in cluster.files
        return names(cluster)

    monkeypatch.setattr(identity, "container_names", container_names)
    outcome = CheckRun()

    assert outcome.status == 1
    assert [notice["path"] for notice in outcome.crashes] == ["payments/compose.yml"]
    assert outcome.paths("client-listener-plaintext") == {"orders/compose.yml"}


@pytest.mark.slow
@pytest.mark.parametrize(
    "part",
    ["_losses.outcomes", "_locations.is_plain_value", "_entries.distinct_fixes", "_state.rows"],
)
def test_a_part_of_the_text_that_crashes_leaves_the_others(
    part: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(f"kafkalint.reporters.{part}", crash)
    outcome = CheckRun()

    assert outcome.status == 1
    assert "this is a bug in kafkalint" in outcome.text
    assert outcome.text.count("high[client-listener-plaintext]") == 2
    assert "of 3 production clusters" in outcome.text


@pytest.mark.parametrize("part", ["matrix.padded", "matrix._mark"])
def test_a_part_of_the_short_report_that_crashes_leaves_the_others(
    cli: Cli, part: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(f"kafkalint.reporters.text.{part}", crash)

    result = cli("check", "--env=production", "--format=text")
    assert result.status == 1
    assert "of 3 production clusters; " in result.stdout.splitlines()[-1]
    assert "this is a bug in kafkalint" in " ".join(result.stdout.split())
    assert "critical[no-client-authentication]" in result.stdout


@pytest.mark.slow
@pytest.mark.parametrize("name", ["json", "sarif"])
def test_a_format_that_crashes_leaves_the_others(
    cli: Cli, name: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(reporters.load(name), "write", crash)
    formats = [f"--format={each}={each}.out" for each in ("json", "sarif")]

    result = cli("check", "--full", "--format=text", *formats)
    assert result.status == 1
    assert "client-listener-plaintext" in result.stdout
    assert f"while writing the {name} report" in result.stderr
    assert [path.name for path in Path().glob("*.out")] == [
        "sarif.out" if name == "json" else "json.out"
    ]


@pytest.mark.slow
def test_a_text_report_that_crashes_is_told_on_standard_error(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(reporters.load("text"), "write", crash)
    outcome = CheckRun()

    assert outcome.status == 1
    assert outcome.text == ""
    assert "while writing the text report" in outcome.errors
    assert outcome.report["findings"]


def test_a_crash_without_findings_that_count_exits_70(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(compose, "read", crash_at("payments/compose.yml", compose.read))

    assert CheckRun("--fail-on=never", "--allow-incomplete").status == 70


def test_the_sarif_report_has_a_crash_as_an_error(
    cli: Cli, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(compose, "read", crash_at("payments/compose.yml", compose.read))
    cli("check", "--format=sarif=report.sarif")

    (invocation,) = json.loads(Path("report.sarif").read_text())["runs"][0]["invocations"]
    levels = [
        each["level"]
        for each in invocation["toolExecutionNotifications"]
        if each["descriptor"]["id"] == "kafkalint/bug"
    ]
    assert levels == ["error"]
    assert invocation["executionSuccessful"] is False


def test_the_traceback_is_shown_on_request(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("KAFKALINT_DEBUG", "1")
    monkeypatch.setattr(compose, "read", crash_at("payments/compose.yml", compose.read))

    assert "Traceback (most recent call last)" in CheckRun().errors


@pytest.mark.parametrize("part", ["topics", "acls"])
def test_a_part_of_a_running_cluster_that_crashes_leaves_the_others(
    cli: Cli, part: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    def model_of(snapshot: Snapshot, *_: object) -> Any:
        assert not getattr(snapshot, part)
        return ()

    cluster = Snapshot(
        complete=True,
        cluster_id="orders",
        brokers=(Broker(1, "kafka1", 9092, configs={"log.dirs": Config("/tmp/kafka-logs")}),),
        topics=(Topic("orders", partitions=(Partition(0, 1, (1,), (1,)),)),),
        acls=(Acl("TOPIC", "*", "LITERAL", "User:*", "*", "ALL", "ALLOW"),),
        authorizer=True,
    )
    Path("snapshot.json").write_bytes(to_json(cluster))
    monkeypatch.setattr(f"kafkalint.readers.live.model.topics.{part}", model_of)
    status = cli("live", "--from-snapshot=snapshot.json", "--format=json=report.json").status

    report = json.loads(Path("report.json").read_text())
    (crash,) = (each["message"] for each in report["notices"] if each["kind"] == "bug")
    assert f"while reading the cluster's {part}" in crash
    assert "log-dirs-in-tmp" in {finding["rule"] for finding in report["findings"]}
    assert status == 1


def test_an_interrupt_ends_the_run(cli: Cli, monkeypatch: pytest.MonkeyPatch) -> None:
    def interrupted(*_: Any) -> None:
        raise KeyboardInterrupt

    monkeypatch.setattr(compose, "read", interrupted)

    assert cli("check").status == 130


def concerns_orders(value: object) -> bool:
    if isinstance(value, Report):
        return concerns_orders(value.clusters)
    if isinstance(value, Finding):
        return concerns_orders(value.cluster)
    if isinstance(value, (list, tuple)):
        return any(map(concerns_orders, value))
    return isinstance(value, Cluster) and value.path == "orders/compose.yml"


def crash_for_orders(monkeypatch: pytest.MonkeyPatch, module: object, name: str) -> None:
    original = getattr(module, name)

    def replacement(*arguments: Any, **keywords: Any) -> Any:
        return crash() if concerns_orders(arguments) else original(*arguments, **keywords)

    monkeypatch.setattr(module, name, replacement)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("module", "name"),
    [
        (linking, "with_mounting_service"),
        (linking, "merge_into_owners"),
        (environments, "choose"),
        (evaluation, "uncovered_version_notices"),
        (evaluation, "with_addresses"),
        (readiness, "with_specific_hints"),
        (grouping, "merge_across_clusters"),
        (ordering, "sort_key"),
        (effects, "planned_transitions"),
    ],
)
def test_stage_that_crashes_for_one_cluster_leaves_the_others(
    monkeypatch: pytest.MonkeyPatch, module: object, name: str
) -> None:
    crash_for_orders(monkeypatch, module, name)

    outcome = CheckRun("--fail-on=never", "--allow-incomplete")

    assert outcome.status == 70
    assert [notice["path"] for notice in outcome.crashes] == ["orders/compose.yml"]
    assert outcome.paths("client-listener-plaintext") == {"payments/compose.yml"}
    assert "1 deployment not checked" in outcome.text


@pytest.mark.slow
def test_html_section_that_crashes_leaves_the_others(
    cli: Cli, monkeypatch: pytest.MonkeyPatch
) -> None:
    crash_for_orders(monkeypatch, html, "_zones")

    status = cli("check", "--fail-on=never", "--format=html=report.html").status

    assert status == 70
    assert "payments/compose.yml</h2>" in Path("report.html").read_text()


@pytest.mark.slow
def test_cluster_that_is_not_ready_takes_precedence_over_a_crash(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(terraform, "read", crash)

    outcome = CheckRun("--fail-on=never", "--require-ready")

    assert outcome.crashes
    assert outcome.status == 1
