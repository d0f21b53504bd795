"""Findings and advice for clusters that are between ZooKeeper and KRaft."""

import re
import shlex
from pathlib import Path

import pytest
from invocation import audit_files, run_cli

from kafkalint.engine.findings import Finding
from kafkalint.model.facts.authorization import ACL, STANDARD
from kafkalint.readers.live.snapshot import Broker, Config, Snapshot, to_json

pytestmark = pytest.mark.usefixtures("tree")

CONFLUENT = "io.confluent.kafka.security.authorizer.ConfluentServerAuthorizer"
COMPARING_RULES = ("config-drift", "kraft-controller-config-missing", "authorizer-misplaced")

type Settings = dict[str, str]

QUORUM = {
    "controller.quorum.voters": ",".join(f"300{n}@controller-{n}:9093" for n in (1, 2, 3)),
    "controller.listener.names": "CONTROLLER",
    "authorizer.class.name": STANDARD,
}
MIGRATING = {
    "zookeeper.connect": "zk-1:2181,zk-2:2181,zk-3:2181",
    "zookeeper.set.acl": "true",
    "zookeeper.metadata.migration.enable": "true",
}
ZOOKEEPER_BROKER = QUORUM | MIGRATING | {"authorizer.class.name": ACL}
KRAFT_BROKER = QUORUM | {"process.roles": "broker"}
FINALIZED = QUORUM | {"process.roles": "controller", "listeners": "CONTROLLER://:9093"}
CONTROLLER = FINALIZED | MIGRATING


def properties(*brokers: Settings, controller: Settings = CONTROLLER) -> dict[str, str]:
    """Return the files of a cluster. A setting with an empty value is left out."""
    nodes = {
        f"kafka-{number}/server.properties": settings | {"broker.id": str(number)}
        for number, settings in enumerate(brokers, 1)
    }
    for number in (1, 2, 3) if controller else ():
        path = f"controller-{number}/controller.properties"
        nodes[path] = controller | {"node.id": f"300{number}"}
    return {
        path: "".join(f"{key}={value}\n" for key, value in settings.items() if value)
        for path, settings in nodes.items()
    }


def compared(files: dict[str, str]) -> list[Finding]:
    return list(audit_files(files, select=COMPARING_RULES).findings)


@pytest.mark.parametrize("moved", range(4))
def test_brokers_move_to_kraft_one_at_a_time(moved: int) -> None:
    brokers = [KRAFT_BROKER] * moved + [ZOOKEEPER_BROKER] * (3 - moved)
    assert not compared(properties(*brokers))


@pytest.mark.parametrize(
    "difference", [{"zookeeper.connect": "zk-1:2181/other"}, {"authorizer.class.name": "a.Custom"}]
)
def test_brokers_of_one_mode_are_still_compared(difference: Settings) -> None:
    [finding] = compared(properties(KRAFT_BROKER, ZOOKEEPER_BROKER, ZOOKEEPER_BROKER | difference))
    assert "kafka-1/" not in finding.message
    assert "other metadata mode" in finding.fix


def test_other_settings_are_compared_between_modes() -> None:
    files = properties(KRAFT_BROKER, ZOOKEEPER_BROKER | {"message.max.bytes": "2000000"})
    assert [finding.rule.id for finding in compared(files)] == ["config-drift"]


def test_authorizer_for_both_modes_is_compared() -> None:
    files = properties(ZOOKEEPER_BROKER | {"authorizer.class.name": CONFLUENT})
    assert [finding.rule.id for finding in compared(files)] == ["kraft-controller-config-missing"]


def test_controller_is_not_told_to_copy_the_zookeeper_authorizer() -> None:
    controller = CONTROLLER | {"authorizer.class.name": ""}
    finding, *_ = compared(properties(ZOOKEEPER_BROKER, controller=controller))
    assert STANDARD in finding.fix


def test_conflicting_phases_are_not_accepted() -> None:
    outsider = ZOOKEEPER_BROKER | {"zookeeper.metadata.migration.enable": "false"}
    findings = compared(properties(KRAFT_BROKER, outsider))
    assert findings
    assert all("phases that conflict" in finding.fix for finding in findings)


STRIMZI = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: kafka, labels: {strimzi.io/cluster: events}}
spec: {replicas: BROKERS, roles: [broker], storage: {type: persistent-claim, size: 100Gi}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: controller, labels: {strimzi.io/cluster: events}}
spec: {replicas: VOTERS, roles: [controller], storage: {type: persistent-claim, size: 100Gi}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: events
  annotations: {strimzi.io/node-pools: enabled, strimzi.io/kraft: migration}
spec:
  kafka:
    version: 3.9.0
    authorization: {type: simple}
    listeners: [{name: tls, port: 9093, type: internal, tls: true}]
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 10Gi}}
"""


@pytest.mark.parametrize(
    ("brokers", "voters", "status"), [(3, 3, "met"), (2, 3, "not-met"), (3, 1, "not-met")]
)
def test_strimzi_counts_brokers_and_controllers_apart(
    brokers: int, voters: int, status: str
) -> None:
    manifest = STRIMZI.replace("BROKERS", str(brokers)).replace("VOTERS", str(voters))
    report = audit_files({"kafka.yaml": manifest})
    [cluster] = report.kafka_clusters
    assert report.checklist_of(cluster)["quorum"].status.value == status
    assert not [finding for finding in report.findings if finding.rule.id in COMPARING_RULES]


def release_fix(files: dict[str, str]) -> str:
    report = audit_files(files, select=("kafka-version-unsupported",), kafka_version="3.9")
    [finding] = report.findings
    return finding.fix


@pytest.mark.parametrize(
    ("controller", "advice"),
    [
        (CONTROLLER, "Finalize the migration to KRaft first"),
        (FINALIZED, r"Upgrade to Kafka [\d.]+\. "),
        ({}, r"Upgrade to Kafka [\d.]+, once any migration"),
    ],
    ids=["dual write", "finalized", "controllers not shown"],
)
def test_kafka_4_is_advised_only_after_finalizing(controller: Settings, advice: str) -> None:
    assert re.match(advice, release_fix(properties(KRAFT_BROKER, controller=controller)))


def test_removed_authorizer_is_not_its_own_fix() -> None:
    files = properties(ZOOKEEPER_BROKER, controller={})
    [finding] = audit_files(files, select=("authorizer-misplaced",), kafka_version="4.2").findings
    assert "migrate to KRaft" in finding.fix
    assert "AclAuthorizer" not in finding.fix


def offered_upgrade(report: str) -> list[str]:
    """Return the arguments of the `upgrade` command with which a text report ends."""
    [command] = re.findall(r"kafkalint (upgrade .*)", report)
    return shlex.split(command)


MSK = """\
resource "aws_msk_cluster" "this" {
  cluster_name           = "orders"
  kafka_version          = "2.8.1"
  number_of_broker_nodes = 3
}
"""


@pytest.mark.parametrize("files", [properties(ZOOKEEPER_BROKER), {"main.tf": MSK}])
def test_offered_upgrade_runs(files: dict[str, str]) -> None:
    report = run_cli("check", ".", "--env", "production", files=files).stdout
    assert "BLOCKED" in run_cli(*offered_upgrade(report)).stdout


@pytest.mark.parametrize(
    ("settings", "row"),
    [
        ([KRAFT_BROKER, ZOOKEEPER_BROKER], "phase hybrid; brokers in KRaft mode: 1 of 2"),
        (
            [ZOOKEEPER_BROKER, {"zookeeper.connect": "zk-1:2181"}],
            "phase controllers-waiting; brokers in migration mode: 1 of 2",
        ),
        ([KRAFT_BROKER, {"zookeeper.connect": "zk-1:2181"}], "phase conflict"),
        ([{"zookeeper.connect": "zk-1:2181"}], ""),
    ],
)
def test_live_shows_the_phase(settings: list[Settings], row: str) -> None:
    brokers = []
    for number, texts in enumerate(settings, 1):
        configs = {key: Config(text, "STATIC_BROKER_CONFIG") for key, text in texts.items()}
        brokers.append(Broker(number, f"kafka-{number}", 9092, None, False, configs))
    Path("snapshot.json").write_bytes(to_json(Snapshot(complete=True, brokers=tuple(brokers))))

    report = run_cli("live", "--from-snapshot", "snapshot.json").stdout

    assert row in report
    assert (" Migration " in report) == bool(row)


def test_setting_of_kafka_4_waits_for_the_migration() -> None:
    files = properties(KRAFT_BROKER | {"group.streams.max.size": "100"})
    [finding] = audit_files(files, select=("key-not-in-version",), kafka_version="3.9").findings
    assert "finish migrating to KRaft" in finding.fix
