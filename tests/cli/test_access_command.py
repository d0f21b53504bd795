"""`kafkalint access` shows who may do what, and agrees with a brute-force ACL authorizer."""

import json
from collections.abc import Sequence
from itertools import product
from pathlib import Path
from random import Random
from typing import Any

import pytest
from invocation import CommandResult, run_cli

pytestmark = pytest.mark.usefixtures("tree")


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


def run_access(
    options: str, lines: Sequence[str] = (), settings: Any = (), **fields: Any
) -> CommandResult:
    """Run `kafkalint access` on a snapshot with these ACL lines and broker settings."""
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
    Path("snapshot.json").write_text(json.dumps(snapshot | fields))
    return run_cli("access", "--format=json", "--from-snapshot=snapshot.json", *options.split())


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
def test_both_views_agree_with_brute_force(seed: int) -> None:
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
    topics = {
        name: run_access(f"--topic {name}", acls, settings).json for name in ("xy", "xyzz", "q")
    }
    users = {
        name: run_access(f"--principal {name}", acls, settings).json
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
def test_exit_status(options: str, settings: Any, expected: int) -> None:
    assert run_access(options, [READER], settings).status == expected


def test_address_range_needs_a_known_version() -> None:
    assert run_access("--topic orders", [READER.replace("*", "10.0.0.0/8")]).status == 3


def test_unread_acls_give_no_answer() -> None:
    result = run_access("--topic orders", acls=None)
    assert (result.status, result.stdout) == (3, "")


def test_everyone_has_full_access_without_authorizer() -> None:
    result = run_access("--topic orders", authorizer=False)
    [row] = result.json["principals"]
    assert result.status == 0
    assert (row["principal"], len(row["operations"])) == ("User:*", len(OPERATIONS))


def test_one_principal_on_one_topic() -> None:
    result = run_access("--topic orders --principal a", [READER, READER.replace(":a", ":b")])
    assert result.json["principals"] == [
        {"principal": "User:a", "operations": ["Read", "Describe"]}
    ]


def test_text_shows_exceptions_and_escapes_names() -> None:
    acls = [
        "ALLOW User:* READ TOPIC LITERAL orders *",
        "DENY User:\x1b[2J ALL TOPIC LITERAL * *",
        "ALLOW User:a WRITE TOPIC PREFIXED or 10.0.0.1",
    ]
    text = run_access("--topic orders --format=text", acls, {"super.users": None}).stdout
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
def test_write_without_describe_has_a_note(options: str) -> None:
    acls = [READER.replace("READ", "WRITE"), "DENY User:a DESCRIBE TOPIC LITERAL orders *"]
    assert "Write without Describe" in run_access(options, acls).json["notes"][0]
    assert not run_access(options, acls[:1]).json["notes"]
