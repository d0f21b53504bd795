"""The evidence shown for each requirement states exactly what kafkalint found."""

import json

import pytest
from invocation import run_cli
from ready_clusters import example

pytestmark = pytest.mark.usefixtures("tree")

KRAFT = "process.roles=broker\nnode.id=4\ncontroller.listener.names=CONTROLLER\n"
VOTERS = "controller.quorum.voters=1@a:9093,2@b:9093,3@c:9093\n"
MSK = """\
resource "aws_msk_cluster" "bus" {
  cluster_name = "bus"
  number_of_broker_nodes = 3
  broker_node_group_info { client_subnets = ["a", "b", "c"] }
  client_authentication { unauthenticated = true }
  encryption_info {
    encryption_in_transit {
      client_broker = "TLS_PLAINTEXT"
      in_cluster = false
    }
  }
}
"""


def production_report(files, *command):
    """Run a kafkalint command (default: `check`) with `--env=production`; return its JSON."""
    return run_cli(*(command or ["check"]), "--env=production", "--format=json", files=files).json


def requirement(report, name):
    (cluster,) = report["clusters"]
    return next(row for row in cluster["requirements"] if row["id"] == name)


def row(report, name):
    found = requirement(report, name)
    return found["status"], found["evidence"]


def edited(name, old, new):
    return {path: text.replace(old, new) for path, text in example(name).items()}


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        (KRAFT + VOTERS, "3 controllers"),
        (KRAFT + "controller.quorum.bootstrap.servers=a:9093", "a dynamic quorum"),
        ("broker.id=1\nzookeeper.connect=zk:2181", "1 ZooKeeper address"),
        ("broker.id=1\nzookeeper.connect=a:2181,b:2181,c:2181", "3 ZooKeeper servers"),
    ],
)
def test_lone_file_shows_its_voters(text, shown):
    status, evidence = row(production_report({"server.properties": text}), "quorum")

    assert status == "unknown"
    assert evidence.startswith(f"{shown}; one file")


def test_exempt_listeners_are_not_claimed_to_be_secure():
    listeners = (
        "listeners=MAIN://:9092,LOCAL://127.0.0.1:9094\ninter.broker.listener.name=MAIN\n"
        "listener.security.protocol.map=MAIN:SSL,LOCAL:PLAINTEXT,CONTROLLER:SSL\n"
        "ssl.client.auth=required\n"
    )
    result = production_report({"server.properties": KRAFT + VOTERS + listeners})

    assert row(result, "tls") == ("met", "all listeners but LOCAL are encrypted")
    assert row(result, "authentication") == (
        "met",
        "required for clients (mTLS) and between brokers, except on LOCAL",
    )


@pytest.mark.parametrize(
    ("is_fenced", "shown"), [(False, "3 brokers, 3 controllers"), (True, "2 of 3 brokers up, ")]
)
def test_running_quorum_counts_the_brokers_that_are_up(is_fenced, shown):
    brokers = [{"id": 1}, {"id": 2}, {"id": 3, "fenced": is_fenced}]
    voters = [{"id": number, "log_end_offset": 9} for number in (1, 2, 3)]
    quorum = {"leader": 1, "epoch": 1, "high_watermark": 9, "voters": voters}
    snapshot = {"version": 1, "complete": True, "brokers": brokers, "quorum": quorum}
    result = production_report(
        {"cluster.json": json.dumps(snapshot)}, "live", "--from-snapshot=cluster.json"
    )

    status, evidence = row(result, "quorum")
    assert status == "met"
    assert evidence.startswith(shown)


def test_messages_for_msk_have_no_internal_listener_names():
    messages = [finding["message"] for finding in production_report({"main.tf": MSK})["findings"]]

    assert "Clients can connect without credentials." in messages
    assert not [message for message in messages if "CLIENT" in message or "REPLICATION" in message]


def test_durability_is_that_of_the_weakest_topic():
    files = example("strimzi")
    files["ledger.yaml"] = (
        "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\n"
        "metadata: {name: ledger, namespace: kafka, labels: {strimzi.io/cluster: events}}\n"
        "spec: {partitions: 6, replicas: 4, config: {min.insync.replicas: 3}}\n"
    )
    files["kafka.yaml"] = files["kafka.yaml"].replace("replicas: 3", "replicas: 6")
    result = production_report(files)

    assert row(result, "replication") == ("met", "RF 3 or more")
    assert row(result, "min-isr") == ("met", "2, with RF 3")


EVIDENCE = {
    "vms": {
        "quorum": "3 brokers, 3 controllers",
        "zones": "brokers in 3 zones (zone-a, zone-b, zone-c)",
        "replication": "RF 3",
        "min-isr": "2, with RF 3",
        "tls": "all listeners are encrypted",
        "authentication": "required for clients (SASL) and between brokers",
        "acls": "the authorizer denies by default",
        "storage": "on the machine's disk, in /var/lib/kafka/data",
        "monitoring": "alerts on under-replicated partitions, offline partitions, consumer lag",
    },
    "msk": {
        "quorum": "3 brokers; MSK runs the quorum",
        "zones": "brokers in 3 zones",
        "authentication": "required for clients (IAM) and between brokers",
        "acls": "IAM authorizes all clients",
        "storage": "provided by MSK",
    },
    "strimzi": {
        "zones": "rack awareness and a required spread over zones",
        "storage": "on a persistent volume, in /var/lib/kafka/data/kafka-log",
    },
}


@pytest.mark.parametrize("name", EVIDENCE)
def test_ready_example_shows_what_meets_each_requirement(name):
    result = production_report(example(name))

    for requirement_id, evidence in EVIDENCE[name].items():
        assert row(result, requirement_id) == ("met", evidence)


def test_zones_from_the_list_of_a_region_are_only_counted():
    files = edited("ec2", "local.zones[", "data.aws_availability_zones.here.names[")
    files["main.tf"] += 'data "aws_availability_zones" "here" {}\n'

    assert row(production_report(files), "zones") == ("met", "brokers in 3 zones")


def test_bootstrap_brokers_of_msk_are_a_lower_bound():
    hosts = [f"b-{n}.orders.w8r2kd.c4.kafka.us-east-2.amazonaws.com:9098" for n in (1, 2, 3)]
    outputs = {"brokers": {"sensitive": False, "type": "string", "value": ",".join(hosts)}}

    result = production_report({"outputs.json": json.dumps(outputs)}, "check", "outputs.json")

    assert row(result, "quorum") == ("met", "at least 3 brokers; MSK runs the quorum")


CONTROLLER = KRAFT.replace("broker", "controller").replace("id=4", "id=1") + VOTERS
NESTED_STACK = """\
Resources:
  Bus:
    Type: AWS::MSK::Cluster
    Properties: {ClusterName: bus, NumberOfBrokerNodes: 3}
  Alarms:
    Type: AWS::CloudFormation::Stack
    Properties: {TemplateURL: "https://templates.example.com/alarms.yaml"}
"""
UNKNOWN_IMAGE = """\
services:
  kafka:
    image: acme/kafka:7
    environment: {KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
    deploy: {replicas: 3}
"""
FIVE_REPLICAS = edited("vms", "replication.factor=3", "replication.factor=5")
NO_BROKERS = "check the brokers' repository"
UNKNOWNS = {
    "one file": (
        {"server.properties": KRAFT + VOTERS},
        ["quorum"],
        "3 controllers; one file does not show all brokers",
        "check all hosts' files",
    ),
    "dynamic quorum": (
        {"server.properties": KRAFT + "controller.quorum.bootstrap.servers=a:9093"},
        ["quorum"],
        "a dynamic quorum; one file does not show all nodes",
        "declared: {quorum: REASON",
    ),
    "unknown image": (
        {"compose.yml": UNKNOWN_IMAGE},
        ["quorum"],
        "the controllers or ZooKeeper servers are unknown",
        "run `kafkalint live`",
    ),
    "no brokers": (
        {"controller.properties": CONTROLLER},
        ["quorum", "zones", "tls"],
        "the brokers are not in these files",
        NO_BROKERS,
    ),
    "no topics": (
        {"controller.properties": CONTROLLER},
        ["replication", "min-isr"],
        "no topics or broker defaults in these files",
        NO_BROKERS,
    ),
    "more replicas than brokers": (
        FIVE_REPLICAS,
        ["replication", "min-isr"],
        "RF 5 cannot be placed on 3 brokers",
        "run at least as many brokers as replicas",
    ),
    "edit by a script": (
        example("vms") | {"kafka-1/tune.sh": "sed -i 's/a/b/' server.properties\n"},
        ["tls"],
        "`sed` at kafka-1/tune.sh:1 may change this",
        "review that line",
    ),
    "no alerts": (
        {"main.tf": MSK},
        ["monitoring"],
        "No alert on under-replicated partitions, offline partitions or consumer lag "
        "is in these files.",
        "alerts: [DIR]",
    ),
    "alerts in a nested stack": (
        {"stack.yaml": NESTED_STACK},
        ["monitoring"],
        "its alerts may be elsewhere: the template of nested stack Alarms is not in these files",
        "alerts: [DIR]",
    ),
    "placeholder in an alarm": (
        edited("msk", '"billing"', '"<group>"'),
        ["monitoring"],
        "orders-lag still has the placeholder <group>",
        "verify that the alerts can fire",
    ),
}
"""Test cases by name: (files, ids of unknown requirements, expected evidence, part of the hint)."""


@pytest.mark.slow
@pytest.mark.parametrize("name", UNKNOWNS)
def test_unknown_requirement_shows_why_and_how_to_decide_it(name):
    files, requirement_ids, evidence, hint = UNKNOWNS[name]

    result = production_report(files)

    for requirement_id in requirement_ids:
        assert row(result, requirement_id) == ("unknown", evidence)
        assert hint in requirement(result, requirement_id)["hint"]
