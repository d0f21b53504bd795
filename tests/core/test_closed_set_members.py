"""Converting input strings to members of closed sets (`Literal` types)."""

import pytest

from kafkalint.core.closed_sets import find_member, parse_member
from kafkalint.core.environments import ENVIRONMENTS


def test_a_member_is_found_by_its_exact_spelling():
    assert find_member("test", ENVIRONMENTS) == "test"
    assert find_member("Test", ENVIRONMENTS) is None


def test_parsing_another_word_names_the_members():
    with pytest.raises(ValueError, match="'staging' is not one of: production, test"):
        parse_member("staging", ENVIRONMENTS)
