"""Revoking access fails a pull request only if a program that stays deployed needs it."""

import pytest
from directories import commit

KAFKA = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: orders}
spec:
  kafka:
    replicas: 3
    storage: {type: persistent-claim, size: 100Gi}
    authorization: {type: simple}
    listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
"""
USER = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaUser
metadata: {name: shop, labels: {strimzi.io/cluster: orders}}
spec:
  authentication: {type: tls}
  authorization:
    type: simple
    acls: [{resource: {type: topic, name: orders}, operations: [Read, Write]}]
"""
CONNECT = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnect
metadata: {name: exports}
spec:
  bootstrapServers: orders-kafka-bootstrap:9093
  tls: {trustedCertificates: []}
  authentication:
    type: tls
    certificateAndKey: {secretName: NAME, certificate: user.crt, key: user.key}
"""
MIRROR = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaMirrorMaker2
metadata: {name: standby}
spec:
  connectCluster: standby
  clusters:
    - alias: orders
      bootstrapServers: orders-kafka-bootstrap:9093
      authentication: {type: tls, certificateAndKey: {secretName: NAME}}
    - {alias: standby, bootstrapServers: "standby.example.com:9093"}
  mirrors: [{sourceCluster: orders, targetCluster: standby}]
"""


@pytest.mark.parametrize("program", [CONNECT, MIRROR], ids=["Connect", "source of a mirror"])
@pytest.mark.parametrize("head", ["", USER.replace("Read, Write", "Read")], ids=["user", "ACL"])
@pytest.mark.parametrize(("client", "is_possible"), [("shop", False), ("billing", True)])
def test_effect_is_certain_only_for_a_deployed_client(
    tree, cli, program, head, client, is_possible
):
    tree({"kafka.yaml": KAFKA, "user.yaml": USER, "connect.yaml": program.replace("NAME", client)})
    base = commit()
    tree({"user.yaml": head})

    result = cli("check", ".", "--since", base, "--format=json")

    changes = result.json["changes"]
    (change,) = (item for item in changes if not item["subject"].startswith("cluster "))
    assert (change["effect"], change.get("possible", False)) == ("stops-clients", is_possible)
    assert result.status == (0 if is_possible else 1)
