"""If a missing variable or file leaves a requirement unknown, a hint says how to supply it."""

import io

import pytest
import yaml
from invocation import run_cli
from ready_clusters import example

pytestmark = pytest.mark.usefixtures("tree")

COMPOSE = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_PROCESS_ROLES: broker,controller
"""
MSK = """\
variable "brokers" {}
variable "copies" {}
variable "hours" {}
resource "aws_msk_configuration" "bus" {
  server_properties = "log.retention.hours=${var.hours}\\ndefault.replication.factor=${var.copies}"
}
resource "aws_msk_cluster" "bus" {
  cluster_name = "bus"
  number_of_broker_nodes = var.brokers
  broker_node_group_info { client_subnets = ["a", "b"] }
  configuration_info { arn = aws_msk_configuration.bus.arn }
}
"""
STACK = """\
Parameters: {Brokers: {Type: Number}}
Resources:
  Bus:
    Type: AWS::MSK::Cluster
    Properties: {ClusterName: bus, NumberOfBrokerNodes: !Ref Brokers}
"""
BROKER = "broker.id=1\nzookeeper.connect=zk:2181\nlog.dirs="
RELEASE = {
    "bus/Chart.yaml": "name: bus\ndependencies:\n"
    "- {name: kafka, version: 26.8.5, repository: 'https://charts.bitnami.com/bitnami'}\n",
    "base.yaml": "kafka: {controller: {replicaCount: 3}}\n",
    "helmfile.yaml": "releases:\n- {name: bus, chart: ./bus, values: [base.yaml, private.yaml]}\n",
}


def hints_of(files, path="."):
    """Check files that describe one cluster, and return the report's hints by requirement id."""
    (cluster,) = run_cli("check", path, "--format=json", files=files).json["clusters"]
    return {row["id"]: row["hint"] for row in cluster["requirements"]}


def entry_of(hint):
    return yaml.safe_load(hint.split("`")[1])["clusters"]["NAME"]


@pytest.mark.parametrize(
    ("path", "content", "requirement", "names"),
    [
        ("a, b/compose.yml", COMPOSE + "      KAFKA_AUTHORIZER_CLASS_NAME: $A\n", "acls", ["A"]),
        ("compose.yml", COMPOSE.replace("apache/kafka:4.1.0", "$IMAGE"), "acls", ["IMAGE"]),
        ("infra/main.tf", MSK, "replication", ["brokers", "copies"]),
        ("stack.yaml", STACK, "quorum", ["Brokers"]),
        ("server.properties.j2", BROKER + "{{ data }}\n", "storage", ["data"]),
    ],
    ids=["Compose", "image", "Terraform", "CloudFormation", "Jinja"],
)
def test_hint_declares_the_missing_variables(path, content, requirement, names):
    assert entry_of(hints_of({path: content})[requirement]) == {
        "path": path.removesuffix("/main.tf"),
        "variables": dict.fromkeys(names, "VALUE"),
    }


@pytest.mark.slow
@pytest.mark.parametrize(
    ("files", "requirement", "value"),
    [
        ({"a/main.tf": MSK, "a/prod.tfvars": "copies = 3\n"}, "quorum", "4"),
        ({"stack.yaml": STACK}, "quorum", "3"),
        ({"compose.yml": COMPOSE + "      KAFKA_AUTHORIZER_CLASS_NAME: $A\n"}, "acls", "''"),
        ({"server.properties.j2": BROKER + "{{ data }}\n"}, "storage", "/data"),
        (RELEASE | {"FILE": "kafka: {}\n"}, "tls", ""),
    ],
)
def test_following_the_hint_decides_the_requirement(files, requirement, value):
    entry = hints_of(files)[requirement].split("`")[1].replace("VALUE", value)
    assert hints_of({".kafkalint.yaml": entry})[requirement] is None


def test_piped_input_takes_a_variable_file(monkeypatch):
    monkeypatch.setattr("sys.stdin", io.TextIOWrapper(io.BytesIO(STACK.encode())))
    assert "Brokers=VALUE" in hints_of({}, "-")["quorum"]


def test_hint_extends_an_existing_declaration():
    files = {"stack.yaml": STACK, ".kafkalint.yaml": "clusters: {orders: {path: stack.yaml}}"}
    assert "`variables: {Brokers: VALUE}` to the cluster orders" in hints_of(files)["quorum"]


def test_path_is_relative_to_the_configuration():
    files = {"a/stack.yaml": STACK, "a/.kafkalint.yaml": "fail-on: high"}
    assert entry_of(hints_of(files, "a")["quorum"])["path"] == "stack.yaml"


def test_hint_repeats_the_variable_file():
    files = {"main.tf": MSK, "prod.tfvars": "copies = 3\n"}
    assert entry_of(hints_of(files)["quorum"])["var-files"] == ["prod.tfvars"]


def test_hint_declares_the_missing_values_file():
    hint = hints_of(RELEASE)["tls"]
    assert "private.yaml" in hint
    assert entry_of(hint) == {"path": "bus", "values": ["base.yaml", "FILE"]}


def test_chart_whose_values_a_script_selects_is_read_from_kubernetes():
    files = {
        "bus/Chart.yaml": "apiVersion: v2\nname: bus\nversion: 1.0.0\n",
        "bus/values.yaml": "brokers: 1\n",
        "bus/values-prod.yaml": "brokers: 3\n",
        "bus/templates/kafka.yaml": example("strimzi")["kafka.yaml"].replace(
            "replicas: 3", "replicas: {{ .Values.brokers }}"
        ),
        "deploy.sh": 'helm upgrade --install bus ./bus -f bus/values-prod.yaml -f "$EXTRA"\n',
    }
    assert hints_of(files)["quorum"].startswith("run `kubectl get kafka,")


def test_hint_names_a_missing_env_file():
    files = {"bus/compose.yml": COMPOSE + "    env_file: broker.env\n"}
    assert "bus/broker.env" in hints_of(files)["acls"]


@pytest.mark.parametrize(
    ("path", "content", "requirement"),
    [
        ("main.tf", MSK.replace("var.brokers", "data.aws_ssm_parameter.n.value"), "quorum"),
        ("server.properties", BROKER + "${DATA}\n", "storage"),
        ("server.properties.j2", BROKER + "{{ ansible_user_dir }}\n", "storage"),
    ],
    ids=["data source", "not substituted", "fact"],
)
def test_no_variable_is_suggested_that_would_not_help(path, content, requirement):
    assert "var" not in hints_of({path: content})[requirement]


@pytest.mark.parametrize(
    ("lines", "requirement", "key"),
    [
        ("default.replication.factor=3 # copies", "replication", "default.replication.factor"),
        ("listeners=APPS://:9092", "tls", "listener.security.protocol.map"),
    ],
)
def test_invalid_value_gets_a_correction(lines, requirement, key):
    files = {"server.properties": f"{BROKER}/data\n{lines}\n"}
    assert hints_of(files)[requirement] == f"correct the value of {key}"


def test_variable_behind_a_local_value_is_suggested():
    module = MSK.replace("${var.copies}", "${local.rf}") + "locals { rf = var.copies }"
    assert "copies: VALUE" in hints_of({"main.tf": module})["replication"]


def test_plan_runs_in_the_root_module_with_its_variables():
    module = MSK.replace("var.brokers", "data.aws_ssm_parameter.brokers.value")
    hint = hints_of({"msk/main.tf": module, "msk/prod.tfvars": "copies = 3\nhours = 24"})["quorum"]
    assert "(cd msk && terraform init >&2 && terraform plan -var-file=prod.tfvars " in hint


def test_live_is_not_suggested_for_storage():
    compose = COMPOSE.replace("apache/kafka:4.1.0", "acme/kafka:7") + "    volumes: ['./d:/data']"
    assert hints_of({"compose.yaml": compose})["storage"] == (
        "verify the volumes, then set `declared: {storage: REASON}` in .kafkalint.yaml"
    )


@pytest.mark.parametrize(
    ("lines", "helps"),
    [
        ("broker.id=1\nzookeeper.connect=a:2181,b:2181,c:2181", True),
        ("zookeeper.connect=a:2181,b:2181,c:2181", False),
        ("broker.id=1\nzookeeper.connect=ensemble:2181", False),
    ],
)
def test_files_of_other_hosts_are_requested_only_if_they_help(lines, helps):
    hint = hints_of({"server.properties": f"{lines}\nlog.dirs=/data\n"})["quorum"]
    assert ("check all hosts' files" in hint) is helps
