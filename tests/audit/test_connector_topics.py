"""The topics that a source connector creates count for the replication of its cluster."""

import json

import pytest
from ready_clusters import DURABILITY_UNKNOWN, example, unmet_requirements

pytestmark = pytest.mark.slow

NOT_MET = {"replication": "not-met", "min-isr": "not-met"}
MIN_ISR_NOT_MET = {"min-isr": "not-met"}
REPLICAS = "topic.creation.default.replication.factor"
BULK = {REPLICAS: 3, "topic.creation.bulk.replication.factor": 1}

WORKER = """\
apiVersion: kafka.strimzi.io/v1
kind: KafkaConnect
metadata:
  name: workers
  namespace: kafka
  annotations: {strimzi.io/use-connector-resources: "true"}
spec:
  bootstrapServers: events-kafka-bootstrap:9093
  config: {}
"""


def connector(config: dict[str, object]) -> str:
    return f"""\
apiVersion: kafka.strimzi.io/v1
kind: KafkaConnector
metadata:
  name: changes
  labels: {{strimzi.io/cluster: workers}}
spec:
  class: example.SourceConnector
  config: {json.dumps(config)}
"""


def msk_connector(servers: str) -> str:
    return f"""\
resource "aws_mskconnect_connector" "changes" {{
  name                    = "changes"
  connector_configuration = {{ "{REPLICAS}" = "1" }}
  kafka_cluster {{
    apache_kafka_cluster {{
      bootstrap_servers = {servers}.bootstrap_brokers_sasl_iam
    }}
  }}
}}
"""


@pytest.mark.parametrize(
    ("config", "expected"),
    [
        ({REPLICAS: 1}, NOT_MET),
        ({REPLICAS: "2"}, MIN_ISR_NOT_MET),
        ({REPLICAS: 3, "topic.creation.default.min.insync.replicas": 1}, MIN_ISR_NOT_MET),
        (BULK | {"topic.creation.groups": "audit, bulk"}, NOT_MET),
        ({REPLICAS: "${env:REPLICAS}"}, DURABILITY_UNKNOWN),
        (BULK, {}),
        ({REPLICAS: 3}, {}),
        ({REPLICAS: -1}, {}),
        ({}, {}),
    ],
)
def test_each_listed_group_counts_like_a_topic(tree, config, expected):
    tree(example("strimzi") | {"connect.yaml": WORKER, "connectors/a.yaml": connector(config)})
    assert unmet_requirements() == expected


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("config: {}", "config: {topic.creation.enable: false}"),
        ('"true"', '"false"'),
        ("events-kafka", "billing-kafka"),
        ("cluster: workers", "cluster: others"),
        ("SourceConnector", "SinkConnector"),
    ],
)
def test_connector_that_creates_no_topics_in_the_cluster_does_not_count(tree, old, new):
    manifests = f"{WORKER}---\n{connector({REPLICAS: 1})}"
    tree(example("strimzi") | {"connect.yaml": manifests.replace(old, new)})
    assert unmet_requirements() == {}


def test_msk_connector_counts_only_for_the_cluster_of_its_brokers(tree):
    other = 'resource "aws_msk_serverless_cluster" "other" {}\n'
    files = {"other.tf": other, "connect.tf": msk_connector("aws_msk_cluster.orders")}
    tree(example("msk") | files)
    assert unmet_requirements("main.tf") == NOT_MET

    tree({"connect.tf": msk_connector("aws_msk_serverless_cluster.other")})
    assert unmet_requirements("main.tf") == {}


def test_msk_connector_finds_its_cluster_with_a_data_source(tree):
    lookup = 'data "aws_msk_cluster" "it" { cluster_name = "orders" }\n'
    files = {"connect/main.tf": lookup + msk_connector("data.aws_msk_cluster.it")}
    tree(example("msk", "cluster") | files)
    assert unmet_requirements("cluster") == NOT_MET
