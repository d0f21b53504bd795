"""A live audit takes settings from files only if the running cluster does not report them."""

import json
from pathlib import Path
from typing import Any

import pytest

from kafkalint import audit
from kafkalint.engine.report import Report
from kafkalint.readers.live import model, snapshot
from kafkalint.reporters import readiness

pytestmark = pytest.mark.usefixtures("tree")

STATIC = "STATIC_BROKER_CONFIG"
ALLOW_EVERYONE = "allow.everyone.if.no.acl.found"
AUTHORIZER = "authorizer.class.name"
BROKERS = (1, 2, 3)
CONTROLLERS = (101, 102, 103)
COMMON = {
    "controller.quorum.voters": ",".join(f"{n}@controller-{n}:9093" for n in CONTROLLERS),
    "controller.listener.names": "CONTROLLER",
    "listener.security.protocol.map": "CLIENTS:SASL_SSL,CONTROLLER:SSL",
    AUTHORIZER: "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "listener.name.controller.ssl.client.auth": "required",
    "ssl.keystore.type": "PEM",
    "ssl.keystore.location": "/etc/kafka/node.pem",
    "ssl.truststore.type": "PEM",
    "ssl.truststore.location": "/etc/kafka/ca.pem",
    "super.users": "User:CN=kafka;User:kafka",
    "log.dirs": "/var/lib/kafka",
    "default.replication.factor": "3",
    "offsets.topic.replication.factor": "3",
    "min.insync.replicas": "2",
}

type Settings = dict[str, str]


def settings(number: int) -> Settings:
    if number in CONTROLLERS:
        properties = {"process.roles": "controller", "listeners": "CONTROLLER://:9093"}
    else:
        properties = {
            "process.roles": "broker",
            "listeners": f"CLIENTS://kafka-{number}:9092",
            "inter.broker.listener.name": "CLIENTS",
            "sasl.enabled.mechanisms": "SCRAM-SHA-512",
            "sasl.mechanism.inter.broker.protocol": "SCRAM-SHA-512",
            "broker.rack": f"zone-{number}",
        }
    return {"node.id": str(number), **COMMON, **properties}


def write_files(changes: Settings | None = None, only: int | None = None) -> None:
    """Write each node's properties file, applying `changes` to all nodes or to node `only`."""
    for number in (*BROKERS, *CONTROLLERS):
        properties = settings(number)
        if only in (None, number):
            properties |= changes or {}
        lines = [f"{key}={value}\n" for key, value in properties.items() if value]
        Path(f"kafka-{number}.properties").write_text("".join(lines))


def broker(number: int, *, hidden: str = "", is_read: bool = True) -> dict[str, Any]:
    described = {"id": number, "host": f"kafka-{number}", "port": 9092, "rack": f"zone-{number}"}
    configs: dict[str, Any] = {
        key: {"value": value, "source": STATIC} for key, value in settings(number).items()
    }
    if hidden:
        configs[hidden] = {"value": None, "source": STATIC, "sensitive": True}
    return described | {"configs": configs} if is_read else described


def audit_snapshot(**changes: Any) -> Report:
    """Audit a running cluster's snapshot, together with any files in the working directory."""
    voters = [{"id": number, "log_end_offset": 9, "lag": 0} for number in CONTROLLERS]
    plain = {
        "version": snapshot.VERSION,
        "complete": True,
        "security_protocol": "SASL_SSL",
        "brokers": [broker(number) for number in BROKERS],
        "quorum": {"leader": 101, "epoch": 1, "high_watermark": 9, "voters": voters},
        "topics": [],
        "acls": [],
        "authorizer": True,
    }
    running = model.cluster(snapshot.from_json(json.dumps(plain | changes).encode()))
    if not any(Path().iterdir()):
        return audit.audit_clusters([running], [], audit.Options())
    return audit.audit_against(running, [], ["."], audit.Options())


def rows(report: Report) -> dict[str, readiness.Row]:
    assert not report.crashes
    return {row.requirement.id: row for row in readiness.rows(report, report.clusters[0])}


def rows_with(text: str, report: Report) -> set[str]:
    return {name for name, row in rows(report).items() if text in row.evidence}


def test_rows_that_depend_on_unread_controllers_name_the_option() -> None:
    limited = rows_with("brokers only (add --bootstrap-controller)", audit_snapshot())

    assert limited == {"zones", "replication", "tls", "acls"}


def test_controllers_are_unread_if_the_quorum_is_too() -> None:
    assert "acls" in rows_with("brokers only", audit_snapshot(quorum=None))


def test_files_of_the_controllers_replace_the_limit() -> None:
    write_files()

    report = audit_snapshot()

    assert rows_with("brokers only", report) == {"zones"}  # The controllers have no racks.
    assert rows_with("based on the files", report) == {"replication", "tls", "acls", "storage"}
    assert "taken from the files: controller" in report.notices[0].message


def test_authorizer_alone_does_not_meet_acls_if_they_were_not_read() -> None:
    write_files()

    assert rows(audit_snapshot())["acls"].status == "met"
    assert rows(audit_snapshot(acls=None))["acls"].status == "unknown"


def test_script_makes_file_based_requirements_unknown() -> None:
    write_files()
    Path("tune.sh").write_text("sed -i 's/^log.dirs=.*/log.dirs=/' kafka-1.properties\n")

    statuses = {name: row.status for name, row in rows(audit_snapshot()).items()}

    assert (statuses["tls"], statuses["acls"]) == ("unknown", "unknown")
    assert statuses["authentication"] == "met"  # The brokers show it themselves.


def test_files_without_the_controllers_keep_the_limit() -> None:
    write_files()
    for number in CONTROLLERS:
        Path(f"kafka-{number}.properties").unlink()

    limited = rows_with("brokers only", audit_snapshot())

    assert limited == {"zones", "replication", "tls", "acls", "storage"}


@pytest.mark.parametrize("quorum", [{}, {"quorum": None}], ids=["listed", "not listed"])
def test_file_of_an_unread_controller_can_violate_a_requirement(quorum: dict[str, None]) -> None:
    write_files({AUTHORIZER: ""}, only=102)

    assert rows(audit_snapshot(**quorum))["acls"].status == "not-met"


@pytest.mark.parametrize(
    ("in_files", "status"), [("true", "not-met"), ("false", "met"), ("", "unknown")]
)
def test_hidden_value_is_that_of_the_files(in_files: str, status: str) -> None:
    write_files({ALLOW_EVERYONE: in_files})

    report = audit_snapshot(brokers=[broker(number, hidden=ALLOW_EVERYONE) for number in BROKERS])

    assert rows(report)["acls"].status == status


@pytest.mark.parametrize(("hidden", "based"), [(ALLOW_EVERYONE, {"acls"}), ("", set())])
def test_only_the_requirement_of_a_hidden_value_rests_on_the_files(
    hidden: str, based: set[str]
) -> None:
    write_files({ALLOW_EVERYONE: "false"})
    for number in CONTROLLERS:
        Path(f"kafka-{number}.properties").unlink()

    report = audit_snapshot(brokers=[broker(number, hidden=hidden) for number in BROKERS])

    assert rows_with("based on the files", report) == {"storage", *based}


def test_files_stand_in_for_brokers_that_deny_their_settings() -> None:
    write_files()

    report = audit_snapshot(brokers=[broker(number, is_read=False) for number in BROKERS])

    expected = {"replication", "min-isr", "tls", "authentication", "acls", "storage"}
    assert rows_with("based on the files", report) == expected
    assert not report.active


def test_files_do_not_replace_the_settings_that_a_topic_reports() -> None:
    write_files()
    orders = {
        "name": "orders",
        "partitions": [{"id": 0, "leader": 1, "replicas": BROKERS, "isr": BROKERS}],
        "configs": {"min.insync.replicas": {"value": "1", "source": STATIC}},
    }

    report = audit_snapshot(brokers=[broker(n, is_read=False) for n in BROKERS], topics=[orders])

    assert rows(report)["min-isr"].status == "not-met"


@pytest.mark.parametrize(
    ("observed", "requirement"),
    [({"security_protocol": "PLAINTEXT"}, "tls"), ({"authorizer": False, "acls": None}, "acls")],
)
def test_files_do_not_replace_what_the_connection_shows(
    observed: dict[str, Any], requirement: str
) -> None:
    write_files()

    report = audit_snapshot(
        brokers=[broker(number, is_read=False) for number in BROKERS], **observed
    )

    assert rows(report)[requirement].status == "not-met"


def test_secret_in_the_file_of_an_unread_node_is_not_in_the_model() -> None:
    write_files({"ssl.key.password": "correct-horse-battery"})

    [cluster] = audit_snapshot().clusters

    values = [value.or_else(None) for node in cluster.nodes for value in node.settings.values()]
    assert "correct-horse-battery" not in values


STRIMZI = """\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: orders}
spec:
  kafka:
    listeners:
      - {name: tls, port: 9092, type: internal, tls: true, authentication: {type: scram-sha-512}}
    authorization: {type: simple}
    config: {default.replication.factor: 3, min.insync.replicas: 2}
"""
POOL = """\
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: ROLE, labels: {strimzi.io/cluster: orders}}
spec: {replicas: 3, roles: [ROLE], storage: {type: persistent-claim, size: 1Gi}}
"""


@pytest.mark.parametrize("is_read", [True, False])
def test_node_pool_stands_for_each_node_of_its_role(is_read: bool) -> None:
    pools = [POOL.replace("ROLE", role) for role in ("broker", "controller")]
    Path("kafka.yaml").write_text("".join([STRIMZI, *pools]))

    report = audit_snapshot(brokers=[broker(number, is_read=is_read) for number in BROKERS])

    assert rows_with("brokers only", report) == {"zones"}  # Nothing spreads the controllers.
    assert {rows(report)[name].status for name in ("tls", "authentication", "acls")} == {"met"}


def write_zookeeper_files() -> None:
    in_file = {"broker.id": "1", "zookeeper.connect": "zk-1:2181", "log.dirs": "/var/lib/kafka"}
    Path("server.properties").write_text("".join(f"{k}={v}\n" for k, v in in_file.items()))
    servers = "".join(f"server.{n}=zk-{n}:2888:3888\n" for n in BROKERS)
    Path("zoo.cfg").write_text(f"dataDir=/var/lib/zookeeper\nclientPort=2181\n{servers}")


def with_zookeeper(address: str) -> Report:
    configs = {"zookeeper.connect": {"value": address, "source": STATIC}}
    brokers = [{"id": n, "host": f"kafka-{n}", "configs": configs} for n in BROKERS]
    return audit_snapshot(brokers=brokers, quorum=None)


def test_files_supply_the_ensemble_behind_one_address() -> None:
    write_zookeeper_files()

    evidence = rows(with_zookeeper("zk-1:2181"))["quorum"].evidence

    assert evidence == "3 brokers, 3 ZooKeeper servers; based on the files"


def test_ensemble_of_another_cluster_is_not_supplied() -> None:
    write_zookeeper_files()

    assert rows(with_zookeeper("old-zk:2181"))["quorum"].status == "unknown"


def test_broker_that_is_down_keeps_its_finding() -> None:
    write_files()
    fenced = broker(3, is_read=False) | {"fenced": True}

    report = audit_snapshot(brokers=[broker(1), broker(2), fenced])

    assert "broker-down" in {finding.rule.id for finding in report.active}


def test_disk_of_a_broker_that_denies_its_settings_keeps_its_finding() -> None:
    write_files()
    failed = broker(3, is_read=False) | {"log_dirs": [{"path": "/data", "error": "STORAGE"}]}

    report = audit_snapshot(brokers=[broker(1), broker(2), failed])

    assert "log-directory-offline" in {finding.rule.id for finding in report.active}


@pytest.mark.parametrize(
    ("stored", "in_files", "status"), [("2", "", "met"), ("1", "2", "not-met")]
)
def test_setting_for_all_brokers_overrides_the_file_of_an_unread_one(
    stored: str, in_files: str, status: str
) -> None:
    write_files({"min.insync.replicas": in_files})
    default = {"value": stored, "source": "DYNAMIC_DEFAULT_BROKER_CONFIG"}

    report = audit_snapshot(
        brokers=[broker(number, is_read=False) for number in BROKERS],
        broker_defaults={"min.insync.replicas": default},
    )

    assert rows(report)["min-isr"].status == status


@pytest.mark.parametrize(
    ("on_third", "status"), [("false", "met"), ("${OPEN}", "unknown"), ("true", "not-met")]
)
def test_files_with_unresolved_ids_supply_what_they_agree_on(on_third: str, status: str) -> None:
    for number, value in zip(BROKERS, ("false", "false", on_third), strict=True):
        properties = settings(number) | {"node.id": f"${{ID_{number}}}", ALLOW_EVERYONE: value}
        lines = [f"{key}={text}\n" for key, text in properties.items()]
        Path(f"kafka-{number}.properties").write_text("".join(lines))

    report = audit_snapshot(brokers=[broker(number, hidden=ALLOW_EVERYONE) for number in BROKERS])

    assert rows(report)["acls"].status == status


def test_unresolved_authorizer_of_a_controller_keeps_the_limit() -> None:
    write_files({AUTHORIZER: "${AUTHORIZER}"}, only=103)

    assert "acls" in rows_with("brokers only", audit_snapshot())


def test_topic_default_in_the_file_of_a_controller_is_compared_with_the_brokers() -> None:
    write_files({"default.replication.factor": "1"}, only=103)

    report = audit_snapshot()

    assert [finding.rule.id for finding in report.active] == ["kraft-controller-config-missing"]
