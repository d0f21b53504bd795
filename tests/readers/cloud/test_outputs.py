"""Audits of the JSON that `terraform output` and `pulumi stack output` print."""

import json
from collections.abc import Callable, Mapping
from pathlib import Path

import pytest
from directories import Tree, commit, git
from invocation import Cli
from stack_outputs import (
    CONFLUENT,
    SERVERLESS,
    arn,
    audit_outputs,
    audit_stdin,
    hosts,
    terraform,
    with_status,
)

from kafkalint.engine.requirements import Status

pytestmark = pytest.mark.usefixtures("tree")


CONFIGURATION = {
    "arn": arn().replace(":cluster/", ":configuration/"),
    "latest_revision": 2,
    "server_properties": "default.replication.factor=3\nmin.insync.replicas=1",
}
CLUSTER = {
    "tags": {"note": "x" * 5000},
    "arn": arn(),
    "kafka_version": "2.8.1",
    "number_of_broker_nodes": 6,
    "broker_node_group_info": [
        {"client_subnets": ["subnet-0a1", "subnet-0b2"], "instance_type": "kafka.t3.small"}
    ],
    "client_authentication": [],
    "encryption_info": None,
    "configuration_info": [{"arn": CONFIGURATION["arn"], "revision": 2}],
}
PULUMI_CLUSTER = {
    "urn": "urn:pulumi:prod::depot::aws:msk/cluster:Cluster::scans",
    "arn": arn(),
    "numberOfBrokerNodes": 3,
    "encryptionInfo": {"encryptionInTransit": {"clientBroker": "TLS", "inCluster": True}},
    "clientAuthentication": {"sasl": {"iam": True}, "unauthenticated": False},
}
HCL = """\
resource "aws_msk_cluster" "this" {
  cluster_name           = "parcel-scans"
  number_of_broker_nodes = 3
}
"""
PROVIDED = "quorum replication min-isr tls authentication acls"


@pytest.mark.slow
@pytest.mark.parametrize("write", [terraform, json.dumps])
@pytest.mark.parametrize(
    ("values", "met", "not_met"),
    [
        ({"a": f"Connect to {arn()}.", "terraform_version": "1.9.0"}, "", ""),
        ({"a": hosts(9098).split(",")}, "quorum", ""),
        ({"a": hosts(14001, first="b-{}.iam")}, "quorum", ""),
        ({"a": hosts(9094, count=2), "b": hosts(9096, count=2)}, "", ""),
        ({"a": hosts(9098, first="boot-x{}"), "b": hosts(2181, first="z-{}")}, "", ""),
        ({"a": hosts(9092)}, "quorum", "tls authentication"),
        ({"a": hosts(20092, count=1)}, "", "tls authentication"),
        ({"a": hosts(9194, first="b-{}-public")}, "quorum tls authentication", ""),
        ({"a": hosts(9196, first="b-{}-public")}, "quorum tls authentication", ""),
        ({"a": hosts(9198, first="b-{}-public")}, "quorum tls authentication", ""),
        ({"a": SERVERLESS, "b": arn(suffix="s1")}, f"{PROVIDED} zones", ""),
        ({"a": CONFLUENT, "availability": "HIGH"}, PROVIDED, ""),
        ({"a": {"url": CONFLUENT, "availability": "SINGLE_ZONE"}}, PROVIDED, "zones"),
        ({"a": arn(), "client_broker": "[secret]", "server_properties": ""}, "", ""),
        ({"a": arn(), "client_broker": "TLS"}, "", ""),
        ({"a": arn(), "b": CONFIGURATION, "c": {"client_broker": "PLAINTEXT"}}, "", ""),
        ({"a": arn(), "steps": "Run the migration."}, "", ""),
        (
            {"a": {"arn": arn(), "vpc_config": {}, "client_authentication": {"sasl": {}}}},
            "",
            "",
        ),
        ({"numberOfBrokerNodes": 2}, "", "quorum zones"),
        ({"a": {"arn": arn(), "size": {"number_of_broker_nodes": 3}}}, "quorum zones", ""),
        ({"a": CLUSTER}, "quorum tls", "zones authentication"),
        (CLUSTER, "quorum tls", "zones authentication"),
        (
            {"a": [CLUSTER, CONFIGURATION]},
            "quorum tls replication",
            "zones authentication min-isr acls",
        ),
        (
            {"a": [CLUSTER, CONFIGURATION | {"latest_revision": 3}]},
            "quorum tls",
            "zones authentication",
        ),
        ({"a": PULUMI_CLUSTER}, "quorum zones tls authentication", ""),
        (
            {
                "a": {
                    "cluster_arn": arn(),
                    "name": "scans",
                    "partition_count": 3,
                    "replication_factor": 1,
                }
            },
            "",
            "replication min-isr",
        ),
    ],
)
def test_values_decide_only_what_they_prove(
    write: Callable[[Mapping[str, object]], str],
    values: Mapping[str, object],
    met: str,
    not_met: str,
) -> None:
    report = audit_stdin(write(values))
    assert with_status(report, Status.MET) == {"storage", *met.split()}
    assert with_status(report, Status.NOT_MET) == set(not_met.split())
    for notice in report.notices:
        assert notice.find("outputs.unused-configuration")


@pytest.mark.parametrize(
    "value",
    [
        arn(),
        hosts(9096),
        SERVERLESS,
        CONFLUENT,
        {"arn": arn(), "instance_type": "express.m7g.large"},
        {"arn": arn(), "scram": True},
        PULUMI_CLUSTER,
    ],
)
def test_omitted_arguments_are_not_reported_as_missing(value: object) -> None:
    report = audit_stdin(terraform({"a": value, "instance_type": "kafka.t3.small"}))
    assert [finding.name for finding in report.findings] == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("values", "names"),
    [
        ([arn("Parcel-Scans"), hosts(9098)], ["Parcel-Scans"]),
        (
            [arn("parcel-scans-north-america"), hosts(9098, "parcelscansnorthame")],
            ["parcel-scans-north-america"],
        ),
        ([arn("scans-archive"), hosts(9098, "scans")], ["scans", "scans-archive"]),
        ([{"id": arn("depot"), "brokers": [hosts(9098)]}], ["depot", "parcelscans"]),
        ([arn(), arn().replace("us-east-2", "us-west-2")], ["parcel-scans"] * 2),
        (
            [{"id": f"lkc-{name}", "display_name": name, "url": CONFLUENT} for name in "ab"],
            ["a", "b"],
        ),
        ([{"arn": arn(), "sink": SERVERLESS}], ["boot-h4n7c2pd", "parcel-scans"]),
        (
            [
                {"dev": arn(), "prod": arn(suffix="5")},
                {"dev": hosts(9092), "prod": hosts(9098).replace("w8r2kd", "k3m9xa")},
            ],
            ["parcel-scans"] * 2,
        ),
        ([arn("*"), CONFIGURATION, CONFLUENT.replace("pkc", "psrc")], []),
        ([hosts(9092).replace(".com", ".com.example.org")], []),
    ],
)
def test_values_are_grouped_into_clusters(values: list[object], names: list[str]) -> None:
    report = audit_stdin(terraform({"a": values}))
    assert sorted(cluster.name for cluster in report.clusters) == names
    assert len({cluster.id for cluster in report.clusters}) == len(names)


def test_top_level_arguments_describe_none_of_several_clusters() -> None:
    report = audit_stdin(terraform({"a": arn("a"), "b": arn("b"), "number_of_broker_nodes": 2}))
    assert len(report.clusters) == 2
    assert not report.findings


class TestFiles:
    def test_plain_json_is_read_only_on_request(self) -> None:
        files = {"outputs/app.json": json.dumps({"brokers": hosts(9092)})}
        assert not audit_outputs(files).clusters
        assert audit_outputs(path="outputs/app.json").clusters
        files = {".kafkalint.yaml": "clusters: {scans: {path: outputs/app.json}}"}
        assert [cluster.id for cluster in audit_outputs(files).clusters] == ["scans"]

    def test_outputs_are_found_in_a_directory(self) -> None:
        files = {"a.json": terraform({"a": arn("a")}), "StackOutput.json": json.dumps({"b": arn()})}
        assert len(audit_outputs(files).clusters) == 2

    @pytest.mark.parametrize(
        "document",
        [
            {"services": {"app": {"image": "shop", "environment": {"BROKERS": hosts(9092)}}}},
            {"apiVersion": "v1", "kind": "ConfigMap", "data": {"brokers": hosts(9092)}},
            {"Resources": {}, "Outputs": {"Bus": {"Value": arn()}}},
            {"format_version": "1.0", "variables": {"bus": {"value": arn()}}},
        ],
    )
    def test_other_formats_are_not_outputs(self, document: object) -> None:
        assert not audit_stdin(json.dumps(document)).clusters

    @pytest.mark.parametrize("value", [arn(), hosts(9092)])
    def test_source_replaces_outputs(self, value: str) -> None:
        files = {"infra/main.tf": HCL, "outputs.json": terraform({"a": value}, sensitive=True)}
        assert [cluster.source.reader for cluster in audit_outputs(files).clusters] == ["terraform"]

    def test_source_of_another_environment_replaces_nothing(self) -> None:
        files = {"dev/main.tf": HCL, "prod/outputs.json": terraform({"a": arn()})}
        assert len(audit_outputs(files).clusters) == 2

    def test_compose_beside_outputs_stays_production(self) -> None:
        compose = "services: {kafka: {image: 'apache/kafka:4.1.0'}}"
        report = audit_outputs({"compose.yaml": compose, "outputs.json": terraform({"a": arn()})})
        assert all(report.environment_of(cluster).is_production for cluster in report.clusters)

    @pytest.mark.parametrize(
        ("content", "command"),
        [(terraform({"a": "vpc-1"}), "terraform show -json"), ('{"a": 1}', "pulumi stack export")],
    )
    def test_outputs_without_a_cluster_are_incomplete(
        self, cli: Cli, content: str, command: str
    ) -> None:
        result = cli("check", "stack.json", files={"stack.json": content})

        assert result.status == 3
        assert f"{command} | kafkalint check -" in result.stdout

    @pytest.mark.parametrize("option", ["--unsafe", "--new", "--select=monitoring"])
    def test_fix_writes_nothing(self, tree: Tree, cli: Cli, option: str) -> None:
        content = terraform({"a": CLUSTER, "b": CONFIGURATION})
        directory = tree({"outputs.json": content})
        assert cli("fix", "--write", option).status in (0, 1)
        assert [path.read_text() for path in directory.iterdir()] == [content]

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("others", "removed", "status"),
        [
            ({}, "outputs.json", 0),
            ({"main.tf": HCL}, "outputs.json", 0),
            ({"main.tf": HCL}, "main.tf", 1),
        ],
    )
    def test_only_deleting_the_source_removes_a_cluster(
        self, tree: Tree, cli: Cli, others: Mapping[str, str], removed: str, status: int
    ) -> None:
        tree({"outputs.json": terraform({"a": arn()}), **others})
        commit()
        git("rm", removed)
        assert cli("check", "--since", "HEAD").status == status


@pytest.mark.parametrize(
    ("value", "sensitive", "options"),
    [
        ([hosts(9098), arn()], False, f"--msk {arn()}"),
        (hosts(9092), False, f"--bootstrap {hosts(9092, count=1)}"),
        (arn(), True, "--msk $(terraform output -raw bus)"),
        ({"id": arn()}, True, """--msk $(terraform output -json bus | jq -r '.["id"]')"""),
        ({"';id'": arn()}, True, "--msk ARN"),
        (
            CONFLUENT,
            True,
            "--bootstrap $(terraform output -raw bus) --command-config client.properties",
        ),
    ],
)
def test_hint_has_a_command_on_one_line(
    cli: Cli, value: object, sensitive: bool, options: str
) -> None:
    result = cli("check", files={"outputs.json": terraform({"bus": value}, sensitive)})
    assert f"`kafkalint live {options}`" in result.stdout


@pytest.mark.slow
@pytest.mark.parametrize("indent", [2, None])
@pytest.mark.parametrize("sensitive", [True, False])
def test_no_format_prints_sensitive_or_unrecognised_values(
    tree: Tree, cli: Cli, sensitive: bool, indent: int | None
) -> None:
    cluster = CLUSTER | {"enhanced_monitoring": "heron", "url": f"heron {hosts(9092)}"}
    tree({"outputs.json": terraform({"a": cluster, "b": CONFIGURATION}, sensitive, indent)})
    formats = ("text", "concise", "json", "sarif", "github", "gitlab", "junit", "markdown", "html")
    options = [f"--format={name}={name}.report" for name in formats]
    result = cli("check", "--full", "--edits", "--pedantic", "--show=passed,unknown", *options)

    assert result.status == 1
    hidden = ["heron"]
    if sensitive:
        hidden += ["parcel", "w8r2kd", "444455556666", "subnet-0a1", "t3.small", "2.8.1"]
    for name in formats:
        lines = Path(f"{name}.report").read_text().splitlines()
        assert [line for line in lines if any(text in line for text in hidden)] == []


def test_data_in_sensitive_keys_is_not_printed(cli: Cli) -> None:
    values = {"a": {arn(): hosts(9092)}, "server_properties": {"heron.token": "x"}}
    result = cli("check", "--full", files={"outputs.json": terraform(values, sensitive=True)})

    assert result.status == 1
    assert "444455556666" not in result.stdout
    assert "heron" not in result.stdout


def test_invalid_sensitive_properties_are_not_quoted(cli: Cli) -> None:
    properties = "num.partitions = Heron-71\nHeron-72"
    files = {"o.json": terraform({"a": arn(), "server_properties": properties}, sensitive=True)}
    result = cli("check", "--full", files=files)

    assert result.status == 1
    assert "Heron" not in result.stdout
