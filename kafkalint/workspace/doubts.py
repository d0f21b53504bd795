"""The inputs that a command may replace, and whether one reading takes them as unknown."""

from collections.abc import Set
from typing import Literal, NamedTuple

from kafkalint.core.values import Origin

type DoubtKind = Literal["applied", "deferred", "contradicting", "open"]


class Doubt(NamedTuple):
    """A line that may give an input of a deployment another value than its files do.

    Attributes:
        deployment: The root module, the inventory or the template.
        name: The input, or "*" for any.
        kind: `applied` makes the input unknown in every ordinary reading. The audit finds out what
            the others would change: `deferred` then withdraws statuses and findings, and so does
            `contradicting`, a literal that differs from what the user supplied. `open`, a word that
            may as well be empty, only withholds met.
        digest: A hash of the value, by which a comparison notices an edit.
    """

    origin: Origin
    deployment: str
    name: str
    kind: DoubtKind
    digest: str = ""


class Doubts:
    """The doubts of one reading. In a `trial`, exactly those doubts apply.

    Attributes:
        found: The doubts about the inputs that the reading used, in order.
    """

    def __init__(self, trial: Set[Doubt] | None = None) -> None:
        self.found: dict[Doubt, None] = {}
        self._trial = trial

    def applies(self, doubt: Doubt) -> bool:
        """Record a doubt, and return whether its input is unknown in this reading."""
        self.found[doubt] = None
        return doubt.kind == "applied" if self._trial is None else doubt in self._trial
