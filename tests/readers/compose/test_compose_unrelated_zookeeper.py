"""ZooKeeper servers that only other software uses are skipped."""

import pytest

ZOOKEEPER = "  zk: {image: 'zookeeper:3.9'}\n"
KRAFT = """\
  kafka:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
"""
PINOT = "  pinot: {image: 'apachepinot/pinot:1.2.0', command: StartBroker -zkAddress zk:2181}\n"
APP = "  app: {image: 'example.com/app:1', depends_on: [zk]}\n"
NAMING = "  app: {image: 'example.com/app:1', environment: ['COORDINATOR=zk:2181']}\n"
SHARED = "  zk: {image: 'zookeeper:3.9', hostname: keeper}\n"
REGISTRY = """\
  registry:
    image: confluentinc/cp-schema-registry:5.3.1
    environment: {SCHEMA_REGISTRY_KAFKASTORE_CONNECTION_URL: "zk:2181"}
"""
EXPORTER = (
    "  exporter: {image: 'dabealu/zookeeper-exporter:v0.1.13', command: --zk-hosts=zk:2181}\n"
)


@pytest.fixture
def read_services(read):
    """Return a function from services to each cluster's node names and skipped services' lines."""

    def of(*services):
        reading = read({"compose.yml": "services:\n" + "".join(services)})
        names = [tuple(node.name for node in cluster.nodes) for cluster in reading.clusters]
        return names, [notice.line for notice in reading.notices if notice.kind == "skipped"]

    return of


@pytest.mark.parametrize("user", [PINOT, APP, NAMING])
def test_zookeeper_of_another_service_is_skipped_beside_kraft(read_services, user):
    assert read_services(ZOOKEEPER, KRAFT, user) == ([("kafka",)], [2])


@pytest.mark.parametrize("user", [PINOT, APP, NAMING])
def test_zookeeper_of_another_service_is_skipped_without_brokers(read_services, user):
    assert read_services(ZOOKEEPER, user) == ([], [2])


@pytest.mark.parametrize("beside", ["", EXPORTER, REGISTRY, REGISTRY + APP])
def test_zookeeper_may_have_external_brokers(read_services, beside):
    assert read_services(ZOOKEEPER, beside) == ([("zk",)], [])


@pytest.mark.parametrize(
    "text",
    [
        "zk:2181",
        "ZK:2181/app",
        "a:1,zk:2181",
        "zk://user@zk:2181",
        "jdbc:phoenix:zk:2181:/hbase",
        "${ZOOKEEPER:-zk:2181}",
        "$${ZOOKEEPER:-zk:2181}",
        "zk:$${ZOOKEEPER_PORT}",
        "keeper:2181",
    ],
)
def test_address_in_a_command_links_zookeeper_to_another_service(read_services, text):
    app = f"  app: {{image: 'example.com/app:1', command: '--at={text}'}}\n"
    assert read_services(SHARED, app) == ([], [2])


@pytest.mark.parametrize(
    "text",
    [
        "myzk:2181",
        "my-zk:2181",
        "my.zk:2181",
        "my_zk:2181",
        "zk.example.com:2181",
        "zk-0:2181",
        "example.com/zk:3.9",
        "zk: none",
    ],
)
def test_similar_name_does_not_link_zookeeper(read_services, text):
    app = f"  app: {{image: 'example.com/app:1', command: '--at={text}'}}\n"
    assert read_services(SHARED, app) == ([("zk",)], [])


def test_a_broker_that_may_need_it_keeps_it(read_services):
    unknown = "  kafka: {image: 'example.com/kafka:1', environment: {KAFKA_LISTENERS: 'A://:1'}}\n"
    names, skipped = read_services(ZOOKEEPER, unknown, APP)
    assert "zk" in {name for cluster in names for name in cluster}
    assert skipped == []


def test_zookeeper_beside_kafka_4_is_skipped(read):
    text = """
        services:
          zookeeper: {image: "zookeeper:3.9"}
          kafka:
            image: apache/kafka:4.1.0
            environment: {KAFKA_PROCESS_ROLES: broker, KAFKA_ZOOKEEPER_CONNECT: "zookeeper:2181"}
        """
    reading = read({"compose.yml": text})
    assert [[node.name for node in cluster.nodes] for cluster in reading.clusters] == [["kafka"]]
    assert [notice.message for notice in reading.notices] == [
        "ZooKeeper in zookeeper is not used, because Kafka 4 cannot connect to it: not checked"
    ]
    reading = read({"compose.yml": text.replace("4.1.0", "3.9.1")})
    assert [len(cluster.nodes) for cluster in reading.clusters] == [2]


CRAWLER = "  crawler: {image: 'example.com/crawler:2', depends_on: [zk], env_file: site.env}\n"


@pytest.mark.parametrize(
    ("services", "variable", "is_reported"),
    [
        (CRAWLER, "KAFKA_BROKERS", False),
        (CRAWLER.replace("depends_on: [zk], ", ""), "DEPTH", False),
        (CRAWLER, "KAFKA_BROKER_ID", True),
        (CRAWLER.replace("crawler: ", "kafka: "), "DEPTH", True),
        (CRAWLER + KRAFT, "DEPTH", True),
    ],
    ids=["client", "unused-zookeeper", "broker-variable", "broker-name", "beside-broker"],
)
def test_broken_env_file_counts_only_if_there_may_be_a_broker(
    read, services, variable, is_reported
):
    compose = f"services:\n{ZOOKEEPER}{services}"
    reading = read({"compose.yml": compose, "site.env": f'{variable}=1\nTITLE="unclosed\n'})
    assert any(notice.kind == "unreadable" for notice in reading.notices) is is_reported
