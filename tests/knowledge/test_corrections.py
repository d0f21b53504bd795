"""Suggesting the intended value for a setting value that Kafka rejects."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from kafkalint.knowledge.definitions import corrections, validation


@pytest.mark.parametrize(
    ("key", "text", "meant"),
    [
        ("min.insync.replicas", "2 # of three", "2"),
        ("min.insync.replicas", "2// of three", "2"),
        ("min.insync.replicas", '"2"', "2"),
        ("min.insync.replicas", "2;", "2"),
        ("min.insync.replicas", "2.0", "2"),
        ("log.retention.ms", "7d", "604800000"),
        ("log.retention.ms", "1.5 hours", "5400000"),
        ("log.retention.ms", "unlimited", "-1"),
        ("log.retention.hours", "7d", "168"),
        ("log.retention.hours", "90m", ""),
        ("log.retention.bytes", "10GB", "10737418240"),
        ("log.segment.bytes", "512MiB", "536870912"),
        ("message.max.bytes", "2m", "2097152"),
        ("num.partitions", "12k", ""),
        ("num.partitions", "many", ""),
        ("num.partitions", "", ""),
        ("num.partitions", "-3", ""),
        ("auto.create.topics.enable", "no", "false"),
        ("auto.create.topics.enable", "1", "true"),
        ("auto.create.topics.enable", "'false'", "false"),
        ("ssl.client.auth", "Required", "required"),
        ("ssl.client.auth", "reqired", "required"),
        ("log.cleanup.policy", "deleted", "delete"),
        ("compression.type", "zip", ""),
        ("my.own.key", "7d", ""),
    ],
)
def test_suggests_intended_value(key: str, text: str, meant: str) -> None:
    assert corrections.suggest_value(key, text, "4.1") == meant
    assert not meant or validation.rejection_of(key, meant, "4.1") is None


def test_a_comment_behind_a_value() -> None:
    assert corrections.is_commented("3 # three")
    assert not corrections.is_commented("three")
    assert not corrections.is_commented("#3")


KEYS = ("num.partitions", "log.retention.ms", "log.segment.bytes", "ssl.client.auth")


@pytest.mark.slow
@given(
    st.sampled_from((*KEYS, "auto.create.topics.enable", "log.cleanup.policy")),
    st.text(max_size=90) | st.from_regex(r"[0-9._, ]{1,30} ?[a-zA-Z#;]{0,3}", fullmatch=True),
)
def test_any_text_gives_a_value_that_kafka_takes_or_none(key: str, text: str) -> None:
    meant = corrections.suggest_value(key, text, "4.1")
    assert not meant or validation.rejection_of(key, meant, "4.1") is None
