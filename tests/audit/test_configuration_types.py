"""The typed dictionaries for .kafkalint.yaml have the same keys as its JSON schema."""

from kafkalint.audit import configuration_types as types
from kafkalint.audit.configuration.options import OPTIONS
from kafkalint.syntax import checked_yaml

SCHEMA = checked_yaml.schema("config")


def test_every_top_level_key_has_a_field() -> None:
    keys = {key.replace("-", "_") for key in SCHEMA["properties"]}

    assert set(types.FileValues.__annotations__) == keys


def test_entries_have_the_keys_of_the_schema() -> None:
    cluster = SCHEMA["$defs"]["cluster"]["properties"]
    suppression = SCHEMA["properties"]["suppress"]["items"]["properties"]

    assert set(types.ClusterEntry.__annotations__) == set(cluster)
    assert set(types.LiveEntry.__annotations__) == set(cluster["live"]["properties"])
    assert set(types.SuppressEntry.__annotations__) == set(suppression)


def test_every_configurable_option_has_a_type() -> None:
    assert set(types.OptionDefaults.__annotations__) == set(OPTIONS.values())
