"""Builders of minimal Terraform plans and states in JSON."""

from typing import Any, NamedTuple

from kafkalint.core.notices import Notice
from kafkalint.core.values import Value
from kafkalint.interpreters.stacks.resource import Resource, Stack

CLUSTER = "aws_msk_cluster.orders"


class ParsedDocument(NamedTuple):
    """A parsed plan or state: its resources, its warnings, and the `.tf` files it describes."""

    stack: Stack | None
    notices: list[Notice]
    covers: set[str]

    @property
    def resources(self) -> dict[str, Resource]:
        assert self.stack is not None
        return {resource.address: resource for resource in self.stack.resources}

    def value(self, *path: str, of: str = CLUSTER) -> Value[Any]:
        return self.resources[of].value(*path)


def resource(address: str, values: dict[str, Any], **more: Any) -> dict[str, Any]:
    """Return an entry of a plan's `planned_values`, with the type and name from `address`."""
    local = address.partition("[")[0] if not address.startswith("module.") else address
    *_, kind, name = local.replace("]", "").split(".")
    name = name.partition("[")[0]
    mode = "data" if "data." in address else "managed"
    return {
        "address": address,
        "mode": mode,
        "type": kind,
        "name": name,
        "values": values,
        "sensitive_values": {},
        **more,
    }


def change(address: str, unknown: Any = False, **more: Any) -> dict[str, Any]:
    """Return an entry of a plan's `resource_changes` that creates the resource."""
    entry = resource(address, {})
    del entry["values"], entry["sensitive_values"]
    hidden = more.pop("sensitive", False)
    return {
        **entry,
        "change": {
            "actions": ["create"],
            "before": None,
            "after": {},
            "after_unknown": unknown,
            "after_sensitive": hidden,
        },
        **more,
    }


def plan(*resources: dict[str, Any], **more: Any) -> dict[str, Any]:
    """Return a plan whose root module has these resources."""
    return {
        "format_version": "1.2",
        "terraform_version": "1.11.4",
        "planned_values": {"root_module": {"resources": list(resources)}},
        **more,
    }


def state(*resources: dict[str, Any], **more: Any) -> dict[str, Any]:
    """Return a state file in format version 4 with these resources."""
    return {
        "version": 4,
        "terraform_version": "1.11.4",
        "serial": 1,
        "lineage": "0d0f",
        "outputs": {},
        "resources": list(resources),
        **more,
    }


def state_resource(kind: str, name: str, *instances: Any, **more: Any) -> dict[str, Any]:
    """Return a resource of a state file; each instance is a full entry or only its attributes."""
    return {
        **({"module": more.pop("module")} if "module" in more else {}),
        "mode": "managed",
        "type": kind,
        "name": name,
        "provider": 'provider["registry.terraform.io/hashicorp/aws"]',
        "instances": [
            instance if "attributes" in instance else {"schema_version": 0, "attributes": instance}
            for instance in instances
        ],
        **more,
    }
