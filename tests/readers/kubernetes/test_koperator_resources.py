"""kafkalint audits the brokers that Koperator's `KafkaCluster` resource defines."""

import pytest
from invocation import audit_files

from kafkalint.engine.report import Report

pytestmark = pytest.mark.usefixtures("tree")


CLUSTER = """\
apiVersion: kafka.banzaicloud.io/v1beta1
kind: KafkaCluster
metadata: {name: orders}
spec:
  zkAddresses: ["zookeeper:2181"]
  clusterImage: ghcr.io/adobe/kafka:2.13-3.9.1
  oneBrokerPerNode: {alone}
  readOnlyConfig: |
    default.replication.factor=3
    min.insync.replicas=2
  brokerConfigGroups:
    default:
      storageConfigs: [{mountPath: /kafka-logs, {storage}}]
  brokers:
    - {id: 0, brokerConfigGroup: default}
    - {id: 1, brokerConfigGroup: default}
    - {id: {third}, brokerConfigGroup: default}
  listenersConfig:
    internalListeners:
      - {type: {type}, name: internal, containerPort: 29092, usedForInnerBrokerCommunication: true}
      - {type: ssl, name: clients, containerPort: 29093}
"""
CLAIM = "pvcSpec: {resources: {requests: {storage: 10Gi}}}"


def audit_cluster(*rules: str, **fields: str) -> Report:
    text = CLUSTER
    chosen = {"alone": "true", "storage": CLAIM, "third": "2", "type": "ssl", **fields}
    for name, value in chosen.items():
        text = text.replace(f"{{{name}}}", value)
    return audit_files({"kafka.yaml": text}, select=rules)


def test_each_broker_is_a_node_with_the_shared_settings() -> None:
    (cluster,) = audit_cluster().clusters

    assert [node.name for node in cluster.nodes] == ["orders-0", "orders-1", "orders-2"]
    assert {node.settings["min.insync.replicas"].data for node in cluster.nodes} == {"2"}
    assert {node.version.data for node in cluster.nodes} == {"3.9"}


@pytest.mark.parametrize(
    ("rule", "fields"),
    [
        ("node-id-duplicate", {"third": "1"}),
        ("inter-broker-plaintext", {"type": "plaintext"}),
        ("data-not-persistent", {"storage": "emptyDir: {}"}),
        ("pods-not-spread", {"alone": "false"}),
    ],
)
def test_only_the_misconfigured_variant_is_reported(rule: str, fields: dict[str, str]) -> None:
    assert audit_cluster(rule).findings == ()
    assert {finding.rule.id for finding in audit_cluster(rule, **fields).findings} == {rule}
