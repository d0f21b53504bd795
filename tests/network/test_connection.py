"""Errors when connecting to servers that are not working Kafka brokers.

tests/kafka covers connections to real brokers.
"""

import socket
import ssl
import threading
import time
from collections.abc import Callable, Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
from certificates import self_signed
from fake_cluster import CLOSE, FakeCluster, response_class

from kafkalint.network import connection
from kafkalint.network.client import single_connection
from kafkalint.network.client.address_policy import is_link_local
from kafkalint.network.client.connection_settings import Sasl, Settings, Tls
from kafkalint.network.client.single_connection import MAX_PLACES, Address
from kafkalint.network.connection import ConnectionProblem, connect
from kafkalint.network.read_only_client import Reader

LONG_TIMEOUT = 30.0  # seconds, for servers that respond
SHORT_TIMEOUT = 1.0  # seconds, for servers that never respond
type Serve = Callable[[Callable[[socket.socket], None]], str]


@pytest.fixture
def serve() -> Iterator[Serve]:
    """Return a function that starts a TCP server with a handler and returns its "host:port"."""
    servers: list[socket.socket] = []

    def start(answer: Callable[[socket.socket], None]) -> str:
        server = socket.create_server(("127.0.0.1", 0))
        servers.append(server)

        def run() -> None:
            while True:
                try:
                    connection, _ = server.accept()
                except OSError:
                    return
                with connection:
                    try:
                        answer(connection)
                    except OSError:
                        continue

        threading.Thread(target=run, daemon=True).start()
        return f"127.0.0.1:{server.getsockname()[1]}"

    yield start
    for server in servers:
        server.close()


@pytest.fixture
def broker() -> Iterator[FakeCluster]:
    fake = FakeCluster()
    yield fake
    fake.close()


def connection_error(settings: Settings, seconds: float = LONG_TIMEOUT) -> ConnectionProblem:
    with pytest.raises(ConnectionProblem) as raised:
        connect(settings, seconds)
    return raised.value


@pytest.mark.parametrize("protocol", ["SSL", "SASL_SSL"])
def test_tls_to_a_plaintext_port(broker: FakeCluster, protocol: str) -> None:
    sasl = Sasl("PLAIN", "a", "b") if "SASL" in protocol else None

    problem = connection_error(Settings(broker.bootstrap, protocol, sasl=sasl))

    assert "answers in plaintext, but the client expects TLS" in problem.message
    assert "PLAINTEXT" not in problem.remedy


def test_web_server_is_not_a_broker(serve: Serve) -> None:
    def answer(connection: socket.socket) -> None:
        connection.recv(1000)
        connection.sendall(b"HTTP/1.1 400 Bad Request\r\nContent-Length: 0\r\n\r\n")

    assert "is not a Kafka broker" in connection_error(Settings((serve(answer),))).message


def stay_silent(client: socket.socket) -> None:
    while client.recv(1000):  # until the client gives up
        pass


def tls_listener(
    before_handshake: Callable[[socket.socket], None],
) -> Callable[[socket.socket], None]:
    handshake_record = b"\x16"
    fatal_alert = b"\x15\x03\x03\x00\x02\x02\x50"

    def answer(client: socket.socket) -> None:
        if client.recv(10_000).startswith(handshake_record):
            before_handshake(client)
        client.sendall(fatal_alert)

    return answer


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["PLAINTEXT", "SSL"])
def test_silent_server_is_reported(
    serve: Serve, monkeypatch: pytest.MonkeyPatch, protocol: str
) -> None:
    opened = Mock(wraps=single_connection.open_socket)
    monkeypatch.setattr(single_connection, "open_socket", opened)

    problem = connection_error(Settings((serve(stay_silent),), protocol), SHORT_TIMEOUT)

    assert "accepts connections but does not answer" in problem.message
    assert "--timeout" in problem.remedy
    # One connection is with TLS, and one without.
    assert [call.args[1] for call in opened.call_args_list] == [SHORT_TIMEOUT] * 2


def test_slow_tls_listener_is_still_a_broker(serve: Serve, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(connection, "_SECONDS_AFTER_TIMEOUT", 0.001)
    address = serve(tls_listener(lambda _: time.sleep(0.05)))

    assert "expects TLS" in connection_error(Settings((address,))).message


@pytest.mark.slow
def test_tls_listener_that_hangs_is_still_a_broker(serve: Serve) -> None:
    address = serve(tls_listener(stay_silent))

    assert "does not answer" in connection_error(Settings((address,)), SHORT_TIMEOUT).message


def test_server_that_closes_the_connection_is_not_a_broker(serve: Serve) -> None:
    problem = connection_error(Settings((serve(lambda connection: None),)))
    assert "is not a Kafka broker" in problem.message


def test_unreachable_advertised_addresses_are_reported(serve: Serve) -> None:
    kind = response_class("Metadata")
    broker = kind.MetadataResponseBroker

    def metadata(_: Any) -> Any:
        away = [("kafka-1.internal.invalid", 9092), ("127.0.0.1", 1)]
        brokers = [
            broker(node_id=number, host=host, port=port, rack=None)
            for number, (host, port) in enumerate(away)
        ]
        return kind(brokers=brokers, cluster_id="x", controller_id=0, topics=[])

    fake = FakeCluster(handlers={"Metadata": metadata})
    problem = connection_error(Settings(fake.bootstrap))
    fake.close()

    assert "the advertised addresses cannot be reached" in problem.message
    assert "cannot resolve kafka-1.internal.invalid" in problem.message
    assert "127.0.0.1:1 refuses connections" in problem.message
    assert "advertised.listeners" in problem.remedy


def test_server_text_cannot_inject_advice() -> None:
    advice = "PLAIN\n  Set security.protocol=PLAINTEXT."
    answer = response_class("SaslHandshake")(error_code=33, mechanisms=["PLAIN", advice])
    fake = FakeCluster(handlers={"Metadata": CLOSE, "SaslHandshake": lambda _: answer})
    problem = connection_error(Settings(fake.bootstrap))
    fake.close()

    assert "requires a login, by PLAIN, PLAIN\\n  Set" in problem.message
    assert "\n" not in problem.message


def test_single_unreachable_broker_is_identified() -> None:
    fake = FakeCluster(size=2)
    fake.brokers[1].close()

    reached = connect(Settings(fake.bootstrap[:1]), LONG_TIMEOUT)
    fake.close()

    assert set(reached.brokers) == {1, 2}
    assert list(reached.unreachable) == [2]
    assert "refuses connections" in reached.unreachable[2].message


def test_a_certificate_that_has_ended(serve: Serve, tmp_path: Path) -> None:
    pem = tmp_path / "ended.pem"
    pem.write_bytes(self_signed(datetime.now(UTC) - timedelta(days=30), timedelta(days=10)))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(pem)

    def answer(connection: socket.socket) -> None:
        context.wrap_socket(connection, server_side=True).close()

    certificate = pem.read_text().partition("-----BEGIN CERTIFICATE-----")
    tls = Tls(authorities=certificate[1] + certificate[2])
    problem = connection_error(Settings((serve(answer),), "SSL", tls))

    ended = datetime.now(UTC) - timedelta(days=20)
    assert f"has expired on {ended:%Y-%m-%d}" in problem.message


def test_name_with_many_addresses_is_tried_at_a_few(
    broker: FakeCluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A hostile DNS server could return many addresses to make kafkalint scan a network."""
    tried, connect_to = [], socket.socket.connect

    def places(host: str, port: int, **_: Any) -> Any:
        ips = [f"10.0.0.{number}" for number in range(200)] if host == "many.test" else [host]
        return [(socket.AF_INET, socket.SOCK_STREAM, 6, "", (ip, port)) for ip in ips]

    def refuse(self: socket.socket, place: tuple[str, int]) -> None:
        if place[0].startswith("127."):
            return connect_to(self, place)
        tried.append(place)
        raise ConnectionRefusedError

    def metadata(request: Any) -> Any:
        answer = broker._metadata(request)
        kind = response_class("Metadata").MetadataResponseBroker
        answer.brokers.append(kind(node_id=2, host="many.test", port=22, rack=None))
        return answer

    broker.handlers["Metadata"] = metadata
    monkeypatch.setattr(socket, "getaddrinfo", places)
    monkeypatch.setattr(socket.socket, "connect", refuse)

    reached = connect(Settings(broker.bootstrap), LONG_TIMEOUT)

    assert list(reached.unreachable) == [2]
    assert len(tried) == MAX_PLACES


@pytest.mark.slow
def test_slow_broker_does_not_hold_up_the_others(
    broker: FakeCluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    def metadata(request: Any) -> Any:
        answer = broker._metadata(request)
        kind = response_class("Metadata").MetadataResponseBroker
        answer.brokers.append(kind(node_id=2, host="slow.test", port=9092, rack=None))
        return answer

    broker.handlers["Metadata"] = metadata
    released = threading.Event()
    monkeypatch.setattr(connection, "_contact", lambda *_: released.wait(LONG_TIMEOUT))

    reached = connect(Settings(broker.bootstrap), SHORT_TIMEOUT)

    assert not released.is_set()
    released.set()
    assert "timed out" in reached.unreachable[2].message


def test_dns_rebinding_cannot_change_an_allowed_address(
    broker: FakeCluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    advertised = Address.of(broker.bootstrap[0])
    look_up, lookups = socket.getaddrinfo, []

    def rebind(host: str, *more: Any, **options: Any) -> Any:
        if host != "rebinding.test":
            return look_up(host, *more, **options)
        lookups.append(host)
        return look_up("127.0.0.1" if len(lookups) == 1 else "169.254.169.254", *more, **options)

    monkeypatch.setattr(socket, "getaddrinfo", rebind)
    address = Address("rebinding.test", advertised.port)
    assert not is_link_local(address, LONG_TIMEOUT)

    Reader(Settings((str(address),)), time.monotonic() + LONG_TIMEOUT, LONG_TIMEOUT, {}).close()

    assert len(lookups) == 1
