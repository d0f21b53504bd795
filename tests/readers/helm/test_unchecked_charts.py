"""Kafka charts that are not evaluated are reported with the reason."""

from pathlib import Path

import pytest
from directories import write
from invocation import Audit

from kafkalint.readers.helm.local_charts import has_server
from kafkalint.workspace.workspace import Files

pytestmark = pytest.mark.usefixtures("tree")


RELEASES = "releases:\n- {name: bus, chart: fork/cp-kafka}\n"
KAFKA = "apiVersion: kafka.strimzi.io/v1\nkind: Kafka\nmetadata:\n  name: bus\nspec:\n  kafka:\n"
OPTIONAL = """\
name: app
dependencies:
- name: kafka
  version: 20.0.0
  repository: https://charts.bitnami.com/bitnami
  condition: kafka.enabled
"""


@pytest.mark.parametrize(
    ("path", "content", "reason"),
    [
        ("helmfile.yaml", RELEASES, "not in the repository"),
        ("helmfile.yaml", f"bases: [sites.yaml]\n---\n{RELEASES}", "without sites.yaml"),
        ("kafka.yaml", "configurationOverrides: {log.retention.hours: 4}\n", "not in the repo"),
    ],
)
def test_unavailable_chart_is_reported(audit: Audit, path: str, content: str, reason: str) -> None:
    (notice,) = audit({path: content}).notices
    assert (notice.kind, notice.path) == ("unreadable", path)
    assert reason in notice.message


def test_values_of_a_client_chart_are_not_reported(audit: Audit) -> None:
    overrides = "configurationOverrides: {plugin.path: /opt, ssl.keystore.type: PEM}\n"
    assert not audit({"kafka-connect.yaml": overrides}).notices


def test_disabled_packed_chart_says_how_to_enable_it(audit: Audit) -> None:
    write(Path("app"), {"Chart.yaml": OPTIONAL, "values-prod.yaml": "kafka: {enabled: false}\n"})
    write(Path("app/charts"), {"kafka-20.0.0.tgz": ""})
    (notice,) = audit().notices
    assert "--values" in notice.message


@pytest.mark.parametrize(
    ("kind", "is_rendered"), [("Secret", False), ("StatefulSet", True), ("PrometheusRule", True)]
)
def test_chart_is_rendered_only_for_kinds_of_a_cluster(kind: str, is_rendered: bool) -> None:
    write(Path("app"), {"Chart.yaml": "name: app\n"})
    write(Path("app/templates"), {"a.yaml": f"kind: {kind}\nmetadata: {{name: kafka}}\n"})
    write(Path("app/tests"), {"a.yaml": "tests:\n- it: works\n  asserts: [{name: kafka}]\n"})
    files = Files()
    assert has_server("app", files) is is_rendered


@pytest.mark.parametrize("is_chart", [True, False])
def test_helm_is_advised_only_for_the_template_of_a_chart(audit: Audit, is_chart: bool) -> None:
    write(Path("bus"), {"templates/kafka.yaml": KAFKA + "    listeners: [{{ isAbs `a` }}\n"})
    if is_chart:
        write(Path("bus"), {"Chart.yaml": "name: bus\n"})
    (notice,) = audit().marked_notices
    assert notice.deployment
    assert ("helm template" in notice.message) is is_chart


@pytest.mark.parametrize(
    "templates", [{}, {"templates/kafka.yaml": KAFKA + "    replicas: {{ .Values.nodes.count }}\n"}]
)
def test_local_chart_is_not_called_remote(audit: Audit, templates: dict[str, str]) -> None:
    write(Path("bus"), {"Chart.yaml": "name: kafka\n", **templates})
    (notice,) = audit().notices
    assert notice.kind == "unreadable"
    assert "not in the repository" not in notice.message


def test_chart_has_one_notice_for_all_templates_and_releases(audit: Audit) -> None:
    topic = "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata:\n  name: orders\n"
    files = {
        "Chart.yaml": "name: bus\n",
        "values.yaml": "replicas: 1\n",
        "values-prod.yaml": "replicas: 3\n",
        "values-staging.yaml": "replicas: 2\n",
        "templates/kafka.yaml": KAFKA + '    version: {{ include "lib.version" . }}\n',
        "templates/topic.yaml": topic + '  namespace: {{ include "lib.namespace" . }}\n',
    }
    write(Path("bus"), files)
    report = audit()
    assert report.unchecked_deployments == {"bus"}
    assert [notice.path for notice in report.marked_notices] == ["bus/templates/kafka.yaml"]
