"""Resolution of known-after-apply attributes to references, using a plan's configuration.

A plan lists the references of each expression but not its operations. One resource is taken
as the value and several as a list. An attribute that also depends on a computed variable, a
condition or a local stays unknown.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from kafkalint.core.package_data import json_table
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, unknown
from kafkalint.readers.cloud.json_documents import get_path
from kafkalint.readers.cloud.resource import Reference
from kafkalint.readers.cloud.terraform.plans.documents import ResourceInstance
from kafkalint.readers.cloud.terraform.plans.planned_arguments import Path

AFTER_APPLY = "known after apply"
_RESOURCE = regex(r"((?:data\.)?[a-z][\w-]*\.[\w-]+)(?:\[\"?([^\]]*?)\"?\])?(?:\.(\w+))?")
_NO_RESOURCE = frozenset({"local", "each", "count", "path", "terraform", "self"})
_STEP = regex(r"\[[^\]]{0,300}\]")
_MAX_DEPTH = 12


class References:
    """All expressions of a plan's configuration, and the instances that there will be."""

    def __init__(self, configuration: Any, planned: Iterable[ResourceInstance]) -> None:
        self.configuration = configuration
        self.instances: dict[tuple[str, str], list[ResourceInstance]] = {}
        for resource in planned:
            self.instances.setdefault((resource.module, resource.local), []).append(resource)

    def later(self, of: ResourceInstance, path: Path) -> Value[Any]:
        """Resolve a known-after-apply attribute to the resources that it refers to.

        The result is absent if the attribute is not configured, so that the provider's default
        applies, and unknown if it cannot be resolved.
        """
        expression = self.expression(of, path)
        if expression is False:
            return absent()
        return self._resolve(expression, of.module, of.key) or unknown(AFTER_APPLY)

    def expression(self, of: ResourceInstance, path: Path) -> Any:
        """Return an attribute's configured expression, False if unset, or None if unknown."""
        resources = get_path(self._module(of.module), "resources")
        here = None
        for resource in resources if isinstance(resources, list) else ():
            if get_path(resource, "address") == of.local:
                here = get_path(resource, "expressions")
        for step in path:
            if isinstance(step, int):
                if isinstance(here, list):
                    here = here[step] if step < len(here) else None
                continue
            if isinstance(here, list):
                here = here[0] if len(here) == 1 else None
            if isinstance(here, dict) and step not in here and "references" not in here:
                # A plan's configuration leaves out dynamic blocks.
                written = json_table("cloud", "terraform.json")["written_blocks"]
                return None if step in written else False
            here = get_path(here, step)
        return here

    def declares(self, kind: str, attribute: str, data: str) -> bool:
        """Return whether a resource of type `kind` has `attribute` equal to `data`."""
        everything = (instance for instances in self.instances.values() for instance in instances)
        return any(
            instance.type == kind and instance.values.get(attribute) == data
            for instance in everything
        )

    def _resolve(
        self, expression: Any, module: str, index: str | int | None = None, depth: int = 0
    ) -> Value[Any] | None:
        names = get_path(expression, "references")
        if not isinstance(names, list) or depth > _MAX_DEPTH:
            return None
        references = _longest([name for name in names if isinstance(name, str)])
        values: list[Value[Any]] = []
        for name in references:
            if name in ("count.index", "each.key") and len(references) > 1:
                continue
            resolved = self._resolve_name(name, module, index, depth + 1)
            if resolved is None:
                return None
            values.append(resolved)
        if len(values) < 2:
            return values[0] if values else None
        lists = (value.data if isinstance(value.data, tuple) else (value,) for value in values)
        return Value(tuple(item for items in lists for item in items))

    def _resolve_name(
        self, name: str, module: str, index: str | int | None, depth: int
    ) -> Value[Any] | None:
        head, _, rest = name.partition(".")
        if head == "var":
            outer, called = module[: module.rfind("module.")].rstrip("."), calls_of(module)[-1:]
            path = ("module_calls", *called, "expressions", rest)
            return self._resolve(get_path(self._module(outer), *path), outer, None, depth)
        if head == "module":
            called_as, _, output = rest.partition(".")
            inner = f"{module}.module.{called_as}".lstrip(".")
            path = ("outputs", output, "expression")
            return self._resolve(get_path(self._module(inner), *path), inner, None, depth)
        match = _RESOURCE.fullmatch(name) if head not in _NO_RESOURCE else None
        if match is None:
            return None
        local, key, attribute = match.groups()
        matching = self.instances.get((module, local), [])
        if key is not None:
            matching = [instance for instance in matching if str(instance.key) == key]
        elif attribute is None and index is not None and len(matching) > 1:
            matching = [instance for instance in matching if instance.key == index] or matching
        values = tuple(Value(Reference(target.address, attribute or "id")) for target in matching)
        is_list = attribute is None and key is None and (len(matching) > 1 or index is None)
        if is_list and matching and matching[0].key is not None:
            return Value(values)
        return values[0] if len(values) == 1 else None

    def _module(self, address: str) -> Any:
        """Return the configuration of the module at an address."""
        here = self.configuration
        for name in calls_of(address):
            here = get_path(here, "module_calls", name, "module")
        return here


def calls_of(address: str) -> list[str]:
    """Return the names of the calls that lead to a module: "module.a[0].module.b" is a, b."""
    return _STEP.sub("", address).split(".")[1::2]


def _longest(names: list[str]) -> list[str]:
    """Drop references that are prefixes of others; Terraform lists both."""
    return [
        name
        for name in dict.fromkeys(names)
        if not any(other.startswith((f"{name}.", f"{name}[")) for other in names)
    ]
