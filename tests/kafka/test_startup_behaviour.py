"""Settings that KafkaConfig accepts but that can fail at startup: TLS, authorizers, voters.

Each configuration is really started, and the outcome must match kafkalint's prediction.
"""

import socket
import ssl
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, closing
from pathlib import Path
from typing import NamedTuple

import pytest
from harness.archive import CLUSTER_ID
from harness.certificates import CertificateAuthority
from harness.cluster import properties_text
from harness.installation import Kafka
from harness.jvm import JvmOwner
from harness.ports import LOOPBACK
from harness.pytest_support import add_to_summary
from harness.zookeeper import zookeeper_server
from invocation import audit_files
from sample_configurations import RenderedConfig, render

TIMEOUT = 120
HANG_SECONDS = 6  # how long to wait for a node that is expected to hang

COMBINED = {
    "process.roles": "broker,controller",
    "node.id": "1",
    "controller.quorum.voters": "1@127.0.0.1:@CONTROLLER@",
    "controller.listener.names": "CONTROLLER",
    "listeners": "PLAINTEXT://127.0.0.1:@PORT@,CONTROLLER://127.0.0.1:@CONTROLLER@",
    "log.dirs": "@DATA@",
}
ZOOKEEPER_BROKER = {
    "broker.id": "1",
    "zookeeper.connect": "@ZOOKEEPER@",
    "listeners": "PLAINTEXT://127.0.0.1:@PORT@",
    "log.dirs": "@DATA@",
}
INTER_BROKER_TLS = {
    "listeners": "SSL://127.0.0.1:@PORT@,CONTROLLER://127.0.0.1:@CONTROLLER@",
    "listener.security.protocol.map": "SSL:SSL,CONTROLLER:PLAINTEXT",
    "security.inter.broker.protocol": "SSL",
}
CLIENT_TLS = {
    "listeners": "PLAINTEXT://127.0.0.1:@SECOND@,SSL://127.0.0.1:@PORT@,"
    "CONTROLLER://127.0.0.1:@CONTROLLER@",
    "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,SSL:SSL,CONTROLLER:PLAINTEXT",
}
CERTIFICATE = {
    "ssl.keystore.type": "PEM",
    "ssl.keystore.location": "@DIRECTORY@/broker.pem",
    "ssl.truststore.type": "PEM",
    "ssl.truststore.location": "@DIRECTORY@/authority.pem",
}
AUTHORIZER = "authorizer.class.name"
STANDARD_AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer"
ACL_AUTHORIZER = "kafka.security.authorizer.AclAuthorizer"
KRAFT_ACLS = {AUTHORIZER: STANDARD_AUTHORIZER, "super.users": "User:ANONYMOUS"}


class Case(NamedTuple):
    """Settings to add to the base configuration, and the rule or `rule/code` to check them with."""

    name: str
    settings: Mapping[str, str]
    rule: str
    hangs: bool = False  # The node neither starts nor exits.


KRAFT_CASES = [
    Case("TLS between brokers", INTER_BROKER_TLS, "tls-material-missing"),
    Case(
        "TLS between brokers, with a certificate",
        {**INTER_BROKER_TLS, **CERTIFICATE},
        "tls-material-missing",
    ),
    Case(
        "TLS between brokers, with another listener's certificate",
        {
            **INTER_BROKER_TLS,
            **{f"listener.name.other.{key}": text for key, text in CERTIFICATE.items()},
        },
        "tls-material-missing",
    ),
    Case(
        "TLS between brokers, with the listener's own certificate",
        {
            **INTER_BROKER_TLS,
            **{f"listener.name.ssl.{key}": text for key, text in CERTIFICATE.items()},
        },
        "tls-material-missing",
    ),
    Case("KRaft's authorizer", KRAFT_ACLS, "authorizer-misplaced"),
    Case("ZooKeeper's authorizer", {AUTHORIZER: ACL_AUTHORIZER}, "authorizer-misplaced"),
    Case(
        "the removed SimpleAclAuthorizer",
        {AUTHORIZER: "kafka.security.auth.SimpleAclAuthorizer"},
        "authorizer-misplaced",
    ),
    Case("a super user", {**KRAFT_ACLS, "super.users": "admin"}, "super-users-unsafe/type-missing"),
    Case(
        "super users",
        {**KRAFT_ACLS, "super.users": "User:ANONYMOUS;User:admin"},
        "super-users-unsafe/type-missing",
    ),
    Case(
        "super users with a comma",
        {**KRAFT_ACLS, "super.users": "User:ANONYMOUS;User:admin,User:anna"},
        "super-users-unsafe/type-missing",
    ),
    Case(
        "a voter at another port",
        {"controller.quorum.voters": "1@127.0.0.1:@SECOND@"},
        "quorum-config-invalid",
        hangs=True,
    ),
]
ZOOKEEPER_CASES = [
    Case("ZooKeeper's authorizer", {AUTHORIZER: ACL_AUTHORIZER}, "authorizer-misplaced"),
    Case(
        "KRaft's authorizer", {AUTHORIZER: STANDARD_AUTHORIZER}, "authorizer-misplaced", hangs=True
    ),
    Case(
        "the removed SimpleAclAuthorizer",
        {AUTHORIZER: "kafka.security.auth.SimpleAclAuthorizer"},
        "authorizer-misplaced",
    ),
]


class NodeRunner(JvmOwner):
    """Starts nodes one by one in a single JVM, which is replaced after a failed start."""

    def __init__(self, kafka: Kafka, directory: Path, address: str = "") -> None:
        self.kafka = kafka
        self.directory = directory
        self.zookeeper = address
        self.count = 0
        CertificateAuthority(directory).issue("broker")

    def write(self, case: Case) -> RenderedConfig:
        """Write the complete server.properties of a case, and return it."""
        self.count += 1
        base = ZOOKEEPER_BROKER if self.zookeeper else COMBINED
        text = properties_text({**base, **case.settings})
        text = text.replace("@DIRECTORY@", str(self.directory))
        config = render(text, self.directory / f"data-{self.count}", self.zookeeper)
        (self.directory / "server.properties").write_text(config.text, encoding="latin-1")
        return config

    def start(self, seconds: int = TIMEOUT) -> str:
        """Start the node that was last written, and return Kafka's error or ""."""
        file = self.directory / "server.properties"
        if not self.zookeeper:
            self.jvm.execute("format", "-t", CLUSTER_ID, "-c", file)
        error = self.jvm.request("start", file, seconds, seconds=seconds + 30)
        if error:
            self.jvm.kill()
        return error

    def stop(self) -> None:
        self.jvm.execute("stop", TIMEOUT)

    def findings(self, case: Case) -> list[str]:
        """Audit the last written server.properties with `case.rule`, and return the messages."""
        paths = [str(self.directory / "server.properties")]
        version = self.kafka.release.minor
        report = audit_files(paths=paths, kafka_version=version, select=(case.rule,))
        return [finding.message for finding in report.findings]


@pytest.fixture(scope="module")
def kraft(kafka: Kafka, directory: Path) -> Iterator[NodeRunner]:
    node_directory = directory / str(kafka.release)
    node_directory.mkdir()
    with closing(NodeRunner(kafka, node_directory)) as runner:
        yield runner
    add_to_summary(f"Kafka {kafka.release}: {runner.count} startups match kafkalint's predictions")


@pytest.fixture(scope="module")
def zookeeper_mode(kafka39: Kafka, directory: Path) -> Iterator[NodeRunner]:
    node_directory = directory / "with-zookeeper"
    node_directory.mkdir()
    with ExitStack() as stack:
        address = stack.enter_context(zookeeper_server(kafka39, node_directory / "zookeeper"))
        runner = stack.enter_context(closing(NodeRunner(kafka39, node_directory, address)))
        yield runner
    add_to_summary(
        f"Kafka {kafka39.release} (zookeeper): {runner.count} startups match the predictions"
    )


def assert_prediction_holds(runner: NodeRunner, case: Case) -> None:
    runner.write(case)
    findings = runner.findings(case)
    error = runner.start(HANG_SECONDS if case.hangs else TIMEOUT)
    if not error:
        runner.stop()
    assert error.startswith("TimeoutException") is case.hangs
    assert bool(findings) == bool(error), f"kafkalint: {findings}; Kafka: {error or 'starts'}"


@pytest.mark.parametrize("case", KRAFT_CASES, ids=lambda case: case.name)
def test_kraft(kraft: NodeRunner, case: Case) -> None:
    assert_prediction_holds(kraft, case)


@pytest.mark.parametrize("case", ZOOKEEPER_CASES, ids=lambda case: case.name)
def test_with_zookeeper(zookeeper_mode: NodeRunner, case: Case) -> None:
    assert_prediction_holds(zookeeper_mode, case)


@pytest.mark.parametrize("settings", [CLIENT_TLS, {**CLIENT_TLS, **CERTIFICATE}])
def test_client_listener_needs_a_certificate(
    kraft: NodeRunner, settings: Mapping[str, str]
) -> None:
    """A client-only TLS listener starts without a certificate, but every handshake fails."""
    case = Case("TLS for clients", settings, "tls-material-missing")
    port = kraft.write(case).port
    assert kraft.start() == ""
    is_reachable = tls_handshake_succeeds(port)
    kraft.stop()
    assert bool(kraft.findings(case)) is not is_reachable


def tls_handshake_succeeds(port: int) -> bool:
    """Return whether a TLS handshake succeeds, without verifying the certificate."""
    context = ssl.create_default_context()
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    try:
        with (
            socket.create_connection((LOOPBACK, port), timeout=60) as connection,
            context.wrap_socket(connection),
        ):
            return True
    except ssl.SSLError:
        return False
