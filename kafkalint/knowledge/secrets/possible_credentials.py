"""Words that may be credentials, in text whose meaning kafkalint does not know.

No pattern recognises every password, so this goes the other way: a word is harmless if it has the
form of a number, a name, an address or a path. The limits are our choice.
"""

from __future__ import annotations

import re
from collections.abc import Iterator

from kafkalint.core.regex import regex
from kafkalint.knowledge.secrets.detection import is_known_key, is_reference_key
from kafkalint.knowledge.secrets.lines import COMMENT
from kafkalint.knowledge.secrets.own_wording import is_own_wording

_SHORTEST = 6
_WORD = regex(r"""(?:\$\{[^}]*+\}|\{\{.*?\}\}|[^\s"'`,=])++""")
_REFERENCE = regex(r"\$\{[^}:]*+\}|\$\{[A-Z_\d]++:?[-?]|\{\{.*?\}\}|\$[A-Z_][A-Z_\d]*+\b")
_SETTING = regex(
    r"""(?<![\w./-])(?:-D)?([a-z][\w-]*+(?:\.[\w-]++)++|[A-Z][A-Z\d_]{2,}+)"""
    r"""["']?[ \t]*+(?:=|:(?=\s))"""
)
"""The key of a property or of an environment variable. Its value reaches to the next one."""
_LEADING_KEY = regex(r"""[ \t#/"'-]*+([\w./-]++)["']?[ \t]*+(?:=(?!=|\s*+\Z)|:(?!\S))""")
_ANNOUNCED = regex(
    r"(?i)(?<![\w.-])(?:pass(?:word|phrase|wd)?|pwd?|log-?in|secret|token|credentials?|api.?key)"
    r"(?: is|:| ?=) *+(\S.*)"
)
"""The rest of a comment that says it holds a credential, which may be ordinary words."""
_SEPARATORS = regex(r"[-_./:;@*\\(){}\[\]<>]+")
_ORDINARY_PART = regex(
    r"""(?x) \d*+ | [a-z]++ | [A-Z]++ | (?:[a-z]++|[A-Z]{0,5})(?:[A-Z]{1,5}[a-z]++)++[A-Z]{0,5}
    | \d++[A-Za-z]{1,6}  # an amount with its unit
    | [A-Za-z]{1,3}\d{1,3}[A-Za-z]? | v\d(?:alpha|beta)\d  # a type or a version"""
)
_NUMBERED = regex(r"(?:[a-z]++(?=[A-Z]))?([A-Za-z]++)\d{1,2}[A-Za-z]?")
_JVM_FLAG = regex(r"-X(?:m[sxn]\d|X:[+-])")
_CLUSTER_ID_KEY = regex(r"(?i)cluster.id\Z")
_CAPITALIZED_WITH_NUMBER = regex(r"[A-Z][a-z]++[-_.@]\d++")
_PLAIN_WORDS = regex(r"[A-Za-z][A-Za-z_-]{7,}")
_PUNCTUATION = "#!&*|%.:;?\\(){}[]<>"


def find(line: str) -> Iterator[re.Match[str]]:
    """Yield the words of a line that may be credentials, except values of Kafka's own settings."""
    comment = COMMENT.search(line)
    comment_start = comment.start() if comment else len(line)
    if announced := _ANNOUNCED.search(line, comment_start):
        yield from _WORD.finditer(line, announced.start(1))
    keys = list(_SETTING.finditer(line))
    key_ends = {key.end(1) for key in (*keys, _LEADING_KEY.match(line)) if key}
    for word in _WORD.finditer(line):
        if word.start() + len(word[0].rstrip(":")) in key_ends or _JVM_FLAG.match(word[0]):
            continue
        section = comment_start if word.start() >= comment_start else 0
        earlier = [key[1] for key in keys if section <= key.start() < word.start()]
        if _may_be_credential(word[0], earlier[-1] if earlier else ""):
            yield word


def _may_be_credential(word: str, key: str) -> bool:
    """Return whether a word may be one; `key` is that of its property or variable, or ""."""
    word = _REFERENCE.sub("", word).strip(_PUNCTUATION)
    if len(word) < _SHORTEST or is_own_wording(word):
        return False
    if key and (is_known_key(key) or _CLUSTER_ID_KEY.search(key)):
        return False
    if key and not is_reference_key(key) and _PLAIN_WORDS.fullmatch(word) and not word.isupper():
        return True  # As the value of a plugin's setting, even a plain word may be its password.
    if _CAPITALIZED_WITH_NUMBER.fullmatch(word):
        return True
    return not all(map(_is_ordinary, _SEPARATORS.split(word)))


def _is_ordinary(part: str) -> bool:
    numbered = _NUMBERED.fullmatch(part)
    return bool(_ORDINARY_PART.fullmatch(part) or (numbered and is_own_wording(numbered[1])))
