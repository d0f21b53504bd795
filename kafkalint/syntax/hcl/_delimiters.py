"""Offset-preserving workarounds for bugs in the tree-sitter HCL grammar.

The scanner loses an interpolation that directly follows a prefix of the heredoc delimiter
(`NODE${x}` with EOT), so such delimiters are replaced. It also mishandles exponents and `$$${`.
Only the grammar sees the rewritten source; all text is taken from the original.
"""

from __future__ import annotations

import re

from kafkalint.core.regex import regex

_OPENED = regex(r"<<-?[ \t]*([^\W\d][\w-]*)[ \t\r]*$", re.MULTILINE)
_FILLED = regex(r"(\S)[ \t]*(?=[$%])")
_EXPONENT = regex(r"(?<![\w.])(?<!\w-)\d+(?:\.\d+)?[eE][-+]?\d+")
_ESCAPED = regex(r"([$%])\1\{")
_FOREIGN = regex(r"[^\x00-\x7f]")
_LETTER = regex(r"(?![\x00-\x7f])\w")
_LETTERS = "QZXJKVWYqzxjkvwyABCDEFGHILMNOPRSTUabcdefghilmnoprstu0123456789_"


def for_grammar(source: str) -> str:
    """Rewrite the source as ASCII of the same length that the grammar parses correctly."""
    if not source.isascii():
        source = _FOREIGN.sub("@", _LETTER.sub("_", source.replace("\ufeff", " ")))
    if _EXPONENT.search(source):
        source = _EXPONENT.sub(lambda match: re.sub(r"[-+eE]", "0", match[0]), source)
    if "$${" in source or "%%{" in source:
        source = _ESCAPED.sub("___", source)
    if "<<" not in source:
        return source
    words = {match[1] for match in _OPENED.finditer(source)}
    letters = _free_letters(source)
    if not letters:
        return source
    for number, word in enumerate(sorted(words, key=len, reverse=True)):
        if not _confuses_grammar(source, word):
            continue
        new = letters[number % len(letters)] * len(word)
        at_ends = re.compile(rf"^([ \t]*){word}(?=[ \t\r]*$)", re.MULTILINE)
        opened = re.compile(rf"(<<-?[ \t]*){word}(?=[ \t\r]*$)", re.MULTILINE)
        source = opened.sub(rf"\g<1>{new}", at_ends.sub(rf"\g<1>{new}", source))
    return source


def free_delimiter(content: str) -> str:
    """Return a heredoc delimiter that can safely enclose `content`."""
    letter = (_free_letters(content) or "Q")[0]
    word = letter * 3
    while word in content:
        word += letter
    return word


def unclosed_heredoc(source: str) -> int:
    """Return the offset of the first unterminated heredoc, or -1."""
    for match in _OPENED.finditer(source):
        if not re.compile(rf"^[ \t]*{match[1]}[ \t\r]*$", re.MULTILINE).search(source, match.end()):
            return match.start()
    return -1


def _confuses_grammar(source: str, word: str) -> bool:
    heads = "|".join(word[:end] for end in range(len(word), 0, -1))
    return re.search(rf"(?:{heads}|{word}[ \t]+)[$%]", source) is not None


def _free_letters(source: str) -> str:
    """Return the letters that never precede an interpolation or directive."""
    taken = {match[1] for match in _FILLED.finditer(source)}
    return "".join(letter for letter in _LETTERS if letter not in taken)
