"""Words that may be credentials, in text whose meaning kafkalint does not know.

No pattern recognises every password, so this goes the other way: a word is harmless if it has the
form of a number, a name, an address or a path. The limits are our choice.
"""

import re
from collections.abc import Iterable, Iterator

from kafkalint.core.regex import regex
from kafkalint.knowledge.secrets.detection import is_known_key, is_reference_key
from kafkalint.knowledge.secrets.own_wording import is_own_wording
from kafkalint.syntax.comments import possible_comment_start

_SHORTEST = 6
_WORD = regex(r"""(?:\$\{[^{}]*+\}|\{\{[^{}]*+\}\}|[^\s"'`,=])++""")
_REFERENCE = regex(r"\$\{[^{}:]*+\}|\$\{[A-Z_\d]++:?[-?]|\{\{[^{}]*+\}\}|\$[A-Z_][A-Z_\d]*+\b")
_SETTING = regex(
    r"""(?<![\w./-])(?<!\$\{)(?:-D)?([a-z][\w-]*+(?:\.[\w-]++)++|[A-Z][A-Z\d_]{2,}+)"""
    r"""["']?[ \t]*+(?:=|:(?![\d/]))"""
)
"""The key of a property or of an environment variable. Its value reaches to the next one."""
_LEADING_KEY = regex(r"""[ \t#/"'-]*+([\w./-]++)["']?[ \t]*+(?:=(?!=|\s*+\Z)|:(?!\S))""")
_ANNOUNCED = regex(
    r"(?i)(?<![\w.-])(?:pass(?:word|phrase|wd)?|pwd?|log-?in|secret|token|credentials?|api.?key)"
    r"(?:s?\b.{0,40}? is\b|:| ?=) *+(\S.*)"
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
_PLAIN_WORDS = regex(r"[A-Za-z][A-Za-z_-]*+|[A-Za-z]++\d{3,}+")
_CONSTANT = regex(r"[A-Z]++(?:[_-][A-Z]++)++")
_USER_AND_PASSWORD = regex(r"[#/]*+[a-z]++:[A-Za-z]{8,}+")
_PUNCTUATION = "#!&*|%.:;?\\(){}[]<>"


def find(line: str) -> Iterator[re.Match[str]]:
    """Yield the words of a line that may be credentials, except values of Kafka's own settings."""
    start = possible_comment_start(line)
    yield from _in_section(line, 0, start)
    yield from _in_section(line, start, len(line))
    if announced := _ANNOUNCED.search(line, start):
        yield from _WORD.finditer(line, announced.start(1))
    yield from (word for word in _WORD.finditer(line, start) if _USER_AND_PASSWORD.match(word[0]))


def _in_section(line: str, start: int, end: int) -> Iterator[re.Match[str]]:
    """Yield the possible credentials among the values of a line's code, or of its comment."""
    key = ""
    leading = _LEADING_KEY.match(line, start, end)
    if leading and not _SETTING.match(line, leading.start(1), end):
        # The keys of Compose, Kubernetes and Terraform that matter here occur in our own texts.
        key = "" if is_own_wording(leading[1]) else leading[1]
        start = leading.end()
    for setting in _SETTING.finditer(line, start, end):
        yield from _in_value(key, _WORD.finditer(line, start, setting.start()))
        key = setting[1]
        start = setting.end()
    yield from _in_value(key, _WORD.finditer(line, start, end))


def _in_value(key: str, words: Iterable[re.Match[str]]) -> Iterator[re.Match[str]]:
    if not key or not (is_known_key(key) or _CLUSTER_ID_KEY.search(key)):
        may_be_secret_key = bool(key) and not (is_reference_key(key) or key.endswith("Policy"))
        yield from (word for word in words if _may_be_credential(word[0], may_be_secret_key))


def _may_be_credential(word: str, is_under_unknown_key: bool) -> bool:
    is_syntax = word.endswith(":") or _JVM_FLAG.match(word)
    word = _REFERENCE.sub("", word).strip(_PUNCTUATION)
    if is_syntax or len(word) < _SHORTEST or is_own_wording(word):
        return False
    if is_under_unknown_key and _PLAIN_WORDS.fullmatch(word) and not _CONSTANT.fullmatch(word):
        return True  # As the value of a plugin's setting, even a plain word may be its password.
    if _CAPITALIZED_WITH_NUMBER.fullmatch(word):
        return True
    return not all(map(_is_ordinary, _SEPARATORS.split(word)))


def _is_ordinary(part: str) -> bool:
    numbered = _NUMBERED.fullmatch(part)
    return bool(_ORDINARY_PART.fullmatch(part) or (numbered and is_own_wording(numbered[1])))
