"""Each key in `BooleanKey`, `IntegerKey`, `ListKey` and `TextKey` has that type in Kafka."""

from typing import get_args

import pytest

from kafkalint.knowledge.definitions.settings import type_of
from kafkalint.knowledge.definitions.typed_keys import BooleanKey, IntegerKey, ListKey, TextKey


@pytest.mark.parametrize(
    ("group", "kafka_types"),
    [
        (BooleanKey, {"boolean"}),
        (IntegerKey, {"short", "int", "long"}),
        (ListKey, {"list"}),
        (TextKey, {"string", "class", "password"}),
    ],
    ids=["boolean", "integer", "list", "text"],
)
def test_each_key_has_the_type_of_its_group(group, kafka_types):
    for key in get_args(group):
        defined = {type_of(key, "broker"), type_of(key, "topic")} - {""}
        assert defined, f"Kafka does not define {key}"
        assert defined <= kafka_types, key
