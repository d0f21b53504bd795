"""Escaping of untrusted text, so that it becomes no markup, link or mention."""

import re

from kafkalint.core.regex import regex
from kafkalint.core.visible import visible
from kafkalint.knowledge.version_boundaries import artifacts

_SPECIAL = regex(r"([\\`*_{}\[\]()#+!|~-]|(?<=:)/|(?<=www)\.)", re.IGNORECASE)
"""Markdown syntax and the characters that trigger GitHub's autolinks."""
_REFERENCE = regex(r"@|#(?=\d)|(?<=GH\\)-|:(?=[\w+\\-]+:)", re.IGNORECASE)
"""What GitHub turns into a mention, a link to an issue or an emoji, even where it is escaped."""
_PUNCTUATION = regex(r"[^\w\s,.:/]")
_CODE = regex(r"`([^`]+)`")
_MOST = 1000  # characters of one text


def escaped(text: str) -> str:
    """Return the text on one line, with Markdown and HTML escaped."""
    return _without_markup(_one_line(text))


def escaped_prose(text: str) -> str:
    """Escape a sentence like `escaped`, but show what stands between backticks as code.

    The result is not for tables, in which a pipe ends a cell even inside of code.
    """
    parts = _CODE.split(_one_line(text))
    parts[0::2] = map(_without_markup, parts[0::2])
    parts[1::2] = map(_code, parts[1::2])
    return "".join(parts)


def _code(text: str) -> str:
    if "<" in text:  # Inside a block of HTML, a tag counts even between backticks.
        return f"<code>{_without_markup(text)}</code>"
    return f"`{text}`"


def _one_line(text: str) -> str:
    return visible(" ".join(text[:_MOST].split())) + ("…" if len(text) > _MOST else "")


def _without_markup(line: str) -> str:
    line = line.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;")
    line = _REFERENCE.sub(r"\g<0><!-- -->", _SPECIAL.sub(r"\\\1", line))
    return line.replace("$", "<span>$</span>")  # stops GitHub from rendering $…$ as math


def escaped_notice(text: str) -> str:
    """Escape the text of a notice, replacing its punctuation if that needs too much room."""
    is_long = len(escaped(text)) > 3 * _MOST  # escapes must not take the room of other notices
    return escaped_prose(_PUNCTUATION.sub("?", text) if is_long else text)


def escaped_with_links(text: str) -> str:
    """Escape text except for the addresses of known upgrade notes, so files cannot add links."""
    line = escaped_prose(text)
    for url in {artifact.notes for artifact in artifacts().values()}:
        line = line.replace(escaped(url), f"<{url}>")
    return line
