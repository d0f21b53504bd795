"""Charts are found and rendered in the repository layouts and wrappers that organisations use."""

from collections.abc import Mapping
from pathlib import Path

import pytest
from checklists import checklists_of, statuses_of
from directories import write
from invocation import Audit, Cli, audit_files

from kafkalint.core.notices import Notice

pytestmark = pytest.mark.usefixtures("tree")


KAFKA = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: bus}
spec:
  kafka:
    replicas: {{ .Values.nodes }}
    listeners: [{name: tls, port: 9093, type: internal, tls: true}]
    storage: {type: persistent-claim, size: 10Gi}
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 1Gi}}
"""
DESCRIPTION = {"bus/Chart.yaml": "name: bus\nversion: 1.0.0\n"}
CHART = DESCRIPTION | {"bus/templates/kafka.yaml": KAFKA}
MANIFEST = KAFKA.replace("{{ .Values.nodes }}", "3")
APPLICATION = """\
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: bus
spec:
  source:
    repoURL: https://git.example.com/shop.git
    path: bus
"""


def unchecked(files: Mapping[str, str]) -> list[Notice]:
    return [notice for notice in audit_files(files).notices if notice.deployment]


def wrapper(version: str, values: str) -> dict[str, str]:
    source = f"name: kafka, version: {version}, repository: 'https://charts.bitnami.com/bitnami'"
    return {
        "kafka/Chart.yaml": f"name: kafka\nversion: 1.0.0\ndependencies: [{{{source}}}]\n",
        "kafka/values.yaml": f"kafka: {{{values}}}\n",
    }


@pytest.mark.parametrize("path", ["bus/helm_vars/prod/values.yaml", "envs/staging/bus.yaml"])
def test_chart_without_defaults_is_rendered_only_with_its_values(path: str) -> None:
    assert statuses_of(CHART | {path: "nodes: 3\n"})["quorum"] == "met"


def test_wrapper_named_kafka_is_one_cluster() -> None:
    values = "defaultReplicationFactor: 3, offsetsTopicReplicationFactor: 3"
    assert len(checklists_of(wrapper("22.1.5", values))) == 1


@pytest.mark.parametrize(
    ("more", "status"), [("", "not-met"), ("allowEveryoneIfNoAclFound: false", "met")]
)
def test_old_bitnami_chart_allows_everyone_by_default(more: str, status: str) -> None:
    values = f"authorizerClassName: kafka.security.authorizer.AclAuthorizer, {more}"
    values = "auth: {clientProtocol: sasl, interBrokerProtocol: sasl}, " + values
    assert statuses_of(wrapper("20.0.6", values))["acls"] == status


def test_future_chart_is_offered_to_helm() -> None:
    (checklist,) = checklists_of(wrapper("99.0.0", ""))
    assert "helm template" in str(checklist["quorum"].values["command"])


@pytest.mark.parametrize(
    "values",
    [
        "values: [{size: 3, domain: '*.example.com'}]",
        "environments: {default: {values: [{size: 3}]}}\nvalues: [{size: 1}]",
    ],
)
def test_helmfile_uses_its_own_values(values: str) -> None:
    helmfile = f"{values}\nreleases:\n- name: bus\n  chart: ./bus\n"
    helmfile += "  values:\n  - nodes: {{ .Values.size }}\n"
    assert statuses_of(CHART | {"helmfile.yaml": helmfile})["quorum"] == "met"


def test_defaults_that_may_be_replaced_predict_no_failure(cli: Cli) -> None:
    helmfile = "releases: [{name: bus, chart: ./bus, values: [generated.yaml]}]\n"
    files = CHART | {"bus/values.yaml": "nodes: 3\n", "helmfile.yaml": helmfile}
    result = cli("check", files=files)

    assert result.status == 3
    assert "Losing a broker" not in result.stdout


def test_invalid_output_is_one_deployment_without_a_line() -> None:
    broken = MANIFEST + "  {{ toYaml .Values.more }}\n  cruiseControl: {}\n"
    notices = unchecked(DESCRIPTION | {f"bus/templates/{name}.yaml": broken for name in "ab"})
    assert {(notice.deployment, notice.line) for notice in notices} == {("bus", 0)}
    assert "kubectl get kafka," in notices[0].message


@pytest.mark.parametrize("release", ["", "releases: [{name: bus, chart: ./bus, namespace: shop}]"])
def test_zookeeper_is_found_in_the_namespace_of_the_release(audit: Audit, release: str) -> None:
    def workload(name: str, variable: str, value: str) -> str:
        return (
            f"apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: {name}}}\n"
            f"spec:\n  template:\n    spec:\n      containers:\n      - name: {name}\n"
            f"        image: confluentinc/cp-{name}:7.9.2\n"
            f"        env: [{{name: {variable}, value: '{value}'}}]\n---\n"
        )

    pods = workload("kafka", "KAFKA_ZOOKEEPER_CONNECT", "zookeeper.{{ .Release.Namespace }}:2181")
    pods += workload("zookeeper", "ZOOKEEPER_CLIENT_PORT", "2181")
    files = DESCRIPTION | {"bus/templates/pods.yaml": pods, "helmfile.yaml": release}
    (cluster,) = audit(files).clusters
    assert {node.software for node in cluster.nodes} == {"kafka", "zookeeper"}


@pytest.mark.parametrize(
    ("path", "start"),
    [
        ("deploy/values.yaml", ""),
        ("helmfile.yaml", "releases:\n- name: shop\n  chart: vendor/shop\n  values:\n  - "),
        (
            "shop.yaml",
            "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: shop}\n"
            "spec:\n  chart: {spec: {chart: shop}}\n  values:\n    ",
        ),
        (
            "shop.yaml",
            APPLICATION.replace("path", "chart") + "    helm:\n      values: |\n        ",
        ),
    ],
    ids=["file", "helmfile", "flux", "argo"],
)
@pytest.mark.parametrize(
    ("values", "count"),
    [
        ("enabled: true, controller: {replicaCount: 1}", 1),
        ("enabled: true, persistence: {size: 40Gi}", 1),
        ("enabled: false, persistence: {size: 40Gi}", 0),
        ("enabled: true, broker: {host: bus}", 0),
        ("enabled: true, bootstrapServers: bus, replicas: 3", 0),
    ],
)
def test_brokers_of_a_remote_chart_are_not_checked(
    path: str, start: str, values: str, count: int
) -> None:
    assert len(unchecked({path: f"{start}kafka: {{{values}}}\n"})) == count


@pytest.mark.parametrize(
    ("options", "status"),
    [
        ("", "met"),
        ("kustomize: {patches: [{path: small.yaml}]}", "unknown: patches"),
        ("kustomize:\n      patches:\n        {{ toYaml .Values.patches }}", "unknown: patches"),
        ("kustomize:\n      {{- toYaml .Values.options | nindent 6 }}", "unknown: kustomize"),
    ],
)
def test_application_in_a_template_may_patch_the_cluster(options: str, status: str) -> None:
    template = APPLICATION.replace("name: bus", "name: {{ .Release.Name }}-bus")
    template = "{{- /* The application of Kafka */}}\n" + template
    files = {
        "root/Chart.yaml": "name: root\n",
        "root/templates/bus.yaml": f"{template}    {options}\n",
    }
    files |= {"bus/kafka.yaml": MANIFEST, "bus/kustomization.yaml": "resources: [kafka.yaml]\n"}
    assert statuses_of(files)["quorum"] == status


@pytest.mark.parametrize(
    ("option", "status"),
    [
        ("include: '*.{yaml,yml}'", "met"),
        ("exclude: '{values.yaml,west/*}'", "met"),
        ("exclude: '{values.yaml,east/*}'", "unknown: directory.exclude"),
        ("include: kafka.yaml", "unknown: directory.include"),
        ("exclude: '[!e]*'", "unknown: directory.exclude"),
    ],
)
def test_directory_filter_counts_if_it_may_omit_a_manifest(option: str, status: str) -> None:
    application = f"{APPLICATION}    directory: {{recurse: true, {option}}}\n"
    assert (
        statuses_of({"app.yaml": application, "bus/east/kafka.yaml": MANIFEST})["quorum"] == status
    )


def test_later_values_switch_off_the_brokers_of_a_remote_chart() -> None:
    release = "{name: shop, chart: vendor/shop, values: [values.yaml, {kafka: {enabled: false}}]}"
    values = "kafka: {enabled: true, replicaCount: 3}\n"
    assert not unchecked({"helmfile.yaml": f"releases: [{release}]\n", "values.yaml": values})


def test_another_kubernetes_cluster_does_not_supply_an_omitted_manifest() -> None:
    east = f"{APPLICATION}    directory: {{exclude: kafka.yaml}}\n  destination: {{name: east}}\n"
    west = f"{APPLICATION}  destination: {{name: west}}\n"
    files = {"east.yaml": east, "west.yaml": west, "bus/kafka.yaml": MANIFEST}
    assert statuses_of(files)["quorum"] == "unknown: directory.exclude"


def test_excluded_remote_release_is_not_reported(cli: Cli) -> None:
    items = [f"{{name: {name}, chart: vendor/shop, values: [{name}/values.yaml]}}" for name in "ab"]
    values = "kafka: {enabled: true, replicaCount: 3}\n"
    write(Path(), {"helmfile.yaml": f"releases: [{', '.join(items)}]\n"})
    write(Path(), {"a/values.yaml": values, "b/values.yaml": values})
    write(Path(), {".kafkalint.yaml": "exclude: [b/values.yaml]\n"})
    result = cli("check")

    assert result.status == 3
    assert "1 deployment not checked" in result.stdout
