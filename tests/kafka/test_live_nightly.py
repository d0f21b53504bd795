"""`kafkalint live --all` exports metrics, even of an unreachable cluster, and reports changes."""

import json
from pathlib import Path

from confluent_kafka.admin import NewTopic
from harness import topologies
from harness.consuming import join_group, produce
from harness.installation import Kafka
from harness.workload import workload
from invocation import Cli
from prometheus_alerts import metric_problems

NIGHTLY = "live --all --since . --snapshot . --fail-on never --format prometheus=kafka.prom"


def test_metrics_and_changes(newest_kafka: Kafka, tmp_path: Path, cli: Cli) -> None:
    with topologies.one_node(newest_kafka, tmp_path, {}) as cluster:
        address = cluster.client_config["bootstrap.servers"]
        clusters = {
            "orders": {"live": {"bootstrap": address}, "environment": "production"},
            "staging": {"live": {"bootstrap": address}, "environment": "test"},
            "billing": {"live": {"bootstrap": "127.0.0.1:1"}},
        }
        Path(".kafkalint.yaml").write_text(json.dumps({"clusters": clusters}))
        cluster.create_topics(
            *(NewTopic(name, 1, 1) for name in ("busy", "idle", "read", "written"))
        )
        produce(cluster, "read", 3)
        produce(cluster, "idle", 3)
        with workload(cluster, "busy"):
            assert cli(*NIGHTLY.split()).status == 3
            cluster.create_topics(NewTopic("new", 1, 1))
            produce(cluster, "written", 1)
            join_group(cluster, "reports", "consumer", "read").close()
            assert cli(*NIGHTLY.split(), "--format=json=report.json", "--format=text").status == 3

    metrics = Path("kafka.prom").read_text()
    assert not metric_problems(metrics)
    for name, up in (("orders", 1), ("staging", 1), ("billing", 0)):
        assert f'kafkalint_up{{cluster="{name}"}} {up}.0' in metrics
    since = json.loads(Path("report.json").read_text())["clusters"][0]["since"]
    assert (since["idle_topics"], since["unknown_activity"]) == (["idle"], [])
    changes = {(entry["change"], entry["subject"]) for entry in since["differences"]}
    assert changes - {("added", "topic __consumer_offsets")} == {("added", "topic new")}
