"""Template values: Python types, and subclasses that carry source marks."""

import math
from collections.abc import Callable
from typing import Any

from kafkalint.core.regex import regex
from kafkalint.syntax.scalar import boolean, integer, number
from kafkalint.syntax.source_map import Marks, without_marks
from kafkalint.syntax.tree_node import Mapping, MappingEntry, Node, Scalar, Sequence

type Function = Callable[..., Any]
UNKNOWN = "${random}"
"""The placeholder for output that differs between runs."""
UNRESOLVED = "${unresolved."
"""The start of the placeholder for the result of a missing template, function or value."""
DEPENDENCY_VALUE = f"{UNRESOLVED}Values."
"""The start of the placeholder for a default value of a chart that is not in the files."""
FUNCTION_RESULT = f"{UNRESOLVED}function."
"""The start of the placeholder for a result that only Helm can compute."""

_NOT_IN_NAME = regex(r"[^\w.-]")


class UnknownMap(dict[str, Any]):
    """A map looked up in a live cluster, assumed to contain every key."""

    def __contains__(self, key: object) -> bool:
        return True

    def get(self, key: str, default: Any = None) -> Any:
        """Return the key's value, or UNKNOWN instead of `default`."""
        return super().get(key, UNKNOWN)

    def __missing__(self, key: str) -> Any:
        return UNKNOWN


class DependencyValues(dict[str, object]):
    """The values of an absent dependency, whose defaults may have any other key.

    Attributes:
        path: The keys that lead to this map, joined with dots.
        unset: The keys that are known to have no default.
    """

    def __init__(self, entries: dict[str, object], path: str, unset: frozenset[str]) -> None:
        super().__init__(entries)
        self.path = path
        self.unset = unset

    @property
    def placeholder(self) -> str:
        """The text that stands for its unknown entries."""
        return unresolved(f"Values.{self.path}")

    def is_unknown(self, key: str) -> bool:
        """Return whether only the dependency's defaults can supply a key."""
        return key not in self and key not in self.unset

    def get(self, key: str, default: object = None) -> object:
        """Return the key's value, or a placeholder if it is unknown."""
        if self.is_unknown(key):
            return unresolved(f"Values.{self.path}.{key}")
        return super().get(key, default)


class WrittenText(str):
    """A string from a file.

    Attributes:
        marked: The string with source marks.
        flag_mark: Only for the key of a boolean, which cannot carry a mark: the mark of that value.
    """

    __slots__ = ("flag_mark", "marked")
    marked: str
    flag_mark: str


class WrittenNumber(float):
    """A number from a file. Helm parses every number as a float."""

    marked: str


class WholeNumber(int):
    """An integer converted from a `WrittenNumber`, keeping its source mark."""

    marked: str


def from_node(node: Node | None, marks: Marks) -> Any:
    """Convert a YAML node to template values with source marks."""
    if isinstance(node, Mapping):
        return dict(_of_entry(entry, marks) for entry in node)
    if isinstance(node, Sequence):
        return [from_node(item, marks) for item in node]
    return _of_scalar(node, marks) if isinstance(node, Scalar) else None


def _of_entry(entry: MappingEntry, marks: Marks) -> tuple[str, Any]:
    key = _text(entry.key, marks)
    value = from_node(entry.value, marks)
    if isinstance(value, bool):
        key.flag_mark = marks.mark("value", entry.value.origin)
    return key, value


def flag_mark(entries: dict[str, Any], name: str) -> str:
    """Return the source mark of the boolean that a map has for a key, or ""."""
    key = next((key for key in entries if key == name), name)
    return getattr(key, "flag_mark", "")


def _of_scalar(node: Scalar, marks: Marks) -> Any:
    if node.is_null:
        return None
    if not node.style and node.tag != "!!str":
        flag = boolean(node)
        if flag is not None:
            return flag
        whole = integer(node)
        amount = number(node) if whole is None else float(whole)
        if amount is not None:
            marked_number = WrittenNumber(amount)
            marked_number.marked = marks.mark("value", node.origin) + text_of(amount)
            return marked_number
    return _text(node, marks)


def _text(node: Scalar, marks: Marks) -> WrittenText:
    text = WrittenText(without_marks(node.text))
    if "\n" not in text:
        text.marked = marks.mark("value", node.origin) + text
        return text
    embedded = node.embedded_text()
    lines = []
    for row, line in enumerate(text.split("\n"), 1):
        column = len(line) - len(line.lstrip()) + 1
        mark = marks.mark("text", embedded.origin(row, column, row, len(line) + 1))
        lines.append(f"{line[: column - 1]}{mark}{line[column - 1 :]}" if line.strip() else line)
    text.marked = "\n".join(lines)
    return text


def text_of(data: Any) -> str:
    """Format a value as a template prints it, keeping source marks."""
    marked = getattr(data, "marked", None)
    if marked is not None:
        return str(marked)
    if data is None:
        return ""
    if isinstance(data, bool):
        return "true" if data else "false"
    if isinstance(data, float):
        return _float_text(data)
    if isinstance(data, dict):
        entries = (f"{key}:{_member_text(data[key])}" for key in sorted(data))
        return f"map[{' '.join(entries)}]"
    if isinstance(data, list):
        return f"[{' '.join(_member_text(item) for item in data)}]"
    return str(data)


def _member_text(data: Any) -> str:
    return "<nil>" if data is None else without_marks(text_of(data))


def _float_text(data: float) -> str:
    """Format a float as Go does, with an exponent from one million on."""
    if math.isnan(data):
        return "NaN"
    if math.isinf(data):
        return "+Inf" if data > 0 else "-Inf"
    shortest = repr(float(data)).removesuffix(".0")
    if abs(data) < 1e6:
        return shortest
    digits = shortest.partition("e")[0].replace(".", "").strip("-0")
    fraction = f".{digits[1:]}" if digits[1:] else ""
    sign = "-" if data < 0 else ""
    exponent = int(math.log10(abs(data)))
    return f"{sign}{digits[0]}{fraction}e{exponent:+03d}"


def unresolved(name: str) -> str:
    """Return the placeholder for a missing template, function or value."""
    return f"{UNRESOLVED}{_NOT_IN_NAME.sub('-', name[:80])}}}"


def unknown_result(function: str) -> str:
    """Return the placeholder for a result of a function that only Helm can compute."""
    return f"{FUNCTION_RESULT}{function}}}"


def unknown_function(data: object) -> str:
    """Return the name of the first function whose unknown result is in a text, or ""."""
    if not isinstance(data, str):
        return ""
    return data.partition(FUNCTION_RESULT)[2].partition("}")[0]


def first_unresolved(text: str) -> str:
    """Return the first placeholder of a text that has an unresolved part."""
    name = text.partition(UNRESOLVED)[2].partition("}")[0]
    return unresolved(name)


def is_unresolved(data: Any) -> bool:
    """Return whether a value is text with an unresolved part."""
    return isinstance(data, str) and UNRESOLVED in data


def is_true(data: Any) -> bool:
    """Return whether a value is true in a template condition."""
    return bool(without_marks(data)) if isinstance(data, str) else bool(data)
