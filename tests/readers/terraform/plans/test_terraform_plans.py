"""kafkalint reads values, references and source locations from Terraform plans in JSON."""

import json
from collections.abc import Callable
from typing import Any

import pytest
from stacks import plain_data
from terraform_documents import CLUSTER, ParsedDocument, change, plan, resource

from kafkalint.interpreters.stacks.typed_arguments import visible_items
from kafkalint.readers.terraform import plans

type Read = Callable[..., ParsedDocument]


@pytest.mark.parametrize(
    "content",
    [
        '{"format_version":"1.2","terraform_version":"1.11.4","x":"aws_msk_cluster"}',
        '{\n  "version": 4,\n  "terraform_version": "1.5.2",\n  "x": "kafka_topic"}',
        '\ufeff{"format_version":"1.0","x":"confluent_kafka_cluster"}',
    ],
)
def test_terraforms_json_is_claimed_whatever_its_name(content: str) -> None:
    assert plans.claims("out", content.encode())


@pytest.mark.parametrize(
    ("path", "content"),
    [
        ("plan.json", '{"format_version":"1.2","terraform_version":"1.11.4","x":"aws_vpc"}'),
        ("package.json", '{"name": "kafka", "version": "4.0.0"}'),
        ("msk.tf", 'resource "aws_msk_cluster" "orders" {}'),
        ("terraform.tfstate.backup", '{"version":4,"terraform_version":"1","x":"aws_msk"}'),
        ("list.json", '["format_version", "kafka"]'),
        ("x.yaml", "format_version: kafka\n"),
    ],
)
def test_unrelated_files_are_not_claimed(path: str, content: str) -> None:
    assert not plans.claims(path, content.encode())


def test_values_are_those_of_the_plan(read: Read) -> None:
    parsed = read(
        plan(
            resource(
                CLUSTER,
                {
                    "cluster_name": "orders",
                    "number_of_broker_nodes": 3,
                    "configuration_info": [],
                    "broker_node_group_info": [{"client_subnets": ["subnet-1", "subnet-2"]}],
                    "tags": None,
                    "client_authentication": [{"unauthenticated": False}],
                },
            )
        )
    )

    assert plain_data(parsed.value("cluster_name")) == "orders"
    assert plain_data(parsed.value("number_of_broker_nodes")) == 3
    assert plain_data(parsed.value("broker_node_group_info", "client_subnets")) == [
        "subnet-1",
        "subnet-2",
    ]
    assert plain_data(parsed.value("client_authentication", "unauthenticated")) is False
    assert parsed.value("tags").is_absent
    assert parsed.value("configuration_info", "arn").is_absent
    assert parsed.notices == []


def test_value_has_its_location_and_its_address(read: Read) -> None:
    text = json.dumps(plan(resource(CLUSTER, {"cluster_name": "orders"})), indent=2)
    (origin,) = read(text).value("cluster_name").origins
    line = text.splitlines()[origin.line - 1]

    assert line.strip().startswith('"cluster_name"')
    assert origin.span is not None and line[origin.span.column - 1 :].startswith('"cluster_name"')
    assert origin.logical == "aws_msk_cluster.orders.cluster_name"


def test_locations_are_right_on_one_long_line(read: Read) -> None:
    text = json.dumps(plan(resource(CLUSTER, {"cluster_name": "orders"})))
    (origin,) = read(text).value("cluster_name").origins

    assert origin.span is not None
    assert text[origin.span.column - 1 : origin.span.end_column - 1] == '"cluster_name": "orders"'


def configured(**expressions: Any) -> dict[str, Any]:
    """Return a plan's `configuration` section, with these expressions for the cluster."""
    return {
        "root_module": {
            "resources": [
                {
                    "address": CLUSTER,
                    "mode": "managed",
                    "type": "aws_msk_cluster",
                    "name": "orders",
                    "expressions": expressions,
                }
            ]
        }
    }


def references(*names: str) -> dict[str, list[str]]:
    return {"references": list(names)}


def planned(unknown: Any, configuration: Any = None, *others: dict[str, Any]) -> dict[str, Any]:
    values: dict[str, Any] = {"broker_node_group_info": [{"client_subnets": [None, None]}]}
    more = {"configuration": configuration} if configuration else {}
    return plan(
        resource(CLUSTER, values), *others, resource_changes=[change(CLUSTER, unknown)], **more
    )


CONFIGURATION = resource("aws_msk_configuration.orders", {"name": "orders"})
SUBNET_A, SUBNET_B = resource("aws_subnet.a", {}), resource("aws_subnet.b", {})


def test_computed_value_resolves_to_its_reference(read: Read) -> None:
    configuration = configured(
        configuration_info=[
            {"arn": references("aws_msk_configuration.orders.arn", "aws_msk_configuration.orders")}
        ]
    )
    unknown = {"configuration_info": [{"arn": True}]}

    document = planned(unknown, configuration, CONFIGURATION)
    document["planned_values"]["root_module"]["resources"][0]["values"]["configuration_info"] = [{}]
    assert plain_data(read(document).value("configuration_info", "arn")) == (
        "→aws_msk_configuration.orders.arn"
    )


def test_computed_items_resolve_to_their_references(read: Read) -> None:
    configuration = configured(
        broker_node_group_info=[
            {
                "client_subnets": references(
                    "aws_subnet.a.id", "aws_subnet.a", "aws_subnet.b.id", "aws_subnet.b"
                )
            }
        ]
    )
    unknown = {"broker_node_group_info": [{"client_subnets": [True, True]}]}

    parsed = read(planned(unknown, configuration, SUBNET_A, SUBNET_B))
    assert plain_data(parsed.value("broker_node_group_info", "client_subnets")) == [
        "→aws_subnet.a.id",
        "→aws_subnet.b.id",
    ]


def test_a_splat_is_all_instances(read: Read) -> None:
    configuration = configured(
        broker_node_group_info=[{"client_subnets": references("aws_subnet.all")}]
    )
    unknown = {"broker_node_group_info": [{"client_subnets": [True, True]}]}
    instances = [resource(f"aws_subnet.all[{n}]", {}, index=n) for n in range(2)]

    parsed = read(planned(unknown, configuration, *instances))
    assert plain_data(parsed.value("broker_node_group_info", "client_subnets")) == [
        "→aws_subnet.all[0].id",
        "→aws_subnet.all[1].id",
    ]


@pytest.mark.parametrize(
    "names",
    [
        ["var.subnets"],
        ["local.subnets"],
        ["aws_subnet.a.id", "aws_subnet.a", "var.other"],
        ["module.network.subnets", "module.network"],
        ["aws_subnet.gone.id", "aws_subnet.gone"],
        [],
    ],
)
def test_unknown_list_keeps_its_length(read: Read, names: list[str]) -> None:
    configuration = configured(broker_node_group_info=[{"client_subnets": references(*names)}])
    unknown = {"broker_node_group_info": [{"client_subnets": [True, True]}]}

    parsed = read(planned(unknown, configuration, SUBNET_A))
    assert plain_data(parsed.value("broker_node_group_info", "client_subnets")) == ["?", "?"]


def test_unconfigured_attribute_is_not_set(read: Read) -> None:
    unknown = {
        "arn": True,
        "storage_mode": True,
        "broker_node_group_info": [{"connectivity_info": True, "client_subnets": [True, True]}],
    }
    parsed = read(
        planned(
            unknown,
            configured(broker_node_group_info=[{"client_subnets": references("var.x")}]),
        )
    )

    assert parsed.value("storage_mode").is_absent
    assert parsed.value("broker_node_group_info", "connectivity_info").is_absent


def test_a_block_that_may_be_dynamic_is_unknown(read: Read) -> None:
    parsed = read(planned({"logging_info": True}, configured(cluster_name={"constant_value": "x"})))

    assert str(parsed.value("logging_info").reason) == "known after apply"


def test_computed_value_is_unknown_without_a_configuration(read: Read) -> None:
    assert read(planned({"storage_mode": True})).value("storage_mode").is_unknown


def test_sensitive_values_are_never_shown(read: Read) -> None:
    version = "aws_secretsmanager_secret_version.app"
    parsed = read(
        plan(
            resource(
                version,
                {"secret_string": "hunter2", "nested": [{"password": "hunter2"}]},
                sensitive_values={"secret_string": True},
            ),
            resource(CLUSTER, {"cluster_name": "hunter2"}),
            resource_changes=[
                change(version, sensitive={"nested": [{"password": True}]}),
                change(CLUSTER, sensitive={"cluster_name": True}),
            ],
        )
    )

    assert str(parsed.value("secret_string", of=version).reason).startswith("sensitive")
    assert parsed.value("nested", "password", of=version).is_unknown
    assert parsed.value("cluster_name").is_unknown
    assert "hunter2" not in repr([item.arguments for item in parsed.resources.values()])


def module(name: str, *resources: dict[str, Any], **more: Any) -> dict[str, Any]:
    return {"address": name, "resources": list(resources), **more}


def test_modules_within_modules_are_read(read: Read) -> None:
    inner = module("module.a[0].module.b", resource("module.a[0].module.b.aws_msk_cluster.x", {}))
    outer = module("module.a[0]", child_modules=[inner])
    document = plan()
    document["planned_values"]["root_module"]["child_modules"] = [outer]

    assert read(document).resources.keys() == {"module.a[0].module.b.aws_msk_cluster.x"}


def test_module_argument_resolves_to_caller_reference(read: Read) -> None:
    cluster = "module.kafka.aws_msk_cluster.orders"
    document = plan(
        SUBNET_A,
        resource_changes=[
            change(cluster, {"broker_node_group_info": [{"client_subnets": [True]}]})
        ],
        configuration={
            "root_module": {
                "module_calls": {
                    "kafka": {
                        "source": "./kafka",
                        "expressions": {"subnets": references("aws_subnet.a.id", "aws_subnet.a")},
                        "module": configured(
                            broker_node_group_info=[{"client_subnets": references("var.subnets")}]
                        )["root_module"],
                    }
                }
            }
        },
    )
    values = {"broker_node_group_info": [{"client_subnets": [None]}]}
    document["planned_values"]["root_module"]["child_modules"] = [
        module("module.kafka", resource(cluster, values))
    ]

    found = read(document).value("broker_node_group_info", "client_subnets", of=cluster)
    assert plain_data(found) == ["→aws_subnet.a.id"]


def test_module_output_resolves_to_its_reference(read: Read) -> None:
    configuration = configured(
        broker_node_group_info=[
            {"client_subnets": references("module.network.subnets", "module.network")}
        ]
    )
    configuration["root_module"]["module_calls"] = {
        "network": {
            "module": {
                "outputs": {"subnets": {"expression": references("aws_subnet.all")}},
            }
        }
    }
    document = planned(
        {"broker_node_group_info": [{"client_subnets": [True, True]}]}, configuration
    )
    document["planned_values"]["root_module"]["child_modules"] = [
        module(
            "module.network",
            *(
                resource(f'module.network.aws_subnet.all["{key}"]', {}, index=key, name="all")
                for key in "ab"
            ),
        )
    ]

    found = read(document).value("broker_node_group_info", "client_subnets")
    assert plain_data(found) == [
        '→module.network.aws_subnet.all["a"].id',
        '→module.network.aws_subnet.all["b"].id',
    ]


def test_a_plan_that_failed_may_leave_things_out(read: Read) -> None:
    parsed = read(plan(resource(CLUSTER, {"cluster_name": "orders"}), errored=True))

    assert parsed.stack is not None
    assert str(parsed.stack.incomplete_reason) == "Terraform could not finish the plan"
    assert plain_data(parsed.value("cluster_name")) == "orders"


@pytest.mark.parametrize(("type_", "is_open"), [("kafka_topic", True), ("random_pet", False)])
def test_a_plan_that_defers_a_topic_leaves_it_out(read: Read, type_, is_open) -> None:
    deferred = {"reason": "provider_config_unknown", "resource_change": {"type": type_}}

    parsed = read(plan(resource(CLUSTER, {}), deferred_changes=[deferred]))

    assert bool(parsed.stack.incomplete_reason) is is_open


def test_destroyed_and_deposed_resources_are_omitted(read: Read) -> None:
    document = plan(resource(CLUSTER, {}, deposed_key="abcd"), CONFIGURATION)

    assert read(document).resources.keys() == {"aws_msk_configuration.orders"}


def test_data_sources_come_from_the_prior_state(read: Read) -> None:
    document = plan(
        resource(CLUSTER, {}),
        prior_state={
            "values": {
                "root_module": {
                    "resources": [
                        resource("data.aws_subnet.a", {"availability_zone": "eu-west-1a"}),
                        resource("data.aws_msk_cluster.other", {"cluster_name": "other"}),
                    ]
                }
            }
        },
    )

    assert read(document).resources.keys() == {CLUSTER, "data.aws_subnet.a"}


@pytest.mark.parametrize(
    ("actions", "errored", "stays"),
    [
        (None, False, True),
        (["delete"], False, False),
        (["forget"], False, False),
        (None, True, False),
    ],
)
def test_resources_outside_a_targeted_plan_stay(read: Read, actions, errored, stays) -> None:
    address = CONFIGURATION["address"]
    changes = [{**CONFIGURATION, "change": {"actions": actions, "before": {}}}] if actions else []
    document = plan(
        resource(CLUSTER, {}),
        resource_changes=[change(CLUSTER, {}), *changes],
        prior_state={"values": {"root_module": {"resources": [CONFIGURATION]}}},
        errored=errored,
    )

    assert (address in read(document).resources) is stays


SOURCE = """\
resource "aws_msk_configuration" "orders" {
  name = "orders"

  server_properties = <<-EOT
    min.insync.replicas=1
    num.partitions=6
  EOT
}

resource "aws_msk_cluster" "orders" {
  cluster_name = local.name

  broker_node_group_info {
    client_subnets = local.subnets
  }

  dynamic "logging_info" {
    for_each = local.logs
    content {
      broker_logs {
        s3 {
          enabled = false
        }
      }
    }
  }

  lifecycle {
    prevent_destroy = true
  }
}
"""
PLAN_OF_SOURCE = plan(
    resource(
        CLUSTER,
        {
            "cluster_name": "orders",
            "kafka_version": "3.8.x",
            "broker_node_group_info": [{"client_subnets": ["subnet-1"]}],
            "logging_info": [{"broker_logs": [{"s3": [{"enabled": False}]}]}],
        },
    ),
    resource(
        "aws_msk_configuration.orders",
        {"server_properties": "min.insync.replicas=1\nnum.partitions=6\n"},
    ),
)


@pytest.mark.parametrize(
    ("path", "line"),
    [
        (("cluster_name",), 11),
        (("broker_node_group_info", "client_subnets"), 14),
        (("logging_info", "broker_logs", "s3", "enabled"), 22),
        (("kafka_version",), 10),  # not in the source, so located at the resource
    ],
)
def test_with_the_source_beside_it_values_point_there_first(
    read: Read, path: tuple[str, ...], line: int
) -> None:
    parsed = read(PLAN_OF_SOURCE, main_tf=SOURCE)
    first, in_plan = parsed.value(*path).origins

    assert (first.path, first.line) == ("main.tf", line)
    assert first.logical.startswith(CLUSTER)
    assert in_plan.path == "plan.json"
    assert parsed.covers == {"main.tf"}


def test_targeted_plan_does_not_supersede_its_source(read: Read) -> None:
    left_out = resource("aws_cloudwatch_metric_alarm.lag", {})
    document = {
        **PLAN_OF_SOURCE,
        "resource_changes": [change(CLUSTER, {})],
        "prior_state": {"values": {"root_module": {"resources": [left_out]}}},
    }

    assert read(document, main_tf=SOURCE).covers == set()


def test_lines_of_a_heredoc_are_found_in_the_source(read: Read) -> None:
    text = read(PLAN_OF_SOURCE, main_tf=SOURCE).value(
        "server_properties", of="aws_msk_configuration.orders"
    )

    assert [(origin.path, origin.line) for origin in text.data.lines] == [
        ("main.tf", 5),
        ("main.tf", 6),
    ]


def test_source_supplies_values_missing_from_plan(read: Read) -> None:
    guard = read(PLAN_OF_SOURCE, main_tf=SOURCE).resources[CLUSTER].guards["prevent_destroy"]

    assert (guard.data, guard.origins[0].line) == (True, 29)


def test_malformed_source_does_not_affect_the_plan(read: Read) -> None:
    parsed = read(PLAN_OF_SOURCE, main_tf='resource "aws_msk_cluster" "orders" {')

    assert parsed.notices == []
    assert [origin.path for origin in parsed.value("cluster_name").origins] == ["plan.json"]


EVENTS = """\
{"@level":"info","@message":"Terraform 1.11.4","@module":"terraform.ui","type":"version"}
{"@level":"info","@module":"terraform.ui","change":{"resource":{"addr":"aws_msk_cluster.orders",\
"resource_type":"aws_msk_cluster"},"action":"create"},"type":"planned_change"}
"""


def test_events_of_a_plan_name_the_command_to_run(read: Read) -> None:
    parsed = read(EVENTS, "events.jsonl")

    assert parsed.stack is None
    (notice,) = parsed.notices
    assert notice.kind == "unreadable"
    assert "terraform show -json" in notice.message


GROUP = "broker_node_group_info"
THREE_SUBNETS = [resource(f"aws_subnet.all[{n}]", {}, index=n) for n in range(3)]


def with_subnets(shown: list[str | None] | None, *names: str) -> dict[str, object]:
    """Return a plan whose `client_subnets` has the value `shown` and references `names`.

    None, as the list or as an item, stands for a value that is known only after apply.
    """
    mask = True if shown is None else [item is None for item in shown]
    cluster = resource(
        CLUSTER,
        {GROUP: [{"client_subnets": shown}]},
        index=0,
        sensitive_values={GROUP: [{"client_subnets": []}]},
    )
    return plan(
        cluster,
        SUBNET_A,
        SUBNET_B,
        *THREE_SUBNETS,
        resource_changes=[change(CLUSTER, {GROUP: [{"client_subnets": mask}]})],
        configuration=configured(broker_node_group_info=[{"client_subnets": references(*names)}]),
    )


@pytest.mark.parametrize(
    ("names", "members"),
    [
        (["aws_subnet.all"], []),
        (["aws_subnet.all", "count.index"], []),
        (["aws_subnet.a.id", "aws_subnet.a"], ["→aws_subnet.a.id"]),
        (["aws_subnet.a.id", "aws_subnet.b.id"], ["→aws_subnet.a.id", "→aws_subnet.b.id"]),
    ],
)
def test_references_never_give_the_length_of_a_list(
    read: Read, names: list[str], members: list[str]
) -> None:
    subnets = read(with_subnets(None, *names)).value(GROUP, "client_subnets")

    assert subnets.is_unknown
    assert [plain_data(item) for item in visible_items(subnets)] == [*members, "?"]


@pytest.mark.parametrize(
    ("shown", "name", "expected"),
    [
        ([None, None], "aws_subnet.all", ["?", "?"]),
        ([None, None], "aws_subnet.a.id", ["?", "?"]),
        (["subnet-1", None, None], "aws_subnet.all", ["subnet-1", "?", "?"]),
        (["subnet-1", None], "aws_subnet.a.id", ["subnet-1", "→aws_subnet.a.id"]),
    ],
)
def test_unknown_items_resolve_only_with_one_reference_each(
    read: Read, shown: list[str | None], name: str, expected: list[str]
) -> None:
    assert plain_data(read(with_subnets(shown, name)).value(GROUP, "client_subnets")) == expected


def test_choice_between_two_resources_is_unknown(read: Read) -> None:
    configuration = configured(cluster_name=references("aws_subnet.a.id", "aws_subnet.b.id"))
    document = planned({"cluster_name": True}, configuration, SUBNET_A, SUBNET_B)

    assert read(document).value("cluster_name").is_unknown


def test_variable_does_not_show_that_a_deployed_default_is_configured(read: Read) -> None:
    cluster = resource(CLUSTER, {"arn": "arn:aws:kafka:::cluster/orders", "storage_mode": "LOCAL"})
    document = plan(cluster, configuration=configured(storage_mode=references("var.mode")))

    assert read(document).value("storage_mode").is_absent
