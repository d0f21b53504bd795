"""Conversion of CloudFormation's and the AWS API's shapes to those of Terraform's providers.

Almost all of it is mechanical: names in CamelCase become snake_case, and an object becomes a
block (a tuple of one). What is not is in `schemas/cloud/cloudformation.json`, by the path of the
property: another name, or how it is converted. Its sources are CloudFormation's resource schemas
and the provider's (6.25).
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from kafkalint.core.package_data import json_table
from kafkalint.core.values import Value, unknown
from kafkalint.readers.cloud.resource import snake
from kafkalint.readers.cloud.typed_arguments import boolean

Arguments = dict[str, Value[Any]]
Table = Mapping[str, Any]


def shapes() -> dict[str, Table]:
    """The Terraform type of each type of CloudFormation, and differences by path."""
    return json_table("cloud", "cloudformation.json")


def terraform_type(kind: str) -> str:
    """The counterpart of a type of CloudFormation ("AWS::MSK::Cluster"); "" where none matters."""
    return str(shapes().get(kind, {}).get("type", ""))


def arguments(kind: str, properties: Value[Any]) -> Arguments:
    """The arguments in Terraform for the properties of a type of CloudFormation."""
    held = properties.data if properties.is_known and isinstance(properties.data, dict) else {}
    return _members(held, "", shapes()[kind].get("properties", {}))


def _members(held: Arguments, path: str, table: Table) -> Arguments:
    into: Arguments = {}
    for name, value in held.items():
        _put(into, name, f"{path}{name}", value, table)
    return into


def _put(into: Arguments, name: str, path: str, value: Value[Any], table: Table) -> None:
    """Add the property at `path` to the arguments of the block that it is in."""
    how = table.get(path, snake(name))
    data = value.data if value.is_known else None
    if isinstance(how, str):
        into[how] = _converted(path, value, table)
    elif "document" in how:  # its keys are data
        into[how["document"]] = value
    elif "list" in how:  # where Terraform has a list of them
        into[how["list"]] = value if value.is_unknown else Value((value,), value.origins)
    elif "map" in how:
        into[how["map"]] = _pairs(value, how)
    elif "inline" in how:  # its members are arguments of the block around it
        into.update(_members(data or {}, f"{path}.", table))
    elif not isinstance(data, dict):
        name = how.get("name") or how["block"]
        into[name] = value if value.is_unknown else unknown("no object", *value.origins)
    elif "member" in how:  # the only one that matters
        if how["member"] in data:
            member = data[how["member"]]
            into[how["name"]] = _converted(f"{path}.{how['member']}", member, table)
    else:  # a block that exists only if a boolean in the original is true
        rest = {key: item for key, item in data.items() if key != how["if"]}
        is_on = boolean(data.get(how["if"], Value(True)))
        if is_on.is_unknown:
            into[how["block"]] = is_on
        elif is_on.data:
            into[how["block"]] = _converted(path, value.with_data(rest), table)


def _converted(path: str, value: Value[Any], table: Table) -> Value[Any]:
    """A value with its nested blocks converted."""
    data = value.data
    if value.is_known and isinstance(data, dict):
        return value.with_data((value.with_data(_members(data, f"{path}.", table)),))
    if value.is_known and isinstance(data, tuple):
        items = (_converted(path, item, table) for item in data)
        pairs = zip(data, items, strict=True)
        return value.with_data(
            tuple(new.data[0] if isinstance(old.data, dict) else new for old, new in pairs)
        )
    return value


def _pairs(value: Value[Any], how: Table) -> Value[Any]:
    """A list of names and values as a map; a map stays one."""
    if not isinstance(value.data, tuple):
        return value
    members: Arguments = {}
    for item in value.data:
        if not isinstance(item.data, dict):
            return unknown(item.reason or "no name and value", *item.origins)
        key = item.data.get(how["key"])
        if key is None or not isinstance(key.data, str) or not key.is_known:
            return unknown("a name in it is not known", *item.origins)
        members[key.data] = item.data.get(how["value"], Value(None, item.origins))
    return value.with_data(members)
