"""kafkalint gives manual steps, not a file edit, for a fix that needs several rolling restarts."""

import pytest
from directories import Tree
from reports_with_edits import audit_with_edits

from kafkalint import audit

PLAINTEXT = """\
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
controller.listener.names=CONTROLLER
"""
SASL = """\
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
listeners=SASL_SSL://:9092,CONTROLLER://:9093
listener.security.protocol.map=SASL_SSL:SASL_SSL,CONTROLLER:SASL_SSL
controller.listener.names=CONTROLLER
inter.broker.listener.name=SASL_SSL
sasl.enabled.mechanisms=PLAIN
sasl.mechanism.inter.broker.protocol=PLAIN
listener.name.sasl_ssl.plain.sasl.jaas.config=\
org.apache.kafka.common.security.plain.PlainLoginModule required username="kafka" password="x";
"""


@pytest.mark.parametrize(
    ("settings", "principal"),
    [(PLAINTEXT, "User:kafka-node"), (SASL, "User:kafka")],
)
def test_authorizer_begins_with_the_principal_that_the_brokers_have(
    tree: Tree, settings: str, principal: str
) -> None:
    tree({"server.properties": settings})
    options = audit.Options(environment="production", select=("authorizer-missing",))

    (finding,) = audit_with_edits(["."], options).active

    assert f"super.users={principal};" in finding.fix
    assert ("credentials first" in finding.fix) == (settings == PLAINTEXT)
    assert finding.solution.edits == ()
