"""The outputs of `kafkalint check`, and how standard error explains its exit status."""

import json
from collections.abc import Mapping
from pathlib import Path

import pytest
from invocation import Cli
from ready_clusters import example

from kafkalint.reporters.text import footer

pytestmark = pytest.mark.slow

READY = example("msk")
HIGH = READY | {"main.tf": READY["main.tf"].replace("insync.replicas=2", "insync.replicas=1")}
MEDIUM = READY | {"main.tf": READY["main.tf"].replace("enabled   = true", "enabled = false")}
UNCONFIRMED = {"main.tf": READY["main.tf"]}
UNREADABLE = READY | {"kafka/compose.yml": "services:\n  kafka: {image: apache/kafka\n"}
NO_KAFKA = {"compose.yml": "services: {web: {image: nginx}}\n"}


@pytest.fixture(autouse=True)
def _wide_terminal(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("COLUMNS", "120")


@pytest.mark.parametrize(
    ("files", "options", "reason"),
    [
        (UNCONFIRMED, ["--require-ready"], "a readiness requirement is unknown (--require-ready)"),
        (
            READY,
            ["--require-ready", "--env=development"],
            "no cluster was checked for production (--require-ready); see --env",
        ),
        (UNREADABLE, [], "kafka/compose.yml:2: not valid YAML"),
        (NO_KAFKA, [], "no file describes a Kafka cluster"),
    ],
)
def test_standard_error_says_why_a_json_report_is_incomplete(
    cli: Cli, files: Mapping[str, str], options: list[str], reason: str
) -> None:
    result = cli("check", "--format=json", *options, files=files)

    assert result.status == 3
    assert result.stderr.startswith(f"kafkalint: incomplete: {reason}")


@pytest.mark.parametrize("files", [READY, HIGH, UNREADABLE], ids=["0", "1", "3"])
def test_standard_error_does_not_repeat_the_text_report(cli: Cli, files: Mapping[str, str]) -> None:
    assert cli("check", files=files).stderr == ""


def test_standard_error_has_the_result_if_every_report_goes_to_a_file(cli: Cli) -> None:
    result = cli("check", "--format=text=report.txt", "--format=sarif=report.sarif", files=HIGH)

    assert result.stdout == ""
    assert result.stderr.splitlines() == [
        "Wrote report.txt, report.sarif",
        "1 problem (1 high)",
        "NOT READY: 1 of 9 requirements not met",
    ]
    assert "min.insync.replicas is 1" in Path("report.txt").read_text()


def test_crash_in_the_summary_keeps_the_report_and_the_status(
    cli: Cli, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delattr(footer, "verdict")

    result = cli("check", "--format=json=report.json", files=HIGH)

    assert result.status == 1
    assert json.loads(Path("report.json").read_text())["findings"]
    assert "writing the summary" in result.stderr


def test_hints_on_standard_error_are_wrapped_like_a_report_file(cli: Cli) -> None:
    files = {"platform/streaming/brokers/Pulumi.yaml": "name: brokers\nruntime: nodejs\n"}

    lines = cli("check", "--format=json", files=files).stderr.splitlines()

    assert lines[1] == (
        "hint: platform/streaming/brokers/Pulumi.yaml: If these Pulumi sources deploy Kafka, run"
    )


def test_output_in_a_missing_directory_is_a_usage_error(cli: Cli) -> None:
    result = cli("check", "--format=json=out/report.json", files=READY)

    assert (result.status, result.stdout) == (2, "")
    assert "directory 'out' does not exist" in result.stderr


@pytest.mark.parametrize(("options", "has_fix"), [([], False), (["--edits"], True)])
def test_sarif_has_edits_only_on_request(cli: Cli, options: list[str], has_fix: bool) -> None:
    (sarif_run,) = cli("check", "--format=sarif", *options, files=HIGH).json["runs"]

    assert any("fixes" in result for result in sarif_run["results"]) is has_fix


def test_html_always_has_edits(cli: Cli) -> None:
    assert "+     min.insync.replicas=2" in cli("check", "--format=html", files=HIGH).stdout


def test_verbose_log_has_the_time_for_verifying_edits(cli: Cli) -> None:
    assert "kafkalint: stage verify edits" in cli("check", "--full", "--verbose", files=HIGH).stderr


def test_text_report_offers_the_next_commands_with_the_same_paths(cli: Cli) -> None:
    report = cli("check", "main.tf", files=HIGH).stdout

    assert "kafkalint fix --new main.tf" in report
    assert "kafkalint explain min-isr main.tf" in report


@pytest.mark.parametrize(("fail_on", "is_shown"), [("high", False), ("medium", True)])
def test_quiet_report_has_only_the_findings_that_fail(
    cli: Cli, fail_on: str, is_shown: bool
) -> None:
    report = cli("check", "--quiet", f"--fail-on={fail_on}", files=MEDIUM).stdout

    assert ("medium[broker-logs-not-retained]" in report) is is_shown


@pytest.mark.parametrize(("options", "status"), [([], 3), (["--allow-incomplete"], 0)])
def test_unreachable_cluster_still_gets_its_report_files(
    cli: Cli, options: list[str], status: int
) -> None:
    report = Path("report.json")
    command = ["live", "--bootstrap=127.0.0.1:1", "--format=text", f"--format=json={report}"]

    result = cli(*command, *options)
    assert result.status == status

    assert result.stdout == ""
    assert "127.0.0.1:1" in result.stderr
    assert json.loads(report.read_text())["clusters"] == []
