"""The values of settings that a report may repeat.

Text after a value, a second assignment and the query of a URL can hold a secret that nothing marks
as one. So only values of a few simple shapes are quoted.
"""

from typing import NamedTuple

from kafkalint.core.regex import regex

_MAX_LENGTH = 300
_WORD = r"[\w./:@*+\[\]-]++"
_ITEM = regex(rf"""{_WORD}|"{_WORD}"|'{_WORD}'""")
_QUOTABLE = regex(
    r"""(?x)(?:
        \$\{[^{}]*+\} | \{\{[^{}]*+\}\} | \{%[^{}]*+\} | \$\([^()]*+\) | <[^<>]*+>  # a placeholder
        | ‹[^‹›]*+›  # already redacted
        | \s*+User:(?:[^;\#\n]*[^;\#\s])?  # a principal is a name, and can have spaces and "="
        | \s*+,\s*+  # a list
        | \s++(?=[\w.@:/-]{0,300}:\d{1,5}(?![^\s,]))  # a list of addresses without commas
        | [^\s\#=?]
    )*+"""
)
_SEPARATORS = " \t\r\n#=?;"


class SplitValue(NamedTuple):
    """The value "8 # a comment" as "8", " # " and "a comment"."""

    quotable: str
    separator: str
    remainder: str


def split_value(text: str) -> SplitValue:
    """Split a value where it stops being a word, number, address or path, or a list of them.

    That is at the first "#", "=", "?" or space. A plain value has no remainder.
    """
    match = _QUOTABLE.match(text)
    quotable = match[0] if match else ""
    rest = text.removeprefix(quotable).rstrip()
    remainder = rest.lstrip(_SEPARATORS)
    return SplitValue(quotable, rest.removesuffix(remainder), remainder)


def is_plain_value(text: str) -> bool:
    """Return whether text is a word, number, address or path, or a list of them, on one line.

    The whole text and each item may be in quotes, and a list may be in brackets.
    """
    if len(text) > _MAX_LENGTH:
        return False
    if text[:1] + text[-1:] in ('""', "''", "[]") and _are_plain_items(text[1:-1]):
        return True
    return _are_plain_items(text)


def _are_plain_items(text: str) -> bool:
    items = [item.strip(" ") for item in text.split(",")]
    return all(_ITEM.fullmatch(item) and not _has_credentials(item) for item in items)


def _has_credentials(item: str) -> bool:
    # The order matters: `user:password@host` has them, and the voter `1@host:9093` does not.
    _, _, after_colon = item.partition(":")
    return "@" in after_colon
