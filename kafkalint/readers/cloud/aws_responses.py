"""Conversion of boto3 responses to Terraform provider resources.

Responses are adjusted to match CloudFormation properties, then converted by `aws_shapes`.
"""

import base64
import json
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from typing import Any

from kafkalint.core.phrases import phrase
from kafkalint.core.values import Origin, Value, absent, unknown
from kafkalint.interpreters.stacks.resource import Resource
from kafkalint.readers.cloud import aws_shapes

type Response = Mapping[str, Any]


def cluster(response: Response, origin: Origin, keys: Mapping[str, str] | None = None) -> Resource:
    """Convert a `ClusterInfo` from `DescribeClusterV2` or `ListClustersV2` to a resource.

    `keys` has the owner of each KMS key by ARN (`KeyManager`: "AWS" or "CUSTOMER"). Every MSK
    cluster has a key; if it is not in `keys`, its owner is unknown.
    """
    name = str(response.get("ClusterName", ""))
    properties: dict[str, object] = {"ClusterName": name, "Tags": response.get("Tags") or {}}
    if response.get("ClusterType") == "SERVERLESS" or "Serverless" in response:
        properties |= _serverless_properties(response.get("Serverless") or {})
        return _resource("AWS::MSK::ServerlessCluster", properties, name, response, origin)
    properties |= _provisioned_properties(response.get("Provisioned") or {})
    resource = _resource("AWS::MSK::Cluster", properties, name, response, origin)
    return _with_key(resource, keys or {})


def _serverless_properties(serverless: Response) -> Response:
    return {
        "ClientAuthentication": serverless.get("ClientAuthentication") or {},
        "VpcConfigs": [
            {"SubnetIds": vpc.get("SubnetIds"), "SecurityGroups": vpc.get("SecurityGroupIds")}
            for vpc in serverless.get("VpcConfigs") or ()
        ],
    }


def _provisioned_properties(provisioned: Response) -> Response:
    properties = {key: value for key, value in provisioned.items() if key not in _NOT_CONFIGURED}
    software = properties.pop("CurrentBrokerSoftwareInfo", None) or {}
    properties["KafkaVersion"] = software.get("KafkaVersion")
    if software.get("ConfigurationArn"):
        properties["ConfigurationInfo"] = {
            "Arn": software["ConfigurationArn"],
            "Revision": software.get("ConfigurationRevision"),
        }
    group = dict(properties.get("BrokerNodeGroupInfo") or {})
    group.pop("ZoneIds", None)
    if str(group.get("InstanceType", "")).startswith("express."):
        properties.pop("StorageMode", None)  # filled in by AWS: Express brokers have none
    properties["BrokerNodeGroupInfo"] = group
    return properties


def configuration(described: Response, revision: Response, origin: Origin) -> Resource:
    """Convert a `DescribeConfiguration` response and one revision to a resource."""
    text = revision.get("ServerProperties") or b""
    properties = {
        "Name": described.get("Name"),
        "Description": described.get("Description"),
        "KafkaVersionsList": described.get("KafkaVersions"),
        "LatestRevision": {"Revision": revision.get("Revision")},
        "ServerProperties": text.decode(errors="replace") if isinstance(text, bytes) else text,
    }
    name = str(described.get("Name", ""))
    return _resource("AWS::MSK::Configuration", properties, name, described, origin)


def scram_secrets(cluster_arn: str, secret_arns: list[str], origin: Origin) -> Resource:
    """Convert the ARNs from `ListScramSecrets` to a secret association resource."""
    properties = {"ClusterArn": cluster_arn, "SecretArnList": secret_arns}
    return _resource("AWS::MSK::BatchScramSecret", properties, cluster_arn, {}, origin)


def cluster_policy(cluster_arn: str, response: Response, origin: Origin) -> Resource:
    """Convert a `GetClusterPolicy` response to a resource."""
    properties = {"ClusterArn": cluster_arn, "Policy": response.get("Policy")}
    return _resource("AWS::MSK::ClusterPolicy", properties, cluster_arn, {}, origin)


def topic(cluster_arn: str, response: Response, origin: Origin) -> Resource:
    """Convert a topic from `ListTopics` or `DescribeTopic`, decoding its Base64 settings."""
    names = ("TopicName", "PartitionCount", "ReplicationFactor", "Configs")
    properties = {name: response.get(name) for name in names} | {"ClusterArn": cluster_arn}
    with suppress(KeyError, ValueError):  # there are none, or they are text already
        properties["Configs"] = base64.b64decode(str(response["Configs"]), validate=True).decode()
    if isinstance(configs := properties["Configs"], str):
        properties["Configs"] = _as_json(configs)
    return _resource(
        "AWS::MSK::Topic", properties, str(response.get("TopicName", "")), response, origin
    )


def _as_json(configs: str) -> str:
    """Convert `key=value` lines to JSON, and return any other text unchanged.

    The developer guide shows DescribeTopic with such lines, but the Terraform provider parses JSON.
    """
    lines = [line.partition("=") for line in configs.splitlines() if line.strip()]
    if configs.lstrip().startswith("{") or not all(separator for _, separator, _ in lines):
        return configs
    return json.dumps({key.strip(): value.strip() for key, _, value in lines})


def security_group(response: Response, origin: Origin) -> Resource:
    """Convert a `DescribeSecurityGroups` item to a resource with one rule per source."""
    properties = {
        "GroupName": response.get("GroupName"),
        "SecurityGroupIngress": _rules(response.get("IpPermissions") or ()),
    }
    name = str(response.get("GroupId") or "")
    return _resource("AWS::EC2::SecurityGroup", properties, name, response, origin)


def _converter(
    cloudformation_type: str, named_by: str, names: str
) -> Callable[[Response, Origin], Resource]:
    """Return a converter that copies the space-separated response fields in `names`."""

    def convert(response: Response, origin: Origin) -> Resource:
        properties = {name: response.get(name) for name in names.split()}
        return _resource(
            cloudformation_type, properties, str(response.get(named_by) or ""), response, origin
        )

    return convert


alarm = _converter(
    "AWS::CloudWatch::Alarm",
    "AlarmName",
    """
    ActionsEnabled AlarmActions AlarmName ComparisonOperator DatapointsToAlarm Dimensions
    EvaluationPeriods MetricName Metrics Namespace Period Statistic Threshold TreatMissingData
    """,
)
"""The converter for a `MetricAlarms` item of `DescribeAlarms`."""
composite_alarm = _converter(
    "AWS::CloudWatch::CompositeAlarm",
    "AlarmName",
    "ActionsEnabled AlarmActions AlarmName AlarmRule",
)
"""The converter for a `CompositeAlarms` item of `DescribeAlarms`."""
scalable_target = _converter(
    "AWS::ApplicationAutoScaling::ScalableTarget",
    "ResourceId",
    "MaxCapacity ResourceId ScalableDimension ServiceNamespace",
)
"""The converter for a `DescribeScalableTargets` item."""
scaling_policy = _converter(
    "AWS::ApplicationAutoScaling::ScalingPolicy", "PolicyName", "ResourceId ScalableDimension"
)
"""The converter for a `DescribeScalingPolicies` item."""
secret = _converter("AWS::SecretsManager::Secret", "Name", "Name KmsKeyId")
"""`DescribeSecret`: the secret's name and key, never its value."""
subnet = _converter("AWS::EC2::Subnet", "SubnetId", "AvailabilityZone AvailabilityZoneId")
"""The converter for a `DescribeSubnets` item."""

_NOT_CONFIGURED = frozenset(
    {"CustomerActionStatus", "ZookeeperConnectString", "ZookeeperConnectStringTls"}
)
_ARNS = ("ClusterArn", "Arn", "ARN", "TopicArn", "SubnetArn", "SecurityGroupArn", "AlarmArn")
_IDS = ("SubnetId", "GroupId", "Name", "ClusterName", "TopicName")


def _resource(
    cloudformation_type: str, properties: Response, name: str, response: Response, origin: Origin
) -> Resource:
    type_ = aws_shapes.terraform_type(cloudformation_type)
    names = [str(response[key]) for key in (*_ARNS, *_IDS) if response.get(key)]
    return Resource(
        type=type_,
        address=f"{type_}.{name}" if name else type_,
        anchor=origin,
        arguments=aws_shapes.arguments(cloudformation_type, _wrapped(properties, origin)),
        identities=tuple(dict.fromkeys((*names, name) if name else names)),
    )


def _wrapped(data: object, origin: Origin) -> Value[object]:
    """Convert plain data to nested Values with logical paths, dropping null members."""
    if isinstance(data, Mapping):
        members = {}
        for name, inner in data.items():
            if inner is not None:
                logical = f"{origin.logical}.{name}".lstrip(".")
                members[str(name)] = _wrapped(inner, origin._replace(logical=logical))
        return Value(members, (origin,))
    if isinstance(data, (list, tuple)):
        return Value(tuple(_wrapped(item, origin) for item in data), (origin,))
    return Value(data, (origin,))


def _with_key(resource: Resource, keys: Mapping[str, str]) -> Resource:
    """Return the resource with its encryption key only if that is customer managed."""
    for block in resource.blocks("encryption_info"):
        if not block.is_known or _KEY not in block.data:
            continue
        value = block.data[_KEY]
        manager = keys.get(value.or_else(""))
        if manager == "AWS":
            block.data[_KEY] = absent(*value.origins)
        elif manager != "CUSTOMER":
            reason = phrase("msk.key-owner-unknown")
            block.data[_KEY] = unknown(reason, *value.origins)
    return resource


_KEY = "encryption_at_rest_kms_key_arn"


def _rules(permissions: Iterable[Response]) -> list[dict[str, Any]]:
    rules: list[dict[str, Any]] = []
    for permission in permissions:
        base = {
            property_name: permission.get(property_name)
            for property_name in ("IpProtocol", "FromPort", "ToPort")
        }
        for list_name, source_field, property_name in (
            ("IpRanges", "CidrIp", "CidrIp"),
            ("Ipv6Ranges", "CidrIpv6", "CidrIpv6"),
            ("PrefixListIds", "PrefixListId", "SourcePrefixListId"),
            ("UserIdGroupPairs", "GroupId", "SourceSecurityGroupId"),
        ):
            rules += [
                {**base, property_name: source.get(source_field)}
                for source in permission.get(list_name) or ()
            ]
    return rules
