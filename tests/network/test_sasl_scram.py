"""SCRAM authentication rejects a server that weakens the exchange or sends a wrong signature.

The server is a fake that implements the whole exchange of RFC 5802.
"""

import base64
import hashlib
import hmac
from typing import Any

import kafka.net.sasl as sasl
import kafka.net.sasl.scram as scram
import pytest
from fake_cluster import ClusterFactory, FakeCluster, response_class

from kafkalint.network.client.connection_settings import Sasl, Settings
from kafkalint.network.connection import ConnectionProblem, connect

PASSWORD = "correct horse"
SALT = b"salt"


class ScramServer:
    """A fake SCRAM server. Its defaults behave like a broker; other arguments make it misbehave."""

    def __init__(
        self,
        iterations: str = "4096",
        password: str = PASSWORD,
        nonce: str = "",
        mechanism: str = "SCRAM-SHA-512",
    ) -> None:
        self.iterations = iterations
        self.password = password
        self.nonce = nonce
        self.mechanism = mechanism
        self.proofs: list[str] = []
        self.extensions: list[str] = []
        self.user = ""
        self._exchange = ""

    def handshake(self, _: Any) -> Any:
        return response_class("SaslHandshake")(error_code=0, mechanisms=[self.mechanism])

    def authenticate(self, request: Any) -> Any:
        message = bytes(request.auth_bytes).decode()
        answer = self._first(message[3:]) if message.startswith("n,,") else self._final(message)
        return response_class("SaslAuthenticate")(
            error_code=0, error_message=None, auth_bytes=answer.encode(), session_lifetime_ms=0
        )

    def _first(self, bare: str) -> str:
        self.user, client_nonce, *self.extensions = bare.split(",")
        nonce = self.nonce or client_nonce.removeprefix("r=") + "server"
        answer = f"r={nonce},s={base64.b64encode(SALT).decode()},i={self.iterations}"
        self._exchange = f"{bare},{answer}"
        return answer

    def _final(self, message: str) -> str:
        without_proof, _, proof = message.rpartition(",p=")
        self.proofs.append(proof)
        digest = self.mechanism.removeprefix("SCRAM-").replace("-", "").lower()
        salted = hashlib.pbkdf2_hmac(digest, self.password.encode(), SALT, int(self.iterations))
        key = hmac.digest(salted, b"Server Key", digest)
        signature = hmac.digest(key, f"{self._exchange},{without_proof}".encode(), digest)
        return f"v={base64.b64encode(signature).decode()}"


@pytest.fixture
def cluster(cluster: ClusterFactory, monkeypatch: pytest.MonkeyPatch) -> ClusterFactory:
    """Return the fake cluster factory, with kafka-python's SCRAM mechanisms reset to defaults."""
    for name in scram.ScramClient.MECHANISMS:
        monkeypatch.setitem(sasl.SASL_MECHANISMS, name, scram.SaslMechanismScram)
    return cluster


def start_cluster(cluster: ClusterFactory, server: ScramServer) -> FakeCluster:
    handlers = {"SaslHandshake": server.handshake, "SaslAuthenticate": server.authenticate}
    return cluster(handlers=handlers)


def authenticate_client(fake: FakeCluster, server: ScramServer) -> object:
    login = Sasl(server.mechanism, "admin", PASSWORD)
    return connect(Settings(fake.bootstrap, "SASL_PLAINTEXT", sasl=login), 30)


@pytest.mark.parametrize("mechanism", ["SCRAM-SHA-256", "SCRAM-SHA-512"])
def test_server_that_knows_the_password_is_trusted(cluster: ClusterFactory, mechanism: str) -> None:
    server = ScramServer(mechanism=mechanism)

    assert authenticate_client(start_cluster(cluster, server), server)
    assert server.extensions == []


@pytest.mark.parametrize("library_escapes", [False, True])
@pytest.mark.parametrize(
    ("name", "escaped"),
    [("CN=audit,O=shop", "CN=3Daudit=2CO=3Dshop"), ("a=2C,r=", "a=3D2C=2Cr=3D")],
)
def test_user_name_is_escaped_once(
    cluster: ClusterFactory,
    monkeypatch: pytest.MonkeyPatch,
    name: str,
    escaped: str,
    library_escapes: bool,
) -> None:
    class EscapingClient(scram.ScramClient):  # type: ignore[misc]
        def __init__(self, user: str, *others: str) -> None:
            super().__init__(user.replace("=", "=3D").replace(",", "=2C"), *others)

    if library_escapes:
        monkeypatch.setattr(scram, "ScramClient", EscapingClient)
    server = ScramServer()
    login = Sasl(server.mechanism, name, PASSWORD)
    settings = Settings(start_cluster(cluster, server).bootstrap, "SASL_PLAINTEXT", sasl=login)

    assert connect(settings, 30)
    assert server.user == f"n={escaped}"
    assert settings.principal == name


def test_delegation_token_is_announced(cluster: ClusterFactory) -> None:
    server = ScramServer()
    login = Sasl(server.mechanism, "token-id", PASSWORD, is_delegation_token=True)
    settings = Settings(start_cluster(cluster, server).bootstrap, "SASL_PLAINTEXT", sasl=login)

    assert connect(settings, 30)
    assert server.extensions == ["tokenauth=true"]
    assert not settings.principal  # ACLs name the token's owner


@pytest.mark.parametrize(
    ("server", "reason"),
    [
        (ScramServer(iterations="1"), "uses 1 iterations; Kafka clients require at least 4096"),
        (ScramServer(iterations="4095"), "at least 4096"),
        (ScramServer(iterations="2000000000"), "invalid iteration count"),
        (ScramServer(iterations="100000000"), "at most 1000000 are allowed"),
        (ScramServer(iterations="many"), "invalid iteration count"),
        (ScramServer(nonce="somebody-elses"), "nonce does not begin with the client's"),
    ],
)
def test_weakened_exchange_ends_before_the_client_proves_anything(
    cluster: ClusterFactory, server: ScramServer, reason: str
) -> None:
    with pytest.raises(ConnectionProblem) as raised:
        authenticate_client(start_cluster(cluster, server), server)

    assert reason in raised.value.message
    assert server.proofs == []


def test_wrong_server_signature_is_named_as_such(cluster: ClusterFactory) -> None:
    server = ScramServer(password="a guess")

    with pytest.raises(ConnectionProblem) as raised:
        authenticate_client(start_cluster(cluster, server), server)

    assert "the server could not prove that it has the user's credential" in raised.value.message
