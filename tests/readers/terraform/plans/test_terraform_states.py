"""kafkalint reads Terraform state files, and reports malformed or unsupported plans and states."""

import json
from collections.abc import Callable
from typing import Any

import pytest
from stacks import plain_data
from terraform_documents import CLUSTER, ParsedDocument, plan, resource, state, state_resource

from kafkalint.readers.terraform.plans.stacks import read_files

type Read = Callable[..., ParsedDocument]
ARN = "arn:aws:kafka:eu-west-1:123456789012:cluster/orders/0d0f-1"


def test_attributes_are_read(read: Read) -> None:
    document = state(
        state_resource("aws_msk_cluster", "orders", {"arn": ARN, "kafka_version": "3.8.x"}),
        state_resource("aws_s3_bucket", "web", {"bucket": "x"}),
    )
    parsed = read(document, "terraform.tfstate")

    assert parsed.resources.keys() == {CLUSTER}
    assert plain_data(parsed.value("kafka_version")) == "3.8.x"
    assert parsed.resources[CLUSTER].identities == (ARN,)


def test_text_that_is_empty_is_not_set(read: Read) -> None:
    document = state(state_resource("aws_kms_key", "kafka", {"description": "", "policy": None}))

    parsed = read(document | {"x": "kafka"}, "terraform.tfstate")
    assert parsed.value("description", of="aws_kms_key.kafka").is_absent


def test_zero_alarm_threshold_is_preserved(read: Read) -> None:
    document = state(
        state_resource(
            "aws_cloudwatch_metric_alarm",
            "kafka",
            {"threshold": 0, "datapoints_to_alarm": 0},
        )
    )
    parsed = read(document, "terraform.tfstate")

    alarm = "aws_cloudwatch_metric_alarm.kafka"
    assert plain_data(parsed.value("threshold", of=alarm)) == 0
    assert parsed.value("datapoints_to_alarm", of=alarm).is_absent


def test_instances_have_their_keys(read: Read) -> None:
    document = state(
        state_resource(
            "aws_msk_cluster",
            "orders",
            {"index_key": 0, "attributes": {}},
            {"index_key": "b", "attributes": {}},
            {"deposed": "12ab", "attributes": {}},
            module="module.kafka",
        )
    )

    assert read(document, "terraform.tfstate").resources.keys() == {
        "module.kafka.aws_msk_cluster.orders[0]",
        'module.kafka.aws_msk_cluster.orders["b"]',
    }


def test_data_sources_are_not_clusters(read: Read) -> None:
    document = state(state_resource("aws_msk_cluster", "other", {"arn": ARN}, mode="data"))

    assert read(document, "terraform.tfstate").stack is None


@pytest.mark.parametrize(
    "path",
    [
        [{"type": "get_attr", "value": "secret_string"}],
        [
            {"type": "get_attr", "value": "nested"},
            {"type": "index", "value": {"value": 0, "type": "number"}},
            {"type": "get_attr", "value": "password"},
        ],
        [
            {"type": "get_attr", "value": "nested"},
            {"type": "index", "value": {"value": {"a": "b"}, "type": "object"}},
        ],
    ],
)
def test_sensitive_attributes_are_not_shown(read: Read, path: Any) -> None:
    attributes = {"secret_string": "plain", "nested": [{"password": "plain"}]}
    last = path[0]["value"]
    document = state(
        state_resource(
            "aws_secretsmanager_secret_version",
            "kafka",
            {"attributes": attributes, "sensitive_attributes": [path]},
        )
    )
    parsed = read(document, "terraform.tfstate")

    version = parsed.resources["aws_secretsmanager_secret_version.kafka"]
    assert "plain" not in repr(version.arguments[last])


KEY = "arn:aws:kms:eu-west-1:123456789012:key/12ab"
ENCRYPTED = state_resource(
    "aws_msk_cluster", "orders", {"encryption_info": [{"encryption_at_rest_kms_key_arn": KEY}]}
)
KEY_PATH = ("encryption_info", "encryption_at_rest_kms_key_arn")


def test_state_does_not_determine_key_owner(read: Read) -> None:
    value = read(state(ENCRYPTED), "terraform.tfstate").value(*KEY_PATH)

    assert str(value.reason) == "an AWS managed key has the same form of ARN"


def test_a_key_of_the_same_state_is_the_customers(read: Read) -> None:
    document = state(ENCRYPTED, state_resource("aws_kms_key", "kafka", {"arn": KEY}))

    assert plain_data(read(document, "terraform.tfstate").value(*KEY_PATH)) == KEY


@pytest.mark.parametrize(
    ("source", "is_set"),
    [
        ("  encryption_info {\n    encryption_at_rest_kms_key_arn = var.key\n  }\n", True),
        ("", False),
    ],
)
def test_source_determines_key_owner(read: Read, source: str, is_set: bool) -> None:
    main = f'resource "aws_msk_cluster" "orders" {{\n{source}}}\n'
    value = read(state(ENCRYPTED), "terraform.tfstate", main_tf=main).value(*KEY_PATH)

    assert value.is_known is is_set
    assert value.is_absent is not is_set


def test_state_from_terraform_show_is_read(read: Read) -> None:
    document = {
        "format_version": "1.0",
        "terraform_version": "1.11.4",
        "values": {"root_module": {"resources": [resource(CLUSTER, {"kafka_version": "3.8.x"})]}},
    }

    assert plain_data(read(document, "state.json").value("kafka_version")) == "3.8.x"


@pytest.mark.parametrize("version", [1, 2, 3])
def test_old_state_formats_are_detected(read: Read, version: int) -> None:
    document = {
        "version": version,
        "terraform_version": "0.11.14",
        "modules": [{"resources": {"aws_msk_cluster.orders": {}}}],
    }
    parsed = read(document, "terraform.tfstate")

    (notice,) = parsed.notices
    assert notice.kind == "unreadable"
    assert f"state format {version} of Terraform before 0.12" in notice.message


def test_future_state_formats_are_detected(read: Read) -> None:
    (notice,) = read(state() | {"version": 5, "x": "kafka"}, "terraform.tfstate").notices

    assert "format 5" in notice.message


GOOD = json.dumps(
    plan(
        resource(CLUSTER, {"cluster_name": "orders"}),
        resource("aws_msk_configuration.orders", {"name": "orders"}),
    )
)


@pytest.mark.parametrize("cut", [150, 250, 330, len(GOOD) - 1])
def test_truncated_file_is_unreadable(read: Read, cut: int) -> None:
    parsed = read(GOOD[:cut])

    assert [notice.kind for notice in parsed.notices] == ["unreadable"]
    assert "the file is incomplete" in parsed.notices[0].message
    assert parsed.stack is None


def test_syntax_error_is_reported_with_its_line(read: Read) -> None:
    text = json.dumps(json.loads(GOOD), indent=1).replace('"cluster_name": "orders"', '"x" oops')
    parsed = read(text)

    (notice,) = parsed.notices
    assert "oops" in text.splitlines()[notice.line - 1]


@pytest.mark.parametrize(
    "document",
    [
        {"format_version": "1.2", "kafka": 1},
        {"format_version": "1.2", "planned_values": "kafka"},
        {"format_version": "1.2", "planned_values": {"root_module": ["kafka"]}},
        {"format_version": "1.2", "planned_values": {"root_module": {"resources": ["kafka", 1]}}},
        {"format_version": "1.2", "values": None, "x": "kafka"},
        {"version": "4", "terraform_version": "1", "resources": ["kafka"]},
        {"version": 4, "terraform_version": "1", "resources": [1, {"instances": "kafka"}]},
        plan(resource(CLUSTER, {}), resource_changes="x", configuration=["x"]),
        plan(resource(CLUSTER, {}), resource_changes=[1, {}], configuration={"root_module": 1}),
        state(state_resource("aws_msk_cluster", "x", {"attributes": None})),
        state(
            state_resource(
                "aws_msk_cluster", "x", {"attributes": {"a": {}}, "sensitive_attributes": 1}
            )
        ),
    ],
)
def test_unexpected_document_structure_does_not_crash(read: Read, document: Any) -> None:
    read(document)


def test_deep_nesting_is_rejected(read: Read) -> None:
    parsed = read('{"format_version": "1.2", "kafka": ' + "[" * 100_000)

    assert [notice.kind for notice in parsed.notices] == ["unreadable"]


def test_very_long_number_is_rejected(read: Read) -> None:
    parsed = read('{"format_version": "1.2", "kafka": ' + "9" * 5000 + ', "values": {}}')

    assert [notice.kind for notice in parsed.notices] == ["unreadable"]


@pytest.mark.parametrize("number", ["1e999", "-0.0", "1E5", "9" * 60, "NaN"])
def test_unusual_numbers_do_not_crash(read: Read, number: str) -> None:
    text = json.dumps(plan(resource(CLUSTER, {"number_of_broker_nodes": 12345})))

    read(text.replace("12345", number))


def test_empty_file_list_gives_no_clusters() -> None:
    assert read_files([], None).clusters == []  # type: ignore[arg-type]
