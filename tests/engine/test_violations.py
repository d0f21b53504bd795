"""Findings decide a requirement's status; `--select` and `--ignore` accept a requirement's id."""

import json
from dataclasses import dataclass, replace
from pathlib import Path

import pytest
from directories import write
from invocation import run_cli
from portable_cluster import (
    BROKERS,
    CLIENTS,
    LOG_DIRS,
    MIN_ISR,
    REPLICAS,
    SNAPSHOT_FILE,
    UNRESOLVED,
    WRITERS,
    Spec,
)

from kafkalint.engine import requirements
from kafkalint.engine.expression import Expression, checker
from kafkalint.engine.rules import catalogue, vocabulary

pytestmark = pytest.mark.usefixtures("tree")

ONE_REPLICA = Spec(all_brokers={REPLICAS: "1"})
SASL_WITHOUT_TLS = Spec(all_brokers={CLIENTS: "SASL_PLAINTEXT"})
RF_RULE = "replication-factor-below-two"


@dataclass(frozen=True)
class ClusterSummary:
    exit_status: int
    statuses: dict[str, str]
    severities: dict[str, str]  # of the findings that are not suppressed, by rule
    violations: dict[str, list[str]]
    notices: str
    stdout: str


def summary_of(*arguments: str) -> ClusterSummary:
    result = run_cli(*arguments, "--format", "json=report.out")
    report = json.loads(Path("report.out").read_text())
    (cluster,) = report["clusters"]
    active = [finding for finding in report["findings"] if not finding["suppressed"]]
    return ClusterSummary(
        result.status,
        {row["id"]: row["status"] for row in cluster["requirements"]},
        {finding["rule"]: finding["severity"] for finding in active},
        {finding["rule"]: finding["requirements"] for finding in active if finding["requirements"]},
        "\n".join(notice["message"] for notice in report["notices"]),
        result.stdout,
    )


def check_cluster(
    spec: Spec, *options: str, configuration: str = "", suppress: str = ""
) -> ClusterSummary:
    files = WRITERS["properties"](spec)
    if suppress:
        comment = f"# kafkalint: ignore-file[{suppress}] the records are disposable\n"
        files = {path: comment + text for path, text in files.items()}
    if configuration:
        files[".kafkalint.yaml"] = configuration
    write(Path.cwd(), files)
    return summary_of("check", *options)


@pytest.mark.parametrize("requirement", requirements.load())
def test_conditions_are_valid_for_default_rules(requirement: str) -> None:
    vocabulary.load()
    rules = {rule.id: rule for rule in catalogue.built_in()}
    for name, condition in requirements.load()[requirement].violated_by.items():
        rule_id, _, only_code = name.partition("/")
        rule = rules[rule_id]
        scope = checker.scope(rule.kind, rule.variable)
        assert scope is not None
        checker.check(Expression(condition).tree, scope, "bool")
        assert not rule.is_preview
        for code in [only_code] if only_code else rule.codes:
            assert not rule.problem(code).is_pedantic, f"{rule_id}/{code}"


@pytest.mark.parametrize("name", ["replication", "min-isr", "guide"])
def test_every_violated_requirement_selects_the_finding(name: str) -> None:
    result = check_cluster(ONE_REPLICA, "--select", name)

    assert result.violations == {RF_RULE: ["replication", "min-isr"]}
    assert result.severities == {RF_RULE: "critical"}
    assert result.exit_status == 1


@pytest.mark.slow
@pytest.mark.parametrize("way", ["option", "comment", "entry", "severity"])
@pytest.mark.parametrize("name", [RF_RULE, "replication", "guide", "min-isr"])
def test_only_the_first_requirement_hides_the_finding(name: str, way: str) -> None:
    configurations = {
        "entry": f"suppress: [{{rule: {name}, reason: the records are disposable}}]",
        "severity": f"severity: {{{name}: off}}",
    }
    options = ["--ignore", name] if way == "option" else []

    result = check_cluster(
        ONE_REPLICA,
        *options,
        configuration=configurations.get(way, ""),
        suppress=name if way == "comment" else "",
    )

    assert (RF_RULE in result.severities) == (name == "min-isr")
    assert "cannot-lose-one-broker" not in result.severities
    assert result.statuses["replication"] == result.statuses["min-isr"] == "not-met"


def test_any_violated_requirement_makes_the_finding_mandatory() -> None:
    result = check_cluster(
        ONE_REPLICA, configuration="mandatory: [min-isr]", suppress="replication"
    )

    assert RF_RULE in result.severities
    assert "is mandatory" in result.notices


def test_group_with_the_name_of_a_requirement_is_selected_but_not_ignored() -> None:
    four_voters = Spec(brokers=4, voters=4, zones=("a", "b", "c", "d"))

    for option in ("--select", "--ignore"):
        assert (
            "quorum-even-size"
            in check_cluster(four_voters, "--pedantic", option, "quorum").severities
        )


def test_ignored_violation_does_not_return_under_another_rule() -> None:
    assert check_cluster(SASL_WITHOUT_TLS).violations == {"sasl-over-plaintext": ["tls"]}
    assert check_cluster(SASL_WITHOUT_TLS, "--ignore", "sasl-over-plaintext").violations == {}


def test_ignoring_tls_does_not_hide_an_anonymous_inter_broker_listener() -> None:
    result = check_cluster(Spec(all_brokers={BROKERS: "PLAINTEXT"}), "--ignore", "tls")

    assert result.violations == {"inter-broker-plaintext": ["authentication"]}


def test_ignored_violation_is_not_stale_in_the_baseline() -> None:
    check_cluster(ONE_REPLICA, "--write-baseline", "baseline.json")

    result = check_cluster(ONE_REPLICA, "--baseline", "baseline.json", "--ignore", "replication")

    assert "no longer exist" not in result.notices


def test_setting_is_shown_and_suppressed_in_the_file_of_each_broker() -> None:
    text = check_cluster(ONE_REPLICA, "--select", "replication", "--format", "text").stdout
    assert ":11 (3 files) · " in text
    result = check_cluster(replace(ONE_REPLICA, alerts=()), suppress="replication")
    assert "without effect" not in result.notices


def test_selected_rule_does_not_yield_to_an_unselected_one() -> None:
    result = check_cluster(SASL_WITHOUT_TLS, "--select", "client-listener-plaintext")

    assert result.violations == {"client-listener-plaintext": ["tls"]}


def test_violation_is_low_in_development() -> None:
    assert check_cluster(ONE_REPLICA, "--env", "development").severities[RF_RULE] == "low"


def test_user_can_lower_the_severity_of_a_requirement() -> None:
    result = check_cluster(ONE_REPLICA, configuration="severity: {guide: medium, replication: low}")

    assert result.severities[RF_RULE] == "low"
    assert "cannot-lose-one-broker" not in result.severities


def test_violation_in_a_sibling_of_the_checked_file_is_reported() -> None:
    files = WRITERS["properties"](Spec(last_broker={LOG_DIRS: "/tmp/kafka"}))
    write(Path.cwd(), {path.replace("/", "-"): text for path, text in files.items()})

    result = summary_of("check", "kafka-1-server.properties")

    assert result.violations == {"log-dirs-in-tmp": ["storage"]}


def test_unknown_condition_makes_the_status_unknown(monkeypatch: pytest.MonkeyPatch) -> None:
    conditions = requirements.load()["replication"].violated_by
    monkeypatch.setitem(conditions, RF_RULE, "topic.min_isr == 2")

    result = check_cluster(Spec(all_brokers={REPLICAS: "1", MIN_ISR: UNRESOLVED}))

    assert result.statuses["replication"] == "unknown"
    assert "bug" not in result.notices


def test_unreported_violation_is_unknown_and_a_bug(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(requirements.load()["replication"].violated_by, RF_RULE, "false")

    result = check_cluster(ONE_REPLICA, configuration="declared: {replication: set by a script}")

    assert result.statuses["replication"] == "unknown"
    assert "this is a bug in kafkalint" in result.notices


def test_running_cluster_takes_over_the_violations_that_only_its_files_show() -> None:
    write(Path.cwd(), WRITERS["snapshot"](Spec()))
    described = Spec(all_brokers={LOG_DIRS: "/data", REPLICAS: "1"}, alerts=("replicas", "offline"))
    write(Path.cwd() / "infra", WRITERS["compose"](described))

    result = summary_of("live", "--from-snapshot", SNAPSHOT_FILE, "--against", "infra")

    assert result.violations == {
        "single-host-deployment": ["zones"],
        "volume-misses-log-dir": ["storage"],
        "alert-missing-consumer-lag": ["monitoring"],
    }
    assert result.statuses["storage"] == result.statuses["monitoring"] == "not-met"
