"""Parsing of Kubernetes manifests into objects."""

import pytest

from kafkalint.readers.kubernetes.objects import read
from kafkalint.syntax.text import Text
from kafkalint.workspace.workspace import Files

CLUSTER = """\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: orders
  namespace: shop
  labels: {team: payments}
spec: {}
"""
TOPIC = """\
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: refunds
"""


def test_every_document_of_a_file_is_an_object() -> None:
    manifest = read(Text("kafka.yaml", f"# Kafka\n---\n{CLUSTER}---\n{TOPIC}---\n"))
    cluster, topic = manifest.objects
    assert (cluster.group, cluster.version, cluster.kind) == ("kafka.strimzi.io", "v1", "Kafka")
    assert (cluster.namespace, cluster.name) == ("shop", "orders")
    assert cluster.labels == {"team": "payments"}
    assert (topic.namespace, topic.name) == ("", "refunds")


def test_items_of_a_list_are_objects() -> None:
    items = "".join(f"- {TOPIC}".replace("\n", "\n  ").rstrip(" ") for _ in range(2))
    manifest = read(Text("topics.yaml", f"apiVersion: v1\nkind: List\nitems:\n{items}"))
    assert [topic.name for topic in manifest.objects] == ["refunds", "refunds"]
    assert [topic.root.span.line for topic in manifest.objects] == [4, 8]


def test_broken_document_hides_no_other() -> None:
    manifest = read(Text("kafka.yaml", f"{CLUSTER}---\nkind: [Service\n---\n{TOPIC}"))
    assert [item.kind for item in manifest.objects] == ["Kafka", "KafkaTopic"]
    assert manifest.objects[1].root.span.line == 11
    assert [broken.problem.line for broken in manifest.broken] == [9]


@pytest.mark.parametrize(
    ("spec", "line"),
    [
        ("{a: 1, <<: {a: 2}}", 7),  # kubectl: 2, Kustomize: 1
        ("{<<: {a: 2}, a: 1}", 0),
        ("{a: 1, <<: {a: 1, b: 2}}", 0),
    ],
)
def test_kubectl_specific_merge_precedence_is_reported(spec: str, line: int) -> None:
    manifest = read(Text("kafka.yaml", CLUSTER.replace("{}", spec)))
    assert len(manifest.objects) == 1
    notices = [(each.kind, each.line) for each in manifest.problems("kafka.yaml", Files(), bool)]
    assert notices == ([("unreadable", line)] if line else [])


def test_helm_template_keeps_positions_and_conditions() -> None:
    template = f"""\
{{{{- if .Values.kafka.enabled }}}}
{CLUSTER}  kafka:
    {{{{- if .Values.rack }}}}
    rack:
      topologyKey: zone
    {{{{- end }}}}
{{{{- end }}}}
""".replace("spec: {}", "spec:").replace("name: orders", "name: {{ .Release.Name }}")
    (cluster,) = read(Text("templates/kafka.yaml", template)).objects
    assert cluster.name == "{{ .Release.Name }}"
    kafka = cluster.root.mapping("spec", "kafka")
    assert kafka is not None and kafka.entries["rack"].key.span.line in cluster.conditional
    assert cluster.root.span.line not in cluster.conditional


def test_branches_of_a_template_that_do_not_fit_together_are_read_without_else() -> None:
    template = f"""\
{CLUSTER.replace("spec: {}", "spec:")}  entityOperator:
    topicOperator:
      {{{{- with .Values.resources }}}}
      resources: {{{{ toYaml . | nindent 8 }}}}
      {{{{- else }}}}
      {{}}
      {{{{- end }}}}
    userOperator: {{}}
"""
    manifest = read(Text("templates/kafka.yaml", template))
    (cluster,) = manifest.objects
    operators = cluster.root.mapping("spec", "entityOperator")
    assert operators is not None and list(operators.entries) == ["topicOperator", "userOperator"]
    assert operators.entries["userOperator"].key.span.line == 15
