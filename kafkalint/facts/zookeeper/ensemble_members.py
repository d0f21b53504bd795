"""Whether ZooKeeper servers find each other, and make one ensemble."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping

from kafkalint.containers.addresses import servers
from kafkalint.facts import Problems, once, problem
from kafkalint.facts.listeners.bound_addresses import is_balanced
from kafkalint.facts.listeners.published_ports import has_own_network
from kafkalint.facts.nodes.node_roles import brokers, zookeepers
from kafkalint.facts.quorum.node_ids import node_id
from kafkalint.facts.quorum.voters import SERVER, may_list_servers
from kafkalint.facts.settings.effective_settings import text_of
from kafkalint.facts.zookeeper.zookeeper_servers import is_true, zookeeper_setting
from kafkalint.formats.placeholders import placeholder
from kafkalint.model import Cluster, Image, Node
from kafkalint.model.hosts import is_loopback
from kafkalint.regex import regex
from kafkalint.values import Value, all_origins, known

_WRITTEN_OUT = ("vm", "compose", "swarm", "kubernetes")
"""Where nothing adds settings to those that are written."""
_PORTS = frozenset({"clientPort", "secureClientPort", "dynamicConfigFile"})
_PLAIN_NAME = regex(r"[a-z][a-z0-9_-]*")
_ADDRESS = regex(r"\d+\.\d+\.\d+\.\d+(?=:)")
_LOSES_MEMBERS = regex(r"zookeeper:3\.(?:5\.[0-7]|6\.0)(?!\d)")
"""Releases that answer a server at the address that it gives for itself, even if it is 0.0.0.0."""
_COMPARES = regex(r"zookeeper:3\.(?:5\.8|6\.1)(?!\d)")
_NEXT_SERVER = regex(r"server\.\d+=|,")


@problem
def ensemble_problem(node: Node) -> Problems:
    """Why this ZooKeeper server cannot join its ensemble; "" if it can."""
    lines = {
        match[1]: value
        for key, value in node.settings.items()
        if (match := SERVER.match(key)) and value.is_known
    }
    origins, texts = all_origins(lines.values()), [value.data for value in lines.values()]
    image = node.container.image if node.container else None
    is_whole = image is None or image.family == "zookeeper"  # sets no clientPort since 3.5
    has_port = any(";" in text or placeholder(text) for text in texts)
    is_described = not node.partial and node.cluster.platform in _WRITTEN_OUT
    if lines and is_whole and is_described and not has_port and not _PORTS & node.settings.keys():
        text = "no client can connect, because no server in ZOO_SERVERS ends in a client port"
        if image is None:
            text = (
                "no client can connect, because neither clientPort nor a server line sets the port"
            )
        yield known(text, *origins)
    for number, value in lines.items():
        if _NEXT_SERVER.search(value.data):
            rule = "in ZOO_SERVERS, spaces separate them"
            if image is not None and image.family == "cp-zookeeper":
                rule = "ZOOKEEPER_SERVERS has the form zk1:2888:3888;zk2:2888:3888"
            yield known(f"server.{number} contains several servers; {rule}", *value.origins)
            return
    if len(lines) < 2:
        if not may_list_servers(node):
            yield from _taken_for_ensemble(node)
        return
    for key in ("initLimit", "syncLimit"):
        if not zookeeper_setting(node, key, "").need():
            yield known(f"{key} is not set, but an ensemble requires it", *origins)
    addresses = (text.split(";")[0].split(":")[:2] for text in texts)
    joined = Counter(":".join(part.strip().lower() for part in parts) for parts in addresses)
    for address, times in joined.items():
        if times > 1 and address and not placeholder(address):
            yield known(f"{times} servers have the same address {address}", *origins)
    mine = node_id(node)
    named = lines[mine.data].data.partition(":")[0] if mine.data in lines else "0.0.0.0"
    names = node.container.names if node.container else (named,)
    is_alone = len(zookeepers(node.cluster)) == 1
    if mine.is_default and is_alone and named not in ("0.0.0.0", *names):
        text = f"the server ID is not set, so each of the {len(lines)} servers gets ID {mine.data}"
        yield known(text, *mine.origins, *origins)
    if (mine.get() or next(iter(lines))).strip() not in lines:
        yield known(f"myid {mine.data} has no matching server.N line", *mine.origins, *origins)
    elif (own := lines.get(str(mine.data).strip())) and _is_elsewhere(own.data, node):
        host = own.data.partition(":")[0]
        text = f"the server listens for peers on {host}, but its container lacks this address"
        if is_balanced(node, host):
            text = f"the server listens for peers on {host}, its service's address, not its own"
        yield known(text, *own.origins)
    elif own and own.data.startswith("0.0.0.0") and image and _loses_members(image):
        text = "the server lists itself as 0.0.0.0, so others cannot rejoin it after a restart"
        yield known(f"{text} (ZOOKEEPER-2164, fixed in 3.5.8 and 3.6.1)", *own.origins)
    elif own and own.data.startswith("0.0.0.0") and _commits_nothing(node, image):
        text = "the server lists itself as 0.0.0.0, so clients are refused once it is the leader"
        yield known(text, *own.origins)
    yield from _misnumbered(node, lines)


def _misnumbered(node: Node, lines: Mapping[str, Value[str]]) -> Problems:
    """Another server that has a different ID than this one takes it to have."""
    members = _ids_by_host(node.cluster)
    for number, value in lines.items():
        name, own = members.get(value.data.partition(":")[0].lower(), ("", number))
        if own != number:
            text = f"{name} is listed as server {number}, but has ID {own}"
            yield known(text, *value.origins)


@once
def _ids_by_host(cluster: Cluster) -> dict[str, tuple[str, str]]:
    """The name and the ID of each server whose ID is known, by each name of its container."""
    return {
        host.lower(): (each.name, str(own).strip())
        for each in zookeepers(cluster)
        if (own := node_id(each).or_else("")) and each.container
        for host in each.container.names
    }


def _taken_for_ensemble(node: Node) -> Problems:
    """Servers that run alone, each with data of its own, and that brokers take for one ensemble."""
    servers_here = [each.container.names for each in zookeepers(node.cluster) if each.container]
    own = node.container.names if node.container else ()
    for broker in brokers(node.cluster):
        written = text_of(broker, "zookeeper.connect")
        hosts = {address.host for address in servers(written.or_else("") or "")[0]}
        count = sum(not hosts.isdisjoint(map(str.lower, names)) for names in servers_here)
        if count > 1 and not hosts.isdisjoint(map(str.lower, own)):
            text = f"{broker.name} uses {count} servers as one ensemble, but each runs standalone"
            yield known(text, node.anchor, *written.origins)


def _loses_members(image: Image) -> bool:
    return bool(_LOSES_MEMBERS.search(f"{image.family}:{image.tag.or_else('')}"))


def _commits_nothing(node: Node, image: Image | None) -> bool:
    """Whether a new leader compares its own address with that in the others' list of servers.

    Since 3.5.9 and 3.6.2 (ZOOKEEPER-3829) only one with dynamic reconfiguration does.
    """
    is_early = image and _COMPARES.search(f"{image.family}:{image.tag.or_else('')}")
    return bool(is_early) or is_true(
        zookeeper_setting(node, "reconfigEnabled", "false").or_else("") or ""
    )


def _is_elsewhere(server: str, node: Node) -> bool:
    """Whether a server's own address is the machine's, behind which Docker keeps its container."""
    address, container = _ADDRESS.match(server), node.container
    everywhere = zookeeper_setting(node, "quorumListenOnAllIPs", "false").or_else("true")
    if container is None or node.pod is not None or is_true(everywhere):
        return False
    if address is None:
        host = server.partition(":")[0].strip().lower()
        near = container.resolves if _PLAIN_NAME.fullmatch(host) else None
        is_lost = near is not None and host not in (*near, *container.other_hosts)
        return is_balanced(node, host) or is_lost
    if is_loopback(address[0]):
        return False
    return has_own_network(container) and address[0] not in ("0.0.0.0", *container.names)
