"""Statuses and findings rest only on values that are certain to be deployed."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from directories import write

from kafkalint.audit import Options, audit_paths
from kafkalint.model.facts.authorization import ACL

BROKER = "zookeeper.connect=zk1:2181,zk2:2181,zk3:2181\nlisteners=PLAINTEXT://:9092\n"
CHART = {
    "bus/Chart.yaml": "apiVersion: v2\nname: bus\nversion: 1.0.0\n",
    "bus/values.yaml": "tls: true\nsize: 1\n",
    "bus/templates/kafka.yaml": """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: bus}
spec:
  kafka:
    replicas: {{ .Values.size }}
    listeners: [{name: main, port: 9092, type: internal, tls: {{ .Values.tls }} }]
    config: {default.replication.factor: 3}
  zookeeper: {replicas: 3}
""",
}
POD = """\
apiVersion: v1
kind: ConfigMap
metadata: {name: base}
data: {server.properties: "zookeeper.connect=zk:2181"}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  replicas: 3
  template:
    metadata: {labels: {app: kafka}}
    spec:
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          labelSelector: {matchExpressions: [{key: app, operator: In, values: ["APP"]}]}
      initContainers:
        - name: setup
          image: alpine:3
          command: [sh, -c, "cp /base/server.properties /work/server.properties; STEP"]
          volumeMounts: [{name: base, mountPath: /base}, {name: work, mountPath: /work}]
      containers:
        - name: kafka
          image: apache/kafka:3.9.0
          command: [kafka-server-start.sh, /work/server.properties]
          volumeMounts: [{name: work, mountPath: /work}]
      volumes: [{name: base, configMap: {name: base}}, {name: work, emptyDir: {}}]
"""


@pytest.fixture(autouse=True)
def _in_directory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def audit(files: dict[str, str]) -> tuple[dict[str, str], set[str]]:
    """Return the statuses of the only cluster, and the rules with findings."""
    write(Path(), files)
    report = audit_paths(["."], Options(environment="production"))
    (cluster,) = report.clusters
    statuses = {name: row.status.value for name, row in report.checklist_of(cluster).items()}
    return statuses, {finding.rule.id for finding in report.findings}


def compose(script: str) -> dict[str, str]:
    environment = {"KAFKA_ZOOKEEPER_CONNECT": "zk:2181"}
    service = {
        "image": "wurstmeister/kafka:2.13-2.8.1",
        "environment": environment,
        "command": ["sh", "-c", script],
    }
    return {"compose.yml": f"services:\n  kafka: {json.dumps(service)}\n"}


@pytest.mark.parametrize(
    ("script", "status"),
    [
        ("start-kafka.sh", "not-met"),
        (". /vault/env; start-kafka.sh", "unknown"),
        ("kafka-server-start.sh config/server.properties", "not-met"),
        ("/tune.sh; kafka-server-start.sh config/server.properties", "unknown"),
        (f"export KAFKA_AUTHORIZER_CLASS_NAME={ACL}; start-kafka.sh", "met"),
        (f"[ -f /on ] && export KAFKA_AUTHORIZER_CLASS_NAME={ACL}; start-kafka.sh", "unknown"),
        (f"if on; then export KAFKA_AUTHORIZER_CLASS_NAME={ACL}; fi; start-kafka.sh", "unknown"),
    ],
)
def test_start_command(script: str, status: str) -> None:
    statuses, rules = audit(compose(script))

    assert statuses["acls"] == status
    assert ("authorizer-missing" in rules) is (status == "not-met")


@pytest.mark.parametrize(
    ("step", "status"), [("true", "not-met"), ("fetch >> /work/server.properties", "unknown")]
)
def test_init_container_that_appends_settings(step: str, status: str) -> None:
    assert audit({"kafka.yaml": POD.replace("STEP", step)})[0]["replication"] == status


@pytest.mark.parametrize(("label", "is_reported"), [("web", True), ("{{ app }}", False)])
def test_placeholder_in_a_selector(label: str, is_reported: bool) -> None:
    assert ("pods-not-spread" in audit({"kafka.yaml": POD.replace("APP", label)})[1]) is is_reported


def test_setting_that_a_script_replaces_is_unknown() -> None:
    assert audit({"server.properties": f"{BROKER}log.dirs=/tmp/k"})[0]["storage"] == "not-met"
    script = 'sed -i "s|log.dirs=.*|log.dirs=$DATA|" server.properties'
    assert audit({"start.sh": script})[0]["storage"] == "unknown"


@pytest.mark.parametrize(
    ("release", "status"),
    [
        ("chart: ./bus", "met"),
        ("chart: ./bus\n    values: [generated.yaml]", "unknown"),
        ('chart: {{ exec "pick" }}', "unknown"),
        ('chart: ./web/{{ exec "pick" }}', "met"),
    ],
)
def test_chart_defaults_under_a_release(release: str, status: str) -> None:
    statuses, rules = audit({**CHART, "helmfile.yaml": f"releases:\n  - name: a\n    {release}\n"})

    assert statuses["tls"] == status
    assert ("broker-count-below-three" in rules) is (status == "met")


@pytest.mark.parametrize(("values", "status"), [("[]", "not-met"), ("[var.extra]", "unknown")])
def test_unresolved_values_of_a_terraform_release(values: str, status: str) -> None:
    module = f"""\
variable "extra" {{}}
resource "helm_release" "kafka" {{
  repository = "https://charts.bitnami.com/bitnami"
  chart      = "kafka"
  version    = "20.0.0"
  values     = {values}
}}
"""
    assert audit({"main.tf": module})[0]["replication"] == status


@pytest.mark.parametrize(("hook", "status"), [("test", "met"), ("test,post-install", "not-met")])
def test_topic_of_a_helm_hook(hook: str, status: str) -> None:
    topic = f"""\
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata:
  name: smoke
  labels: {{strimzi.io/cluster: bus}}
  annotations: {{helm.sh/hook: "{hook}"}}
spec: {{replicas: 1}}
"""
    files = {"bus/values.yaml": "tls: true\nsize: 3\n", "bus/templates/topic.yaml": topic}
    assert audit(CHART | files)[0]["replication"] == status


def test_harmful_default_on_one_broker_is_reported() -> None:
    files = {
        f"kafka-{id_}/server.properties": f"{BROKER}default.replication.factor=3\nbroker.id={id_}\n"
        for id_ in (1, 2, 3)
    }
    assert "unclean-leader-election-enabled" not in audit(files)[1]
    files["kafka-2/server.properties"] += "unclean.leader.election.enable=true"
    assert "unclean-leader-election-enabled" in audit(files)[1]


@pytest.mark.parametrize(("voters", "status"), [("", "met"), (",2@b:9093,3@c:9093", "not-met")])
def test_controller_listener_counts_only_between_nodes(voters: str, status: str) -> None:
    settings = f"""\
node.id=1
process.roles=broker,controller
controller.quorum.voters=1@a:9093{voters}
controller.listener.names=RAFT
listeners=SSL://:9092,RAFT://:9093
listener.security.protocol.map=SSL:SSL,RAFT:PLAINTEXT
"""
    assert audit({"server.properties": settings})[0]["tls"] == status


def broken_rules(directory: Path, files: dict[str, str]) -> set[str]:
    write(directory, files)
    findings = audit_paths([str(directory)], Options()).findings
    return {finding.rule.id for finding in findings if finding.impact == "broken"}


ZOOKEEPER_STACK = """\
services:
  zookeeper:
    image: confluentinc/cp-zookeeper:${TAG:-latest}
    environment: {ZOOKEEPER_CLIENT_PORT: 2181}
  broker:
    image: confluentinc/cp-kafka:${TAG:-latest}
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://broker:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
"""


@pytest.mark.parametrize(
    ("variables", "expected"),
    [("", set()), ("TAG=latest", {"latest-without-zookeeper"})],
)
def test_default_of_a_tag_variable_proves_no_failure(
    tmp_path: Path, variables: str, expected: set[str]
) -> None:
    assert broken_rules(tmp_path, {"compose.yml": ZOOKEEPER_STACK, ".env": variables}) == expected


@pytest.mark.parametrize(("dependency", "is_broken"), [("broker", True), ("events", False)])
def test_undefined_dependency_shows_that_another_file_adds_hosts(
    tmp_path: Path, dependency: str, is_broken: bool
) -> None:
    exporter = f"""\
  exporter:
    image: danielqsj/kafka-exporter:v1.9.0
    command: --kafka.server=events:9092
    depends_on: [{dependency}]
"""
    rules = broken_rules(tmp_path, {"compose.yml": ZOOKEEPER_STACK + exporter})
    assert ("client-cannot-connect" in rules) is is_broken


def test_lone_broker_on_a_host_may_serve_only_local_clients(tmp_path: Path) -> None:
    settings = "zookeeper.connect=localhost:2181\nadvertised.listeners=PLAINTEXT://localhost:9092"
    rules = broken_rules(tmp_path, {"server.properties": settings})
    assert "advertised-listener-unusable" not in rules
