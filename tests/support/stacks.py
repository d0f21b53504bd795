"""What tests ask of the stacks that files of a cloud give."""

from __future__ import annotations

from typing import Any, NamedTuple

from kafkalint.core.notices import Notice
from kafkalint.core.values import Value
from kafkalint.readers.cloud.resource import Reference, Resource, Stack


class ReadStacks(NamedTuple):
    """The outermost stacks, and the notices of them all."""

    stacks: list[Stack]
    notices: list[Notice]

    @property
    def resources(self) -> dict[str, Resource]:
        return {resource.address: resource for resource in self.stacks[0].resources}

    def cluster(self) -> Resource:
        (found,) = self.stacks[0].of_type("aws_msk_cluster")
        return found

    def name(self) -> Value[Any]:
        """The name of the only cluster."""
        return self.cluster().value("cluster_name")


def plain(value: Value[Any]) -> Any:
    """The data without Values inside; "?" for what is not known, None for what is not set."""
    data = value.known_part
    if value.is_unknown:
        return "?"
    if isinstance(data, Reference):
        return f"→{data.address}.{data.attribute}"
    if isinstance(data, dict):
        return {name: plain(inner) for name, inner in data.items()}
    return [plain(item) for item in data] if isinstance(data, tuple) else data
