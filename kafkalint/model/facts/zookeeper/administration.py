"""ZooKeeper's four-letter commands and AdminServer."""

from __future__ import annotations

from kafkalint.core.hosts import is_loopback
from kafkalint.core.values import Value, known
from kafkalint.knowledge import versions
from kafkalint.model import Node
from kafkalint.model.facts import fact
from kafkalint.model.facts.listeners.published_ports import is_on_host_network
from kafkalint.model.facts.settings.effective_settings import text_of
from kafkalint.model.facts.zookeeper.servers import zookeeper_setting
from kafkalint.syntax.numbers import whole_number


@fact
def allows_every_command(node: Node) -> Value[bool]:
    """Return whether every client may use all four-letter commands (4lw.commands.whitelist=*)."""
    return zookeeper_setting(node, "4lw.commands.whitelist", "srvr").map(lambda text: text == "*")


def admin_port(node: Node) -> int | None:
    """Return the port that ZooKeeper opens for the AdminServer, which is on since 3.5.

    Other images than the official one turn it off, or are too old.
    """
    image = node.container.image if node.container else None
    is_official = image is not None and image.family == "zookeeper"
    if node.software != "zookeeper" or not (is_official or _is_file(node)):
        return None
    is_late = image is None or (versions.parts(image.tag.or_else("") or "") or (0, 0)) >= (3, 5)
    enabled = zookeeper_setting(node, "admin.enableServer", "true").or_else("")
    port = whole_number(zookeeper_setting(node, "admin.serverPort", "8080").or_else(""))
    return port if is_late and enabled == "true" else None


def _is_file(node: Node) -> bool:
    """Return whether a complete configuration file on a VM describes the server."""
    return node.container is None and node.cluster.platform == "vm" and not node.partial


@fact
def admin_port_of_host(node: Node) -> int:
    """Return the port of the host that the AdminServer takes for itself; 0 if it takes none."""
    is_there = _is_file(node) or is_on_host_network(node.container)
    return (admin_port(node) or 0) if is_there else 0


@fact
def publishes_admin_server(node: Node) -> Value[bool]:
    """Return whether the AdminServer is enabled and other machines can reach its port."""
    enabled = zookeeper_setting(node, "admin.enableServer", "true").map(
        lambda text: text.strip().lower() in ("true", "yes", "1", "on")
    )
    number = zookeeper_setting(node, "admin.serverPort", "8080").or_else("")
    for port in node.container.ports if node.container else ():
        if str(port.target.or_else("")) == number and not is_loopback(port.host_ip.or_else("")):
            return enabled.at((port.origin, *enabled.origins))
    if admin_port_of_host(node):
        near = node.container.network_mode if node.container else text_of(node, "clientPort")
        return enabled.at(near.origins or (node.anchor,))
    return known(False, node.anchor)
