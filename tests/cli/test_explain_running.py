"""`explain REQUIREMENT PATH` lists the steps for a running cluster in a safe order."""

import json

import pytest
from directories import Tree
from transcripts import output_of

from tests.cli.test_next_commands import COMPOSE, MSK

pytestmark = pytest.mark.slow


VM = """\
node.id=1
process.roles=broker,controller
controller.quorum.voters=1@kafka-1:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://kafka-1:9092,CONTROLLER://kafka-1:9093
offsets.topic.replication.factor=1
"""
STRIMZI = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: orders}
spec:
  kafka:
    replicas: 1
    listeners:
      - {name: plain, port: 9092, type: internal, tls: false}
    storage: {type: ephemeral}
  zookeeper:
    replicas: 1
    storage: {type: ephemeral}
"""
CHART = """\
apiVersion: v2
name: orders
version: 1.0.0
dependencies:
  - {name: kafka, version: 31.0.0, repository: "oci://example.com/bitnamicharts"}
"""
VALUES = """\
kafka:
  controller: {replicaCount: 1, persistence: {enabled: false}}
  listeners: {client: {protocol: PLAINTEXT}}
"""
PLATFORMS = {
    "vm": {"server.properties": VM},
    "compose": {"compose.yml": COMPOSE},
    "strimzi": {"kafka.yaml": STRIMZI},
    "helm": {"Chart.yaml": CHART, "values.yaml": VALUES},
    "msk": {"main.tf": MSK},
}


def steps(name: str) -> str:
    """Return the "already running" section of `explain NAME .`, joined into one line."""
    page = " ".join(output_of(f"explain {name} .").split())
    running = page.partition("if it is already running")[2]
    return running.partition("Edits for a cluster that does not run yet")[0]


def assert_in_order(text: str, *parts: str) -> None:
    positions = [text.index(part) for part in parts]
    assert positions == sorted(positions)


@pytest.mark.parametrize("platform", PLATFORMS)
def test_each_unmet_requirement_has_steps(tree: Tree, platform: str) -> None:
    tree(PLATFORMS[platform])
    (cluster,) = json.loads(output_of("check --format json"))["clusters"]
    unmet = [row["id"] for row in cluster["requirements"] if row["status"] == "not-met"]

    assert len(unmet) >= 2
    for name in unmet:
        text = steps(name)
        assert text, name
        assert " PATH`" not in text, name


def test_data_and_brokers_come_before_more_replicas(tree: Tree) -> None:
    tree(PLATFORMS["compose"])

    assert_in_order(
        steps("min-isr"),
        "kafkalint explain storage .",
        "kafkalint explain quorum .",
        "kafka-reassign-partitions",
    )


def test_authentication_comes_before_acls(tree: Tree) -> None:
    tree(PLATFORMS["msk"])

    assert_in_order(steps("acls"), "kafkalint explain authentication .", "Create the ACLs")
    assert "explain storage" not in steps("acls")


def test_guide_starts_with_storage_and_has_the_security_runbook_once(tree: Tree) -> None:
    tree(PLATFORMS["vm"])

    text = steps("guide")

    assert_in_order(text, "/tmp/kafka-logs", "1 replica", "Move the clients", ". Deny everything")
    assert_in_order(text[text.index("needs downtime: 5") :], "1. Prepare", "can-stop")
    assert text.count(". Add secure listeners beside the current ones") == 1


@pytest.mark.parametrize("platform", ["vm", "compose", "strimzi"])
def test_steps_with_the_settings_are_followed_only_by_fix_new(tree: Tree, platform: str) -> None:
    tree(PLATFORMS[platform])

    page = output_of("explain acls .")

    assert "Edits for a cluster that does not run yet" not in page
    selection = " --select tls,authentication,acls" if platform == "compose" else ""
    assert page.endswith(f"\n\nNot running yet?  kafkalint fix --new .{selection}\n")


def test_steps_without_the_settings_are_followed_by_the_edits(tree: Tree) -> None:
    tree(PLATFORMS["compose"])

    page = output_of("explain storage .")

    assert_in_order(page, "if it is already running", "+    volumes:", "kafkalint fix --new")


def test_zones_keep_the_edits_that_spread_the_pods(tree: Tree) -> None:
    tree({"kafka.yaml": STRIMZI.replace("replicas: 1", "replicas: 3")})

    assert_in_order(output_of("explain zones ."), "rack:", "DoNotSchedule")


def test_monitoring_offers_the_edits_that_suit_a_running_cluster(tree: Tree) -> None:
    tree(PLATFORMS["vm"])

    assert "kafkalint fix . --select monitoring" in output_of("explain monitoring .")
    assert "\n+++ " in output_of("fix . --select monitoring")


@pytest.mark.parametrize("command", ["explain guide .", "fix --new"])
@pytest.mark.parametrize("platform", PLATFORMS)
def test_own_commands_are_not_masked(tree: Tree, platform: str, command: str) -> None:
    tree(PLATFORMS[platform])

    assert "‹hidden›" not in output_of(command)
