"""A comparison takes every file that describes the running cluster, and names all others."""

import json
from pathlib import Path
from typing import Any

import pytest
from directories import write

from kafkalint import audit
from kafkalint.core.errors import UsageError
from kafkalint.engine.report import Report
from kafkalint.readers.live import model, snapshot

pytestmark = pytest.mark.usefixtures("tree")

HERE = "kafka-1.example.com:9092"
ELSEWHERE = "staging.example.com:9092"
OPEN_ACL = """\
resource "kafka_acl" "everybody" {
  resource_name       = "*"
  resource_type       = "Topic"
  acl_principal       = "User:*"
  acl_host            = "*"
  acl_operation       = "All"
  acl_permission_type = "Allow"
}
"""


def settings(address: str) -> dict[str, str]:
    return {
        "node.id": "1",
        "process.roles": "broker",
        "controller.quorum.voters": f"9@controller.{address.partition(':')[0]}:9093",
        "advertised.listeners": f"PLAINTEXT://{address}",
        "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    }


def properties(address: str = HERE) -> str:
    return "".join(f"{key}={value}\n" for key, value in settings(address).items())


def provider(address: str, alias: str = "") -> str:
    """Return a provider block; an empty address is one that the files do not show."""
    servers = f'["{address}"]' if address else "var.brokers"
    alias_line = f'  alias = "{alias}"\n' if alias else ""
    return f'provider "kafka" {{\n{alias_line}  bootstrap_servers = {servers}\n}}\n'


def topics(address: str, *names: str) -> str:
    text = f'variable "brokers" {{}}\n{provider(address)}'
    for name in names or ["orders"]:
        text += f'resource "kafka_topic" "{name}" {{\n  name = "{name}"\n  partitions = 1\n}}\n'
    return text


def compare(files: dict[str, str], *names: str) -> Report:
    """Compare the files with a broker at `HERE` that has topics of these names."""
    write(Path(), files)
    configs = {
        key: {"value": value, "source": "STATIC_BROKER_CONFIG"}
        for key, value in settings(HERE).items()
    }
    partition = {"id": 0, "leader": 1, "replicas": [1], "isr": [1]}
    fields: dict[str, Any] = {
        "version": snapshot.VERSION,
        "complete": True,
        "bootstrap": ["balancer.example.com:9092"],
        "brokers": [{"id": 1, "host": "kafka-1.example.com", "port": 9092, "configs": configs}],
        "topics": [{"name": name, "partitions": [partition]} for name in names or ["orders"]],
        "acls": [],
    }
    running = model.cluster(snapshot.from_json(json.dumps(fields).encode(), "snapshot.json"))
    options = audit.Options(select=("drift", "acls"))
    return audit.audit_against(running, [], ["."], options)


def compared_files(report: Report) -> set[str]:
    (cluster,) = report.clusters
    assert cluster.described is not None
    return set(cluster.described.files)


def left_out(report: Report) -> dict[str, str]:
    return {notice.path: notice.message for notice in report.notices if notice.kind == "skipped"}


@pytest.mark.parametrize("address", [HERE, "balancer.example.com:9092", ""])
def test_topics_for_a_running_broker_or_an_unknown_address_are_compared(address: str) -> None:
    report = compare({"server.properties": properties(), "topics/main.tf": topics(address)})

    assert compared_files(report) == {"server.properties", "topics/main.tf"}
    assert left_out(report) == {}
    assert report.active == ()


def test_many_topics_do_not_displace_the_brokers() -> None:
    names = [f"topic_{number}" for number in range(16)]
    without_authorizer = properties().partition("authorizer")[0]

    report = compare(
        {"server.properties": without_authorizer, "main.tf": topics(HERE, *names)}, *names
    )

    assert [finding.rule.id for finding in report.active if finding.comparison.is_pending] == [
        "authorizer-missing"
    ]


def test_open_acl_of_a_stack_is_reported_and_no_advice_deploys_it() -> None:
    report = compare({"server.properties": properties(), "main.tf": provider(HERE) + OPEN_ACL})

    fixes = {finding.rule.id: finding.fix for finding in report.active}
    assert "acl-wildcard-principal" in fixes
    assert fixes["only-in-the-files"].startswith("Do not deploy")
    assert "apply the Terraform" not in fixes["only-in-the-files"]


@pytest.mark.parametrize(
    "stack",
    [
        topics(ELSEWHERE),
        topics("localhost:9092"),
        topics(HERE) + provider(ELSEWHERE, alias="staging"),
    ],
    ids=["another host", "a laptop with the same port", "two clusters"],
)
def test_topics_for_another_address_are_named_and_not_compared(stack: str) -> None:
    report = compare({"server.properties": properties(), "topics/main.tf": stack})

    assert compared_files(report) == {"server.properties"}
    assert "is not compared, because it connects to" in left_out(report)["topics/main.tf"]


def test_topics_for_an_unknown_address_are_not_compared_beside_another_cluster() -> None:
    files = {
        "a/server.properties": properties(),
        "b/server.properties": properties(ELSEWHERE),
        "topics/main.tf": topics(""),
    }

    report = compare(files)

    assert compared_files(report) == {"a/server.properties"}
    assert left_out(report).keys() == {"b/server.properties", "topics/main.tf"}


def test_address_outweighs_the_topics_of_another_environment() -> None:
    names = [f"topic_{number}" for number in range(5)]
    script = "".join(f"kafka-topics.sh --create --topic {name}\n" for name in names)
    files = {
        "a/kafka/server.properties": properties(),
        "b/kafka/server.properties": properties(ELSEWHERE),
        "b/kafka/topics.sh": script,
    }

    assert compared_files(compare(files, *names)) == {"a/kafka/server.properties"}


def test_topics_of_a_cloud_service_do_not_belong_to_self_managed_brokers() -> None:
    stack = 'resource "aiven_kafka_topic" "orders" {\n  topic_name = "orders"\n}\n'

    report = compare({"server.properties": properties(), "aiven/main.tf": stack})

    assert left_out(report).keys() == {"aiven/main.tf"}


def test_nothing_but_topics_for_another_address_is_a_usage_error() -> None:
    with pytest.raises(UsageError) as raised:
        compare({"main.tf": topics(ELSEWHERE)})

    assert ELSEWHERE in raised.value.remedy


def test_second_stack_with_the_same_topic_and_an_unknown_address_is_not_compared() -> None:
    files = {"server.properties": properties(), "a/main.tf": topics(HERE), "b/main.tf": topics("")}

    assert left_out(compare(files)).keys() == {"b/main.tf"}


@pytest.mark.parametrize("differing", ["a/main.tf", "b/main.tf"])
def test_each_declaration_of_a_topic_is_compared(differing: str) -> None:
    files = {"a/main.tf": topics(HERE), "b/main.tf": topics(HERE)}
    files[differing] = topics(HERE).replace("partitions = 1", "partitions = 3")

    (finding,) = compare({"server.properties": properties(), **files}).active

    assert finding.locations[0].path == differing


def test_topicctl_files_belong_to_the_cluster_at_their_address() -> None:
    files = {"server.properties": properties()}
    for name, address in (("blue", HERE), ("green", ELSEWHERE)):
        files[f"{name}/cluster.yaml"] = (
            f"meta: {{name: {name}}}\nspec: {{bootstrapAddrs: ['{address}']}}\n"
        )
        files[f"{name}/topics/orders.yaml"] = (
            f"meta: {{name: orders, cluster: {name}}}\n"
            "spec: {partitions: 1, replicationFactor: 1}\n"
        )

    report = compare(files)

    assert "blue/topics/orders.yaml" in compared_files(report)
    assert ELSEWHERE in left_out(report)["green/topics/orders.yaml"]
