"""kafkalint reads resources from Pulumi previews and exported stacks, and hides their secrets."""

import json
from collections.abc import Callable
from typing import Any

import pytest
from stacks import ReadStacks, plain_data

type Read = Callable[..., ReadStacks]

UNKNOWN = "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
SECRET = {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "ciphertext": "x"}


def urn(token: str, name: str) -> str:
    return f"urn:pulumi:prod::shop::{token}::{name}"


def resource(token: str, name: str, inputs: dict[str, Any], **more: Any) -> dict[str, Any]:
    return {
        "urn": urn(token, name),
        "custom": True,
        "type": token,
        "inputs": {"__defaults": [], **inputs},
        **more,
    }


CLUSTER, SUBNET = "aws:msk/cluster:Cluster", "aws:ec2/subnet:Subnet"
CONFIGURATION = "aws:msk/configuration:Configuration"


def preview(*resources: dict[str, Any], op: str = "create") -> str:
    steps = [{"op": op, "urn": state["urn"], "newState": state} for state in resources]
    return json.dumps({"config": {}, "steps": steps, "changeSummary": {op: len(steps)}}, indent=2)


def export(*resources: dict[str, Any]) -> str:
    stack = {
        "urn": urn("pulumi:pulumi:Stack", "shop-prod"),
        "type": "pulumi:pulumi:Stack",
    }
    deployment = {"manifest": {}, "resources": [stack, *resources]}
    return json.dumps({"version": 3, "deployment": deployment}, indent=4)


ORDERS = resource(
    CLUSTER,
    "orders",
    {
        "clusterName": "orders",
        "numberOfBrokerNodes": 3,
        "brokerNodeGroupInfo": {"clientSubnets": [UNKNOWN, UNKNOWN]},
        "configurationInfo": {"arn": UNKNOWN, "revision": 1},
    },
    propertyDependencies={
        "brokerNodeGroupInfo": [urn(SUBNET, "a"), urn(SUBNET, "b")],
        "configurationInfo": [urn(CONFIGURATION, "config")],
        "clusterName": [],
    },
)
OTHERS = [
    resource(SUBNET, "a", {}),
    resource(SUBNET, "b", {}),
    resource(CONFIGURATION, "config", {"serverProperties": "a=1\nb=2\n"}),
]


@pytest.mark.parametrize("form", [preview, export])
def test_inputs_are_the_arguments(read: Read, form: Callable[..., str]) -> None:
    stack = read({"stack.json": form(ORDERS, *OTHERS)})

    cluster = stack.resources["orders"]
    assert stack.stacks[0].name == "shop"
    assert plain_data(cluster.value("number_of_broker_nodes")) == 3
    assert plain_data(cluster.value("broker_node_group_info", "client_subnets")) == [
        "→a.id",
        "→b.id",
    ]
    assert plain_data(cluster.value("configuration_info", "arn")) == "→config.id"
    assert "__defaults" not in cluster.arguments
    assert stack.notices == []


def test_value_has_its_location(read: Read) -> None:
    text = preview(ORDERS)
    (origin,) = read({"stack.json": text}).name().origins

    assert text.splitlines()[origin.line - 1].strip().startswith('"clusterName"')
    assert origin.logical == "orders.clusterName"


def test_deleted_resources_are_omitted(read: Read) -> None:
    assert read({"stack.json": export({**ORDERS, "delete": True})}).stacks == []


def test_external_resources_are_omitted(read: Read) -> None:
    assert read({"stack.json": export({**ORDERS, "external": True})}).stacks == []


@pytest.mark.parametrize("secret", [SECRET, "[secret]"])
def test_secrets_are_not_shown(read: Read, secret: Any) -> None:
    version = "aws:secretsmanager/secretVersion:SecretVersion"
    stack = read({"stack.json": export(ORDERS, resource(version, "v", {"secretString": secret}))})
    value = stack.resources["v"].value("secret_string")

    assert (value.is_unknown, value.sensitive) == (True, True)


def test_computed_value_with_several_dependencies_is_unknown(read: Read) -> None:
    state = {
        **ORDERS,
        "inputs": {"brokerNodeGroupInfo": {"clientSubnets": [UNKNOWN, UNKNOWN, UNKNOWN]}},
    }
    stack = read({"stack.json": preview(state, *OTHERS)})

    subnets = stack.resources["orders"].value("broker_node_group_info", "client_subnets")
    assert plain_data(subnets) == ["?", "?", "?"]


def test_only_dependency_is_not_the_whole_list(read: Read) -> None:
    state = {**ORDERS, "inputs": {"brokerNodeGroupInfo": {"clientSubnets": UNKNOWN}}}
    stack = read({"stack.json": preview(state, resource(SUBNET, "a", {}))})

    subnets = stack.resources["orders"].value("broker_node_group_info", "client_subnets")
    assert subnets.is_unknown
    assert [plain_data(item) for item in subnets.known_part] == ["→a.id"]


def test_exported_stack_includes_outputs(read: Read) -> None:
    arn = "arn:aws:kafka:eu-west-1:123456789012:cluster/orders/0d0f-1"
    state = {**ORDERS, "id": arn, "outputs": {"arn": arn}, "protect": True}
    cluster = read({"stack.json": export(state)}).resources["orders"]

    assert cluster.identities == (arn, "orders")
    assert cluster.guards["protect"].data is True


def test_outputs_of_a_deployment_win_over_inputs(read: Read) -> None:
    state = {**ORDERS, "outputs": {"numberOfBrokerNodes": 6, "enhancedMonitoring": "DEFAULT"}}
    deployed = read({"stack.json": export(state)}).resources["orders"]
    planned = read({"stack.json": preview(state)}).resources["orders"]

    assert plain_data(deployed.value("number_of_broker_nodes")) == 6
    assert plain_data(deployed.value("enhanced_monitoring")) == "DEFAULT"
    assert plain_data(deployed.value("cluster_name")) == "orders"
    assert plain_data(planned.value("number_of_broker_nodes")) == 3


@pytest.mark.parametrize(
    "content",
    [
        export(ORDERS)[:400],
        '{"steps": [{"newState": {"urn": "urn:pulumi:kafka"',
    ],
)
def test_malformed_files_are_reported(read: Read, content: str) -> None:
    (notice,) = read({"stack.json": content}).notices

    assert notice.kind == "unreadable"
    assert "the file is incomplete" in notice.message


@pytest.mark.parametrize(
    "content",
    [
        '{"steps": "urn:pulumi: kafka", "x": "urn:pulumi:"}',
        '{"steps": [1, {"newState": 1}, {"newState": {"type": "kafka"}}], "x": "urn:pulumi:"}',
        '{"deployment": ["urn:pulumi:", "kafka"]}',
        '{"deployment": {"resources": {"urn:pulumi:": "kafka"}}}',
        '{"checkpoint": {"latest": {"resources": []}}, "x": "urn:pulumi:kafka"}',
        export({**ORDERS, "inputs": ["x"], "outputs": 1, "propertyDependencies": 1, "id": None}),
    ],
)
def test_unexpected_stack_structure_does_not_crash(read: Read, content: str) -> None:
    assert read({"stack.json": content}).notices == []
