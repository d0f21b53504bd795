"""kafkalint reports an invalid manifest only if its deployment tool, such as Flux, rejects it."""

import subprocess
from collections.abc import Mapping

import pytest
from directories import Tree
from invocation import audit_files
from tools import require

from kafkalint.engine.report import Report

pytestmark = pytest.mark.usefixtures("tree")

KAFKA = """\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: orders
  annotations: {owner: shop}
spec:
  kafka:
    version: 4.1.0
    listeners: [{name: tls, port: 9093, type: internal, tls: true}]
    config: {num.io.threads: 8}
"""
DUPLICATE_KEY = KAFKA.replace("num.io.threads: 8", "num.io.threads: 8, num.io.threads: 12")
WORKLOAD = """\
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  template:
    spec:
      containers:
        - name: kafka
          image: apache/kafka:4.1.0
          env: [{name: KAFKA_NUM_IO_THREADS, value: "8"}]
        - name: agent
          image: example.org/agent:1.0
          env: [{name: VERBOSE, value: "no"}]
"""
RELEASE = """\
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: orders}
spec:
  chart: {spec: {chart: kafka, version: 32.4.3, sourceRef: {kind: HelmRepository, name: bitnami}}}
  values:
    controller: {replicaCount: 3}
    controller: {heapOpts: -Xmx2g}
"""
FLUX = """\
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: orders}
spec: {path: ./apps/orders}
"""
ARGO = """\
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: orders}
spec: {source: {repoURL: "https://git.example.com/platform", path: apps/orders}}
"""
MANIFEST = "apps/orders/kafka.yaml"
KUSTOMIZATION = "apps/orders/kustomization.yaml"
LISTED = {KUSTOMIZATION: "resources: [kafka.yaml]\n"}
TOOLS = {
    "kubectl": {},
    "Kustomize": LISTED,
    "Argo CD": {"sync.yaml": ARGO},
    "Argo CD with Kustomize": {"sync.yaml": ARGO, **LISTED},
    "Flux": {"sync.yaml": FLUX},
    "Flux above the directory": {"sync.yaml": FLUX.replace("/orders}", "}")},
    "Flux with Kustomize": {"sync.yaml": FLUX, **LISTED},
    "Flux with options": {"sync.yaml": FLUX.replace("path:", "targetNamespace: shop, path:")},
    "Flux for another directory": {"sync.yaml": FLUX.replace("apps/", "other/")},
}
BY_FLUX = {"Flux", "Flux above the directory", "Flux with Kustomize", "Flux with options"}


def audit_manifests(files: Mapping[str, str], *rules: str) -> Report:
    report = audit_files(files, select=rules)
    assert report.clusters
    return report


def problems(files: Mapping[str, str]) -> list[str]:
    findings = audit_manifests(files, "manifest-rejected").findings
    return [finding.name.partition("/")[2] for finding in findings]


def patched(patch: str) -> dict[str, str]:
    patches = "patches: [{path: patch.yaml, target: {name: orders|kafka}}]\n"
    return {KUSTOMIZATION: LISTED[KUSTOMIZATION] + patches, "apps/orders/patch.yaml": patch}


def merge_patch(spec: str) -> dict[str, str]:
    return patched(f"apiVersion: v1\nkind: Any\nmetadata: {{name: any}}\nspec: {spec}\n")


@pytest.mark.parametrize("tool", TOOLS)
def test_only_kustomize_rejects_a_duplicate_key(tool: str) -> None:
    is_rejected = tool in BY_FLUX or "Kustomize" in tool

    assert problems({MANIFEST: DUPLICATE_KEY, **TOOLS[tool]}) == ["key-duplicate"] * is_rejected


DUPLICATES = {
    "in a workload": ({MANIFEST: WORKLOAD + "  replicas: 1\n  replicas: 3\n"}, True),
    "in the values of a release": ({MANIFEST: RELEASE}, True),
    "in annotations": ({MANIFEST: KAFKA.replace("owner: shop", "owner: a, owner: b")}, False),
    "beside a merge key": (
        {MANIFEST: KAFKA.replace("{num", "{<<: {num.io.threads: 4}, num")},
        False,
    ),
    "in a patched mapping": (
        {MANIFEST: DUPLICATE_KEY, **merge_patch("{kafka: {config: {a: 1}}}")},
        True,
    ),
    "in a deleted mapping": (
        {MANIFEST: DUPLICATE_KEY, **merge_patch("{kafka: {config: null}}")},
        False,
    ),
    "added by a patch": (merge_patch("{kafka: {jvmOptions: {-Xmx: 1g, -Xmx: 2g}}}"), True),
    "merged by a patch": (merge_patch("{kafka: {config: {a: 1, a: 2}}}"), False),
    "in a JSON patch": (
        patched("- {op: add, path: /spec/kafka/config, value: {a: 1, a: 2}}"),
        False,
    ),
}


@pytest.mark.parametrize("name", DUPLICATES)
def test_duplicate_key_is_reported_if_it_reaches_the_result(name: str) -> None:
    files, is_rejected = DUPLICATES[name]

    assert problems({MANIFEST: KAFKA, **LISTED, **files}) == ["key-duplicate"] * is_rejected


@pytest.mark.conformance
@pytest.mark.parametrize("name", DUPLICATES)
def test_kustomize_rejects_the_same_duplicates(tree: Tree, name: str) -> None:
    require("kustomize")
    files, is_rejected = DUPLICATES[name]
    tree({MANIFEST: KAFKA, **LISTED, **files})

    build = subprocess.run(
        ["kustomize", "build", "apps/orders"], capture_output=True, text=True, check=False
    )

    assert bool(build.returncode) is is_rejected
    assert ("already defined" in build.stderr) is is_rejected


@pytest.mark.parametrize(
    ("old", "new", "tool", "is_rejected"),
    [
        ('"8"', "8", "kubectl", True),
        ('"8"', "0.5", "Kustomize", True),
        ('"8"', "!!str 8", "kubectl", False),
        ('"8"', "4.1.0", "kubectl", False),
        ('"8"', "null", "kubectl", False),
        ('"8"', "'${THREADS}'", "kubectl", False),
        ('"no"', "false", "Kustomize", True),
        ('"no"', "no", "kubectl", True),
        ('"no"', "no", "Kustomize", False),
        ('"no"', "no", "Flux", False),
    ],
)
def test_variable_must_be_a_string(old: str, new: str, tool: str, is_rejected: bool) -> None:
    files = {MANIFEST: WORKLOAD.replace(old, new), **TOOLS[tool]}

    assert problems(files) == ["variable-not-string"] * is_rejected


@pytest.mark.parametrize(("name", "is_rejected"), [("KAFKA_NUM_IO_THREADS", False), ("NEW", True)])
def test_patch_inherits_the_quotes_of_the_value_that_it_replaces(
    name: str, is_rejected: bool
) -> None:
    container = f"{{name: kafka, env: [{{name: {name}, value: 12}}]}}"
    patch = merge_patch(f"{{template: {{spec: {{containers: [{container}]}}}}}}")

    assert problems({MANIFEST: WORKLOAD, **patch}) == ["variable-not-string"] * is_rejected


@pytest.mark.parametrize(("pipe", "is_rejected"), [("", True), (" | quote", False)])
def test_chart_must_quote_a_number(pipe: str, is_rejected: bool) -> None:
    template = WORKLOAD.replace(
        '[{name: KAFKA_NUM_IO_THREADS, value: "8"}]',
        "\n            - name: KAFKA_NUM_IO_THREADS"
        f"\n              value: {{{{ .Values.threads{pipe} }}}}",
    )
    files = {
        "orders/Chart.yaml": "apiVersion: v2\nname: orders\nversion: 1.0.0\n",
        "orders/values.yaml": 'threads: "8"\n',
        "orders/templates/kafka.yaml": template,
    }

    assert problems(files) == ["variable-not-string"] * is_rejected


def test_workload_of_an_application_is_not_checked() -> None:
    application = WORKLOAD.replace("kafka", "shop").replace("KAFKA", "SHOP").replace('"8"', "8")

    assert problems({MANIFEST: f"{WORKLOAD}---\n{application}"}) == []


def severity_of_field(files: Mapping[str, str]) -> str:
    (finding,) = audit_manifests(files, "strimzi-field-misplaced", "strimzi-api-removed").findings
    return finding.severity.name.lower()


@pytest.mark.slow
@pytest.mark.parametrize("field", ["jvm_options: {}", "replicas: 3"])
@pytest.mark.parametrize("tool", TOOLS)
def test_unknown_field_stops_only_flux(tool: str, field: str) -> None:
    files = {MANIFEST: f"{KAFKA}    {field}\n", **TOOLS[tool]}

    assert severity_of_field(files) == ("high" if tool in BY_FLUX else "medium")


def test_unknown_field_of_a_resource_that_flux_skips_stops_nothing() -> None:
    skipped = KAFKA.replace("owner: shop", "kustomize.toolkit.fluxcd.io/ssa: Ignore")
    files = {MANIFEST: f"{skipped}    jvm_options: {{}}\n", **TOOLS["Flux"]}

    assert severity_of_field(files) == "medium"


@pytest.mark.parametrize(
    ("kraft", "node_pools", "is_rejected"),
    [
        ("enabled", "enabled", False),
        ("Enabled", "ENABLED", False),
        ("migration", "enabled", False),
        ("${KRAFT}", "enabled", False),
        ("disabled", "enabled", True),
        ("true", "enabled", True),
        ("enabled", "migration", True),
    ],
)
def test_strimzi_takes_an_annotation_that_it_does_not_know_for_disabled(
    kraft: str, node_pools: str, is_rejected: bool
) -> None:
    annotations = f'strimzi.io/kraft: "{kraft}", strimzi.io/node-pools: "{node_pools}"'
    kafka = KAFKA.replace("owner: shop", annotations).replace("/v1", "/v1beta2")

    findings = audit_files({"kafka.yaml": kafka.replace("4.1.0", "3.8.0")}).findings

    assert any(finding.code == "kraft-not-enabled" for finding in findings) is is_rejected
