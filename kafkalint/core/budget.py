"""What reading one deployment may cost: a few lines can stand for more than any machine holds."""

from __future__ import annotations

MAX_STEPS = 400_000
MAX_CHARACTERS = 8_000_000


class BudgetExceeded(Exception):
    """Evaluating takes more than anything honest."""


class Budget:
    """What is left of the work that one deployment may take."""

    __slots__ = ("characters", "is_open", "steps")

    def __init__(self) -> None:
        self.steps = MAX_STEPS
        self.characters = MAX_CHARACTERS
        self.is_open = True  # until its exhaustion has been reported

    def spend(self, steps: int = 1) -> None:
        """Raises BudgetExceeded where nothing is left. A negative amount gives nothing back."""
        self.steps -= max(steps, 0)
        if self.steps < 0:
            raise BudgetExceeded("takes too many steps to evaluate")

    def write(self, characters: int) -> None:
        """The same for text that is made."""
        self.characters -= max(characters, 0)
        if self.characters < 0:
            raise BudgetExceeded("expands to too much text")
