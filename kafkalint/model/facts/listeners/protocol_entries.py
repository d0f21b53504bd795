"""Listener names that need an entry in listener.security.protocol.map."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from kafkalint.core.values import Value, known, unknown
from kafkalint.knowledge import versions
from kafkalint.model import Node
from kafkalint.model.facts.listeners.controllers import ADVERTISED, advertised_setting
from kafkalint.model.facts.listeners.resolution import (
    controller_listener_names,
    endpoints,
    listeners_setting,
)
from kafkalint.model.facts.listeners.security_protocols import protocol_map, protocol_of
from kafkalint.model.facts.nodes import is_kraft, roles
from kafkalint.syntax.placeholders import placeholder


def listener_lists(node: Node) -> list[tuple[str, Value[str]]]:
    """Return the values of listeners and advertised.listeners that are known, with their keys."""
    both = (("listeners", listeners_setting(node)), (ADVERTISED, advertised_setting(node)))
    return [(key, value) for key, value in both if value.is_known]


def mapped_names(node: Node) -> Iterator[tuple[str, Value[bool]]]:
    """Yield each listener name that needs a security protocol, and whether it has one."""
    bound = listeners_setting(node)
    names = [point.name for point in endpoints(bound.data)] if bound.is_known else []
    required: dict[str, Value[Any]] = {}
    for _, value in listener_lists(node):
        for point in endpoints(value.data):
            required.setdefault(point.name, value)
    controllers = controller_listener_names(node)
    mapped_since = versions.at_least(node.version, "3.1").or_else(True)
    alone = is_kraft(node).or_else(False) and roles(node).or_else(()) == ("broker",)
    if controllers.is_known and alone and mapped_since:
        for name in controllers.data:
            required.setdefault(name, controllers)
    for name, value in required.items():
        mapped = has_protocol(node, name, value, names)
        yield name, mapped if mapped.is_unknown else mapped.at(value.origins)


def has_protocol(node: Node, name: str, bound: Value[Any], names: list[str]) -> Value[bool]:
    """Return whether listener.security.protocol.map or Kafka's default has an entry for `name`."""
    protocol = protocol_of(node, name, bound, names)
    if protocol.is_known:
        return known(True, *protocol.origins)
    mapping = protocol_map(node)
    keys = mapping.data if mapping.is_known else {}
    is_open = mapping.is_unknown or any(placeholder(text) for text in (name, *keys))
    if is_open or name in keys or (mapping.is_absent and not is_kraft(node).is_known):
        return unknown(protocol.reason, *protocol.origins)
    return known(False, *protocol.origins)
