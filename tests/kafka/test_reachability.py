"""When kafkalint predicts that clients cannot reach a broker, a real client fails as predicted.

A Compose file is audited, and its broker runs on loopback: the container gets its own address, and
a TCP forwarder stands in for Docker's published port. The finding must state the cause of the
client's error.
"""

from collections.abc import Iterator
from typing import NamedTuple

import pytest
import yaml
from confluent_kafka import Producer
from harness.cluster import FAST_SETTINGS, Cluster, Node, properties_text, wait_until
from harness.forwarding import PortForwarder
from harness.installation import Kafka
from harness.ports import LOOPBACK, free_port
from harness.pytest_support import add_to_summary
from invocation import audit_files

from kafkalint.engine.findings import Finding

CONTAINER = "127.0.0.2"  # the address of the service `kafka`; clients are at 127.0.0.1
PUBLISHED, INSIDE, OUTSIDE, QUORUM = (free_port() for _ in range(4))
TIMEOUT = 20

pytestmark = pytest.mark.usefixtures("tree")

COMPOSE = f"""
services:
  kafka:
    image: apache/kafka:4.1.0
    ports: [%(ports)s]
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: INSIDE://:{INSIDE},OUTSIDE://:%(outside)s,CONTROLLER://:{QUORUM}
      KAFKA_ADVERTISED_LISTENERS: %(advertised)s
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: INSIDE
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:{QUORUM}
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
  app:
    image: provectuslabs/kafka-ui:v0.7.2
    environment:
      KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: kafka:{INSIDE}
      KAFKA_CLUSTERS_0_PROPERTIES_SECURITY_PROTOCOL: %(protocol)s
"""


class Case(NamedTuple):
    """A deployment, the client's location, and the expected rule and client error."""

    advertised: str
    ports: str = f'"{OUTSIDE}:{OUTSIDE}"'
    protocol: str = "PLAINTEXT"
    client_location: str = "app"  # or "host", at the published port
    outside: int = OUTSIDE  # the port of the listener for clients on the host
    rule: str = ""
    error: str = ""
    cause: str = ""  # a part of the finding's message

    @property
    def text(self) -> str:
        return COMPOSE % self._asdict()


VALID_ADVERTISED = f"INSIDE://kafka:{INSIDE},OUTSIDE://localhost:{OUTSIDE}"
CASES = {
    "the broker advertises localhost to other containers": Case(
        f"INSIDE://localhost:{INSIDE},OUTSIDE://localhost:{OUTSIDE}",
        rule="advertised-listener-unusable",
        error="Connection refused",
        cause="localhost",
    ),
    "the published port is not the advertised one": Case(
        VALID_ADVERTISED,
        ports=f'"{PUBLISHED}:{OUTSIDE}"',
        client_location="host",
        rule="advertised-listener-unusable",
        error="Connection refused",
        cause=f"published as port {PUBLISHED}",
    ),
    "the broker advertises the service name to the host": Case(
        VALID_ADVERTISED,
        ports=f'"{PUBLISHED}:{INSIDE}"',
        client_location="host",
        rule="published-port-not-advertised",
        error="Failed to resolve",
        cause="advertises the host name kafka",
    ),
    "the client speaks TLS and the listener does not": Case(
        VALID_ADVERTISED,
        protocol="SSL",
        rule="client-cannot-connect",
        error="SSL handshake failed",
        cause="needs PLAINTEXT",
    ),
}


def broker_properties(case: Case) -> dict[str, str]:
    """Return the broker settings of the case's Compose file, bound to the container's address.

    The service name is replaced with that address only if the client is in another container.
    """
    environment = yaml.safe_load(case.text)["services"]["kafka"]["environment"]
    settings = {
        name.removeprefix("KAFKA_").lower().replace("_", "."): str(value)
        for name, value in environment.items()
    }
    settings["listeners"] = settings["listeners"].replace("://:", f"://{CONTAINER}:")
    if case.client_location == "app":
        settings["advertised.listeners"] = settings["advertised.listeners"].replace(
            "kafka", CONTAINER
        )
    settings["controller.quorum.voters"] = f"1@{CONTAINER}:{QUORUM}"
    return {**settings, **FAST_SETTINGS}


def produce(bootstrap: str, protocol: str, error: str) -> str:
    """Produce a record; return "" if it is delivered, or the client error containing `error`."""
    errors: list[str] = []
    producer = Producer(
        {
            "bootstrap.servers": bootstrap,
            "security.protocol": protocol,
            "broker.address.family": "v4",
            "error_cb": lambda message: errors.append(message.str()),
            "log_level": "0",
        }
    )
    deliveries: list[bool] = []
    producer.produce(
        "orders", b"record", on_delivery=lambda failure, _: deliveries.append(not failure)
    )
    wait_until(
        lambda: (
            bool(producer.poll(0.1) and any(deliveries))
            or any(error in message for message in errors if error)
        ),
        f"a record is delivered, or the client reports {error!r}",
        lambda: errors,
        TIMEOUT,
    )
    producer.purge()
    return "" if any(deliveries) else next(message for message in errors if error in message)


def client_error(case: Case) -> str:
    """Produce from the case's client location, and return the client's error or ""."""
    published, target = map(int, case.ports.strip('"').split(":"))
    if case.client_location == "app":
        return produce(f"{CONTAINER}:{INSIDE}", case.protocol, case.error)
    forwarder = PortForwarder((LOOPBACK, published), (CONTAINER, target))
    try:
        return produce(f"{LOOPBACK}:{published}", case.protocol, case.error)
    finally:
        forwarder.close()


@pytest.fixture(scope="module")
def broker(newest_kafka: Kafka, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    add_to_summary(f"Kafka {newest_kafka.release}: clients that cannot reach the broker")
    node = Node(
        1, broker_properties(Case(VALID_ADVERTISED)), tmp_path_factory.mktemp("reach"), INSIDE
    )
    cluster = Cluster(newest_kafka, [node])
    cluster.start_nodes([1])
    yield cluster
    cluster.discard()


def broken_findings(case: Case) -> list[Finding]:
    """Audit the Compose file, and return the findings that mean the deployment is broken."""
    report = audit_files({"compose.yaml": case.text}, environment="development")
    return [finding for finding in report.findings if finding.impact == "broken"]


@pytest.mark.parametrize("client_location", ["app", "host"])
def test_reachable_broker_produces_no_finding(client_location: str, broker: Cluster) -> None:
    case = Case(VALID_ADVERTISED, client_location=client_location)
    assert broken_findings(case) == []
    broker.nodes[1].properties = broker_properties(case)
    broker.restart(1)
    assert client_error(case) == ""


@pytest.mark.parametrize("name", CASES)
def test_unreachable_broker_is_reported_with_its_cause(name: str, broker: Cluster) -> None:
    case = CASES[name]
    findings = broken_findings(case)
    broker.nodes[1].properties = broker_properties(case)
    broker.restart(1)

    error = client_error(case)

    assert error, "the client reached the broker"
    assert {finding.rule.id for finding in findings} == {case.rule}
    assert any(case.cause in finding.message for finding in findings)


def test_two_listeners_on_one_port_keep_the_broker_from_starting(broker: Cluster) -> None:
    case = Case(VALID_ADVERTISED, outside=INSIDE)
    assert "listener-map-invalid" in {finding.rule.id for finding in broken_findings(case)}
    (error,) = broker.jvm_of(1).config_errors([properties_text(broker_properties(case))])
    assert "two listeners on the same port" in error
