"""No values are guessed for a chart that kafkalint can neither render nor look up in its data."""

import pytest
from invocation import Audit

from kafkalint.engine.report import Report
from kafkalint.engine.requirements import Status

BITNAMI = "https://charts.bitnami.com/bitnami"
COPY = f"""\
apiVersion: v2
name: kafka
version: 21.4.0
home: {BITNAMI}/kafka
dependencies: [{{name: common, version: 2.x.x, repository: "{BITNAMI}"}}]
"""
STATEFUL_SET = """\
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  replicas: {{ .Values.nodes }}
  template:
    spec:
      containers:
        - name: kafka
          image: bitnamilegacy/kafka:3.3.2
          env:
            - {name: KAFKA_CFG_ZOOKEEPER_CONNECT, value: "zk-0:2181,zk-1:2181,zk-2:2181"}
            - {name: KAFKA_CFG_ADVERTISED_LISTENERS, value: "PLAINTEXT://kafka:9092"}
          volumeMounts: [{name: data, mountPath: /bitnami/kafka}]
      volumes: [{name: data, emptyDir: {}}]
"""
SERVICE = 'kind: Service\nmetadata: {name: {{ include "common.names.fullname" . }}}\n'
VALUES = """\
kafka:
  replicaCount: 3
  defaultReplicationFactor: 1
  logSegmentBytes: _1073741824
  interBrokerListenerName: INTERNAL
  listenerSecurityProtocolMap: ""
"""
PLATFORM = "name: shop\ndependencies: [{name: platform, repository: 'https://acme.example'}]\n"


def statuses(report: Report) -> dict[str, Status]:
    (cluster,) = report.clusters
    return {name: row.status for name, row in report.checklist_of(cluster).items()}


class TestEditedCopy:
    @staticmethod
    def copy(directory: str, stateful_set: str = STATEFUL_SET) -> dict[str, str]:
        return {
            f"{directory}/Chart.yaml": COPY,
            f"{directory}/values.yaml": "nodes: 3\npersistence: {enabled: true}\n",
            f"{directory}/templates/statefulset.yaml": stateful_set,
            f"{directory}/templates/service.yaml": SERVICE,
        }

    def test_rendered_templates_count(self, audit: Audit) -> None:
        checklist = statuses(audit(self.copy("kafka")))
        assert checklist["quorum"] is Status.MET
        assert checklist["storage"] is Status.NOT_MET

    def test_copy_in_a_parent_chart_is_rendered_too(self, audit: Audit) -> None:
        dependency = f"{{name: kafka, version: 21.4.0, repository: '{BITNAMI}'}}"
        files = self.copy("charts/kafka") | {
            "Chart.yaml": f"name: shop\ndependencies: [{dependency}]"
        }
        report = audit(files)
        assert statuses(report)["storage"] is Status.NOT_MET
        assert "charts/kafka/values.yaml" in report.clusters[0].files

    def test_original_does_not_stand_in_for_a_failed_template(self, audit: Audit) -> None:
        condition = '{{ if include "common.enabled" . }}\n'
        report = audit(self.copy("kafka", condition + STATEFUL_SET + "{{ end }}\n"))
        assert report.incomplete
        assert "broker-count-below-three" not in {finding.rule.id for finding in report.findings}
        assert all(statuses(report)["storage"] is not Status.MET for _ in report.clusters)


class TestValuesWithoutChart:
    def test_no_value_is_invalid(self, audit: Audit) -> None:
        files = {"tracker/values.yaml": VALUES}
        serious = {
            finding.rule.id for finding in audit(files).findings if finding.severity.word != "low"
        }
        assert serious == {"replication-factor-below-two"}

    @pytest.mark.parametrize(
        ("content", "command"),
        [
            (VALUES, "helm template CHART -f bus.yaml"),
            (f"helm:\n  chart: acme/bus\n{VALUES}", "kubectl get statefulset"),
        ],
        ids=["values", "release of another tool"],
    )
    def test_only_a_values_file_follows_f(self, audit: Audit, content: str, command: str) -> None:
        report = audit({"bus.yaml": content})
        hint = report.checklist_of(report.clusters[0])["acls"].values["command"]
        assert str(hint).startswith(command)


class TestKafkaInRemoteDependency:
    @pytest.mark.parametrize("path", ["shop/values.yaml", "shop/values-prod.yaml"])
    @pytest.mark.parametrize("others", ["", "    replicaCount: 1\n", "    logRetentionHours: 1\n"])
    def test_enabled_kafka_is_not_checked(self, audit: Audit, path: str, others: str) -> None:
        files = {
            "shop/Chart.yaml": PLATFORM,
            path: f"platform:\n  kafka:\n    enabled: true\n{others}",
        }
        (notice,) = audit(files).notices
        assert (notice.kind, notice.path, notice.line) == ("unreadable", path, 3)
        assert "helm dependency build shop" in notice.message

    @pytest.mark.parametrize(
        "kafka",
        ["{enabled: false}", "{enabled: true, topics: [orders]}", "{enabled: true, broker: bus}"],
    )
    def test_client_or_disabled_kafka_is_no_deployment(self, audit: Audit, kafka: str) -> None:
        files = {"shop/Chart.yaml": PLATFORM, "shop/values.yaml": f"platform:\n  kafka: {kafka}\n"}
        assert not audit(files).notices

    def test_value_called_api_version_hides_no_deployment(self, audit: Audit) -> None:
        values = "platform:\n  apiVersion: apps/v1\n  kafka:\n    enabled: true\n"
        (notice,) = audit({"shop/Chart.yaml": PLATFORM, "shop/values.yaml": values}).notices
        assert notice.kind == "unreadable"

    def test_values_of_a_release_count(self, audit: Audit) -> None:
        source = "{repoURL: a, path: shop, helm: {valueFiles: [../eu.yaml]}}"
        application = (
            f"apiVersion: argoproj.io/v1alpha1\nkind: Application\nspec: {{source: {source}}}"
        )
        values = "platform: {infra: {kafka: {enabled: true, replicas: 1}}}"
        files = {"shop/Chart.yaml": PLATFORM, "app.yaml": application, "eu.yaml": values}
        assert [notice.path for notice in audit(files).notices] == ["eu.yaml"]
