"""The nightly audit of three configured clusters, one of which is down."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from confluent_kafka.admin import NewTopic
from harness import shapes
from harness.consuming import member, produce
from harness.installation import Kafka
from harness.workload import workload
from prometheus_alerts import metric_problems

from kafkalint.cli import run

NIGHTLY = "live --all --since . --snapshot . --fail-on never --format prometheus=kafka.prom"


def test_metrics_and_changes(
    newest: Kafka, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    with shapes.one_node(newest, tmp_path, {}) as cluster:
        address = cluster.settings["bootstrap.servers"]
        clusters = {
            "orders": {"live": {"bootstrap": address}, "environment": "production"},
            "staging": {"live": {"bootstrap": address}, "environment": "test"},
            "billing": {"live": {"bootstrap": "127.0.0.1:1"}},
        }
        Path(".kafkalint.yaml").write_text(json.dumps({"clusters": clusters}))
        cluster.make_topics(*(NewTopic(x, 1, 1) for x in ("busy", "idle", "read", "written")))
        produce(cluster, "read", 3)
        produce(cluster, "idle", 3)
        with workload(cluster, "busy"):
            assert run(NIGHTLY.split()) == 3
            cluster.make_topics(NewTopic("new", 1, 1))
            produce(cluster, "written", 1)
            member(cluster, "reports", "consumer", "read").close()
            assert run([*NIGHTLY.split(), "--format=json=report.json", "--format=text"]) == 3

    metrics = Path("kafka.prom").read_text()
    assert not metric_problems(metrics)
    for name, up in (("orders", 1), ("staging", 1), ("billing", 0)):
        assert f'kafkalint_up{{cluster="{name}"}} {up}.0' in metrics
    since = json.loads(Path("report.json").read_text())["clusters"][0]["since"]
    assert (since["idle_topics"], since["unknown_activity"]) == (["idle"], [])
    changes = {(x["change"], x["subject"]) for x in since["differences"]}
    assert changes - {("added", "topic __consumer_offsets")} == {("added", "topic new")}
