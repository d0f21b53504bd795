"""Listener, quorum and id values that Kafka rejects; tests/kafka checks them on real Kafka."""

import pytest
from model_builders import cluster, kafka, problem_summary

from kafkalint.checks.listeners.startup import inter_broker_config, listener_config
from kafkalint.checks.quorum.ids import unique_node_id, unused_id
from kafkalint.checks.quorum.voters import quorum_config
from kafkalint.model import Node

VOTERS = "1@c1:9093"


def combined_node(version: str = "4.1", **settings: str) -> Node:
    """Return a valid node that is both broker and controller, with `settings` added."""
    plain = {
        "process__roles": "broker,controller",
        "node__id": "1",
        "controller__quorum__voters": VOTERS,
        "controller__listener__names": "CONTROLLER",
        "listeners": "PLAINTEXT://:9092,CONTROLLER://:9093",
        **settings,
    }
    node = kafka(version=version, **plain)
    cluster(node)
    return node


def zookeeper_mode_broker(version: str = "3.6", **settings: str) -> Node:
    node = kafka(version=version, zookeeper__connect="zk:2181", **settings)
    cluster(node)
    return node


def test_minimal_configurations_have_no_startup_errors() -> None:
    for node in (combined_node(), zookeeper_mode_broker(broker__id="3")):
        for problem in (listener_config, inter_broker_config, unique_node_id):
            assert problem_summary(problem(node)) == ""
    assert problem_summary(quorum_config(combined_node())) == ""


class TestListeners:
    @pytest.mark.parametrize("key", ["listeners", "advertised__listeners"])
    def test_empty_list_is_rejected(self, key: str) -> None:
        name = key.replace("__", ".")
        assert problem_summary(listener_config(combined_node(**{key: " "}))) == f"list-empty {name}"

    @pytest.mark.parametrize(
        ("version", "problem"),
        [("4.1", ""), ("4.2", "entry-empty listeners")],
    )
    def test_a_comma_too_many(self, version: str, problem: str) -> None:
        node = combined_node(version, listeners="PLAINTEXT://:9092,CONTROLLER://:9093,")
        assert problem_summary(listener_config(node)) == problem

    def test_an_empty_map_maps_nothing(self) -> None:
        node = combined_node(listener__security__protocol__map="")
        assert "protocol-missing PLAINTEXT" in problem_summary(listener_config(node))

    @pytest.mark.parametrize(
        ("entry", "code", "entries"),
        [
            ("SPARE,", "map-malformed", ["SPARE"]),
            (",", "entry-empty", None),
            ("A:SSL,B,", "map-malformed", ["B"]),
        ],
    )
    def test_a_malformed_map(self, entry: str, code: str, entries: list[str] | None) -> None:
        text = f"{entry}PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT"
        (problem,) = listener_config(combined_node(listener__security__protocol__map=text)).problems
        assert (problem.code, problem.values.get("entries")) == (code, entries)

    def test_commas_at_the_end_of_a_map_are_passed_over(self) -> None:
        text = "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,,"
        assert (
            problem_summary(listener_config(combined_node(listener__security__protocol__map=text)))
            == ""
        )

    def test_controllers_alone_are_advertised(self) -> None:
        node = combined_node(advertised__listeners="CONTROLLER://c1:9093")
        assert "broker-listener-missing" in problem_summary(listener_config(node))

    def test_a_controller_is_advertised_as_every_address(self) -> None:
        shown = "PLAINTEXT://k1:9092,CONTROLLER://0.0.0.0:9093"
        problem = problem_summary(listener_config(combined_node(advertised__listeners=shown)))
        assert problem == "controller-advertises-wildcard CONTROLLER"

    def test_names_are_compared_letter_by_letter(self) -> None:
        problem = problem_summary(
            listener_config(combined_node(controller__listener__names="controller"))
        )
        assert "controller-name-misspelt CONTROLLER" in problem

    @pytest.mark.parametrize(("version", "is_rejected"), [("4.0", True), ("4.1", False)])
    def test_space_before_a_controller_listener_name_is_rejected_by_version(
        self, version: str, is_rejected: bool
    ) -> None:
        node = combined_node(
            version,
            controller__listener__names="CONTROLLER, SECOND",
            listeners="PLAINTEXT://:9092,CONTROLLER://:9093,SECOND://:9094",
        )
        assert (
            "controller-name-misspelt SECOND" in problem_summary(listener_config(node))
        ) is is_rejected

    def test_early_listeners_are_opened(self) -> None:
        problem = problem_summary(listener_config(combined_node(early__start__listeners="ADMIN")))
        assert problem == "listener-not-opened ADMIN"

    def test_one_port_for_two_kinds_of_addresses(self) -> None:
        both = "PLAINTEXT://127.0.0.1:9092,CONTROLLER://[::1]:9092"
        assert "port-duplicate 9092" in problem_summary(
            listener_config(combined_node("3.5", listeners=both))
        )
        assert problem_summary(listener_config(combined_node("3.6", listeners=both))) == ""


class TestTheControlPlane:
    def test_control_plane_listener_is_rejected_in_kraft(self) -> None:
        node = combined_node("3.9", control__plane__listener__name="CONTROLLER")
        assert "control-plane-in-kraft" in problem_summary(listener_config(node))

    def test_control_plane_listener_is_ignored_in_kafka_4(self) -> None:
        node = combined_node("4.0", control__plane__listener__name="CONTROLLER")
        assert problem_summary(listener_config(node)) == ""

    @pytest.mark.parametrize(
        ("name", "problem"),
        [
            ("PLAINTEXT", "control-plane-invalid PLAINTEXT"),
            ("OTHER", "control-plane-invalid OTHER"),
            ("PLANE", ""),
        ],
    )
    def test_outside_kraft(self, name: str, problem: str) -> None:
        node = zookeeper_mode_broker(
            listeners="PLAINTEXT://:9092,PLANE://:9094",
            listener__security__protocol__map="PLAINTEXT:PLAINTEXT,PLANE:PLAINTEXT",
            control__plane__listener__name=name,
        )
        assert problem_summary(listener_config(node)) == problem


class TestBetweenBrokers:
    def test_empty_inter_broker_listener_name_is_rejected(self) -> None:
        problem = problem_summary(
            inter_broker_config(combined_node(inter__broker__listener__name=""))
        )
        assert problem == "name-empty"

    @pytest.mark.parametrize(("version", "is_rejected"), [("3.9", False), ("4.0", True)])
    def test_controller_listener_as_inter_broker_listener_is_rejected_by_version(
        self, version: str, is_rejected: bool
    ) -> None:
        node = combined_node(
            version,
            process__roles="controller",
            listeners="CONTROLLER://:9093",
            inter__broker__listener__name="CONTROLLER",
        )
        assert bool(inter_broker_config(node).codes) is is_rejected


class TestTheQuorum:
    def test_a_negative_id(self) -> None:
        assert problem_summary(quorum_config(combined_node(node__id="-1"))) == "id-negative"

    def test_no_voters(self) -> None:
        node = kafka(version="4.1", process__roles="broker", node__id="4")
        cluster(node)
        assert problem_summary(quorum_config(node)) == "voters-missing"

    def test_missing_voters_in_a_shared_config_fragment(self) -> None:
        node = kafka(version="4.1", process__roles="broker")
        cluster(node)
        unknown = quorum_config(node).unknown
        assert unknown is not None
        assert str(unknown.reason) == (
            "node.id is missing as well: another file or program probably completes this one"
        )

    @pytest.mark.parametrize("entry", ["c1", "c1:port", "http//c1"])
    def test_malformed_bootstrap_servers(self, entry: str) -> None:
        node = combined_node(controller__quorum__bootstrap__servers=f"c2:9093,{entry}")
        (problem,) = quorum_config(node).problems
        assert (problem.code, problem.values["entries"]) == ("bootstrap-server-malformed", [entry])

    @pytest.mark.parametrize("entry", ["c1:9093", "[::1]:9093", "c_1.example:9093"])
    def test_bootstrap_servers(self, entry: str) -> None:
        node = combined_node(controller__quorum__bootstrap__servers=entry)
        assert problem_summary(quorum_config(node)) == ""

    def test_bootstrap_servers_came_with_3_9(self) -> None:
        node = combined_node(
            "3.7", controller__quorum__voters="", controller__quorum__bootstrap__servers="c1:9093"
        )
        assert problem_summary(quorum_config(node)) == "voters-missing"

    @pytest.mark.parametrize(
        ("version", "is_rejected"), [("3.2", False), ("3.3", True), ("3.9", True), ("4.0", False)]
    )
    def test_a_protocol_older_than_kraft(self, version: str, is_rejected: bool) -> None:
        node = combined_node(version, inter__broker__protocol__version="2.8")
        assert bool(quorum_config(node).codes) is is_rejected

    @pytest.mark.parametrize(("version", "is_rejected"), [("3.7", False), ("3.8", True)])
    def test_a_voter_at_every_address(self, version: str, is_rejected: bool) -> None:
        node = combined_node(version, controller__quorum__voters="1@0.0.0.0:9093")
        assert bool(quorum_config(node).codes) is is_rejected

    def test_quorum_of_the_kraft_preview_is_unknown(self) -> None:
        assert problem_summary(quorum_config(combined_node("2.8", node__id="5"))) == "?"


class TestIdsOfZooKeeper:
    @pytest.mark.parametrize(("number", "is_rejected"), [("1000", False), ("1001", True)])
    def test_reserved_broker_id_is_rejected(self, number: str, is_rejected: bool) -> None:
        node = zookeeper_mode_broker(broker__id=number)
        assert ("id-reserved" in problem_summary(unique_node_id(node))) is is_rejected

    def test_id_generation_disabled(self) -> None:
        node = zookeeper_mode_broker(broker__id="1001", broker__id__generation__enable="false")
        assert problem_summary(unique_node_id(node)) == ""

    def test_later_nodes_get_free_ids(self) -> None:
        nodes = [
            kafka(f"kafka-{n}", zookeeper__connect="zk:2181", broker__id=number)
            for n, number in enumerate("1121", 1)
        ]
        cluster(*nodes)
        assert [unused_id(node).or_else(None) for node in nodes] == [None, 3, None, 4]

    def test_duplicate_voter_id_gets_no_suggested_replacement(self) -> None:
        nodes = [combined_node(node__id="1"), combined_node(node__id="1")]
        cluster(*nodes)
        assert all(unused_id(node).is_absent for node in nodes)
