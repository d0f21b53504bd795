r"""Escapes of YAML, JSON and HCL, undone without parsing.

A search for words must not miss what they spell: `"\x6bafka"` is kafka to every tool.
"""

import re
from base64 import b64decode
from collections.abc import Iterable

from kafkalint.core.regex import regex
from kafkalint.core.word_patterns import lower_case

_ESCAPE = regex(rb"\\(?:x([2-7][0-9a-fA-F])|u00([2-7][0-9a-fA-F])|U000000([2-7][0-9a-fA-F])|(/))")
_FOLD = regex(rb"\\\r?\n[ \t]*")
_TAG = regex(rb"![\w<:.,%]{0,80}(?:binary|%[0-9a-fA-F]{2})")
"""Any spelling of the tag `tag:yaml.org,2002:binary`."""
_DIGITS = regex(rb"(?<![A-Za-z0-9+/])[A-Za-z0-9+/]{4,}")
_BINARY = regex(rb"[!:]binary\W*([A-Za-z0-9+/\s]*)")


def unescaped(content: bytes) -> bytes:
    """Decode ASCII escapes and `!!binary` values so that the content can be searched.

    A second copy with continuation lines joined is appended, because only a parser can decide
    whether a trailing backslash continues a line or ends a comment.
    """
    if b"\\" in content:
        content = _ESCAPE.sub(_character, content)
        if b"\\\n" in content or b"\\\r" in content:
            content += b"\n" + _FOLD.sub(b"", content)
    if b"!" not in content or not _TAG.search(content):
        return content
    # An anchor, a comment or a line break may stand between the tag and its digits.
    words = map(_decode_unpadded_base64, _DIGITS.findall(content))
    return b"\n".join([_BINARY.sub(_decoded, content), *words])


def has_keyword[AnyStr: (bytes, str)](content: AnyStr, keywords: Iterable[AnyStr]) -> bool:
    """Search for lower-case words in any case, many times as fast as a regular expression."""
    lower = lower_case(content)
    return any(word in lower for word in keywords)


def _character(escape: re.Match[bytes]) -> bytes:
    return escape[4] or bytes.fromhex(escape[escape.lastindex or 1].decode())


def _decoded(value: re.Match[bytes]) -> bytes:
    """Return the decoded content of a `!!binary` value, followed by its original text."""
    return b" %b %b" % (_decode_unpadded_base64(b"".join(value[1].split())), value[0])


def _decode_unpadded_base64(digits: bytes) -> bytes:
    whole = len(digits) - (len(digits) % 4 == 1)
    return b64decode(digits[:whole] + b"==")
