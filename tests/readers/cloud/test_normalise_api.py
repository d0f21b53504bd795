"""AWS API responses are converted to the resources of Terraform's AWS provider."""

import base64
import json
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from stacks import plain_data

from kafkalint.core.values import Origin, Value
from kafkalint.interpreters.stacks.resource import Resource
from kafkalint.readers.cloud import aws_responses as api

botocore_session = pytest.importorskip("botocore.session")

SHAPES = json.loads((Path(__file__).parent / "shapes.json").read_text())["terraform"]
ORIGIN = Origin("inventory.yml", None, "eu-west-1.orders")
ARN = "arn:aws:kafka:eu-west-1:123456789012:cluster/orders/0d0f-1"
KEY = "arn:aws:kms:eu-west-1:123456789012:key/12ab"

API_ONLY = {
    "broker_node_group_info.connectivity_info.network_type",
    "logging_info.authorizer_logs",
    "capacity.autoscaling.max_autoscaling_task_count",
    "network_type",
    "action_configuration",
    "evaluation_criteria",
    "evaluation_interval",
    "evaluation_window",
    "warm_up_configuration",
}
"""The fields of the AWS API that have no counterpart in Terraform's AWS provider 6.25."""


def sample_response(service: str, operation: str, *path: str) -> Any:
    """Return a sample response with every field that botocore's model of the operation has."""
    model = botocore_session.get_session().get_service_model(service)
    shape = model.operation_model(operation).output_shape
    for name in path:
        shape = shape.members[name]
        shape = shape.member if shape.type_name == "list" else shape
    return sample(shape)


def sample(shape: Any) -> Any:
    kind = shape.type_name
    if kind == "structure":
        return {name: sample(member) for name, member in shape.members.items()}
    if kind == "list":
        return [sample(shape.member)]
    if kind == "map":
        return {"key": "value"}
    if kind == "blob":
        return b"min.insync.replicas=2\n"
    return {"boolean": True, "integer": 1, "long": 1, "double": 1.0}.get(kind, "text")


CASES: dict[str, Callable[[], Resource]] = {
    "cluster": lambda: api.cluster(_provisioned(), ORIGIN),
    "serverless": lambda: api.cluster(_serverless(), ORIGIN),
    "configuration": lambda: api.configuration(
        sample_response("kafka", "DescribeConfiguration"),
        sample_response("kafka", "DescribeConfigurationRevision"),
        ORIGIN,
    ),
    "secrets": lambda: api.scram_secrets(
        ARN, sample_response("kafka", "ListScramSecrets", "SecretArnList"), ORIGIN
    ),
    "policy": lambda: api.cluster_policy(ARN, sample_response("kafka", "GetClusterPolicy"), ORIGIN),
    "subnet": lambda: api.subnet(sample_response("ec2", "DescribeSubnets", "Subnets"), ORIGIN),
    "group": lambda: api.security_group(
        sample_response("ec2", "DescribeSecurityGroups", "SecurityGroups"), ORIGIN
    ),
    "alarm": lambda: api.alarm(
        sample_response("cloudwatch", "DescribeAlarms", "MetricAlarms"), ORIGIN
    ),
    "secret": lambda: api.secret(sample_response("secretsmanager", "DescribeSecret"), ORIGIN),
    "target": lambda: api.scalable_target(
        sample_response("application-autoscaling", "DescribeScalableTargets", "ScalableTargets"),
        ORIGIN,
    ),
}


def _provisioned() -> dict[str, Any]:
    info: dict[str, Any] = sample_response("kafka", "DescribeClusterV2", "ClusterInfo")
    del info["Serverless"]
    return {**info, "ClusterType": "PROVISIONED"}


def _serverless() -> dict[str, Any]:
    info: dict[str, Any] = sample_response("kafka", "DescribeClusterV2", "ClusterInfo")
    del info["Provisioned"]
    return {**info, "ClusterType": "SERVERLESS"}


def schema_mismatches(
    arguments: dict[str, Value[Any]], shape: dict[str, Any], path: str = ""
) -> Iterator[str]:
    """Yield the argument paths that the provider's schema lacks or has in another shape."""
    for name, value in arguments.items():
        here = f"{path}{name}"
        if here in API_ONLY:
            continue
        if name not in shape:
            yield here
        elif isinstance(shape[name], list):
            for item in value.data if isinstance(value.data, tuple) else ({here: None},):
                if isinstance(shape[name][0], dict):
                    yield from schema_mismatches(item.data, shape[name][0], f"{here}.")


@pytest.mark.slow
@pytest.mark.parametrize("case", sorted(CASES))
def test_every_answer_becomes_the_arguments_that_the_provider_has(case: str) -> None:
    resource = CASES[case]()

    assert set(schema_mismatches(resource.arguments, SHAPES[resource.type])) == set()
    assert resource.arguments
    assert resource.anchor == ORIGIN


def cluster_info(**more: Any) -> dict[str, Any]:
    return {
        "ClusterArn": ARN,
        "ClusterName": "orders",
        "ClusterType": "PROVISIONED",
        "Provisioned": {
            "NumberOfBrokerNodes": 3,
            "CurrentBrokerSoftwareInfo": {
                "KafkaVersion": "3.8.x",
                "ConfigurationArn": "arn:configuration",
                "ConfigurationRevision": 4,
            },
            "EncryptionInfo": {"EncryptionAtRest": {"DataVolumeKMSKeyId": KEY}},
            "ClientAuthentication": {
                "Sasl": {"Iam": {"Enabled": True}, "Scram": {"Enabled": False}},
                "Tls": {"Enabled": False, "CertificateAuthorityArnList": []},
            },
            **more,
        },
    }


def test_a_provisioned_cluster() -> None:
    resource = api.cluster(cluster_info(), ORIGIN)

    assert resource.type == "aws_msk_cluster"
    assert resource.address == "aws_msk_cluster.orders"
    assert resource.identities == (ARN, "orders")
    assert plain_data(resource.value("number_of_broker_nodes")) == 3
    assert plain_data(resource.value("kafka_version")) == "3.8.x"
    assert plain_data(resource.value("configuration_info", "revision")) == 4
    assert plain_data(resource.value("client_authentication", "sasl", "iam")) is True
    assert not resource.has("client_authentication", "tls")
    origin = resource.value("number_of_broker_nodes").origins[0]
    assert origin == ORIGIN._replace(logical="eu-west-1.orders.NumberOfBrokerNodes")


@pytest.mark.parametrize(
    ("keys", "expected"),
    [({KEY: "CUSTOMER"}, "known"), ({KEY: "AWS"}, "absent"), ({}, "unknown"), (None, "unknown")],
)
def test_detects_key_owner(keys: dict[str, str] | None, expected: str) -> None:
    value = api.cluster(cluster_info(), ORIGIN, keys).value(
        "encryption_info", "encryption_at_rest_kms_key_arn"
    )

    states = {"known": value.is_known, "absent": value.is_absent, "unknown": value.is_unknown}
    assert [name for name, holds in states.items() if holds] == [expected]


def test_default_msk_configuration_produces_no_resource() -> None:
    resource = api.cluster(
        cluster_info(CurrentBrokerSoftwareInfo={"KafkaVersion": "3.8.x"}), ORIGIN
    )

    assert resource.value("configuration_info").is_absent


def test_a_serverless_cluster() -> None:
    resource = api.cluster(
        {
            "ClusterArn": ARN,
            "ClusterName": "orders",
            "ClusterType": "SERVERLESS",
            "Serverless": {
                "VpcConfigs": [{"SubnetIds": ["subnet-1"], "SecurityGroupIds": ["sg-1"]}],
                "ClientAuthentication": {"Sasl": {"Iam": {"Enabled": True}}},
            },
        },
        ORIGIN,
    )

    assert resource.type == "aws_msk_serverless_cluster"
    assert plain_data(resource.value("vpc_config", "security_group_ids")) == ["sg-1"]
    assert plain_data(resource.value("client_authentication", "sasl", "iam", "enabled")) is True


def test_properties_and_topics_are_decoded() -> None:
    configuration = api.configuration(
        {"Arn": "arn:c", "Name": "orders"}, {"Revision": 2, "ServerProperties": b"a=1\n"}, ORIGIN
    )
    topic = api.topic(
        ARN,
        {
            "TopicName": "orders",
            "PartitionCount": 6,
            "ReplicationFactor": 3,
            "Configs": base64.b64encode(b'{"min.insync.replicas":"2"}').decode(),
        },
        ORIGIN,
    )

    assert plain_data(configuration.value("server_properties")) == "a=1\n"
    assert "arn:c" in configuration.identities
    assert plain_data(topic.value("configs")) == '{"min.insync.replicas":"2"}'
    assert plain_data(topic.value("replication_factor")) == 3


def test_each_range_of_a_security_group_is_a_rule() -> None:
    resource = api.security_group(
        {
            "GroupId": "sg-1",
            "GroupName": "kafka",
            "IpPermissions": [
                {
                    "IpProtocol": "tcp",
                    "FromPort": 9094,
                    "ToPort": 9098,
                    "IpRanges": [{"CidrIp": "0.0.0.0/0"}],
                    "UserIdGroupPairs": [{"GroupId": "sg-2"}],
                }
            ],
        },
        ORIGIN,
    )

    assert [plain_data(block) for block in resource.blocks("ingress")] == [
        {"protocol": "tcp", "from_port": 9094, "to_port": 9098, "cidr_blocks": ["0.0.0.0/0"]},
        {"protocol": "tcp", "from_port": 9094, "to_port": 9098, "security_groups": ["sg-2"]},
    ]
