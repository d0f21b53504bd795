"""The output of named templates, which some charts include thousands of times with one context."""

from kafkalint.core.limits import Budget

_MEMBERS_PER_STEP = 16
"""Passing over a member costs far less than a step of a template."""


class IncludeCache:
    """The output of each named template for `context`, until a template changes that context.

    Attributes:
        outputs: The text by the template's name. `clear` replaces this dictionary, so a template
            that changes the context while it runs stores its text in one that is no longer used.
    """

    def __init__(self, context: object, budget: Budget) -> None:
        self.context = context
        self.outputs: dict[str, str] = {}
        self._budget = budget
        self._parts: dict[int, object] = {}  # Keeping the objects alive keeps their ids unique.

    def clear(self) -> None:
        """Discard all output."""
        self.outputs = {}

    def record_change(self, changed: object) -> bool:
        """Discard all output if a changed map is part of the context, and return whether it is.

        Raises BudgetExceeded.
        """
        self._register(self.context)
        if id(changed) not in self._parts:
            return False
        self.clear()
        del self._parts[id(changed)]
        self._register(changed)  # It may have new members.
        return True

    def _register(self, data: object) -> None:
        pending = [data]
        while pending:
            part = pending.pop()
            if isinstance(part, dict | list) and id(part) not in self._parts:
                self._budget.spend(1 + len(part) // _MEMBERS_PER_STEP)
                self._parts[id(part)] = part
                # No template reads these values, which a map of the context could record.
                pending.extend(dict.values(part) if isinstance(part, dict) else part)
