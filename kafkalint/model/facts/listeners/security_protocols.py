"""The security protocol of a listener, from listener.security.protocol.map.

Kafka: AbstractKafkaConfig.effectiveListenerSecurityProtocolMap: without a map, listeners named
after a protocol use it, and controller listeners use PLAINTEXT if no name is a secure protocol.
"""

from __future__ import annotations

from collections.abc import Sequence

from kafkalint.core.missing_inputs import because
from kafkalint.core.values import Provenance, Value, absent, unknown
from kafkalint.knowledge import versions
from kafkalint.model import Node
from kafkalint.model.facts import fact
from kafkalint.model.facts.nodes import is_kraft
from kafkalint.model.facts.settings.resolution import effective
from kafkalint.syntax.placeholders import no_value, partition, placeholder, split_list

PROTOCOLS = ("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL")
KEY = "listener.security.protocol.map"


@fact
def protocol_map(node: Node) -> Value[dict[str, str]]:
    """Return listener.security.protocol.map as written; absent if it is not set.

    An empty map is not absent: with it, Kafka has no protocol for any listener.
    """
    value = node.settings.get(KEY)
    if value is None:
        if node.partial:
            return unknown(because(f"{KEY} is not set here", node.partial), node.anchor)
        return absent(node.anchor)
    return value.map(_parse)


def _parse(text: str) -> dict[str, str]:
    pairs: dict[str, str] = {}
    for entry in split_list(text):
        name, colon, protocol = partition(entry.strip(), ":")
        if colon or placeholder(name):
            pairs[name.strip().upper()] = protocol.strip().upper()
    return pairs


def protocol_of(node: Node, name: str, bound: Value[str], names: Sequence[str]) -> Value[str]:
    """Return the protocol of the listener `name`, one of the `names` in the text `bound`.

    Its origin is the map if that decides the protocol, else `bound`.
    """
    unresolved = placeholder(name)
    if unresolved:
        return unknown(no_value(unresolved, f"the listener name {unresolved}"), *bound.origins)
    mapping = protocol_map(node)
    if mapping.is_unknown:
        is_from_image = mapping.origins == (node.anchor,)
        if is_from_image and name in PROTOCOLS and not bound.is_default:
            return _named_after_protocol(node, name, bound)  # maps hardly contradict names
        return unknown(mapping.reason, *mapping.origins)
    if mapping.is_known:
        return _mapped(node, name, bound, mapping)
    if name in PROTOCOLS:
        return _named_after_protocol(node, name, bound)
    if name in _plaintext_by_default(node, names):
        reason = "KRaft maps controller listeners to PLAINTEXT by default"
        return Value("PLAINTEXT", bound.origins, Provenance.KAFKA, reason)
    return unknown(f"listener {name} has no entry in {KEY}", *bound.origins)


def _mapped(node: Node, name: str, bound: Value[str], mapping: Value[dict[str, str]]) -> Value[str]:
    first, second = (bound, mapping) if mapping.is_default else (mapping, bound)
    origins = tuple(dict.fromkeys((*first.origins, *second.origins)))
    text = mapping.data.get(name)
    if mapping.is_default and text == name:
        return _named_after_protocol(node, name, bound)
    if text is None:
        unresolved = next(filter(None, map(placeholder, mapping.data)), None)
        if unresolved:
            return unknown(no_value(unresolved, f"{unresolved} in {KEY}"), *origins)
        return unknown(f"listener {name} has no entry in {KEY}", *origins)
    unresolved = placeholder(text)
    if unresolved:
        return unknown(no_value(unresolved, f"{unresolved} in {KEY}"), *origins)
    return Value(text, origins, mapping.provenance, mapping.reason)


def _named_after_protocol(node: Node, name: str, bound: Value[str]) -> Value[str]:
    """Return the listener's name as its protocol.

    Explicit unless `bound` is Kafka's own default.
    """
    if bound.is_default and bound.origins != (node.anchor,):
        return Value(name, bound.origins)
    return Value(name, bound.origins, bound.provenance, bound.reason)


def _plaintext_by_default(node: Node, names: Sequence[str]) -> frozenset[str]:
    """Return the controller listeners that Kafka maps to PLAINTEXT by default, since 3.1."""
    older = versions.at_least(node.version, "3.1").or_else(True) is False
    if older or not is_kraft(node).or_else(False):
        return frozenset()
    listed = effective(node, "controller.listener.names").or_else(()) or ()
    controllers = [str(item).upper() for item in listed]
    secure = any(name in PROTOCOLS and name != "PLAINTEXT" for name in (*controllers, *names))
    return frozenset() if secure else frozenset(controllers)
