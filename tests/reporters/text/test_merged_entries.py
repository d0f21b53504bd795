"""The text report merges findings with one cause into one entry, whose fix resolves them all."""

import re
from pathlib import Path

import pytest
from invocation import run_cli

pytestmark = pytest.mark.usefixtures("tree")

BROKER = """\
broker.id=1
zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
log.dirs=/srv/kafka
ssl.keystore.location=/etc/kafka/broker.jks
ssl.client.auth=required
"""
SHARED_PLAINTEXT = f"{BROKER}listeners=PLAINTEXT://:9092\n"
MSK = """\
resource "aws_msk_cluster" "orders" {
  cluster_name           = "orders"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
  encryption_info {
    encryption_in_transit {
      client_broker = "TLS_PLAINTEXT"
    }
  }
  client_authentication {
    unauthenticated = true
  }
}
"""
COMPOSE = """\
services:
  zookeeper:
    image: wurstmeister/zookeeper
  kafka:
    image: confluentinc/cp-kafka:7.7.1
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      KAFKA_LOG_DIRS: /tmp/kafka-logs
"""


def entries_of(name: str, text: str, *options: str) -> dict[str, str]:
    """Write and check a file, and return the report's entries by rule id, each as one line."""
    result = run_cli("check", "--env", "production", *options, files={name: text})
    matches = re.finditer(r"^\w+\[([\w-]+).*(\n .*)*", result.stdout, re.M)
    return {match[1]: " ".join(match[0].split()) for match in matches}


def merged_rules(entry: str) -> list[str]:
    return re.findall(r"also: .*? \[([\w/-]+)\]", entry)


def test_plaintext_listener_is_one_entry_that_moves_the_brokers_too() -> None:
    entries = entries_of("server.properties", SHARED_PLAINTEXT)

    entry = entries["no-client-authentication"]
    assert merged_rules(entry) == [
        "client-listener-plaintext",
        "inter-broker-plaintext/unencrypted",
    ]
    assert "--> server.properties:6 · fails tls, authentication" in entry
    assert "fix: Add a `SASL_SSL` listener, move clients and brokers to it, then remove" in entry
    assert not entries.keys() & {"client-listener-plaintext", "inter-broker-plaintext"}


def test_ignoring_a_requirement_removes_only_its_findings() -> None:
    without_tls = entries_of("server.properties", SHARED_PLAINTEXT, "--ignore", "tls")
    assert merged_rules(without_tls["no-client-authentication"]) == []

    only_tls = entries_of("server.properties", SHARED_PLAINTEXT, "--select", "tls")
    (entry,) = only_tls.values()
    assert len(merged_rules(entry)) == 1
    assert "fix: Add a `SASL_SSL` listener, move clients and brokers to it" in entry


@pytest.mark.parametrize(
    ("choice", "moved"),
    [("", "the clients and the brokers"), ("security.inter.broker.protocol=SSL", "the clients")],
)
def test_brokers_move_to_an_existing_listener_if_they_use_the_old_one(
    choice: str, moved: str
) -> None:
    listeners = "listeners=PLAINTEXT://kafka-1:9092,SSL://kafka-1:9093"
    settings = f"{BROKER}{listeners}\n{choice}\n"

    entry = entries_of("server.properties", settings)["no-client-authentication"]

    assert f"fix: Move {moved} to listener SSL, then remove listener PLAINTEXT." in entry


def test_different_listeners_on_one_line_stay_apart() -> None:
    settings = f"""{BROKER}\
listeners=INTERNAL://:9093,APPS://:9092
inter.broker.listener.name=INTERNAL
listener.security.protocol.map=INTERNAL:PLAINTEXT,APPS:PLAINTEXT
"""
    entries = entries_of("server.properties", settings)

    assert merged_rules(entries["no-client-authentication"]) == ["client-listener-plaintext"]
    assert merged_rules(entries["inter-broker-plaintext"]) == ["inter-broker-plaintext/anonymous"]


def test_unsigned_tokens_are_not_resolved_by_encrypting_the_listener() -> None:
    settings = f"""{BROKER}\
listeners=SASL_PLAINTEXT://:9092,SSL://:9093
security.inter.broker.protocol=SSL
sasl.enabled.mechanisms=OAUTHBEARER
listener.name.sasl_plaintext.oauthbearer.sasl.jaas.config=\
org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;
"""
    entries = entries_of("server.properties", settings)

    assert entries.keys() >= {"oauthbearer-unsecured", "sasl-over-plaintext"}


def test_listener_that_needs_two_assignments_quotes_each_at_its_line() -> None:
    entries = entries_of("main.tf", MSK)

    assert "main.tf:11 " in entries["no-client-authentication"]
    assert "11 | unauthenticated = true" in entries["no-client-authentication"]
    assert '7 | client_broker = "TLS_PLAINTEXT"' in entries["client-listener-plaintext"]


def test_setting_that_the_fix_does_not_change_is_not_quoted() -> None:
    without_switch = MSK.partition("  client_authentication")[0] + "}\n"

    entry = entries_of("main.tf", without_switch)["no-client-authentication"]

    assert "unauthenticated = false" in entry
    assert "client_broker" not in entry


def test_directory_is_one_entry_that_leads_with_the_broker() -> None:
    entries = entries_of("compose.yml", COMPOSE)

    entry = entries["data-not-persistent"]
    assert "]: kafka has no persistent volume" in entry
    assert merged_rules(entry) == ["log-dirs-in-tmp"]
    assert "log-dirs-in-tmp" not in entries


def test_findings_that_one_variable_causes_are_one_entry() -> None:
    Path(".env").write_text("REPLICAS=1\n")
    replicas = """\
      KAFKA_DEFAULT_REPLICATION_FACTOR: ${REPLICAS}
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: ${REPLICAS}
"""
    (entry,) = entries_of("compose.yml", COMPOSE + replicas, "--select", "replication").values()

    assert "--> .env:1 · fails replication" in entry
    assert len(merged_rules(entry)) == 1


def test_findings_that_need_the_same_argument_are_one_entry() -> None:
    without_switch = MSK.partition("  client_authentication")[0] + "}\n"

    entry = entries_of("main.tf", without_switch)["no-client-authentication"]

    assert merged_rules(entry) == ["tls-listener-without-client-auth"]


def test_suppressed_findings_keep_their_own_reasons() -> None:
    comments = """\
# kafkalint: ignore[no-client-authentication] only one network
# kafkalint: ignore[client-listener-plaintext] the mesh encrypts
"""
    settings = f"{BROKER}{comments}listeners=PLAINTEXT://:9092\n"

    entries = entries_of("server.properties", settings, "--show", "suppressed")

    assert "only one network" in entries["no-client-authentication"]
    assert "the mesh encrypts" in entries["client-listener-plaintext"]
