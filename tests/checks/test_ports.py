"""Which service listens on a container's published port, and from where it is reachable."""

import pytest
from container_builders import cluster_of, node, port, related_service, variables
from model_builders import HERE, explicit_value, mount

from kafkalint.checks.listeners.admin_consoles import admin_interface
from kafkalint.checks.listeners.ports import (
    is_advertised,
    is_open,
    is_reachable_from_network,
    is_secured,
)
from kafkalint.core.phrases import verbatim
from kafkalint.core.values import absent, known
from kafkalint.engine.rules.vocabulary import load
from kafkalint.model import Node, Port, RelatedService
from kafkalint.model.facts.listeners.container_ports import (
    PublishedPort,
    all_ports,
    is_broker_port,
    is_of_known_image,
)

load()

LISTENERS = {
    "process.roles": "broker,controller",
    "listeners": "CLIENTS://:9092,SECURE://:9095,CONTROLLER://:9093",
    "advertised.listeners": "CLIENTS://kafka:19092,SECURE://kafka:9095",
    "controller.listener.names": "CONTROLLER",
    "inter.broker.listener.name": "SECURE",
    "listener.security.protocol.map": "CLIENTS:PLAINTEXT,SECURE:SSL,CONTROLLER:PLAINTEXT",
    "ssl.client.auth": "required",
}


def broker(*ports: Port, **options: object) -> Node:
    return node(settings={**LISTENERS}, ports=ports, **options)  # type: ignore[arg-type]


def only_port(owner: Node | RelatedService) -> PublishedPort:
    cluster = (
        cluster_of(owner)
        if isinstance(owner, Node)
        else cluster_of(node(settings={**LISTENERS}), related_services=(owner,))
    )
    (found,) = all_ports(cluster)
    return found


@pytest.mark.parametrize(
    ("host_ip", "is_reachable"),
    [
        ("", True),
        ("0.0.0.0", True),
        ("::", True),
        ("10.0.0.5", True),
        ("127.0.0.1", False),
        ("127.1.2.3", False),
        ("::1", False),
        ("localhost", False),
    ],
)
def test_addresses_of_the_machine(host_ip: str, is_reachable: bool) -> None:
    found = only_port(broker(port(9092, host_ip=host_ip)))
    assert is_reachable_from_network(found).data is is_reachable


def test_names_of_a_port() -> None:
    found = only_port(broker(port(9092, 19092)))
    assert found.title == "port 19092 of kafka"
    assert found.name == "19092"
    picked = Port(known(9092, HERE), absent(HERE), known("", HERE), HERE)
    found = only_port(broker(picked))
    assert found.name == "9092"


@pytest.mark.parametrize(
    ("number", "expected"), [(9092, True), (9095, True), (9093, False), (9999, False)]
)
def test_ports_of_brokers(number: int, expected: bool) -> None:
    assert is_broker_port(only_port(broker(port(number)))).data is expected


def test_unknown_port_may_belong_to_a_broker() -> None:
    assert is_broker_port(only_port(broker(port("$PORT")))).is_unknown
    no_listeners = node(
        settings={"process.roles": "broker"},
        ports=(port(9092),),
        incomplete_reason=verbatim("an overlay"),
    )
    assert is_broker_port(only_port(no_listeners)).is_unknown


def test_controllers_and_zookeeper_servers_have_no_ports_of_brokers() -> None:
    controller = node(settings={**LISTENERS, "process.roles": "controller"}, ports=(port(9093),))
    assert is_broker_port(only_port(controller)).data is False
    server = node("zookeeper", {"clientPort": "2181"}, software="zookeeper", ports=(port(2181),))
    assert is_broker_port(only_port(server)).data is False


@pytest.mark.parametrize(("number", "expected"), [(9092, False), (9095, True), (9999, False)])
def test_a_listener_with_tls_and_a_login_is_guarded(number: int, expected: bool) -> None:
    assert is_secured(only_port(broker(port(number)))).data is expected


def test_listeners_on_the_host_network_are_open_without_published_ports() -> None:
    shared = broker(port(8080), network_mode=known("host", HERE))
    assert [published.name for published in all_ports(cluster_of(shared))] == [
        "9092",
        "9095",
        "9093",
    ]


def test_udp_ports_are_ignored() -> None:
    datagrams = Port(known(9092, HERE), known(9092, HERE), known("", HERE), HERE, protocol="udp")
    assert list(all_ports(cluster_of(broker(datagrams)))) == []


@pytest.mark.parametrize(
    ("settings", "number", "interface"),
    [
        ({"clientPort": "2181"}, 2181, "zookeeper-client"),
        ({"clientPort": "32181"}, 2181, ""),
        ({"server.1": "zk:2888:3888;2182"}, 2182, "zookeeper-client"),
        ({"server.1": "zk:2888:3888;0.0.0.0:2182"}, 2182, "zookeeper-client"),
        ({"server.1": "zk:2888:3888:participant;2181"}, 3888, "zookeeper-peer"),
        (
            {"clientPort": "2181", "server.1": "zk:2888:3888"},
            2888,
            "zookeeper-peer",
        ),
        ({"clientPort": "2181"}, 7070, ""),
    ],
)
def test_ports_of_zookeeper(settings: dict[str, str], number: int, interface: str) -> None:
    server = node("zookeeper", settings, "zk", "zookeeper", ports=(port(number),))
    assert admin_interface(only_port(server)).data == interface


def test_controllers_are_controlled_through_their_listener() -> None:
    assert admin_interface(only_port(broker(port(9093)))).data == "controller"
    assert admin_interface(only_port(broker(port(9092)))).data == ""


@pytest.mark.parametrize(
    ("repository", "role", "number", "interface"),
    [
        ("confluentinc/cp-kafka-connect", "connect", 8083, "connect"),
        ("confluentinc/cp-kafka-connect", "connect", 9404, ""),
        ("confluentinc/cp-schema-registry", "schema-registry", 8081, "schema-registry"),
        ("apicurio/apicurio-registry", "schema-registry", 8080, "schema-registry"),
        ("confluentinc/cp-kafka-rest", "rest-proxy", 8082, "rest-proxy"),
        ("confluentinc/ksqldb-server", "ksqldb", 8088, "ksqldb"),
        ("provectuslabs/kafka-ui", "ui", 8080, "console"),
        ("obsidiandynamics/kafdrop", "ui", 9000, "console"),
        ("conduktor/conduktor-console", "ui", 8080, ""),
        ("danielqsj/kafka-exporter", "exporter", 9308, ""),
    ],
)
def test_ports_of_related_services(repository: str, role: str, number: int, interface: str) -> None:
    assert (
        admin_interface(only_port(related_service(repository, role, port(number)))).data
        == interface
    )


def test_api_port_follows_its_settings() -> None:
    connect = related_service("confluentinc/cp-kafka-connect", "connect", port(9083))
    connect.settings["listeners"] = explicit_value("http://0.0.0.0:9083,https://0.0.0.0:9443")
    assert admin_interface(only_port(connect)).data == "connect"
    connect.settings["listeners"] = explicit_value("http://0.0.0.0:${PORT}")
    assert admin_interface(only_port(connect)).is_unknown
    connect.settings["listeners"] = explicit_value("http://0.0.0.0:8083")
    assert admin_interface(only_port(connect)).data == ""


@pytest.mark.parametrize(
    ("name", "text", "authenticates"),
    [
        ("AUTH_TYPE", "LOGIN_FORM", True),
        ("AUTH_TYPE", "DISABLED", False),
        ("SPRING_SECURITY_USER_NAME", "admin", True),
        ("KAFKA_CLUSTERS_0_PROPERTIES_SASL_LOGIN_CLASS", "x", False),
        ("KAFKA_CLUSTERS_0_SCHEMAREGISTRYAUTH_USERNAME", "x", False),
        ("AKHQ_CONFIGURATION", "akhq:\n  security:\n    basic-auth: []\n", True),
        ("AKHQ_CONFIGURATION", "akhq:\n  connections: {}\n", False),
    ],
)
def test_detects_consoles_with_authentication(name: str, text: str, authenticates: bool) -> None:
    console = related_service(
        "provectuslabs/kafka-ui", "ui", port(8080), variables=variables(**{name: text})
    )
    assert (admin_interface(only_port(console)).data == "") is authenticates


def test_mounted_config_may_enable_authentication() -> None:
    config_mount = mount("bind", "./application.yml", "/app/application.yml")
    console = related_service("tchiotludo/akhq", "ui", port(8080), mounts=(config_mount,))
    assert admin_interface(only_port(console)).is_unknown


@pytest.mark.parametrize(
    ("number", "environment", "options", "opened"),
    [
        (9092, {}, (), True),
        (9093, {}, (), True),
        (19092, {}, (), False),
        (9101, {"KAFKA_JMX_PORT": "9101"}, (), True),
        (9999, {"KAFKA_JMX_PORT": "9101"}, (), False),
        (7071, {}, ("-javaagent:/opt/agent.jar=7071:/opt/kafka.yml",), True),
        (1024, {}, ("-Xmx1024m",), False),
    ],
)
def test_container_listening_ports(
    number: int, environment: dict[str, str], options: tuple[str, ...], opened: bool
) -> None:
    owner = broker(port(number), environment=environment, jvm_options=options)
    assert is_open(only_port(owner)).data is opened


@pytest.mark.parametrize(
    "options",
    [
        {"environment": {"KAFKA_JMX_PORT": "${JMX_PORT}"}},
        {"incomplete_reason": verbatim("an env file is not here")},
        {"command": known("/opt/start", HERE)},
        {"mounts": (mount("bind", "./agent.jar", "/opt/agent.jar"),)},
    ],
)
def test_something_else_may_listen(options: dict[str, object]) -> None:
    assert is_open(only_port(broker(port(9999), **options))).is_unknown


def test_images_that_open_additional_ports() -> None:
    assert is_open(only_port(broker(port(8090), repository="confluentinc/cp-server"))).is_unknown
    assert is_open(only_port(broker(port(8091), repository="confluentinc/cp-server"))).data is False
    assert not is_of_known_image(only_port(broker(port(8091), repository="example/kafka")))


@pytest.mark.parametrize(
    ("settings", "number", "opened"),
    [
        ({"clientPort": "2181"}, 2181, True),
        ({"clientPort": "32181"}, 2181, False),
        ({"clientPort": "2181"}, 8080, True),
        ({"server.1": "zk:2888:3888;2181"}, 2888, True),
        ({}, 2181, True),
    ],
)
def test_zookeeper_listening_ports(settings: dict[str, str], number: int, opened: bool) -> None:
    server = node("zookeeper", settings, "zk", "zookeeper", ports=(port(number),))
    assert is_open(only_port(server)).data is opened


@pytest.mark.parametrize(
    ("target", "published", "expected"),
    [(9092, 19092, True), (19092, 1, True), (9092, 9092, False)],
)
def test_clients_receive_the_advertised_port(target: int, published: int, expected: bool) -> None:
    assert is_advertised(only_port(broker(port(target, published)))) is expected
