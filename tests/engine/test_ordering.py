"""A report lists severe findings first, and risks of data loss before risks of exposure."""

from itertools import groupby

from invocation import Audit


def test_findings_are_in_reading_order(audit: Audit) -> None:
    broker = (
        "broker.id=1\nlisteners=PLAINTEXT://:9092\nzookeeper.connect=zk1:2181,zk2:2181,zk3:2181\n"
    )

    findings = audit({"server.properties": f"{broker}replica.lag.time.max.ms=500\n"}).findings

    order = [severity.word for severity, _ in groupby(finding.severity for finding in findings)]
    assert order[:3] == ["critical", "high", "medium"]
    assert findings[0].rule.id == "no-client-authentication"


def test_defaults_that_lose_data_come_before_defaults_that_allow_tapping(audit: Audit) -> None:
    broker = (
        "broker.id=1\nlisteners=SSL://:9093\nsecurity.inter.broker.protocol=SSL\n"
        "default.replication.factor=3\nzookeeper.connect=zk1:2181,zk2:2181,zk3:2181\n"
    )

    findings = audit({"server.properties": broker}, kafka_version="1.1", pedantic=True).findings

    ids = [finding.rule.id for finding in findings]
    assert ids.index("offsets-retention-short") < ids.index("tls-weak-protocol")
