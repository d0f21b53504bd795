"""Settings that must be the same on all brokers of a cluster, and are not.

Otherwise topic defaults, permissions and connections between brokers depend on which broker handles
a request. Settings of one node (IDs, racks, addresses, directories, thread counts) and those that
differ during a rolling upgrade (versions, protocol versions) are left out. During a migration from
ZooKeeper, those that depend on the mode are compared only between brokers of one mode.
"""

from collections.abc import Iterable, Sequence
from dataclasses import field
from itertools import combinations

from kafkalint.core.values import Origin, Value
from kafkalint.knowledge.definitions.settings import alternatives, relations, scaled
from kafkalint.knowledge.upgrade_steps import ZOOKEEPER_ONLY_PREFIXES
from kafkalint.model import Cluster, Entity, Node
from kafkalint.model.facts import subject
from kafkalint.model.facts.authorization import AUTHORIZER_KEY, can_share_authorizer
from kafkalint.model.facts.listeners.resolution import inter_broker_listener
from kafkalint.model.facts.migration import migration_phase, zookeeper_brokers
from kafkalint.model.facts.nodes import brokers, is_kraft, may_run_together
from kafkalint.model.facts.settings import effective, is_set

SHARED: Sequence[str] = relations()["same_on_all_brokers"]
INTER_BROKER = "inter.broker.listener.name"


class ConfigMismatch(Entity):
    """A setting with different values on brokers of one cluster; `name` is the key.

    `sides` are the values with the brokers that have them, the rarest value first.
    `is_of_one_mode` is true if the brokers of the other metadata mode need another value.
    """

    cluster: Cluster = field(kw_only=True)
    sides: tuple[tuple[str, tuple[Node, ...]], ...] = ()
    is_of_one_mode: bool = False

    @property
    def title(self) -> str:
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
    keys = SHARED if cluster.managed else (*SHARED, INTER_BROKER)
    for key in keys:
        for group in _comparable_groups(cluster, key):
            values = _comparable_values(group, key)
            if not values or any(value.is_unknown for value in values):
                continue
            sides = _sides(key, group, values)
            if len(sides) > 1:
                _, minority = sides[0]
                yield ConfigMismatch(
                    key,
                    origin_of(key, minority[0]),
                    cluster=cluster,
                    sides=sides,
                    is_of_one_mode=len(group) < len(members),
                )


def _comparable_groups(cluster: Cluster, key: str) -> list[Sequence[Node]]:
    """Return the groups of brokers within which a setting must be the same."""
    members = brokers(cluster)
    with_zookeeper = zookeeper_brokers(cluster)
    with_kraft = [node for node in members if is_kraft(node).is_true]
    if not with_zookeeper or not with_kraft:
        return [members]
    if key.startswith(ZOOKEEPER_ONLY_PREFIXES):
        # Outside a migration, the missing ensemble shows that the modes are mixed.
        is_conflict = migration_phase(cluster).or_else(None) == "conflict"
        return [members if is_conflict and key == "zookeeper.connect" else with_zookeeper]
    if key != AUTHORIZER_KEY or can_share_authorizer(with_zookeeper[0], with_kraft[0]):
        return [members]
    return [with_zookeeper, with_kraft]


def _comparable_values(members: Sequence[Node], key: str) -> list[Value[object]]:
    """Return each broker's value of a setting; empty if none of them sets it."""
    if key == INTER_BROKER:
        return [inter_broker_listener(node) for node in members]
    if not any(is_set(node, synonym) for node in members for synonym in alternatives(key)):
        return []
    values = [_value(node, key) for node in members]
    return _ensembles(values) if key == "zookeeper.connect" else values


def _sides(
    key: str, members: Sequence[Node], values: Sequence[Value[object]]
) -> tuple[tuple[str, tuple[Node, ...]], ...]:
    """Group the brokers by their value of a setting, the smallest group first."""
    by_text: dict[str, list[Node]] = {}
    for node, value in zip(members, values, strict=True):
        by_text.setdefault(_canonical_text(key, value), []).append(node)
    texts = sorted(by_text, key=lambda text: len(by_text[text]))
    return tuple((text, tuple(by_text[text])) for text in texts)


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
    server_sets = [_servers(str(value.or_else(""))) for value in values]
    ensembles = [servers for servers in server_sets if len(servers) > 1]
    if any(one.isdisjoint(other) for one, other in combinations(ensembles, 2)):
        return values
    if not all(value.or_else("") for value in values):
        return values
    return [value.map(_chroot) for value in values]


def _servers(connect: str) -> set[str]:
    return set(connect.partition("/")[0].split(","))


def _chroot(connect: object) -> str:
    return "/" + str(connect).partition("/")[2]


def _canonical_text(key: str, value: Value[object]) -> str:
    """Return the value as text, the same for equivalent values."""
    data = value.or_else(None)
    if data is None:
        return ""
    if isinstance(data, tuple):
        return ",".join(sorted(map(str, data)))
    if key == "super.users":
        return ";".join(sorted(user.strip() for user in str(data).split(";")))
    return str(data).lower() if isinstance(data, bool) else str(data)


def origin_of(key: str, node: Node) -> Origin:
    """Return where a node sets the key or an alternative to it, or else the node's location."""
    for synonym in alternatives(key):
        if synonym in node.settings:
            origins = node.settings[synonym].origins
            return origins[0] if origins else node.anchor
    return node.anchor
