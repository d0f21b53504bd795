"""Convert YAML scalars to text, durations, sizes and numbers as Compose does."""

from __future__ import annotations

from kafkalint.core.regex import regex
from kafkalint.syntax.tree_node import Scalar

_INTEGER = regex(r"[-+]?(?:0[xX][0-9a-fA-F_]+|0[oO][0-7_]+|0[bB][01_]+|[0-9][0-9_]*)\Z")
_FLOAT = regex(r"[-+]?(?:[0-9][0-9_]*\.[0-9_]*|\.[0-9]+)(?:[eE][-+]?[0-9]+)?\Z")
_TRUE = frozenset({"true", "True", "TRUE"})
_FALSE = frozenset({"false", "False", "FALSE"})
_DURATION = regex(r"(?<![0-9.])([0-9]{0,18}\.?[0-9]{1,18})(ns|us|µs|ms|s|m|h)")
_SECONDS = {"ns": 1e-9, "us": 1e-6, "µs": 1e-6, "ms": 1e-3, "s": 1.0, "m": 60.0, "h": 3600.0}
_SIZE = regex(r"(?i)\s*([0-9]{0,18}\.?[0-9]{1,18})\s*([kmgtp]?)i?b?\s*\Z")
_BYTES = {"": 1, "k": 2**10, "m": 2**20, "g": 2**30, "t": 2**40, "p": 2**50}


def stringified(scalar: Scalar) -> str:
    """Return a scalar's text with unquoted numbers and booleans normalised as in Compose."""
    text = scalar.text
    if scalar.style or scalar.tag or not text or text[0] not in "+-.0123456789tTfF":
        return text
    if text in _TRUE:
        return "true"
    if text in _FALSE:
        return "false"
    if text.isdecimal() and text[0] != "0":
        return text
    if _INTEGER.match(text):
        return _integer(text)
    if _FLOAT.match(text):
        return _float(text)
    return text


def _integer(text: str) -> str:
    digits = text.replace("_", "")
    sign, body = (digits[0], digits[1:]) if digits[0] in "+-" else ("", digits)
    octal = len(body) > 1 and body[0] == "0" and body.isdecimal()
    try:
        number = int(body, 8) if octal else int(body, 0)
        return str(-number if sign == "-" else number)
    except ValueError:
        return text


def _float(text: str) -> str:
    number = float(text.replace("_", ""))
    if number.is_integer() and abs(number) < 1e21:
        return str(int(number))
    return repr(number)


def seconds(text: str) -> float | None:
    """Parse a duration such as "1m30s" into seconds; return None if invalid or unitless."""
    text = text.strip()
    parts = _DURATION.findall(text)
    if not parts or "".join(number + unit for number, unit in parts) != text:
        return None
    return sum(float(number) * _SECONDS[unit] for number, unit in parts)


def size(text: str) -> int | None:
    """Parse a size such as "512m" into bytes; Docker's units are powers of 1024."""
    match = _SIZE.match(text)
    return int(float(match[1]) * _BYTES[match[2].lower()]) if match else None


def boolean(text: str) -> bool | None:
    """Parse a YAML boolean; return None for other text."""
    if text in _TRUE:
        return True
    return False if text in _FALSE else None


def number(text: str) -> int | None:
    """Parse a non-negative integer of at most 11 digits; return None for other text."""
    text = text.strip()
    return int(text) if text.isascii() and text.isdigit() and len(text) < 12 else None
