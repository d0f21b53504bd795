"""A broker's properties file is detected by its keys, whatever its file name."""

import pytest

from kafkalint.interpreters.property_files import broker_keys
from kafkalint.knowledge.definitions import settings
from kafkalint.readers.properties import brokers

ZOOKEEPER_BROKER = "broker.id=0\nlog.dirs=/var/lib/kafka\nzookeeper.connect=zk1:2181\n"
COMBINED = """\
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@localhost:9093
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
controller.listener.names=CONTROLLER
"""


def names(reading):
    return [cluster.id for cluster in reading.clusters]


@pytest.mark.parametrize(
    "name",
    [
        "server.properties",
        "kafka.cfg",
        "conf/broker-1.properties",
        "roles/kafka/templates/server.properties.j2",
        "server.properties.template",
        "kafka.conf",
        "server.props",
        "etc/kafka_broker",
    ],
)
@pytest.mark.parametrize("content", [ZOOKEEPER_BROKER, COMBINED])
def test_a_brokers_keys_make_a_broker_whatever_the_name(read, name, content):
    assert names(read({name: content})) == [name]


@pytest.mark.parametrize(
    "content",
    [
        "default.replication.factor=3\nmin.insync.replicas=3\n",
        "unclean.leader.election.enable=true\n",
        "auto.create.topics.enable=false\n",
        "listeners=PLAINTEXT://:9092\n",
        "zookeeper.connect=zk1:2181\n",
        "min.insync.replicas=1\n",
    ],
)
def test_a_fragment_of_brokers_keys_alone_is_enough(read, content):
    assert names(read({"server.properties": content})) == ["server.properties"]


def test_a_topic_level_key_among_the_brokers_does_not_hide_it(read):
    content = ZOOKEEPER_BROKER + "retention.ms=60000\ncleanup.policy=compact\n"
    assert names(read({"server.properties": content})) == ["server.properties"]


def test_metrics_reporter_bootstrap_servers_do_not_imply_a_client(read):
    content = COMBINED + "confluent.metrics.reporter.bootstrap.servers=localhost:9092\n"
    assert names(read({"server.properties": content})) == ["server.properties"]


def test_a_broker_with_a_stray_client_key_is_a_broker(read):
    content = COMBINED + "bootstrap.servers=localhost:9092\n"
    assert names(read({"server.properties": content})) == ["server.properties"]


OTHERS = {
    "a game server": (
        "server.properties",
        "level-name=world\nserver-port=25565\nenable-rcon=false\nmax-players=50\n",
    ),
    "a producer": (
        "producer.properties",
        "bootstrap.servers=kafka1:9092\nacks=all\ncompression.type=lz4\n",
    ),
    "an old consumer": (
        "consumer.properties",
        "zookeeper.connect=zk1:2181\nzookeeper.connection.timeout.ms=6000\ngroup.id=billing\n",
    ),
    "a Connect worker": (
        "connect-distributed.properties",
        "bootstrap.servers=kafka1:9092\ngroup.id=connect\nkey.converter=JsonConverter\n"
        "config.storage.topic=c\noffset.storage.topic=o\nlisteners=HTTP://:8083\n",
    ),
    "a Schema Registry": (
        "schema-registry.properties",
        "listeners=http://0.0.0.0:8081\nkafkastore.bootstrap.servers=PLAINTEXT://kafka1:9092\n",
    ),
    "a REST proxy": ("kafka-rest.properties", "listeners=http://0.0.0.0:8082\nhost.name=rest1\n"),
    "a ksqlDB server": (
        "ksql-server.properties",
        "listeners=http://0.0.0.0:8088\nbootstrap.servers=kafka1:9092\nksql.service.id=a_\n",
    ),
    "MirrorMaker 2": (
        "mm2.properties",
        "clusters=a,b\na.bootstrap.servers=a1:9092\nb.bootstrap.servers=b1:9092\n"
        "replication.factor=3\noffsets.topic.replication.factor=3\na->b.enabled=true\n",
    ),
    "a Spring application": (
        "application.properties",
        "spring.kafka.bootstrap-servers=kafka1:9092\nlistener.concurrency=3\nlog.dir=/tmp\n",
    ),
    "what ZooKeeper's shell takes": (
        "zookeeper-client.properties",
        "zookeeper.ssl.client.enable=true\nzookeeper.connect=zk1:2182\n"
        "zookeeper.ssl.truststore.location=/etc/trust.jks\n",
    ),
    "Trino's node": (
        "node.properties",
        "node.environment=production\nnode.id=ffffffff\nnode.data-dir=/var/trino\n",
    ),
    "what Kafka stores in its log directory": (
        "meta.properties",
        "version=1\nnode.id=1\ncluster.id=pJ3Rk2yQTSmlOLdrwE9m3g\n",
    ),
    "a topic's settings": ("topic.properties", "min.insync.replicas=2\nretention.ms=1\n"),
    "logging": ("log4j.properties", "log4j.rootLogger=INFO, stdout\nlog.dir=/tmp\n"),
    "comments alone": (
        "server.properties",
        "#broker.id=0\n#listeners=PLAINTEXT://:9092\n! log.dirs=/tmp\n",
    ),
    "a Compose file": ("compose.yml", "broker.id=0\nlog.dirs=/tmp\nzookeeper.connect=z:2181\n"),
    "a log that shows a broker's settings": (
        "server.out",
        "[2024-01-01] INFO KafkaConfig values:\n\tbroker.id = 0\n\tlog.dirs = /tmp\n",
    ),
    "a left-over copy": ("server.properties.bak", ZOOKEEPER_BROKER),
    "an empty file": ("server.properties", ""),
}


@pytest.mark.parametrize(("name", "content"), OTHERS.values(), ids=OTHERS)
def test_non_broker_files_are_not_recognised(read, name, content):
    reading = read({name: content})
    assert reading.clusters == []
    assert reading.notices == []


INERT = [
    "spring.kafka.x=1",
    "key.converter=x",
    "log4j.logger.kafka=DEBUG",
    "application.id=x",
    "bootstrap.servers=localhost:9092",
    "level-name=world",
]


@pytest.mark.parametrize("line", INERT)
@pytest.mark.parametrize(
    "content", [ZOOKEEPER_BROKER, COMBINED, "process.roles=broker\nnode.id=1\n"]
)
def test_a_line_that_kafka_disregards_hides_no_broker(read, content, line):
    reading = read({"server.properties": f"{line}\n{content}"})
    assert names(reading) == ["server.properties"]
    assert reading.notices == []


def test_the_name_of_another_program_hides_no_broker_with_roles(read):
    reading = read({"registry-kafka.properties": f"spring.x=1\n{COMBINED}"})
    assert names(reading) == ["registry-kafka.properties"]


@pytest.mark.parametrize(
    ("name", "content", "reason"),
    [
        (
            "application.properties",
            "spring.kafka.bootstrap-servers=kafka1:9092\nlisteners=a\nbroker.id=1\n",
            "spring.kafka.bootstrap-servers",
        ),
        (
            "kafka-client.properties",  # a broker's file pasted into a producer's
            ZOOKEEPER_BROKER + "metadata.broker.list=localhost:9092\nproducer.type=async\n",
            "metadata.broker.list",
        ),
        (
            "connect-distributed.properties",
            ZOOKEEPER_BROKER + "bootstrap.servers=k:9092\nkey.converter=JsonConverter\n",
            "key.converter",
        ),
        ("server.properties", "zookeeper.connect=zk1:2181\nfoo=1\n", "foo"),
    ],
)
def test_broker_settings_in_another_programs_file_give_a_notice(read, name, content, reason):
    reading = read({name: content})
    assert reading.clusters == []
    (notice,) = reading.notices
    assert (notice.kind, notice.path, reason in notice.message) == ("skipped", name, True)


@pytest.mark.parametrize(
    "content",
    [
        "node\\.id=1\nprocess\\.roles=broker\n",
        "\\u006eode.id=1\n\\u0070rocess.roles=broker\n",
        "no\\\n   de.id=1\nprocess.ro\\\r\n\tles=broker\n",
        "node.id=1\rprocess.roles=broker\r",
        "\ufeff# C:\\kafka\nnode.id=1\nprocess.roles=broker\n",
    ],
    ids=["escaped", "as unicode", "continued", "old line ends", "mark before a comment"],
)
def test_however_a_key_is_spelled_java_reads_it(read, content):
    (cluster,) = read({"server.properties": content}).clusters
    assert cluster.nodes[0].settings.keys() == {"node.id", "process.roles"}


def test_comments_hide_nothing_however_long(read):
    content = "# a licence, again and again\n" * 12_000 + COMBINED
    assert names(read({"server.properties": content})) == ["server.properties"]


def test_unreadable_broker_file_is_always_reported(read):
    broken = "key.converter=x\nlog\\.dirs=/data\nbroker\\u002eid=1\nsuper.users=User:\\users\n"
    (notice,) = read({"server.properties": broken}).notices
    assert (notice.kind, notice.line) == ("unreadable", 4)


def test_broker_detection_uses_valid_kafka_keys():
    unknown = {
        k
        for k in broker_keys.BROKER_ONLY_KEYS | broker_keys.SHARED
        if not settings.exists_in_any_version(k)
    }
    assert unknown == set()


@pytest.mark.parametrize("key", sorted(broker_keys.BROKER_ONLY_KEYS | broker_keys.SHARED))
def test_prefilter_has_no_false_negatives(key):
    assert brokers.claims("server.properties", f"x=1\n{key} = 1\n".encode())


def test_a_file_that_java_refuses_is_reported_where_it_is_a_brokers(read):
    broken = ZOOKEEPER_BROKER + "super.users=User:\\users\n"
    (notice,) = read({"server.properties": broken}).notices
    assert (notice.kind, notice.path, notice.line) == ("unreadable", "server.properties", 4)


def test_implausible_file_is_reported_and_skipped(read):
    endless = ZOOKEEPER_BROKER + "super.users=User:a\n" * 20_000
    (notice,) = read({"server.properties": endless}).notices
    assert (notice.kind, "50,000 characters" in notice.message) == ("unreadable", True)


def test_endless_value_is_unknown(read):
    endless = ",".join(f"L{number}://:{number}" for number in range(1000))
    (cluster,) = read({"server.properties": f"{ZOOKEEPER_BROKER}listeners={endless}\n"}).clusters
    listeners = cluster.nodes[0].settings["listeners"]
    assert (listeners.is_known, str(listeners.reason)) == (False, "longer than 10,000 characters")


def test_a_brokers_file_of_few_settings_is_reported_where_other_lines_make_it_too_long(read):
    others = "".join(f"some.other.key.{number}=1\n" for number in range(15_000))
    reading = read({"server.properties": f"process.roles=broker\nnode.id=1\n{others}"})
    assert [(notice.kind, notice.path) for notice in reading.notices] == [
        ("unreadable", "server.properties")
    ]


def test_malformed_non_broker_file_is_ignored(read):
    assert read({"labels.properties": "listeners=C:\\users\n"}).notices == []


def test_expression_only_template_is_not_checked(read):
    content = "{# managed #}\n{%- from 'kafka/map.jinja' import KAFKA -%}\n{{ KAFKA | yaml }}\n"
    reading = read({"salt/kafka/server.properties.jinja": content})
    assert reading.clusters == []
    assert [(n.kind, n.path) for n in reading.notices] == [
        ("unreadable", "salt/kafka/server.properties.jinja")
    ]


@pytest.mark.parametrize(
    "more", ["zookeeper.set.acl=true\n", "zookeeper.connect=zk1:2182\nzookeeper.set.acl=true\n"]
)
def test_tls_file_of_a_zookeeper_client_is_no_broker(read, more):
    tls = "zookeeper.ssl.client.enable=true\nzookeeper.ssl.truststore.location=/etc/zk.jks\n"

    assert names(read({"kafka-zookeeper-tls.properties": tls + more})) == []
    assert names(read({"kafka.properties": ZOOKEEPER_BROKER + tls + more})) == ["kafka.properties"]
