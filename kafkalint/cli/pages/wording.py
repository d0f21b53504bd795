"""Display text for the types, defaults and update modes of Kafka settings."""

from __future__ import annotations

from kafkalint.core.regex import regex
from kafkalint.knowledge.definitions.settings import Definition
from kafkalint.knowledge.definitions.validation import RANGE, choices

_COMMA = regex(r",(?=\S)")
_VERSION = regex(r"\d+\.\d+(\.\d+)?-IV\d+")
_SIMPLE = {"non-empty string": "not empty", "non-null string": "", "non-empty list": "not empty"}
_UPDATES = {
    "read-only": "after a restart",
    "per-broker": "without a restart, per broker",
    "cluster-wide": "without a restart, per broker or cluster-wide",
}
_TIMES = ((86400, "day"), (3600, "hour"), (60, "minute"), (1, "second"))
_SIZES = ((1 << 40, "TiB"), (1 << 30, "GiB"), (1 << 20, "MiB"), (1 << 10, "KiB"))
_UNITS = {"ms": 0.001, "seconds": 1, "secs": 1, "minutes": 60, "hours": 3600}
_LARGEST = {str((1 << bits) - 1) for bits in (31, 63)}


def default(definition: Definition) -> str:
    """Format a setting's default: "604800000 (7 days)", "none", "empty" or "required"."""
    if not definition.has_default:
        return "required"
    if definition.default is None:
        return "none"
    return amount(definition.key, definition.default) if definition.default else "empty"


def amount(key: str, text: str) -> str:
    """Format a value, adding a larger unit ("604800000 (7 days)") or spaces after commas."""
    more = _larger(key, text)
    return f"{text} ({more})" if more else _COMMA.sub(", ", text)


def _larger(key: str, text: str) -> str:
    if text in _LARGEST:
        return "no limit"
    if not text.isdigit() or text == "0":
        return ""
    unit = key.rpartition(".")[2]
    if unit in _UNITS:
        return _duration(int(text) * _UNITS[unit], unit)
    return _size(int(text)) if unit == "bytes" else ""


def _duration(seconds: float, unit: str) -> str:
    for length, name in _TIMES:
        number = seconds / length
        if number >= 1 and number == int(number):
            text = f"{int(number)} {name}{'' if number == 1 else 's'}"
            return "" if text.rstrip("s").endswith(unit.rstrip("s")) else text
    return ""


def _size(number: int) -> str:
    for size, name in _SIZES:
        if number >= size and number * 10 % size == 0:
            return f"{number / size:g} {name}"
    return ""


def describe_type(definition: Definition) -> str:
    """Describe a setting's type and valid values, such as "int, 1 or more"."""
    values = _values(definition)
    if not values:
        return definition.type
    if not choices(definition.valid):
        return f"{definition.type}, {values}"
    return (
        f"{definition.type} of {values}"
        if definition.type == "list"
        else f"{definition.type}: {values}"
    )


def _values(definition: Definition) -> str:
    """Describe the valid values; "" if they are unrestricted."""
    valid = _SIMPLE.get(definition.valid, definition.valid)
    bounds = RANGE.fullmatch(valid)
    if bounds:
        low, high, other = bounds.groups()
        between = f"{low} to {high}" if high else f"{low} or more"
        return f"{between}{' (or -1)' if other else ''}"
    if choices(definition.valid):
        return ", ".join(choices(definition.valid))
    if ", ..., " in valid:
        return valid.strip("[]").replace(", ..., ", " to ")
    return valid.replace("...", "…")


def update(definition: Definition) -> str:
    """Describe whether a change needs a restart; "" for non-broker settings."""
    return _UPDATES.get(definition.update, "")


def changes(before: Definition | None, now: Definition | None) -> list[str]:
    """Describe the differences between two definitions; None means that the setting is absent."""
    if now is None:
        return ["removed"]
    new = _words(now)
    if before is None:
        default_ = f"default {new['default']}" if now.has_default else new["default"]
        return [text for text in (new[""], default_, new["changes apply"]) if text]
    old = _words(before)
    changed = [
        f"{label} {old[label]} → {text}".strip()
        for label, text in new.items()
        if old[label] != text
    ]
    return changed + ["deprecated"] * (now.deprecated and not before.deprecated)


def _words(definition: Definition) -> dict[str, str]:
    """Return the attributes to compare, ignoring defaults that only track the release."""
    is_own = bool(_VERSION.fullmatch(definition.default or ""))
    return {
        "": definition.type if is_own else describe_type(definition),
        "default": "its own version" if is_own else default(definition),
        "changes apply": update(definition),
        "importance": definition.importance,
    }
