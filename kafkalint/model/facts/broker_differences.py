"""Settings that must be the same on all brokers of a cluster, and are not.

Otherwise topic defaults, permissions and connections between brokers depend on which broker handles
a request. Settings of one node (IDs, racks, addresses, directories, thread counts) and those that
differ during a rolling upgrade (versions, protocol versions) are left out.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from kafkalint.core.record import field
from kafkalint.core.values import Origin, Value
from kafkalint.knowledge.definitions.settings import alternatives, relations, scaled
from kafkalint.model import Cluster, Entity, Node
from kafkalint.model.facts import subject
from kafkalint.model.facts.listeners.resolution import inter_broker_listener
from kafkalint.model.facts.nodes import brokers, may_run_together
from kafkalint.model.facts.settings import effective, is_set

SHARED: Sequence[str] = relations()["same_on_all_brokers"]
INTER_BROKER = "inter.broker.listener.name"


class ConfigMismatch(Entity):
    """A setting with different values on brokers of one cluster; `name` is the key.

    `sides` are the values with the brokers that have them, the rarest value first.
    """

    cluster: Cluster = field(kw_only=True)
    sides: tuple[tuple[str, tuple[Node, ...]], ...] = ()

    @property
    def described(self) -> str:
        """The name of the mismatch in messages."""
        return f"{self.name} of {self.cluster.name}"


@subject("config-mismatch")
def config_mismatches(cluster: Cluster) -> Iterable[ConfigMismatch]:
    """Yield the settings that differ between brokers that run together.

    Empty if a value is unknown.
    """
    members = brokers(cluster)
    if len(members) < 2 or not all(may_run_together(members[0], node) for node in members):
        return
    for key in (*SHARED, INTER_BROKER):
        values: list[Value[object]] = []
        if key == INTER_BROKER:
            values = [inter_broker_listener(node) for node in members]
        if any(is_set(node, synonym) for node in members for synonym in alternatives(key)):
            values = values or [_value(node, key) for node in members]
        if key == "zookeeper.connect":
            values = _ensembles(values)
        if any(value.is_unknown for value in values):
            continue
        sides: dict[str, list[Node]] = {}
        for node, value in zip(members, values, strict=False):
            sides.setdefault(_canonical_text(key, value), []).append(node)
        if len(sides) > 1:
            ordered = sorted(sides.items(), key=lambda side: len(side[1]))
            pairs = tuple((text, tuple(nodes)) for text, nodes in ordered)
            yield ConfigMismatch(key, origin_of(key, pairs[0][1][0]), cluster=cluster, sides=pairs)


def _value(node: Node, key: str) -> Value[object]:
    """Return the effective value among the synonyms of `key`, in the unit of `key`."""
    for synonym, unit in alternatives(key).items():
        value = effective(node, synonym)
        if not value.is_absent:
            return scaled(value, unit)
    return value


def _ensembles(values: list[Value[object]]) -> list[Value[object]]:
    """Reduce zookeeper.connect values to their chroots if they refer to one ensemble.

    Lists of several servers that have none in common are two ensembles.
    """
    servers = [{*str(value.data or "").partition("/")[0].split(",")} for value in values]
    several = [hosts for hosts in servers if len(hosts) > 1]
    is_one = all(hosts & other for hosts in several for other in several)
    return [
        value.map(lambda text: f"/{str(text).partition('/')[2]}" if is_one else text)
        for value in values
    ]


def _canonical_text(key: str, value: Value[object]) -> str:
    """Return the value as text, the same for equivalent values."""
    data = value.data
    if isinstance(data, tuple):
        return ",".join(sorted(map(str, data)))
    if key == "super.users":
        return ";".join(sorted(part.strip() for part in str(data or "").split(";")))
    return "" if data is None else str(data).lower() if isinstance(data, bool) else str(data)


def origin_of(key: str, node: Node) -> Origin:
    """Return where a node sets the key or an alternative to it, or else the node's location."""
    written = (
        node.settings[synonym].origins for synonym in alternatives(key) if synonym in node.settings
    )
    return next(iter(next(written, ())), node.anchor)
