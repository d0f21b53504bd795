"""Live audits of cloud Kafka services do not report what the provider guarantees as a problem."""

import json
from typing import Any

import pytest

from kafkalint import audit
from kafkalint.engine.report import Report
from kafkalint.model.facts.availability.running_losses import losses
from kafkalint.readers.live import model, notices, snapshot

CONFLUENT = "pkc-4r087.eu-central-1.aws.confluent.cloud"
SERVERLESS = "b{}-1ab2.c1.kafka-serverless.eu-central-1.amazonaws.com"
MSK = "b-{}.orders.1ab2c3.c4.kafka.eu-central-1.amazonaws.com"


def topic(name: str, replicas: int, **configs: str) -> dict[str, Any]:
    members = [*range(replicas)]
    return {
        "name": name,
        "partitions": [{"id": 0, "leader": 0, "replicas": members, "isr": members}],
        "configs": {
            key.replace("_", "."): {"value": text, "source": "DYNAMIC_TOPIC_CONFIG"}
            for key, text in configs.items()
        },
    }


def audit_hosts(hosts: list[str], **more: Any) -> Report:
    """Audit a snapshot whose brokers have these host names and expose no settings."""
    brokers = [
        {"id": number, "host": host, "port": 9092, "rack": str(number % 3)}
        for number, host in enumerate(hosts)
    ]
    plain = {
        "version": snapshot.VERSION,
        "complete": True,
        "security_protocol": "SASL_SSL",
        "brokers": brokers,
        **more,
    }
    taken = snapshot.from_json(json.dumps(plain).encode(), "snapshot.json")
    return audit.audit_clusters(
        [model.cluster(taken)], notices.snapshot_notices(taken), audit.Options()
    )


@pytest.mark.parametrize(
    ("hosts", "platform"),
    [
        ([f"b{n}-{CONFLUENT}" for n in range(6)], "confluent-cloud"),
        ([SERVERLESS.format(n) for n in (1, 2)], "msk-serverless"),
        ([MSK.format(n) for n in (1, 2, 3)], "msk"),
        (["kafka-1.example.com"], "live"),
        ([f"b1-{CONFLUENT}", "kafka-1.example.com"], "live"),
    ],
)
def test_cloud_is_detected_from_broker_hostnames(hosts: list[str], platform: str) -> None:
    assert audit_hosts(hosts).clusters[0].platform == platform


@pytest.mark.parametrize("host", [f"b{{}}-{CONFLUENT}", SERVERLESS])
def test_data_hidden_by_cloud_produces_no_finding(host: str) -> None:
    report = audit_hosts([host.format(number) for number in range(6)], topics=[topic("orders", 3)])
    assert [finding.rule.id for finding in report.active if finding.severity.word != "low"] == []


def test_cloud_topics_are_still_audited() -> None:
    hosts = [f"b{number}-{CONFLUENT}" for number in range(6)]
    weak = topic("orders", 3, min_insync_replicas="1")
    report = audit_hosts(hosts, topics=[weak])
    assert "min-isr-too-low" in {finding.rule.id for finding in report.active}


def refused(call: str, scope: str, kind: str, needs: str = "") -> dict[str, str]:
    return {"call": call, "scope": scope, "kind": kind, "error": "rejected", "needs": needs}


@pytest.mark.parametrize("host", [f"b{{}}-{CONFLUENT}", SERVERLESS])
@pytest.mark.parametrize(
    "refusal",
    [
        refused("DescribeLogDirs", "broker 0", "permission", "Describe on the cluster"),
        refused("DescribeLogDirs", "3 brokers", "timeout"),
        refused("DescribeConfigs", "broker 0", "error"),
        refused("DescribeConfigs", "cluster", "permission", "DescribeConfigs on the cluster"),
        refused("DescribeAcls", "cluster", "version", "0.11"),
    ],
    ids=lambda refusal: f"{refusal['call']} {refusal['kind']}",
)
def test_request_that_the_service_answers_for_nobody_is_no_gap(
    host: str, refusal: dict[str, str]
) -> None:
    hosts = [host.format(number) for number in range(3)]

    report = audit_hosts(hosts, topics=[topic("orders", 3)], principal="APIKEY", refusals=[refusal])

    assert not report.notices


def test_provisioned_msk_answers_for_log_directories() -> None:
    refusal = refused("DescribeLogDirs", "broker 0", "permission", "Describe on the cluster")

    assert audit_hosts([MSK.format(number) for number in range(3)], refusals=[refusal]).incomplete


@pytest.mark.parametrize("host", [f"b{{}}-{CONFLUENT}", SERVERLESS])
def test_denied_topic_is_a_gap_without_a_command_for_the_api_key(host: str) -> None:
    refusal = refused(
        "DescribeConfigs", "topic orders", "permission", "DescribeConfigs on the topic"
    )

    report = audit_hosts([host.format(0)], principal="APIKEY", refusals=[refusal])

    (notice,) = report.notices
    assert report.incomplete
    assert notice.message.endswith("it needs DescribeConfigs on the topic")


@pytest.mark.parametrize("racks", ["aaa", "aab"])
def test_racks_of_confluent_cloud_decide_nothing(racks: str) -> None:
    brokers = [
        {"id": number, "host": f"b{number}-{CONFLUENT}", "port": 9092, "rack": rack}
        for number, rack in enumerate(racks)
    ]

    report = audit_hosts([], brokers=brokers, topics=[topic("orders", 3)])

    assert not report.crashes
    assert "rack" not in {loss.kind for loss in losses(report.clusters[0])}
    assert report.checklist_of(report.clusters[0])["zones"].status == "unknown"
