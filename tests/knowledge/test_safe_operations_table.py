"""The table of safe operations agrees with that of the arguments that replace a resource."""

import pytest

from kafkalint.checks.changes.operations import KeyEdit, is_safe
from kafkalint.core.package_data import json_table
from kafkalint.knowledge.resource_updates import update_behaviours
from kafkalint.knowledge.safe_operations import operations_of


@pytest.mark.parametrize("kind", json_table("changes", "resources.json"))
def test_no_argument_is_both_safe_and_replacing(kind: str) -> None:
    replacing = {row.argument for row in update_behaviours(kind) if row.actions == "replace"}
    operations = {argument: operations_of(kind, argument) for argument in replacing}

    safe = [argument for argument, names in operations.items() if names and "except" not in names]

    assert safe == []


@pytest.mark.parametrize(
    ("kind", "path", "expected"),
    [
        ("aws_security_group", "description", False),
        ("aws_security_group", "ingress.description", True),
        ("aws_security_group_rule", "description", True),
        ("aws_iam_policy", "description", False),
        ("aws_iam_role", "description", True),
        ("aws_msk_configuration", "description", True),
        ("aws_mskconnect_connector", "description", False),
        ("aws_mskconnect_connector", "log_delivery.worker_log_delivery.s3.bucket", False),
        ("confluent_kafka_acl", "rest_endpoint", False),
    ],
)
def test_describing_edit_is_safe_only_in_place(kind: str, path: str, expected: bool) -> None:
    assert is_safe(KeyEdit(kind, path, ["old"], ["new"])) is expected
