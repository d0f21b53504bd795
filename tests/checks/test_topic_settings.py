"""Topic-level settings that Kafka rejects, by Kafka version."""

import pytest
from model_builders import cluster, kafka, topic

from kafkalint.checks import CheckResult
from kafkalint.checks.topics import invalid_definition
from kafkalint.model.facts.topics import topics


def check_topic(version: str = "4.1", **settings: str) -> CheckResult:
    node = kafka("broker", version, process__roles="broker,controller", node__id="1")
    return invalid_definition(topics(cluster(node, topics=(topic("orders", 3, **settings),)))[0])


@pytest.mark.parametrize(
    ("settings", "code"),
    [
        ({"retention__ms": "7d"}, "not-number"),
        ({"min__insync__replicas": "0"}, "out-of-range"),
        ({"cleanup__policy": "compaction"}, "not-allowed"),
        (
            {"retention__msec": "1"},
            "key-unknown",
        ),
        ({"log__retention__ms": "1"}, "key-unknown"),
        ({"message__format__version": "2.8"}, "key-unsupported"),
        (
            {"min__compaction__lag__ms": "9", "max__compaction__lag__ms": "5"},
            "compaction-lags-reversed",
        ),
        ({"remote__storage__enable": "true"}, "tiered-storage-disabled"),
    ],
)
def test_invalid_topic_setting_is_rejected(settings: dict[str, str], code: str) -> None:
    assert check_topic(**settings).codes == [code]


@pytest.mark.parametrize(
    "settings",
    [
        {},
        {"retention__ms": "-1", "cleanup__policy": "compact,delete"},
        {"compression__type": "zstd", "leader__replication__throttled__replicas": "*"},
        {"confluent__value__schema__validation": "true"},
        {"redpanda__remote__write": "true"},
    ],
)
def test_valid_topic_setting_is_accepted(settings: dict[str, str]) -> None:
    assert check_topic(**settings) == CheckResult()


def test_older_versions_take_other_settings() -> None:
    assert check_topic("3.6", message__format__version="2.8") == CheckResult()
    assert check_topic("4.0", segment__bytes="1000") == CheckResult()
    assert "out-of-range" in check_topic("4.1", segment__bytes="1000").codes


def test_version_dependent_setting_with_unknown_version() -> None:
    assert check_topic("", segment__bytes="1000").unknown
    assert check_topic("", segment__bytes="10").codes


def test_a_placeholder_may_be_anything() -> None:
    assert check_topic(retention__ms="${RETENTION}").unknown
    assert (
        check_topic(compression__type="zstd", follower__replication__throttled__replicas="")
        == CheckResult()
    )
