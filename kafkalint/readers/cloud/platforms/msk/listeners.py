"""Listeners of MSK brokers, depending on encryption, authentication and public access.

Names and ports: Amazon MSK developer guide, "Port information", "Set custom advertised
listeners". TLS with client certificates and TLS without share a port.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, NamedTuple

from kafkalint.core.values import Provenance, Value, absent, any_of, known, unknown
from kafkalint.model import Listener, Node
from kafkalint.readers.cloud.platforms import _kafka
from kafkalint.readers.cloud.resource import Resource
from kafkalint.readers.cloud.typed_arguments import boolean, items, switch, text

_PUBLIC_SHIFT = 100
_MECHANISMS = {"client_sasl_scram": "SCRAM-SHA-512", "client_iam": "AWS_MSK_IAM"}


class Access(NamedTuple):
    """Settings for client access; `kinds` is as in `Managed.authentication`."""

    client_broker: Value[str]
    in_cluster: Value[bool]
    kinds: dict[str, Value[bool]]
    public: Value[bool]


def access(cluster: Resource) -> Access:
    """The access settings of a provisioned cluster, with MSK's defaults."""
    transit = ("encryption_info", "encryption_in_transit")
    public = ("broker_node_group_info", "connectivity_info", "public_access", "type")
    return Access(
        or_default(text(cluster.value(*transit, "client_broker")), "TLS", cluster),
        or_default(boolean(cluster.value(*transit, "in_cluster")), True, cluster),
        _kinds(cluster),
        or_default(text(cluster.value(*public)), "DISABLED", cluster).map(
            lambda kind: kind != "DISABLED"
        ),
    )


def or_default(value: Value[Any], data: Any, cluster: Resource, key: str = "") -> Value[Any]:
    """The value, or MSK's default where it is not set; `key` is named with that default."""
    if not value.is_absent:
        return value
    shown = (f"{key}=" if key else "") + (
        str(data).lower() if isinstance(data, bool) else str(data)
    )
    return _kafka.by_platform(data, f"MSK defaults to {shown}", *(value.origins or cluster.places))


def _kinds(cluster: Resource) -> dict[str, Value[bool]]:
    """What clients log in with; without any kind all of them are let in."""
    path = ("client_authentication", "sasl")
    kinds = {kind: switch(cluster.value(*path, kind)) for kind in ("iam", "scram")}
    certificates = boolean(cluster.value("client_authentication", "tls", "enabled"))
    if certificates.is_absent:
        authorities = cluster.value("client_authentication", "tls", "certificate_authority_arns")
        listed = items(authorities)
        certificates = known(bool(listed), *authorities.origins)
        if listed is None:
            certificates = unknown(authorities.reason, *authorities.origins)
    kinds["mtls"] = certificates
    everybody = boolean(cluster.value("client_authentication", "unauthenticated"))
    if everybody.is_absent:
        others = any_of(list(kinds.values()))
        everybody = others.map(lambda _: False)
        if others.is_known and not others.data:
            place = cluster.value("client_authentication").origins or cluster.places
            reason = "without client_authentication, MSK accepts all clients"
            everybody = _kafka.by_platform(True, reason, *place)
    return {**kinds, "unauthenticated": everybody}


def opened(node: Node, allowed: Access) -> Iterator[Listener]:
    """The client listeners of a broker, and its inter-broker listener."""
    plain = allowed.client_broker.map(lambda kind: kind != "TLS")
    secure = allowed.client_broker.map(lambda kind: kind != "PLAINTEXT")
    yield from _listener(node, "CLIENT", 9092, "PLAINTEXT", plain)
    certificates = any_of([allowed.kinds["mtls"], allowed.kinds["unauthenticated"]])
    shifts = {"": 0, "_PUBLIC": _PUBLIC_SHIFT} if allowed.public.or_else(False) else {"": 0}
    for suffix, shift in shifts.items():
        if secure.or_else(True):
            yield from _listener(node, f"CLIENT_SECURE{suffix}", 9094 + shift, "SSL", certificates)
        for kind, name, port in (("scram", "CLIENT_SASL_SCRAM", 9096), ("iam", "CLIENT_IAM", 9098)):
            on = allowed.kinds[kind]
            if on.or_else(False):
                yield from _listener(node, f"{name}{suffix}", port + shift, "SASL_SSL", on)
    protocol = allowed.in_cluster.map(lambda on: "SSL" if on else "PLAINTEXT")
    name = "REPLICATION_SECURE" if allowed.in_cluster.or_else(True) else "REPLICATION"
    yield _kafka.listener(node, name, absent(node.anchor), protocol, is_client=False)


def _listener(
    node: Node, name: str, port: int, protocol: str, on: Value[bool]
) -> Iterator[Listener]:
    """The listener, unless `on` is known to be false."""
    if on.or_else(True):
        value = on.with_data(None if on.is_unknown else protocol)
        yield _kafka.listener(node, name, known(port, *on.origins), value)


def settings(allowed: Access) -> dict[str, Value[str]]:
    """The listeners' settings under Kafka's own keys."""
    client_auth = _client_auth(allowed)
    own = {}
    for suffix in ("", "_public"):
        own[f"listener.name.client_secure{suffix}.ssl.client.auth"] = client_auth
        for name, mechanism in _MECHANISMS.items():
            key = f"listener.name.{name}{suffix}.sasl.enabled.mechanisms"
            own[key] = _kafka.by_platform(mechanism, "MSK sets it")
    for name in ("replication", "replication_secure"):
        key = f"listener.name.{name}.ssl.client.auth"
        own[key] = _kafka.by_platform("required", "MSK sets it")
    return own


def _client_auth(allowed: Access) -> Value[str]:
    mutual, anybody = allowed.kinds["mtls"], allowed.kinds["unauthenticated"]
    for each in (anybody, mutual):
        if each.is_unknown:
            return unknown(each.reason, *each.origins)
        if each.data:
            word = "none" if each is anybody else "required"
            return Value(word, each.origins, Provenance.PLATFORM, each.reason)
    return Value("none", mutual.origins, Provenance.PLATFORM)
