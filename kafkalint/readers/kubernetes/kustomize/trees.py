"""Edits of YAML trees. Every edit returns a copy, because overlays share their bases."""

from __future__ import annotations

from collections.abc import Callable, Iterable

from kafkalint.core.errors import InputError
from kafkalint.core.regex import regex
from kafkalint.syntax.tree_node import Entry, Mapping, Node, Scalar, Sequence

Change = Callable[[Node | None], Node | None]
"""Returns the new value of a field; None stands for a missing field."""

_SLASH = regex(r"(?<!\\)/")


class BuildError(InputError):
    """Kustomize rejects the input at a node."""

    def __init__(self, message: str, node: Node) -> None:
        super().__init__(message, path=node.path, line=node.span.line)


def items(node: Node | None, *keys: str) -> list[Node]:
    """Return the items of the lists under each of `keys`."""
    return [item for key in keys if node is not None for item in node.sequence(key) or ()]


def text_of(node: Node | None) -> str:
    """Return the text of a scalar, or "" for any other node."""
    return node.text if isinstance(node, Scalar) else ""


def is_missing(node: Node | None) -> bool:
    """Return whether a field is unset or null."""
    return node is None or (isinstance(node, Scalar) and node.is_null)


def string(text: str, at: Node) -> Scalar:
    """Return a string with the position of another node."""
    return Scalar(at.path, at.span, text, '"')


def entry(key: str, value: Node) -> Entry:
    """Return an entry with the position of its value."""
    return Entry(Scalar(value.path, value.span, key), value)


def mapping(at: Node, entries: Iterable[Entry] = ()) -> Mapping:
    """Return a mapping with the position of another node. The last entry of a key wins."""
    result = Mapping(at.path, at.span)
    result.entries = {item.key.text: item for item in entries}
    return result


def sequence(at: Node, nodes: Iterable[Node]) -> Sequence:
    """Return a list with the position of another node."""
    result = Sequence(at.path, at.span)
    result.items = list(nodes)
    return result


def with_field(parent: Mapping, key: str, value: Node | None) -> Mapping:
    """Set a field, or remove it if `value` is None."""
    old = parent.entries.get(key)
    if value is (old.value if old else None):
        return parent
    result = mapping(parent, parent)
    if value is None:
        del result.entries[key]
    elif old and old.value.origin == value.origin:
        result.entries[key] = Entry(old.key, value, old.via)
    else:
        result.entries[key] = entry(key, value)
    return result


def update(root: Mapping, path: str, change: Change, create: bool = False) -> Mapping:
    """Change the fields at a path such as `spec/volumes[]/name`, in every item of each list."""
    keys = [key.replace("\\/", "/") for key in _SLASH.split(path.lstrip("/"))]
    result = _update(root, keys, change, create)
    return result if isinstance(result, Mapping) else root


def put(root: Mapping, path: str, value: Node | None, create: bool = True) -> Mapping:
    """Set the fields at a path."""
    return update(root, path, lambda _: value, create)


def _update(node: Node, keys: list[str], change: Change, create: bool) -> Node:
    if isinstance(node, Sequence):
        changed = [_update(item, keys, change, create) for item in node]
        return node if changed == node.items else sequence(node, changed)
    if not isinstance(node, Mapping):
        return node
    key = keys[0].removesuffix("[]")
    child = node.get(key)
    if is_missing(child):
        if not create or key != keys[0]:
            return node
        child = None
    if len(keys) == 1:
        return with_field(node, key, change(child))
    child = mapping(node) if child is None else child
    return with_field(node, key, _update(child, keys[1:], change, create))


def map_scalars(node: Node, change: Callable[[Scalar], Node]) -> Node:
    """Change every scalar value at or below a node."""
    if isinstance(node, Mapping):
        for item in node:
            node = with_field(node, item.key.text, map_scalars(item.value, change))
    elif isinstance(node, Sequence):
        return sequence(node, (map_scalars(item, change) for item in node))
    return change(node) if isinstance(node, Scalar) else node
