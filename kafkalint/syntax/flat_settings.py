"""Flattening of properties, JSON and YAML files into dotted keys."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from kafkalint.core.errors import InputError
from kafkalint.core.values import Value
from kafkalint.syntax import properties, yaml
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, Sequence


def read(text: Text, name: str) -> list[dict[str, Value[str]]]:
    """Return the flattened settings of each document in a file.

    The extension of `name` selects the format. Invalid files and Jinja templates give an empty
    list.
    """
    if "{%" in text.content:
        return []
    try:
        if name.endswith(".properties"):
            entries = properties.read(text)
            return [{item.key: Value(item.value.strip(), (item.origin,)) for item in entries}]
        if name.endswith(".json"):
            from kafkalint.syntax import json

            return [_values(json.read(text))]
        return [_values(root) for root in yaml.mappings(text)]
    except InputError:
        return []


def _values(root: Node) -> dict[str, Value[str]]:
    return {name: Value(scalar.text, (scalar.origin,)) for name, scalar in flatten(root)}


def flatten(node: Node, name: str = "") -> Iterator[tuple[str, Scalar]]:
    """Yield each scalar below a node with its dotted path."""
    parts: Iterable[tuple[str, Node]] = ()
    if isinstance(node, Scalar):
        yield name, node
    elif isinstance(node, Mapping):
        parts = ((entry.key.text, entry.value) for entry in node)
    elif isinstance(node, Sequence):
        parts = ((str(number), item) for number, item in enumerate(node))
    for key, value in parts:
        yield from flatten(value, f"{name}.{key}" if name else key)
