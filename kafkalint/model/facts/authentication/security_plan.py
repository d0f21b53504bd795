"""The data of the security runbook: what each node changes to get TLS, SCRAM and ACLs.

The wording is in `rules/authentication/no-client-authentication.yaml`. Properties that end in
`_settings` are `key=value` lines, and those that end in `_argument` are quoted for a shell.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from kafkalint.core import shell_words
from kafkalint.core.visible import visible
from kafkalint.knowledge import versions
from kafkalint.model import Cluster, Listener, Node
from kafkalint.model.facts import authorization, fact, once
from kafkalint.model.facts.authentication.clients import requires_authentication
from kafkalint.model.facts.encryption import unencrypted_controller_listeners
from kafkalint.model.facts.listeners.migration import (
    MECHANISM,
    ListenerMigration,
    moves,
    protocol_map,
)
from kafkalint.model.facts.listeners.resolution import (
    Endpoint,
    controller_listener_names,
    endpoints,
    listeners,
    listeners_setting,
)
from kafkalint.model.facts.listeners.security_protocols import KEY as PROTOCOL_MAP
from kafkalint.model.facts.nodes import OPERATORS, is_kraft
from kafkalint.model.facts.settings.resolution import (
    effective_for,
    has_mounted_config,
    image_family,
    is_set,
    text_of,
    variable_of,
)
from kafkalint.syntax.placeholders import split_list

_NODE_USER = "kafka-node"
_ADMIN_USER = "kafka-admin"
_JAAS_KEY = f"{MECHANISM.lower()}.sasl.jaas.config"
_JAAS = (
    "org.apache.kafka.common.security.scram.ScramLoginModule required"
    f' username="{_NODE_USER}" password="<node-password>";'
)
_ADVERTISED = "advertised.listeners"
_CONTROLLER_NAMES = "controller.listener.names"
_QUORUM_KEYS = ("controller.quorum.voters", "controller.quorum.bootstrap.servers")
_WILDCARDS = ("", "0.0.0.0", "::")


@dataclass(frozen=True)
class NodePlan:
    """The changes of one node in each phase of the migration.

    Attributes:
        moves: The migrations of the node's listeners.
        quorum_moves: The migrations of all controller listeners, which every node connects to.
    """

    node: Node
    moves: tuple[ListenerMigration, ...]
    quorum_moves: tuple[ListenerMigration, ...]

    @property
    def added(self) -> tuple[ListenerMigration, ...]:
        """The moves whose successor the node does not have yet."""
        return tuple(move for move in self.moves if move.existing is None)

    @property
    def scram_listeners(self) -> tuple[str, ...]:
        """The names of the listeners with SCRAM that it adds."""
        return tuple(move.name for move in self.added if not move.is_controller)

    @property
    def is_bitnami(self) -> bool:
        """Whether Bitnami's image generates its configuration."""
        family = image_family(self.node)
        variable = self._variable("listeners")
        return bool(family and family.is_known) and variable.startswith("KAFKA_CFG_")

    @property
    def needs_downtime(self) -> bool:
        """Whether the controller listener is replaced at once: Bitnami's image rejects two."""
        return self.is_bitnami and bool(self._controller_successors())

    @property
    def can_set_jaas(self) -> bool:
        """Whether it can take sasl.jaas.config: some images have no variables for such keys."""
        key = f"listener.name.secure.{_JAAS_KEY}"
        return not self._variable("listeners") or bool(self._variable(key))

    @property
    def can_create_users(self) -> bool:
        """Whether its version may accept SCRAM users through a broker (KIP-554, KIP-900)."""
        oldest = "3.5" if is_kraft(self.node).or_else(False) else "2.7"
        return bool(versions.at_least(self.node.version, oldest).or_else(True))

    @property
    def is_adding(self) -> bool:
        """Whether the node's configuration still lacks a successor listener."""
        return bool(self._new_protocols())

    @property
    def needs_keystore(self) -> bool:
        """Whether it lacks a keystore that the successors could use."""
        keys = ("ssl.keystore.location", "ssl.keystore.key")
        return self.is_adding and not any(key in self.node.settings for key in keys)

    @property
    def store_directory(self) -> str:
        """The directory of its new keystore and truststore."""
        return "/opt/bitnami/kafka/config/certs" if self.is_bitnami else "/etc/kafka/secrets"

    @property
    def keystore(self) -> str:
        """The file name of its new keystore. Bitnami's image accepts no other name."""
        return "kafka.keystore.jks" if self.is_bitnami else f"{_NODE_USER}.keystore.p12"

    @property
    def truststore(self) -> str:
        """The file name of its new truststore."""
        return self.keystore.replace("keystore", "truststore")

    @property
    def directory_argument(self) -> str:
        """The directory in which its certificate is prepared."""
        return "tls/" + re.sub(
            r"[^A-Za-z0-9_-]", "-", self.node.name.removesuffix("/server.properties")
        )

    @property
    def hosts_argument(self) -> str:
        """The subjectAltName extension with every name under which the node is reached."""
        hosts = [
            _host(listener) for listener in listeners(self.node) if not listener.is_controller.data
        ]
        for candidate in listeners(self.node):
            if candidate.is_controller.data:
                hosts += self._controller_hosts(candidate)
        names = (
            f"{'IP' if re.fullmatch(r'[0-9.]+|.*:.*', host) else 'DNS'}:{host}" for host in hosts
        )
        return shell_words.quote(f"subjectAltName={','.join(dict.fromkeys(names))}")

    @property
    def credential_settings(self) -> str:
        """The stores and the authentication of the successors."""
        settings = self._stores() if self.needs_keystore else {}
        for move in self.added:
            if move.is_controller:
                settings[f"{move.prefix}ssl.client.auth"] = "required"
                continue
            settings[f"{move.prefix}sasl.enabled.mechanisms"] = MECHANISM
            if self.can_set_jaas:
                settings[f"{move.prefix}{_JAAS_KEY}"] = _JAAS
        return _lines(settings)

    @property
    def addition_settings(self) -> str:
        """The listeners with their successors beside them."""
        later = tuple(self._controller_successors().values()) if self.needs_downtime else ()
        return _lines(self._listeners(without=later)) if self.is_adding else ""

    @property
    def switch_settings(self) -> str:
        """The settings that make the node connect to the successors."""
        settings = self._switch()
        if self.needs_downtime:
            settings |= self._listeners(without=tuple(self._controller_successors()))
        return _lines(settings)

    @property
    def removal_settings(self) -> str:
        """The listeners without the insecure ones."""
        return _lines(self._final_listeners())

    @property
    def final_settings(self) -> str:
        """All settings that differ once the listeners have moved."""
        return f"{_lines(self._switch() | self._final_listeners())}\n{self.credential_settings}"

    @property
    def sets_inter_broker_protocol(self) -> bool:
        """Whether it has the setting that conflicts with its new inter.broker.listener.name."""
        is_moving = any(move.old.is_inter_broker.data for move in self.moves)
        return is_moving and is_set(self.node, "security.inter.broker.protocol")

    def principals(self) -> list[str]:
        """Return the principals with which it connects to other nodes after the migration."""
        moved = {move.old.name for move in self.moves}
        principals = []
        for listener in listeners(self.node):
            if listener.is_inter_broker.data:
                current = authorization.broker_principal(self.node).or_else(
                    "User:<broker-principal>"
                )
                principals.append(f"User:{_NODE_USER}" if listener.name in moved else str(current))
            elif listener.is_controller.data:
                store = str(effective_for(listener, "ssl.keystore.location").or_else(""))
                is_issued = self.needs_keystore and listener.name in moved
                is_issued |= listener.name.endswith("TLS") and f"/{_NODE_USER}.keystore" in store
                if is_issued:
                    principals.append(f"User:CN={_NODE_USER}")
                elif not any(move.old is listener and move.existing for move in self.moves):
                    principals.append("User:<controller-principal>")
        if self.quorum_moves and self.needs_keystore:
            principals.append(f"User:CN={_NODE_USER}")
        return principals

    def _variable(self, key: str) -> str:
        reads_file = self.node.ignores_environment or has_mounted_config(self.node)
        return "" if reads_file else variable_of(self.node, key)

    def _entries(self, key: str) -> list[str]:
        value = self.node.settings.get(key)
        text = value.or_else("") if value is not None else ""
        return [entry.strip() for entry in split_list(text or "") if entry.strip()]

    def _controller_hosts(self, listener: Listener) -> list[str]:
        ids = self._entries("node.id") or self._entries("broker.id")
        voters = (entry.partition("@") for entry in self._entries(_QUORUM_KEYS[0]))
        hosts = [address.rpartition(":")[0].strip("[]") for id, _, address in voters if id in ids]
        advertised = _host(listener)
        return hosts if hosts and advertised == "<host>" else [*hosts, advertised]

    def _controller_successors(self) -> dict[str, str]:
        names = controller_listener_names(self.node).or_else(()) or ()
        return {move.old.name: move.name for move in self.quorum_moves if move.old.name in names}

    def _controller_names(self) -> list[str]:
        names = controller_listener_names(self.node).or_else(()) or ()
        return list(dict.fromkeys((*names, *self._controller_successors().values())))

    def _new_protocols(self) -> dict[str, str]:
        present = controller_listener_names(self.node).or_else(()) or ()
        remote = {name: "SSL" for name in self._controller_names() if name not in present}
        return {move.name: move.protocol for move in self.added} | remote

    def _stores(self) -> dict[str, str]:
        # Settings for the whole node would also change listeners that have stores already.
        has_stores = any(re.search(r"ssl\.(key|trust)store", key) for key in self.node.settings)
        prefixes = [f"listener.name.{name.lower()}." for name in self._new_protocols()]
        return {
            f"{prefix}ssl.{store}.{key}": value
            for prefix in (prefixes if has_stores else [""])
            for store, file in (("keystore", self.keystore), ("truststore", self.truststore))
            for key, value in (
                ("type", "PKCS12"),
                ("location", f"{self.store_directory}/{file}"),
                ("password", "<store-password>"),
            )
        }

    def _advertised(self) -> tuple[Endpoint, ...]:
        if entries := self._entries(_ADVERTISED):
            return endpoints(",".join(entries))
        return tuple(  # from advertised.host.name, before Kafka 3.0
            Endpoint(
                listener.name, _host(listener), str(listener.advertised_port.or_else("<port>"))
            )
            for listener in listeners(self.node)
            if (listener.advertised_host.data, listener.advertised_port.data)
            != (listener.host.data, listener.port.data)
        )

    def _with_successors(self, points: tuple[Endpoint, ...]) -> list[str]:
        hosts = {point.name: point.host for point in points}
        successors = (
            Endpoint(move.name, hosts[move.old.name], str(move.port))
            for move in self.added
            if move.old.name in hosts
        )
        return [f"{name}://{host}:{port}" for name, host, port in (*points, *successors)]

    def _listeners(self, without: tuple[str, ...]) -> dict[str, str]:
        lists = {PROTOCOL_MAP: protocol_map(self.node, self._new_protocols()).split(",")}
        if self.moves:
            bound = self._with_successors(endpoints(listeners_setting(self.node).data))
            lists = {
                "listeners": bound,
                _ADVERTISED: self._with_successors(self._advertised()),
            } | lists
        if self._controller_successors():
            lists[_CONTROLLER_NAMES] = self._controller_names()
        return {
            key: ",".join(
                entry.strip()
                for entry in entries
                if entry.partition(":")[0].strip().upper() not in without
            )
            for key, entries in lists.items()
            if entries
        }

    def _final_listeners(self) -> dict[str, str]:
        successors = {move.old.name: move.name for move in self.moves}
        successors |= self._controller_successors()
        if not successors:
            return {}
        settings = self._listeners(without=tuple(successors))
        if early := self._entries("early.start.listeners"):
            settings["early.start.listeners"] = ",".join(
                successors.get(name, name) for name in early
            )
        return settings

    def _switch(self) -> dict[str, str]:
        settings = {}
        for move in self.moves:
            if move.old.is_inter_broker.data:
                settings["inter.broker.listener.name"] = move.name
                settings["sasl.mechanism.inter.broker.protocol"] = MECHANISM
            if move.old.name in self._entries("control.plane.listener.name"):
                settings["control.plane.listener.name"] = move.name
        names = self._controller_names()
        # Nodes connect through the first controller listener.
        if names and (successor := self._controller_successors().get(names[0])):
            settings[_CONTROLLER_NAMES] = ",".join(dict.fromkeys((successor, *names)))
            ports = {str(move.old_port): move.port for move in self.quorum_moves}
            for key in filter(self.node.settings.__contains__, _QUORUM_KEYS):
                entries = (entry.rpartition(":") for entry in self._entries(key))
                moved = (
                    f"{host or '<host>'}:{ports.get(port, '<port>')}" for host, _, port in entries
                )
                settings[key] = ",".join(moved) or "<controllers-with-new-ports>"
        return settings


@dataclass(frozen=True)
class SecurityPlan:
    """The changes of a cluster whose Kafka settings the user writes.

    Attributes:
        is_known: Whether the files show the listeners and the protocols of every node.
        lacks_controllers: Whether controllers that have to change are not in the files.
    """

    nodes: Mapping[Node, NodePlan]
    moves: tuple[ListenerMigration, ...]
    is_known: bool
    lacks_controllers: bool

    @property
    def old_listeners(self) -> tuple[str, ...]:
        """The names of the listeners that are removed."""
        return tuple(dict.fromkeys(move.old.name for move in self.moves))

    @property
    def new_ports(self) -> tuple[int, ...]:
        """The ports of the listeners that are added."""
        return tuple(sorted({move.port for move in self.moves if move.existing is None}))

    @property
    def client_addresses(self) -> str:
        """For each listener that clients leave, a comment and the new bootstrap.servers."""
        groups: dict[str, list[str]] = {}
        for move in self._broker_moves():
            heading = visible(f"# {move.old.name} -> {move.name} ({move.protocol})")
            groups.setdefault(heading, []).append(_address(move.old, move.port))
        return "\n".join(
            f"{heading}\n{_lines({'bootstrap.servers': ','.join(dict.fromkeys(addresses))})}"
            for heading, addresses in groups.items()
        )

    @property
    def adds_scram(self) -> bool:
        """Whether any node adds a listener with SCRAM."""
        return any(plan.scram_listeners for plan in self.nodes.values())

    @property
    def current_connection_argument(self) -> str:
        """The options with which Kafka's tools connect before the migration."""
        move = min(self._broker_moves(), key=lambda move: not move.old.is_inter_broker.data)
        words = ["--bootstrap-server", _address(move.old, move.old_port)]
        if move.old.protocol.data != "PLAINTEXT":
            words += ["--command-config", "<current-admin-properties>"]
        return shell_words.join(words)

    @property
    def connection_argument(self) -> str:
        """The options with which Kafka's tools connect as the administrator afterwards."""
        ordered = sorted(
            self._broker_moves(),
            key=lambda move: (move.existing is not None, not move.old.is_inter_broker.data),
        )
        addresses = [_address(move.old, move.port) for move in ordered] or [
            _address(listener, listener.advertised_port.or_else(0) or 0)
            for node in self.nodes
            for listener in listeners(node)
            if listener.is_client.data
        ]
        address = next(iter(addresses), "<host>:<port>")
        return shell_words.join(
            ["--bootstrap-server", address, "--command-config", "admin.properties"]
        )

    @property
    def super_users(self) -> str:
        """The current super users, the nodes and the administrator."""
        users: list[str] = []
        for node, plan in self.nodes.items():
            written = text_of(node, "super.users")
            is_hidden = written.is_unknown or written.sensitive
            users += (
                ["<current-super-users>"] if is_hidden else authorization.super_users(node).data
            )
            users += plan.principals()
        users.append(f"User:{_ADMIN_USER if self.adds_scram else '<administrator>'}")
        return ";".join(dict.fromkeys(users))

    @property
    def final_super_users(self) -> str:
        """The super users without User:ANONYMOUS."""
        return ";".join(
            user for user in self.super_users.split(";") if user != authorization.ANONYMOUS
        )

    def _broker_moves(self) -> Iterable[ListenerMigration]:
        return (move for move in self.moves if not move.is_controller)


@once
def security_plan(cluster: Cluster) -> SecurityPlan | None:
    """Return the plan; None if the cluster's listeners are not configured by Kafka's settings."""
    nodes = [node for node in cluster.nodes if node.software == "kafka"]
    if not nodes or cluster.managed or cluster.running or cluster.platform in (*OPERATORS, "helm"):
        return None
    is_known = all(map(_shows_listeners, nodes))
    planned = moves(cluster) if is_known else ()
    by_node: dict[Node, list[ListenerMigration]] = {node: [] for node in nodes}
    for move in planned:
        by_node[move.old.node].append(move)
    quorum = tuple(move for move in planned if move.is_controller)
    return SecurityPlan(
        {node: NodePlan(node, tuple(node_moves), quorum) for node, node_moves in by_node.items()},
        planned,
        is_known,
        any(unencrypted_controller_listeners(node).or_else(()) for node in nodes),
    )


@fact
def secured_settings(node: Node) -> str:
    """Return the node's listener settings with TLS and authentication, as lines.

    The result is "" if they are unknown.
    """
    plan = security_plan(node.cluster)
    if plan is None or node not in plan.nodes or not plan.nodes[node].moves:
        return ""
    heading = f"# {visible(node.name)}\n" if len(plan.nodes) > 1 else ""
    return heading + plan.nodes[node].final_settings


@fact
def authorizer_settings(cluster: Cluster) -> str:
    """Return the settings that enforce ACLs once its listeners are secure, as lines."""
    nodes = (node for node in cluster.nodes if node.software == "kafka")
    classes = (authorization.suitable_authorizer(node).or_else("") for node in nodes)
    plan = security_plan(cluster)
    users = "User:<broker-principal>;User:<controller-principal>;User:<administrator>"
    return _lines(
        {
            "authorizer.class.name": next(filter(None, classes), "<authorizer-class>"),
            "super.users": plan.final_super_users if plan and plan.is_known else users,
            "allow.everyone.if.no.acl.found": "false",
        }
    )


def _shows_listeners(node: Node) -> bool:
    keys = (_ADVERTISED, PROTOCOL_MAP)
    lists = [listeners_setting(node), *(node.settings[key] for key in keys if key in node.settings)]
    return (
        all(value.is_known and not value.sensitive for value in lists)
        and bool(endpoints(lists[0].data))
        and all(
            value.is_known
            for listener in listeners(node)
            for value in (
                requires_authentication(listener),
                listener.is_controller,
                listener.is_inter_broker,
            )
        )
    )


def _host(listener: Listener) -> str:
    host = listener.host if listener.advertised_host.is_absent else listener.advertised_host
    return "<host>" if host.or_else("") in _WILDCARDS else host.data


def _address(listener: Listener, port: int) -> str:
    host = _host(listener)
    return f"{f'[{host}]' if ':' in host else host}:{port or '<port>'}"


def _lines(settings: Mapping[str, str]) -> str:
    return "\n".join(visible(f"{key}={value}") for key, value in settings.items())
