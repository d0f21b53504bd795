"""The work of verifying edits does not grow with the number of topics."""

import runpy
from collections.abc import Callable
from pathlib import Path

import pytest
from directories import CHECKOUT, write
from invocation import run_cli

from kafkalint.audit import pipeline

pytestmark = pytest.mark.usefixtures("tree")

SHAPES = runpy.run_path(str(CHECKOUT / "bench/shapes.py"))
type CountReads = Callable[..., int]


@pytest.fixture
def count_reads(monkeypatch: pytest.MonkeyPatch) -> CountReads:
    """Return a function that runs a command, and returns how often it read the clusters."""
    read = pipeline.read
    units = []

    def recording(unit, *arguments):
        units.append(unit)
        return read(unit, *arguments)

    def count(*arguments: str) -> int:
        units.clear()
        assert run_cli(*arguments).status in (0, 1)
        return len(units)

    monkeypatch.setattr(pipeline, "read", recording)
    return count


@pytest.mark.slow
@pytest.mark.parametrize("shape", ["terraform_resources", "strimzi_documents"])
def test_more_topics_need_no_more_reviews(count_reads: CountReads, shape: str) -> None:
    counts = []
    for size in (20, 90):
        write(Path(), SHAPES[shape](size))
        counts.append(count_reads("check", "--full"))

    assert counts[0] == counts[1]


def test_objection_to_one_topic_does_not_stop_the_others() -> None:
    write(Path(), SHAPES["strimzi_files"](20))

    run_cli("fix", "--write", "--select", "min-isr-too-low,replication-factor-below-two")

    texts = [Path(f"topics/events-{number}.yaml").read_text() for number in (0, 5, 10, 15)]
    assert ["min.insync.replicas: 2" in text for text in texts] == [False, True, False, True]


def topic(name: str, cluster: str, settings: str) -> str:
    return (
        "---\napiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\n"
        f"metadata:\n  name: {name}\n  labels:\n    strimzi.io/cluster: {cluster}\n"
        f"spec:\n  partitions: 3\n  replicas: 3\n{settings}"
    )


SMALL_SEGMENTS = "  config:\n    segment.bytes: 1000\n"
SMALL_RETENTION = "    retention.bytes: 1000\n"


@pytest.mark.slow
def test_objection_does_not_reach_a_topic_of_that_name_in_another_cluster() -> None:
    shop = SHAPES["strimzi_files"](0)["kafka.yaml"]
    bank = shop.replace("shop", "bank").replace("name: nodes", "name: others")
    topics = topic("events", "shop", SMALL_SEGMENTS)
    topics += topic("other", "bank", f"  topicName: events\n{SMALL_SEGMENTS}{SMALL_RETENTION}")
    write(Path(), {"kafka.yaml": f"{shop}---\n{bank}{topics}"})

    run_cli("fix", "--write", "--unsafe", "--select", "topic-value-hazardous")

    text = Path("kafka.yaml").read_text()
    assert text.count("segment.bytes") == 1
    assert text.endswith(SMALL_SEGMENTS + SMALL_RETENTION)


def test_problem_that_one_topic_loses_is_still_new_for_another() -> None:
    topics = topic("a", "shop", SMALL_SEGMENTS + SMALL_RETENTION) + topic(
        "b", "shop", SMALL_SEGMENTS
    )
    topics += topic("c", "shop", "  config:\n    retention.bytes: 100000000\n")
    cluster = SHAPES["strimzi_files"](0)["kafka.yaml"].replace("enable: true", "enable: false")
    write(Path(), {"kafka.yaml": cluster + topics})

    words = " ".join(run_cli("check", "--full").stdout.split())

    assert "would cause topic-segment-retention-mismatch/segment-large" in words


@pytest.mark.slow
@pytest.mark.parametrize("configuration", ["{}", "clusters: {shop: {path: .}}"])
def test_hint_for_a_large_cluster_needs_no_trial(
    count_reads: CountReads, configuration: str
) -> None:
    write(Path(), SHAPES["strimzi_documents"](101) | {".kafkalint.yaml": configuration})

    assert count_reads("check") == count_reads("check", "--format=json")
    assert "kafkalint fix --new" in run_cli("check").stdout


@pytest.mark.slow
def test_overlays_of_one_base_are_verified_together(count_reads: CountReads) -> None:
    counts = []
    for size in (2, 4):
        write(Path(), SHAPES["overlays"](size))
        counts.append(count_reads("explain", "replication", "."))

    assert counts[0] == counts[1]


def test_topics_in_one_file_are_raised_in_place() -> None:
    files = SHAPES["strimzi_documents"](11)
    files["topics.yaml"] = files["topics.yaml"].replace("replicas: 1\n", "replicas: 1 # few\n")
    write(Path(), files)

    run_cli("fix", "--new", "--write", "--select", "replication")

    text = Path("topics.yaml").read_text()
    assert ": 1" not in text
    assert text.count("  replicas: 3 # few") == 2
