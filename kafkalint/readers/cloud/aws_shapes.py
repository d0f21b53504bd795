"""Conversion of CloudFormation and AWS API properties to Terraform arguments.

CamelCase names become snake_case, and an object becomes a block (a tuple of one). The data
table `cloud/cloudformation.json` lists the exceptions by property path. Its sources are the
resource schemas of CloudFormation and of the AWS provider 6.25.
"""

from collections.abc import Mapping
from typing import Any

from kafkalint.core.package_data import json_table
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value, unknown
from kafkalint.interpreters.stacks.resource import snake
from kafkalint.interpreters.stacks.typed_arguments import boolean

type Arguments = dict[str, Value[Any]]
type Table = Mapping[str, Any]


def shapes() -> dict[str, Table]:
    """Return the Terraform type and property conversions for each CloudFormation type."""
    return json_table("cloud", "cloudformation.json")


def terraform_type(cloudformation_type: str) -> str:
    """Return the Terraform type for a CloudFormation type, or "" if it is irrelevant."""
    return str(shapes().get(cloudformation_type, {}).get("type", ""))


def arguments(cloudformation_type: str, properties: Value[object]) -> Arguments:
    """Convert the properties of a CloudFormation resource to Terraform arguments."""
    members = properties.or_else(None)
    if not isinstance(members, dict):
        members = {}
    return _members(members, "", shapes()[cloudformation_type].get("properties", {}))


def _members(properties: Arguments, prefix: str, table: Table) -> Arguments:
    converted: Arguments = {}
    for name, value in properties.items():
        converted |= _property_arguments(name, f"{prefix}{name}", value, table)
    return converted


def _property_arguments(name: str, path: str, value: Value[Any], table: Table) -> Arguments:
    """Return the arguments that the property at `path` adds to the enclosing block."""
    conversion = table.get(path, snake(name))
    if isinstance(conversion, str):
        return {conversion: _converted(path, value, table)}
    if "document" in conversion:  # Its keys are data.
        return {conversion["document"]: value}
    if "list" in conversion:  # Terraform has a list of them.
        return {conversion["list"]: value if value.is_unknown else Value((value,), value.origins)}
    if "map" in conversion:
        return {conversion["map"]: _pairs(value, conversion)}
    if "inline" in conversion:  # Its members are arguments of the enclosing block.
        return _members(value.or_else(None) or {}, f"{path}.", table)

    if not isinstance(value.or_else(None), dict):
        argument = conversion.get("name") or conversion["block"]
        return {
            argument: value
            if value.is_unknown
            else unknown(phrase("value.not-object"), *value.origins)
        }
    if "member" in conversion:
        return _single_member(path, value.data, conversion, table)
    return _conditional_block(path, value, conversion, table)


def _single_member(path: str, members: Arguments, conversion: Table, table: Table) -> Arguments:
    """Convert an object of which only one member matters."""
    name = conversion["member"]
    if name not in members:
        return {}
    return {conversion["name"]: _converted(f"{path}.{name}", members[name], table)}


def _conditional_block(
    path: str, value: Value[Arguments], conversion: Table, table: Table
) -> Arguments:
    """Convert an object to a block that exists only if one of the object's booleans is true."""
    members = dict(value.data)
    is_enabled = boolean(members.pop(conversion["if"], Value(True)))
    if is_enabled.is_unknown:
        return {conversion["block"]: is_enabled}
    if is_enabled.is_true:
        return {conversion["block"]: _converted(path, value.with_data(members), table)}
    return {}


def _converted(path: str, value: Value[object], table: Table) -> Value[object]:
    """Return a value with its nested blocks converted."""
    data = value.or_else(None)
    if isinstance(data, dict):
        return value.with_data((_converted_item(path, value, table),))
    if isinstance(data, tuple):
        return value.with_data(tuple(_converted_item(path, item, table) for item in data))
    return value


def _converted_item(path: str, item: Value[object], table: Table) -> Value[object]:
    """Convert an item of a list, in which an object is one block and needs no tuple of its own."""
    data = item.or_else(None)
    if isinstance(data, dict):
        return item.with_data(_members(data, f"{path}.", table))
    return _converted(path, item, table)


def _pairs(value: Value[object], conversion: Table) -> Value[object]:
    """Convert a list of name-value objects to a map; return other values unchanged."""
    if not isinstance(value.known_part, tuple):
        return value
    members: Arguments = {}
    for item in value.known_part:
        if not isinstance(item.known_part, dict):
            return unknown(item.reason or phrase("value.not-name-and-value"), *item.origins)
        key = item.known_part.get(conversion["key"])
        if key is None or not key.is_known or not isinstance(key.data, str):
            return unknown(phrase("value.unknown-member-name"), *item.origins)
        members[key.data] = item.known_part.get(conversion["value"], Value(None, item.origins))
    return value.with_known_part(members)
