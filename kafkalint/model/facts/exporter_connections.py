"""The listeners that an exporter reaches, and whether kafka_exporter has the options for them."""

from typing import NamedTuple

from kafkalint.core.hosts import is_loopback
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, known, unknown
from kafkalint.model import Cluster, Listener, Node, platform_of
from kafkalint.model.addresses import Address
from kafkalint.model.exporter_options import (
    CERTIFICATE,
    MECHANISM,
    MECHANISMS,
    SASL,
    TLS,
    ExporterOptions,
)
from kafkalint.model.facts.authentication import mechanisms
from kafkalint.model.facts.encryption import client_auth, uses_sasl, uses_tls
from kafkalint.model.facts.listeners.resolution import listeners, shown_name
from kafkalint.model.facts.monitoring import namespace_of
from kafkalint.model.facts.nodes import brokers

STRIMZI_SERVICE = regex(r"(?P<cluster>[\w-]+)-kafka-(?:bootstrap|brokers)(?:\.|$)")


class Mismatch(NamedTuple):
    """The options that kafka_exporter lacks for a listener, and those that the listener rejects."""

    listener: Listener
    missing: tuple[str, ...]
    surplus: tuple[str, ...]


def options_mismatch(options: ExporterOptions, cluster: Cluster) -> Value[Mismatch]:
    """Return why no bootstrap address accepts the exporter; absent if one may.

    The result is unknown if its options fit no listener that it may use, but its addresses or
    further options are unresolved.
    """
    by_address = [reached_listeners(address, cluster) for address in options.servers]
    is_certain = options.is_complete and bool(by_address) and all(by_address)
    candidates = [listener for reached in by_address for listener in reached]
    if not candidates:
        candidates = _possible_listeners(options, cluster)
    mismatches = [_mismatch(options, listener) for listener in candidates]
    if not mismatches or not all(item.missing or item.surplus for item in mismatches):
        return absent()

    first = mismatches[0]
    if is_certain and not _may_default_to_plain(options, first):
        return known(first, *options.origins, *first.listener.protocol.origins)
    origin = options.origins[0]
    reason = phrase(
        "monitoring.exporter-options",
        path=origin.path,
        line=origin.line,
        name=shown_name(first.listener),
    )
    return unknown(reason, origin)


def _may_default_to_plain(options: ExporterOptions, mismatch: Mismatch) -> bool:
    """Return whether it lacks only a mechanism, which releases up to 1.2.0 do not take."""
    lacks_only_mechanism = all(option.startswith(MECHANISM) for option in mismatch.missing)
    offers_plain = "PLAIN" in mechanisms(mismatch.listener).or_else(())
    return lacks_only_mechanism and offers_plain and not (options.mechanism or mismatch.surplus)


def _possible_listeners(options: ExporterOptions, cluster: Cluster) -> list[Listener]:
    """Return the brokers' listeners on the ports of its addresses, or else all of them."""
    ports = {address.port for address in options.servers}
    candidates = [
        listener
        for broker in brokers(cluster)
        for listener in listeners(broker)
        if not listener.is_controller.is_true
    ]
    on_ports = [listener for listener in candidates if str(listener.port.or_else(0)) in ports]
    return on_ports or candidates


def _mismatch(options: ExporterOptions, listener: Listener) -> Mismatch:
    """Compare the options with those settings of the listener that are known."""
    missing = []
    # The exporter exits with "unexpected true" if a switch has a value.
    surplus = [name for name in options.values if name.startswith((f"{TLS}=", f"{SASL}="))]
    for option, is_needed in ((TLS, uses_tls(listener)), (SASL, uses_sasl(listener))):
        if is_needed.is_true and option not in options.values:
            missing.append(option)
        elif is_needed.is_false and option in options.values:
            surplus.append(option)
    if client_auth(listener).or_else("") == "required" and CERTIFICATE not in options.values:
        missing += [CERTIFICATE, "--tls.key-file"]
    if uses_sasl(listener).is_true and (mechanism := _needed_mechanism(options, listener)):
        missing.append(f"{MECHANISM}={mechanism}")
    return Mismatch(listener, tuple(missing), tuple(surplus))


def _needed_mechanism(options: ExporterOptions, listener: Listener) -> str:
    """Return a mechanism that the listener offers, or "" if that of the exporter may work."""
    enabled = mechanisms(listener).or_else(())
    offered = [value for name, value in MECHANISMS.items() if name in enabled]
    if not offered or options.mechanism is None or options.mechanism in offered:
        return ""
    # The exporter sends the token of IAM through OAUTHBEARER.
    if options.mechanism == "awsiam" and "oauthbearer" in offered:
        return ""
    return offered[0]


def reached_listeners(address: Address, cluster: Cluster) -> list[Listener]:
    """Return the brokers' listeners at an address; none for loopback, which may be any machine."""
    if is_loopback(address.host):
        return []
    candidates = [listener for broker in brokers(cluster) for listener in listeners(broker)]
    return [listener for listener in candidates if _is_at(listener, address)]


def _is_at(listener: Listener, address: Address) -> bool:
    is_advertised = listener.advertised_host.or_else("").lower() == address.host
    if is_advertised and str(listener.advertised_port.or_else(0)) == address.port:
        return True
    return str(listener.port.or_else(0)) == address.port and _has_host(listener.node, address.host)


def _has_host(broker: Node, host: str) -> bool:
    """Return whether a host is the broker's container, or a Service of its operator or chart."""
    cluster = broker.cluster
    if cluster.member(host) is broker:
        return True
    service, _, domain = host.partition(".")
    namespace = domain.partition(".")[0]
    if namespace and namespace_of(cluster) not in ("", namespace):
        return False
    if cluster.platform == "strimzi":
        match = STRIMZI_SERVICE.match(host)
        return match is not None and match["cluster"] == cluster.name
    if cluster.platform == "helm" and broker.definition:
        return service == broker.definition().name
    return platform_of(cluster).runs_on_kubernetes and service == cluster.name
