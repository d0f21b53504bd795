"""ZooKeeper's settings as they were meant, where the rest of the deployment shows it, for fixes."""

from __future__ import annotations

from kafkalint.core.values import Value, absent, known
from kafkalint.model import Cluster, Node
from kafkalint.model.addresses import servers
from kafkalint.model.facts import fact
from kafkalint.model.facts.listeners.host_listeners import host_name
from kafkalint.model.facts.nodes.roles import brokers, zookeepers
from kafkalint.model.facts.quorum.node_ids import node_id
from kafkalint.model.facts.settings.effective_settings import text_of
from kafkalint.model.facts.zookeeper.servers import address_failure, chroots, connection_failures

_LIST, _PORTS = "ZOO_SERVERS", ":2888:3888"
_SERVERS = {
    "zookeeper": (" ", f"server.{{number}}={{host}}{_PORTS};2181"),
    "bitnami-zookeeper": (",", f"{{host}}{_PORTS}::{{number}}"),
}
"""What stands between the servers in ZOO_SERVERS, and how each is written, by image."""


@fact
def corrected_connect(node: Node) -> Value[str]:
    """zookeeper.connect with every server that is described, and its chroot once at the end.

    Absent where the chroots differ, or the servers' addresses are not known.
    """
    parts = text_of(node, "zookeeper.connect").need().split(",")
    hosts = [part.strip().partition("/")[0] for part in parts if part.strip()]
    own = {part.partition("/")[2] for part in parts} - {""}
    names = [server.name for server in zookeepers(node.cluster)]
    name, colon, port = hosts[0].partition(":")
    is_one_of_several = len(hosts) == 1 and len(names) > 1
    is_unclear = len(own) > 1 or len(chroots(node.cluster)) > 1
    if is_unclear or (is_one_of_several and name not in names):
        return absent(node.anchor)
    if is_one_of_several:
        hosts = [f"{server}{colon}{port}" for server in names]
    elif any(address_failure(address, node) for address in servers(",".join(hosts))[0]):
        hosts = _client_addresses(node.cluster) or hosts
    return known("/".join([",".join(hosts), *own]), node.anchor)


@fact
def reachable_zookeeper(node: Node) -> str:
    """zookeeper.connect with the servers that are described here; "" where they are not."""
    is_missing = node in brokers(node.cluster) and "zookeeper.connect" not in node.settings
    is_lost = is_missing or connection_failures(node)
    return ",".join(_client_addresses(node.cluster)) if is_lost else ""


def _client_addresses(cluster: Cluster) -> list[str]:
    """Where other containers reach the servers; empty if that is not known of one."""
    addresses = []
    for server in zookeepers(cluster):
        port = server.settings.get("clientPort")
        if server.container is None or port is None or not port.is_known:
            return []
        addresses.append(f"{server.container.names[0]}:{port.data}")
    return addresses


@fact
def repaired_server_list(node: Node) -> str:
    """ZOO_SERVERS with each server under its own ID; "" unless all of them are described here."""
    container, servers_here = node.container, zookeepers(node.cluster)
    family = container.image.family if container and container.image else ""
    variables = container.variables if container else ()
    listed = "".join(each.value.or_else("") or "" for each in variables if each.name == _LIST)
    members = {node_id(each).or_else("") or "": host_name(each) for each in servers_here}
    is_whole = all(members) and all(members.values()) and len(members) == len(servers_here)
    is_usual = listed.count(_PORTS) == len(members) and family in _SERVERS
    if not is_whole or not is_usual:
        return ""
    between, form = _SERVERS[family]
    return between.join(form.format(number=number, host=host) for number, host in members.items())
