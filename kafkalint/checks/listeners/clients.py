"""Checks that services beside the brokers can connect to Kafka.

A client asks its bootstrap address for the cluster's metadata, and then connects to what the
listener that answered advertises. Both addresses have to work from the client's container.
"""

from collections.abc import Iterator
from dataclasses import replace
from re import Match

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.listeners.precedence import first_per_item
from kafkalint.core.hosts import DOCKER_HOST, intended_name, is_address, is_loopback
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Provenance, Value, absent, all_origins, known, unknown
from kafkalint.knowledge import jaas
from kafkalint.knowledge.images import recognise
from kafkalint.model import (
    Cluster,
    Container,
    Listener,
    Node,
    RelatedService,
    Variable,
    clients,
    platform_of,
)
from kafkalint.model.addresses import Address, match_origins, servers
from kafkalint.model.clients import unsecured_connectors
from kafkalint.model.exporter_options import ExporterOptions
from kafkalint.model.facts.authentication import login_modules, mechanisms, rejected_user
from kafkalint.model.facts.exporter_connections import options_mismatch
from kafkalint.model.facts.listeners.client_connections import (
    SCHEME,
    broker_by_host,
    broker_on_host_port,
    container_names,
    listeners_at,
    named_addresses,
    redirects_containers,
    service_defect,
)
from kafkalint.model.facts.listeners.container_ports import (
    advertised_listeners,
    has_own_network,
    is_on_host_network,
    is_overridable,
    listens_on,
)
from kafkalint.model.facts.listeners.resolution import PROTOCOLS, listeners
from kafkalint.model.facts.nodes import is_broker, may_name_container
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.scalar import whole_number

_CONFLUENT_BOOTSTRAP_VARIABLES = frozenset(
    "CONNECT_BOOTSTRAP_SERVERS KAFKA_REST_BOOTSTRAP_SERVERS KSQL_BOOTSTRAP_SERVERS"
    " SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS".split()
)
"""Variables of programs that use PLAINTEXT unless another variable names a protocol."""
_REFERENCE = regex(r"\$[{(]?(\w+)")

type _Connection = Problem | Value[None] | None
"""The result of connecting: a problem, an unknown value, or None if the connection works."""

_MSK_HOST = regex(r"\.kafka(?:-serverless)?\.[a-z0-9-]+\.amazonaws\.com")
_MSK_PLAINTEXT_PORTS = ("9092", "20092")
_MSK_MECHANISMS = {
    **dict.fromkeys((*_MSK_PLAINTEXT_PORTS, "9094", "9194", "20094"), ""),
    **dict.fromkeys(("9096", "9196", "20096"), "scram-sha512"),
    **dict.fromkeys(("9098", "9198", "20098"), "aws-iam"),
}
"""The `sasl_mechanism` of Terraform's Kafka provider, by MSK's private, public and IPv6 port.

Source: "Port information" in the MSK Developer Guide. Other ports, such as those of multi-VPC
connectivity, do not show the protocol.
"""
_SETTING_INFIXES = ("", "CLIENT_", "PROPERTIES_")

_STARTS_KAFKA = regex(r"server-start|/etc/kafka/docker/run")
_STARTS_IMAGE = regex(r"/etc/confluent/docker/run")  # also in images that are not brokers


@check
def client_connections(client: RelatedService) -> Problems:
    """Yield the problems of a client's settings, and the root problem of each of its addresses."""
    container = client.container
    if "tls_enabled" in client.settings:
        yield from _provider_settings(client)
        return
    if isinstance(container, Container):
        if client.role in ("init", "client"):
            container = _with_used_variables(container)
        yield from clients.client_settings(container)
        if _starts_broker(container):
            return
        yield from first_per_item(_bootstrap_addresses(client, container))
    if client.exporter_options is not None:
        yield from _exporter_options(client.exporter_options, client.cluster)
    if protocol := unsecured_connectors(client):
        yield Problem("connectors-unsecured", protocol.origins, protocol=protocol.data)


def _exporter_options(options: ExporterOptions, cluster: Cluster) -> Iterator[Problem]:
    mismatch = options_mismatch(options, cluster)
    if not mismatch.is_known:
        return
    listener, missing, surplus = mismatch.data
    for code, names in (
        ("exporter-options-rejected", surplus),
        ("exporter-options-missing", missing),
    ):
        if names:
            yield Problem(
                code,
                mismatch.origins,
                listener=listener,
                options=names,
                is_from_chart=options.is_from_chart,
            )


def _with_used_variables(job: Container) -> Container:
    """Keep the variables in a job's command line; nothing shows that it reads the others."""
    line = f"{job.entrypoint.or_else('')} {job.command.or_else('')}"
    used = set(_REFERENCE.findall(line))
    return replace(job, variables=tuple(item for item in job.variables if item.name in used))


def bootstrap_failure(client: RelatedService) -> Problem | None:
    """Return a problem if none of the client's bootstrap addresses works."""
    container = client.container
    if container is None or any(node.unread for node in client.cluster.nodes):
        return None
    problems = client_connections(client).problems
    failed = {problem.values.get("address"): problem for problem in problems}
    results = [failed.get(match["servers"]) for _, _, match, _ in named_addresses(container)]
    return results[0] if results and all(results) else None


def _has_known_network(client: RelatedService, container: Container) -> bool:
    is_known = has_own_network(container) or is_on_host_network(container)
    return is_known and platform_of(client.cluster).runs_on_docker


def _bootstrap_addresses(client: RelatedService, container: Container) -> Iterator[Problem]:
    # The user who installs a chart without brokers supplies their address.
    is_placeholder = client.cluster.unit is not None and client.cluster.unit.uses_defaults
    for name, value, match, address_list in named_addresses(container):
        variable = Variable(name, value)
        address_text = match["servers"]
        addresses = servers(address_list)[0]
        defects = [service_defect(address, container) for address in addresses]
        is_described = client.cluster.nodes or (
            not is_placeholder and all(is_loopback(address.host) for address in addresses)
        )
        if any(address.host in {*container.other_hosts} - DOCKER_HOST for address in addresses):
            continue
        if is_described and all(defect.is_known for defect in defects):
            origins = all_origins((value, *defects))
            cause = _service_problem(defects[0].data, origins, addresses[0].host, container)
            yield _address_problem(cause, variable, address_text)
        elif _has_known_network(client, container):
            yield from _docker_connection(client, container, variable, match, addresses)


def _service_problem(
    code: str, origins: tuple[Origin, ...], host: str, container: Container
) -> Problem:
    if code != "service-in-other-namespace":
        return Problem(code, origins)
    namespace = container.service_ports[host].reason.value("namespace")
    return Problem(code, origins, qualified=f"{host}.{namespace}")


def _docker_connection(
    client: RelatedService,
    container: Container,
    variable: Variable,
    match: Match[str],
    addresses: list[Address],
) -> Iterator[Problem]:
    value = variable.value
    address_text = match["servers"]
    prefix = variable.name[: match.start()]
    if value.provenance is Provenance.SUPPLIED and any(
        _cannot_resolve(client, address.host) for address in addresses
    ):
        return  # The environment may replace this default.
    protocol = _protocol(variable.name, prefix, container)
    results = [_connect(address, client, protocol) for address in addresses]
    failures = [result for result in results if isinstance(result, Problem)]
    if len(failures) == len(results):
        origins = (
            *match_origins(value, match, "servers"),
            *(origin for failure in failures for origin in failure.origins),
        )
        working = next(_working_addresses(client, addresses[0], protocol), "")
        if working and (scheme := SCHEME.match(address_text)):
            working = scheme[0] + working
        yield _address_problem(
            Problem(failures[0].code, origins, "", **failures[0].values),
            variable,
            address_text,
            working,
        )
        return
    for listener in listeners_at(addresses, client.cluster):
        yield from _rejected_authentication(container, prefix, listener)


def _connect(address: Address, client: RelatedService, protocol: Value[str]) -> _Connection:
    """Follow a connection from the client's container to a bootstrap address."""
    cluster = client.cluster
    host = address.host
    is_on_host = is_on_host_network(client.container)
    if is_loopback(host) or host in DOCKER_HOST:
        node, port = broker_on_host_port(address.port, cluster)
        if is_loopback(host) and not is_on_host and (node or not cluster.nodes):
            return Problem("localhost")
    else:
        node = broker_by_host(host, cluster)
        port = whole_number(address.port)
        if node is None:
            return _missing_broker(host, client)
        if is_on_host:
            return Problem("name-on-host-network", host=host)
        if _cannot_resolve(client, host):
            return Problem("other-network", broker=node)
    if node is None or port is None:
        return unknown(phrase("port.not-published-here", host=host, port=address.port))
    return _connect_to_port(node, port, protocol, is_on_host)


def _connect_to_port(node: Node, port: int, protocol: Value[str], is_on_host: bool) -> _Connection:
    for listener in listeners(node):
        if listener.port.or_else(None) == port:
            return _use_listener(listener, protocol, is_on_host)
    is_open = listens_on(node, port)
    if is_open.is_false:
        return Problem("port-closed", is_open.origins)
    return unknown(is_open.reason)


def _missing_broker(host: str, client: RelatedService) -> _Connection:
    nodes = client.cluster.nodes
    if any(node.software == "zookeeper" and host in container_names(node) for node in nodes):
        return Problem("wrong-service")
    names = [name for node in nodes if node.container for name in node.container.names]
    is_misspelt = intended_name(host, names) and not may_name_container(host, client.cluster)
    if is_misspelt or (names and _cannot_resolve(client, host)):
        return Problem("host-unknown")
    return unknown(phrase("listener.host-not-described", host=host))


def _use_listener(listener: Listener, protocol: Value[str], is_on_host: bool) -> Problem | None:
    node = listener.node
    host = listener.advertised_host
    required = listener.protocol
    if listener.is_controller.or_else(False):
        return Problem("controller-listener", listener.port.origins, listener=listener)
    if protocol.or_else("") in PROTOCOLS and required.or_else(protocol.data) != protocol.data:
        return Problem(
            "protocol-mismatch",
            all_origins((protocol, required)),
            listener=listener,
            used=protocol.data,
        )
    names = container_names(node)
    if is_on_host and str(host.or_else("")).lower() in names:
        return Problem("name-on-host-network", host.origins, host=host.data)
    if is_on_host or not is_loopback(host.or_else("")):
        return None
    has_alternative = any(other.advertised_host.or_else("") in names for other in listeners(node))
    if (is_overridable(host) and not has_alternative) or redirects_containers(node):
        return None  # The listener must change, not the client.
    return Problem("redirected-to-localhost", host.origins, listener=listener)


def _protocol(name: str, prefix: str, container: Container) -> Value[str]:
    """Return the security protocol of a connection; unknown if a file may set it."""
    if prefix and (setting := _connection_setting(container, prefix, "SECURITY_PROTOCOL")):
        return setting.map(lambda text: text.strip().upper())
    image = container.image
    is_confluent_image = image is not None and image.repository.startswith("confluentinc/cp-")
    has_default_start = container.command.is_absent and container.entrypoint.is_absent
    if clients.is_unsecured(container):
        return known("PLAINTEXT")
    if name not in _CONFLUENT_BOOTSTRAP_VARIABLES or not (is_confluent_image and has_default_start):
        return unknown(phrase("listener.protocol-in-file"))
    if clients.has_unknown_options(container) or any(
        "security.protocol" in str(variable.value.or_else("")) for variable in container.variables
    ):
        return unknown(phrase("listener.protocol-in-java-option"))
    return known("PLAINTEXT")


def _cannot_resolve(client: RelatedService, host: str) -> bool:
    """Return whether no container in its networks has the name. One with dots may be in DNS."""
    container = client.container
    resolves = container.resolves if isinstance(container, Container) else None
    is_plain_name = "." not in host and not is_address(host)
    return resolves is not None and is_plain_name and host not in resolves


def _working_addresses(
    client: RelatedService, configured: Address, protocol: Value[str]
) -> Iterator[str]:
    """Yield the addresses that work for the client, those of the intended broker first."""
    publisher, _ = broker_on_host_port(configured.port, client.cluster)

    def is_other_broker(node: Node) -> bool:
        return node is not publisher and configured.host not in container_names(node)

    for node in sorted(client.cluster.nodes, key=is_other_broker):
        if not is_broker(node).is_true:
            continue
        for candidate in _candidate_addresses(node, protocol):
            addresses, _ = servers(candidate)
            if _connect(addresses[0], client, protocol) is None:
                yield candidate


def _candidate_addresses(broker: Node, protocol: Value[str]) -> Iterator[str]:
    """Yield the advertised and the container address of each listener that has the protocol."""
    names = container_names(broker)
    for listener in advertised_listeners(broker):
        required = protocol if protocol.is_known else listener.protocol
        if not required.is_known or listener.protocol.or_else("") != required.data:
            continue
        if listener.advertised_host.is_known and listener.advertised_port.is_known:
            yield f"{listener.advertised_host.data}:{listener.advertised_port.data}"
        if names and listener.port.is_known:
            yield f"{names[0]}:{listener.port.data}"


def _connection_setting(container: Container, prefix: str, key: str) -> Value[str] | None:
    """Return a setting of the connection whose variables start with `prefix`, or None."""
    names = {f"{prefix}{infix}{key}" for infix in _SETTING_INFIXES}
    return next(
        (variable.value for variable in container.variables if variable.name in names), None
    )


def _rejected_authentication(
    container: Container, prefix: str, listener: Listener
) -> Iterator[Problem]:
    """Yield a problem if the listener rejects the SASL settings in the variables with `prefix`."""
    used = _connection_setting(container, prefix, "SASL_MECHANISM")
    enabled = mechanisms(listener)
    if not str(listener.protocol.or_else("")).startswith("SASL") or used is None:
        return
    if used.is_unknown or enabled.is_unknown or placeholder(used.data):
        return
    jaas_config = _connection_setting(container, prefix, "SASL_JAAS_CONFIG")
    if used.data not in enabled.data:
        yield Problem(
            "mechanism-mismatch",
            all_origins((used, enabled)),
            prefix,
            listener=listener,
            used=used.data,
            offered=enabled.data,
        )
    elif used.data == "PLAIN" and jaas_config and jaas_config.is_known:
        accepted = login_modules(listener, "PLAIN")
        modules = jaas.modules(jaas_config.data)
        if accepted.or_else(()) and (rejected := rejected_user(modules, accepted.data)):
            yield Problem(
                "credentials-rejected",
                all_origins((jaas_config, accepted)),
                prefix,
                listener=listener,
                user=rejected.name,
            )


def _provider_settings(provider: RelatedService) -> Iterator[Problem]:
    """Yield the TLS and SASL settings of a Terraform provider that do not match the port."""
    settings = provider.settings
    bootstrap_servers = settings.get("bootstrap.servers", absent())
    tls = settings["tls_enabled"]
    if not bootstrap_servers.is_known or tls.or_else("") not in ("true", "false"):
        return
    for host, port, _ in servers(bootstrap_servers.data)[0]:
        if not _MSK_HOST.search(host) or port not in _MSK_MECHANISMS:
            continue
        address = f"{host}:{port}"
        needs_tls = port not in _MSK_PLAINTEXT_PORTS
        mechanism = settings.get("sasl_mechanism")
        required = _MSK_MECHANISMS[port]
        if (mechanism.or_else(required) if mechanism else "") != required:
            yield Problem(
                "provider-mechanism", bootstrap_servers.origins, address=address, required=required
            )
        if needs_tls != (tls.or_else(None) == "true"):
            yield Problem(
                "provider-tls",
                all_origins((tls, bootstrap_servers)),
                address=address,
                tls=tls,
                required=needs_tls,
            )


def _address_problem(
    cause: Problem, variable: Variable, address: str, working: str = ""
) -> Problem:
    """Return `cause` with the values that all problems of an address share.

    Args:
        cause: The code, origins and specific values.
        variable: The variable, file setting or command (without a name) that has the address.
        address: The address as it is written.
        working: The address that should replace it, if there is one.
    """
    name = variable.name
    text = variable.value.data
    return Problem(
        cause.code,
        cause.origins,
        f"{name}={address}".lstrip("="),
        **cause.values,
        address=address,
        working=working,
        variable=name,
        repaired=text.replace(address, working) if working and address in text else "",
    )


def _starts_broker(container: Container) -> bool:
    """Return whether the container's command starts a Kafka broker."""
    command = str(container.command.or_else(""))
    family = recognise(container.image.repository) if container.image else None
    is_for_brokers = family is None or family.role == "broker"
    return _STARTS_KAFKA.search(command) is not None or (
        is_for_brokers and _STARTS_IMAGE.search(command) is not None
    )
