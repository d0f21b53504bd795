"""Accessors for the stacks that the Terraform, CloudFormation and Pulumi readers return."""

from typing import Any, NamedTuple

from kafkalint.core.notices import Notice
from kafkalint.core.values import Value
from kafkalint.interpreters.stacks.resource import Reference, Resource, Stack


class ReadStacks(NamedTuple):
    """The root stacks that a reader returned, and its warnings, such as about skipped files."""

    stacks: list[Stack]
    notices: list[Notice]

    @property
    def resources(self) -> dict[str, Resource]:
        return {resource.address: resource for resource in self.stacks[0].resources}

    def cluster(self) -> Resource:
        (cluster,) = self.stacks[0].of_type("aws_msk_cluster")
        return cluster

    def name(self) -> Value[Any]:
        """Return the `cluster_name` of the only MSK cluster."""
        return self.cluster().value("cluster_name")


def plain_data(value: Value[Any]) -> Any:
    """Unwrap nested `Value` objects, with "?" for an unknown value and None for an absent one."""
    data = value.known_part
    if value.is_unknown:
        return "?"
    if isinstance(data, Reference):
        return f"→{data.address}.{data.attribute}"
    if isinstance(data, dict):
        return {name: plain_data(inner) for name, inner in data.items()}
    return [plain_data(item) for item in data] if isinstance(data, tuple) else data
