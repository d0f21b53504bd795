"""Template functions for lists and maps."""

from typing import Any

from kafkalint.syntax.go_templates.data import DependencyValues, Function, is_true, is_unresolved
from kafkalint.syntax.source_map import without_marks


def index(data: Any, *keys: Any) -> Any:
    """Look up nested map keys or list indexes, like Go's `index`."""
    for key in keys:
        if is_unresolved(data):
            break
        data = data.get(key) if isinstance(data, dict) else data[int(key)]
    return data


def dig(*arguments: Any) -> Any:
    """Look up a key path with a default. The arguments are the keys, the default and the map."""
    *path, default, data = arguments
    for key in path:
        if isinstance(data, DependencyValues) and data.is_unknown(key):
            return data.get(key)
        if is_unresolved(data):
            break
        if not isinstance(data, dict) or key not in data:
            return default
        data = data[key]
    return data


def has_key(data: dict[str, object], key: str) -> object:
    """Return whether a map has a key, or a placeholder if that is unknown."""
    if isinstance(data, DependencyValues) and data.is_unknown(key):
        return data.get(key)
    return key in data


def set_key(data: dict[str, Any], key: str, value: Any) -> dict[str, Any]:
    """Set a key in place and return the map."""
    if isinstance(value, bool):
        data.pop(key, None)  # The key has the source mark of a boolean, so it is replaced too.
    data[key] = value
    return data


def unset_key(data: dict[str, Any], key: str) -> dict[str, Any]:
    """Remove a key in place and return the map."""
    data.pop(key, None)
    return data


def merged(under: dict[str, Any], over: dict[str, Any]) -> dict[str, Any]:
    """Return a deep merge of two maps, in which `over` wins and null deletes a key."""
    if under == {}:  # Helm rejects other empty values, such as nil.
        return without_nulls(over)
    result = {**under}
    for key, value in over.items():
        if isinstance(value, dict):
            existing = result.get(key)
            value = merged(existing if isinstance(existing, dict) else {}, value)
        set_key(result, key, value)
    return {key: value for key, value in result.items() if value is not None}


def without_nulls(data: dict[str, Any]) -> dict[str, Any]:
    """Return a copy of a map and of its nested maps, without the keys whose value is null."""
    result: dict[str, Any] = {}
    for key, value in data.items():
        if isinstance(value, dict):
            result[key] = without_nulls(value)
        elif value is not None:
            result[key] = value
    return result


def overlaid(under: dict[str, Any], over: dict[str, Any]) -> dict[str, Any]:
    """Return a deep merge of two maps, in which `over` wins and nulls are kept."""
    result = {**under}
    for key, value in over.items():
        if isinstance(value, dict) and isinstance(under.get(key), dict):
            value = overlaid(under[key], value)
        set_key(result, key, value)
    return result


def merging(overwrite: bool) -> Function:
    """Return Sprig's `mergeOverwrite` function if `overwrite` is set, or else `merge`."""

    def merge(target: dict[str, Any], *others: dict[str, Any]) -> dict[str, Any]:
        for other in others:
            result = merged(target, other or {}) if overwrite else _filled(target, other or {})
            for key, value in result.items():
                set_key(target, key, value)
        return target

    return merge


def _filled(target: dict[str, Any], other: dict[str, Any]) -> dict[str, Any]:
    result = merged(other, {key: value for key, value in target.items() if is_true(value)})
    return {**target, **result}


def copied(data: Any) -> Any:
    """Return a deep copy of maps and lists."""
    if isinstance(data, DependencyValues):
        return DependencyValues(copied(dict(data)), data.path, data.unset)
    if isinstance(data, dict):
        return {key: copied(value) for key, value in data.items()}
    return [copied(item) for item in data] if isinstance(data, list) else data


def has(item: Any, items: Any) -> bool:
    """Return whether a list contains an equal item of the same Go kind."""
    return any(
        (type(item) is type(other) and item == other) or _same(item, other) for other in items or ()
    )


def _same(one: Any, other: Any) -> bool:
    return kind_of(one) == kind_of(other) and one == other


def is_deep_equal(one: object, other: object) -> bool:
    """Return whether two values have equal members of the same Go kinds, like `deepEqual`."""
    if isinstance(one, dict) and isinstance(other, dict):
        if one.keys() != other.keys():
            return False
        return all(is_deep_equal(one[key], other[key]) for key in one)
    if isinstance(one, list) and isinstance(other, list):
        return len(one) == len(other) and all(map(is_deep_equal, one, other, strict=False))
    if isinstance(one, str) and isinstance(other, str):
        return without_marks(one) == without_marks(other)
    return _same(one, other)


def unique(items: list[Any]) -> list[Any]:
    """Return the items without duplicates, in order."""
    result: list[Any] = []
    for item in items:
        if not has(item, result):
            result.append(item)
    return result


def kind_of(data: object) -> str:
    """Return the name of a value's Go kind, like `kindOf`."""
    if isinstance(data, str):
        return "string"
    if isinstance(data, dict):
        return "map"
    if isinstance(data, list):
        return "slice"
    if data is None:
        return "invalid"
    if isinstance(data, bool):
        return "bool"
    if isinstance(data, int):
        return "int"
    return "float64"


def type_name(data: Any) -> str:
    """Return the name of a value's Go type, like `typeOf`."""
    kind = kind_of(data)
    names = {"map": "map[string]interface {}", "slice": "[]interface {}", "invalid": "<nil>"}
    return names.get(kind, kind)
