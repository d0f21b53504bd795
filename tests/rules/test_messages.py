"""A finding's message shows the affected brokers or topics and the values, and labels defaults."""

from pathlib import Path

import pytest
from empty_values import texts_with_gaps
from invocation import Audit, Cli, audit_files

from kafkalint.reporters import localization

pytestmark = pytest.mark.usefixtures("tree")

BROKER = "broker.id=1\nzookeeper.connect=zk1:2181,zk2:2181,zk3:2181\n"
COMPOSE = """\
services:
  kafka:
    image: bitnamilegacy/kafka:3.9.0
    environment:
      KAFKA_CFG_ZOOKEEPER_CONNECT: zk:2181
"""
ANONYMOUS_STRIMZI = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: orders}
spec:
  kafka:
    replicas: %s
    listeners: [{name: apps, port: 9093, type: internal, tls: true}]
  zookeeper: {replicas: 3}
"""
MSK = """\
resource "aws_msk_cluster" "orders" {
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
  client_authentication {
    sasl { scram = true }
  }
}
"""
STRIMZI = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: shop}
spec:
  kafka:
    replicas: 3
    listeners: [{name: apps, port: 9093, type: internal, tls: true}]
    storage: {type: persistent-claim, size: 100Gi}
    config: {default.replication.factor: 1}
  zookeeper:
    replicas: 3
    storage: {type: persistent-claim, size: 10Gi}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: orders-v1, labels: {strimzi.io/cluster: shop}}
spec: {partitions: 3, replicas: 1}
"""
ONE_REPLICA = "replication-factor-below-two"


def messages(rule: str, files: dict[str, str]) -> list[str]:
    report = audit_files(files, select=(rule,))
    return [finding.message for finding in report.findings]


@pytest.mark.parametrize(
    ("rule", "files", "expected"),
    [
        (
            ONE_REPLICA,
            {"server.properties": BROKER},
            "New topics get 1 replica (Kafka's default).",
        ),
        (
            "internal-topic-durability",
            {"compose.yml": COMPOSE},
            "__consumer_offsets has 1 replica (the image's default).",
        ),
        (
            "allow-everyone-if-no-acl",
            {"main.tf": MSK},
            "Topics without ACLs are open to everyone (MSK's default).",
        ),
    ],
)
def test_default_is_labelled_with_its_source(
    rule: str, files: dict[str, str], expected: str
) -> None:
    assert expected in messages(rule, files)


def test_written_value_has_no_label_and_its_file_is_not_the_subject() -> None:
    files = {"server.properties": f"{BROKER}log.dirs=/tmp/kafka-logs\n"}
    assert messages("log-dirs-in-tmp", files) == ["Kafka stores its data in /tmp/kafka-logs."]


def test_each_kind_of_topic_has_its_wording() -> None:
    assert messages(ONE_REPLICA, {"kafka.yaml": STRIMZI}) == [
        "New topics get 1 replica.",
        "Topic orders-v1 has 1 replica.",
    ]


def test_subjects_of_different_kinds_get_the_last_wording() -> None:
    inheriting = STRIMZI.replace("partitions: 3, replicas: 1", "partitions: 3")
    assert messages(ONE_REPLICA, {"kafka.yaml": inheriting}) == [
        "The replication factor is 1 for orders-v1 and topics using broker defaults."
    ]


def test_brokers_without_rack_are_named_if_others_have_one() -> None:
    files = {
        "a/server.properties": f"{BROKER}broker.rack=a\n",
        "b/server.properties": BROKER.replace("broker.id=1", "broker.id=2"),
    }
    assert messages("broker-rack-missing", files) == [
        "broker.rack is not set in b/server.properties."
    ]


def test_korean_has_the_same_wording_and_label(audit: Audit) -> None:
    report = audit({"server.properties": BROKER}, select=(ONE_REPLICA,))
    with localization.use_language("ko"):
        (finding,) = localization.localized(report).findings
    assert finding.message == "새 토픽의 복제본이 1개입니다 (Kafka 기본값)."


@pytest.mark.slow
def test_no_text_about_the_deployments_lacks_a_value(
    audit: Audit, checkout: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(checkout / "tests/deployments")

    report = audit(pedantic=True)

    assert report.findings
    assert texts_with_gaps(report) == []


def test_empty_value_is_shown_as_quotes() -> None:
    settings = BROKER + "listeners=SASL_SSL://:9093\nsecurity.inter.broker.protocol=SASL_SSL\n"
    settings += "sasl.enabled.mechanisms=\nsasl.mechanism.inter.broker.protocol=\n"

    (message,) = messages("sasl-mechanism-mismatch", {"server.properties": settings})

    assert message.endswith('enables "", but sasl.mechanism.inter.broker.protocol is "".')


def test_text_that_is_no_version_leaves_no_gap_in_the_heading(audit: Audit) -> None:
    service = (
        'resource "aiven_kafka" "bus" {\n  kafka_user_config { kafka_version = "latest" }\n}\n'
    )

    report = audit({"main.tf": service})

    assert report.clusters
    assert texts_with_gaps(report) == []


def test_element_of_a_supplied_map_is_reported_where_it_is_used(cli: Cli) -> None:
    topic = 'resource "kafka_topic" "orders" {\n  replication_factor = var.replicas["orders"]\n}\n'
    files = {"main.tf": topic + 'variable "replicas" {}\n', "ci.env": "TF_VAR_replicas={orders=1}"}

    text = cli("check", "--var-file", "ci.env", "--select", ONE_REPLICA, files=files).stdout

    assert "--> main.tf:2 " in text
    assert " :1" not in text


@pytest.mark.parametrize(
    "dimensions", ['{ "Cluster Name" = aws_msk_cluster.orders.cluster_name }', "{}"]
)
def test_wrong_dimensions_are_reported_at_the_alarm(audit: Audit, dimensions: str) -> None:
    alarm = f"""\
resource "aws_cloudwatch_metric_alarm" "replicas" {{
  namespace   = "AWS/Kafka"
  metric_name = "UnderReplicatedPartitions"
  dimensions  = {dimensions}
}}
"""
    cluster = MSK.replace("  kafka_version", '  cluster_name = "orders"\n  kafka_version')

    report = audit({"main.tf": cluster, "alarms.tf": alarm}, select=("alert-metric-not-emitted",))

    (finding,) = report.findings
    assert {location.path for location in finding.locations} == {"alarms.tf"}
    assert "cluster_name" not in finding.short_fix + finding.fix
    assert texts_with_gaps(report) == []


def test_alarms_of_one_resource_each_get_their_own_dimensions(audit: Audit) -> None:
    alarms = """\
resource "aws_cloudwatch_metric_alarm" "kafka" {
  for_each    = toset(["OfflinePartitionsCount", "UnderReplicatedPartitions"])
  alarm_name  = "kafka-${each.key}"
  namespace   = "AWS/Kafka"
  metric_name = each.key
  dimensions  = { ClusterName = "orders" }
}
"""

    (finding,) = audit({"main.tf": MSK + alarms}, select=("alert-metric-not-emitted",)).findings

    assert finding.short_fix.endswith(
        ": `OfflinePartitionsCount` (`Cluster Name`) "
        "and `UnderReplicatedPartitions` (`Broker ID`, `Cluster Name`)."
    )


def test_strimzi_listener_with_tls_only_needs_a_setting(audit: Audit) -> None:
    rules = ("tls-listener-without-client-auth",)
    anonymous = ANONYMOUS_STRIMZI % 3

    (finding,) = audit({"kafka.yaml": anonymous}, select=rules).findings

    advice = "`authentication.type: scram-sha-512` on listener apps"
    assert finding.short_fix == (
        f"Give clients credentials, then set {advice}. Clients fail until they use `SASL_SSL`."
    )
    assert finding.fix.startswith(f"Set {advice}")
    fixed = anonymous.replace("tls: true", "tls: true, authentication: {type: scram-sha-512}")
    assert not audit({"kafka.yaml": fixed}, select=rules).findings


def test_value_of_a_chart_is_not_given_the_key_of_the_rendered_resource(audit: Audit) -> None:
    chart = {
        "Chart.yaml": "apiVersion: v2\nname: orders\nversion: 1.0.0\n",
        "values.yaml": "brokers: 2\n",
        "templates/kafka.yaml": ANONYMOUS_STRIMZI % "{{ .Values.brokers }}",
    }

    (finding,) = audit(chart, select=("broker-count-below-three",)).findings

    assert finding.locations[0].path == "values.yaml"
    assert finding.short_fix == "Raise the number of brokers to 3."
