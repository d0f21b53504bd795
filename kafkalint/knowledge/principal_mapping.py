"""The rules of ssl.principal.mapping.rules, which turn a certificate's subject into a principal.

Source: SslPrincipalMapper, Kafka 2.4 and later. Only the syntax that Java and Python interpret
alike is evaluated.
"""

import re
from functools import lru_cache
from typing import NamedTuple

from kafkalint.core.bounded_patterns import MAX_TEXT, PatternError, compile_for_text
from kafkalint.core.regex import regex

RULES_KEY = "ssl.principal.mapping.rules"
_RULE = regex(
    r" *+(?:DEFAULT|RULE:((?:\\.|[^\\/])*+)/((?:\\.|[^\\/])*+)/([LU]?)) *+(?:, *+|\Z)",
)
_PYTHON_ONLY = regex(r"\(\?P|\\[vbB]|\{(?!\d)|\[\^?\]")
"""Elements of a pattern that Java rejects or interprets differently."""
_REPLACEMENT_PART = regex(r"\$(\d)(?!\d)|\\(.)|[$\\]")
_CAPTURED_ATTRIBUTE = regex(r"\([^()=]*=")
_ANY_TEXT = regex(r"\^?\(?\.[*+]\)?\$?")
_ARBITRARY_SUBJECTS = ("CN=q7", "CN=q7,O=q7", "CN=q7,OU=q7,O=q7,L=q7,ST=q7,C=q7")
"""Common forms of a subject, with values that no rule expects."""
# Our limit on the estimated backtracking steps of all rules for one subject.
_WORK = 4_000_000
# Our limit on the rules that are tried one by one, since each may be slow.
_MAX_FIXED_RULES = 16


class _Rule(NamedTuple):
    """A mapping rule; `pattern` is None for DEFAULT, and `case` is "L", "U" or ""."""

    pattern: str | None
    replacement: str
    case: str


@lru_cache(maxsize=256)
def mapped_name(rules: str, subject: str) -> str | None:
    """Return the principal name for a subject; "" if no rule applies, and None if it is unknown."""
    parsed = _parse(rules)
    if not parsed or not _is_printable_ascii(subject):
        return None
    for rule in parsed:
        if rule.pattern is None:
            return subject
        try:
            pattern = compile_for_text(rule.pattern, subject, _WORK // len(parsed))
        except PatternError:
            return None
        if pattern.fullmatch(subject):
            return _apply(rule, pattern, subject)
    return ""


def fixed_names(rules: str) -> tuple[str, ...]:
    """Return the names that the rules assign; none if a rule copies from the subject.

    The rules after one that accepts arbitrary subjects are taken as unused.
    """
    parsed = _parse(rules)
    names: list[str] = []
    for rule in parsed[:_MAX_FIXED_RULES]:
        if rule.pattern is None or _REPLACEMENT_PART.search(rule.replacement):
            return ()
        text = f"RULE:{rule.pattern}/{rule.replacement}/{rule.case}"
        for subject in _ARBITRARY_SUBJECTS:
            if name := mapped_name(text, subject):
                return (*names, name)
        names.append(_in_case(rule.replacement, rule.case))
    return tuple(names) if len(names) == len(parsed) else ()


def name_of_every_subject(rules: str) -> str:
    """Return the name that the first rule gives to every subject, or ""."""
    parsed = _parse(rules)
    if not parsed or not _ANY_TEXT.fullmatch(parsed[0].pattern or ""):
        return ""
    return next(iter(fixed_names(rules)), "")


def may_produce(rules: str, subject: str) -> bool:
    """Return whether a rule may turn another subject into this one.

    That needs a rule that writes as many attributes, or that copies attributes with their names.
    """
    for rule in _parse(rules):
        if rule.pattern is None or rule.case == "L":  # Attribute names are in upper case.
            continue
        if rule.replacement.count("=") == subject.count("="):
            return True
        if _copies_attributes(rule, subject):
            return True
    return False


def _copies_attributes(rule: _Rule, subject: str) -> bool:
    if _CAPTURED_ATTRIBUTE.search(rule.pattern or ""):
        return True
    name = mapped_name(f"RULE:{rule.pattern}/{rule.replacement}/", subject) or ""
    first_part = name.partition(",")[0]
    return "=" in first_part and name.count("=") > rule.replacement.count("=")


def _parse(rules: str) -> list[_Rule]:
    """Return the rules, or an empty list if any of them is outside the supported syntax."""
    if len(rules) > MAX_TEXT or not _is_printable_ascii(rules):
        return []
    parsed = []
    position = 0
    while position < len(rules):
        match = _RULE.match(rules, position)
        if match is None or _PYTHON_ONLY.search(match[1] or ""):
            return []
        parsed.append(_Rule(*match.groups()))
        position = match.end()
    return parsed


def _is_printable_ascii(text: str) -> bool:
    return text.isascii() and text.isprintable()


def _apply(rule: _Rule, pattern: re.Pattern[str], subject: str) -> str | None:
    """Return the result of Java's replaceAll, if its first match is the whole subject."""
    first = pattern.match(subject)
    if first is None or first.end() < len(subject):
        return None
    for part in _REPLACEMENT_PART.finditer(rule.replacement):
        is_group = part[1] is not None and int(part[1]) <= pattern.groups
        if not is_group and part[2] is None:
            return None

    name = _expand(rule.replacement, first)
    if empty_match := pattern.match(subject, len(subject)):
        name += _expand(rule.replacement, empty_match)
    return _in_case(name, rule.case) or None


def _in_case(name: str, case: str) -> str:
    if not case:
        return name
    return name.lower() if case == "L" else name.upper()


def _expand(replacement: str, match: re.Match[str]) -> str:
    return _REPLACEMENT_PART.sub(lambda part: part[2] or match[int(part[1])] or "", replacement)
