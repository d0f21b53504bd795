"""The reports in docs/guides/live.md match what kafkalint prints for a real cluster."""

import re
from pathlib import Path

import pytest
from confluent_kafka.admin import NewTopic
from harness import topologies
from harness.installation import Kafka
from transcripts import assert_current, output_of, replay

ADDRESS = "localhost:9092"
SETTINGS = {"default.replication.factor": "3", "min.insync.replicas": "2"}
VARYING = {
    r"live at \d\d:\d\d": "live at 09:30",
    r"node \d is active": "node 1 is active",
    r". Fullest disk +\d+% used on broker \d": "· Fullest disk   41% used on broker 1",
}
"""Patterns of report text that varies between runs, each with its replacement in live.md."""


@pytest.mark.usefixtures("tree")
def test_guide_shows_the_real_report(
    newest_kafka: Kafka, persistent_directory: Path, checkout: Path, update: bool
) -> None:
    page = checkout / "docs/guides/live.md"
    with topologies.three_racks(newest_kafka, persistent_directory, SETTINGS) as cluster:
        cluster.create_topics(NewTopic("orders", 3, 3), NewTopic("invoices", 3, 1))
        address = cluster.bootstrap_servers.split(",")[0]

        def execute(arguments: str) -> str:
            arguments = arguments.replace(ADDRESS, address)
            # The machine that runs the tests may have a full disk.
            output = output_of(f"{arguments} --ignore disk-nearly-full")
            for pattern, shown in VARYING.items():
                output = re.sub(pattern, shown, output)
            return output.replace(address, ADDRESS)

        assert_current(page, replay(page, execute), update)
