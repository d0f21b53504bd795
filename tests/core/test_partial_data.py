"""The known part of a partly unknown `Value` is never returned as its complete data."""

import pytest

from kafkalint.core.phrases import verbatim
from kafkalint.core.values import Origin, Value, absent, known, unknown

ORIGIN = Origin("main.tf")
TEXT = "min.insync.replicas=2\ndefault.replication.factor=${var.replicas}\n"
PARTLY_KNOWN = unknown(verbatim("var.replicas has no value"), ORIGIN).with_known_part(TEXT)


def test_partial_data_leaves_a_value_unknown() -> None:
    assert PARTLY_KNOWN.is_unknown
    assert PARTLY_KNOWN.or_else(None) is None
    assert PARTLY_KNOWN.partial == PARTLY_KNOWN.known_part == TEXT


@pytest.mark.parametrize("value", [PARTLY_KNOWN, PARTLY_KNOWN.as_secret().at(()), absent(ORIGIN)])
def test_data_of_a_value_that_is_not_known_raises(value: Value[str]) -> None:
    with pytest.raises(AttributeError, match="data"):
        _ = value.data


def test_known_part_of_a_known_value_is_its_data() -> None:
    value = known("3", ORIGIN).with_known_part("2")

    assert value.data == value.known_part == "2"
    assert value.partial is None


def test_copies_keep_the_partial_data() -> None:
    copy = PARTLY_KNOWN.at((Origin("variables.tf"),)).as_secret().as_public()

    assert copy.partial == TEXT
