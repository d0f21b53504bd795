"""One Helm release's values and rendered resources do not affect another release."""

from pathlib import Path

import pytest
from directories import Tree, write
from invocation import audit_files
from monitored_strimzi import KAFKA, RULES, statuses

CHART = Path("charts/orders")
DESCRIPTION = "apiVersion: v2\nname: orders\nversion: 2.1.0\n"
BROKERS = KAFKA.replace("replicas: 3", "replicas: {{ .Values.size }}", 1)
INSTALL = "helm upgrade --install orders charts/orders \\\n  -f charts/orders/values-$STAGE.yaml"
APPLICATION_SET = """\
apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: orders}
spec:
  goTemplate: true
  generators: [%s]
  template:
    metadata: {name: orders}
    spec: {project: data}
  templatePatch: |
    spec:
      source:
        repoURL: https://git.example.com/data
        %s
        helm:
          valueFiles: [values-prod.yaml, "presets/{{ .preset }}.yaml"]
"""
LIST = "{list: {elements: [{preset: single}]}}"
TERRAFORM = """\
resource "helm_release" "orders" {
  name   = "orders"
  chart  = "./charts/orders"
  values = [file("${path.module}/charts/orders/values-prod.yaml")]
  set {
    name  = "size"
    value = var.size
  }
}
"""
UNRELATED_TERRAFORM = TERRAFORM.replace('"size"', '"web.replicas"')
SKAFFOLD = """\
deploy:
  helm:
    releases:
      - chartPath: charts/orders
        valuesFiles: [charts/orders/values-prod.yaml, charts/orders/presets/single.yaml]
"""
WORKFLOW = """\
jobs:
  release:
    steps:
      - run: >
          helm upgrade orders charts/orders --values charts/orders/values-prod.yaml
          --set size=${{ vars.SIZE }}
"""


@pytest.fixture(autouse=True)
def _chart(tree: Tree) -> None:
    files = {
        "Chart.yaml": DESCRIPTION,
        "values.yaml": "mode: bundled\nsize: 3\nalerts: false\n",
        "values-prod.yaml": "size: 5\n",
        "presets/single.yaml": "size: 1\n",
        "templates/kafka.yaml": '{{ if eq .Values.mode "bundled" }}\n' + BROKERS + "{{ end }}",
        "templates/rules.yaml": "{{ if .Values.alerts }}\n" + RULES + "{{ end }}",
    }
    write(CHART, files)


def notices() -> list[tuple[str, str]]:
    report = audit_files()
    return [(notice.kind, notice.path) for notice in report.notices]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "text"),
    [
        ("deploy.sh", f"{INSTALL} -f charts/orders/presets/single.yaml"),
        ("deploy.sh", f'{INSTALL} -f "$SITE_VALUES"'),
        ("Makefile", f"deploy:\n\t{INSTALL} --set size=1"),
        (".github/workflows/release.yml", WORKFLOW),
        ("main.tf", TERRAFORM),
        ("main.tf", TERRAFORM.replace("set {", "set = [{").replace("  }\n", "  }]\n")),
        ("main.tf", UNRELATED_TERRAFORM.replace('")]', '"), var.extra_values]')),
        ("skaffold.yaml", SKAFFOLD),
        ("apps.yaml", APPLICATION_SET % (LIST, "chart: orders")),
        ("apps.yaml", APPLICATION_SET % ("{clusters: {}}", "path: charts/orders")),
        ("apps.yaml", APPLICATION_SET % ("{clusters: {}}", "path: charts/{{ .app }}")),
        ("apps.yaml", APPLICATION_SET % (LIST, "{{ if }}")),
    ],
)
def test_conventional_values_are_unknown_if_something_adds_others(path: str, text: str) -> None:
    write(Path(), {path: text})
    assert statuses("quorum") == ["unknown"]
    assert ("unreadable", f"{CHART}/values-prod.yaml") in notices()


@pytest.mark.slow
@pytest.mark.parametrize(
    "command",
    [
        INSTALL,
        f"{INSTALL} --set image.tag=$TAG,web.replicas=2 -f secrets.yaml",
        f"{INSTALL} --set ingress.hosts[0]=shop.example.com",
        "helm install web charts/web -f charts/web/values-prod.yaml --set size=1",
        "helm install trial charts/orders --set size=1",
    ],
)
def test_command_that_does_not_change_the_cluster_leaves_it_known(command: str) -> None:
    write(Path(), {"deploy.sh": command})
    assert statuses("quorum") == ["met"]
    assert not notices()


def test_terraform_that_does_not_change_the_cluster_leaves_it_known() -> None:
    write(Path(), {"main.tf": UNRELATED_TERRAFORM})
    assert statuses("quorum") == ["met"]


def test_template_of_a_generator_overrides_the_common_one() -> None:
    application_set = """\
apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: orders}
spec:
  generators:
    - list:
        elements: [{site: east}]
        template:
          spec: {source: {helm: {valueFiles: [values-prod.yaml, presets/single.yaml]}}}
  template:
    metadata: {name: orders}
    spec:
      source:
        repoURL: https://git.example.com/data
        path: charts/orders
        helm: {valueFiles: [values-prod.yaml]}
"""
    write(Path(), {"apps.yaml": application_set})
    assert statuses("quorum") == ["not-met"]


APPLICATION_TEMPLATE = """\
{{- if .Values.orders }}
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: orders}
spec:
  source:
    repoURL: https://git.example.com/data
    path: charts/orders
    helm:
      parameters:
        - name: %s
          value: {{ .Values.setting | quote }}
      valueFiles:
        - "values-{{ .Values.stage }}.yaml"
        %s
{{- end }}
"""


@pytest.mark.parametrize(
    ("parameter", "more", "status"),
    [
        ("domain", "", "met"),
        ("size", "", "unknown"),
        ("domain", "- presets/single.yaml", "unknown"),
        ("domain", "- {{ .Values.preset }}", "unknown"),
        ("domain", "{{- toYaml .Values.presets | nindent 8 }}", "unknown"),
    ],
)
def test_application_template_leaves_the_cluster_known_unless_it_may_change_it(
    parameter: str, more: str, status: str
) -> None:
    files = {
        "apps/Chart.yaml": "name: apps\nversion: 1.0.0\n",
        "apps/templates/orders.yaml": APPLICATION_TEMPLATE % (parameter, more),
    }
    write(Path(), files)
    assert statuses("quorum") == [status]


def test_declared_values_replace_the_doubt() -> None:
    declaration = f"clusters: {{orders: {{path: {CHART}, values: [{CHART}/values-prod.yaml]}}}}"
    write(Path(), {"deploy.sh": f"{INSTALL} --set size=$SIZE", ".kafkalint.yaml": declaration})
    assert statuses("quorum") == ["met"]
    assert not notices()


@pytest.mark.parametrize(
    "source", ["path: charts/orders", "chart: orders\n        targetRevision: 2.1.0"]
)
def test_template_patch_of_a_local_chart_is_evaluated(source: str) -> None:
    write(Path(), {"apps.yaml": APPLICATION_SET % (LIST, source)})
    assert not notices()
    assert statuses("quorum") == ["not-met"]


@pytest.mark.parametrize(("options", "status"), [("", "met"), ("-f $SIZING", "unknown")])
def test_values_of_a_public_chart_may_be_layered_too(options: str, status: str) -> None:
    files = {
        "kafka/values.yaml": "controller:\n  replicaCount: 3\n",
        "bin/deploy.sh": f"helm install bus bitnami/kafka -f kafka/values.yaml {options}",
    }
    write(Path(), files)
    assert statuses("quorum") == ["met", status]


@pytest.mark.slow
@pytest.mark.parametrize("is_declared", [False, True])
def test_alerts_count_for_the_releases_that_render_them(is_declared: bool) -> None:
    write(CHART, {"values-prod-eu.yaml": "alerts: true", "values-prod-us.yaml": "alerts: true"})
    if is_declared:
        entry = f"{{path: {CHART}, values: [{CHART}/values-prod-eu.yaml]}}"
        write(Path(), {".kafkalint.yaml": f"clusters: {{a: {entry}}}"})
    assert statuses("monitoring") == ["met", "met", "unknown"]


@pytest.mark.parametrize("values", ["alerts: true", "alerts: true\nmode: external"])
def test_production_does_not_get_the_alerts_of_another_release(values: str) -> None:
    write(CHART, {"values-qa.yaml": values})
    assert statuses("monitoring")[0] == "unknown"


def test_example_values_without_brokers_do_not_replace_the_defaults() -> None:
    (CHART / "values-prod.yaml").unlink()
    write(CHART, {"values-prod.example.yaml": "mode: external"})
    assert statuses("quorum") == ["met"]


def test_brokers_that_every_deployment_switches_off_are_mentioned() -> None:
    write(CHART, {"values-prod.yaml": "mode: external"})
    assert notices() == [("skipped", "charts/orders/templates/kafka.yaml")]


def test_defaults_without_a_known_switch_make_the_audit_incomplete() -> None:
    (CHART / "values-prod.yaml").unlink()
    write(CHART, {"values.yaml": "mode: external"})
    assert notices() == [("unreadable", "charts/orders/templates/kafka.yaml")]
