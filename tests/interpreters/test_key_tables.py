"""A Compose key or Helm release option that kafkalint ignores can make a requirement unknown.

A key table lists each key as evaluated, irrelevant, or "open": not evaluated, although it could
change whether a requirement is met.
"""

from fnmatch import fnmatchcase

import pytest
from checklists import statuses_of
from directories import Tree, commit
from invocation import Cli

from kafkalint.core.package_data import data_dir
from kafkalint.interpreters.key_tables import key_table
from kafkalint.readers.compose import services
from kafkalint.syntax import yaml
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import plain

pytestmark = pytest.mark.usefixtures("tree")

COMPOSE = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    environment: {KAFKA_LOG_DIRS: /var/lib/kafka/data}
    volumes: [./data:/var/lib/kafka/data]
"""
FLUX = """\
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: kafka}
spec:
  chart: {spec: {chart: kafka, version: 32.4.3, sourceRef: {kind: HelmRepository, name: bitnami}}}
  values:
    listeners:
      client: {protocol: SASL_SSL}
      controller: {protocol: SASL_SSL}
      interbroker: {protocol: SASL_SSL}
"""
HELMFILE = """\
releases:
  - name: kafka
    chart: ./bus
"""
CHART = {
    "bus/Chart.yaml": "apiVersion: v2\nname: bus\nversion: 1.0.0\n",
    "bus/values.yaml": "listeners: [{tls: true}]\n",
    "bus/templates/kafka.yaml": """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: bus}
spec:
  kafka:
    replicas: 3
    listeners:
      - {name: main, port: 9092, type: internal, tls: {{ (first .Values.listeners).tls }} }
  zookeeper: {replicas: 3}
""",
}


@pytest.mark.parametrize(
    ("table", "source", "names"),
    [
        ("argo-source", "{path: kafka, helm: {valuesObject: {any: {key: 1}}}}", []),
        ("argo-source", "{kustomize: {commonAnnotations: {team: a}}}", []),
        ("argo-source", "{kustomize: {images: [a=b], patches: []}}", ["kustomize.images"]),
        ("argo-source", "{helm: {parameters: [{name: a, from: b}]}}", ["helm.parameters.from"]),
        ("argo-source", "{directory: {jsonnet: {libs: []}, exclude: ''}, plugin: null}", []),
        ("compose-service", "{x-owner: a, sidecar: b}", ["sidecar"]),
        ("bitnami-kafka", "{notAValue: 1, command: [/scripts/setup.sh]}", []),
        ("bitnami-kafka", "{broker: {command: [/custom.sh]}}", ["broker.command"]),
        (
            "cp-helm-charts",
            "{cp-kafka: {customEnv: {TZ: a, KAFKA_A: b}}}",
            ["cp-kafka.customEnv.KAFKA_A"],
        ),
    ],
)
def test_open_and_unlisted_keys_with_a_value_are_caveats(
    table: str, source: str, names: list[str]
) -> None:
    caveats = key_table(table).caveats(yaml.mapping(Text("object.yaml", source)))
    assert [caveat.name for caveat in caveats] == names


def test_compose_options_that_the_reader_parses_are_not_called_irrelevant() -> None:
    path = data_dir("schemas") / "data" / "keys" / "compose-service.yaml"
    irrelevant = plain(yaml.mapping(Text(path.name, path.read_text("utf-8"))))["irrelevant"]
    for option in services._OPTIONS:
        assert not any(fnmatchcase(option, pattern) for pattern in irrelevant), option


def test_only_open_keys_have_harmless_values() -> None:
    for path in (data_dir("schemas") / "data" / "keys").iterdir():
        table = key_table(path.stem)
        assert table.harmless.keys() <= table.requirements.keys()


def test_hook_of_a_broker_replaces_met_but_not_a_violation() -> None:
    assert statuses_of({"compose.yml": COMPOSE})["storage"] == "met"

    statuses = statuses_of({"compose.yml": COMPOSE + "    post_start: [{command: /tune}]\n"})

    assert statuses["storage"] == "unknown: post_start"
    assert statuses["acls"] == "not-met"


def test_hook_of_another_service_changes_nothing() -> None:
    other = "  web: {image: nginx, post_start: [{command: /warm}]}\n"
    assert statuses_of({"compose.yml": COMPOSE + other})["storage"] == "met"


@pytest.mark.parametrize(
    ("option", "status"),
    [
        ("upgrade: {remediation: {retries: 3}}", "met"),
        ("postRenderers: [{kustomize: {patches: [{patch: a}]}}]", "unknown: postRenderers"),
        ("valuesFrom: [{kind: Secret, name: site}]", "unknown: Secret site"),
    ],
)
def test_options_of_a_flux_release_can_override_explicit_values(option: str, status: str) -> None:
    assert statuses_of({"release.yaml": f"{FLUX}  {option}\n"})["tls"] == status


@pytest.mark.parametrize(
    ("lines", "status"),
    [
        ("    wait: true", "met"),
        ("    hooks: [{events: [postsync], command: ./tune}]", "unknown: hooks"),
        ("helmDefaults: {postRenderer: ./patch}", "unknown: helmDefaults.postRenderer"),
        ("    set: [{name: 'listeners[0].tls', value: false}]", "not-met"),
    ],
)
def test_options_of_a_helmfile_apply_to_a_local_chart(lines: str, status: str) -> None:
    assert statuses_of({**CHART, "helmfile.yaml": f"{HELMFILE}{lines}\n"})["tls"] == status


@pytest.mark.parametrize(
    ("argument", "status"),
    [
        ("wait = true", "met"),
        ('postrender { binary_path = "./patch" }', "unknown: postrender"),
        ('set_sensitive = [{ name = "admin.password", value = var.password }]', "met"),
        ('set_list = [{ name = "listeners", value = [] }]', "unknown: set_list"),
    ],
)
def test_arguments_of_terraform_apply_to_a_local_chart(argument: str, status: str) -> None:
    release = f'resource "helm_release" "bus" {{\n  chart = "./bus"\n  {argument}\n}}\n'
    assert statuses_of({**CHART, "main.tf": release})["tls"] == status


def test_post_renderer_of_a_script_applies_to_its_values_file() -> None:
    script = "helm install kafka bitnami/kafka --version 32.4.3 -f kafka.yaml --post-renderer ./p\n"
    files = {"kafka.yaml": "controller: {replicaCount: 3}\n", "install.sh": script}
    assert statuses_of(files)["quorum"] == "unknown: --post-renderer"


@pytest.mark.slow
@pytest.mark.parametrize(("key", "exit_status"), [("post_start", 3), ("after_start", 0)])
def test_only_a_listed_key_makes_a_pull_request_incomplete(
    tree: Tree, cli: Cli, key: str, exit_status: int
) -> None:
    tree({"compose.yml": COMPOSE})
    base = commit()
    files = {"compose.yml": f"{COMPOSE}    {key}: [{{command: /tune hunter2}}]\n"}

    result = cli("check", "--since", base, files=files)

    assert result.status == exit_status
    output = result.stdout + result.stderr
    assert key in output
    assert "compose.yml:6" in output
    assert "hunter2" not in output
    assert ("Kafkalint-Accept: incomplete" in output) == bool(exit_status)


@pytest.mark.parametrize(("value", "is_promised"), [("heapOpts", True), ("sidecars", False)])
def test_open_key_withdraws_the_prediction_of_a_harmless_loss(
    cli: Cli, value: str, is_promised: bool
) -> None:
    durable = "overrideConfiguration: {default.replication.factor: 3, min.insync.replicas: 2}"
    result = cli("check", files={"release.yaml": f"{FLUX}    {durable}\n    {value}: custom\n"})
    assert ("reads and writes continue" in result.stdout) == is_promised


@pytest.mark.slow
def test_fix_may_move_the_line_of_an_open_key(cli: Cli) -> None:
    settings = "    overrideConfiguration:\n      default.replication.factor: 3\n"
    release = f"{FLUX}{settings}    sidecars: [{{name: proxy}}]\n"
    cli("fix", "--select", "min-isr", "--unsafe", "--write", files={"release.yaml": release})
    assert statuses_of({})["min-isr"] == "unknown: sidecars"
