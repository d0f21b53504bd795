"""kafkalint uses a mounted configuration file only if the image reads it from that path."""

import pytest
from invocation import audit_files

FILES = {
    "conf/server.properties": "process.roles=broker\nnode.id=4\nnum.partitions=12\n",
    "conf/zoo.cfg": "clientPort=2181\ntickTime=700\n",
    "other.properties": "num.partitions=6\n",
}
APACHE = "apache/kafka:4.1.0"
FALLBACK = "./conf/server.properties:/etc/kafka/docker/server.properties"
VARIABLE = "KAFKA_NUM_PARTITIONS: 6"


@pytest.fixture
def start(broker):
    def read(image, volumes, environment=""):
        options = f"volumes: [{volumes}]\nenvironment: {{{environment}}}"
        return broker(options, others=FILES, image=image)

    return read


def ignored_mounts():
    report = audit_files(paths=["compose.yml"], select=("mounted-settings-ignored",))
    return [finding.code for finding in report.findings]


@pytest.mark.parametrize(
    ("image", "volumes", "environment"),
    [
        (APACHE, FALLBACK, ""),
        (APACHE, FALLBACK, "KAFKA_HEAP_OPTS: -Xmx2G"),
        ("apache/kafka-native:3.9.1", FALLBACK, ""),
        ("bitnami/kafka:3.9", "./conf:/settings", "KAFKA_MOUNTED_CONF_DIR: /settings/"),
        ("wurstmeister/kafka", "./conf:/opt/kafka_2.13-2.8.1/config", ""),
        ("wurstmeister/kafka:2.12-2.5.0", "./conf:/opt/kafka_2.12-2.5.0/config", ""),
        ("spotify/kafka", "./conf:/opt/kafka_2.11-0.10.1.0/config", ""),
    ],
)
def test_image_reads_the_mounted_file(start, image, volumes, environment):
    assert start(image, volumes, environment).settings["num.partitions"].data == "12"
    assert ignored_mounts() == []


@pytest.mark.parametrize(
    ("volumes", "environment"),
    [
        (FALLBACK, VARIABLE),
        (f"{FALLBACK}, ./other.properties:/mnt/shared/config/server.properties", ""),
    ],
)
def test_any_other_setting_discards_the_fallback(start, volumes, environment):
    assert start(APACHE, volumes, environment).settings.keys() == {"num.partitions"}
    assert ignored_mounts() == ["wrong-path"]


def test_unreadable_fallback_hides_settings_only_if_it_is_used(start):
    volume = "/srv/kafka.properties:/etc/kafka/docker/server.properties"
    assert start(APACHE, volume).incomplete_reason
    assert not start(APACHE, volume, VARIABLE).incomplete_reason


@pytest.mark.parametrize(
    ("image", "path"),
    [
        ("confluentinc/cp-kafka:7.6.1", "/etc/confluent/docker/kafka.properties.template"),
        ("confluentinc/confluent-local:7.6.1", "/etc/confluent/docker/kafka-propertiesSpec.json"),
        ("ches/kafka", "/kafka/config/server.properties.template"),
    ],
)
def test_mounted_template_makes_defaults_unknown(start, image, path):
    assert path in str(start(image, f"./other.properties:{path}", VARIABLE).incomplete_reason)


def test_bitnami_prefers_the_file_in_its_installation(start):
    copied = "./other.properties:/bitnami/kafka/config/server.properties"
    node = start("bitnami/kafka:3.9", f"./conf:/opt/bitnami/kafka/config, {copied}")
    assert node.settings["num.partitions"].data == "12"


def test_old_bitnami_writes_variables_into_the_file_in_its_installation(start):
    volume = "./conf:/opt/bitnami/kafka/config"
    node = start("bitnami/kafka:2.8.0", volume, "KAFKA_CFG_BROKER_RACK: a")
    assert node.settings["num.partitions"].data == "12"
    assert node.settings["broker.rack"].data == "a"


def test_bitnami_uses_the_cluster_id_variable_beside_a_file(start):
    volume = "./conf:/bitnami/kafka/config"
    node = start("bitnami/kafka:3.9", volume, "KAFKA_KRAFT_CLUSTER_ID: orders")
    assert "orders" in [value.data for value in node.cluster.metadata.values()]


def test_zookeeper_reads_the_directory_of_its_variable(start):
    node = start("zookeeper:3.9", "./conf:/settings", "ZOO_CONF_DIR: /settings")
    assert node.settings["tickTime"].data == "700"


def test_bitnami_zookeeper_ignores_a_file_in_its_data_volume(start):
    node = start("bitnami/zookeeper:3.9", "./conf:/bitnami/zookeeper/conf")
    assert node.settings["tickTime"].data == "2000"


def test_file_of_a_bundled_zookeeper_is_not_a_misplaced_broker_file(start):
    start("lensesio/fast-data-dev", "./conf/zoo.cfg:/var/run/zookeeper/zookeeper.properties")
    assert ignored_mounts() == []


@pytest.mark.parametrize(
    ("environment", "path"), [("", "conf/server.properties"), (VARIABLE, "compose.yml")]
)
def test_missing_setting_is_reported_where_the_others_are(audit, start, environment, path):
    start(APACHE, FALLBACK, environment)
    report = audit(paths=["compose.yml"], select=("replication-factor-below-two",))
    assert {finding.locations[0].path for finding in report.findings} == {path}
