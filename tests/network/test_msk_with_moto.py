"""`kafkalint live --msk` with moto: what lies around a cluster, as AWS keeps it.

moto knows subnets, security groups, alarms and MSK clusters, but little of what is in these;
what it cannot answer is refused here, as AWS would refuse it without the permission.
"""

from __future__ import annotations

import base64
import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import boto3
import pytest
from aws_account import out_of_reach, refused
from botocore.client import BaseClient
from moto import mock_aws

from kafkalint import audit
from kafkalint.cli import run
from kafkalint.engine.findings import Report
from kafkalint.network.aws import account
from kafkalint.network.client.connection_settings import Settings
from kafkalint.network.client.sasl import bearer_token

pytestmark = pytest.mark.conformance

REGION = "eu-central-1"
NOT_IN_MOTO = frozenset(
    {
        "DescribeConfigurationRevision",
        "DescribeScalableTargets",
        "DescribeScalingPolicies",
        "GetBootstrapBrokers",
        "GetClusterPolicy",
        "ListScramSecrets",
        "ListTopics",
    }
)


class Session:
    """boto3's clients, behind which moto answers."""

    region = REGION

    def client_of(self, service: str, region: str) -> Any:
        client = boto3.client(service, region_name=region)
        client.meta.events.register("before-call", self._refuse)
        return client

    def _refuse(self, model: Any, **_: Any) -> None:
        if model.name in NOT_IN_MOTO:
            raise refused()


@pytest.fixture(autouse=True)
def aws(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    for name in ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN"):
        monkeypatch.setenv(name, "testing")
    monkeypatch.delenv("AWS_PROFILE", raising=False)
    with mock_aws():
        yield


def make(zones: str, range_: str) -> None:
    """A cluster of three brokers over `zones`, whose security group lets `range_` in."""
    ec2 = boto3.client("ec2", region_name=REGION)
    vpc = ec2.create_vpc(CidrBlock="10.0.0.0/16")["Vpc"]["VpcId"]
    subnets = [
        ec2.create_subnet(
            VpcId=vpc, CidrBlock=f"10.0.{number}.0/24", AvailabilityZone=f"{REGION}{zone}"
        )["Subnet"]["SubnetId"]
        for number, zone in enumerate(zones)
    ]
    group = ec2.create_security_group(GroupName="kafka", Description="kafka", VpcId=vpc)["GroupId"]
    ec2.authorize_security_group_ingress(
        GroupId=group,
        IpPermissions=[
            {
                "IpProtocol": "tcp",
                "FromPort": 9098,
                "ToPort": 9098,
                "IpRanges": [{"CidrIp": range_}],
            }
        ],
    )
    boto3.client("kafka", region_name=REGION).create_cluster_v2(
        ClusterName="orders",
        Provisioned={
            "BrokerNodeGroupInfo": {
                "ClientSubnets": subnets,
                "InstanceType": "kafka.m7g.large",
                "SecurityGroups": [group],
            },
            "KafkaVersion": "3.9.x",
            "NumberOfBrokerNodes": 3,
        },
    )


def alarm_without_action() -> None:
    boto3.client("cloudwatch", region_name=REGION).put_metric_alarm(
        AlarmName="offline",
        Namespace="AWS/Kafka",
        MetricName="OfflinePartitionsCount",
        Dimensions=[{"Name": "Cluster Name", "Value": "orders"}],
        Statistic="Maximum",
        ComparisonOperator="GreaterThanThreshold",
        Threshold=0,
        Period=60,
        EvaluationPeriods=1,
    )


def report() -> Report:
    seen = account.audit_account(account.ClusterChoice("orders"), None, out_of_reach, Session())
    return audit.audit_clusters(seen.clusters, seen.notices, audit.Options())


def rules(found: Report) -> set[str]:
    return {finding.rule.id for finding in found.active}


def test_a_cluster_in_three_zones_behind_a_closed_group() -> None:
    make("abc", "10.0.0.0/16")
    found = rules(report())
    assert not found & {"brokers-in-too-few-zones", "security-group-open", "alert-without-action"}


def test_public_security_group_is_reported() -> None:
    make("abc", "0.0.0.0/0")
    assert "security-group-open" in rules(report())


def test_alarm_without_action_is_reported() -> None:
    make("abc", "10.0.0.0/16")
    alarm_without_action()
    assert "alert-without-action" in rules(report())


def test_failed_request_is_reported_by_action() -> None:
    make("abc", "10.0.0.0/16")
    said = " ".join(notice.message for notice in report().notices)
    assert "kafka:ListTopics" in said and "kafka:DescribeConfigurationRevision" in said


def test_hint_for_outputs_leads_to_a_live_report(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    make("abc", "10.0.0.0/16")
    (created,) = boto3.client("kafka", region_name=REGION).list_clusters_v2()["ClusterInfoList"]
    arn = f"arn:aws:kafka:{REGION}:123456789012:cluster/orders/6f1c2a9e-77d0-4b1a-9c55-0e8d-4"
    call = BaseClient._make_api_call

    def respond(client: Any, operation: str, arguments: dict[str, Any]) -> Any:
        if operation in NOT_IN_MOTO:
            raise refused()
        if arguments.get("ClusterArn") == arn:  # moto's ARNs lack the cluster's name
            arguments = {**arguments, "ClusterArn": created["ClusterArn"]}
        return call(client, operation, arguments)

    monkeypatch.setattr(BaseClient, "_make_api_call", respond)
    monkeypatch.chdir(tmp_path)
    output = {"sensitive": False, "type": "string", "value": arn}
    Path("stack.json").write_text(json.dumps({"bus": output}))
    run(["check", "stack.json"])
    (command,) = re.findall(r"`kafkalint (live --msk .*)`", capsys.readouterr().out)

    run([*command.split(), "--format=json=report.json"])

    (cluster,) = json.loads(Path("report.json").read_text())["clusters"]
    statuses = {row["id"]: row["status"] for row in cluster["requirements"]}
    assert cluster["name"] == "orders"
    assert statuses["quorum"] == statuses["zones"] == "met"


def test_accounts_share_a_report_and_one_denies_access(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    accounts = {"shop": "111111111111", "finance": "222222222222", "legal": "333333333333"}
    with monkeypatch.context() as patch:
        patch.setenv("MOTO_ACCOUNT_ID", accounts["shop"])
        make("abc", "0.0.0.0/0")
        patch.setenv("MOTO_ACCOUNT_ID", accounts["finance"])
        make("abc", "10.0.0.0/16")
        alarm_without_action()
    call, callers, tokens = BaseClient._make_api_call, set(), []

    def respond(client: Any, operation: str, arguments: dict[str, Any]) -> Any:
        if operation == "AssumeRole":
            callers.add(client._get_credentials().access_key)
        if operation == "GetBootstrapBrokers":
            return {"BootstrapBrokerStringSaslIam": "b-1.invalid:9098"}
        if operation in NOT_IN_MOTO or accounts["legal"] in arguments.get("RoleArn", ""):
            raise refused()
        return call(client, operation, arguments)

    def take(_: object, settings: Settings) -> Any:
        assert settings.sasl and settings.sasl.tokens
        tokens.append(base64.urlsafe_b64decode(bearer_token(settings.sasl.tokens) + "=="))
        return out_of_reach(settings)

    monkeypatch.setattr(BaseClient, "_make_api_call", respond)
    monkeypatch.setattr("kafkalint.cli.running_cluster.ConnectionOptions.take", take)
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("AWS_SHARED_CREDENTIALS_FILE", "credentials")
    Path("credentials").write_text("[hub]\naws_access_key_id=hub\naws_secret_access_key=testing\n")
    shared = {"msk": "orders", "region": REGION, "profile": "hub"}
    clusters: dict[str, Any] = {
        name: {"live": {**shared, "role": f"arn:aws:iam::{number}:role/audit"}}
        for name, number in accounts.items()
    }
    Path("main.tf").write_text((Path(__file__).parents[2] / "examples/msk/main.tf").read_text())
    clusters["shop"]["path"] = "main.tf"
    Path(".kafkalint.yaml").write_text(json.dumps({"clusters": clusters}))

    status = run(["live", "--all", "--fail-on=never", "--format=json=report.json"])

    result = json.loads(Path("report.json").read_text())
    assert status == 3
    assert [cluster["id"] for cluster in result["clusters"]] == ["shop", "finance"]
    assert [cluster["name"] for cluster in result["unread_clusters"]] == ["legal"]
    for rule, name in {"security-group-open": "shop", "alert-without-action": "finance"}.items():
        assert {x["cluster"] for x in result["findings"] if x["rule"] == rule} == {name}
    assert callers == {"hub"}
    assert [b"X-Amz-Credential=ASIA" in url for url in tokens] == [True, True]


def test_requests_are_logged_without_credentials(caplog: pytest.LogCaptureFixture) -> None:
    make("abc", "10.0.0.0/16")

    with caplog.at_level("DEBUG", "kafkalint"):
        report()

    assert f"request ec2:DescribeSubnets to AWS {REGION}: " in caplog.text
    assert "testing" not in caplog.text
