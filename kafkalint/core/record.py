"""Base classes that make their subclasses dataclasses with identity equality."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import dataclass_transform


@dataclass_transform(eq_default=False, frozen_default=True, field_specifiers=(field,))
class Record:
    """A frozen dataclass that is compared and hashed by identity."""

    def __init_subclass__(cls) -> None:
        dataclass(frozen=True, eq=False, repr=False)(cls)


@dataclass_transform(eq_default=False, field_specifiers=(field,))
class Syntax:
    """A mutable dataclass with identity equality, for the nodes of syntax trees."""

    def __init_subclass__(cls) -> None:
        dataclass(eq=False, repr=False)(cls)
