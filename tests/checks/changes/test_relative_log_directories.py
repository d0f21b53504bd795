"""A relative `log.dirs` in a file is compared with the absolute path that a broker reports."""

import pytest
from directories import Tree

from kafkalint import audit
from kafkalint.readers.live import model, snapshot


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
    tree: Tree,
    running: str,
    reported: str,
    written: str,
    expected: str,
) -> None:
    tree({"server.properties": f"broker.id=1\nzookeeper.connect=zk:2181\nlog.dirs={written}\n"})
    settings = {"broker.id": "1", "zookeeper.connect": "zk:2181", "log.dirs": running}
    configs = {key: snapshot.Config(text, "STATIC_BROKER_CONFIG") for key, text in settings.items()}
    broker = snapshot.Broker(1, "mq1", 9092, configs=configs, log_dirs=(snapshot.LogDir(reported),))
    cluster = model.cluster(snapshot.Snapshot(complete=True, brokers=(broker,)))

    report = audit.audit_against(cluster, (), ["."], audit.Options(select=("data-left-behind",)))

    assert bool(report.findings) is (expected == "lost")
    assert bool(report.changes) is (expected != "kept")
