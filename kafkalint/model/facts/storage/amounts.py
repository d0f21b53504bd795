"""Human-readable durations and sizes."""

_TIMES = (("day", 86_400_000), ("hour", 3_600_000), ("minute", 60_000), ("second", 1000))


def format_duration(milliseconds: int) -> str:
    """Return the time in the largest unit that divides it: "7 days"."""
    for unit, size in _TIMES:
        if milliseconds and milliseconds % size == 0:
            number = milliseconds // size
            return f"{number} {unit}{'' if number == 1 else 's'}"
    return f"{milliseconds} ms"


def format_bytes(size: int) -> str:
    """Return the size in a readable unit: "1.5 GiB"."""
    amount = float(size)
    units = ["bytes", "KiB", "MiB", "GiB", "TiB"]
    while amount >= 1024 and len(units) > 1:
        amount = amount / 1024
        units = units[1:]
    return f"{amount:.0f} {units[0]}" if units[0] == "bytes" else f"{amount:.1f} {units[0]}"
