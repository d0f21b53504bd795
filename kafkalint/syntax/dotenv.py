"""Parser for env files in Docker Compose syntax.

Like compose-go, it accepts `KEY: value` and multi-line quoted values. `docker run --env-file` and
Compose's `format: raw` use a simpler syntax.
"""

import re

from kafkalint.core.errors import SyntaxProblem
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.syntax.properties import Property, check_entries
from kafkalint.syntax.text import Lines, Text, check_size

MAX_CHARACTERS = 1_000_000

_STATEMENT = regex(
    r"(?:\s|#[^\n]*+)*+(?P<begin>)(?:export\s+)?(?P<name>[^=:\n]*)(?P<sign>[=:][^\S\n]*)?"
)
"""Blanks and comments, and what stands before a value."""
_RAW = regex(r"(?m)^[^\S\n]*+(?P<name>[^\s#=][^=\r\n]*+)(?P<sign>=?)(?P<value>[^\r\n]*+)")
_BAD_CHARACTER = regex(r"[^\w.\-\[\] \t\v\f\r\x85\xa0]")
_QUOTED = {
    quote: regex(rf"{quote}([^\\{quote}]*(?:\\.[^\\{quote}]*)*){quote}", re.DOTALL)
    for quote in ("'", '"')
}
_ESCAPED = regex(r"\\(.)", re.DOTALL)
_ESCAPE = regex(r'\\([abcfnrtv$"\\]|0\d{0,3})')
_ESCAPES = dict(zip('abfnrtv"\\', '\a\b\f\n\r\t\v"\\', strict=True)) | {"$": "$$"}


def read(text: Text) -> list[Property]:
    """Parse the variables in order, keeping duplicates (Compose uses the last).

    Nothing is interpolated: that is for the caller, with `$$` for a dollar sign, in every
    value but a single-quoted one. Raises SyntaxProblem as Compose does, and LimitExceeded.
    """
    check_size(text, MAX_CHARACTERS)
    lines = Lines(text)
    content = text.content
    variables: list[Property] = []
    position = 0
    while (match := _STATEMENT.match(content, position)) and match.start("begin") < len(content):
        name = match["name"].rstrip()
        start = match.start("name")
        behind = match.end("name")
        bad = _BAD_CHARACTER.search(name)
        if bad or " " in name:
            index, what = (
                (bad.start(), repr(bad[0])) if bad else (name.index(" "), phrase("syntax.space"))
            )
            raise _problem(lines, start + index, phrase("syntax.character-in-name", character=what))
        if not match["sign"]:
            end = start + len(name)
            places = lines.origin(start, end), lines.origin(end, end)
            variables.append(Property(name, "", *places, "", False))
            position = behind
        else:
            value, first, last, position, quote = _value(lines, match.end())
            whole = lines.origin(start, max(position if quote else last, behind + 1))
            variables.append(Property(name, value, whole, lines.origin(first, last), quote))
        check_entries(text, len(variables))
    return variables


def read_raw(text: Text) -> list[Property]:
    """Parse a `format: raw` env file: one literal variable per line."""
    check_size(text, MAX_CHARACTERS)
    lines = Lines(text)
    variables: list[Property] = []
    for line in _RAW.finditer(text.content):
        places = lines.origin(line.start("name"), line.end()), lines.origin(*line.span("value"))
        variables.append(Property(line["name"], line["value"], *places, "'", bool(line["sign"])))
        check_entries(text, len(variables))
    return variables


def _value(lines: Lines, start: int) -> tuple[str, int, int, int, str]:
    """Parse a value and return (text, start, end, next offset, quote)."""
    content = lines.text.content
    quote = content[start : start + 1]
    if quote not in _QUOTED:
        end = content.find("\n", start)
        end = len(content) if end < 0 else end
        value = content[start:end].partition(" #")[0].rstrip()
        return value, start, start + len(value), end, ""
    match = _QUOTED[quote].match(content, start)
    if match is None:
        raise _problem(lines, start, phrase("syntax.unclosed", quote=quote))
    value = _ESCAPED.sub(lambda m: quote if m[1] == quote else m[0], match[1])
    value = _ESCAPE.sub(_unescape, value) if quote == '"' else value
    return value, *match.span(1), match.end(), quote


def _problem(lines: Lines, index: int, message: Reason) -> SyntaxProblem:
    line, column, _, _ = lines.span(index, index)
    return SyntaxProblem(
        phrase("syntax.env-file", problem=message),
        path=lines.text.path,
        line=line,
        column=column,
        remedy="Write one NAME=value per line; comments start with #.",
    )


def _unescape(match: re.Match[str]) -> str:
    """Decode a double-quoted escape; a dollar sign becomes `$$` to prevent interpolation."""
    escape = match[1]
    if escape[0] != "0":
        return _ESCAPES.get(escape, match[0])
    digits = escape[1:]
    if re.fullmatch("[0-3][0-7]{2}", digits):
        return chr(int(digits, 8))
    return f"\\{digits}"
