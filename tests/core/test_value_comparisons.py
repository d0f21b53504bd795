"""Two values are equal or ordered only if both are known."""

import pytest

from kafkalint.core.phrases import verbatim
from kafkalint.core.values import Value, absent, known, unknown


def test_known_values_are_compared_by_their_data() -> None:
    assert known(3).equals(known(3))
    assert not known(3).equals(known(2))
    assert known(3).exceeds(known(2))
    assert not known(3).exceeds(known(3))


@pytest.mark.parametrize("missing", [absent(), unknown(verbatim("var.replicas has no value"))])
def test_comparison_with_a_value_that_is_not_known_is_false(missing: Value[int]) -> None:
    assert not missing.equals(missing)
    assert not known(3).equals(missing)
    assert not known(3).exceeds(missing)
    assert not missing.exceeds(known(-1))
