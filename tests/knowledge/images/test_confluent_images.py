"""kafkalint predicts the broker settings that Confluent's images, such as cp-kafka, generate."""

import pytest
from image_container import SERVICE, line, run_container, startup_errors, texts

from kafkalint.core.phrases import verbatim
from kafkalint.core.values import Provenance, Value, unknown

CP_KAFKA = "confluentinc/cp-kafka:7.9.1"
CP_SERVER = "confluentinc/cp-server:7.9.1"


def test_a_variable_is_a_setting_at_its_own_place() -> None:
    applied = run_container(CP_KAFKA, KAFKA_MIN_INSYNC_REPLICAS="2")
    value = applied.settings["min.insync.replicas"]
    assert (value.data, value.origins, value.provenance) == ("2", (line(2),), Provenance.EXPLICIT)
    assert [(v.name, v.key) for v in applied.variables] == [
        ("KAFKA_MIN_INSYNC_REPLICAS", "min.insync.replicas")
    ]


def test_nothing_else_is_written_so_kafkas_own_defaults_hold() -> None:
    applied = run_container(CP_KAFKA, KAFKA_ZOOKEEPER_CONNECT="zk:2181")
    assert set(applied.settings) == {"zookeeper.connect", "log.dirs"}
    assert str(applied.incomplete_reason) == ""


def test_data_defaults_to_the_volume() -> None:
    value = run_container(CP_KAFKA).settings["log.dirs"]
    assert (value.data, value.provenance, value.origins) == (
        "/var/lib/kafka/data",
        Provenance.IMAGE,
        (SERVICE,),
    )
    assert str(value.reason) == "the cp-kafka image sets log.dirs=/var/lib/kafka/data"
    explicit = run_container(CP_KAFKA, KAFKA_LOG_DIRS="/data/a,/data/b").settings["log.dirs"]
    assert (explicit.data, explicit.is_default) == ("/data/a,/data/b", False)


def test_an_empty_variable_counts_as_not_set() -> None:
    applied = run_container(CP_KAFKA, KAFKA_LOG_DIRS="", KAFKA_ADVERTISED_LISTENERS="")
    assert applied.settings["log.dirs"].data == "/var/lib/kafka/data"
    assert "listeners" not in applied.settings


@pytest.mark.parametrize(
    ("advertised", "listeners"),
    [
        ("PLAINTEXT://kafka1:9092", "PLAINTEXT://0.0.0.0:9092"),
        ("IN://a:9092,OUT://b.example.com:19092", "IN://0.0.0.0:9092,OUT://0.0.0.0:19092"),
        ("PLAINTEXT://:9092", "PLAINTEXT://0.0.0.0:9092"),
        ("PLAINTEXT://${HOST}:9092", "PLAINTEXT://0.0.0.0:9092"),
        ("PLAINTEXT://${HOST:?set it}:${PORT:-9092}", "PLAINTEXT://0.0.0.0:${PORT:-9092}"),
        ("PLAINTEXT://{{ host | default('a:b') }}:9092", "PLAINTEXT://0.0.0.0:9092"),
        ("PLAINTEXT://kafka1", "PLAINTEXT://kafka1"),
    ],
)
def test_advertised_listeners_bind_all_interfaces(advertised: str, listeners: str) -> None:
    applied = run_container(CP_KAFKA, X="1", KAFKA_ADVERTISED_LISTENERS=advertised)
    value = applied.settings["listeners"]
    assert (value.data, value.provenance) == (listeners, Provenance.IMAGE)
    assert value.origins == (line(3),)


def test_explicit_listeners_are_preserved() -> None:
    applied = run_container(
        CP_KAFKA,
        KAFKA_LISTENERS="PLAINTEXT://127.0.0.1:9092",
        KAFKA_ADVERTISED_LISTENERS="PLAINTEXT://a:9092",
    )
    assert applied.settings["listeners"].data == "PLAINTEXT://127.0.0.1:9092"


def test_a_controller_alone_gets_no_listeners() -> None:
    applied = run_container(
        CP_KAFKA,
        KAFKA_PROCESS_ROLES="controller",
        KAFKA_ADVERTISED_LISTENERS="CONTROLLER://c1:9093",
        CLUSTER_ID="4L6g3nShT-eMCtK--X86sw",
    )
    assert "listeners" not in applied.settings
    assert startup_errors(applied) == ["controller-advertises KAFKA_ADVERTISED_LISTENERS"]


def test_unresolved_values_stay_unknown() -> None:
    hidden = unknown(verbatim("${ADVERTISED} has no value here"), line(9))
    applied = run_container(CP_KAFKA, KAFKA_ADVERTISED_LISTENERS=hidden)
    for key in ("advertised.listeners", "listeners"):
        value = applied.settings[key]
        assert (value.is_unknown, str(value.reason)) == (True, "${ADVERTISED} has no value here")
    roles = run_container(CP_KAFKA, KAFKA_PROCESS_ROLES=hidden)
    assert roles.settings["listeners"].is_unknown
    assert not roles.refusals


def test_a_value_is_read_as_java_reads_the_line() -> None:
    applied = run_container(
        CP_KAFKA,
        KAFKA_NUM_PARTITIONS=" 3\n",
        KAFKA_PRINCIPAL="RULE:^CN=(.*?)\\\\.example$/$1/",
        KAFKA_TWO="first\nmin.insync.replicas=2",
    )
    assert applied.settings["num.partitions"].data == "3"
    assert applied.settings["principal"].data == "RULE:^CN=(.*?)\\.example$/$1/"
    assert applied.settings["two"].data == "first"
    assert applied.settings["min.insync.replicas"].data == "2"


def test_a_secret_is_marked_as_one() -> None:
    jaas = 'org.apache.kafka.common.security.plain.PlainLoginModule required password="x";'
    applied = run_container(
        CP_KAFKA,
        KAFKA_LISTENER_NAME_CLIENT_PLAIN_SASL_JAAS_CONFIG=jaas,
        KAFKA_SSL_KEY_PASSWORD="hush",
        KAFKA_NODE_ID="1",
    )
    assert applied.settings["listener.name.client.plain.sasl.jaas.config"].sensitive
    assert applied.settings["ssl.key.password"].sensitive
    assert not applied.settings["node.id"].sensitive


TLS = {
    "KAFKA_ADVERTISED_LISTENERS": "SSL://kafka1:9093",
    "KAFKA_SSL_KEYSTORE_FILENAME": "kafka1.keystore.jks",
    "KAFKA_SSL_KEYSTORE_CREDENTIALS": "keystore_creds",
    "KAFKA_SSL_KEY_CREDENTIALS": "key_creds",
    "KAFKA_ZOOKEEPER_CONNECT": "zk:2181",
}


class TestTls:
    def test_files_are_found_in_the_secrets_directory(self) -> None:
        settings = run_container(CP_KAFKA, **TLS).settings
        place = settings["ssl.keystore.location"]
        assert place.data == "/etc/kafka/secrets/kafka1.keystore.jks"
        assert (place.origins, place.is_default) == ((line(3),), False)
        password = settings["ssl.keystore.password"]
        assert password.is_unknown
        assert str(password.reason) == "the password is read from /etc/kafka/secrets/keystore_creds"
        assert password.origins == (line(4),)
        assert settings["ssl.key.password"].is_unknown
        assert "ssl.truststore.location" not in settings

    @pytest.mark.parametrize("wanted", ["required", "requested"])
    def test_clients_with_certificates_need_a_trust_store(self, wanted: str) -> None:
        applied = run_container(CP_KAFKA, **TLS, KAFKA_SSL_CLIENT_AUTH=wanted)
        assert startup_errors(applied) == [
            "variable-missing KAFKA_SSL_TRUSTSTORE_FILENAME",
            "variable-missing KAFKA_SSL_TRUSTSTORE_CREDENTIALS",
        ]
        assert applied.refusals[0].origins == (line(7),)

    def test_image_variables_are_not_settings(self) -> None:
        applied = run_container(CP_KAFKA, **TLS)
        assert not any(key.endswith(("filename", "credentials")) for key in applied.settings)
        keys = {variable.name: variable.key for variable in applied.variables}
        assert keys["KAFKA_SSL_KEYSTORE_FILENAME"] == ""

    def test_a_listener_of_another_name_is_not_noticed(self) -> None:
        applied = run_container(
            CP_KAFKA,
            KAFKA_ADVERTISED_LISTENERS="EXTERNAL://kafka1:9093",
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP="EXTERNAL:SSL",
            KAFKA_ZOOKEEPER_CONNECT="zk:2181",
        )
        assert not applied.refusals
        assert "ssl.keystore.location" not in applied.settings

    def test_cp_server_8_also_looks_at_the_controllers_protocol(self) -> None:
        variables = {
            "KAFKA_PROCESS_ROLES": "controller",
            "CLUSTER_ID": "4L6g3nShT-eMCtK--X86sw",
            "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP": "CONTROLLER:SASL_SSL",
            "KAFKA_SSL_KEYSTORE_FILENAME": "k.jks",
            "KAFKA_SSL_KEYSTORE_CREDENTIALS": "c",
            "KAFKA_SSL_KEY_CREDENTIALS": "c",
        }
        eight = run_container("confluentinc/cp-server:8.1.0", **variables).settings
        assert eight["ssl.keystore.location"].data == "/etc/kafka/secrets/k.jks"
        assert "ssl.keystore.location" not in run_container(CP_SERVER, **variables).settings
        assert (
            "ssl.keystore.location"
            not in run_container("confluentinc/cp-kafka:8.1.0", **variables).settings
        )


@pytest.mark.parametrize(
    ("image", "variables", "reasons"),
    [
        (
            CP_KAFKA,
            {},
            [
                "variable-missing KAFKA_ADVERTISED_LISTENERS",
                "variable-missing KAFKA_ZOOKEEPER_CONNECT",
            ],
        ),
        (
            "confluentinc/cp-kafka:8.0.0",
            {"KAFKA_ADVERTISED_LISTENERS": "PLAINTEXT://a:9092", "KAFKA_ZOOKEEPER_CONNECT": "zk"},
            ["variable-missing KAFKA_PROCESS_ROLES"],
        ),
        (
            CP_KAFKA,
            {"KAFKA_ADVERTISED_LISTENERS": "PLAINTEXT://a:9092", "KAFKA_PROCESS_ROLES": "broker"},
            ["variable-missing CLUSTER_ID"],
        ),
        (
            "confluentinc/cp-kafka:7.3.0",
            {
                "KAFKA_ADVERTISED_LISTENERS": "PLAINTEXT://a:9092",
                "KAFKA_PROCESS_ROLES": "broker",
                "CLUSTER_ID": "x",
            },
            ["variable-missing KAFKA_ZOOKEEPER_CONNECT"],
        ),
        (
            CP_KAFKA,
            {
                "KAFKA_ADVERTISED_LISTENERS": "PLAINTEXT://a:9092",
                "KAFKA_ZOOKEEPER_CONNECT": "zk",
                "KAFKA_PORT": "9092",
                "KAFKA_ADVERTISED_HOST": "a",
            },
            [
                "variable-forbidden KAFKA_ADVERTISED_HOST",
                "variable-forbidden KAFKA_PORT",
            ],
        ),
        (
            CP_KAFKA,
            {
                "KAFKA_ADVERTISED_LISTENERS": "SASL_PLAINTEXT://a:9092",
                "KAFKA_ZOOKEEPER_CONNECT": "z",
            },
            ["variable-missing KAFKA_OPTS"],
        ),
        (
            "confluentinc/cp-kafka:latest",
            {"KAFKA_ADVERTISED_LISTENERS": "PLAINTEXT://a:9092", "KAFKA_ZOOKEEPER_CONNECT": "zk"},
            [],
        ),
    ],
)
def test_reasons_for_which_it_does_not_start(
    image: str, variables: dict[str, str], reasons: list[str]
) -> None:
    assert startup_errors(run_container(image, **variables)) == reasons


def test_the_cluster_id_is_a_variable_and_belongs_to_kraft() -> None:
    kraft = run_container(CP_KAFKA, KAFKA_PROCESS_ROLES="broker", CLUSTER_ID="abc")
    assert kraft.metadata["cluster.id"].data == "abc"
    assert kraft.metadata["cluster.id"].origins == (line(3),)
    zookeeper = run_container(CP_KAFKA, KAFKA_ZOOKEEPER_CONNECT="zk", CLUSTER_ID="abc")
    assert zookeeper.metadata == {}


class TestJava:
    def test_jmx_port_enables_unauthenticated_jmx_and_is_not_a_setting(self) -> None:
        applied = run_container(CP_KAFKA, KAFKA_JMX_PORT="9999")
        assert "jmx.port" not in applied.settings
        option = applied.jvm_options[-1]
        assert "-Dcom.sun.management.jmxremote.port=9999" in option.data
        assert "-Dcom.sun.management.jmxremote.authenticate=false" in option.data
        assert option.origins == (line(2),)

    def test_explicit_jmx_options_take_precedence(self) -> None:
        secured = "-Dcom.sun.management.jmxremote.authenticate=true"
        applied = run_container(CP_KAFKA, KAFKA_JMX_PORT="9999", KAFKA_JMX_OPTS=secured)
        assert [option.data for option in applied.jvm_options[-2:]] == [
            secured,
            "-Dcom.sun.management.jmxremote.port=9999",
        ]

    def test_heap_defaults_to_one_gigabyte(self) -> None:
        (default,) = run_container(CP_KAFKA).jvm_options
        assert (default.data, default.provenance) == ("-Xmx1G -Xms1G", Provenance.IMAGE)
        (explicit,) = run_container(CP_KAFKA, KAFKA_HEAP_OPTS="-Xmx6g -Xms6g").jvm_options
        assert (explicit.data, explicit.is_default) == ("-Xmx6g -Xms6g", False)


def test_cp_server_enables_self_balancing_since_6_0() -> None:
    key = "confluent.balancer.enable"
    assert run_container(CP_SERVER).settings[key].data == "true"
    assert key not in run_container("confluentinc/cp-server:5.5.0").settings
    assert key not in run_container(CP_KAFKA).settings
    explicit = run_container(CP_SERVER, KAFKA_CONFLUENT_BALANCER_ENABLE="false")
    assert explicit.settings[key].data == "false"


def test_confluent_local_starts_without_any_variable() -> None:
    applied = run_container("confluentinc/confluent-local:7.5.0")
    settings = texts(applied)
    assert settings["process.roles"] == "broker,controller"
    assert settings["log.dirs"] == "/tmp/kraft-combined-logs"
    assert settings["offsets.topic.replication.factor"] == "1"
    assert settings["listeners"].startswith("PLAINTEXT://localhost:29092,")
    assert applied.metadata["cluster.id"].data == "4L6g3nShT-eMCtK--X86sw"
    assert applied.metadata["cluster.id"].provenance is Provenance.IMAGE
    assert not applied.refusals
    assert all(value.is_default for value in applied.settings.values())


def test_confluent_local_keeps_its_listeners_beside_advertised_ones() -> None:
    applied = run_container(
        "confluentinc/confluent-local:7.5.0", KAFKA_ADVERTISED_LISTENERS="PLAINTEXT://a:9092"
    )
    assert applied.settings["listeners"].data.startswith("PLAINTEXT://localhost:29092,")


def test_a_variable_that_is_absent_is_not_there() -> None:
    absent: Value[str] = Value(None, (line(2),), Provenance.ABSENT)  # type: ignore[arg-type]
    applied = run_container(CP_KAFKA, KAFKA_NODE_ID=absent)
    assert "node.id" not in applied.settings
    assert applied.variables == ()
