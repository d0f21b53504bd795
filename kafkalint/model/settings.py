"""Single settings, and the certificates and secrets in them, as subjects of rules."""

from dataclasses import field

from kafkalint.core.values import Value, absent
from kafkalint.model.entity import Entity, EntityIdentity
from kafkalint.model.nodes import Node


class Setting(Entity):
    """One explicit line of a node's configuration; `name` is its key."""

    node: Node = field(kw_only=True)
    value: Value[str] = field(kw_only=True)

    @property
    def key(self) -> str:
        """The setting's key."""
        return self.name

    @property
    def title(self) -> str:
        """The description in findings."""
        return f"setting {self.name} of {self.node.name}"


class NamedCertificate(Entity):
    """A certificate that a setting or variable of a node or related service names.

    Attributes:
        end: When it expires, in seconds since 1970.
    """

    node: Entity = field(kw_only=True)
    end: Value[float] = field(kw_only=True)

    @property
    def title(self) -> str:
        """The description in findings."""
        return f"setting {self.name} of {self.node.name}"


class Secret(Entity):
    """A password or private key that is readable in the configuration of a node or related service.

    `name` is what it is called there: a variable, or a key of Kafka's. `parts` are the users
    (or "") and the secrets themselves, several where a login configuration holds them.
    """

    owner: Entity = field(kw_only=True)
    value: Value[str] = absent()
    parts: tuple[tuple[str, str], ...] = ()

    @property
    def title(self) -> str:
        """The description in findings."""
        return f"secret {self.name} of {self.owner.name}"

    @property
    def identity(self) -> EntityIdentity:
        """Its key or variable, and the process that has it."""
        return EntityIdentity(self.name, self.owner.name)
