"""ZooKeeper's settings, and how brokers connect to it.

Defaults: ZooKeeper 3.9 administrator's guide (zookeeperAdmin, "Configuration Parameters").
"""

from __future__ import annotations

from kafkalint.core.hosts import is_loopback, misspelt
from kafkalint.core.problems import Problem
from kafkalint.core.values import Provenance, Value, absent, all_of, all_origins, known, negate
from kafkalint.model import Cluster, Node
from kafkalint.model.addresses import Address, servers
from kafkalint.model.facts import fact
from kafkalint.model.facts.listeners.container_ports import listens_on
from kafkalint.model.facts.listeners.named_addresses import service_defect
from kafkalint.model.facts.listeners.published_ports import has_own_network
from kafkalint.model.facts.nodes.roles import brokers, is_kraft, is_zookeeper_mode, zookeepers
from kafkalint.model.facts.settings.effective_settings import effective, text_of
from kafkalint.syntax.numbers import whole_number
from kafkalint.syntax.placeholders import placeholder

_LOGIN = "java.security.auth.login.config"
_TRUE = frozenset({"true", "yes", "1", "on"})


def zookeeper_setting(node: Node, key: str, default: str) -> Value[str]:
    """Return the value of `key` in zoo.cfg, or ZooKeeper's `default` if it is not set."""
    written = text_of(node, key)
    if not written.is_absent:
        return written
    reason = f"ZooKeeper defaults to {key}={default}" if default else ""
    return Value(default, (node.anchor,), Provenance.KAFKA, reason)


@fact
def purge_interval(node: Node) -> Value[int]:
    """Return autopurge.purgeInterval in hours; 0 disables purging.

    If it is not set, the value is located at dataDir, the directory that grows.
    """
    hours = zookeeper_setting(node, "autopurge.purgeInterval", "0")
    folder = text_of(node, "dataDir")
    if hours.is_default and folder.origins:
        hours = hours.at(folder.origins)
    return hours.map(lambda text: whole_number(text) or 0)


@fact
def has_secure_port(node: Node) -> Value[bool]:
    """Return whether the server has a TLS port for clients."""
    return zookeeper_setting(node, "secureClientPort", "").map(bool)


@fact
def authenticates(node: Node) -> Value[bool]:
    """Return whether the ZooKeeper server authenticates clients, with SASL or certificates."""
    means = [value for key, value in node.settings.items() if key.startswith("authProvider")]
    logins = [option for option in node.jvm_options if _LOGIN in (option.or_else("") or "")]
    if means:
        return known(True, *all_origins(means))
    scheme = zookeeper_setting(node, "requireClientAuthScheme", "")
    if scheme.need():
        return scheme.map(bool)
    enforced = zookeeper_setting(node, "enforce.auth.enabled", "false").map(is_true)
    if enforced.need():
        return enforced
    return known(bool(logins), *(all_origins(logins) or [node.anchor]))


def is_true(text: str) -> bool:
    """Return whether the text is "true", "yes", "1" or "on", ignoring case."""
    return text.strip().lower() in _TRUE


@fact
def connects_with_tls(node: Node) -> Value[bool]:
    """Return whether the broker connects to ZooKeeper with TLS."""
    value = effective(node, "zookeeper.ssl.client.enable")
    if value.is_absent:
        return known(False, *value.origins, reason="Kafka supports TLS to ZooKeeper since 2.5")
    return value.map(bool)


@fact
def has_plaintext_zookeeper_traffic(cluster: Cluster) -> Value[bool]:
    """Return whether brokers and ZooKeeper servers connect without TLS."""
    parts = [negate(connects_with_tls(node)) for node in brokers(cluster)]
    parts += [negate(has_secure_port(node)) for node in zookeepers(cluster)]
    return all_of(parts)


@fact
def has_zookeeper(cluster: Cluster) -> Value[bool]:
    """Return whether the cluster uses ZooKeeper, or consists only of ZooKeeper servers."""
    if not brokers(cluster):
        return known(bool(zookeepers(cluster)), cluster.anchor)
    return is_zookeeper_mode(cluster)


def chroots(cluster: Cluster) -> set[str]:
    """Return the different chroots of the brokers in zookeeper.connect."""
    texts = [
        node.settings.get("zookeeper.connect", absent()).or_else("") for node in brokers(cluster)
    ]
    return {text.partition("/")[2] for text in texts if text and not placeholder(text)}


def connection_failures(node: Node) -> list[Problem]:
    """Return why the broker reaches no server in zookeeper.connect; empty if it may reach one."""
    text = node.settings.get("zookeeper.connect", absent()).or_else("")
    if not text or placeholder(text):
        return []
    if "://" in text:
        return [Problem("protocol-prefix")]
    if node.partial or not has_own_network(node.container) or is_kraft(node).or_else(True):
        return []
    failures = [address_failure(address, node) for address in servers(text)[0]]
    return list(filter(None, failures)) if all(failures) else []


def address_failure(address: Address, node: Node) -> Problem | None:
    """Return why the broker cannot reach ZooKeeper at an address, or None if it may."""
    port = whole_number(address.port or "2181")
    if port is None:
        return None
    if is_loopback(address.host) or address.host == "0.0.0.0":
        if listens_on(node, port).or_else(True):
            return None
        return Problem("loopback", host=address.host)
    if (defect := service_defect(address, node.container)).is_known:
        return Problem("service-mismatch", defect.origins, host=address.host)
    own_hosts = node.container.other_hosts if node.container else ()
    for server in zookeepers(node.cluster):
        names = server.container.names if server.container else ()
        if address.host in map(str.lower, names) and has_own_network(server.container):
            is_open = listens_on(server, port)
            if is_open.or_else(True) is False:
                return Problem("wrong-port", is_open.origins, server=server, port=port)
        if meant := misspelt(address.host, (*names, *own_hosts)):
            return Problem("unknown-host", host=address.host, suggestion=meant)
    near = node.container.resolves if node.container else None
    if near is not None and "." not in address.host and address.host not in (*near, *own_hosts):
        if not zookeepers(node.cluster) and "," in str(text_of(node, "zookeeper.connect").data):
            return None  # The whole ensemble may run on other hosts.
        return Problem("unknown-host", host=address.host, suggestion="")
    return None
