"""Health checks that fail whatever the broker does, so that what waits for it never starts."""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.facts import Problems, problem
from kafkalint.facts.containers.image_variables import opened_port
from kafkalint.facts.listeners.container_ports import listens_on
from kafkalint.facts.listeners.resolved_listeners import listeners
from kafkalint.facts.nodes.node_roles import is_broker, is_controller
from kafkalint.facts.quorum.voters import quorum
from kafkalint.facts.zookeeper.zookeeper_servers import zookeeper_setting
from kafkalint.formats.placeholders import placeholder
from kafkalint.kafka import versions
from kafkalint.kafka.images import family as images
from kafkalint.model import Container, Node
from kafkalint.model.hosts import is_loopback
from kafkalint.regex import regex
from kafkalint.values import Undecided, all_of, all_origins, known

_TOOL = regex(
    r"(?<![\w./$-])((?:/[\w.-]+)*/)?(kafka-(?:topics|broker-api-versions|cluster))(\.sh)?\b"
)
_PROBED = regex(
    r"(?:--bootstrap-server[ =]|\s-b\s+|\bnc\s+(?:-\w+\s+)*|/dev/tcp/)[\"']?"
    r"([A-Za-z][\w.-]*|127\.0\.0\.1)[: /](\d{2,5})\b"
)
_HTTP = regex(r"\bhttps?://[\w.-]{1,99}:(\d{2,5})\b")
_PROGRAM = regex(
    r"(?:^|[\s;&|(\"'])(nc|netcat|telnet|wget|cub)(?=\s)(?!.*\|\|(?!\s*(?:exit|false)))"
)
"""A program whose failure ends the check."""
_FOUR_LETTERS = regex(r"\b(ruok|stat|mntr|conf|isro)\b.*\|.*(?:\bgrep\b|\bimok\b)")
"""A command of four letters, with a look at what comes back."""
_WITH_WHITELIST = {"zookeeper": (3, 5), "bitnami-zookeeper": (3, 5), "cp-zookeeper": (5, 4)}
"""The first tags of images with ZooKeeper 3.5."""
_UNCHECKED = (
    *("apache-kafka", "apache-kafka-native", "bitnami-kafka", "cp-kafka", "cp-server"),
    *("wurstmeister-kafka", "zookeeper", "bitnami-zookeeper", "cp-zookeeper"),
)
"""Images without a health check of their own."""
_NOT_ON_PATH = "apache-kafka"
_FOLDERS = ("/usr/bin/", "/opt/bitnami/kafka/bin/", "/opt/kafka/bin/")


@problem
def health_check_problem(node: Node) -> Problems:
    """Why the health check of its container can never pass; "" if it can."""
    container = node.container
    if container is None or container.is_built:
        return
    waiting, image = container.healthy_for, container.image
    if (
        container.healthcheck.is_absent
        and waiting.is_known
        and image
        and image.family in _UNCHECKED
    ):
        text = f"{waiting.data} waits for it to be healthy, but it has no health check"
        yield known(text, *waiting.origins)
    if not container.healthcheck.or_else(""):
        return
    text, places = container.healthcheck.data, container.healthcheck.origins
    if placeholder(text):
        raise Undecided("a variable in the health check has no value in these files", *places)
    reasons = (
        *_missing_tools(container, text),
        *_taken_ports(container, text),
        *_forbidden_command(node, container, text),
        *_refusals(node, container, text),
    )
    for reason in reasons:
        yield known(reason, *places)
    yield from _waits_for_itself(node, container, text)


def _missing_tools(container: Container, text: str) -> Iterator[str]:
    family = container.image.family if container.image else ""
    folder = images.family(family).tools if family else ""
    tag = versions.parts(container.image.tag.or_else("") or "") if container.image else None
    for program in _PROGRAM.findall(text) if family else ():
        since = images.family(family).lacks.get(program)
        if since == "" or (since and (tag or (0, 0)) >= (versions.parts(since) or (0, 0))):
            yield f"the image has no {program}"
    if not folder or any(each.name == "PATH" for each in container.variables):
        return
    ending = "" if folder == "/usr/bin/" else ".sh"
    for match in _TOOL.finditer(text):
        own, name, end = match[1] or "", match[2], match[3] or ""
        is_reachable = own == folder or (not own and family != _NOT_ON_PATH)
        if (not own or own in _FOLDERS) and not (is_reachable and end == ending):
            right = f"{folder if family == _NOT_ON_PATH or own else ''}{name}{ending}"
            yield f"the image has no {match[0]}, only {right}"


def _taken_ports(container: Container, text: str) -> Iterator[str]:
    for variable in container.variables if _TOOL.search(text) else ():
        port = opened_port(variable)
        if port and variable.name not in text:  # it would unset it there
            yield f"{variable.name} makes the check open port {port}, which the broker already uses"


def _forbidden_command(node: Node, container: Container, text: str) -> Iterator[str]:
    """A command that ZooKeeper answers, since 3.5.3, only if its whitelist has it."""
    command, image = _FOUR_LETTERS.search(text), container.image
    since = _WITH_WHITELIST.get(image.family) if image else None
    if command is None or image is None or since is None:
        return
    allowed = str(zookeeper_setting(node, "4lw.commands.whitelist", "srvr").or_else("*"))
    options = " ".join(str(option.or_else("whitelist")) for option in node.jvm_options)
    is_old = (versions.parts(image.tag.or_else("") or "") or since) < since
    if not (is_old or "*" in allowed or command[1] in allowed or "whitelist" in options):
        yield f"ZooKeeper answers {command[1]} only if 4lw.commands.whitelist includes it"


def _refusals(node: Node, container: Container, text: str) -> Iterator[str]:
    """Addresses at which nothing answers."""
    names = {name.lower() for name in container.names}
    ports = {each.port.or_else(None) for each in listeners(node)}
    for port in (int(port) for port in _HTTP.findall(text) if int(port) in ports):
        yield f"the check sends HTTP to port {port}, but Kafka does not answer HTTP"
    for match in _PROBED.finditer(text):
        host, port = match[1].lower(), int(match[2])
        if not is_loopback(host) and host not in names:
            other = _other_node(host, node)
            if other is not None and listens_on(other, port).or_else(True) is False:
                yield f"the check uses {match[1]}:{port}, where nothing listens"
            continue
        own = next((each for each in listeners(node) if each.port.or_else(0) == port), None)
        if own is None:
            if listens_on(node, port).or_else(True) is False:
                yield f"the check uses {match[1]}:{port}, where nothing in the container listens"
            continue
        shown, at = own.advertised_host.or_else("") or "", own.advertised_port
        if is_loopback(host) and str(own.host.or_else("")).lower() in names:
            fault = f"the check uses {match[1]}:{port}, but {own.name} listens only on"
            yield f"{fault} {own.host.data}"
        elif match[0].startswith("--") and is_loopback(shown) and at.is_known:
            is_open = listens_on(node, at.data).or_else(True)
            where = f"{shown}:{at.data}, where nothing in the container listens"
            yield from () if is_open else (f"{own.name} redirects the check to {where}",)


def _waits_for_itself(node: Node, container: Container, text: str) -> Problems:
    """A check that only succeeds once voters are found which Swarm hides until it has succeeded.

    From Kafka 3.5 a combined node opens its ports for clients once a controller is elected.
    """
    is_combined = all_of([is_controller(node), is_broker(node)]).or_else(False)
    if node.cluster.platform != "swarm" or not is_combined:
        return
    probed = {int(match[2]) for match in _PROBED.finditer(text)}
    is_for_clients = any(
        each.port.or_else(0) in probed and not each.is_controller.or_else(True)
        for each in listeners(node)
    )
    if not is_for_clients or not versions.at_least(node.version, "3.5").or_else(False):
        return
    others = [each.container for each in node.cluster.nodes if each.container]
    hidden = {name.lower() for each in others for name in each.names}
    hidden.discard(str(container.hostname.or_else("")).lower())
    voters = quorum(node.cluster)
    if voters is None or not voters.voters:
        return
    hosts = [each.host.lower() for each in voters.voters]
    if 2 * sum(host in hidden for host in hosts) >= len(hosts):
        reason = "Swarm resolves the names of its voters only once they are healthy, and port"
        reason = f"{reason} {min(probed)} opens only once they have elected a controller"
        yield known(reason, *container.healthcheck.origins, *all_origins([voters.size]))


def _other_node(host: str, node: Node) -> Node | None:
    others = (each for each in node.cluster.nodes if each is not node and each.container)
    return next((each for each in others if host in map(str.lower, each.container.names)), None)  # type: ignore[union-attr]
