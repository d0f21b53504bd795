"""Checks of a running cluster's listeners, by comparing the probes of the same one on each node.

A failed probe alone proves nothing, because a firewall or an internal CA may exclude kafkalint. It
does if the same probe succeeds on the other nodes.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.encryption.probes import configured_listener, days_left
from kafkalint.checks.encryption.strimzi_certificates import may_match
from kafkalint.model import Certificate, Cluster, Endpoint
from kafkalint.model.addresses import host_of
from kafkalint.model.facts import once
from kafkalint.model.facts.health.running_cluster import is_following, voters

_MIN_REACHABLE = 2
"""One is not enough: a firewall may admit kafkalint only to the host on which it runs."""


class _Usual(NamedTuple):
    """The results of one listener on all nodes.

    Attributes:
        is_reachable: Whether at least two nodes, and half of all, accept connections.
        protocol: The one that most nodes have, or "".
        is_trusted: Whether kafkalint trusts the certificate of any node.
        issuers: Those that are in the chains of most nodes.
        names_host: Whether most certificates contain the host of their node.
    """

    is_reachable: bool
    protocol: str
    is_trusted: bool
    issuers: set[str]
    names_host: bool


@check
def listener_differences(endpoint: Endpoint) -> Problems:
    """Yield the first way in which a listener fails on this node, but not on the others."""
    if not _is_of_working_node(endpoint):
        return
    usual = _usual_results(endpoint.cluster)[endpoint.listener]
    protocol = _protocol(endpoint)
    if endpoint.error:
        if usual.is_reachable:
            yield Problem("unreachable", error=endpoint.error)
    elif protocol and usual.protocol and protocol != usual.protocol:
        yield Problem("protocol-differs", protocol=protocol, usual=usual.protocol)
    elif _chain(endpoint) and days_left(endpoint).or_else(0) >= 0:
        yield from _certificate_differences(endpoint, usual)


def _certificate_differences(endpoint: Endpoint, usual: _Usual) -> Problems:
    issuer = _chain(endpoint)[0].issuer
    if usual.is_trusted:
        is_foreign = bool(endpoint.trust_error)
    else:
        is_foreign = bool(usual.issuers) and usual.issuers.isdisjoint(_issuers(endpoint))
    # Where kafkalint has verified the name, certificate-host-mismatch reports it.
    is_unverified = endpoint.matches_host.is_absent
    if is_foreign:
        yield Problem("untrusted", issuer=issuer)
    elif is_unverified and usual.names_host and not _names_host(endpoint):
        yield Problem("wrong-name", host=host_of(endpoint.name))


def _is_of_working_node(endpoint: Endpoint) -> bool:
    """Return False for a voter that is down. Brokers that are down are not probed."""
    if not endpoint.is_quorum:
        return True
    members = (voter for voter in voters(endpoint.cluster) if voter.id == endpoint.broker)
    return any(map(is_following, members))


@once
def _usual_results(cluster: Cluster) -> dict[str, _Usual]:
    by_listener: defaultdict[str, list[Endpoint]] = defaultdict(list)
    for endpoint in cluster.running.endpoints if cluster.running else ():
        if _is_of_working_node(endpoint):
            by_listener[endpoint.listener].append(endpoint)
    return {name: _usual(endpoints) for name, endpoints in by_listener.items()}


def _usual(endpoints: Sequence[Endpoint]) -> _Usual:
    reachable = sum(not endpoint.error for endpoint in endpoints)
    protocols = _of_most(map(_protocol, endpoints), len(endpoints))
    encrypted = [endpoint for endpoint in endpoints if _chain(endpoint)]
    issuers = (issuer for endpoint in encrypted for issuer in _issuers(endpoint))
    return _Usual(
        is_reachable=reachable >= max(_MIN_REACHABLE, len(endpoints) / 2),
        protocol=min(protocols, default=""),
        is_trusted=any(endpoint.matches_host.is_known for endpoint in encrypted),
        issuers=_of_most(issuers, len(encrypted)),
        names_host=sum(map(_names_host, encrypted)) > len(encrypted) / 2,
    )


def _of_most(values: Iterable[str], node_count: int) -> set[str]:
    """Return the values that more than half of the nodes have."""
    return {value for value, count in Counter(values).items() if count > node_count / 2}


def _protocol(endpoint: Endpoint) -> str:
    listener = configured_listener(endpoint)
    return "" if listener is None else listener.protocol.or_else("")


def _chain(endpoint: Endpoint) -> tuple[Certificate, ...]:
    return endpoint.chain.or_else(())


def _issuers(endpoint: Endpoint) -> set[str]:
    return {certificate.issuer for certificate in _chain(endpoint)}


def _names_host(endpoint: Endpoint) -> bool:
    """Return whether the certificate has the host, as a name or else as its common name."""
    leaf = _chain(endpoint)[0]
    attributes = leaf.subject.split(",")
    common_names = [text.removeprefix("CN=") for text in attributes if text.startswith("CN=")]
    host = host_of(endpoint.name).lower()
    return any(may_match(name, host) for name in leaf.names or common_names)
