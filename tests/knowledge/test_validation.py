"""kafkalint detects setting values that Kafka rejects. tests/kafka verifies it on real Kafka."""

import pytest

from kafkalint.knowledge.definitions import validation


@pytest.mark.parametrize(
    ("key", "text", "version", "code", "expected"),
    [
        ("num.partitions", "three", "4.1", "not-number", ("int",)),
        ("num.partitions", "3 # three", "4.1", "not-number", ("int",)),
        ("num.partitions", "0", "4.1", "out-of-range", (">= 1",)),
        ("num.partitions", "", "4.1", "not-number", ("int",)),
        ("auto.create.topics.enable", "yes", "4.1", "not-allowed", ("true", "false")),
        ("log.cleaner.min.cleanable.ratio", "1.5", "4.1", "out-of-range", ("0..1",)),
        ("compression.gzip.level", "0", "4.1", "out-of-range", ("1..9", "-1")),
        (
            "log.cleanup.policy",
            "retain",
            "4.1",
            "not-allowed",
            ("compact", "delete"),
        ),
        ("ssl.client.auth", "Required", "4.1", "not-allowed", ("required", "requested", "none")),
        ("inter.broker.protocol.version", "9.9", "3.9", "not-allowed", ("0.8.0", "...", "3.9")),
        ("principal.builder.class", "", "3.9", "empty", ()),
        ("principal.builder.class", "Builder", "3.9", "not-class-name", ()),
        ("offsets.topic.compression.codec", "5", "3.9", "out-of-range", ("0..4",)),
        ("ssl.cipher.suites", "TLS_AES_128_GCM_SHA256,", "4.2", "empty", ()),
        ("log.segment.bytes", "1000", "4.0", "out-of-range", (">= 1048576",)),
        (
            "listener.name.internal.ssl.client.auth",
            "yes",
            "3.9",
            "not-allowed",
            ("required", "requested", "none"),
        ),
    ],
)
def test_kafka_refuses_it(
    key: str, text: str, version: str, code: str, expected: tuple[str, ...]
) -> None:
    assert validation.rejection_of(key, text, version) == (code, expected)


@pytest.mark.parametrize(
    ("key", "text", "version"),
    [
        ("num.partitions", " +3 ", "4.1"),
        ("auto.create.topics.enable", "TRUE", "4.1"),
        ("compression.gzip.level", "-1", "4.1"),
        ("log.cleanup.policy", "compact , delete", "4.1"),
        ("group.consumer.migration.policy", "Disabled", "4.1"),
        ("inter.broker.protocol.version", "2.8", "3.9"),
        ("inter.broker.protocol.version", "3.9-IV0", "3.9"),
        ("principal.builder.class", "com.example.Builder", "3.9"),
        ("ssl.cipher.suites", "TLS_AES_128_GCM_SHA256,", "4.1"),
        ("log.segment.bytes", "1000", "3.9"),
        ("allow.everyone.if.no.acl.found", "perhaps", "4.1"),
        ("listeners", "anything", "4.1"),
        ("log.message.format.version", "new", "4.1"),
        ("my.own.key", "anything", "4.1"),
    ],
)
def test_kafka_takes_it(key: str, text: str, version: str) -> None:
    assert validation.rejection_of(key, text, version) is None


def test_detects_free_text_settings() -> None:
    assert validation.is_restricted("num.partitions", "4.1")
    assert validation.is_restricted("log.cleanup.policy", "4.1")
    assert not validation.is_restricted("broker.rack", "4.1")
    assert not validation.is_restricted("log.message.format.version", "4.1")
