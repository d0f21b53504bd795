"""Functions of lists, sets, maps and numbers, and those that turn one type into another."""

from __future__ import annotations

import math
from ipaddress import ip_network
from typing import Any

from kafkalint.core.values import Value
from kafkalint.readers.cloud.resource import map_values
from kafkalint.readers.cloud.terraform.evaluation import values as tf
from kafkalint.readers.cloud.terraform.evaluation.scope import Scope
from kafkalint.readers.cloud.terraform.evaluation.type_constraints import (
    ANYTHING,
    BOOL,
    NUMBER,
    STRING,
    Type,
    convert,
)

MAX_RANGE_ITEMS = 1024
"""The maximum length of a `range` result."""
MIN_ZONES_PER_REGION = 3
"""The minimum number of zones assumed for a region that hosts brokers."""


def _range(*limits: Any) -> list[int | float]:
    numbers = [tf.to_number(limit) for limit in limits]
    start, end, *steps = numbers if len(numbers) > 1 else (0, *numbers)
    step = steps[0] if steps else 1 if end >= start else -1
    count = math.ceil((end - start) / step) if step else -1
    if not 0 <= count <= MAX_RANGE_ITEMS:
        raise tf.EvaluationError(
            f"range has no result, or one of more than {MAX_RANGE_ITEMS} items"
        )
    return [tf.normalize_number(start + number * step) for number in range(count)]


def _subnet(prefix: Any, new_bits: Any, number: Any) -> str:
    network = ip_network(tf.to_text(prefix), strict=False)
    new_bits, number = tf.to_integer(new_bits), tf.to_integer(number)
    length = network.prefixlen + new_bits
    if not network.prefixlen <= length <= network.max_prefixlen or not 0 <= number < 1 << new_bits:
        raise tf.EvaluationError("the range has no such subnet")
    size = 1 << (network.max_prefixlen - length)
    return f"{network.network_address + number * size}/{length}"


def _length(of: Value[Any]) -> int:
    if isinstance(of.data, str) and not of.data.isascii():
        raise tf.EvaluationError("Terraform may count several characters as one")
    if isinstance(of.data, (tuple, dict, str)):
        return len(of.data)
    raise tf.EvaluationError(f"a {tf.kind(of.data)} has no length")


def _merge(*maps: Value[Any]) -> dict[str, Value[Any]]:
    merged: dict[str, Value[Any]] = {}
    for mapping in maps:
        merged |= tf.to_map(mapping.data) if mapping.data is not None else {}
    return dict(sorted(merged.items()))


def _flatten(of: Value[Any]) -> list[Value[Any]]:
    flat: list[Value[Any]] = []
    stack = list(reversed(tf.to_list(of.data)))
    while stack:
        item = stack.pop()
        if item.is_unknown:
            raise tf.NotKnown(item)
        if isinstance(item.data, tuple):
            stack += reversed(item.data)
        else:
            flat.append(item)
    return flat


def _compact(of: Value[Any]) -> list[Value[Any]]:
    items = tf.to_list(of.data)
    for item in items:
        if item.is_unknown:
            raise tf.NotKnown(item)
    return [convert(item, STRING) for item in items if item.data not in (None, "")]


def _sort(of: Value[Any]) -> list[Value[Any]]:
    tf.require_known(*tf.to_list(of.data))
    return sorted((convert(item, STRING) for item in of.data), key=lambda item: str(item.data))


def _one(of: Value[Any]) -> Value[Any] | None:
    items = tf.to_list(of.data)
    if len(items) > 1:
        raise tf.EvaluationError("one() got more than one item")
    return items[0] if items else None


def _element(scope: Scope, of: Value[Any], index: Value[Any]) -> Value[Any]:
    tf.require_known(index)
    number = tf.to_integer(index.data)
    if tf.are_zones(of.data) and 0 <= number < MIN_ZONES_PER_REGION:
        return tf.zone(of, number)
    tf.require_known(of)
    items = tf.to_list(of.data)
    if not items:
        raise tf.EvaluationError("an empty list has no elements")
    return items[number % len(items)]


def _slice(scope: Scope, of: Value[Any], start: Value[Any], end: Value[Any]) -> Any:
    tf.require_known(start, end)
    first, last = tf.to_integer(start.data), tf.to_integer(end.data)
    if tf.are_zones(of.data) and 0 <= first <= last <= 26:
        return [tf.zone(of, number) for number in range(first, last)]
    tf.require_known(of)
    items = tf.to_list(of.data)
    if not 0 <= first <= last <= len(items):
        raise tf.EvaluationError("the slice reaches beyond the list")
    return list(items[first:last])


def _lookup(scope: Scope, of: Value[Any], key: Value[Any], *default: Value[Any]) -> Value[Any]:
    tf.require_known(of, key)
    element = tf.to_map(of.data).get(tf.to_text(key.data), *default)
    if element is None:
        raise tf.EvaluationError("lookup finds no such key")
    return element


def _contains(scope: Scope, of: Value[Any], wanted: Value[Any]) -> Any:
    tf.require_known(of)
    answers = [tf.equal(item, wanted) for item in tf.to_list(of.data)]
    if None in answers and True not in answers:
        return tf.unknown_from("the list is unknown", of, wanted)
    return True in answers


def _coalesce(scope: Scope, *values: Value[Any]) -> Value[Any]:
    """Return the first value that is neither null nor empty, whether text or a list."""
    for value in values:
        if value.is_unknown or value.data not in (None, "", ()):
            return value
    raise tf.EvaluationError("coalesce got nothing but null and empty values")


def _converted(to: Type) -> Any:
    return lambda scope, value: convert(value, to)


def _nonsensitive(scope: Scope, value: Value[Any]) -> Value[Any]:
    return Value(value.data, value.origins, value.provenance, value.reason)


def _sensitive(scope: Scope, value: Value[Any]) -> Value[Any]:
    scope.world.conceal(value)
    return map_values(value, Value.as_secret)


DATA = {
    "ceil": lambda number: math.ceil(tf.to_number(number)),
    "cidrsubnet": _subnet,
    "floor": lambda number: math.floor(tf.to_number(number)),
    "max": lambda *numbers: max(map(tf.to_number, numbers)),
    "min": lambda *numbers: min(map(tf.to_number, numbers)),
    "range": _range,
}
KNOWN = {
    "compact": _compact,
    "concat": lambda *lists: [item for sequence in lists for item in tf.to_list(sequence.data)],
    "distinct": lambda of: tf.distinct(tf.to_list(of.data)),
    "flatten": _flatten,
    "keys": lambda of: sorted(tf.to_map(of.data)),
    "length": _length,
    "merge": _merge,
    "one": _one,
    "sort": _sort,
    "values": lambda of: [item for _, item in sorted(tf.to_map(of.data).items())],
}
ANY = {
    "coalesce": _coalesce,
    "coalescelist": _coalesce,
    "contains": _contains,
    "element": _element,
    "list": lambda scope, *items: [*items],  # as lists and maps were written before 0.12
    "lookup": _lookup,
    "map": lambda scope, *pairs: {
        tf.to_text(key.data): value for key, value in zip(pairs[::2], pairs[1::2], strict=True)
    },
    "nonsensitive": _nonsensitive,
    "sensitive": _sensitive,
    "slice": _slice,
    "tobool": _converted(BOOL),
    "tolist": _converted(Type("list", ANYTHING)),
    "tomap": _converted(Type("map", ANYTHING)),
    "tonumber": _converted(NUMBER),
    "toset": _converted(Type("set", ANYTHING)),
    "tostring": _converted(STRING),
}
