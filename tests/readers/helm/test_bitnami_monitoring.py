"""Alert rules in bitnami/kafka's values count as monitoring only if the chart deploys them."""

from pathlib import Path
from textwrap import indent

import pytest
from directories import write
from monitored_strimzi import monitoring_status

pytestmark = pytest.mark.usefixtures("tree")


CHART = """\
apiVersion: v2
name: platform
version: 1.0.0
dependencies: [{name: kafka, version: %s, repository: "https://charts.bitnami.com/bitnami"}]
"""
VALUES = """\
metrics:
  jmx: {enabled: true}
  kafka: {enabled: true}
  serviceMonitor: {enabled: true}
  prometheusRule:
    enabled: true
    labels: {owner: data}
    groups:
      - name: kafka
        rules:
          - alert: Replicas
            expr: kafka_server_replicamanager_total_underreplicatedpartitions_value > 0
          - alert: Offline
            expr: kafka_controller_kafkacontroller_offlinepartitionscount_value > 0
          - {alert: Lag, expr: kafka_consumergroup_lag > 1000}
"""


def install(values: str, version: str = "26.11.2") -> None:
    write(Path(), {"Chart.yaml": CHART % version, "values.yaml": "kafka:\n" + indent(values, "  ")})


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ("", "", "met"),
        ("groups:", "groups: |", "met"),
        ("    enabled: true\n", "", "unknown: the chart does not deploy its rules"),
        ("  jmx: {enabled: true}\n", "", "not-met"),
        ("  kafka: {enabled: true}\n", "", "unknown: no exporter"),
        ("  serviceMonitor: {enabled: true}\n", "", "unknown: no scrape job"),
        ("_total_", "_", "unknown: the chart's JMX exporter reports"),
        ("jmx: {", "jmx: {whitelistObjectNames: ['java.lang:*'], ", "unknown"),
    ],
)
def test_rules_need_the_exporters_and_the_monitor(old: str, new: str, expected: str) -> None:
    install(VALUES.replace(old, new))
    assert monitoring_status().startswith(expected)


def test_chart_29_has_no_kafka_exporter() -> None:
    install(VALUES, "29.0.0")
    assert monitoring_status().startswith("unknown: no exporter")


@pytest.mark.parametrize(("owner", "expected"), [("data", "met"), ("web", "not-met")])
def test_prometheus_must_select_the_labels_of_the_rules(owner: str, expected: str) -> None:
    install(VALUES)
    spec = f"prometheusSpec: {{ruleSelector: {{matchLabels: {{owner: {owner}}}}}}}"
    write(Path(), {"prometheus/stack.yaml": spec})
    assert monitoring_status() == expected


def test_jmx_port_may_expose_metrics() -> None:
    install("extraEnvVars: [{name: JMX_PORT, value: '9999'}]")
    assert monitoring_status() == "unknown: no-alerts"
