"""What judging and reporting take grows with a running cluster, not with its square."""

from __future__ import annotations

import json
import sys
from pathlib import Path
from typing import Any

from kafkalint.cli import run


def calls(folder: Path, topics: int) -> int:
    """The functions that are called for so many topics, each with an ACL for a user of its own."""
    partition = {"id": 0, "leader": 1, "replicas": [1], "isr": [1]}
    acl = {"pattern_type": "PREFIXED", "host": "*", "operation": "READ", "permission": "ALLOW"}
    names = [f"t{number:05}" for number in range(topics)]
    taken = {
        "version": 1,
        "complete": True,
        "brokers": [{"id": number, "host": f"10.0.0.{number}"} for number in (1, 2, 3, 4)],
        "topics": [{"name": name, "configs": {}, "partitions": [partition]} for name in names],
        "authorizer": True,
        "acls": [
            {"resource_type": kind, "resource_name": name, "principal": f"User:{name}", **acl}
            for name in names
            for kind in ("TOPIC", "GROUP")
        ],
    }
    path = folder / f"{topics}.json"
    path.write_text(json.dumps(taken), encoding="utf-8")
    count = 0

    def profile(_: Any, event: str, __: Any) -> None:
        nonlocal count
        count += event == "call"

    sys.setprofile(profile)
    try:
        run(["live", "--no-config", "--from-snapshot", str(path)])
    finally:
        sys.setprofile(None)
    return count


def test_work_grows_with_the_number_of_topics(tmp_path: Path) -> None:
    calls(tmp_path, 1)  # imports what is needed

    few, some, many = (calls(tmp_path, number) for number in (10, 60, 210))

    assert (many - some) / 150 < 1.2 * (some - few) / 50
