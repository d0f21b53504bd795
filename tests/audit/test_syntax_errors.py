"""A file that cannot be loaded or parsed is reported, and is never taken as absent or empty."""

from collections.abc import Callable, Mapping
from pathlib import Path
from textwrap import indent

import pytest
from directories import Tree
from invocation import Cli, audit_files
from ready_clusters import ALL_UNKNOWN, ONE_REPLICA, example, unmet_requirements

from kafkalint.engine.report import Report
from kafkalint.workspace import disk

pytestmark = pytest.mark.usefixtures("tree")


KAFKA = example("strimzi")["kafka.yaml"]
TOPIC = """\
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: receipts
  labels: {strimzi.io/cluster: CLUSTER}
spec: {partitions: 3, replicas: 1}
"""
TERRAFORM = {
    "modules/bus/main.tf": example("msk")["main.tf"].replace("replicas=2", "replicas=${var.isr}"),
    "modules/bus/variables.tf": 'variable "isr" {}\n',
    "stack/main.tf": 'module "bus" {\n  source = "../modules/bus"\n  isr = var.isr\n}\n',
    "stack/variables.tf": 'variable "isr" {\n  default = 2\n}\n',
    "stack/envs/dev.tfvars": "isr = 2\n",
    "stack/envs/prod.tfvars": "isr = 1\n",
}
CHART = {
    "bus/Chart.yaml": "apiVersion: v2\nname: bus\nversion: 1.0.0\n",
    "bus/values.yaml": "isr: 2\n",
    "bus/values-dev.yaml": "isr: 2\n",
    "bus/values-prod.yaml": "isr: 1\n",
    "bus/templates/_names.tpl": '{{ define "bus.name" }}bus{{ end }}\n',
    "bus/templates/bus.yaml": KAFKA.replace(
        "insync.replicas: 2", "insync.replicas: {{ .Values.isr }}"
    ),
}
OVERLAY = {
    "base/kustomization.yaml": "resources: [bus.yaml]\n",
    "base/bus.yaml": KAFKA,
    "prod/kustomization.yaml": "resources: [../base]\npatches:\n"
    "  - {path: isr.yaml, target: {kind: Kafka}}\n",
    "prod/isr.yaml": "- {op: add, path: /spec/kafka/config/min.insync.replicas, value: 1}\n",
}
COMPOSE = {
    "compose.yml": "services:\n  bus:\n    image: apache/kafka:4.1.0\n",
    "compose.override.yml": "services:\n  bus:\n    restart: always\n",
}
TEMPLATE = "roles/kafka/templates/server.properties.j2"
ANSIBLE = {
    "hosts.ini": "[kafka]\nbus1 node=1\nbus2 node=2\nbus3 node=3\n",
    "site.yml": "- hosts: kafka\n  roles: [kafka]\n",
    "roles/kafka/defaults/main.yml": "isr: 1\n",
    "roles/kafka/tasks/main.yml": "- template:\n    src: server.properties.j2\n"
    "    dest: /etc/kafka/server.properties\n",
    TEMPLATE: "broker.id={{ node }}\nzookeeper.connect=zk:2181\nlog.dirs=/srv/kafka\n"
    "min.insync.replicas={{ isr }}\n",
}
USED_FILES = [
    pytest.param(files, path, id=path)
    for files in (TERRAFORM, CHART, OVERLAY, COMPOSE, ANSIBLE)
    for path in files
    if path != "hosts.ini"
]
STRIMZI = {"bus.yaml": KAFKA, "topics.yaml": TOPIC.replace("CLUSTER", "events")}
UNENCRYPTED = KAFKA.replace("tls: true", "tls: false")
"""It is NOT READY by itself, for the files that can only leave a requirement unknown."""
SCRIPT = {"bus.yaml": UNENCRYPTED, "topics.sh": f"#!/bin/sh\n{ONE_REPLICA}\n"}
BROKERS = {
    f"bus{number}/server.properties": f"broker.id={number}\nbroker.rack=zone-{number}\n"
    f"zookeeper.connect=zk:2181\nlisteners=PLAINTEXT://bus{number}:9092\nlog.dirs=/srv/kafka\n"
    f"default.replication.factor=3\nmin.insync.replicas={min(number, 2)}\n"
    for number in (1, 2, 3)
}
PROPERTY_FILES = {**BROKERS, "zk/zookeeper.properties": "clientPort=2181\ndataDir=/srv/zk\n"}
SERVICE = {
    "bus/server.properties": BROKERS["bus2/server.properties"],
    "bus/kafka.service": "[Service]\nExecStart=/opt/kafka/bin/kafka-server-start.sh "
    "/etc/kafka/server.properties --override min.insync.replicas=1\n",
}
INVENTORY = {
    **{path: text for path, text in ANSIBLE.items() if path != "hosts.ini"},
    "hosts": ANSIBLE["hosts.ini"] + "[kafka:vars]\nisr=1\n",
    "roles/kafka/defaults/main.yml": "isr: 2\n",
    TEMPLATE: ANSIBLE[TEMPLATE] + "default.replication.factor=3\n",
}
DOTENV = {
    "compose.yml": COMPOSE["compose.yml"] + "    environment:\n"
    "      KAFKA_LOG_DIRS: ${DATA:-/srv/kafka}\n    volumes: [/srv/kafka:/srv/kafka]\n",
    ".env": "DATA=/tmp/kafka\n",
}
TERRAGRUNT = {
    "modules/bus/main.tf": example("msk")["main.tf"] + 'output "servers" {\n'
    "  value = aws_msk_cluster.orders.bootstrap_brokers_sasl_iam\n}\n",
    "modules/topics/main.tf": 'variable "servers" {}\n'
    'provider "kafka" {\n  bootstrap_servers = split(",", var.servers)\n}\n'
    'resource "kafka_topic" "receipts" {\n  name = "receipts"\n  partitions = 3\n'
    "  replication_factor = 1\n}\n",
    "live/bus/terragrunt.hcl": 'terraform {\n  source = "../../modules/bus"\n}\n',
    "live/topics/terragrunt.hcl": 'terraform {\n  source = "../../modules/topics"\n}\n'
    'dependency "bus" {\n  config_path = "../bus"\n}\n'
    "inputs = {\n  servers = dependency.bus.outputs.servers\n}\n",
}
APPLICATION = """\
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: bus}
spec:
  destination: {namespace: kafka}
  source:
    repoURL: https://git.example.com/platform.git
    path: bus
"""
PATCH = """\
kustomize:
  patches:
    - target: {kind: Kafka}
      patch: '[{op: add, path: /spec/kafka/config/min.insync.replicas, value: 1}]'
"""
PATCHED = {
    "bus/kustomization.yaml": "resources: [bus.yaml]\n",
    "bus/bus.yaml": UNENCRYPTED,
}
ARGO_SOURCE = {**PATCHED, "apps/bus.yaml": APPLICATION, "bus/.argocd-source.yaml": PATCH}
APPLICATION_CHART = {
    **PATCHED,
    "apps/Chart.yaml": "apiVersion: v2\nname: apps\nversion: 1.0.0\n",
    "apps/templates/bus.yaml": APPLICATION.replace("name: bus", "name: '{{ .Chart.Name }}'")
    + indent(PATCH, "    "),
}
UMBRELLA = {
    **{path: text for path, text in CHART.items() if "values-" not in path},
    "shop/Chart.yaml": "apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies:\n"
    "  - {name: bus, version: 1.0.0, repository: 'file://../bus'}\n",
    "shop/values.yaml": "bus: {isr: 1}\n",
}
COMPOSE_FILES = {
    "compose.yml": DOTENV["compose.yml"],
    "scratch.yml": "services:\n  bus:\n    environment: {KAFKA_LOG_DIRS: /tmp/kafka}\n",
    ".env": "COMPOSE_FILE=compose.yml:scratch.yml\n",
}
INSTALLER = {
    "bus/Chart.yaml": CHART["bus/Chart.yaml"],
    "bus/values.yaml": CHART["bus/values.yaml"],
    "bus/templates/bus.yaml": CHART["bus/templates/bus.yaml"].replace("tls: true", "tls: false"),
    "install.sh": "helm upgrade --install kafka ./bus --set isr=1\n",
}
TERRAFORM_SCRIPT = {
    "main.tf": TERRAFORM["modules/bus/main.tf"].replace("factor=3", "factor=1"),
    "variables.tf": TERRAFORM["stack/variables.tf"],
    "deploy.sh": "terraform apply -var isr=1\n",
}
USED_FILES += [
    pytest.param(files, path, id=path)
    for files, path in (
        (STRIMZI, "topics.yaml"),
        (TERRAGRUNT, "live/topics/terragrunt.hcl"),
        (ARGO_SOURCE, "bus/.argocd-source.yaml"),
        (UMBRELLA, "shop/Chart.yaml"),
    )
]
LOADED_FILES = USED_FILES + [
    pytest.param(files, path, id=path)
    for files, path in (
        (STRIMZI, "bus.yaml"),
        (APPLICATION_CHART, "apps/templates/bus.yaml"),
        (SCRIPT, "topics.sh"),
        (PROPERTY_FILES, "bus1/server.properties"),
        (PROPERTY_FILES, "zk/zookeeper.properties"),
        (SERVICE, "bus/kafka.service"),
        (INVENTORY, "hosts"),
        (DOTENV, ".env"),
        (COMPOSE_FILES, ".env"),
        (INSTALLER, "install.sh"),
        (TERRAFORM_SCRIPT, "deploy.sh"),
        (TERRAGRUNT, "live/bus/terragrunt.hcl"),
        (UMBRELLA, "shop/values.yaml"),
    )
]


def with_conflict(content: str) -> str:
    first, _, rest = content.partition("\n")
    return f"<<<<<<< HEAD\n{first}\n=======\n{first}\n>>>>>>> other\n{rest}"


def with_open_bracket(content: str) -> str:
    return content + ("{{ name\n" if "{{" in content else "name: [\n")


def with_appended_utf16(content: str) -> bytes:
    return content.encode() + "# end\r\n".encode("utf-16-le")


def as_utf16_without_mark(content: str) -> bytes:
    return content.encode("utf-16-le")


def oversized(content: str) -> bytes:
    comment = b"#" * 999 + b"\n"
    return content.encode() + comment * (disk.MAX_BYTES // len(comment) + 1)


UNLOADABLE = [
    with_appended_utf16,
    as_utf16_without_mark,
    pytest.param(oversized, marks=pytest.mark.slow),
]


def audit_requirements(files: Mapping[str, str] | None = None) -> Report:
    return audit_files(files, environment="auto", select=("guide",))


def unreadable(report: Report) -> set[str]:
    return {notice.path for notice in report.notices if notice.kind == "unreadable" and notice.line}


def statuses(report: Report) -> dict[tuple[str, str], str]:
    return {
        (cluster.id, name): row.status.value
        for cluster in report.kafka_clusters
        for name, row in report.checklist_of(cluster).items()
    }


@pytest.mark.slow
@pytest.mark.parametrize("broken", [with_conflict, with_open_bracket])
@pytest.mark.parametrize(("files", "path"), USED_FILES)
def test_broken_file_is_reported_and_decides_nothing(
    tree: Tree, files: dict[str, str], path: str, broken: Callable[[str], str]
) -> None:
    tree(files)
    before = statuses(audit_requirements())
    assert "not-met" in before.values()

    tree({path: broken(files[path])})
    report = audit_requirements()

    assert path in unreadable(report)
    assert bool(report.incomplete) is ("dev" not in path)
    assert not report.crashes
    for key, status in statuses(report).items():
        assert status in ("unknown", before.get(key, status)), key


@pytest.mark.slow
@pytest.mark.usefixtures("low_size_limit")
@pytest.mark.parametrize("spoiled", UNLOADABLE)
@pytest.mark.parametrize(("files", "path"), LOADED_FILES)
def test_unloadable_file_is_reported_and_decides_nothing(
    tree: Tree, files: dict[str, str], path: str, spoiled: Callable[[str], bytes]
) -> None:
    tree(files)
    before = statuses(audit_requirements())
    assert "not-met" in before.values()

    Path(path).write_bytes(spoiled(files[path]))
    report = audit_requirements()

    assert path in {notice.path for notice in report.notices if notice.kind == "unreadable"}
    assert bool(report.incomplete) is ("dev" not in path)
    # A cluster can get another ID when it loses a file.
    unmet = {name for (_, name), status in before.items() if status != "met"}
    for key, status in statuses(report).items():
        if key in before:
            assert status in ("unknown", before[key]), key
        else:
            assert status != "met" or key[1] not in unmet, key


@pytest.mark.slow
@pytest.mark.usefixtures("low_size_limit")
@pytest.mark.parametrize("spoiled", UNLOADABLE)
@pytest.mark.parametrize(
    ("path", "content"),
    [
        ("prices.json", '{"apple": 3}\n'),
        ("web/deploy.sh", "#!/bin/sh\nrsync -a public/ web:/srv/www\n"),
        ("web/site.yaml", "title: Shop\n"),
    ],
)
def test_unloadable_unrelated_file_changes_nothing(
    tree: Tree, path: str, content: str, spoiled: Callable[[str], bytes]
) -> None:
    tree({**example("vms"), path: content})
    before = statuses(audit_requirements())

    Path(path).write_bytes(spoiled(content))
    report = audit_requirements()

    assert statuses(report) == before
    assert not report.incomplete


@pytest.mark.parametrize("broken", [with_conflict, with_open_bracket])
def test_broken_application_template_leaves_its_directory_unknown(
    broken: Callable[[str], str],
) -> None:
    path = "apps/templates/bus.yaml"

    report = audit_requirements({**APPLICATION_CHART, path: broken(APPLICATION_CHART[path])})

    assert set(statuses(report).values()) == {"unknown", "not-met"}


@pytest.mark.parametrize("prefix", ["\ufeff", "path=C:\\users\n"], ids=["mark", "escape"])
def test_invalid_property_file_leaves_its_siblings_unknown(prefix: str) -> None:
    path = "bus1/server.properties"

    report = audit_requirements({**BROKERS, path: prefix + BROKERS[path]})

    assert unreadable(report) == {path}
    assert "met" not in statuses(report).values()


@pytest.mark.slow
def test_unloadable_property_file_spares_another_quorum(tree: Tree) -> None:
    tree({**example("vms"), "old/server.properties": ""})
    Path("old/server.properties").write_bytes(oversized(BROKERS["bus1/server.properties"]))

    assert unmet_requirements() == {}


@pytest.mark.parametrize(
    ("files", "path"), [(CHART, "bus/values-prod.yaml"), (TERRAFORM, "stack/envs/prod.tfvars")]
)
def test_defaults_do_not_stand_for_broken_production_values(
    files: dict[str, str], path: str
) -> None:
    report = audit_requirements({**files, path: with_conflict(files[path])})

    assert [report.environment_of(cluster).name for cluster in report.clusters] == ["development"]


@pytest.mark.parametrize(
    ("files", "path", "content"),
    [
        (CHART, "bus/values-prod.yaml", "isr: 1\nhost: {{ .Release.Name }}-bus\n"),
        (CHART, "bus/values-prod.yaml", "isr 1\n"),
        (TERRAFORM, "stack/envs/prod.tfvars", "isr: 1\n"),
        (ANSIBLE, "group_vars/all.yml", "directory: {{ base }}/data\n"),
    ],
)
def test_common_typing_error_is_reported(files: dict[str, str], path: str, content: str) -> None:
    assert unreadable(audit_requirements({**files, path: content})) == {path}


def test_broken_topic_affects_only_its_own_cluster(tree: Tree) -> None:
    tree(example("strimzi"))
    (cluster,) = audit_requirements().clusters

    tree({"teams/topic.yaml": with_conflict(TOPIC.replace("CLUSTER", "another"))})
    assert unmet_requirements() == {}

    tree({"teams/topic.yaml": with_conflict(TOPIC.replace("CLUSTER", cluster.name))})
    assert unmet_requirements() == ALL_UNKNOWN


def test_violation_in_a_valid_file_stands_but_is_not_edited(tree: Tree, cli: Cli) -> None:
    main = example("msk")["main.tf"].replace("replicas=2", "replicas=1")
    tree({"main.tf": main, "variables.tf": 'variable "name" {\n'})

    assert unmet_requirements() == {**ALL_UNKNOWN, "min-isr": "not-met"}
    result = cli("fix", "--new")
    assert result.status == 1
    assert result.stdout == ""
    assert "first fix the syntax error at variables.tf:" in result.stderr
    assert "bug" not in result.stderr


@pytest.mark.parametrize(
    ("path", "content"),
    [
        ("bus/values-eu.yaml", "{% if large %}\nisr: {{ isr }}\n{% endif %}\n"),
        ("web/Chart.yaml", "name: [web\n"),
        ("web/compose.yml", "services:\n  web:\n    image: [nginx\n"),
        ("values/web-values.yaml", "ingress: [\nbackend: kafka\n"),
        ("live/prod/vpc/terragrunt.hcl", 'terraform {\n  source = "../../../modules/vpc"\n'),
    ],
)
def test_templates_and_unrelated_files_get_no_notice(path: str, content: str) -> None:
    assert unreadable(audit_requirements({**CHART, path: content})) == set()


def test_invalid_playbook_leaves_the_inventory_of_the_others() -> None:
    report = audit_requirements({**ANSIBLE, "users.yml": "- hosts: kafka\n  tasks: [\n"})

    assert unreadable(report) == {"users.yml"}
    assert [len(cluster.nodes) for cluster in report.clusters] == [3]


def test_unknown_expression_over_several_lines_is_one_value(tree: Tree) -> None:
    tree({**ANSIBLE, TEMPLATE: ANSIBLE[TEMPLATE] + "broker.rack={{\n  ansible_facts.zone\n}}\n"})

    (cluster,) = audit_requirements().clusters

    assert cluster.nodes[0].settings["broker.rack"].data == "{{ ansible_facts.zone }}"


def test_broken_outputs_are_reported(tree: Tree) -> None:
    outputs = '{\n"clusterArn": "arn:aws:kafka:eu-west-1:111122223333:cluster/bus/1"\n}\n'
    tree({**example("vms", "vms"), "stack/outputs.json": with_conflict(outputs)})

    assert unreadable(audit_requirements()) == {"stack/outputs.json"}


def test_broken_topic_affects_only_the_nearest_cluster_of_its_name(tree: Tree) -> None:
    for site in ("east", "west"):
        tree({f"{site}/{path}": text for path, text in example("strimzi").items()})

    tree({"west/teams/topic.yaml": with_conflict(TOPIC.replace("CLUSTER", "events"))})

    assert unmet_requirements("east") == {}
    assert unmet_requirements("west") == ALL_UNKNOWN
