"""Work that is skipped or shared in a large repository changes no answer."""

import gc
import weakref
from pathlib import Path

import pytest
from ready_clusters import example

from kafkalint.core import memo
from kafkalint.core.errors import SyntaxProblem
from kafkalint.syntax import failures, hcl, yaml
from kafkalint.syntax.go_templates.sharing import Sharing
from kafkalint.syntax.text import Text

FIELDS = "".join(f"        f{number}: {{description: kafka-topics}}\n" for number in range(999))
DEFINITION = f"""\
kind: CustomResourceDefinition
spec:
  versions:
  - schema:
      openAPIV3Schema:
{FIELDS}    served: true
---
kind: ConfigMap
"""
WORKLOAD = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: bus}
spec:
  kafka:
    replicas: %s
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
    storage: {type: ephemeral}
  zookeeper: {replicas: 3, storage: {type: ephemeral}}
"""


def answers(report) -> list[object]:
    rows = [report.checklist_of(cluster) for cluster in report.kafka_clusters]
    statuses = [{name: row.status for name, row in checklist.items()} for checklist in rows]
    return [statuses, sorted(finding.message for finding in report.findings)]


class TestMemo:
    @pytest.mark.slow
    def test_results_end_with_the_outermost_scope(self) -> None:
        class Tree: ...

        parse = memo.per_audit(lambda text: Tree())
        with memo.scope():
            with memo.scope():
                tree = weakref.ref(parse("a"))
            assert parse("a") is tree()
        gc.collect()

        assert tree() is None

    def test_each_caller_learns_of_an_error(self) -> None:
        read = failures.once(yaml.roots)
        errors = []
        with memo.scope():
            with failures.probing():
                read(Text("a.yaml", "a: ["))
            with failures.reported_to(lambda _, error: errors.append(error)):
                read(Text("a.yaml", "a: ["))

        assert [type(error) for error in errors] == [SyntaxProblem]


class TestSchemas:
    @pytest.mark.parametrize("line_break", ["\n", "\r\n"])
    def test_schema_is_skipped_and_the_rest_keeps_its_place(self, line_break: str) -> None:
        text = Text("crds.yaml", DEFINITION.replace("\n", line_break))

        definition, config_map = yaml.mappings(text)

        (version,) = definition.sequence("spec", "versions")
        assert version.word("served") == "true"
        assert not version.mapping("schema", "openAPIV3Schema")
        assert config_map.span.line == DEFINITION.count("\n")
        assert "kafka-topics" not in text.code
        assert text.code.index("served") == text.content.index("served")

    def test_anchor_in_a_schema_stays_available(self) -> None:
        content = DEFINITION.replace("f1: ", "f1: &one ").replace("served: true", "served: *one")

        assert len(yaml.mappings(Text("crds.yaml", content))) == 2


def test_copy_of_a_terraform_file_has_its_own_origins() -> None:
    content = 'variable "a" {\n  default = { b = [1, "${c}d"] }\n}\n'
    with memo.scope():
        bodies = [hcl.read(Text(f"{name}/copied.tf", content)) for name in "xyz"]

    defaults = [body.blocks[0].body.expression("default") for body in bodies]
    assert [value.origin.path[0] for value in defaults] == ["x", "y", "z"]
    assert len({(value.source, value.span) for value in defaults}) == 1


def test_executable_is_no_script(audit, tree) -> None:
    files = example("vms")
    before = audit(files)
    Path("tool").write_bytes(b"\x7fELF\2\1\1\0\0kafka-topics --create --replication-factor 1\n")

    after = audit()

    assert answers(after) == answers(before)
    assert "tool" not in after.used_paths


@pytest.mark.slow
def test_long_script_keeps_the_commands_that_name_a_tool(audit) -> None:
    create = "kafka-topics.sh --bootstrap-server kafka-1:9092 --create --topic a"
    script = "minikube status\n" + "helper --run\n" * 11_000 + f"{create} --replication-factor 1\n"

    report = audit(example("vms") | {"tool.sh": script})

    (cluster,) = report.kafka_clusters
    assert report.checklist_of(cluster)["replication"].status.value != "met"
    assert not report.notices


def test_hash_in_a_long_string_hides_no_command(audit) -> None:
    script = 'echo "a\nb #1" && kafka-topics.sh --create --topic a --replication-factor 1\n'

    report = audit(example("vms") | {"tool.sh": script})

    (cluster,) = report.kafka_clusters
    assert report.checklist_of(cluster)["replication"].status.value != "met"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("helper", "earlier"),
    [
        (".Values.nodes", ""),
        ("ternary 3 1 .Release.IsInstall", ""),
        ('ternary 3 1 (dig "Release" "IsInstall" true (merge dict .))', ""),
        ('ternary 3 1 (include "inner" . | eq "true")', '{{ $_ := include "inner" . }}'),
        ('ternary 3 1 (empty (lookup "v1" "Secret" "" ""))', ""),
        ('ternary 1 3 (.Capabilities.APIVersions.Has "example.com/v1")', ""),
        ('ternary 1 3 (hasSuffix "a.yaml" .Template.Name)', '{{ $_ := include "nodes" . }}'),
        (".Values.nodes", '{{ $_ := include "nodes" . }}{{ $_ := set .Values "nodes" 1 }}'),
        (".Values.nodes", '{{ $_ := set .Values "nodes" (ternary 3 1 .Release.IsInstall) }}'),
    ],
)
def test_chart_renders_as_without_sharing(audit, monkeypatch, helper: str, earlier: str) -> None:
    files = {
        "Chart.yaml": "apiVersion: v2\nname: bus\nversion: 1.0.0\n",
        "values.yaml": "nodes: 3\n",
        "templates/_helpers.tpl": '{{ define "inner" }}{{ .Release.IsInstall }}{{ end }}'
        f'{{{{ define "nodes" }}}}{{{{ {helper} }}}}{{{{ end }}}}',
        "templates/a.yaml": earlier,
        "templates/kafka.yaml": earlier.partition("{{ $_ := set")[0]
        + WORKLOAD % '{{ include "nodes" . }}',
    }
    shared = answers(audit(files))
    monkeypatch.setattr(Sharing, "is_common_since", lambda *_: False)

    assert shared[0]
    assert shared == answers(audit())


def test_patches_find_resources_after_a_rename_and_a_deletion(audit) -> None:
    topic = """\
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata: {name: %s, labels: {strimzi.io/cluster: bus}}
spec: {partitions: 3, replicas: 3}
"""
    kustomization = """\
resources: [all.yaml]
patches:
- {target: {name: a}, patch: '{kind: KafkaTopic, metadata: {name: a}, $patch: delete}'}
- {target: {name: b}, patch: '[{op: replace, path: /metadata/name, value: d}]'}
- {target: {name: d}, patch: '[{op: replace, path: /spec/replicas, value: 2}]'}
- {target: {name: c}, patch: '[{op: replace, path: /spec/replicas, value: 1}]'}
"""
    manifests = WORKLOAD % 3 + "".join(topic % name for name in "abc")

    (cluster,) = audit({"all.yaml": manifests, "kustomization.yaml": kustomization}).kafka_clusters

    assert {item.name: item.replicas.data for item in cluster.declared_topics} == {"d": 2, "c": 1}


def test_few_of_a_topics_unknown_keys_are_reported(audit) -> None:
    keys = "".join(f'    "some.key{number}" = 1\n' for number in range(100))
    topic = f'resource "kafka_topic" "a" {{\n  name = "a"\n  config = {{\n{keys}  }}\n}}\n'

    assert len(audit({"main.tf": topic}, select=("topic-definition-invalid",)).findings) == 20
