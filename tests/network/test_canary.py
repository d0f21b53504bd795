"""The safeguards and reports of `live --canary`, tested against librdkafka's mock cluster."""

import json
from collections.abc import Iterator
from typing import Any

import jsonschema
import pytest
from confluent_kafka import KafkaException, Producer
from invocation import Cli
from msgspec.structs import replace

from kafkalint.cli.running_cluster import ConnectionOptions
from kafkalint.core.errors import UsageError
from kafkalint.core.package_data import read_data
from kafkalint.network import canary
from kafkalint.network.canary import with_canary
from kafkalint.network.client.connection_settings import Sasl, Settings, Tokens
from kafkalint.readers.live.snapshot import (
    Broker,
    CanaryRecord,
    Config,
    Group,
    Member,
    Offset,
    Partition,
    Refusal,
    Snapshot,
    Topic,
)

TOPIC = Topic("heartbeat", partitions=(Partition(0, 1, (1,), (1,)),))
OFFSETS = replace(TOPIC, name="__consumer_offsets", internal=True)
BROKERS = (Broker(1, "127.0.0.1", 1), Broker(2, "127.0.0.1", 2))
SNAPSHOT = Snapshot(
    complete=True, brokers=BROKERS, topics=(TOPIC, OFFSETS), groups=(), authorizer=False
)


@pytest.fixture(scope="module")
def settings() -> Iterator[Settings]:
    owner = Producer({"test.mock.num.brokers": 1, "log_level": 0})
    broker = owner.list_topics(TOPIC.name, timeout=30).brokers[1]
    yield Settings((f"{broker.host}:{broker.port}",))


def run_canary(
    settings: Settings, name: str = TOPIC.name, **changes: Any
) -> tuple[CanaryRecord, str]:
    result = with_canary(replace(SNAPSHOT, **changes), settings, name, 10)
    assert result.canary
    return result.canary.records[0], "".join(r.error for r in result.refusals if r.call == "Canary")


@pytest.mark.parametrize(
    ("changes", "reason"),
    [
        ({"name": "missing"}, "does not exist"),
        ({"name": OFFSETS.name}, "is internal"),
        ({"name": "_schemas", "topics": (Topic("_schemas"),)}, "is internal"),
        ({"topics": (replace(TOPIC, configs={"cleanup.policy": Config("compact")}),)}, "compacted"),
        ({"groups": (Group("a", offsets=(Offset(TOPIC.name, 0, 1),)),)}, "group a"),
        (
            {"groups": (Group("a", members=(Member("m", assignment={TOPIC.name: (0,)}),)),)},
            "group a",
        ),
        ({"brokers": (Broker(1, "169.254.169.254", 80),)}, "link-local"),
    ],
)
def test_rejects_unsuitable_target(
    settings: Settings, changes: dict[str, Any], reason: str
) -> None:
    with pytest.raises(UsageError, match=reason):
        run_canary(settings, **changes)


@pytest.mark.parametrize(
    "changes",
    [
        {"groups": None},
        {"authorizer": True},
        {"groups": (Group("a", members=()),)},
        {"groups": (Group("a", offsets=()),)},
        {"groups": (Group("a", type="share", protocol_type="share"),)},
        {"refusals": (Refusal("ListGroups", "broker 1", "timeout", ""),)},
        {"topics": (TOPIC, replace(OFFSETS, partitions=(Partition(0, -1, (2,), ()),)))},
        {"cluster_id": "another"},
    ],
)
def test_writes_nothing_if_consumers_are_unknown(
    settings: Settings, changes: dict[str, Any]
) -> None:
    record, skipped = run_canary(settings, **changes)
    assert record == CanaryRecord(0, 1)
    assert "nothing was written" in skipped


def test_reports_unreachable_coordinator_without_writing(settings: Settings) -> None:
    record, _ = run_canary(
        settings, refusals=(Refusal("Connect", "broker 1", "unavailable", "refused"),)
    )
    assert record == CanaryRecord(0, 1, cause="unreachable", error="refused")


def test_does_not_create_offsets_topic(settings: Settings) -> None:
    record, skipped = run_canary(settings, topics=(TOPIC,))
    assert record.offset is not None and not record.read
    assert OFFSETS.name in skipped


@pytest.mark.slow
def test_other_payload_is_not_counted_as_read(settings: Settings) -> None:
    written = canary.Client(settings, TOPIC.name, 10).write([CanaryRecord(0, 1)], None)
    assert canary.Client(settings, TOPIC.name, 1).read(written)[0].cause == "not-read"


@pytest.mark.slow
@pytest.mark.parametrize("extensions", [{}, {"logicalCluster": "lkc-1"}])
def test_librdkafka_accepts_token(extensions: dict[str, str]) -> None:
    sasl = Sasl("OAUTHBEARER", tokens=Tokens("unsecured", subject="a", extensions=extensions))
    client = canary.Client(Settings(("127.0.0.1:1",), "SASL_PLAINTEXT", sasl=sasl), "t", 1)
    with pytest.raises(canary.NotStarted, match="refused"):  # It only connects if it has a token.
        client.write([], None)


def test_rejects_delegation_token(settings: Settings) -> None:
    login = Sasl("SCRAM-SHA-512", "id", "hmac", is_delegation_token=True)
    with pytest.raises(UsageError, match="delegation token"):
        with_canary(Snapshot(), replace(settings, sasl=login), "heartbeat", 1)


def test_explains_missing_kerberos(settings: Settings) -> None:
    try:
        Producer({"builtin.features": "sasl_gssapi"})
    except KafkaException:
        with pytest.raises(UsageError, match="lacks Kerberos"):
            run_canary(replace(settings, protocol="SASL_PLAINTEXT", sasl=Sasl("GSSAPI")))
    else:
        pytest.skip("this librdkafka has Kerberos")


@pytest.mark.slow
def test_results_reach_snapshot_and_reports(
    settings: Settings, cli: Cli, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(ConnectionOptions, "take", lambda *_: SNAPSHOT)
    first = cli(
        "live", "--bootstrap", *settings.bootstrap, "--canary=heartbeat", "--snapshot=s.json"
    )
    saved = "--from-snapshot=s.json"

    for result in (first, cli("live", saved, "--full"), cli("live", saved, "--format=html")):
        assert " ms, 1 of 1 records read back" in result.stdout
        assert "broker 2: leads no partition" in result.stdout
    report = cli("live", saved, "--format=json").json
    jsonschema.validate(report, json.loads(read_data("schemas", "report.schema.json")))
    leader, idle = report["clusters"][0]["canary"]["brokers"]
    assert (leader["read"], idle["partitions"], idle["latency_ms"]) == (1, 0, None)
    assert "--canary needs --bootstrap" in cli("live", saved, "--canary=heartbeat").stderr
