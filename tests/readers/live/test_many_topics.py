"""The work of a live audit grows linearly, not quadratically, with the cluster's size."""

import json
import sys
from pathlib import Path
from typing import Any

import pytest
from invocation import run_cli

pytestmark = pytest.mark.usefixtures("tree")


def broker(number: int) -> dict[str, Any]:
    static = {"min.insync.replicas": "2", "log.cleanup.policy": "delete", "log.segment.bytes": "99"}
    return {
        "id": number,
        "host": f"10.0.0.{number}",
        "rack": f"zone-{number % 3}",
        "configs": {k: {"value": v, "source": "STATIC_BROKER_CONFIG"} for k, v in static.items()},
        "log_dirs": [{"path": "/data", "total": 1 << 40, "usable": 1 << 39}],
    }


def topic(name: str, number: int, brokers: int) -> dict[str, Any]:
    replicas = [(number + offset) % brokers for offset in range(3 if number % 2 else 1)]
    return {
        "name": name,
        "configs": {"retention.bytes": {"value": "1000", "source": "DYNAMIC_TOPIC_CONFIG"}},
        "partitions": [{"id": 0, "leader": replicas[0], "replicas": replicas, "isr": replicas}],
    }


def count_calls(topics: int, brokers: int = 6) -> int:
    """Count the Python function calls in an audit of a cluster with one ACL user per topic."""
    acl = {"pattern_type": "PREFIXED", "host": "*", "operation": "READ", "permission": "ALLOW"}
    names = [f"t{number:05}" for number in range(topics)]
    taken = {
        "version": 1,
        "complete": True,
        "brokers": [broker(number) for number in range(brokers)],
        "topics": [topic(name, number, brokers) for number, name in enumerate(names)],
        "authorizer": True,
        "acls": [
            {"resource_type": kind, "resource_name": name, "principal": f"User:{name}", **acl}
            for name in names
            for kind in ("TOPIC", "GROUP")
        ],
    }
    Path("snapshot.json").write_text(json.dumps(taken), encoding="utf-8")
    report = Path("report.json")
    formats = ("--format", "text", "--format", f"json={report}")
    count = 0

    def profile(_: Any, event: str, __: Any) -> None:
        nonlocal count
        count += event == "call"

    sys.setprofile(profile)
    try:
        run_cli("live", "--no-config", "--from-snapshot=snapshot.json", *formats)
    finally:
        sys.setprofile(None)
    assert json.loads(report.read_text(encoding="utf-8"))["clusters"][0]["survival"]["losses"]
    return count


@pytest.mark.slow
def test_work_grows_with_the_number_of_topics() -> None:
    count_calls(1)  # Warm up, so that imports are not counted.

    few, some, many = (count_calls(number) for number in (10, 60, 210))

    assert (many - some) / 150 < 1.2 * (some - few) / 50


@pytest.mark.slow
def test_work_per_topic_does_not_grow_with_the_number_of_brokers() -> None:
    count_calls(2, 60)  # Warm up, so that imports are not counted.

    few, many = (count_calls(120, size) - count_calls(60, size) for size in (6, 60))

    assert many < 1.2 * few  # the report lists up to ten affected topics for each broker
