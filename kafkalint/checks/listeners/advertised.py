"""Checks that clients and other brokers can connect to the advertised addresses.

A client fetches metadata from any broker and then connects to the addresses in it, so each address
must mean the same to the client as to the broker.
"""

from __future__ import annotations

from collections.abc import Sequence
from itertools import chain

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.listeners.precedence import first_per_item
from kafkalint.checks.listeners.repairs import split_advertised, split_listeners, written_text
from kafkalint.core.hosts import DOCKER_HOST, is_loopback
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, all_origins, any_of, unknown
from kafkalint.knowledge import versions
from kafkalint.model import Cluster, Container, Listener, Node, Port
from kafkalint.model.addresses import Address
from kafkalint.model.facts import once
from kafkalint.model.facts.listeners.client_connections import (
    connects_to,
    is_unreachable_for_controller,
    redirected_containers,
    redirects_brokers,
    service_defect,
)
from kafkalint.model.facts.listeners.container_ports import (
    advertised_listeners,
    exposure,
    has_own_network,
    host_name,
    is_advertised_on_loopback,
    is_overridable,
    is_published_host,
    misdirected_port,
)
from kafkalint.model.facts.listeners.resolution import (
    ADVERTISED,
    endpoints,
    listeners,
    unresolved_entry,
)
from kafkalint.model.facts.nodes import brokers, copies, may_run_together, runs
from kafkalint.model.facts.orchestrators import share_host
from kafkalint.model.kubernetes.objects import Field
from kafkalint.model.kubernetes.strimzi import StrimziKafka, StrimziListener

_WILDCARDS = frozenset({"0.0.0.0", "::", "0:0:0:0:0:0:0:0"})
_HOST_AND_PORT = regex(r"[^:]+:\d+")

_ADVERTISING = ("KAFKA_ADVERTISED_PORT", "KAFKA_LISTENERS", "KAFKA_ADVERTISED_LISTENERS")

_DOCKER_BRIDGE = "172.17.0.1"  # of every Docker host
_LINK_LOCAL = regex(r"(?i)169\.254\.|\[?fe[89ab][0-9a-f]:")
_FOR_BROKERS = regex(r"(?i)inter|repl|inside|private|^brokers?$")  # names of their listeners


@check
def advertised_addresses(node: Node) -> Problems:
    """Yield the root problem of each listener, with settings that repair all of them."""
    by_name = {listener.name: listener for listener in listeners(node)}
    results = [*first_per_item(_unusable_addresses(node))]
    broken = {result.item for result in results if isinstance(result, Problem)}
    if not any(_is_only_local(by_name[name]) for name in broken & by_name.keys()):
        results = [*first_per_item(chain(results, _local_addresses(node)))]
    yield from (result for result in results if not isinstance(result, Problem))
    if not (problems := [result for result in results if isinstance(result, Problem)]):
        return
    advertised = split_advertised(node) or _repaired_advertised(node, problems)
    bound = split_listeners(node) or _repaired_listeners(node, advertised)
    for problem in problems:
        yield Problem(
            problem.code,
            problem.origins,
            problem.item,
            **problem.values,
            listener=by_name.get(problem.item),
            new_advertised=advertised,
            new_listeners=bound,
        )


def _unusable_addresses(node: Node) -> Problems:
    for listener in advertised_listeners(node):
        for inspect in (
            _invalid_host,
            _shared_address,
            _loopback_in_container,
            advertised_port,
            _unreachable_address,
            _bound_to_loopback,
            _unknown_name,
            _container_id,
        ):
            yield from inspect(listener)
    yield from _not_advertised(node)
    yield from _strimzi_addresses(node.cluster)


def _invalid_host(listener: Listener) -> Problems:
    host = listener.advertised_host.or_else("") or ""
    origins = listener.advertised_host.origins
    if host in _WILDCARDS:
        yield Problem("wildcard", origins, listener.name)
    elif _HOST_AND_PORT.fullmatch(host):
        yield Problem("two-ports", origins, listener.name)


def _shared_address(listener: Listener) -> Problems:
    node = listener.node
    host = listener.advertised_host
    address = (str(host.data).lower(), listener.advertised_port.data)
    if _addresses(node).get(address) is not listener:
        return
    for other in brokers(node.cluster):
        theirs = _addresses(other).get(address)
        if theirs is None or other is node or not may_run_together(node, other):
            continue
        is_owner = _publishes(node, listener) and not _publishes(other, theirs)
        if not is_loopback(address[0]) or (share_host(node, other) and not is_owner):
            yield Problem(
                "address-shared",
                all_origins((host, theirs.advertised_host)),
                listener.name,
                other=other,
            )
            return
    if node.container is not None:
        count = copies(node)
        if not count.is_known:
            yield count.at(host.origins)
        elif count.data > 1:
            yield Problem("replicas-share-address", host.origins, listener.name, count=count)


@once
def _addresses(node: Node) -> dict[tuple[str, int], Listener]:
    """Advertised listeners by host and port, without those that use the machine's own name."""
    return {
        (listener.advertised_host.data.lower(), listener.advertised_port.data): listener
        for listener in advertised_listeners(node)
        if listener.advertised_host.or_else("") and listener.advertised_port.is_known
    }


def _strimzi_addresses(cluster: Cluster) -> Problems:
    for resource in cluster.resources:
        if isinstance(resource, StrimziKafka):
            for listener in resource.kafka.listeners:
                yield from _shared_overrides(resource, listener)


def _shared_overrides(resource: StrimziKafka, listener: StrimziListener) -> Problems:
    """Yield the brokers to which a Strimzi listener gives the address of another broker."""
    if listener.kind.or_else("nodeport") == "nodeport":
        return  # Each broker has its own node port.
    name = listener.name.or_else("?")
    configuration = listener.field.get("configuration")
    has_default_port = configuration.get("advertisedPortTemplate").is_absent
    seen: dict[tuple[str, str], Field] = {}
    for broker in configuration.get("brokers").items():
        host = broker.get("advertisedHost")
        port = broker.get("advertisedPort")
        is_port_known = port.word or (port.is_absent and has_default_port)
        if not host.word or not is_port_known:
            continue
        first = seen.setdefault((host.word, port.word), host)
        if first is not host:
            origins = (first.place, host.place)
            yield Problem(
                "advertised-address-shared", origins, name, resource=resource, host=host.word
            )


def _publishes(node: Node, listener: Listener) -> bool:
    """Whether Docker leads from the listener's advertised port on the host to its own."""
    wanted = (listener.advertised_port.data, listener.port.data)
    ports = node.container.ports if node.container else ()
    return any((port.published.data, port.target.data) == wanted for port in ports)


def _loopback_in_container(listener: Listener) -> Problems:
    node = listener.node
    origins = listener.advertised_host.origins
    if redirects_brokers(listener):
        yield Problem("localhost-for-brokers", origins, listener.name)
    clients = redirected_containers(node)
    if clients.data and listener is advertised_listeners(node)[0]:
        yield Problem(
            "localhost-for-containers",
            (*origins, *clients.origins),
            listener.name,
            clients=clients.data,
        )


def _unreachable_address(listener: Listener) -> Problems:
    node = listener.node
    host = listener.advertised_host
    port = listener.advertised_port
    if node.pod is not None:
        address = Address(str(host.or_else("")).lower(), port.map(str).or_else(""))
        if (defect := service_defect(address, node.container)).is_known:
            yield Problem(
                "service-unreachable",
                all_origins((host, defect)),
                listener.name,
                defect=defect.data,
            )
    if is_unreachable_for_controller(listener):
        yield Problem("port-not-bound", all_origins((port, listener.port)), listener.name)


def _bound_to_loopback(listener: Listener) -> Problems:
    node = listener.node
    bound = listener.host
    host = listener.advertised_host
    if runs(node) or node.pod is not None or not is_loopback(bound.or_else("") or ""):
        return
    if _is_published(listener):
        return  # published-port-mismatch reports it
    if node.container and str(host.or_else("")).lower() not in map(str.lower, node.container.names):
        return  # another port may lead to it
    may_be_proxied = listener.port.or_else(0) != listener.advertised_port.or_else(-1)
    if not may_be_proxied and not is_loopback(host.or_else("localhost")):
        yield Problem("bound-to-loopback", all_origins((bound, host)), listener.name)


def _unknown_name(listener: Listener) -> Problems:
    container = listener.node.container
    if container is None or not has_own_network(container):
        return
    host = str(listener.advertised_host.or_else("") or "").lower()
    if host in (*container.names, *container.other_hosts, *DOCKER_HOST) or is_loopback(host):
        return
    names = container.resolves
    service = container.service_ports.get(host)
    is_unknown = names is not None and host not in names and regex(r"[a-z][\w-]*").fullmatch(host)
    if is_unknown and _is_published(listener):
        reason = f"{host} is not a container, but may be the Docker host; use `kafkalint live`"
        yield unknown(reason, *listener.advertised_host.origins)
    elif is_unknown or (service is not None and service.is_absent):
        yield Problem("host-unknown", listener.advertised_host.origins, listener.name)


def _container_id(listener: Listener) -> Problems:
    node = listener.node
    host = listener.advertised_host
    if (
        node.container is None
        or node.pod
        or not node.container.hostname.is_absent
        or host.or_else("?")
    ):
        return
    algorithm = node.settings.get("ssl.endpoint.identification.algorithm", absent()).or_else(
        "https"
    )
    is_verified = algorithm and versions.at_least(node.version, "2.0").or_else(False)
    if is_verified and str(listener.protocol.or_else("")).endswith("SSL"):
        yield Problem("container-id-with-tls", host.origins, listener.name)


def _not_advertised(node: Node) -> Problems:
    if runs(node) or node.cluster.managed is not None:
        return
    for listener in listeners(node):
        is_internal = any_of([listener.is_controller, listener.is_inter_broker]).or_else(True)
        is_for_clients = not is_internal and "CONTROLLER" not in listener.name
        if listener.advertised_host.is_absent and is_for_clients and listener.port.or_else(0):
            yield Problem(
                "not-advertised",
                all_origins((listener.advertised_host, listener.port)),
                listener.name,
            )


def _repaired_advertised(node: Node, problems: list[Problem]) -> str:
    """Return advertised.listeners with reachable hosts and ports, or "" if they are not clear."""
    written = written_text(node, ADVERTISED)
    codes = {problem.item: problem.code for problem in problems}
    by_name = {listener.name: listener for listener in advertised_listeners(node)}
    ports = node.container.ports if node.container else ()
    entries = []
    for entry in written.split(","):
        point = next(iter(endpoints(entry)), None)
        if point and (listener := by_name.get(point.name)):
            code = codes.get(point.name)
            if code == "wildcard" or (code == "host-unknown" and host_name(node)):
                entry = entry.replace(f"://{point.host}:", f"://{host_name(node)}:")
            bound = listener.port.or_else(None)
            public = [
                port.published.or_else(None) for port in ports if port.target.or_else(0) == bound
            ]
            if (
                len(public) == 1
                and public[0]
                and (code == "address-shared" or is_loopback(point.host))
            ):
                entry = f"{entry.rpartition(':')[0]}:{public[0]}"
        entries.append(entry)
    return ",".join(entries) if entries != written.split(",") else ""


def _repaired_listeners(node: Node, new_advertised: str) -> str:
    written = written_text(node, "listeners")
    if not written and new_advertised and node.container is not None:
        # The image would derive new ports from advertised.listeners.
        return ",".join(f"{own.name}://:{own.port.map(str).or_else('')}" for own in listeners(node))
    is_advertised = "://0.0.0.0:" in written and not written_text(node, ADVERTISED)
    return written.replace("://0.0.0.0:", "://:") if is_advertised else ""


def advertised_port(listener: Listener) -> Problems:
    """Yield a problem if Docker does not forward the advertised port to the listener."""
    node = listener.node
    container = listener.node.container
    host = listener.advertised_host
    number = listener.advertised_port
    bound = listener.port
    if not (container and has_own_network(container) and number.is_known and bound.is_known):
        return
    if host.is_known and not is_published_host(host.data, container):
        if _is_unheard(listener, container):
            yield Problem("port-not-bound", all_origins((number, bound)), listener.name)
        return
    others = [other.port.data for other in listeners(node) if other is not listener]
    if host.is_unknown and number.data not in others:  # a proxy may forward it
        return
    if node.pod is not None and is_loopback(host.or_else("")):  # for kubectl port-forward
        return
    if any(not port.target.is_known for port in container.ports):
        return
    if published := [port for port in container.ports if port.target.data == bound.data]:
        yield from _published_port(listener, published, container)
    elif (stray := misdirected_port(node)) and stray.published.data == number.data:
        yield Problem(
            "port-of-other-listener",
            (*number.origins, stray.origin),
            listener.name,
            target=stray.target.data,
        )
    elif _is_closed(node):
        yield Problem("port-not-published", number.origins, listener.name)


def _published_port(listener: Listener, published: list[Port], container: Container) -> Problems:
    host = listener.advertised_host.or_else("")
    number = listener.advertised_port
    matching = [port for port in published if _may_be(port, number.data, container)]
    origins = (*number.origins, *(port.origin for port in matching or published))
    if not matching:
        if fixed := [port.published.data for port in published if port.published.data]:
            yield Problem("port-mismatch", origins, listener.name, published=fixed)
        else:
            yield Problem("port-random", origins, listener.name)
    elif is_loopback(host):
        if any(port.published.is_absent for port in matching):
            yield Problem("port-random", origins, listener.name)
    elif host[:1].isdecimal() and all(is_loopback(port.host_ip.or_else("")) for port in matching):
        yield Problem("port-on-loopback", origins, listener.name, bound=matching[0].host_ip.data)


def _is_unheard(listener: Listener, container: Container) -> bool:
    """Whether it is advertised by a name of its container and a port that nothing there has.

    On the host, the name may lead to a published port.
    """
    number = listener.advertised_port.data
    node = listener.node
    open_ports = [other.port for other in listeners(node)]
    open_ports += [end for port in container.ports for end in (port.published, port.target)]
    names = map(str.lower, container.names if node.pod is None else ())
    is_own = str(listener.advertised_host.data).lower() in names
    return is_own and all(other.is_known and other.data != number for other in open_ports)


def _is_closed(node: Node) -> bool:
    """Whether it advertises nothing but localhost, and neither the host nor others share that."""
    container = node.container
    return (
        container is not None
        and not container.ports
        and node.pod is None
        and all(map(is_advertised_on_loopback, advertised_listeners(node)))
        and not container.is_network_joined
    )


def _may_be(port: Port, number: int, container: Container) -> bool:
    """Whether the host's port may be this one; images find out a picked one by Docker's socket.

    They do that where no variable gives them the port (start-kafka.sh of wurstmeister/kafka).
    """
    if port.published.is_absent:
        is_advertised = any(variable.name in _ADVERTISING for variable in container.variables)
        return not is_advertised and any(
            "docker.sock" in str(x.target.data) for x in container.mounts
        )
    return bool(port.published.or_else(number) == number)


def _local_addresses(node: Node) -> Problems:
    """Yield a problem if clients on other machines are sent to an address of their own."""
    advertised = advertised_listeners(node)
    local: Sequence[Listener] = ()
    if all(_is_only_local(own) for own in advertised if own.advertised_host.is_known):
        if doubt := _possible_remote_address(node):
            yield doubt
        else:
            local = advertised
    if local := local or _local_client_listeners(node) or _exposed_local_listeners(node):
        hosts = [own.advertised_host for own in local]
        is_default = any(is_overridable(own.advertised_host) for own in advertised)
        yield Problem(
            "local-only",
            all_origins(hosts),
            local[0].name,
            host=hosts[0].data,
            is_overridable=is_default,
            is_only_address=len(local) == len(advertised),
        )


def _possible_remote_address(node: Node) -> Value[str] | None:
    advertised = advertised_listeners(node)
    written = node.settings.get("advertised.listeners")
    is_complete = written is not None and written.is_known and not unresolved_entry(written.data)
    for listener in advertised if is_complete else listeners(node):
        if listener.advertised_host.is_unknown and not listener.is_controller.or_else(False):
            return listener.advertised_host
    if advertised and node.cluster.running is not None:
        reason = "the cluster was reached over loopback, so its clients may be on the same machine"
        return unknown(reason, *all_origins(own.advertised_host for own in advertised))
    return None


def _is_only_local(listener: Listener) -> bool:
    """Return whether the advertised host leads to the broker only from its own machine."""
    host = listener.advertised_host
    if not host.is_known or is_overridable(host):
        return False
    address: str = host.data
    is_own = is_loopback(address) or address == _DOCKER_BRIDGE
    return is_own or _LINK_LOCAL.match(address) is not None


def _local_client_listeners(node: Node) -> list[Listener]:
    """Return the client listeners if all are on loopback and the others are only for brokers."""
    advertised = advertised_listeners(node)
    clients = [own for own in advertised if own.is_client.or_else(True)]
    internal = [own for own in advertised if own not in clients]
    if (
        len(brokers(node.cluster)) < 2
        or not internal
        or not all(map(is_advertised_on_loopback, clients))
    ):
        return []
    is_reserved = all(
        _FOR_BROKERS.search(own.name) and not is_advertised_on_loopback(own) and not _is_used(own)
        for own in internal
    )
    return clients if is_reserved else []


def _exposed_local_listeners(node: Node) -> list[Listener]:
    if node.pod is not None or runs(node):  # localhost may be for kubectl port-forward
        return []
    by_protocol: dict[str, list[Listener]] = {}
    for listener in advertised_listeners(node):
        if exposure(listener).or_else(None) in ("public", "network"):
            by_protocol.setdefault(listener.protocol.or_else(""), []).append(listener)
    for group in by_protocol.values():
        if all(is_loopback(own.advertised_host.or_else("")) for own in group):
            return group
    return []


def _is_used(listener: Listener) -> bool:
    """Whether clients may use it: it is published, or a related service connects to it."""
    is_public = exposure(listener).or_else("public") == "public"
    return is_public or listener.name in _names_in_use(listener.node.cluster)


@once
def _names_in_use(cluster: Cluster) -> frozenset[str]:
    """Return the names of the listeners that related services bootstrap from."""
    return frozenset(
        listener.name
        for node in brokers(cluster)
        for listener in listeners(node)
        if any(connects_to(service, node, (listener,)) for service in cluster.related_services)
    )


def _is_published(listener: Listener) -> bool:
    """Return whether the listener's container port is published on the host."""
    container = listener.node.container
    bound = listener.port.or_else(None)
    ports = container.ports if container and has_own_network(container) else ()
    return bound is not None and any(port.target.or_else(None) == bound for port in ports)
