"""If a running cluster's snapshot leaves a requirement unknown, a hint says what to do."""

import json
from typing import Any

import pytest
from invocation import run_cli
from portable_cluster import SNAPSHOT_FILE, WRITERS, Spec

pytestmark = pytest.mark.usefixtures("tree")

type Snapshot = dict[str, Any]

RETRY = "run `kafkalint live` again when all nodes respond"


@pytest.fixture
def snapshot() -> Snapshot:
    """Return the snapshot of a running cluster that violates no requirement."""
    return json.loads(WRITERS["snapshot"](Spec())[SNAPSHOT_FILE])


def hints_of(snapshot: Snapshot) -> dict[str, str | None]:
    files = {SNAPSHOT_FILE: json.dumps(snapshot)}
    result = run_cli("live", "--from-snapshot", SNAPSHOT_FILE, "--format=json", files=files)
    (cluster,) = result.json["clusters"]
    return {row["id"]: row["hint"] for row in cluster["requirements"]}


@pytest.mark.parametrize(
    ("kind", "hint"),
    [
        ("permission", "grant the denied permissions, and run `kafkalint live` again"),
        ("timeout", RETRY),
        ("unavailable", RETRY),
        ("error", "verify the setting, then set `declared: {acls: REASON}` in .kafkalint.yaml"),
    ],
)
def test_hint_depends_on_why_a_request_failed(snapshot: Snapshot, kind: str, hint: str) -> None:
    snapshot["acls"] = None
    snapshot["refusals"] = [{"call": "DescribeAcls", "scope": "cluster", "kind": kind, "error": ""}]

    assert hints_of(snapshot)["acls"] == hint


def test_broker_that_is_down_is_waited_for(snapshot: Snapshot) -> None:
    snapshot["brokers"][2] |= {"fenced": True, "configs": None}
    snapshot["acls"] = None

    assert hints_of(snapshot)["acls"] == RETRY


def test_hidden_topics_need_a_permission(snapshot: Snapshot) -> None:
    everyone_denied = {
        "principal": "User:*",
        "host": "*",
        "operation": "DESCRIBE",
        "permission": "DENY",
        "resource_type": "TOPIC",
        "resource_name": "payroll",
        "pattern_type": "LITERAL",
    }
    snapshot |= {"authorizer": True, "acls": [everyone_denied]}

    assert (
        hints_of(snapshot)["replication"]
        == "grant the permissions as the notice describes, and run again"
    )


def test_dynamic_client_authentication_belongs_in_the_file(snapshot: Snapshot) -> None:
    for broker in snapshot["brokers"]:
        broker["configs"]["ssl.client.auth"]["source"] = "DYNAMIC_BROKER_CONFIG"

    assert hints_of(snapshot)["authentication"].startswith("set it in the broker's file")
