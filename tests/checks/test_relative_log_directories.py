"""A running broker reports absolute directories, even if its file has relative ones."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from pathlib import Path

import pytest

from kafkalint import audit
from kafkalint.readers.live import model
from kafkalint.readers.live import snapshot as seen


@pytest.mark.parametrize(
    ("running", "reported", "written", "expected"),
    [
        ("data", "/opt/kafka/data", "data", "kept"),
        ("./data/", "/opt/kafka/./data", "data", "kept"),
        ("../data", "/opt/kafka/../data", "../data", "kept"),
        ("data", "/opt/kafka/data", "/opt/kafka/data", "kept"),
        ("/opt/kafka/data", "/opt/kafka/data", "data", "possibly lost"),
        ("data", "/opt/kafka/data", "logs", "lost"),
        ("data", "/opt/kafka/data", "/srv/data", "lost"),
    ],
)
def test_data_is_lost_only_if_the_directory_changes(
    tree: Callable[[Mapping[str, str]], Path],
    running: str,
    reported: str,
    written: str,
    expected: str,
) -> None:
    tree({"server.properties": f"broker.id=1\nzookeeper.connect=zk:2181\nlog.dirs={written}\n"})
    settings = {"broker.id": "1", "zookeeper.connect": "zk:2181", "log.dirs": running}
    configs = {key: seen.Config(text, "STATIC_BROKER_CONFIG") for key, text in settings.items()}
    broker = seen.Broker(1, "mq1", 9092, configs=configs, log_dirs=(seen.LogDir(reported),))
    cluster = model.cluster(seen.Snapshot(complete=True, brokers=(broker,)))

    report = audit.audit_against(cluster, (), ["."], audit.Options(select=("data-left-behind",)))

    assert bool(report.findings) is (expected == "lost")
    assert bool(report.changes) is (expected != "kept")
