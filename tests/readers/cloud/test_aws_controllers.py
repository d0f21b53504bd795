"""Amazon MSK as custom resources of Kubernetes."""

from __future__ import annotations

from pathlib import Path

import pytest
from folders import write

from kafkalint.cli.pipeline.audit import Options
from kafkalint.cli.pipeline.reading import read_clusters

ACK = """
apiVersion: kafka.services.k8s.aws/v1alpha1
kind: Cluster
metadata: {name: orders}
spec:
  name: orders
  numberOfBrokerNodes: 3
  kafkaVersion: 3.8.x
  associatedSCRAMSecretRefs: [{from: {name: login}}]
  brokerNodeGroupInfo: {clientSubnets: [a, b, c], instanceType: kafka.m7g.large}
  encryptionInfo: {encryptionInTransit: {clientBroker: PLAINTEXT}}
---
apiVersion: secretsmanager.services.k8s.aws/v1alpha1
kind: Secret
metadata: {name: login}
spec: {name: AmazonMSK_login}
"""
CROSSPLANE = """
apiVersion: kafka.aws.crossplane.io/v1alpha1
kind: Cluster
metadata: {name: orders}
spec:
  forProvider:
    numberOfBrokerNodes: 3
    kafkaVersion: 3.8.x
    brokerNodeGroupInfo:
      clientSubnetRefs: [{name: a}, {name: b}, {name: c}]
      instanceType: kafka.m7g.large
    encryptionInfo: {encryptionInTransit: {clientBroker: PLAINTEXT}}
"""
UPBOUND = """
apiVersion: kafka.aws.upbound.io/v1beta1
kind: Cluster
metadata: {name: orders}
spec:
  forProvider:
    clusterName: orders
    numberOfBrokerNodes: 3
    kafkaVersion: 3.8.x
    brokerNodeGroupInfo:
      - clientSubnetsRefs: [{name: a}, {name: b}, {name: c}]
        instanceType: kafka.m7g.large
    encryptionInfo:
      - encryptionInTransit:
          - clientBroker: PLAINTEXT
---
apiVersion: kafka.aws.upbound.io/v1beta1
kind: ScramSecretAssociation
metadata: {name: orders}
spec: {forProvider: {clusterArnRef: {name: orders}, secretArnRefs: [{name: login}]}}
---
apiVersion: secretsmanager.aws.upbound.io/v1beta1
kind: Secret
metadata: {name: login}
spec: {forProvider: {name: AmazonMSK_login}}
"""


@pytest.mark.parametrize(
    ("manifest", "secrets"),
    [(ACK, ["AmazonMSK_login"]), (CROSSPLANE, []), (UPBOUND, ["AmazonMSK_login"])],
)
def test_all_controllers_produce_the_same_cluster(
    manifest: str, secrets: list[str], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    write(tmp_path, {"msk.yaml": manifest})
    monkeypatch.chdir(tmp_path)
    [cluster] = read_clusters(["."], Options())[0]
    assert (cluster.name, len(cluster.nodes), cluster.managed.zones.data) == ("orders", 3, 3)
    assert cluster.managed.client_encryption.data == "PLAINTEXT"
    assert cluster.nodes[0].version.data == "3.8"
    assert [each.name for each in cluster.managed.credentials] == secrets
