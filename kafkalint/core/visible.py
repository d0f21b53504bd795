"""Escaping of untrusted text, so that it cannot control a terminal, a CI job or a viewer."""

import unicodedata
from typing import Any

from kafkalint.core.regex import regex

_EMOJI = r"\u2190-\u2bff\ufe0f\U0001f000-\U0001faff"
_UNSEEN = regex(
    r"[\x00-\x1f\x7f-\x9f"  # control characters
    r"\u200b\u200c\u200e\u200f\u2028-\u202e\u2060-\u206f\u061c\ufeff\ufff9-\ufffb"  # direction
    r"\xad\u034f\u115f\u1160\u17b4\u17b5\u180b-\u180f\u2800\u3164\uffa0\ufe00-\ufe0d"  # no width
    r"\U0001bca0-\U0001bca3\U0001d173-\U0001d17a"  # formats of shorthand and music
    r"\ud800-\udfff\ue000-\uf8ff\ufffe\uffff\U000e0000-\U0010ffff]"  # none, private ones, tags
    rf"|(?<![{_EMOJI}])\u200d|\u200d(?![{_EMOJI}])"  # it joins emoji, and hides elsewhere
    r"|(?<![^\x00-\"$-)+-/:-\x7f])[\ufe0e\ufe0f]"  # they choose a look for emoji, and keys (#*0-9)
    # Commands to the machines that run CI jobs: "##[error]" anywhere, "::error::" at the beginning
    # of a line, where wrapping may put it. "::ffff:10.0.0.1" is none.
    r"|(?<=#)#(?=\w{0,20}\[)|(?<!\S):(?=:[A-Za-z-]{0,20}[g-zG-Z])"
)

_LIKE_ADVICE = regex(
    r"(?i)\s*+[^\x00-\x7f\w\s\u2026]{0,9}"  # such as marks that take no room
    r"(?:[\u2190-\u21ff\u2794-\u27ff]|(?:[$#%>]|(?:why|fix|next|이유|조치|다음):?)\s)"
)
_QUARTERS = regex("[0-9a-f]{4}")


def visible(text: str, keep: str = "") -> str:
    """Escape control, bidirectional and invisible characters, except those in `keep`.

    CI commands such as "##[error]" get one character escaped. Letters and emoji are unchanged.
    """
    rest = text.replace("\n", " ") if "\n" in keep else text
    if rest.isascii() and rest.isprintable() and "##" not in text and "::" not in text:
        return text
    return _UNSEEN.sub(
        lambda match: match[0] if match[0] in keep else _escape(match[0]),
        text,
    )


def named_character(character: str) -> str:
    """Return a character as in "U+00A0 (no-break space)"."""
    return f"U+{ord(character):04X} ({unicodedata.name(character, 'control character').lower()})"


def escape_line_start(text: str) -> str:
    """Prefix an ellipsis to text that starts like a command or a fix in a report."""
    return f"…{text.lstrip()}" if _LIKE_ADVICE.match(text) else text


def visible_name(text: str) -> str:
    """Escape an untrusted name or path that may start a line."""
    return escape_line_start(visible(text))


def visible_json(text: str) -> str:
    """Return equivalent JSON in which control and invisible characters are escaped."""
    return _UNSEEN.sub(
        lambda match: (
            match[0] if match[0] == "\n" else _QUARTERS.sub(r"\\u\g<0>", _utf16(match[0]))
        ),
        text,
    )


def _utf16(character: str) -> str:
    return character.encode("utf-16-be").hex()


def _escape(character: str) -> str:
    if "\uf780" <= character <= "\uf7ff":  # It stands for a byte that is not UTF-8.
        return "\N{REPLACEMENT CHARACTER}"
    return f"\\x{ord(character):02x}" if character in "#:" else ascii(character)[1:-1]


def visible_texts(data: Any) -> Any:
    """Apply `visible` to every string in JSON-like data, keeping line breaks and tabs."""
    if isinstance(data, str):
        return visible(data, keep="\n\t")
    if isinstance(data, dict):
        return {key: visible_texts(value) for key, value in data.items()}
    return [visible_texts(item) for item in data] if isinstance(data, (list, tuple)) else data
