"""A hostile cluster cannot make kafkalint connect to arbitrary addresses."""

import socket
import ssl
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest
from certificates import self_signed
from fake_cluster import ClusterFactory, FakeCluster, response_class
from invocation import Cli

from kafkalint.network import offered_tls
from kafkalint.network.client import address_policy
from kafkalint.network.client.connection_settings import Sasl, Settings, Tls
from kafkalint.network.client.single_connection import Address, open_socket
from kafkalint.network.cluster_reading import take
from kafkalint.network.connection import ConnectionProblem, connect
from kafkalint.network.probing import probe
from kafkalint.readers.live import notices
from kafkalint.readers.live.snapshot import Broker, Config, Snapshot


@pytest.fixture
def contacted(monkeypatch: pytest.MonkeyPatch) -> set[Address]:
    """Record the address of each TCP connection, and refuse those outside loopback."""
    addresses: set[Address] = set()
    connect_really = socket.socket.connect

    def connect_recorded(self: socket.socket, place: Any) -> None:
        if self.type == socket.SOCK_STREAM:
            addresses.add(Address(*place[:2]))
            if not place[0].startswith("127."):
                raise ConnectionRefusedError
        connect_really(self, place)

    monkeypatch.setattr(socket.socket, "connect", connect_recorded)
    return addresses


def probed(bootstrap: str, *brokers: Broker) -> Snapshot:
    return probe(brokers, Settings((bootstrap,)), 1)


def broker(host: str, number: int = 1, **settings: str) -> Broker:
    configs = {key.replace("_", "."): Config(value) for key, value in settings.items()}
    return Broker(number, host, 9092, configs=configs)


@pytest.mark.parametrize(
    "host",
    [
        *("169.254.169.254", "fd00:ec2::254", "::ffff:100.100.100.200"),
        *("fd00:ec2::23", "fd00:c1::a9fe:a9fe"),
        *("168.63.129.16", "64:ff9b::a9fe:a9fe", "::169.254.169.254"),
    ],
)
def test_metadata_services_are_distinguished_from_brokers(host: str) -> None:
    assert address_policy.is_link_local(Address(host, 80), 5)
    assert not address_policy.is_link_local(Address("fd00:ec2::2", 80), 5)


class TestProbes:
    @pytest.mark.parametrize(
        ("bootstrap", "foreign"),
        [
            ("192.0.2.1:9092", "169.254.169.254"),
            ("192.0.2.1:9092", "127.0.0.1"),
            ("192.0.2.1:9092", "0.0.0.0"),
            ("192.0.2.1:9092", "::ffff:127.0.0.1"),
            ("192.0.2.1:9092", "10.1.2.3"),
            ("10.0.0.1:9092", "192.168.1.1"),
            ("127.0.0.1:9092", "10.1.2.3"),
            ("10.0.0.1:9092", "fd00:ec2::254"),
        ],
    )
    def test_broker_in_another_kind_of_network_is_left_alone(
        self, contacted: set[Address], bootstrap: str, foreign: str
    ) -> None:
        snapshot = probed(bootstrap, broker(foreign))

        assert contacted == set()
        (notice,) = notices.snapshot_notices(Snapshot(complete=True, refusals=snapshot.refusals))
        assert notice.kind == "skipped"
        assert f"not probed: {Address(foreign, 9092)}" in notice.message

    @pytest.mark.parametrize(
        ("bootstrap", "other"),
        [
            ("10.0.0.1:9092", "10.200.0.1"),
            ("10.0.0.1:9092", "8.8.4.4"),
            ("127.0.0.1:9092", "127.0.0.2"),
            ("169.254.1.1:9092", "169.254.1.2"),
        ],
    )
    def test_broker_in_the_users_network_is_probed(
        self, contacted: set[Address], bootstrap: str, other: str
    ) -> None:
        probed(bootstrap, broker(other))

        assert Address(other, 9092) in contacted

    def test_non_broker_hosts_are_not_probed(self, contacted: set[Address]) -> None:
        many = ",".join(f"10.0.1.{number}:22" for number in range(256))
        listeners = "PLAINTEXT://10.0.0.1:9092,ADMIN://10.0.2.2:80"
        advertising = broker("10.0.0.1", advertised_listeners=listeners, zookeeper_connect=many)

        snapshot = probed("10.0.0.1:9092", advertising)

        assert {address.host for address in contacted} == {"10.0.0.1"}
        (refusal,) = snapshot.refusals
        assert refusal.count == 257
        assert "10.0.2.2:80" in refusal.error

    def test_ports_of_one_host_are_limited(self, contacted: set[Address]) -> None:
        many = ",".join(f"10.0.0.1:{port}" for port in range(1, 1000))

        probed("10.0.0.1:9092", broker("10.0.0.1", zookeeper_connect=many))

        assert len(contacted) <= address_policy.MAX_PORTS

    @pytest.mark.slow
    def test_hosts_are_limited(self, contacted: set[Address]) -> None:
        brokers = [broker(f"10.0.{n // 250}.{n % 250}", n) for n in range(2000)]

        probed("10.0.0.1:9092", *brokers)

        assert len(contacted) <= address_policy.MAX_PROBED

    def test_limit_grows_with_confirmed_brokers(self) -> None:
        hosts = [Address(f"10.0.0.{number}", 9092) for number in range(1, 151)]
        ports = {Address(host, port) for host, *_ in hosts for port in (9092, 9093, 9999)}

        assert address_policy.probeable(ports, hosts[0], hosts, 30, hosts) == ports

    def test_name_is_resolved_once(
        self, contacted: set[Address], monkeypatch: pytest.MonkeyPatch
    ) -> None:
        """A second lookup would let DNS rebinding replace an address that was already allowed."""
        answers = iter(["10.0.0.7", "127.0.0.1", "127.0.0.1", "127.0.0.1"])
        resolve = socket.getaddrinfo

        def rebind(host: str, port: int, **more: Any) -> Any:
            return resolve(next(answers) if host == "rebinding.test" else host, port, **more)

        monkeypatch.setattr(socket, "getaddrinfo", rebind)
        zookeeper = broker("rebinding.test", advertised_listeners="PLAINTEXT://rebinding.test:9092")

        probed("10.0.0.1:9092", zookeeper)

        assert {address.host for address in contacted} <= {"10.0.0.7"}

    def test_first_of_two_concurrent_dns_results_is_kept(
        self, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        resolve, address = socket.getaddrinfo, Address("racing.test", 9092)

        def overtaken(host: str, port: int, **more: Any) -> Any:
            monkeypatch.setattr(socket, "getaddrinfo", lambda *_, **__: resolve("10.0.0.7", port))
            assert not address_policy.is_link_local(address, 30)
            return resolve("169.254.169.254", port)

        monkeypatch.setattr(socket, "getaddrinfo", overtaken)
        assert not address_policy.is_link_local(address, 30)

    def test_name_without_an_address_gets_none_later(self, monkeypatch: pytest.MonkeyPatch) -> None:
        def fail(host: str, port: int, **more: Any) -> Any:
            raise socket.gaierror(socket.EAI_AGAIN, "Temporary failure")

        resolve, address = socket.getaddrinfo, Address("later.test", 9092)
        monkeypatch.setattr(socket, "getaddrinfo", fail)
        assert not address_policy.is_link_local(address, 30)
        monkeypatch.setattr(
            socket, "getaddrinfo", lambda host, port, **more: resolve("169.254.169.254", port)
        )
        with pytest.raises(OSError, match="Temporary failure"):
            open_socket(address, 30)

    def test_probe_shows_no_client_certificate(self, tmp_path: Path) -> None:
        pem = tmp_path / "both.pem"
        pem.write_bytes(self_signed(datetime.now(UTC) - timedelta(days=1), timedelta(days=9)))
        key, begin, certificate = pem.read_text().partition("-----BEGIN CERTIFICATE-----")
        tls = Tls(begin + certificate, begin + certificate, key)
        with tls_listener(pem) as (port, shown):
            address = Address("127.0.0.1", port)
            trust = offered_tls.trust(address, Settings((str(address),), "SSL", tls), 30)
            accepted = offered_tls.accepted(address, 30)

        assert trust.trusted
        assert accepted.versions == ("TLSv1.2", "TLSv1.3")
        assert shown and set(shown) == {None}


@contextmanager
def tls_listener(pem: Path) -> Iterator[tuple[int, list[bytes | None]]]:
    """Start a TLS server, and yield its port and the list of client certificates it receives."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(pem)
    context.load_verify_locations(pem)
    context.verify_mode = ssl.CERT_OPTIONAL
    shown: list[bytes | None] = []

    def serve(server: socket.socket) -> None:
        while True:
            try:
                connection, _ = server.accept()
            except OSError:
                return
            with suppress(OSError), context.wrap_socket(connection, server_side=True) as encrypted:
                shown.append(encrypted.getpeercert(binary_form=True))

    with socket.create_server(("127.0.0.1", 0)) as server:
        threading.Thread(target=serve, args=(server,), daemon=True).start()
        yield server.getsockname()[1], shown
        server.shutdown(socket.SHUT_RDWR)


class TestBrokers:
    def metadata(self, fake: FakeCluster, *others: tuple[str, int]) -> Any:
        """Return a Metadata handler that lists `fake`'s brokers plus each (host, port) given."""
        kind = response_class("Metadata")

        def answer(request: Any) -> Any:
            metadata_response = fake._metadata(request)
            metadata_response.brokers += [
                kind.MetadataResponseBroker(node_id=number, host=host, port=port, rack=None)
                for number, (host, port, *_) in enumerate(others, 100)
            ]
            return metadata_response

        return answer

    def test_connections_to_unconfirmed_brokers_are_limited(
        self, cluster: ClusterFactory, contacted: set[Address]
    ) -> None:
        fake = cluster()
        others = [(f"10.0.{number // 250}.{number % 250}", 22) for number in range(2000)]
        fake.handlers["Metadata"] = self.metadata(fake, *others)

        reached = connect(Settings(fake.bootstrap), 30)

        assert len(contacted - {reached.first}) == address_policy.MAX_UNCONFIRMED
        assert reached.omitted == 2000 - address_policy.MAX_UNCONFIRMED

    def test_open_ports_of_other_services_count_towards_the_limit(
        self, cluster: ClusterFactory
    ) -> None:
        def fail(request: Any) -> Any:
            return response_class("ApiVersions")(error_code=1, api_keys=[])

        fake, other = cluster(), cluster(handlers={"ApiVersions": fail})
        fake.handlers["Metadata"] = self.metadata(fake, *[Address.of(other.bootstrap[0])] * 150)

        assert connect(Settings(fake.bootstrap), 30).omitted == 50

    @pytest.mark.conformance
    def test_large_cluster_is_read_completely(
        self, cluster: ClusterFactory, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        # The threads of the fake brokers share this process's memory limit and processor.
        monkeypatch.setattr("kafkalint.network.cluster_reading.limited_memory", suppress)
        fake = cluster(size=130)

        snapshot = take(Settings(fake.bootstrap[:1]), 120, 60, connect_seconds=30, probe=False)

        assert snapshot.complete
        assert not snapshot.refusals
        assert sum(node.configs is not None for node in snapshot.brokers or ()) == 130

    def test_cloud_metadata_service_is_not_contacted(
        self, cluster: ClusterFactory, contacted: set[Address]
    ) -> None:
        fake = cluster()
        fake.handlers["Metadata"] = self.metadata(fake, ("169.254.169.254", 80))

        reached = connect(Settings(fake.bootstrap), 30)

        assert {address.host for address in contacted} == {"127.0.0.1"}
        assert "link-local" in reached.unreachable[100].message

    def test_brokers_beyond_limit_are_reported_as_unread(self, cluster: ClusterFactory) -> None:
        fake = cluster()
        others = [("127.0.0.1", 1)] * 500
        fake.handlers["Metadata"] = self.metadata(fake, *others)

        snapshot = take(Settings(fake.bootstrap), 60, 30, probe=False)

        messages = [notice.message for notice in notices.snapshot_notices(snapshot)]
        assert any(text.startswith("400 more brokers: not contacted") for text in messages)
        assert snapshot.acls == ()


class TestAdvice:
    """Advice on connection errors never weakens security, since the server may be an attacker."""

    WEAKER = ("PLAINTEXT", "algorithm", "sasl.mechanism=PLAIN", "verification=false", "without")

    @pytest.mark.parametrize("offered", [["PLAIN"], ["SCRAM-SHA-256", "PLAIN"], []])  # []: no SASL
    @pytest.mark.parametrize("mechanism", ["SCRAM-SHA-512", "OAUTHBEARER", "PLAIN"])
    def test_advice_never_proposes_a_weaker_mechanism(
        self, cluster: ClusterFactory, mechanism: str, offered: list[str]
    ) -> None:
        answer = response_class("SaslHandshake")(error_code=33, mechanisms=offered)
        fake = cluster(handlers={"SaslHandshake": lambda _: answer})
        sasl = Sasl(mechanism, "a", "secret")

        with pytest.raises(ConnectionProblem) as raised:
            connect(Settings(fake.bootstrap, "SASL_PLAINTEXT", sasl=sasl), 30)

        assert not any(word in raised.value.remedy for word in self.WEAKER)
        stronger = mechanism == "PLAIN" and "SCRAM-SHA-256" in offered
        assert ("sasl.mechanism=SCRAM-SHA-256" in raised.value.remedy) == stronger

    def test_hostname_mismatch_does_not_advise_disabling_verification(self, tmp_path: Path) -> None:
        pem = tmp_path / "both.pem"
        pem.write_bytes(self_signed(datetime.now(UTC) - timedelta(days=1), timedelta(days=9)))
        _, begin, certificate = pem.read_text().partition("-----BEGIN CERTIFICATE-----")
        with tls_listener(pem) as (port, _), pytest.raises(ConnectionProblem) as raised:
            connect(Settings((f"localhost:{port}",), "SSL", Tls(begin + certificate)), 30)

        assert "is not valid for localhost: it is valid for 127.0.0.1" in raised.value.message
        assert not any(word in raised.value.remedy for word in self.WEAKER)
        assert "127.0.0.1" not in raised.value.remedy  # The name may be an attacker's.
        assert "another server may be impersonating it" in raised.value.remedy
        assert "reissue its certificate for localhost" in raised.value.remedy


@pytest.mark.slow
def test_checking_files_opens_no_connection(
    checkout: Path, contacted: set[Address], cli: Cli
) -> None:
    result = cli("check", str(checkout / "examples"))
    assert result.status in (0, 1)
    assert "kafka" in result.stdout
    assert contacted == set()
