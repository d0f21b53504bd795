"""Path patterns match like the pathspec library's, and no path makes matching slow."""

import pytest
from hypothesis import given
from hypothesis import strategies as st
from pathspec import GitIgnoreSpec

from kafkalint.workspace.exclusion import PathPatterns


@pytest.mark.parametrize(
    ("pattern", "path"),
    [("*a" * 40 + "b", "a" * 250), ("**/a/" * 40 + "b", "a/" * 1000), ("*[]a]*" * 40, "a" * 30)],
)
def test_no_pattern_takes_long(pattern: str, path: str) -> None:
    assert not PathPatterns([pattern]).match(path)


WORDS = st.text(st.sampled_from("ab*?/"), min_size=1, max_size=9)


@pytest.mark.slow
@given(pattern=WORDS, path=st.from_regex(r"([ab]{1,4}/){0,3}[ab]{1,4}", fullmatch=True))
def test_patterns_match_as_those_of_pathspec(pattern: str, path: str) -> None:
    expected = GitIgnoreSpec.from_lines([pattern])
    if any(each.include is not None for each in expected.patterns):
        assert PathPatterns([pattern]).match(path) is expected.match_file(path)
