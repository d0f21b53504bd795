"""kafkalint joins Compose files into one cluster if their Kafka services connect."""

BROKER = """\
services:
  broker:
    image: confluentinc/cp-kafka:7.6.1
    environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "A://broker:9092"}
"""
ENSEMBLE = "services: {zk: {image: 'zookeeper:3.9'}}\n"
NETWORK = "networks: {shared: {external: true}}\n"


def names(reading):
    return [[node.name for node in cluster.nodes] for cluster in reading.clusters]


def test_files_of_one_directory_are_one_deployment(read):
    reading = read({"kafka.yml": BROKER, "zookeeper.yml": ENSEMBLE})
    assert names(reading) == [["broker", "zk"]]
    assert str(reading.clusters[0].gaps.unknown_nodes_reason) == ""


def test_other_directories_need_a_network_in_common(read):
    files = {"a/kafka.yml": BROKER, "b/zookeeper.yml": ENSEMBLE}
    assert names(read(files)) == [["broker"], ["zk"]]
    files = {path: text + NETWORK for path, text in files.items()}
    assert names(read(files)) == [["broker", "zk"]]


def test_service_in_several_files_is_ambiguous(read):
    files = {"kafka.yml": BROKER, "one.yml": ENSEMBLE, "two.yml": ENSEMBLE}
    assert names(read(files)) == [["broker"], ["zk"], ["zk"]]


def test_files_with_a_service_of_one_name_are_alternatives(read):
    both = ENSEMBLE.replace("{zk:", "{broker: {image: 'apache/kafka:4.1.0'}, zk:")
    reading = read({"kafka.yml": BROKER, "other.yml": both})
    assert ["broker"] in names(reading)


def test_compose_file_variable_lists_the_files(read):
    text = BROKER.replace("environment:", "volumes: ['./conf/a.env:/a']\n    environment:")
    files = {".env": "COMPOSE_FILE=base.yml:parts/kafka.yml\n", "base.yml": ENSEMBLE}
    reading = read({**files, "parts/kafka.yml": text})
    assert names(reading) == [["broker", "zk"]]
    (mount,) = reading.clusters[0].nodes[0].container.mounts
    assert mount.source.data == "conf/a.env"


def test_applications_that_call_each_other_are_no_cluster(read):
    text = """\
services:
  api: {image: shop/api, environment: {KAFKA_BROKERS: "${BROKERS}"}}
  web: {image: shop/web, environment: {KAFKA_TOPIC: orders, API: "http://api:8080"}}
"""
    assert names(read({"compose.yml": text})) == []


def test_joined_file_without_a_node_does_not_name_the_cluster(read):
    application = "  shop: {image: shop, environment: {LOGIN: 'login:8443'}}\n"
    login = "services: {login: {image: fake-login}}\n"
    files = {"compose-dev.yml": login, "compose-main.yml": BROKER + application}
    (cluster,) = read(files).clusters
    assert cluster.unit.path == "compose-main.yml"
