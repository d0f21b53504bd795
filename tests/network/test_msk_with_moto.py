"""`kafkalint live --msk` on subnets, security groups, alarms and clusters simulated by moto.

Operations that moto does not implement are denied, as AWS denies a call without permission.
"""

import base64
import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import boto3
import pytest
from aws_account import client_error, unreachable_brokers
from botocore.client import BaseClient
from invocation import Cli
from moto import mock_aws
from moto.kafka.models import kafka_backends

from kafkalint import audit
from kafkalint.engine.report import Report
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
    """An AWS session whose boto3 clients call moto and deny the operations that moto lacks."""

    region = REGION

    def client_of(self, service: str, region: str) -> Any:
        client = boto3.client(service, region_name=region)
        client.meta.events.register("before-call", self._refuse)
        return client

    def _refuse(self, model: Any, **_: Any) -> None:
        if model.name in NOT_IN_MOTO:
            raise client_error()


@pytest.fixture(autouse=True)
def aws(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    for name in ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN"):
        monkeypatch.setenv(name, "testing")
    monkeypatch.delenv("AWS_PROFILE", raising=False)
    with mock_aws():
        yield


def create_cluster(zones: str, allowed_cidr: str) -> None:
    """Create a three-broker MSK cluster in `zones` whose security group allows `allowed_cidr`."""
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
                "IpRanges": [{"CidrIp": allowed_cidr}],
            }
        ],
    )
    created = boto3.client("kafka", region_name=REGION).create_cluster_v2(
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
    arn = created["ClusterArn"]
    backend = kafka_backends[arn.split(":")[4]][REGION]
    backend.clusters[arn].state = "ACTIVE"  # moto leaves every cluster in CREATING.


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
    collected = account.audit_account(
        account.ClusterChoice("orders"), None, unreachable_brokers, Session()
    )
    return audit.audit_clusters(collected.clusters, collected.notices, audit.Options())


def rule_ids(found: Report) -> set[str]:
    return {finding.rule.id for finding in found.active}


def test_a_cluster_in_three_zones_behind_a_closed_group() -> None:
    create_cluster("abc", "10.0.0.0/16")
    found = rule_ids(report())
    assert not found & {"brokers-in-too-few-zones", "security-group-open", "alert-without-action"}


def test_public_security_group_is_reported() -> None:
    create_cluster("abc", "0.0.0.0/0")
    assert "security-group-open" in rule_ids(report())


def test_alarm_without_action_is_reported() -> None:
    create_cluster("abc", "10.0.0.0/16")
    alarm_without_action()
    assert "alert-without-action" in rule_ids(report())


def test_failed_request_is_reported_by_action() -> None:
    create_cluster("abc", "10.0.0.0/16")
    notices = " ".join(notice.message for notice in report().notices)
    assert "kafka:ListTopics" in notices and "kafka:DescribeConfigurationRevision" in notices


def test_hint_for_outputs_leads_to_a_live_report(cli: Cli, monkeypatch: pytest.MonkeyPatch) -> None:
    create_cluster("abc", "10.0.0.0/16")
    (created,) = boto3.client("kafka", region_name=REGION).list_clusters_v2()["ClusterInfoList"]
    arn = f"arn:aws:kafka:{REGION}:123456789012:cluster/orders/6f1c2a9e-77d0-4b1a-9c55-0e8d-4"
    call = BaseClient._make_api_call

    def respond(client: Any, operation: str, arguments: dict[str, Any]) -> Any:
        if operation in NOT_IN_MOTO:
            raise client_error()
        if arguments.get("ClusterArn") == arn:  # moto's ARNs lack the cluster's name
            arguments = {**arguments, "ClusterArn": created["ClusterArn"]}
        return call(client, operation, arguments)

    monkeypatch.setattr(BaseClient, "_make_api_call", respond)
    output = {"sensitive": False, "type": "string", "value": arn}
    hint = cli("check", "stack.json", files={"stack.json": json.dumps({"bus": output})}).stdout
    (command,) = re.findall(r"`kafkalint (live --msk .*)`", hint)

    cli(*command.split(), "--format=json=report.json")

    (cluster,) = json.loads(Path("report.json").read_text())["clusters"]
    statuses = {row["id"]: row["status"] for row in cluster["requirements"]}
    assert cluster["name"] == "orders"
    assert statuses["quorum"] == statuses["zones"] == "met"


def test_accounts_share_a_report_and_one_denies_access(
    cli: Cli, monkeypatch: pytest.MonkeyPatch
) -> None:
    accounts = {"shop": "111111111111", "finance": "222222222222", "legal": "333333333333"}
    with monkeypatch.context() as patch:
        patch.setenv("MOTO_ACCOUNT_ID", accounts["shop"])
        create_cluster("abc", "0.0.0.0/0")
        patch.setenv("MOTO_ACCOUNT_ID", accounts["finance"])
        create_cluster("abc", "10.0.0.0/16")
        alarm_without_action()
    call, callers, tokens = BaseClient._make_api_call, set(), []

    def respond(client: Any, operation: str, arguments: dict[str, Any]) -> Any:
        if operation == "AssumeRole":
            callers.add(client._get_credentials().access_key)
        if operation == "GetBootstrapBrokers":
            return {"BootstrapBrokerStringSaslIam": "b-1.invalid:9098"}
        if operation in NOT_IN_MOTO or accounts["legal"] in arguments.get("RoleArn", ""):
            raise client_error()
        return call(client, operation, arguments)

    def take(_: object, settings: Settings) -> Any:
        assert settings.sasl and settings.sasl.tokens
        tokens.append(base64.urlsafe_b64decode(bearer_token(settings.sasl.tokens) + "=="))
        return unreachable_brokers(settings)

    monkeypatch.setattr(BaseClient, "_make_api_call", respond)
    monkeypatch.setattr("kafkalint.cli.running_cluster.ConnectionOptions.take", take)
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

    status = cli("live", "--all", "--fail-on=never", "--format=json=report.json").status

    result = json.loads(Path("report.json").read_text())
    assert status == 3
    assert [cluster["id"] for cluster in result["clusters"]] == ["shop", "finance"]
    assert [cluster["name"] for cluster in result["unread_clusters"]] == ["legal"]
    for rule, name in {"security-group-open": "shop", "alert-without-action": "finance"}.items():
        assert {x["cluster"] for x in result["findings"] if x["rule"] == rule} == {name}
    assert callers == {"hub"}
    assert [b"X-Amz-Credential=ASIA" in url for url in tokens] == [True, True]


def test_requests_are_logged_without_credentials(caplog: pytest.LogCaptureFixture) -> None:
    create_cluster("abc", "10.0.0.0/16")

    with caplog.at_level("DEBUG", "kafkalint"):
        report()

    assert f"request ec2:DescribeSubnets to AWS {REGION}: " in caplog.text
    assert "testing" not in caplog.text
