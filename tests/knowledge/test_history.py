"""kafkalint knows which settings Kafka removed or renamed, and what replaces them."""

import json

import pytest

from kafkalint.core.package_data import read_data
from kafkalint.knowledge.definitions import settings, unknown_keys

TABLES = json.loads(read_data("schemas", "data", "kafka", "history.json"))
ENTRIES = [(scope, key) for scope, table in TABLES.items() for key in table]


def test_a_setting_that_was_renamed() -> None:
    assert unknown_keys.replacement_advice("advertised.host.name").instead == "advertised.listeners"
    assert "its own host name" in unknown_keys.replacement_advice("advertised.host.name").left_in
    assert unknown_keys.removed_in("advertised.host.name") == "3.0"


def test_a_family_of_settings() -> None:
    assert unknown_keys.replacement_advice("zookeeper.ssl.keystore.location").instead.startswith(
        "KRaft"
    )
    assert unknown_keys.replacement_advice("zookeeper.ssl.keystore.location").is_harmless
    assert not unknown_keys.replacement_advice("zookeeper.set.acl").is_harmless


def test_current_setting_has_no_history_entry() -> None:
    assert unknown_keys.replacement_advice("min.insync.replicas") == unknown_keys.Advice()


def test_settings_removed_before_oldest_known_version() -> None:
    assert unknown_keys.removed_in("log.cleanup.interval.mins") == "0.8.1"
    assert unknown_keys.predates_data("log.cleanup.interval.mins")
    assert not unknown_keys.predates_data("advertised.host.name")


def test_deprecation_is_of_kafkas_documentation_or_of_its_upgrade_notes() -> None:
    assert unknown_keys.deprecated_in("log.cleaner.enable") == "4.1"
    assert unknown_keys.deprecated_in("log.message.format.version") == "3.0"
    assert unknown_keys.deprecated_in("min.insync.replicas") == ""


def test_finds_predecessor_of_a_newer_key() -> None:
    assert unknown_keys.predecessor("log.message.timestamp.before.max.ms", "3.5") == (
        "log.message.timestamp.difference.max.ms"
    )
    assert unknown_keys.predecessor("log.message.timestamp.before.max.ms", "4.0") == ""


@pytest.mark.parametrize(("scope", "key"), ENTRIES)
def test_an_entry_is_about_a_setting_that_there_was(scope: str, key: str) -> None:
    named = key.rstrip("*")
    known = [one for one in settings.keys(scope) if one == key or one.startswith(named)]
    assert known or unknown_keys.replacement_advice(key, scope).gone
    assert not (known == [key] and unknown_keys.replacement_advice(key, scope).gone)


def test_every_removed_setting_has_a_history_entry() -> None:
    for key in settings.keys("broker"):
        if unknown_keys.removed_in(key):
            assert unknown_keys.replacement_advice(key).left_in, key
        if unknown_keys.deprecated_in(key):
            assert (
                unknown_keys.replacement_advice(key).instead
                or unknown_keys.replacement_advice(key).left_in
            ), key
