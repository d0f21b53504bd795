"""The answers of `kafkalint access`, compared with what real Kafka allows its clients."""

from __future__ import annotations

import json
from collections.abc import Iterator
from concurrent.futures import Future
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest
from confluent_kafka import Consumer, KafkaError, Producer, TopicCollection, TopicPartition
from confluent_kafka.admin import AclBinding, AdminClient, ConfigResource, NewTopic
from harness import looking
from harness.cluster import SECONDS
from harness.installation import Kafka
from harness.ports import LOOPBACK
from harness.secured import PASSWORD, Secured, secured

from kafkalint.cli import run
from kafkalint.readers.live.snapshot import to_json

USERS = ("shop", "billing", "owner", "remote", "stranger")
TOPICS = ("orders", "orders.eu", "payroll", "news")
ACLS = f"""\
GROUP * LITERAL User:* * READ ALLOW
TOPIC news LITERAL User:* * READ ALLOW
TOPIC pay PREFIXED User:* * DELETE DENY
TOPIC orders LITERAL User:shop * WRITE ALLOW
TOPIC payroll LITERAL User:shop * ALTER_CONFIGS ALLOW
TOPIC news LITERAL User:shop * ALL DENY
TOPIC * PREFIXED User:shop * ALL ALLOW
TOPIC orders PREFIXED User:billing * READ ALLOW
TOPIC orders.eu LITERAL User:billing * READ DENY
TOPIC payroll LITERAL User:billing * DELETE ALLOW
TOPIC * LITERAL User:owner * ALL ALLOW
TOPIC orders. PREFIXED User:owner * ALTER_CONFIGS DENY
TOPIC orders LITERAL User:owner * DESCRIBE DENY
TOPIC news LITERAL User:owner {LOOPBACK} WRITE DENY
TOPIC orders LITERAL User:remote {LOOPBACK} WRITE ALLOW
TOPIC orders.eu LITERAL User:remote localhost WRITE ALLOW
TOPIC payroll LITERAL User:remote 192.0.2.1 ALL ALLOW
TOPIC payroll LITERAL User:remote 127.1.2.3/8 ALL ALLOW
TOPIC payroll LITERAL User:remote 127.0.0.0/24 WRITE DENY
TOPIC payroll LITERAL User:remote 127.0.1.0/24 READ DENY
TOPIC payroll LITERAL User:auditor * DESCRIBE DENY
TOPIC news LITERAL User:remote 192.0.2.1 READ DENY"""


@pytest.fixture(scope="module")
def kafka(newest: Kafka, directory: Path) -> Iterator[Secured]:
    users = " ".join(f'user_{name}="{PASSWORD}"' for name in USERS)
    login = f"org.apache.kafka.common.security.plain.PlainLoginModule required {users};"
    with secured(newest, directory, {"listener.name.sasl.plain.sasl.jaas.config": login}) as shape:
        shape.cluster.make_topics(*(NewTopic(name, 1, 1) for name in TOPICS))
        shape.cluster.make_acls(AclBinding(*line.split()) for line in ACLS.splitlines())
        (directory / "snapshot.json").write_bytes(to_json(looking.take(shape.admin)))
        yield shape


def is_authorized(error: KafkaError | None) -> bool:
    code = error.code() if error else None
    assert code in (None, KafkaError._PARTITION_EOF, KafkaError.TOPIC_AUTHORIZATION_FAILED), error
    return code != KafkaError.TOPIC_AUTHORIZATION_FAILED


def succeeds(request: Future[Any]) -> bool:
    failure = request.exception(SECONDS)
    return is_authorized(failure.args[0] if failure else None)


def can_write(client: dict[str, str], topic: str) -> bool:
    errors: list[KafkaError | None] = []
    producer = Producer(client | {"acks": "all"})
    producer.produce(topic, b"record", on_delivery=lambda error, _: errors.append(error))
    producer.flush(SECONDS)
    return is_authorized(errors[0])


def can_read(client: dict[str, str], topic: str) -> bool:
    own = {"group.id": "access", "enable.partition.eof": "true", "enable.auto.commit": "false"}
    with closing(Consumer(client | own | {"fetch.wait.max.ms": "10"})) as consumer:
        consumer.assign([TopicPartition(topic, 0, 0)])
        message = consumer.poll(SECONDS)
        assert message is not None
        return is_authorized(message.error())


@pytest.mark.parametrize("topic", TOPICS)
@pytest.mark.parametrize("user", USERS)
def test_access_agrees_with_clients(
    kafka: Secured, directory: Path, capsys: pytest.CaptureFixture[str], user: str, topic: str
) -> None:
    source = f"--from-snapshot={directory / 'snapshot.json'}"
    assert run(["access", "--topic", topic, "--format=json", source]) == 0
    result = json.loads(capsys.readouterr().out)
    rows = {row["principal"]: row for row in result["principals"]}
    rows |= {name: {} for name in result["denied"]}
    row = rows.get(f"User:{user}", rows.get("User:*", {}))
    hosts = row.get("hosts", {"*": row.get("operations", [])})
    predicted = set(hosts.get(LOOPBACK, hosts.get("127.0.0.0/24", hosts["*"])))

    client = kafka.operator | {"sasl.username": user, "log_level": "0"}
    admin = AdminClient(client)
    [configs] = admin.describe_configs([ConfigResource("TOPIC", topic)]).values()
    assert succeeds(configs) == ("DescribeConfigs" in predicted)
    requests = admin.describe_topics(TopicCollection([topic]), include_authorized_operations=True)
    assert succeeds(requests[topic]) == ("Describe" in predicted)
    assert can_write(client, topic) == ({"Write", "Describe"} <= predicted)
    if "Describe" in predicted:  # Clients cannot find the topic without it.
        operations = requests[topic].result().authorized_operations
        assert {operation.name.title().replace("_", "") for operation in operations} == predicted
        assert can_read(client, topic) == ("Read" in predicted)


def test_can_stop_detects_a_hidden_topic(
    kafka: Secured, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    def answer(client: dict[str, str]) -> str:
        config = tmp_path / "client.properties"
        config.write_text("".join(f"{key}={text}\n" for key, text in client.items()))
        connection = [f"--bootstrap={client['bootstrap.servers']}", f"--command-config={config}"]
        assert run(["can-stop", "--no-config", *connection, "1"]) == 1  # the only node
        return capsys.readouterr().out

    complete, filtered = answer(kafka.admin), answer(kafka.auditor)

    assert "payroll: 0" in complete
    assert "cannot see" not in complete
    assert "payroll: 0" not in filtered
    assert "stores topic payroll, which this user cannot see" in filtered
