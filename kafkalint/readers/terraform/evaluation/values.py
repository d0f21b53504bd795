"""Terraform's data types, conversions and equality.

Data is a str, int, float, bool, None (null), tuple or `Set` of Values, dict of Values, or a
`Reference` to an attribute that is known only after apply.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any, NamedTuple
from unicodedata import normalize

from kafkalint.core.phrases import Reason, as_reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Provenance, Value, all_origins
from kafkalint.readers.cloud.resource import Reference, walk_values

MAX_ORIGINS = 12
# The decimal digits that a float preserves; Terraform's numbers are more precise.
_MAX_DIGITS = 15
ANY_INSTANCE = "[*]"
_PLACEHOLDER = regex(r"\$\{[^{}]*\}")
_NUMBER = regex(r"[-+]?(?:\d{1,300}(?:\.\d{0,300})?|\.\d{1,300})(?:[eE][-+]?\d{1,3})?")
_KINDS = {
    type(None): "null",
    bool: "bool",
    int: "number",
    float: "number",
    dict: "map",
    Reference: "reference",
}


class EvaluationError(Exception):
    """An expression that Terraform would reject; `try` catches this error."""


class NotKnown(Exception):
    """Evaluation stopped because a required value is unknown."""

    def __init__(self, value: Value[Any]) -> None:
        super().__init__(value.reason)
        self.value = value


class Set(tuple[Value[Any], ...]):
    """A set: sorted, each element once."""

    __slots__ = ()


def known_from(data: Any, *values: Value[Any]) -> Value[Any]:
    """Return a known value that inherits the origins and sensitivity of `values`."""
    return Value(data, places(values), sensitive=any(value.sensitive for value in values))


def unknown_from(reason: Reason | str, *values: Value[Any], partial: Any = None) -> Value[Any]:
    """Return an unknown value that inherits the origins and sensitivity of `values`."""
    hide = any(value.sensitive for value in values)
    return Value(None, places(values), Provenance.UNKNOWN, as_reason(reason), hide, partial)


def places(values: Iterable[Value[Any]]) -> tuple[Origin, ...]:
    """Return the combined origins of `values`, at most MAX_ORIGINS."""
    return all_origins(values)[:MAX_ORIGINS]


def find_unknown(*values: Value[Any]) -> Value[Any] | None:
    """Return the first unknown, absent or reference value as an unknown, or None."""
    for value in values:
        if isinstance(value.known_part, Reference):
            return unknown_from(deferred_reason(value.known_part), value)
        if not value.is_known:
            return value if value.is_unknown else unknown_from(phrase("unknown.not-set"), value)
    return None


def require_known(*values: Value[Any]) -> None:
    """Raise NotKnown if any value is unknown, absent or a reference."""
    unknown = find_unknown(*values)
    if unknown is not None:
        raise NotKnown(unknown_from(unknown.reason, unknown))


def unknown_inside(value: Value[Any]) -> Value[Any] | None:
    """Return the first unknown anywhere inside a value."""
    return next(
        (held for part in walk_values(value) if (held := find_unknown(part)) is not None), None
    )


def deferred_reason(reference: Reference) -> Reason:
    """Return the reason why a resource or data source attribute is not known yet."""
    is_data = reference.address.startswith("data.") or ".data." in reference.address
    return phrase(
        "terraform.data-source" if is_data else "terraform.attribute", name=str(reference)
    )


def is_any_instance(reference: Reference) -> bool:
    """Return whether a reference has an unknown instance key, as in `aws_subnet.private[*]`."""
    return reference.address.endswith(ANY_INSTANCE) and not reference.attribute


def are_zones(data: Any) -> bool:
    """Return whether `data` refers to a region's list of zones, which can be indexed."""
    return isinstance(data, Reference) and data.attribute in ("names", "zone_ids")


def zone(of: Value[Any], number: int) -> Value[Any]:
    """Return a reference to the availability zone at an index of a zone list."""
    return known_from(Reference(of.data.address, f"{of.data.attribute}[{number}]"), of)


def kind(data: Any) -> str:
    """Return the name of the type of some data, for messages."""
    return _KINDS.get(type(data), "string" if isinstance(data, str) else "list")


def to_text(data: Any) -> str:
    """Convert a string, number or boolean to a string, or raise EvaluationError."""
    if isinstance(data, bool):
        return "true" if data else "false"
    if isinstance(data, (int, float)):
        return _number_text(data)
    if isinstance(data, str):
        return data
    raise EvaluationError(f"expected a string, got a {kind(data)}")


def _number_text(number: int | float) -> str:
    """Format a number as Terraform templates do, without an exponent."""
    if isinstance(number, int):
        return str(number)
    text = repr(number)
    if "e" not in text and "n" not in text:
        return text.removesuffix(".0")
    return f"{number:.20f}".rstrip("0").rstrip(".") if abs(number) < 1 else f"{number:.0f}"


def to_number(data: Any) -> int | float:
    """Convert data to a number, or raise EvaluationError."""
    if isinstance(data, str):
        if _NUMBER.fullmatch(data) is None:
            raise EvaluationError("expected a number, got other text")
        return int(data) if data.lstrip("+-").isdigit() else normalize_number(float(data))
    if isinstance(data, (int, float)) and not isinstance(data, bool):
        return data
    raise EvaluationError(f"expected a number, got a {kind(data)}")


def to_integer(data: Any) -> int:
    """Convert data to an integer, or raise EvaluationError."""
    number = to_number(data)
    if isinstance(number, float):
        raise EvaluationError("expected a whole number")
    return number


def normalize_number(number: float) -> int | float:
    """Round away floating-point noise, returning an int for a whole number.

    Raises EvaluationError for NaN and infinity.
    """
    if number != number or number in (float("inf"), float("-inf")):
        raise EvaluationError("a number that is too large")
    if float(number).is_integer():
        return int(number)
    return float(f"{number:.16g}")


def to_bool(data: Any) -> bool:
    """Convert data to a boolean, or raise EvaluationError."""
    if isinstance(data, bool):
        return data
    if isinstance(data, str) and data in ("true", "1", "false", "0"):
        return data in ("true", "1")
    raise EvaluationError(f"expected a bool, got a {kind(data)}")


def to_list(data: Any) -> tuple[Value[Any], ...]:
    """Return the items of a list, set or tuple, or raise EvaluationError."""
    if isinstance(data, tuple):
        return data
    raise EvaluationError(f"expected a list, got a {kind(data)}")


def to_map(data: Any) -> dict[str, Value[Any]]:
    """Return the entries of a map or object, or raise EvaluationError."""
    if isinstance(data, dict):
        return data
    raise EvaluationError(f"expected a map, got a {kind(data)}")


def _unified(values: Iterable[Value[Any]]) -> list[Value[Any]]:
    """Convert scalars of mixed types to strings, as lists, sets and maps require."""
    items = list(values)
    kinds = {kind(item.data) for item in items if item.is_known} - {"null"}
    if len(kinds) > 1 and kinds <= {"string", "number", "bool"}:
        return [item if item.data is None else item.map(to_text) for item in items]
    return items


def _as_set(values: Iterable[Value[Any]]) -> Value[Any]:
    """Return a set of `values`. Raises NotKnown where two of them may be the same."""
    items = distinct(values)
    if not any(isinstance(item.data, (tuple, dict)) for item in items):
        are_numbers = all(kind(item.data) == "number" for item in items)
        items.sort(key=lambda item: item.data if are_numbers else str(item.data))
    return known_from(Set(items), *items)


def distinct(values: Iterable[Value[Any]]) -> list[Value[Any]]:
    """Remove duplicates, keeping the first. Raises NotKnown if a value is unknown."""
    items = _unified(values)
    for item in items:
        if item.is_unknown:
            raise NotKnown(unknown_from(item.reason, item))
    unique: dict[object, Value[Any]] = {}
    for item in items:
        unique.setdefault(_hash_key(item), item)
    return list(unique.values())


def _hash_key(value: Value[Any]) -> object:
    data = value.data
    if isinstance(data, tuple):
        return ("list", *map(_hash_key, data))
    if isinstance(data, dict):
        return ("map", *((key, _hash_key(data[key])) for key in sorted(data)))
    return (kind(data), data)


def equal(one: Value[Any], other: Value[Any]) -> bool | None:
    """Return whether two values are the same; None where that cannot be known."""
    left = one.known_part
    right = other.known_part
    if (_is_null_or_empty(one) and _is_never_empty(right)) or (
        _is_never_empty(left) and _is_null_or_empty(other)
    ):
        return False
    if not one.is_known or not other.is_known:
        return None
    if isinstance(left, Reference) or isinstance(right, Reference):
        return True if left == right else None
    if isinstance(left, dict) and isinstance(right, dict):
        if left.keys() != right.keys():
            return False
        answers = {equal(left[key], right[key]) for key in left}
    elif isinstance(left, tuple) and isinstance(right, tuple):
        if len(left) != len(right):
            return False
        answers = set(map(equal, left, right))
    elif isinstance(left, str) and isinstance(right, str):
        return normalize("NFC", left) == normalize("NFC", right)
    elif isinstance(left, float) and left == right and len(repr(left)) > _MAX_DIGITS:
        return None  # Terraform has more digits
    else:
        return kind(left) == kind(right) and bool(left == right)
    return False if False in answers else None if None in answers else True


def _is_null_or_empty(value: Value[Any]) -> bool:
    return value.is_known and (value.data is None or value.data == "")


def _is_never_empty(data: Any) -> bool:
    """Return whether `data` is a reference or has literal text besides placeholders."""
    return isinstance(data, Reference) or (
        isinstance(data, str) and bool(_PLACEHOLDER.sub("", data))
    )


class Field(NamedTuple):
    """An attribute of an object type; `default` evaluates the default of an optional one."""

    type: Type
    optional: bool = False
    default: Callable[[], Value[Any]] | None = None


class Type(NamedTuple):
    """A constraint: its kind, what its items are, and the attributes of an object."""

    kind: str  # "any", "string", "number", "bool", "list", "set", "map", "object", "tuple"
    of: Type | None = None
    fields: dict[str, Field] | None = None
    items: tuple[Type, ...] = ()


ANYTHING, STRING, NUMBER, BOOL = (Type(kind) for kind in ("any", "string", "number", "bool"))


def convert(value: Value[Any], to: Type) -> Value[Any]:
    """Convert a value to a type.

    Raises EvaluationError on a type mismatch, and NotKnown if a set has unknown items.
    """
    data = value.data
    if not value.is_known or data is None or to.kind == "any" or isinstance(data, Reference):
        return value
    if to.kind == "string":
        return value if isinstance(data, str) else value.map(to_text)
    if to.kind == "number":
        return value.map(to_number)
    if to.kind == "bool":
        return value.map(to_bool)
    if to.kind == "object":
        members = to_map(data)
        fields = (to.fields or {}).items()
        return value.with_data(
            {name: _convert_member(members, name, field) for name, field in fields}
        )
    if to.kind == "tuple":
        if len(to_list(data)) != len(to.items):
            raise EvaluationError(f"expected a tuple of {len(to.items)}")
        return value.with_data(tuple(map(convert, data, to.items)))
    of = to.of or ANYTHING
    held = to_map(data).values() if to.kind == "map" else to_list(data)
    items = [convert(item, of) for item in (_unified(held) if of is ANYTHING else held)]
    if to.kind == "map":
        return value.with_data(dict(zip(data, items, strict=True)))
    if to.kind == "list":
        return value.with_data(tuple(items))
    return value.with_data(Set(items) if isinstance(data, Set) else _as_set(items).data)


def _convert_member(members: dict[str, Value[Any]], name: str, field: Field) -> Value[Any]:
    member = members.get(name)
    if member is None and not field.optional:
        raise EvaluationError(f"missing attribute {name}")
    if field.default and (member is None or (member.is_known and member.data is None)):
        member = field.default()
    return convert(member, field.type) if member is not None else Value(None)
