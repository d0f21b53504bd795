"""Differences between a running cluster and the files that describe it."""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.model import Acl, Cluster, Node
from kafkalint.model.facts import fact, subject
from kafkalint.model.facts.drift.difference import (
    UNAPPLIED,
    Difference,
    difference,
    only_running,
    only_written,
)
from kafkalint.model.facts.drift.settings_drift import joined, of_broker, of_topic
from kafkalint.model.facts.nodes.roles import broker_count, brokers, is_broker, is_operated
from kafkalint.model.facts.settings.effective_settings import effective

_ACL_PARTS = (
    *("principal", "permission", "operation"),
    *("resource_type", "resource_name", "pattern", "host"),
)


@subject("difference")
@fact
def differences(cluster: Cluster) -> tuple[Difference, ...]:
    """Return all differences; none if the cluster is not compared with files."""
    described = cluster.described
    if described is None:
        return ()
    result = [
        *joined(_broker_differences(described, cluster)),
        *_topic_differences(described, cluster),
    ]
    if described.acls and not cluster.unknown_acls_reason:
        result += _acl_differences(described, cluster)
    return tuple(result)


def number(node: Node) -> int | None:
    """Return the node.id or broker.id of a node, or None if it is unknown."""
    values = (effective(node, key).or_else(-1) for key in ("node.id", "broker.id"))
    return next((value for value in values if isinstance(value, int) and value >= 0), None)


def _broker_differences(described: Cluster, running: Cluster) -> Iterator[Difference]:
    there = {number(node): node for node in running.nodes}
    members = [node for node in described.nodes if node.software == "kafka"]
    is_whole = not described.unknown_nodes_reason
    if len(members) == 1 and not is_whole and number(members[0]) not in there:
        for node in brokers(running):  # one file for all brokers
            yield from of_broker(members[0], node)
        return
    if is_operated(described) and all(number(node) is None for node in members):
        yield from _pod_differences(described, running)
        return
    has_quorum = running.running is not None and running.running.has_quorum
    for node in members:
        other = there.pop(number(node), None)
        if number(node) is None:
            is_whole = False
        elif other is None:
            would_be_seen = has_quorum or is_broker(node).or_else(False)
            if would_be_seen and not running.unknown_nodes_reason:
                yield only_written(f"node {number(node)}", node, "node")
        elif other.is_up.or_else(True):  # one that is down has a finding of its own
            yield from of_broker(node, other)
    for left in there.values() if is_whole else ():
        if left in brokers(running) and left.is_up.or_else(True):
            yield only_running(left.name, left, "node")


def _pod_differences(described: Cluster, running: Cluster) -> Iterator[Difference]:
    """Yield differences in the count and shared settings of operator-managed brokers."""
    wanted, actual = broker_count(described), broker_count(running)
    if wanted.is_known and actual.is_known and wanted.data != actual.data:
        yield difference("the number of brokers", UNAPPLIED, wanted, actual, kind="broker-count")
    for node in brokers(running):
        if node.is_up.or_else(True):
            yield from of_broker(brokers(described)[0], node)


def _topic_differences(described: Cluster, running: Cluster) -> Iterator[Difference]:
    """Yield the topics that only one side has, and what differs between those that both have."""
    wanted = {topic.name: topic for topic in described.declared_topics if not topic.unnamed}
    there = {topic.name: topic for topic in running.declared_topics}
    for name, topic in wanted.items():
        if name in there:
            yield from of_topic(topic, there[name])
        elif not running.unknown_topics_reason:
            yield only_written(f"topic {name}", topic, "topic")
    if not wanted or len(wanted) < len({topic.name for topic in described.declared_topics}):
        return  # topics with unknown names may be these
    for name, topic in there.items():
        if name not in wanted and not name.startswith("_") and topic.kind == "declared":
            yield only_running(f"topic {name}", topic, "topic")


def _acl_differences(described: Cluster, running: Cluster) -> Iterator[Difference]:
    wanted, there = (
        {_acl_identity(acl): acl for acl in cluster.acls} for cluster in (described, running)
    )
    is_whole = not described.unknown_acls_reason
    for terms, acl in wanted.items():
        if None in terms:
            is_whole = False
        elif terms not in there:
            yield only_written(f"ACL {acl.name}", acl, "acl")
    for terms, acl in there.items() if is_whole else ():
        if terms not in wanted:
            yield only_running(f"ACL {acl.name}", acl, "acl")


def _acl_identity(acl: Acl) -> tuple[str | None, ...]:
    return tuple(getattr(acl, part).or_else(None) for part in _ACL_PARTS)
