"""Detection of misspelt host names."""

import pytest

from kafkalint.core.hosts import intended_name


@pytest.mark.parametrize("host", ["xkafka", "kaffka", "kafkas", "kafk", "afka", "kakfa"])
def test_added_missing_or_transposed_letter_is_a_typo(host: str) -> None:
    assert intended_name(host, ["zookeeper", "kafka"]) == "kafka"


@pytest.mark.parametrize("host", ["kafka", "kafka1", "kafkb", "kafkaui", "kaffkb"])
def test_other_names_are_no_typos(host: str) -> None:
    assert intended_name(host, ["kafka"]) == ""
