"""`kafkalint access` on snapshots, including random ones against a brute-force authorizer."""

from __future__ import annotations

import json
from collections.abc import Callable, Sequence
from itertools import product
from pathlib import Path
from random import Random
from typing import Any

import pytest

from kafkalint.cli import run

Access = Callable[..., tuple[int, Any]]
FIELDS = (
    "permission",
    "principal",
    "operation",
    "resource_type",
    "pattern_type",
    "resource_name",
    "host",
)
OPERATIONS = "READ WRITE CREATE DELETE ALTER DESCRIBE DESCRIBE_CONFIGS ALTER_CONFIGS".split()
EVERYONE = "allow.everyone.if.no.acl.found"
READER = "ALLOW User:a READ TOPIC LITERAL orders *"


@pytest.fixture
def access(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> Access:
    def invoke(
        options: str, lines: Sequence[str] = (), settings: Any = (), **fields: Any
    ) -> tuple[int, Any]:
        configs = {
            key: {"value": value, "source": "STATIC_BROKER_CONFIG", "sensitive": value is None}
            for key, value in {"node.id": "1", **dict(settings)}.items()
        }
        snapshot = {
            "version": 1,
            "brokers": [{"id": 1, "host": "kafka", "port": 9092, "configs": configs}],
            "topics": [{"name": "orders"}],
            "authorizer": True,
            "acls": [dict(zip(FIELDS, line.split(), strict=True)) for line in lines],
        }
        path = tmp_path / "snapshot.json"
        path.write_text(json.dumps(snapshot | fields))
        status = run(["access", "--format=json", f"--from-snapshot={path}", *options.split()])
        output = capsys.readouterr().out
        return status, json.loads(output) if output.startswith("{") else output

    return invoke


def authorize(acls: Sequence[str], is_open: bool, request: tuple[str, str, str, str]) -> bool:
    user, topic, address, wanted = request
    results = set()
    for permission, principal, operation, kind, pattern, name, host in map(str.split, acls):
        matches = topic.startswith(name) if pattern == "PREFIXED" else name in ("*", topic)
        if kind != "TOPIC" or not matches:
            continue
        is_open = False
        covered = OPERATIONS if operation == "ALL" else [operation]
        if permission == "ALLOW" and operation in ("READ", "WRITE", "DELETE", "ALTER"):
            covered = [operation, "DESCRIBE"]
        if permission == "ALLOW" and operation == "ALTER_CONFIGS":
            covered = [operation, "DESCRIBE_CONFIGS"]
        if principal in (user, "User:*") and host in (address, "*") and wanted in covered:
            results.add(permission)
    return user == "User:root" or is_open or results == {"ALLOW"}


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(60))
def test_both_views_agree_with_brute_force(access: Access, seed: int) -> None:
    random, is_open = Random(seed), seed % 3 == 0
    choices = (
        ["ALLOW", "ALLOW", "DENY"],
        ["User:a", "User:b", "User:root", "User:*"],
        [*OPERATIONS, "ALL", "ALL"],
        ["TOPIC", "TOPIC", "TOPIC", "GROUP"],
        ["LITERAL", "PREFIXED"],
        ["x", "xy", "xyz", "*"],
        ["*", "*", "*", "10.0.0.1", "example.com"],
    )
    acls = [" ".join(map(random.choice, choices)) for _ in range(seed // 2)]
    settings = {EVERYONE: str(is_open), "super.users": "User:root;User:*"}
    topics = {name: access(f"--topic {name}", acls, settings)[1] for name in ("xy", "xyzz", "q")}
    users = {
        name: access(f"--principal {name}", acls, settings)[1]
        for name in ("User:a", "User:root", "User:other")
    }
    for user, topic, address in product(users, topics, ("10.0.0.1", "10.0.0.2")):
        expected = [
            name.title().replace("_", "")
            for name in OPERATIONS
            if authorize(acls, is_open, (user, topic, address, name))
        ]
        by_user = {row["principal"]: row for row in topics[topic]["principals"]}
        by_user |= {name: {} for name in topics[topic]["denied"]}
        by_pattern = {
            (row["pattern"], row["name"]): row
            for row in users[user]["resources"]
            if row["type"] == "topic"
        }
        prefixes = [("prefixed", topic[:end]) for end in range(len(topic), 0, -1)]
        patterns = [("literal", topic), *prefixes, ("literal", "*")]
        for rows, keys in ((by_user, [user, "User:*"]), (by_pattern, patterns)):
            row: Any = next((rows[key] for key in keys if key in rows), {"operations": []})
            hosts = row.get("hosts", {"*": row.get("operations", [])})
            assert hosts.get(address, hosts["*"]) == expected
            assert set(row.get("operations", [])) == set().union(*hosts.values())


@pytest.mark.parametrize(
    ("options", "settings", "expected"),
    [
        ("", {}, 2),
        ("--topic other", {}, 0),
        ("--topic orders", {EVERYONE: None}, 0),
        ("--topic other", {EVERYONE: None}, 3),
        ("--principal a", {EVERYONE: None}, 3),
        ("--topic orders", {"authorizer.class.name": "com.example.Roles"}, 3),
    ],
)
def test_exit_status(access: Access, options: str, settings: Any, expected: int) -> None:
    assert access(options, [READER], settings)[0] == expected


def test_address_range_needs_a_known_version(access: Access) -> None:
    assert access("--topic orders", [READER.replace("*", "10.0.0.0/8")])[0] == 3


def test_unread_acls_give_no_answer(access: Access) -> None:
    assert access("--topic orders", acls=None) == (3, "")


def test_everyone_has_full_access_without_authorizer(access: Access) -> None:
    status, result = access("--topic orders", authorizer=False)
    [row] = result["principals"]
    assert (status, row["principal"], len(row["operations"])) == (0, "User:*", len(OPERATIONS))


def test_one_principal_on_one_topic(access: Access) -> None:
    _, result = access("--topic orders --principal a", [READER, READER.replace(":a", ":b")])
    assert result["principals"] == [{"principal": "User:a", "operations": ["Read", "Describe"]}]


def test_text_shows_exceptions_and_escapes_names(access: Access) -> None:
    acls = [
        "ALLOW User:* READ TOPIC LITERAL orders *",
        "DENY User:\x1b[2J ALL TOPIC LITERAL * *",
        "ALLOW User:a WRITE TOPIC PREFIXED or 10.0.0.1",
    ]
    _, text = access("--topic orders --format=text", acls, {"super.users": None})
    assert text.splitlines() == [
        "Access to topic orders",
        "                       From         Operations",
        "  User:\\x1b[2J         any host     none",
        "  User:a               10.0.0.1     Read, Write, Describe",
        "  User:a               other hosts  Read, Describe",
        "  User:* (all others)  any host     Read, Describe",
        "",
        "Super users may do everything, but Kafka does not show who they are.",
    ]


@pytest.mark.parametrize("options", ["--topic orders", "--principal a"])
def test_write_without_describe_has_a_note(access: Access, options: str) -> None:
    acls = [READER.replace("READ", "WRITE"), "DENY User:a DESCRIBE TOPIC LITERAL orders *"]
    assert "Write without Describe" in access(options, acls)[1]["notes"][0]
    assert not access(options, acls[:1])[1]["notes"]
