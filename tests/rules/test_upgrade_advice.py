"""Kafka 4 has no ZooKeeper mode, so advice to upgrade must start with the migration."""

import pytest
from invocation import Audit


@pytest.mark.parametrize("problem", ["unsupported", "vulnerable"])
@pytest.mark.parametrize(
    ("mode", "start"),
    [
        ("broker.id=1\nzookeeper.connect=zk:2181\n", "Migrate to KRaft, then upgrade to Kafka 4"),
        ("node.id=1\nprocess.roles=broker\ncontroller.quorum.voters=2@c:9093\n", "Upgrade to"),
    ],
)
def test_advice_depends_on_the_metadata_mode(
    audit: Audit, problem: str, mode: str, start: str
) -> None:
    files = {"server.properties": f"{mode}remote.log.storage.system.enable=true\n"}

    (finding,) = audit(files, kafka_version="3.9", select=(f"kafka-version-{problem}",)).findings

    assert finding.fix.startswith(start)


@pytest.mark.parametrize("problem", ["unsupported", "vulnerable"])
def test_older_release_migrates_on_the_last_one_with_zookeeper(audit: Audit, problem: str) -> None:
    mode = "broker.id=1\nzookeeper.connect=zk:2181\n"
    files = {"server.properties": f"{mode}remote.log.storage.system.enable=true\n"}

    (finding,) = audit(files, kafka_version="3.8", select=(f"kafka-version-{problem}",)).findings

    assert finding.fix.startswith("Upgrade to Kafka 3.9, migrate to KRaft, then upgrade to Kafka 4")
