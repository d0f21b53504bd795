"""Every lazily compiled regular expression is valid, and fast on repetitive input."""

import importlib
import pkgutil
import re
from pathlib import Path
from typing import Any

import pytest
from backtracking import Matcher
from resource_usage import Steps, TooManySteps

import kafkalint
from kafkalint.core.regex import regex
from kafkalint.core.word_patterns import OnLinesWith

pytestmark = pytest.mark.conformance

MODULES = [
    module.name
    for module in pkgutil.walk_packages(kafkalint.__path__, "kafkalint.")
    if not module.name.endswith("__main__")
]


@pytest.mark.parametrize("module", MODULES)
def test_every_pattern_compiles(module: str) -> None:
    for value in vars(importlib.import_module(module)).values():
        value = value.everywhere if isinstance(value, OnLinesWith) else value
        if type(value) is type(regex("")):
            assert isinstance(re.compile(value.pattern, value.flags), re.Pattern)


REPEATED = (
    *("a", "0", "1.", "a.", "a-", "a ", "a,", "a/", "a=", "a: ", " ", "\t", "\n", "a:\n", "---\n"),
    *('"', "'", "\\", '\\"', "{", "{{", "${", "$(", "{%", "(", "[", ":", "@", "a:b@", "--a "),
    *("image: ", "kafka", "listeners", "selector:", "server a", "CN=a,", "eyJ-"),
)
"""Fragments that a hostile file could repeat to cause excessive backtracking."""
BOUNDED = {
    ("kafkalint.syntax.semver", "_HYPHEN_RANGE"),  # at most 512 characters, as in Helm
    ("kafkalint.interpreters.scripts.sed", "_PATTERN_TOKEN"),  # at most `MAX_PATTERN` characters
    ("kafkalint.syntax.hcl.reader", "_DEEP_NESTING"),  # at most 201 levels from each position
}
"""The regular expressions that may look slow, but whose input or repetitions are limited."""


def test_search_is_fast_on_repetitive_input() -> None:
    sources = {
        name: Path(importlib.import_module(name).__file__ or "").read_text(encoding="utf-8")
        for name in MODULES
    }
    everywhere = "\n".join(sources.values())
    slow = []
    for module, source in sources.items():
        for name, value in vars(importlib.import_module(module)).items():
            value = value.everywhere if isinstance(value, OnLinesWith) else value
            searches = re.compile(rf"\b{name}\.(?:search|findall|finditer|subn?|split)\b")
            if (
                isinstance(value, (re.Pattern, type(regex(""))))
                and f"\n{name} = " in source
                and (module, name) not in BOUNDED
                and searches.search(source if name.startswith("_") else everywhere)
            ):
                texts = [text for text in REPEATED if is_slow(value, text)]
                slow += [f"{module}.{name}: {text!r}" for text in texts]
    assert slow == []


@pytest.mark.parametrize(
    ("pattern", "repeated"), [(r"\w+=", "a"), (r"\{\{.*?\}\}", "{{"), ("^(a|aa)+b", "a")]
)
def test_backtracking_pattern_counts_as_slow(pattern: str, repeated: str) -> None:
    assert is_slow(re.compile(pattern), repeated)


def is_slow(pattern: re.Pattern[Any], repeated: str) -> bool:
    """Return whether the steps of a search grow faster than the text."""

    def accelerates(count: int) -> bool:
        short, medium, long = (steps_of(pattern, repeated * count * n) for n in (1, 2, 3))
        return long - medium > 1.1 * (medium - short)

    try:
        # A bounded repetition looks quadratic in a text that is shorter than its bound.
        return all(accelerates(count) for count in (2, 20, 100, 300))
    except TooManySteps:
        return True


def steps_of(pattern: re.Pattern[Any], text: str) -> int:
    subject: Any = text.encode() if isinstance(pattern.pattern, bytes) else text
    steps = Steps(limit=1000 * len(text))
    spans = list(Matcher(pattern, subject, steps.spend).spans())
    # The count is valid only if the matcher agrees with `re`.
    assert spans == [found.span() for found in pattern.finditer(subject)], pattern.pattern
    return steps.count


def test_lazy_pattern_behaves_like_a_compiled_pattern() -> None:
    number = regex(r"(?P<digits>\d+)")
    found = number.search("page 12 of 30")
    assert found is not None and found["digits"] == "12"
    assert number.findall("1, 2") == ["1", "2"]
    assert number.sub("n", "1, 2") == "n, n"
    assert (number.pattern, number.groupindex["digits"]) == (r"(?P<digits>\d+)", 1)
    assert regex(rb"\s", re.MULTILINE).split(b"a b") == [b"a", b"b"]


def test_invalid_pattern_raises_on_first_use() -> None:
    broken = regex("(")
    with pytest.raises(re.error):
        broken.match("")
