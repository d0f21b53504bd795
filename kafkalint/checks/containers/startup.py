"""Checks that a container starts, reads its mounted files and passes its health check."""

import posixpath
import re
from collections.abc import Iterable, Iterator
from itertools import chain
from typing import NamedTuple

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.containers.variables import opened_port
from kafkalint.checks.zookeeper import admin_port, zookeeper_setting
from kafkalint.core.hosts import is_loopback
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Undecided, Value, all_origins, known
from kafkalint.knowledge import versions
from kafkalint.knowledge.images import family as images
from kafkalint.knowledge.images.jvm import heap_conflicts
from kafkalint.knowledge.startup import StartupError
from kafkalint.model import (
    Cluster,
    Container,
    Entity,
    Image,
    Listener,
    Mount,
    Node,
    RelatedService,
    Variable,
    platform_of,
)
from kafkalint.model.addresses import QUORUM_KEYS
from kafkalint.model.entity import EntityIdentity
from kafkalint.model.facts import fact, once, subject
from kafkalint.model.facts.failure_formulas import quorum_continues
from kafkalint.model.facts.listeners.container_ports import (
    default_port,
    has_own_network,
    listening_ports,
    listens_on,
)
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import all_containers, brokers, controllers, is_kraft
from kafkalint.model.facts.orchestrators import spans_machines
from kafkalint.model.facts.quorum import quorum, reachable_voters
from kafkalint.model.facts.settings import image_family
from kafkalint.syntax.placeholders import may_set_option, placeholder
from kafkalint.syntax.scalar import whole_number

_VARIABLE_MISSING = "variable-missing"

_SETTINGS_FILES = {
    "kafka": regex(r"/(?:server|kafka|broker|controller)\.properties\Z"),
    "zookeeper": regex(r"/(?:zookeeper\.properties|zoo\.cfg)\Z"),
}
_LOGGING_FILE = regex(r"/log4j(?:2\.yaml|\.properties)\Z")
_EFFECTS_OF_READ_FILES = ("replaces", "joins")

_WILDCARD_ADDRESSES = frozenset({"", "0.0.0.0", "::"})
_PORT_VARIABLES = frozenset({"PORT", "SERVER_PORT", "HTTP_PORT"})
"""Variables that set the port a console or registry listens on."""

_TOOL = regex(
    r"(?<![\w./$-])((?:/[\w.-]+)*/)?(kafka-(?:topics|broker-api-versions|cluster))(\.sh)?\b"
)
_PROBED = regex(
    r"(?:--bootstrap-server[ =]|\s-b\s+|\bnc\s+(?:-\w+\s+)*|/dev/tcp/)[\"']?"
    r"([A-Za-z][\w.-]*|127\.0\.0\.1)[: /](\d{2,5})\b"
)
_HTTP = regex(r"\bhttps?://[\w.-]{1,99}:(\d{2,5})\b")
_OR_ELSE = r"\|\|(?!\s*(?:exit(?! 0)|false|[{(][^})]{0,99}exit 1))"
_FALLBACK = regex(_OR_ELSE)
_MAY_IGNORE_FAILURE = regex(rf"{_OR_ELSE}|[;\n][ \t]*+\S|(?<!\|)\|(?!\||\s*grep\b)")
"""A fallback, a later command or a filter, whose exit status replaces that of a probe."""
_PROGRAM = regex(rf"(?:^|[\s;&|(\"'])(nc|netcat|telnet|wget|cub)(?=\s)(?!.*{_OR_ELSE})")
"""A program whose failure ends the check."""
_FOUR_LETTERS = regex(r"\b(ruok|stat|mntr|conf|isro)\b.*\|.*(?:\bgrep\b|\bimok\b)")
"""A command of four letters, with a look at what comes back."""
_WITH_WHITELIST = {"zookeeper": (3, 5), "bitnami-zookeeper": (3, 5), "cp-zookeeper": (5, 4)}
"""The first tags of images with ZooKeeper 3.5."""
_NOT_ON_PATH = "apache-kafka"
_TOOL_DIRECTORIES = ("/usr/bin/", "/opt/bitnami/kafka/bin/", "/opt/kafka/bin/")

_TOOL_CALL = regex(
    r"(?<![\w-])kafka-(?:topics|broker-api-versions|cluster|configs|metadata-quorum|consumer-groups)"
    r"(?:\.sh)?[\"']?[\s\\]+(?:--|[a-z])"
)
"""A tool with an option or subcommand, unlike a host that is called kafka-cluster."""
_CLEARS_ENVIRONMENT = regex(r"\benv\s+(?:-i?|--ignore-environment)\s")

CONFLUENT_WITH_ZOOKEEPER = "7.9.11"
"""The newest Confluent Platform with ZooKeeper mode (its 7.9 changelog, November 2026)."""

_LAST_WITH_ZOOKEEPER = {
    "confluentinc/cp-kafka": f"confluentinc/cp-kafka:{CONFLUENT_WITH_ZOOKEEPER}",
    "confluentinc/cp-server": f"confluentinc/cp-server:{CONFLUENT_WITH_ZOOKEEPER}",
    "bitnami/kafka": "bitnamilegacy/kafka:3.9",
    "bitnamilegacy/kafka": "bitnamilegacy/kafka:3.9",
}
"""Images that are Kafka 4 or later now, and the last one of each that knows ZooKeeper."""


@check
def image_startup(node: Node) -> Problems:
    """Yield the reasons why the container or Java exits before Kafka or ZooKeeper starts."""
    if node.container is None:
        yield from map(_as_problem, heap_conflicts(node.jvm_options))
    for problem in _startup_problems(node):
        if problem.code == _VARIABLE_MISSING and is_past_zookeeper(node).or_else(False):
            yield Problem("zookeeper-mode-removed", problem.origins, names=problem.values["names"])
        else:
            yield problem


@check
def java_files(node: Node) -> Problems:
    """Yield the files and classes that Java cannot load in the container."""
    yield from map(_as_problem, node.not_found)


def _startup_problems(node: Node) -> Iterator[Problem]:
    """Yield a problem for each startup error, and one for all missing variables together."""
    if missing := [error for error in node.refusals if error.kind == _VARIABLE_MISSING]:
        names = tuple(dict.fromkeys(error.name for error in missing))
        yield Problem(
            _VARIABLE_MISSING, chain.from_iterable(error.origins for error in missing), names=names
        )
    for error in node.refusals:
        if error.kind == "variable-forbidden" and _is_service_link(node, error.name):
            yield Problem("service-link-conflict", error.origins, error.name)
        elif error.kind != _VARIABLE_MISSING:
            yield _as_problem(error)


def _as_problem(error: StartupError) -> Problem:
    return Problem(error.kind, error.origins, error.name, **error.details)


def _is_service_link(node: Node, name: str) -> bool:
    variables = node.container.variables if node.container else ()
    return platform_of(node.cluster).has_plain_pods and any(
        variable.name == name and str(variable.value.or_else("")).startswith("tcp:")
        for variable in variables
    )


@check
def mounted_settings(mount: NamedMount) -> Problems:
    """Yield a problem if the start script overwrites or ignores a mounted file."""
    node = mount.owner
    if not isinstance(node, Node) or node.container is None or node.refusals:
        return
    family = image_family(node)
    if family is None or not family.config_files or not _runs_start_script(node.container):
        return
    path = target_path(mount)
    image = node.container.image
    if _LOGGING_FILE.search(path) and family.writes_file(path, image.pulled_tag if image else ""):
        yield Problem("logging-overwritten", image=family.title)
    if _SETTINGS_FILES[node.software].search(path) and not node.incomplete_reason:
        yield from _ignored_settings_file(path, node, node.container, family)


def _runs_start_script(container: Container) -> bool:
    return not container.is_built and container.command.is_absent and container.entrypoint.is_absent


def _ignored_settings_file(
    path: str, node: Node, container: Container, family: images.Family
) -> Problems:
    environment = {variable.name: variable.value for variable in container.variables}
    tag = container.image.tag.or_else("") if container.image else ""
    effects = family.config_paths(environment, tag)
    if effects.get(path) == "fallback" and not node.discards_defaults:
        return
    read_paths = [file for file, effect in effects.items() if effect in _EFFECTS_OF_READ_FILES]
    if path in read_paths or _may_be_in_variable(posixpath.dirname(path), container):
        return
    if read_paths:
        yield Problem("wrong-path", image=family.title, path=read_paths[0])
    else:
        yield Problem("variables-only", image=family.title)


def _may_be_in_variable(text: str, container: Container) -> bool:
    values = [variable.value for variable in container.variables]
    return any(not value.is_known or text in value.data for value in values)


class _HostPort(NamedTuple):
    """A port of the host that a service takes for itself."""

    member: Node | RelatedService
    number: int
    address: str
    origins: tuple[Origin, ...]
    is_admin_server: bool = False


@check
def port_conflict(cluster: Cluster) -> Problems:
    """Yield the host ports that several containers need."""
    taken: dict[int, list[_HostPort]] = {}
    members: list[Node | RelatedService] = [*cluster.nodes, *cluster.related_services]
    is_described = platform_of(cluster).is_single_host and cluster.running is None
    if not is_described or spans_machines(cluster):
        return
    for member in members:
        yield from _replica_conflicts(member)
        for port in _host_ports(member):
            for other in taken.get(port.number, ()):
                if _exclude_each_other(port, other):
                    yield _conflict(port, other)
                    break
            taken.setdefault(port.number, []).append(port)


def _conflict(port: _HostPort, other: _HostPort) -> Problem:
    first, second = (port, other) if port.is_admin_server else (other, port)
    return Problem(
        "admin-server" if first.is_admin_server else "shared-by-services",
        (*port.origins, *other.origins),
        str(port.number),
        first=first.member,
        second=second.member,
    )


def _replica_conflicts(member: Node | RelatedService) -> Problems:
    """Yield a problem if a service has more replicas than published host ports."""
    container = member.container
    if container is None or not has_own_network(container):
        return
    copies = container.replicas
    targets = [port.target.or_else(None) for port in container.ports]
    for port in container.ports:
        if port.published.is_known and copies.or_else(1) > targets.count(port.target.or_else(None)):
            origins = (port.origin, *copies.origins)
            number = str(port.published.data)
            yield Problem("shared-by-replicas", origins, number, service=member, count=copies.data)


def _exclude_each_other(one: _HostPort, other: _HostPort) -> bool:
    """Return whether two services that start together bind overlapping addresses."""
    if one.member is other.member or one.member.anchor.path != other.member.anchor.path:
        return False
    profiles = _profiles(one.member)
    other_profiles = _profiles(other.member)
    if profiles and other_profiles and profiles.isdisjoint(other_profiles):
        return False
    has_wildcard = one.address in _WILDCARD_ADDRESSES or other.address in _WILDCARD_ADDRESSES
    return has_wildcard or one.address == other.address


def _profiles(member: Node | RelatedService) -> set[str]:
    return set(member.container.profiles) if member.container else set()


def _host_ports(member: Node | RelatedService) -> Iterator[_HostPort]:
    container = member.container
    if container is None:
        return
    if has_own_network(container):
        for port in container.ports:
            if port.protocol == "tcp" and port.published.is_known and port.host_ip.is_known:
                yield _HostPort(member, port.published.data, port.host_ip.data, (port.origin,))
    elif container.network_mode.or_else("") == "host":
        if isinstance(member, Node):
            yield from _node_ports(member, container)
        else:
            yield from _service_ports(member, container)


def _service_ports(service: RelatedService, container: Container) -> Iterator[_HostPort]:
    variables = [variable for variable in container.variables if variable.name in _PORT_VARIABLES]
    for variable in variables:
        port = whole_number(variable.value.or_else(""))
        if port is not None:
            yield _HostPort(service, port, "", variable.value.origins)
    ports = listening_ports(service)
    if variables or ports is None:
        return
    for port in ports or {default_port(service)}:
        if port is not None:
            yield _HostPort(service, port, "", container.network_mode.origins)


def _node_ports(node: Node, container: Container) -> Iterator[_HostPort]:
    for listener in listeners(node):
        if listener.port.is_known and listener.host.is_known:
            yield _HostPort(node, listener.port.data, listener.host.data, listener.port.origins)
    if (port := admin_port(node)) is not None and container.image:
        yield _HostPort(node, port, "", container.image.reference.origins, is_admin_server=True)


@check
def health_check(node: Node) -> Problems:
    """Yield the reasons why the health check of a container can never pass."""
    container = node.container
    if container is None or container.is_built:
        return
    yield from _taken_ports(node)
    if not container.healthcheck.or_else(""):
        return
    text = container.healthcheck.data
    origins = container.healthcheck.origins
    if placeholder(text):
        raise Undecided(
            phrase("unknown.no-value", name=phrase("part.health-check-variable")), *origins
        )
    if container.image and container.image.family:
        yield from _missing_programs(container, container.image, text)
        yield from _wrong_tool_paths(container, container.image, text)
    yield from _forbidden_command(node, container, text)
    yield from _unreachable_addresses(node, container, text)
    yield from _waiting_voters(node, container)


def _missing_programs(container: Container, image: Image, text: str) -> Problems:
    """Yield the programs in a health check that the image does not contain."""
    tag = versions.parts(image.tag.or_else("")) or (0, 0)
    missing_since = images.family(image.family).lacks
    for program in _PROGRAM.findall(text):
        since = missing_since.get(program)
        if since is None:
            continue
        if not since or tag >= (versions.parts(since) or (0, 0)):
            yield Problem("program-missing", container.healthcheck.origins, program)


def _wrong_tool_paths(container: Container, image: Image, text: str) -> Problems:
    """Yield the Kafka tools that a health check calls by their path in another image."""
    tool_directory = images.family(image.family).tools
    if not tool_directory or any(variable.name == "PATH" for variable in container.variables):
        return
    extension = "" if tool_directory == "/usr/bin/" else ".sh"
    for match in _TOOL.finditer(text):
        directory, tool, _ = match.groups("")
        if directory and directory not in _TOOL_DIRECTORIES:
            continue
        correct = tool + extension
        if directory or image.family == _NOT_ON_PATH:
            correct = tool_directory + correct
        if match[0] != correct:
            yield Problem("tool-path-wrong", container.healthcheck.origins, match[0], path=correct)


def _taken_ports(node: Node) -> Problems:
    probes = [probe for probe in tool_probes(node) if not _FALLBACK.search(probe.command.data)]
    variables = {name: variable for probe in probes for name, variable in probe.inherited.items()}
    for name, variable in variables.items():
        if port := opened_port(variable):
            commands = [probe.command for probe in probes if name in probe.inherited]
            yield Problem("port-in-use", all_origins([*commands, variable.value]), name, port=port)


def _forbidden_command(node: Node, container: Container, text: str) -> Problems:
    """Yield a problem for a four-letter command that is not whitelisted (ZooKeeper 3.5.3+)."""
    command = _FOUR_LETTERS.search(text)
    image = container.image
    since = _WITH_WHITELIST.get(image.family) if image else None
    if command is None or image is None or since is None:
        return
    allowed = str(zookeeper_setting(node, "4lw.commands.whitelist", "srvr").or_else("*"))
    may_be_allowed = any(may_set_option(option, "whitelist") for option in node.jvm_options)
    is_old = (versions.parts(image.tag.or_else("")) or since) < since
    if not (is_old or "*" in allowed or command[1] in allowed or may_be_allowed):
        yield Problem("command-not-allowed", container.healthcheck.origins, command[1])


def _unreachable_addresses(node: Node, container: Container, text: str) -> Problems:
    """Yield the addresses in a health check at which no suitable listener responds."""
    if _FALLBACK.search(text):
        return  # Either side of it may succeed.
    for number in _HTTP.findall(text):
        if _listener_on(node, int(number)):
            yield Problem("http-to-kafka", container.healthcheck.origins, number)
    for match in _PROBED.finditer(text):
        yield from _probed_address(node, container, match)


def _probed_address(node: Node, container: Container, match: re.Match[str]) -> Problems:
    names = {name.lower() for name in container.names}
    origins = container.healthcheck.origins
    host = match[1].lower()
    port = int(match[2])
    address = f"{match[1]}:{match[2]}"
    target = node if is_loopback(host) or host in names else _node_named(host, node)
    if target is None:
        return
    listener = _listener_on(node, port) if target is node else None
    if listener is None:
        if listens_on(target, port).is_false:
            yield Problem("port-closed", origins, address)
    elif is_loopback(host) and listener.host.or_else("").lower() in names:
        yield Problem("bound-elsewhere", origins, address, listener=listener)
    elif _needs_advertised_address(match) and _advertises_closed_port(node, listener):
        yield Problem("redirected", origins, address, listener=listener)


def _needs_advertised_address(probe: re.Match[str]) -> bool:
    """Return whether the program of a probe fails if it cannot reach the advertised address.

    kafka-broker-api-versions prints the error, but exits with 0 (run with Kafka 3.9.2 and 4.4.0).
    """
    calls = _TOOL_CALL.findall(probe.string, 0, probe.end())
    is_tolerant = bool(calls) and calls[-1].startswith("kafka-broker-api-versions")
    return probe[0].startswith("--") and not is_tolerant


def _waiting_voters(node: Node, container: Container) -> Problems:
    """Yield a problem if the health check needs a quorum whose majority waits for health checks."""
    cluster = node.cluster
    voters = quorum(cluster)
    if cluster.platform != "compose" or voters is None or voters.kind != "kraft-static":
        return
    blocked = _blocked_services(cluster)
    conditions = _health_conditions(cluster, container.service)
    if container.service in blocked or not conditions or not needs_quorum_for_health(node):
        return
    waiting = [
        voter
        for voter in controllers(cluster)
        if voter.container and voter.container.service in blocked
    ]
    if waiting and not quorum_continues(voters.size.need(), lost=len(waiting)):
        origins = all_origins([*conditions.values(), container.healthcheck])
        yield Problem("voters-wait", origins, waiting=waiting)


@once
def _blocked_services(cluster: Cluster) -> set[str]:
    """Return the services that Compose starts only after the quorum has elected a leader."""
    pending: list[str] = []
    for broker in brokers(cluster):
        if broker.container and needs_quorum_for_health(broker):
            pending += _health_conditions(cluster, broker.container.service)

    blocked = set()
    containers = all_containers(cluster)
    while pending:
        service = pending.pop()
        if service not in blocked:
            blocked.add(service)
            pending += [other.service for other in containers if service in other.dependencies]
    return blocked


def _health_conditions(cluster: Cluster, service: str) -> dict[str, Value[str]]:
    """Return the conditions that wait for a service to be healthy, by the waiting service."""
    conditions = {}
    for container in all_containers(cluster):
        condition = container.dependencies.get(service)
        if condition is not None and condition.or_else("") == "service_healthy":
            conditions[container.service] = condition
    return conditions


def needs_quorum_for_health(node: Node) -> bool:
    """Return whether the health check fails until a broker listener of the node responds.

    From Kafka 3.5 the port itself opens only once there is an active controller (KAFKA-14658).
    """
    container = node.container
    text = container.healthcheck.or_else("") if container else ""
    if _MAY_IGNORE_FAILURE.search(text):
        return False
    probed = (_listener_on(node, int(port)) for _, port in _PROBED.findall(text))
    if not any(listener and listener.is_controller.is_false for listener in probed):
        return False
    return bool(_TOOL_CALL.search(text)) or versions.at_least(node.version, "3.5").is_true


def _listener_on(node: Node, port: int) -> Listener | None:
    for listener in listeners(node):
        if listener.port.or_else(0) == port:
            return listener
    return None


def _advertises_closed_port(node: Node, listener: Listener) -> bool:
    host = listener.advertised_host.or_else("")
    port = listener.advertised_port
    return is_loopback(host) and port.is_known and not listens_on(node, port.data).or_else(True)


def _node_named(host: str, node: Node) -> Node | None:
    for peer in node.cluster.nodes:
        if peer.container and host in map(str.lower, peer.container.names):
            return peer
    return None


class NamedMount(Entity):
    """A mount of a node's or related service's container; `name` is that of the service."""

    mount: Mount
    owner: Node | RelatedService

    @property
    def identity(self) -> EntityIdentity:
        """Its path in the container, and its service."""
        return EntityIdentity(self.mount.target.or_else(""), self.name)


@subject("mount")
def all_mounts(cluster: Cluster) -> Iterable[NamedMount]:
    """Yield the mounts of all containers."""
    owners: list[Node | RelatedService] = [*cluster.nodes, *cluster.related_services]
    for owner in owners:
        if owner.container is None:
            continue
        for mount in owner.container.mounts:
            yield NamedMount(owner.name, mount.origin, mount, owner)


@fact
def target_path(mount: NamedMount) -> str:
    """Return the mount path inside the container."""
    return str(mount.mount.target.or_else("") or "?")


@fact
def repaired_voters(node: Node) -> str:
    """Return controller.quorum.voters for a node that has no quorum settings.

    The result is "" for any other node.
    """
    values = (node.settings[key] for key in QUORUM_KEYS if key in node.settings)
    is_configured = node.incomplete_reason or any(value.or_else("?") for value in values)
    return "" if is_configured or not is_kraft(node).or_else(True) else reachable_voters(node)


class ToolProbe(NamedTuple):
    """A command that runs a Kafka tool, and the container's variables that it does not override."""

    command: Value[str]
    inherited: dict[str, Variable]


def tool_probes(node: Node) -> Iterator[ToolProbe]:
    """Yield the health check and the Kubernetes probes that run a Kafka tool."""
    if node.container is None:
        return
    variables = (*node.container.variables, *(node.pod.chart_variables if node.pod else ()))
    for command in (node.container.healthcheck, *(node.pod.probes if node.pod else ())):
        if _TOOL_CALL.search(text := command.or_else("")):
            passed = () if _CLEARS_ENVIRONMENT.search(text) else variables
            yield ToolProbe(command, {var.name: var for var in passed if var.name not in text})


@fact
def is_past_zookeeper(node: Node) -> Value[bool]:
    """Return whether the node uses ZooKeeper mode, which the next image pull will remove."""
    image = node.container.image if node.container else None
    if not image_with_zookeeper(node) or image is None or is_kraft(node).or_else(True):
        return known(False, node.anchor)
    return known(True, *image.reference.origins, *node.settings["zookeeper.connect"].origins)


@fact
def has_startup_errors(node: Node) -> bool:
    """Return whether the node's image is known to exit before its program starts."""
    return bool(node.refusals)


@fact
def follows_latest(node: Node) -> bool:
    """Return whether the node's image is untagged or tagged `latest`."""
    tag = node.container.image.tag if node.container and node.container.image else known("")
    return tag.is_absent or tag.or_else("") == "latest"


@fact
def image_with_zookeeper(node: Node) -> str:
    """Return the last image with ZooKeeper mode, for a node with `latest` or Kafka 4.

    The result is "" for any other.
    """
    image = node.container.image if node.container else None
    if image is None or image.digest or "zookeeper.connect" not in node.settings:
        return ""
    is_past = follows_latest(node) or versions.at_least(node.version, "4.0").or_else(False)
    return _LAST_WITH_ZOOKEEPER.get(image.repository, "") if is_past else ""
