"""The values of a file of outputs, at every depth."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from kafkalint.core.values import HIDDEN, Origin, Value
from kafkalint.readers.cloud.outputs.vocabulary import Form, is_printable, term_of
from kafkalint.readers.cloud.resource import snake
from kafkalint.syntax import json, scalar
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, MappingEntry, Node, Scalar, Sequence

KeyPath = tuple[str | int, ...]
"""The name of an output, followed by keys and indexes. The top level has the empty path."""
Document = dict[KeyPath, Value[object]]
"""Every value by its path. An object or list comes before its members."""
Members = dict[str, Value[object]]

WITHHELD = ("", "[secret]", "[unknown]")
"""The texts that stand for a value which the outputs do not show."""


def parse(text: Text, has_envelopes: bool) -> Document:
    """Parse outputs, unwrapping those of Terraform. Raises InputError."""
    root = json.read(text)
    outputs: Members = {}
    for output in _entries(root):
        entry = output
        is_sensitive = False
        if has_envelopes and isinstance(output.value, Mapping):
            entry = output.value.entries["value"]
            is_marked = "sensitive" in output.value.entries
            is_sensitive = is_marked and output.value.word("sensitive") != "false"
        origin = entry.origin._replace(logical=output.key.text)
        is_data = is_map_of_data(output.key.text)
        outputs[output.key.text] = _convert(entry.value, origin, is_sensitive, is_data)
    return dict(_walk((), Value(outputs, (text.origin(1, 1, 1, 2),))))


def members(value: Value[object]) -> Members:
    """Return an object's members by their names in snake_case, except those that show nothing."""
    if not isinstance(value.data, dict):
        return {}
    return {
        snake(key): member
        for key, member in value.data.items()
        if member.data not in WITHHELD and not key[:1].isupper()
    }


def member_text(value: Value[object], name: str) -> str:
    """Return a member of an object if it is a string, otherwise ""."""
    member = members(value).get(name)
    return member.data if member and isinstance(member.data, str) else ""


def is_map_of_data(key: str) -> bool:
    """Return whether the keys in this output or member are the names of hosts or zones."""
    term = term_of(key)
    return term is not None and term.form in (Form.HOSTS, Form.ZONES)


def _entries(node: Node | None) -> Iterable[MappingEntry]:
    return node if isinstance(node, Mapping) else ()


def _convert(node: Node, origin: Origin, is_sensitive: bool, is_data: bool) -> Value[object]:
    """Convert a node. `is_data` means that its keys are the names of hosts or zones."""
    if isinstance(node, Scalar):
        return Value(scalar.data(node), (origin,), sensitive=is_sensitive)
    if isinstance(node, Sequence):
        items = []
        for index, item in enumerate(node):
            member_origin = Origin(item.path, item.span, f"{origin.logical}[{index}]")
            items.append(_convert(item, member_origin, is_sensitive, is_data))
        return Value(tuple(items), (origin,))
    entries = {}
    for entry in _entries(node):
        key = entry.key.text
        is_hidden = is_sensitive and (is_data or not is_printable(key))
        shown_key = HIDDEN if is_hidden else key
        member_origin = entry.origin._replace(logical=f"{origin.logical}.{shown_key}")
        entries[key] = _convert(
            entry.value, member_origin, is_sensitive, is_data or is_map_of_data(key)
        )
    return Value(entries, (origin,))


def _walk(path: KeyPath, value: Value[object]) -> Iterator[tuple[KeyPath, Value[object]]]:
    yield path, value
    if isinstance(value.data, dict):
        for key, member in value.data.items():
            yield from _walk((*path, key), member)
    elif isinstance(value.data, tuple):
        for index, item in enumerate(value.data):
            yield from _walk((*path, index), item)
