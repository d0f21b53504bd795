"""The security plan without a migration, which findings show and `fix --new` writes."""

from __future__ import annotations

import re
from dataclasses import dataclass, replace

from kafkalint.advice.listener_migration import MECHANISM, ListenerMigration, moves_in_place
from kafkalint.advice.security_plan import (
    STORES,
    NodePlan,
    SecurityPlan,
    security_plan,
    setting_lines,
    shows_listeners,
)
from kafkalint.core.visible import visible
from kafkalint.knowledge.targets import fragment
from kafkalint.model import Cluster, Node, platform_of
from kafkalint.model.facts import authorization, fact, once
from kafkalint.model.facts.encryption import has_truststore
from kafkalint.model.facts.listeners.resolution import (
    PROTOCOL_MAP,
    extended_protocol_map,
    listeners,
    listeners_setting,
    mapped_names,
)

INTER_BROKER_PROTOCOL = "security.inter.broker.protocol"
INTER_BROKER_NAME = "inter.broker.listener.name"
_NAME_KEYS = (
    INTER_BROKER_NAME,
    "controller.listener.names",
    "control.plane.listener.name",
    "early.start.listeners",
)


@dataclass(frozen=True)
class NodeTarget(NodePlan):
    """The changes of a node whose listeners are secured in place.

    Attributes:
        successors: A move for each listener name of the cluster. Nodes also refer to listeners
            that only other nodes have.
    """

    successors: dict[str, ListenerMigration]

    def settings(self) -> dict[str, str]:
        """Return the settings that change."""
        if not self.moves and not self._controller_successors():
            return {}
        old = {
            "listeners": listeners_setting(self.node).data,
            "advertised.listeners": ",".join(f"{n}://{h}:{p}" for n, h, p in self._advertised()),
        }
        settings = {key: new for key, text in old.items() if (new := self.renamed(text)) != text}
        if self.lacks_advertised_host:
            advertised = self.renamed(old["advertised.listeners"])
            settings["advertised.listeners"] = self.with_host(advertised)
        for key in _NAME_KEYS:
            if (names := [*map(self._new_name, self._entries(key))]) != self._entries(key):
                settings[key] = ",".join(names)
        # A controller needs the protocol of the inter-broker listener if it has its name.
        used = (*self._entries(INTER_BROKER_NAME), *self._controller_successors())
        named = (self.successors.get(name.upper()) for name in used)
        protocols = {move.old.name: move.protocol for move in (*self.moves, *named) if move}
        settings[PROTOCOL_MAP] = ",".join(
            f"{move.name}:{move.protocol}" if move else entry
            for entry in extended_protocol_map(self.node, protocols).split(",")
            for move in [self.successors.get(entry.partition(":")[0].strip().upper())]
        )
        for move in (move for move in self.moves if move.old.is_inter_broker.data):
            if not self._entries(INTER_BROKER_NAME):
                settings[INTER_BROKER_NAME] = move.name
            if move.adds_scram:
                settings["sasl.mechanism.inter.broker.protocol"] = MECHANISM
        return settings | self._credentials()

    def renamed(self, endpoints: str) -> str:
        """Return a list of `NAME://host:port` with the new names; it may contain variables."""
        return re.sub(r"\w[\w-]{0,200}(?=://)", lambda name: self._new_name(name[0]), endpoints)

    def _new_name(self, name: str) -> str:
        move = self.successors.get(name.upper())
        return move.name if move and move.name != move.old.name else name

    def _new_stores(self) -> dict[str, tuple[str, ...]]:
        remote = (self.successors[name] for name in self._controller_successors())
        stores: dict[str, tuple[str, ...]] = {}
        for move in (*self.moves, *remote):
            is_internal = move.is_controller or move.old.is_inter_broker.data
            has_keystore = self._has_keystore() or move.old.protocol.data == "SSL"
            # Only of a new certificate is it known that nodes trust it, and what its subject is.
            is_proven = move.old.protocol.data == "SSL" and move.protocol != "SSL"
            if not has_keystore or (is_internal and not is_proven):
                stores[move.name] = STORES
            elif move.protocol == "SSL" and not has_truststore(move.old):
                stores[move.name] = ("truststore",)
        return stores


@once
def node_targets(cluster: Cluster) -> dict[Node, NodeTarget]:
    """Return the target of each Kafka node; none if the files do not show all listeners."""
    plan = security_plan(cluster)
    if plan is None or not all(shows_listeners(node, _unmapped(node)) for node in plan.nodes):
        return {}
    moves = moves_in_place(cluster)
    by_node: dict[Node, list[ListenerMigration]] = {node: [] for node in plan.nodes}
    for move in moves:
        by_node[move.old.node].append(move)
    successors = {move.old.name: move for move in moves}
    quorum = tuple(move for move in successors.values() if move.is_controller)
    return {node: NodeTarget(node, (*own,), quorum, successors) for node, own in by_node.items()}


def _unmapped(node: Node) -> set[str]:
    """Return the listeners without a protocol, unless any node shows which one was intended."""
    names = {name for name, is_mapped in mapped_names(node) if not is_mapped.or_else(True)}
    return names and names - {
        listener.name
        for peer in node.cluster.nodes
        for listener in listeners(peer)
        if listener.protocol.or_else("PLAINTEXT") != "PLAINTEXT"
        or any(key.startswith(listener.prefix) for key in peer.settings)
    }


def security_target(cluster: Cluster) -> SecurityPlan | None:
    """Return the plan that consists of the `node_targets`, or None without them."""
    plan = security_plan(cluster)
    targets = node_targets(cluster)
    moves = tuple(move for target in targets.values() for move in target.moves)
    return replace(plan, nodes=targets, moves=moves) if plan and targets else None


def authorizer_target(cluster: Cluster) -> dict[str, str]:
    """Return the settings that enforce ACLs. Unknown values are in angle brackets."""
    nodes = (node for node in cluster.nodes if node.software == "kafka")
    classes = (authorization.suitable_authorizer(node).or_else("") for node in nodes)
    plan = security_target(cluster)
    users = "User:<broker-principal>;User:<controller-principal>;User:<administrator>"
    settings = {
        "authorizer.class.name": next(filter(None, classes), "<authorizer-class>"),
        "super.users": plan.final_super_users if plan else users,
    }
    # A running broker hides the value of this key, so `live` can only confirm the default.
    if not cluster.running and (
        plan is None or any(map(authorization.sets_allow_everyone, plan.nodes))
    ):
        settings["allow.everyone.if.no.acl.found"] = "false"
    return settings


@fact
def secured_settings(node: Node) -> str:
    """Return the node's listener settings with TLS and authentication, as lines.

    The result is "" if they are unknown.
    """
    targets = node_targets(node.cluster)
    if node not in targets or not targets[node].moves:
        return ""
    heading = f"# {visible(node.name)}\n" if len(targets) > 1 else ""
    if targets[node].sets_inter_broker_protocol:
        heading += (
            f"# Remove {targets[node].variable(INTER_BROKER_PROTOCOL) or INTER_BROKER_PROTOCOL}.\n"
        )
    return heading + targets[node].lines(targets[node].settings())


@fact
def certificate_mount(node: Node) -> str:
    """Return the mount of the stores in `secured_settings` as YAML, or "" if it needs none."""
    target = node_targets(node.cluster).get(node)
    if target is None or not (target.needs_keystore and target.variable("listeners")):
        return ""
    if platform_of(node.cluster).has_plain_pods:
        return fragment("brokers", "kubernetes-mount", directory=target.files.directory)
    return fragment("brokers", "compose-mount", mount=target.files.mount(node))


@fact
def authorizer_settings(cluster: Cluster) -> str:
    """Return the settings that enforce ACLs once its listeners are secure, as lines."""
    return setting_lines(authorizer_target(cluster))
