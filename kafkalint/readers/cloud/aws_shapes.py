"""Conversion of CloudFormation and AWS API properties to Terraform arguments.

CamelCase names become snake_case, and an object becomes a block (a tuple of one). The data
table `cloud/cloudformation.json` lists the exceptions by property path. Its sources are the
resource schemas of CloudFormation and of the AWS provider 6.25.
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
    """Return the Terraform type and property conversions for each CloudFormation type."""
    return json_table("cloud", "cloudformation.json")


def terraform_type(kind: str) -> str:
    """Return the Terraform type for a CloudFormation type, or "" if it is irrelevant."""
    return str(shapes().get(kind, {}).get("type", ""))


def arguments(kind: str, properties: Value[Any]) -> Arguments:
    """Convert the properties of a CloudFormation resource to Terraform arguments."""
    held = properties.data if properties.is_known and isinstance(properties.data, dict) else {}
    return _members(held, "", shapes()[kind].get("properties", {}))


def _members(held: Arguments, path: str, table: Table) -> Arguments:
    into: Arguments = {}
    for name, value in held.items():
        _put(into, name, f"{path}{name}", value, table)
    return into


def _put(into: Arguments, name: str, path: str, value: Value[Any], table: Table) -> None:
    """Add the property at `path` to the arguments of the block that it is in."""
    conversion = table.get(path, snake(name))
    data = value.data if value.is_known else None
    if isinstance(conversion, str):
        into[conversion] = _converted(path, value, table)
    elif "document" in conversion:  # its keys are data
        into[conversion["document"]] = value
    elif "list" in conversion:  # where Terraform has a list of them
        into[conversion["list"]] = value if value.is_unknown else Value((value,), value.origins)
    elif "map" in conversion:
        into[conversion["map"]] = _pairs(value, conversion)
    elif "inline" in conversion:  # its members are arguments of the block around it
        into.update(_members(data or {}, f"{path}.", table))
    elif not isinstance(data, dict):
        name = conversion.get("name") or conversion["block"]
        into[name] = value if value.is_unknown else unknown("no object", *value.origins)
    elif "member" in conversion:  # the only one that matters
        if conversion["member"] in data:
            member = data[conversion["member"]]
            into[conversion["name"]] = _converted(f"{path}.{conversion['member']}", member, table)
    else:  # a block that exists only if a boolean in the original is true
        rest = {key: item for key, item in data.items() if key != conversion["if"]}
        is_on = boolean(data.get(conversion["if"], Value(True)))
        if is_on.is_unknown:
            into[conversion["block"]] = is_on
        elif is_on.data:
            into[conversion["block"]] = _converted(path, value.with_data(rest), table)


def _converted(path: str, value: Value[Any], table: Table) -> Value[Any]:
    """Return a value with its nested blocks converted."""
    data = value.known_part
    if value.is_known and isinstance(data, dict):
        return value.with_data((value.with_data(_members(data, f"{path}.", table)),))
    if value.is_known and isinstance(data, tuple):
        items = (_converted(path, item, table) for item in data)
        pairs = zip(data, items, strict=True)
        return value.with_data(
            tuple(new.data[0] if isinstance(old.known_part, dict) else new for old, new in pairs)
        )
    return value


def _pairs(value: Value[Any], conversion: Table) -> Value[Any]:
    """Convert a list of name-value objects to a map; return other values unchanged."""
    if not isinstance(value.known_part, tuple):
        return value
    members: Arguments = {}
    for item in value.known_part:
        if not isinstance(item.known_part, dict):
            return unknown(item.reason or "no name and value", *item.origins)
        key = item.known_part.get(conversion["key"])
        if key is None or not isinstance(key.known_part, str) or not key.is_known:
            return unknown("a name in it is not known", *item.origins)
        members[key.data] = item.data.get(conversion["value"], Value(None, item.origins))
    return value.with_data(members)
