"""The instructions that take a new self-managed cluster from its files to a first audit."""

import posixpath
from collections.abc import Collection, Iterator, Sequence
from functools import partial
from textwrap import indent

from kafkalint.advice.compose_commands import command_for, password_export
from kafkalint.advice.credential_files import (
    HOST_CLIENT_FILE,
    PASSWORD_VARIABLE,
    scram_user_commands,
)
from kafkalint.advice.listener_migration import ListenerMigration
from kafkalint.advice.security_plan import NodePlan, SecurityPlan, advertised_address
from kafkalint.core import shell_words
from kafkalint.core.hosts import DOCKER_HOST, is_loopback
from kafkalint.core.requirement_ids import RequirementId
from kafkalint.engine.requirements import Checklist, Status
from kafkalint.fixes.editing.draft import Draft, Phase
from kafkalint.fixes.targets import certificate_script
from kafkalint.knowledge.targets import Instruction, fragment, instruction
from kafkalint.model import Cluster, Node
from kafkalint.model.facts.listeners.client_connections import container_names
from kafkalint.model.facts.listeners.container_ports import all_ports, listener
from kafkalint.model.facts.nodes import brokers, is_kraft
from kafkalint.model.facts.settings import is_set, text_of

_instruction = partial(instruction, "brokers")


def lacks_nodes(
    cluster: Cluster, checklist: Checklist, requirements: Collection[RequirementId]
) -> bool:
    """Return whether it must not be deployed before the user adds nodes, or subnets for MSK."""
    if cluster.platform == "compose":
        return False  # More nodes on its one machine make it no more ready, so one may be final.
    needed: tuple[RequirementId, ...] = ("quorum",)
    if cluster.platform == "msk":
        needed = ("quorum", "zones")
    selected = (name for name in needed if name in requirements)
    return any(checklist[name].status is Status.NOT_MET for name in selected)


def start_instruction(cluster: Cluster, *, has_postponed: bool) -> Instruction:
    """Return how to start a cluster: with a command for each Compose project, else in general.

    `has_postponed` says that another cluster of the run must not start yet.
    """
    if cluster.platform != "compose" or cluster.surroundings.template:
        return instruction("general", "start-others" if has_postponed else "start")
    profiles_by_command: dict[str, list[str]] = {}
    for node in cluster.nodes:
        profiles = profiles_by_command.setdefault(command_for([node]), [])
        if node.container and set(node.container.profiles).isdisjoint(profiles):
            profiles += node.container.profiles[:1]
    commands = []
    for command, profiles in profiles_by_command.items():
        options = [word for profile in profiles for word in ("--profile", profile)]
        commands.append(f"{command} {shell_words.join([*options, 'up', '-d'])}")
    return _with_commands("start", "\n".join(commands))


def ask_for_credentials(cluster: Cluster, plan: SecurityPlan, script: str, draft: Draft) -> None:
    """List how the nodes get their certificates and users; `script` is "" if they need no files."""
    if script:
        if certificate_script.UNKNOWN_HOST in draft.source(script).content:
            draft.ask(_instruction("host-names", script=script))
        has_certificates = any(change.needs_keystore for change in plan.nodes.values())
        key = "certificates" if has_certificates else "passwords"
        draft.ask(_instruction(key, command=certificate_script.command(script)))
        if cluster.platform != "compose" or any(map(_mounts_other_files, plan.nodes.values())):
            draft.ask(_instruction("copy", directory=plan.files.directory))
        if certificate_script.writes_env_file(script, draft):
            draft.ask(_instruction("environment-file"))
        elif cluster.platform == "compose":
            draft.ask(_with_commands("exported-password", password_export(cluster)))
        _ask_for_copies(plan, script, draft)
    if plan.adds_scram:
        draft.ask(_first_users(brokers(cluster)[0]), Phase.START)


def ask_for_first_use(cluster: Cluster, plan: SecurityPlan, script: str, draft: Draft) -> None:
    """List the first write, the credentials of applications, and an audit from the host."""
    draft.first_write = _first_write(plan)
    has_host_file = bool(script) and HOST_CLIENT_FILE in draft.source(script).content
    addresses = _published_listener(cluster, plan) if has_host_file else {}
    draft.ask(_applications(plan, script, is_published=bool(addresses)), Phase.RUNNING)
    if plan.uses_client_certificates and any(move.keeps_sasl for move in plan.moves):
        grant = fragment("brokers", "application-acls", command=plan.acl_command, user="<user>")
        draft.ask(_with_commands("sasl-users", grant), Phase.RUNNING)
    if addresses:
        directory = plan.nodes[next(iter(addresses)).old.node].directory_argument
        client_file = posixpath.join(posixpath.dirname(script), directory, HOST_CLIENT_FILE)
        draft.ask(_audit(cluster, addresses, client_file), Phase.AUDIT)


def _mounts_other_files(change: NodePlan) -> bool:
    """Return whether the directory of its stores is a mount that the script does not fill."""
    container = change.node.container
    project = posixpath.dirname(change.node.anchor.path)
    generated = posixpath.join(project, change.directory_argument)
    for mount in container.mounts if container and change.needs_keystore else ():
        if mount.target.or_else(None) == change.files.directory:
            return mount.source.or_else("") != generated
    return False


def _ask_for_copies(plan: SecurityPlan, script: str, draft: Draft) -> None:
    """Ask for the files of the Compose projects that are not beside the script."""
    source = posixpath.dirname(script)
    for node, change in plan.nodes.items():
        if node.container and posixpath.dirname(node.anchor.path) != source:
            step = _instruction(
                "copy-to-project",
                source=source or ".",
                directory=change.directory_argument,
                variable=PASSWORD_VARIABLE,
                file=node.anchor.path,
            )
            draft.ask(step)


def _first_users(broker: Node) -> Instruction:
    if is_kraft(broker).or_else(True):
        is_static = is_set(broker, "controller.quorum.voters")
        return _instruction("format", quorum="" if is_static else _instruction("dynamic-quorum"))
    servers = shell_words.quote(text_of(broker, "zookeeper.connect").or_else("<zookeeper>"))
    return _with_commands("zookeeper-users", scram_user_commands(f"--zookeeper {servers}"))


def _applications(plan: SecurityPlan, script: str, *, is_published: bool) -> Instruction:
    if plan.adds_scram:
        user = fragment("brokers", "application-user", connection=plan.connection_argument)
        return _with_commands("scram-applications", user + plan.grant_command)
    if plan.issues_client_certificates:
        commands = f"{certificate_script.command(script, '<user>')}\n{plan.grant_command}"
        on_host = _instruction("on-host") if is_published else ""
        return _with_commands(
            "certificate-applications", commands, directory=plan.files.directory, on_host=on_host
        )
    return _with_commands("applications", plan.grant_command)


def _first_write(plan: SecurityPlan) -> Instruction:
    connection = plan.connection_argument
    return _instruction(
        "first-write",
        topics=plan.tool("kafka-topics"),
        connection=connection,
        producer=plan.tool("kafka-console-producer"),
        producer_connection=connection.replace("--command-config", "--producer.config"),
    )


def _published_listener(cluster: Cluster, plan: SecurityPlan) -> dict[ListenerMigration, str]:
    """Return a listener with mutual TLS that all brokers publish, with its addresses on the host.

    One that advertises an address of the host is preferred. The result is empty without one.
    """
    moves = {move.old: move for move in plan.moves if move.protocol == "SSL"}
    by_name: dict[str, dict[ListenerMigration, str]] = {}
    for port in all_ports(cluster):
        published = listener(port)
        if published in moves and published.is_controller.is_false and port.published.is_known:
            host = port.port.host_ip.or_else("")
            is_local = host in ("", "0.0.0.0", "::") or is_loopback(host)
            address = f"{'localhost' if is_local else host}:{port.published.data}"
            by_name.setdefault(published.name, {})[moves[published]] = address
    complete = [group for group in by_name.values() if len(group) == len(brokers(cluster))]
    return min(complete, key=lambda group: any(map(_has_name_in_docker, group)), default={})


def _has_name_in_docker(move: ListenerMigration) -> bool:
    """Return whether only containers can resolve the advertised host."""
    host = move.old.advertised_host
    names = ("", *DOCKER_HOST, *container_names(move.old.node))
    return not host.is_unknown and host.or_else("").lower() in names


def _audit(
    cluster: Cluster, addresses: dict[ListenerMigration, str], client_file: str
) -> Instruction:
    first = next(iter(addresses))
    lines: list[Sequence[str]] = [
        ("--bootstrap", advertised_address(first.old, first.port)),
        *_redirections(addresses),
        ("--command-config", client_file, "--against", cluster.entry_point),
    ]
    return _instruction("audit", arguments=" \\\n      ".join(map(shell_words.join, lines)))


def _redirections(addresses: dict[ListenerMigration, str]) -> Iterator[Sequence[str]]:
    for move, address in addresses.items():
        if _has_name_in_docker(move):
            yield "--connect-to", f"{advertised_address(move.old, move.port)}={address}"


def _with_commands(key: str, commands: str, **values: object) -> Instruction:
    return _instruction(key, commands=indent(commands, "    "), **values)
