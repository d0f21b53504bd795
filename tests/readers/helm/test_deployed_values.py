"""A local chart is checked with the values that Flux, Argo CD or a command really gives it."""

import json
from typing import Any

import pytest
import yaml
from invocation import Audit

CHART = {
    "charts/bus/Chart.yaml": "apiVersion: v2\nname: bus\nversion: 1.0.0\n",
    "charts/bus/values.yaml": "nodes: 3\ncopies: 3\n",
    "charts/bus/templates/cluster.yaml": """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: events}
spec:
  kafka:
    replicas: {{ .Values.nodes }}
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
    config:
      default.replication.factor: {{ .Values.copies | default 1 }}
    storage: {type: persistent-claim, size: 100Gi}
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 10Gi}}
""",
}
ONE = "copies: 1\n"
THREE = "copies: 3\n"
GIT = {"chart": "./charts/bus", "sourceRef": {"kind": "GitRepository", "name": "all"}}
SCHEMA = "charts/bus/values.schema.json"
AT_MOST_TWO = {"properties": {"copies": {"maximum": 2}}}


def resource(kind: str, name: str = "bus", **fields: Any) -> str:
    api = "argoproj.io/v1alpha1" if kind == "Application" else "toolkit.fluxcd.io/v1"
    document = {"apiVersion": api, "kind": kind, "metadata": {"name": name}, **fields}
    return f"---\n{yaml.safe_dump(document)}"


def flux(source: dict[str, Any] = GIT, **spec: Any) -> dict[str, str]:
    chart = {} if "chartRef" in spec else {"chart": {"spec": source}}
    return {"apps/bus.yaml": resource("HelmRelease", spec={**chart, **spec})}


def source(**helm: Any) -> dict[str, Any]:
    return {"repoURL": "https://git.example/all", "path": "charts/bus", "helm": helm}


def argo(**spec: Any) -> dict[str, str]:
    return {"apps/bus.yaml": resource("Application", spec=spec)}


def script(arguments: str) -> dict[str, str]:
    return {"deploy.sh": f"#!/bin/sh\nhelm {arguments}\n"}


def status(audit: Audit, files: dict[str, str]) -> str:
    report = audit(CHART | files)
    (cluster,) = report.clusters
    return report.checklist_of(cluster)["replication"].status


@pytest.mark.parametrize(
    ("inline", "targeted", "expected"),
    [(3, "1", "not-met"), (1, "3", "met"), (1, None, "unknown")],
)
def test_target_path_overwrites_inline_values(
    audit: Audit, inline: int, targeted: str | None, expected: str
) -> None:
    reference = {"kind": "ConfigMap", "name": "size", "valuesKey": "n", "targetPath": "copies"}
    files = flux(valuesFrom=[reference], values={"copies": inline})
    if targeted:
        files["apps/size.yaml"] = resource("ConfigMap", "size", data={"n": targeted})

    assert status(audit, files) == expected


@pytest.mark.parametrize(
    ("names", "expected"),
    [
        (["charts/bus/size.yaml"], "not-met"),
        (["charts/bus/values.yaml", "charts/bus/size.yaml"], "met"),
        (["values.yaml"], "met"),
    ],
)
def test_values_files_replace_the_defaults(audit: Audit, names: list[str], expected: str) -> None:
    files = flux(GIT | {"valuesFiles": names}) | {"charts/bus/size.yaml": "nodes: 3\n"}

    assert status(audit, files) == expected


@pytest.mark.parametrize(("name", "is_known"), [("values.yaml", True), ("large.yaml", False)])
def test_values_files_inside_a_remote_chart_are_unavailable(
    audit: Audit, name: str, is_known: bool
) -> None:
    chart = {"chart": "kafka", "version": "32.4.3", "sourceRef": {"name": "bitnami"}}

    (cluster,) = audit(flux(chart | {"valuesFiles": [name]})).clusters

    assert cluster.nodes[0].replicas.is_known == is_known


@pytest.mark.slow
@pytest.mark.parametrize(
    ("names", "expected"),
    [
        (["conf/*.yaml"], "met"),
        (["conf/[^z].yaml"], "not-met"),
        (["conf/*.yaml", "conf/a.yaml"], "not-met"),
        (["conf/z.yaml", "conf/*.yaml"], "not-met"),
        (["$all/charts/bus/conf/**/*.yaml"], "not-met"),
        (["absent/*.yaml"], "met"),
        (["conf/$ARGOCD_APP_NAME.yaml"], "unknown"),
        (["https://git.example/size.yaml"], "unknown"),
    ],
)
def test_value_files_may_be_patterns(audit: Audit, names: list[str], expected: str) -> None:
    files = argo(source=source(valueFiles=names, ignoreMissingValueFiles=True))
    for name, content in (("a", ONE), ("z", THREE), ("more/b", ONE)):
        files[f"charts/bus/conf/{name}.yaml"] = content

    assert status(audit, files) == expected


OCI = {"repoURL": "oci://registry.example/bus", "path": ".", "helm": {"values": ONE}}
ARTIFACT = {"kind": "ExternalArtifact", "name": "events"}


def generator(directory: str) -> dict[str, str]:
    artifact = {"name": "events", "copy": [{"from": f"@all/{directory}/**", "to": "@artifact/"}]}
    return {"apps/copy.yaml": resource("ArtifactGenerator", "all", spec={"artifacts": [artifact]})}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("files", "expected"),
    [
        (argo(sourceHydrator={"drySource": source(values=ONE)}), "not-met"),
        (argo(source=OCI | {"targetRevision": "1.0.0"}), "not-met"),
        (argo(source=OCI | {"targetRevision": "2.0.0"}), "unknown"),
        (argo(source=OCI | {"repoURL": "oci://registry.example/web"}), "met"),
        (flux(chartRef=ARTIFACT, values={"copies": 1}), "unknown"),
        (flux({"chart": "bus", "sourceRef": {"kind": "Bucket"}}, values={"copies": 1}), "unknown"),
        (flux({"chart": "web", "sourceRef": {"kind": "Bucket"}}, values={"copies": 1}), "met"),
        (generator("charts/bus"), "unknown"),
        (generator("charts/web"), "met"),
        (
            flux(chartRef={"kind": "HelmChart", "name": "kafka"}, values={"copies": 1})
            | {"sources/chart.yaml": resource("HelmChart", "kafka", spec=GIT)},
            "not-met",
        ),
    ],
)
def test_other_sources_pass_values(audit: Audit, files: dict[str, str], expected: str) -> None:
    assert status(audit, files) == expected


def test_oci_source_may_be_a_known_chart(audit: Audit) -> None:
    url = "oci://registry-1.docker.io/bitnamicharts/kafka"
    helm = {"valuesObject": {"controller": {"replicaCount": 5}}}
    files = argo(source={"repoURL": url, "path": ".", "targetRevision": "32.4.3", "helm": helm})

    (cluster,) = audit(files).clusters

    assert cluster.nodes[0].replicas.data == 5


@pytest.mark.slow
@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        ("upgrade bus charts/bus --set-json 'a=[1,2],copies=1'", "unknown"),
        ("upgrade bus charts/bus --set-file a=a.txt,copies=b.txt", "unknown"),
        ("upgrade bus charts/bus --set-json 'a=[1,2]'", "met"),
        ("upgrade bus --server-side false charts/bus --set copies=1", "not-met"),
        ("install bus --server-side charts/bus --set copies=1", "not-met"),
        ("upgrade bus charts/bus --post-renderer ./patch", "unknown"),
        ("upgrade web charts/web --post-renderer ./patch", "met"),
    ],
)
def test_every_word_of_a_command_counts(audit: Audit, arguments: str, expected: str) -> None:
    assert status(audit, script(arguments)) == expected


class TestSchema:
    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("schema", "expected"),
        [
            (AT_MOST_TWO, "unknown"),
            ({"required": ["password"]}, "unknown"),
            ({"properties": {"nodes": {}}, "additionalProperties": False}, "unknown"),
            ({"$ref": "#/$defs/all", "$defs": {"all": AT_MOST_TWO}}, "unknown"),
            ({"$ref": "#"}, "unknown"),
            ({"type": 5}, "unknown"),
            ({"patternProperties": {"^no": {"type": "string"}}}, "unknown"),
            ({"$ref": "other.json"}, "met"),
            ({"oneOf": [{"$ref": "a.json"}, {"$ref": "b.json"}]}, "met"),
            ({"properties": {"nodes": {"multipleOf": 0.1}}}, "met"),
            ({"patternProperties": {".": {}}, "additionalProperties": False}, "met"),
            (
                {
                    "$schema": "http://json-schema.org/draft-04/schema#",
                    "properties": {"copies": {"type": "integer"}},
                },
                "met",
            ),
        ],
    )
    def test_rejected_values_have_no_tick(self, audit: Audit, schema: Any, expected: str) -> None:
        assert status(audit, {SCHEMA: json.dumps(schema)}) == expected

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("files", "expected"),
        [
            (flux(values={"password": "b"}), "unknown"),
            (flux(values={"password": "a" * 99 + "!"}), "met"),  # too slow to decide
            (flux(values={"password": "aaa"}), "met"),
            (flux(values={"password": "${PASSWORD}"}), "met"),
            (flux(install={"disableSchemaValidation": True}), "met"),
            (argo(source=source(skipSchemaValidation=True)), "met"),
            (argo(source=source(skipSchemaValidation=False)), "unknown"),
            (script('upgrade bus charts/bus --set password="$PASSWORD"'), "met"),
        ],
    )
    def test_release_decides(self, audit: Audit, files: dict[str, str], expected: str) -> None:
        schema = {"required": ["password"], "properties": {"password": {"pattern": "^(a+)+$"}}}

        assert status(audit, files | {SCHEMA: json.dumps(schema)}) == expected

    @pytest.mark.parametrize(("is_enabled", "lines"), [(True, [4]), (False, [])])
    def test_enabled_subchart_counts(self, audit: Audit, is_enabled: bool, lines: Any) -> None:
        dependency = "dependencies: [{name: web, version: 1.0.0, condition: web.enabled}]\n"
        values = f"nodes: 3\nweb:\n  enabled: {str(is_enabled).lower()}\n  copies: 3\n"
        files = {
            "charts/bus/Chart.yaml": CHART["charts/bus/Chart.yaml"] + dependency,
            "charts/bus/values.yaml": values,
            "charts/bus/charts/web/Chart.yaml": "name: web\nversion: 1.0.0\n",
            "charts/bus/charts/web/values.schema.json": json.dumps(AT_MOST_TWO),
        }

        (cluster,) = audit(CHART | files).clusters

        assert [caveat.origin.line for caveat in cluster.gaps.caveats] == lines

    def test_known_dependency_has_no_tick_either(self, audit: Audit) -> None:
        url = "https://charts.bitnami.com/bitnami"
        dependency = {"name": "kafka", "version": "32.4.3", "repository": url}
        files = {
            "charts/bus/Chart.yaml": yaml.safe_dump({"name": "bus", "dependencies": [dependency]}),
            "charts/bus/values.yaml": THREE,
            SCHEMA: json.dumps(AT_MOST_TWO),
        }

        (cluster,) = audit(files).clusters

        assert [caveat.name for caveat in cluster.gaps.caveats] == ["values.schema.json"]
