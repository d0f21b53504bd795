"""Topics of Mongey's provider belong to the only cluster beside them, unless it is told another."""

from __future__ import annotations

from pathlib import Path

import pytest

from kafkalint.audit import Options, audit_paths

FILE = """\
resource "aws_msk_cluster" "events" {{
  cluster_name           = "events"
  number_of_broker_nodes = 3
}}
provider "kafka" {{ bootstrap_servers = [{address}] }}
resource "kafka_topic" "orders" {{
  name               = "orders"
  partitions         = 12
  replication_factor = 3
}}
"""


@pytest.mark.parametrize(
    ("address", "clusters"),
    [("aws_msk_cluster.events.bootstrap_brokers", 1), ('"kafka.example.com:9092"', 2)],
)
def test_provider_decides_whose_topics_they_are(
    address: str, clusters: int, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    (tmp_path / "main.tf").write_text(FILE.format(address=address))
    assert len(audit_paths(["."], Options()).clusters) == clusters
