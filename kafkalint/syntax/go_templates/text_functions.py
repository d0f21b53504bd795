"""String functions of templates."""

import json
import re
from collections.abc import Callable
from typing import Any

from kafkalint.core.bounded_patterns import PatternError, compile_bounded, matches
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.syntax.go_templates.data import UNKNOWN, Function, is_unresolved, text_of
from kafkalint.syntax.go_templates.map_functions import type_name
from kafkalint.syntax.go_templates.syntax import TemplateError
from kafkalint.syntax.source_map import without_marks

_VERB = regex(r"%([-+ #0]*)(\d*)(?:\.(\d+))?([a-zA-Z%])")
_MAX_WIDTH = 1000  # characters of a number
_LEADING_SPACE_AND_MARKS = regex(r"\s*((?:[\U000f0000-\U0010ffff]\s*)*)")
_LEADING_MARKS = regex(r"[\U000f0000-\U0010ffff]*")
_GROUP = regex(r"\$\{?(\w+)\}?")
_WHITESPACE = regex(r"\s+")
_NOTHING = regex(r"(?!)")


def plain(data: Any) -> str:
    """Format a value without source marks."""
    return without_marks(text_of(data))


def indented(width: int, text: Any) -> str:
    """Indent every line by `width` spaces."""
    pad = " " * int(width)
    return pad + text_of(text).replace("\n", f"\n{pad}")


def quoted(*texts: Any) -> str:
    """Double-quote the non-nil values and join them with spaces."""
    return " ".join(_quoted(text_of(text)) for text in texts if text is not None)


def _quoted(text: str) -> str:
    marks = _LEADING_MARKS.match(text)
    start = marks.end() if marks else 0
    return text[:start] + json.dumps(text[start:], ensure_ascii=False)


def trimmed(text: Any) -> str:
    """Strip surrounding whitespace, keeping source marks."""
    marked = text_of(text).rstrip()
    leading = _LEADING_SPACE_AND_MARKS.match(marked)
    return _WHITESPACE.sub("", leading[1]) + marked[leading.end() :] if leading else marked


def printed(*values: Any) -> str:
    """Concatenate values like Go's `print`, with a space between two non-strings."""
    parts: list[str] = []
    for previous, value in zip((None, *values), values, strict=False):
        if parts and not isinstance(previous, str) and not isinstance(value, str):
            parts.append(" ")
        parts.append("<nil>" if value is None else text_of(value))
    return "".join(parts)


def split(pattern: str, text: str, count: int) -> list[str]:
    """Split text at a regular expression into at most `count` parts; negative means all."""
    if count in (0, 1):
        raise TemplateError(phrase("go-template.empty-split"))
    return pattern_of(pattern, text).split(text, max(count - 1, 0))


def printf(pattern: str, *values: object) -> str:
    """Format values like Go's `printf`. Raises TemplateError for unsupported formats."""
    remaining = iter(values)

    def substitute(match: re.Match[str]) -> str:
        flags, width, precision, verb = match.groups()
        if verb == "%":
            return "%"
        value = next(remaining)
        if set(flags) - {"-"} or verb in "xXoT":
            raise TemplateError(phrase("go-template.unsupported-verb", verb=match[0]))
        text = _formatted(value, verb, precision)
        size = min(int(width or 0), _MAX_WIDTH)
        return text.ljust(size) if "-" in flags else text.rjust(size)

    return _VERB.sub(substitute, pattern)


def _formatted(value: object, verb: str, precision: str | None) -> str:
    """Format a value for one verb, or return Go's error text if the verb does not fit its type."""
    if verb == "v":
        return "<nil>" if value is None else plain(value)
    if verb == "s" and not isinstance(value, (int, float)):
        return "%!s(<nil>)" if value is None else plain(value)
    if verb == "q":
        return json.dumps(plain(value), ensure_ascii=False)
    if verb == "t" or is_unresolved(value):
        return plain(value)
    if verb == "d" and isinstance(value, int):
        return str(int(value))
    if verb in "fFgGe" and isinstance(value, float):
        digits = min(int(precision or 6), _MAX_WIDTH)
        return format(value, f".{digits}{verb}")
    return f"%!{verb}({type_name(value)}={plain(value)})"


def pattern_of(pattern: str, text: str) -> re.Pattern[str]:
    """Compile a pattern to search `text`. Raises TemplateError if it is invalid or too costly."""
    if matches(pattern, text) is False:
        return _NOTHING
    try:
        bounded = compile_bounded(pattern)
    except PatternError as error:
        raise TemplateError(error.reason) from None
    if len(text) > bounded.longest:
        raise TemplateError(phrase("go-template.search-too-long"))
    return bounded.regex


def has_match(pattern: str, text: str) -> bool:
    """Return whether a regular expression matches anywhere in the text."""
    if text.endswith("\n"):
        # Unlike in Go, `$` would also match before a final line break.
        text = f"{text[:-1]}\0"
    is_match = matches(pattern, text)
    if is_match is not None:
        return is_match
    return pattern_of(pattern, text).search(text) is not None


def replaced(pattern: str, text: str, new: str) -> str:
    """Replace all matches of a regular expression, expanding `$1` and `${name}`."""

    def expanded(match: re.Match[str]) -> str:
        return _GROUP.sub(
            lambda group: match[int(group[1]) if group[1].isdigit() else group[1]] or "", new
        )

    return pattern_of(pattern, text).sub(expanded, text)


def first_match(pattern: str, text: str) -> str:
    """Return the first match of a regular expression, or ""."""
    match = pattern_of(pattern, text).search(text)
    return match[0] if match else ""


def all_matches(pattern: str, text: str, count: int) -> list[str]:
    """Return at most `count` matches of a regular expression; negative means all.

    As in Go's `Regexp.FindAllString`, an empty match directly after another match is ignored.
    """
    compiled = pattern_of(pattern, text)
    found: list[str] = []
    position = 0
    previous_end = -1
    while len(found) != count and position <= len(text):
        match = compiled.search(text, position)
        if match is None:
            break
        if match.end() != previous_end:
            found.append(match[0])
        previous_end = match.end()
        position = previous_end if match[0] else previous_end + 1
    return found


def numbered_parts(separator: str, count: int, text: str) -> dict[str, str]:
    """Split text into at most `count` parts named `_0`, `_1` and so on; negative means all."""
    parts = text.split(separator, count - 1) if count else []
    return {f"_{index}": part for index, part in enumerate(parts)}


def joined(separator: str, items: Any) -> str:
    """Join the non-nil items with a separator."""
    texts = items if isinstance(items, list) else [items]
    return separator.join(plain(item) for item in texts if item is not None)


def unless_unknown(function: Callable[[bytes], str]) -> Function:
    """Wrap an encoder or hash function so that unknown input gives UNKNOWN."""
    return lambda text: UNKNOWN if UNKNOWN in text else function(text.encode())
