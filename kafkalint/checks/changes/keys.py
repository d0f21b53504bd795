"""Compares the keys of two versions of an object, and returns the edits that are not safe."""

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence, Set
from itertools import chain
from typing import Literal, NamedTuple

from kafkalint.checks.changes.operations import MAX_FACTOR, KeyEdit, growth, is_safe
from kafkalint.core.package_data import json_table
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, absent, all_origins
from kafkalint.knowledge.safe_operations import fallback_key, is_listed_key, operations_of
from kafkalint.model.kubernetes.objects import amount

type Fields = Mapping[str, Value[str]]
"""The scalars of an object by dotted path, with list items under their index."""
Action = Literal["lowered", "multiplied", "changed", "removed", "added"]

_LIST_INDEX = regex(r"\.\d++(?![^.])")
_REQUEST = regex(r"\.requests\.(cpu|memory|ephemeral-storage)\Z")


class Difference(NamedTuple):
    """An edited setting, key or object that is no safe operation.

    Attributes:
        action: What the edit does. "multiplied" is an increase by more than `MAX_FACTOR`.
        origins: Its locations in the head, or in the base if it is removed.
        owner: The resource that has the key, if the name does not show that.
    """

    name: str
    action: Action
    origins: tuple[Origin, ...] = ()
    owner: str = ""


class _Key(NamedTuple):
    """The identity of a field.

    Attributes:
        path: Its dotted path without list indexes.
        outer_list: The path of the list that holds it, which stands for an added or removed item.
        item_names: The names of the list items on the path.
    """

    path: str
    outer_list: str
    item_names: tuple[str, ...]


type _Values = defaultdict[_Key, list[Value[str]]]


def texts_of(*values: Value[object]) -> list[str]:
    """Return the values that are set as text, as far as they are known."""
    parts = (value.known_part for value in values if not value.is_absent)
    return [str(part).lower() if isinstance(part, bool) else str(part) for part in parts]


def is_explicit(value: Value[str]) -> bool:
    """Return whether the files set a value."""
    return not value.is_absent and not value.is_default


def differing_keys(before: Fields, after: Fields) -> Iterator[str]:
    """Yield the keys whose values differ."""
    for key in sorted({*before, *after}):
        if _content(before.get(key, absent())) != _content(after.get(key, absent())):
            yield key


def difference_of(
    edit: KeyEdit, before: Sequence[Value[str]], after: Sequence[Value[str]]
) -> Difference:
    """Describe an edit, given the values as they are written. Defaults count as absent."""
    was_set = any(map(is_explicit, before))
    is_set = any(map(is_explicit, after))
    if was_set and not is_set:
        return Difference(edit.path, "removed", all_origins(before))
    old_contents = set(map(_content, before))
    edited = [value for value in after if _content(value) not in old_contents]
    action: Action = "added" if is_set and not was_set else "changed"
    factor = growth(edit) or 1
    if factor < 1:
        action = "lowered"
    elif factor > MAX_FACTOR:
        action = "multiplied"
    return Difference(edit.path, action, all_origins(edited or after))


def changed_keys(
    kind: str, old: Fields, new: Fields, *, adds_nodes: bool = False
) -> list[Difference]:
    """Return the keys of an object whose edits are not safe operations.

    Args:
        kind: The kind of the object, as in the table of safe operations.
        old: Its fields in the base.
        new: Its fields in the head.
        adds_nodes: Whether the cluster grows, which explains further items of some lists.
    """
    if not any(differing_keys(old, new)):
        return []
    old = with_named_variables(old)
    new = with_named_variables(new)
    before = _values_by_key(old)
    after = _values_by_key(new)
    common_items = {()} | ({key.item_names for key in before} & {key.item_names for key in after})
    common_lists = {key.outer_list for key in before} & {key.outer_list for key in after}
    differences = list(_regrouped_lists(kind, old, new))
    excessive = set(map(without_indexes, requests_above_limits(old, new)))
    for key in sorted(_with_requests({*before, *after})):
        edit = KeyEdit(kind, key.path, _effective(key, before), _effective(key, after))
        if _is_safe_key(edit, adds_nodes, excessive):
            continue
        difference = _key_difference(edit, key, before, after)
        path = key.path if key.item_names in common_items else key.outer_list
        if path in common_lists and difference.action in ("added", "removed"):
            difference = difference._replace(action="changed")  # Only one of its items is.
        name = path.removeprefix("spec.template.").removeprefix("spec.")
        differences.append(difference._replace(name=name))
    parents = tuple({f"{difference.name}." for difference in differences})
    return [difference for difference in differences if not difference.name.startswith(parents)]


def requests_above_limits(old: Fields, new: Fields) -> dict[str, tuple[Origin, ...]]:
    """Return the paths of the requests that an edit puts above their limits, with its locations.

    Kubernetes rejects such a container (`validateResourceRequirements` of its API server).
    """
    requests = {}
    for path in filter(_REQUEST.search, new):
        limit_path = _REQUEST.sub(r".limits.\1", path)
        requested = amount(new[path].or_else(""))
        allowed = amount(new.get(limit_path, absent()).or_else(""))
        if requested is None or allowed is None or requested <= allowed:
            continue
        edited = [key for key in (path, limit_path) if not new[key].equals(old.get(key, absent()))]
        if edited:
            requests[path] = all_origins(new[key] for key in edited)
    return requests


def with_named_variables(fields: Fields) -> Fields:
    """Return the fields with each variable under its name: "env.TZ" for "env.0.value"."""
    renamed = {}
    for path, value in fields.items():
        variable = _variable_item(path, fields)
        if variable is None:
            renamed[path] = value
            continue
        item, name = variable
        rest = path.removeprefix(item)
        if rest != ".name":
            renamed[f"{item.rpartition('.')[0]}.{name}{rest.removesuffix('.value')}"] = value
    return renamed


def without_indexes(path: str) -> str:
    """Return the path of a field as the table of safe operations has it."""
    return _LIST_INDEX.sub("", path)


def field_default(path: str) -> str | None:
    """Return the platform's default for a field of a definition, or None if none is listed."""
    defaults: Mapping[str, str] = json_table("changes", "containers.json")["defaults"]
    for pattern, default in defaults.items():
        if re.fullmatch(pattern, path):
            return default
    return None


def _variable_item(path: str, fields: Fields) -> tuple[str, str] | None:
    """Return the path of the item of a list of variables that has a field, and its name."""
    for index in _LIST_INDEX.finditer(path):
        item = path[: index.end()]
        name = fields.get(f"{item}.name", absent()).or_else("")
        if name and is_listed_key(without_indexes(item), "variable-keys"):
            return item, name
    return None


def _is_safe_key(edit: KeyEdit, adds_nodes: bool, excessive_requests: Set[str]) -> bool:
    if edit.added and edit.path in excessive_requests:
        return False
    if is_safe(edit):
        return True
    if adds_nodes and not edit.removed and is_listed_key(edit.path, "per-node-keys"):
        return True
    parent, _, name = edit.path.rpartition(".")
    is_variable = is_listed_key(parent, "variable-keys")
    return is_variable and is_safe(edit._replace(kind="variable", path=name))


def _key_difference(edit: KeyEdit, key: _Key, before: _Values, after: _Values) -> Difference:
    if before[key] or after[key]:
        return difference_of(edit, before[key], after[key])
    limit = _fallback(key)  # Neither revision has this request, so the limit applies.
    return difference_of(edit, before[limit], after[limit])


def _with_requests(keys: set[_Key]) -> set[_Key]:
    """Add the request of processors for each limit, which is the default request in Kubernetes."""
    limits = (key for key in keys if key.path.endswith("resources.limits.cpu"))
    return keys | {key._replace(path=key.path.replace(".limits.", ".requests.")) for key in limits}


def _fallback(key: _Key) -> _Key:
    return key._replace(path=fallback_key(key.path))


def _effective(key: _Key, values: _Values) -> list[str]:
    return texts_of(*(values[key] or values[_fallback(key)]))


def _regrouped_lists(kind: str, old: Fields, new: Fields) -> Iterator[Difference]:
    """Yield the lists whose items exchange values, which the comparison by key cannot see.

    In a NetworkPolicy, two selectors in one item must both match. In two items, either may.
    """
    before = _list_items(old)
    after = _list_items(new)
    for path in sorted(before.keys() & after.keys()):
        has_same_values = Counter(chain(*before[path])) == Counter(chain(*after[path]))
        is_regrouped = has_same_values and Counter(before[path]) != Counter(after[path])
        if is_regrouped and operations_of(kind, path).isdisjoint(("any", "decided")):
            members = (new[name] for name in new if without_indexes(name).startswith(path))
            yield Difference(path, "changed", all_origins(members))


def _list_items(fields: Fields) -> dict[str, list[tuple[tuple[str, str], ...]]]:
    """Return the items of each list, as the sorted paths and values of their fields."""
    members: dict[str, list[tuple[str, str]]] = {}
    for path, value in fields.items():
        for index in _LIST_INDEX.finditer(path):
            member = without_indexes(path), str(value.known_part)
            members.setdefault(path[: index.end()], []).append(member)
    lists: dict[str, list[tuple[tuple[str, str], ...]]] = {}
    for item, values in members.items():
        lists.setdefault(without_indexes(item), []).append(tuple(sorted(values)))
    return lists


def _content(value: Value[str]) -> tuple[bool, object]:
    return value.is_unknown, value.known_part


def _values_by_key(fields: Fields) -> _Values:
    """Return the values that are not defaults, under keys that ignore the order of most lists."""
    values: _Values = defaultdict(list)
    for path, value in fields.items():
        if not value.is_known or value.data != field_default(path):
            values[_key(path, fields)].append(value)
    return values


def _key(path: str, fields: Fields) -> _Key:
    items = []
    outer_list = ""
    for index in _LIST_INDEX.finditer(path):
        item = path[: index.end()]
        outer_list = without_indexes(item)
        position = index[0] if is_listed_key(outer_list, "ordered-keys") else ""
        items.append(fields.get(f"{item}.name", absent()).or_else(position))
    return _Key(without_indexes(path), outer_list, tuple(items))
