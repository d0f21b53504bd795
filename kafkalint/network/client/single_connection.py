"""A single Kafka connection without retries or pooling.

Unlike a full client, it raises a distinct exception for each cause of failure.
"""

import base64
import logging
import os
import socket
import ssl
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from concurrent.futures import TimeoutError as Late
from functools import lru_cache
from pathlib import Path
from types import TracebackType
from typing import Any, NamedTuple

from kafka.net.sasl import get_sasl_mechanism
from kafka.protocol.metadata import ApiVersionsRequest, MetadataRequest
from kafka.protocol.parser import KafkaProtocol
from kafka.protocol.sasl import SaslAuthenticateRequest, SaslHandshakeRequest

from kafkalint.core import log
from kafkalint.model.addresses import host_of, port_of
from kafkalint.network.client.connection_settings import SENT_CREDENTIALS, Settings, Tls
from kafkalint.network.client.sasl import (
    DelegationTokenScram,
    StrictScram,
    kerberos_log_in,
    token_provider,
)
from kafkalint.network.threads import abandon

_logger = logging.getLogger(__name__)

MAX_ANSWER = 100_000_000
_DNS_CACHE: dict[tuple[str, int], list[Any]] = {}
MAX_PLACES = 8  # IP addresses of a name that are contacted


class UnresolvedError(OSError):
    """The host name could not be resolved."""


class InvalidResponseError(Exception):
    """The response does not follow the Kafka protocol."""


class ClosedError(Exception):
    """The other side closed the connection instead of answering."""


class SaslRefusedError(Exception):
    """Authentication was rejected; `mechanisms` are those that the broker offers, if known."""

    def __init__(self, code: int, message: str, mechanisms: tuple[str, ...] = ()) -> None:
        super().__init__(message)
        self.code = code
        self.message = message
        self.mechanisms = mechanisms


class Address(NamedTuple):
    """A host and port. Sockets connect to `via` if it is set; TLS and SASL still use `host`."""

    host: str
    port: int
    via: Address | None = None

    @staticmethod
    def of(text: str) -> Address:
        """Parse "kafka-1:9092" or "[::1]:9092"."""
        return Address(host_of(text), int(port_of(text)))

    @staticmethod
    def of_bootstrap(text: str, settings: Settings) -> Address:
        """Parse a bootstrap address. A target of `--connect-to` gets its advertised name."""
        names = {target: advertised for advertised, target in settings.connect_to.items()}
        address = Address.of(text).mapped(settings)
        return (
            address if address.via else Address.of(names.get(text.lower(), text)).mapped(settings)
        )

    def mapped(self, settings: Settings) -> Address:
        """Return the address with its target from `--connect-to`, if it has one."""
        target = settings.connect_to.get(str(self).lower())
        return self._replace(via=Address.of(target)) if target else self

    def __str__(self) -> str:
        return f"[{self.host}]:{self.port}" if ":" in self.host else f"{self.host}:{self.port}"


def open_socket(address: Address, seconds: float) -> socket.socket:
    """Open a TCP connection. Raises UnresolvedError, TimeoutError or another OSError."""
    activity = f"connection to {address}"
    if address.via:
        activity += f" through {address.via}"
    with log.timed(_logger, activity):
        return _connect(address, seconds)


def _connect(address: Address, seconds: float) -> socket.socket:
    deadline = time.monotonic() + seconds
    last: OSError = TimeoutError("no answer")
    for family, kind, protocol, _, socket_address in resolve(address, seconds):
        if (left := deadline - time.monotonic()) <= 0:
            break
        connection = socket.socket(family, kind, protocol)
        connection.settimeout(left)
        try:
            connection.connect(socket_address)
        except OSError as problem:
            connection.close()
            last = problem
            continue
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        return connection
    raise last


def resolve(address: Address, seconds: float) -> list[Any]:
    """Call getaddrinfo with a timeout. Raises UnresolvedError.

    Results and failures are cached, so that the address contacted is the one that was checked.
    """
    address = address.via or address
    if address in _UNRESOLVED:
        raise UnresolvedError(_UNRESOLVED[address])
    if places := _DNS_CACHE.get((address.host, address.port)):
        return places
    pool = ThreadPoolExecutor(1)
    try:
        return pool.submit(_look_up, address.host, address.port).result(timeout=seconds)
    except Late:
        _UNRESOLVED[address] = "DNS does not answer"
    except (socket.gaierror, UnicodeError) as problem:
        _UNRESOLVED[address] = getattr(problem, "strerror", None) or str(problem)
    finally:
        abandon(pool)
    raise UnresolvedError(_UNRESOLVED[address])


_UNRESOLVED: dict[Address, str] = {}


def is_unresolved(address: Address) -> bool:
    """Return whether `resolve` has failed for an address, so that no connection can be made."""
    return (address.via or address) in _UNRESOLVED


def forget_addresses() -> None:
    """Empty the caches of `resolve`. Call it only between two readings of a cluster."""
    _UNRESOLVED.clear()
    _DNS_CACHE.clear()


def _look_up(host: str, port: int) -> list[Any]:
    """Resolve a host, keeping the first result even if lookups race, to prevent DNS rebinding."""
    if (host, port) not in _DNS_CACHE:
        places = socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)[:MAX_PLACES]
        _DNS_CACHE.setdefault((host, port), places)
    return _DNS_CACHE[host, port]


class BrokerConnection:
    """A synchronous broker connection, usable as a context manager."""

    def __init__(
        self,
        address: Address,
        seconds: float,
        context: ssl.SSLContext | None = None,
        client_id: str = "kafkalint",
    ) -> None:
        """Connect, and agree on TLS; raises as `reach` does, and ssl.SSLError."""
        self.address = address
        self._deadline = time.monotonic() + seconds
        self.versions: dict[int, tuple[int, int]] = {}
        self.size = 0  # bytes that were read
        self._protocol = KafkaProtocol(client_id=client_id, receive_message_max_bytes=MAX_ANSWER)
        self._socket = open_socket(address, seconds)
        if context is not None:
            plain = self._socket
            try:
                plain.settimeout(self._left())
                with log.timed(_logger, f"TLS handshake with {address}"):
                    self._socket = context.wrap_socket(plain, server_hostname=address.host)
            except BaseException:
                plain.close()
                raise

    def __enter__(self) -> BrokerConnection:
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        self.close()

    def close(self) -> None:
        """Close the socket."""
        self._socket.close()

    def allow(self, seconds: float) -> None:
        """Set the deadline to `seconds` from now."""
        self._deadline = time.monotonic() + seconds

    def fetch_api_versions(self) -> dict[int, tuple[int, int]]:
        """Fetch and store the supported version range of each API key."""
        answer = self.fetch(ApiVersionsRequest[0]())
        if answer.error_code:
            raise InvalidResponseError(f"ApiVersions fails with error {answer.error_code}")
        self.versions = {api.api_key: (api.min_version, api.max_version) for api in answer.api_keys}
        return self.versions

    def describe(self) -> Any:
        """Fetch the cluster ID and brokers with a Metadata request."""
        return self.fetch(
            MetadataRequest(
                topics=[],
                allow_auto_topic_creation=False,
                include_cluster_authorized_operations=False,
                include_topic_authorized_operations=False,
            )
        )

    def fetch(self, request: Any) -> Any:
        """Send a request and return the response.

        Raises ClosedError, InvalidResponseError or OSError (including timeouts and TLS errors).
        """
        if request.API_VERSION is None:
            newest = self.versions.get(request.API_KEY, (0, 0))[1]
            request.API_VERSION = min(newest, request.max_version)
        name = type(request).__name__.partition("Request")[0]
        with log.timed(_logger, f"request {name} v{request.API_VERSION} to {self.address}"):
            return self._exchange(request)

    def _exchange(self, request: Any) -> Any:
        self._protocol.send_request(request)
        self._socket.settimeout(self._left())
        self._socket.sendall(self._protocol.send_bytes())
        while True:
            self._socket.settimeout(self._left())
            data = self._socket.recv(65536)
            self.size += len(data)
            if not data:
                raise ClosedError("the connection was closed")
            try:
                answers = self._protocol.receive_bytes(data)
            except Exception as problem:  # kafka-python raises many types for malformed input
                raise InvalidResponseError(type(problem).__name__) from None
            if answers:
                return answers[0][1]

    def offered_mechanisms(self, wanted: str = "kafkalint") -> tuple[int, tuple[str, ...]]:
        """Send a SASL handshake; return the error code and the offered mechanisms."""
        answer = self.fetch(SaslHandshakeRequest(mechanism=wanted))
        return answer.error_code, tuple(answer.mechanisms or ())

    def log_in(self, settings: Settings) -> None:
        """Authenticate. Raises SaslRefusedError, ServerNotTrusted or the errors of `fetch`."""
        sasl = settings.sasl
        assert sasl is not None
        code, offered = self.offered_mechanisms(sasl.mechanism)
        if code:
            raise SaslRefusedError(code, "", offered)

        def exchange(message: bytes) -> bytes:
            answer = self.fetch(SaslAuthenticateRequest(auth_bytes=message))
            if answer.error_code:
                raise SaslRefusedError(answer.error_code, answer.error_message or "", offered)
            return bytes(answer.auth_bytes)

        if sasl.kerberos:
            kerberos_log_in(sasl.kerberos, self.address.host, exchange)
            return
        is_scram = sasl.mechanism.startswith("SCRAM")
        scram = DelegationTokenScram if sasl.is_delegation_token else StrictScram
        mechanism = (scram if is_scram else get_sasl_mechanism(sasl.mechanism))(
            host=self.address.host,
            security_protocol=settings.protocol,
            sasl_mechanism=sasl.mechanism,
            sasl_plain_username=sasl.username,
            sasl_plain_password=sasl.password,
            sasl_oauth_token_provider=sasl.tokens and token_provider(sasl.tokens),
        )
        while not mechanism.is_done():
            seconds_left = self._left()
            message = mechanism.auth_bytes()
            self.allow(seconds_left)  # the time of a token endpoint is not the broker's
            if not sasl.mechanism.startswith("SCRAM"):  # SCRAM never sends the password
                SENT_CREDENTIALS.append(base64.b64encode(message).decode())
            mechanism.receive(exchange(message))
        if not mechanism.is_authenticated():
            raise SaslRefusedError(-1, "the exchange ended early", offered)

    def _left(self) -> float:
        left = self._deadline - time.monotonic()
        if left <= 0:
            raise TimeoutError("no answer in time")
        return left


def trusting_context() -> ssl.SSLContext:
    """Return an SSL context without verification or client certificate, for probing."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    return context


def context_for(settings: Settings) -> ssl.SSLContext | None:
    """Return the SSL context for the settings, or None for plaintext."""
    return ssl_context(settings.tls) if settings.is_encrypted else None


@lru_cache(maxsize=4)
def ssl_context(tls: Tls) -> ssl.SSLContext:
    """Return a cached client SSL context. Raises ssl.SSLError for invalid material."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = tls.verify and tls.check_hostname
    context.verify_mode = ssl.CERT_REQUIRED if tls.verify else ssl.CERT_NONE
    if tls.only_newest:
        context.minimum_version = ssl.TLSVersion.TLSv1_3
    if tls.authorities is None:
        context.load_default_certs()
    elif tls.authorities.strip():
        context.load_verify_locations(cadata=tls.authorities)
        context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN  # Java trusts what is in the store
    load_client_certificate(context, tls)
    return context


def load_client_certificate(context: ssl.SSLContext, tls: Tls) -> None:
    """Load the client certificate, if any, into the context.

    OpenSSL takes a key from files alone: a temporary one that only this user can read.
    """
    if not tls.certificates or not tls.key:
        return
    handle, path = tempfile.mkstemp(prefix="kafkalint-")
    try:
        with os.fdopen(handle, "w", encoding="ascii") as file:
            file.write(f"{tls.key.strip()}\n{tls.certificates.strip()}\n")
        context.load_cert_chain(path)
    finally:
        Path(path).unlink()
