"""The `monitoring` requirement is met only if alerts are deployed and their metrics exported."""

import json

import pytest
from directories import Tree
from invocation import Cli
from monitored_strimzi import KAFKA, MONITOR, RULES, monitoring_status, statuses

WITHOUT_EXPORTER = KAFKA.replace("  kafkaExporter: {}\n", "")
REPORTER = "metricsConfig: {type: strimziMetricsReporter}"
DEPLOYMENT = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: lag}
spec:
  replicas: %d
  template:
    spec:
      containers:
        - {name: lag, image: danielqsj/kafka-exporter, args: ["--kafka.server=%s", --tls.enabled]}
"""
COMPOSE = """\
services:
  kafka:
    image: confluentinc/cp-kafka:7.9.0
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092
"""
EXPORTER_PROJECT = """\
services:
  lag: {image: danielqsj/kafka-exporter, command: "--kafka.server=kafka.example.com:9092"}
"""
DELETION = "{$patch: delete, apiVersion: monitoring.coreos.com/v1, kind: PrometheusRule}"


def test_lag_alert_needs_a_lag_exporter(tree: Tree) -> None:
    tree({"kafka.yaml": WITHOUT_EXPORTER, "rules.yaml": RULES})
    assert monitoring_status().endswith("reports kafka_consumergroup_lag")


@pytest.mark.slow
def test_fix_adds_the_exporter_that_an_alert_needs(tree: Tree, cli: Cli) -> None:
    tree({"kafka.yaml": WITHOUT_EXPORTER, "rules.yaml": RULES})

    cli("fix", "--select", "monitoring", "--write")
    assert monitoring_status() == "met"


@pytest.mark.parametrize(
    ("replicas", "address", "expected"),
    [
        (1, "orders-kafka-bootstrap.kafka.svc:9093", "met"),
        (0, "orders-kafka-bootstrap:9093", "unknown: no exporter"),
        (1, "stock-kafka-bootstrap:9093", "unknown: no exporter"),
        (1, "orders-kafka-bootstrap:9999", "unknown: kafka_exporter at lag/app.yaml:9"),
        (1, "$(BROKERS)", "unknown: kafka_exporter at lag/app.yaml:9"),
    ],
)
def test_exporter_in_its_own_deployment(
    tree: Tree, replicas: int, address: str, expected: str
) -> None:
    exporter = DEPLOYMENT % (replicas, address)
    tree({"kafka.yaml": WITHOUT_EXPORTER, "rules.yaml": RULES, "lag/app.yaml": exporter})
    assert monitoring_status().startswith(expected)


@pytest.mark.parametrize(
    ("directory", "expected"), [("lag", "unknown: no-alerts"), ("dev", "not-met")]
)
def test_exporter_in_its_own_compose_project(tree: Tree, directory: str, expected: str) -> None:
    tree({"kafka/compose.yaml": COMPOSE, f"{directory}/compose.yaml": EXPORTER_PROJECT})
    assert monitoring_status() == expected


def test_exporter_in_the_project_of_other_brokers_does_not_count(tree: Tree) -> None:
    monitored = COMPOSE + EXPORTER_PROJECT.removeprefix("services:\n")
    tree({"a/compose.yaml": COMPOSE, "b/compose.yaml": monitored})
    assert statuses("monitoring") == ["not-met", "unknown"]


@pytest.mark.parametrize(
    ("key", "expected"), [("checks", "unknown: no-alerts"), ("logs", "not-met")]
)
def test_datadog_annotation_collects_metrics(tree: Tree, key: str, expected: str) -> None:
    annotations = {f"ad.datadoghq.com/kafka.{key}": '{"kafka": {}}'}
    template = json.dumps({"pod": {"metadata": {"annotations": annotations}}})
    tree({"kafka.yaml": WITHOUT_EXPORTER.replace(REPORTER, f"template: {template}")})
    assert monitoring_status() == expected


@pytest.mark.parametrize(
    "selector",
    [
        "matchLabels: {app.kubernetes.io/name: entity-operator}",
        "matchExpressions: [{key: strimzi.io/kind, operator: In, values: [KafkaBridge]}]",
    ],
)
def test_monitor_of_other_pods_does_not_hide_a_wrong_namespace(tree: Tree, selector: str) -> None:
    files = {
        "kafka.yaml": KAFKA,
        "rules.yaml": RULES,
        "brokers.yaml": MONITOR + "  namespaceSelector: {matchNames: [myproject]}\n",
        "others.yaml": MONITOR.replace("matchLabels: {strimzi.io/cluster: orders}", selector),
    }
    tree(files)
    assert monitoring_status() == "not-met"

    tree({"platform/metrics/prometheus/monitors/data/kafka.yaml": MONITOR})
    assert monitoring_status() == "met"


@pytest.mark.parametrize(
    ("kustomization", "expected"),
    [
        ("resources: [kafka.yaml, pods.yaml, rules]\nnamespace: data", "met"),
        ("resources: [kafka.yaml, rules]", "unknown: kustomization.yaml does not list pods.yaml"),
        ("resources: [kafka.yaml, pods.yaml]", "unknown: kustomization.yaml does not list rules"),
        (
            "resources: [kafka.yaml, pods.yaml, rules]\n"
            f"patches: [{{target: {{kind: PrometheusRule}}, patch: '{DELETION}'}}]",
            "unknown: no-alerts",
        ),
    ],
)
def test_rules_and_monitors_count_as_kustomize_builds_them(
    tree: Tree, kustomization: str, expected: str
) -> None:
    files = {
        "kustomization.yaml": kustomization,
        "kafka.yaml": KAFKA,
        "pods.yaml": MONITOR,
        "rules/kustomization.yaml": "resources: [kafka.yaml]",
        "rules/kafka.yaml": RULES,
    }
    tree(files)
    assert monitoring_status() == expected


@pytest.mark.slow
def test_fix_does_not_rely_on_what_a_kustomization_omits(tree: Tree, cli: Cli) -> None:
    files = {"kafka.yaml": KAFKA, "pods.yaml": MONITOR, "rules.yaml": RULES}
    tree({**files, "kustomization.yaml": "resources: [kafka.yaml]\n"})

    cli("fix", "--select", "monitoring", "--write")
    assert monitoring_status() == "met"


@pytest.mark.parametrize(
    ("action", "pattern", "expected"),
    [
        (
            "keep",
            "kafka_server_.*|kafka_controller_.*|kafka_(consumergroup|topic)_.+|jvm_.*",
            "met",
        ),
        ("keep", "kafka_server_.*|jvm_.*", "unknown: the relabeling at monitor.yaml:6"),
        ("drop", "kafka_log_.*", "met"),
        ("drop", "kafka_consumergroup_lag", "unknown: the relabeling at monitor.yaml:6"),
    ],
)
def test_metric_must_survive_the_relabeling(
    tree: Tree, action: str, pattern: str, expected: str
) -> None:
    step = f"{{action: {action}, sourceLabels: [__name__], regex: '{pattern}'}}"
    monitor = MONITOR.replace("tcp-prometheus", f"tcp-prometheus, metricRelabelings: [{step}]")
    tree({"kafka.yaml": KAFKA, "rules.yaml": RULES, "monitor.yaml": monitor})
    assert monitoring_status().startswith(expected)


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ("kafkaServer: [BROKERS]", "met"),
        ("kafkaServer: BROKERS", "unknown: no exporter"),
        ("kafkaServer: [BROKERS]\nreplicaCount: 0", "unknown: `replicaCount`"),
        (
            "kafkaServer: [BROKERS]\nprometheus: {serviceMonitor: {enabled: false}}",
            "unknown: `serviceMonitor",
        ),
    ],
)
def test_exporter_in_the_values_of_its_chart(tree: Tree, values: str, expected: str) -> None:
    values = values.replace("BROKERS", "'orders-kafka-bootstrap:9093'") + "\ntls: {enabled: true}"
    tree({"kafka.yaml": WITHOUT_EXPORTER, "rules.yaml": RULES, "lag/values.yaml": values})
    assert monitoring_status().startswith(expected)


@pytest.mark.parametrize(
    ("path", "content"),
    [
        ("otel.yaml", "receivers: {kafka_metrics/eu: {brokers: ['kafka.example.com:9092']}}"),
        ("lag.tf", 'resource "helm_release" "lag" { chart = "prometheus-kafka-exporter" }'),
    ],
)
def test_collector_of_another_tool_may_expose_metrics(tree: Tree, path: str, content: str) -> None:
    tree({"compose.yaml": COMPOSE, path: content})
    assert monitoring_status() == "unknown: no-alerts"
