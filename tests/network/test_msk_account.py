"""`kafkalint live --msk` on canned AWS API responses, including denied requests."""

import json
from base64 import b64encode
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import botocore.session
import pytest
from aws_account import Answer, FakeAccount, client_error, security_groups, unreachable_brokers
from invocation import Cli
from msk_snapshots import msk
from ready_clusters import EXAMPLES

from kafkalint import audit
from kafkalint.cli import running_cluster
from kafkalint.core.errors import InputError, UsageError
from kafkalint.core.phrases import verbatim
from kafkalint.engine.report import Report
from kafkalint.network.aws.account import ClusterChoice, audit_account
from kafkalint.network.aws.calls import CALLS, AwsProblem, policy
from kafkalint.network.client.connection_settings import Sasl, Settings
from kafkalint.readers.live.snapshot import Snapshot

REGION = "eu-central-1"
ARN = f"arn:aws:kafka:{REGION}:111122223333:cluster/orders/0f1e2d3c-1"
CONFIGURATION = f"arn:aws:kafka:{REGION}:111122223333:configuration/orders/5c4d-1"
KEY = f"arn:aws:kms:{REGION}:111122223333:key/7a1b"

PROPERTIES = b"""\
default.replication.factor=3
min.insync.replicas=2
unclean.leader.election.enable=false
allow.everyone.if.no.acl.found=false
auto.create.topics.enable=false
"""


def provisioned(**changes: Any) -> dict[str, Any]:
    """Return the AWS description of a well-configured MSK cluster, with `changes` applied."""
    group = {
        "ClientSubnets": ["subnet-a", "subnet-b", "subnet-c"],
        "InstanceType": "kafka.m7g.large",
        "SecurityGroups": ["sg-1"],
        "StorageInfo": {"EbsStorageInfo": {"VolumeSize": 1000}},
        "ConnectivityInfo": {"PublicAccess": {"Type": "DISABLED"}},
    }
    info = {
        "BrokerNodeGroupInfo": group,
        "CurrentBrokerSoftwareInfo": {
            "ConfigurationArn": CONFIGURATION,
            "ConfigurationRevision": 1,
            "KafkaVersion": "3.9.x",
        },
        "ClientAuthentication": {
            "Sasl": {"Iam": {"Enabled": True}, "Scram": {"Enabled": False}},
            "Unauthenticated": {"Enabled": False},
        },
        "EncryptionInfo": {
            "EncryptionAtRest": {"DataVolumeKMSKeyId": KEY},
            "EncryptionInTransit": {"ClientBroker": "TLS", "InCluster": True},
        },
        "EnhancedMonitoring": "PER_BROKER",
        "LoggingInfo": {"BrokerLogs": {"CloudWatchLogs": {"Enabled": True, "LogGroup": "msk"}}},
        "NumberOfBrokerNodes": 3,
        "StorageMode": "LOCAL",
    }
    info.update(changes)
    return {
        "ClusterArn": ARN,
        "ClusterName": "orders",
        "ClusterType": "PROVISIONED",
        "State": "ACTIVE",
        "Provisioned": info,
    }


def alarm(metric: str, dimensions: Mapping[str, str], threshold: float = 0.0) -> dict[str, Any]:
    return {
        "AlarmName": metric,
        "Namespace": "AWS/Kafka",
        "MetricName": metric,
        "Dimensions": [{"Name": name, "Value": text} for name, text in dimensions.items()],
        "Statistic": "Maximum",
        "ComparisonOperator": "GreaterThanThreshold",
        "Threshold": threshold,
        "Period": 60,
        "EvaluationPeriods": 5,
        "ActionsEnabled": True,
        "AlarmActions": [f"arn:aws:sns:{REGION}:111122223333:on-call"],
    }


BROKER = {"Cluster Name": "orders", "Broker ID": "1"}
GROUP = {"Cluster Name": "orders", "Consumer Group": "billing", "Topic": "orders"}
ALARMS = [
    *(alarm("UnderReplicatedPartitions", {**BROKER, "Broker ID": id_}) for id_ in "123"),
    alarm("OfflinePartitionsCount", {"Cluster Name": "orders"}),
    alarm("MaxOffsetLag", GROUP, 10_000),
    alarm("KafkaDataLogsDiskUsed", BROKER, 85),
    alarm("CpuUser", BROKER, 60),
    {**alarm("ActiveControllerCount", {"Cluster Name": "orders"}, 1), "Statistic": "Sum"},
]
TARGET = {
    "ServiceNamespace": "kafka",
    "ResourceId": ARN,
    "ScalableDimension": "kafka:broker-storage:VolumeSize",
    "MinCapacity": 1,
    "MaxCapacity": 4000,
    "RoleARN": "arn:aws:iam::111122223333:role/scaling",
    "CreationTime": 0,
}
POLICY = {
    "PolicyARN": "arn:aws:autoscaling:eu-central-1:111122223333:scalingPolicy:storage",
    "PolicyName": "storage",
    "PolicyType": "TargetTrackingScaling",
    "ServiceNamespace": "kafka",
    "ResourceId": ARN,
    "ScalableDimension": "kafka:broker-storage:VolumeSize",
    "CreationTime": 0,
}


def account(info: dict[str, Any], **changes: Answer) -> FakeAccount:
    """Return a fake AWS account with one cluster; `changes` override responses by operation."""
    answers: dict[tuple[str, str], Answer] = {
        ("kafka", "ListClustersV2"): {"ClusterInfoList": [info]},
        ("kafka", "DescribeClusterV2"): {"ClusterInfo": info},
        ("kafka", "DescribeConfigurationRevision"): {
            "Arn": CONFIGURATION,
            "Revision": 1,
            "ServerProperties": PROPERTIES,
        },
        ("kafka", "GetBootstrapBrokers"): {"BootstrapBrokerStringSaslIam": "b-1.example:9098"},
        ("kafka", "ListTopics"): {"Topics": []},
        ("kafka", "ListScramSecrets"): {"SecretArnList": []},
        ("kms", "DescribeKey"): {"KeyMetadata": {"KeyId": "7a1b", "KeyManager": "CUSTOMER"}},
        ("ec2", "DescribeSubnets"): {
            "Subnets": [
                {"SubnetId": f"subnet-{zone}", "AvailabilityZone": f"{REGION}{zone}"}
                for zone in "abc"
            ]
        },
        ("ec2", "DescribeSecurityGroups"): security_groups(9098, "10.0.0.0/16"),
        ("ec2", "DescribeRegions"): {
            "Regions": [{"RegionName": REGION}, {"RegionName": "eu-west-1"}]
        },
        ("cloudwatch", "DescribeAlarms"): {"MetricAlarms": ALARMS, "CompositeAlarms": []},
        ("cloudwatch", "ListMetrics"): {"Metrics": []},
        ("cloudwatch", "GetMetricData"): {"MetricDataResults": []},
        ("application-autoscaling", "DescribeScalableTargets"): {"ScalableTargets": [TARGET]},
        ("application-autoscaling", "DescribeScalingPolicies"): {"ScalingPolicies": [POLICY]},
    }
    for service, operation in [*answers]:
        if operation in changes:
            answers[service, operation] = changes[operation]
    return FakeAccount(REGION, answers)


def report(session: FakeAccount, wanted: str = "orders", **choice: str) -> Report:
    collected = audit_account(ClusterChoice(wanted, **choice), None, unreachable_brokers, session)
    return audit.audit_clusters(collected.clusters, collected.notices, audit.Options(pedantic=True))


def rule_ids(found: Report) -> set[str]:
    return {finding.rule.id for finding in found.active}


def serious_rule_ids(found: Report) -> set[str]:
    return {finding.rule.id for finding in found.active if finding.severity.word != "low"}


@pytest.mark.slow
def test_well_configured_cluster_has_no_serious_findings() -> None:
    found = report(account(provisioned()))
    assert serious_rule_ids(found) == set()
    assert found.clusters[0].platform == "msk"
    assert not found.incomplete


@pytest.mark.slow
@pytest.mark.parametrize(
    ("actions", "is_enabled", "is_silent"),
    [(["on-call"], True, False), (["on-call"], False, True), ([], True, True)],
)
def test_composite_alarm_needs_an_enabled_action(
    actions: list[str], is_enabled: bool, is_silent: bool
) -> None:
    offline = {**alarm("OfflinePartitionsCount", {"Cluster Name": "orders"}), "AlarmActions": []}
    inner = {"AlarmName": "kafka", "AlarmRule": 'ALARM("OfflinePartitionsCount")'}
    outer = {
        "AlarmName": "all",
        "AlarmRule": f"ALARM(arn:aws:cloudwatch:{REGION}:111122223333:alarm:kafka)",
        "AlarmActions": actions,
        "ActionsEnabled": is_enabled,
    }
    alarms = {"MetricAlarms": [offline], "CompositeAlarms": [inner, outer]}

    found = report(account(provisioned(), DescribeAlarms=alarms))

    assert ("alert-without-action" in rule_ids(found)) is is_silent


@pytest.mark.slow
def test_unreachable_brokers_are_reported_without_failing() -> None:
    notices = report(account(provisioned())).notices
    assert [notice.kind for notice in notices] == ["skipped"]
    assert "could not read its brokers" in notices[0].message


@pytest.mark.slow
@pytest.mark.parametrize(
    ("changes", "rule"),
    [
        ({"NumberOfBrokerNodes": 2}, "broker-count-below-three"),
        (
            {"EncryptionInfo": {"EncryptionInTransit": {"ClientBroker": "TLS_PLAINTEXT"}}},
            "client-listener-plaintext",
        ),
        (
            {
                "EncryptionInfo": {
                    "EncryptionInTransit": {"ClientBroker": "TLS", "InCluster": False}
                }
            },
            "inter-broker-plaintext",
        ),
        (
            {"ClientAuthentication": {"Unauthenticated": {"Enabled": True}}},
            "tls-listener-without-client-auth",
        ),
        ({"LoggingInfo": {"BrokerLogs": {}}}, "broker-logs-not-retained"),
        (
            {"CurrentBrokerSoftwareInfo": {"KafkaVersion": "3.9.x"}},
            "msk-implicit-default-config",
        ),
        (
            {
                "CurrentBrokerSoftwareInfo": {
                    "ConfigurationArn": CONFIGURATION,
                    "ConfigurationRevision": 1,
                    "KafkaVersion": "2.8.1",
                }
            },
            "kafka-version-unsupported",
        ),
    ],
)
def test_every_misconfiguration_is_found(changes: dict[str, Any], rule: str) -> None:
    assert rule in serious_rule_ids(report(account(provisioned(**changes))))


def test_a_finding_names_the_place_in_the_answer() -> None:
    changes = {"EncryptionInfo": {"EncryptionInTransit": {"ClientBroker": "PLAINTEXT"}}}
    finding = next(
        f
        for f in report(account(provisioned(**changes))).active
        if f.rule.id == "client-listener-plaintext"
    )
    assert finding.locations[0].logical == (
        "orders.EncryptionInfo.EncryptionInTransit.ClientBroker"
    )


def test_aws_managed_key_is_not_a_customer_key() -> None:
    keys = {"KeyMetadata": {"KeyId": "7a1b", "KeyManager": "AWS"}}
    assert "data-at-rest-unencrypted" in rule_ids(report(account(provisioned(), DescribeKey=keys)))
    assert "data-at-rest-unencrypted" not in rule_ids(report(account(provisioned())))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("operation", "action", "lost"),
    [
        ("DescribeAlarms", "cloudwatch:DescribeAlarms", "alert-missing-under-replicated"),
        ("DescribeConfigurationRevision", "kafka:DescribeConfigurationRevision", "min-isr-too-low"),
        ("DescribeKey", "kms:DescribeKey", "data-at-rest-unencrypted"),
        (
            "DescribeScalableTargets",
            "application-autoscaling:DescribeScalableTargets",
            "msk-storage-autoscaling-missing",
        ),
    ],
)
def test_denied_action_is_reported_and_its_facts_are_unknown(
    operation: str, action: str, lost: str
) -> None:
    found = report(account(provisioned(), **{operation: client_error()}))
    assert lost not in rule_ids(found)
    permissions = [notice for notice in found.notices if notice.kind == "permission"]
    assert len(permissions) == 1 and action in permissions[0].message
    assert found.incomplete


def test_topics_are_judged_with_their_own_settings() -> None:
    topics = {"Topics": [{"TopicName": "orders", "PartitionCount": 6, "ReplicationFactor": 3}]}
    own = {"TopicName": "orders", "PartitionCount": 6, "ReplicationFactor": 3}
    configs = b64encode(b'{"min.insync.replicas": "1"}').decode()
    judged = account(provisioned(), ListTopics=topics)
    judged.answers["kafka", "DescribeTopic"] = {**own, "Configs": configs}
    assert "min-isr-too-low" in rule_ids(report(judged))
    judged.answers["kafka", "DescribeTopic"] = client_error()
    found = report(judged)
    assert "min-isr-too-low" not in rule_ids(found)
    assert any("kafka:DescribeTopic" in str(check.reason) for check in found.undecided)


def test_throttling_loses_only_unanswered_requests() -> None:
    found = report(account(provisioned(), ListTopics=client_error("ThrottlingException", "Rate")))
    assert serious_rule_ids(found) == set()
    assert any("kafka:ListTopics" in notice.message for notice in found.notices)


def test_rejected_credentials_fail_with_a_hint() -> None:
    with pytest.raises(AwsProblem, match="rejected the credentials") as problem:
        report(
            account(provisioned(), ListClustersV2=client_error("UnrecognizedClientException", "no"))
        )
    assert "sso login" in problem.value.remedy


def test_unknown_cluster_name_is_a_usage_error() -> None:
    with pytest.raises(UsageError, match="no MSK cluster called 'payments'"):
        report(account(provisioned()), "payments")


def test_all_account_regions_are_searched() -> None:
    session = account(provisioned())
    found = report(session, "all")
    assert {
        region for region, _, operation in session.requests if operation == "ListClustersV2"
    } == {
        REGION,
        "eu-west-1",
    }
    assert sorted(cluster.id for cluster in found.clusters) == [
        "eu-central-1/orders",
        "eu-west-1/orders",
    ]


def test_only_reading_operations_are_ever_called() -> None:
    session = account(provisioned())
    report(session, ARN)
    assert {operation for _, _, operation in session.requests} >= {
        "DescribeClusterV2",
        "ListTopics",
    }
    assert all(name.startswith(("List", "Describe", "Get")) for _, _, name in session.requests)


def test_policy_covers_all_requests_and_is_read_only() -> None:
    actions = json.loads(policy())["Statement"][0]["Action"]
    assert set(actions) > {call.action for call in CALLS.values()}
    assert {"kafka-cluster:Connect", "kafka-cluster:DescribeGroup"} < set(actions)
    verbs = {action.partition(":")[2] for action in actions}
    assert all(verb.startswith(("List", "Describe", "Get", "Connect")) for verb in verbs)


@pytest.mark.slow
@pytest.mark.parametrize(
    "omitted", [(), ("listeners", "advertised.listeners", "min.insync.replicas")]
)
@pytest.mark.parametrize(
    ("listener", "authentication"),
    [
        ("CLIENT_SASL_SCRAM", {"Sasl": {"Scram": {"Enabled": True}}}),
        ("CLIENT_SECURE", {"Tls": {"Enabled": True}}),
        ("CLIENT_SECURE", {"Unauthenticated": {"Enabled": True}}),
    ],
)
def test_brokers_that_agree_with_aws_change_no_status(
    listener: str, authentication: dict[str, Any], omitted: tuple[str, ...]
) -> None:
    revision = {"ServerProperties": PROPERTIES.replace(b"allow.everyone", b"#")}
    session = account(
        provisioned(ClientAuthentication=authentication),
        DescribeConfigurationRevision=revision,
        DescribeSecurityGroups=security_groups(9096, "0.0.0.0/0"),
    )
    from_aws = report(session)
    snapshot = msk(listener, omitted=omitted)

    collected = audit_account(ClusterChoice("orders"), None, lambda _: snapshot, session)
    with_brokers = audit.audit_clusters(collected.clusters, collected.notices, audit.Options())

    assert with_brokers.clusters[0].running is not None
    assert statuses(with_brokers) == statuses(from_aws)
    assert {"allow-everyone-if-no-acl", "security-group-open"} <= rule_ids(with_brokers)


def statuses(found: Report) -> dict[str, str]:
    return {name: row.status for name, row in found.checklist_of(found.clusters[0]).items()}


@pytest.mark.slow
def test_msk_option_can_be_combined_with_files(monkeypatch: pytest.MonkeyPatch, cli: Cli) -> None:
    session = account(provisioned(), DescribeAlarms={"MetricAlarms": []})
    monkeypatch.setattr(running_cluster, "Session", lambda *_, **__: session)
    monkeypatch.setattr(running_cluster.ConnectionOptions, "take", lambda *_: msk("CLIENT_IAM"))

    result = cli("live", "--no-config", "--msk=orders", f"--against={EXAMPLES / 'msk'}")

    assert "✓ monitoring" in result.stdout


def test_every_address_of_the_api_is_tried() -> None:
    kafka = botocore.session.Session().get_service_model("kafka")
    names = kafka.operation_model("GetBootstrapBrokers").output_shape.members
    addresses = {name: name.removeprefix("BootstrapBrokerString") + ":1" for name in names}
    session = account(provisioned(), GetBootstrapBrokers=addresses)
    scram = Settings((), "SASL_SSL", sasl=Sasl("SCRAM-SHA-512"))
    tried: list[str] = []

    def take(settings: Settings) -> Snapshot:
        tried.extend(settings.bootstrap)
        return unreachable_brokers(settings)

    for client in (None, scram, Settings((), "SSL"), Settings((), "PLAINTEXT")):
        audit_account(ClusterChoice("orders"), client, take, session, reads_metrics=False)

    assert tried[:4] == [
        "SaslIam:1",
        "PublicSaslIam:1",
        "VpcConnectivitySaslIam:1",
        "SaslIamIpv6:1",
    ]
    assert sorted(tried) == sorted(addresses.values())


def test_brokers_are_read_through_the_public_address() -> None:
    addresses = {
        "BootstrapBrokerStringSaslIam": "b-1.example:9098",
        "BootstrapBrokerStringPublicSaslIam": "b-1-public.example:9198",
    }

    def take(settings: Settings) -> Snapshot:
        is_public = "public" in settings.bootstrap[0]
        return msk("CLIENT_IAM") if is_public else unreachable_brokers(settings)

    session = account(provisioned(), GetBootstrapBrokers=addresses)
    collected = audit_account(ClusterChoice("orders"), None, take, session)

    assert collected.clusters[0].running is not None
    assert not any(notice.find("aws.brokers-unread") for notice in collected.notices)


def test_notice_has_the_cause_if_several_brokers_fail() -> None:
    def take(_: Settings) -> Snapshot:
        raise InputError(
            verbatim("could not connect to any broker:\n  b-1: timeout\n  b-2: timeout")
        )

    (notice,) = audit_account(ClusterChoice("orders"), None, take, account(provisioned())).notices

    assert notice.message.endswith("is checked: b-1: timeout")


def serverless() -> dict[str, Any]:
    network = {"SubnetIds": ["subnet-a"], "SecurityGroupIds": ["sg-1"]}
    info = {**provisioned(), "ClusterType": "SERVERLESS", "Serverless": {"VpcConfigs": [network]}}
    del info["Provisioned"]
    return info


def old_release() -> dict[str, Any]:
    info = provisioned()
    info["Provisioned"]["CurrentBrokerSoftwareInfo"]["KafkaVersion"] = "3.5.1"
    return info


@pytest.mark.slow
@pytest.mark.parametrize(
    "info",
    [
        *({**provisioned(), "State": state} for state in ("CREATING", "DELETING", "FAILED")),
        {**serverless(), "State": "FAILED"},
    ],
)
def test_cluster_that_serves_no_clients_is_not_ready(
    info: dict[str, Any], monkeypatch: pytest.MonkeyPatch, cli: Cli
) -> None:
    monkeypatch.setattr(running_cluster, "Session", lambda *_, **__: account(info))
    monkeypatch.setattr(running_cluster.ConnectionOptions, "take", lambda *_: msk("CLIENT_IAM"))

    result = cli("live", "--no-config", "--msk=orders", "--snapshot=saved.json")

    assert result.status == 1
    assert f"is in state {info['State']}." in result.stdout
    assert "NOT READY" in result.stdout
    assert "✗ quorum" in result.stdout
    assert "Losing a broker" not in result.stdout
    assert "explain quorum" not in result.stdout
    assert cli("live", "--no-config", "--from-snapshot=saved.json").status == 1


@pytest.mark.parametrize(
    ("info", "status"),
    [
        (serverless(), "met"),
        (old_release(), "unknown"),
        ({**provisioned(), "State": "MAINTENANCE"}, "unknown"),
    ],
)
def test_topics_are_not_requested_where_aws_has_no_topic_api(
    info: dict[str, Any], status: str
) -> None:
    found = report(account(info, ListTopics=client_error("BadRequestException")))

    assert not found.incomplete
    assert "no-active-controller" not in rule_ids(found)
    assert any(notice.find("aws.topics-not-listed") for notice in found.notices)
    assert statuses(found)["replication"] == statuses(found)["min-isr"] == status


def with_topic(answer: Answer) -> FakeAccount:
    topics = {"Topics": [{"TopicName": name, "ReplicationFactor": 3} for name in "ab"]}
    session = account(provisioned(), ListTopics=topics)
    session.answers["kafka", "DescribeTopic"] = answer
    return session


def with_configs(text: str) -> FakeAccount:
    topic = {"TopicName": "orders", "PartitionCount": 6, "ReplicationFactor": 3}
    return with_topic({**topic, "Configs": b64encode(text.encode()).decode()})


@pytest.mark.slow
@pytest.mark.parametrize(
    ("operation", "requirement"),
    [("ListTopics", "replication"), ("DescribeTopic", "min-isr"), ("GetClusterPolicy", "acls")],
)
def test_denied_call_leaves_the_requirement_unknown(operation: str, requirement: str) -> None:
    session = with_configs("")
    assert statuses(report(session))[requirement] == "met"
    session.answers["kafka", operation] = client_error()

    found = report(session)

    (notice,) = (notice for notice in found.notices if notice.kind == "permission")
    assert f"kafka:{operation}" in notice.message
    assert statuses(found)[requirement] == "unknown"


def test_topic_api_is_not_needed_if_the_brokers_are_read() -> None:
    session = account(provisioned(), ListTopics=client_error())

    collected = audit_account(ClusterChoice("orders"), None, lambda _: msk("CLIENT_IAM"), session)

    assert not any("ListTopics" in notice.message for notice in collected.notices)


def test_acls_of_unread_brokers_are_unknown() -> None:
    scram = provisioned(ClientAuthentication={"Sasl": {"Scram": {"Enabled": True}}})

    assert statuses(report(account(scram)))["acls"] == "unknown"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("configs", "status"),
    [
        ("compression.type=producer\nmin.insync.replicas=1", "not-met"),
        ("min.insync.replicas = 2\r\n\r\n", "met"),
        ('{"min.insync.replicas": "1", "x": "a=b"}', "not-met"),
        ("neither format", "unknown"),
    ],
)
def test_topic_settings_are_json_or_lines(configs: str, status: str) -> None:
    assert statuses(report(with_configs(configs)))["min-isr"] == status


def test_keys_that_aws_returns_are_valid() -> None:
    session = with_configs("msk.future.setting=1")
    revision = {"ServerProperties": PROPERTIES + b"msk.future.setting=1"}
    session.answers["kafka", "DescribeConfigurationRevision"] = revision

    assert rule_ids(report(session)) == rule_ids(report(with_configs("")))


def test_region_that_rejects_the_credentials_does_not_end_the_audit() -> None:
    def clusters(request: dict[str, Any]) -> dict[str, Any]:
        if REGION not in request["url"]:
            raise client_error("UnrecognizedClientException")
        return {"ClusterInfoList": [provisioned()]}

    found = report(account(provisioned(), ListClustersV2=clusters), "all")

    assert [cluster.id for cluster in found.clusters] == [f"{REGION}/orders"]
    assert any("eu-west-1 were not audited" in notice.message for notice in found.notices)
    assert found.incomplete


def test_default_region_that_rejects_the_credentials_does_not_end_the_audit() -> None:
    def regions(request: dict[str, Any]) -> dict[str, Any]:
        if "eu-central-2" in request["url"]:
            raise client_error("AuthFailure")
        return {"Regions": [{"RegionName": REGION}]}

    session = account(provisioned(), DescribeRegions=regions)
    session.region = "eu-central-2"

    assert [cluster.id for cluster in report(session, "all").clusters] == [f"{REGION}/orders"]


def test_role_is_assumed_in_the_region_of_the_arn(
    monkeypatch: pytest.MonkeyPatch, cli: Cli
) -> None:
    regions = []

    def session(_profile: str, _role: str, region: str, **_: float) -> FakeAccount:
        regions.append(region)
        return account(provisioned())

    monkeypatch.setattr(running_cluster, "Session", session)
    monkeypatch.setattr(running_cluster.ConnectionOptions, "take", lambda *_: msk("CLIENT_IAM"))
    live = {"msk": ARN, "role": "arn:aws:iam::111122223333:role/audit"}
    Path(".kafkalint.yaml").write_text(json.dumps({"clusters": {"orders": {"live": live}}}))

    cli("live", "orders")

    assert regions == [REGION]
