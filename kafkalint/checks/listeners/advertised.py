"""Checks that clients and other brokers can connect to the advertised addresses.

A client fetches metadata from any broker and then connects to the addresses in it, so each address
must mean the same to the client as to the broker.
"""

from __future__ import annotations

from itertools import chain

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.listeners.advertised_ports import advertised_port
from kafkalint.checks.listeners.local_addresses import is_only_local, local_addresses
from kafkalint.checks.listeners.precedence import first_per_item
from kafkalint.core.hosts import DOCKER_HOST, is_loopback
from kafkalint.core.regex import regex
from kafkalint.core.values import absent, all_origins, any_of, unknown
from kafkalint.knowledge import versions
from kafkalint.model import Listener, Node
from kafkalint.model.addresses import Address
from kafkalint.model.facts import once
from kafkalint.model.facts.listeners.advertised_addresses import (
    DOCKER_MACHINE,
    is_unreachable_for_controller,
    redirected_containers,
    redirects_brokers,
)
from kafkalint.model.facts.listeners.advertised_ports import advertised_listeners
from kafkalint.model.facts.listeners.bound_addresses import is_published
from kafkalint.model.facts.listeners.controllers import ADVERTISED
from kafkalint.model.facts.listeners.host_access import host_name, split_advertised, split_listeners
from kafkalint.model.facts.listeners.named_addresses import service_defect
from kafkalint.model.facts.listeners.published_ports import has_own_network
from kafkalint.model.facts.listeners.repairs import written_text
from kafkalint.model.facts.listeners.resolution import endpoints, listeners
from kafkalint.model.facts.nodes import brokers, copies, may_run_together, runs
from kafkalint.model.facts.swarm import share_host

_WILDCARDS = frozenset({"0.0.0.0", "::", "0:0:0:0:0:0:0:0"})
_HOST_AND_PORT = regex(r"[^:]+:\d+")


@check
def advertised_addresses(node: Node) -> Problems:
    """Yield the root problem of each listener, with settings that repair all of them."""
    by_name = {listener.name: listener for listener in listeners(node)}
    results = [*first_per_item(_unusable_addresses(node))]
    broken = {result.item for result in results if isinstance(result, Problem)}
    if not any(is_only_local(by_name[name]) for name in broken & by_name.keys()):
        results = [*first_per_item(chain(results, local_addresses(node)))]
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
    yield from _hostname_command(node)
    yield from _not_advertised(node)


def _invalid_host(listener: Listener) -> Problems:
    host, origins = listener.advertised_host.or_else("") or "", listener.advertised_host.origins
    if host in _WILDCARDS:
        yield Problem("wildcard", origins, listener.name)
    elif host == DOCKER_MACHINE:
        yield Problem("docker-machine", origins, listener.name)
    elif _HOST_AND_PORT.fullmatch(host):
        yield Problem("two-ports", origins, listener.name)


def _shared_address(listener: Listener) -> Problems:
    node, host = listener.node, listener.advertised_host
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


def _publishes(node: Node, listener: Listener) -> bool:
    """Whether Docker leads from the listener's advertised port on the host to its own."""
    wanted = (listener.advertised_port.data, listener.port.data)
    ports = node.container.ports if node.container else ()
    return any((port.published.data, port.target.data) == wanted for port in ports)


def _loopback_in_container(listener: Listener) -> Problems:
    node, origins = listener.node, listener.advertised_host.origins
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
    node, host, port = listener.node, listener.advertised_host, listener.advertised_port
    if node.pod is not None:
        address = Address(str(host.or_else("")).lower(), str(port.or_else("")))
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
    node, bound, host = listener.node, listener.host, listener.advertised_host
    if runs(node) or node.pod is not None or not is_loopback(bound.or_else("") or ""):
        return
    if is_published(listener):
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
    names, service = container.resolves, container.service_ports.get(host)
    is_unknown = names is not None and host not in names and regex(r"[a-z][\w-]*").fullmatch(host)
    if is_unknown and is_published(listener):
        reason = f"{host} is not a container, but may be the Docker host; use `kafkalint live`"
        yield unknown(reason, *listener.advertised_host.origins)
    elif is_unknown or (service is not None and service.is_absent):
        yield Problem("host-unknown", listener.advertised_host.origins, listener.name)


def _container_id(listener: Listener) -> Problems:
    node, host = listener.node, listener.advertised_host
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
    is_single_task = node.cluster.platform == "swarm" and len(brokers(node.cluster)) == 1
    if is_verified and str(listener.protocol.or_else("")).endswith("SSL"):
        yield Problem("container-id-with-tls", host.origins, listener.name)
    elif is_single_task and any(
        own.advertised_host.or_else("") for own in advertised_listeners(node)
    ):
        yield Problem("container-id-changes", host.origins, listener.name)


def _hostname_command(node: Node) -> Problems:
    """Yield a problem if wurstmeister/kafka must ask Docker for the host name, but cannot."""
    container = node.container
    if container is None or any(
        "docker.sock" in str(mount.target.or_else("docker.sock")) for mount in container.mounts
    ):
        return
    for variable in container.variables:
        if variable.name == "HOSTNAME_COMMAND" and "docker " in str(variable.value.or_else("")):
            yield Problem("hostname-command-fails", variable.value.origins)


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
    written, codes = (
        written_text(node, ADVERTISED),
        {problem.item: problem.code for problem in problems},
    )
    by_name = {listener.name: listener for listener in advertised_listeners(node)}
    ports = node.container.ports if node.container else ()
    entries = []
    for entry in written.split(","):
        point = next(iter(endpoints(entry)), None)
        if point and (listener := by_name.get(point.name)):
            code = codes.get(point.name)
            if code == "wildcard" or (
                code in ("host-unknown", "container-id-changes") and host_name(node)
            ):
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
        return ",".join(f"{own.name}://:{own.port.or_else('')}" for own in listeners(node))
    is_advertised = "://0.0.0.0:" in written and not written_text(node, ADVERTISED)
    return written.replace("://0.0.0.0:", "://:") if is_advertised else ""
