"""The control statements of Jinja and of Go templates."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.syntax import template_tags

_OPENINGS = regex(r"\{\{|\{%|\{#")
_WORD = regex(r"[A-Za-z_]*")
_OPENERS = {
    "{%": frozenset(
        "if for macro call filter block raw with autoescape load_yaml load_json load_text".split()
    ),
    "{{": frozenset("if range with define block".split()),
}
CONDITIONAL = frozenset({"if", "for", "macro", "call", "range"})
_OTHER_LANGUAGE = regex(
    r"^[ \t]*(?:<%(?![#=])|</?#[a-z]|\{\{[#^])|\A#jinja2:.*_(?:string|prefix)\b", re.MULTILINE
)
_NAME = regex(r"\w+")
_WRITES_A_COMMENT = regex(r"\|\s*comment\b")  # {{ ansible_managed | comment }}


class Statement(NamedTuple):
    """A control statement or a comment: offsets of its text, and what it does.

    `kind`: "open", "middle", "close", "other" or "comment". `condition` is the expression of
    a Jinja `if`, `elif`, `for` or `set`; `names` are those that it sets itself.
    """

    start: int
    end: int
    kind: str
    word: str
    trims_before: bool
    trims_after: bool
    condition: str = ""
    names: tuple[str, ...] = ()


def is_template(content: str) -> bool:
    """Return whether the text contains template statements or expressions."""
    return "<%=" in content or _OPENINGS.search(content) is not None


def unsupported_syntax_line(content: str) -> int:
    """Return the line of the first unsupported template construct, or 0.

    These are ERB, FreeMarker and Mustache statements, and Ansible headers that override the
    Jinja delimiters.
    """
    match = _OTHER_LANGUAGE.search(content)
    return content.count("\n", 0, match.start()) + 1 if match is not None else 0


def statements(content: str) -> Iterator[Statement]:
    """Yield the control statements and comments of a template in order."""
    for start, end, source in template_tags.closed_tags(content, _OPENINGS):
        opening, body = source[:2], source[2:-2]
        written = body.strip("-+ \t\r\n")
        word = _WORD.match(written)[0]  # type: ignore[index]
        rest = written[len(word) :].strip()
        kind = _kind(opening, word, rest)
        if kind:
            trims = body.startswith("-"), body.endswith("-")
            statement = Statement(start, end, kind, word, *trims)
            yield _with_condition(statement, rest) if opening == "{%" else statement


def _kind(opening: str, word: str, rest: str) -> str:
    """Return a tag's `Statement.kind`, or "". Jinja expressions never start with Go keywords."""
    is_go = opening == "{{"
    if opening == "{#" or (is_go and (rest.startswith("/*") or _WRITES_A_COMMENT.search(rest))):
        return "comment"
    if word == "end" or (word.startswith("end") and not is_go):
        return "close"
    if word == "elif" or (word == "else" and (not rest or rest.startswith("if "))):
        return "" if is_go and word == "elif" else "middle"
    if is_go and (not rest or word not in (*_OPENERS[opening], "template")):
        return ""
    is_block = word in _OPENERS[opening] or (word == "set" and "=" not in rest)
    return "open" if is_block else "other"


def _with_condition(statement: Statement, rest: str) -> Statement:
    """Return a Jinja statement with its condition and the names that it binds."""
    if statement.word in ("if", "elif"):
        return statement._replace(condition=rest)
    if statement.word == "for":
        names, _, items = rest.partition(" in ")
        return statement._replace(condition=items, names=tuple(_NAME.findall(names)))
    if statement.word == "set":
        names, _, value = rest.partition("=")
        return statement._replace(condition=value, names=tuple(_NAME.findall(names)))
    return statement
