"""Formatting a list of names for use in a sentence."""

import pytest

from kafkalint.core.enumerations import enumeration


@pytest.mark.parametrize(
    ("names", "expected"),
    [
        ("orders", "orders"),
        ("orders|bills|returns", "orders, bills and returns"),
        ("kafka-9|kafka-10|kafka-11", "kafka-9 to kafka-11"),
        ("broker 1|broker 2|broker 3", "brokers 1 to 3"),
        ("broker 1|controller 2", "broker 1 and controller 2"),
        ("10.0.0.1|10.0.0.2|10.0.0.3", "10.0.0.1, 10.0.0.2 and 10.0.0.3"),
        ("mq:9092|mq:9093|mq:9094", "mq:9092, mq:9093 and mq:9094"),
        ("A of broker 1|A of broker 2", "A of brokers 1 and 2"),
        ("A of broker 1|B of broker 2", "A of broker 1 and B of broker 2"),
        ("a|b|c|d|e|f", "a, b, c and 3 more"),
    ],
)
def test_names_are_joined_as_in_a_sentence(names: str, expected: str) -> None:
    assert enumeration(names.split("|"), shorten=True) == expected


def test_list_is_complete_by_default() -> None:
    names = [f"broker {number}" for number in range(1, 7)]
    assert enumeration(names) == "brokers 1, 2, 3, 4, 5 and 6"
