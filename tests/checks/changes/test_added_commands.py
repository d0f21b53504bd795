"""A command that an init service or a job gains acts on the running cluster."""

import pytest
from checked_changes import ChangeResult, CheckChange

COMPOSE = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    environment: {KAFKA_LOG_DIRS: /data/logs}
    volumes: [/srv/kafka:/data]
  init:
    image: apache/kafka:4.1.0
    entrypoint: [bash, -c]
"""
STRIMZI = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: shop}
spec:
  kafka:
    replicas: 3
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
    storage: {type: persistent-claim, size: 100Gi}
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 10Gi}}
"""
JOB = """\
apiVersion: batch/v1
kind: Job
metadata: {name: topics}
spec:
  template:
    spec:
      containers:
        - name: topics
          image: apache/kafka:4.1.0
          command:
            - sh
            - -c
            - |
"""
CREATE = "kafka-topics --create --if-not-exists --topic orders --config retention.ms=604800000"
ALTER = "kafka-configs --alter --entity-type topics --entity-name orders --add-config "
USER = "kafka-configs --alter --user {} --add-config SCRAM-SHA-512=[password={}]"
GRANT = "kafka-acls --add --allow-principal User:shop "
DELETE = "kafka-topics --delete --topic orders"
BASE = (CREATE, USER.format("shop", "$$FIRST"))


def script(commands: tuple[str, ...], server: str, indent: int) -> str:
    lines = (command.replace(" ", f".sh --bootstrap-server {server} ", 1) for command in commands)
    return "".join(f"{' ' * indent}{line}\n" for line in lines)


def inline(*commands: str, server: str = "kafka:9092") -> dict[str, str]:
    return {"prod/compose.yml": f"{COMPOSE}    command:\n      - |\n{script(commands, server, 8)}"}


def mounted(*commands: str) -> dict[str, str]:
    options = "    command: [/init.sh]\n    volumes: [./init.sh:/init.sh]\n"
    return {
        "prod/compose.yml": COMPOSE + options,
        "prod/init.sh": script(commands, "kafka:9092", 0),
    }


def job(*commands: str) -> dict[str, str]:
    lines = script(commands, "shop-kafka-bootstrap:9092", 14)
    return {"prod/kafka.yaml": STRIMZI, "prod/job.yaml": JOB + lines}


def effects(result: ChangeResult) -> set[str]:
    assert result.status == 0
    return {effect for effect, _ in result.effects}


@pytest.mark.slow
@pytest.mark.parametrize("form", ["inline", "mounted", "job"])
@pytest.mark.parametrize(
    ("command", "expected"),
    [
        (DELETE, {"deletes-data"}),
        (f"{ALTER}retention.ms=2592000", {"deletes-data"}),
        (f"{ALTER}retention.ms=1209600000", set()),
        ("kafka-topics --create --topic refunds", set()),
    ],
)
def test_added_command_of_each_kind_of_job(
    check_change: CheckChange, form: str, command: str, expected: set[str]
) -> None:
    files = {"inline": inline, "mounted": mounted, "job": job}[form]

    assert effects(check_change(files(CREATE), files(CREATE, command))) == expected


@pytest.mark.parametrize(
    "commands",
    [
        (f"{ALTER}retention.ms=1000", f"{ALTER}retention.ms=604800000"),
        (f"{ALTER}cleanup.policy=compact",),
        ("kafka-topics --delete --topic undeclared",),
    ],
)
def test_command_may_delete_records(check_change: CheckChange, commands: tuple[str, ...]) -> None:
    assert "deletes-data" in effects(check_change(inline(*BASE), inline(*BASE, *commands)))


@pytest.mark.slow
@pytest.mark.parametrize(
    "command",
    [
        "kafka-topics --delete --topic 'orders.*'",
        "kafka-topics --alter --topic orders --partitions 12",
        f"{ALTER}retention.ms=$$RETENTION",
        f"{ALTER}segment.ms=1000",
        f"{ALTER.replace('orders', 'undeclared')}retention.ms=1000",
        "kafka-configs --alter --topic orders --delete-config retention.ms",
        "kafka-configs --alter --broker-defaults --add-config log.retention.ms=1",
        "kafka-delete-records --offset-json-file /offsets.json",
        "kafka-consumer-groups --group shop --reset-offsets --to-latest --all-topics --execute",
        "kafka-acls --remove --allow-principal User:shop --operation Read --topic orders",
        f"{GRANT}--topic orders",
        f"{GRANT}--operation Read --topic '*'",
        USER.format("shop", "$$SECOND"),
    ],
)
def test_other_command_needs_a_review(check_change: CheckChange, command: str) -> None:
    result = check_change(inline(*BASE), inline(*BASE, command))

    assert effects(result) == {"unchecked"}
    assert "SECOND" not in result.comment


@pytest.mark.slow
@pytest.mark.parametrize(
    "commands",
    [
        ("kafka-topics --list", "kafka-configs --describe --topic orders"),
        (USER.format("billing", "$$SECOND"), f"{GRANT}--consumer --topic orders --group '*'"),
        ("kafka-topics --create --topic new", f"{ALTER.replace('orders', 'new')}retention.ms=1000"),
    ],
)
def test_additions_are_safe(check_change: CheckChange, commands: tuple[str, ...]) -> None:
    assert not effects(check_change(inline(*BASE), inline(*BASE, *commands)))


@pytest.mark.slow
@pytest.mark.parametrize(
    "head",
    [
        inline(CREATE),
        inline(DELETE, CREATE, server="kafka:9092 --command-config /admin.conf"),
        inline(DELETE, CREATE.replace("604800000", "1000")),
    ],
)
def test_removed_or_kept_command_has_no_effect(
    check_change: CheckChange, head: dict[str, str]
) -> None:
    assert not effects(check_change(inline(DELETE, CREATE), head))
