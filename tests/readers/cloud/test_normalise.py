"""CloudFormation properties are converted to the arguments of Terraform's AWS provider.

`shapes.json` holds the published schemas of both (see `maintenance/terraform_plans`).
"""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from stacks import plain_data

from kafkalint.core.phrases import verbatim
from kafkalint.core.values import Value, unknown
from kafkalint.interpreters.stacks.resource import snake
from kafkalint.readers.cloud import aws_shapes

SHAPES = json.loads((Path(__file__).parent / "shapes.json").read_text())

CLOUDFORMATION_ONLY = {
    "AWS::CloudWatch::Alarm": {
        "action_configuration",
        "evaluation_criteria",
        "evaluation_interval",
        "evaluation_window",
        "warm_up_configuration",
    },
    "AWS::ApplicationAutoScaling::ScalableTarget": {"scheduled_actions"},
    "AWS::EC2::SecurityGroup": {
        "ingress.source_security_group_owner_id",
        "egress.cidr_ip",  # No rule checks egress.
        "egress.cidr_ipv6",
        "egress.destination_prefix_list_id",
        "egress.destination_security_group_id",
        "egress.ip_protocol",
    },
    "AWS::EC2::SecurityGroupIngress": {
        "group_name",
        "source_security_group_name",
        "source_security_group_owner_id",
    },
    "AWS::EC2::Subnet": {
        "ipv4_ipam_pool_id",
        "ipv4_netmask_length",
        "ipv6_ipam_pool_id",
        "ipv6_netmask_length",
        "private_dns_name_options_on_launch",
    },
    "AWS::IAM::ManagedPolicy": {"groups", "roles", "users"},
    "AWS::IAM::Policy": {"groups", "roles", "users"},
    "AWS::KafkaConnect::Connector": {
        "capacity.autoscaling.max_autoscaling_task_count",
        "network_type",
    },
    "AWS::MSK::Cluster": {
        "broker_node_group_info.connectivity_info.network_type",
        "logging_info.authorizer_logs",
        "zookeeper_access",
    },
    "AWS::SecretsManager::Secret": {"generate_secret_string", "secret_string", "type"},
}
"""The CloudFormation properties that have no counterpart in Terraform's AWS provider."""

COMPARED = sorted(
    kind for kind in aws_shapes.shapes() if aws_shapes.terraform_type(kind) in SHAPES["terraform"]
)


def sample(shape: Any) -> Value[Any]:
    """Return a sample value for a schema, with every scalar as a string, as in CloudFormation."""
    if isinstance(shape, dict):
        return Value({name: sample(inner) for name, inner in shape.items()})
    if isinstance(shape, list):
        return Value((sample(shape[0]),))
    return Value({"map": {"key": Value("v")}, "bool": "true"}.get(shape, "text"))


def differences(
    arguments: dict[str, Value[Any]], shape: dict[str, Any], path: str = ""
) -> Iterator[tuple[str, str]]:
    for name, value in arguments.items():
        here = f"{path}{name}"
        if name not in shape:
            yield here, "missing"
        elif isinstance(shape[name], list):
            if not isinstance(value.data, tuple):
                yield here, "no list"
            elif isinstance(shape[name][0], dict):
                for item in value.data:
                    yield from differences(item.data, shape[name][0], f"{here}.")


@pytest.mark.parametrize("kind", COMPARED)
def test_every_property_becomes_the_argument_that_the_provider_has(kind: str) -> None:
    converted = aws_shapes.arguments(kind, sample(SHAPES["cloudformation"][kind]))
    found = dict(differences(converted, SHAPES["terraform"][aws_shapes.terraform_type(kind)]))

    missing = {path for path, difference in found.items() if difference == "missing"}
    assert missing == CLOUDFORMATION_ONLY.get(kind, set())
    assert set(found.values()) <= {"missing"}


def arguments(kind: str, properties: Any) -> dict[str, Value[Any]]:
    return aws_shapes.arguments(kind, as_value(properties))


def as_value(data: Any) -> Value[Any]:
    if isinstance(data, Value):
        return data
    if isinstance(data, dict):
        return Value({name: as_value(inner) for name, inner in data.items()})
    if isinstance(data, list):
        return Value(tuple(as_value(item) for item in data))
    return Value(data)


@pytest.mark.parametrize(
    ("tls", "expected"),
    [
        ({"CertificateAuthorityArnList": ["arn"]}, [{"certificate_authority_arns": ["arn"]}]),
        (
            {"CertificateAuthorityArnList": ["arn"], "Enabled": "true"},
            [{"certificate_authority_arns": ["arn"]}],
        ),
    ],
)
def test_client_certificates_are_a_block(tls: Any, expected: Any) -> None:
    converted = arguments("AWS::MSK::Cluster", {"ClientAuthentication": {"Tls": tls}})

    assert plain_data(converted["client_authentication"]) == [{"tls": expected}]


def test_disabled_client_certificates_produce_no_block() -> None:
    converted = arguments(
        "AWS::MSK::Cluster",
        {
            "ClientAuthentication": {
                "Tls": {"CertificateAuthorityArnList": ["arn"], "Enabled": "false"}
            }
        },
    )

    assert plain_data(converted["client_authentication"]) == [{}]


def test_children_of_unknown_value_are_unknown() -> None:
    converted = arguments(
        "AWS::MSK::Cluster",
        {
            "EncryptionInfo": {
                "EncryptionAtRest": unknown(verbatim("a parameter without a default"))
            }
        },
    )

    (block,) = converted["encryption_info"].data
    assert block.data["encryption_at_rest_kms_key_arn"].is_unknown


def test_a_switch_that_is_not_known_leaves_the_block_unknown() -> None:
    converted = arguments(
        "AWS::MSK::Cluster",
        {"ClientAuthentication": {"Tls": {"Enabled": unknown(verbatim("a parameter"))}}},
    )

    (block,) = converted["client_authentication"].data
    assert block.data["tls"].is_unknown


def test_names_with_an_unknown_one_among_them_are_unknown() -> None:
    converted = arguments(
        "AWS::CloudWatch::Alarm",
        {"Dimensions": [{"Name": unknown(verbatim("a parameter")), "Value": "orders"}]},
    )

    assert converted["dimensions"].is_unknown


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("EBSStorageInfo", "ebs_storage_info"),
        ("ebsStorageInfo", "ebs_storage_info"),
        ("DataVolumeKMSKeyId", "data_volume_kms_key_id"),
        ("CloudWatchLogs", "cloudwatch_logs"),
        ("cloudwatchLogs", "cloudwatch_logs"),
        ("CidrIpv6", "cidr_ipv6"),
        ("ipv6CidrBlocks", "ipv6_cidr_blocks"),
        ("S3", "s3"),
        ("MTLS", "mtls"),
    ],
)
def test_names_are_converted_to_snake_case(name: str, expected: str) -> None:
    assert snake(name) == expected
