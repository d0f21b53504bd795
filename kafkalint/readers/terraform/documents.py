"""Evaluated arguments as YAML trees, for the readers of Helm values and of manifests."""

from typing import Any

from kafkalint.core.errors import InputError
from kafkalint.core.values import Origin, Span, Value
from kafkalint.interpreters.stacks.assembled_text import Encoded, LocatedText
from kafkalint.interpreters.stacks.resource import Reference
from kafkalint.syntax import yaml
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, MappingEntry, Node, Scalar, Sequence

ANYWHERE = Span(1, 1, 1, 1)


def parse(value: Value[Any]) -> Node | None:
    """Parse a YAML or JSON text at its position in the source; None if unknown or invalid."""
    text = value.known_part
    if isinstance(text, Encoded):
        return node(text.value, value.origins[0])
    if not isinstance(text, str):
        return None
    start = value.origins[0]
    if isinstance(text, LocatedText):
        start = text.line(1, start)
    line, column, _, _ = start.span or ANYWHERE
    try:
        documents = yaml.read(Text(start.path, str(text), line, column, column - 1))
    except InputError:
        return None
    root = documents[0].root if documents else None
    return root or Mapping(start.path, ANYWHERE)


def node(value: Value[Any], parent_origin: Origin, *, keeps_parts: bool = False) -> Node:
    """Convert a Value to a YAML node. An unknown text is one placeholder unless `keeps_parts`."""
    origin = value.origins[0] if value.origins else parent_origin
    span = origin.span or ANYWHERE
    if value.is_known and isinstance(value.data, dict):
        mapping = Mapping(origin.path, span)
        for key, item in value.data.items():
            child = node(item, origin, keeps_parts=keeps_parts)
            mapping.entries[key] = MappingEntry(Scalar(child.path, child.span, key), child)
        return mapping
    if value.is_known and isinstance(value.data, tuple) and not isinstance(value.data, Reference):
        items = Sequence(origin.path, span)
        items.items += [node(item, origin, keeps_parts=keeps_parts) for item in value.data]
        return items
    if keeps_parts and isinstance(value.known_part, str):
        return Scalar(origin.path, span, str(value.known_part))
    return Scalar(origin.path, span, _scalar_text(value))


def _scalar_text(value: Value[object]) -> str:
    if not value.is_known:
        return "${value}"
    if isinstance(value.data, bool):
        return str(value.data).lower()
    return "" if value.data is None else str(value.data)
