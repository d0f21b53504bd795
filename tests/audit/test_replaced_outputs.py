"""Stack outputs that other files replace are named if they show a problem that those do not."""

import json

import pytest
from invocation import Audit, Cli

from kafkalint.engine.report import Report

SOURCES = """\
provider "aws" {
  region = "eu-west-1"
}
resource "aws_msk_cluster" "events" {
  cluster_name           = "events"
  number_of_broker_nodes = 3
  client_authentication {
    sasl { iam = true }
  }
}
"""


def outputs(port: int, region: str = "eu-west-1", is_sensitive: bool = False) -> dict[str, str]:
    hosts = [f"b-{number}.events.q7x2zk.c2.kafka.{region}.amazonaws.com" for number in (1, 2, 3)]
    value = ",".join(f"{host}:{port}" for host in hosts)
    output = {"sensitive": is_sensitive, "type": "string", "value": value}
    return {"outputs.json": json.dumps({"bootstrap_brokers": output})}


def failed_requirements(report: Report) -> list[tuple[str, str]]:
    reasons = [(item.path, item.find("outputs.contradict-sources")) for item in report.notices]
    return [(path, str(reason.value("requirements"))) for path, reason in reasons if reason]


@pytest.mark.parametrize(
    "configuration", ["", "clusters: {a: {path: .}}", "clusters: {a: {path: .}}\ndiscover: false"]
)
def test_plaintext_outputs_beside_secure_sources(audit: Audit, configuration: str) -> None:
    report = audit({"main.tf": SOURCES, **outputs(9092), ".kafkalint.yaml": configuration})

    assert [cluster.source.reader for cluster in report.clusters] == ["terraform"]
    assert failed_requirements(report) == [("outputs.json", "tls, authentication")]
    assert not report.incomplete


def test_outputs_that_agree_have_no_notice(audit: Audit) -> None:
    assert not audit({"main.tf": SOURCES, **outputs(9098)}).notices


def test_requirement_that_the_sources_fail_is_not_repeated(audit: Audit) -> None:
    sources = SOURCES.replace("sasl { iam = true }", "unauthenticated = true")

    report = audit({"main.tf": sources, **outputs(9092)})
    assert failed_requirements(report) == [("outputs.json", "tls")]


def test_declared_outputs_are_audited_instead(audit: Audit) -> None:
    configuration = {".kafkalint.yaml": "clusters: {a: {path: outputs.json}}"}

    report = audit({"main.tf": SOURCES, **outputs(9092), **configuration})
    assert (len(report.clusters), failed_requirements(report)) == (2, [])


@pytest.mark.parametrize(("region", "count"), [('"eu-west-1"', 2), ("var.region", 1)])
def test_another_known_region_is_another_cluster(audit: Audit, region: str, count: int) -> None:
    sources = SOURCES.replace('"eu-west-1"', region) + 'variable "region" {}\n'

    assert len(audit({"main.tf": sources, **outputs(9092, "us-east-1")}).clusters) == count


@pytest.mark.slow
@pytest.mark.parametrize("report_format", ["text", "json", "sarif", "html"])
def test_notice_has_no_sensitive_text(cli: Cli, report_format: str) -> None:
    files = {"main.tf": SOURCES, **outputs(9092, is_sensitive=True)}

    report = cli("check", "--full", "--format", report_format, files=files).stdout
    assert "these outputs fail" in report
    assert "q7x2zk" not in report
