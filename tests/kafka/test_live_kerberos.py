"""kafkalint authenticates to real Kafka with Kerberos, or reports why authentication failed."""

import shutil
from collections.abc import Callable, Iterator
from importlib.util import find_spec
from pathlib import Path

import pytest
from harness import kdc
from harness.auditing import take_snapshot
from harness.cluster import FAST_SETTINGS, Cluster, Node
from harness.installation import Kafka
from harness.ports import LOOPBACK, free_port
from harness.pytest_support import skip_or_fail
from harness.topologies import running

from kafkalint.network.client import properties
from kafkalint.network.client.connection_settings import Settings
from kafkalint.network.client.settings import settings
from kafkalint.network.connection import ConnectionProblem, connect

MODULE = "com.sun.security.auth.module.Krb5LoginModule required"
SERVICE = "sasl.kerberos.service.name=broker\n"
JAVA = f"{SERVICE}sasl.jaas.config={MODULE} "
LIBRDKAFKA = f"{SERVICE}sasl.mechanisms=GSSAPI\n"
type LoadSettings = Callable[[str], Settings]


@pytest.fixture(scope="module")
def load_settings(newest_kafka: Kafka, directory: Path) -> Iterator[LoadSettings]:
    """Start a KDC and a broker with super user alice; yield a parser of client.properties text."""
    if not find_spec("gssapi") or not all(map(shutil.which, kdc.PROGRAMS)):
        skip_or_fail(
            "Kerberos was not tested, because MIT Kerberos or the kerberos extra is missing"
        )
    address, controller, internal = (f"{LOOPBACK}:{free_port()}" for _ in range(3))
    broker = {
        **FAST_SETTINGS,
        "process.roles": "broker,controller",
        "node.id": "1",
        "controller.quorum.voters": f"1@{controller}",
        "controller.listener.names": "CONTROLLER",
        "listeners": f"PLAINTEXT://{internal},CONTROLLER://{controller},KRB://{address}",
        "listener.security.protocol.map": (
            "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,KRB:SASL_PLAINTEXT"
        ),
        "sasl.kerberos.service.name": "broker",
        "listener.name.krb.gssapi.sasl.jaas.config": (
            f'{MODULE} useKeyTab=true storeKey=true keyTab="{directory}/broker.keytab" '
            f'principal="broker/{LOOPBACK}@{kdc.REALM}";'
        ),
        "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        "super.users": "User:ANONYMOUS;User:alice",
    }
    options = (f"-Djava.security.krb5.conf={directory}/krb5.conf",)
    node = Node(1, broker, directory / "node", int(internal.split(":")[1]), java_options=options)

    def load(text: str) -> Settings:
        path = directory / "client.properties"
        path.write_text(f"security.protocol=SASL_PLAINTEXT\n{text.format(directory)}\n")
        return settings([address], properties.load(str(path), ()))

    principals = {"broker": f"broker/{LOOPBACK}", "alice": "alice", "bob": "bob"}
    with kdc.running(directory, principals), running(Cluster(newest_kafka, [node])):
        shutil.copy(directory / "bob.cache", directory / "default.cache")
        yield load


@pytest.mark.parametrize(
    ("text", "is_alice"),
    [
        (JAVA + 'useKeyTab=true keyTab="{}/alice.keytab" principal="alice@KAFKALINT.TEST";', True),
        (JAVA + 'useKeyTab=true keyTab="{}/bob.keytab" principal=bob;', False),
        (JAVA + 'useTicketCache=true ticketCache="{}/alice.cache";', True),
        (LIBRDKAFKA + "sasl.kerberos.keytab={}/alice.keytab\nsasl.kerberos.principal=alice", True),
        (f"sasl.jaas.config={MODULE} useTicketCache=true serviceName=broker;", False),
    ],
    ids=["keytab", "another keytab", "named cache", "librdkafka", "default cache"],
)
def test_cluster_is_read_as_the_principal(
    load_settings: LoadSettings, text: str, is_alice: bool
) -> None:
    snapshot = take_snapshot(load_settings(text))

    (broker,) = snapshot.brokers or ()
    assert bool(broker.configs) == is_alice
    assert {refusal.kind for refusal in snapshot.refusals} == (
        set() if is_alice else {"permission"}
    )


@pytest.mark.parametrize(
    ("text", "cause"),
    [
        ("sasl.mechanism=GSSAPI", f"kafka/{LOOPBACK}@{kdc.REALM} not found"),
        (JAVA + 'useTicketCache=true ticketCache="{}/absent";', "credentials"),
        (JAVA + 'useKeyTab=true keyTab="{}/alice.keytab" principal=bob;', "alice.keytab"),
        (JAVA + 'useKeyTab=true keyTab="{}/absent.keytab" principal=bob;', "absent.keytab"),
    ],
    ids=["wrong service", "no ticket", "wrong keytab", "no keytab"],
)
def test_failed_login_names_its_cause(load_settings: LoadSettings, text: str, cause: str) -> None:
    with pytest.raises(ConnectionProblem, match=f"Kerberos login failed: .*{cause}"):
        connect(load_settings(text), 30)
