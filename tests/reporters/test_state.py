"""Reports show a running cluster's state, and no check passes on data that was not read."""

import json
from typing import Any

import jsonschema
import pytest
from msgspec.structs import replace

from kafkalint.audit import Options, audit_clusters
from kafkalint.core.package_data import read_data
from kafkalint.engine.report import Report
from kafkalint.readers.live import model
from kafkalint.readers.live.snapshot import Group, LogDir, Offset, Partition, Reassignment, Refusal
from kafkalint.reporters import _state
from kafkalint.reporters.localization import use_language
from tests.reporters import running
from tests.reporters.reports import render

BASE = running.snapshot()
BROKERS = tuple(
    replace(broker, log_dirs=(LogDir("/data", "", 100, 20 * broker.id),))
    for broker in BASE.brokers or ()
)
PARTITIONS = (
    Partition(0, -1, (4,), (4,)),
    Partition(1, 1, (1, 2, 3), (1,)),
    Partition(2, 1, (1, 2, 3), (1,)),
)
TOPIC = replace((BASE.topics or ())[0], partitions=PARTITIONS)
SNAPSHOT = replace(
    BASE,
    brokers=BROKERS,
    topics=(TOPIC,),
    groups=(Group("billing", "STABLE", offsets=(Offset("orders", 1, 10, 15, 5),)),),
    reassignments=(Reassignment("orders", 2, (1, 2, 3), (2, 3)),),
)


def audit_snapshot(*rules: str, **changes: Any) -> Report:
    cluster = model.cluster(replace(SNAPSHOT, **changes))
    return audit_clusters([cluster], (), Options(select=rules))


def render_snapshot(name: str, **changes: Any) -> str:
    return render(audit_snapshot("broker-down", **changes), name)


def state_rows(**changes: Any) -> list[str]:
    return [text for _, _, text in _state.rows(model.cluster(replace(SNAPSHOT, **changes)))]


def test_rows_summarize_the_cluster() -> None:
    assert state_rows() == [
        "4 of 4 brokers up",
        "node 101 is active; voters in sync: 3 of 3",
        "3 in total: 1 offline, 2 under min ISR, 1 under-replicated",
        "0 to 2 per broker, most on broker 1",
        "80% used on broker 1",
        "5 records in group billing",
        "1 partition being moved",
    ]


def test_rows_are_translated() -> None:
    with use_language("ko"):
        assert not any(text.isascii() for text in state_rows())


@pytest.mark.parametrize("name", ["text", "markdown", "html"])
def test_state_precedes_the_checklist(name: str) -> None:
    text = render_snapshot(name)
    text = text.rpartition("</header>")[2]  # HTML starts with the matrix.

    assert text.index("80% used on broker 1") < text.lower().index("quorum")


def test_unread_state_is_unknown() -> None:
    nothing = dict.fromkeys(("brokers", "topics", "groups", "reassignments"))

    state = json.loads(render_snapshot("json", **nothing))["clusters"][0]["state"]

    assert all(text.startswith("unknown: ") for text in state_rows(**nothing, quorum=None))
    assert 0 not in state.values()


def test_json_has_hung_brokers_and_matches_the_schema() -> None:
    brokers = (replace(BROKERS[0], configs=None, log_dirs=None), *BROKERS[1:])
    refusals = (Refusal("DescribeConfigs", "broker 1", "timeout", "timed out"),)

    report = json.loads(render_snapshot("json", brokers=brokers, refusals=refusals))

    jsonschema.validate(report, json.loads(read_data("schemas", "report.schema.json")))
    statuses = [broker["status"] for broker in report["clusters"][0]["state"]["brokers"]]
    assert statuses == ["hung", "up", "up", "up"]


@pytest.mark.parametrize(
    ("call", "changes", "rules"),
    [
        ("Metadata", {"topics": None}, "leaders-not-preferred replicas-unevenly-spread"),
        (
            "DescribeConfigs",
            {"topics": (replace(TOPIC, configs=None),), "reassignments": ()},
            "topic-value-hazardous min-isr-too-low replication-throttle-left",
        ),
        (
            "DescribeConfigs",
            {"brokers": tuple(replace(broker, configs=None) for broker in BROKERS)},
            "listener-map-invalid setting-outranked tls-hostname-verification-disabled",
        ),
        (
            "DescribeLogDirs",
            {"brokers": tuple(replace(b, configs=None, log_dirs=None) for b in BROKERS)},
            "disk-nearly-full log-directory-offline log-cleaner-stopped",
        ),
        (
            "OffsetFetch",
            {"groups": (Group("billing", "STABLE"),)},
            "consumer-group-behind consumer-group-losing-records",
        ),
    ],
)
def test_no_check_passes_on_unread_data(call: str, changes: dict[str, Any], rules: str) -> None:
    refusals = (Refusal(call, "cluster", "permission", "denied"),)

    report = audit_snapshot(*rules.split(), refusals=refusals, **changes)

    assert {result.rule.id for result in report.undecided} == {*rules.split()}
    assert not [result for result in report.passed if "broker defaults" not in result.subject]
