"""A finding's short fix uses the key and syntax of the user's file, and keeps any warning."""

import pytest
from invocation import audit_files

from kafkalint.reporters import localization

pytestmark = pytest.mark.usefixtures("tree")

ONE_REPLICA = "replication-factor-below-two"
ONCE_BROKERS_RUN = " once 3 brokers run, and reassign existing topics."
ADD_REPLICAS = ", and add replicas to existing topics with `kafka-reassign-partitions`."
COMPOSE = "services:\n  kafka:\n    image: confluentinc/cp-kafka:7.9.1\n    environment:\n"
BROKER = "broker.id=1\nzookeeper.connect=localhost:2181\nlog.dirs=/srv/kafka\n"
STRIMZI = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: orders}
spec:
  kafka:
    replicas: 3
    listeners: [{name: apps, port: 9093, type: internal, tls: true}]
  zookeeper: {replicas: 3}
"""
MSK = """\
variable "transport" {
  default = "TLS_PLAINTEXT"
}
resource "aws_msk_cluster" "orders" {
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
  encryption_info {
    encryption_in_transit {
      client_broker = var.transport
      in_cluster    = false
    }
  }
}
"""


def short_fix(rule: str, files: dict[str, str]) -> str:
    report = localization.localized(audit_files(files, select=(rule,)))
    return report.findings[0].short_fix


def compose(*variables: str) -> dict[str, str]:
    return {"compose.yml": COMPOSE + "".join(f"      {variable}\n" for variable in variables)}


@pytest.mark.parametrize(
    ("variable", "assignment"),
    [
        ("KAFKA_DEFAULT_REPLICATION_FACTOR: '1'", "KAFKA_DEFAULT_REPLICATION_FACTOR: '3'"),
        ("KAFKA_DEFAULT_REPLICATION_FACTOR: ${RF:-1}", "KAFKA_DEFAULT_REPLICATION_FACTOR: 3"),
        ("KAFKA_BROKER_ID: 1", "KAFKA_DEFAULT_REPLICATION_FACTOR: 3"),
        ("- KAFKA_BROKER_ID=1", "KAFKA_DEFAULT_REPLICATION_FACTOR=3"),
    ],
)
def test_variable_is_written_like_those_of_its_service(variable: str, assignment: str) -> None:
    assert short_fix(ONE_REPLICA, compose(variable)) == f"Set `{assignment}`{ONCE_BROKERS_RUN}"


def test_value_is_changed_in_the_file_that_supplies_it() -> None:
    files = compose("KAFKA_DEFAULT_REPLICATION_FACTOR: ${COPIES}") | {".env": "COPIES=1\n"}
    assert short_fix(ONE_REPLICA, files) == f"Set `COPIES=3` in .env{ONCE_BROKERS_RUN}"


def test_template_is_changed_through_its_ansible_variable() -> None:
    files = {
        "roles/kafka/templates/server.properties.j2": (
            BROKER + "default.replication.factor={{ copies }}\n"
        ),
        "roles/kafka/defaults/main.yml": "copies: 1\n",
    }
    fix = short_fix(ONE_REPLICA, files)
    assert fix.startswith("Set `copies: 3` in roles/kafka/defaults/main.yml")


def test_variable_that_also_sets_min_isr_is_not_raised() -> None:
    files = compose("KAFKA_DEFAULT_REPLICATION_FACTOR: ${N}", "KAFKA_MIN_INSYNC_REPLICAS: ${N}")
    fix = short_fix(ONE_REPLICA, files | {".env": "N=1\n"})
    assert fix.startswith("Set `KAFKA_DEFAULT_REPLICATION_FACTOR: 3`")


def test_missing_setting_comes_with_its_field() -> None:
    assert short_fix(ONE_REPLICA, {"kafka.yaml": STRIMZI}) == (
        f"Set `default.replication.factor: 3` in `spec.kafka.config`{ADD_REPLICAS}"
    )


def test_korean_keeps_the_assignment() -> None:
    with localization.use_language("ko"):
        fix = short_fix(ONE_REPLICA, {"kafka.yaml": STRIMZI})
    assert fix == (
        "`spec.kafka.config`에 `default.replication.factor: 3` 설정을 적용하고, "
        "기존 토픽에는 `kafka-reassign-partitions`로 복제본을 추가합니다."
    )


def test_harmless_change_has_no_caveat() -> None:
    files = {"server.properties": f"{BROKER}unclean.leader.election.enable = true\n"}
    fix = short_fix("unclean-leader-election-enabled", files)
    assert fix == "Set `unclean.leader.election.enable = false`."


def test_argument_that_replaces_the_cluster_keeps_its_caveat() -> None:
    fix = short_fix("inter-broker-plaintext", {"main.tf": MSK})
    assert fix == "Set `in_cluster = true`. That needs a new cluster."


@pytest.mark.parametrize(
    ("inputs", "assignment"),
    [
        ({}, '`default = "TLS"` in variable `transport` (main.tf:2)'),
        (
            {"terraform.tfvars": 'transport = "PLAINTEXT"\n'},
            '`transport = "TLS"` in terraform.tfvars',
        ),
    ],
)
def test_argument_is_changed_through_its_variable(inputs: dict[str, str], assignment: str) -> None:
    fix = short_fix("client-listener-plaintext", {"main.tf": MSK, **inputs})
    assert fix == f"Move clients to TLS, then set {assignment}."


def test_summary_is_used_without_a_short_text() -> None:
    fix = short_fix("zookeeper-mode-deprecated", compose("KAFKA_ZOOKEEPER_CONNECT: zk:2181"))
    assert fix == "Migrate the cluster to KRaft."


def broker_files(count: int, *lines: str) -> dict[str, str]:
    """Return a server.properties for each of `count` brokers, all ending in `lines`."""
    shared = "\n".join(("zookeeper.connect=zk1:2181,zk2:2181,zk3:2181", *lines))
    return {
        f"kafka-{number}/server.properties": f"broker.id={number}\n{shared}\n"
        for number in range(1, count + 1)
    }


@pytest.mark.parametrize(("brokers", "caveat"), [(2, ONCE_BROKERS_RUN), (3, ADD_REPLICAS)])
def test_fix_waits_only_for_missing_brokers(brokers: int, caveat: str) -> None:
    fix = short_fix(ONE_REPLICA, broker_files(brokers, "default.replication.factor=1"))
    assert fix == f"Set `default.replication.factor=3`{caveat}"


def test_three_brokers_are_not_asked_for_again() -> None:
    files = broker_files(3, "default.replication.factor=2", "min.insync.replicas=2")
    assert short_fix("cannot-lose-one-broker", files).startswith("Give every topic 3 replicas")


def test_fix_names_no_file_of_a_broker_that_is_already_correct() -> None:
    files = broker_files(3)
    for number in (1, 2):
        files[f"kafka-{number}/server.properties"] += f"broker.rack=zone-{number}\n"
    fix = short_fix("broker-rack-missing", files)
    assert fix == (
        "Set `broker.rack=ZONE` on each broker, where `ZONE` is that broker's availability zone."
    )
