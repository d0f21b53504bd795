"""The Kafka CLI commands that kafkalint suggests for findings in a running cluster."""

import io
import json
import shlex
import shutil
import subprocess
from dataclasses import replace
from typing import Any

import pytest

from kafkalint import audit, reporters
from kafkalint.core import shell_words
from kafkalint.engine.report import Report
from kafkalint.engine.solutions import Command, Solution, combined_solution
from kafkalint.fixes.cluster_commands import MAX_SUBJECTS
from kafkalint.readers.live import model, snapshot


def solutions_of(rule: str, **cluster: Any) -> list[Solution]:
    """Audit a snapshot with the fields in `cluster`, and return each finding's suggested fix."""
    return [finding.solution for finding in audit_snapshot(rule, **cluster).findings]


def commands(solution: Solution) -> tuple[str, ...]:
    return tuple(command.text for command in solution.commands)


def audit_snapshot(rule: str, **cluster: Any) -> Report:
    """Audit a snapshot with the fields in `cluster`; `rule` holds space-separated rule ids."""
    fields = {"version": snapshot.VERSION, "complete": True, "bootstrap": ["b1:9092"], **cluster}
    parsed = snapshot.from_json(json.dumps(fields).encode(), "snapshot.json")
    options = audit.Options(select=tuple(rule.split()))
    return audit.audit_clusters([model.cluster(parsed)], (), options)


def broker(number: int, **settings: str) -> dict[str, Any]:
    """Return a snapshot's broker with these static settings; "__" in a key stands for "."."""
    configs = {
        key.replace("__", "."): {
            "value": value,
            "source": "STATIC_BROKER_CONFIG",
            "synonyms": [
                {
                    "name": key.replace("__", "."),
                    "value": value,
                    "source": "STATIC_BROKER_CONFIG",
                }
            ],
        }
        for key, value in settings.items()
    }
    return {"id": number, "configs": configs}


UNCLEAN = {"unclean__leader__election__enable": "true"}


def test_cluster_wide_dynamic_setting_needs_one_command() -> None:
    brokers = [broker(1, **UNCLEAN), broker(2, **UNCLEAN)]

    (solution,) = solutions_of("unclean-leader-election-enabled", brokers=brokers)

    assert commands(solution) == (
        "kafka-configs.sh --bootstrap-server b1:9092 --entity-type brokers --entity-default "
        "--alter --add-config unclean.leader.election.enable=false",
    )


CLIENT = {"config_file": "my audit.properties", "security_protocol": "SASL_SSL", "principal": "a"}
READ_ONLY = {"authorizer": True, "authorized_operations": ["DESCRIBE", "DESCRIBE_CONFIGS"]}
ALL_OPERATIONS = ["ALTER", "ALTER_CONFIGS", "CLUSTER_ACTION", "DESCRIBE", "DESCRIBE_CONFIGS"]


def client_file(solution: Solution) -> str:
    """Return the --command-config argument of the first suggested Kafka command, or ""."""
    words = shlex.split(commands(solution)[0])
    return words[words.index("--command-config") + 1] if "--command-config" in words else ""


@pytest.mark.parametrize(
    ("connection", "expected"),
    [
        (CLIENT | READ_ONLY, "admin.properties"),
        (CLIENT, "admin.properties"),
        (CLIENT | {"authorizer": False}, "my audit.properties"),
        (CLIENT | {"authorized_operations": ["ALTER_CONFIGS"]}, "my audit.properties"),
        ({"security_protocol": "SSL", "authorizer": False}, "client.properties"),
        ({"security_protocol": "PLAINTEXT"} | READ_ONLY, "admin.properties"),
        ({"security_protocol": "PLAINTEXT", "authorizer": False}, ""),
    ],
    ids=["read-only", "unknown", "no authorizer", "allowed", "-X", "anonymous", "open"],
)
def test_command_has_the_audits_file_only_if_its_user_may_run_it(
    connection: dict[str, Any], expected: str
) -> None:
    (solution,) = solutions_of(
        "unclean-leader-election-enabled", brokers=[broker(1, **UNCLEAN)], **connection
    )

    assert client_file(solution) == expected


@pytest.mark.parametrize(
    ("grant", "operations", "expected"),
    [
        (("orders", "TOPIC", "ALTER_CONFIGS"), ["DESCRIBE"], "my audit.properties"),
        (("payments", "TOPIC", "ALTER_CONFIGS"), ["DESCRIBE"], "admin.properties"),
        (("kafka-cluster", "CLUSTER", "ALL"), ALL_OPERATIONS, "admin.properties"),
        (("kafka-cluster", "CLUSTER", "DESCRIBE"), ALL_OPERATIONS, "my audit.properties"),
    ],
    ids=["this topic", "another topic", "only the cluster", "super user"],
)
def test_topic_command_needs_a_permission_on_that_topic(
    grant: tuple[str, str, str], operations: list[str], expected: str
) -> None:
    name, resource_type, operation = grant
    override = {"value": "true", "source": "DYNAMIC_TOPIC_CONFIG"}

    (solution,) = solutions_of(
        "unclean-leader-election-enabled",
        brokers=[broker(1)],
        topics=[{"name": "orders", "configs": {"unclean.leader.election.enable": override}}],
        acls=[acl("User:a", name, resource_type=resource_type, operation=operation)],
        authorized_operations=operations,
        **CLIENT,
    )

    assert client_file(solution) == expected


def test_command_that_only_describes_has_the_audits_file() -> None:
    voters = [{"id": 1, "last_fetch_ms": 60_000}, {"id": 2, "last_fetch_ms": 1}]
    quorum = {"leader": 1, "epoch": 1, "high_watermark": 9, "voters": voters}

    (solution,) = solutions_of("quorum-voter-behind", quorum=quorum, **CLIENT, **READ_ONLY)

    assert client_file(solution) == "my audit.properties"


def test_client_authentication_is_not_changed_dynamically() -> None:
    listening = broker(1, listeners="SSL://kafka-1:9093", ssl__truststore__location="/ca.p12")
    listening["configs"]["listener.security.protocol.map"] = {"value": "SSL:SSL"}
    listening["configs"]["ssl.client.auth"] = {"value": "none"}

    (solution,) = solutions_of("tls-listener-without-client-auth", brokers=[listening])

    assert solution.lines() == ["manual: ssl.client.auth=required on broker 1, with a restart"]


def test_setting_that_needs_a_restart_gets_a_manual_step() -> None:
    brokers = [broker(1, auto__create__topics__enable="true")]

    (solution,) = solutions_of("auto-create-topics-enabled", brokers=brokers)

    assert solution.lines() == [
        "manual: auto.create.topics.enable=false on broker 1, with a restart"
    ]


@pytest.mark.parametrize(("key", "value"), [("unclean.leader.election.enable", "true")])
def test_topic_override_gets_a_separate_command(key: str, value: str) -> None:
    synonym = {"name": key, "value": value, "source": "DYNAMIC_TOPIC_CONFIG"}
    config = {"value": value, "source": "DYNAMIC_TOPIC_CONFIG", "synonyms": [synonym]}
    topics = [{"name": "orders", "configs": {key: config}, "partitions": []}]

    solutions = solutions_of("unclean-leader-election-enabled", brokers=[broker(1)], topics=topics)

    assert [command for solution in solutions for command in commands(solution)] == [
        "kafka-configs.sh --bootstrap-server b1:9092 --entity-type topics --entity-name orders "
        "--alter --add-config unclean.leader.election.enable=false"
    ]


def test_many_commands_that_differ_in_a_name_are_shown_as_a_loop() -> None:
    names = ("a", "b", "'c d'", "e")
    alterations = tuple(Command(f"kafka-topics.sh --alter --topic {name}") for name in names)

    assert Solution(commands=alterations).lines() == [
        "$ for name in a b 'c d' e; do kafka-topics.sh --alter --topic \"$name\"; done"
    ]
    assert Solution(commands=alterations[:3]).lines() == [
        f"$ {command.text}" for command in alterations[:3]
    ]


def acl(principal: str, resource: str, **changed: str) -> dict[str, str]:
    """Return a snapshot's ACL that allows reading a topic, with the `changed` fields replaced."""
    fields = {"resource_type": "TOPIC", "pattern_type": "LITERAL", "operation": "READ"}
    access = {"principal": principal, "host": "*", "permission": "ALLOW"}
    return {**fields, "resource_name": resource, **access, **changed}


@pytest.mark.parametrize("form", ["text", "html"])
def test_partly_masked_shell_loop_is_hidden_entirely(form: str) -> None:
    """A report hides a command if masking a password-like part of it could remove a quote."""
    names = ["1.password", "2.billing", 'A";do reboot;done;#', "z"]
    acls = [acl("User:app", name, host="10.0.0.0/8", resource_type="GROUP") for name in names]
    report = audit_snapshot("acl-ineffective-host", authorizer=True, acls=acls)
    (finding, *_) = report.findings
    solution = combined_solution(report.findings)

    stream = io.StringIO()

    looped = replace(report, findings=(finding._replace(solution=solution),))
    reporters.load(form).write(looped, stream, reporters.Style(full=True))

    assert "$ ‹hidden›" in stream.getvalue()
    assert "for name in" not in stream.getvalue()


def test_acl_that_matches_no_client_is_removed_and_no_other() -> None:
    acls = [
        acl("User:app", "orders"),
        acl("User:app", "or ders", host="10.0.0.0/8", pattern_type="PREFIXED"),
    ]

    (solution,) = solutions_of("acl-ineffective-host", authorizer=True, acls=acls)

    assert commands(solution) == (
        "kafka-acls.sh --bootstrap-server b1:9092 --command-config admin.properties --remove "
        "--force --allow-principal User:app --allow-host 10.0.0.0/8 --operation Read "
        "--topic 'or ders' --resource-pattern-type prefixed",
    )


def test_no_command_removes_the_literal_acl_of_a_cluster_for_a_prefixed_one() -> None:
    kind = {"resource_type": "CLUSTER", "pattern_type": "PREFIXED"}
    acls = [acl("User:app", "kafka-cluster", host="10.0.0.0/8", **kind)]

    (solution,) = solutions_of("acl-ineffective-host", authorizer=True, acls=acls)

    assert commands(solution) == ()


def test_acl_of_the_cluster_is_removed_without_a_resource_name() -> None:
    kind = {"resource_type": "CLUSTER", "operation": "ALTER_CONFIGS"}
    acls = [acl("User:app", "kafka-cluster", host="10.0.0.0/8", **kind)]

    (solution,) = solutions_of("acl-ineffective-host", authorizer=True, acls=acls)

    assert commands(solution)[0].endswith("--operation AlterConfigs --cluster")


def test_access_of_every_client_is_not_removed_at_once() -> None:
    acls = [acl("User:*", "orders")]

    (solution,) = solutions_of("acl-wildcard-principal", authorizer=True, acls=acls)

    assert commands(solution) == ()


def test_group_name_is_quoted_for_the_shell() -> None:
    offsets = [{"topic": "orders", "partition": 0, "committed": 0, "end": 500, "lag": 500}]
    group = {"id": "a; reboot", "state": "STABLE", "type": "consumer", "members": [{"id": "1"}]}

    (solution,) = solutions_of("consumer-group-behind", groups=[{**group, "offsets": offsets}])

    assert commands(solution) == (
        "kafka-consumer-groups.sh --bootstrap-server b1:9092 --describe --group 'a; reboot'",
    )


@pytest.mark.parametrize("shell", ["sh", "bash", "zsh", "fish"])
@pytest.mark.parametrize(
    "name", ["a\\'\";echo b;#", "a\\\\b", "a\\", "a\\.b", "=ls", "%self", "$(id)"]
)
def test_quoted_name_survives_every_shell(shell: str, name: str) -> None:
    if shutil.which(shell) is None:
        pytest.skip(f"{shell} is not installed")
    offsets = [{"topic": "orders", "partition": 0, "committed": 0, "end": 500, "lag": 500}]
    group = {"id": name, "state": "STABLE", "type": "consumer", "members": [{"id": "1"}]}
    (solution,) = solutions_of("consumer-group-behind", groups=[{**group, "offsets": offsets}])

    word = commands(solution)[0].partition("--group ")[2]

    assert subprocess.check_output([shell, "-c", f"printf %s {word}"], text=True) == name


def test_no_backslash_stands_before_a_quote_that_ends_a_word() -> None:
    """A backslash before a quote is moved outside the quotes, as fish reads it as an escape."""
    assert shell_words.quote("a b\\'c") == "'a b'\\\\''\"'\"'c'"


@pytest.mark.parametrize(
    ("address", "name"),
    [("b1:9092", "orders"), ("b1:9092 $(id) #", "orders"), ("b1:9092", "$(id)")],
)
def test_command_is_shown_whole_on_a_narrow_terminal(address: str, name: str) -> None:
    setting = {"value": "true", "source": "DYNAMIC_TOPIC_CONFIG"}
    topic = {"name": name, "partitions": [], "configs": {"unclean.leader.election.enable": setting}}
    report = audit_snapshot("unclean-leader-election-enabled", bootstrap=[address], topics=[topic])

    (command,) = commands(report.findings[0].solution)
    stream = io.StringIO()
    reporters.load("text").write(report, stream, reporters.Style(width=40, full=True))
    text = stream.getvalue()
    assert f"$ {command}" in [line.strip() for line in text.splitlines()]


def test_failed_request_with_a_malformed_broker_scope_causes_no_crash() -> None:
    refusal = {"call": "Connect", "scope": "broker one", "kind": "timeout", "error": "no answer"}
    report = audit_snapshot("consumer-group-behind", brokers=[{"id": 1}], refusals=[refusal])

    assert not report.crashes


def broker_with_override(key: str, source: str) -> dict[str, Any]:
    """Return a broker on which the dynamic value 1 of `key` overrides the static value 2."""
    synonyms = [
        {"name": key, "value": "1", "source": source},
        {"name": key, "value": "2", "source": "STATIC_BROKER_CONFIG"},
    ]
    return {"id": 1, "configs": {key: {"value": "1", "source": source, "synonyms": synonyms}}}


@pytest.mark.parametrize(
    ("source", "entity"),
    [
        ("DYNAMIC_DEFAULT_BROKER_CONFIG", "--entity-default"),
        ("DYNAMIC_BROKER_CONFIG", "--entity-name 1"),
    ],
)
def test_dynamic_setting_is_deleted_where_it_was_set(source: str, entity: str) -> None:
    brokers = [broker_with_override("min.insync.replicas", source)]

    (solution,) = solutions_of("dynamic-config-shadows-static", brokers=brokers)

    assert commands(solution) == (
        f"kafka-configs.sh --bootstrap-server b1:9092 --entity-type brokers {entity} "
        "--alter --delete-config min.insync.replicas",
    )


def test_min_isr_is_never_deleted_with_eligible_leader_replicas() -> None:
    brokers = [broker_with_override("min.insync.replicas", "DYNAMIC_DEFAULT_BROKER_CONFIG")]
    features = {"eligible.leader.replicas.version": {"finalized": 1, "supported": [0, 1]}}

    (solution,) = solutions_of("dynamic-config-shadows-static", brokers=brokers, features=features)

    assert commands(solution) == ()


def test_tools_get_the_client_settings_by_their_own_option() -> None:
    def partition(number: int) -> dict[str, Any]:
        return {"id": number, "leader": 1, "replicas": [2, 1], "isr": [1, 2]}

    topics = [{"name": "orders", "partitions": [partition(number) for number in range(10)]}]
    brokers = [{"id": 1}, {"id": 2}, {"id": 3, "fenced": True}]
    cluster = {"brokers": brokers, "topics": topics, "config_file": "client.properties"}
    cluster["authorized_operations"] = ["ALTER"]

    (elected,) = solutions_of("leaders-not-preferred", **cluster)
    (removed,) = solutions_of("broker-down", **cluster)

    assert commands(elected) == (
        "kafka-leader-election.sh --bootstrap-server b1:9092 --admin.config client.properties "
        "--election-type preferred --all-topic-partitions",
    )
    assert commands(removed) == (
        "kafka-cluster.sh unregister --bootstrap-server b1:9092 --config client.properties --id 3",
    )


@pytest.mark.parametrize("name", ["sasl.jaas.config=';reboot;#", "password='\nreboot\n'"])
def test_name_that_looks_like_a_secret_does_not_end_the_quotation(name: str) -> None:
    offsets = [{"topic": "orders", "partition": 0, "committed": 0, "end": 500, "lag": 500}]
    group = {"id": name, "state": "STABLE", "type": "consumer", "members": [{"id": "1"}]}

    (solution,) = solutions_of("consumer-group-behind", groups=[{**group, "offsets": offsets}])

    assert commands(solution) == ()


@pytest.mark.parametrize(
    "changed",
    [
        {"principal": "User:app\nreboot\n"},
        {"resource": " orders"},
        {"resource": "orders", "pattern_type": "MATCH"},
    ],
)
def test_acl_that_the_command_would_take_for_another_is_not_removed(
    changed: dict[str, str],
) -> None:
    entry = {"principal": "User:app", "resource": "orders", "host": "10.0.0.0/8", **changed}

    (solution,) = solutions_of("acl-ineffective-host", authorizer=True, acls=[acl(**entry)])

    assert commands(solution) == ()


@pytest.mark.parametrize(
    ("rule", "key", "value"),
    [
        (
            "tls-hostname-verification-disabled",
            "listener.name.a;reboot;.ssl.endpoint.identification.algorithm",
            "",
        ),
        ("tls-weak-protocol", "ssl.enabled.protocols", "TLSv1,TLSv1.2],ssl.client.auth=none,a=[b"),
    ],
)
def test_setting_that_would_do_something_else_gets_no_command(
    rule: str, key: str, value: str
) -> None:
    settings = {"listeners": "A://:9092", "listener.security.protocol.map": "A:SSL", key: value}
    configs = {
        name: {"value": text, "source": "DYNAMIC_BROKER_CONFIG"}
        for name, text in {**settings, "inter.broker.listener.name": "A"}.items()
    }

    (solution,) = solutions_of(rule, brokers=[{"id": 1, "configs": configs}])

    assert commands(solution) == ()
    assert solution.manual


def test_advice_has_no_command_of_which_a_part_is_hidden() -> None:
    name = """password="'$(reboot)"; #"""
    fields = {"version": 1, "authorizer": True, "acls": [acl(principal="User:*", resource=name)]}
    parsed = snapshot.from_json(json.dumps(fields).encode(), "snapshot.json")
    options = audit.Options(select=("acl-wildcard-principal",))

    (finding,) = audit.audit_clusters([model.cluster(parsed)], (), options).findings

    assert "reboot" not in finding.fix


@pytest.mark.slow
def test_commands_for_very_many_topics_are_counted() -> None:
    overrides = {"min.insync.replicas": {"value": "1", "source": "DYNAMIC_TOPIC_CONFIG"}}
    partition = {"id": 0, "leader": 1, "replicas": [1, 2, 3], "isr": [1, 2, 3]}
    topics = [
        {"name": f"orders-{number}", "partitions": [partition], "configs": overrides}
        for number in range(MAX_SUBJECTS + 7)
    ]

    (solution,) = solutions_of(
        "min-isr-too-low", brokers=[broker(1), broker(2), broker(3)], topics=topics
    )

    assert len(commands(solution)) == MAX_SUBJECTS
    assert list(map(str, solution.manual)) == ["the same for 7 others"]


@pytest.mark.parametrize(("name", "is_shown"), [("a  b" * 20, True), ("a" * 11_000, False)])
def test_command_in_a_stage_is_shown_whole_on_one_line_or_not_at_all(
    name: str, is_shown: bool
) -> None:
    report = audit_snapshot("acl-wildcard-principal", authorizer=True, acls=[acl("User:*", name)])
    stream = io.StringIO()

    reporters.load("text").write(report, stream, reporters.Style(full=True))

    lines = [line for line in stream.getvalue().splitlines() if "kafka-acls.sh" in line]
    assert [name in shlex.split(line) for line in lines] == [True] * is_shown


def test_acls_that_share_a_finding_each_get_a_whole_command() -> None:
    acls = [acl("User:*", "orders", host=host) for host in ("10.0.0.1", "10.0.0.2")]

    (finding,) = audit_snapshot("acl-wildcard-principal", authorizer=True, acls=acls).findings

    commands = [line for line in finding.fix.split("\n") if "kafka-acls.sh" in line]
    assert [line.split()[-1] for line in commands] == ["literal", "literal"]


def topic(name: str, replicas: list[int], isr: list[int], **settings: str) -> dict[str, Any]:
    """Return a snapshot's topic with one partition; "__" in a setting's key stands for "."."""
    configs = {
        key.replace("__", "."): {"value": value, "source": "DYNAMIC_TOPIC_CONFIG"}
        for key, value in settings.items()
    }
    partition = {"id": 0, "leader": 1, "replicas": replicas, "isr": isr}
    return {"name": name, "partitions": [partition], "configs": configs}


THREE_BROKERS = [broker(1), broker(2), broker(3)]
OFFSET = {"topic": "a", "partition": 0, "committed": 11, "start": 10, "end": 911, "lag": 900}
LAGGING_GROUPS = [{"id": "billing", "offsets": [OFFSET]}]


@pytest.mark.parametrize(
    ("source", "scopes"),
    [
        ("STATIC_BROKER_CONFIG", []),
        ("DYNAMIC_BROKER_CONFIG", ["--entity-name"]),
        ("DYNAMIC_DEFAULT_BROKER_CONFIG", ["--entity-default"]),
    ],
)
def test_setting_is_deleted_only_where_it_is_set(source: str, scopes: list[str]) -> None:
    configs = {"log.cleaner.dedupe.buffer.size": {"value": "2000000", "source": source}}

    (solution,) = solutions_of("hazardous-value", brokers=[{"id": 1, "configs": configs}])

    assert [command.split()[5] for command in commands(solution)] == scopes


def test_missing_replicas_refer_to_the_plan() -> None:
    topics = [topic(name, [1], [1]) for name in "abc"]

    (finding,) = audit_snapshot(
        "replication-factor-below-two", brokers=THREE_BROKERS, topics=topics
    ).findings

    assert "`kafkalint plan --out DIR`" in finding.fix
    assert finding.solution.lines() == [
        "manual: default.replication.factor=3 on broker 1, broker 2, broker 3, with a restart"
    ]


@pytest.mark.parametrize(("isr", "count"), [([1], 0), ([1, 2, 3], 1)])
def test_min_isr_is_raised_only_with_replicas_in_sync(isr: list[int], count: int) -> None:
    topics = [topic("a", [1, 2, 3], isr, min__insync__replicas="1")]

    (solution,) = solutions_of("min-isr-too-low", brokers=THREE_BROKERS, topics=topics)

    assert len(commands(solution)) == count


@pytest.mark.parametrize(
    ("age", "size", "policy", "lifted"),
    [
        ("-1", "-1", "delete", []),
        ("9", "9", "compact", []),
        ("-1", "9", "delete", ["retention.bytes=-1"]),
        ("9", "9", "delete", ["retention.ms=-1,retention.bytes=-1"]),
    ],
)
def test_only_active_limits_are_lifted(age: str, size: str, policy: str, lifted: list[str]) -> None:
    topics = [
        topic("a", [1], [1], retention__ms=age, retention__bytes=size, cleanup__policy=policy)
    ]

    solutions = solutions_of("consumer-group-losing-records", topics=topics, groups=LAGGING_GROUPS)

    assert [shlex.split(commands(solution)[0])[-1] for solution in solutions] == lifted


@pytest.mark.parametrize(("groups", "value"), [([], "604800000"), (LAGGING_GROUPS, "-1")])
def test_command_does_not_undo_a_more_urgent_one(groups: list[Any], value: str) -> None:
    topics = [topic("a", [1], [1], retention__ms="604800", cleanup__policy="delete")]

    solutions = solutions_of(
        "health topics storage retention-too-short",
        brokers=THREE_BROKERS,
        topics=topics,
        groups=groups,
    )

    words = {word for item in solutions for line in commands(item) for word in shlex.split(line)}
    assert {word for word in words if "retention.ms" in word} == {f"retention.ms={value}"}


@pytest.mark.parametrize(("outlier", "is_harmful"), [("7776000000", True), ("1000", False)])
def test_command_for_a_setting_warns_if_it_shortens_retention(
    outlier: str, is_harmful: bool
) -> None:
    brokers = [broker(number, log__retention__ms="86400000") for number in (1, 2, 3)]
    dynamic = {"value": outlier, "source": "DYNAMIC_BROKER_CONFIG"}
    brokers[2]["configs"]["log.retention.ms"] = dynamic
    partition = {"id": 0, "leader": 3, "replicas": [1, 2, 3], "isr": [1, 2, 3]}
    orders = {"name": "orders", "partitions": [partition], "configs": {}}

    (solution,) = solutions_of("config-drift", brokers=brokers, topics=[orders])

    (command,) = solution.commands
    assert ("can delete records" in str(command.warning)) == is_harmful
