"""Inputs of a deployment that were not evaluated."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from kafkalint.core.values import Value, unknown

_IDENTITY = ("process.roles",)
"""Without its role, a node would no longer count as a broker or a controller."""


@dataclass(frozen=True)
class UnreadInput:
    """A script, init container, template, values file or release that was not evaluated.

    Defaults that it can replace are unknown, for findings and for requirements. Explicit values
    that it can override still count, but nothing is reported as broken because of them.

    Attributes:
        reason: What was not evaluated: "the start script run.sh is not in these files".
        hint: How to decide the check, in the imperative.
        keys: The explicit settings of a node that it can override; None for all.
        edited: The settings of a node that it is seen to change.
        default_files: The files of a cluster that only hold defaults for it, such as a chart.
    """

    reason: str
    hint: str = "use `kafkalint live`"
    keys: frozenset[str] | None = None
    edited: frozenset[str] = frozenset()
    default_files: frozenset[str] = frozenset()

    def __str__(self) -> str:
        """Return the reason and the hint."""
        return f"{self.reason}; {self.hint}"

    def applied_to(self, settings: Mapping[str, Value[str]]) -> dict[str, Value[str]]:
        """Return a node's settings without defaults, and with the edited ones unknown.

        A secret is kept, because it is exposed either way.
        """
        return {
            key: unknown(self.reason, *value.origins)
            if key in self.edited and not value.sensitive
            else value
            for key, value in settings.items()
            if not value.is_default or key in _IDENTITY
        }
