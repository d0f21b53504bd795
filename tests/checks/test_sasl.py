"""SASL checks: enabled mechanisms, JAAS configuration and OAUTHBEARER token verification."""

import pytest
from invocation import Audit
from model_builders import HERE, cluster, kafka

from kafkalint.checks.authentication.oauth import token_verification
from kafkalint.checks.authentication.sasl import sasl_config
from kafkalint.core.values import Value, absent, known
from kafkalint.engine.rules.vocabulary import load
from kafkalint.model import Container, Image, Listener, Node
from kafkalint.model.facts.authentication import lists_users_in_jaas
from kafkalint.model.facts.listeners.resolution import listeners

load()

PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required"
PREFIX = "listener.name.sasl_ssl"
HANDLER = f"{PREFIX}.oauthbearer.sasl.server.callback.handler.class"
VALIDATOR = "org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler"
URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls"


def broker(mechanisms: str = "PLAIN", version: str = "", **settings: str) -> Node:
    return kafka(
        version=version,
        zookeeper__connect="zk:2181",
        listeners="SASL_SSL://:9093",
        security__inter__broker__protocol="SASL_SSL",
        sasl__enabled__mechanisms=mechanisms,
        **settings,
    )


def in_container(node: Node, *options: str, jaas: str = "") -> Node:
    """Return a copy of the node in a cp-kafka container, with JVM options and a JAAS file."""
    image = Image(known("cp", HERE), "confluentinc/cp-kafka", absent(HERE), family="cp-kafka")
    return Node(
        node.name,
        node.anchor,
        settings=node.settings,
        version=node.version,
        container=Container("kafka", image),
        jvm_options=tuple(Value(option) for option in options),
        jaas=known(jaas, HERE) if jaas else absent(HERE),
    )


def only_listener(node: Node) -> Listener:
    cluster(node)
    (found,) = listeners(node)
    return found


@pytest.mark.parametrize(
    ("jaas", "listed"),
    [
        (f'{PLAIN} username="a" password="b" user_a="b";', True),
        (f'{PLAIN} username="a" password="b";', False),
        ("com.example.LdapLoginModule required user_base=x;", False),
        (f'{PLAIN} username="a" password="${{file:/x:y}}" user_a="${{file:/x:y}}";', True),
    ],
)
def test_plain_users_can_be_defined_in_jaas_config(jaas: str, listed: bool) -> None:
    node = broker(**{f"{PREFIX}.plain.sasl.jaas.config": jaas})
    assert lists_users_in_jaas(only_listener(node)).data is listed


def test_users_are_unknown_where_the_jaas_configuration_is_filled_in() -> None:
    node = broker(**{f"{PREFIX}.plain.sasl.jaas.config": "{{ jaas }}"})
    assert lists_users_in_jaas(only_listener(node)).is_unknown


def test_custom_callback_handler_bypasses_jaas_config() -> None:
    node = broker(
        **{
            f"{PREFIX}.plain.sasl.jaas.config": f'{PLAIN} user_a="b";',
            f"{PREFIX}.plain.sasl.server.callback.handler.class": "com.example.Ldap",
        }
    )
    assert lists_users_in_jaas(only_listener(node)).data is False


@pytest.mark.parametrize("section", ["KafkaServer", "sasl_ssl.KafkaServer"])
def test_a_jaas_file_configures_all_mechanisms(section: str) -> None:
    listener = only_listener(in_container(broker(), jaas=f'{section} {{ {PLAIN} user_a="b"; }};'))
    assert lists_users_in_jaas(listener).data is True


def test_a_jaas_file_with_options_after_the_semicolon_cannot_be_read() -> None:
    file = f'KafkaServer {{ {PLAIN} username="a" password="b"; user_a="b"; }};'
    node = broker(sasl__mechanism__inter__broker__protocol="PLAIN")
    problem = sasl_config(only_listener(in_container(node, jaas=file)))
    assert problem.codes == ["jaas-invalid"]


def test_derived_values_contain_no_secret() -> None:
    node = broker(**{f"{PREFIX}.plain.sasl.jaas.config": f'{PLAIN} user_a="b";'})
    value = lists_users_in_jaas(only_listener(node))
    assert not value.sensitive
    assert value.data is True


@pytest.mark.parametrize(
    ("mechanisms", "inter_broker", "problem"),
    [
        ("PLAIN", "PLAIN", ""),
        ("PLAIN,SCRAM-SHA-256", "SCRAM-SHA-256", ""),
        ("SCRAM-SHA256", "SCRAM-SHA256", "mechanism-unknown"),
        ("plain", "plain", "mechanism-unknown"),
        ("PLAIN", "SCRAM-SHA-256", "mechanism-not-enabled"),
    ],
)
def test_mechanisms_have_to_fit_together(mechanisms: str, inter_broker: str, problem: str) -> None:
    node = broker(mechanisms, sasl__mechanism__inter__broker__protocol=inter_broker)
    section = f'KafkaServer {{ {PLAIN} user_a="b"; }};'
    assert sasl_config(only_listener(in_container(node, jaas=section))).codes == problem.split()


def test_inter_broker_mechanism_defaults_to_gssapi() -> None:
    (problem,) = sasl_config(only_listener(broker())).problems
    assert (problem.code, problem.values["mechanism"].data) == ("mechanism-not-enabled", "GSSAPI")


def test_controllers_log_in_by_a_mechanism_of_their_own() -> None:
    node = kafka(
        process__roles="controller",
        controller__listener__names="C",
        listeners="C://:1",
        listener__security__protocol__map="C:SASL_SSL",
        sasl__enabled__mechanisms="PLAIN",
    )
    assert [problem.item for problem in sasl_config(only_listener(node)).problems] == [
        "sasl.mechanism.controller.protocol"
    ]


def test_every_mechanism_needs_a_login() -> None:
    node = broker(sasl__mechanism__inter__broker__protocol="PLAIN", sasl__jaas__config=f"{PLAIN};")
    (problem,) = sasl_config(only_listener(in_container(node))).problems
    assert problem.code == "jaas-missing"
    assert problem.values["key"] == "listener.name.sasl_ssl.plain.sasl.jaas.config"


def test_jaas_file_outside_containers_may_be_configured_elsewhere() -> None:
    problem = sasl_config(only_listener(broker(sasl__mechanism__inter__broker__protocol="PLAIN")))
    assert str(problem.unknown.reason) == "Java's options are not known and may name a JAAS file"


@pytest.mark.parametrize(
    ("settings", "accepts_unsigned"),
    [
        ({}, True),
        ({"sasl.server.callback.handler.class": VALIDATOR}, True),  # ignored without a prefix
        ({HANDLER: VALIDATOR, "sasl.oauthbearer.jwks.endpoint.url": "https://idp/jwks"}, False),
        ({HANDLER: "io.strimzi.kafka.oauth.server.JaasServerOauthValidatorCallbackHandler"}, False),
        ({HANDLER: "org.apache.kafka.x.OAuthBearerUnsecuredValidatorCallbackHandler"}, True),
    ],
)
def test_tokens_are_verified_by_a_handler(settings: dict[str, str], accepts_unsigned: bool) -> None:
    codes = token_verification(only_listener(broker("OAUTHBEARER", **settings))).codes
    assert codes == (["unsigned-tokens"] if accepts_unsigned else [])


@pytest.mark.parametrize(
    ("version", "options", "is_rejected"),
    [
        ("4.0", (), True),
        ("3.8", (), False),
        ("4.0", (f"-D{URLS}=https://idp/jwks",), False),
    ],
)
def test_kafka_4_rejects_urls_outside_allowlist(
    version: str, options: tuple[str, ...], is_rejected: bool
) -> None:
    settings = {HANDLER: VALIDATOR, "sasl.oauthbearer.jwks.endpoint.url": "https://idp/jwks"}
    node = in_container(broker("OAUTHBEARER", version, **settings), *options)
    assert token_verification(only_listener(node)).codes == (
        ["jwks-url-not-allowed"] if is_rejected else []
    )
    assert token_verification(only_listener(broker("OAUTHBEARER", "4.0", **settings))).unknown


SCRAM_BROKER = """\
services:
  broker:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_NODE_ID: 2
      KAFKA_PROCESS_ROLES: broker
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: DATA://:9092
      KAFKA_ADVERTISED_LISTENERS: DATA://broker:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: DATA:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: DATA
      KAFKA_SASL_ENABLED_MECHANISMS: SCRAM-SHA-512
      KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL: SCRAM-SHA-512
"""
CONTROLLER = """\
  controller:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: CONTROLLER://:9093
"""


@pytest.mark.parametrize(
    ("files", "is_missing"),
    [
        (SCRAM_BROKER + CONTROLLER, True),
        (SCRAM_BROKER, False),
        (SCRAM_BROKER.replace("@controller", "@${CONTROLLER}"), False),
        (SCRAM_BROKER + CONTROLLER + "    entrypoint: /scripts/start.sh\n", False),
    ],
    ids=["described", "elsewhere", "placeholder", "own-script"],
)
def test_scram_users_are_missing_only_if_the_controllers_have_none(
    audit: Audit, files: str, is_missing: bool
) -> None:
    findings = audit({"compose.yml": files}).findings

    assert any(finding.code == "scram-user-missing" for finding in findings) is is_missing


TOOLS = "apache/kafka:4.1.0"
ALTER = "/opt/kafka/bin/kafka-configs.sh --bootstrap-controller controller:9093 --alter"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("image", "command", "is_missing"),
    [
        (
            "danielqsj/kafka-exporter:v1.9.0",
            "--kafka.server=broker:9092 --sasl.mechanism=scram-sha512 --sasl.password=${PASSWORD}",
            True,
        ),
        (
            TOOLS,
            "kafka-console-producer.sh --bootstrap-server broker:9092 --topic orders"
            " --producer-property sasl.mechanism=SCRAM-SHA-512",
            True,
        ),
        (TOOLS, f"{ALTER} --topic scram --add-config retention.ms=1000", True),
        (TOOLS, f"{ALTER} --user admin --add-config SCRAM-SHA-512=[password=s3cr3t]", False),
        (TOOLS, f"{ALTER} --user admin --add-config $$CREDENTIALS", False),
        (TOOLS, "kafka-storage.sh format -S SCRAM-SHA-512=[name=admin,password=s3cr3t]", False),
        (TOOLS, "/scripts/create-users.sh broker:9092", False),
        (TOOLS, "/scripts/create-users broker:9092", False),
        (TOOLS, "kafka-create-users.sh broker:9092", False),
    ],
    ids="exporter producer topic user variable format script program own-tool".split(),
)
def test_only_a_command_that_may_pass_credentials_adds_scram_users(
    audit: Audit, image: str, command: str, is_missing: bool
) -> None:
    service = f"  other:\n    image: {image}\n    depends_on: [broker]\n    command: {command}\n"

    findings = audit({"compose.yml": SCRAM_BROKER + CONTROLLER + service}).findings

    assert any(finding.code == "scram-user-missing" for finding in findings) is is_missing
