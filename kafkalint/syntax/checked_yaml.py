"""YAML files written for kafkalint: checked against a schema, mistakes with their place."""

from __future__ import annotations

import json
from collections.abc import Iterator
from functools import lru_cache
from typing import Any

from kafkalint.core.errors import FileError, InputError, did_you_mean
from kafkalint.core.package_data import read_data
from kafkalint.core.visible import visible
from kafkalint.syntax import tree_node, yaml
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Node, Scalar, Sequence

Mapping = dict[str, Any]
"""Plain mappings, lists and texts; every scalar is text, as written."""

Path = tuple[str | int, ...]

_ORDER = ("additionalProperties", "required", "", "oneOf", "anyOf", "contains")
"""A misspelt key comes before the key that is missing for it, and both before the vague rest."""
_KINDS = {"object": "a mapping", "array": "a list", "string": "a text", "number": "a number"}
_SHORT = "too short, or empty"
_SAYINGS = {
    "minLength": _SHORT,
    "minItems": _SHORT,
    "minProperties": _SHORT,
    "contains": "a rule needs at least one good and one bad example",
    "oneOf": "an example is either 'good', 'bad' or 'undecided'",
    "anyOf": "an example needs 'text' or 'files'",
}


def whole(path: str, content: str) -> Mapping:
    """Everything in the file. Raises FileError where it is not one YAML mapping."""
    value = tree_node.plain(_root(path, content))
    if not isinstance(value, dict):
        raise FileError("must be a YAML mapping", path=path, line=1, column=1)
    return value


def schema(name: str) -> Mapping:
    """The schema of the files called `name`: "rule", "config"."""
    content: Mapping = json.loads(read_data("schemas", f"{name}.schema.json"))
    return content


def validate(path: str, content: str, schema_name: str) -> Mapping:
    """Everything in the file.

    Raises FileError, at its place in the file, for the most telling thing that is wrong.
    """
    from jsonschema import Draft202012Validator

    values = whole(path, content)
    for repeated in _repeated(_root(path, content)):
        name = str(repeated[-1])
        raise error(path, content, repeated, f"key '{name}' is set twice", -len(name))
    validator = Draft202012Validator(schema(schema_name))
    for mistake in sorted(validator.iter_errors(values), key=_vagueness):
        message, *key = _message_of(mistake)
        where = (*mistake.absolute_path, *key)
        end = len(mistake.instance) if isinstance(mistake.instance, str) else 0
        raise error(path, content, where, message, -len("".join(key)), end)
    return values


def _repeated(node: Node | None, where: Path = ()) -> Iterator[Path]:
    """The keys that are more than once in one mapping: only the last would count."""
    if isinstance(node, tree_node.Mapping):
        yield from ((*where, entry.key.text) for entry in node.duplicates)
        for entry in node:
            yield from _repeated(entry.value, (*where, entry.key.text))
    elif isinstance(node, Sequence):
        for index, item in enumerate(node):
            yield from _repeated(item, (*where, index))


def _vagueness(mistake: Any) -> int:
    return _ORDER.index(mistake.validator if mistake.validator in _ORDER else "")


def _message_of(mistake: Any) -> tuple[str, ...]:
    """What is wrong, and the key that should not be there."""
    rule, wanted, actual = mistake.validator, mistake.validator_value, mistake.instance
    if rule == "additionalProperties":
        allowed = mistake.schema.get("properties", {})
        key = next(key for key in actual if key not in allowed)
        hint = did_you_mean(key, allowed) or f"allowed: {', '.join(allowed)}"
        return f"unknown key '{key}'; {hint}", key
    if rule == "required":
        return (f"missing key '{next(key for key in wanted if key not in actual)}'",)
    if rule == "pattern":
        return (f"'{actual}' does not match {wanted}",)
    if rule == "enum":
        hint = did_you_mean(str(actual), wanted)
        return (f"'{actual}' must be one of {', '.join(wanted)}{hint and f'; {hint}'}",)
    if rule == "maxLength":
        return (f"longer than {wanted} characters",)
    if rule == "type":
        kinds = [wanted] if isinstance(wanted, str) else wanted
        return (f"expected {' or '.join(_KINDS.get(kind, kind) for kind in kinds)}",)
    return (_SAYINGS.get(rule, str(mistake.message)),)


def error(
    path: str, content: str, where: Path, message: str, start: int = 0, end: int = 0
) -> FileError:
    """A FileError that shows the line of the value at `where`, with a caret below the offsets.

    Offsets below 0 mean the key itself.
    """
    line, column = _place(_root(path, content), where, start)
    lines = content.split("\n")
    shown = lines[line - 1] if 0 < line <= len(lines) else ""
    width = max(1, min(end - start, len(shown) - column + 1))
    caret = f"\n    {shown}\n    {' ' * (column - 1)}{'^' * width}" if shown else ""
    return FileError(visible(message) + caret, path=path, line=line, column=column)


def line_of(path: str, content: str, where: Path) -> int:
    """The line of the value at `where`, from 1."""
    return _place(_root(path, content), where, 0)[0]


@lru_cache(maxsize=1)  # each entry of a file asks for its line
def _root(path: str, content: str) -> Node | None:
    try:
        documents = yaml.read(Text(path, content))
    except InputError as problem:
        raise FileError(
            problem.message, path=path, line=problem.line, column=problem.column
        ) from None
    if len(documents) != 1:
        raise FileError("must hold a single YAML document", path=path, line=1, column=1)
    return documents[0].root


def _place(node: Node | None, where: Path, offset: int) -> tuple[int, int]:
    """Line and column, from 1, of an offset into the scalar at `where` or what is closest to it."""
    if node is None:
        return 1, 1
    place = node.span
    for step in where:
        if isinstance(node, tree_node.Mapping) and str(step) in node:
            entry = node.entries[str(step)]
            node, place = entry.value, entry.key.span
        elif isinstance(node, Sequence) and isinstance(step, int) and step < len(node):
            node = node.items[step]
            place = node.span
        else:
            return place[:2]
    if offset < 0 or not isinstance(node, Scalar):
        return place[:2]
    text = node.read_on()  # at no true positions where it is folded or escaped
    before = node.text[:offset].split("\n")
    return text.span(len(before), len(before[-1]) + 1, len(before), len(before[-1]) + 1)[:2]
