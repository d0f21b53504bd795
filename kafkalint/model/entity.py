"""Base classes for the subjects of rules, and for the parts of a cluster."""

from dataclasses import field
from typing import TYPE_CHECKING, Any, NamedTuple, Self

from kafkalint.core.record import Record
from kafkalint.core.sentences import quoted_name
from kafkalint.core.values import Origin
from kafkalint.core.visible import visible

if TYPE_CHECKING:
    from kafkalint.model.cluster import Cluster


class EntityIdentity(NamedTuple):
    """What identifies an entity among those of its kind in a cluster, from one run to the next.

    It has no position, version or wording, and no value that an edit may narrow. So several
    entities can have the same identity, and are then counted.

    Attributes:
        name: Its key or name; "" for a node, a cluster, and a part that has no name of its own.
        owner: The name of the entity's node, service or resource; for a node, its own name.
    """

    name: str = ""
    owner: str = ""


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

    @property
    def identity(self) -> EntityIdentity:
        """The key for matching its findings in baselines, fingerprints and pull requests."""
        node = owning_node(self)
        return EntityIdentity(self.name, node.name if node else "")

    @property
    def title(self) -> str:
        """Its name as the subject of a finding, if that is not its kind and `name`; else ""."""
        return ""

    def __repr__(self) -> str:
        return f"{type(self).__name__}({self.name!r})"

    def __str__(self) -> str:
        """Return the name, quoted as needed for messages."""
        return quoted_name(self.name)


def owning_node(entity: Entity) -> Entity | None:
    """Return the node that a listener, a setting or a similar part belongs to."""
    node = getattr(entity, "node", None)
    if isinstance(node, Entity):
        return node
    return None


class FieldGroup(Record):
    """Related fields of an entity, which rules read as its own: `cluster.alerts`.

    Custom rules therefore do not depend on the grouping. The entity's field needs a default.
    """


class Part(Entity):
    """An entity that belongs to a cluster and refers back to it."""

    cluster: Cluster = field(init=False)

    def attach(self, cluster: Cluster) -> Self:
        """Set the reference to its cluster, which is created after its parts, and return self."""
        object.__setattr__(self, "cluster", cluster)
        return self
