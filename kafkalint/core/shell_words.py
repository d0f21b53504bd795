"""Quoting of untrusted text that is safe in sh, bash, zsh and fish."""

import shlex
from collections.abc import Iterable

from kafkalint.core.regex import regex

_ESCAPE = regex(r"\\(?=[\\']|\Z)")
"""A backslash that is an escape for fish, even between single quotes."""


def quote(text: str) -> str:
    """Quote text as one shell word that POSIX shells, zsh and fish read alike."""
    # Within single quotes, fish takes these backslashes for escapes.
    return "\\\\".join(map(_quote_part, _ESCAPE.split(text)))


def _quote_part(text: str) -> str:
    quoted = shlex.quote(text)
    if quoted.startswith(("=", "%")):  # Without quotes, zsh expands `=ls`, and fish `%self`.
        return f"'{text}'"
    return quoted


def join(words: Iterable[str]) -> str:
    """Return a command line with each word quoted."""
    return " ".join(map(quote, words))
