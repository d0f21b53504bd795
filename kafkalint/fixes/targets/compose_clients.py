"""Client settings for the health checks and services of a Compose project with mutual TLS."""

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import partial
from re import Match
from textwrap import indent

from kafkalint.advice.credential_files import CredentialFiles, certificate_command, local_directory
from kafkalint.advice.listener_migration import ListenerMigration
from kafkalint.advice.security_plan import NodePlan, SecurityPlan
from kafkalint.core import shell_words
from kafkalint.core.regex import regex
from kafkalint.fixes.editing.draft import Draft, Phase
from kafkalint.fixes.editing.yaml_edits import KeyPath
from kafkalint.fixes.targets.node_files import Service, write_variables
from kafkalint.fixes.targets.other_clients import ask_for_client_credentials
from kafkalint.knowledge.targets import fragment, instruction
from kafkalint.model import Cluster, Container, RelatedService
from kafkalint.model.addresses import find_addresses
from kafkalint.model.facts.listeners.client_connections import is_address_of

_CONNECT = ("CONNECT_", "CONNECT_PRODUCER_", "CONNECT_CONSUMER_", "CONNECT_ADMIN_")
_JAVA_PREFIXES: Mapping[str, tuple[str, ...]] = {
    "CONTROL_CENTER_BOOTSTRAP_SERVERS": ("CONTROL_CENTER_STREAMS_",),
    "KAFKA_REST_BOOTSTRAP_SERVERS": ("KAFKA_REST_CLIENT_",),
    "KSQL_BOOTSTRAP_SERVERS": ("KSQL_",),
    "SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS": ("SCHEMA_REGISTRY_KAFKASTORE_",),
}
"""The prefixes of a program's client settings, by the variable with its bootstrap servers."""
_KAFKA_UI = regex(r"(KAFKA_CLUSTERS_\d+_)BOOTSTRAP_?SERVERS")
_PEM_FILES = {"ca": "ca.crt", "cert": "tls.crt", "key": "tls.key"}
_REDPANDA = ("redpandadata/console", "cloudhut/kowl", "kminion")
_TOOL_CALL = regex(
    r"\bkafka-(topics|broker-api-versions|configs|acls|consumer-groups|metadata-quorum|cluster)"
    r"(?:\.sh)?[\s\0](?:\\\r?\n|[^\n;&|]){0,1000}?(?=--bootstrap-(?:server|controller))"
)
_SERVER_OPTION = regex(r"--bootstrap-|--broker-list|[\s\0]-b[\s\0]")
_OPERATIONS = {"exporter": (), "collector": (), "ui": ("Read",), "init": ("Create", "AlterConfigs")}
"""The operations on topics that a role needs, besides describing them."""
_EXPORTER_USER = regex(r"--sasl\.username[= ]([\w.@-]+)")
_instruction = partial(instruction, "brokers")


@dataclass(frozen=True)
class _Access:
    """The principal of a service, and the role that decides its ACLs."""

    principal: str
    role: str


def connect_clients(cluster: Cluster, plan: SecurityPlan, draft: Draft, script: str) -> None:
    """Configure the clients of the listeners that change, or ask the user to. Raises EditError.

    Their certificates are added to the file `script`, if it issues those of the nodes.
    """
    for node_plan in plan.nodes.values():
        _connect_health_check(node_plan, plan, draft)
    handled = set()
    access = {}
    for client in cluster.related_services:
        container = client.container if cluster.platform == "compose" else None
        moves = _moves_by_variable(container, plan) if container else {}
        if container is None or not moves:
            continue
        handled.add(container.service)
        _connect(client, container, moves, plan, draft)
        if plan.node_certificate_commands:
            draft.append(script, certificate_command(local_directory(client), container.service))
            if principal := _principal(container, moves):
                access[container.service] = _Access(principal, client.role)
    _ask_for_access(cluster, plan, draft, access, handled)


def ask_again_for_clients(cluster: Cluster, plan: SecurityPlan, draft: Draft, script: str) -> None:
    """List the ACLs of the services whose certificates an existing script issues."""
    text = draft.source(script).content
    access = {}
    for client in cluster.related_services:
        name = client.container.service if client.container else client.name
        calls = (
            certificate_command(local_directory(client), name),
            fragment("prometheus", "exporter-certificate", user=name),
        )
        if plan.uses_client_certificates and any(call.rstrip() in text for call in calls):
            principal = _sasl_principal(client.container) or f"User:CN={name}"
            access[name] = _Access(principal, client.role)
    _ask_for_access(cluster, plan, draft, access, handled=access)


def _ask_for_access(
    cluster: Cluster,
    plan: SecurityPlan,
    draft: Draft,
    access: Mapping[str, _Access],
    handled: Collection[str],
) -> None:
    """Ask for the ACLs of the services in `access`, and for credentials for unhandled ones."""
    if access:
        grants = indent(_grants(plan, access.values()), "    ")
        step = _instruction("service-acls", services=", ".join(access), commands=grants)
        draft.ask(step, Phase.RUNNING)
    others = [name for name in cluster.surroundings.find_referrers() if name not in handled]
    ask_for_client_credentials(cluster, draft, others)


def _connect_health_check(node_plan: NodePlan, plan: SecurityPlan, draft: Draft) -> None:
    node = node_plan.node
    if node.container is None:
        return
    health_check = node.container.healthcheck
    command = health_check.or_else("")
    move = _addressed_move(plan, command)
    if move is None or not _SERVER_OPTION.search(command):
        return
    service = Service(draft, node, health_check.origins)
    has_credentials = node_plan.needs_keystore and not move.keeps_sasl
    if has_credentials and _configure_tools(service, ("healthcheck", "test"), node_plan.files):
        return
    draft.ask(_instruction("health-check-settings", node=node.name))


def _addressed_move(plan: SecurityPlan, text: str) -> ListenerMigration | None:
    """Return the move of a listener whose address is in the text."""
    for address in find_addresses(text):
        for move in plan.moves:
            ports = str(move.old.port.or_else(None)), str(move.old_port)
            if address.port in ports and is_address_of(address, move.old.node):
                return move
    return None


def _connect(
    client: RelatedService,
    container: Container,
    moves: Mapping[str, ListenerMigration],
    plan: SecurityPlan,
    draft: Draft,
) -> None:
    """Configure a client for the listeners of `moves`, or ask the user to."""
    files = replace(plan.files, uses_variable=True)
    service = Service(draft, client)
    has_files = any(node_plan.needs_keystore for node_plan in plan.nodes.values())
    variables: dict[str, str] = {}
    for name, move in moves.items():
        variables |= _variables(client, container, name, move.protocol, files, has_files)
        servers = service.variable(name)
        if "PLAINTEXT://" in servers:
            variables[name] = servers.replace("PLAINTEXT://", "SSL://")
    write_variables(draft, {client: variables})
    if not has_files:
        draft.ask(_instruction("service-settings", service=service.name, files=""))
        return

    is_configured = bool(variables)
    if not is_configured:
        is_configured = _add_options(service, files, is_mutual=_is_mutual(moves))
    service.mount(files.mount(client))
    if not is_configured:
        location = _instruction("service-files", directory=files.directory)
        draft.ask(_instruction("service-settings", service=service.name, files=location))


def _is_mutual(moves: Mapping[str, ListenerMigration]) -> bool:
    return not any(move.keeps_sasl for move in moves.values())


def _principal(container: Container, moves: Mapping[str, ListenerMigration]) -> str:
    """Return the principal of a client after the moves, or "" if it is unknown."""
    return f"User:CN={container.service}" if _is_mutual(moves) else _sasl_principal(container)


def _sasl_principal(container: Container | None) -> str:
    match = _EXPORTER_USER.search(container.command.or_else("")) if container else None
    return f"User:{match[1]}" if match else ""


def _moves_by_variable(container: Container, plan: SecurityPlan) -> dict[str, ListenerMigration]:
    """Return the move of the listener that each variable addresses; "" stands for the command."""
    texts = {variable.name: variable.value.or_else("") for variable in container.variables}
    texts[""] = f"{container.entrypoint.or_else('')} {container.command.or_else('')}"
    moves = {}
    for name, text in texts.items():
        if move := _addressed_move(plan, text):
            moves[name] = move
    return moves


def _grants(plan: SecurityPlan, services: Iterable[_Access]) -> str:
    """Return the commands that create the ACLs of services."""
    function = fragment("brokers", "grant-function", command=plan.acl_command)
    return function + "".join(map(_service_grants, services))


def _service_grants(access: _Access) -> str:
    operations = (
        "Describe",
        "DescribeConfigs",
        *_OPERATIONS.get(access.role, ("Create", "Read", "Write")),
    )
    return fragment(
        "brokers",
        "service-acls",
        principal=shell_words.quote(access.principal),
        topic_operations=" ".join(f"--operation {operation}" for operation in operations),
        group_operation="Read" if "Read" in operations else "Describe",
    )


def _variables(
    client: RelatedService,
    container: Container,
    name: str,
    protocol: str,
    files: CredentialFiles,
    has_files: bool,
) -> Iterator[tuple[str, str]]:
    """Yield the variables that secure the connection to the servers in the variable `name`."""
    prefixes = _CONNECT if client.role == "connect" else _JAVA_PREFIXES.get(name, ())
    if match := _KAFKA_UI.fullmatch(name):
        prefixes = (f"{match[1]}PROPERTIES_",)
    settings = files.client_settings() if has_files else {}
    for prefix in prefixes:
        for key, value in (settings | {"security.protocol": protocol}).items():
            yield prefix + key.upper().replace(".", "_"), value
    if name == "KAFKA_BROKERCONNECT" and protocol == "SSL":  # Kafdrop
        yield "KAFKA_PROPERTIES_FILE", files.client_file
    if container.image and container.image.repository.endswith(_REDPANDA):
        yield "KAFKA_TLS_ENABLED", "true"
        if has_files:
            for kind, file in _PEM_FILES.items():
                yield f"KAFKA_TLS_{kind.upper()}FILEPATH", f"{files.directory}/{file}"


def _add_options(service: Service, files: CredentialFiles, *, is_mutual: bool) -> bool:
    """Add the options of kafka-exporter or Kafka's tools, and return whether it got them."""
    path = (*service.path, "command")
    command = service.document.get(path, "")
    if "--kafka.server" not in str(command):
        if not is_mutual:
            return False  # The tools' client.properties has no SASL user.
        in_entrypoint = _configure_tools(service, ("entrypoint",), files)
        in_command = _configure_tools(service, ("command",), files)
        return in_entrypoint or in_command
    kinds = _PEM_FILES if is_mutual else ("ca",)
    options = [f"--tls.{kind}-file={files.directory}/{_PEM_FILES[kind]}" for kind in kinds]
    options = [
        option
        for option in ("--tls.enabled", *options)
        if option.partition("=")[0] not in str(command)
    ]
    if isinstance(command, str):
        service.document.set(path, " ".join((command.strip(), *options)))
    else:
        for option in options:
            service.document.append(path, option)
    return True


def _configure_tools(service: Service, key: KeyPath, files: CredentialFiles) -> bool:
    """Pass the client settings to Kafka's tools in a command, and return whether all got them."""
    old = service.command(key)
    if "--command-config" in old or files.client_file in old:
        return files.client_file in old

    def options(call: Match[str]) -> tuple[str, str]:
        return "--config" if call[1] == "cluster" else "--command-config", files.client_file

    calls = [*_TOOL_CALL.finditer(old)]
    if calls and calls[0][0].endswith("\0"):  # Each word is an item.
        # kafka-metadata-quorum takes no options after its subcommand.
        offset = calls[0].end() - 1 if calls[0][1] == "metadata-quorum" else len(old)
        new = "\0".join((old[:offset], *options(calls[0]))) + old[offset:]
    else:
        new = _TOOL_CALL.sub(lambda call: f"{call[0]}{' '.join(options(call))} ", old)
    service.set_command(key, new)
    return 0 < len(calls) == len(_SERVER_OPTION.findall(old))
