"""The configured and operator-generated listeners of a Strimzi cluster."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterator
from ipaddress import IPv4Network

from kafkalint.core.values import Origin, Provenance, Value, derive, known, unknown
from kafkalint.model.kubernetes.fields import Field, root
from kafkalint.model.kubernetes.objects import KubernetesObject
from kafkalint.model.kubernetes.strimzi import StrimziListener
from kafkalint.readers.kubernetes import node_parts
from kafkalint.readers.kubernetes.node_parts import ListenerSpec, supplied

_INTERNAL = ("internal", "cluster-ip")
_PRIVATE = {
    "service.beta.kubernetes.io/aws-load-balancer-internal": "true",
    "service.beta.kubernetes.io/aws-load-balancer-scheme": "internal",
    "service.beta.kubernetes.io/azure-load-balancer-internal": "true",
    "networking.gke.io/load-balancer-type": "internal",
}
"""Annotations with which a cloud gives a load balancer no public address."""
_PRIVATE_RANGES = ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16")
_V1BETA1_LISTENERS = {"plain": (9092, False), "tls": (9093, True), "external": (9094, True)}
"""The port and default TLS setting of each fixed listener in v1beta1."""

_SECURITY = "strimzi.io/internal-cluster-security"
_OPERATOR_TLS_REASON = "Strimzi secures it with certificates of its own"
_WHY = "Strimzi sets it"
_TOKEN_HANDLER = "oauthbearer.sasl.server.callback.handler.class"
_VALIDATOR = "io.strimzi.kafka.oauth.server.JaasServerOauthValidatorCallbackHandler"
_MECHANISMS = {"scram-sha-512": "SCRAM-SHA-512", "oauth": "OAUTHBEARER"}


def read_listeners(listeners: Field) -> list[StrimziListener]:
    """Parse `spec.kafka.listeners` as a list or as a v1beta1 mapping."""
    if listeners.reason:
        return [StrimziListener(listeners, *[unknown(listeners.reason, listeners.place)] * 4)]
    parsed = []
    for item in listeners.items():
        name, port, kind = item.get("name").text(), item.get("port"), item.get("type").text()
        tls = item.get("tls").boolean()
        parsed.append(StrimziListener(item, name, port.integer(), kind, tls))
    for key, field in listeners.entries():
        number, is_secure = _V1BETA1_LISTENERS.get(key, (9094, True))
        kind = field.get("type").text() if key == "external" else known("internal", field.place)
        tls = field.get("tls").boolean()
        tls = known(is_secure, field.place) if tls.is_absent else tls
        parts = known(key, field.place), known(number, field.place), kind, tls
        parsed.append(StrimziListener(field, *parts))
    return parsed


def _is_external(listener: StrimziListener) -> Value[bool]:
    """Return whether it is reachable from outside, and not only from private networks."""
    if listener.kind.data == "loadbalancer" and _is_private(listener.field.get("configuration")):
        return known(False, *listener.kind.origins)
    return listener.kind.map(lambda kind: kind not in _INTERNAL)


def _is_private(configuration: Field) -> bool:
    """Return whether the bootstrap and broker load balancers serve only private networks."""
    ranges = [item.word for item in configuration.get("loadBalancerSourceRanges").items()]
    if ranges:
        return all(map(_is_private_range, ranges))
    services = [configuration.get("bootstrap"), *configuration.get("brokers").items()]
    return len(services) > 1 and all(
        any(service.get("annotations", key).word.lower() == word for key, word in _PRIVATE.items())
        for service in services
    )


def _is_private_range(text: str) -> bool:
    try:
        network = IPv4Network(text, strict=False)
    except ValueError:
        return False
    return any(network.subnet_of(IPv4Network(private)) for private in _PRIVATE_RANGES)


def node_listeners(
    listeners: list[StrimziListener], roles: Collection[str], kafka: KubernetesObject, place: Origin
) -> Iterator[ListenerSpec]:
    """Yield the listeners of a node with `roles`; generated ones are located at `place`."""
    if "broker" in roles:
        for listener in listeners:
            protocol = derive(node_parts.protocol, listener.tls, _uses_sasl(listener))
            where = listener.field.place
            yield ListenerSpec(
                listener.identifier,
                "client",
                protocol,
                listener.port,
                where,
                _is_external(listener),
            )
        number = known(9091, place)
        yield ListenerSpec("replication-9091", "inter-broker", _internal(kafka), number, place)
    if "controller" in roles:
        number = known(9090, place)
        yield ListenerSpec("controlplane-9090", "controller", _internal(kafka), number, place)


def _internal(kafka: KubernetesObject) -> Value[str]:
    """Return the protocol between nodes: SSL unless an annotation overrides it."""
    place = root(kafka).get("metadata", "annotations", _SECURITY).place
    written = kafka.annotations.get(_SECURITY)
    if written is None:
        return supplied("SSL", place, _OPERATOR_TLS_REASON)
    try:
        wanted = json.loads(written)
        kinds = [wanted.get(part, {}).get("type") for part in ("encryption", "authentication")]
    except (ValueError, AttributeError, RecursionError):
        return unknown(f"{_SECURITY} is not the JSON that Strimzi reads", place)
    return known(node_parts.protocol(kinds[0] != "none", kinds[1] == "service-account"), place)


def _uses_sasl(listener: StrimziListener) -> Value[bool]:
    """Return whether a listener uses SASL: always for SCRAM and OAuth, optionally for custom."""
    kind = listener.authentication
    if kind.is_absent:
        return known(False, listener.field.place)
    if kind.or_else("") == "custom":
        sasl = listener.field.get("authentication", "sasl").boolean()
        return known(False, *kind.origins) if sasl.is_absent else sasl
    return kind.map(lambda name: name != "tls")


def listener_settings(listeners: list[StrimziListener]) -> Iterator[tuple[str, Value[str]]]:
    """Yield the per-listener Kafka settings that the operator generates."""
    for name in ("replication-9091", "controlplane-9090"):
        required = Value("required", (), Provenance.PLATFORM, _OPERATOR_TLS_REASON)
        yield f"listener.name.{name}.ssl.client.auth", required
    for listener in listeners:
        prefix = f"listener.name.{listener.identifier.lower()}."
        kind = listener.authentication
        place = kind.origins[0]
        wanted = supplied("required" if kind.data == "tls" else "none", place, "")
        if kind.is_absent:
            wanted = supplied("none", place, "authentication is not set")
        yield f"{prefix}ssl.client.auth", kind if kind.is_unknown else wanted
        for key, value in listener.field.get("authentication", "listenerConfig").texts().items():
            yield f"{prefix}{key}", value
        mechanism = _MECHANISMS.get(kind.or_else(""))
        if mechanism:
            yield f"{prefix}sasl.enabled.mechanisms", supplied(mechanism, place, _WHY)
        if mechanism == "OAUTHBEARER":
            yield f"{prefix}{_TOKEN_HANDLER}", supplied(_VALIDATOR, place, _WHY)
