"""Detection of plaintext secrets and well-known passwords in settings, variables and commands."""

import pytest
from model_builders import HERE, cluster, kafka, zookeeper

from kafkalint.checks.authentication.secrets import is_well_known, is_written, readable_secrets
from kafkalint.checks.settings.keys import broker_key, is_topic_key, written_settings
from kafkalint.core.phrases import verbatim
from kafkalint.core.values import Origin, Provenance, Span, Value, known
from kafkalint.engine.rules.vocabulary import load
from kafkalint.model import Cluster, Container, Node, RelatedService, Secret, Variable

load()

PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required"


def at(line: int) -> Origin:
    return Origin("compose.yml", Span(line, 1, line, 9))


def secret_names(found: Cluster) -> list[str]:
    return [secret.name for secret in readable_secrets(found)]


def node_with_variables(node: Node | None = None, **texts: str) -> Node:
    """Return a node whose container has these environment variables, each on its own line."""
    base = node or kafka()
    given = tuple(
        Variable(name, Value(text, (at(line),))) for line, (name, text) in enumerate(texts.items())
    )
    return Node(
        base.name,
        base.anchor,
        software=base.software,
        settings=base.settings,
        container=Container("kafka", None, variables=given),
    )


@pytest.mark.parametrize(
    ("key", "text", "readable"),
    [
        ("ssl.key.password", "Yz3d8", True),
        ("listener.name.a.ssl.keystore.password", "Yz3d8", True),
        ("password.encoder.secret", "Yz3d8", True),
        ("ssl.key.password", "", False),
        ("ssl.key.password", "dummy", False),
        ("ssl.key.password", "*****", False),
        ("ssl.key.password", "${KEY_PASSWORD}", False),
        ("ssl.key.password", "${file:/run/secrets/kafka:key}", False),
        ("ssl.key.password", "{{ key_password }}", False),
        ("ssl.key.password", "/run/secrets/key", False),
        ("ssl.keystore.key", "-----BEGIN PRIVATE KEY----- MIIE", True),
        ("ssl.keystore.certificate.chain", "-----BEGIN CERTIFICATE----- MIID", False),
        ("ssl.keystore.location", "/etc/kafka/k.p12", False),
        ("confluent.basic.auth.user.info", "me:Yz3d8", True),
        ("confluent.basic.auth.user.info", "me:${PASSWORD}", False),
        ("listener.name.a.plain.sasl.jaas.config", f'{PLAIN} username="a" password="Yz3d8";', True),
        ("listener.name.a.plain.sasl.jaas.config", f'{PLAIN} user_a="Yz3d8";', True),
        ("listener.name.a.plain.sasl.jaas.config", f'{PLAIN} password="${{X}}";', False),
        ("listener.name.a.scram-sha-512.sasl.jaas.config", "ScramLoginModule required;", False),
    ],
)
def test_detects_plaintext_secrets(key: str, text: str, readable: bool) -> None:
    assert secret_names(cluster(kafka(**{key: text}))) == ([key] if readable else [])


@pytest.mark.parametrize(
    ("name", "text", "readable"),
    [
        ("KAFKA_SSL_KEY_PASSWORD", "Yz3d8", True),
        ("KAFKA_CLIENT_PASSWORDS", "Yz3d8,Kq0p2", True),
        ("KAFKA_CLIENT_PASSWORDS_FILE", "/run/secrets/passwords", False),
        ("KAFKA_SSL_KEY_CREDENTIALS", "key_creds", False),
        ("KAFKA_OPTS", "-Xmx1g -Djavax.net.ssl.keyStorePassword=Yz3d8", True),
        ("KAFKA_OPTS", "-Djava.security.auth.login.config=/etc/kafka/jaas.conf", False),
        ("POSTGRES_USER", "Yz3d8", False),
    ],
)
def test_detects_secret_variables(name: str, text: str, readable: bool) -> None:
    assert secret_names(cluster(node_with_variables(**{name: text}))) == (
        [name] if readable else []
    )


def test_mapped_secret_variable_is_counted_once() -> None:
    value = Value("Yz3d8", (at(0),))
    node = Node("kafka", HERE, settings={"ssl.key.password": value})
    assert secret_names(cluster(node_with_variables(node, KAFKA_SSL_KEY_PASSWORD="Yz3d8"))) == [
        "KAFKA_SSL_KEY_PASSWORD"
    ]


def test_interpolated_secret_is_not_in_the_file() -> None:
    filled = Value("Yz3d8", (at(1),), Provenance.SUPPLIED)
    assert secret_names(cluster(Node("kafka", HERE, settings={"ssl.key.password": filled}))) == []


def test_default_image_password_is_reported_once() -> None:
    jaas = f'{PLAIN} username="user" password="bitnami";'
    own = Value(jaas, (HERE,), Provenance.IMAGE, verbatim("the image uses it"))
    keys = [f"listener.name.{name}.plain.sasl.jaas.config" for name in ("a", "b")]
    (secret,) = readable_secrets(cluster(Node("kafka", HERE, settings=dict.fromkeys(keys, own))))
    assert is_well_known(secret).data is True
    assert is_written(secret).data is False


def test_jaas_file_is_scanned_but_not_itself_reported() -> None:
    text = f'KafkaServer {{ {PLAIN} username="admin" password="admin-secret"; }};'
    (secret,) = readable_secrets(cluster(Node("kafka", HERE, jaas=known(text, HERE))))
    assert is_well_known(secret).data is True
    assert is_written(secret).data is False


@pytest.mark.parametrize(
    ("command", "secret"),
    [
        ("kafka-configs --add-config 'SCRAM-SHA-256=[password=Yz3d8]' --alter", "Yz3d8"),
        ('echo \'KafkaServer { … username="a"\\n password="Yz3d8";\\n };\' > jaas.conf', "Yz3d8"),
        ("kafka-configs --add-config SCRAM-SHA-256=[password=$PASS]", None),
        ('echo "password=${PASS}" > client.properties', None),
        ("start --password-file /run/secrets/password", None),
        ("password=`cat secret` start", None),
    ],
)
def test_passwords_in_commands(command: str, secret: str | None) -> None:
    container = Container("kafka", None, command=Value(command, (HERE,)))
    node = Node("kafka", HERE, container=container)
    found = [each.parts[0][1] for each in readable_secrets(cluster(node))]
    assert found == ([secret] if secret else [])


def test_zookeepers_and_companions_have_secrets_too() -> None:
    related_service = RelatedService(
        "connect",
        HERE,
        role="connect",
        settings={"sasl.jaas.config": Value(f'{PLAIN} password="Yz3d8";', (at(7),))},
        container=Container(
            "connect", None, variables=(Variable("CONNECT_SASL_JAAS_CONFIG", Value("x", (at(7),))),)
        ),
    )
    zookeeper_server = node_with_variables(zookeeper(), ZOO_SERVER_PASSWORDS="Yz3d8")
    found = Cluster("c", HERE, nodes=(zookeeper_server,), related_services=(related_service,))
    assert secret_names(found) == ["ZOO_SERVER_PASSWORDS", "CONNECT_SASL_JAAS_CONFIG"]


def secret(name: str = "ssl.key.password", *parts: tuple[str, str]) -> Secret:
    return Secret(name, HERE, owner=kafka(), value=known("x", HERE), parts=parts)


@pytest.mark.parametrize(
    ("user", "password", "expected"),
    [
        ("", "changeit", True),
        ("", "Confluent", True),
        ("", "confluent-Yz3d8", False),
        ("mds", "mds-secret", True),
        ("restAdmin", "restAdmin", True),
        ("mds", "admin-secrets", False),
        ("", "Yz3d8", False),
    ],
)
def test_detects_well_known_passwords(user: str, password: str, expected: bool) -> None:
    assert is_well_known(secret("x.password", (user, password))).data is expected


def test_settings_that_are_a_topics_and_no_brokers() -> None:
    node = kafka(retention__ms="1", min__insync__replicas="2", log__retention__ms="1")
    found = {one.key: one for one in written_settings(cluster(node, zookeeper(clientPort="1")))}
    assert [key for key, one in found.items() if is_topic_key(one)] == ["retention.ms"]
    assert broker_key(found["retention.ms"]) == "log.retention.ms"
    assert found["retention.ms"].node is node
