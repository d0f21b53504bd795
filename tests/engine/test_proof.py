"""kafkalint bases requirement statuses and findings only on values certain to be deployed."""

import json

import pytest
from checklists import checklists_of
from invocation import audit_files

from kafkalint.model.facts.authorization import ACL

pytestmark = pytest.mark.usefixtures("tree")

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


def statuses_of(files: dict[str, str]) -> dict[str, str]:
    """Audit files that describe one cluster, and return the status of each requirement by id."""
    (checklist,) = checklists_of(files)
    return {name: row.status.value for name, row in checklist.items()}


def rules_of(files: dict[str, str]) -> set[str]:
    """Audit files that describe one cluster, and return the rule ids of the findings."""
    report = audit_files(files)
    assert len(report.clusters) == 1
    return {finding.rule.id for finding in report.findings}


def compose(script: str) -> dict[str, str]:
    environment = {"KAFKA_ZOOKEEPER_CONNECT": "zk:2181"}
    service = {
        "image": "wurstmeister/kafka:2.13-2.8.1",
        "environment": environment,
        "command": ["sh", "-c", script],
    }
    return {"compose.yml": f"services:\n  kafka: {json.dumps(service)}\n"}


@pytest.mark.slow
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
    files = compose(script)

    assert statuses_of(files)["acls"] == status
    assert ("authorizer-missing" in rules_of(files)) is (status == "not-met")


@pytest.mark.parametrize(
    ("step", "status"), [("true", "not-met"), ("fetch >> /work/server.properties", "unknown")]
)
def test_init_container_that_appends_settings(step: str, status: str) -> None:
    assert statuses_of({"kafka.yaml": POD.replace("STEP", step)})["replication"] == status


@pytest.mark.parametrize(("label", "is_reported"), [("web", True), ("{{ app }}", False)])
def test_placeholder_in_a_selector(label: str, is_reported: bool) -> None:
    assert ("pods-not-spread" in rules_of({"kafka.yaml": POD.replace("APP", label)})) is is_reported


def test_setting_that_a_script_replaces_is_unknown() -> None:
    assert statuses_of({"server.properties": f"{BROKER}log.dirs=/tmp/k"})["storage"] == "not-met"
    script = 'sed -i "s|log.dirs=.*|log.dirs=$DATA|" server.properties'
    assert statuses_of({"start.sh": script})["storage"] == "unknown"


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
    files = {**CHART, "helmfile.yaml": f"releases:\n  - name: a\n    {release}\n"}

    assert statuses_of(files)["tls"] == status
    assert ("broker-count-below-three" in rules_of(files)) is (status == "met")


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
    assert statuses_of({"main.tf": module})["replication"] == status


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
    assert statuses_of(CHART | files)["replication"] == status


def test_harmful_default_on_one_broker_is_reported() -> None:
    files = {
        f"kafka-{id_}/server.properties": f"{BROKER}default.replication.factor=3\nbroker.id={id_}\n"
        for id_ in (1, 2, 3)
    }
    assert "unclean-leader-election-enabled" not in rules_of(files)
    files["kafka-2/server.properties"] += "unclean.leader.election.enable=true"
    assert "unclean-leader-election-enabled" in rules_of(files)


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
    assert statuses_of({"server.properties": settings})["tls"] == status


def broken_rules(files: dict[str, str]) -> set[str]:
    """Audit the files, and return the ids of the rules that prove that something does not work."""
    findings = audit_files(files).findings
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
def test_default_of_a_tag_variable_proves_no_failure(variables: str, expected: set[str]) -> None:
    assert broken_rules({"compose.yml": ZOOKEEPER_STACK, ".env": variables}) == expected


@pytest.mark.parametrize(("dependency", "is_broken"), [("broker", True), ("events", False)])
def test_undefined_dependency_shows_that_another_file_adds_hosts(
    dependency: str, is_broken: bool
) -> None:
    exporter = f"""\
  exporter:
    image: danielqsj/kafka-exporter:v1.9.0
    command: --kafka.server=events:9092
    depends_on: [{dependency}]
"""
    rules = broken_rules({"compose.yml": ZOOKEEPER_STACK + exporter})
    assert ("client-cannot-connect" in rules) is is_broken


def test_lone_broker_on_a_host_may_serve_only_local_clients() -> None:
    settings = "zookeeper.connect=localhost:2181\nadvertised.listeners=PLAINTEXT://localhost:9092"
    rules = broken_rules({"server.properties": settings})
    assert "advertised-listener-unusable" not in rules
