"""Finds the arguments of a stack whose values can replace a cluster, its machines or volumes.

`arguments` follows a certain replacement from its cause to the cluster. This module goes the other
way, and includes the sources whose results the files do not show.
"""

from collections.abc import Iterator
from typing import NamedTuple

from kafkalint.checks.changes.arguments import (
    Versions,
    is_location,
    is_protected,
    kept_resources,
    storage_addresses,
)
from kafkalint.model import Transition
from kafkalint.model.provisioning import TRIGGERS, Provisioned, is_within

LOOKUP_TYPES = frozenset({"data", "dependency", "pulumi:pulumi:StackReference"})
"""Terraform's data sources, and the remote state of Terragrunt and Pulumi."""


class _Use(NamedTuple):
    """A resource on which the cluster depends.

    Attributes:
        argument: The only argument that is used, or "" if a computed attribute such as the ID is.
        protected: The address of a protected resource between it and the cluster, or "".
    """

    address: str
    argument: str = ""
    protected: str = ""


def replacing_inputs(transition: Transition) -> dict[tuple[str, str], str]:
    """Return the arguments by address and path, each with the resource that blocks it, or "".

    Only the table of update behaviours shows that an argument replaces its resource, so the
    search ends at unread modules and at the types that the table lacks.
    """
    kept = kept_resources(transition)
    pending = [_Use(address) for address in storage_addresses(transition)]
    inputs: dict[tuple[str, str], str] = {}
    for use in pending:  # grows while it runs
        versions = kept.get(use.address)
        if versions is None:
            continue
        for path in _used_paths(versions, use.argument):
            key = use.address, path
            protected = _protector(versions, path, use)
            if key in inputs and (protected or not inputs[key]):
                continue
            inputs[key] = protected
            pending += _uses(transition, versions.new, path, protected)
    return inputs


def _used_paths(versions: Versions, argument: str) -> list[str]:
    if argument:
        return [argument]
    paths = [path for path in versions.paths if _determines_identity(versions.new, path)]
    return [*paths, TRIGGERS]


def _determines_identity(resource: Provisioned, path: str) -> bool:
    """Return whether another value of an argument creates or selects another resource."""
    if resource.type.startswith("pulumi:providers:"):
        return path == "properties.region"
    is_lookup = resource.type in LOOKUP_TYPES or is_within(path, "get")
    if is_lookup or is_location(path):
        return True
    row = resource.behaviour(path)
    return row is not None and row.is_immutable


def _protector(versions: Versions, path: str, use: _Use) -> str:
    if is_location(path):
        return ""  # The tool no longer finds the resource, so it attempts no deletion.
    return use.address if is_protected(*versions) else use.protected


def _uses(
    transition: Transition, resource: Provisioned, path: str, protected: str
) -> Iterator[_Use]:
    """Yield the resources that supply the value of an argument."""
    if path not in resource.dependencies:
        return
    kept = kept_resources(transition)
    references = sorted(resource.fingerprints[path].references)
    for address, attribute in references:
        is_declared = address in kept and attribute in kept[address].new.fingerprints
        yield _Use(address, attribute if is_declared else "", protected)
    referenced = {address for address, _ in references}
    for address in resource.dependencies[path]:
        if address not in referenced:
            yield _Use(address, protected=protected)
