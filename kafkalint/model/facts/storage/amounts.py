"""Human-readable durations and sizes."""

_TIMES = (("day", 86_400_000), ("hour", 3_600_000), ("minute", 60_000), ("second", 1000))
_SIZES = (("TiB", 1 << 40), ("GiB", 1 << 30), ("MiB", 1 << 20), ("KiB", 1 << 10))


def format_duration(milliseconds: int) -> str:
    """Return the time in the largest unit that divides it: "7 days"."""
    for unit, size in _TIMES:
        if milliseconds and milliseconds % size == 0:
            number = milliseconds // size
            return f"{number} {unit}{'' if number == 1 else 's'}"
    return f"{milliseconds} ms"


def format_bytes(size: int, *, is_short: bool = False) -> str:
    """Return the size in a readable unit: "1.5 GiB" or "2.0 GiB", which in short is "2 GiB"."""
    for unit, unit_size in _SIZES:
        if size >= unit_size:
            decimals = 0 if is_short and size % unit_size == 0 else 1
            return f"{size / unit_size:.{decimals}f} {unit}"
    return f"{size:.0f} bytes"
