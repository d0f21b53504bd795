"""The types that a scalar's text can have; the readers leave every scalar untyped.

YAML 1.2's core schema, and what the tools that read these files take beside it: Compose and
Kubernetes accept YAML 1.1's words for booleans, and a number or a boolean in quotes where
they expect one. None is the answer for text of another type.
"""

from __future__ import annotations

import re

from kafkalint.core.regex import regex
from kafkalint.syntax.tree_node import Scalar

_BOOLEANS = {
    **dict.fromkeys(("true", "yes", "on", "y"), True),
    **dict.fromkeys(("false", "no", "off", "n"), False),
}
_INTEGER = regex(r"([-+]?)(?:0x([0-9a-f]{1,16})|0o?([0-7]{1,22})|(\d{1,30}))", re.I)
_NUMBER = regex(r"[-+]?(?:\d{1,30}(?:\.\d{0,30})?|\.\d{1,30})(?:e[-+]?\d{1,2})?", re.I)
_LARGE = regex(r"\d(?:\.\d{1,15})?e\+?\d\d", re.I)
_MOST_EXACT = 2**53  # above this, not every whole number is a float


def boolean(scalar: Scalar) -> bool | None:
    """True or False for the words of either YAML, in any case."""
    return _BOOLEANS.get(scalar.text.strip().lower())


def text(scalar: Scalar) -> str:
    """The text that Kubernetes gets: Helm writes 86400000 as 8.64e+07, which is a number."""
    written = scalar.text.strip()
    is_large = not scalar.style and _LARGE.fullmatch(written) and float(written) < _MOST_EXACT
    return str(int(float(written))) if is_large else written


def integer(scalar: Scalar) -> int | None:
    """A whole number: decimal, 0x1F, 0o17, and 017, which YAML 1.1 and Go take for octal."""
    match = _INTEGER.fullmatch(_without_separators(scalar))
    if match is None:
        return None
    sign, hexadecimal, octal, decimal = match.groups()
    digits, base = (hexadecimal, 16) if hexadecimal else (octal, 8) if octal else (decimal, 10)
    value = int(digits, base)
    return -value if sign == "-" else value


def number(scalar: Scalar) -> float | None:
    """A number, with or without a fraction; infinities and NaN are none."""
    written = _without_separators(scalar)
    return float(written) if _NUMBER.fullmatch(written) else None


def data(scalar: Scalar) -> str | int | float | bool | None:
    """Text, a number, a boolean or nothing, as which a reader of YAML or JSON gets it."""
    if scalar.style or scalar.is_null:
        return scalar.text if scalar.style else None
    for read in (boolean, integer, number):
        typed = read(scalar)
        if typed is not None:
            return int(typed) if isinstance(typed, float) and typed.is_integer() else typed
    return scalar.text


def is_text(scalar: Scalar) -> bool:
    """Whether YAML takes it for a text, and not for a number, a boolean or nothing."""
    if scalar.style or scalar.tag == "!!str":
        return True
    return not scalar.is_null and all(read(scalar) is None for read in (boolean, integer, number))


def _without_separators(scalar: Scalar) -> str:
    """Its text without the underscores between digits; `_1` is text, and stays so."""
    written = text(scalar)
    return written if written.startswith("_") else written.replace("_", "")
