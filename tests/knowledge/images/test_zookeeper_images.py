"""kafkalint predicts the zoo.cfg that each ZooKeeper image generates from its variables."""

import pytest
from image_container import line, run_container, texts

from kafkalint.core.phrases import verbatim
from kafkalint.core.values import Provenance, unknown

CP_ZOOKEEPER = "confluentinc/cp-zookeeper:7.9.0"


class TestOfficial:
    def test_defaults_to_standalone_server(self) -> None:
        applied = run_container("zookeeper:3.9")
        assert texts(applied) == {
            "dataDir": "/data",
            "dataLogDir": "/datalog",
            "tickTime": "2000",
            "initLimit": "5",
            "syncLimit": "2",
            "autopurge.snapRetainCount": "3",
            "autopurge.purgeInterval": "0",
            "maxClientCnxns": "60",
            "standaloneEnabled": "true",
            "admin.enableServer": "true",
            "server.1": "localhost:2888:3888;2181",
        }
        assert {value.provenance for value in applied.settings.values()} == {Provenance.IMAGE}
        assert applied.metadata["myid"].data == "1"

    def test_3_4_had_no_admin_server(self) -> None:
        applied = run_container("zookeeper:3.4.14", ZOO_CFG_EXTRA="a=b")
        assert texts(applied)["clientPort"] == "2181"
        assert not {"admin.enableServer", "server.1", "a"} & set(applied.settings)

    def test_an_ensemble(self) -> None:
        applied = run_container(
            "zookeeper:3.9",
            ZOO_MY_ID="2",
            ZOO_SERVERS="server.1=zoo1:2888:3888;2181 server.2=zoo2:2888:3888;2181",
        )
        assert texts(applied)["server.1"] == "zoo1:2888:3888;2181"
        assert applied.settings["server.2"].origins == (line(3),)
        assert applied.metadata["myid"].data == "2"
        assert applied.metadata["myid"].origins == (line(2),)

    def test_extra_lines_win(self) -> None:
        applied = run_container(
            "zookeeper:3.9",
            ZOO_AUTOPURGE_PURGEINTERVAL="1",
            ZOO_CFG_EXTRA="autopurge.purgeInterval=24 metricsProvider.httpPort=7000",
        )
        assert texts(applied)["autopurge.purgeInterval"] == "24"
        assert texts(applied)["metricsProvider.httpPort"] == "7000"

    def test_a_mounted_zoo_cfg_switches_variables_off(self) -> None:
        applied = run_container(
            "zookeeper:3.9", mounted={"/conf/zoo.cfg": "tickTime=3000\n"}, ZOO_TICK_TIME="1"
        )
        assert texts(applied) == {"tickTime": "3000"}
        assert applied.ignores_environment

    def test_unknown_servers_are_an_unknown_ensemble(self) -> None:
        applied = run_container(
            "zookeeper:3.9", ZOO_SERVERS=unknown(verbatim("${SERVERS} has no value"), line(2))
        )
        assert applied.settings["server.1"].is_unknown
        assert str(applied.incomplete_reason) == "${SERVERS} has no value"


class TestConfluent:
    def test_data_and_log_have_a_volume_each(self) -> None:
        applied = run_container(CP_ZOOKEEPER, ZOOKEEPER_CLIENT_PORT="2181")
        assert texts(applied) == {
            "dataDir": "/var/lib/zookeeper/data",
            "dataLogDir": "/var/lib/zookeeper/log",
            "clientPort": "2181",
        }
        assert not applied.refusals

    def test_a_mounted_template_takes_the_place_of_variables(self) -> None:
        applied = run_container(
            CP_ZOOKEEPER,
            mounted={"/etc/confluent/docker/zookeeper.properties.template": "clientPort=2182\n"},
            ZOOKEEPER_CLIENT_PORT="2181",
        )
        assert texts(applied) == {"clientPort": "2182"}
        assert not applied.refusals

    def test_servers_are_numbered_by_their_order(self) -> None:
        applied = run_container(
            CP_ZOOKEEPER,
            ZOOKEEPER_CLIENT_PORT="2181",
            ZOOKEEPER_SERVER_ID="2",
            ZOOKEEPER_SERVERS="zk1:2888:3888;zk2:2888:3888",
            ZOOKEEPER_SYNC_LIMIT="2",
        )
        settings = texts(applied)
        assert (settings["server.1"], settings["server.2"]) == ("zk1:2888:3888", "zk2:2888:3888")
        assert (settings["initLimit"], settings["syncLimit"]) == ("10", "2")
        assert applied.metadata["myid"].data == "2"

    @pytest.mark.parametrize(
        ("variables", "reasons"),
        [
            ({}, ["variable-missing ZOOKEEPER_CLIENT_PORT"]),
            ({"ZOOKEEPER_SECURE_CLIENT_PORT": "2182"}, []),
            (
                {"ZOOKEEPER_CLIENT_PORT": "2181", "ZOOKEEPER_SERVERS": "a:1:2;b:1:2"},
                ["variable-missing ZOOKEEPER_SERVER_ID"],
            ),
        ],
    )
    def test_reasons_for_which_it_does_not_start(
        self, variables: dict[str, str], reasons: list[str]
    ) -> None:
        applied = run_container(CP_ZOOKEEPER, **variables)
        assert [str(refusal) for refusal in applied.refusals] == reasons

    def test_a_password_is_marked(self) -> None:
        applied = run_container(CP_ZOOKEEPER, ZOOKEEPER_SSL_KEYSTORE_PASSWORD="hush")
        assert applied.settings["ssl.keyStore.password"].sensitive

    def test_a_jmx_port(self) -> None:
        applied = run_container(CP_ZOOKEEPER, KAFKA_JMX_PORT="9998")
        assert "jmxremote.port=9998" in applied.jvm_options[-1].data
        assert applied.jvm_options[0].data == "-Xmx512M -Xms512M"


class TestBitnami:
    image = "bitnami/zookeeper:3.9"

    def test_applies_image_defaults(self) -> None:
        settings = texts(run_container(self.image, ALLOW_ANONYMOUS_LOGIN="yes"))
        assert settings["dataDir"] == "/bitnami/zookeeper/data"
        assert settings["autopurge.purgeInterval"] == "0"
        assert settings["admin.enableServer"] == "false"
        assert settings["4lw.commands.whitelist"] == "srvr, mntr"
        assert settings["clientPort"] == "2181"

    def test_single_server_is_not_an_ensemble(self) -> None:
        assert "server.1" not in run_container(self.image, ZOO_SERVERS="zk:2888:3888").settings

    @pytest.mark.parametrize(
        ("servers", "expected"),
        [
            (
                "a:2888:3888,b:2888:3888",
                {"server.1": "a:2888:3888;2181", "server.2": "b:2888:3888;2181"},
            ),
            ("a:1:2::5 b:1:2::7", {"server.5": "a:1:2;2181", "server.7": "b:1:2;2181"}),
        ],
    )
    def test_an_ensemble(self, servers: str, expected: dict[str, str]) -> None:
        settings = texts(run_container(self.image, ZOO_SERVERS=servers, ZOO_SERVER_ID="1"))
        assert {key: text for key, text in settings.items() if key.startswith("server")} == expected

    def test_switches_are_yes_or_no(self) -> None:
        settings = texts(run_container(self.image, ZOO_ENABLE_ADMIN_SERVER="yes"))
        assert settings["admin.enableServer"] == "true"

    def test_anonymous_access_must_be_enabled_explicitly(self) -> None:
        assert run_container(self.image).refusals
        assert not run_container(self.image, ALLOW_ANONYMOUS_LOGIN="yes").refusals
        secured = run_container(self.image, ZOO_ENABLE_AUTH="yes")
        assert not secured.refusals
        assert texts(secured)["sessionRequireClientSASLAuth"] == "true"

    def test_tls_port_replaces_the_plaintext_port(self) -> None:
        settings = texts(run_container(self.image, ZOO_TLS_CLIENT_ENABLE="true"))
        assert settings["secureClientPort"] == "3181"
        assert settings["ssl.clientAuth"] == "need"
        assert "clientPort" not in settings

    def test_a_mounted_zoo_cfg_switches_variables_off(self) -> None:
        applied = run_container(
            self.image, mounted={"/opt/bitnami/zookeeper/conf/zoo.cfg": "tickTime=1\n"}
        )
        assert texts(applied) == {"tickTime": "1"}


def test_wurstmeister_ignores_every_variable_and_keeps_data_in_its_own_directory() -> None:
    applied = run_container("wurstmeister/zookeeper", ZOO_TICK_TIME="1")
    assert texts(applied) == {
        "tickTime": "2000",
        "initLimit": "10",
        "syncLimit": "5",
        "dataDir": "/opt/zookeeper-3.4.13/data",
        "clientPort": "2181",
        "autopurge.snapRetainCount": "3",
        "autopurge.purgeInterval": "1",
    }


class TestDebezium:
    def test_one_server(self) -> None:
        settings = texts(run_container("debezium/zookeeper:2.4"))
        assert (settings["dataDir"], settings["dataLogDir"]) == (
            "/zookeeper/data",
            "/zookeeper/txns",
        )
        assert settings["autopurge.purgeInterval"] == "1"
        assert "server.1" not in settings

    def test_an_ensemble_by_count(self) -> None:
        applied = run_container("debezium/zookeeper:2.4", SERVER_ID="2", SERVER_COUNT="3")
        settings = texts(applied)
        assert settings["server.1"] == "zookeeper-1:2888:3888"
        assert settings["server.2"] == "0.0.0.0:2888:3888"
        assert settings["server.3"] == "zookeeper-3:2888:3888"
        assert applied.metadata["myid"].data == "2"
