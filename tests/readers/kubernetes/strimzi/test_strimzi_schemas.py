"""Strimzi resources are validated against the CRDs of the operator that is installed for them."""

from __future__ import annotations

from pathlib import Path

import pytest
from folders import write

from kafkalint.cli.pipeline.audit import Options, audit_paths

RULES = ("strimzi-field-misplaced", "strimzi-api-removed", "strimzi-resource-refused")
ZOOKEEPER = "replicas: 3\n  zookeeper: {replicas: 3}"


def kafka(more: str, api: str = "v1") -> str:
    return (
        f"apiVersion: kafka.strimzi.io/{api}\nkind: Kafka\nmetadata: {{name: orders}}\nspec:\n"
        "  kafka:\n    listeners: [{name: tls, port: 9093, type: internal, tls: true}]\n"
        f"    {more}\n"
    )


def subscription(spec: str) -> str:
    return (
        "apiVersion: operators.coreos.com/v1alpha1\nkind: Subscription\nmetadata: {name: strimzi}\n"
        f"spec: {{name: strimzi-kafka-operator, {spec}}}\n"
    )


def outcome(directory: Path, files: dict[str, str]) -> str:
    write(directory, files)
    report = audit_paths([str(directory)], Options(select=RULES))
    assert report.clusters
    codes = [finding.name.partition("/")[2] for finding in report.findings]
    return " ".join(codes + ["unknown"] * len(report.undecided))


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("jvm_options: {}", "field-misspelt"),
        ("template: {pod: {tolerations: [{efect: NoSchedule}]}}", "field-misspelt"),
        ("template: {affinity: {}}", "field-misplaced"),
        ("tolerations: []", "field-misplaced"),
        ("template: {pod: {volumes: [{name: ca, secret: {name: ca}}]}}", "unknown"),
        ("template: {statefulset: {}}", "field-removed"),
        ("authorization: {type: opa}", "field-removed"),
        ("authorization: {type: Simple}", "value-invalid"),
        ("logging: {type: console}", "value-invalid"),
        ("metadataVersion: 4.1", "type-invalid"),
        ("authorization: {type: simple, superUsers: admin}", "type-invalid"),
        ("authorization: {type: cedar}", "unknown"),
        ("diskless: true", "unknown"),
        ("diskless: true\n    version: 4.0.0", "field-unknown"),
        ("config: {any.key: [1]}", ""),
        ("rack: null", ""),
        ("rack: {$patch: delete}", ""),
        ("image: {{ image }}", ""),
        ("logging: {type: '${LOGGING}'}", ""),
        ("livenessProbe: {timeoutSeconds: PROBE_TIMEOUT}", ""),
        ("{{- if .Values.legacy }}\n    replicas: 3\n    {{- end }}", ""),
    ],
)
def test_fields_are_validated(tmp_path: Path, text: str, expected: str) -> None:
    assert outcome(tmp_path, {"kafka.yaml": kafka(text)}) == expected


@pytest.mark.parametrize(("release", "expected"), [("1.0", "field-unknown"), ("9.0", "unknown")])
def test_new_field_depends_on_pinned_release(tmp_path: Path, release: str, expected: str) -> None:
    operator = subscription(f"channel: strimzi-{release}.x")

    assert (
        outcome(tmp_path, {"kafka.yaml": kafka("diskless: true"), "olm.yaml": operator}) == expected
    )


@pytest.mark.parametrize(
    ("spec", "expected"),
    [
        ("channel: strimzi-0.45.x", ""),
        ("channel: strimzi-0.46.x", "zookeeper-unsupported"),
        ("channel: stable, startingCSV: strimzi-cluster-operator.v0.45.0", "operator-not-pinned"),
        ("channel: stable, installPlanApproval: Manual", ""),
        (
            "installPlanApproval: Manual, startingCSV: strimzi-cluster-operator.v0.47.0",
            "zookeeper-unsupported",
        ),
        ("channel: '${CHANNEL}'", ""),
    ],
)
def test_subscription_selects_release(tmp_path: Path, spec: str, expected: str) -> None:
    files = {"apps/kafka.yaml": kafka(ZOOKEEPER, "v1beta2"), "infra/olm.yaml": subscription(spec)}

    assert outcome(tmp_path, files) == expected


def test_operator_of_another_installation_is_ignored(tmp_path: Path) -> None:
    files = {
        "east/kafka.yaml": kafka(ZOOKEEPER, "v1beta2"),
        "west/apps/kafka.yaml": kafka(""),
        "west/infra/olm.yaml": subscription("channel: strimzi-0.50.x"),
    }

    assert outcome(tmp_path, files) == ""
