"""The security plan without a migration, which findings show and `fix --new` writes."""

import posixpath
import re
from collections.abc import Iterator
from dataclasses import dataclass, replace

from kafkalint.advice.credential_files import CredentialFiles, local_directory
from kafkalint.advice.listener_migration import MECHANISM, ListenerMigration, moves_in_place
from kafkalint.advice.security_plan import (
    STORES,
    NodePlan,
    SecurityPlan,
    security_plan,
    setting_lines,
    shows_listeners,
)
from kafkalint.core import paths
from kafkalint.core.regex import regex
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
from kafkalint.model.facts.settings import text_of

INTER_BROKER_PROTOCOL = "security.inter.broker.protocol"
INTER_BROKER_NAME = "inter.broker.listener.name"
_GENERATED_DIRECTORY = regex(r"tls/[\w-]+")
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
        return {
            **self._renamed_endpoints(),
            **self._renamed_references(),
            PROTOCOL_MAP: self._protocol_map(),
            **self._inter_broker_settings(),
            **self._credentials(),
        }

    def _renamed_endpoints(self) -> dict[str, str]:
        bound = listeners_setting(self.node).data
        advertised = ",".join(f"{name}://{host}:{port}" for name, host, port in self._advertised())
        settings = {}
        for key, endpoints in (("listeners", bound), ("advertised.listeners", advertised)):
            renamed = self.renamed(endpoints)
            if renamed != endpoints:
                settings[key] = renamed
        if self.lacks_advertised_host:
            settings["advertised.listeners"] = self.with_host(self.renamed(advertised))
        return settings

    def _renamed_references(self) -> dict[str, str]:
        """Return the new values of the settings that refer to a renamed listener."""
        settings = {}
        for key in _NAME_KEYS:
            old_names = self._entries(key)
            new_names = [self._new_name(name) for name in old_names]
            if new_names != old_names:
                settings[key] = ",".join(new_names)
        return settings

    def _protocol_map(self) -> str:
        protocols = {move.old.name: move.protocol for move in self.moves}
        # A controller needs the protocol of the inter-broker listener if it has its name.
        for name in (*self._entries(INTER_BROKER_NAME), *self._controller_successors()):
            if move := self.successors.get(name.upper()):
                protocols[move.old.name] = move.protocol

        entries = []
        for entry in extended_protocol_map(self.node, protocols).split(","):
            move = self.successors.get(entry.partition(":")[0].strip().upper())
            entries.append(f"{move.name}:{move.protocol}" if move else entry)
        return ",".join(entries)

    def _inter_broker_settings(self) -> dict[str, str]:
        settings = {}
        for move in self.moves:
            if not move.old.is_inter_broker.is_true:
                continue
            if not self._entries(INTER_BROKER_NAME):
                settings[INTER_BROKER_NAME] = move.name
            if move.adds_scram:
                settings["sasl.mechanism.inter.broker.protocol"] = MECHANISM
        return settings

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
            has_keystore = self._has_keystore() or move.old.protocol.or_else(None) == "SSL"
            # Only of a new certificate is it known that nodes trust it, and what its subject is.
            is_proven = move.old.protocol.or_else(None) == "SSL" and move.protocol != "SSL"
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
    return {
        node: NodeTarget(node, (*node_moves,), quorum, successors)
        for node, node_moves in by_node.items()
    }


def _unmapped(node: Node) -> set[str]:
    """Return the listeners without a protocol, unless any node shows which one was intended."""
    names = {name for name, is_mapped in mapped_names(node) if is_mapped.is_false}
    if not names:
        return names
    for peer in node.cluster.nodes:
        for listener in listeners(peer):
            has_settings = any(key.startswith(listener.prefix) for key in peer.settings)
            if has_settings or listener.protocol.or_else("PLAINTEXT") != "PLAINTEXT":
                names.discard(listener.name)
    return names


def security_target(cluster: Cluster) -> SecurityPlan | None:
    """Return the plan that consists of the `node_targets`, or None without them."""
    plan = security_plan(cluster)
    targets = node_targets(cluster)
    moves = tuple(move for target in targets.values() for move in target.moves)
    return replace(plan, nodes=targets, moves=moves) if plan and targets else None


@dataclass(frozen=True)
class _WrittenTarget(NodePlan):
    """A node that already has the settings of its target, and perhaps no certificate yet."""

    @property
    def needs_keystore(self) -> bool:
        return True

    @property
    def files(self) -> CredentialFiles:
        return replace(super().files, is_bitnami=self.is_bitnami)

    @property
    def directory_argument(self) -> str:
        """The directory that it mounts; the copy of a service may keep that of the original."""
        project = posixpath.dirname(self.node.anchor.path)
        for mount in self.node.container.mounts if self.node.container else ():
            if mount.target.or_else("") == self.files.directory:
                return paths.relative(mount.source.or_else(""), project)
        return local_directory(self.node)

    @property
    def has_generated_stores(self) -> bool:
        location = text_of(self.node, "ssl.keystore.location").or_else("")
        is_in_project = _GENERATED_DIRECTORY.fullmatch(self.directory_argument) is not None
        return is_in_project and location == self.files.path("keystore")


def written_target(cluster: Cluster, *, has_scram: bool) -> SecurityPlan | None:
    """Return the plan that an earlier `fix --new` wrote, including the nodes added since then.

    Its moves lead from each secure listener to itself. The result is None unless all nodes use the
    stores of the certificate script. `has_scram` is whether that script has SCRAM passwords.
    """
    plan = security_target(cluster)
    if plan is None or plan.moves:
        return None
    targets: dict[Node, NodePlan] = {}
    for node in plan.nodes:
        target = _WrittenTarget(node, tuple(_written_moves(node, has_scram)), ())
        if not target.has_generated_stores:
            return None
        targets[node] = target
    moves = tuple(move for target in targets.values() for move in target.moves)
    return replace(plan, nodes=targets, moves=moves)


def _written_moves(node: Node, has_scram: bool) -> Iterator[ListenerMigration]:
    for listener in listeners(node):
        protocol = listener.protocol.or_else("")
        mechanisms = text_of(node, f"{listener.prefix}sasl.enabled.mechanisms").or_else("")
        keeps_sasl = protocol == "SASL_SSL" and not (has_scram and mechanisms == MECHANISM)
        port = listener.advertised_port.or_else(0) or listener.port.or_else(0)
        move = ListenerMigration(listener, port, listener.name, port, None, keeps_sasl)
        if move.protocol == protocol:
            yield move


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
    target = targets.get(node)
    if target is None or not target.moves:
        return ""
    heading = f"# {visible(node.name)}\n" if len(targets) > 1 else ""
    if target.sets_inter_broker_protocol:
        name = target.variable(INTER_BROKER_PROTOCOL) or INTER_BROKER_PROTOCOL
        heading += f"# Remove {name}.\n"
    return heading + target.lines(target.settings())


@fact
def certificate_mount(node: Node) -> str:
    """Return the mount of the stores in `secured_settings`, or "" if it needs none."""
    target = node_targets(node.cluster).get(node)
    if target is None or not (target.needs_keystore and target.variable("listeners")):
        return ""
    if node.machine is not None:
        return f"-v {target.files.mount(node)}"
    if platform_of(node.cluster).has_plain_pods:
        return fragment("brokers", "kubernetes-mount", directory=target.files.directory)
    return fragment("brokers", "compose-mount", mount=target.files.mount(node))


@fact
def authorizer_settings(cluster: Cluster) -> str:
    """Return the settings that enforce ACLs once its listeners are secure, as lines."""
    return setting_lines(authorizer_target(cluster))
