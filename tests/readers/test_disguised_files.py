"""Readers recognise a deployment despite unusual quoting, escapes, tags and anchors."""

import pytest
from invocation import Audit
from resource_usage import limited_backtracking

from kafkalint import readers

STATEFUL_SET = """\
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec: {replicas: 3, template: {spec: {containers: [{name: kafka, image: "apache/kafka:4.1.0"}]}}}
"""
STRIMZI = """\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: orders}
spec: {kafka: {replicas: 3, listeners: [{name: tls, port: 9093, type: internal, tls: true}]}}
"""
STRIMZI_JSON = """\
{"apiVersion": "kafka.strimzi.io\\/v1", "kind": "Kafka", "metadata": {"name": "orders"},
 "spec": {"kafka": {"replicas": 3, "listeners": [{"name": "a", "port": 9093, "tls": true}]}}}
"""
CLOUDFORMATION = """\
Resources:
  Orders:
    Type: AWS::MSK::Cluster
    Properties: {ClusterName: orders, KafkaVersion: 3.9.x, NumberOfBrokerNodes: 3}
"""
TERRAFORM = 'resource "aws_msk_cluster" "orders" {\n  cluster_name = "orders"\n}\n'


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "content", "plain", "disguise"),
    [
        ("a.yaml", STATEFUL_SET, "kind: ", "'kind': "),
        ("a.yaml", STATEFUL_SET, "kind: ", "kind: !!str "),
        ("a.yaml", STATEFUL_SET, "apache/kafka", "apache/\\x6bafka"),
        ("a.yaml", STATEFUL_SET, '"apache/kafka:4.1.0"', "!!binary YXBhY2hlL2thZmthOjQuMS4w"),
        ("a.yaml", STATEFUL_SET, '"apache/kafka:4.1.0"', "!!str\n  apache/kafka:4.1.0"),
        ("a.yaml", f"x: &i apache/kafka\n{STATEFUL_SET}", '"apache/kafka:4.1.0"', "*i "),
        ("a.yaml", STRIMZI, "kafka.strimzi.io/v1", '"kafka.\\x73trimzi.io/v1"'),
        ("a.yaml", STRIMZI, "kafka.strimzi.io/v1", '"kafka.stri\\\n  mzi.io/v1"'),
        ("a.yaml", STRIMZI, "kafka.strimzi.io/v1", "!!binary &a a2Fma2Euc3RyaW16aS5pby92MQ=="),
        ("a.json", STRIMZI_JSON, "", ""),
        ("a.yaml", CLOUDFORMATION, "AWS::MSK::Cluster", '"AWS::M\\x53K::Cluster"'),
        ("a.tf", TERRAFORM, "aws_msk_cluster", "aws_m\\u0073k_cluster"),
    ],
)
def test_disguise_hides_no_cluster(
    audit: Audit, path: str, content: str, plain: str, disguise: str
) -> None:
    text = content.replace(plain, disguise) if plain else content
    assert audit({path: text}).clusters


@pytest.mark.parametrize(
    ("path", "content"),
    [
        ("notes", "broker.id=1\n" + " " * 1_000 + "@"),
        ("a.hcl", "stack{" * 200),
        ("a.hcl", "stack " * 200),
    ],
)
def test_hostile_files_are_rejected_quickly(path: str, content: str) -> None:
    with limited_backtracking(25_000):
        assert not any(source.claims(path, content.encode()) for source in readers.load())
