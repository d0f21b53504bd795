"""Terraform's data types, conversions and equality.

Data is a str, int, float, bool, None (null), tuple or `Set` of Values, dict of Values, or a
`Reference` to an attribute that is known only after apply.
"""

from collections.abc import Callable, Iterable
from typing import Any, Literal, NamedTuple
from unicodedata import normalize

from kafkalint.core.errors import ReasonError
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import because
from kafkalint.core.values import Origin, Provenance, Value, all_origins
from kafkalint.interpreters.stacks.resource import (
    MAX_ORIGINS,
    Reference,
    is_data_source,
    walk_values,
)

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


class EvaluationError(ReasonError):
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


def unknown_from(reason: Reason, *values: Value[Any], partial: Any = None) -> Value[Any]:
    """Return an unknown value that inherits the origins and sensitivity of `values`."""
    is_sensitive = any(value.sensitive for value in values)
    return Value(None, places(values), Provenance.UNKNOWN, reason, is_sensitive, partial)


def places(values: Iterable[Value[Any]]) -> tuple[Origin, ...]:
    """Return the combined origins of `values`, at most MAX_ORIGINS."""
    return all_origins(values)[:MAX_ORIGINS]


def find_unknown(*values: Value[Any]) -> Value[Any] | None:
    """Return the first unknown, absent or reference value as an unknown, or None."""
    for value in values:
        if isinstance(value.known_part, Reference):
            return unknown_from(_reference_reason(value.known_part, value), value)
        if not value.is_known:
            return value if value.is_unknown else unknown_from(phrase("unknown.not-set"), value)
    return None


def require_known(*values: Value[Any]) -> None:
    """Raise NotKnown if any value is unknown, absent or a reference."""
    unknown = find_unknown(*values)
    if unknown is not None:
        raise NotKnown(unknown_from(unknown.reason, unknown).at(places((unknown, *values))))


def unknown_inside(value: Value[Any]) -> Value[Any] | None:
    """Return the first unknown anywhere inside a value."""
    for part in walk_values(value):
        if (unknown := find_unknown(part)) is not None:
            return unknown
    return None


def deferred_reason(reference: Reference) -> Reason:
    """Return the reason why a resource or data source attribute is not known yet."""
    is_data = is_data_source(reference.address)
    return phrase(
        "terraform.data-source" if is_data else "terraform.attribute", name=str(reference)
    )


def _reference_reason(reference: Reference, value: Value[object]) -> Reason:
    if cause := missing_count_input(value):
        return because(phrase("terraform.counted-by-variable", name=str(reference)), cause)
    return deferred_reason(reference)


def missing_count_input(value: Value[object]) -> Reason:
    """Return the unset variable behind the `count` or `for_each` of a reference, if it has one."""
    is_unset = value.reason.find("terraform.variable")
    return value.reason if is_unset else NO_REASON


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
    raise EvaluationError(phrase("hcl.expected-string", type=kind(data)))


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
            raise EvaluationError(phrase("hcl.expected-numeric-text"))
        return int(data) if data.lstrip("+-").isdigit() else normalize_number(float(data))
    if isinstance(data, (int, float)) and not isinstance(data, bool):
        return data
    raise EvaluationError(phrase("hcl.expected-number", type=kind(data)))


def to_integer(data: Any) -> int:
    """Convert data to an integer, or raise EvaluationError."""
    number = to_number(data)
    if isinstance(number, float):
        raise EvaluationError(phrase("hcl.expected-whole-number"))
    return number


def normalize_number(number: float) -> int | float:
    """Round away floating-point noise, returning an int for a whole number.

    Raises EvaluationError for NaN and infinity.
    """
    if number != number or number in (float("inf"), float("-inf")):
        raise EvaluationError(phrase("hcl.number-too-large"))
    if float(number).is_integer():
        return int(number)
    return float(f"{number:.16g}")


def to_bool(data: Any) -> bool:
    """Convert data to a boolean, or raise EvaluationError."""
    if isinstance(data, bool):
        return data
    if isinstance(data, str) and data in ("true", "1", "false", "0"):
        return data in ("true", "1")
    raise EvaluationError(phrase("hcl.expected-bool", type=kind(data)))


def to_list(data: Any) -> tuple[Value[Any], ...]:
    """Return the items of a list, set or tuple, or raise EvaluationError."""
    if isinstance(data, tuple):
        return data
    raise EvaluationError(phrase("hcl.expected-list", type=kind(data)))


def to_map(data: Any) -> dict[str, Value[Any]]:
    """Return the entries of a map or object, or raise EvaluationError."""
    if isinstance(data, dict):
        return data
    raise EvaluationError(phrase("hcl.expected-map", type=kind(data)))


def _unified(values: Iterable[Value[Any]]) -> list[Value[Any]]:
    """Convert scalars of mixed types to strings, as lists, sets and maps require."""
    items = list(values)
    kinds = {kind(item.data) for item in items if item.is_known} - {"null"}
    if len(kinds) > 1 and kinds <= {"string", "number", "bool"}:
        return [_as_string(item) for item in items]
    return items


def _as_string(value: Value[Any]) -> Value[Any]:
    return value if value.known_part is None else value.map(to_text)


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
    data = value.known_part
    if isinstance(data, tuple):
        return ("list", *map(_hash_key, data))
    if isinstance(data, dict):
        return ("map", *((key, _hash_key(data[key])) for key in sorted(data)))
    return (kind(data), data)


def equal(one: Value[Any], other: Value[Any]) -> bool | None:
    """Return whether two values are the same; None if that cannot be known."""
    if _is_null_or_empty(one) and _is_never_empty(other.known_part):
        return False
    if _is_null_or_empty(other) and _is_never_empty(one.known_part):
        return False
    if not one.is_known or not other.is_known:
        return None
    return _equal_data(one.data, other.data)


def _equal_data(left: object, right: object) -> bool | None:
    if isinstance(left, Reference) or isinstance(right, Reference):
        return True if left == right else None
    if isinstance(left, dict) and isinstance(right, dict):
        if left.keys() != right.keys():
            return False
        return _all_equal((left[key], right[key]) for key in left)
    if isinstance(left, tuple) and isinstance(right, tuple):
        if len(left) != len(right):
            return False
        return _all_equal(zip(left, right, strict=True))
    return _equal_scalars(left, right)


def _all_equal(pairs: Iterable[tuple[Value[Any], Value[Any]]]) -> bool | None:
    answers = {equal(one, other) for one, other in pairs}
    if False in answers:
        return False
    return None if None in answers else True


def _equal_scalars(left: object, right: object) -> bool | None:
    if isinstance(left, str) and isinstance(right, str):
        return normalize("NFC", left) == normalize("NFC", right)
    if isinstance(left, float) and left == right and len(repr(left)) > _MAX_DIGITS:
        return None  # They may differ in the digits that only Terraform keeps.
    return kind(left) == kind(right) and left == right


def _is_null_or_empty(value: Value[Any]) -> bool:
    return value.is_known and (value.data is None or value.data == "")


def _is_never_empty(data: Any) -> bool:
    """Return whether `data` is a reference or has literal text besides placeholders."""
    return isinstance(data, Reference) or (
        isinstance(data, str) and bool(_PLACEHOLDER.sub("", data))
    )


type TypeKind = Literal["any", "string", "number", "bool", "list", "set", "map", "object", "tuple"]


class Field(NamedTuple):
    """An attribute of an object type; `default` evaluates the default of an optional one."""

    type: Type
    optional: bool = False
    default: Callable[[], Value[Any]] | None = None


class Type(NamedTuple):
    """A type constraint.

    Attributes:
        of: The type of the elements of a list, set or map.
        fields: The attributes of an object.
        items: The types of the items of a tuple.
    """

    kind: TypeKind
    of: Type | None = None
    fields: dict[str, Field] | None = None
    items: tuple[Type, ...] = ()


ANYTHING = Type("any")
STRING = Type("string")
NUMBER = Type("number")
BOOL = Type("bool")


def convert(value: Value[Any], to: Type) -> Value[Any]:
    """Convert a value to a type.

    Raises EvaluationError on a type mismatch, and NotKnown if a set has unknown items.
    """
    data = value.or_else(None)
    if data is None or to.kind == "any" or isinstance(data, Reference):
        return value
    if to.kind == "string":
        return value if isinstance(data, str) else value.map(to_text)
    if to.kind == "number":
        return value.map(to_number)
    if to.kind == "bool":
        return value.map(to_bool)
    if to.kind == "object":
        return value.with_data(_convert_object(to_map(data), to))
    if to.kind == "tuple":
        return value.with_data(_convert_tuple(to_list(data), to))
    return value.with_data(_convert_collection(data, to))


def _convert_object(members: dict[str, Value[Any]], to: Type) -> dict[str, Value[Any]]:
    fields = to.fields or {}
    return {name: _convert_member(members, name, field) for name, field in fields.items()}


def _convert_tuple(items: tuple[Value[Any], ...], to: Type) -> tuple[Value[Any], ...]:
    if len(items) != len(to.items):
        raise EvaluationError(phrase("hcl.expected-tuple", count=len(to.items)))
    return tuple(map(convert, items, to.items, strict=False))


def _convert_collection(data: object, to: Type) -> object:
    """Convert data to a map, list or set."""
    element_type = to.of or ANYTHING
    if to.kind == "map":
        entries = to_map(data)
        return dict(zip(entries, _convert_elements(entries.values(), element_type), strict=True))
    items = _convert_elements(to_list(data), element_type)
    if to.kind == "list":
        return tuple(items)
    return Set(items) if isinstance(data, Set) else _as_set(items).data


def _convert_elements(elements: Iterable[Value[Any]], to: Type) -> list[Value[Any]]:
    if to is ANYTHING:
        return _unified(elements)
    return [convert(element, to) for element in elements]


def _convert_member(members: dict[str, Value[Any]], name: str, field: Field) -> Value[Any]:
    member = members.get(name)
    if member is None and not field.optional:
        raise EvaluationError(phrase("hcl.missing-attribute", name=name))
    if field.default and (member is None or (member.is_known and member.data is None)):
        member = field.default()
    return convert(member, field.type) if member is not None else Value(None)
