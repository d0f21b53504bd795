"""Live audits of MSK and Confluent Cloud ignore settings and topics that the service manages."""

from pathlib import Path

import pytest
from invocation import Cli
from kraft_snapshots import configs, kraft
from msgspec.structs import replace
from msk_snapshots import msk, topic
from ready_clusters import EXAMPLES

from kafkalint import audit
from kafkalint.cli.running_cluster import ConnectionOptions
from kafkalint.engine.report import Report
from kafkalint.readers.live import model, notices
from kafkalint.readers.live import snapshot as live

pytestmark = pytest.mark.usefixtures("tree")

PLAINTEXT_REPLICATION = {"inter.broker.listener.name": "REPLICATION"}
LISTENER_KEYS = ("listeners", "advertised.listeners")


def audit_snapshot(snapshot: live.Snapshot, *against: str) -> Report:
    unread = notices.snapshot_notices(snapshot)
    report = audit.audit_running(model.cluster(snapshot), unread, against, audit.Options())
    assert not report.crashes
    return report


def statuses(report: Report, *names: str) -> str:
    checklist = report.checklist_of(report.clusters[0])
    return " ".join(row.status for name, row in checklist.items() if name in names)


@pytest.mark.slow
@pytest.mark.parametrize(
    "snapshot",
    [
        msk("CLIENT_IAM"),
        msk("CLIENT_IAM", "CLIENT_IAM_VPCE"),
        msk("CLIENT_IAM", omitted=LISTENER_KEYS),
        msk("CLIENT_IAM", omitted=["listener.security.protocol.map", "inter.broker.listener.name"]),
        msk("CLIENT_IAM", omitted=["min.insync.replicas", "default.replication.factor"]),
        replace(
            msk("CLIENT_IAM"),
            quorum=None,
            refusals=(live.Refusal("DescribeQuorum", "cluster", "permission", ""),),
        ),
    ],
    ids=["complete", "multi-VPC", "no listeners", "no protocols", "no defaults", "no quorum"],
)
def test_msk_example_passes_and_is_ready_with_its_files(
    snapshot: live.Snapshot, monkeypatch: pytest.MonkeyPatch, cli: Cli
) -> None:
    monkeypatch.setattr(ConnectionOptions, "take", lambda *_: snapshot)
    bootstrap = f"--bootstrap={snapshot.bootstrap[0]}"

    assert cli("live", bootstrap, "--fail-on=medium").status == 0
    assert cli("live", bootstrap, f"--against={EXAMPLES / 'msk'}", "--require-ready").status == 0
    assert cli("can-stop", bootstrap, "zone:euc1-az1").status == 0


def probed(listener: str, *, is_open: bool) -> live.Snapshot:
    certificate = None if is_open else "required"
    probe = live.Probe(
        1, "b-1", 9094, listener, accepts_unauthenticated=is_open, client_certificate=certificate
    )
    return replace(msk("CLIENT_SECURE"), probes=(probe,))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("snapshot", "expected"),
    [
        (msk("CLIENT_IAM"), "met met met"),
        (msk("CLIENT_SASL_SCRAM", omitted=["allow.everyone.if.no.acl.found"]), "met met unknown"),
        (msk("CLIENT_IAM", "CLIENT"), "not-met not-met unknown"),
        (
            msk("CLIENT_IAM", settings=PLAINTEXT_REPLICATION),
            "not-met not-met met",
        ),
        (msk("CLIENT_IAM", omitted=LISTENER_KEYS), "unknown unknown unknown"),
        (msk("CLIENT_SECURE"), "met unknown unknown"),
        (probed("CLIENT_SECURE", is_open=False), "met met unknown"),
        (probed("CLIENT_SECURE", is_open=True), "met not-met unknown"),
        (probed("REPLICATION_SECURE", is_open=True), "met not-met unknown"),
    ],
)
def test_listeners_decide_the_security_of_msk(snapshot: live.Snapshot, expected: str) -> None:
    assert statuses(audit_snapshot(snapshot), "tls", "authentication", "acls") == expected


@pytest.mark.slow
@pytest.mark.parametrize(
    ("snapshot", "requirement"),
    [
        (replace(msk("CLIENT_SASL_SCRAM", omitted=LISTENER_KEYS), principal="audit"), "acls"),
        (msk("CLIENT_SECURE", omitted=LISTENER_KEYS), "authentication"),
        (msk("CLIENT_IAM", settings=PLAINTEXT_REPLICATION, omitted=LISTENER_KEYS), "tls"),
    ],
)
def test_files_do_not_override_the_little_that_brokers_show(
    snapshot: live.Snapshot, requirement: str
) -> None:
    assert statuses(audit_snapshot(snapshot, str(EXAMPLES / "msk")), requirement) != "met"


def test_name_of_a_topic_does_not_make_a_cluster_managed() -> None:
    snapshot = replace(kraft([1], [1], {}), topics=(topic("__amazon_msk_canary", (1,)),))

    assert model.cluster(snapshot).managed is None


def test_racks_of_msk_are_zones() -> None:
    one_zone = msk("CLIENT_IAM", settings={"broker.rack": "euc1-az1"})

    assert statuses(audit_snapshot(msk("CLIENT_IAM")), "zones") == "met"
    assert statuses(audit_snapshot(one_zone), "zones") == "not-met"


def test_msk_is_recognized_behind_a_custom_domain() -> None:
    snapshot = msk("CLIENT_SASL_SCRAM")
    brokers = tuple(replace(broker, host="kafka.example.com") for broker in snapshot.brokers or ())

    cluster = model.cluster(replace(snapshot, brokers=brokers, bootstrap=(), topics=()))

    assert cluster.platform == "msk"


def test_plan_leaves_the_canary_alone(cli: Cli) -> None:
    topics = (topic("__amazon_msk_canary", (1, 2)), topic("orders", (1, 2)))
    Path("cluster.json").write_bytes(live.to_json(replace(msk("CLIENT_IAM"), topics=topics)))

    cli("plan", "--from-snapshot=cluster.json", "--out=out")

    moves = Path("out/reassign-001.json").read_text()
    assert "orders" in moves
    assert "canary" not in moves


def test_denial_lists_the_iam_action() -> None:
    permission = live.Permission("DescribeConfigs", "topic")
    denial = live.Refusal(
        "DescribeConfigs", "topic orders", "permission", "", permission=permission
    )

    (notice,) = notices.snapshot_notices(replace(msk("CLIENT_IAM"), refusals=(denial,)))

    assert notice.message.endswith("it needs kafka-cluster:DescribeTopicDynamicConfiguration")


def test_aiven_is_recognized_by_its_bootstrap_name_and_keeps_its_internal_listeners() -> None:
    listeners = "SSL://192.0.2.1:21401,PLAINTEXT://shop-1.aiven.local:21400"
    settings = configs({"listeners": listeners, "ssl.client.auth": "required"})
    broker = live.Broker(1, "192.0.2.1", 21401, configs=settings)

    report = audit_snapshot(
        live.Snapshot(bootstrap=("shop.aivencloud.com:21401",), brokers=(broker,))
    )

    assert statuses(report, "tls", "authentication") == "met met"


CONFLUENT_FILES = """
resource "confluent_kafka_cluster" "shop" {
  availability = "MULTI_ZONE"
  standard {}
}
resource "confluent_kafka_topic" "orders" {
  kafka_cluster { id = confluent_kafka_cluster.shop.id }
  topic_name       = "orders"
  partitions_count = 1
}
resource "confluent_kafka_acl" "shop" {
  kafka_cluster { id = confluent_kafka_cluster.shop.id }
  resource_type = "TOPIC"
  resource_name = "orders"
  pattern_type  = "LITERAL"
  principal     = "User:sa-shop"
  host          = "*"
  operation     = "WRITE"
  permission    = "ALLOW"
}
"""


def confluent_cloud(principal: str = "User:1234") -> live.Snapshot:
    brokers = tuple(
        live.Broker(number, f"b{number}-pkc-1.confluent.cloud", 9092, str(number))
        for number in (1, 2, 3)
    )
    acl = live.Acl("TOPIC", "orders", "LITERAL", principal, "*", "WRITE", "ALLOW")
    topics = (topic("orders"), topic("dlq-lcc-1a2b"))
    return live.Snapshot(complete=True, brokers=brokers, topics=topics, acls=(acl,))


@pytest.mark.parametrize(("availability", "status"), [("MULTI", "met"), ("SINGLE", "not-met")])
def test_files_decide_the_zones_of_confluent_cloud(availability: str, status: str) -> None:
    Path("main.tf").write_text(CONFLUENT_FILES.replace("MULTI", availability))

    assert statuses(audit_snapshot(confluent_cloud(), "."), "zones") == status


@pytest.mark.parametrize(("principal", "differs"), [("User:1234", False), ("User:sa-other", True)])
def test_numeric_ids_and_connector_topics_are_no_drift(principal: str, differs: bool) -> None:
    Path("main.tf").write_text(CONFLUENT_FILES)

    report = audit_snapshot(confluent_cloud(principal), ".")

    assert any(finding.rule.group == "drift" for finding in report.active) == differs


def test_customer_is_not_asked_to_start_a_broker() -> None:
    report = audit_snapshot(replace(confluent_cloud(), topics=(topic("orders", (1, 2, 4)),)))

    (finding,) = [finding for finding in report.active if finding.rule.id == "broker-down"]
    assert "contact its support" in finding.fix
