"""What provisioning tools and managed services do when an argument of a resource changes.

The outcome can depend on the tool. MSK does not downgrade Kafka, so such an update is rejected.
Terraform never sends it, because the AWS provider plans a replacement instead (`CustomizeDiff` in
internal/service/kafka/cluster.go). Each row of the table has its own source.
"""

import re
from functools import cache
from typing import NamedTuple

from kafkalint.core.package_data import json_table

_HARMFUL = ("replace", "rejected", "volume-shrunk", "brokers-removed", "access-closed")
"""The actions that are reported as possible even if the new value is unknown."""
_ARCHITECTURES = {
    "x86_64_mac": r"mac1",
    "arm64_mac": r"mac[2-][\w-]*",
    "arm64": r"a1|[a-z]+\d+g[a-z]*(?:-flex)?|p\d+[a-z]*-gb\d+",
    "x86_64": r"[a-z]+\d[\w-]*|u-\d+tb1",
}
"""Patterns for the families of EC2 instance types. The first that matches applies."""


class UpdateBehaviour(NamedTuple):
    """One row of `changes/resources.json`. For each argument, the first matching row applies.

    Attributes:
        argument: The path of the argument in Terraform.
        actions: "replace", "stop" for a machine, or problem codes of `managed-cluster-update`,
            separated by spaces. Empty if the change is harmless, or other rules cover it.
        source: The address of the provider's code or of the documentation that states this.
        field: The field of `Managed` that has the effective value, if there is one.
        default: The value of an omitted argument; None if omitting it proves no change.
        before: A pattern for the deployed value.
        after: A pattern for the new value.
        tools: A pattern for the provisioning tool.
        direction: "down" or "up" if the numbers in the value must fall or rise.
        is_possible: Whether the source does not confirm the actions for every such change.
        is_computed: Whether the provider keeps the deployed value if the argument is omitted.
        is_script: Whether an edit of its text counts even if parts of it are unknown.
        switch: An argument that must be true for the row to apply.
        alternative: The other argument of a pair such as `name` and `name_prefix`.
        has_architecture: Whether it is an EC2 instance type; see `changes_architecture`.
    """

    argument: str
    actions: str
    source: str
    field: str = ""
    default: str | None = None
    before: str = ".*"
    after: str = ".*"
    tools: str = ".*"
    direction: str = ""
    is_possible: bool = False
    is_computed: bool = False
    is_script: bool = False
    switch: str = ""
    alternative: str = ""
    has_architecture: bool = False

    @property
    def needs_value(self) -> bool:
        """Whether the outcome depends on the value itself, so that a fingerprint is not enough."""
        return bool(self.alternative) or self.has_architecture

    @property
    def is_immutable(self) -> bool:
        """Whether any other value of the argument replaces the resource."""
        return self.actions == "replace" and not self.direction and self.after == ".*"

    def is_for(self, tool: str) -> bool:
        """Return whether the row applies to a provisioning tool."""
        return re.fullmatch(self.tools, tool) is not None

    def keeps_omitted(self, tool: str) -> bool:
        """Return whether omitting the argument changes nothing, as Terraform's providers allow."""
        return self.is_computed and tool != "cloudformation"

    def may_harm(self, tool: str, before: str) -> bool:
        """Return whether the first action is harmful, and some new value would cause it.

        This stands in for `matches` if the new value is unknown.
        """
        # A row for the switch to one state, such as LOCAL storage, cannot apply in that state.
        # Equal patterns describe a switch within a group of values, which is always possible.
        has_target_state = self.after not in (".*", self.before)
        is_in_target_state = has_target_state and re.fullmatch(self.after, before)
        applies = self.is_for(tool) and re.fullmatch(self.before, before)
        return bool(applies and not is_in_target_state) and self.actions.startswith(_HARMFUL)

    def matches(self, tool: str, before: str, after: str) -> bool:
        """Return whether the row describes the change between two different values."""
        old, new = ([*map(int, re.findall(r"\d{1,18}", text))] for text in (before, after))
        old, new = old[: len(new)], new[: len(old)]  # 3.7.x is not older than 3.7.1
        is_directed = {"down": new < old, "up": new > old}.get(self.direction, True)
        patterns = self.tools, self.before, self.after
        return is_directed and all(map(re.fullmatch, patterns, (tool, before, after), strict=False))


@cache
def update_behaviours(resource_type: str) -> tuple[UpdateBehaviour, ...]:
    """Return the rows for a Terraform resource type."""
    rows = json_table("changes", "resources.json").get(resource_type, ())
    return tuple(UpdateBehaviour(**row) for row in rows)


def is_generated_name(name: str) -> bool:
    """Return whether the AWS provider may have generated a name from a prefix.

    It appends 26 hexadecimal digits (`NamePrefixFromName` in internal/create/naming.go).
    """
    return re.fullmatch("[0-9a-f]{26}", name[-26:]) is not None


def architecture(instance_type: str) -> str:
    """Return the processor architecture of an EC2 instance type, or "" for another text.

    A "g" after the generation stands for Graviton (`m7g`, `g5g`, `im4gn`), and before it for a GPU
    (`g4dn`). `a1`, `p6e-gb200` and the Macs are exceptions. Source: "Amazon EC2 instance type
    naming conventions" in the Amazon EC2 Instance Types guide.
    """
    family, _, size = instance_type.partition(".")
    if not size:
        return ""
    matches = (name for name, pattern in _ARCHITECTURES.items() if re.fullmatch(pattern, family))
    return next(matches, "")


def changes_architecture(before: str, after: str) -> bool:
    """Return whether two EC2 instance types are known to have different architectures.

    The AWS provider then replaces the instance instead of stopping it (`CustomizeDiff` in
    internal/service/ec2/ec2_instance.go). CloudFormation has no such rule.
    """
    architectures = {architecture(before), architecture(after)}
    return len(architectures) == 2 and "" not in architectures
