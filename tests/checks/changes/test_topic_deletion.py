"""Removing a managed topic deletes it, unless the brokers forbid that during the whole change."""

import pytest
from checked_changes import CheckChange

KAFKA = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: orders}
spec:
  kafka:
    replicas: 3
    listeners: [{name: tls, port: 9093, type: internal, tls: true}]
    storage: {type: persistent-claim, size: 100Gi}
    config: {delete.topic.enable: ALLOWED}
  zookeeper:
    replicas: 3
    storage: {type: persistent-claim, size: 10Gi}
  entityOperator: {topicOperator: {}}
"""
TOPIC = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: invoices, labels: {strimzi.io/cluster: orders}}
spec: {partitions: 3, replicas: 3}
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("base", "head", "effect"),
    [
        ("true", "false", "deletes-data"),
        ("false", "true", "deletes-data"),
        ("false", "false", "refused"),
    ],
)
def test_either_revision_may_allow_the_deletion(
    check_change: CheckChange, base: str, head: str, effect: str
) -> None:
    result = check_change(
        {"kafka.yaml": KAFKA.replace("ALLOWED", base), "topic.yaml": TOPIC},
        {"kafka.yaml": KAFKA.replace("ALLOWED", head), "topic.yaml": ""},
    )

    assert (effect, "topic invoices") in result.effects


def test_heading_names_a_cluster_without_a_name_by_its_path(check_change: CheckChange) -> None:
    topic = 'resource "kafka_topic" "{0}" {{\n  name = {1}\n  partitions = 3\n}}\n'
    kept = 'variable "name" {}\n' + topic.format("orders", '"orders"')
    base = kept + topic.format("invoices", "var.name")
    head = kept + topic.format("bills", '"${var.name}-v2"')

    result = check_change({"topics/main.tf": base}, {"topics/main.tf": head})

    assert "may delete data in the cluster of topics" in result.comment
    assert "cluster the cluster" not in result.comment
