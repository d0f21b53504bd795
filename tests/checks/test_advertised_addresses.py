"""Whether clients and other brokers can reach a broker at its advertised listeners."""

from dataclasses import replace

import pytest
from model_builders import HERE, cluster, explicit_value, kafka, problem_summary

from kafkalint.checks.listeners.advertised import advertised_addresses
from kafkalint.core.phrases import verbatim
from kafkalint.core.values import Origin, Provenance, Value, absent, known, unknown
from kafkalint.engine.rules.vocabulary import load
from kafkalint.model import Cluster, Container, Node, Port, RelatedService, Running, Variable
from kafkalint.model.facts.listeners.container_ports import has_own_network

load()

KRAFT = {
    "process.roles": "broker,controller",
    "controller.listener.names": "CONTROLLER",
    "listener.security.protocol.map": "A:SSL,INTERNAL:SSL,CONTROLLER:SSL",
}


def in_container(
    name: str,
    listeners: str,
    advertised: str | Value[str],
    ports: tuple[tuple[int, int], ...] = (),
    network: str = "",
    profiles: tuple[str, ...] = (),
    inter_broker: str = "A",
) -> Node:
    settings = {key: explicit_value(text) for key, text in KRAFT.items()}
    settings["listeners"] = explicit_value(listeners)
    settings["inter.broker.listener.name"] = explicit_value(inter_broker)
    settings["advertised.listeners"] = (
        advertised if isinstance(advertised, Value) else explicit_value(advertised)
    )
    published = tuple(
        Port(known(target, HERE), known(number, HERE), known("", HERE), HERE)
        for number, target in ports
    )
    container = Container(
        name,
        None,
        names=(name,),
        ports=published,
        profiles=profiles,
        network_mode=known(network, HERE) if network else absent(HERE),
    )
    return Node(name, HERE, settings=settings, version=known("3.9", HERE), container=container)


def compose(*nodes: Node, related_services: tuple[RelatedService, ...] = ()) -> Cluster:
    return Cluster(
        "c", HERE, id="c", platform="compose", nodes=nodes, related_services=related_services
    )


def problem(node: Node) -> str:
    return problem_summary(advertised_addresses(node))


@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        ({"listeners": "PLAINTEXT://:9092"}, ""),
        ({"listeners": "PLAINTEXT://kafka1:9092"}, ""),
        ({"listeners": "PLAINTEXT://localhost:9092"}, "local-only"),
        ({"advertised.listeners": "PLAINTEXT://127.0.0.1:9092"}, "local-only"),
        ({"advertised.listeners": "PLAINTEXT://[::1]:9092"}, "local-only"),
        ({"advertised.listeners": "PLAINTEXT://${HOST}:9092"}, "?"),
        ({"listeners": "PLAINTEXT://0.0.0.0:9092"}, "wildcard"),
        ({"advertised.listeners": "PLAINTEXT://0.0.0.0:9092"}, "wildcard"),
        ({"advertised.listeners": "PLAINTEXT://[::]:9092"}, "wildcard"),
        (
            {
                "listeners": "PLAINTEXT://0.0.0.0:9092",
                "advertised.listeners": "PLAINTEXT://kafka1:9092",
            },
            "",
        ),
    ],
)
def test_one_file(settings: dict[str, str], expected: str) -> None:
    node = kafka(zookeeper__connect="zk:2181")
    for key, text in {"listeners": "PLAINTEXT://:9092", **settings}.items():
        node.settings[key] = explicit_value(text)
    cluster(node)
    assert expected in problem(node)
    assert (problem(node) == "") is (expected == "")


def test_host_has_a_separate_key_before_3_0() -> None:
    node = kafka(version="2.8", zookeeper__connect="zk:2181", advertised__host__name="localhost")
    cluster(node)
    assert "local-only" in problem(node)
    newer = kafka(version="3.6", zookeeper__connect="zk:2181", advertised__host__name="localhost")
    cluster(newer)
    assert problem(newer) == ""


def test_the_older_host_takes_the_place_of_a_wildcard() -> None:
    node = kafka(
        version="2.8",
        zookeeper__connect="zk:2181",
        listeners="PLAINTEXT://0.0.0.0:9092",
        advertised__host__name="kafka1.example.com",
    )
    cluster(node)
    assert problem(node) == ""


def test_one_listener_on_localhost_beside_another_is_for_this_machine() -> None:
    node = in_container("kafka", "A://:1,INTERNAL://:2", "A://localhost:1,INTERNAL://kafka:2")
    compose(node)
    assert problem(node) == ""


def test_local_only_address_is_distinguished_from_unusable_address() -> None:
    local = in_container("kafka", "A://:1", "A://localhost:1", ports=((1, 1),))
    compose(local)
    assert problem(local) == "local-only A"
    refused = in_container("kafka", "A://:1", "A://0.0.0.0:1")
    compose(refused)
    assert "local-only" not in problem(refused)


def test_a_broker_on_localhost_needs_a_published_port() -> None:
    closed = in_container("kafka", "A://:1", "A://localhost:1")
    compose(closed)
    assert "port-not-published" in problem(closed)


def test_host_address_requires_a_published_port() -> None:
    node = in_container("kafka", "A://:1", "A://192.168.1.20:1", ports=((1, 1),))
    assert node.container
    own = replace(node.container.ports[0], host_ip=known("127.0.0.1", HERE))
    node = replace(node, container=replace(node.container, ports=(own,)))
    compose(node)
    assert "port-on-loopback" in problem(node)


def test_brokers_with_networks_of_their_own_do_not_meet_on_localhost() -> None:
    one = in_container("kafka1", "A://:1", "A://localhost:1")
    two = in_container("kafka2", "A://:2", "A://localhost:2")
    compose(one, two)
    assert "localhost-for-brokers" in problem(one)
    assert "local-only" not in problem(one)


@pytest.mark.parametrize("network", ["host", "service:kafka1", "container:box"])
def test_brokers_on_one_network_meet_on_localhost(network: str) -> None:
    one = in_container("kafka1", "A://:1", "A://localhost:1", network=network)
    two = in_container("kafka2", "A://:2", "A://localhost:2", network=network)
    compose(one, two)
    assert problem(one) == "local-only A"


def test_brokers_of_profiles_that_never_run_together() -> None:
    one = in_container("kafka1", "A://:1", "A://kafka:1", profiles=("old",))
    two = in_container("kafka2", "A://:1", "A://kafka:1", profiles=("new",))
    compose(one, two)
    assert problem(one) == ""


@pytest.mark.parametrize(
    ("first", "second", "shared"),
    [
        ("kafka:9092", "kafka:9092", True),
        ("Kafka:9092", "kafka:9092", True),
        ("kafka:9092", "kafka:9093", False),
        ("kafka1:9092", "kafka2:9092", False),
        (":9092", ":9092", False),
    ],
)
def test_two_brokers_at_one_address(first: str, second: str, shared: bool) -> None:
    one = in_container("kafka1", "A://:9092", f"A://{first}")
    two = in_container("kafka2", "A://:9092", f"A://{second}")
    compose(one, two)
    assert ("address-shared" in problem(one)) is shared


def test_the_same_localhost_on_machines_of_their_own() -> None:
    one, two = (kafka(name, advertised__listeners="PLAINTEXT://localhost:9092") for name in "ab")
    cluster(one, two)
    assert "local-only" in problem(one)


def client(address: str, network: str = "") -> RelatedService:
    bootstrap = Variable("BOOTSTRAP_SERVERS", known(address, HERE))
    mode = known(network, HERE) if network else absent(HERE)
    container = Container("registry", None, variables=(bootstrap,), network_mode=mode)
    return RelatedService("registry", HERE, role="schema-registry", container=container)


@pytest.mark.parametrize(
    ("address", "network", "is_reported"),
    [
        ("kafka:9092", "", True),
        ("PLAINTEXT://kafka:9092,other:1", "", True),
        ("kafka:90921", "", False),
        ("my-kafka:9092", "", False),
        ("kafka:9999", "", False),
        ("kafka:9092", "host", False),
    ],
)
def test_advertised_localhost_is_reported_for_clients_in_other_containers(
    address: str, network: str, is_reported: bool
) -> None:
    node = in_container("kafka", "A://:9092", "A://localhost:9092")
    compose(node, related_services=(client(address, network),))
    assert ("localhost-for-containers" in problem(node)) is is_reported


@pytest.mark.parametrize(
    ("advertised", "ports", "wrong"),
    [
        ("localhost:9092", ((19092, 9092),), True),
        ("host.docker.internal:9092", ((19092, 9092),), True),
        ("192.168.1.5:9092", ((19092, 9092),), True),
        ("localhost:19092", ((19092, 9092),), False),
        ("localhost:9092", ((9092, 9092), (19092, 9092)), False),
        ("localhost:9092", ((19093, 9093),), False),
        ("kafka:9092", ((19092, 9092),), False),
        ("kafka.example.com:9092", ((19092, 9092),), False),
        ("8.8.8.8:9092", ((19092, 9092),), False),
    ],
)
def test_advertised_port_differs_from_published_port(
    advertised: str, ports: tuple[tuple[int, int], ...], wrong: bool
) -> None:
    node = in_container("kafka", "A://:9092", f"A://{advertised}", ports)
    compose(node)
    assert ("port-mismatch" in problem(node)) is wrong


def two_listeners(
    name: str, number: int, inter_broker: str, published: bool = False, called: str = "INTERNAL"
) -> Node:
    ports = ((number + 1, number + 1),) if published else ()
    return in_container(
        name,
        f"{called}://:{number + 1},A://:{number}",
        f"{called}://{name}:{number + 1},A://localhost:{number}",
        ports,
        inter_broker=inter_broker,
    )


def test_clients_are_left_with_localhost_where_the_other_listener_is_the_brokers() -> None:
    one, two = two_listeners("kafka1", 100, "INTERNAL"), two_listeners("kafka2", 200, "INTERNAL")
    compose(one, two)
    assert problem(one) == "local-only A"


@pytest.mark.parametrize(("called", "is_inter_broker"), [("BROKER", True), ("DOCKER", False)])
def test_the_brokers_own_listener_by_its_name(called: str, is_inter_broker: bool) -> None:
    one, two = (
        two_listeners(f"kafka{number}", number, called, called=called) for number in (100, 200)
    )
    compose(one, two)
    assert bool(problem(one)) is is_inter_broker


@pytest.mark.parametrize("own", ["BROKERS", "INTERNAL"])
def test_loopback_brokers_imply_local_clients(own: str) -> None:
    def settings(number: int) -> dict:
        listeners = f"CLIENTS://127.0.0.1:9092,{own}://127.0.0.1:{9093 + number}"
        return {
            "process.roles": explicit_value("broker"),
            "listeners": explicit_value(listeners),
            "inter.broker.listener.name": explicit_value(own),
        }

    nodes = tuple(Node(f"broker {number}", HERE, settings=settings(number)) for number in (1, 2))
    Cluster("c", HERE, id="c", platform="live", nodes=nodes, running=Running())
    assert problem(nodes[0]) == "?"


def test_a_published_listener_is_not_the_brokers_alone() -> None:
    one = two_listeners("kafka1", 100, "INTERNAL", published=True)
    compose(one, two_listeners("kafka2", 200, "INTERNAL"))
    assert problem(one) == ""


def test_a_listener_that_a_neighbour_uses_is_not_the_brokers_alone() -> None:
    one, two = two_listeners("kafka1", 100, "INTERNAL"), two_listeners("kafka2", 200, "INTERNAL")
    compose(one, two, related_services=(client("kafka1:101"),))
    assert problem(one) == problem(two) == ""


def default_of_a_variable(path: str = "compose.yml") -> Value[str]:
    origins = (Origin("compose.yml"), Origin(path))
    return Value("A://127.0.0.1:9092", origins, Provenance.SUPPLIED)


def test_address_from_a_variable_default_is_not_reported() -> None:
    node = in_container("kafka", "A://:9092", default_of_a_variable())
    compose(node)
    assert problem(node) == ""


def test_env_file_value_is_not_a_default() -> None:
    node = in_container("kafka", "A://:9092", default_of_a_variable(".env"), ports=((9092, 9092),))
    compose(node)
    assert "local-only" in problem(node)


def test_a_network_that_is_not_known_may_be_the_machines() -> None:
    container = Container("kafka", None, network_mode=unknown(verbatim("${MODE}"), HERE))
    assert not has_own_network(container)
    assert has_own_network(Container("kafka", None))
    assert not has_own_network(None)
