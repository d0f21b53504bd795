"""kafkalint predicts the broker settings that less common and unknown Kafka images generate.

The known images here are wurstmeister, Debezium, fast-data-dev and Strimzi.
"""

import pytest
from image_container import SERVICE, line, run_container, startup_errors, texts

from kafkalint.core.values import Provenance

DEBEZIUM = "debezium/kafka:2.4"


class TestWurstmeister:
    image = "wurstmeister/kafka:2.13-2.8.1"

    def test_defaults_come_from_the_kafka_sample_file(self) -> None:
        applied = run_container(
            self.image, KAFKA_ZOOKEEPER_CONNECT="zk:2181", KAFKA_LISTENERS="PLAINTEXT://:9092"
        )
        settings = texts(applied)
        assert settings["offsets.topic.replication.factor"] == "1"
        assert settings["zookeeper.connect"] == "zk:2181"
        assert settings["broker.id"] == "-1"
        assert settings["port"] == "9092"
        assert not applied.refusals

    def test_the_data_directory_bears_the_host_name(self) -> None:
        unpinned = run_container(self.image).settings["log.dirs"]
        assert unpinned.data == "/kafka/kafka-logs-${HOSTNAME}"
        pinned = run_container(self.image, hostname="kafka1").settings["log.dirs"]
        assert (pinned.data, pinned.provenance) == (
            "/kafka/kafka-logs-kafka1",
            Provenance.IMAGE,
        )
        explicit = run_container(self.image, KAFKA_LOG_DIRS="/data")
        assert explicit.settings["log.dirs"].data == "/data"

    def test_early_tags_find_zookeeper_through_links(self) -> None:
        assert run_container("wurstmeister/kafka:1.0.0").settings["zookeeper.connect"].is_unknown

    def test_early_tags_overwrite_listeners_without_a_protocol_map(self) -> None:
        variables = {"KAFKA_LISTENERS": "A://:1", "KAFKA_ADVERTISED_LISTENERS": "A://0.0.0.0:1"}
        settings = run_container("wurstmeister/kafka:1.0.0", **variables).settings
        assert "listeners" not in settings
        assert settings["advertised.listeners"].is_unknown
        assert "listeners" in run_container("wurstmeister/kafka:0.10.2.1", **variables).settings

    def test_early_tags_put_listeners_together(self) -> None:
        names = {"KAFKA_ADVERTISED_PROTOCOL_NAME": "OUTSIDE", "KAFKA_PROTOCOL_NAME": "INSIDE"}
        assert run_container("wurstmeister/kafka:1.0.0", **names).settings["listeners"].is_unknown
        assert "listeners" not in run_container(self.image, **names).settings

    @pytest.mark.parametrize(
        ("command", "key"), [("BROKER_ID_COMMAND", "broker.id"), ("RACK_COMMAND", "broker.rack")]
    )
    def test_setting_from_a_command_is_unknown(self, command: str, key: str) -> None:
        value = run_container(self.image, **{command: "curl http://169.254.169.254/"}).settings[key]
        assert (value.is_unknown, value.origins) == (True, (line(2),))

    def test_command_output_is_a_placeholder(self) -> None:
        applied = run_container(
            self.image,
            HOSTNAME_COMMAND="hostname -f",
            KAFKA_ADVERTISED_LISTENERS="OUT://_{HOSTNAME_COMMAND}:9094,IN://:9092",
            KAFKA_LISTENERS="OUT://:9094,IN://:9092",
        )
        value = applied.settings["advertised.listeners"]
        assert value.data == "OUT://${HOSTNAME_COMMAND}:9094,IN://:9092"
        assert value.origins == (line(3),)
        assert applied.variables[1].value.data.startswith("OUT://_{")

    @pytest.mark.parametrize(
        ("variables", "reasons"),
        [
            ({}, ["variable-missing KAFKA_ZOOKEEPER_CONNECT", "variable-missing KAFKA_LISTENERS"]),
            (
                {"KAFKA_ZOOKEEPER_CONNECT": "z", "KAFKA_ADVERTISED_LISTENERS": "PLAINTEXT://a:1"},
                ["variable-missing KAFKA_LISTENERS"],
            ),
            ({"KAFKA_ZOOKEEPER_CONNECT": "z", "KAFKA_ADVERTISED_HOST_NAME": "a"}, []),
            ({"KAFKA_ZOOKEEPER_CONNECT": "z", "HOSTNAME_COMMAND": "hostname"}, []),
        ],
    )
    def test_reasons_for_which_it_does_not_start(
        self, variables: dict[str, str], reasons: list[str]
    ) -> None:
        assert startup_errors(run_container(self.image, **variables)) == reasons

    def test_kraft_is_unsupported(self) -> None:
        applied = run_container(self.image, KAFKA_PROCESS_ROLES="broker,controller")
        assert applied.settings["process.roles"].data == "broker,controller"
        assert startup_errors(applied)[0] == "variable-missing KAFKA_ZOOKEEPER_CONNECT"

    def test_topics(self) -> None:
        applied = run_container(
            self.image, KAFKA_CREATE_TOPICS="orders:6:3, audit:1:1:compact,bare,x:y:1,"
        )
        described = [
            (topic.name, topic.partitions.data, topic.replicas.or_else(None))
            for topic in applied.topics
        ]
        assert described == [
            ("orders", 6, 3),
            ("audit", 1, 1),
            ("bare", 0, None),  # The image's script rejects this entry and the next.
            ("x", 0, 1),
        ]
        orders, audit, *_ = applied.topics
        assert (orders.anchor, orders.partitions.origins) == (line(2), (line(2),))
        assert audit.settings["cleanup.policy"].data == "compact"
        assert "create.topics" not in applied.settings

    def test_topics_on_lines_of_their_own(self) -> None:
        applied = run_container(
            self.image,
            KAFKA_CREATE_TOPICS="a:1:1\nb:2:1\n",
            KAFKA_CREATE_TOPICS_SEPARATOR="$$'\\n'",
        )
        assert [topic.name for topic in applied.topics] == ["a", "b"]

    def test_a_mounted_file_takes_the_place_of_kafkas_own(self) -> None:
        applied = run_container(
            self.image,
            mounted={"/opt/kafka/config/server.properties": "num.partitions=9\n"},
            KAFKA_BROKER_ID="4",
        )
        assert applied.settings["num.partitions"].data == "9"
        assert applied.settings["broker.id"].data == "4"
        assert "offsets.topic.replication.factor" not in applied.settings


class TestDebezium:
    def test_zookeeper_mode_uses_image_specific_variables(self) -> None:
        applied = run_container(
            DEBEZIUM,
            ZOOKEEPER_CONNECT="zk:2181",
            KAFKA_ZOOKEEPER_CONNECT="elsewhere:2181",
            BROKER_ID="3",
        )
        settings = texts(applied)
        assert settings["zookeeper.connect"] == "zk:2181"
        assert settings["broker.id"] == "3"
        assert settings["log.dirs"] == "/kafka/data/3"
        assert settings["listeners"] == "PLAINTEXT://${CONTAINER_ADDRESS}:9092"
        assert settings["offsets.topic.replication.factor"] == "1"
        assert "process.roles" not in settings
        keys = {variable.name: variable.key for variable in applied.variables}
        assert keys["KAFKA_ZOOKEEPER_CONNECT"] == ""
        assert keys["ZOOKEEPER_CONNECT"] == "zookeeper.connect"

    def test_without_an_address_it_looks_for_zookeeper_anywhere(self) -> None:
        value = run_container(DEBEZIUM).settings["zookeeper.connect"]
        assert (value.data, value.provenance) == ("0.0.0.0:2181", Provenance.IMAGE)

    def test_a_cluster_id_makes_it_kraft(self) -> None:
        applied = run_container(
            DEBEZIUM,
            CLUSTER_ID="oh-sxaDRTcyAr6pFRbXyzA",
            NODE_ID="1",
            KAFKA_CONTROLLER_QUORUM_VOTERS="1@kafka:9093",
        )
        settings = texts(applied)
        assert settings["process.roles"] == "broker,controller"
        assert settings["node.id"] == "1"
        assert settings["controller.quorum.voters"] == "1@kafka:9093"
        assert settings["listeners"].endswith(",CONTROLLER://${CONTAINER_ADDRESS}:9093")
        assert "zookeeper.connect" not in settings
        assert applied.metadata["cluster.id"].data == "oh-sxaDRTcyAr6pFRbXyzA"

    @pytest.mark.parametrize(
        ("role", "roles"), [("broker", "broker"), ("controller", "controller")]
    )
    def test_single_role_uses_its_own_config_file(self, role: str, roles: str) -> None:
        applied = run_container(DEBEZIUM, CLUSTER_ID="x", NODE_ROLE=role)
        assert applied.settings["process.roles"].data == roles

    def test_from_kafka_4_on_it_is_kraft_alone(self) -> None:
        applied = run_container("debezium/kafka:3.2")
        assert applied.settings["process.roles"].data == "broker,controller"
        assert applied.metadata["cluster.id"].data == "ldlg5yhkQeWtnUrZrC6edg"

    def test_voters_become_a_bootstrap_server(self) -> None:
        settings = run_container(
            "debezium/kafka:3.5", KAFKA_CONTROLLER_QUORUM_VOTERS="1@a:9093,2@b:9093"
        ).settings
        assert "controller.quorum.voters" not in settings
        assert settings["controller.quorum.bootstrap.servers"].data == "a:9093"

    def test_voters_beside_bootstrap_servers_stay(self) -> None:
        settings = run_container(
            "debezium/kafka:3.5",
            KAFKA_CONTROLLER_QUORUM_VOTERS="1@a:9093,2@b:9093",
            KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS="a:9093,b:9093",
        ).settings
        assert settings["controller.quorum.voters"].data == "1@a:9093,2@b:9093"
        assert settings["controller.quorum.bootstrap.servers"].data == "a:9093,b:9093"

    def test_explicit_addresses_are_used(self) -> None:
        settings = run_container(
            DEBEZIUM, ADVERTISED_HOST_NAME="kafka", KAFKA_LISTENERS="PLAINTEXT://:9092"
        ).settings
        assert settings["listeners"].data == "PLAINTEXT://:9092"
        assert settings["advertised.listeners"].data == "PLAINTEXT://kafka:9092"

    def test_topics(self) -> None:
        applied = run_container(DEBEZIUM, CREATE_TOPICS="orders:6:3:compact")
        assert [topic.name for topic in applied.topics] == ["orders"]

    def test_java(self) -> None:
        applied = run_container(DEBEZIUM, JMXPORT="1976", JMXHOST="0.0.0.0", HEAP_OPTS="-Xmx2g")
        assert "-Dcom.sun.management.jmxremote.port=1976" in applied.jvm_options[-1].data
        assert "jmxremote.authenticate=false" in applied.jvm_options[-1].data
        assert applied.jvm_options[0].data == "-Xmx2g"
        assert [variable.name for variable in applied.variables] == [
            "JMXPORT",
            "JMXHOST",
            "HEAP_OPTS",
        ]


class TestFastDataDev:
    def test_applies_image_defaults(self) -> None:
        settings = texts(run_container("lensesio/fast-data-dev:3.6.1"))
        assert settings == {
            "broker.id": "0",
            "num.network.threads": "2",
            "num.io.threads": "4",
            "log.dirs": "/data/kafka/logdir",
            "offsets.topic.replication.factor": "1",
            "transaction.state.log.replication.factor": "1",
            "transaction.state.log.min.isr": "1",
            "log.retention.hours": "168",
            "log.segment.bytes": "104857600",
            "group.initial.rebalance.delay.ms": "1000",
            "delete.topic.enable": "true",
            "zookeeper.connect": "127.0.0.1:2181",
            "listeners": "PLAINTEXT://:9092",
        }

    def test_a_host_to_advertise(self) -> None:
        settings = run_container(
            "lensesio/fast-data-dev:3.6.1", ADV_HOST="192.168.1.5", BROKER_PORT="19092"
        ).settings
        assert settings["advertised.listeners"].data == "PLAINTEXT://192.168.1.5:19092"
        assert settings["listeners"].data == "PLAINTEXT://:19092"

    def test_an_empty_variable_takes_nothing_away(self) -> None:
        settings = run_container(
            "lensesio/fast-data-dev:3.6.1",
            KAFKA_LOG_DIRS="",
            KAFKA_SSL_ENDPOINT_IDENTIFICATION_ALGORITHM="#EMPTY#",
        ).settings
        assert settings["log.dirs"].data == "/data/kafka/logdir"
        assert settings["ssl.endpoint.identification.algorithm"].data == ""

    def test_jmx_is_enabled_by_default(self) -> None:
        applied = run_container("lensesio/fast-data-dev:3.6.1")
        assert "-Dcom.sun.management.jmxremote.port=9581" in applied.jvm_options[-1].data
        assert applied.variables == ()

    def test_boxes_before_1_0_read_no_variables(self) -> None:
        applied = run_container("landoop/fast-data-dev:cp3.3.0", KAFKA_NUM_PARTITIONS="6")
        assert applied.settings["num.partitions"].data == "1"
        assert applied.incomplete_reason


class TestStrimzi:
    def test_without_the_operator_it_is_a_plain_release(self) -> None:
        applied = run_container("strimzi/kafka:0.45.0-kafka-3.9.0", KAFKA_NUM_PARTITIONS="6")
        assert applied.settings["num.partitions"].data == "1"
        assert applied.settings["log.dirs"].data == "/tmp/kafka-logs"

    def test_mounted_file_replaces_the_shipped_file(self) -> None:
        applied = run_container(
            "strimzi/kafka:0.45.0-kafka-3.9.0",
            mounted={"/opt/kafka/config/server.properties": "broker.id=3\n"},
        )
        assert texts(applied) == {"broker.id": "3"}


def test_unknown_broker_image_may_add_settings() -> None:
    applied = run_container("acme/kafka:1", KAFKA_MIN_INSYNC_REPLICAS="2", KAFKA_CFG_NODE_ID="1")
    assert texts(applied) == {
        "min.insync.replicas": "2",
        "node.id": "1",
    }
    assert (
        str(applied.incomplete_reason)
        == "the image acme/kafka is unknown and may add settings of its own"
    )
    assert applied.settings["node.id"].origins == (line(3),)


def test_a_program_beside_the_cluster_has_no_settings_of_a_broker() -> None:
    applied = run_container("provectuslabs/kafka-ui:latest", KAFKA_CLUSTERS_0_NAME="local")
    assert (applied.settings, str(applied.incomplete_reason)) == ({}, "")
    assert [variable.name for variable in applied.variables] == ["KAFKA_CLUSTERS_0_NAME"]


def test_image_defaults_point_at_the_service() -> None:
    for value in run_container("wurstmeister/kafka:2.13-2.8.1").settings.values():
        assert value.origins == (SERVICE,)
