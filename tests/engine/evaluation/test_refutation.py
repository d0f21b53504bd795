"""`live --against` keeps findings from deployment files unless the cluster disproves them."""

from __future__ import annotations

from collections.abc import Mapping

import pytest
from directories import Tree
from invocation import Audit
from kraft_snapshots import configs, kraft
from msgspec.structs import replace
from msk_snapshots import HIDDEN, msk, topic
from ready_clusters import example

from kafkalint.audit import Options, audit_against
from kafkalint.engine.findings import Report
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.readers.live import model
from kafkalint.readers.live.snapshot import Config, Snapshot


def running_vms(changes: Mapping[str, Config] | None = None) -> Snapshot:
    """Return a snapshot of `examples/vms` as a running cluster, with `changes` to its settings."""
    snapshot = kraft([1, 2, 3], [1, 2, 3], {}, is_dynamic=False)
    brokers = []
    for broker in snapshot.brokers or ():
        text = example("vms")[f"kafka-{broker.id}/server.properties"]
        settings = dict(line.split("=", 1) for line in text.splitlines() if "=" in line)
        hidden = {key: HIDDEN for key in settings if key.endswith(("super.users", "jaas.config"))}
        reported = {**configs(settings), **hidden, **(changes or {})}
        brokers.append(replace(broker, rack=settings["broker.rack"], configs=reported))
    topics = (topic("orders"), topic("__consumer_offsets"))
    return replace(snapshot, brokers=tuple(brokers), topics=topics, acls=(), authorizer=True)


SNAPSHOTS = {"vms": running_vms(), "strimzi": running_vms(), "msk": msk("CLIENT_IAM")}


def edited(name: str, old: str, new: str) -> dict[str, str]:
    """Return the files of `examples/<name>`, with the first `old` in one file changed to `new`."""
    files = example(name)
    path = min(path for path, text in files.items() if old in text and path != "README.md")
    return files | {path: files[path].replace(old, new, 1)}


def compare_with_files(snapshot: Snapshot) -> Report:
    report = audit_against(model.cluster(snapshot), [], ["."], Options())
    assert not report.crashes
    return report


def failures(report: Report) -> set[str]:
    return {finding.name for finding in report.active if finding.severity >= Severity.HIGH}


def unmet(report: Report) -> set[str]:
    checklist = report.checklist_of(report.clusters[0])
    return {name for name, row in checklist.items() if row.status == "not-met"}


@pytest.mark.parametrize(
    ("name", "old", "new"),
    [
        ("vms", "listener.name=BROKERS", "listener.name=INTERNAL"),
        ("vms", "1@kafka-1", "kafka-1"),
        ("vms", "node.id=1", "node.id=2"),
        ("vms", "node.id=1", ""),
        ("vms", "process.roles=", "#"),
        ("vms", ",BROKERS:SSL", ""),
        ("vms", "num.partitions=6", "num.partitions=six"),
        ("vms", "CLIENTS://kafka-1.example.com", "CLIENTS://0.0.0.0"),
        ("vms", "ssl.keystore.location=", "#"),
        ("vms", " required;", " required"),
        ("vms", " required;", ' required username="admin" password="admin-secret";'),
        ("vms", "User:CN=kafka-1;User:CN=kafka-2;", "User:CN=kafka-1,User:CN=kafka-2,"),
        ("vms", "CONTROLLER://:9093", "CONTROLLER://localhost:9093"),
        ("msk", '"kafka.m7g.large"', '"m7g.large"'),
        ("msk", '"3.9.x.kraft"', '"3.9.1"'),
        ("msk", "num.partitions=6", "log.dirs=/data"),
        ("msk", "nodes = 3", "nodes = 4"),
        ("msk", 'cluster_name           = "orders"', 'cluster_name = "orders_1"'),
        ("strimzi", "persistent-claim", "ephemeral"),
        ("strimzi", "port: 9093", "port: 9091"),
    ],
)
def test_edit_that_fails_check_fails_the_running_cluster(
    audit: Audit, name: str, old: str, new: str
) -> None:
    in_files = audit(edited(name, old, new))
    running = compare_with_files(SNAPSHOTS[name])

    assert failures(in_files)
    assert failures(running) >= failures(in_files)
    assert unmet(running) >= unmet(in_files)


def test_file_that_left_its_cluster_makes_the_comparison_incomplete(tree: Tree) -> None:
    tree(edited("vms", "controller.quorum.voters=", "#"))

    report = compare_with_files(running_vms())

    assert report.incomplete
    assert "kafka-1/server.properties" in [notice.path for notice in report.notices]


def test_running_value_refutes_the_file(tree: Tree) -> None:
    tree(edited("vms", "min.insync.replicas=2", "min.insync.replicas=1"))

    (finding,) = compare_with_files(running_vms()).active

    assert finding.rule.id == "change-never-applied"
    assert finding.fix.startswith("Do not deploy")


@pytest.mark.parametrize(("name", "is_refuted"), [("orders", True), ("payments", False)])
def test_topic_refutes_only_its_own_declaration(name: str, is_refuted: bool, tree: Tree) -> None:
    arguments = f'name = "{name}"\npartitions = 1\nreplication_factor = 1'
    tree({"main.tf": f'resource "kafka_topic" "topic" {{\n{arguments}\n}}\n'})

    assert ("replication" not in unmet(compare_with_files(running_vms()))) == is_refuted


def test_running_node_does_not_refute_that_its_peers_cannot_reach_it(tree: Tree) -> None:
    listeners = "CLIENTS://:9092,CONTROLLER://localhost:9093,BROKERS://:9094"
    files = example("vms")
    tree({path: text.replace("://:9093", "://localhost:9093") for path, text in files.items()})

    report = compare_with_files(running_vms(configs({"listeners": listeners})))

    assert failures(report) == {"quorum-config-invalid/controller-binds-localhost"}


def test_problem_of_both_is_reported_once(tree: Tree) -> None:
    tree(edited("vms", "CLIENTS:SASL_SSL", "CLIENTS:SASL_PLAINTEXT"))
    protocols = "CLIENTS:SASL_PLAINTEXT,CONTROLLER:SSL,BROKERS:SSL"

    report = compare_with_files(running_vms(configs({"listener.security.protocol.map": protocols})))

    assert len([finding for finding in report.active if "tls" in finding.requirements]) == 1


def test_nothing_advises_loading_a_file_that_stops_the_broker(tree: Tree) -> None:
    tree(edited("vms", "num.partitions=6", "num.partitions=12\nnum.io.threads=many"))

    report = compare_with_files(running_vms())

    drift = [finding for finding in report.active if finding.rule.group == "drift"]
    assert len(drift) == 2
    assert not [finding for finding in drift if "Restart" in finding.fix]


@pytest.mark.parametrize(
    ("key", "may_keep"), [("min.insync.replicas", False), ("num.partitions", True)]
)
def test_drift_never_advises_keeping_a_violation(key: str, may_keep: bool, tree: Tree) -> None:
    tree(example("vms"))

    report = compare_with_files(running_vms({key: Config("1", "DYNAMIC_DEFAULT_BROKER_CONFIG")}))

    (drift,) = [finding for finding in report.active if finding.rule.group == "drift"]
    assert ("into the files" in drift.fix) == may_keep
