"""Chart output is unknown if it depends on other Kubernetes APIs or on a missing subchart."""

import json
from pathlib import Path

import pytest
from directories import write

from kafkalint.audit import Options, read_clusters
from kafkalint.readers.helm import local_charts
from kafkalint.readers.helm.releases import empty_values
from kafkalint.syntax.placeholders import MORE_ENTRIES
from kafkalint.workspace.boundary import Boundary
from kafkalint.workspace.workspace import Files

pytestmark = pytest.mark.usefixtures("tree")


CHART = """\
apiVersion: v2
name: ledger
version: 1.0.0
dependencies:
  - {name: zookeeper, alias: zk, version: 3.0.0, repository: "https://charts.example.org"}
  - {name: ui, version: 1.0.0, repository: "https://charts.example.org", condition: ui.enabled}
"""
VALUES = "zk: {service: {name: quorum}, chroot: null}\nui: {enabled: false}\n"
HAS_STRIMZI = '.Capabilities.APIVersions.Has "kafka.strimzi.io/v1/Kafka"'
KAFKA = "apiVersion: kafka.strimzi.io/v1\nkind: Kafka\n"
CONFIG_MAP = """\
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Chart.Name }}-config
data:
  server.properties: |
    zookeeper.connect=quorum:2181
    listeners=PLAINTEXT://:9092
    log.dirs=/data
"""
BROKERS = """\
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  replicas: {{ .Values.replicaCount }}
  template:
    spec:
      containers:
        - name: kafka
          image: bitnami/kafka:3.4.0
          env: [{name: KAFKA_CFG_ADVERTISED_LISTENERS, value: "PLAINTEXT://:9092"}]
"""
NOT_RENDERED = "{{ if .Release.IsUpgrade }}\n# upgraded\n{{ end }}\n"


def rendered(template: str, sibling: str = "") -> str | None:
    chart = {"Chart.yaml": CHART, "values.yaml": VALUES}
    write(Path("ledger"), {**chart, "templates/a.yaml": template, "templates/b.yaml": sibling})
    files = Files(boundary=Boundary(["."]))
    values = empty_values("prod.yaml")
    result = local_charts.render("ledger", files, lambda *_: None, values)
    text = result.texts.get("ledger/templates/a.yaml")
    return text.content if text else None


def guarded(condition: str, body: str) -> str:
    return "{{ if " + condition + " }}" + body + "{{ end }}"


def test_guard_on_the_api_of_the_resource_holds() -> None:
    assert rendered(guarded(HAS_STRIMZI, KAFKA)) == KAFKA


def test_guard_holds_in_other_templates_of_the_chart() -> None:
    assert rendered(guarded(HAS_STRIMZI, "kind: Secret\n"), sibling=KAFKA) == "kind: Secret\n"


def test_chart_may_fail_without_its_api() -> None:
    check = guarded(f"not ({HAS_STRIMZI})", '{{ fail "install Strimzi" }}')
    assert rendered(check + KAFKA) == KAFKA


def test_guard_on_another_api_is_unknown() -> None:
    assert rendered(guarded('.Capabilities.APIVersions.Has "keda.sh/v1"', KAFKA)) is None


def test_choice_between_api_versions_is_unknown() -> None:
    version = guarded(HAS_STRIMZI, "v1{{ else }}v1beta2")
    assert "unresolved" in str(rendered(KAFKA.replace("v1", version)))


@pytest.mark.parametrize(
    "action",
    [
        "{{ .Values.zk.port }}",
        "{{ .Values.zk.service.ports.client }}",
        "{{ .Values.zk.port | default 2181 }}",
        "{{ .Subcharts.zk.Values.port }}",
        '{{ index .Values "zk" "ports" 0 "number" }}',
        '{{ dig "ports" "client" 2181 .Values.zk }}',
        '{{ print "port: " .Values.zk.port | sha256sum }}',
        '{{ define "tls" }}{{ if .Values.zk.tls }}y{{ end }}{{ end }}'
        '{{ if include "tls" . }}2281{{ end }}',
        "{{ (merge (dict) .Values.zk).tls }}",
        "{{ len .Values.zk.service }}",
        '{{ hasKey .Values.zk "tls" }}',
        '{{ printf "%d" (int .Values.zk.port) }}',
        "{{ if .Values.zk.tls.enabled }}2281{{ else }}2181{{ end }}",
        "{{ range $i := until (int .Values.zk.replicas) }}zk-{{ $i }},{{ end }}",
        "{{ $port := 2181 }}{{ if .Values.zk.tls }}{{ $port = 2281 }}{{ end }}{{ $port }}",
    ],
)
def test_default_of_an_absent_dependency_is_unknown(action: str) -> None:
    assert str(rendered(f"value: {action}")).startswith("value: ${unresolved.Values.zk.")


@pytest.mark.parametrize(
    ("path", "expected"),
    [
        ("zk.service.name", "quorum"),
        ("zk.chroot", "none"),
        ("zk.nameOverride", "none"),
        ("ui.port", "none"),
    ],
)
def test_value_that_no_default_can_change_is_known(path: str, expected: str) -> None:
    assert rendered("{{ .Values." + path + ' | default "none" }}') == expected


@pytest.mark.parametrize(
    "action",
    [
        "{{- toYaml .Values.zk.service | nindent 2 }}",
        "{{- range $key, $value := .Values.zk.service }}\n  {{ $key }}: {{ $value }}{{ end }}",
    ],
)
def test_expanded_map_of_the_dependency_may_have_more_entries(action: str) -> None:
    text = str(rendered(f"config:\n{action}\n"))
    assert text.startswith(f"config:\n  name: quorum\n  {MORE_ENTRIES}")


def test_entries_under_a_condition_of_the_dependency_are_unknown() -> None:
    template = "env:\n  - name: A\n  {{- if .Values.zk.auth.enabled }}\n  - name: B\n  {{- end }}\n"
    assert rendered(template) == f"env:\n  - name: A\n  - {MORE_ENTRIES}\n"


@pytest.mark.parametrize("body", [KAFKA, '{{ $_ := set .Values "tls" true }}', "\n  export A=b\n"])
def test_condition_with_wider_effects_is_not_rendered(body: str) -> None:
    assert rendered(guarded(".Values.zk.auth", body)) is None


@pytest.mark.slow
@pytest.mark.parametrize("values_file", ["values.yaml", "values-prod.yaml"])
@pytest.mark.parametrize("failing", ["templates/statefulset.yaml", "templates/config.yaml"])
@pytest.mark.parametrize("home", ["", "https://github.com/bitnami/charts/tree/main/bitnami/kafka"])
def test_partly_rendered_chart_is_one_cluster(home: str, failing: str, values_file: str) -> None:
    files = {
        "Chart.yaml": json.dumps({"name": "kafka", "version": "21.4.0", "home": home}),
        "values.yaml": "replicaCount: 1\n",
        values_file: "replicaCount: 3\n",
        "templates/statefulset.yaml": BROKERS,
        "templates/config.yaml": CONFIG_MAP,
    }
    files[failing] += NOT_RENDERED
    write(Path("kafka"), files)
    clusters = read_clusters(["."], Options()).clusters
    assert len(clusters) == 1, [cluster.id for cluster in clusters]


@pytest.mark.parametrize("failing", ["templates/kafka.yaml", "templates/topic.yaml"])
def test_template_that_does_not_render_stays_in_its_release(failing: str) -> None:
    topic = KAFKA.replace("Kafka", "KafkaTopic")
    files = {
        "Chart.yaml": "name: ledger\nversion: 1.0.0\n",
        "values-prod.yaml": "team: payments\n",
        "templates/kafka.yaml": KAFKA
        + "metadata:\n  name: ledger\nspec:\n  kafka: {replicas: 3, listeners: []}\n",
        "templates/topic.yaml": topic
        + "metadata:\n  name: fees\n  labels: {strimzi.io/cluster: ledger}\nspec: {replicas: 3}\n",
    }
    files[failing] += NOT_RENDERED
    write(Path("ledger"), files)
    (cluster,) = read_clusters(["."], Options()).clusters
    assert cluster.path == "ledger/values-prod.yaml"
    assert [topic.name for topic in cluster.declared_topics] == ["fees"]
