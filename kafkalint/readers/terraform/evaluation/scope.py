"""Name resolution for expression evaluation."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from kafkalint.core.limits import Budget
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Origin, Value
from kafkalint.interpreters.stacks.resource import Reference
from kafkalint.readers.terraform.evaluation.values import EvaluationError
from kafkalint.syntax.text import Text


class EvaluationContext:
    """The names, files and resources available to expressions; empty in this base class."""

    def __init__(self, budget: Budget | None = None) -> None:
        self.budget = budget or Budget()

    def name(self, root: str, name: str) -> Value[Any]:
        """Resolve `root.name`, such as `var.x`, `local.x`, `module.x` or a resource."""
        raise EvaluationError(phrase("hcl.not-in-scope", name=f"{root}.{name}"))

    def data(self, type_: str, name: str) -> Value[Any]:
        """Resolve the data source `data.<type_>.<name>`."""
        raise EvaluationError(phrase("hcl.not-in-scope", name=f"data.{type_}.{name}"))

    def attribute(self, reference: Reference, name: str) -> Value[Any]:
        """Return an attribute of the referenced resource or module."""
        raise EvaluationError(phrase("hcl.not-in-scope", name=name))

    def function(self, name: str, arguments: Sequence[Value[Any]]) -> Value[Any] | None:
        """Call a function that is not built into Terraform; return None if unsupported."""

    def file(self, path: str) -> Text | None:
        """Return a file's text, or None if it is missing or outside the workspace."""

    def files(self, directory: str, pattern: str) -> list[str] | None:
        """Return the matching files relative to a directory, or None outside the workspace."""

    def record_computed_path(self, pattern: str) -> None:
        """Record a path that is only partly known; `*` stands for any text."""

    def record_omitted_block(self, block: Origin, collection: Value[Any]) -> None:
        """Record a `dynamic` block whose `for_each` is the empty `collection`."""

    def conceal(self, value: Value[Any]) -> None:
        """Register the strings in `value` for redaction."""

    def conceal_places(self, value: Value[Any]) -> None:
        """Register where the parts of a value that is declared as a secret are written."""

    def secrets_in(self, texts: Iterable[str]) -> list[str]:
        """Return the registered secrets that occur in `texts`."""
        return []


class Scope:
    """An evaluation context plus the names bound by `for`, `dynamic`, `count` and `each`."""

    __slots__ = ("names", "world")

    def __init__(
        self, world: EvaluationContext | None = None, names: Mapping[str, Value[Any]] | None = None
    ) -> None:
        self.world = world or EvaluationContext()
        self.names = dict(names or {})

    def with_(self, /, **names: Value[Any]) -> Scope:
        """Return a copy of the scope with additional names."""
        return Scope(self.world, {**self.names, **names})
