"""Corrected ZooKeeper settings for fixes, inferred from the rest of the deployment."""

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
"""The separator and entry format of ZOO_SERVERS, by image."""


@fact
def corrected_connect(node: Node) -> Value[str]:
    """Return zookeeper.connect with every server that is described, and its chroot once at the end.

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
    """Return zookeeper.connect with the servers that are described here; "" if they are not."""
    is_missing = node in brokers(node.cluster) and "zookeeper.connect" not in node.settings
    is_lost = is_missing or connection_failures(node)
    return ",".join(_client_addresses(node.cluster)) if is_lost else ""


def _client_addresses(cluster: Cluster) -> list[str]:
    """Return the client addresses of the ZooKeeper containers; empty if any is unknown."""
    addresses = []
    for server in zookeepers(cluster):
        port = server.settings.get("clientPort")
        if server.container is None or port is None or not port.is_known:
            return []
        addresses.append(f"{server.container.names[0]}:{port.data}")
    return addresses


@fact
def repaired_server_list(node: Node) -> str:
    """Return ZOO_SERVERS with each server under its own ID.

    The result is "" unless all of them are described here.
    """
    container, servers_here = node.container, zookeepers(node.cluster)
    family = container.image.family if container and container.image else ""
    variables = container.variables if container else ()
    listed = "".join(
        variable.value.or_else("") or "" for variable in variables if variable.name == _LIST
    )
    members = {node_id(server).or_else("") or "": host_name(server) for server in servers_here}
    is_whole = all(members) and all(members.values()) and len(members) == len(servers_here)
    is_usual = listed.count(_PORTS) == len(members) and family in _SERVERS
    if not is_whole or not is_usual:
        return ""
    between, form = _SERVERS[family]
    return between.join(form.format(number=number, host=host) for number, host in members.items())
