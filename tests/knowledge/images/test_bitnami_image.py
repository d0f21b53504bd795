"""kafkalint predicts the broker settings that bitnami/kafka and bitnamilegacy/kafka generate."""

import pytest
from image_container import line, run_container, startup_errors, texts

from kafkalint.core.phrases import verbatim
from kafkalint.core.values import Provenance, unknown

IMAGE = "bitnami/kafka:3.7"
MOUNTED = "/bitnami/kafka/config/server.properties"
KRAFT = {
    "KAFKA_CFG_NODE_ID": "0",
    "KAFKA_CFG_PROCESS_ROLES": "controller,broker",
    "KAFKA_CFG_LISTENERS": "PLAINTEXT://:9092,CONTROLLER://:9093",
    "KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP": "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT",
    "KAFKA_CFG_CONTROLLER_QUORUM_VOTERS": "0@kafka:9093",
    "KAFKA_CFG_CONTROLLER_LISTENER_NAMES": "CONTROLLER",
}


def test_variables_are_written_over_kafkas_own_file() -> None:
    applied = run_container(IMAGE, **KRAFT)
    settings = texts(applied)
    assert settings["node.id"] == "0"
    assert settings["offsets.topic.replication.factor"] == "1"
    assert settings["transaction.state.log.replication.factor"] == "1"
    assert settings["transaction.state.log.min.isr"] == "1"
    assert settings["num.partitions"] == "1"
    assert settings["log.retention.hours"] == "168"
    assert settings["log.dirs"] == "/bitnami/kafka/data"
    assert not applied.refusals


def test_mode_dependent_settings_are_omitted_from_the_file() -> None:
    settings = run_container(IMAGE, **KRAFT).settings
    for key in ("broker.id", "zookeeper.connect", "group.initial.rebalance.delay.ms"):
        assert key not in settings
    four = run_container("bitnami/kafka:4.0", KAFKA_CFG_NODE_ID="1").settings
    assert not {"process.roles", "advertised.listeners", "listeners"} & set(four)


def test_image_defaults_record_their_origin() -> None:
    value = run_container(IMAGE, **KRAFT).settings["offsets.topic.replication.factor"]
    assert value.provenance is Provenance.IMAGE
    assert str(value.reason) == "the bitnami/kafka image sets offsets.topic.replication.factor=1"


def test_an_older_name_wins_over_the_new_one() -> None:
    applied = run_container(IMAGE, KAFKA_NUM_PARTITIONS="6", KAFKA_CFG_NUM_PARTITIONS="3")
    assert applied.settings["num.partitions"].data == "6"
    assert applied.settings["num.partitions"].origins == (line(2),)


def test_a_name_without_the_prefix_is_dropped() -> None:
    applied = run_container(IMAGE, **KRAFT, KAFKA_MIN_INSYNC_REPLICAS="2")
    assert "min.insync.replicas" not in applied.settings
    assert applied.variables[-1].key == ""


@pytest.mark.parametrize("path", [MOUNTED, "/opt/bitnami/kafka/config/server.properties"])
def test_a_mounted_file_switches_all_variables_off(path: str) -> None:
    applied = run_container(IMAGE, mounted={path: "node.id=5\nprocess.roles=broker\n"}, **KRAFT)
    assert texts(applied) == {
        "node.id": "5",
        "process.roles": "broker",
    }
    assert applied.ignores_environment
    assert not applied.refusals
    assert {variable.key for variable in applied.variables} == {""}


def test_the_directory_of_that_file_can_be_moved() -> None:
    applied = run_container(
        IMAGE,
        mounted={"/etc/kafka/server.properties": "node.id=5\n"},
        KAFKA_MOUNTED_CONF_DIR="/etc/kafka/",
    )
    assert applied.ignores_environment


def test_sasl_mechanisms_are_never_kafkas_default() -> None:
    applied = run_container(IMAGE, **KRAFT)
    assert applied.settings["sasl.enabled.mechanisms"].data == "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512"


def test_node_id_from_a_command_is_unknown() -> None:
    applied = run_container(IMAGE, KAFKA_NODE_ID_COMMAND="hostname | tail -c1")
    assert applied.settings["node.id"].is_unknown
    assert applied.settings["node.id"].origins == (line(2),)


@pytest.mark.parametrize(
    ("variables", "text"),
    [
        ({"KAFKA_KRAFT_CLUSTER_ID": "abc"}, "abc"),
        ({"KAFKA_CLUSTER_ID": "def", "KAFKA_KRAFT_CLUSTER_ID": "abc"}, "def"),
        ({}, None),
    ],
)
def test_cluster_id_is_generated_by_default(variables: dict[str, str], text: str | None) -> None:
    value = run_container(IMAGE, **KRAFT, **variables).metadata["cluster.id"]
    assert value.is_unknown if text is None else value.data == text


class TestSasl:
    """SASL users and passwords come from Bitnami's variables, or from the image's defaults."""

    def test_the_images_own_password_is_visible_to_rules_and_marked(self) -> None:
        applied = run_container(
            IMAGE,
            KAFKA_CFG_LISTENERS="CLIENT://:9092",
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP="CLIENT:SASL_PLAINTEXT",
        )
        jaas = applied.settings["listener.name.client.plain.sasl.jaas.config"]
        assert jaas.data.endswith('PlainLoginModule required user_user="bitnami";')
        assert (jaas.sensitive, jaas.provenance) == (True, Provenance.IMAGE)
        assert "‹hidden›" in repr(jaas)
        scram = applied.settings["listener.name.client.scram-sha-256.sasl.jaas.config"]
        assert scram.data.endswith("ScramLoginModule required;")

    def test_explicit_users_keep_their_location(self) -> None:
        applied = run_container(
            IMAGE,
            KAFKA_CFG_LISTENERS="CLIENT://:9092",
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP="CLIENT:SASL_SSL",
            KAFKA_CFG_SASL_ENABLED_MECHANISMS="PLAIN",
            KAFKA_CLIENT_USERS="ann,bob",
            KAFKA_CLIENT_PASSWORDS="one;two",
        )
        jaas = applied.settings["listener.name.client.plain.sasl.jaas.config"]
        assert jaas.data.endswith('required user_ann="one" user_bob="two";')
        assert (jaas.origins, jaas.is_default) == ((line(5), line(6)), False)
        assert "listener.name.client.scram-sha-256.sasl.jaas.config" not in applied.settings

    def test_brokers_log_in_on_their_own_listener(self) -> None:
        applied = run_container(
            IMAGE,
            KAFKA_CFG_LISTENERS="INTERNAL://:9094",
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP="INTERNAL:SASL_PLAINTEXT",
            KAFKA_CFG_INTER_BROKER_LISTENER_NAME="INTERNAL",
            KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL="PLAIN",
            KAFKA_INTER_BROKER_PASSWORD="secret",
        )
        jaas = applied.settings["listener.name.internal.plain.sasl.jaas.config"]
        assert 'username="user" password="secret"' in jaas.data
        assert applied.settings["sasl.mechanism.inter.broker.protocol"].data == "PLAIN"

    def test_without_a_mechanism_between_brokers_it_does_not_start(self) -> None:
        applied = run_container(
            IMAGE,
            KAFKA_CFG_ZOOKEEPER_CONNECT="zk:2181",
            KAFKA_CFG_LISTENERS="INTERNAL://:9094",
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP="INTERNAL:SASL_PLAINTEXT",
        )
        assert startup_errors(applied) == [
            "variable-missing KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL"
        ]

    def test_controllers_have_a_login_of_their_own(self) -> None:
        applied = run_container(
            IMAGE,
            KAFKA_CFG_LISTENERS="CONTROLLER://:9093",
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP="CONTROLLER:SASL_PLAINTEXT",
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES="CONTROLLER",
            KAFKA_CFG_SASL_MECHANISM_CONTROLLER_PROTOCOL="PLAIN",
        )
        jaas = applied.settings["listener.name.controller.plain.sasl.jaas.config"]
        assert 'username="controller_user" password="bitnami"' in jaas.data
        mechanisms = applied.settings["listener.name.controller.sasl.enabled.mechanisms"]
        assert mechanisms.data == "PLAIN"

    def test_missing_controller_mechanism_prevents_startup(self) -> None:
        applied = run_container(
            IMAGE,
            KAFKA_CFG_ZOOKEEPER_CONNECT="zk:2181",
            KAFKA_CFG_LISTENERS="CONTROLLER://:9093",
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP="CONTROLLER:SASL_PLAINTEXT",
        )
        assert startup_errors(applied) == [
            "variable-missing KAFKA_CFG_SASL_MECHANISM_CONTROLLER_PROTOCOL"
        ]
        jaas = "listener.name.controller.scram-sha-512.sasl.jaas.config"
        assert applied.settings[jaas].is_unknown

    def test_a_password_in_a_file_is_unknown(self) -> None:
        applied = run_container(
            IMAGE,
            KAFKA_CFG_LISTENERS="CLIENT://:9092",
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP="CLIENT:SASL_PLAINTEXT",
            KAFKA_CLIENT_PASSWORDS_FILE="/run/secrets/kafka",
        )
        jaas = applied.settings["listener.name.client.plain.sasl.jaas.config"]
        assert (jaas.is_unknown, jaas.origins) == (True, (line(4),))

    def test_no_default_password_since_4_3(self) -> None:
        applied = run_container(
            "bitnami/kafka:4.3",
            KAFKA_CFG_LISTENERS="CLIENT://:9092",
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP="CLIENT:SASL_PLAINTEXT",
        )
        assert applied.settings["listener.name.client.plain.sasl.jaas.config"].is_unknown
        assert "variable-missing KAFKA_CLIENT_PASSWORDS" in startup_errors(applied)


class TestTls:
    def test_stores_are_where_the_image_expects_them(self) -> None:
        settings = run_container(IMAGE, KAFKA_CFG_LISTENERS="SSL://:9093").settings
        directory = "/opt/bitnami/kafka/config/certs"
        assert settings["ssl.keystore.location"].data == f"{directory}/kafka.keystore.jks"
        assert settings["ssl.truststore.location"].data == f"{directory}/kafka.truststore.jks"
        assert settings["ssl.client.auth"].data == "required"

    def test_stores_can_be_pem(self) -> None:
        settings = run_container(
            IMAGE,
            KAFKA_CFG_LISTENERS="SSL://:9093",
            KAFKA_TLS_TYPE="PEM",
            KAFKA_TLS_CLIENT_AUTH="none",
        ).settings
        assert settings["ssl.keystore.type"].data == "PEM"
        assert settings["ssl.keystore.key"].is_unknown
        assert settings["ssl.client.auth"].data == "none"
        assert "ssl.keystore.location" not in settings

    def test_listener_can_relax_client_authentication(self) -> None:
        settings = run_container(
            IMAGE,
            KAFKA_CFG_LISTENERS="EXTERNAL://:9093",
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP="EXTERNAL:SSL",
            KAFKA_TLS_EXTERNAL_CLIENT_AUTH="requested",
        ).settings
        assert settings["listener.name.external.ssl.client.auth"].data == "requested"

    def test_variables_have_the_last_word(self) -> None:
        settings = run_container(
            IMAGE,
            KAFKA_CFG_LISTENERS="SSL://:9093",
            KAFKA_CFG_SSL_CLIENT_AUTH="none",
        ).settings
        assert settings["ssl.client.auth"].data == "none"

    def test_zookeeper_connection_defaults_to_plaintext(self) -> None:
        key = "zookeeper.ssl.client.enable"
        explicit = run_container(
            IMAGE,
            KAFKA_CFG_ZOOKEEPER_CONNECT="zk:3181",
            KAFKA_ZOOKEEPER_PROTOCOL="SASL_SSL",
        )
        assert explicit.settings[key].data == "true"
        assert key not in run_container(IMAGE, KAFKA_CFG_ZOOKEEPER_CONNECT="zk").settings


@pytest.mark.parametrize(
    ("image", "variables", "reasons"),
    [
        (IMAGE, {}, ["variable-missing KAFKA_CFG_PROCESS_ROLES"]),
        (IMAGE, {"KAFKA_CFG_ZOOKEEPER_CONNECT": "zk"}, []),
        (
            "bitnami/kafka:4.0",
            {"KAFKA_CFG_ZOOKEEPER_CONNECT": "zk"},
            ["variable-missing KAFKA_CFG_PROCESS_ROLES"],
        ),
        (
            IMAGE,
            {"KAFKA_CFG_PROCESS_ROLES": "broker", "KAFKA_CFG_ZOOKEEPER_CONNECT": "zk"},
            ["mode-conflict", "variable-missing KAFKA_CFG_NODE_ID"],
        ),
        (
            IMAGE,
            {"KAFKA_CFG_PROCESS_ROLES": "controller", "KAFKA_CFG_NODE_ID": "1"},
            [
                "variable-missing KAFKA_CFG_CONTROLLER_LISTENER_NAMES",
                "variable-missing KAFKA_CFG_CONTROLLER_QUORUM_VOTERS",
            ],
        ),
        (
            "bitnami/kafka:4.1",
            KRAFT | {"KAFKA_CFG_LISTENERS": "PLAINTEXT://:9092"},
            ["controller-listener-missing CONTROLLER"],
        ),
    ],
)
def test_reasons_for_which_it_does_not_start(
    image: str, variables: dict[str, str], reasons: list[str]
) -> None:
    assert startup_errors(run_container(image, **variables)) == reasons


def test_unknown_roles_are_not_judged() -> None:
    hidden = unknown(verbatim("${ROLES} has no value here"), line(2))
    applied = run_container(IMAGE, KAFKA_CFG_PROCESS_ROLES=hidden, KAFKA_CFG_NODE_ID="1")
    assert not applied.refusals


def test_since_4_1_it_looks_for_the_quorum_on_its_own_host() -> None:
    key = "controller.quorum.bootstrap.servers"
    assert run_container("bitnami/kafka:4.1", **KRAFT).settings[key].data == "localhost:9093"
    assert key not in run_container("bitnami/kafka:4.0", **KRAFT).settings


class TestOlderStartScripts:
    """Bitnami images until mid-2023 edit Kafka's sample file and reject plaintext by default."""

    def test_zookeeper_mode_with_everything_defaulted(self) -> None:
        applied = run_container("bitnami/kafka:2.8.1", ALLOW_PLAINTEXT_LISTENER="yes")
        settings = texts(applied)
        assert settings["broker.id"] == "-1"
        assert settings["zookeeper.connect"] == "localhost:2181"
        assert settings["listeners"] == "PLAINTEXT://:9092"
        assert settings["offsets.topic.replication.factor"] == "1"
        assert settings["log.dirs"] == "/bitnami/kafka/data"
        assert settings["group.initial.rebalance.delay.ms"] == "0"
        assert "process.roles" not in settings
        assert not applied.refusals

    def test_plaintext_must_be_allowed_explicitly(self) -> None:
        applied = run_container("bitnami/kafka:2.8.1", KAFKA_CFG_ZOOKEEPER_CONNECT="zk:2181")
        assert startup_errors(applied) == ["plaintext-not-allowed KAFKA_CFG_LISTENERS"]
        listeners = {"KAFKA_CFG_LISTENERS": "SASL_PLAINTEXT://:9092"}
        in_the_clear = run_container("bitnami/kafka:2.8.1", **listeners)
        assert startup_errors(in_the_clear) == ["plaintext-not-allowed KAFKA_ZOOKEEPER_PROTOCOL"]
        secured = run_container("bitnami/kafka:2.8.1", **listeners, KAFKA_ZOOKEEPER_PROTOCOL="SASL")
        assert not secured.refusals

    def test_early_3_5_defaults_to_kraft(self) -> None:
        settings = run_container("bitnami/kafka:3.5.0", ALLOW_PLAINTEXT_LISTENER="yes").settings
        assert settings["process.roles"].data == "broker,controller"
        assert settings["listeners"].data == "PLAINTEXT://:9092,CONTROLLER://:9093"

    def test_listeners_for_zookeeper_are_not_enough_then(self) -> None:
        variables = {
            "ALLOW_PLAINTEXT_LISTENER": "yes",
            "KAFKA_CFG_LISTENERS": "CLIENT://:9092",
            "KAFKA_CFG_ZOOKEEPER_CONNECT": "zk:2181",
        }
        reason = "kraft-by-default"
        assert startup_errors(run_container("bitnami/kafka:3.4.0", **variables)) == [reason]
        without_kraft = run_container("bitnami/kafka:3.4.0", **variables, KAFKA_ENABLE_KRAFT="no")
        assert not startup_errors(without_kraft)

    def test_kraft_can_be_disabled(self) -> None:
        settings = run_container(
            "bitnami/kafka:3.4.0-debian-11-r22",
            KAFKA_ENABLE_KRAFT="no",
            KAFKA_CFG_ZOOKEEPER_CONNECT="zk:2181",
        ).settings
        assert "process.roles" not in settings
        assert settings["zookeeper.connect"].data == "zk:2181"

    def test_ambiguous_tag_uses_scripts_that_start(self) -> None:
        without_mode = run_container("bitnami/kafka:3.5", ALLOW_PLAINTEXT_LISTENER="yes")
        assert without_mode.settings["process.roles"].data == "broker,controller"
        with_mode = run_container("bitnami/kafka:3.5", KAFKA_CFG_ZOOKEEPER_CONNECT="zk:2181")
        assert "process.roles" not in with_mode.settings
        assert not with_mode.refusals

    def test_build_number_determines_script_generation(self) -> None:
        assert startup_errors(run_container("bitnami/kafka:3.5.1")) == [
            "variable-missing KAFKA_CFG_PROCESS_ROLES"
        ]
        early = run_container("bitnami/kafka:3.5.1-debian-11-r3", ALLOW_PLAINTEXT_LISTENER="yes")
        assert early.settings["process.roles"].data == "broker,controller"
        assert not early.refusals

    def test_later_builds_are_not_taken_for_early_ones(self) -> None:
        assert startup_errors(run_container("bitnami/kafka:3.6.1")) == [
            "variable-missing KAFKA_CFG_PROCESS_ROLES"
        ]
        assert startup_errors(run_container("bitnami/kafka:latest")) == [
            "variable-missing KAFKA_CFG_PROCESS_ROLES"
        ]


def test_floating_tag_keeps_values_common_to_all_releases() -> None:
    settings = run_container("bitnami/kafka", **KRAFT).settings
    assert settings["offsets.topic.replication.factor"].data == "1"
    assert settings["log.dirs"].data == "/bitnami/kafka/data"
    assert settings["share.coordinator.state.topic.min.isr"].is_unknown


def test_the_heap() -> None:
    (option,) = run_container(IMAGE, **KRAFT).jvm_options
    assert option.data == "-Xmx1024m -Xms1024m"
