"""The fix for an unauthenticated listener moves its clients to an existing secure listener."""

import pytest
from invocation import audit_files

from kafkalint.engine.findings import Finding

pytestmark = pytest.mark.usefixtures("tree")

BROKER = """\
broker.id=1
zookeeper.connect=zk:2181
listeners=OPEN://k1:9092,{name}://{host}:9093,NODES://k1:9094
listener.security.protocol.map=OPEN:PLAINTEXT,{name}:SSL,NODES:SSL
inter.broker.listener.name={inter_broker}
ssl.client.auth={client_auth}
"""
STRIMZI = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: ledger
spec:
  kafka:
    replicas: 3
    listeners:
      - {name: legacy, port: 9092, type: TYPE, tls: false}
      - {name: mtls, port: 9093, type: internal, tls: true, authentication: {type: tls}}
"""
MSK = """\
resource "aws_msk_cluster" "ledger" {
  cluster_name           = "ledger"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
  client_authentication {
    unauthenticated = true
    sasl { scram = true }
  }
}
"""


def broker(
    name: str = "SAFE", host: str = "k1", inter_broker: str = "NODES", client_auth: str = "required"
) -> str:
    return BROKER.format(name=name, host=host, inter_broker=inter_broker, client_auth=client_auth)


def authentication_finding(file: str, text: str) -> Finding:
    report = audit_files({file: text}, paths=[file])
    rules = ("no-client-authentication", "tls-listener-without-client-auth")
    findings = {finding.rule.id: finding for finding in report.active}
    return next(findings[rule] for rule in rules if rule in findings)


@pytest.mark.parametrize(
    ("file", "text", "target"),
    [
        ("server.properties", broker(), "SAFE"),
        ("server.properties", broker(name="SSL", inter_broker="SSL"), "SSL"),
        ("kafka.yaml", STRIMZI.replace("TYPE", "internal"), "mtls"),
    ],
    ids=["properties", "shared-with-brokers", "strimzi"],
)
def test_clients_move_to_the_secure_listener(file: str, text: str, target: str) -> None:
    finding = authentication_finding(file, text)

    assert f"to listener {target}".lower() in finding.short_fix.lower()
    assert "port 9093" in finding.fix
    assert "scram" not in finding.fix.lower()


@pytest.mark.parametrize(
    ("file", "text"),
    [
        ("server.properties", broker(host="k1.internal")),
        ("server.properties", broker(client_auth="requested")),
        ("kafka.yaml", STRIMZI.replace("TYPE", "loadbalancer")),
    ],
    ids=["other-host", "optional-certificates", "external-clients"],
)
def test_listener_is_added_if_none_suits_the_clients(file: str, text: str) -> None:
    finding = authentication_finding(file, text)

    assert "Move the clients to listener" not in finding.fix
    assert "SASL_SSL" in finding.fix


def test_brokers_move_before_their_listener_is_removed() -> None:
    text = broker(name="SSL").replace(",NODES://k1:9094", "")
    text = text.replace("inter.broker.listener.name=NODES\n", "").replace("OPEN", "PLAINTEXT")

    fix = authentication_finding("server.properties", text).fix

    assert fix.index("The brokers replicate through") < fix.index("Remove PLAINTEXT")


def test_msk_clients_move_to_the_enabled_method() -> None:
    finding = authentication_finding("main.tf", MSK)

    assert "to SCRAM, then" in finding.short_fix
    assert "iam" not in finding.fix.lower()
