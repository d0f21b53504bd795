"""Findings for overlays and templates match those for the output of Kustomize and Helm."""

import shutil
import subprocess
from collections.abc import Mapping
from pathlib import Path

import pytest
from directories import Tree
from invocation import Audit
from pod_manifests import ADVERTISED, HEADLESS, POD_INDEX, VARIABLES, stateful_set
from tools import require

from kafkalint.engine.report import Report

pytestmark = pytest.mark.conformance

WORKLOAD = "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: kafka}\n"
OVERLAYS = {
    "nothing changed": {},
    "more replicas": {"replicas": "[{name: kafka, count: 3}]"},
    "another image": {"images": "[{name: confluentinc/cp-kafka, newTag: 8.2.0}]"},
    "another name": {"nameSuffix": "-production"},
    "a merge in a file": {"patches": "[{path: patches/kafka.yaml}]"},
    "a merge by the old name": {"patchesStrategicMerge": "[patches/kafka.yaml]"},
    "a JSON patch": {
        "patches": "\n  - target: {kind: StatefulSet, name: kafka}\n    patch: |-\n"
        "      - {op: replace, path: /spec/replicas, value: 3}"
    },
    "a JSON patch of a container": {
        "patches": "\n  - target: {kind: StatefulSet, name: kafka}\n    patch: |-\n"
        "      - op: replace\n        path: /spec/template/spec/containers/0/image\n"
        "        value: confluentinc/cp-kafka:8.2.0\n"
        "      - op: add\n        path: /spec/template/spec/containers/0/env/-\n"
        "        value: {name: KAFKA_MIN_INSYNC_REPLICAS, value: '2'}"
    },
}
MERGE = (
    f"{WORKLOAD}spec:\n  template:\n    spec:\n      containers:\n        - name: kafka\n"
    "          env: [{name: KAFKA_MIN_INSYNC_REPLICAS, value: '2'}]\n"
)


def rules(report: Report) -> set[str]:
    return {finding.rule.id for finding in report.findings}


def assert_same_findings(source: Report, rendered: Report) -> None:
    """Assert that the same rules have findings, except rules with unknown results in `source`."""
    undecided = {each.rule.id for each in source.undecided}

    assert len(rules(source)) > 5
    assert rules(source) <= rules(rendered)
    assert rules(rendered) <= rules(source) | undecided


def render_and_delete(*command: str) -> Mapping[str, str]:
    """Run Helm or Kustomize, empty the working directory, and return the output by file path."""
    require(command[0])
    done = subprocess.run(command, capture_output=True, text=True, check=True)
    for path in Path().iterdir():
        shutil.rmtree(path)
    return {"rendered/kafka.yaml": done.stdout}


@pytest.mark.parametrize("overlay", OVERLAYS)
def test_overlays_are_read_as_kustomize_does(audit: Audit, overlay: str) -> None:
    changes = "".join(f"{key}: {value}\n" for key, value in OVERLAYS[overlay].items())
    service = HEADLESS
    if "nameSuffix" in changes:  # Kubernetes sets KAFKA_PORT only for a Service called kafka
        service = HEADLESS.replace("clusterIP: None, ", "")
    directory = "overlays/live"
    files = {
        "base/kafka.yaml": stateful_set(replicas=1) + service,
        "base/kustomization.yaml": "resources: [kafka.yaml]\n",
        f"{directory}/kustomization.yaml": f"resources: [../../base]\n{changes}",
    }
    if "patches/kafka.yaml" in changes:
        files[f"{directory}/patches/kafka.yaml"] = MERGE
    source = audit(files, pedantic=True)

    rendered = audit(render_and_delete("kustomize", "build", directory), pedantic=True)

    assert rules(source) == rules(rendered)


def test_fixed_id_and_address_are_reported_where_an_overlay_adds_pods(audit: Audit) -> None:
    fixed = "- {name: KAFKA_NODE_ID, value: '0'}\n"
    variables = VARIABLES + fixed + ADVERTISED.replace("$(POD_NAME).", "")
    files = {
        "base/kafka.yaml": stateful_set(variables, replicas=1),
        "prod/kustomization.yaml": "resources: [../base]\nreplicas: [{name: kafka, count: 3}]\n",
        "base/kustomization.yaml": "resources: [kafka.yaml]\n",
    }

    report = audit(files, pedantic=True)

    assert {"node-id-duplicate", "advertised-listener-unusable"} <= rules(report)


def test_an_overlay_may_keep_the_data_elsewhere(audit: Audit) -> None:
    volume = "volumes: [{name: data, emptyDir: {}}]"
    patch = f"{WORKLOAD}spec: {{template: {{spec: {{{volume}}}}}, volumeClaimTemplates: []}}\n"
    mount = "volumeMounts: [{name: data, mountPath: /var/lib/kafka/data}]"
    claims = "volumeClaimTemplates: [{metadata: {name: data}, spec: {}}]"
    overlay = "resources: [../../base]\npatches: [{path: x.yaml}]\n"
    scratch = "volumes: [{name: scratch, emptyDir: {}}]"
    files = {
        "base/kafka.yaml": stateful_set(container=mount, pod=scratch, spec=claims),
        "base/kustomization.yaml": "resources: [kafka.yaml]\n",
        "overlays/test/kustomization.yaml": overlay,
        "overlays/test/x.yaml": patch,
    }

    report = audit(files, pedantic=True)

    assert len(rules(report)) > 5
    assert "data-not-persistent" in rules(report)


IMAGES = {
    "kafka.yaml": "confluentinc/cp-kafka:7.9.0",
    "kafka.yaml.tpl": '"{{ .Values.image.repository }}:{{ .Values.image.tag }}"',
}


@pytest.mark.parametrize(("name", "image"), IMAGES.items())
def test_literal_parts_of_templates_are_read_as_helm_does(
    tree: Tree, audit: Audit, name: str, image: str
) -> None:
    manifest = stateful_set(replicas=1, image=image)
    manifest = manifest.replace("replicas: 1", "replicas: {{ .Values.replicas }}")
    tree({"chart/templates/_names.tpl": "{{- define 'x' }}{{ end }}".replace("'", '"')})
    files = {
        "chart/Chart.yaml": "apiVersion: v2\nname: shop\nversion: 1.0.0\n",
        "chart/values.yaml": "replicas: 3\nimage: {repository: apache/kafka, tag: 4.2.0}\n",
        f"chart/templates/{name}": manifest + HEADLESS,
    }
    source = audit(files, pedantic=True)

    rendered = audit(render_and_delete("helm", "template", "shop", "chart"), pedantic=True)

    assert_same_findings(source, rendered)


def test_templated_values_produce_no_findings(audit: Audit) -> None:
    command = (
        "command:\n  - sh\n  - -c\n  - |\n    export KAFKA_ADVERTISED_LISTENERS="
        'PLAINTEXT://${HOSTNAME}.{{ template "kafka.name" . }}:9092\n'
        "    exec /etc/confluent/docker/run\nvolumeMounts: [{name: data, mountPath: /srv}]"
    )
    claims = "volumeClaimTemplates: [{metadata: {name: data}, spec: {}}]"
    directory = '{{- if .Values.logs }}\n- {name: KAFKA_LOG_DIRS, value: "{{ .Values.logs }}"}\n'
    variables = f"{VARIABLES}{POD_INDEX}{directory}{{{{- end }}}}\n"
    manifest = stateful_set(variables, command, spec=claims)

    report = audit({"chart/templates/kafka.yaml": manifest}, pedantic=True)

    assert len(rules(report)) > 2
    assert not {"volume-misses-log-dir", "listener-map-invalid"} & rules(report)
