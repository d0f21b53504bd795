"""Quoting values for kafka-configs.sh, which splits its arguments at commas and equals signs."""

import pytest

from kafkalint.knowledge.config_commands import alter_arguments


@pytest.mark.parametrize(
    ("key", "value", "argument"),
    [
        ("retention.ms", "1000", "retention.ms=1000"),
        ("cleanup.policy", "compact,delete", "'cleanup.policy=[compact,delete]'"),
        ("ssl.keystore.location", "/env=prod/a.jks", "'ssl.keystore.location=[/env=prod/a.jks]'"),
    ],
)
def test_value_with_a_separator_is_put_in_brackets(key: str, value: str, argument: str) -> None:
    assert alter_arguments(key, value) == f"--alter --add-config {argument}"
