"""Malicious manifests cannot slow an audit down, hide a broker or expose a Secret."""

import json
import re
from pathlib import Path

import pytest
from directories import Tree
from invocation import Audit
from pod_manifests import VARIABLES, stateful_set
from resource_usage import limited_steps

pytestmark = pytest.mark.conformance

BOMB = "- {name: A0, value: aaaaaaaaaa}\n" + "".join(
    f"- {{name: A{number}, value: '{f'$(A{number - 1})' * 10}'}}\n" for number in range(1, 8)
)
SCRIPT = "A=aaaaaaaaaa\n" + "A=$A$A$A$A$A$A$A$A$A$A\n" * 7
REFERENCES = "".join(f"- configMapRef: {{name: c{number}}}\n" for number in range(700))
CONFIG_MAPS = "".join(
    f"---\napiVersion: v1\nkind: ConfigMap\nmetadata: {{name: c{number}}}\ndata: {{a: b}}\n"
    for number in range(700)
)
SERVICES = "".join(
    f"---\napiVersion: v1\nkind: Service\nmetadata: {{name: s{number}}}\n"
    "spec: {selector: {app: kafka}, ports: [{port: 9092}]}\n"
    for number in range(2_000)
)
SHARED = "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: c}\ndata:\n" + "".join(
    f"  KAFKA_A{number}: b\n" for number in range(1_500)
)
CONTAINERS = "        - {name: other, image: apache/kafka:4.1.0}\n" * 20
WORKLOADS = "---\n".join(
    stateful_set(replicas=50).replace("name: kafka", f"name: kafka-{number}") for number in range(5)
)
PATCH = "- {{target: {{kind: StatefulSet}}, patch: '[{{op: add, path: /spec/a{}, value: b}}]'}}\n"
NAMED = "---\n".join(
    stateful_set().replace("name: kafka", f"name: kafka-{number}") for number in range(200)
)
UNSET = "unset a" + " unset a" * 8_000 + " !"


@pytest.mark.parametrize(
    "manifest",
    [
        stateful_set(VARIABLES + BOMB),
        stateful_set(container=f"command: [sh, -c, {json.dumps(SCRIPT)}]"),
        stateful_set(container=f"command: [sh, -c, {json.dumps(UNSET)}]"),
        stateful_set(container=f"envFrom:\n{REFERENCES}", replicas=50) + CONFIG_MAPS,
        stateful_set(container="envFrom: [{configMapRef: {name: c}}]", replicas=50) + SHARED,
        stateful_set(container=f"envFrom: [{'{configMapRef: {name: c}}, ' * 2_000}]") + SHARED,
        stateful_set(replicas=50) + SERVICES,
    ],
    ids=["environment", "script", "unset", "ConfigMaps", "pods", "one ConfigMap", "Services"],
)
def test_repetitive_manifests_are_audited_quickly(tree: Tree, audit: Audit, manifest: str) -> None:
    tree({"kafka.yaml": manifest})
    with limited_steps(18_000_000):
        assert audit().clusters


@pytest.mark.parametrize(
    "kustomization",
    [
        "patches: [{path: kafka.yaml, target: {kind: Job}}]\n",
        "kind: Component\npatches: [{path: kafka.yaml}]\n",
        "resources: [kafka.yaml]\npatches: [{path: kafka.yaml}]\n",
    ],
)
def test_standalone_workload_is_not_a_patch(audit: Audit, kustomization: str) -> None:
    assert audit({"kafka.yaml": stateful_set(), "kustomization.yaml": kustomization}).clusters


@pytest.mark.parametrize("path", ["parts/kafka.conf", ".cache/kafka.yaml"])
def test_manifest_of_any_name_is_read_where_a_kustomization_lists_it(
    tree: Tree, audit: Audit, path: str
) -> None:
    kustomization = f"resources: [{path}, binary.conf, gone.conf]\n"
    tree({"kustomization.yaml": kustomization, path: stateful_set()})
    Path("binary.conf").write_bytes(b"\0")
    report = audit()
    assert [cluster.files for cluster in report.clusters] == [(path, "kustomization.yaml")]
    assert [(each.kind, each.path) for each in report.notices] == [
        ("unreadable", "kustomization.yaml")
    ]
    assert "binary.conf" in report.notices[0].message


def test_no_value_of_a_secret_is_shown(audit: Audit) -> None:
    secret = """\
---
apiVersion: v1
kind: Secret
metadata: {name: settings}
data:
  server.properties: bWFyaWdvbGQ=
stringData:
  plain: tangerine
  lines: |
    num.partitions=clementine
"""
    (shown,) = audit({"kafka.yaml": stateful_set() + secret}).texts.values()
    assert "server.properties: " in shown
    assert not {"bWFyaWdvbGQ", "tangerine", "clementine"} & {*re.findall(r"\w+", shown)}


@pytest.mark.parametrize(
    ("manifest", "left_out"),
    [
        (stateful_set(replicas=50) + SERVICES, "only the first 50 Services of a pod are checked"),
        (stateful_set() + CONTAINERS, "only the first 20 containers of a pod are checked"),
        (WORKLOADS, "only the first 200 nodes are checked"),
    ],
    ids=["Services", "containers", "workloads"],
)
def test_notice_lists_skipped_content(audit: Audit, manifest: str, left_out: str) -> None:
    report = audit({"kafka.yaml": manifest})
    assert report.clusters
    assert left_out in [each.message for each in report.notices if each.kind == "unreadable"]


@pytest.mark.parametrize(
    ("changes", "is_known"),
    [
        ("patches:\n" + "- path: patch.yaml\n" * 4_000, True),
        ("replicas:\n" + "- {name: kafka-1, count: 2}\n" * 4_000, True),
        ("patches:\n" + "".join(PATCH.format(number) for number in range(1_000)), False),
    ],
    ids=["one patch", "replicas", "many patches"],
)
def test_patches_of_many_workloads_are_audited_quickly(
    tree: Tree, audit: Audit, changes: str, is_known: bool
) -> None:
    patch = "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: kafka-1}\nspec: {a: b}\n"
    kustomization = f"resources: [kafka.yaml]\n{changes}"
    files = {"kafka.yaml": NAMED, "patch.yaml": patch, "kustomization.yaml": kustomization}
    tree(files)
    with limited_steps(30_000_000):
        report = audit()
    left_out = [each.path for each in report.notices if "too complex" in each.message]
    assert left_out == ([] if is_known else ["kustomization.yaml"])
    assert bool(report.clusters) is is_known
