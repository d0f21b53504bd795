"""Type conversion for scalars and whole numbers, which the parsers leave as text.

Follows YAML 1.2's core schema and, like Compose and Kubernetes, also accepts YAML 1.1 booleans and
quoted numbers and booleans. Conversions return None for text of another type.
"""

import re

from kafkalint.core.regex import regex
from kafkalint.syntax import properties
from kafkalint.syntax.tree_node import Scalar

_BOOLEANS = {
    **dict.fromkeys(("true", "yes", "on", "y"), True),
    **dict.fromkeys(("false", "no", "off", "n"), False),
}
_INTEGER = regex(r"([-+]?)(?:0x([0-9a-f]{1,16})|0o?([0-7]{1,22})|(\d{1,30}))", re.I)
_NUMBER = regex(r"[-+]?(?:\d{1,30}(?:\.\d{0,30})?|\.\d{1,30})(?:e[-+]?\d{1,2})?", re.I)
_LARGE = regex(r"\d(?:\.\d{1,15})?e\+?\d\d", re.I)
_MAX_EXACT_INTEGER = 2**53  # above this, not every whole number is a float

_WHOLE = regex(r"[+-]?[0-9]{1,30}")


def boolean(scalar: Scalar) -> bool | None:
    """Parse a YAML 1.1 or 1.2 boolean, ignoring case."""
    return _BOOLEANS.get(properties.trimmed(scalar.text).lower())


def text(scalar: Scalar) -> str:
    """Return the trimmed text, expanding Helm's exponent notation (8.64e+07) to an integer."""
    trimmed = properties.trimmed(scalar.text)
    is_large = (
        not scalar.style and _LARGE.fullmatch(trimmed) and float(trimmed) < _MAX_EXACT_INTEGER
    )
    return str(int(float(trimmed))) if is_large else trimmed


def integer(scalar: Scalar) -> int | None:
    """Parse a decimal, hexadecimal or octal integer; 017 is octal, as in YAML 1.1 and Go."""
    match = _INTEGER.fullmatch(_without_separators(scalar))
    if match is None:
        return None
    sign, hexadecimal, octal, decimal = match.groups()
    if hexadecimal:
        value = int(hexadecimal, 16)
    elif octal:
        value = int(octal, 8)
    else:
        value = int(decimal)
    return -value if sign == "-" else value


def number(scalar: Scalar) -> float | None:
    """Parse a finite number."""
    digits = _without_separators(scalar)
    return float(digits) if _NUMBER.fullmatch(digits) else None


def data(scalar: Scalar) -> str | int | float | bool | None:
    """Convert a scalar to the string, number, boolean or None that it represents."""
    if scalar.style:
        return scalar.text
    if scalar.is_null:
        return None
    for parse in (boolean, integer, number):
        typed = parse(scalar)
        if typed is not None:
            return int(typed) if isinstance(typed, float) and typed.is_integer() else typed
    return scalar.text


def is_text(scalar: Scalar) -> bool:
    """Return whether YAML resolves the scalar to a string."""
    if scalar.style or scalar.tag == "!!str":
        return True
    return not scalar.is_null and all(parse(scalar) is None for parse in (boolean, integer, number))


def _without_separators(scalar: Scalar) -> str:
    """Remove digit separators, unless a leading underscore makes the scalar a string."""
    trimmed = text(scalar)
    return trimmed if trimmed.startswith("_") else trimmed.replace("_", "")


def whole_number(text: str) -> int | None:
    """Parse a decimal integer, or return None.

    `int` alone raises for thousands of digits, and `str.isdigit` accepts "²".
    """
    return int(text) if _WHOLE.fullmatch(text) else None


def unsigned_number(text: str) -> int | None:
    """Parse a non-negative integer of at most 11 digits; return None for other text."""
    text = text.strip()
    return int(text) if text.isascii() and text.isdigit() and len(text) < 12 else None
