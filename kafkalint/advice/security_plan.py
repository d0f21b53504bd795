"""The security runbook's data: what each node changes to get TLS, authentication and ACLs.

The wording is in `rules/authentication/no-client-authentication.yaml`. Properties that end in
`_settings` are `key=value` lines, and those that end in `_argument` are quoted for a shell.
"""

import re
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass

from kafkalint.advice.compose_commands import (
    command_for,
    has_tracked_env_file,
    in_project_directory,
)
from kafkalint.advice.credential_files import (
    ADMIN_FILE_PLACEHOLDER,
    ADMIN_USER,
    CREATED_ADMIN_FILE,
    NODE_USER,
    CredentialFiles,
    certificate_command,
    local_directory,
    scram_user_commands,
)
from kafkalint.advice.listener_migration import MECHANISM, ListenerMigration, moves
from kafkalint.core import shell_words
from kafkalint.core.hosts import is_address
from kafkalint.core.visible import visible
from kafkalint.knowledge.targets import fragment
from kafkalint.model import Cluster, Container, Listener, Node, platform_of
from kafkalint.model.addresses import split_address, voter_host
from kafkalint.model.facts import authorization, once
from kafkalint.model.facts.authentication import requires_authentication
from kafkalint.model.facts.encryption import unencrypted_controller_listeners
from kafkalint.model.facts.listeners.container_ports import has_own_network, host_name
from kafkalint.model.facts.listeners.resolution import (
    PROTOCOL_MAP,
    Endpoint,
    controller_listener_names,
    endpoints,
    extended_protocol_map,
    listeners,
    listeners_setting,
)
from kafkalint.model.facts.settings import (
    effective_for,
    has_mounted_config,
    image_family,
    is_set,
    text_of,
    variable_of,
)
from kafkalint.syntax.placeholders import HIDDEN_COMMAND, split_list

_JAAS_KEY = f"{MECHANISM.lower()}.sasl.jaas.config"
_LOGIN_MODULE = "org.apache.kafka.common.security.scram.ScramLoginModule"
_FILE_PROVIDER = "org.apache.kafka.common.config.provider.FileConfigProvider"
STORES = ("keystore", "truststore")
_ADVERTISED = "advertised.listeners"
_CONTROLLER_NAMES = "controller.listener.names"
_QUORUM_KEYS = ("controller.quorum.voters", "controller.quorum.bootstrap.servers")
_UNKNOWN_PRINCIPAL = "User:<node-principal>"
_WILDCARDS = ("", "0.0.0.0", "::")

_EVERYONE = (
    "--allow-principal 'User:*' --operation All --topic '*' --group '*' --transactional-id '*'"
)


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
    def adds_scram(self) -> bool:
        """Whether it adds a listener with SCRAM."""
        return any(move.adds_scram for move in self.moves)

    @property
    def is_bitnami(self) -> bool:
        """Whether Bitnami's image generates its configuration."""
        family = image_family(self.node)
        variable = self.variable("listeners")
        return bool(family and family.is_known) and variable.startswith("KAFKA_CFG_")

    @property
    def needs_downtime(self) -> bool:
        """Whether the controller listener is replaced at once: Bitnami's image rejects two."""
        return self.is_bitnami and bool(self._controller_successors())

    @property
    def is_adding(self) -> bool:
        """Whether the node's configuration still lacks a successor listener."""
        return bool(self._new_protocols())

    @property
    def needs_keystore(self) -> bool:
        """Whether it lacks a keystore that the successors could use."""
        return bool(self._new_stores())

    @property
    def files(self) -> CredentialFiles:
        """The names under which it finds its stores and passwords."""
        is_compose = platform_of(self.node.cluster).runs_on_docker
        location = self.node.settings.get("ssl.keystore.location")
        return CredentialFiles(
            self.is_bitnami and location is None, is_compose and bool(self.variable("listeners"))
        )

    @property
    def directory_argument(self) -> str:
        """The directory in which its certificate is prepared."""
        return local_directory(self.node)

    @property
    def certificate_names(self) -> str:
        """The subjectAltName extension with every name under which the node is reached."""
        container = self.node.container
        hosts = []
        is_compose = container is not None and platform_of(self.node.cluster).is_single_host
        for listener in listeners(self.node):
            if not listener.is_controller.data:
                hosts.append(_host(listener))
                continue
            controller_hosts = self._controller_hosts(listener)
            if controller_hosts != ["<host>"] or not is_compose:
                hosts += controller_hosts
        if container is not None:  # Health checks and other containers use these.
            hosts += [*(container.names if is_compose else ()), "localhost", "127.0.0.1"]
        return ",".join(dict.fromkeys(_alternative_name(host) for host in hosts))

    @property
    def reads_password_file(self) -> bool:
        """Whether its new settings refer to a file of passwords."""
        return (self.needs_keystore or self.adds_scram) and not self.files.uses_variable

    @property
    def credential_settings(self) -> str:
        """The stores and the authentication of the successors."""
        return self.lines(self._credentials())

    @property
    def addition_settings(self) -> str:
        """The listeners with their successors beside them."""
        later = tuple(self._controller_successors().values()) if self.needs_downtime else ()
        return self.lines(self._listeners(without=later)) if self.is_adding else ""

    @property
    def switch_settings(self) -> str:
        """The settings that make the node connect to the successors."""
        settings = self._switch()
        if self.needs_downtime:
            settings |= self._listeners(without=tuple(self._controller_successors()))
        return self.lines(settings)

    @property
    def removal_settings(self) -> str:
        """The listeners without the insecure ones."""
        return self.lines(self._final_listeners())

    @property
    def sets_inter_broker_protocol(self) -> bool:
        """Whether it has the setting that conflicts with its new inter.broker.listener.name."""
        is_moving = any(move.old.is_inter_broker.data for move in self.moves)
        return is_moving and is_set(self.node, "security.inter.broker.protocol")

    def lines(self, settings: Mapping[str, str]) -> str:
        """Return `key=value` lines, and comments for the settings that its start command sets."""
        lines = []
        for key, value in settings.items():
            if key not in self.node.scripted_keys:
                lines.append(setting_lines({key: value}))
                continue
            shown = value.replace(HIDDEN_COMMAND, "<current-expression>")
            lines.append(visible(f"# In the start command or script, set {key} to {shown}"))
        return "\n".join(lines)

    def principals(self) -> list[str]:
        """Return the principals with which it connects to other nodes after the migration."""
        moved = {move.old.name: move for move in self.moves}
        principals = []
        for listener in listeners(self.node):
            move = moved.get(listener.name)
            if not (listener.is_inter_broker.data or listener.is_controller.data):
                continue
            if move is None or move.keeps_sasl:
                principals.append(self._current_principal(listener))
            elif move.protocol == "SASL_SSL":
                principals.append(f"User:{NODE_USER}")
            elif move.existing is not None:
                principals.append(self._current_principal(move.existing))
            else:
                principals.append(self._certificate_principal(self.needs_keystore))
        return principals

    def _current_principal(self, listener: Listener) -> str:
        if listener.protocol.or_else(None) == "SSL":
            path = effective_for(listener, "ssl.keystore.location").or_else("")
            store_type = effective_for(listener, "ssl.keystore.type").or_else("")
            is_issued = path == CredentialFiles(self.is_bitnami, False).path("keystore")
            return self._certificate_principal(is_issued and store_type == "PKCS12")
        if listener.is_controller.data:
            return str(authorization.controller_principal(listener).or_else(_UNKNOWN_PRINCIPAL))
        return str(authorization.broker_principal(self.node).or_else(_UNKNOWN_PRINCIPAL))

    def _certificate_principal(self, is_issued: bool) -> str:
        keys = ("ssl.principal.mapping.rules", "principal.builder.class")
        is_mapped = any(key.endswith(keys) for key in self.node.settings)
        return f"User:CN={NODE_USER}" if is_issued and not is_mapped else _UNKNOWN_PRINCIPAL

    def variable(self, key: str) -> str:
        """Return the variable that sets `key`, or "" if the node reads a file instead."""
        reads_file = self.node.ignores_environment or has_mounted_config(self.node)
        return "" if reads_file else variable_of(self.node, key)

    def _entries(self, key: str) -> list[str]:
        value = self.node.settings.get(key)
        text = value.or_else("") if value is not None else ""
        return [entry.strip() for entry in split_list(text or "") if entry.strip()]

    def _controller_hosts(self, listener: Listener) -> list[str]:
        ids = self._entries("node.id") or self._entries("broker.id")
        voters = (entry.partition("@") for entry in self._entries(_QUORUM_KEYS[0]))
        hosts = [voter_host(address).strip("[]") for id, _, address in voters if id in ids]
        advertised = _host(listener)
        return hosts if hosts and advertised == "<host>" else [*hosts, advertised]

    def _controller_successors(self) -> dict[str, str]:
        names = controller_listener_names(self.node).or_else(())
        return {move.old.name: move.name for move in self.quorum_moves if move.old.name in names}

    def _controller_names(self) -> list[str]:
        names = controller_listener_names(self.node).or_else(())
        return list(dict.fromkeys((*names, *self._controller_successors().values())))

    def _new_protocols(self) -> dict[str, str]:
        present = controller_listener_names(self.node).or_else(())
        remote = {name: "SSL" for name in self._controller_names() if name not in present}
        return {move.name: move.protocol for move in self.added} | remote

    def _has_keystore(self) -> bool:
        return not {"ssl.keystore.location", "ssl.keystore.key"}.isdisjoint(self.node.settings)

    def _new_stores(self) -> dict[str, tuple[str, ...]]:
        """Return the stores that each successor needs, by listener name."""
        return {} if self._has_keystore() else dict.fromkeys(self._new_protocols(), STORES)

    def _credentials(self) -> dict[str, str]:
        settings = {}
        providers = self._entries("config.providers")
        if self.reads_password_file and "file" not in providers:
            settings["config.providers"] = ",".join((*providers, "file"))
            settings["config.providers.file.class"] = _FILE_PROVIDER
        # Settings for the whole node would also change listeners that have stores already.
        has_stores = any(re.search(r"ssl\.(key|trust)store", key) for key in self.node.settings)
        for name, stores in self._new_stores().items():
            prefix = f"listener.name.{name.lower()}." if has_stores else ""
            settings |= {prefix + key: text for key, text in self.files.settings(stores).items()}
            if "keystore" in stores and "ssl.key.password" in self.node.settings:
                settings[f"{prefix}ssl.key.password"] = self.files.password("store")
        for move in self.added:
            if move.adds_scram:
                settings[f"{move.prefix}sasl.enabled.mechanisms"] = MECHANISM
                settings[f"{move.prefix}{_JAAS_KEY}"] = (
                    f'{_LOGIN_MODULE} required username="{NODE_USER}"'
                    f' password="{self.files.password("node")}";'
                )
            elif move.protocol == "SSL":
                key = f"{move.prefix}ssl.client.auth"
                is_settable = self.variable(key) or not self.variable("listeners")
                settings[key if is_settable else "ssl.client.auth"] = "required"
        return settings

    @property
    def lacks_advertised_host(self) -> bool:
        """Whether a listener should advertise the service: no certificate has a container ID."""
        hosts = (move.old.advertised_host for move in self.moves if not move.is_controller)
        return bool(_service_host(self.node)) and any(host.or_else(None) == "" for host in hosts)

    def with_host(self, advertised: str) -> str:
        """Return advertised listeners with the name of the service in place of empty hosts."""
        return advertised.replace("://:", f"://{_service_host(self.node)}:")

    def _advertised(self) -> tuple[Endpoint, ...]:
        if entries := self._entries(_ADVERTISED):
            return endpoints(",".join(entries))
        if self.lacks_advertised_host:
            controllers = self._controller_names()
            bound = endpoints(listeners_setting(self.node).data)
            return tuple(point for point in bound if point.name not in controllers)
        return tuple(  # from advertised.host.name, before Kafka 3.0
            Endpoint(
                listener.name, _host(listener), listener.advertised_port.map(str).or_else("<port>")
            )
            for listener in listeners(self.node)
            if (listener.advertised_host.or_else(None), listener.advertised_port.or_else(None))
            != (listener.host.or_else(None), listener.port.or_else(None))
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
        lists = {PROTOCOL_MAP: extended_protocol_map(self.node, self._new_protocols()).split(",")}
        if self.moves:
            bound = self._with_successors(endpoints(listeners_setting(self.node).data))
            lists = {
                "listeners": bound,
                _ADVERTISED: [*map(self.with_host, self._with_successors(self._advertised()))],
            } | lists
        if self._controller_successors():
            lists[_CONTROLLER_NAMES] = self._controller_names()
        return {
            key: _without_listeners(entries, without) for key, entries in lists.items() if entries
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
            if move.old.is_inter_broker.data and move.protocol == "SASL_SSL":
                settings["sasl.mechanism.inter.broker.protocol"] = MECHANISM
            if move.old.name in self._entries("control.plane.listener.name"):
                settings["control.plane.listener.name"] = move.name
        names = self._controller_names()
        # Nodes connect through the first controller listener.
        if names and (successor := self._controller_successors().get(names[0])):
            settings[_CONTROLLER_NAMES] = ",".join(dict.fromkeys((successor, *names)))
            ports = {str(move.old_port): move.port for move in self.quorum_moves}
            for key in filter(self.node.settings.__contains__, _QUORUM_KEYS):
                moved = (_with_new_port(entry, ports) for entry in self._entries(key))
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
            groups.setdefault(heading, []).append(advertised_address(move.old, move.port))
        return "\n".join(
            f"{heading}\n{setting_lines({'bootstrap.servers': ','.join(dict.fromkeys(addresses))})}"
            for heading, addresses in groups.items()
        )

    @property
    def adds_scram(self) -> bool:
        """Whether any node adds a listener with SCRAM."""
        return any(move.adds_scram for move in self.moves)

    @property
    def uses_client_certificates(self) -> bool:
        """Whether a successor of a broker listener uses mutual TLS."""
        return any(move.protocol == "SSL" for move in self._broker_moves())

    @property
    def issues_client_certificates(self) -> bool:
        """Whether clients get their certificates from the CA that `file_commands` creates."""
        is_issuing = any(plan.needs_keystore for plan in self.nodes.values())
        return is_issuing and self.uses_client_certificates

    @property
    def files(self) -> CredentialFiles:
        """The names under which nodes and clients find their stores and passwords."""
        return next(iter(self.nodes.values())).files

    @property
    def setup_commands(self) -> str:
        """The commands that create the passwords and the CA, or "" if neither is needed."""
        plans = self.nodes.values()
        return self.files.setup_commands(
            [plan.directory_argument for plan in plans if plan.reads_password_file],
            has_certificates=any(plan.needs_keystore for plan in plans),
            has_scram=self.adds_scram,
            has_tracked_env_file=has_tracked_env_file(self._cluster),
        )

    @property
    def node_certificate_commands(self) -> str:
        """The commands that issue the certificates of the nodes, after `setup_commands`."""
        names_by_directory = {
            plan.directory_argument: plan.certificate_names
            for plan in self.nodes.values()
            if plan.needs_keystore
        }
        return "".join(
            certificate_command(directory, NODE_USER, names)
            for directory, names in names_by_directory.items()
        )

    @property
    def file_commands(self) -> str:
        """The commands that create all passwords and certificates, or "" if none is needed."""
        commands = self.setup_commands + self.node_certificate_commands
        return in_project_directory(self._cluster, commands)

    @property
    def application_certificate_command(self) -> str:
        """The command that issues the certificate of an application, after `file_commands`."""
        return in_project_directory(self._cluster, certificate_command("tls/<user>", "<user>"))

    @property
    def _cluster(self) -> Cluster:
        return next(iter(self.nodes)).cluster

    @property
    def user_commands(self) -> str:
        """The commands that create the SCRAM users through the current listeners."""
        connection = self.current_connection_argument
        application = fragment("brokers", "application-user", connection=connection)
        return scram_user_commands(connection) + application

    @property
    def grant_command(self) -> str:
        """The command that lets an application write and read."""
        user = "CN=<user>" if self.uses_client_certificates else "<user>"
        return fragment("brokers", "application-acls", command=self.acl_command, user=user)

    @property
    def allow_everyone_command(self) -> str:
        """The command that keeps all users allowed while their ACLs are incomplete."""
        return f"{self.acl_command} \\\n  --add {_EVERYONE}"

    @property
    def revoke_everyone_command(self) -> str:
        """The command that removes the ACLs of `allow_everyone_command`."""
        return f"{self.acl_command} \\\n  --remove --force {_EVERYONE}"

    @property
    def list_acls_command(self) -> str:
        """The command that lists all ACLs."""
        return f"{self.acl_command} \\\n  --list"

    @property
    def acl_command(self) -> str:
        """kafka-acls with the options to connect as a super user."""
        return f"{self.tool('kafka-acls')} \\\n  {self.connection_argument}"

    @property
    def replication_check(self) -> str:
        """The command that lists the under-replicated partitions through a secure listener."""
        options = "--describe --under-replicated-partitions"
        return f"{self.tool('kafka-topics')} \\\n  {self.connection_argument} \\\n  {options}"

    @property
    def old_connections_command(self) -> str:
        """The command that lists the connections to the listeners that clients leave."""
        ports = {move.old.port.map(str).or_else("<port>") for move in self._broker_moves()}
        condition = " or ".join(f"sport = :{port}" for port in sorted(ports))
        return f"ss -Htn state established '( {condition} )'"

    def tool(self, name: str) -> str:
        """Return the command that runs a Kafka tool where the administrator's credentials are."""
        move = self._admin_move()
        if move and self.issues_client_certificates and self.files.uses_variable:
            return compose_tool(move.old.node, name)
        return f"{name}.sh"

    @property
    def current_connection_argument(self) -> str:
        """The options with which Kafka's tools connect before the migration."""
        move = min(self._broker_moves(), key=lambda move: not move.old.is_inter_broker.data)
        words = ["--bootstrap-server", advertised_address(move.old, move.old_port)]
        if move.old.protocol.or_else(None) != "PLAINTEXT":
            words += ["--command-config", "<current-admin-properties>"]
        return shell_words.join(words)

    @property
    def connection_argument(self) -> str:
        """The options with which Kafka's tools connect as the administrator afterwards."""
        address = self._admin_address()
        file = CREATED_ADMIN_FILE if self.adds_scram else ADMIN_FILE_PLACEHOLDER
        if self.issues_client_certificates:
            file = self.files.client_file
        return shell_words.join(["--bootstrap-server", address, "--command-config", file])

    @property
    def super_users(self) -> str:
        """The current super users, the nodes and the administrator."""
        users: list[str] = []
        for node, plan in self.nodes.items():
            setting = text_of(node, "super.users")
            is_hidden = setting.is_unknown or setting.sensitive
            users += (
                ["<current-super-users>"] if is_hidden else authorization.super_users(node).data
            )
            users += plan.principals()
        if self.issues_client_certificates:  # The administrator runs the tools on a node.
            users.append(f"User:CN={NODE_USER}")
        else:
            users.append(f"User:{ADMIN_USER if self.adds_scram else '<administrator>'}")
        return ";".join(dict.fromkeys(users))

    @property
    def final_super_users(self) -> str:
        """The super users without User:ANONYMOUS."""
        return ";".join(
            user for user in self.super_users.split(";") if user != authorization.ANONYMOUS
        )

    def _admin_address(self) -> str:
        if move := self._admin_move():
            return advertised_address(move.old, move.port)
        for node in self.nodes:
            for listener in listeners(node):
                if listener.is_client.is_true:
                    return advertised_address(listener, listener.advertised_port.or_else(0))
        return "<host>:<port>"

    def _admin_move(self) -> ListenerMigration | None:
        """Return the move for the administrator: with new credentials, then inter-broker."""

        def rank(move: ListenerMigration) -> tuple[bool, bool]:
            keeps_credentials = move.keeps_sasl or move.existing is not None
            return keeps_credentials, not move.old.is_inter_broker.is_true

        return min(self._broker_moves(), key=rank, default=None)

    def _broker_moves(self) -> Iterable[ListenerMigration]:
        return (move for move in self.moves if not move.is_controller)


@once
def security_plan(cluster: Cluster) -> SecurityPlan | None:
    """Return the plan; None if the cluster's listeners are not configured by Kafka's settings."""
    nodes = [node for node in cluster.nodes if node.software == "kafka"]
    if not nodes or cluster.managed or cluster.running or platform_of(cluster).generates_config:
        return None
    is_known = all(map(shows_listeners, nodes))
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


def compose_tool(node: Node, tool: str) -> str:
    """Return the command that runs a Kafka tool, in the node's container if its path is known."""
    family = image_family(node)
    container = node.container
    if not (family and family.tools and container):
        return f"{tool}.sh"
    path = family.tools + (tool if family.tools == "/usr/bin/" else f"{tool}.sh")
    command = "exec -T" if tool == "kafka-console-producer" else "exec"  # It reads from a pipe.
    service = shell_words.quote(container.service)
    cleared = " ".join(f"-e {name}=" for name in _variables_with_ports(node, container))
    return f"{command_for([node])} {command} {cleared} {service} {path}"


def _variables_with_ports(node: Node, container: Container) -> list[str]:
    """Return the inherited variables with which a tool may open a port that the broker has."""
    names = {variable.name for variable in container.variables}
    may_set_others = container.is_built or bool(node.incomplete_reason)
    jmx = [name for name in ("JMX_PORT", "KAFKA_JMX_OPTS") if may_set_others or name in names]
    return ["KAFKA_OPTS", *jmx]


def shows_listeners(node: Node, unmapped: Collection[str] = ()) -> bool:
    """Return whether its listeners are known, except for the protocols of those in `unmapped`."""
    keys = (_ADVERTISED, PROTOCOL_MAP)
    lists = [listeners_setting(node), *(node.settings[key] for key in keys if key in node.settings)]
    return (
        all(value.is_known and not value.sensitive for value in lists)
        and bool(endpoints(lists[0].data))
        and all(
            (listener.name in unmapped or requires_authentication(listener).is_known)
            and listener.is_controller.is_known
            and listener.is_inter_broker.is_known
            for listener in listeners(node)
        )
    )


def _host(listener: Listener) -> str:
    host = listener.host if listener.advertised_host.is_absent else listener.advertised_host
    if host.or_else("") not in _WILDCARDS:
        return host.data
    if not host.is_known:
        return "<host>"
    return _service_host(listener.node) or "<host>"


def _alternative_name(host: str) -> str:
    return f"IP:{host}" if is_address(host) else f"DNS:{host}"


def _with_new_port(voter: str, new_ports: Mapping[str, int]) -> str:
    id_and_host, port = split_address(voter)
    if not id_and_host or not port:
        return "<host>:<port>"
    return f"{id_and_host}:{new_ports.get(port, '<port>')}"


def _without_listeners(entries: Iterable[str], names: Collection[str]) -> str:
    """Join the entries of a list of listeners or protocols, except those with these names."""
    kept = (entry for entry in entries if entry.partition(":")[0].strip().upper() not in names)
    return ",".join(entry.strip() for entry in kept)


def _service_host(node: Node) -> str:
    """Return the name under which the other services of a Compose project reach it, or ""."""
    container = node.container
    if container is None or node.cluster.platform != "compose":
        return ""
    is_unique = container.replicas.or_else(1) == 1
    return host_name(node) if is_unique and has_own_network(container) else ""


def advertised_address(listener: Listener, port: int) -> str:
    """Return `host:port` for a listener's clients, with unknown parts in angle brackets."""
    host = _host(listener)
    if ":" in host:
        host = f"[{host}]"
    return f"{host}:{port or '<port>'}"


def setting_lines(settings: Mapping[str, str]) -> str:
    """Return settings as `key=value` lines."""
    return "\n".join(visible(f"{key}={value}") for key, value in settings.items())
