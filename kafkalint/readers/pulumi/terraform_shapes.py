"""Translation of Pulumi's types and properties to those of the Terraform providers.

Pulumi's names are Terraform's in camelCase. A block that can occur once is an object; one that
can occur several times is a list with a plural name.
"""

from typing import Any

from kafkalint.core.package_data import json_table
from kafkalint.core.values import Value
from kafkalint.interpreters.stacks.resource import snake
from kafkalint.knowledge.platforms import all_platforms
from kafkalint.model.kinds import Guard

GUARDS: dict[str, Guard] = {"protect": "protect", "retainOnDelete": "retain"}
"""The keys of `Resource.guards`, by resource option."""


def terraform_type(token: str) -> str:
    """Return the Terraform type for a token ("aws:msk/cluster:Cluster"); "" if there is none.

    Programs may shorten tokens to "aws:msk:Cluster" and "kafka:Topic".
    """
    parts = token.split(":")
    if len(parts) == 2:
        parts.insert(1, "index")
    if len(parts) != 3:
        return ""
    package = parts[0]
    module = parts[1].partition("/")[0]
    prefix = _type_prefix(package, module)
    if prefix is None:
        return ""
    name = snake(parts[2])
    if prefix == "azurerm_":
        name = name.replace("event_hub", "eventhub")
    return f"{prefix}{name}"


def _type_prefix(package: str, module: str) -> str | None:
    if package == "aws":
        service_prefix = _table("aws").get(module)
        return None if service_prefix is None else f"aws_{service_prefix}"
    prefixes: dict[str, str] = _table("modules") | {
        platform.pulumi_package: platform.resource_prefix
        for platform in all_platforms()
        if platform.pulumi_package
    }
    return prefixes.get(f"{package}/{module}") or prefixes.get(package)


def resource_arguments(resource_type: str, properties: Value[Any]) -> dict[str, Value[Any]]:
    """Convert a Pulumi resource's properties to the arguments of a Terraform resource type."""
    renamed = _table("renamed").get(resource_type, {})
    return {renamed.get(name, name): value for name, value in _block_arguments(properties).items()}


def _block_arguments(properties: Value[Any]) -> dict[str, Value[Any]]:
    """Convert the properties of a Pulumi block to Terraform names and block structure."""
    if not isinstance(properties.known_part, dict):
        return {}
    arguments = {}
    for key, value in properties.known_part.items():
        if key.startswith("__"):
            continue
        name = _argument_name(key, value)
        arguments[name] = _argument(name, value)
    return arguments


def _argument_name(key: str, value: Value[Any]) -> str:
    """Return the name of an argument, in the singular for a list of blocks."""
    name = snake(key)
    if isinstance(value.known_part, dict):
        return name
    singular_names: dict[str, str] = _table("singular")
    return singular_names.get(name, name)


def _argument(name: str, value: Value[Any]) -> Value[Any]:
    if name in _table("documents") or not value.is_known:
        return value
    if isinstance(value.data, dict):
        block = value.with_data(_block_arguments(value))
        return value.with_data((block,))
    if isinstance(value.data, tuple):
        return value.with_data(tuple(_list_item(item) for item in value.data))
    return value


def _list_item(item: Value[Any]) -> Value[Any]:
    if item.is_known and isinstance(item.data, dict):
        return item.with_data(_block_arguments(item))
    return item


def _table(name: str) -> Any:
    return json_table("cloud", "pulumi.json")[name]
