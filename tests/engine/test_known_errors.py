"""The table of errors that `kafkalint why` explains."""

from __future__ import annotations

import json

import pytest
from effort import effort

from kafkalint.core.package_data import read_data
from kafkalint.engine import known_errors
from kafkalint.engine.rules import catalogue, rule_file

LINES = {
    "[Producer clientId=producer-1] Got error produce response with correlation id 6 on "
    "topic-partition orders-0, retrying (2147483646 attempts left). Error: NOT_ENOUGH_REPLICAS": (
        "Too few replicas are in sync for writes with acks=all"
    ),
    "[AdminClient clientId=adminclient-1] Connection to node -1 (localhost/127.0.0.1:9092) could "
    "not be established. Broker may not be available.": (
        "Nothing answers at the client's bootstrap address"
    ),
    "%3|1700000000.123|FAIL|rdkafka#producer-1| [thrd:kafka:9092/bootstrap]: kafka:9092/bootstrap: "
    "Failed to resolve 'kafka:9092': nodename nor servname provided, or not known": (
        "The host name cannot be resolved"
    ),
    "java.lang.RuntimeException: No readable meta.properties files found.": (
        "The data directory has not been formatted"
    ),
    "org.apache.kafka.common.errors.InvalidReplicationFactorException: Replication factor: 3 "
    "larger than available brokers: 1.": (
        "There are fewer brokers than the topic should have replicas"
    ),
    "ERROR - Connect attempt to <BrokerConnection node_id=1 host=127.0.0.1:9092 <connecting> "
    "[IPv4 ('127.0.0.1', 9092)]> returned error 111. Disconnecting.": (
        "The client does not reach the address that a broker advertises"
    ),
    '{"level":"ERROR","logger":"kafkajs","message":"[BrokerPool] Failed to connect to seed broker, '
    'trying another broker from the list: Connection error: getaddrinfo EAI_AGAIN kafka2"}': (
        "The host name cannot be resolved"
    ),
    "kafka: client has run out of available brokers to talk to: remote error: tls: protocol "
    "version not supported": "Client and broker have no TLS version or cipher in common",
    "[AdminClient clientId=adminclient-1] Connection to node -1 (b-1.example.amazonaws.com/"
    "10.0.100.29:9098) failed authentication due to: [1357-433m]: Access denied": (
        "IAM refuses the client's role"
    ),
    "WARN [Consumer clientId=consumer-1, groupId=orders] Bootstrap broker kafka:9093 (id: -1 rack: "
    "null) disconnected": "The broker closes the connection at once",
    "ERROR [KafkaApi-1] Number of alive brokers '1' does not meet the required replication factor "
    "'3' for the offsets topic": "Consumer groups have no coordinator",
    "java.lang.IllegalArgumentException: requirement failed: The advertised.listeners config must "
    "not contain KRaft controller listeners from controller.listener.names": (
        "The listeners contradict each other"
    ),
    "Caused by: java.lang.IllegalArgumentException: Could not find a 'KafkaClient' entry in the "
    "JAAS configuration. System property 'java.security.auth.login.config' is not set": (
        "The client has no login for SASL"
    ),
    "%3|1514941148.962|FAIL|rdkafka#consumer-1| Receive failed: Invalid response size 100000039 "
    "(0..100000000): increase receive.message.max.bytes": (
        "A message is larger than the consumer's buffer"
    ),
    "org.apache.kafka.common.config.ConfigException: Invalid value tcp://10.0.35.234:9092 for "
    "configuration port: Not a number of type INT": (
        "Kubernetes sets a variable that the image takes for a setting"
    ),
    "WARN aiokafka: Heartbeat failed for group billing: NotCoordinatorForGroupError": (
        "The coordinator of the group has moved or still starts"
    ),
    "KafkaError{code=OUT_OF_ORDER_SEQUENCE_NUMBER,val=45}": (
        "The producer's records are out of sequence"
    ),
    "org.apache.kafka.common.errors.RebalanceInProgressException: The group is rebalancing": (
        "The members of the group change"
    ),
    "WARN [Producer clientId=p] Got error produce response: NETWORK_EXCEPTION. Error Message: "
    "Disconnected from node 1": "A connection ended before the answer came",
    'INFO [SocketServer] Failed authentication with /10.1.8.1 ({"status":"invalid_token"})': (
        "The broker refuses the client's OAuth token"
    ),
}
TRACE = """\
org.apache.kafka.common.KafkaException: Failed to construct kafka consumer
	at org.apache.kafka.clients.consumer.KafkaConsumer.<init>(KafkaConsumer.java:823)
Caused by: org.apache.kafka.common.config.ConfigException: No resolvable bootstrap urls given in \
bootstrap.servers
"""
OUT_OF_MEMORY = """\
ERROR Uncaught exception in thread 'kafka-admin-client-thread | adminclient-1':
java.lang.OutOfMemoryError: Java heap space
	at org.apache.kafka.common.memory.MemoryPool$1.tryAllocate(MemoryPool.java:30)
	at org.apache.kafka.common.network.NetworkReceive.readFrom(NetworkReceive.java:113)
"""
START = """\
===> Check if /var/lib/kafka/data is writable ...
[2024-11-12 17:32:17,001] INFO Completed connection to node 2. Ready. (NetworkClient)
[2024-11-12 17:32:17,749] INFO [RaftManager id=1] Failed to handle fetch: NOT_LEADER_OR_FOLLOWER
[2024-11-12 17:32:17,810] WARN [ReplicaFetcher replicaId=1] Received UNKNOWN_TOPIC_OR_PARTITION
	sasl.jaas.config = null
	ssl.endpoint.identification.algorithm = https
InconsistentNodeIdException: Configured node.id `1` doesn't match stored node.id `2'
"""


def test_every_cause_names_rules_that_exist() -> None:
    rules = {
        name
        for rule in catalogue.built_in()
        for code in rule.codes
        for name in rule.selectors(code).for_selecting
    }
    for error in known_errors.load():
        assert error.phrases and error.meaning and error.causes, error.title
        assert any(cause.advice for cause in error.causes), f"{error.title}: all can be ruled out"
        for cause in error.causes:
            assert rules.issuperset(cause.rules), cause.text
            assert cause.rules or cause.advice, cause.text


def test_every_code_of_kafka_is_explained_once() -> None:
    codes = json.loads(read_data("schemas", "data", "kafka", "error_codes.json"))
    explained = [
        code
        for entry in rule_file.parse_packaged(
            read_data("schemas", "data", "errors.yaml").decode()
        ).values()
        for code in rule_file.texts(entry, "codes")
    ]
    assert sorted(explained) == sorted(codes)


@pytest.mark.slow
def test_every_phrase_leads_to_its_error() -> None:
    """Otherwise an entry that stands before it explains such texts, and the phrase is of no use."""
    written = rule_file.parse_packaged(read_data("schemas", "data", "errors.yaml").decode())
    for title, entry in written.items():
        for phrase in (*rule_file.texts(entry, "kafka"), *rule_file.texts(entry, "others")):
            assert first_title(phrase.replace("*", " x ")) == title, phrase


@pytest.mark.parametrize("line", LINES)
def test_error_line_is_recognised(line: str) -> None:
    assert first_title(line) == LINES[line]


def test_innermost_exception_explains_a_stack_trace() -> None:
    assert first_title(TRACE) == "The host name cannot be resolved"


def test_client_without_memory_has_read_a_tls_answer() -> None:
    assert first_title(OUT_OF_MEMORY) == "One side speaks TLS, the other does not"


def test_fatal_error_outranks_other_log_errors() -> None:
    assert first_title(START) == "The data directory belongs to another node"


def test_phrase_is_found_in_wrapped_lines_and_in_json() -> None:
    for text in (
        "Messages are rejected since there are fewer in-sync\n    replicas than required.",
        r'{"trace": "ConnectException\n\tat Worker.run\nCaused by: NotEnoughReplicasException"}',
    ):
        assert first_title(text) == "Too few replicas are in sync for writes with acks=all"


@pytest.mark.parametrize(
    ("text", "cause"),
    [
        (
            "Replication factor: 3 larger than available brokers: 1.",
            "exceeds the number of brokers",
        ),
        ("Replication factor: 1 larger than available brokers: 0.", "not registered yet"),
        ("java.net.UnknownHostException: 53c9d05ad2ed", "own host name or container ID"),
        ("java.net.UnknownHostException: kafka-1.kafka.svc", "pod has not started"),
        ("Liveness probe failed: ExportException: Port already in use: 5555", "inherit JMX_PORT"),
        ("Readiness probe failed: Error: JMX connector server communication error", "JMX_PORT"),
        ("Startup probe failed: java.lang.OutOfMemoryError: Java heap space", "heap does not fit"),
        ("Liveness probe failed: dial tcp 10.0.0.7:9092: connection refused", "liveness probe"),
    ],
)
def test_details_of_the_text_decide_which_cause_is_first(text: str, cause: str) -> None:
    (error, *_) = known_errors.find(text)
    assert cause in error.causes[0].text


def test_liveness_probe_is_no_cause_of_a_failed_readiness_probe() -> None:
    (error,) = known_errors.find("Readiness probe failed: command timed out")
    assert not any("liveness-probe-harmful" in cause.rules for cause in error.causes)


def first_title(text: str) -> str:
    return next(iter(known_errors.find(text))).title


@pytest.mark.slow
@pytest.mark.parametrize("text", ["Caused by: ", "Unable to parse "])
def test_endless_line_takes_no_time(text: str) -> None:
    with effort() as spent:
        assert not known_errors.find(text * 60_000)
    assert spent.seconds < 2
