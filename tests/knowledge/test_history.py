"""What became of settings that Kafka gave up."""

import json

import pytest

from kafkalint.core.package_data import read_data
from kafkalint.knowledge.definitions import history, settings

TABLES = json.loads(read_data("schemas", "data", "kafka", "history.json"))
ENTRIES = [(scope, key) for scope, table in TABLES.items() for key in table]


def test_a_setting_that_was_renamed() -> None:
    assert history.advice("advertised.host.name").instead == "advertised.listeners"
    assert "its own host name" in history.advice("advertised.host.name").left_in
    assert history.removed_in("advertised.host.name") == "3.0"


def test_a_family_of_settings() -> None:
    assert history.advice("zookeeper.ssl.keystore.location").instead.startswith("KRaft")
    assert history.advice("zookeeper.ssl.keystore.location").is_harmless
    assert not history.advice("zookeeper.set.acl").is_harmless


def test_current_setting_has_no_history_entry() -> None:
    assert history.advice("min.insync.replicas") == history.Advice()


def test_settings_removed_before_oldest_known_version() -> None:
    assert history.removed_in("log.cleanup.interval.mins") == "0.8.1"
    assert history.predates_data("log.cleanup.interval.mins")
    assert not history.predates_data("advertised.host.name")


def test_deprecation_is_of_kafkas_documentation_or_of_its_upgrade_notes() -> None:
    assert history.deprecated_in("log.cleaner.enable") == "4.1"
    assert history.deprecated_in("log.message.format.version") == "3.0"
    assert history.deprecated_in("min.insync.replicas") == ""


def test_finds_predecessor_of_a_newer_key() -> None:
    assert history.predecessor("log.message.timestamp.before.max.ms", "3.5") == (
        "log.message.timestamp.difference.max.ms"
    )
    assert history.predecessor("log.message.timestamp.before.max.ms", "4.0") == ""


@pytest.mark.parametrize(("scope", "key"), ENTRIES)
def test_an_entry_is_about_a_setting_that_there_was(scope: str, key: str) -> None:
    named = key.rstrip("*")
    known = [one for one in settings.keys(scope) if one == key or one.startswith(named)]
    assert known or history.advice(key, scope).gone
    assert not (known == [key] and history.advice(key, scope).gone)


def test_every_removed_setting_has_a_history_entry() -> None:
    for key in settings.keys("broker"):
        if history.removed_in(key):
            assert history.advice(key).left_in, key
        if history.deprecated_in(key):
            assert history.advice(key).instead or history.advice(key).left_in, key
