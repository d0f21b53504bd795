"""The `until` date in the reason of a suppression, after which it no longer counts."""

from datetime import date

from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.syntax.placeholders import is_filled_in

_UNTIL = regex(r"\buntil (\d{4}-\d\d-\d\d)\b")


def invalid_reason(reason: str) -> Reason:
    """Return why a suppression's reason is invalid (missing or expired), or NO_REASON."""
    until = _earliest_date(reason)
    if not is_filled_in(_UNTIL.sub("", reason)):
        return phrase("suppression.without-reason")
    if not until:
        return NO_REASON
    try:
        is_over = date.fromisoformat(until) < date.today()
    except ValueError:
        return phrase("suppression.invalid-date", date=until)
    return phrase("suppression.expired", date=until) if is_over else NO_REASON


def split_date(reason: str) -> tuple[str, str]:
    """Return a valid reason without its last "until DATE", and its last day or ""."""
    dates = list(_UNTIL.finditer(reason))
    if not dates:
        return reason, ""
    text = reason[: dates[-1].start()].rstrip(" ,;") + reason[dates[-1].end() :]
    return text.strip(" ,;:"), _earliest_date(reason)


def _earliest_date(reason: str) -> str:
    """Return the date of "until DATE", or "". An entry's `until` follows any date in its text."""
    return min((match[1] for match in _UNTIL.finditer(reason)), default="")


def last_day(reason: str) -> str:
    """Return the last day on which a suppression's reason counts, as "2027-01-31"."""
    if invalid_reason(reason):
        return date.min.isoformat()
    _, until = split_date(reason)
    return until or date.max.isoformat()
