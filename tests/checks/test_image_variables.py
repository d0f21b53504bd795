"""How Kafka images map environment variables to settings, and which variables they ignore."""

import pytest
from model_builders import HERE, cluster, explicit_value, mount

from kafkalint.checks import CheckResult
from kafkalint.checks.containers.startup import image_startup
from kafkalint.checks.containers.variables import (
    EnvironmentVariable,
    correct_name,
    environment_variables,
    is_harmless,
    looks_like_setting,
    missing_essentials,
    variable_mapping,
)
from kafkalint.core.phrases import verbatim
from kafkalint.core.values import Origin, known, unknown
from kafkalint.engine.rules.vocabulary import load
from kafkalint.knowledge import images
from kafkalint.knowledge.startup import StartupError
from kafkalint.model import Container, Image, Node, Variable

load()

CP, APACHE, BITNAMI = "confluentinc/cp-kafka", "apache/kafka", "bitnami/kafka"
WURSTMEISTER = "wurstmeister/kafka"


def kafka(repository: str, version: str = "3.7", **variables: str) -> Node:
    """Return a node with the settings that the image derives from these environment variables."""
    family = images.recognise(repository)
    assert family is not None
    environment = {
        name: explicit_value(text, line) for line, (name, text) in enumerate(variables.items())
    }
    release = known(version, HERE) if version else unknown(verbatim("no tag"), HERE)
    applied = images.apply(family, environment, version=release, anchor=HERE)
    image = Image(known(repository, HERE), repository, known("x", HERE), family=family.name)
    node = Node(
        "kafka",
        HERE,
        settings=applied.settings,
        version=release,
        container=Container(
            "kafka", image, variables=tuple(Variable(*mapped) for mapped in applied.variables)
        ),
        refusals=applied.refusals,
        discards_defaults=applied.discards_defaults,
        ignores_environment=applied.ignores_environment,
    )
    cluster(node)
    return node


def variable_in(repository: str, name: str, text: str = "2", **others: str) -> EnvironmentVariable:
    node = kafka(repository, **{**others, name: text})
    return next(variable for variable in environment_variables(node) if variable.name == name)


@pytest.mark.parametrize(
    ("repository", "name", "correct"),
    [
        (BITNAMI, "KAFKA_MIN_INSYNC_REPLICAS", "KAFKA_CFG_MIN_INSYNC_REPLICAS"),
        (BITNAMI, "KAFKA_SUPER_USERS", "KAFKA_CFG_SUPER_USERS"),
        (BITNAMI, "KAFKA_ADVERTISED_HOST_NAME", ""),
        (CP, "KAFKA_CFG_MIN_INSYNC_REPLICAS", "KAFKA_MIN_INSYNC_REPLICAS"),
        (APACHE, "KAFKA_CFG_NODE_ID", "KAFKA_NODE_ID"),
        (WURSTMEISTER, "KAFKA_CFG_NUM_PARTITIONS", "KAFKA_NUM_PARTITIONS"),
    ],
)
def test_ineffective_variable_suggests_its_replacement(
    repository: str, name: str, correct: str
) -> None:
    variable = variable_in(repository, name)
    assert looks_like_setting(variable)
    assert variable_mapping(variable).problems
    assert variable_mapping(variable).problems[0].origins == variable.value.origins
    assert correct_name(variable) == correct


@pytest.mark.parametrize(
    ("repository", "name"),
    [
        (BITNAMI, "KAFKA_CFG_MIN_INSYNC_REPLICAS"),
        (BITNAMI, "KAFKA_NUM_PARTITIONS"),
        (BITNAMI, "KAFKA_ENABLE_KRAFT"),
        (CP, "KAFKA_MIN_INSYNC_REPLICAS"),
        (CP, "KAFKA_JMX_PORT"),
        (CP, "KAFKA_HEAP_OPTS"),
        (CP, "KAFKA_BROKERS"),
        (CP, "CLUSTER_ID"),
        (WURSTMEISTER, "KAFKA_CREATE_TOPICS"),
        ("example/kafka", "KAFKA_CFG_NUM_PARTITIONS"),
    ],
)
def test_valid_and_unrelated_variables_are_not_reported(repository: str, name: str) -> None:
    variable = variable_in(repository, name)
    assert not looks_like_setting(variable) or variable_mapping(variable) == CheckResult()


@pytest.mark.parametrize(
    ("listener", "name", "correct"),
    [
        (
            "SASL_SSL",
            "KAFKA_LISTENER_NAME_SASL_SSL_SSL_CLIENT_AUTH",
            "KAFKA_LISTENER_NAME_SASL__SSL_SSL_CLIENT_AUTH",
        ),
        (
            "INTERNAL_SSL",
            "KAFKA_LISTENER_NAME_INTERNAL_SSL_CLIENT_AUTH",
            "KAFKA_LISTENER_NAME_INTERNAL__SSL_SSL_CLIENT_AUTH",
        ),
        (
            "SSL-CLIENTS",
            "KAFKA_LISTENER_NAME_SSL_CLIENTS_SSL_CLIENT_AUTH",
            "KAFKA_LISTENER_NAME_SSL___CLIENTS_SSL_CLIENT_AUTH",
        ),
        (
            "CLIENTS",
            "KAFKA_LISTENER_NAME_CLIENTS_SCRAM_SHA_512_SASL_JAAS_CONFIG",
            "KAFKA_LISTENER_NAME_CLIENTS_SCRAM___SHA___512_SASL_JAAS_CONFIG",
        ),
    ],
)
def test_underscores_and_dashes_are_escaped(listener: str, name: str, correct: str) -> None:
    variable = variable_in(
        CP,
        name,
        "x",
        KAFKA_ADVERTISED_LISTENERS=f"{listener}://kafka:9092",
        KAFKA_ZOOKEEPER_CONNECT="zk:2181",
    )
    assert variable_mapping(variable).codes == ["wrong-key"]
    assert correct_name(variable) == correct


def test_a_listener_may_be_called_like_the_first_part_of_a_key() -> None:
    listeners = "SASL://kafka:9092,SASL_SSL://kafka:9093"
    name = "KAFKA_LISTENER_NAME_SASL_SSL_CLIENT_AUTH"
    variable = variable_in(CP, name, "required", KAFKA_ADVERTISED_LISTENERS=listeners)
    assert variable_mapping(variable) == CheckResult()


def test_no_variable_of_bitnamis_can_hold_a_dash() -> None:
    name = "KAFKA_CFG_LISTENER_NAME_CLIENTS_SCRAM_SHA_512_SASL_JAAS_CONFIG"
    variable = variable_in(BITNAMI, name, "x", KAFKA_CFG_LISTENERS="CLIENTS://:9092")
    assert variable_mapping(variable).problems
    assert correct_name(variable) == ""


@pytest.mark.parametrize(("text", "harmless"), [("1", True), ("2", False), ("${N}", False)])
def test_discarded_value_may_equal_the_effective_value(text: str, harmless: bool) -> None:
    assert is_harmless(variable_in(BITNAMI, "KAFKA_MIN_INSYNC_REPLICAS", text)) is harmless


def test_unknown_version_accepts_keys_of_any_supported_version() -> None:
    node = kafka(BITNAMI, version="", KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR="2")
    (variable,) = environment_variables(node)
    assert variable_mapping(variable).problems


def check_with_mounted_file(file: dict[str, str], **variables: str) -> list[CheckResult]:
    """Check each variable of a Bitnami broker that mounts `file` as its server.properties."""
    node = kafka(BITNAMI, **variables)
    assert node.container is not None
    file_mount = mount("bind", "./server.properties", "/bitnami/kafka/config/server.properties")
    container = Container(
        "kafka", node.container.image, variables=node.container.variables, mounts=(file_mount,)
    )
    other = Node(
        "kafka",
        HERE,
        settings={key: explicit_value(text) for key, text in file.items()},
        version=node.version,
        container=container,
        ignores_environment=True,
    )
    cluster(other)
    return [
        variable_mapping(variable)
        for variable in environment_variables(other)
        if looks_like_setting(variable)
    ]


def test_mounted_file_overrides_conflicting_variables() -> None:
    found = check_with_mounted_file(
        {"num.partitions": "3"},
        KAFKA_CFG_NUM_PARTITIONS="3",
        KAFKA_CFG_MIN_INSYNC_REPLICAS="2",
        KAFKA_CLIENT_USERS="app",
    )
    assert [result.codes for result in found] == [[], ["file-takes-precedence"]]
    assert found[1].problems[0].origins[0] == HERE


def test_incomparable_values_are_unknown() -> None:
    (found,) = check_with_mounted_file({"num.partitions": "3"}, KAFKA_CFG_NUM_PARTITIONS="3")
    assert found == CheckResult()
    node = kafka(BITNAMI, KAFKA_CFG_NUM_PARTITIONS="3")
    (variable,) = environment_variables(node)
    object.__setattr__(node, "ignores_environment", True)
    node.settings["num.partitions"] = unknown(verbatim("a template decides it"), HERE)
    variable.memo.clear()
    assert variable_mapping(variable).unknown


@pytest.mark.parametrize(
    ("variables", "lost"),
    [
        ({}, ()),
        ({"KAFKA_HEAP_OPTS": "-Xmx1g"}, ()),
        (
            {"KAFKA_NUM_PARTITIONS": "3"},
            (
                "process.roles",
                "node.id",
                "controller.listener.names",
                "controller.quorum.voters",
            ),
        ),
        (
            {
                "KAFKA_PROCESS_ROLES": "broker,controller",
                "KAFKA_BROKER_ID": "1",
                "KAFKA_CONTROLLER_LISTENER_NAMES": "CONTROLLER",
            },
            (),
        ),
        (
            {
                "KAFKA_PROCESS_ROLES": "broker,controller",
                "KAFKA_CONTROLLER_LISTENER_NAMES": "CONTROLLER",
                "KAFKA_CONTROLLER_QUORUM_VOTERS": "1@kafka:9093",
            },
            ("node.id",),
        ),
    ],
)
def test_apache_image_discards_defaults(variables: dict[str, str], lost: tuple[str, ...]) -> None:
    assert missing_essentials(kafka(APACHE, **variables)).data == lost


def test_bitnami_variable_discards_no_essential_default() -> None:
    assert missing_essentials(kafka(BITNAMI, KAFKA_CFG_NUM_PARTITIONS="3")).data == ()


def test_missing_variables_are_one_problem() -> None:
    where = Origin("compose.yml")
    reasons = tuple(StartupError("variable-missing", name, (where,)) for name in "AB")
    node = Node("kafka", HERE, refusals=reasons)
    cluster(node)
    (problem,) = image_startup(node).problems
    assert problem.values == {"names": ("A", "B")}
    assert problem.origins == (where,)
