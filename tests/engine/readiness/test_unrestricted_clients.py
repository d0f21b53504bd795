"""`acls` is not met if the authorizer restricts nobody."""

import json

import pytest
from checklists import statuses_of
from invocation import run_cli
from portable_cluster import SNAPSHOT_FILE, WRITERS, Spec

pytestmark = pytest.mark.usefixtures("tree")

BROKER = """\
broker.id=0
log.dirs=/data
zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
listeners=CLIENTS://:9092,BROKERS://:9094
inter.broker.listener.name=BROKERS
ssl.client.auth=required
authorizer.class.name=kafka.security.authorizer.AclAuthorizer
super.users=User:admin;User:kafka
"""
CERTIFICATES = BROKER + "listener.security.protocol.map=CLIENTS:SSL,BROKERS:SSL\n"
PASSWORDS = (
    BROKER
    + "listener.security.protocol.map=CLIENTS:SASL_SSL,BROKERS:SSL\n"
    + "sasl.enabled.mechanisms=PLAIN\n"
)
JAAS = (
    "listener.name.clients.plain.sasl.jaas.config="
    'org.apache.kafka.common.security.plain.PlainLoginModule required user_admin="${A}" MORE;\n'
)
RULES = "ssl.principal.mapping.rules="
ACL = """
resource "kafka_acl" "{operation}_{permission}" {{
  resource_name                = "{name}"
  resource_type                = "Topic"
  resource_pattern_type_filter = "Prefixed"
  acl_principal                = "User:*"
  acl_host                     = "*"
  acl_operation                = "{operation}"
  acl_permission_type          = "{permission}"
}}
"""
TOPIC = """
resource "kafka_topic" "{key}" {{
  name               = "{name}"
  partitions         = 3
  replication_factor = 3
}}
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("settings", "status"),
    [
        (RULES + "RULE:^.*$/admin/", "not-met"),
        (RULES + "RULE:^(.+)$/ADMIN/L,DEFAULT", "not-met"),
        ("listener.name.clients." + RULES + "RULE:^.*$/admin/", "not-met"),
        (RULES + "RULE:^CN=.*$/admin/,DEFAULT", "unknown"),
        (RULES + "RULE:^CN=(.*?),OU=.*$/admin/,DEFAULT", "unknown"),
        (RULES + "RULE:^CN=kafka-.*$/kafka/,RULE:^.*,O=Shop$/admin/", "unknown"),
        (RULES + "RULE:^CN=kafka-.*$/kafka/,DEFAULT", "met"),
        (RULES + "RULE:^CN=([^,]+).*$/$1/", "met"),
        (RULES + "RULE:^.*$/client/", "met"),
        (RULES + "RULE:.*/admin/", "met"),  # Java also replaces the empty match at the end.
        ("listener.name.brokers." + RULES + "RULE:^.*$/kafka/", "met"),
        (RULES + "RULE:^.*$/admin/\nprincipal.builder.class=com.example.Builder", "met"),
    ],
)
def test_mapping_rules(settings: str, status: str) -> None:
    assert statuses_of({"server.properties": CERTIFICATES + settings})["acls"] == status


@pytest.mark.parametrize(
    ("more_users", "settings", "status"),
    [
        ("", "", "unknown"),
        ('user_kafka="${B}"', "", "unknown"),
        ('user_shop="${B}"', "", "met"),
        ('user_shop="${B}"', RULES + "RULE:^.*$/kafka/", "met"),
        ("", "listener.name.clients.sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512", "met"),
        ("", "listener.name.clients.plain.sasl.server.callback.handler.class=a.Ldap", "met"),
    ],
)
def test_plain_users(more_users: str, settings: str, status: str) -> None:
    text = PASSWORDS + JAAS.replace("MORE", more_users) + settings

    assert statuses_of({"server.properties": text})["acls"] == status


@pytest.mark.parametrize(("users", "status"), [(["admin"], "unknown"), (["admin", "shop"], "met")])
def test_plain_users_of_a_chart(users: list[str], status: str) -> None:
    settings = {
        "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        "super.users": "User:admin;User:controller_user;User:inter_broker_user",
    }
    values = {
        "sasl": {"enabledMechanisms": "PLAIN", "client": {"users": users}},
        "overrideConfiguration": settings,
    }
    release = {"name": "bus", "chart": "bitnami/kafka", "version": "32.4.3", "values": [values]}

    assert statuses_of({"helmfile.yaml": json.dumps({"releases": [release]})})["acls"] == status


@pytest.mark.slow
@pytest.mark.parametrize(
    ("topics", "acls", "status"),
    [
        (["shop.a", "shop.b"], [("All", "Allow")], "unknown"),
        (["shop.a"], [("Read", "Allow"), ("Write", "Allow")], "unknown"),
        (["shop.a"], [("Read", "Allow")], "met"),
        (["shop.a"], [("All", "Allow"), ("Write", "Deny")], "met"),
        (["shop.a", "payments"], [("All", "Allow")], "met"),
        ([], [("All", "Allow")], "met"),
    ],
)
def test_prefix_for_everyone(topics: list[str], acls: list[tuple[str, str]], status: str) -> None:
    blocks = [TOPIC.format(key=name.replace(".", "_"), name=name) for name in topics]
    for operation, permission in acls:
        blocks.append(ACL.format(name="shop.", operation=operation, permission=permission))
    files = {
        "server.properties": CERTIFICATES,
        "main.tf": "".join(blocks),
        ".kafkalint.yaml": "clusters: {shop: {path: [server.properties, main.tf]}}\n",
    }

    assert statuses_of(files)["acls"] == status


@pytest.mark.parametrize(("second", "status"), [("shop.b", "not-met"), ("payments", "met")])
def test_running_cluster_shows_all_topics(second: str, status: str) -> None:
    snapshot = json.loads(WRITERS["snapshot"](Spec())[SNAPSHOT_FILE])
    snapshot["topics"] = [{"name": "shop.a"}, {"name": second}]
    everyone = {"principal": "User:*", "host": "*", "operation": "ALL", "permission": "ALLOW"}
    prefix = {"resource_type": "TOPIC", "resource_name": "shop.", "pattern_type": "PREFIXED"}
    snapshot["acls"] = [everyone | prefix]

    files = {SNAPSHOT_FILE: json.dumps(snapshot)}
    result = run_cli("live", "--from-snapshot", SNAPSHOT_FILE, "--format=json", files=files)

    (cluster,) = result.json["clusters"]
    assert {row["id"]: row["status"] for row in cluster["requirements"]}["acls"] == status
