"""Suggested corrections for values that Kafka rejects."""

from collections.abc import Iterator
from decimal import Decimal

from kafkalint.core.regex import regex
from kafkalint.knowledge.definitions import settings, validation
from kafkalint.knowledge.definitions.unknown_keys import edit_distance

_LONGEST = 80  # longer values are not typos
_EXPONENT = regex(r"\d+(?:\.\d+)?[eE]\+?\d\d?")
_AMOUNT = regex(r"([+-]?[0-9]{1,15}(?:\.[0-9]{1,6})?)\s*([A-Za-z]+)")
_COMMENT = regex(r"(?<!\s)\s*(?:#|//|;|--).*")
_QUOTED = regex(r"""(["'])(.*)\1""")
# Our lists of spellings from other configuration formats, used only to suggest a valid value.
_YES = ("yes", "on", "1", "y", "t", "enabled", "enable")
_NO = ("no", "off", "0", "n", "f", "disabled", "disable")
_UNLIMITED = ("unlimited", "infinite", "infinity", "forever", "none", "never", "max")
_MILLISECONDS = {
    "ms": 1, "s": 1000, "sec": 1000, "secs": 1000, "second": 1000, "seconds": 1000,
    "m": 60_000, "min": 60_000, "mins": 60_000, "minute": 60_000, "minutes": 60_000,
    "h": 3_600_000, "hr": 3_600_000, "hrs": 3_600_000, "hour": 3_600_000, "hours": 3_600_000,
    "d": 86_400_000, "day": 86_400_000, "days": 86_400_000,
    "w": 604_800_000, "week": 604_800_000, "weeks": 604_800_000,
}  # fmt: skip
_BYTES = {
    "b": 1, "byte": 1, "bytes": 1,
    "k": 1024, "kb": 1024, "kib": 1024,
    "m": 1024**2, "mb": 1024**2, "mib": 1024**2,
    "g": 1024**3, "gb": 1024**3, "gib": 1024**3,
    "t": 1024**4, "tb": 1024**4, "tib": 1024**4,
}  # fmt: skip
_UNITS = {"ms": 1, "seconds": 1000, "minutes": 60_000, "hours": 3_600_000}
"""Milliseconds per unit, by key suffix."""


def suggest_value(key: str, text: str, version: str, scope: str = "broker") -> str:
    """Suggest a valid replacement for a rejected value, or return "".

    For example, "3 # three" becomes "3", "yes" becomes "true" and "7d" becomes "604800000".
    """
    definition = settings.definition(key, version, scope)
    if definition is None or len(text) > _LONGEST:
        return ""
    for candidate in _candidates(definition, text.strip()):
        if candidate != text and not validation.rejection_of(key, candidate, version, scope):
            return candidate
    return ""


def is_commented(text: str) -> bool:
    """Return whether a value has a trailing comment."""
    return (
        len(text) <= _LONGEST and bool(_COMMENT.search(text)) and not text.lstrip().startswith("#")
    )


def _candidates(definition: settings.Definition, text: str) -> Iterator[str]:
    """Yield unvalidated corrections in order of preference."""
    bare = _without_punctuation(text)
    if bare:
        yield bare
    word = bare.lower()
    if definition.type == "boolean":
        if word in _YES:
            yield "true"
        elif word in _NO:
            yield "false"
    elif definition.type in ("int", "long", "short"):
        yield from _whole_numbers(definition.key, bare)
    yield from _similar_choices(word, validation.choices(definition.valid))


def _without_punctuation(text: str) -> str:
    """Remove a trailing comment, enclosing quotes and a trailing separator."""
    if is_commented(text):
        text = _COMMENT.sub("", text)
    if quoted := _QUOTED.fullmatch(text):
        text = quoted[2]
    return text.strip().rstrip(";,").strip()


def _similar_choices(word: str, choices: tuple[str, ...]) -> Iterator[str]:
    yield from (choice for choice in choices if choice.lower() == word)
    if len(word) > 3:
        yield from (choice for choice in choices if edit_distance(choice.lower(), word, 2) <= 2)


def _whole_numbers(key: str, text: str) -> list[str]:
    numbers = []
    if text.lower() in _UNLIMITED and key.startswith("log.retention"):
        numbers.append("-1")
    whole, point, fraction = text.partition(".")
    if point and fraction.strip("0") == "" and fraction:
        numbers.append(whole)
    if _EXPONENT.fullmatch(text) and float(text).is_integer():
        numbers.append(str(int(Decimal(text))))
    amount = _AMOUNT.fullmatch(text)
    if amount:
        numbers += _converted(key, amount[1], amount[2])
    return numbers


def _converted(key: str, number: str, unit: str) -> list[str]:
    """Convert an amount to the key's unit; empty unless the result is an integer."""
    suffix = key.rpartition(".")[2]
    if suffix in _UNITS:
        factor = _MILLISECONDS.get(unit.lower(), 0)
        key_factor = _UNITS[suffix]
    elif suffix in ("bytes", "size"):
        factor = _BYTES.get(unit.lower(), 0)
        key_factor = 1
    else:
        return []
    whole, _, fraction = number.partition(".")
    total = round(float(number) * factor) if fraction else int(whole) * factor
    return [str(total // key_factor)] if factor and total % key_factor == 0 else []
