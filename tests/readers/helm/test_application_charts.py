"""A chart of Argo CD Applications is rendered with its defaults, unless it may get other values."""

import pytest
from app_of_apps import APPLICATIONS, DEFAULTS, REPOSITORY, TEMPLATE
from directories import Tree
from invocation import audit_files
from monitored_strimzi import statuses

from kafkalint.reporters import _outline

BOOTSTRAP = """\
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: root}
spec:
  source:
    repoURL: https://git.example.org/platform.git
    path: apps/root
"""
TOP = {
    "top/Chart.yaml": "apiVersion: v2\nname: top\nversion: 1.0.0\n",
    "top/values.yaml": "site: a\napps: [{name: root, values: {site: b}}]\n",
    "top/templates/applications.yaml": APPLICATIONS,
}
GRAFANA = """\
{{- if .Values.enabled }}
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: grafana
  labels:
    {{- toYaml .Values.labels | nindent 4 }}
spec:
  source:
    repoURL: https://git.example.org/platform.git
    path: "{{ .Values.base }}/{{ .Values.name }}"
OPTIONS
  syncPolicy:
    {{- toYaml .Values.sync | nindent 4 }}
{{- end }}
"""


def passing(values: str) -> dict[str, str]:
    return {**TOP, "top/values.yaml": f"site: a\napps: [{{name: root, values: {{{values}}}}}]\n"}


def beside_grafana(options: str) -> dict[str, str]:
    return {
        **REPOSITORY,
        DEFAULTS: "enabled: true\nbase: apps\nname: grafana\n",
        TEMPLATE: GRAFANA.replace("OPTIONS", options),
    }


def with_helm_options(options: str) -> dict[str, str]:
    return {
        TEMPLATE: APPLICATIONS.replace(
            "    {{- if .values }}", f"{options}\n    {{{{- if .values }}}}"
        )
    }


def test_application_without_values_installs_the_defaults(tree: Tree) -> None:
    tree({**REPOSITORY, "bootstrap.yaml": BOOTSTRAP})

    assert statuses("tls") == ["met"]


def test_name_of_the_release_in_a_label_changes_nothing(tree: Tree) -> None:
    labels = "metadata:\n  labels:\n    app.kubernetes.io/instance: {{ $.Release.Name }}\n"
    tree({**REPOSITORY, TEMPLATE: APPLICATIONS.replace("metadata:\n", labels)})

    assert statuses("tls") == ["met"]


def test_values_of_an_application_apply(tree: Tree) -> None:
    defaults = "site: seoul\napps: [{name: events, values: {encrypted: false}}]\n"
    tree({**REPOSITORY, DEFAULTS: defaults})

    assert statuses("tls") == ["not-met"]


def test_report_states_that_the_defaults_were_used(tree: Tree) -> None:
    tree(REPOSITORY)

    (cluster,) = audit_files().clusters

    assert DEFAULTS in cluster.files
    assert list(_outline.assumptions(cluster)) == [
        "Checked with the default values of apps/root, which defines its Argo CD Application."
    ]


@pytest.mark.slow
@pytest.mark.parametrize(
    "changes",
    [
        pytest.param({"apps/root/values-busan.yaml": "site: busan\n"}, id="values file"),
        pytest.param({"up.sh": "helm install root apps/root --set site=busan\n"}, id="script"),
        pytest.param(
            {"up.sh": "helm template apps/root --set site=busan | kubectl apply -f -\n"},
            id="script that applies the rendered chart",
        ),
        pytest.param(
            {"bootstrap.yaml": f"{BOOTSTRAP}    helm:\n      values: 'site: busan'\n"},
            id="application",
        ),
        pytest.param(
            {DEFAULTS: "site: a\napps: [{name: events}, {name: root, values: {site: b}}]\n"},
            id="itself",
        ),
        pytest.param(
            {"up.sh": "cd apps/root\nhelm install bootstrap . --set site=busan\n"},
            id="script in its directory",
        ),
        pytest.param(
            {
                "top/Chart.yaml": "apiVersion: v2\nname: top\nversion: 1.0.0\ndependencies:\n"
                "  - {name: root, version: 1.0.0, repository: 'file://../apps/root'}\n"
            },
            id="parent chart",
        ),
        pytest.param(
            {**TOP, "top/values-busan.yaml": "site: busan\n"}, id="values of its installer"
        ),
        pytest.param({**TOP, "bootstrap.yaml": BOOTSTRAP}, id="a second installation"),
        pytest.param(
            {**TOP, "top/values.yaml": "site: a\napps: [{name: web}]\n"},
            id="a chart that may install it",
        ),
        pytest.param(
            passing("apps: [{name: events}, {name: ../top, values: {site: b}}]"),
            id="a cycle of charts",
        ),
    ],
)
def test_other_values_leave_the_releases_unevaluated(tree: Tree, changes: dict[str, str]) -> None:
    tree({**REPOSITORY, **changes})

    assert statuses("tls") == ["unknown"]


@pytest.mark.parametrize(
    "changes",
    [
        pytest.param({DEFAULTS: "site: seoul\napps: [{name: web}]\n"}, id="no brokers"),
        pytest.param({DEFAULTS: "site: dev\napps: [{name: events}]\n"}, id="only development"),
        pytest.param(
            with_helm_options('    targetRevision: {{ required "a revision" $.Values.revision }}'),
            id="required value",
        ),
        pytest.param(
            with_helm_options(
                '    helm:\n      values: {{ lookup "v1" "Secret" "a" "b" | toYaml }}'
            ),
            id="values from the cluster",
        ),
        pytest.param(
            with_helm_options("    helm:\n      values: {{ derivePassword 1 .name }}"),
            id="values from an unsupported function",
        ),
        pytest.param(
            with_helm_options(
                "    helm:\n      valuesObject:\n"
                '        encrypted: {{ ne $.Release.Namespace "argocd" }}'
            ),
            id="values that depend on the release",
        ),
    ],
)
def test_defaults_that_do_not_show_production_prove_nothing(
    tree: Tree, changes: dict[str, str]
) -> None:
    tree({**REPOSITORY, **changes})

    assert statuses("tls") == ["unknown"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("options", "status"),
    [
        ("", "met"),
        ("    helm:\n      releaseName: {{ .Values.name }}", "met"),
        ("    {{- if .Values.tag }}\n    targetRevision: v1\n    {{- end }}", "met"),
        ("    {{- /* Nothing in\n    {braces} is passed. */}}", "met"),
        ("    targetRevision: v1 {{- toYaml .Values.more | nindent 4 }}", "unknown"),
        ("    helm:\n      valueFiles: [other.yaml]", "unknown"),
        ("    helm: {{ toJson .Values.helm }}", "unknown"),
        ("    helm:\n{{ toYaml .Values.helm | indent 6 }}", "unknown"),
        ("    {{- with .Values.more }}{{ toYaml . | nindent 4 }}{{ end }}", "unknown"),
        (
            "    helm:\n      {{- if .Values.a }}\n      releaseName: a\n      {{- else }}\n"
            "      values: 'encrypted: false'\n      {{- end }}",
            "unknown",
        ),
    ],
)
def test_computed_path_matters_only_with_values(tree: Tree, options: str, status: str) -> None:
    tree(beside_grafana(options))

    assert statuses("tls") == [status]


def test_overrides_of_argo_cd_are_values_of_any_application(tree: Tree) -> None:
    overrides = "helm: {parameters: [{name: encrypted, value: 'false'}]}\n"
    tree({**beside_grafana(""), "apps/events/.argocd-source.yaml": overrides})

    assert statuses("tls") == ["unknown"]


@pytest.mark.slow
@pytest.mark.parametrize("path", ["apps/root", "apps/{{ .name }}", "{{ $.Values.in }}/{{ .name }}"])
@pytest.mark.parametrize(
    ("values", "status"),
    [("site: b", "met"), ("apps: [{name: events, values: {encrypted: false}}]", "not-met")],
)
def test_chart_that_installs_the_chart_is_followed(
    tree: Tree, path: str, values: str, status: str
) -> None:
    top = passing(values)
    top["top/values.yaml"] += "in: apps\n"
    top["top/templates/applications.yaml"] = APPLICATIONS.replace("apps/{{ .name }}", path)
    tree({**REPOSITORY, **top})

    assert statuses("tls") == [status]


def test_values_file_that_the_installing_chart_passes_applies(tree: Tree) -> None:
    template = f"{BOOTSTRAP}    helm:\n      valueFiles: [values-prod.yaml]\n"
    values = "apps: [{name: events, values: {encrypted: false}}]\n"
    top = {**TOP, "top/templates/applications.yaml": template}
    tree({**REPOSITORY, **top, "apps/root/values-prod.yaml": values})

    assert statuses("tls") == ["not-met"]


def test_each_installation_of_the_chart_is_a_cluster(tree: Tree) -> None:
    unencrypted = "{name: root, values: {apps: [{name: events, values: {encrypted: false}}]}}"
    defaults = f"site: a\napps: [{{name: root}}, {unencrypted}]\n"
    tree({**REPOSITORY, **TOP, "top/values.yaml": defaults})

    assert sorted(statuses("tls")) == ["met", "not-met"]


def test_report_names_the_chart_whose_defaults_were_followed(tree: Tree) -> None:
    tree({**REPOSITORY, **TOP})

    (cluster,) = audit_files().clusters

    assert {"top/values.yaml", DEFAULTS} <= set(cluster.files)
    assert "default values of top," in next(iter(_outline.assumptions(cluster)))
