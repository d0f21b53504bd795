"""Quoting of untrusted text that is safe in sh, bash, zsh and fish."""

from __future__ import annotations

import shlex
from collections.abc import Iterable

from kafkalint.core.regex import regex

_ESCAPE = regex(r"\\(?=[\\']|\Z)")
"""A backslash that is an escape for fish, even between single quotes."""


def quote(text: str) -> str:
    """Quote text as one shell word. Without quotes, zsh expands `=ls`, and fish `%self`."""
    return "\\\\".join(
        f"'{part}'" if part[:1] in ("=", "%") and shlex.quote(part) == part else shlex.quote(part)
        for part in _ESCAPE.split(text)
    )


def join(words: Iterable[str]) -> str:
    """Return a command line with each word quoted."""
    return " ".join(map(quote, words))
