"""Whole numbers in untrusted text."""

from __future__ import annotations

from kafkalint.core.regex import regex

_WHOLE = regex(r"[+-]?[0-9]{1,30}")


def whole_number(text: str) -> int | None:
    """The number that `text` writes in decimal digits, None for any other text.

    `int` raises for digits by the thousand, and `str.isdigit` takes "²" for one.
    """
    return int(text) if _WHOLE.fullmatch(text) else None
