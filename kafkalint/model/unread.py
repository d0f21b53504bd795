"""Inputs of a deployment that were not evaluated."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class UnreadInput:
    """A start script, template branch or file that can override values that were read.

    The engine reports nothing as broken that depends on such a value. An input that can only add
    settings is not one of these: `Node.partial` makes those settings unknown.

    Attributes:
        reason: What was not evaluated: "the start script run.sh is not in these files".
        hint: How to decide the check, in the imperative.
        keys: The settings of a node that it can override; None for all, including defaults.
    """

    reason: str
    hint: str = "use `kafkalint live`"
    keys: frozenset[str] | None = None
