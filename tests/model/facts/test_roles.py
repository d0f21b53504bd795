"""Inferring a node's roles from its other settings when process.roles is unknown."""

import pytest
from model_builders import cluster, kafka, problem_summary

from kafkalint.checks.quorum.voters import quorum_config
from kafkalint.core.phrases import verbatim
from kafkalint.engine.rules.vocabulary import load
from kafkalint.model import Node
from kafkalint.model.facts.nodes import is_broker, is_controller, roles

load()

UNKNOWN = verbatim("its image is unknown and may add settings of its own")
VOTERS = "1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093"


def node_with_unknown_image(number: int, **settings: str) -> Node:
    return kafka(f"kafka-{number}", incomplete_reason=UNKNOWN, node__id=str(number), **settings)


def test_advertised_voter_has_both_roles() -> None:
    settings = {"advertised__listeners": "INTERNAL://kafka-1:9092"}
    node = node_with_unknown_image(1, controller__quorum__voters=VOTERS, **settings)
    cluster(node, node_with_unknown_image(2, controller__quorum__voters=VOTERS))
    assert roles(node).data == ("broker", "controller")
    assert problem_summary(quorum_config(node)) == ""


def test_a_voter_alone_in_its_cluster_is_both() -> None:
    node = node_with_unknown_image(1, controller__quorum__voters="1@kafka-1:9093")
    cluster(node)
    assert roles(node).data == ("broker", "controller")


def test_unadvertised_voter_may_be_a_dedicated_controller() -> None:
    node = node_with_unknown_image(1, controller__quorum__voters=VOTERS)
    cluster(node, node_with_unknown_image(2, controller__quorum__voters=VOTERS))
    assert roles(node).is_unknown
    assert is_controller(node).data
    assert is_broker(node).is_unknown


def test_whoever_is_not_among_the_voters_is_a_broker_alone() -> None:
    node = node_with_unknown_image(4, controller__quorum__voters=VOTERS)
    cluster(node, node_with_unknown_image(1, controller__quorum__voters=VOTERS))
    assert roles(node).data == ("broker",)


@pytest.mark.parametrize("voters", ["${VOTERS}", "{{ voters }}"])
def test_placeholder_voters_do_not_determine_roles(voters: str) -> None:
    node = node_with_unknown_image(1, controller__quorum__voters=voters)
    cluster(node, node_with_unknown_image(2, controller__quorum__voters=voters))
    assert is_controller(node).is_unknown


def test_only_kafka_node_is_a_broker() -> None:
    node = node_with_unknown_image(1)
    cluster(node)
    assert is_broker(node).data
    assert is_controller(node).is_unknown
