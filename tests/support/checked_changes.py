"""The types of the fixture that runs `kafkalint check --since` on a pull request."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass


@dataclass(frozen=True)
class ChangeResult:
    """The result of checking a pull request.

    Attributes:
        new_rules: The rule ids of the findings that the pull request introduces.
        effects: The effect (such as "deletes-data") of each change, and the object that it affects.
        comment: The Markdown report.
        changes: The `changes` of the JSON report.
    """

    status: int
    new_rules: set[str]
    effects: list[tuple[str, str]]
    comment: str
    changes: Sequence[Mapping[str, object]]


type CheckChange = Callable[..., ChangeResult]
