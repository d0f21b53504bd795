"""Each Kustomize overlay is audited as a cluster, with locations in its source files."""

import subprocess
from textwrap import indent

import pytest
from directories import Tree
from invocation import Audit
from overlay_files import KAFKA, PODS, STRIMZI, json_patch
from reports_with_edits import audit_with_edits

from kafkalint.audit import Options
from kafkalint.engine.report import Report

BASE = "resources: [../base]\n"
PROD = "prod/kustomization.yaml"
MIN_ISR = "min.insync.replicas"
LOWER = json_patch(f"{{op: replace, path: /spec/kafka/config/{MIN_ISR}, value: 1}}")
PATCH = f"""\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {{name: orders}}
spec: {{kafka: {{config: {{{MIN_ISR}: 1}}}}}}
"""
TOPIC = """\
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata: {name: refunds, labels: {strimzi.io/cluster: orders}}
spec: {partitions: 6, replicas: 3}
"""
FLUX = """\
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: streams}
spec:
  path: ./base
"""


def min_isr(report: Report) -> dict[str | None, str]:
    values = {
        cluster.unit.name if cluster.unit else None: cluster.nodes[0].settings[MIN_ISR]
        for cluster in report.clusters
    }
    return {
        name: f"{value.data} at {value.origins[0].path}:{value.origins[0].line}"
        for name, value in values.items()
    }


def test_each_overlay_is_a_cluster_and_the_base_is_not(audit: Audit) -> None:
    report = audit({**STRIMZI, PROD: BASE + LOWER, "dev/kustomization.yaml": BASE})
    assert min_isr(report) == {"prod": f"1 at {PROD}:5", "dev": "2 at base/kafka.yaml:11"}
    assert not report.notices


@pytest.mark.parametrize("path", ["prod", PROD, "prod/patches/isr.yaml"])
def test_overlay_is_found_from_any_of_its_files(audit: Audit, path: str) -> None:
    subprocess.run(["git", "init", "--quiet"], check=True)
    files = {PROD: f"{BASE}patches: [{{path: patches/isr.yaml}}]", "prod/patches/isr.yaml": PATCH}
    report = audit({**STRIMZI, **files, "dev/kustomization.yaml": BASE}, paths=[path])
    assert min_isr(report) == {"prod": "1 at prod/patches/isr.yaml:4"}
    assert min_isr(audit(paths=report.clusters[0].files)) == min_isr(report)


def test_fixes_edit_the_overlay_but_not_its_base(tree: Tree) -> None:
    tree({**STRIMZI, PROD: BASE + LOWER})
    solutions = [finding.solution for finding in audit_with_edits(["."], Options()).findings]
    assert {edit.path for solution in solutions for edit in solution.edits} == {PROD}


def test_unused_base_is_audited_with_its_defaults(audit: Audit) -> None:
    (cluster,) = audit(STRIMZI).clusters
    assert cluster.unit and cluster.unit.uses_defaults


def test_production_stays_a_unit_if_others_include_it(audit: Audit) -> None:
    files = {
        PROD: BASE,
        "staging/kustomization.yaml": f"resources: [../prod]\nnamespace: staging\n{LOWER}",
        "kustomization.yaml": "resources: [prod, staging]",
    }
    assert set(min_isr(audit({**STRIMZI, **files}))) == {"prod", "staging"}


def test_generated_setting_points_at_its_env_file(audit: Audit) -> None:
    generator = "configMapGenerator: [{name: settings, behavior: merge, envs: [kafka.env]}]"
    files = {
        PROD: f"resources: [../pods]\nnamePrefix: eu-\n{generator}",
        "prod/kafka.env": "# durability\nKAFKA_MIN_INSYNC_REPLICAS=1\n",
    }
    assert min_isr(audit({**PODS, **files})) == {"prod": "1 at prod/kafka.env:2"}


def test_broker_with_an_unknown_image_is_recognised_by_imported_variables(audit: Audit) -> None:
    overlay = """\
resources: [../pods]
images: [{name: apache/kafka, newName: example.org/shop, newTag: 1.0-kafka}]
configMapGenerator: [{name: settings, behavior: merge, literals: [KAFKA_PROCESS_ROLES=broker]}]
"""
    removal = "{op: remove, path: /spec/template/spec/containers/0/env}"
    report = audit({**PODS, PROD: overlay + json_patch(removal, "kind: StatefulSet")})
    assert min_isr(report) == {"prod": "2 at pods/kustomization.yaml:3"}


def test_topics_of_other_overlays_join_the_cluster_of_their_environment(audit: Audit) -> None:
    files = {PROD: BASE, "dev/kustomization.yaml": BASE}
    for name in ("dev", "prod"):
        files[f"shop/{name}/kustomization.yaml"] = f"resources: [t.yaml]\nnamePrefix: {name}-"
        files[f"shop/{name}/t.yaml"] = TOPIC
    clusters = audit({**STRIMZI, **files}).clusters
    topics = {cluster.id: [topic.name for topic in cluster.declared_topics] for cluster in clusters}
    assert topics == {"dev#orders": ["dev-refunds"], "prod#orders": ["prod-refunds"]}


def test_unlisted_node_pool_is_not_deployed(audit: Audit) -> None:
    spare = KAFKA.partition("---\n")[2].replace("nodes", "spare")
    (cluster,) = audit({**STRIMZI, PROD: BASE, "base/spare.yaml": spare}).clusters
    assert "base/spare.yaml" not in cluster.files


def test_flux_patches_and_substitutes(audit: Audit) -> None:
    change = LOWER.replace("value: 1", "value: '${ISR:=2}'") + "postBuild: {substitute: {ISR: '1'}}"
    files = {"clusters/prod.yaml": FLUX + indent(change, "  "), "clusters/dev.yaml": FLUX}
    assert min_isr(audit({**STRIMZI, **files})) == {
        "base + clusters/prod.yaml": "1 at clusters/prod.yaml:10",
        "base": "2 at base/kafka.yaml:11",
    }


RELEASE = """\
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: kafka}
spec:
  chart: {spec: {chart: kafka, version: 32.0.1, sourceRef: {kind: HelmRepository, name: bitnami}}}
  values: {overrideConfiguration: {min.insync.replicas: 2}}
"""


def test_overlay_patches_the_values_of_a_helm_release(audit: Audit) -> None:
    patch = LOWER.replace("kafka/config", "values/overrideConfiguration")
    files = {"base/kafka.yaml": RELEASE, PROD: BASE + patch.replace("Kafka", "HelmRelease")}
    assert min_isr(audit({**STRIMZI, **files})) == {"prod": f"1 at {PROD}:5"}


def test_helm_release_takes_generated_values(audit: Audit) -> None:
    release = RELEASE.partition("  values:")[0] + "  valuesFrom: [{kind: ConfigMap, name: sizes}]"
    files = {
        "base/kafka.yaml": release,
        PROD: f"{BASE}configMapGenerator: [{{name: sizes, files: [values.yaml=kafka.yaml]}}]",
        "prod/kafka.yaml": f"overrideConfiguration:\n  {MIN_ISR}: 1\n",
    }
    assert min_isr(audit({**STRIMZI, **files})) == {"prod": "1 at prod/kafka.yaml:2"}


def test_overlay_patches_the_release_of_a_local_chart(audit: Audit) -> None:
    release = RELEASE.replace("HelmRepository, name: bitnami", "GitRepository, name: platform")
    release = release.replace("chart: kafka", "chart: ./kafka")
    patch = json_patch("{op: add, path: /spec/values/isr, value: 1}", "kind: HelmRelease")
    files = {
        "kafka/Chart.yaml": "apiVersion: v2\nname: kafka\nversion: 1.0.0\n",
        "kafka/values.yaml": "isr: 2\n",
        "kafka/templates/kafka.yaml": KAFKA.replace("replicas: 2", "replicas: {{ .Values.isr }}"),
        "base/kafka.yaml": release,
        PROD: BASE + patch,
    }
    assert min_isr(audit({**STRIMZI, **files})) == {"prod:kafka": f"1 at {PROD}:5"}


DOUBLING = "\n    - ".join(f"{{op: copy, from: /spec, path: /spec/a{n}}}" for n in range(60))
FAILURES = {
    "cannot remove /spec/zookeeper": json_patch("{op: remove, path: /spec/zookeeper}"),
    "prod/gone.yaml does not exist": "patches: [{path: gone.yaml}]",
    "cycle": "bases: [../prod]",
    "plugin Sed is not run": 'transformers: ["apiVersion: a/v1\\nkind: Sed"]',
    "too complex": json_patch(DOUBLING),
}


@pytest.mark.slow
@pytest.mark.parametrize("reason", FAILURES)
def test_overlay_that_does_not_build_is_reported(audit: Audit, reason: str) -> None:
    report = audit({**STRIMZI, PROD: BASE + FAILURES[reason]})
    (notice,) = report.notices
    assert (notice.kind, notice.path) == ("unreadable", PROD)
    assert reason in notice.message
    assert not report.clusters


@pytest.mark.parametrize(
    ("overlay", "is_reported"),
    [
        ("resources: ['https://example.org/platform//kafka?ref=v1']", True),
        (f"resources: ['https://example.org/platform?ref=v1']\n{LOWER}", True),
        ("resources: ['https://example.org/strimzi-kafka-operator/install.yaml']", False),
        ("resources: ['https://example.org/kafka-ui?ref=v1']", False),
        ("resources: [../base, 'https://example.org/cert-manager.yaml']", False),
        (f"{BASE}secretGenerator: [{{name: users, envs: [private.env]}}]", False),
        ("resources: [gone.yaml]\nnamespace: kafka-clients", False),
        ("resources: [../base", True),
    ],
)
def test_missing_input_is_reported_only_if_it_may_hold_kafka(
    audit: Audit, overlay: str, is_reported: bool
) -> None:
    notices = audit({**STRIMZI, PROD: overlay}).notices
    assert [notice[:2] for notice in notices] == [("unreadable", PROD)] * is_reported
