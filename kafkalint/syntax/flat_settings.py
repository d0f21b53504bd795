"""Configuration files as settings, whatever their format: `spring.kafka.producer.acks`."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from kafkalint.core.errors import InputError
from kafkalint.core.values import Value
from kafkalint.syntax import properties, yaml
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, Sequence


def read(text: Text, name: str) -> list[dict[str, Value[str]]]:
    """The settings of each document as they are written; none of a file that cannot be read.

    Its program knows the file by this name.
    The text of a template has conditions, and so is none yet.
    """
    if "{%" in text.content:
        return []
    try:
        if name.endswith(".properties"):
            entries = properties.read(text)
            return [{each.key: Value(each.value.strip(), (each.origin,)) for each in entries}]
        if name.endswith(".json"):
            from kafkalint.syntax import json

            return [_values(json.read(text))]
        return [_values(root) for root in yaml.mappings(text)]
    except InputError:
        return []


def _values(root: Node) -> dict[str, Value[str]]:
    return {name: Value(scalar.text, (scalar.origin,)) for name, scalar in below(root)}


def below(node: Node, name: str = "") -> Iterator[tuple[str, Scalar]]:
    """The scalars below a node, each by the keys and numbers that lead to it."""
    parts: Iterable[tuple[str, Node]] = ()
    if isinstance(node, Scalar):
        yield name, node
    elif isinstance(node, Mapping):
        parts = ((entry.key.text, entry.value) for entry in node)
    elif isinstance(node, Sequence):
        parts = ((str(number), item) for number, item in enumerate(node))
    for key, value in parts:
        yield from below(value, f"{name}.{key}" if name else key)
