"""A missing or unresolved input affects only the requirements that depend on it."""

import json
from dataclasses import replace

import pytest
from checklists import statuses_of
from invocation import Audit

from kafkalint.core.phrases import verbatim
from kafkalint.core.values import Origin, absent
from kafkalint.model import Cluster, Node
from kafkalint.model.facts.authorization import ALLOW_EVERYONE_KEY, has_authorizer
from kafkalint.model.facts.settings import text_of

pytestmark = pytest.mark.usefixtures("tree")

NODE = Node("kafka", Origin("server.properties"))


def test_only_open_keys_of_an_incomplete_node_are_unknown() -> None:
    node = replace(NODE, incomplete_reason=verbatim("a script"), open_keys={"super.users"})
    assert text_of(node, "super.users").is_unknown
    assert text_of(node, ALLOW_EVERYONE_KEY).is_absent


def test_absent_class_means_no_authorizer() -> None:
    node = replace(NODE, settings={"authorizer.class.name": absent()})
    cluster = Cluster("orders", NODE.anchor, nodes=(node,))
    assert has_authorizer(cluster.nodes[0]).is_false


@pytest.mark.parametrize(("zones", "status"), [("abc", "met"), ("aab", "not-met")])
def test_unresolved_constraint_of_swarm_does_not_hide_the_zone(zones: str, status: str) -> None:
    services = {}
    for number, zone in enumerate(zones):
        constraints = ["node.labels.tier == ${TIER}", f"node.labels.zone == {zone}"]
        services[f"kafka-{number}"] = {
            "image": "confluentinc/cp-kafka:7.9.0",
            "deploy": {"placement": {"constraints": constraints}},
            "environment": {
                "KAFKA_BROKER_ID": number,
                "KAFKA_BROKER_RACK": f"rack-{number}",
                "KAFKA_ZOOKEEPER_CONNECT": "z1:2181,z2:2181,z3:2181",
                "KAFKA_ADVERTISED_LISTENERS": f"PLAINTEXT://kafka-{number}:9092",
            },
        }
    stack = json.dumps({"services": services}, indent=1)
    assert statuses_of({"docker-stack.yml": stack})["zones"] == status


@pytest.mark.parametrize(("name", "kind"), [("kafka", "unreadable"), ("logs", "skipped")])
def test_event_hub_is_an_unchecked_cluster_only_if_named_so(
    audit: Audit, name: str, kind: str
) -> None:
    source = f'# Clients may use Kafka.\nresource "azurerm_eventhub_namespace" "{name}" {{}}\n'
    assert [notice.kind for notice in audit({"main.tf": source}).notices] == [kind]
