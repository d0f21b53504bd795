"""Loading and schema validation of kafkalint's YAML files, with located errors."""

import json
import sys
from collections.abc import Iterable, Iterator
from difflib import get_close_matches
from functools import lru_cache
from typing import Any

from yaml import safe_dump

from kafkalint.core.errors import EncodingError, FileError, InputError, did_you_mean
from kafkalint.core.package_data import read_data
from kafkalint.core.visible import visible
from kafkalint.syntax import tree_node, yaml
from kafkalint.syntax.text import UNDECODED, Text
from kafkalint.syntax.tree_node import Node, Scalar, Sequence

type Mapping = dict[str, Any]
"""Plain mappings, lists and texts. Every scalar is text, as written; booleans in lower case."""

type Path = tuple[str | int, ...]

_ORDER = ("additionalProperties", "required", "", "oneOf", "anyOf")
"""Error priority: a misspelt key, then the missing key it causes, then vaguer errors."""
_KINDS = {"object": "a mapping", "array": "a list", "string": "a text", "number": "a number"}
_CAPITALISED_BOOLEANS = ("True", "TRUE", "False", "FALSE")  # in every version of YAML
_EMPTY = "must not be empty"
_MESSAGES = {
    "minLength": _EMPTY,
    "minItems": _EMPTY,
    "minProperties": _EMPTY,
    "not": "a rule has either 'require' or 'check'; remove one of them",
    "oneOf": "an example is either 'good', 'bad' or 'undecided'",
    "anyOf": "an example needs 'text' or 'files'",
}


def load_mapping(path: str, content: str) -> Mapping:
    """Parse a file without validation.

    Raises:
        FileError: It is not one YAML mapping, or has a key or a value that is not Unicode.
    """
    root = _root(path, content)
    if UNDECODED.search(content):
        _check_encoding(root)
    booleans = _capitalised_booleans(root)
    value = tree_node.plain(root, lambda scalar: booleans.get(scalar, scalar.text))
    if not isinstance(value, dict):
        raise FileError("must be a YAML mapping", path=path, line=1, column=1)
    return value


def _capitalised_booleans(root: Node | None) -> dict[Scalar, str]:
    """Return the lower-case text of each such value of a key. An item of a list is a name."""
    mappings = (node for node in root.all() if isinstance(node, tree_node.Mapping)) if root else ()
    values = (entry.value for mapping in mappings for entry in mapping)
    plain = (value for value in values if isinstance(value, Scalar) and not value.style)
    return {value: value.text.lower() for value in plain if value.text in _CAPITALISED_BOOLEANS}


def _check_encoding(node: Node | None) -> None:
    if isinstance(node, tree_node.Mapping):
        for entry in node:
            _check_encoding(entry.key)
            _check_encoding(entry.value)
    elif isinstance(node, Sequence):
        for item in node:
            _check_encoding(item)
    elif isinstance(node, Scalar) and UNDECODED.search(node.text):
        line, column, _, _ = node.span
        raise EncodingError(node.path, line, column)


def schema(name: str) -> Mapping:
    """Load a bundled JSON Schema by name, such as "rule" or "config"."""
    content: Mapping = json.loads(read_data("schemas", f"{name}.schema.json"))
    return content


def validate(path: str, content: str, schema_name: str) -> Mapping:
    """Parse a file, validate it against a schema and return its data.

    Raises FileError with the location of the most specific violation.

    `content` is the file's text; `path` is used only in errors.
    """
    try:
        values = load_mapping(path, content)
    except FileError as problem:
        if not isinstance(problem, EncodingError):
            advice = (problem.remedy, example(schema(schema_name), ()))
            problem.remedy = "\n  ".join(filter(None, advice))
        raise
    for first_error in schema_errors(path, content, schema_name):
        raise first_error
    return values


def schema_errors(path: str, content: str, schema_name: str) -> Iterator[FileError]:
    """Yield the duplicate keys and the schema violations of a file, the most specific first.

    Each error shows a valid value, if the schema has an `example` for it.

    Raises:
        FileError: If `content` is not one YAML mapping.
    """
    from jsonschema import Draft202012Validator

    values = load_mapping(path, content)
    root_schema = schema(schema_name)
    for repeated in _duplicate_keys(_root(path, content)):
        name = str(repeated[-1])
        message = f"key '{name}' is set twice; merge the two entries"
        remedy = example(root_schema, repeated)
        yield error(path, content, repeated, message, -len(name), remedy=remedy)

    # The stubs allow unset attributes, which the errors of `iter_errors` do not have.
    violations: Iterable[Any] = Draft202012Validator(root_schema).iter_errors(values)
    for violation in sorted(violations, key=_vagueness):
        where = tuple(violation.absolute_path)
        described_by = violation.schema if where else root_schema
        properties = described_by.get("properties", {})
        actual = violation.instance
        if violation.validator == "additionalProperties":
            for key in _unknown_keys(actual, properties):
                hint = did_you_mean(key, properties) or f"allowed: {', '.join(properties)}"
                message = f"unknown key '{key}'; {hint}"
                intended = get_close_matches(key, properties, n=1)
                remedy = example(root_schema, (*where, *intended))
                yield error(path, content, (*where, key), message, -len(key), remedy=remedy)
        elif violation.validator == "required":
            for key in _missing_keys(actual, violation.validator_value, properties):
                remedy = example(root_schema, (*where, key))
                yield error(path, content, where, f"missing key '{key}'", remedy=remedy)
        else:
            end = len(actual) if isinstance(actual, str) else 0
            remedy = example(root_schema, (*where, *_missing_dependency(violation)))
            yield error(path, content, where, _message_of(violation), 0, end, remedy)


def _missing_dependency(violation: Any) -> Path:
    """Return the key that another key of the mapping requires, or () for other violations."""
    if violation.validator != "dependentRequired":
        return ()
    for key, dependencies in violation.validator_value.items():
        missing = [name for name in dependencies if name not in violation.instance]
        if key in violation.instance and missing:
            return (missing[0],)
    return ()


def _unknown_keys(values: Mapping, properties: Mapping) -> list[str]:
    return [key for key in values if key not in properties]


def _missing_keys(values: Mapping, required: Iterable[str], properties: Mapping) -> list[str]:
    """Return the required keys that are neither present nor misspelt."""
    present = set(values)
    for key in _unknown_keys(values, properties):
        present.update(get_close_matches(key, properties, n=1))
    return [key for key in required if key not in present]


def example(root_schema: Mapping, where: Path) -> str:
    """Return the advice that shows a valid entry at `where`, or "" if the schema has none.

    It is the first of the `examples` of the innermost key on that path that has any.
    """
    entry = ""
    if examples := root_schema.get("examples"):
        entry = _flow_style(examples[0]).removeprefix("{").removesuffix("}")
    value_schema = root_schema
    for step in where:
        value_schema = _resolved(_child_schema(value_schema, step), root_schema)
        examples = value_schema.get("examples")
        if examples and isinstance(step, str):
            entry = f"{step}: {_flow_style(examples[0])}"
    return f"For example: `{entry}`" if entry else ""


def _child_schema(parent: Mapping, step: str | int) -> Mapping:
    if isinstance(step, int):
        child = parent.get("items")
    else:
        child = parent.get("properties", {}).get(step, parent.get("additionalProperties"))
    return child if isinstance(child, dict) else {}


def _resolved(value_schema: Mapping, root_schema: Mapping) -> Mapping:
    """Return a schema with the keywords of its local `$ref`. Its own take precedence."""
    if "$ref" not in value_schema:
        return value_schema
    target = root_schema
    for name in value_schema["$ref"].split("/")[1:]:
        target = target[name]
    return _resolved(target, root_schema) | value_schema


def _flow_style(value: object) -> str:
    if isinstance(value, dict | list):
        return safe_dump(value, default_flow_style=True, sort_keys=False, width=sys.maxsize).strip()
    return value if isinstance(value, str) else json.dumps(value)


def _duplicate_keys(node: Node | None, where: Path = ()) -> Iterator[Path]:
    """Yield the paths of duplicate mapping keys."""
    if isinstance(node, tree_node.Mapping):
        keys = (entry.key.text for entry in node.duplicates)
        yield from ((*where, key) for key in keys if key != "<<")
        for entry in node:
            yield from _duplicate_keys(entry.value, (*where, entry.key.text))
    elif isinstance(node, Sequence):
        for index, item in enumerate(node):
            yield from _duplicate_keys(item, (*where, index))


def _vagueness(violation: Any) -> int:
    return _ORDER.index(violation.validator if violation.validator in _ORDER else "")


def _message_of(violation: Any) -> str:
    keyword = violation.validator
    wanted = violation.validator_value
    actual = violation.instance
    if keyword == "pattern":
        return f"'{actual}' does not match {wanted}"
    if keyword == "enum":
        # Every scalar is parsed as a text. Booleans are only in the schemas for editors.
        choices = [choice for choice in wanted if isinstance(choice, str)]
        message = f"'{actual}' must be one of {', '.join(choices)}"
        if hint := did_you_mean(str(actual), choices):
            return f"{message}; {hint}"
        return message
    if keyword == "maxLength":
        return f"longer than {wanted} characters"
    if keyword == "type":
        kinds = [wanted] if isinstance(wanted, str) else wanted
        return f"expected {' or '.join(_KINDS.get(kind, kind) for kind in kinds)}"
    return _MESSAGES.get(keyword, str(violation.message))


def error(
    path: str,
    content: str,
    where: Path,
    message: str,
    start: int = 0,
    end: int = 0,
    remedy: str = "",
) -> FileError:
    """Build a FileError that quotes the value at `where` and underlines `start` to `end`.

    Offsets below 0 mean the key itself.
    """
    line, column = _position(_root(path, content), where, start)
    lines = content.split("\n")
    shown = lines[line - 1] if 0 < line <= len(lines) else ""
    width = max(1, min(end - start, len(shown) - column + 1))
    caret = f"\n    {shown}\n    {' ' * (column - 1)}{'^' * width}" if shown else ""
    return FileError(visible(message) + caret, path=path, line=line, column=column, remedy=remedy)


def line_of(path: str, content: str, where: Path) -> int:
    """Return the line of the value at `where`, from 1."""
    return _position(_root(path, content), where, 0)[0]


@lru_cache(maxsize=1)  # each entry of a file asks for its line
def _root(path: str, content: str) -> Node | None:
    try:
        documents = yaml.read(Text(path, content))
    except InputError as problem:
        raise FileError.caused_by(problem, path) from None
    if len(documents) != 1:
        raise FileError("must hold a single YAML document", path=path, line=1, column=1)
    return documents[0].root


def _position(node: Node | None, where: Path, offset: int) -> tuple[int, int]:
    """Return the 1-based line and column of an offset in the value at `where`, or its parent."""
    if node is None:
        return 1, 1
    span = node.span
    for step in where:
        if isinstance(node, tree_node.Mapping) and str(step) in node:
            entry = node.entries[str(step)]
            node = entry.value
            span = entry.key.span
        elif isinstance(node, Sequence) and isinstance(step, int) and step < len(node):
            node = node.items[step]
            span = node.span
        else:
            return span[:2]
    if offset < 0 or not isinstance(node, Scalar):
        return span[:2]
    text = node.embedded_text()  # positions are approximate in folded or escaped scalars
    before = node.text[:offset].split("\n")
    return text.span(len(before), len(before[-1]) + 1, len(before), len(before[-1]) + 1)[:2]
