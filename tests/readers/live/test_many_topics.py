"""The work of an audit grows with the size of a running cluster, not with its square."""

from __future__ import annotations

import json
import sys
from pathlib import Path
from typing import Any

import pytest

from kafkalint.cli import run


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


def calls(directory: Path, topics: int, brokers: int = 6) -> int:
    """Count the function calls of an audit, in which each topic has ACLs for its own user."""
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
    path = directory / f"{topics}.json"
    path.write_text(json.dumps(taken), encoding="utf-8")
    report = directory / "report.json"
    count, formats = 0, ("--format", "text", "--format", f"json={report}")

    def profile(_: Any, event: str, __: Any) -> None:
        nonlocal count
        count += event == "call"

    sys.setprofile(profile)
    try:
        run(["live", "--no-config", "--from-snapshot", str(path), *formats])
    finally:
        sys.setprofile(None)
    assert json.loads(report.read_text(encoding="utf-8"))["clusters"][0]["survival"]["losses"]
    return count


@pytest.mark.slow
def test_work_grows_with_the_number_of_topics(tmp_path: Path) -> None:
    calls(tmp_path, 1)  # imports what is needed

    few, some, many = (calls(tmp_path, number) for number in (10, 60, 210))

    assert (many - some) / 150 < 1.2 * (some - few) / 50


@pytest.mark.slow
def test_work_per_topic_does_not_grow_with_the_number_of_brokers(tmp_path: Path) -> None:
    calls(tmp_path, 2, 60)  # imports what is needed

    few, many = (calls(tmp_path, 120, size) - calls(tmp_path, 60, size) for size in (6, 60))

    assert many < 1.2 * few  # the report lists up to ten affected topics for each broker
