"""Base classes for the subjects of rules."""

from __future__ import annotations

from dataclasses import field
from typing import Any

from kafkalint.core.record import Record
from kafkalint.core.sentences import quoted_name
from kafkalint.core.values import Origin
from kafkalint.core.visible import visible


class Entity(Record):
    """A subject of rules, compared by identity.

    Attributes:
        anchor: The location for findings about missing settings, such as a service's key.
        memo: The cache of derived facts.
    """

    name: str
    anchor: Origin
    memo: dict[str, Any] = field(default_factory=dict, init=False)

    def __post_init__(self) -> None:
        # A line break in a name could imitate advice in a report.
        object.__setattr__(self, "name", visible(self.name))

    def __repr__(self) -> str:
        return f"{type(self).__name__}({self.name!r})"

    def __str__(self) -> str:
        """Return the name, quoted as needed for messages."""
        return quoted_name(self.name)


class FieldGroup(Record):
    """Related fields of an entity, which rules read as its own: `cluster.alerts`.

    Custom rules therefore do not depend on the grouping. The entity's field needs a default.
    """
