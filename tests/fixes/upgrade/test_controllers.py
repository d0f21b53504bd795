"""The settings of new controllers, for each way in which brokers secure their own listener."""

from pathlib import Path

import pytest
from directories import write
from invocation import run_cli

pytestmark = pytest.mark.usefixtures("tree")

UPGRADE = ("upgrade", ".", "--kafka-version=3.9")
BROKER = """\
broker.id=1
zookeeper.connect=zk.example.com:2181
listeners=INTERNAL://:9092
inter.broker.listener.name=INTERNAL
"""
MAP = "listener.security.protocol.map"
ACLS = "authorizer.class.name=kafka.security.authorizer.AclAuthorizer\n"
SASL = f"{MAP}=INTERNAL:SASL_SSL\nsasl.mechanism.inter.broker.protocol="
LOGIN_KEY = "listener.name.controller.plain.sasl.jaas.config"
PLAIN_LOGIN = (
    "org.apache.kafka.common.security.plain.PlainLoginModule required "
    'username="<user>" password="<password>" user_<user>="<password>";'
)
SCRAM = f"""{SASL}SCRAM-SHA-512
listener.name.internal.scram-sha-512.sasl.jaas.config=\
org.apache.kafka.common.security.scram.ScramLoginModule required \
username="broker" password="Tr0ub4dor";
"""
MUTUAL_TLS = f"""{MAP}=INTERNAL:SSL
listener.name.internal.ssl.client.auth=required
listener.name.internal.ssl.keystore.location=/etc/kafka/broker.p12
listener.name.internal.ssl.keystore.password=Tr0ub4dor
"""


def edits(security):
    write(Path(), {"broker.properties": BROKER + security})
    [cluster] = run_cli(*UPGRADE, "--format=json").json["clusters"]
    return cluster["edits"]


def settings(security):
    return dict(line.split("=", 1) for line in edits(security)[0]["set"])


@pytest.mark.parametrize("protocol", ["PLAINTEXT", "SSL"])
def test_anonymous_clients_do_not_become_super_users(protocol):
    printed = settings(f"{MAP}=INTERNAL:{protocol}\nsuper.users=User:admin\n{ACLS}")

    assert printed[MAP] == f"CONTROLLER:SASL_{protocol},INTERNAL:{protocol}"
    assert printed["sasl.mechanism.controller.protocol"] == "PLAIN"
    assert printed[LOGIN_KEY] == PLAIN_LOGIN
    assert printed["super.users"] == "User:admin;User:<user>"


@pytest.mark.parametrize("authorization", ["", f"{ACLS}super.users=User:ANONYMOUS\n"])
def test_no_login_is_added_if_anonymous_clients_may_do_everything(authorization):
    printed = settings(f"{MAP}=INTERNAL:PLAINTEXT\n{authorization}")

    assert printed[MAP] == "CONTROLLER:PLAINTEXT,INTERNAL:PLAINTEXT"
    assert LOGIN_KEY not in printed


def test_scram_is_replaced_by_a_plain_login_that_redaction_keeps():
    printed = settings(SCRAM + ACLS)
    text = run_cli(*UPGRADE).stdout

    assert printed[LOGIN_KEY] == PLAIN_LOGIN
    assert printed["super.users"] == "User:<user>"
    assert printed["listener.name.internal.scram-sha-512.sasl.jaas.config"] == "<as-on-the-brokers>"
    assert f"{LOGIN_KEY}={PLAIN_LOGIN}\n" in text
    assert "super.users=User:<user>\n" in text
    assert "Tr0ub4dor" not in text


def test_mutual_tls_is_copied_without_its_passwords():
    printed = settings(f"{MUTUAL_TLS}{ACLS}super.users=User:CN=kafka\n")

    assert printed[MAP] == "CONTROLLER:SSL,INTERNAL:SSL"
    assert printed["listener.name.controller.ssl.client.auth"] == "required"
    assert printed["listener.name.controller.ssl.keystore.password"] == "<as-for-INTERNAL>"
    assert printed["super.users"] == "User:CN=kafka"


def test_brokers_reach_the_controllers_with_their_own_key_store():
    controller = settings(MUTUAL_TLS) | {
        "node.id": "3000",
        "controller.quorum.voters": "3000@controller.example.com:9093",
        "listener.name.controller.ssl.keystore.location": "/etc/kafka/controller.p12",
    }
    text = "".join(f"{key}={value}\n" for key, value in controller.items())
    write(Path(), {"controller.properties": text})

    printed = settings(MUTUAL_TLS)

    assert printed["listener.name.controller.ssl.keystore.location"] == "/etc/kafka/broker.p12"
    assert printed["listener.name.controller.ssl.keystore.password"] == "<as-for-INTERNAL>"


@pytest.mark.parametrize(
    ("security", "is_in_file"),
    [
        (f"{SASL}PLAIN\n", True),
        (f"{SASL}GSSAPI\n", True),
        (f"{SASL}PLAIN\nlistener.name.internal.plain.sasl.jaas.config=Module required;\n", False),
        (f"{SASL}SCRAM-SHA-256\n", False),
        (MUTUAL_TLS, False),
    ],
)
def test_login_in_a_jaas_file_needs_a_section_for_the_new_listener(security, is_in_file):
    texts = " ".join(edit["text"] for edit in edits(security))

    assert ("add a copy named controller.KafkaServer" in texts) == is_in_file


@pytest.mark.parametrize(("protocol", "needs_file"), [("PLAINTEXT", False), ("SSL", True)])
def test_features_command_has_client_settings_if_it_needs_them(protocol, needs_file):
    node = f"process.roles=broker\nnode.id=1\nlisteners={protocol}://:9092\n"
    write(Path(), {"server.properties": node})

    result = run_cli("upgrade", ".", "--kafka-version=4.4", "--format=json")

    [command] = result.json["clusters"][0]["edits"][0]["set"]
    assert ("--command-config admin.properties upgrade" in command) == needs_file


@pytest.mark.parametrize(
    ("quorum", "release", "is_converted"),
    [
        ("voters=3000@", "4.4", True),
        ("voters=3000@", "4.0", False),
        ("bootstrap.servers=", "4.4", False),
    ],
)
def test_conversion_of_a_static_quorum_is_announced(quorum, release, is_converted):
    node = f"process.roles=broker\nnode.id=1\ncontroller.quorum.{quorum}controller:9093\n"
    write(Path(), {"server.properties": node})

    result = run_cli("upgrade", ".", f"--kafka-version={release}", f"--to={release}")

    assert ("makes a static quorum dynamic" in result.stdout) == is_converted


def test_cluster_id_may_begin_with_a_hyphen():
    [command] = edits(MUTUAL_TLS)[-1]["set"]

    assert " --cluster-id=<cluster.id> " in command
