"""Full access for all users violates `acls`, and unsigned tokens violate `authentication`."""

import pytest
from checklists import statuses_of

pytestmark = pytest.mark.usefixtures("tree")

CONFLUENT_CLOUD = """\
resource "confluent_kafka_cluster" "orders" {
  availability = "MULTI_ZONE"
  standard {}
}
"""
MSK = """\
resource "aws_msk_serverless_cluster" "orders" {
  cluster_name = "orders"
}
resource "aws_msk_cluster_policy" "orders" {
  cluster_arn = aws_msk_serverless_cluster.orders.arn
  policy = jsonencode({ Statement = [{ Principal = "*", Action = "ACTION", Resource = RESOURCE }] })
}
"""
OAUTH = """\
zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
broker.id=1
listeners=SASL_SSL://:9093
sasl.enabled.mechanisms=SCRAM-SHA-512,OAUTHBEARER
"""
CLUSTER = "CLUSTER:kafka-cluster"
HANDLER = "listener.name.sasl_ssl.oauthbearer.sasl.server.callback.handler.class"


def acl(
    operation: str, resource: str = "TOPIC:*", host: str = "*", permission: str = "ALLOW"
) -> str:
    resource_type, _, name = resource.partition(":")
    return f"""\
resource "confluent_kafka_acl" "{permission}_{operation}" {{
  principal     = "User:*"
  permission    = "{permission}"
  operation     = "{operation}"
  resource_type = "{resource_type}"
  resource_name = "{name}"
  pattern_type  = "LITERAL"
  host          = "{host}"
}}
"""


@pytest.mark.parametrize(
    ("acls", "status"),
    [
        pytest.param(acl("READ") + acl("WRITE"), "not-met", id="read and write"),
        pytest.param(acl("ALL", CLUSTER), "not-met", id="all on the cluster"),
        pytest.param(acl("ALTER", CLUSTER), "not-met", id="alter the cluster"),
        pytest.param(acl("CLUSTER_ACTION", CLUSTER), "not-met", id="act as a broker"),
        pytest.param(
            acl("ALL", CLUSTER) + acl("ALTER", CLUSTER, permission="DENY"),
            "not-met",
            id="all but alter",
        ),
        pytest.param(
            acl("CLUSTER_ACTION", CLUSTER, host="10.0.0.7"), "met", id="one host acts as a broker"
        ),
        pytest.param(acl("DESCRIBE_CONFIGS", CLUSTER), "met", id="describe the brokers"),
        pytest.param(acl("READ") + acl("WRITE", "TOPIC:logs"), "met", id="write one topic"),
        pytest.param(acl("ALL", host="10.0.0.7"), "met", id="one host"),
        pytest.param(acl("ALL") + acl("WRITE", permission="DENY"), "met", id="write is denied"),
        pytest.param(acl("ALL", host="${var.host}"), "unknown", id="unknown host"),
    ],
)
def test_full_access_for_all_users_violates_acls(acls: str, status: str) -> None:
    assert statuses_of({"main.tf": CONFLUENT_CLOUD + acls})["acls"] == status


@pytest.mark.parametrize(
    ("action", "resource", "status"),
    [
        ("kafka-cluster:*", '"*"', "not-met"),
        ("kafka-cluster:*Data", '"arn:aws:kafka:eu-west-1:1:topic/orders/*"', "not-met"),
        ("kafka-cluster:*Data", '"arn:aws:kafka:eu-west-1:1:topic/orders/*/logs"', "met"),
        ("kafka-cluster:*", "aws_msk_serverless_cluster.orders.arn", "unknown"),
        ("kafka:GetBootstrapBrokers", '"*"', "met"),
    ],
)
def test_full_access_for_all_accounts_violates_acls(
    action: str, resource: str, status: str
) -> None:
    source = MSK.replace("ACTION", action).replace("RESOURCE", resource)
    assert statuses_of({"main.tf": source})["acls"] == status


@pytest.mark.parametrize(
    ("setting", "status"),
    [
        ("", "not-met"),
        (f"{HANDLER}=com.example.Validator", "met"),
        (HANDLER + "=${CLASS}", "unknown"),
    ],
)
def test_unsigned_tokens_violate_authentication(setting: str, status: str) -> None:
    assert statuses_of({"server.properties": OAUTH + setting})["authentication"] == status
