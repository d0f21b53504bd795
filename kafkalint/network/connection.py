"""Bootstrap connection with a diagnosis of failures.

Each address is tested in steps: DNS, TCP, TLS, ApiVersions, authentication and Metadata. If a
failure has several possible causes, another connection distinguishes them.
"""

import ssl
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import FIRST_COMPLETED, ThreadPoolExecutor, wait
from contextlib import contextmanager
from itertools import islice
from typing import NamedTuple

from kafkalint.network.client.address_policy import MAX_BROKERS, MAX_UNCONFIRMED, is_link_local
from kafkalint.network.client.connection_settings import Settings
from kafkalint.network.client.sasl import KerberosProblem, ServerNotTrusted, TokenProblem
from kafkalint.network.client.single_connection import (
    Address,
    BrokerConnection,
    ClosedError,
    InvalidResponseError,
    SaslRefusedError,
    context_for,
    open_socket,
    ssl_context,
)
from kafkalint.network.connection_problems import (
    ConnectionProblem,
    certificate_problem,
    forwarding_advice,
    no_response_problem,
    socket_problem,
)
from kafkalint.network.probing import answers, offered_mechanisms
from kafkalint.network.threads import abandon
from kafkalint.readers.live.permissions import IAM_CONNECT

SECONDS = 3.0
_SECONDS_AFTER_TIMEOUT = 1.0  # so that a hung broker does not cost the whole time twice
AT_ONCE = 50  # brokers that are tested concurrently
METADATA = 3
DESCRIBE_CONFIGS = 32
MAX_NAME = 253  # characters of a host in DNS
UNSUPPORTED_MECHANISM = 33
ILLEGAL_STATE = 34
_BY_STRENGTH = ("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512")
# Only TLS 1.3 has an alert for a missing client certificate (RFC 8446); servers also send the
# others.
_WANTS_CERTIFICATE = (
    "certificate required",
    "bad certificate",
    "certificate unknown",
    "handshake failure",
)

__all__ = ["ConnectionProblem", "ReachableBrokers", "connect", "to_controller"]


class ReachableBrokers(NamedTuple):
    """The brokers that the one at `first` names, and why some of them cannot be reached.

    `omitted` is how many more it names than are contacted.
    """

    first: Address
    brokers: Mapping[int, Address]
    unreachable: Mapping[int, ConnectionProblem]
    omitted: int = 0

    @property
    def reachable(self) -> Mapping[int, Address]:
        """The addresses of the reachable brokers, by ID."""
        return {n: address for n, address in self.brokers.items() if n not in self.unreachable}


def connect(settings: Settings, seconds: float = SECONDS) -> ReachableBrokers:
    """Talk to the first broker that answers; raises ConnectionProblem where none does."""
    addresses = [Address.of_bootstrap(text, settings) for text in settings.bootstrap]
    problems: dict[Address, ConnectionProblem] = {}
    pool = ThreadPoolExecutor(len(addresses))
    try:
        going = {
            pool.submit(_discover_brokers, settings, address, seconds): address
            for address in addresses
        }
        while going:
            finished, _ = wait(going, return_when=FIRST_COMPLETED)
            for future in finished:
                address = going.pop(future)
                try:
                    return _reached(settings, address, future.result(), seconds)
                except ConnectionProblem as problem:
                    problems[address] = problem
    finally:
        abandon(pool)
    failure = _combine_problems([problems[address] for address in addresses])
    failure.remedy = "\n  ".join(filter(None, (failure.remedy, *settings.hints)))
    raise failure


def _combine_problems(problems: Sequence[ConnectionProblem]) -> ConnectionProblem:
    if len(problems) == 1:
        return problems[0]
    remedies = dict.fromkeys(problem.remedy for problem in problems if problem.remedy)
    together = ConnectionProblem("could not connect to any broker:", "\n  ".join(remedies))
    together.message += "".join(f"\n  {problem.message}" for problem in problems)
    return together


def _reached(
    settings: Settings, first: Address, named: Mapping[int, Address], seconds: float
) -> ReachableBrokers:
    """Test the advertised addresses. Raises ConnectionProblem if none is reachable."""
    if not named:
        return ReachableBrokers(first, named, {})
    may_be_link_local = is_link_local(first, seconds)

    def contact(address: Address) -> ConnectionProblem | bool:
        if not may_be_link_local and is_link_local(address, seconds):
            return ConnectionProblem(f"{address} is a link-local address: not contacted")
        return address == first or _contact(settings, address, seconds)

    remaining = islice(named, MAX_BROKERS)
    results: dict[int, ConnectionProblem | bool] = {}
    allowance = MAX_UNCONFIRMED
    while batch := list(islice(remaining, min(AT_ONCE, allowance))):
        pool = ThreadPoolExecutor(len(batch))
        tried = {number: pool.submit(contact, named[number]) for number in batch}
        done = wait(tried.values(), 1.5 * seconds).done  # of several steps, rarely two are slow
        abandon(pool)
        for number, trial in tried.items():
            late = socket_problem(named[number], TimeoutError())
            results[number] = trial.result() if trial in done else late
            allowance -= results[number] is not True
    brokers = {number: named[number] for number in results}
    unreachable = {n: error for n, error in results.items() if isinstance(error, ConnectionProblem)}
    if len(unreachable) == len(brokers):
        reasons = "; ".join(
            f"broker {number}: {error.message}" for number, error in unreachable.items()
        )
        raise ConnectionProblem(
            f"the bootstrap broker answers, but the advertised addresses cannot be reached: "
            f"{reasons}",
            forwarding_advice(brokers.values()),
        )
    return ReachableBrokers(first, brokers, unreachable, len(named) - len(brokers))


def _contact(settings: Settings, address: Address, seconds: float) -> ConnectionProblem | bool:
    """Return the problem if an address does not respond, otherwise whether it speaks Kafka."""
    try:
        open_socket(address, seconds).close()
    except OSError as problem:
        return socket_problem(address, problem)
    try:
        with BrokerConnection(address, seconds, context_for(settings)) as wire:
            wire.fetch_api_versions()
    except TimeoutError:
        return no_response_problem(address)
    except OSError, ClosedError, InvalidResponseError:
        return False  # later requests report a more specific error
    return True


def _discover_brokers(
    settings: Settings, address: Address, seconds: float
) -> Mapping[int, Address]:
    """Return the brokers that the one at `address` reports; raises ConnectionProblem."""
    with _diagnosed(address, seconds):
        return _Conversation(settings, address, seconds).discover_brokers()


@contextmanager
def to_controller(
    settings: Settings, address: Address, seconds: float
) -> Iterator[BrokerConnection]:
    """Yield an authenticated connection to a controller listener.

    Raises:
        ConnectionProblem: Connecting fails, or a request in the body does.
    """
    conversation = _Conversation(settings, address, seconds)
    with _diagnosed(address, seconds), conversation.open() as wire:
        conversation.start_with_controller(wire)
        try:
            yield wire
        except ClosedError, ConnectionError:
            raise conversation.closed_problem() from None


@contextmanager
def _diagnosed(address: Address, seconds: float) -> Iterator[None]:
    """Convert every failure of a conversation with `address` to a ConnectionProblem."""
    try:
        open_socket(address, seconds).close()  # separates network errors from protocol errors
    except OSError as problem:
        raise socket_problem(address, problem) from None
    try:
        yield
    except TimeoutError:
        raise no_response_problem(address) from None
    except OSError as problem:
        raise socket_problem(address, problem) from None
    except TokenProblem as problem:
        raise ConnectionProblem(
            f"{address}: could not get a token: {problem}",
            "Check the URL of the token endpoint and its credentials.",
        ) from None
    except ConnectionProblem:
        raise
    except Exception:  # decoding garbage can raise any exception
        raise ConnectionProblem(f"{address} does not speak the Kafka protocol") from None


def _advice_about(mechanism: str, offered: Sequence[str]) -> str:
    """Return advice for an unsupported SASL mechanism, never suggesting a weaker one.

    The offer may come from an attacker who would like the password to be sent.
    """
    weaker = _BY_STRENGTH[: _BY_STRENGTH.index(mechanism) + 1] if mechanism in _BY_STRENGTH else ()
    stronger = [name for name in _BY_STRENGTH if weaker and name in offered and name not in weaker]
    if stronger:
        return f"Set sasl.mechanism={stronger[-1]}, with credentials for it."
    return f"Check the address, and use the port of a listener that accepts {mechanism}."


class _Conversation:
    """The steps with one node; each failure is reported with its own cause."""

    def __init__(self, settings: Settings, address: Address, seconds: float) -> None:
        self.settings = settings
        self.address = address
        self.seconds = seconds

    def discover_brokers(self) -> Mapping[int, Address]:
        with self.open() as wire:
            self._learn_versions(wire)
            if METADATA not in wire.versions:
                raise ConnectionProblem(
                    f"{self.address} is a controller listener, which does not serve topic metadata",
                    "Use the address of a broker, and give this one to --bootstrap-controller.",
                )
            if self.settings.sasl:
                self._log_in(wire)
            return self._fetch_brokers(wire)

    def start_with_controller(self, wire: BrokerConnection) -> None:
        self._learn_versions(wire)
        if METADATA in wire.versions:
            raise ConnectionProblem(f"{self.address} is a listener of a broker")
        if DESCRIBE_CONFIGS not in wire.versions:
            raise ConnectionProblem(
                f"{self.address} does not report its settings, which needs Kafka 3.7"
            )
        if self.settings.sasl:
            self._log_in(wire)

    def open(self) -> BrokerConnection:
        if not self.settings.is_encrypted:
            return BrokerConnection(self.address, self.seconds)
        try:
            return BrokerConnection(self.address, self.seconds, ssl_context(self.settings.tls))
        except ssl.SSLCertVerificationError as problem:
            raise certificate_problem(self.address, self.seconds, problem) from None
        except (ssl.SSLError, ConnectionError, TimeoutError) as problem:
            if self._answers_other_protocol(problem):
                raise ConnectionProblem(
                    f"{self.address} answers in plaintext, but the client expects TLS",
                    "Use the port of a listener with TLS. If this port should use TLS, check "
                    "that the broker is what answers there.",
                ) from None
            if isinstance(problem, TimeoutError):
                raise
            raise self._no_tls(problem) from None

    def _answers_other_protocol(self, problem: Exception) -> bool:
        """Return whether the listener uses TLS although the client does not, or the reverse.

        Raises:
            TimeoutError: It does not respond, which proves neither.
        """
        seconds = self.seconds
        if isinstance(problem, TimeoutError):
            seconds = min(seconds, _SECONDS_AFTER_TIMEOUT)
        return answers(self.address, seconds, encrypted=not self.settings.is_encrypted)

    def _no_tls(self, problem: Exception) -> ConnectionProblem:
        reason = (getattr(problem, "reason", None) or str(problem)).replace("_", " ").lower()
        if any(alert in reason for alert in _WANTS_CERTIFICATE):
            return self._wants_certificate()
        return ConnectionProblem(
            f"{self.address}: TLS handshake failed: {reason}",
            "Check that the listener enables TLS 1.2 or 1.3 (ssl.enabled.protocols, "
            "ssl.cipher.suites).",
        )

    def _wants_certificate(self) -> ConnectionProblem:
        if self.settings.tls.certificates:
            return ConnectionProblem(
                f"{self.address} rejects the client certificate",
                "It must be valid and signed by a CA in the broker's truststore.",
            )
        return ConnectionProblem(
            f"{self.address} requires a client certificate (ssl.client.auth=required)",
            "Set ssl.keystore.location, with ssl.keystore.password.",
        )

    def _learn_versions(self, wire: BrokerConnection) -> None:
        try:
            wire.fetch_api_versions()
        except ssl.SSLError as problem:  # TLS 1.3 rejects clients only after the handshake
            raise self._no_tls(problem) from None
        except (ClosedError, InvalidResponseError, ConnectionError, TimeoutError) as problem:
            if not self.settings.is_encrypted and self._answers_other_protocol(problem):
                protocol = "SASL_SSL" if self.settings.sasl else "SSL (or SASL_SSL)"
                raise ConnectionProblem(
                    f"{self.address} expects TLS, but the client connected in plaintext",
                    f"Set security.protocol={protocol}.",
                ) from None
            if isinstance(problem, TimeoutError):
                raise
            if self.settings.is_encrypted and isinstance(problem, (ClosedError, ConnectionError)):
                raise self._wants_certificate() from None
            raise ConnectionProblem(
                f"{self.address} is not a Kafka broker",
                "Check the port: brokers often use 9092 or 9093.",
            ) from None

    def _log_in(self, wire: BrokerConnection) -> None:
        sasl = self.settings.sasl
        assert sasl is not None
        try:
            wire.log_in(self.settings)
        except SaslRefusedError as refused:
            raise self._authentication_problem(refused, sasl.mechanism) from None
        except KerberosProblem as problem:
            raise ConnectionProblem(
                f"{self.address}: Kerberos login failed: {problem}",
                "Check the principal and keytab (or run kinit), sasl.kerberos.service.name and "
                "krb5.conf. Connect with the host name in the broker's principal.",
            ) from None
        except ServerNotTrusted as problem:
            raise ConnectionProblem(
                f"{self.address}: {sasl.mechanism} login aborted: {problem.text}",
                "Check that this is your broker's address, and connect with TLS: another server "
                "may be impersonating it.",
            ) from None
        except ClosedError, ConnectionError:
            raise ConnectionProblem(
                f"{self.address} closes the connection when the {sasl.mechanism} login starts",
                "Check that the listener on this port uses SASL, and that the user has "
                "credentials.",
            ) from None

    def _authentication_problem(
        self, refused: SaslRefusedError, mechanism: str
    ) -> ConnectionProblem:
        offered = ", ".join(refused.mechanisms)
        if refused.code == UNSUPPORTED_MECHANISM and refused.mechanisms:
            return ConnectionProblem(
                f"{self.address} does not accept {mechanism}; it offers {offered}",
                _advice_about(mechanism, refused.mechanisms),
            )
        if refused.code in (UNSUPPORTED_MECHANISM, ILLEGAL_STATE):
            return ConnectionProblem(
                f"the listener at {self.address} does not use SASL",
                "Use the port of a listener with SASL.",
            )
        details = f": {refused.message}" if refused.message else ""
        message = f"{self.address} rejects the login ({mechanism}){details}"
        if self.settings.uses_iam:
            return ConnectionProblem(
                f"{message}; IAM must allow {IAM_CONNECT}",
                "`kafkalint live --msk-policy` prints all actions that an audit needs.",
            )
        return ConnectionProblem(
            message,
            "Check the user name and the password or token, and that the user has credentials "
            "for this mechanism.",
        )

    def closed_problem(self) -> ConnectionProblem:
        """Return the reason why the node closed the connection on the first request."""
        offered = offered_mechanisms(self.address, self.settings.is_encrypted, self.seconds)
        if self.settings.sasl or not offered:
            return ConnectionProblem(f"{self.address} closes the connection on the first request")
        port = "" if self.settings.is_encrypted else ", and use the port of a TLS listener"
        return ConnectionProblem(
            f"{self.address} requires a login, by {', '.join(offered)}",
            "Set security.protocol=SASL_SSL, sasl.mechanism and sasl.jaas.config" + port,
        )

    def _fetch_brokers(self, wire: BrokerConnection) -> Mapping[int, Address]:
        try:
            answer = wire.describe()
        except ClosedError, ConnectionError:
            raise self.closed_problem() from None
        brokers = {node.node_id: Address(node.host or "", node.port) for node in answer.brokers}
        return {
            number: address.mapped(self.settings)
            for number, address in brokers.items()
            if 0 < len(address.host) <= MAX_NAME
        }
