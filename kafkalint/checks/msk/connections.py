"""Checks of connections to MSK (Amazon MSK developer guide, "Port information")."""

from __future__ import annotations

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.values import absent, any_of
from kafkalint.knowledge import versions
from kafkalint.model import Cluster
from kafkalint.model.facts.managed import managed_settings
from kafkalint.model.managed import Connector

_PRIVATE_PORTS = range(9092, 9099)
_PUBLIC_PORTS = range(9192, 9199)
_MECHANISMS = {9096: "SASL/SCRAM", 9098: "IAM"}
_ZOOKEEPER, _ZOOKEEPER_TLS = 2181, 2182


@check
def ports(cluster: Cluster) -> Problems:
    """Yield the served ports that are closed although security groups open other Kafka ports."""
    if not _opens(cluster, *_PRIVATE_PORTS):
        return
    managed = managed_settings(cluster)
    origins = managed.open_ports.origins
    private, public = _served(cluster, _PRIVATE_PORTS), _served(cluster, _PUBLIC_PORTS)
    if private and not _opens(cluster, *private):
        yield Problem("client-ports-closed", origins, ports=private)
    else:
        for port, mechanism in _MECHANISMS.items():
            if port in private and not _opens(cluster, port, port + 100):
                yield Problem("mechanism-port-closed", origins, mechanism, ports=(port,))
    if public and not _opens(cluster, *public):
        yield Problem("public-ports-closed", origins, ports=public)
    release, encryption = managed.release.or_else("4"), managed.client_encryption
    has_zookeeper = ".kraft" not in release and (versions.parts(release) or (4, 0)) < (4, 0)
    is_plaintext = _opens(cluster, _ZOOKEEPER) and not _opens(cluster, _ZOOKEEPER_TLS)
    if has_zookeeper and is_plaintext and encryption.or_else("") == "TLS":
        yield Problem(
            "zookeeper-tls-port-closed", (*origins, *encryption.origins), ports=(_ZOOKEEPER_TLS,)
        )


def _opens(cluster: Cluster, *numbers: int) -> bool:
    ranges = managed_settings(cluster).open_ports.or_else(())
    return any(first <= port <= last for port in numbers for first, last in ranges)


def _served(cluster: Cluster, candidates: range) -> tuple[int, ...]:
    served = {
        listener.port.or_else(0)
        for node in cluster.nodes[:1]
        for listener in node.explicit_listeners or ()
        if listener.is_client.or_else(False)
    }
    return tuple(port for port in candidates if port in served)


@check
def bootstrap_address(cluster: Cluster) -> Problems:
    """Yield a problem if the only bootstrap attribute that the stack reads is empty."""
    managed = managed_settings(cluster)
    if len(managed.bootstrap_references) != 1:
        return  # Modules commonly export all of them.
    [(attribute, origins)] = managed.bootstrap_references.items()
    enabled = managed.authentication
    has_value = {
        "bootstrap_brokers": managed.client_encryption.map(lambda mode: mode != "TLS"),
        "bootstrap_brokers_tls": any_of([enabled["mtls"], enabled["unauthenticated"]]),
        "bootstrap_brokers_sasl_iam": enabled["iam"],
        "bootstrap_brokers_sasl_scram": enabled["scram"],
    }
    if not has_value.get(attribute, absent()).or_else(True):
        yield Problem("attribute-empty", origins, attribute)


@check
def connector_safeguards(connector: Connector) -> Problems:
    """Yield missing encryption and log delivery of an MSK Connect connector."""
    encryption, logs = connector.encryption, connector.logs_delivered
    if encryption.or_else("").upper() == "PLAINTEXT":
        yield Problem("plaintext", encryption.origins)
    if not logs.or_else(True):
        yield Problem("logs-missing")
    yield from (value for value in (encryption, logs) if value.is_unknown)
