"""A finding about a field that a patch removes points at that patch."""

from textwrap import indent

import pytest
from invocation import audit_files
from overlay_files import KAFKA, STRIMZI, json_patch

from kafkalint.engine.findings import Finding

pytestmark = pytest.mark.usefixtures("tree")


PROD = "prod/kustomization.yaml"
BASE = "resources: [../base]\n"
FIELDS = """\
    authorization: {type: simple}
    rack: {topologyKey: topology.kubernetes.io/zone}
    metricsConfig: {type: strimziMetricsReporter}
    config:
"""
RELEASE = """\
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: kafka}
spec:
  chart: {spec: {chart: kafka, version: 32.0.1, sourceRef: {kind: HelmRepository, name: bitnami}}}
  values: {overrideConfiguration: {default.replication.factor: 3, min.insync.replicas: 2}}
"""
FLUX = """\
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: streams}
spec:
  path: ./base
"""


def findings(rule: str, files: dict[str, str]) -> list[Finding]:
    kafka = KAFKA.replace("    config:\n", FIELDS)
    report = audit_files({**STRIMZI, "base/kafka.yaml": kafka, **files})
    return [item for item in report.findings if item.rule.id == rule]


def location(rule: str, files: dict[str, str]) -> str:
    (finding,) = findings(rule, files)
    return f"{finding.locations[0].path}:{finding.locations[0].line}"


@pytest.mark.parametrize(
    ("field", "rule"),
    [
        ("authorization", "authorizer-missing"),
        ("rack", "broker-rack-missing"),
        ("metricsConfig", "no-metrics-pipeline"),
        ("config/min.insync.replicas", "min-isr-too-low"),
        ("config", "replication-factor-below-two"),
    ],
)
def test_json_patch(field: str, rule: str) -> None:
    patch = json_patch(f"{{op: remove, path: /spec/kafka/{field}}}")
    assert location(rule, {PROD: BASE + patch}) == f"{PROD}:5"


@pytest.mark.parametrize("value", ["null", "{$patch: delete}"])
def test_merge_patch_below_another_overlay(value: str) -> None:
    patch = f"kind: Kafka\nmetadata: {{name: a}}\nspec:\n  kafka:\n    authorization: {value}\n"
    upgrade = json_patch("{op: replace, path: /spec/kafka/version, value: 4.1.1}")
    files = {
        "open/kustomization.yaml": BASE + "patches: [{path: p.yaml, target: {kind: Kafka}}]\n",
        "open/p.yaml": patch,
        PROD: "resources: [../open]\n" + upgrade,
    }
    assert location("authorizer-missing", files) == "open/p.yaml:5"


def test_flux_patch_of_chart_values() -> None:
    operation = "{op: remove, path: /spec/values/overrideConfiguration/min.insync.replicas}"
    patch = indent(json_patch(operation, "kind: HelmRelease"), "  ")
    files = {"base/kafka.yaml": RELEASE, "site/apps.yaml": FLUX + patch}
    assert location("min-isr-too-low", files) == "site/apps.yaml:9"


def test_comment_at_the_patch_suppresses_the_finding() -> None:
    comment = "# kafkalint: ignore[broker-rack-missing] the site has one zone"
    patch = json_patch(f"op: remove\n      {comment}\n      path: /spec/kafka/rack")
    (finding,) = findings("broker-rack-missing", {PROD: BASE + patch})
    assert finding.suppressed == "the site has one zone"
