"""kafkalint derives apache/kafka's settings from mounted files, variables and image defaults."""

import pytest
from image_container import line, run_container, texts

from kafkalint.core.values import Provenance

IMAGE = "apache/kafka:4.1.1"
MOUNTED = "/mnt/shared/config/server.properties"


def test_without_anything_it_runs_the_shipped_file() -> None:
    applied = run_container("apache/kafka:3.7.0")
    settings = texts(applied)
    assert settings["process.roles"] == "broker,controller"
    assert settings["node.id"] == "1"
    assert settings["listeners"] == "PLAINTEXT://:9092,CONTROLLER://:9093"
    assert settings["log.dirs"] == "/tmp/kraft-combined-logs"
    assert settings["offsets.topic.replication.factor"] == "1"
    assert settings["transaction.state.log.min.isr"] == "1"
    assert settings["controller.quorum.voters"] == "1@localhost:9093"
    assert not applied.discards_defaults
    assert {value.provenance for value in applied.settings.values()} == {Provenance.IMAGE}
    reason = applied.settings["offsets.topic.replication.factor"].reason
    assert str(reason) == "the apache/kafka image sets offsets.topic.replication.factor=1"


@pytest.mark.parametrize(
    ("tag", "key", "text"),
    [
        ("3.8.0", "advertised.listeners", "PLAINTEXT://localhost:9092"),
        ("3.9.0", "advertised.listeners", "PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093"),
        ("3.9.0", "controller.quorum.voters", "1@localhost:9093"),
        ("4.0.0", "controller.quorum.voters", "1@localhost:9093"),
        ("4.1.0", "share.coordinator.state.topic.min.isr", "1"),
    ],
)
def test_the_shipped_file_is_that_of_the_release(tag: str, key: str, text: str) -> None:
    assert run_container(f"apache/kafka:{tag}").settings[key].data == text


def test_floating_tag_makes_release_dependent_values_unknown() -> None:
    settings = run_container("apache/kafka:latest").settings
    assert settings["process.roles"].data == "broker,controller"
    assert settings["log.dirs"].data == "/tmp/kraft-combined-logs"
    assert settings["share.coordinator.state.topic.min.isr"].is_unknown


def test_a_single_variable_drops_the_whole_shipped_file() -> None:
    applied = run_container(IMAGE, KAFKA_NODE_ID="1")
    assert set(applied.settings) == {"node.id"}
    assert applied.discards_defaults
    assert str(applied.incomplete_reason) == ""


@pytest.mark.parametrize("name", ["KAFKA_JMX_PORT", "KAFKA_SERVICE_HOST", "KAFKA_PORT"])
def test_variable_for_an_unknown_setting_discards_image_defaults(name: str) -> None:
    applied = run_container(IMAGE, **{name: "9999"})
    assert applied.discards_defaults
    assert "process.roles" not in applied.settings


def test_jmx_port_is_not_a_setting() -> None:
    assert run_container(IMAGE, KAFKA_JMX_PORT="9999").settings == {}


@pytest.mark.parametrize(
    "name", ["KAFKA_OPTS", "KAFKA_HEAP_OPTS", "KAFKA_JMX_HOSTNAME", "KAFKA_LOG4J_ROOT_LOGLEVEL"]
)
def test_java_options_keep_image_defaults(name: str) -> None:
    applied = run_container(IMAGE, **{name: "x"})
    assert not applied.discards_defaults
    assert "process.roles" in applied.settings


def test_variables_are_appended_to_a_mounted_file() -> None:
    text = "node.id=7\nlog.dirs=/var/lib/kafka/data\nnum.partitions=3\n"
    applied = run_container(IMAGE, mounted={MOUNTED: text}, KAFKA_NUM_PARTITIONS="6")
    assert texts(applied) == {
        "node.id": "7",
        "log.dirs": "/var/lib/kafka/data",
        "num.partitions": "6",
    }
    assert applied.settings["num.partitions"].origins == (line(2),)
    assert applied.settings["node.id"].origins[0].path == "server.properties"
    assert applied.discards_defaults
    assert not applied.ignores_environment


def test_empty_mounted_file_is_ignored() -> None:
    applied = run_container(IMAGE, mounted={MOUNTED: "\n\n"})
    assert applied.settings["process.roles"].data == "broker,controller"


def test_a_file_over_the_final_one_is_overwritten() -> None:
    mounted = {"/opt/kafka/config/server.properties": "node.id=7\n"}
    assert run_container(IMAGE, mounted=mounted).settings["node.id"].data == "1"


def test_listeners_follow_the_advertised_ones() -> None:
    applied = run_container(
        IMAGE,
        KAFKA_PROCESS_ROLES="broker",
        KAFKA_ADVERTISED_LISTENERS="IN://a:9092,OUT://b:9093",
    )
    assert applied.settings["listeners"].data == "IN://0.0.0.0:9092,OUT://0.0.0.0:9093"
    assert applied.settings["listeners"].origins == (line(3),)


def test_derived_listeners_win_over_the_mounted_file() -> None:
    text = "process.roles=broker\nlisteners=PLAINTEXT://127.0.0.1:9092\n"
    applied = run_container(
        IMAGE,
        mounted={MOUNTED: text},
        KAFKA_ADVERTISED_LISTENERS="PLAINTEXT://a:9092",
    )
    assert applied.settings["listeners"].data == "PLAINTEXT://0.0.0.0:9092"


def test_a_controller_must_not_advertise() -> None:
    applied = run_container(
        IMAGE,
        KAFKA_PROCESS_ROLES="controller",
        KAFKA_ADVERTISED_LISTENERS="CONTROLLER://c1:9093",
    )
    assert [str(refusal) for refusal in applied.refusals] == [
        "controller-advertises KAFKA_ADVERTISED_LISTENERS"
    ]
    assert "listeners" not in applied.settings


def test_default_cluster_id_is_constant() -> None:
    default = run_container(IMAGE).metadata["cluster.id"]
    assert (default.data, default.provenance) == ("5L6g3nShT-eMCtK--X86sw", Provenance.IMAGE)
    explicit = run_container(IMAGE, CLUSTER_ID="abc").metadata["cluster.id"]
    assert (explicit.data, explicit.origins) == ("abc", (line(2),))


def test_the_native_image_does_the_same_without_java() -> None:
    applied = run_container("apache/kafka-native:4.1.0")
    assert applied.settings["log.dirs"].data == "/tmp/kraft-combined-logs"
    assert applied.jvm_options == []
