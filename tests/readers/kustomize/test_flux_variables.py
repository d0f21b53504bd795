"""Flux's `substituteFrom` variables are resolved only from objects known to be deployed."""

from textwrap import indent

import pytest
from invocation import audit_files
from overlay_files import KAFKA, STRIMZI

pytestmark = pytest.mark.usefixtures("tree")


SETTINGS = "{kind: ConfigMap, name: settings}"
OVERRIDES = "{kind: ConfigMap, name: overrides, optional: true}"
SECRET = "{kind: Secret, name: passwords}"
UNKNOWN = "unknown"
DEFAULT = "2 in base/kafka.yaml"


def flux(path: str, *references: str, substitute: str = "") -> str:
    return f"""\
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {{name: {path.replace("/", "-")}, namespace: flux-system}}
spec:
  path: ./{path}
  postBuild: {{substitute: {{{substitute}}}, substituteFrom: [{", ".join(references)}]}}
"""


def data(pairs: str, name: str = "settings", kind: str = "ConfigMap") -> str:
    metadata = f"{{name: {name}, namespace: flux-system}}"
    return f"apiVersion: v1\nkind: {kind}\nmetadata: {metadata}\ndata: {{{pairs}}}\n"


def min_isr(files: dict[str, str]) -> str:
    kafka = KAFKA.replace("min.insync.replicas: 2", "min.insync.replicas: ${ISR:=2}")
    (cluster,) = audit_files({**STRIMZI, "base/kafka.yaml": kafka, **files}).clusters
    value = cluster.nodes[0].settings["min.insync.replicas"]
    return f"{value.data} in {value.origins[0].path}" if value.is_known else UNKNOWN


@pytest.mark.slow
@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        (data("ISR: '1'"), "1 in site/settings.yaml"),
        (data("OTHER: '1'"), DEFAULT),
        (data("ISR: ''"), DEFAULT),
        (data(""), UNKNOWN),
        (data("ISR: '1'").replace("flux-system", "apps"), UNKNOWN),
        (data("ISR: 'ENC[AES256_GCM,data:MQ==]'") + "sops: {version: 3.9.0}\n", UNKNOWN),
        (data("ISR: '1'") + "---\n" + data("ISR: '3'"), UNKNOWN),
    ],
)
def test_config_map_beside_the_kustomization(settings: str, expected: str) -> None:
    files = {"site/apps.yaml": flux("base", SETTINGS), "site/settings.yaml": settings}
    assert min_isr(files) == expected


@pytest.mark.parametrize(
    ("source", "other", "expected"),
    [
        (flux("base", SETTINGS, substitute="ISR: '3'"), "", "3 in site/apps.yaml"),
        (flux("base", SETTINGS, substitute="ISR: ''"), "", DEFAULT),
        (flux("base", SETTINGS, OVERRIDES), data("ISR: '3'", "overrides"), "3 in site/other.yaml"),
        (flux("base", SETTINGS, OVERRIDES), "", UNKNOWN),
        (flux("base", OVERRIDES, SETTINGS), "", "1 in site/settings.yaml"),
        (flux("base", SETTINGS, SECRET), data("ISR: Mw==", "passwords", "Secret"), UNKNOWN),
        (
            flux("base", SETTINGS, SECRET),
            data("TOKEN: Mw==", "passwords", "Secret"),
            "1 in site/settings.yaml",
        ),
    ],
)
def test_later_sources_override_earlier_ones(source: str, other: str, expected: str) -> None:
    files = {"site/apps.yaml": source, "site/settings.yaml": data("ISR: '1'")}
    assert min_isr({**files, "site/other.yaml": other}) == expected


def test_config_map_that_is_not_deployed_is_not_used() -> None:
    files = {
        "site/kustomization.yaml": "resources: [apps.yaml]\n",
        "site/apps.yaml": flux("base", SETTINGS),
        "site/settings.yaml": data("ISR: '1'"),
    }
    assert min_isr(files) == UNKNOWN


NESTED = {
    "shared/kustomization.yaml": "resources: [settings.yaml]\n",
    "shared/settings.yaml": data("ISR: '1'"),
    "apps/apps.yaml": flux("base", SETTINGS),
    "site/kustomization.yaml": "resources: [../shared, sync.yaml]\n",
    "site/sync.yaml": flux("apps"),
}


def test_config_map_has_the_patches_of_its_overlay() -> None:
    overlay = NESTED["site/kustomization.yaml"] + "patches: [{path: patch.yaml}]\n"
    files = {"site/kustomization.yaml": overlay, "site/patch.yaml": data("ISR: '3'")}
    assert min_isr(NESTED | files) == "3 in site/patch.yaml"


def test_variables_are_unknown_if_a_parent_patches_their_sources() -> None:
    patch = indent(flux("base", SETTINGS, SECRET), "      ")
    parent = flux("apps") + f"  patches:\n  - patch: |\n{patch}"
    assert min_isr(NESTED | {"site/sync.yaml": parent}) == UNKNOWN


@pytest.mark.parametrize(
    ("west", "expected"),
    [(data("ISR: '1'"), "1 in east/settings.yaml"), (data("ISR: '3'"), UNKNOWN), ("", UNKNOWN)],
)
def test_all_sites_that_deploy_it_must_agree(west: str, expected: str) -> None:
    files = {"apps/apps.yaml": flux("base", SETTINGS)}
    for site, settings in (("east", data("ISR: '1'")), ("west", west)):
        files[f"{site}/sync.yaml"] = flux(site) + "---\n" + flux("apps")
        files[f"{site}/settings.yaml"] = settings
    assert min_isr(files) == expected


@pytest.mark.parametrize(("keeps_name", "is_found"), [("true", True), ("false", False)])
def test_generated_config_map_counts_only_without_a_hash(keeps_name: str, is_found: bool) -> None:
    kustomization = f"""\
resources: [apps.yaml]
generatorOptions: {{disableNameSuffixHash: {keeps_name}}}
configMapGenerator: [{{name: settings, namespace: flux-system, literals: [ISR=1]}}]
"""
    files = {"site/kustomization.yaml": kustomization, "site/apps.yaml": flux("base", SETTINGS)}
    assert min_isr(files).startswith("1 in") is is_found


def test_config_map_of_another_repository_is_not_used() -> None:
    other = flux("shared") + "  sourceRef: {kind: GitRepository, name: platform}\n"
    files = {"site/kustomization.yaml": "resources: [sync.yaml]\n"}
    files["site/sync.yaml"] = f"{flux('apps')}---\n{other}"
    assert min_isr(NESTED | files) == UNKNOWN
