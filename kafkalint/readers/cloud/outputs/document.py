"""The values of a file of outputs, at every depth."""

from collections.abc import Iterable, Iterator

from kafkalint.core.values import HIDDEN, Origin, Value
from kafkalint.interpreters.stacks.resource import snake
from kafkalint.readers.cloud.outputs.vocabulary import Form, collection_of, is_printable, term_of
from kafkalint.syntax import json, scalar
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, MappingEntry, Node, Scalar, Sequence

type KeyPath = tuple[str | int, ...]
"""The name of an output, followed by keys and indexes. The top level has the empty path."""
type Document = dict[KeyPath, Value[object]]
"""Every value by its path. An object or list comes before its members."""
type Members = dict[str, Value[object]]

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
        outputs[output.key.text] = _convert(entry.value, (output.key.text,), origin, is_sensitive)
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


def _convert(node: Node, path: KeyPath, origin: Origin, is_sensitive: bool) -> Value[object]:
    if isinstance(node, Scalar):
        return Value(scalar.data(node), (origin,), sensitive=is_sensitive)
    if isinstance(node, Sequence):
        items = []
        for index, item in enumerate(node):
            member_origin = Origin(item.path, item.span, f"{origin.logical}[{index}]")
            items.append(_convert(item, (*path, index), member_origin, is_sensitive))
        return Value(tuple(items), (origin,))
    entries = {}
    for index, entry in enumerate(_entries(node)):
        key = entry.key.text
        step = _concealed_step(path, key, index) if is_sensitive else f".{key}"
        member_origin = entry.origin._replace(logical=origin.logical + step)
        entries[key] = _convert(entry.value, (*path, key), member_origin, is_sensitive)
    return Value(entries, (origin,))


def _concealed_step(parent: KeyPath, key: str, index: int) -> str:
    """Return how reports refer to a member of a sensitive object, whose key may be data."""
    if collection_of(str(parent[-1])):
        return f"[{index}]"
    is_data = any(is_map_of_data(str(step)) for step in parent)
    return f".{HIDDEN}" if is_data or not is_printable(key) else f".{key}"


def _walk(path: KeyPath, value: Value[object]) -> Iterator[tuple[KeyPath, Value[object]]]:
    yield path, value
    if isinstance(value.data, dict):
        for key, member in value.data.items():
            yield from _walk((*path, key), member)
    elif isinstance(value.data, tuple):
        for index, item in enumerate(value.data):
            yield from _walk((*path, index), item)
