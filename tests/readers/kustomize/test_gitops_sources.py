"""kafkalint applies Argo CD's and Flux's patches and options, or treats the result as unknown."""

import pytest
from checklists import checklists_of, statuses_of

pytestmark = pytest.mark.usefixtures("tree")

BASE = {
    "apps/kafka/kustomization.yaml": "resources: [cluster.yaml]\n",
    "apps/kafka/cluster.yaml": """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: orders}
spec:
  kafka:
    replicas: 3
    listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
    authorization: {type: simple}
  zookeeper: {replicas: 3}
""",
}
PATCHES = (
    "patches: [{target: {kind: Kafka}, patch: '[{op: remove, path: /spec/kafka/authorization}]'}]"
)


def application(options: str, name: str = "orders", path: str = "apps/kafka") -> str:
    return f"""\
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {{name: {name}}}
spec:
  source: {{repoURL: "https://git.example.com/platform", path: {path}, {options}}}
"""


@pytest.mark.parametrize(
    ("options", "status"),
    [
        ("targetRevision: main", "met"),
        ("kustomize: {replicas: [{name: kafka, count: 1}]}", "met"),
        (f"kustomize: {{{PATCHES}}}", "not-met"),
        ("kustomize: {components: [../../open]}", "not-met"),
        ("kustomize: {patches: [], nameSuffix: -b}", "unknown: kustomize.nameSuffix"),
        ("plugin: {name: vault}", "unknown: plugin"),
    ],
)
def test_options_of_an_application_are_applied_or_unknown(options: str, status: str) -> None:
    component = {"open/kustomization.yaml": f"kind: Component\n{PATCHES}\n"}
    assert statuses_of({**BASE, **component, "app.yaml": application(options)})["acls"] == status


def test_applications_with_the_same_directory_are_separate_clusters() -> None:
    both = application("") + application(f"kustomize: {{{PATCHES}}}", name="sandbox")
    checklists = checklists_of({**BASE, "apps.yaml": both})
    assert sorted(checklist["acls"].status for checklist in checklists) == ["met", "not-met"]


def test_plugin_of_another_directory_changes_nothing() -> None:
    other = application("plugin: {name: vault}", path="apps/kafka-ui")
    assert statuses_of({**BASE, "app.yaml": other})["acls"] == "met"


def test_recursive_source_reaches_manifests_in_subdirectories() -> None:
    files = {
        "apps/kafka/cluster.yaml": BASE["apps/kafka/cluster.yaml"],
        "app.yaml": application("directory: {recurse: true, exclude: 'kafka/*'}", path="apps"),
    }
    assert statuses_of(files)["acls"] == "unknown: directory.exclude"


def test_patches_of_an_application_set_are_unknown() -> None:
    application_set = """\
apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: all}
spec:
  generators: [{git: {directories: [{path: apps/*}]}}]
  template:
    spec:
      source: {repoURL: "https://git.example.com/platform", path: "{{path}}", kustomize: {PATCHES}}
""".replace("PATCHES", PATCHES)
    assert statuses_of({**BASE, "set.yaml": application_set})["acls"] == "unknown: patches"


def test_patches_that_an_overlay_adds_to_an_application_are_unknown() -> None:
    files = {
        "argo/kustomization.yaml": "resources: [app.yaml]\npatches: [{path: site.yaml}]\n",
        "argo/app.yaml": application(""),
        "argo/site.yaml": application(f"kustomize: {{{PATCHES}}}").replace("path: apps/kafka,", ""),
    }
    assert statuses_of({**BASE, **files})["acls"] == "unknown: patches"


def test_deprecated_patches_of_flux_are_unknown() -> None:
    kustomization = """\
apiVersion: kustomize.toolkit.fluxcd.io/v1beta2
kind: Kustomization
metadata: {name: apps}
spec: {path: ./apps, prune: true, patchesStrategicMerge: [{kind: Kafka}]}
"""
    assert (
        statuses_of({**BASE, "flux.yaml": kustomization})["acls"]
        == "unknown: patchesStrategicMerge"
    )


def test_patches_for_the_root_of_the_repository_are_unknown() -> None:
    files = {path.removeprefix("apps/kafka/"): text for path, text in BASE.items()}
    files["argo/app.yaml"] = application(f"kustomize: {{{PATCHES}}}", path=".")
    assert statuses_of(files)["acls"] == "unknown: patches"


def test_patches_in_an_override_file_are_unknown() -> None:
    overrides = {"apps/kafka/.argocd-source.yaml": f"kustomize: {{{PATCHES}}}"}
    assert statuses_of(BASE | overrides)["acls"] == "unknown: patches"
