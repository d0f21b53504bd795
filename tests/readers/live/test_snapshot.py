"""Saving a cluster snapshot as JSON keeps all collected data and includes no secrets."""

import json
from pathlib import Path

import jsonschema
import pytest
from snapshot_schema import schema

from kafkalint.core.errors import SyntaxProblem
from kafkalint.knowledge.secrets.detection import LONGEST
from kafkalint.network.collection import config
from kafkalint.readers.live.snapshot import (
    Acl,
    Broker,
    Config,
    Feature,
    Group,
    LogDir,
    Member,
    Offset,
    Partition,
    Quorum,
    QuorumMember,
    Refusal,
    Snapshot,
    Synonym,
    Topic,
    from_json,
    to_json,
)

STATIC = "STATIC_BROKER_CONFIG"
SNAPSHOT = Snapshot(
    tool="kafkalint 1.0",
    taken_at="2026-03-01T12:00:00Z",
    complete=True,
    bootstrap=("kafka-1:9092",),
    cluster_id="MkU3OEVBNTcwNTJENDM2Qg",
    controller_id=1,
    features={"metadata.version": Feature(27, (7, 29))},
    brokers=(
        Broker(
            1,
            "kafka-1",
            9092,
            "rack-1",
            False,
            {"log.retention.hours": config("log.retention.hours", "24", STATIC)},
            (LogDir("/data", total=1000, usable=400, size=300),),
            {"Metadata": (0, 13)},
        ),
    ),
    quorum=Quorum(1, 4, 900, (QuorumMember(1, log_end_offset=900, lag=0),)),
    topics=(Topic("orders", partitions=(Partition(0, 1, (1, 2), (1,), (2,), (), (2,)),)),),
    groups=(
        Group(
            "billing",
            "STABLE",
            members=(Member("m", "app", "/10.0.0.1", assignment={"orders": (0,)}),),
            offsets=(Offset("orders", 0, 10, 15, 5),),
        ),
    ),
    acls=(Acl("TOPIC", "orders", "LITERAL", "User:app", "*", "READ", "ALLOW"),),
    refusals=(Refusal("DescribeLogDirs", "broker 2", "permission", "refused", "Describe"),),
)


def test_snapshot_round_trips() -> None:
    assert from_json(to_json(SNAPSHOT)) == SNAPSHOT


def test_snapshot_is_terminal_safe() -> None:
    named = Snapshot(topics=(Topic("t\x9b31m\u202e\U000e0041주문"),))

    written = to_json(named)

    assert b"t\\u009b31m\\u202e\\udb40\\udc41" + "주문".encode() in written
    assert from_json(written) == named


def test_snapshot_has_version_and_omits_defaults() -> None:
    assert json.loads(to_json(Snapshot())) == {"version": 1}


@pytest.mark.slow
def test_snapshot_matches_schema(checkout: Path) -> None:
    written = json.loads((checkout / "schemas/snapshot.schema.json").read_text())

    jsonschema.Draft202012Validator.check_schema(written)
    jsonschema.validate(json.loads(to_json(SNAPSHOT)), written)
    with pytest.raises(jsonschema.ValidationError):
        jsonschema.validate({"version": 1, "topics": [{"name": 3}]}, written)


def test_the_schema_is_that_of_the_records(checkout: Path) -> None:
    assert json.loads((checkout / "schemas/snapshot.schema.json").read_text()) == json.loads(
        json.dumps(schema())
    )


@pytest.mark.parametrize("key", ["sasl.jaas.config", "listener.name.x.ssl.keystore.password"])
def test_a_secret_is_dropped_even_where_a_broker_sends_it(key: str) -> None:
    kept = config(key, "s3cret", STATIC, synonyms=[Synonym(key, "s3cret", STATIC)])

    assert kept == Config(None, STATIC, True, False, (Synonym(key, None, STATIC),))


def test_value_longer_than_kafka_can_send_is_dropped() -> None:
    assert config("broker.rack", "://" * LONGEST, "STATIC_BROKER_CONFIG").value is None


@pytest.mark.parametrize("value", ["user=a password=winter", '{"password": "winter"}'])
def test_value_with_a_password_in_it_is_dropped(value: str) -> None:
    assert config("broker.rack", value, STATIC).value is None


def test_sensitive_values_are_dropped() -> None:
    assert config("my.plugin.key", "s3cret", STATIC, sensitive=True).value is None


def test_a_secret_synonym_of_a_plain_key_is_dropped() -> None:
    kept = config("plain", "x", STATIC, synonyms=[Synonym("some.password", "s3cret", STATIC)])

    assert "s3cret" not in repr(kept)


@pytest.mark.parametrize(
    ("content", "says"),
    [
        (b"", "not a snapshot"),
        (b"[]", "not a snapshot"),
        (b"{}", "version"),
        (b"\xff\xfe", "not a snapshot"),
        (b"[" * 100_000, "not a snapshot"),
        (b'{"version": 2}', "version 2"),
        (b'{"version": 1, "topics": [{"name": 3}]}', r"\$\.topics\[0\]\.name"),
        (b'{"version": 1, "topics": [{"name": "%s"}]}' % (b"x" * 40_000), "length"),
    ],
)
def test_invalid_snapshot_is_rejected(content: bytes, says: str) -> None:
    with pytest.raises(SyntaxProblem, match=says) as refused:
        from_json(content, "taken.json")
    assert refused.value.path == "taken.json"


def test_a_later_snapshot_of_the_same_version_may_hold_more() -> None:
    assert from_json(b'{"version": 1, "brokers": [], "moons": 3}') == Snapshot(brokers=())


@pytest.mark.parametrize("rest", ["", ', "files": [], "findings": []', ', "partitions": []'])
def test_other_file_of_version_one_is_no_snapshot(rest: str) -> None:
    with pytest.raises(SyntaxProblem, match="not a snapshot"):
        from_json(f'{{"version": 1{rest}}}'.encode())


def test_loaded_topics_share_their_equal_settings() -> None:
    configs = [Config("2"), Config("2"), Config("2", STATIC)]
    topics = tuple(
        Topic(f"orders-{number}", configs={"min.insync.replicas": setting})
        for number, setting in enumerate(configs)
    )

    loaded = from_json(to_json(Snapshot(topics=topics))).topics

    assert loaded == topics
    first, second, _ = ((topic.configs or {})["min.insync.replicas"] for topic in loaded)
    assert second is first
