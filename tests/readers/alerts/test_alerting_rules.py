"""kafkalint links Prometheus, Grafana and Datadog alerts to their clusters and receivers."""

import json
from collections.abc import Mapping
from pathlib import Path
from textwrap import indent

import pytest
from directories import Tree, all_files, write
from invocation import audit_files

from kafkalint.audit import Audit, Options, audit_with_sources
from kafkalint.engine.report import Report
from kafkalint.fixes import rounds
from kafkalint.fixes.rounds import Consent

pytestmark = pytest.mark.usefixtures("tree")

RULES = """\
groups:
  - name: kafka
    rules:
      - alert: PartitionsOffline
        expr: kafka_controller_kafkacontroller_offlinepartitionscount > 0
"""
RESOURCE = f"""\
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {{name: kafka}}
spec:
{indent(RULES, "  ")}"""
CONFIG_MAP = f"""\
apiVersion: v1
kind: ConfigMap
metadata: {{name: prometheus}}
data:
  rules.yml: |
{indent(RULES, "    ")}"""
BROKER = """\
services:
  kafka:
    image: confluentinc/cp-kafka:7.9.0
    environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_JMX_PORT: 9101}
"""


def audit_alerts(files: Mapping[str, str] | None = None, rule: str = "monitoring") -> Report:
    """Write `files`, then audit each file in the working directory with a rule or rule group."""
    write(Path(), files or {})
    return audit_files(paths=all_files(), select=(rule,), pedantic=True)


def audit_edited(contents: Mapping[str, bytes], rule: str = "monitoring") -> Audit:
    """Audit the working directory with in-memory `contents` in place of the files on disk."""
    return audit_with_sources(
        all_files(), Options(select=(rule,), pedantic=True, contents=contents)
    )


def locations_by_rule(report: Report) -> dict[str, str]:
    return {finding.rule.id: str(finding.locations[0]) for finding in report.active}


@pytest.mark.parametrize("text", [RULES, RESOURCE, CONFIG_MAP], ids=["file", "resource", "map"])
def test_new_alerts_are_written_beside_those_that_are_there(text: str) -> None:
    Path("rules.yaml").write_text(text)
    reported = locations_by_rule(audit_alerts()).keys()
    assert {"alert-missing-under-replicated", "alert-missing-recommended"} <= reported
    assert "alert-missing-offline-partitions" not in reported

    fixed = rounds.fix(audit_edited, Consent())

    assert locations_by_rule(fixed.left).keys() == {"alert-missing-consumer-lag"}
    added = fixed.contents["rules.yaml"].decode()
    assert added.startswith(text.rstrip("\n"))
    assert added.count("alert: Kafka") == 5


def test_templated_alert_is_parsed_except_for_placeholders() -> None:
    Path("rules.yaml").write_text(
        RESOURCE.replace("> 0", "> {{ .Values.limit }}").replace("kafka}", "{{ .Release.Name }}}")
    )
    report = audit_alerts()
    assert "alert-missing-offline-partitions" not in locations_by_rule(report)
    assert "alert-ineffective" in {undecided.rule.id for undecided in report.undecided}


def test_condition_of_a_template_does_not_decide_about_a_new_alert() -> None:
    conditional = "      {{- if .Values.controller }}\n      - alert: NoController\n"
    conditional += (
        "        expr: sum(kafka_controller_kafkacontroller_activecontrollercount) != 1\n"
    )
    Path("rules.yaml").write_text(f"{RULES}{conditional}      {{{{- end }}}}\n")
    fixed = rounds.fix(
        lambda contents: audit_edited(contents, "alert-missing-under-replicated"), Consent()
    )
    text = fixed.contents["rules.yaml"].decode()
    assert text.index("UnderReplicated") < text.index("{{- if")


def test_alerts_watch_the_clusters_of_the_closest_directory() -> None:
    files = {
        "one/compose.yml": BROKER,
        "one/monitoring/rules.yml": RULES,
        "two/compose.yml": BROKER,
    }
    clusters = audit_alerts(files).clusters

    watched = {cluster.files[0]: bool(cluster.monitoring.alerts) for cluster in clusters}
    assert watched == {"one/compose.yml": True, "two/compose.yml": False}


def test_without_alerts_it_is_undecided_whether_some_are_missing() -> None:
    report = audit_alerts({"compose.yml": BROKER}, rule="alert-missing-consumer-lag")
    assert (len(report.active), len(report.undecided)) == (0, 1)


def test_missing_metrics_are_reported_instead_of_alerts() -> None:
    report = audit_alerts({"compose.yml": BROKER.replace(", KAFKA_JMX_PORT: 9101", "")})
    assert locations_by_rule(report).keys() == {"no-metrics-pipeline"}
    assert not [item for item in report.undecided if item.rule.id.startswith("alert-missing")]
    report = audit_alerts({"rules.yml": RULES})

    assert locations_by_rule(report).keys() == {"no-metrics-pipeline", "alert-metric-not-emitted"}


def test_unrelated_alert_rules_create_no_cluster() -> None:
    assert audit_alerts({"rules.yml": RULES.replace("kafka", "redis")}).clusters == ()


@pytest.mark.parametrize(
    "expression", ["(" * 5000 + "kafka", "-" * 3000 + "kafka", "kafka" + "+x" * 1900]
)
def test_very_long_expression_is_undecided(expression: str) -> None:
    files = {"rules.yml": f"{RULES}      - alert: Kafka\n        expr: '{expression}'\n"}
    report = audit_alerts(files, rule="alert-ineffective")
    assert [str(item.reason) for item in report.undecided] == ["this expression is too long"]


GRAFANA = """\
apiVersion: 1
groups:
  - name: kafka
    rules:
      - title: PartitionsOffline
        condition: B
        isPaused: {paused}
        data:
          - refId: A
            datasourceUid: prometheus
            model: {{expr: "sum(kafka_controller_kafkacontroller_{metric})"}}
          - refId: B
            datasourceUid: __expr__
            model: {{type: threshold, conditions: [{{evaluator: {{type: gt, params: [{limit}]}}}}]}}
"""


@pytest.mark.parametrize(
    ("changes", "rules"),
    [
        ({}, set()),
        ({"limit": "1"}, {"alert-ineffective"}),
        ({"paused": "true"}, {"alert-missing-offline-partitions"}),
        (
            {"metric": "activecontrollercount) == (0"},
            {"alert-ineffective", "alert-missing-offline-partitions"},
        ),
    ],
)
def test_rules_of_grafana(changes: dict[str, str], rules: set[str]) -> None:
    fields = {"paused": "false", "metric": "offlinepartitionscount", "limit": "0", **changes}
    Path("rules.yml").write_text(GRAFANA.format(**fields))
    known = {"alert-ineffective", "alert-missing-offline-partitions"}
    assert locations_by_rule(audit_alerts()).keys() & known == rules


MONITOR = """\
resource "datadog_monitor" "offline" {{
  name    = "Offline partitions"
  type    = "metric alert"
  query   = "{}"
}}
"""


@pytest.mark.parametrize(
    ("query", "codes"),
    [
        (
            "avg(last_5m):avg:kafka.replication.offline_partitions_count{*} > 1",
            {"offline-threshold-high", "statistic-misleading"},
        ),
        (
            "min(last_5m):avg:kafka.replication.active_controller_count{*} < 1",
            {"statistic-misleading"},
        ),
        ("max(last_5m):max:kafka.replication.offline_partitions_count{env:prod} > 0", set()),
        ("max(last_5m):max:kafka.consumer_lag{*} by {consumer_group,topic} > 10000", set()),
    ],
)
def test_monitors_of_datadog(query: str, codes: set[str]) -> None:
    monitor = {"name": "Kafka", "type": "query alert", "query": query}
    forms = {"monitor.json": json.dumps({"definition": monitor}), "main.tf": MONITOR.format(query)}
    for name, text in forms.items():
        report = audit_alerts({name: text}, rule="alert-ineffective")
        assert {finding.code for finding in report.active} == codes, name
        Path(name).unlink()


EXPORTER = r"""
lowercaseOutputName: true
rules:
  - pattern: kafka.server<type=(.+), name=(.+), topic=(.+)><>Value
    name: kafka_server_$1_$2
  - pattern: kafka.(\w+)<type=(.+), name=(\w+)><>Value
    name: kafka_$1_$2_$3
"""


@pytest.mark.parametrize(
    ("rules", "metric", "is_right"),
    [
        (EXPORTER, "kafka_controller_kafkacontroller_offlinepartitionscount", True),
        (EXPORTER, "kafka_controller_offlinepartitionscount", False),
        (EXPORTER, "kafka_controller_offlinepartitionscount or RIGHT", True),
        (EXPORTER, "kafka_controller_KafkaController_Value{name='OfflinePartitionsCount'}", False),
        ("rules: [{pattern: kafka.*}]", "RIGHT", False),
        ("rules: [{pattern: kafka.connect.*}]", "RIGHT", True),
        ("rules: [{pattern: kafka.(.+)+}]", "RIGHT", True),
    ],
)
def test_metrics_have_the_names_that_the_jmx_exporter_gives_them(
    rules: str, metric: str, is_right: bool
) -> None:
    named = "kafka_controller_kafkacontroller_offlinepartitionscount"
    Path("rules.yml").write_text(RULES.replace(named, metric.replace("RIGHT", named)))
    Path("jmx.yml").write_text(rules)
    assert (not audit_alerts(rule="alert-metric-not-emitted").active) == is_right


def test_directories_of_one_environment_watch_the_same_cluster(tree: Tree) -> None:
    for directory in ("brokers", "consumers", "staging"):
        tree({f"alerts/{directory}/rules.yml": RULES})
    sizes = {cluster.path: len(cluster.monitoring.alerts) for cluster in audit_alerts().clusters}
    assert sizes == {"alerts": 2, "alerts/staging/rules.yml": 1}


LABELLED_RULES = """\
groups:
  - name: kafka
    rules:
      - alert: PartitionsOffline
        expr: kafka_controller_kafkacontroller_offlinepartitionscount > 0
        labels: {severity: warning}
"""
ALERTMANAGER = """\
route: {{receiver: nobody, routes: [{}]}}
receivers: [{{name: nobody}}, {{name: on-call, pagerduty_configs: [{{routing_key_file: /key}}]}}]
"""
LABELLED_GRAFANA = """\
apiVersion: 1
groups:
  - name: kafka
    rules:
      - title: PartitionsOffline
        condition: A
        labels: {{severity: warning}}
        data:
          - datasourceUid: prometheus
            model: {{expr: kafka_controller_kafkacontroller_offlinepartitionscount > 0}}
contactPoints:
  - name: nobody
    receivers: [{{type: email, settings: {{addresses: <example@email.com>}}}}]
  - name: on-call
    receivers: [{{type: pagerduty, settings: {{integrationKey: $KEY}}}}]
policies: [{{receiver: nobody, routes: [{}]}}]
"""


def is_reported() -> bool:
    return bool(audit_files(paths=all_files(), select=("alert-without-action",)).active)


@pytest.mark.parametrize(
    ("route", "is_dropped"),
    [
        ("", True),
        ("{receiver: on-call, matchers: ['severity=\"critical\"']}", True),
        ("{receiver: on-call, matchers: ['severity =~ \"critical|warning\"']}", False),
        ("{receiver: on-call, match: {severity: critical}}", True),
        ("{receiver: on-call, match_re: {severity: crit.*}}", True),
        ("{receiver: on-call, match: {alertname: PartitionsOffline}}", False),
        ("{receiver: on-call, match: {team: kafka}}", False),  # a label that series may have
        ("{receiver: on-call}", False),
        ("{match: {severity: warning}}, {receiver: on-call}", True),
        ("{match: {severity: warning}, continue: true}, {receiver: on-call}", False),
        ("{routes: [{receiver: on-call, match: {severity: warning}}]}", False),
        ("{receiver: defined-elsewhere}", False),
    ],
)
def test_alert_has_to_reach_a_receiver_that_notifies(route: str, is_dropped: bool) -> None:
    Path("rules.yml").write_text(LABELLED_RULES)
    Path("alertmanager.yml").write_text(ALERTMANAGER.format(route))
    assert is_reported() == is_dropped


@pytest.mark.parametrize(
    ("route", "is_dropped"),
    [
        ("", True),
        ("{receiver: on-call, object_matchers: [[severity, '=', critical]]}", True),
        ("{receiver: on-call, object_matchers: [[severity, '!=', critical]]}", False),
    ],
)
def test_policies_of_grafana_route_its_own_alerts(route: str, is_dropped: bool) -> None:
    Path("alerts.yml").write_text(LABELLED_GRAFANA.format(route))
    assert is_reported() == is_dropped


def test_receiver_that_a_template_fills_in_may_notify() -> None:
    Path("rules.yml").write_text(LABELLED_RULES)
    text = "route: {receiver: slack}\nreceivers:\n  - name: slack\n"
    Path("alertmanager.yml").write_text(text)
    assert is_reported()
    Path("alertmanager.yml").write_text(text + "    {{- toYaml .Values.slack | nindent 4 }}\n")
    assert not is_reported()
