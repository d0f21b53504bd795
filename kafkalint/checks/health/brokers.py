"""Checks that the brokers of a running cluster are up."""

from __future__ import annotations

from kafkalint.checks import Problem, Problems, check
from kafkalint.model import Node
from kafkalint.model.facts.availability.racks import rack
from kafkalint.model.facts.health.broker_balance import count_partitions, top_topics
from kafkalint.model.facts.health.partition_state import broker_id
from kafkalint.model.facts.nodes import brokers


@check
def broker_state(node: Node) -> Problems:
    """Yield a problem if the broker is down, alone or with its whole rack."""
    if node.is_up.need():
        return
    down = _down_together(node)
    ids = {broker_id(broker) for broker in down}
    counts = count_partitions(node.cluster, lambda part: not ids.isdisjoint(part.replicas))
    origins, count, topics = node.is_up.origins, counts.total(), top_topics(counts)
    if not counts:
        yield Problem("without-replicas", origins)
    elif len(down) > 1:
        names = ", ".join(broker.name for broker in down)
        yield Problem(
            "whole-rack", origins, rack=rack(node).data, names=names, count=count, topics=topics
        )
    else:
        yield Problem("with-replicas", origins, count=count, topics=topics)


def _down_together(node: Node) -> list[Node]:
    """Return all brokers of its rack if none of them is up, and others are; else just the node."""
    up = [broker for broker in brokers(node.cluster) if broker.is_up.or_else(True)]
    own = rack(node).or_else("")
    neighbours = [broker for broker in brokers(node.cluster) if rack(broker).or_else("") == own]
    is_rack = own and up and not any(broker in up for broker in neighbours)
    return neighbours if is_rack else [node]
