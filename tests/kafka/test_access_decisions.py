"""`kafkalint access` predicts which operations real Kafka allows each client to perform."""

from collections.abc import Iterator
from concurrent.futures import Future
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest
from confluent_kafka import Consumer, KafkaError, Producer, TopicCollection, TopicPartition
from confluent_kafka.admin import AclBinding, AdminClient, ConfigResource, NewTopic
from harness import auditing
from harness.cluster import TIMEOUT, properties_text
from harness.installation import Kafka
from harness.ports import LOOPBACK
from harness.secured import PASSWORD, SecuredCluster, secured_cluster
from invocation import Cli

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
def secured(newest_kafka: Kafka, directory: Path) -> Iterator[SecuredCluster]:
    users = " ".join(f'user_{name}="{PASSWORD}"' for name in USERS)
    jaas_config = f"org.apache.kafka.common.security.plain.PlainLoginModule required {users};"
    settings = {"listener.name.sasl.plain.sasl.jaas.config": jaas_config}
    with secured_cluster(newest_kafka, directory, settings) as secured:
        secured.cluster.create_topics(*(NewTopic(name, 1, 1) for name in TOPICS))
        secured.cluster.create_acls(AclBinding(*line.split()) for line in ACLS.splitlines())
        (directory / "snapshot.json").write_bytes(to_json(auditing.snapshot_of(secured.admin)))
        yield secured


def is_authorized(error: KafkaError | None) -> bool:
    code = error.code() if error else None
    assert code in (None, KafkaError._PARTITION_EOF, KafkaError.TOPIC_AUTHORIZATION_FAILED), error
    return code != KafkaError.TOPIC_AUTHORIZATION_FAILED


def succeeds(request: Future[Any]) -> bool:
    failure = request.exception(TIMEOUT)
    return is_authorized(failure.args[0] if failure else None)


def can_write(client: dict[str, str], topic: str) -> bool:
    errors: list[KafkaError | None] = []
    producer = Producer(client | {"acks": "all"})
    producer.produce(topic, b"record", on_delivery=lambda error, _: errors.append(error))
    producer.flush(TIMEOUT)
    return is_authorized(errors[0])


def can_read(client: dict[str, str], topic: str) -> bool:
    options = {"group.id": "access", "enable.partition.eof": "true", "enable.auto.commit": "false"}
    with closing(Consumer(client | options | {"fetch.wait.max.ms": "10"})) as consumer:
        consumer.assign([TopicPartition(topic, 0, 0)])
        message = consumer.poll(TIMEOUT)
        assert message is not None
        return is_authorized(message.error())


@pytest.mark.parametrize("topic", TOPICS)
@pytest.mark.parametrize("user", USERS)
def test_access_agrees_with_clients(
    secured: SecuredCluster, directory: Path, cli: Cli, user: str, topic: str
) -> None:
    source = f"--from-snapshot={directory / 'snapshot.json'}"
    command = cli("access", "--topic", topic, "--format=json", source)
    assert command.status == 0
    result = command.json
    rows = {row["principal"]: row for row in result["principals"]}
    rows |= {name: {} for name in result["denied"]}
    row = rows.get(f"User:{user}", rows.get("User:*", {}))
    hosts = row.get("hosts", {"*": row.get("operations", [])})
    predicted = set(hosts.get(LOOPBACK, hosts.get("127.0.0.0/24", hosts["*"])))

    client = secured.operator | {"sasl.username": user, "log_level": "0"}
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


def test_can_stop_detects_a_hidden_topic(secured: SecuredCluster, cli: Cli) -> None:
    def can_stop_output(client: dict[str, str]) -> str:
        files = {"client.properties": properties_text(client)}
        address = client["bootstrap.servers"]
        connection = [f"--bootstrap={address}", "--command-config=client.properties"]
        result = cli("can-stop", "--no-config", *connection, "1", files=files)
        assert result.status == 1  # the only node
        return result.stdout

    complete = can_stop_output(secured.admin)
    filtered = can_stop_output(secured.auditor)

    assert "payroll: 0" in complete
    assert "cannot see" not in complete
    assert "payroll: 0" not in filtered
    assert "stores topic payroll, which this user cannot see" in filtered
