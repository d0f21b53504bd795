"""Take a secured cluster from ZooKeeper to the newest Kafka with what `upgrade` prints."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from confluent_kafka import KafkaError, KafkaException, Producer
from confluent_kafka.admin import AclOperation, AdminClient, NewTopic, ResourceType
from harness.acls import allow
from harness.cluster import FAST_SETTINGS, TIMEOUT, Cluster, Node, properties_text
from harness.installation import Kafka
from harness.ports import LOOPBACK, free_port
from harness.tools import Tools
from harness.topologies import running
from harness.upgrading import Administrator, MigratingCluster, add_scram_user
from harness.workload import workload
from harness.zookeeper import zookeeper_server

PASSWORD = "kept-out-of-every-report"
SCRAM_LOGIN = (
    "org.apache.kafka.common.security.scram.ScramLoginModule required "
    f'username="broker" password="{PASSWORD}";'
)
PLAIN_USERS = (
    "org.apache.kafka.common.security.plain.PlainLoginModule required "
    f'user_admin="{PASSWORD}" user_writer="{PASSWORD}" user_stranger="{PASSWORD}";'
)
SETTINGS = {
    **FAST_SETTINGS,
    "num.io.threads": "8",  # Each request that waits for ZooKeeper occupies one of them.
    "inter.broker.protocol.version": "3.8",
    "inter.broker.listener.name": "INTERNAL",
    "listener.security.protocol.map": "CLIENT:SASL_PLAINTEXT,INTERNAL:SASL_PLAINTEXT",
    "sasl.enabled.mechanisms": "SCRAM-SHA-512",
    "sasl.mechanism.inter.broker.protocol": "SCRAM-SHA-512",
    "listener.name.internal.scram-sha-512.sasl.jaas.config": SCRAM_LOGIN,
    "listener.name.client.sasl.enabled.mechanisms": "PLAIN,SCRAM-SHA-512",
    "listener.name.client.scram-sha-512.sasl.jaas.config": SCRAM_LOGIN,
    "listener.name.client.plain.sasl.jaas.config": PLAIN_USERS,
    "authorizer.class.name": "kafka.security.authorizer.AclAuthorizer",
    "super.users": "User:broker;User:admin",
    "default.replication.factor": "3",
    "min.insync.replicas": "2",
}
ADMIN_PROPERTIES = {
    "security.protocol": "SASL_PLAINTEXT",
    "sasl.mechanism": "SCRAM-SHA-512",
    "sasl.jaas.config": SCRAM_LOGIN,
}
ANSWERS = {"<user>": "quorum", "<password>": "only-for-the-controllers"}
ACLS = (
    allow("User:writer", AclOperation.WRITE, ResourceType.TOPIC, "orders"),
    allow("User:writer", AclOperation.READ, ResourceType.TOPIC, "orders"),
    allow("User:writer", AclOperation.READ, ResourceType.GROUP, "workload"),
)
STEPS_AND_PHASES = (
    ("protocol-3.9", "zookeeper"),
    ("controllers", "zookeeper"),
    ("copy-metadata", "controllers-waiting"),
    ("brokers-to-kraft", "hybrid"),
    ("finalize", "dual-write"),
    ("release", "kraft"),
    ("metadata-version", "kraft"),
)


def login(user: str) -> dict[str, str]:
    return {
        "security.protocol": "SASL_PLAINTEXT",
        "sasl.mechanism": "PLAIN",
        "sasl.username": user,
        "sasl.password": PASSWORD,
    }


def broker(number: int, zookeeper: str, directory: Path) -> Node:
    port = free_port()
    properties = {
        "broker.id": str(number),
        "zookeeper.connect": zookeeper,
        "listeners": f"CLIENT://{LOOPBACK}:{port},INTERNAL://{LOOPBACK}:{free_port()}",
        **SETTINGS,
    }
    return Node(number, properties, directory / f"node-{number}", port)


@pytest.fixture
def cluster(kafka39: Kafka, directory: Path) -> Iterator[MigratingCluster]:
    (directory / "admin.properties").write_text(properties_text(ADMIN_PROPERTIES))
    with zookeeper_server(kafka39, directory / "zookeeper") as zookeeper:
        add_scram_user(kafka39, zookeeper, "broker", PASSWORD)
        brokers = [broker(number, zookeeper, directory) for number in range(3)]
        cluster = MigratingCluster(kafka39, brokers, login("admin"))
        with running(cluster):
            cluster.create_acls(ACLS)
            cluster.create_topics(NewTopic("orders", 3, 3))
            cluster.wait_until_in_sync()
            yield cluster


def assert_stranger_is_denied(cluster: Cluster) -> None:
    """Assert it for a write, which brokers decide, and for a new topic, which controllers do."""
    config = cluster.client_config | login("stranger")
    errors: list[KafkaError | None] = []
    producer = Producer({**config})
    producer.produce("orders", b"-1", on_delivery=lambda error, _: errors.append(error))
    producer.flush(TIMEOUT)
    assert [error and error.name() for error in errors] == ["TOPIC_AUTHORIZATION_FAILED"]

    admin = AdminClient(config)
    with pytest.raises(KafkaException, match="TOPIC_AUTHORIZATION_FAILED"):
        admin.create_topics([NewTopic("other", 1, 3)])["other"].result(TIMEOUT)


def test_printed_steps_keep_every_record_and_the_acls(
    cluster: MigratingCluster, newest_kafka: Kafka, tools: Tools
) -> None:
    administrator = Administrator(cluster, newest_kafka, tools, ANSWERS)
    as_writer = Cluster(cluster.kafka, cluster.brokers, login("writer"))
    # A broker that does not know the new topic yet would deny the writer its creation.
    producer = {"enable.idempotence": True, "allow.auto.create.topics": False}
    with workload(as_writer, "orders", producer) as clients:
        for expected in STEPS_AND_PHASES:
            answer = administrator.ask()
            assert (answer["next"], answer["phase"]) == expected
            assert answer["result"] == ("ready" if answer["phase"] == "kraft" else "blocked")
            assert PASSWORD not in str(answer)

            administrator.take_step(answer)

            assert clients.makes_progress(), clients
            assert_stranger_is_denied(cluster)

    assert not clients.failures
    assert clients.count_lost_records() == 0
    assert set(cluster.acls()) == set(ACLS)
