"""What names stand for where an expression is evaluated, and what evaluating may cost."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from kafkalint.core import budget
from kafkalint.core.budget import BudgetExceeded
from kafkalint.core.values import Value
from kafkalint.readers.cloud.resource import Reference
from kafkalint.readers.cloud.terraform.evaluation.values import EvaluationError
from kafkalint.syntax.text import Text

MAX_DEPTH = 1_000
MAX_WEIGHT = 100_000


class Budget(budget.Budget):
    """What is left of the work that one root module may take."""

    __slots__ = ("_weights", "depth")

    def __init__(self) -> None:
        super().__init__()
        self.depth = 0
        self._weights: dict[int, tuple[object, int]] = {}

    def weigh(self, value: Value[Any]) -> int:
        """How many values there are inside `value`, those that it holds twice counted twice.

        A few lines of locals can refer to each other until they are too large to traverse.
        Raises BudgetExceeded for more than anything honest.
        """
        data = value.data
        if not isinstance(data, (tuple, dict)):
            return 1
        stack: list[Any] = [data]
        while stack:
            here = stack[-1]
            inner = here.values() if isinstance(here, dict) else here
            held = [one.data for one in inner if isinstance(one.data, (tuple, dict))]
            unweighed = [one for one in held if id(one) not in self._weights]
            if unweighed:
                stack += unweighed
                continue
            weight = len(here) + sum(self._weights[id(one)][1] for one in held)
            if weight > MAX_WEIGHT:
                raise BudgetExceeded("expands to too many values")
            self._weights[id(here)] = (here, weight)  # kept, or another may get its id
            stack.pop()
        return self._weights[id(data)][1]


class Surroundings:
    """What there is beyond an expression: names, files, resources. Here there are none."""

    def __init__(self, budget: Budget | None = None) -> None:
        self.budget = budget or Budget()

    def name(self, root: str, name: str) -> Value[Any]:
        """`var.name`, `local.name`, `module.name`, `path.name`, `terraform.name`, `type.name`."""
        raise EvaluationError(f"{root}.{name} cannot be used here")

    def data(self, type_: str, name: str) -> Value[Any]:
        """`data.type.name`"""
        raise EvaluationError(f"data.{type_}.{name} cannot be used here")

    def attribute(self, reference: Reference, name: str) -> Value[Any]:
        """`name` of the resource or module that a reference to the whole of it stands for."""
        raise EvaluationError(f"{name} cannot be used here")

    def function(self, name: str, arguments: Sequence[Value[Any]]) -> Value[Any] | None:
        """What a function returns that Terraform does not have; None where that is unknown."""

    def file(self, path: str) -> Text | None:
        """A file that a function names; None where there is none, or where it is not ours."""

    def files(self, folder: str) -> list[str] | None:
        """The names of the files in `folder`; None where it is not ours."""

    def conceal(self, value: Value[Any]) -> None:
        """Never show the texts in `value`, whatever becomes of them."""

    def secrets_in(self, texts: Iterable[str]) -> list[str]:
        """The secrets that `texts` hold, whole."""
        return []


class Scope:
    """Surroundings, and the names that `for`, `dynamic`, `count` and `each` add to them."""

    __slots__ = ("names", "world")

    def __init__(
        self, world: Surroundings | None = None, names: Mapping[str, Value[Any]] | None = None
    ) -> None:
        self.world = world or Surroundings()
        self.names = dict(names or {})

    def with_(self, **names: Value[Any]) -> Scope:
        """The same with more names."""
        return Scope(self.world, {**self.names, **names})
