"""The result of the `check` fixture, which checks a pull request."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass


@dataclass(frozen=True)
class Result:
    status: int
    new_rules: set[str]
    effects: list[tuple[str, str]]
    comment: str
    changes: Sequence[Mapping[str, object]]


Check = Callable[..., Result]
