"""Korean checklists, hints and messages contain no English prose, on any platform."""

import re
from pathlib import Path

import pytest
from directories import CHECKOUT
from invocation import Audit

from kafkalint.audit import Options, audit_paths
from kafkalint.audit.examples import audit_example
from kafkalint.engine import requirements
from kafkalint.engine.report import Report
from kafkalint.engine.rules import catalogue
from kafkalint.engine.rules.rule import Rule
from kafkalint.reporters import localization, readiness

DEPLOYMENTS = sorted([*CHECKOUT.glob("tests/deployments/*/"), *CHECKOUT.glob("examples/*/")])
READINESS_RULES = [rule for rule in catalogue.built_in() if requirements.of_rule(rule.id)]

# A lower-case word beside another word or a number, or a capitalized subject.
ENGLISH = re.compile(
    r"(?<![^\s(])(?:[a-z]{2,}|The|Brokers?|Controllers?|Pools?) [\w\"]|\w [a-z]{2,}(?=[ )]|$)",
    re.ASCII,
)
# Commands, quoted values, Kafka's notation of ACL resources, and terms that Korean texts keep.
NOT_PROSE = re.compile(
    r'`[^`]*`|(?<=")[^" ]+(?=")|\btopic \S+ (?=리소스|ACL)|\b(?:voter|rack|systemd)\b', re.ASCII
)

COMMENT = re.compile(r"(?<!\S)# (.+)")

INCOMPLETE = {
    "unknown image": {
        "compose.yaml": """\
services:
  kafka:
    image: registry.example.com/payments/kafka:4
    environment:
      KAFKA_BROKER_ID: 1
      KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
"""
    },
    "missing env file": {
        "compose.yaml": "services: {kafka: {image: apache/kafka:4.0.0, env_file: kafka.env}}\n"
    },
    "template": {
        "roles/kafka/templates/server.properties.j2": """\
broker.id={{ broker_id }}
listeners={{ kafka_listeners }}
log.dirs={{ kafka_data }}
zookeeper.connect={{ zookeeper_hosts }}
"""
    },
    "missing ConfigMap": {
        "kafka.yaml": """\
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  replicas: 3
  template:
    spec:
      containers:
        - name: kafka
          image: apache/kafka:4.0.0
          envFrom: [{configMapRef: {name: kafka-settings}}]
"""
    },
    "chart": {
        "Chart.yaml": """\
apiVersion: v2
name: payments
version: 1.0.0
dependencies: [{name: kafka, version: 26.8.5, repository: "https://charts.bitnami.com/bitnami"}]
""",
        "values.yaml": "kafka: {existingConfigmap: kafka-settings}\n",
    },
    "operator": {
        "kafka.yaml": """\
apiVersion: platform.confluent.io/v1beta1
kind: Kafka
metadata: {name: payments}
spec: {replicas: 3, dataVolumeCapacity: 100Gi, image: {application: confluentinc/cp-server:7.9.0}}
"""
    },
    "managed services": {
        "main.tf": """\
variable "subnets" {}
variable "configuration" {}

resource "aws_msk_cluster" "payments" {
  cluster_name           = "payments"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 6
  broker_node_group_info {
    instance_type  = "kafka.m5.large"
    client_subnets = var.subnets
  }
  configuration_info {
    arn      = var.configuration
    revision = 1
  }
}

resource "aws_msk_serverless_cluster" "clicks" {
  cluster_name = "clicks"
}

resource "aiven_kafka" "audit" {
  service_name = "audit"
  plan         = "business-4"
}

resource "confluent_kafka_cluster" "search" {
  display_name = "search"
  availability = "SINGLE_ZONE"
  basic {}
}
"""
    },
}


def korean_texts(report: Report) -> list[str]:
    with localization.use_language("ko"):
        report = localization.localized(report)
        texts = [finding.message for finding in report.findings]
        texts += [localization.localize(check.reason) for check in report.undecided]
        for finding in report.findings:
            texts += COMMENT.findall(finding.fix)
        for cluster in report.clusters:
            for row in readiness.rows(report, cluster):
                texts += [row.evidence, row.hint]
    return texts


def with_english(texts: list[str]) -> list[str]:
    assert texts
    return [text for text in texts if ENGLISH.search(NOT_PROSE.sub("…", text))]


def test_english_prose_is_detected() -> None:
    texts = ["Broker 1의 값", 'Pool "main"의 값', "값 (a=2 over 2 zones)", "the brokers에 없음"]
    assert with_english(texts) == texts


@pytest.mark.slow
@pytest.mark.parametrize("path", DEPLOYMENTS, ids=lambda path: path.name)
def test_deployment(path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(path)
    assert with_english(korean_texts(audit_paths(["."], Options()))) == []


@pytest.mark.slow
@pytest.mark.parametrize("name", INCOMPLETE)
def test_deployment_with_missing_inputs(audit: Audit, name: str) -> None:
    assert with_english(korean_texts(audit(INCOMPLETE[name]))) == []


@pytest.mark.slow
@pytest.mark.parametrize("rule", READINESS_RULES, ids=lambda rule: rule.id)
def test_files_and_snapshots_that_violate_a_requirement_or_leave_it_unknown(
    rule: Rule, tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch
) -> None:
    texts = []
    for example in rule.examples:
        if example.verdict != "good":
            monkeypatch.chdir(tmp_path_factory.mktemp("example"))
            texts += korean_texts(audit_example(example, READINESS_RULES))
    assert with_english(texts) == []


def test_value_that_looks_like_a_generated_name_is_kept(audit: Audit) -> None:
    settings = "broker.id=1\nzookeeper.connect=zk:2181\nlog.retention.hours=7 days\n"
    texts = korean_texts(audit({"server.properties": settings}))
    assert any("7 days" in text for text in texts)
