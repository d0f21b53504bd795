"""Checks that compare nodes or listeners take linear, not quadratic, time on large clusters."""

from model_builders import cluster, kafka

from kafkalint.checks.authorization import authorizers
from kafkalint.checks.quorum import ids
from kafkalint.engine.rules.vocabulary import load
from kafkalint.model.facts.listeners import resolution

load()


def test_ids_are_compared_with_equal_ones_alone(monkeypatch):
    compared = []
    may_run_together = ids.may_run_together

    def recorded(one, other):
        compared.append(one)
        return may_run_together(one, other)

    monkeypatch.setattr(ids, "may_run_together", recorded)
    nodes = [kafka(node__id=str(number // 2), process__roles="broker") for number in range(200)]
    cluster(*nodes)
    assert all(ids.unique_node_id(node).codes == ["id-shared"] for node in nodes)
    assert len(compared) == len(nodes)


def test_authorizers_are_looked_for_once(monkeypatch):
    calls = []
    authorizer = authorizers.authorizer

    def recorded(node):
        calls.append(node)
        return authorizer(node)

    monkeypatch.setattr(authorizers, "authorizer", recorded)
    nodes = [kafka(node__id=str(number), process__roles="broker") for number in range(200)]
    cluster(*nodes)
    assert not any(authorizers.authorizer_placement(node).problems for node in nodes)
    assert len(calls) <= 3 * len(nodes)


def test_listeners_are_not_compared_with_all_others(monkeypatch):
    calls = []
    is_controller_listener = resolution._is_controller_listener

    def recorded(node, name):
        calls.append(name)
        return is_controller_listener(node, name)

    monkeypatch.setattr(resolution, "_is_controller_listener", recorded)
    names = [f"L{number}" for number in range(200)]
    node = kafka(
        process__roles="broker",
        listeners=",".join(f"{name}://:{9000 + at}" for at, name in enumerate(names)),
    )
    cluster(node)
    assert len(resolution.listeners(node)) == len(names)
    assert len(calls) <= 3 * len(names)
