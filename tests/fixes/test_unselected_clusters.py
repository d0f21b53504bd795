"""`fix --new` changes no cluster outside the paths and clusters that it was given."""

import subprocess
from collections.abc import Mapping
from pathlib import Path

import pytest
from directories import Tree
from invocation import Cli

REGIONS = ("us", "eu")
STEP = "A way to change only the new cluster"

MODULE = """\
variable "name" {}
variable "anonymous" {
  default = true
}
variable "iam" {
  default = false
}
resource "aws_msk_cluster" "this" {
  cluster_name           = var.name
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
  broker_node_group_info {
    instance_type  = "kafka.m5.large"
    client_subnets = ["a", "b", "c"]
  }
  client_authentication {
    unauthenticated = var.anonymous
    sasl {
      iam = var.iam
    }
  }
}
output "brokers" {
  value = aws_msk_cluster.this.bootstrap_brokers_tls
}
"""
CALL = 'module "msk" {\n  source = "../msk"\n  name   = "REGION"\n}\n'

KAFKA = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: orders
spec:
  kafka:
    replicas: 3
    listeners:
      - {name: tls, port: 9093, type: internal, tls: true}
    config:
      default.replication.factor: 3
      min.insync.replicas: MIN_ISR
    storage: {type: persistent-claim, size: 100Gi}
"""

BROKER = """\
broker.id={{ broker_id }}
zookeeper.connect=zk-{{ region }}:2181
log.dirs=/var/lib/kafka
unclean.leader.election.enable={{ unclean }}
"""

SERVICE = """\
services:
  kafka:
    image: confluentinc/cp-kafka:7.6.1
    env_file: ../common.env
    environment:
      KAFKA_BROKER_ID: 1
      KAFKA_ZOOKEEPER_CONNECT: zk-REGION:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
"""


def regional(path: str, text: str) -> dict[str, str]:
    """Return a file for each region, whose name replaces REGION in the path and the text."""
    return {path.replace("REGION", name): text.replace("REGION", name) for name in REGIONS}


TERRAFORM = {"msk/main.tf": MODULE, **regional("prod-REGION/main.tf", CALL)}
DECLARED = {".kafkalint.yaml": "clusters:\n  us: {path: prod-us}\n  eu: {path: prod-eu}\n"}
VARIABLE_FILES = {"main.tf": MODULE, **regional("prod-REGION.tfvars", 'name = "REGION"\n')}
KUSTOMIZE = {
    "base/kafka.yaml": KAFKA.replace("MIN_ISR", "1"),
    "base/kustomization.yaml": "resources: [kafka.yaml]\n",
    **regional("prod-REGION/kustomization.yaml", "namespace: REGION\nresources:\n  - ../base\n"),
}
CHART = {
    "chart/Chart.yaml": "apiVersion: v2\nname: kafka\nversion: 1.0.0\n",
    "chart/values.yaml": "minIsr: 1\n",
    "chart/templates/kafka.yaml": KAFKA.replace("MIN_ISR", "{{ .Values.minIsr }}").replace(
        "orders", "{{ .Values.name }}"
    ),
    **regional("chart/values-prod-REGION.yaml", "name: REGION\n"),
}
ANSIBLE = {
    "site.yml": "- hosts: kafka\n  roles: [kafka]\n",
    "group_vars/all.yml": "unclean: 'true'\n",
    "roles/kafka/tasks/main.yml": (
        "- template:\n    src: server.properties.j2\n    dest: /etc/kafka/server.properties\n"
    ),
    "roles/kafka/templates/server.properties.j2": BROKER,
    **regional("inventories/prod-REGION/hosts.ini", "[kafka]\nk1 broker_id=1 region=REGION\n"),
}
COMPOSE = {
    "common.env": "KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE=true\n",
    **regional("prod-REGION/compose.yml", SERVICE),
}


def create_repository(tree: Tree, files: Mapping[str, str]) -> None:
    tree(files)
    subprocess.run(["git", "init", "--quiet"], check=True)


def fix_new(cli: Cli, *selection: str) -> str:
    """Write the edits for a selection, and return the steps in one line."""
    result = cli("fix", "--new", "--write", *selection)
    assert result.status in (0, 1)
    return " ".join(result.stderr.split())


def edited(files: Mapping[str, str]) -> set[str]:
    return {path for path, text in files.items() if Path(path).read_text() != text}


@pytest.mark.slow
def test_shared_module_is_overridden_in_the_call(cli: Cli, tree: Tree) -> None:
    create_repository(tree, TERRAFORM | DECLARED)

    steps = fix_new(cli, "--cluster", "us", "--select", "authentication,acls")

    assert edited(TERRAFORM) == {"prod-us/main.tf"}
    assert "anonymous = false" in Path("prod-us/main.tf").read_text()
    assert "the edit of msk/main.tf would also change eu" in steps
    assert "An output with bootstrap_brokers_sasl_iam" in steps


@pytest.mark.slow
@pytest.mark.parametrize(
    ("files", "selection"),
    [
        (TERRAFORM, "prod-us"),
        (TERRAFORM, "msk"),
        (TERRAFORM, "--exclude prod-eu"),
        (VARIABLE_FILES, "--var-file prod-us.tfvars"),
        (KUSTOMIZE, "base"),
        (CHART, "chart --values chart/values-prod-us.yaml"),
        (ANSIBLE, "inventories/prod-us"),
    ],
)
def test_shared_files_stay_and_a_step_names_their_user(
    cli: Cli, tree: Tree, files: Mapping[str, str], selection: str
) -> None:
    create_repository(tree, files)

    steps = fix_new(cli, *selection.split())

    assert all("prod-us" in path for path in edited(files))
    step = steps.partition(STEP)[2].partition("Make none")[0]
    assert "prod-eu" in step


@pytest.mark.slow
@pytest.mark.parametrize("files", [COMPOSE, KUSTOMIZE])
def test_value_of_a_shared_file_is_overridden(
    cli: Cli, tree: Tree, files: Mapping[str, str]
) -> None:
    create_repository(tree, files)

    fix_new(cli, "prod-us")

    (path,) = edited(files)
    assert path.startswith("prod-us/")


@pytest.mark.slow
def test_new_alarms_are_off_for_the_callers_of_a_selected_module(cli: Cli, tree: Tree) -> None:
    create_repository(tree, TERRAFORM)

    fix_new(cli, "msk", "--select", "monitoring")

    assert "var.msk_alarms_enabled" in Path("msk/msk_alarms.tf").read_text()


@pytest.mark.slow
def test_link_shares_a_file(cli: Cli, tree: Tree) -> None:
    variables = regional("prod-REGION/terraform.tfvars", 'name = "REGION"\n')
    create_repository(tree, {"prod-us/main.tf": MODULE, **variables})
    Path("prod-eu/main.tf").symlink_to("../prod-us/main.tf")

    fix_new(cli, "prod-us")

    assert Path("prod-eu/main.tf").read_text() == MODULE


@pytest.mark.slow
@pytest.mark.parametrize(
    ("files", "directory", "selection"),
    [
        (TERRAFORM, ".", "prod-us"),
        (TERRAFORM, ".", "msk"),
        (TERRAFORM, "prod-us", "."),
        (VARIABLE_FILES, ".", "--var-file prod-us.tfvars"),
        (CHART, "chart", ". --values values-prod-us.yaml"),
    ],
)
def test_selected_cluster_is_not_taken_for_another(
    cli: Cli,
    tree: Tree,
    monkeypatch: pytest.MonkeyPatch,
    files: Mapping[str, str],
    directory: str,
    selection: str,
) -> None:
    files = {path: text for path, text in files.items() if "prod-eu" not in path}
    create_repository(tree, files)

    with monkeypatch.context() as patch:
        patch.chdir(directory)
        steps = fix_new(cli, *selection.split())

    assert STEP not in steps
    assert any("prod-us" not in path for path in edited(files))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("other_file", "text", "is_shared"),
    [
        ("terraform.tfvars", 'name = "eu"', True),
        ("terraform.tfvars", "iam = true", False),
        ("common.tfvars", "iam = true", False),
    ],
)
def test_variable_file_is_another_cluster_only_if_it_names_one(
    cli: Cli, tree: Tree, other_file: str, text: str, is_shared: bool
) -> None:
    files = {"main.tf": MODULE, "prod-us.tfvars": 'name = "us"\n', other_file: f"{text}\n"}
    create_repository(tree, files)

    steps = fix_new(cli, "--var-file", "prod-us.tfvars")

    assert (STEP in steps) is is_shared
    assert ("main.tf" in edited(files)) is not is_shared


@pytest.mark.slow
def test_other_user_of_a_given_module_is_seen_without_git(cli: Cli, tree: Tree) -> None:
    tree(TERRAFORM)

    fix_new(cli, "prod-us", "msk")

    assert edited(TERRAFORM) == {"prod-us/main.tf"}
