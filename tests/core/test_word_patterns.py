"""A search that runs only where its words are finds what the plain pattern finds.

The texts are the repository's own. Set KAFKALINT_CORPUS to a directory to use its files instead.
"""

import importlib
import os
import pkgutil
import random
import re
from dataclasses import replace
from pathlib import Path

import pytest

import kafkalint
from kafkalint.core.word_patterns import OnLinesWith, lower_case
from kafkalint.knowledge.broker_markers import MARKER_WORDS
from kafkalint.readers.unsupported_formats.catalogue import FORMATS
from kafkalint.readers.unsupported_formats.patterns import compiled_marker

ROOT = Path(__file__).parents[2]
MAX_BYTES = 500_000


def spans(pattern, text) -> list[tuple[int, int]]:
    return [match.span() for match in pattern.finditer(text)]


@pytest.fixture(scope="module")
def contents() -> list[bytes]:
    corpus = os.environ.get("KAFKALINT_CORPUS")
    directories = [Path(corpus)] if corpus else [ROOT / "examples", ROOT / "rules/containers"]
    paths = [path for directory in directories for path in directory.rglob("*")]
    if not corpus:
        paths += (ROOT / "tests/readers").glob("test_unsupported_formats.py")
        paths += (ROOT / "tests/reporters").glob("test_redaction.py")
    files = (path for path in paths if path.is_file() and path.stat().st_size < MAX_BYTES)
    return [path.read_bytes() for path in files]


def all_patterns() -> list[OnLinesWith]:
    patterns = [compiled_marker(marker) for marker in MARKER_WORDS]
    for module in pkgutil.walk_packages(kafkalint.__path__, "kafkalint."):
        if not module.name.endswith("__main__"):
            members = vars(importlib.import_module(module.name)).values()
            patterns += [member for member in members if isinstance(member, OnLinesWith)]
    return patterns


@pytest.mark.conformance
def test_no_pattern_loses_a_match(contents: list[bytes]) -> None:
    texts = [content.decode(errors="replace") for content in contents]
    for pattern in all_patterns():
        plain = pattern.everywhere
        for text in contents if isinstance(plain.pattern, bytes) else texts:
            assert spans(pattern, text) == spans(plain, text), plain.pattern


@pytest.mark.conformance
def test_no_format_loses_a_file(contents: list[bytes]) -> None:
    for form in (replace(form, path="") for form in FORMATS if form.words):
        plain = replace(form, words=())
        for content in contents:
            assert form.matching_line("", content) == plain.matching_line("", content)


@pytest.mark.parametrize("source", [r"(?i:ab)\w*", r"(?m:^) *ab\s+c", r"c.?ab(?=\n)"])
def test_matches_are_those_of_the_pattern(source: str) -> None:
    chance = random.Random(0)
    pattern = OnLinesWith(["ab"], source)
    for _ in range(500):
        text = "".join(chance.choices(["ab", "AB", "c", " ", "\n", "\r", "İ"], k=20))

        assert spans(pattern, text) == spans(re.compile(source), text), repr(text)


def test_lower_case_keeps_offsets_and_has_the_letters_that_re_matches() -> None:
    assert lower_case("\u0130\u0131 PA\u017fS \u212a") == "ii pass k"
