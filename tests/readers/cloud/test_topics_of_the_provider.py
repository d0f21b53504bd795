"""Topics of the Mongey/kafka provider belong to the cluster that `bootstrap_servers` names."""

import pytest
from invocation import Audit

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
def test_provider_decides_whose_topics_they_are(audit: Audit, address: str, clusters: int) -> None:
    assert len(audit({"main.tf": FILE.format(address=address)}).clusters) == clusters
