"""Copies, template tags and memory file systems beside a broker's file."""

import pytest
from invocation import Audit

BROKER = "broker.id=1\nlog.dirs=/var/lib/kafka/data\nzookeeper.connect=zk:2181\n"
UNIT = "[Service]\nExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/server.properties\n"
MOUNT = "[Mount]\nWhat=tmpfs\nWhere=/var/lib/kafka\nType=tmpfs\n"


def requirement(report, name):
    (checklist,) = report.checklists.values()
    return checklist[name]


@pytest.mark.parametrize("ending", [".ref", ".dist", "-default", ".bak2", ".2024-05-01"])
def test_unused_copy_is_skipped(audit: Audit, ending: str) -> None:
    copy = f"server.properties{ending}"
    report = audit({"server.properties": BROKER, copy: BROKER, "README.md": f"See {copy}."})
    assert [cluster.files for cluster in report.clusters] == [("server.properties",)]
    assert [notice.path for notice in report.notices] == [copy]


@pytest.mark.parametrize(
    "files",
    [
        {"server.properties.ref": BROKER, "run.sh": "cp server.properties.ref /etc/kafka.conf"},
        {"server.properties.prod": BROKER},
        {"server.properties.1": BROKER},
        {"server.properties.busan": BROKER},
        {"server.properties.tmpl": BROKER},
        {"server.properties.east": BROKER, "server.properties.west": BROKER.replace("=1", "=2")},
    ],
)
def test_file_with_a_purpose_is_checked(audit: Audit, files: dict[str, str]) -> None:
    report = audit(files)
    assert report.clusters
    assert not report.notices


@pytest.mark.slow
@pytest.mark.parametrize("tag", ["{{ x }}", "<%= @x.join(',') %>", "${x}", "@x@", "$x", "[[ x ]]"])
@pytest.mark.parametrize(
    "lines",
    [
        "listeners=TAG",
        "listeners=TAG://:9092\ninter.broker.listener.name=TAG",
        "listeners=A://:9092\ninter.broker.listener.name=A\nlistener.security.protocol.map=TAG",
    ],
)
def test_tag_is_no_listener_name(audit: Audit, lines: str, tag: str) -> None:
    report = audit({"server.properties": BROKER + lines.replace("TAG", tag)})
    assert not [finding for finding in report.findings if "listener" in finding.rule.id]
    tls = requirement(report, "tls")
    assert tls.status.value == "unknown"
    assert tag in str(tls.values["reason"])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("files", "status"),
    [
        ({"var-lib-kafka.mount": MOUNT}, "unknown"),
        ({"var-lib-kafka.mount": MOUNT.replace("Type=tmpfs", "Type=xfs")}, "met"),
        ({"var-lib-cache.mount": MOUNT.replace("kafka", "cache")}, "met"),
        ({"kafka.service": UNIT + "TemporaryFileSystem=/opt /var:size=1G"}, "unknown"),
        ({"kafka.service": UNIT, "kafka.service.d/a.conf": "TemporaryFileSystem=/var"}, "unknown"),
        ({"kafka.service": UNIT + "TemporaryFileSystem=/var\nTemporaryFileSystem="}, "met"),
        ({"kafka.service": UNIT + "TemporaryFileSystem=/var:ro\nBindPaths=/var/lib/kafka"}, "met"),
        ({"kafka.service": UNIT + "TemporaryFileSystem=/var:ro\nStateDirectory=kafka"}, "met"),
        ({"kafka.service": UNIT + "TemporaryFileSystem=/var/lib\nBindPaths=/var"}, "unknown"),
    ],
)
def test_memory_file_system_above_the_logs(audit: Audit, files: dict[str, str], status) -> None:
    controller = "process.roles=broker,controller\nnode.id=1\nlog.dirs=/var/lib/kafka/data\n"
    report = audit({"server.properties": controller} | files)
    assert requirement(report, "storage").status.value == status
