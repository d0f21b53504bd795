"""Hints for the requirements that a running cluster leaves unknown."""

from __future__ import annotations

import json
from collections.abc import Callable
from typing import Any

import pytest
from portable_cluster import SNAPSHOT_FILE, WRITERS, Spec

from kafkalint.cli import run

Snapshot = dict[str, Any]
Hints = Callable[[], dict[str, str | None]]

RETRY = "run `kafkalint live` again when all nodes respond"


@pytest.fixture
def snapshot() -> Snapshot:
    """A cluster that meets every requirement that it can show."""
    return json.loads(WRITERS["snapshot"](Spec())[SNAPSHOT_FILE])


@pytest.fixture
def hints(snapshot: Snapshot, tree, capsys: pytest.CaptureFixture[str]) -> Hints:
    def by_requirement() -> dict[str, str | None]:
        tree({SNAPSHOT_FILE: json.dumps(snapshot)})
        run(["live", "--from-snapshot", SNAPSHOT_FILE, "--format=json"])
        (cluster,) = json.loads(capsys.readouterr().out)["clusters"]
        return {row["id"]: row["hint"] for row in cluster["requirements"]}

    return by_requirement


@pytest.mark.parametrize(
    ("kind", "hint"),
    [
        ("permission", "grant the denied permissions, and run `kafkalint live` again"),
        ("timeout", RETRY),
        ("unavailable", RETRY),
        ("error", "verify the setting, then set `declared: {acls: REASON}` in .kafkalint.yaml"),
    ],
)
def test_hint_depends_on_why_a_request_failed(
    snapshot: Snapshot, hints: Hints, kind: str, hint: str
) -> None:
    snapshot["acls"] = None
    snapshot["refusals"] = [{"call": "DescribeAcls", "scope": "cluster", "kind": kind, "error": ""}]

    assert hints()["acls"] == hint


def test_broker_that_is_down_is_waited_for(snapshot: Snapshot, hints: Hints) -> None:
    snapshot["brokers"][2] |= {"fenced": True, "configs": None}
    snapshot["acls"] = None

    assert hints()["acls"] == RETRY


def test_hidden_topics_need_a_permission(snapshot: Snapshot, hints: Hints) -> None:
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

    assert hints()["replication"] == "allow this user Describe on all topics, and run again"


def test_dynamic_client_authentication_belongs_in_the_file(
    snapshot: Snapshot, hints: Hints
) -> None:
    for broker in snapshot["brokers"]:
        broker["configs"]["ssl.client.auth"]["source"] = "DYNAMIC_BROKER_CONFIG"

    assert hints()["authentication"].startswith("set it in the broker's file")
