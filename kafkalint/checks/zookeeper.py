"""Checks of ZooKeeper's ensemble, its protection, and the connections of brokers to it.

Defaults: ZooKeeper 3.9 administrator's guide (zookeeperAdmin, "Configuration Parameters").
"""

from collections import Counter
from collections.abc import Mapping

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.hosts import intended_name, is_address, is_loopback
from kafkalint.core.phrases import NO_REASON, phrase
from kafkalint.core.regex import regex
from kafkalint.core.sentences import defaults_to
from kafkalint.core.values import (
    Origin,
    Provenance,
    Value,
    absent,
    all_of,
    all_origins,
    any_of,
    known,
    negate,
    unknown,
)
from kafkalint.knowledge import versions
from kafkalint.model import Cluster, Node, platform_of
from kafkalint.model.addresses import Address, servers, split_address, voter_host, zookeeper_server
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.availability.ensemble import silent_servers
from kafkalint.model.facts.listeners.client_connections import service_defect
from kafkalint.model.facts.listeners.container_ports import (
    has_own_network,
    host_name,
    is_on_host_network,
    is_virtual_host,
    listens_on,
)
from kafkalint.model.facts.nodes import (
    brokers,
    is_kraft,
    is_zookeeper_mode,
    may_name_container,
    zookeepers,
)
from kafkalint.model.facts.quorum import SERVER, may_list_servers, node_id, quorum
from kafkalint.model.facts.settings import effective, text_of
from kafkalint.syntax.placeholders import may_set_option, partition, placeholder, split_list
from kafkalint.syntax.scalar import whole_number

_CLIENT_PORT_KEYS = frozenset({"clientPort", "secureClientPort", "dynamicConfigFile"})
_PLAIN_NAME = regex(r"[a-z][a-z0-9_-]*")
_ALL_ADDRESSES = ("0.0.0.0", "::")
_NEXT_SERVER = regex(r"server\.\d+=|,")

_UNSAFE_SETTINGS = (
    ("fsync-disabled", "forceSync", "no"),
    ("acls-skipped", "skipACL", "yes"),
    ("empty-snapshot-trusted", "snapshot.trust.empty", "true"),
    ("empty-snapshot-trusted", "zookeeper.snapshot.trust.empty", "true"),
)

_JAAS_PROPERTY = "java.security.auth.login.config"
_TRUE = frozenset({"true", "yes", "1", "on"})

_SERVERS_VARIABLE = "ZOO_SERVERS"
_QUORUM_PORTS = ":2888:3888"
_SERVER_LIST_FORMATS = {
    "zookeeper": (" ", f"server.{{number}}={{host}}{_QUORUM_PORTS};2181"),
    "bitnami-zookeeper": (",", f"{{host}}{_QUORUM_PORTS}::{{number}}"),
}
"""The separator and entry format of ZOO_SERVERS, by image."""


@check
def ensemble_config(node: Node) -> Problems:
    """Yield the problems of a server's `server.N` lines (ZooKeeper 3.9, QuorumPeerConfig)."""
    lines = {
        match[1]: value if value.is_known else known(f"${{{key}}}", *value.origins)
        for key, value in node.settings.items()
        if (match := SERVER.match(key))
    }
    yield from _client_port(node, lines)
    joined = [value for value in lines.values() if _NEXT_SERVER.search(value.data)]
    if joined and not _is_ignored_entry(node, lines):
        # The list cannot be parsed, so anything else about it would be a consequence.
        yield Problem("servers-not-separated", all_origins(joined), family=_image_family(node))
    elif len(lines) > 1:
        yield from _time_limits(node, lines)
        yield from _duplicate_addresses(lines)
        yield from _misnumbered(node, lines)
        yield from _own_entry(node, lines)
    elif not may_list_servers(node):
        yield from _standalone_servers(node)


def _is_ignored_entry(node: Node, lines: Mapping[str, Value[str]]) -> bool:
    """Return whether the only entry repeats `server.N=`, which a standalone server never uses.

    It parses as a part of the host name (run on ZooKeeper 3.8).
    """
    is_standalone = _is_true(zookeeper_setting(node, "standaloneEnabled", "true").or_else("true"))
    if len(lines) != 1 or not is_standalone:
        return False
    (entry,) = lines.values()
    prefix = _NEXT_SERVER.match(entry.data)
    return prefix is not None and not _NEXT_SERVER.search(entry.data, prefix.end())


def _image_family(node: Node) -> str | None:
    return node.container.image.family if node.container and node.container.image else None


def _client_port(node: Node, lines: Mapping[str, Value[str]]) -> Problems:
    has_port = any(";" in line.data or placeholder(line.data) for line in lines.values())
    platform = platform_of(node.cluster)
    is_handwritten = platform.runs_on_hosts or platform.runs_on_docker or platform.has_plain_pods
    is_complete = is_handwritten and not node.incomplete_reason
    if lines and is_complete and not has_port and not _CLIENT_PORT_KEYS & node.settings.keys():
        if _image_family(node) is None:
            yield Problem("client-port-missing", all_origins(lines.values()))
        elif _image_family(node) == "zookeeper":  # sets no clientPort since 3.5
            yield Problem("client-port-not-listed", all_origins(lines.values()))


def _time_limits(node: Node, lines: Mapping[str, Value[str]]) -> Problems:
    # The suggested values are those of ZooKeeper's zoo_sample.cfg.
    for key, ticks in (("initLimit", 10), ("syncLimit", 5)):
        value = zookeeper_setting(node, key, "")
        if not value.is_known:
            yield value
        elif not value.data:
            yield Problem("time-limit-missing", all_origins(lines.values()), key, ticks=ticks)


def _duplicate_addresses(lines: Mapping[str, Value[str]]) -> Problems:
    counts = Counter(_quorum_address(line.data) for line in lines.values())
    for address, count in counts.items():
        if count > 1 and address and not placeholder(address):
            yield Problem("address-duplicate", all_origins(lines.values()), address, count=count)


def _quorum_address(server: str) -> str:
    """Return "zk1:2888" for the line "zk1:2888:3888;2181"."""
    host, port, _, _ = zookeeper_server(server.lower())
    return f"{host.strip()}:{port.strip()}" if port else host.strip()


def _own_entry(node: Node, lines: Mapping[str, Value[str]]) -> Problems:
    server_id = node_id(node)
    if not (number := (server_id.get() or "").strip()):
        return
    origins = (*server_id.origins, *all_origins(lines.values()))
    if number not in lines:
        yield Problem("id-not-listed", origins, id=number)
        return
    line = lines[number]
    host = zookeeper_server(line.data).bare_host
    names = node.container.names if node.container else (host,)
    is_alone = len(zookeepers(node.cluster)) == 1
    if placeholder(host) or (node.container and node.container.may_be_named(host)):
        return
    if server_id.is_default and is_alone and host not in (*_ALL_ADDRESSES, *names):
        yield Problem("id-missing", origins, id=number, count=len(lines))
    elif _has_foreign_address(line.data, node):
        yield Problem("peer-address-not-local", line.origins, host=host)


def _misnumbered(node: Node, lines: Mapping[str, Value[str]]) -> Problems:
    members = _ids_by_host(node.cluster)
    for number, value in lines.items():
        host = zookeeper_server(value.data).bare_host.lower()
        name, actual = members.get(host, (node.name, number))
        if actual != number and (name != node.name or actual in lines):
            yield Problem("id-mismatch", value.origins, name, listed=number, actual=actual)


@once
def _ids_by_host(cluster: Cluster) -> dict[str, tuple[str, str]]:
    """Return the name and ID of each server, by host name."""
    return {
        host.lower(): (server.name, str(server_id).strip())
        for server in zookeepers(cluster)
        if (server_id := node_id(server).or_else("")) and server.container
        for host in server.container.names
    }


def _standalone_servers(node: Node) -> Problems:
    """Yield a problem if a broker uses this and another standalone server as one ensemble."""
    server_names = [peer.container.names for peer in zookeepers(node.cluster) if peer.container]
    node_names = node.container.names if node.container else ()
    for broker in brokers(node.cluster):
        connect = text_of(broker, "zookeeper.connect")
        hosts = {address.host for address in servers(connect.or_else(""))[0]}
        count = sum(not hosts.isdisjoint(map(str.lower, names)) for names in server_names)
        if count > 1 and not hosts.isdisjoint(map(str.lower, node_names)):
            yield Problem("standalone", (node.anchor, *connect.origins), broker=broker, count=count)


def _has_foreign_address(server: str, node: Node) -> bool:
    """Return whether the container cannot bind the address in its own `server.N` line."""
    host = zookeeper_server(server).bare_host.lower()
    container = node.container
    binds_all_addresses = zookeeper_setting(node, "quorumListenOnAllIPs", "false").or_else("true")
    if container is None or node.pod is not None or _is_true(binds_all_addresses):
        return False
    if not is_address(host):
        resolvable_names = container.resolves if _PLAIN_NAME.fullmatch(host) else None
        is_unresolvable = resolvable_names is not None and host not in (
            *resolvable_names,
            *container.other_hosts,
        )
        return is_virtual_host(node, host) or is_unresolvable
    if is_loopback(host):
        return False
    return has_own_network(container) and host not in (*_ALL_ADDRESSES, *container.names)


@check
def reachability(node: Node) -> Problems:
    """Yield the reasons why the broker reaches no ZooKeeper server."""
    for failure in connection_failures(node):
        origins = (*node.settings["zookeeper.connect"].origins, *failure.origins)
        yield Problem(failure.code, origins, failure.item, **failure.values)


@check
def connect_string(node: Node) -> Problems:
    """Yield the problems of the servers and the chroot in zookeeper.connect."""
    value = node.settings.get("zookeeper.connect", absent())
    text = (value.get() or "").strip()
    origins = value.origins
    if "://" in text and connection_failures(node):
        return  # The slashes of a protocol are not a chroot.
    entries = _connect_entries(text)
    if sum(partition(entry, "/")[1] != "" for entry in entries) > 1:
        yield Problem("chroot-repeated", origins)
        return
    if placeholder(text):
        yield unknown(phrase("unknown.no-value", name="zookeeper.connect"), *origins)
        return
    if text and len(_chroots(node.cluster)) > 1:
        yield Problem("chroots-differ", origins)
    if len(entries) > 1 and (unreachable := _partly_unreachable(node, text)):
        yield Problem("server-unreachable", origins, addresses=unreachable)
    if silent := silent_servers(node.cluster):
        names = ", ".join(sorted(server.name for server in silent))
        yield Problem("server-silent", [server.anchor for server in silent], names)
    if len(entries) == 1:
        yield from _single_address(entries[0], origins, node.cluster)


def _single_address(entry: str, origins: tuple[Origin, ...], cluster: Cluster) -> Problems:
    if _omits_servers(entry, cluster):
        yield Problem("single-server", origins, count=len(zookeepers(cluster)))
    if entry.isupper() and ":" not in entry:
        return  # An installer may replace such a token by a list.
    # Beside containers, one name is often a service that leads to all servers.
    is_host_file = platform_of(cluster).runs_on_hosts and cluster.running is None
    ensemble = quorum(cluster)
    if is_host_file and not zookeepers(cluster) and ensemble and ensemble.size.is_unknown:
        yield Problem("single-address", origins)


def _connect_entries(connect: str) -> list[str]:
    return [entry.strip() for entry in split_list(connect) if entry.strip()]


def _partly_unreachable(node: Node, connect: str) -> tuple[str, ...]:
    """Return the addresses that the broker cannot reach; none if `reachability` reports all."""
    if not has_own_network(node.container) or connection_failures(node):
        return ()
    addresses, _ = servers(connect)
    return tuple(
        f"{address.host}:{address.port or 2181}"
        for address in addresses
        if _address_failure(address, node)
    )


def _omits_servers(entry: str, cluster: Cluster) -> bool:
    """Return whether an address leads to at most one server of an ensemble of three or more."""
    ensemble = zookeepers(cluster)
    if len(ensemble) < 3:
        return False
    address, _, _ = entry.partition("/")
    host = voter_host(address).lower()
    # A Kubernetes Service can lead to several servers.
    return sum(host in server.container.names for server in ensemble if server.container) < 2


@check
def safeguards(node: Node) -> Problems:
    """Yield the unsafe options that are set in zoo.cfg or as system properties."""
    for code, key, unsafe in _UNSAFE_SETTINGS:
        for option in node.jvm_options:
            if f"-Dzookeeper.{key}={unsafe}" in option.or_else("").split():
                yield Problem(code, option.origins, key)
        value = zookeeper_setting(node, key, "")
        if value.is_unknown:
            yield value
        elif value.data.lower() == unsafe:
            yield Problem(code, value.origins, key)


@check
def admin_interfaces(node: Node) -> Problems:
    """Yield the administrative interfaces that other hosts can use."""
    port = zookeeper_setting(node, "admin.serverPort", "8080").or_else("")
    for code, is_open in (
        ("all-commands", allows_every_command(node)),
        ("admin-server", publishes_admin_server(node)),
    ):
        if is_open.is_unknown:
            yield is_open
        elif is_open.data:
            yield Problem(code, is_open.origins, is_open=is_open, port=port)


@check
def metadata_access(cluster: Cluster) -> Problems:
    """Yield a problem unless ZooKeeper authenticates clients and the brokers set ACLs."""
    if platform_of(cluster).manages_zookeeper:
        return  # Its ZooKeeper accepts only certificates that the operator issues.
    servers = zookeepers(cluster)
    authenticated = all_of([authenticates(node) for node in servers])
    if names := tuple(node.name for node in servers if authenticates(node).is_false):
        # Brokers cannot set ACLs until they authenticate.
        yield Problem("anonymous-clients", authenticated.origins, servers=names)
        return
    acls = all_of([effective(node, "zookeeper.set.acl").map(bool) for node in brokers(cluster)])
    if authenticated.is_unknown:
        yield authenticated
    if not acls.need():
        yield Problem("acls-not-set", acls.origins, enabled=acls)


@fact
def purge_interval(node: Node) -> Value[int]:
    """Return autopurge.purgeInterval in hours; 0 disables purging.

    If it is not set, the value is located at dataDir, the directory that grows, and not at the
    variable that supplies that directory.
    """
    hours = zookeeper_setting(node, "autopurge.purgeInterval", "0")
    directory = text_of(node, "dataDir")
    if hours.is_default and directory.origins:
        hours = hours.at(tuple(origin.plain for origin in directory.origins))
    return hours.map(lambda text: whole_number(text) or 0)


@fact
def has_secure_port(node: Node) -> Value[bool]:
    """Return whether the server has a TLS port for clients."""
    return zookeeper_setting(node, "secureClientPort", "").map(bool)


@fact
def authenticates(node: Node) -> Value[bool]:
    """Return whether the ZooKeeper server authenticates clients, with SASL or certificates."""
    providers = [value for key, value in node.settings.items() if key.startswith("authProvider")]
    jaas_options = [option for option in node.jvm_options if _JAAS_PROPERTY in option.or_else("")]
    if providers:
        return any_of(provider.map(lambda _: True) for provider in providers)
    scheme = zookeeper_setting(node, "requireClientAuthScheme", "")
    if scheme.need():
        return scheme.map(bool)
    enforced = zookeeper_setting(node, "enforce.auth.enabled", "false").map(_is_true)
    if enforced.need():
        return enforced
    for option in node.jvm_options:
        if not jaas_options and may_set_option(option, _JAAS_PROPERTY):
            return unknown(phrase("security.jvm-options-unknown"), *option.origins)
    return known(bool(jaas_options), *(all_origins(jaas_options) or [node.anchor]))


def _is_true(text: str) -> bool:
    """Return whether the text is "true", "yes", "1" or "on", ignoring case."""
    return text.strip().lower() in _TRUE


@fact
def connects_with_tls(node: Node) -> Value[bool]:
    """Return whether the broker connects to ZooKeeper with TLS."""
    value = effective(node, "zookeeper.ssl.client.enable")
    if value.is_absent:
        return known(False, *value.origins, reason=phrase("security.zookeeper-tls"))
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


@fact
def allows_every_command(node: Node) -> Value[bool]:
    """Return whether every client may use all four-letter commands (4lw.commands.whitelist=*)."""
    return zookeeper_setting(node, "4lw.commands.whitelist", "srvr").map(lambda text: text == "*")


@fact
def publishes_admin_server(node: Node) -> Value[bool]:
    """Return whether the AdminServer is enabled and other machines can reach its port."""
    enabled = _enables_admin_server(node)
    number = zookeeper_setting(node, "admin.serverPort", "8080").or_else("")
    mappings = node.container.ports if node.container else ()
    for port in mappings:
        if port.target.map(str).or_else(None) == number and not is_loopback(port.host_ip.need()):
            return enabled.at((port.origin, *enabled.origins))
    if admin_port_of_host(node):
        cause = node.container.network_mode if node.container else text_of(node, "clientPort")
        return enabled.at(cause.origins or (node.anchor,))
    return known(False, node.anchor)


def _enables_admin_server(node: Node) -> Value[bool]:
    # Only this exact text disables it (AdminServerFactory.createAdminServer).
    return zookeeper_setting(node, "admin.enableServer", "true").map(lambda text: text != "false")


def zookeeper_setting(node: Node, key: str, default: str) -> Value[str]:
    """Return the value of `key` in zoo.cfg, or ZooKeeper's `default` if it is not set."""
    value = text_of(node, key)
    if not value.is_absent:
        return value
    reason = defaults_to("ZooKeeper", f"{key}={default}") if default else NO_REASON
    return Value(default, (node.anchor,), Provenance.KAFKA, reason)


def _chroots(cluster: Cluster) -> set[str]:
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
    if (
        node.incomplete_reason
        or not has_own_network(node.container)
        or is_kraft(node).or_else(True)
    ):
        return []
    failures = [_address_failure(address, node) for address in servers(text)[0]]
    return list(filter(None, failures)) if all(failures) else []


def _address_failure(address: Address, node: Node) -> Problem | None:
    """Return why the broker cannot reach ZooKeeper at an address, or None if it may."""
    host = address.host
    port = whole_number(address.port or "2181")
    if port is None:
        return None
    if is_loopback(host) or host == "0.0.0.0":
        return Problem("loopback", host=host) if listens_on(node, port).is_false else None
    if (defect := service_defect(address, node.container)).is_known:
        return Problem("service-mismatch", defect.origins, host=host)
    return _mistyped_address(host, port, node) or _unresolvable_host(host, node)


def _mistyped_address(host: str, port: int, broker: Node) -> Problem | None:
    """Return a problem if the address is a server's with a wrong port or a misspelled name."""
    extra_hosts = broker.container.other_hosts if broker.container else ()
    for server in zookeepers(broker.cluster):
        names = server.container.names if server.container else ()
        if host in map(str.lower, names) and has_own_network(server.container):
            is_open = listens_on(server, port)
            if is_open.is_false:
                return Problem("wrong-port", is_open.origins, server=server, port=port)
        suggestion = intended_name(host, (*names, *extra_hosts))
        if suggestion and not may_name_container(host, broker.cluster):
            return Problem("unknown-host", host=host, suggestion=suggestion)
    return None


def _unresolvable_host(host: str, broker: Node) -> Problem | None:
    container = broker.container
    if container is None or container.resolves is None:
        return None
    if "." in host or host in container.resolves or host in container.other_hosts:
        return None
    lists_several = "," in text_of(broker, "zookeeper.connect").or_else("")
    if lists_several and not zookeepers(broker.cluster):
        return None  # The whole ensemble may run on other hosts.
    return Problem("unknown-host", host=host, suggestion="")


def admin_port(node: Node) -> int | None:
    """Return the port that ZooKeeper opens for the AdminServer, which is on since 3.5.

    Other images than the official one turn it off, or are too old.
    """
    image = node.container.image if node.container else None
    is_official = image is not None and image.family == "zookeeper"
    if node.software != "zookeeper" or not (is_official or _is_complete_host_file(node)):
        return None
    has_admin_server = True
    if image is not None:
        version = versions.parts(image.tag.or_else("")) or (0, 0)
        has_admin_server = version >= (3, 5)
    port = whole_number(zookeeper_setting(node, "admin.serverPort", "8080").or_else(""))
    return port if has_admin_server and _enables_admin_server(node).is_true else None


def _is_complete_host_file(node: Node) -> bool:
    """Return whether a complete configuration file on a VM describes the server."""
    return (
        node.container is None
        and platform_of(node.cluster).runs_on_hosts
        and not node.incomplete_reason
    )


@fact
def admin_port_of_host(node: Node) -> int:
    """Return the port of the host that the AdminServer takes for itself; 0 if it takes none."""
    uses_host_ports = _is_complete_host_file(node) or is_on_host_network(node.container)
    return (admin_port(node) or 0) if uses_host_ports else 0


@fact
def corrected_connect(node: Node) -> Value[str]:
    """Return zookeeper.connect with every server that is described, and its chroot once at the end.

    Absent where the chroots differ, or the servers' addresses are not known.
    """
    parts = text_of(node, "zookeeper.connect").need().split(",")
    hosts = [part.strip().partition("/")[0] for part in parts if part.strip()]
    chroots = {part.partition("/")[2] for part in parts} - {""}
    names = [server.name for server in zookeepers(node.cluster)]
    name, _ = split_address(hosts[0])
    is_one_of_several = len(hosts) == 1 and len(names) > 1
    is_unclear = len(chroots) > 1 or len(_chroots(node.cluster)) > 1
    if is_unclear or (is_one_of_several and name not in names):
        return absent(node.anchor)
    if is_one_of_several:
        hosts = [server + hosts[0].removeprefix(name) for server in names]
    elif any(_address_failure(address, node) for address in servers(",".join(hosts))[0]):
        hosts = _client_addresses(node.cluster) or hosts
    return known("/".join([",".join(hosts), *chroots]), node.anchor)


@fact
def reachable_zookeeper(node: Node) -> str:
    """Return zookeeper.connect with the servers that are described here; "" if they are not."""
    is_missing = node in brokers(node.cluster) and "zookeeper.connect" not in node.settings
    needs_repair = is_missing or connection_failures(node)
    return ",".join(_client_addresses(node.cluster)) if needs_repair else ""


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
    container = node.container
    ensemble = zookeepers(node.cluster)
    family = container.image.family if container and container.image else ""
    variables = container.variables if container else ()
    listed = "".join(
        variable.value.or_else("") for variable in variables if variable.name == _SERVERS_VARIABLE
    )
    members = {node_id(server).or_else(""): host_name(server) for server in ensemble}
    has_all_servers = all(members) and all(members.values()) and len(members) == len(ensemble)
    is_usual = listed.count(_QUORUM_PORTS) == len(members) and family in _SERVER_LIST_FORMATS
    if not has_all_servers or not is_usual:
        return ""
    separator, entry_format = _SERVER_LIST_FORMATS[family]
    return separator.join(
        entry_format.format(number=number, host=host) for number, host in members.items()
    )
