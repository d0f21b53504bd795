"""Listener configurations with which Kafka fails to start."""

import pytest
from model_builders import HERE, cluster, explicit_value, kafka, problem_summary, zookeeper

from kafkalint.checks.listeners.startup import inter_broker_config, listener_config
from kafkalint.core.phrases import verbatim
from kafkalint.core.values import known, unknown
from kafkalint.engine.rules.vocabulary import load
from kafkalint.model import Container, Image, Node

load()

MAP = "listener__security__protocol__map"
KRAFT = {"node__id": "1", "controller__quorum__voters": "1@kafka:9093"}


def broker(version: str = "3.6", **settings: str) -> Node:
    node = kafka(version=version, zookeeper__connect="zk:2181", **settings)
    cluster(node)
    return node


def kraft(roles: str, listeners: str, names: str = "CONTROLLER", version: str = "3.6") -> Node:
    settings = {**KRAFT, "process__roles": roles, "listeners": listeners}
    if names:
        settings["controller__listener__names"] = names
    node = kafka(version=version, **settings)
    cluster(node)
    return node


def with_setting(node: Node, key: str, text: str) -> Node:
    node.settings[key] = explicit_value(text, 9)
    return node


@pytest.mark.parametrize(
    ("listeners", "problem"),
    [
        ("PLAINTEXT://:9092", ""),
        ("PLAINTEXT://kafka_1:9092", ""),
        ("PLAINTEXT://[2001:db8::1]:9092", ""),
        ("PLAINTEXT://${HOST}:9092", ""),
        ("kafka:9092", "endpoint-malformed listeners"),
        ("PLAINTEXT://kafka", "endpoint-malformed listeners"),
        ("PLAINTEXT://:9092,PLAINTEXT://:9093", "name-duplicate PLAINTEXT"),
        ("PLAINTEXT://:9092,SSL://:9092", "port-duplicate 9092"),
        ("PLAINTEXT://:0,SSL://:0", ""),
        ("PLAINTEXT://192.0.2.1:9092,SSL://[2001:db8::1]:9092", ""),
        (
            "PLAINTEXT://192.0.2.1:9092,SSL://192.0.2.2:9092",
            "port-duplicate 9092",
        ),
        (
            "CLIENTS://:9092",
            "protocol-missing CLIENTS",
        ),
    ],
)
def test_listeners_setting_is_validated(listeners: str, problem: str) -> None:
    assert problem_summary(listener_config(broker(listeners=listeners))) == problem


def test_only_four_security_protocols_are_valid() -> None:
    node = broker(listeners="A://:9092", **{MAP: "A:TLS"})
    (found,) = listener_config(node).problems
    assert (found.code, found.item, found.values) == ("protocol-invalid", "A", {"protocol": "TLS"})
    assert found.origins == node.settings["listener.security.protocol.map"].origins


def test_advertised_listener_must_be_bound() -> None:
    node = broker(listeners="SSL://:9092", advertised__listeners="PLAINTEXT://kafka:9092")
    assert problem_summary(listener_config(node)) == "listener-not-opened PLAINTEXT"


def test_advertised_listeners_without_listeners_are_unknown() -> None:
    node = broker(advertised__listeners="PLAINTEXT://kafka:9092,SSL://kafka:9093")
    assert problem_summary(listener_config(node)) == "?"


@pytest.mark.parametrize(
    ("roles", "listeners", "names", "problem"),
    [
        ("broker,controller", "PLAINTEXT://:9092,CONTROLLER://:9093", "CONTROLLER", ""),
        ("controller", "CONTROLLER://:9093", "CONTROLLER", ""),
        ("broker", "PLAINTEXT://:9092", "CONTROLLER", ""),
        (
            "broker",
            "PLAINTEXT://:9092",
            "",
            "controller-names-missing",
        ),
        (
            "broker",
            "PLAINTEXT://:9092,CONTROLLER://:9093",
            "CONTROLLER",
            "controller-listener-on-broker CONTROLLER",
        ),
        (
            "broker,controller",
            "PLAINTEXT://:9092",
            "CONTROLLER",
            "controller-listener-missing CONTROLLER",
        ),
        (
            "controller",
            "CONTROLLER://:9093,PLAINTEXT://:9092",
            "CONTROLLER",
            "broker-listener-on-controller PLAINTEXT",
        ),
        (
            "broker,controller",
            "CONTROLLER://:9093",
            "CONTROLLER",
            "broker-listener-missing",
        ),
    ],
)
def test_controller_listeners_fit_the_roles(
    roles: str, listeners: str, names: str, problem: str
) -> None:
    assert problem_summary(listener_config(kraft(roles, listeners, names))) == problem


def test_controller_names_are_checked_since_3_1() -> None:
    assert problem_summary(listener_config(kraft("broker", "PLAINTEXT://:9092", "", "3.0"))) == ""


@pytest.mark.parametrize(
    ("version", "is_rejected"), [("3.2", True), ("3.8", True), ("3.9", False), ("4.1", False)]
)
def test_controllers_are_advertised_since_3_9(version: str, is_rejected: bool) -> None:
    node = kraft("broker,controller", "PLAINTEXT://:9092,CONTROLLER://:9093", version=version)
    text = "PLAINTEXT://kafka:9092,CONTROLLER://kafka:9093"
    found = listener_config(with_setting(node, "advertised.listeners", text))
    assert ("controller-listener-advertised" in found.codes) is is_rejected


@pytest.mark.parametrize(
    ("version", "is_rejected"), [("3.1", True), ("3.3", True), ("3.8", True), ("3.9", False)]
)
def test_a_controller_alone_advertises_nothing_up_to_3_8(version: str, is_rejected: bool) -> None:
    node = kraft("controller", "CONTROLLER://:9093", version=version)
    found = listener_config(with_setting(node, "advertised.listeners", "CONTROLLER://c:9093"))
    assert ("controller-advertises" in found.codes) is is_rejected


def test_zookeeper_mode_refuses_controller_names_unless_it_migrates() -> None:
    node = broker(listeners="PLAINTEXT://:9092", controller__listener__names="CONTROLLER")
    assert "controller-names-with-zookeeper" in problem_summary(listener_config(node))
    migrating = broker(
        listeners="PLAINTEXT://:9092",
        controller__listener__names="CONTROLLER",
        zookeeper__metadata__migration__enable="true",
        **{MAP: "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT"},
    )
    assert problem_summary(listener_config(migrating)) == ""


def in_image(family: str, tag: str, listeners: str, advertised: str = "") -> Node:
    image = Image(known(f"x:{tag}", HERE), "x", known(tag, HERE), family=family)
    settings = {
        "process.roles": "broker,controller",
        "listeners": listeners,
        "controller.listener.names": "CONTROLLER",
        **({"advertised.listeners": advertised} if advertised else {}),
    }
    node = Node(
        "kafka",
        HERE,
        settings={key: explicit_value(text) for key, text in settings.items()},
        version=known("3.9", HERE),
        container=Container("kafka", image),
    )
    cluster(node)
    return node


@pytest.mark.parametrize(
    ("family", "tag", "host", "is_rejected"),
    [
        ("apache-kafka", "3.9.0", "0.0.0.0", True),
        ("cp-kafka", "7.9.0", "0.0.0.0", True),
        ("cp-kafka", "7.9.0-1-ubi8", "0.0.0.0", True),
        ("apache-kafka", "3.9.1", "0.0.0.0", False),
        ("cp-kafka", "7.9.1", "0.0.0.0", False),
        ("apache-kafka", "3.9.0", "", False),
    ],
)
def test_3_9_0_refuses_a_wildcard(family: str, tag: str, host: str, is_rejected: bool) -> None:
    node = in_image(family, tag, f"PLAINTEXT://:9092,CONTROLLER://{host}:9093")
    assert ("controller-binds-wildcard" in problem_summary(listener_config(node))) is is_rejected


def test_3_9_0_takes_a_wildcard_where_the_controller_is_advertised() -> None:
    listeners = "PLAINTEXT://:9092,CONTROLLER://0.0.0.0:9093"
    node = in_image(
        "apache-kafka", "3.9.0", listeners, "PLAINTEXT://kafka:9092,CONTROLLER://kafka:9093"
    )
    assert problem_summary(listener_config(node)) == ""


def test_zookeeper_servers_have_no_listeners() -> None:
    node = zookeeper(clientPort="2181")
    cluster(node)
    assert (
        problem_summary(listener_config(node)) == problem_summary(inter_broker_config(node)) == ""
    )


def test_listeners_that_are_filled_in_elsewhere() -> None:
    node = broker(listeners="${LISTENERS}")
    assert problem_summary(listener_config(node)) == "?"
    assert problem_summary(inter_broker_config(node)) == "?"


@pytest.mark.parametrize(
    ("settings", "problem"),
    [
        ({"listeners": "PLAINTEXT://:9092"}, ""),
        ({"listeners": "SSL://:9092", "security__inter__broker__protocol": "SSL"}, ""),
        (
            {"listeners": "SSL://:9092"},
            "name-missing",
        ),
        (
            {
                "listeners": "PLAINTEXT://:9092",
                "inter__broker__listener__name": "PLAINTEXT",
                "security__inter__broker__protocol": "PLAINTEXT",
            },
            "name-and-protocol",
        ),
        (
            {"listeners": "PLAINTEXT://:9092", "inter__broker__listener__name": "INTERNAL"},
            "protocol-missing",
        ),
        (
            {"listeners": "PLAINTEXT://:9092", "inter__broker__listener__name": "SSL"},
            "not-advertised",
        ),
        (
            {
                "listeners": "A://:9092,B://:9093",
                "advertised__listeners": "A://kafka:9092",
                MAP: "A:SSL,B:SSL",
                "inter__broker__listener__name": "b",
            },
            "not-advertised",
        ),
        (
            {"listeners": "PLAINTEXT://:9092", MAP: "PLAINTEXT:SSL"},
            "protocol-mismatch",
        ),
    ],
)
def test_inter_broker_listener(settings: dict[str, str], problem: str) -> None:
    assert problem_summary(inter_broker_config(broker(**settings))) == problem


def test_a_combined_node_does_not_replicate_over_the_controller_listener() -> None:
    node = kraft("broker,controller", "PLAINTEXT://:9092,CONTROLLER://:9093")
    with_setting(node, "inter.broker.listener.name", "CONTROLLER")
    assert "not-advertised" in problem_summary(inter_broker_config(node))


def test_one_of_two_ways_may_be_left_out_by_a_template() -> None:
    node = broker(listeners="SSL://:9092", security__inter__broker__protocol="SSL")
    node.settings["inter.broker.listener.name"] = unknown(verbatim("a condition decides it"), HERE)
    assert problem_summary(inter_broker_config(node)) == "?"


def test_a_key_that_is_not_set_in_a_partial_file() -> None:
    node = kafka(incomplete_reason=verbatim("an overlay"), listeners="SSL://:9092")
    cluster(node)
    assert problem_summary(inter_broker_config(node)) == "?"
