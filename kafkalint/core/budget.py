"""A deterministic limit on evaluating one deployment, since small inputs can expand endlessly."""

from __future__ import annotations

MAX_STEPS = 400_000
MAX_CHARACTERS = 8_000_000


class BudgetExceeded(Exception):
    """The evaluation needs more steps or text than any real deployment."""


class Budget:
    """The steps and characters that the evaluation of one deployment may still use."""

    __slots__ = ("characters", "is_open", "steps")

    def __init__(self) -> None:
        self.steps = MAX_STEPS
        self.characters = MAX_CHARACTERS
        self.is_open = True  # until its exhaustion has been reported

    def spend(self, steps: int = 1) -> None:
        """Count evaluation steps; negative amounts are ignored. Raises BudgetExceeded."""
        self.steps -= max(steps, 0)
        if self.steps < 0:
            raise BudgetExceeded("takes too many steps to evaluate")

    def write(self, characters: int) -> None:
        """Count generated characters. Raises BudgetExceeded."""
        self.characters -= max(characters, 0)
        if self.characters < 0:
            raise BudgetExceeded("expands to too much text")
