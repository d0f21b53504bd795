"""The report on a running cluster draws only conclusions that the brokers' responses prove."""

from typing import Any

import pytest
from confluent_kafka import Producer
from invocation import Cli

from kafkalint.audit import Options
from kafkalint.cli.live import audit_snapshot
from kafkalint.engine.report import Report
from kafkalint.engine.requirements import Assessment
from kafkalint.readers.live.model import NOT_KAFKA, is_other_server
from kafkalint.readers.live.permissions import with_incomplete_lists
from kafkalint.readers.live.snapshot import Acl, Broker, Config, Refusal, Snapshot

STATIC = "STATIC_BROKER_CONFIG"
HIDDEN = Config(None, STATIC, sensitive=True)
EVERYONE = "allow.everyone.if.no.acl.found"
SECURED = {
    "zookeeper.connect": Config("zk:2181", STATIC),
    "listeners": Config("SASL_SSL://:9092", STATIC),
    "authorizer.class.name": Config("kafka.security.authorizer.AclAuthorizer", STATIC),
    "super.users": HIDDEN,
}
OPEN = SECURED | {"listeners": Config("PLAINTEXT://:9092", STATIC)}
MSK = "b-1.shop.kafka.eu-west-1.amazonaws.com"


def snapshot(
    configs: dict[str, Config] | None, api: str = "Metadata", host: str = "kafka", **fields: Any
) -> Snapshot:
    broker = Broker(1, host, 9092, configs=configs, api_versions={api: (0, 1)})
    fields = {"acls": (), "topics": (), "groups": ()} | fields
    return Snapshot(complete=True, brokers=(broker,), authorizer=True, **fields)


def audit_as_production(taken: Snapshot) -> Report:
    return audit_snapshot(taken, (), Options(environment="production"))


def acl_assessment(taken: Snapshot) -> Assessment:
    report = audit_as_production(taken)
    return report.checklist_of(report.clusters[0])["acls"]


def test_mock_cluster_of_librdkafka_is_not_kafka(cli: Cli) -> None:
    producer = Producer({"test.mock.num.brokers": 1, "log_level": 0})
    (broker,) = producer.list_topics(timeout=30).brokers.values()
    result = cli("live", "--no-probe", "--full", f"--bootstrap={broker.host}:{broker.port}")
    text = " ".join(result.stdout.split())
    assert str(NOT_KAFKA) in text
    assert "1 of 1 broker up" in text
    assert "needs Kafka" not in text


@pytest.mark.parametrize(("api", "expected"), [("DescribeAcls", False), ("DescribeCluster", True)])
def test_old_kafka_may_lack_requests(api: str, expected: bool) -> None:
    missing = Refusal("DescribeLogDirs", "broker 1", "version", "")
    assert is_other_server(snapshot(SECURED, api, refusals=(missing,))) is expected


def test_managed_service_may_omit_settings() -> None:
    assert not is_other_server(snapshot({}, host="b0.confluent.cloud"))


def test_other_server_is_checked_without_kafka_defaults() -> None:
    configs = {"default.replication.factor": Config("1")}
    report = audit_as_production(with_incomplete_lists(snapshot(configs)))
    rules = {finding.rule.id for finding in report.findings}
    assert "replication-factor-below-two" in rules
    assert rules.isdisjoint({"zookeeper-mode-deprecated", "authorizer-missing"})
    assert [notice.kind for notice in report.notices] == ["skipped"]


@pytest.mark.parametrize(
    ("kind", "hint"),
    [("permission", "permissions"), ("timeout", "retry"), ("version", "not-reported")],
)
def test_hint_follows_the_failure(kind: str, hint: str) -> None:
    failure = Refusal("DescribeConfigs", "broker 1", kind, "")
    assert acl_assessment(snapshot(None, refusals=(failure,))).hint == hint


@pytest.mark.parametrize(("host", "hint"), [("kafka", "against-or-remove"), (MSK, "against")])
def test_hidden_default_is_removed_only_where_kafka_denies(host: str, hint: str) -> None:
    assert acl_assessment(snapshot(SECURED | {EVERYONE: HIDDEN}, host=host)).hint == hint
    assert acl_assessment(snapshot(SECURED)).status == "met"


def test_anonymous_permission_without_an_acl_fails_the_requirement() -> None:
    fields: Any = {"security_protocol": "PLAINTEXT", "authorized_operations": ("CREATE",)}
    grant = Acl("CLUSTER", "kafka-cluster", "LITERAL", "User:ANONYMOUS", "*", "CREATE", "ALLOW")
    assert acl_assessment(snapshot(OPEN, **fields)).status == "not-met"
    assert acl_assessment(snapshot(OPEN, acls=(grant,), **fields)).status != "not-met"


def test_rules_about_files_do_not_pass() -> None:
    report = audit_as_production(snapshot(SECURED))
    passed = {check.rule.id: check.rule.group for check in report.passed}
    assert "authorizer-missing" in passed
    assert passed.keys().isdisjoint({"image-withdrawn", "volume-misses-log-dir"})
    assert {"containers", "kubernetes", "swarm"}.isdisjoint(passed.values())
