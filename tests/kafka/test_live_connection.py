"""Each failure to connect to a real cluster is reported with its cause."""

import socket
from pathlib import Path

import pytest
from harness.auditing import settings_via_file
from harness.certificates import CertificateAuthority
from harness.installation import Kafka
from harness.ports import LOOPBACK, free_port
from harness.pytest_support import add_to_summary
from harness.secured import SecuredCluster, secured_cluster
from invocation import Cli
from msgspec.structs import replace

from kafkalint.network.client.connection_settings import Sasl, Settings, Tls
from kafkalint.network.connection import ConnectionProblem, connect
from kafkalint.readers.live.snapshot import from_json

TIMEOUT = 90
WRONG_PASSWORD = "Zq9-planted-wrong-password"


@pytest.fixture(scope="module")
def secured(newest_kafka: Kafka, shared_secured: SecuredCluster) -> SecuredCluster:
    add_to_summary(f"Kafka {newest_kafka.release}: causes of connection failures")
    return shared_secured


@pytest.fixture
def admin(secured: SecuredCluster, tmp_path: Path) -> Settings:
    return settings_via_file(secured.admin, tmp_path)


@pytest.fixture
def application(secured: SecuredCluster, tmp_path: Path) -> Settings:
    return settings_via_file(secured.application, tmp_path)


def connection_problem(settings: Settings) -> ConnectionProblem:
    with pytest.raises(ConnectionProblem) as raised:
        connect(settings, TIMEOUT)
    assert WRONG_PASSWORD not in raised.value.message + raised.value.remedy
    return raised.value


def test_valid_credentials_connect(admin: Settings, application: Settings) -> None:
    assert set(connect(admin, TIMEOUT).brokers) == {1}
    assert set(connect(application, TIMEOUT).brokers) == {1}


def test_unresolvable_host(admin: Settings) -> None:
    problem = connection_problem(replace(admin, bootstrap=("kafka.invalid:9092",)))
    assert "cannot resolve kafka.invalid" in problem.message
    assert "spelling" in problem.remedy


def test_a_port_where_nothing_listens(admin: Settings) -> None:
    problem = connection_problem(replace(admin, bootstrap=(f"{LOOPBACK}:{free_port()}",)))
    assert "refuses connections" in problem.message


def test_untrusted_broker_certificate(admin: Settings, tmp_path: Path) -> None:
    for tls in (Tls(), Tls(authorities=CertificateAuthority(tmp_path).certificate.read_text())):
        problem = connection_problem(replace(admin, tls=tls))
        assert "is not trusted" in problem.message
        assert "ssl.truststore.location" in problem.remedy
    assert "CN=the tests' authority" in problem.message


def test_a_certificate_for_another_name(admin: Settings, monkeypatch: pytest.MonkeyPatch) -> None:
    resolve = socket.getaddrinfo
    monkeypatch.setattr(
        socket, "getaddrinfo", lambda host, *args, **kwargs: resolve(LOOPBACK, *args, **kwargs)
    )
    port = admin.bootstrap[0].rpartition(":")[2]

    problem = connection_problem(replace(admin, bootstrap=(f"kafka.example:{port}",)))

    assert "is not valid for kafka.example: it is valid for localhost, 127.0.0.1" in problem.message
    assert "ssl.endpoint.identification.algorithm" not in problem.remedy
    unchecked = replace(admin.tls, check_hostname=False)
    assert connect(replace(admin, bootstrap=(f"kafka.example:{port}",), tls=unchecked), TIMEOUT)


@pytest.mark.parametrize(
    ("mechanism", "user"), [("SCRAM-SHA-512", "admin"), ("PLAIN", "operator"), ("PLAIN", "nobody")]
)
def test_a_wrong_password(admin: Settings, mechanism: str, user: str) -> None:
    problem = connection_problem(replace(admin, sasl=Sasl(mechanism, user, WRONG_PASSWORD)))
    assert f"rejects the login ({mechanism})" in problem.message
    assert "password" in problem.remedy


def test_a_mechanism_that_is_not_offered(admin: Settings) -> None:
    problem = connection_problem(
        replace(admin, sasl=Sasl("SCRAM-SHA-256", "admin", WRONG_PASSWORD))
    )
    assert "it offers SCRAM-SHA-512, PLAIN" in problem.message


@pytest.mark.parametrize(
    ("protocol", "suggested"), [("PLAINTEXT", "SSL"), ("SASL_PLAINTEXT", "SASL_SSL")]
)
def test_plaintext_to_a_port_with_tls(admin: Settings, protocol: str, suggested: str) -> None:
    sasl = admin.sasl if "SASL" in protocol else None
    problem = connection_problem(replace(admin, protocol=protocol, sasl=sasl))
    assert "expects TLS, but the client connected in plaintext" in problem.message
    assert suggested in problem.remedy


def test_missing_sasl_credentials(admin: Settings) -> None:
    problem = connection_problem(replace(admin, protocol="SSL", sasl=None))
    assert "requires a login, by SCRAM-SHA-512, PLAIN" in problem.message


def test_missing_client_certificate(application: Settings) -> None:
    problem = connection_problem(replace(application, tls=Tls(application.tls.authorities)))
    assert "requires a client certificate" in problem.message
    assert "ssl.keystore.location" in problem.remedy


def test_untrusted_client_certificate_is_reported(application: Settings, tmp_path: Path) -> None:
    pem = CertificateAuthority(tmp_path).issue("stranger").read_text()
    key, certificate = pem.split("-----BEGIN CERTIFICATE-----")
    tls = Tls(application.tls.authorities, f"-----BEGIN CERTIFICATE-----{certificate}", key)
    problem = connection_problem(replace(application, tls=tls))
    assert "rejects the client certificate" in problem.message


def test_credentials_for_unauthenticated_listener_are_reported(
    admin: Settings, application: Settings
) -> None:
    tls = replace(application.tls)
    problem = connection_problem(replace(admin, bootstrap=application.bootstrap, tls=tls))
    assert "does not use SASL" in problem.message


def test_a_controllers_port(secured: SecuredCluster, application: Settings) -> None:
    (node,) = secured.cluster.nodes.values()
    voter = node.properties["controller.quorum.voters"].partition("@")[2]
    problem = connection_problem(replace(application, bootstrap=(voter,)))
    assert "controller" in problem.message


def test_one_broker_that_answers_is_enough(admin: Settings) -> None:
    addresses = (f"{LOOPBACK}:{free_port()}", "kafka.invalid:9092", *admin.bootstrap)
    assert set(connect(replace(admin, bootstrap=addresses), TIMEOUT).brokers) == {1}


def test_all_addresses_are_reported_when_none_connects(admin: Settings) -> None:
    problem = connection_problem(
        replace(admin, bootstrap=("kafka.invalid:1", f"{LOOPBACK}:{free_port()}"))
    )
    assert "cannot resolve" in problem.message
    assert "refuses connections" in problem.message


def test_connect_to_verifies_the_advertised_name(
    newest_kafka: Kafka, tmp_path: Path, cli: Cli
) -> None:
    host, authority, port = (
        "main-0.brokers.shop.svc.invalid",
        CertificateAuthority(tmp_path),
        free_port(),
    )
    settings = {
        "listener.name.internal.ssl.keystore.type": "PEM",
        "listener.name.internal.ssl.keystore.location": str(authority.issue("pod", host=host)),
        "super.users": "User:CN=broker;User:admin;User:ANONYMOUS",
    }
    local, saved = f"{LOOPBACK}:{port}", tmp_path / "snapshot.json"
    client = ["--bootstrap", local, "--timeout", "180", "-X", "security.protocol=SSL"]
    client += ["-X", f"ssl.ca.location={authority.certificate}"]
    mapped = [*client, "--connect-to", f"{host}:9093={local}"]
    with secured_cluster(
        newest_kafka, tmp_path / "cluster", settings, internal=(f"{host}:9093", port)
    ):
        unmapped = cli("live", *client, "-X", "ssl.endpoint.identification.algorithm=none")
        assert unmapped.status == 3
        assert "kubectl port-forward -n shop pod/main-0 19092:9093" in unmapped.stderr
        wrong_name = cli("live", *client, "--connect-to", f"other.invalid:9093={local}")
        assert wrong_name.status == 3
        assert "is not valid for other.invalid" in wrong_name.stderr
        assert cli("live", *mapped, "--fail-on", "never", "--snapshot", str(saved)).status == 0
        assert cli("access", "--principal", "User:auditor", *mapped).status == 0
        assert cli("can-stop", "1", *mapped).status == 1  # the only controller
    snapshot = from_json(saved.read_bytes(), saved.name)
    assert [(broker.host, bool(broker.configs)) for broker in snapshot.brokers or ()] == [
        (host, True)
    ]
    assert [(probe.host, probe.reachable) for probe in snapshot.probes or ()] == [(host, True)]
