"""kafkalint checks that Prometheus scrape jobs target a deployment's metrics exporters."""

from pathlib import Path

import pytest
from invocation import Audit, audit_files

from kafkalint.audit.configuration import parse
from kafkalint.checks.monitoring.controllers import unscraped_controllers

pytestmark = pytest.mark.usefixtures("tree")

AGENT = "-javaagent:/opt/jmx_prometheus_javaagent.jar=7071:/opt/kafka.yml"
COMPOSE = f"""\
services:
  kafka:
    image: apache/kafka:4.1.1
    environment: {{KAFKA_OPTS: "{AGENT}"}}
"""
NODE = """\
  {name}:
    image: apache/kafka:4.1.1
    environment:
      KAFKA_PROCESS_ROLES: {role}
      KAFKA_NODE_ID: {number}
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
      KAFKA_LISTENERS: {listener}
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_OPTS: {agent}
"""
JOB = "scrape_configs:\n  - job_name: kafka\n    static_configs: [{{targets: [{}]}}]\n"


def codes_by_rule(files: dict[str, str]) -> dict[str, str]:
    """Write and audit the files, and return each monitoring finding's `code` by its rule id."""
    findings = audit_files(files, select=("monitoring",)).active
    return {finding.rule.id: finding.code for finding in findings}


@pytest.mark.parametrize(
    ("target", "problem"),
    [
        ("kafka:7071", ""),
        ("kafka:9092", "kafka-listener"),
        ("kafka:7072", "exporter-port-differs"),
        ("KAFKA:7072", "exporter-port-differs"),
        ("orders:7072", ""),
        ("localhost:7072", ""),
        ("'${HOST}:7072'", ""),
        ("'{{ host }}:7072'", ""),
    ],
)
def test_only_an_exporter_answers_prometheus(target: str, problem: str) -> None:
    files = {"compose.yml": COMPOSE, "prometheus.yml": JOB.format(target)}
    code = codes_by_rule(files).get("scrape-target-without-metrics", "")
    assert code == problem


def test_jobs_are_read_from_configured_paths(audit: Audit) -> None:
    far = "ops/monitoring/prometheus/kafka/jobs/prometheus.yml"
    files = {"a/compose.yml": COMPOSE, far: JOB.format("kafka:7072")}
    assert "scrape-target-without-metrics" not in codes_by_rule(files)
    configuration = parse("", str(Path.cwd()), b"alerts: [ops]")
    report = audit(select=("monitoring",), configuration=configuration)
    rules = {finding.rule.id for finding in report.active}
    assert "scrape-target-without-metrics" in rules


def test_target_that_two_deployments_may_have_is_not_checked() -> None:
    files = {f"compose.{name}.yml": COMPOSE for name in ("production", "staging")}
    files["prometheus.yml"] = JOB.format("kafka:7072")

    assert "scrape-target-without-metrics" not in codes_by_rule(files)


def test_controller_with_metrics_needs_a_job_as_well(audit: Audit) -> None:
    nodes = [("controller", 1, "CONTROLLER://:9093"), ("broker", 2, "PLAINTEXT://:9092")]
    text = "services:\n" + "".join(
        NODE.format(name=role, role=role, number=number, listener=listener, agent=AGENT)
        for role, number, listener in nodes
    )
    files = {"compose.yml": text, "prometheus.yml": JOB.format("broker:7071")}
    (finding,) = audit(files, select=("controllers-not-scraped",)).active
    assert unscraped_controllers(finding.cluster).data == ("controller",)
    assert not codes_by_rule({"prometheus.yml": JOB.format("broker:7071, controller:7071")})


def test_exporter_that_is_described_elsewhere_may_report_the_metrics() -> None:
    files = {"compose.yml": COMPOSE.replace(AGENT, "-Xms1g")}
    assert "no-metrics-pipeline" in codes_by_rule(files)
    files = {"prometheus.yml": JOB.format("kminion:8080")}
    assert "no-metrics-pipeline" not in codes_by_rule(files)


LAG = "groups: [{name: kafka, rules: [{alert: Lag, expr: kafka_consumergroup_lag > 9999}]}]"


@pytest.mark.parametrize(
    ("targets", "is_reported"),
    [
        ("kafka:7071", True),
        ("kafka:7071, node-exporter:9100", True),
        ("kafka:7071, lag:9308", False),  # This target may be the exporter.
        ("kafka:7071, kafka-exporter:9308", False),
    ],
)
def test_alert_needs_an_exporter_that_prometheus_scrapes(targets: str, is_reported: bool) -> None:
    files = {"compose.yml": COMPOSE, "prometheus.yml": JOB.format(targets), "rules.yml": LAG}
    code = codes_by_rule(files).get("alert-metric-not-emitted", "")
    assert code == ("exporter-not-scraped" if is_reported else "")
