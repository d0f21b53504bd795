"""Sizes and durations as Docker and Compose write them."""

from kafkalint.core.regex import regex

_SIZE = regex(r"(?i)\s*([0-9]{0,18}\.?[0-9]{1,18})\s*([kmgtp]?)i?b?\s*\Z")
_BYTES = {"": 1, "k": 2**10, "m": 2**20, "g": 2**30, "t": 2**40, "p": 2**50}
_DURATION = regex(r"(?<![0-9.])([0-9]{0,18}\.?[0-9]{1,18})(ns|us|µs|ms|s|m|h)")
_SECONDS = {"ns": 1e-9, "us": 1e-6, "µs": 1e-6, "ms": 1e-3, "s": 1.0, "m": 60.0, "h": 3600.0}


def parse_size(text: str) -> int | None:
    """Parse a size such as "512m" into bytes; Docker's units are powers of 1024."""
    match = _SIZE.match(text)
    return int(float(match[1]) * _BYTES[match[2].lower()]) if match else None


def parse_duration(text: str) -> float | None:
    """Parse a duration such as "1m30s" into seconds; return None if invalid or unitless."""
    text = text.strip()
    parts = _DURATION.findall(text)
    if not parts or "".join(number + unit for number, unit in parts) != text:
        return None
    return sum(float(number) * _SECONDS[unit] for number, unit in parts)
