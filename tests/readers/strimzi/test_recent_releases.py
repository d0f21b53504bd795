"""What Strimzi has changed since 1.0 applies only to the releases that have the change."""

from pathlib import Path

import pytest
import yaml
from directories import Tree
from invocation import Cli, audit_files
from monitored_strimzi import monitoring_status
from ready_clusters import unmet_requirements
from ready_strimzi import audit_example_with, resource, write_example_with

from kafkalint.knowledge import strimzi_operator
from kafkalint.readers.strimzi.caveats import WATCH_VARIABLE

pytestmark = pytest.mark.usefixtures("tree")

ENDPOINT = {"prometheusEndpoint": {}}
WITHOUT_EXPORTER = {"spec.kafkaExporter": None, "spec.kafka.version": "4.4.0"}
EXTRA_METRICS = WITHOUT_EXPORTER | {"spec.extraMetrics": ENDPOINT}
RELEASE = """\
releases:
  - {name: strimzi, chart: strimzi/strimzi-kafka-operator, version: %s, values: [%s]}
"""
KUSTOMIZATION = """\
resources:
  - https://github.com/strimzi/strimzi-kafka-operator/releases/download/1.2.0/operator.yaml
"""
PATCH = f"""\
apiVersion: apps/v1
kind: Deployment
metadata: {{name: strimzi-cluster-operator}}
spec:
  template:
    spec:
      containers: [{{name: operator, env: [{{name: {WATCH_VARIABLE}, value: "true"}}]}}]
"""


def codes() -> set[str]:
    return {finding.code for finding in audit_files().findings}


@pytest.mark.parametrize(("version", "is_met"), [("4.4.0", True), ("4.2.1", False)])
def test_extra_metrics_report_lag_since_1_4(version: str, is_met: bool) -> None:
    write_example_with(resource("Kafka", EXTRA_METRICS | {"spec.kafka.version": version}))
    assert (monitoring_status() == "met") is is_met


@pytest.mark.parametrize(
    ("component", "old_exporter", "status"),
    [("extra-metrics", None, "met"), ("extra-metrics", {}, "met"), ("kafka-exporter", None, "not")],
)
def test_monitor_must_select_a_deployed_lag_exporter(
    component: str, old_exporter: object, status: str
) -> None:
    names = ["events-kafka", f"events-{component}"]
    selector = {"matchExpressions": [{"key": "strimzi.io/name", "operator": "In", "values": names}]}
    kafka = resource("Kafka", EXTRA_METRICS | {"spec.kafkaExporter": old_exporter})
    write_example_with(kafka, resource("PodMonitor", {"spec.selector": selector}))
    assert monitoring_status().startswith(status)


@pytest.mark.parametrize(
    ("filters", "is_met"),
    [
        ({"topicRegex": "orders"}, False),
        ({"topicRegex": "orders.*"}, True),
        ({"topicExcludeRegex": "orders"}, True),
        ({"groupRegex": "*"}, False),
    ],
)
def test_filters_of_extra_metrics_match_whole_names(filters: dict[str, str], is_met: bool) -> None:
    expression = 'kafka_consumergroup_lag{topic="orders-eu"} > 100'
    rules = resource("PrometheusRule", {"spec.groups.0.rules.2.expr": expression})
    kafka = resource("Kafka", EXTRA_METRICS | {"spec.extraMetrics": ENDPOINT | filters})
    assert audit_example_with(kafka, rules) == ({} if is_met else {"monitoring": "unknown"})


@pytest.mark.slow
@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        (EXTRA_METRICS, {"extraMetrics"}),
        (WITHOUT_EXPORTER, {"extraMetrics"}),
        (WITHOUT_EXPORTER | {"spec.kafka.version": "4.3.2"}, {"kafkaExporter"}),
        ({"spec.kafka.version": "4.4.0"}, {"kafkaExporter"}),
    ],
)
def test_fix_leaves_one_lag_exporter(
    cli: Cli, changes: dict[str, object], expected: set[str]
) -> None:
    kafka = resource("Kafka", changes | {"spec.kafka.metricsConfig": None})
    Path("kafka.yaml").write_text(yaml.safe_dump_all([kafka, resource("KafkaNodePool")]))
    cli("fix", "--new", "--write")
    fixed = next(yaml.safe_load_all(Path("kafka.yaml").read_text()))
    assert fixed["spec"].keys() & {"extraMetrics", "kafkaExporter"} == expected
    assert monitoring_status() == "met"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("version", "text", "is_reported"),
    [
        ("4.4.0", "lowercaseOutputLabelNames: On", True),
        ("4.4.0", "rules: [{pattern: kafka.*, cache: no}]", True),
        ("4.4.0", "lowercaseOutputName: True\nrules: [{labels: {cache: no}}]", False),
        ("4.3.1", "lowercaseOutputName: yes", False),
    ],
)
def test_exporter_needs_true_or_false_since_1_4(version: str, text: str, is_reported: bool) -> None:
    config_map = resource("ConfigMap", {"data": {"config.yaml": text}})
    write_example_with(resource("Kafka", {"spec.kafka.version": version}), config_map)
    assert ("metrics-boolean-invalid" in codes()) is is_reported


@pytest.mark.parametrize(
    ("releases", "expected"), [(["1.3"], False), (["1.3", "1.4"], None), (["1.4"], True)]
)
def test_delegation_tokens_are_dropped_since_1_4(releases: list[str], expected: object) -> None:
    assert strimzi_operator.ignores("delegation.token.secret.key", releases, ()) is expected


def operator_with(version: str, value: str = "") -> dict[str, str]:
    values = {"extraEnvs": [{"name": WATCH_VARIABLE, "value": value}]} if value else {}
    return {
        "helmfile.yaml": RELEASE % (version, "operator/values.yaml"),
        "operator/values.yaml": yaml.safe_dump(values),
    }


@pytest.mark.slow
@pytest.mark.parametrize(
    ("namespace", "files", "is_met"),
    [
        ("shop", operator_with("1.0.1"), False),
        ("shop", operator_with("1.2.0", "false"), False),
        ("shop", {"operator/kustomization.yaml": KUSTOMIZATION}, False),
        ("shop", operator_with("1.2.0", "true"), True),
        ("shop", operator_with("1.0.0"), True),
        ("shop", operator_with("0.51.0"), True),
        ("shop", {}, True),
        ("shop", operator_with("1.2.0") | {"README.md": f"Set {WATCH_VARIABLE}."}, False),
        ("kafka", operator_with("1.2.0"), True),
        (
            "shop",
            {
                "operator/kustomization.yaml": KUSTOMIZATION + "patches: [{path: env/watch.yaml}]",
                "operator/env/watch.yaml": PATCH,
            },
            True,
        ),
    ],
)
def test_other_watched_namespace_needs_a_variable(
    tree: Tree, namespace: str, files: dict[str, str], is_met: bool
) -> None:
    tree(files)
    changes = {"spec.entityOperator.topicOperator.watchedNamespace": namespace}
    write_example_with(resource("Kafka", changes))
    affected = ("replication", "min-isr", "acls", "monitoring")
    assert unmet_requirements() == ({} if is_met else dict.fromkeys(affected, "unknown"))
