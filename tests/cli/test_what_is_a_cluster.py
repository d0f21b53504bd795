"""kafkalint rates readiness only for files that describe a deployed Kafka cluster."""

import json
from pathlib import Path
from typing import Any

import pytest
from directories import commit
from invocation import run_cli

pytestmark = pytest.mark.usefixtures("tree")


ENSEMBLE = "dataDir=/data\nclientPort=2181\n" + "".join(
    f"server.{number}=zk{number}.corp:2888:3888\n" for number in (1, 2, 3)
)
BROKER = "broker.id=1\nlog.dirs=/data\nzookeeper.connect=zk1.corp:2181,zk2.corp:2181\n"
ALERTS = "groups:\n- name: a\n  rules:\n  - {alert: Lag, expr: kafka_consumergroup_lag > 9}\n"
KAFKA = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: shop}
spec:
  kafka: {replicas: 3, listeners: [{name: tls, port: 9093, type: internal, tls: true}]}
"""
USER = """\
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata: {name: app, labels: {strimzi.io/cluster: shop}}
spec: {authentication: {type: tls}}
"""
MSK = """\
provider "aws" {}
variable "streaming" { default = false }
resource "aws_msk_cluster" "shop" {
  count                  = var.streaming ? 1 : 0
  cluster_name           = "shop"
  number_of_broker_nodes = 2
}
"""
STACK = """\
Parameters:
  Streaming: {Type: String, Default: "false"}
Conditions:
  Wanted: !Equals [!Ref Streaming, "true"]
Resources:
  Shop:
    Type: AWS::MSK::Cluster
    Condition: Wanted
    Properties: {NumberOfBrokerNodes: 2}
"""
CHART = {"Chart.yaml": "apiVersion: v2\nname: shop\n", "values.yaml": "kafka: {enabled: false}\n"}
TEMPLATED = CHART | {
    "templates/kafka.yaml": "{{- if .Values.kafka.enabled }}\n" + KAFKA + "{{- end }}"
}
DEPENDENCY = """\
dependencies:
- {name: kafka, version: 32.4.3, repository: "@bitnami", condition: kafka.enabled}
"""


def json_report(files: dict[str, str], *arguments: str) -> Any:
    """Check the files, and return the JSON report with the added keys "status" and "stdout"."""
    result = run_cli("check", "--format", "json=../report.json", *arguments, files=files)
    report = json.loads(Path("../report.json").read_bytes())
    return report | {"status": result.status, "stdout": result.stdout}


@pytest.mark.parametrize(("name", "text"), [("zoo.cfg", ENSEMBLE), ("alerts.yml", ALERTS)])
def test_file_of_another_system_is_checked_only_by_name(name: str, text: str) -> None:
    discovered, named = json_report({name: text}), json_report({}, name)

    assert (discovered["clusters"], discovered["status"]) == ([], 3)
    assert [notice["path"] for notice in discovered["notices"] if notice["path"]] == [name]
    assert [(x["verdict"], x["requirements"]) for x in named["clusters"]] == [(None, [])]
    assert named["findings"]


@pytest.mark.parametrize("output", ["text", "markdown", "html"])
def test_user_without_its_cluster_gets_no_verdict(output: str) -> None:
    report = json_report({"user.yaml": USER}, "--format", output)

    assert ([x["verdict"] for x in report["clusters"]], report["status"]) == ([None], 0)
    shown = report["stdout"].lower()
    assert "no verdict" in shown and "requirements met" not in shown
    assert json_report({}, "--require-ready")["status"] == 3


def test_hosts_with_a_broker_and_zookeeper_each_are_one_cluster() -> None:
    files = {}
    for number, host in enumerate(("north", "east", "west")):
        files[f"{host}/zoo.cfg"] = ENSEMBLE
        files[f"{host}/server.properties"] = BROKER.replace("id=1", f"id={number}")

    (cluster,) = json_report(files)["clusters"]

    assert {*cluster["files"]} == {*files}


def test_role_template_replaces_the_static_file_and_joins_the_zookeeper_role() -> None:
    templates = {
        "roles/broker/templates/server.properties.j2": BROKER.replace("zk1.corp", "{{ zk }}"),
        "roles/zk/templates/zoo.cfg.j2": ENSEMBLE.replace("zk1.corp", "{{ zk }}"),
    }
    tasks = {
        "roles/broker/tasks/main.yml": "- template: {src: server.properties.j2, dest: /etc/kafka}",
        "roles/zk/tasks/main.yml": "- template: {src: zoo.cfg.j2, dest: /etc/zookeeper}",
    }
    static_file = {"roles/broker/files/server.properties": BROKER}

    (cluster,) = json_report(templates | tasks | static_file)["clusters"]

    assert {*cluster["files"]} == {*templates}


def test_manifest_that_its_kustomization_omits_is_checked_only_by_name() -> None:
    namespace = "apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n"
    report = json_report(
        {"kustomization.yaml": "resources: [ns.yaml]", "ns.yaml": namespace, "old.yaml": KAFKA}
    )

    assert (report["clusters"], report["notices"][0]["path"]) == ([], "old.yaml")
    assert json_report({}, "old.yaml")["clusters"]


@pytest.mark.parametrize(("directory", "count"), [("kafka", 1), ("kafka-ui", 0), ("proxy", 0)])
def test_generic_values_need_a_path_that_names_the_chart(directory: str, count: int) -> None:
    values = "sinks: [kafka]\nextraConfig: |\n  a=b\n"

    assert len(json_report({f"{directory}/values.yaml": values})["clusters"]) == count


@pytest.mark.slow
@pytest.mark.parametrize(
    ("files", "switch"),
    [
        ({"main.tf": MSK}, "var.streaming"),
        ({"stack.yaml": STACK}, "Streaming"),
        (TEMPLATED, "kafka.enabled"),
        (CHART | {"Chart.yaml": CHART["Chart.yaml"] + DEPENDENCY}, "kafka.enabled"),
    ],
)
def test_cluster_that_is_off_by_default_is_audited_as_if_enabled(
    files: dict[str, str], switch: str
) -> None:
    report = json_report(files, "--format", "text")

    (cluster,) = report["clusters"]
    assert cluster["enabled_by"] == [switch]
    assert "as if enabled" in report["stdout"]


@pytest.mark.parametrize(
    "files",
    [
        {"main.tf": MSK, "terraform.tfvars": "streaming = false"},
        TEMPLATED | {"values-prod.yaml": CHART["values.yaml"]},
    ],
)
def test_cluster_that_its_inputs_switch_off_is_not_deployed(files: dict[str, str]) -> None:
    assert json_report(files)["clusters"] == []


@pytest.mark.parametrize(
    "files",
    [
        {"main.tf": MSK, "dev.tfvars": "streaming = true"},
        TEMPLATED | {"values-dev.yaml": "kafka: {enabled: true}"},
    ],
)
def test_cluster_that_one_unit_enables_is_audited_only_there(files: dict[str, str]) -> None:
    assert [cluster["environment"] for cluster in json_report(files)["clusters"]] == ["development"]


def test_variable_file_that_leaves_the_cluster_open_is_not_checked() -> None:
    module = MSK.replace("{ default = false }", '{}\nvariable "team" {}')
    report = json_report(
        {"main.tf": module, "dev.tfvars": "streaming = true", "prod.tfvars": "team = 1"}
    )

    assert len(report["clusters"]) == 1
    assert [(x["kind"], x["path"]) for x in report["notices"]] == [("unreadable", "prod.tfvars")]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("before", "after", "effects"), [("true", "false", ["deletes-data"]), ("false", "true", [])]
)
def test_changing_the_default_removes_or_adds_the_cluster(
    before: str, after: str, effects: list[str]
) -> None:
    Path("main.tf").write_text(MSK.replace("false", before))
    base = commit()

    report = json_report({"main.tf": MSK.replace("false", after)}, "--since", base)

    assert ([change["effect"] for change in report["changes"]], report["status"]) == (effects, 1)


def test_deleting_an_optional_cluster_is_an_effect() -> None:
    Path("main.tf").write_text(MSK)
    base = commit()

    report = json_report({"main.tf": ""}, "--since", base)

    assert [change["effect"] for change in report["changes"]] == ["deletes-data"]


def test_optional_cluster_is_audited_beside_one_that_is_on() -> None:
    report = json_report({"main.tf": MSK + 'resource "aws_msk_cluster" "logs" {}\n'})

    assert [cluster.get("enabled_by") for cluster in report["clusters"]] == [
        None,
        ["var.streaming"],
    ]


def test_private_image_with_its_own_broker_env_file_is_a_cluster() -> None:
    service = "services:\n  bus: {image: corp/bus:1, command: /start.sh, env_file: bus.env}\n"
    variables = "KAFKA_BROKER_ID=1\nKAFKA_ZOOKEEPER_CONNECT=zk:2181\nKAFKA_LISTENERS=SSL://:9093\n"

    assert json_report({"compose.yml": service, "bus.env": variables})["clusters"]
