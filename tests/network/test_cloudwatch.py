"""Reading an MSK cluster's health from CloudWatch (moto) when its brokers are unreachable."""

import json
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import boto3
import jsonschema
import pytest
from aws_account import client_error, unreachable_brokers
from botocore.client import BaseClient
from invocation import run_cli
from moto import mock_aws
from test_msk_account import ARN, REGION, account, provisioned

from kafkalint.network.aws import cloudwatch

pytestmark = [pytest.mark.conformance, pytest.mark.usefixtures("tree")]

SCHEMAS = Path(__file__).parents[2] / "schemas"
MSK = ("--msk", ARN)
HEALTH_RULES = {path.stem for path in (SCHEMAS.parent / "rules/health").glob("*.yaml")}
COUNTS = ("offline", "under_min_isr", "under_replicated", "worst_lag")


class Aws:
    """A simulated AWS account with one MSK cluster that meets all requirements.

    moto serves the CloudWatch metrics, and `answers` holds the responses to other AWS calls.
    """

    def __init__(self) -> None:
        self.info = provisioned()
        self.answers: dict[str, Any] = {
            operation: answer for (_, operation), answer in account(self.info).answers.items()
        }
        del self.answers["ListMetrics"], self.answers["GetMetricData"]
        self.answers["GetClusterPolicy"] = client_error("NotFoundException")
        self.calls: list[str] = []
        self.now = datetime.now(UTC)
        self._client = boto3.client("cloudwatch", region_name=REGION)

    def put(self, metric: str, *samples: float, age: int = 2, **labels: object) -> None:
        names = {
            "cluster": "Cluster Name",
            "broker": "Broker ID",
            "group": "Consumer Group",
            "topic": "Topic",
        }
        labels = {"cluster": "orders", **labels}
        point = {
            "MetricName": metric,
            "Dimensions": [{"Name": names[key], "Value": str(labels[key])} for key in labels],
            "Timestamp": self.now - timedelta(minutes=age),
        }
        data = [{**point, "Value": sample} for sample in samples]
        self._client.put_metric_data(Namespace="AWS/Kafka", MetricData=data)

    def put_healthy(self, age: int = 2, brokers: tuple[int, ...] = (1, 2, 3)) -> None:
        self.put("ActiveControllerCount", 0, 1, 0, age=age)
        self.put("GlobalPartitionCount", 0, 120, 0, age=age)
        self.put("OfflinePartitionsCount", 0, 0, 0, age=age)
        self.put("SumOffsetLag", 12, age=age, group="billing", topic="orders")
        for broker in brokers:
            self.put("UnderMinIsrPartitionCount", 0, age=age, broker=broker)
            self.put("UnderReplicatedPartitions", 0, age=age, broker=broker)
            self.put("KafkaDataLogsDiskUsed", 40 + broker, age=age, broker=broker)


@pytest.fixture
def aws(monkeypatch: pytest.MonkeyPatch) -> Iterator[Aws]:
    call = BaseClient._make_api_call

    def respond(client: Any, operation: str, arguments: dict[str, Any]) -> Any:
        simulated.calls.append(operation)
        answer = simulated.answers.get(operation)
        if isinstance(answer, Exception):
            raise answer
        if callable(answer):
            return answer(arguments)
        return answer or call(client, operation, arguments)

    monkeypatch.delenv("AWS_PROFILE", raising=False)
    monkeypatch.setattr(BaseClient, "_make_api_call", respond)
    monkeypatch.setattr(
        "kafkalint.cli.running_cluster.ConnectionOptions.take", staticmethod(unreachable_brokers)
    )
    with mock_aws():
        simulated = Aws()
        yield simulated


class LiveReport:
    """The exit status and reports of one run of `kafkalint live` with the given options."""

    def __init__(self, *options: str) -> None:
        formats = ("json", "text", "markdown", "html", "prometheus")
        format_options = [f"--format={name}={name}" for name in formats]
        self.status = run_cli("live", *options, *format_options).status
        self.output = {name: Path(name).read_text() for name in formats}
        report = json.loads(self.output["json"])
        jsonschema.validate(report, json.loads((SCHEMAS / "report.schema.json").read_text()))
        assert "bug" not in {notice["kind"] for notice in report["notices"]}
        cluster = report["clusters"][0]
        self.state = cluster["state"]
        self.counts = [self.state[name] for name in COUNTS]
        self.quorum = cluster["requirements"][0]["status"]
        self.notices = " ".join(notice["message"] for notice in report["notices"])
        self.findings = [
            (finding["severity"], finding["message"])
            for finding in report["findings"]
            if finding["rule"] in HEALTH_RULES
        ]


def test_healthy_cluster_shows_its_state_with_source_and_age(aws: Aws) -> None:
    aws.put_healthy()
    aws.put("SumOffsetLag", 900_000, cluster="clicks", group="search", topic="views")
    report = LiveReport(*MSK)
    assert (report.status, report.findings, report.counts) == (0, [], [0, 0, 0, 12])
    # CloudWatch dates a sample at the start of its minute.
    oldest = aws.now - timedelta(minutes=3, seconds=1)
    assert 120 <= report.state["age_seconds"] <= (datetime.now(UTC) - oldest).total_seconds()
    for name in ("text", "markdown", "html"):
        assert "minutes old" in report.output[name]
        assert "43% used on broker 3" in report.output[name]
    assert 'kafkalint_up{cluster="orders"} 1' in report.output["prometheus"]
    assert 'kafkalint_offline_partitions{cluster="orders"} 0' in report.output["prometheus"]
    assert "kafkalint_brokers_down{" not in report.output["prometheus"]
    assert "분 전" in LiveReport(*MSK, "--lang=ko").output["text"]


def test_offline_partitions_are_critical_even_if_other_calls_are_denied(aws: Aws) -> None:
    aws.put_healthy()
    aws.put("OfflinePartitionsCount", 4, 4, 4)
    aws.answers["DescribeConfigurationRevision"] = client_error()
    report = LiveReport(*MSK)
    assert report.status == 1
    assert report.findings == [("critical", "CloudWatch reports 4 offline partitions.")]


def test_brokers_and_topics_are_added_but_samples_are_not(aws: Aws) -> None:
    aws.put_healthy()
    aws.put("UnderReplicatedPartitions", 5, 5, broker=1)
    aws.put("UnderReplicatedPartitions", 2, broker=2)
    aws.put("UnderMinIsrPartitionCount", 1, broker=2)
    aws.put("SumOffsetLag", 50_000, 50_000, group="billing", topic="refunds")
    report = LiveReport(*MSK)
    assert report.counts == [0, 1, 7, 50_012]
    assert [severity for severity, _ in report.findings] == ["critical", "high", "medium"]
    assert "Losing a broker" not in report.output["text"]


def test_resolved_problem_is_not_reported(aws: Aws) -> None:
    aws.put("OfflinePartitionsCount", 4, age=3)
    aws.put_healthy()
    assert LiveReport(*MSK).findings == []


@pytest.mark.parametrize(("used", "severity", "free"), [(85.2, "high", 14), (97, "critical", 3)])
def test_full_disk_is_reported(aws: Aws, used: float, severity: str, free: int) -> None:
    aws.put_healthy()
    aws.put("KafkaDataLogsDiskUsed", used, broker=2)
    message = f"EBS on broker 2 has {free}% free space (CloudWatch)."
    assert LiveReport(*MSK, "--full").findings == [(severity, message)]


@pytest.mark.parametrize("has_old_data", [False, True])
def test_missing_or_old_data_is_unknown(aws: Aws, has_old_data: bool) -> None:
    if has_old_data:
        aws.put_healthy(age=30)
        aws.put("OfflinePartitionsCount", 4, age=30)
    report = LiveReport(*MSK)
    assert (report.status, report.quorum, report.counts) == (0, "met", [None] * 4)
    assert report.output["text"].count("unknown: no data in the last 10 minutes") == 4
    assert 'kafkalint_up{cluster="orders"} 0' in report.output["prometheus"]


@pytest.mark.parametrize(
    ("operation", "counts"), [("GetMetricData", [None] * 4), ("ListMetrics", [0, 0, 0, None])]
)
def test_denied_permission_is_named_and_leaves_the_audit_complete(
    aws: Aws, operation: str, counts: list[int | None]
) -> None:
    aws.put_healthy()
    aws.answers[operation] = client_error()
    report = LiveReport(*MSK)
    assert (report.status, report.quorum, report.counts) == (0, "met", counts)
    assert f"allow cloudwatch:{operation}" in report.notices


def test_broker_that_stopped_reporting_makes_zero_unknown(aws: Aws) -> None:
    aws.put_healthy(age=7)
    aws.put_healthy(brokers=(1, 2))
    aws.put("UnderReplicatedPartitions", 6, broker=1)
    report = LiveReport(*MSK)
    assert report.counts == [0, None, 6, 12]
    assert report.state["incomplete"]["disks"] == "no data from broker 3"


def test_silent_broker_is_not_named_if_it_may_have_been_removed(aws: Aws) -> None:
    aws.put_healthy(brokers=(1, 5))
    assert LiveReport(*MSK).state["incomplete"]["disks"] == "data from only 2 of 3 brokers"


def test_full_disk_is_reported_after_its_broker_stopped(aws: Aws) -> None:
    aws.put("KafkaDataLogsDiskUsed", 100, age=7, broker=3)
    aws.put_healthy(brokers=(1, 2))
    assert [severity for severity, _ in LiveReport(*MSK).findings] == ["critical"]


def test_broker_ids_may_have_gaps(aws: Aws) -> None:
    aws.put_healthy(brokers=(1, 5, 6))
    assert LiveReport(*MSK).counts == [0, 0, 0, 12]


@pytest.mark.parametrize(
    ("version", "minutes", "has_active"),
    [
        pytest.param("3.9.x", [(0, 0, 0), (0, 0, 0)], False, id="proven"),
        pytest.param("3.9.x", [(0, 1, 0), (0,)], True, id="samples-still-arriving"),
        pytest.param("3.9.x", [(0, 1, 0), (0, 0, 0)], None, id="election"),
        pytest.param("3.9.x", [(0, 0), (0, 0)], None, id="silent-broker"),
        pytest.param("3.9.x.kraft", [(0, 0, 0), (0, 0, 0)], None, id="kraft"),
    ],
)
def test_missing_controller_needs_proof(
    aws: Aws, version: str, minutes: list[tuple[int, ...]], has_active: bool | None
) -> None:
    aws.info["Provisioned"]["CurrentBrokerSoftwareInfo"]["KafkaVersion"] = version
    for age, samples in zip((3, 2), minutes, strict=True):
        aws.put("ActiveControllerCount", *samples, age=age)
        aws.put("OfflinePartitionsCount", 0, age=age)
    report = LiveReport(*MSK)
    assert report.state["controllers"]["has_active"] is has_active
    assert report.quorum == ("not-met" if has_active is False else "met")
    assert report.state["offline"] == (0 if has_active else None)


def test_express_publishes_no_partition_health_or_disk_usage(aws: Aws) -> None:
    aws.info["Provisioned"]["BrokerNodeGroupInfo"]["InstanceType"] = "express.m7g.large"
    aws.put("ActiveControllerCount", 1)
    aws.put("GlobalPartitionCount", 120)
    report = LiveReport(*MSK)
    assert report.state["controllers"]["has_active"]
    assert report.output["text"].count("unknown: not published by MSK Express") == 2


def test_serverless_publishes_only_the_lag_of_each_partition(aws: Aws) -> None:
    del aws.info["Provisioned"]
    aws.info.update(ClusterType="SERVERLESS", Serverless={"VpcConfigs": []})
    aws.put("SumOffsetLag", 10, 20, group="billing", topic="orders")
    report = LiveReport(*MSK)
    assert (report.quorum, report.counts) == ("met", [None, None, None, 30])
    assert report.output["text"].count("not published by MSK Serverless") == 3


def test_many_groups_are_listed_in_pages_and_read_in_batches(aws: Aws) -> None:
    for number in range(510):
        aws.put("SumOffsetLag", number, group=f"reader-{number:03}", topic="orders")
    assert LiveReport(*MSK).state["worst_lag"] == 509
    assert aws.calls.count("GetMetricData") == 2


def test_groups_beyond_the_limit_make_lag_incomplete(
    aws: Aws, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(cloudwatch, "MAX_LAG_SERIES", 1)
    for group in ("billing", "search"):
        aws.put("SumOffsetLag", 0, group=group, topic="orders")
    report = LiveReport(*MSK)
    assert report.state["worst_lag"] is None
    assert "only 1 of 2" in report.notices


@pytest.mark.parametrize(("status", "has_active"), [("Complete", True), ("InternalError", None)])
def test_series_counts_only_if_its_last_page_is_complete(
    aws: Aws, status: str, has_active: bool | None
) -> None:
    def page(arguments: dict[str, Any]) -> dict[str, Any]:
        result = {"Id": arguments["MetricDataQueries"][0]["Id"], "StatusCode": status}
        if "NextToken" in arguments:
            return {"MetricDataResults": [result]}
        result.update(StatusCode="PartialData", Timestamps=[datetime.now(UTC)], Values=[1.0])
        return {"MetricDataResults": [result], "NextToken": "next"}

    aws.answers["GetMetricData"] = page
    assert LiveReport(*MSK).state["controllers"]["has_active"] is has_active


def test_snapshot_keeps_the_metrics_and_their_age(aws: Aws) -> None:
    aws.put_healthy()
    aws.put("OfflinePartitionsCount", 4)
    aws.put("KafkaDataLogsDiskUsed", 97, broker=2)
    live = LiveReport(*MSK, "--snapshot=saved.json")
    saved = json.loads(Path("saved.json").read_text())
    jsonschema.validate(saved, json.loads((SCHEMAS / "snapshot.schema.json").read_text()))
    yesterday = datetime.fromisoformat(saved["taken_at"]) - timedelta(days=1)
    saved["taken_at"] = yesterday.isoformat()
    for series in saved["cloudwatch"]["series"]:
        series["points"] = {int(time) - 86_400_000: n for time, n in series["points"].items()}
    Path("saved.json").write_text(json.dumps(saved))

    replayed = LiveReport("--from-snapshot=saved.json", "--show=passed")

    assert (replayed.state, replayed.findings) == (live.state, live.findings)
    assert "only CloudWatch metrics" in replayed.notices


@pytest.mark.parametrize("source", [MSK, ("--from-snapshot=saved.json",)])
def test_can_stop_and_plan_ignore_metrics(aws: Aws, source: tuple[str, ...]) -> None:
    aws.put_healthy()
    aws.put("KafkaDataLogsDiskUsed", 97, broker=2)
    LiveReport(*MSK, "--snapshot=saved.json")
    aws.calls.clear()
    assert run_cli("can-stop", *source, "1").status == 3
    assert run_cli("plan", *source, "--out=plan").status == 3
    assert not any("disk-nearly-full" in path.read_text() for path in Path().glob("plan/*"))
    assert "GetMetricData" not in aws.calls


def test_each_cluster_of_an_account_has_its_own_findings(aws: Aws) -> None:
    other = {**aws.info, "ClusterName": "clicks", "ClusterArn": ARN.replace("orders", "clicks")}
    aws.answers["ListClustersV2"] = {"ClusterInfoList": [aws.info, other]}
    aws.put("OfflinePartitionsCount", 4)
    aws.put("OfflinePartitionsCount", 9, cluster="clicks")
    report = LiveReport("--msk=all", f"--region={REGION}")
    assert sorted(message for _, message in report.findings) == [
        "CloudWatch reports 4 offline partitions.",
        "CloudWatch reports 9 offline partitions.",
    ]
