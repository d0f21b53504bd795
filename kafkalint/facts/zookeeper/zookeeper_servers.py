"""ZooKeeper's settings, and how brokers connect to it.

Defaults: ZooKeeper 3.9 administrator's guide (zookeeperAdmin, "Configuration Parameters").
"""

from __future__ import annotations

from kafkalint.containers.addresses import Address, servers
from kafkalint.facts import Problems, fact, problem
from kafkalint.facts.listeners.container_ports import listens_on
from kafkalint.facts.listeners.named_addresses import service_defect
from kafkalint.facts.listeners.published_ports import has_own_network
from kafkalint.facts.nodes.node_roles import brokers, is_kraft, is_zookeeper_mode, zookeepers
from kafkalint.facts.settings.effective_settings import effective, is_set, text_of
from kafkalint.formats.numbers import whole_number
from kafkalint.formats.placeholders import partition, placeholder, split_list
from kafkalint.model import Cluster, Node
from kafkalint.model.hosts import is_loopback, misspelt
from kafkalint.values import (
    Provenance,
    Undecided,
    Value,
    absent,
    all_of,
    all_origins,
    any_of,
    known,
    negate,
    unknown,
)

_LOGIN = "java.security.auth.login.config"
_SAFEGUARDS = (
    ("forceSync", "yes", "no"),
    ("skipACL", "no", "yes"),
    ("snapshot.trust.empty", "false", "true"),
    ("zookeeper.snapshot.trust.empty", "false", "true"),
)
"""Settings with the usual and the dangerous value."""
_TRUE = frozenset({"true", "yes", "1", "on"})


def zookeeper_setting(node: Node, key: str, default: str) -> Value[str]:
    """The value of `key` in zoo.cfg, or ZooKeeper's `default` if it is not set."""
    written = text_of(node, key)
    if not written.is_absent:
        return written
    reason = f"ZooKeeper defaults to {key}={default}" if default else ""
    return Value(default, (node.anchor,), Provenance.KAFKA, reason)


@fact
def purge_interval(node: Node) -> Value[int]:
    """autopurge.purgeInterval in hours; 0 disables purging.

    Where it is not set, it is a matter of the folder that grows.
    """
    hours = zookeeper_setting(node, "autopurge.purgeInterval", "0")
    folder = text_of(node, "dataDir")
    if hours.is_default and folder.origins:
        hours = hours.at(folder.origins)
    return hours.map(lambda text: whole_number(text) or 0)


@fact
def has_secure_port(node: Node) -> Value[bool]:
    """Whether the server has a TLS port for clients."""
    return zookeeper_setting(node, "secureClientPort", "").map(bool)


@fact
def authenticates(node: Node) -> Value[bool]:
    """Whether the ZooKeeper server authenticates clients, with SASL or certificates."""
    means = [value for key, value in node.settings.items() if key.startswith("authProvider")]
    logins = [each for each in node.jvm_options if _LOGIN in (each.or_else("") or "")]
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
    return text.strip().lower() in _TRUE


@fact
def disabled_safeguards(node: Node) -> Value[tuple[str, ...]]:
    """The settings that weaken durability or ACLs, as they are written."""
    written = {
        f"{key}={unsafe}": zookeeper_setting(node, key, usual).map(str.lower).map(unsafe.__eq__)
        for key, usual, unsafe in _SAFEGUARDS
    }
    for option in node.jvm_options:  # as system properties they have a prefix
        words = (option.or_else("") or "").replace("-Dzookeeper.", "").split()
        written |= {text: option.map(lambda _: True) for text in written.keys() & set(words)}
    disabled = {text: value for text, value in written.items() if value.or_else(False)}
    if not disabled:
        any_of(written.values()).need()
    return known(tuple(disabled), *all_origins((disabled or written).values()))


@fact
def connects_with_tls(node: Node) -> Value[bool]:
    """Whether the broker connects to ZooKeeper with TLS."""
    value = effective(node, "zookeeper.ssl.client.enable")
    if value.is_absent:
        return known(False, *value.origins, reason="Kafka supports TLS to ZooKeeper since 2.5")
    return value.map(bool)


@fact
def has_plaintext_zookeeper_traffic(cluster: Cluster) -> Value[bool]:
    """Whether brokers and ZooKeeper servers connect without TLS."""
    parts = [negate(connects_with_tls(node)) for node in brokers(cluster)]
    parts += [negate(has_secure_port(node)) for node in zookeepers(cluster)]
    return all_of(parts)


@fact
def has_zookeeper(cluster: Cluster) -> Value[bool]:
    """Whether the cluster uses ZooKeeper, or consists only of ZooKeeper servers."""
    if not brokers(cluster):
        return known(bool(zookeepers(cluster)), cluster.anchor)
    return is_zookeeper_mode(cluster)


@fact
def protects_metadata(cluster: Cluster) -> Value[bool]:
    """Whether ZooKeeper authenticates clients, and brokers set ACLs on their metadata.

    Strimzi's ZooKeeper accepts only the certificates that the operator issues to the brokers.
    """
    if cluster.platform == "strimzi":
        return known(True, cluster.anchor)
    servers = [authenticates(node) for node in zookeepers(cluster)]
    if any(each.is_known and not each.data for each in servers):
        return all_of(servers)  # ACLs of the brokers do not help without authentication
    acls = [effective(node, "zookeeper.set.acl").map(bool) for node in brokers(cluster)]
    return all_of([*servers, *acls])


@fact
def metadata_exposure(cluster: Cluster) -> str:
    """Why the metadata is not protected: no authentication, or no ACLs."""
    names = [node.name for node in zookeepers(cluster) if authenticates(node).data is False]
    if names:
        text = f"{', '.join(names)}: ZooKeeper does not authenticate clients"
        return f"{text}, so any program that reaches it can change Kafka's metadata"
    is_written = any(is_set(node, "zookeeper.set.acl") for node in brokers(cluster))
    text = "zookeeper.set.acl is false" if is_written else "the brokers set no ACLs in ZooKeeper"
    return f"{text}, so any program that reaches ZooKeeper can change Kafka's metadata"


@problem
def connect_problem(node: Node) -> Problems:
    """What is wrong with zookeeper.connect; "" if nothing is."""
    written, ensemble = node.settings.get("zookeeper.connect", absent()), zookeepers(node.cluster)
    text, places = (written.get() or "").strip(), written.origins
    hosts = [part.strip() for part in split_list(text) if part.strip()]
    if len(hosts) > 1 and sum(partition(host, "/")[1] != "" for host in hosts) > 1:
        reason = "zookeeper.connect must have the chroot only once, after the last host"
        yield known(reason, *places)
    if placeholder(text):
        raise Undecided("zookeeper.connect has no value in these files", *places)
    if text and len(chroots(node.cluster)) > 1:
        reason = "brokers have different chroots in zookeeper.connect and do not form one cluster"
        yield known(reason, *places)
    if has_own_network(node.container) and len(hosts) > 1:
        for address in servers(text)[0]:
            if reason := unreached(address, node).or_else(""):
                yield known(f"{address.host}:{address.port} does not work: {reason}", *places)
    if len(ensemble) >= 3 and len(hosts) == 1:  # a Service of Kubernetes stands for several
        host = hosts[0].partition("/")[0].rpartition(":")[0].lower()
        if sum(host in each.container.names for each in ensemble if each.container) < 2:
            text = f"zookeeper.connect contains only one of {len(ensemble)} ZooKeeper servers"
            yield known(text, *places)


def chroots(cluster: Cluster) -> set[str]:
    """The different chroots of the brokers in zookeeper.connect."""
    texts = [
        node.settings.get("zookeeper.connect", absent()).or_else("") for node in brokers(cluster)
    ]
    return {text.partition("/")[2] for text in texts if text and not placeholder(text)}


@problem
def zookeeper_connection_problem(node: Node) -> Problems:
    """Why the broker reaches none of the servers in zookeeper.connect; "" if it may reach one."""
    written, container = node.settings.get("zookeeper.connect", absent()), node.container
    text = written.or_else("") or ""
    if "://" in text and not placeholder(text):
        yield known(f"zookeeper.connect={text} must not have a protocol", *written.origins)
        return
    if container is None or node.partial or not has_own_network(container) or placeholder(text):
        return
    if text and is_kraft(node).or_else(True) is False:
        answers = [unreached(address, node) for address in servers(text)[0]]
        if answers and all(answer.or_else("") for answer in answers):
            yield known(answers[0].data, *all_origins([written, *answers]))


def unreached(address: Address, node: Node) -> Value[str]:
    """Why the broker does not reach ZooKeeper at an address; unknown if it may."""
    port = whole_number(address.port or "2181")
    if port is None:
        return unknown("the port has no value in these files")
    if is_loopback(address.host) or address.host == "0.0.0.0":
        if listens_on(node, port).or_else(True):
            return unknown("the container may run ZooKeeper as well")
        return known(f"{address.host} is the broker's own container")
    if (defect := service_defect(address, node.container)).is_known:
        return defect.with_data(f"Service {address.host} does not lead to ZooKeeper")
    own_hosts = node.container.other_hosts if node.container else ()
    for server in zookeepers(node.cluster):
        names = server.container.names if server.container else ()
        if address.host in map(str.lower, names) and has_own_network(server.container):
            is_open = listens_on(server, port)
            if is_open.or_else(True) is False:
                return known(f"{server.name} does not listen on port {port}", *is_open.origins)
        if meant := misspelt(address.host, (*names, *own_hosts)):
            return known(f"no container is called {address.host}; the service is {meant}")
    near = node.container.resolves if node.container else None
    if near is not None and "." not in address.host and address.host not in (*near, *own_hosts):
        if not zookeepers(node.cluster) and "," in str(text_of(node, "zookeeper.connect").data):
            return unknown("the whole ensemble may run on other machines")
        return known(
            f'no container that shares a network with it has the host name "{address.host}"'
        )
    return unknown("ZooKeeper is described elsewhere")
