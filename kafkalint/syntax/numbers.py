"""Whole numbers in untrusted text."""

from __future__ import annotations

from kafkalint.core.regex import regex

_WHOLE = regex(r"[+-]?[0-9]{1,30}")


def whole_number(text: str) -> int | None:
    """Parse a decimal integer, or return None.

    `int` alone raises for thousands of digits, and `str.isdigit` accepts "²".
    """
    return int(text) if _WHOLE.fullmatch(text) else None
