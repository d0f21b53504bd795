"""Base classes that make their subclasses dataclasses with identity equality."""

from dataclasses import dataclass, field, fields
from typing import dataclass_transform

_SHOWN_FIELDS = 4


@dataclass_transform(eq_default=False, frozen_default=True, field_specifiers=(field,))
class Record:
    """A frozen dataclass that is compared and hashed by identity."""

    def __init_subclass__(cls) -> None:
        dataclass(frozen=True, eq=False, repr=False)(cls)

    def __repr__(self) -> str:
        """Return the names of its class and its first fields, but no value: it may be a secret."""
        names = [member.name for member in fields(self)]  # type: ignore[arg-type]
        if len(names) > _SHOWN_FIELDS:
            names[_SHOWN_FIELDS:] = ["..."]
        return f"{type(self).__name__}({', '.join(names)})"


@dataclass_transform(eq_default=False, field_specifiers=(field,))
class Syntax:
    """A mutable dataclass with identity equality, for the nodes of syntax trees."""

    def __init_subclass__(cls) -> None:
        dataclass(eq=False, repr=False)(cls)
