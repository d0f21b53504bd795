"""kafkalint applies the stop, restart and network defaults of Compose, Swarm and Kubernetes."""

import pytest
from model_builders import HERE, kafka

from kafkalint.checks.operations.runtime import stop_seconds
from kafkalint.core.values import Value, known
from kafkalint.engine.rules.vocabulary import load
from kafkalint.model import Cluster, Container, Node
from kafkalint.model.facts.listeners.container_ports import exposure
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.managed import restarts

load()


def node_on(platform: str, **options: Value[str]) -> Node:
    plain = kafka(zookeeper__connect="zk:2181", listeners="SSL://:9092")
    container = Container("kafka", None, **options)
    node = Node("kafka", HERE, settings=plain.settings, container=container)
    Cluster("c", HERE, id="c", platform=platform, nodes=(node,))
    return node


@pytest.mark.parametrize(
    ("platform", "seconds", "restarted", "reach"),
    [
        ("compose", 10, False, "loopback"),
        ("swarm", 10, True, "network"),
        ("kubernetes", 30, True, "network"),
        ("strimzi", 30, True, "network"),
    ],
)
def test_each_orchestrator_has_its_own_defaults(
    platform: str, seconds: float, restarted: bool, reach: str
) -> None:
    node = node_on(platform)
    (listener,) = listeners(node)

    assert stop_seconds(node).data == seconds
    assert restarts(node).data is restarted
    assert exposure(listener).data == reach


@pytest.mark.parametrize(
    ("platform", "options", "restarted"),
    [
        ("compose", {"restart": "always"}, True),
        ("compose", {"restart_policy": "none"}, False),
        ("swarm", {"restart": "no"}, True),
        ("kubernetes", {"restart_policy": "Never"}, False),
    ],
)
def test_only_options_that_the_orchestrator_reads_decide_about_restarts(
    platform: str, options: dict[str, str], restarted: bool
) -> None:
    node = node_on(platform, **{name: known(text, HERE) for name, text in options.items()})

    assert restarts(node).data is restarted
