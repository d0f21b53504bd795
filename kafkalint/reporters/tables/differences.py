"""What differs between clusters, and what cannot be shown to be the same."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Literal, NamedTuple

from kafkalint.core.phrases import phrase
from kafkalint.core.values import unknown
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.model import Node, Topic
from kafkalint.model.commands import PARTITIONS
from kafkalint.model.facts.proven_values import REPLICAS, finest_key
from kafkalint.reporters.localization import say
from kafkalint.reporters.tables import settings
from kafkalint.reporters.tables.cells import NOT_SET, Cell, Cells
from kafkalint.reporters.tables.settings import OTHER_KEYS, Scope, distinct, node_cell
from kafkalint.reporters.tables.topics import topic_cell

_IDENTITIES = frozenset(
    "broker.id node.id broker.rack listeners advertised.listeners listener.security.protocol.map "
    "controller.quorum.voters controller.quorum.bootstrap.servers zookeeper.connect host.name "
    "advertised.host.name advertised.port port ssl.keystore.location "
    "ssl.truststore.location".split()
)
"""The keys that differ between any two clusters. `protocols` and `zones` stand for them."""
_SEPARATORS_OF_SETS = {
    "cleanup.policy": ",",
    "log.cleanup.policy": ",",
    "process.roles": ",",
    "sasl.enabled.mechanisms": ",",
    "ssl.enabled.protocols": ",",
    "metric.reporters": ",",
    "group.coordinator.rebalance.protocols": ",",
    "super.users": ";",
}
"""The lists whose order has no meaning. In others, such as the assignors, the first one counts."""

type Status = Literal["different", "unknown"]


@dataclass(frozen=True)
class Difference:
    """A key with each cluster's values: several if its nodes differ, none without the topic."""

    scope: Scope
    name: str
    key: str
    status: Status
    values: list[list[Cell]]


class _Comparison(NamedTuple):
    scope: Scope
    name: str
    key: str
    values: list[list[Cell]]


def differences(sides: Sequence[Cells]) -> list[Difference]:
    """Return the rows that are not equal: first what somebody set, and last Kafka's defaults."""
    comparisons = (
        *_cluster_comparisons(sides),
        *_node_comparisons(sides, "brokers"),
        *_node_comparisons(sides, "controllers"),
        *_topic_comparisons(sides),
        *_default_comparisons(sides),
    )
    rows = []
    for scope, name, key, values in comparisons:
        if status := _status(key, values):
            rows.append(Difference(scope, name, key, status, values))
    return rows


def _status(key: str, values: Sequence[list[Cell]]) -> Status | None:
    """Return "different" only if known values prove it, and None only if they prove equality."""
    sides = [side for side in values if side]
    certain = [side for side in sides if all(cell.state in ("known", "not-set") for cell in side)]
    if len({frozenset(_canonical(key, cell) for cell in side) for side in certain}) > 1:
        return "different"
    has_secret = any(cell.state == "hidden" for side in sides for cell in side)
    if has_secret and [NOT_SET] in sides:
        return "different"
    return "unknown" if len(certain) < len(sides) else None


def _canonical(key: str, cell: Cell) -> object:
    separator = _SEPARATORS_OF_SETS.get(kafka_settings.base_key(key))
    if separator is None or not isinstance(cell.value, str):
        return cell.value
    return frozenset(item.strip() for item in cell.value.split(separator))


def _cluster_comparisons(sides: Sequence[Cells]) -> Iterator[_Comparison]:
    by_side = {cells: settings.cluster_values(cells.cluster) for cells in sides}
    unstated = [Cell("unknown", reason=say("show.not-stated"))]
    for key in dict.fromkeys(key for values in by_side.values() for key in values):
        values = []
        for cells in sides:
            side = distinct(map(cells.fact, by_side[cells].get(key, ())))
            values.append(side or [NOT_SET])
        # Files need not state a size or a tier, whereas brokers without racks have no zones.
        if key != "zones" and any(side != [NOT_SET] for side in values):
            values = [unstated if side == [NOT_SET] else side for side in values]
        yield _Comparison("cluster", "", key, values)


def _members(sides: Sequence[Cells], scope: Scope) -> dict[Cells, Sequence[Node]]:
    return {cells: settings.nodes_by_scope(cells.cluster).get(scope, ()) for cells in sides}


def _written_keys(members: dict[Cells, Sequence[Node]]) -> set[str]:
    return settings.written_keys(node for nodes in members.values() for node in nodes)


def _node_values(members: dict[Cells, Sequence[Node]], key: str) -> list[list[Cell]]:
    return [
        distinct(node_cell(cells, node, key) for node in nodes) for cells, nodes in members.items()
    ]


def _is_comparable(key: str) -> bool:
    return kafka_settings.base_key(key) not in _IDENTITIES


def _node_comparisons(sides: Sequence[Cells], scope: Scope) -> Iterator[_Comparison]:
    members = _members(sides, scope)
    if sum(map(bool, members.values())) > 1:
        for key in sorted(filter(_is_comparable, _written_keys(members))):
            # The secrets of each report may make another key a part of one.
            shown = min((cells.key(key) for cells in sides), key=lambda name: name == key)
            yield _Comparison(scope, "", shown, _node_values(members, key))

    others = []
    for cells, nodes in members.items():
        if not nodes and scope == "brokers":
            others.append([cells.fact(unknown(phrase("unknown.brokers-missing")))])
        else:
            others.append(settings.unread(cells, nodes) or [NOT_SET])
    yield _Comparison(scope, "", OTHER_KEYS, others)


def _default_comparisons(sides: Sequence[Cells]) -> Iterator[_Comparison]:
    """Yield the defaults that all clusters have. Any other key comes or goes with a release."""
    members = _members(sides, "brokers")
    defaults = set(map(finest_key, kafka_settings.keys())) - _written_keys(members)
    for key in sorted(filter(_is_comparable, defaults)):
        values = _node_values(members, key)
        if all(cell.state == "known" for side in values for cell in side):
            yield _Comparison("brokers", "", key, values)


def _topic_comparisons(sides: Sequence[Cells]) -> Iterator[_Comparison]:
    by_side = {
        cells: {topic.name: topic for topic in cells.cluster.declared_topics} for cells in sides
    }
    missing = {cells: _missing_topic(cells) for cells in sides}
    for name in sorted(set().union(*by_side.values())):
        versions = {cells: by_side[cells].get(name) for cells in sides}
        present = {cells: topic for cells, topic in versions.items() if topic is not None}
        owner, first = next(iter(present.items()))
        shown = owner.report.hide(name)
        presence = []
        for cells, topic in versions.items():
            if topic is not None:
                presence.append([_presence(cells, topic)])
            else:  # A topic without a name may be any of the others.
                presence.append([missing[owner if first.unnamed else cells]])
        yield _Comparison("topic", shown, "declared", presence)
        if len(present) > 1 and not first.unnamed:
            yield from _setting_comparisons(versions, shown, owner)


def _setting_comparisons(
    versions: dict[Cells, Topic | None], name: str, owner: Cells
) -> Iterator[_Comparison]:
    """Compare what any version of a topic sets. The rows of the brokers have what all inherit."""
    keys = {key for topic in versions.values() if topic for key in topic.settings}
    for key in (PARTITIONS, REPLICAS, *sorted(keys)):
        values = []
        for cells, topic in versions.items():
            values.append([topic_cell(cells, topic, key)] if topic else [])
        yield _Comparison("topic", name, key if key == PARTITIONS else owner.key(key), values)
    others = []
    for cells, topic in versions.items():
        others.append((settings.unread(cells, [topic]) or [NOT_SET]) if topic else [])
    yield _Comparison("topic", name, OTHER_KEYS, others)


def _presence(cells: Cells, topic: Topic) -> Cell:
    if topic.unnamed:
        return cells.fact(unknown(topic.unnamed, topic.anchor))
    if topic.provisioned is not None and topic.provisioned.is_uncertain:
        return cells.fact(unknown(phrase("show.may-not-exist"), topic.anchor))
    return Cell("known", True, cells.location(topic.anchor))


def _missing_topic(cells: Cells) -> Cell:
    """Return the cell of a topic that a cluster does not list: it may be one without a name."""
    cluster = cells.cluster
    reasons = [cluster.gaps.unknown_topics_reason]
    reasons += [topic.unnamed for topic in cluster.declared_topics]
    reason = next(filter(None, reasons), None)
    return cells.fact(unknown(reason)) if reason else Cell("known", False)
