"""kafkalint builds overlays to the same resources as `kustomize build`, apart from name hashes."""

import re
import subprocess
from typing import Any

import pytest
from directories import Tree
from overlay_files import PODS, STRIMZI, json_patch
from tools import require

from kafkalint.core.errors import InputError
from kafkalint.core.limits import Budget
from kafkalint.readers.kustomize import building
from kafkalint.readers.kustomize.kustomizations import Loader
from kafkalint.readers.kustomize.resources import Build
from kafkalint.syntax import scalar, yaml
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Node, plain
from kafkalint.workspace.workspace import Files

pytestmark = pytest.mark.conformance

HASH = re.compile(r"-[245-9bcdfghkmt]{10}\b")
KAFKA = "apiVersion: kafka.strimzi.io/v1, kind: Kafka, metadata: {name: orders}"
SET = "apiVersion: apps/v1, kind: StatefulSet, metadata: {name: kafka}"
SERVICE = "apiVersion: v1, kind: Service, metadata: {name: kafka}"
ANNOTATE = "{op: add, path: /metadata/annotations/a, value: b}"
MARK = "{op: add, path: /metadata/annotations, value: {a: b}}"


def merge(header: str, body: str) -> str:
    return f"patches:\n- patch: |-\n    {{{header}, {body}}}\n"


def container(fields: str) -> str:
    return merge(SET, f"spec: {{template: {{spec: {{containers: [{{name: kafka, {fields}}}]}}}}}}")


def replacement(source: str, target: str) -> str:
    return f"replacements:\n- source: {{{source}}}\n  targets: [{{{target}}}]\n"


def plugin(kind: str, *lines: str) -> str:
    header = (
        "apiVersion: builtin",
        f"kind: {kind}Transformer",
        "metadata: {name: a, namespace: b}",
    )
    return "\n  ".join(("transformers:\n- |-", *header, *lines))


FILES = {
    **STRIMZI,
    **PODS,
    "prod/patch.yaml": f"{{{SET}, spec: {{replicas: 3}}}}",
    "prod/kafka.env": "# sizes\nKAFKA_NUM_IO_THREADS=16\n\nKAFKA_OPTS='-Da=b'\n",
    "prod/fields.yaml": """\
nameReference:
  - kind: Kafka
    fieldSpecs: [{kind: KafkaNodePool, path: metadata/labels/strimzi.io\\/cluster}]
replicas: [{kind: KafkaNodePool, path: spec/replicas}]
""",
    "part/kustomization.yaml": "apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\n"
    "namePrefix: eu-\nreplicas: [{name: kafka, count: 5}]\n",
    "a/kustomization.yaml": "resources: [../pods]\nnamePrefix: a-\nnamespace: a\n",
}
VALID = {
    "unchanged": "",
    "patch file": "patches: [{path: patch.yaml}]",
    "patchesStrategicMerge": "patchesStrategicMerge: [patch.yaml]",
    "custom list": merge(KAFKA, "spec: {kafka: {listeners: [{name: plain, port: 9092}]}}"),
    "null": merge(KAFKA, "spec: {kafka: {config: {min.insync.replicas: null, a: 1}}}"),
    "replace map": merge(KAFKA, "spec: {kafka: {config: {$patch: replace, a: 1}}}"),
    "replace resource": merge(KAFKA, "$patch: replace, spec: {a: 1}"),
    "delete resource": merge(KAFKA, "$patch: delete"),
    "merge list": container("env: [{name: A, value: b}, {name: KAFKA_NUM_PARTITIONS, value: '9'}]"),
    "keep quotes": container("env: [{name: KAFKA_NUM_PARTITIONS, value: 9}]"),
    "delete item": container("env: [{name: KAFKA_NUM_PARTITIONS, $patch: delete}]"),
    "replace list": container("env: [{name: A, value: b}, {$patch: replace}]"),
    "empty list": container("env: [], envFrom: []"),
    "mounts": container("volumeMounts: [{name: data, mountPath: /logs}]"),
    "ports": container("ports: [{containerPort: 9093, name: a}, {containerPort: 9094}]"),
    "service ports": merge(SERVICE, "spec: {ports: [{name: tls, port: 9093}]}"),
    "claims": merge(SET, "spec: {volumeClaimTemplates: [{metadata: {name: data}}]}"),
    "add": json_patch("{op: add, path: /spec/kafka/listeners/-, value: {name: a}}"),
    "insert": json_patch("{op: add, path: /spec/kafka/listeners/0, value: {name: a}}"),
    "replace": json_patch("{op: replace, path: /spec/kafka/listeners/0/tls, value: false}"),
    "replace missing key": json_patch("{op: replace, path: /spec/kafka/replicas, value: 3}"),
    "remove": json_patch("{op: remove, path: /spec/kafka/config}"),
    "move": json_patch("{op: move, from: /spec/kafka/config, path: /spec/a~1b}"),
    "copy": json_patch("{op: copy, from: /spec/kafka/config, path: /spec/a}"),
    "first annotation": json_patch(ANNOTATE),
    "first annotation after renaming": json_patch(ANNOTATE, "name: a-orders", "patchesJson6902")
    + "namePrefix: a-",
    "replaced annotation": json_patch("{op: replace, path: /metadata/annotations/a, value: b}"),
    "test": json_patch("{op: test, path: /spec/kafka/version, value: 4.1.0}"),
    "patchesJson6902": json_patch(MARK, "name: a-orders", "patchesJson6902") + "namePrefix: a-",
    "pattern": json_patch(MARK, "name: 'ord.*'"),
    "part of a name": json_patch(MARK, "name: ord"),
    "label selector": json_patch(MARK, "labelSelector: 'tier in (data, web),!app'"),
    "component": "components: [../part]\npatches: [{path: patch.yaml}]",
    "base used twice": "bases: [../a]\nnameSuffix: -eu",
    "merged data": "configMapGenerator: [{name: settings, behavior: merge, envs: [kafka.env]}]",
    "replaced data": "secretGenerator: [{name: passwords, behavior: replace, literals: [a=b]}]",
    "generator of files": "configMapGenerator: [{name: more, files: [kafka.env, a=patch.yaml]}]\n"
    "generatorOptions: {labels: {a: b}}",
    "names": "namePrefix: eu-\nnameSuffix: -prod",
    "namespace": "namespace: streams",
    "commonLabels": "commonLabels: {team: data}\ncommonAnnotations: {owner: data}",
    "labels": "labels: [{pairs: {a: b}}, {pairs: {c: d}, includeTemplates: true},"
    " {pairs: {e: f}, includeSelectors: true}]",
    "images": "images: [{name: apache/kafka, newTag: 4.2.0},"
    " {name: 'example.org:5000/agent', newName: agent, digest: 'sha256:ab'}]",
    "replicas": "replicas: [{name: kafka, count: 3}]",
    "configurations": "configurations: [fields.yaml]\nnamePrefix: eu-\n"
    "replicas: [{name: nodes, count: 5}]",
    "replacement": replacement(
        "kind: ConfigMap, fieldPath: data.KAFKA_MIN_INSYNC_REPLICAS",
        "select: {kind: Kafka}, fieldPaths: ['spec.kafka.config.[default.replication.factor]',"
        " 'spec.kafka.listeners.*.name']",
    ),
    "replacement of a part": replacement(
        "kind: Kafka, fieldPath: spec.kafka.version, options: {delimiter: ., index: 1}",
        "select: {kind: StatefulSet}, options: {delimiter: ':', index: 1},"
        " fieldPaths: ['spec.template.spec.containers.[name=kafka].image']",
    ),
    "replacement that creates": replacement(
        "kind: Kafka",
        "select: {name: kafka}, reject: [{kind: Service}], options: {create: true},"
        " fieldPaths: ['spec.a.[name=b].c']",
    ),
    "vars": "vars: [{name: SERVICE, objref: {apiVersion: v1, kind: Service, name: kafka}}]\n"
    "namePrefix: eu-",
    "patch plugin": plugin("Patch", "path: patch.yaml"),
    "merge plugin": plugin("PatchStrategicMerge", "paths: [patch.yaml]"),
    "label plugin": plugin("Label", "labels: {a: b}", "fieldSpecs: [{path: metadata/labels}]"),
    "prefix plugin": plugin("PrefixSuffix", "prefix: a-", "fieldSpecs: [{path: metadata/name}]"),
    "namespace plugin": plugin("Namespace", "unsetOnly: true"),
    "image plugin": plugin("ImageTag", "imageTag: {name: apache/kafka, newTag: 4.2.0}"),
}
INVALID = {
    "missing parent": json_patch("{op: replace, path: /spec/zookeeper/replicas, value: 3}"),
    "first annotation of patchesJson6902": json_patch(ANNOTATE, "name: orders", "patchesJson6902"),
    "missing key": json_patch("{op: remove, path: /spec/zookeeper}"),
    "failed test": json_patch("{op: test, path: /spec/kafka/version, value: 4.0.0}"),
    "missing target": merge(KAFKA.replace("orders", "other"), "spec: {}"),
    "other version": merge(KAFKA.replace("v1", "v1beta2"), "spec: {}"),
    "other namespace": merge(KAFKA.replace("orders", "orders, namespace: a"), "spec: {}"),
    "missing patch": "patches: [{path: gone.yaml}]",
    "missing workload": "replicas: [{name: nodes, count: 3}]",
    "missing behavior": "configMapGenerator: [{name: settings}]",
    "missing field": replacement("kind: Kafka", "select: {kind: Service}, fieldPaths: [spec.a]"),
    "cycle": "bases: [../prod]",
}


def by_identity(roots: list[Node]) -> dict[str, Any]:
    keys = (("kind",), ("metadata", "namespace"), ("metadata", "name"))
    return {
        "/".join(root.word(*key) for key in keys): plain(root, lambda x: repr(scalar.data(x)))
        for root in roots
    }


def built_by_kustomize(directory: str) -> dict[str, Any] | None:
    done = subprocess.run(
        ["kustomize", "build", directory], capture_output=True, text=True, check=False
    )
    return None if done.returncode else by_identity(yaml.roots(Text("", HASH.sub("", done.stdout))))


def built_by_kafkalint(directory: str) -> dict[str, Any] | None:
    loader, build = Loader(Files()), Build(Budget())
    top = loader.kustomization(directory)
    assert top is not None
    try:
        building.run(top, loader, build)
    except InputError:
        return None
    return by_identity([resource.root for resource in build.resources])


@pytest.mark.parametrize("name", [*VALID, *INVALID])
def test_build_equals_that_of_kustomize(tree: Tree, name: str) -> None:
    require("kustomize")
    overlay = f"resources: [../base, ../pods]\n{(VALID | INVALID)[name]}\n"
    tree({**FILES, "prod/kustomization.yaml": overlay})
    expected = built_by_kustomize("prod")

    assert (expected is None) == (name in INVALID)
    assert built_by_kafkalint("prod") == expected
