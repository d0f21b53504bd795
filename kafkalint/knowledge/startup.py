"""The conditions on which a start script or a program exits."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

from kafkalint.core.values import Origin


@dataclass(frozen=True)
class StartupError:
    """One precondition of a start script, the JVM or a Kafka client that is not met.

    Attributes:
        kind: The precondition, such as "variable-missing".
        name: The variable, setting, option or path that it applies to.
        details: Further names and numbers, which are the same for each kind.
    """

    kind: str
    name: str
    origins: tuple[Origin, ...]
    details: Mapping[str, object] = field(default_factory=dict)

    def __str__(self) -> str:
        return f"{self.kind} {self.name}".rstrip()
