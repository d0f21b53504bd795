"""kafkalint knows the sample files that each Apache Kafka release ships in `config/`."""

import pytest
from image_container import run_container

from kafkalint.knowledge import versions
from kafkalint.knowledge.images import distribution

WITH_ZOOKEEPER = {"server", "zookeeper"}
WITH_BOTH = WITH_ZOOKEEPER | {"kraft/server", "kraft/broker", "kraft/controller"}


def sample_lines(release: str, name: str) -> tuple[str, ...]:
    return distribution.sample_files(release)[f"config/{name}.properties"]


@pytest.mark.parametrize(
    ("release", "names"),
    [
        ("0.10.0.0", WITH_ZOOKEEPER),
        ("2.7.2", WITH_ZOOKEEPER),
        ("2.8.0", WITH_BOTH),
        ("3.8.1", WITH_BOTH),
        ("3.9.1", WITH_BOTH | {"kraft/reconfig-server"}),
        ("4.0.0", {"server", "broker", "controller"}),
    ],
)
def test_release_has_only_its_own_paths(release: str, names: set[str]) -> None:
    assert set(distribution.sample_files(release)) == {
        f"config/{name}.properties" for name in names
    }


@pytest.mark.parametrize("release", ["0.9.0.1", "4.99.0", "3.9", "latest", ""])
def test_unverified_release_has_no_files(release: str) -> None:
    assert distribution.sample_files(release) == {}


def test_newest_known_version_has_files() -> None:
    assert len(distribution.sample_files(f"{versions.NEWEST}.0")) == 3


def test_lines_keep_their_spelling_and_order() -> None:
    assert sample_lines("3.9.1", "zookeeper") == (
        "dataDir=/tmp/zookeeper",
        "clientPort=2181",
        "maxClientCnxns=0",
        "admin.enableServer=false",
        "# admin.serverPort=8080",
    )


@pytest.mark.parametrize(
    ("name", "line", "present_in", "absent_from"),
    [
        ("server", "#listeners=PLAINTEXT://:9092", "3.9.2", "4.0.0"),
        ("server", "#delete.topic.enable=true", "0.10.1.0", "0.10.0.1"),
        ("server", "log.segment.bytes=1073741824", "3.2.3", "3.3.1"),
        ("server", "#log.segment.bytes=1073741824", "3.3.1", "4.0.0"),
        ("server", "num.recovery.threads.per.data.dir=2", "4.2.0", "4.1.2"),
        ("server", "share.coordinator.state.topic.min.isr=1", "4.0.0", "3.9.2"),
        ("kraft/controller", "#controller.quorum.voters=1@localhost:9093", "3.9.0", "3.8.1"),
        ("zookeeper", "# snapshot.trust.empty=true", "2.4.0", "2.4.1"),
    ],
)
def test_line_depends_on_release(name: str, line: str, present_in: str, absent_from: str) -> None:
    assert line in sample_lines(present_in, name)
    assert line not in sample_lines(absent_from, name)


def test_image_gets_no_commented_out_lines() -> None:
    written = run_container("debezium/kafka:2.7", ZOOKEEPER_CONNECT="zk:2181").settings
    assert "num.io.threads" in written
    assert [key for key in written if key.startswith("#")] == []


def test_default_that_some_releases_comment_out_is_known_without_a_version() -> None:
    written = run_container("debezium/kafka:${TAG}", ZOOKEEPER_CONNECT="zk:2181").settings
    assert written["log.segment.bytes"].is_known
