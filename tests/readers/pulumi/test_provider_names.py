"""Each platform reads the property names that its Pulumi SDK sends.

The names are those of pulumi-aiven 6.62, pulumi-confluentcloud 2.87, pulumi-kafka 3.13 and
pulumi-aws 7.51.
"""

import json

import pytest

SETTINGS = {"min.insync.replicas": "1", "retention.ms": "604800000"}
TOPICS = {
    "aiven:KafkaTopic": {
        "topicName": "orders",
        "partitions": 6,
        "replication": 3,
        "config": {"minInsyncReplicas": "1", "retentionMs": "604800000"},
    },
    "confluentcloud:KafkaTopic": {"topicName": "orders", "partitionsCount": 6, "config": SETTINGS},
    "kafka:Topic": {"name": "orders", "partitions": 6, "replicationFactor": 3, "config": SETTINGS},
    "aws:msk:Topic": {
        "name": "orders",
        "partitionCount": 6,
        "replicationFactor": 3,
        "configs": json.dumps(SETTINGS),
    },
}
ACLS = {
    "aiven:KafkaAcl": {"username": "shop", "permission": "read", "topic": "orders"},
    "confluentcloud:KafkaAcl": {
        "principal": "User:shop",
        "permission": "ALLOW",
        "operation": "READ",
        "resourceType": "TOPIC",
        "resourceName": "orders",
        "patternType": "LITERAL",
        "host": "*",
    },
    "kafka:Acl": {
        "aclPrincipal": "User:shop",
        "aclPermissionType": "Allow",
        "aclOperation": "Read",
        "aclResourceType": "Topic",
        "aclResourceName": "orders",
        "resourcePatternTypeFilter": "Literal",
        "aclHost": "*",
    },
}


@pytest.fixture
def cluster_of(audit):
    def load(token: str, properties: object):
        resources = {"it": {"type": token, "properties": properties}}
        program = f"name: shop\nruntime: yaml\nresources: {json.dumps(resources)}\n"
        (cluster,) = audit({"Pulumi.yaml": program}).clusters
        return cluster

    return load


@pytest.mark.parametrize("token", TOPICS)
def test_topic(cluster_of, token):
    (topic,) = cluster_of(token, TOPICS[token]).declared_topics
    assert (topic.name, topic.partitions.data, topic.replicas.data) == ("orders", 6, 3)
    assert {key: value.data for key, value in topic.settings.items()} == SETTINGS


@pytest.mark.parametrize("token", ACLS)
def test_acl(cluster_of, token):
    (acl,) = cluster_of(token, ACLS[token]).acls
    values = (acl.principal, acl.permission, acl.operation, acl.resource_type, acl.resource_name)
    assert [value.data for value in values] == ["User:shop", "allow", "read", "topic", "orders"]


def test_aiven_service(cluster_of):
    config = {"kafkaVersion": "3.9", "kafka": {"minInsyncReplicas": 2}}
    properties = {"serviceName": "shop", "terminationProtection": True, "kafkaUserConfig": config}
    cluster = cluster_of("aiven:Kafka", properties)
    (node,) = cluster.nodes
    assert (cluster.name, node.version.data) == ("shop", "3.9")
    assert node.settings["min.insync.replicas"].data == "2"
    assert cluster.managed.deletion_protection.is_true


@pytest.mark.parametrize(
    ("block", "tier"),
    [
        ({"basic": {}}, "basic"),
        ({"standard": {}}, "standard"),
        ({"enterprises": [{}]}, "enterprise"),
        ({"freights": [{}]}, "freight"),
        ({"dedicated": {"cku": 2}}, "dedicated"),
    ],
)
def test_confluent_cluster(cluster_of, block, tier):
    properties = {"displayName": "shop", "deletionProtection": True, **block}
    cluster = cluster_of("confluentcloud:KafkaCluster", properties)
    assert (cluster.name, cluster.managed.tier.data) == ("shop", tier)
    assert cluster.managed.deletion_protection.is_true
