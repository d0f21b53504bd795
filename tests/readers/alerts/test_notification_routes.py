"""Routes of Alertmanager and Grafana: whether an alert on Kafka reaches anyone."""

from __future__ import annotations

from pathlib import Path

import pytest
from folders import all_files

from kafkalint.audit import Options, audit_paths

RULES = """\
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
GRAFANA = """\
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


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def is_reported() -> bool:
    return bool(audit_paths(all_files(), Options(select=("alert-without-action",))).active)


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
    Path("rules.yml").write_text(RULES)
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
    Path("alerts.yml").write_text(GRAFANA.format(route))
    assert is_reported() == is_dropped


def test_receiver_that_a_template_fills_in_may_notify() -> None:
    Path("rules.yml").write_text(RULES)
    text = "route: {receiver: slack}\nreceivers:\n  - name: slack\n"
    Path("alertmanager.yml").write_text(text)
    assert is_reported()
    Path("alertmanager.yml").write_text(text + "    {{- toYaml .Values.slack | nindent 4 }}\n")
    assert not is_reported()
