"""The sentence of a requirement claims no more and no less than was seen."""

from __future__ import annotations

import json

import pytest

from kafkalint.cli import run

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


@pytest.fixture
def report(tree, capsys):
    def of(files, *command):
        tree(files)
        run([*(command or ["check"]), "--env=production", "--format=json"])
        return json.loads(capsys.readouterr().out)

    return of


def row(report, name):
    (cluster,) = report["clusters"]
    found = next(row for row in cluster["requirements"] if row["id"] == name)
    return found["status"], found["evidence"]


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        (KRAFT + VOTERS, "3 controllers"),
        (KRAFT + "controller.quorum.bootstrap.servers=a:9093", "a dynamic quorum"),
        ("broker.id=1\nzookeeper.connect=zk:2181", "1 ZooKeeper address"),
        ("broker.id=1\nzookeeper.connect=a:2181,b:2181,c:2181", "3 ZooKeeper servers"),
    ],
)
def test_lone_file_shows_its_voters(report, text, shown):
    status, evidence = row(report({"server.properties": text}), "quorum")

    assert status == "unknown"
    assert evidence.startswith(f"{shown}; one file")


def test_exempt_listeners_are_not_claimed_to_be_secure(report):
    listeners = (
        "listeners=MAIN://:9092,LOCAL://127.0.0.1:9094\ninter.broker.listener.name=MAIN\n"
        "listener.security.protocol.map=MAIN:SSL,LOCAL:PLAINTEXT,CONTROLLER:SSL\n"
        "ssl.client.auth=required\n"
    )
    result = report({"server.properties": KRAFT + VOTERS + listeners})

    assert row(result, "tls") == ("met", "all listeners but LOCAL are encrypted")
    assert row(result, "authentication") == (
        "met",
        "required for clients (mTLS) and between brokers, except on LOCAL",
    )


@pytest.mark.parametrize(
    ("is_fenced", "shown"), [(False, "3 brokers, 3 controllers"), (True, "2 of 3 brokers up, ")]
)
def test_running_quorum_counts_the_brokers_that_are_up(report, is_fenced, shown):
    brokers = [{"id": 1}, {"id": 2}, {"id": 3, "fenced": is_fenced}]
    voters = [{"id": number, "log_end_offset": 9} for number in (1, 2, 3)]
    quorum = {"leader": 1, "epoch": 1, "high_watermark": 9, "voters": voters}
    snapshot = {"version": 1, "complete": True, "brokers": brokers, "quorum": quorum}
    result = report({"cluster.json": json.dumps(snapshot)}, "live", "--from-snapshot=cluster.json")

    status, evidence = row(result, "quorum")
    assert status == "met"
    assert evidence.startswith(shown)


def test_messages_for_msk_have_no_internal_listener_names(report):
    messages = [finding["message"] for finding in report({"main.tf": MSK})["findings"]]

    assert "Clients can connect without credentials." in messages
    assert not [message for message in messages if "CLIENT" in message or "REPLICATION" in message]
