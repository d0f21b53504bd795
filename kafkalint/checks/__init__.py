"""Checks: functions that yield every problem of one subject, in the same groups as `rules/`.

A rule file refers to a check by its path below this package, for example `check:
zookeeper.ensemble_config`. Facts that only the rules of one module use are defined in that module.
"""

import importlib
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Any, Never

from kafkalint.core.problems import Problem
from kafkalint.core.values import Undecided, Value
from kafkalint.model import Entity

__all__ = ["Check", "CheckResult", "Problem", "Problems", "check", "find"]


type Problems = Iterator[Problem | Value[object]]
"""The output of a check: problems, and an unknown value for each part that it cannot decide."""


@dataclass(frozen=True)
class CheckResult:
    """The distinct problems of a subject, and the first unknown value that the check needed."""

    problems: tuple[Problem, ...] = ()
    unknown: Value[Never] | None = None

    @property
    def codes(self) -> list[str]:
        """The codes of the problems, in order."""
        return [problem.code for problem in self.problems]


@dataclass(frozen=True)
class Check[E: Entity]:
    """A function that rule files may refer to."""

    function: Callable[[E], Problems]

    def __call__(self, subject: E) -> CheckResult:
        """Run the check. `Undecided` ends it, and keeps the problems that it has yielded."""
        problems: dict[tuple[str, str], Problem] = {}
        unknown = None
        try:
            for result in self.function(subject):
                if isinstance(result, Problem):
                    problems.setdefault((result.code, result.item), result)
                elif result.is_known:
                    raise TypeError("a check must yield problems and unknown values only")
                else:
                    unknown = unknown or result.propagate()
        except Undecided as undecided:
            unknown = unknown or undecided.value
        return CheckResult(tuple(problems.values()), unknown)


def check[E: Entity](function: Callable[[E], Problems]) -> Check[E]:
    """Mark a generator of problems as a check."""
    return Check(function)


def find(path: str) -> Check[Any] | None:
    """Return the check at `group.function` or `group.module.function`, or None."""
    module, _, name = path.rpartition(".")
    for part in module.split("."):
        if not part.isidentifier() or part.startswith("_"):
            return None  # The path comes from a rule file that may not fit its schema.
    try:
        member = getattr(importlib.import_module(f"{__name__}.{module}"), name, None)
    except ModuleNotFoundError:
        return None
    return member if isinstance(member, Check) else None
