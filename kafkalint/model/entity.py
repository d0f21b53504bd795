"""What all subjects of rules have in common."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Self

from kafkalint.core.record import Record, field
from kafkalint.core.sentences import quoted_name
from kafkalint.core.values import Origin
from kafkalint.core.visible import visible

if TYPE_CHECKING:
    from kafkalint.model.cluster import Cluster


class Entity(Record):
    """A thing that rules speak about; compared by identity.

    `anchor` is the closest thing that exists in the text (a service's key, the first line
    of a file): where a finding about something missing points. `memo` keeps derived facts.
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
        """Its name as it stands in a sentence."""
        return quoted_name(self.name)


class Part(Entity):
    """Something of a cluster, which the cluster tells it when it takes it in."""

    cluster: Cluster = field(init=False)

    def attach(self, cluster: Cluster) -> Self:
        """Set the reference to its cluster, which is created after its parts, and return self."""
        object.__setattr__(self, "cluster", cluster)
        return self
