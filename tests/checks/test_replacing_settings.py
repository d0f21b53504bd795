"""The key and value that a fix writes in place of a misspelt or removed broker setting."""

import pytest

from kafkalint.checks.settings.keys import removable_key, replacing_keys, replacing_value

from .test_invalid_settings import setting


@pytest.mark.parametrize(
    ("old", "text", "keys", "value"),
    [
        ("min__insync__replica", "2", "min.insync.replicas", "2"),
        ("retention__ms", "1000", "log.retention.ms", "1000"),
        ("log__cleanup__interval__mins", "5", "log.retention.check.interval.ms", "300000"),
        ("advertised__hostname", "k1", "advertised.listeners", "PLAINTEXT://k1:9092"),
        ("advertised__host__name", "k1", "advertised.listeners", "PLAINTEXT://k1:9092"),
        (
            "log__message__timestamp__difference__max__ms",
            "1000",
            "log.message.timestamp.before.max.ms,log.message.timestamp.after.max.ms",
            "1000",
        ),
    ],
)
def test_value_moves_to_the_key_that_kafka_reads(
    old: str, text: str, keys: str, value: str
) -> None:
    ignored = setting("4.1", **{old: text})
    assert replacing_keys(ignored).data == keys
    assert replacing_value(ignored).data == value
    assert removable_key(ignored).data == ignored.key


def test_host_and_port_become_one_address() -> None:
    ignored = setting("4.1", advertised__host__name="k1", advertised__port="9095")
    assert replacing_value(ignored).data == "PLAINTEXT://k1:9095"


def test_setting_that_may_lock_clients_out_needs_a_manual_fix() -> None:
    ignored = setting("4.1", ssl__enabled__mechanisms="PLAIN,SSL")
    assert not replacing_keys(ignored).is_known
    assert removable_key(ignored).is_absent


def test_value_that_does_not_fit_stays_for_people() -> None:
    ignored = setting("4.1", min__insync__replica="several")
    assert not replacing_keys(ignored).is_known
    assert removable_key(ignored).is_absent


def test_setting_is_removed_when_replacement_is_set() -> None:
    ignored = setting("4.1", min__insync__replica="2", min__insync__replicas="2")
    assert not replacing_keys(ignored).is_known
    assert removable_key(ignored).data == "min.insync.replica"


def test_legacy_host_with_named_listeners_needs_a_manual_fix() -> None:
    ignored = setting("4.1", advertised__host__name="k1", listeners="INSIDE://:9092")
    assert not replacing_keys(ignored).is_known
    assert removable_key(ignored).is_absent
