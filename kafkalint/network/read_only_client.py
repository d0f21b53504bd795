"""A Kafka admin client restricted to read-only requests, and the reasons why they fail.

Only requests that are named here leave this module: each of them reads. (FindCoordinator is
not among them, as a broker creates `__consumer_offsets` to answer it: the broker that lists a group
is its coordinator.)
"""

import ssl
import time
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor, as_completed
from contextlib import suppress
from copy import copy
from enum import IntEnum
from itertools import count
from threading import Semaphore
from typing import Any, Literal

import kafka.errors as kafka_errors
from kafka.admin import ACLOperation
from kafka.protocol.api_key import ApiKey
from kafka.protocol.broker_version_data import BrokerVersionData

from kafkalint.network.client.connection_settings import Settings
from kafkalint.network.client.sasl import KerberosProblem
from kafkalint.network.client.single_connection import (
    Address,
    BrokerConnection,
    ClosedError,
    InvalidResponseError,
    SaslRefusedError,
    context_for,
)
from kafkalint.network.threads import abandon
from kafkalint.readers.live.permissions import NEEDS
from kafkalint.readers.live.snapshot import Permission, Refusal

READ_ONLY_APIS = frozenset(
    {
        "ApiVersions",
        "ConsumerGroupDescribe",
        "DescribeAcls",
        "DescribeClientQuotas",
        "DescribeCluster",
        "DescribeConfigs",
        "DescribeGroups",
        "DescribeLogDirs",
        "DescribeQuorum",
        "DescribeTopicPartitions",
        "ListGroups",
        "ListOffsets",
        "ListPartitionReassignments",
        "Metadata",
        "OffsetFetch",
    }
)
AT_ONCE = 2  # concurrent requests per broker, to overlap waiting and decoding
THREADS = 32
MAX_IDLE = 200  # connections that are kept open
GIVE_UP = 2  # timeouts after which a request type is no longer sent to a broker
TRIED = 3  # brokers to try for a request that any broker can serve
MEDIATORS = 2  # brokers through which a controller request is sent
MAX_BYTES = 128 << 20  # total response size; enough for a million partitions

type _ErrorKind = Literal["permission", "version", "timeout", "unavailable", "error"]

_PERMISSION_ERRORS = (
    kafka_errors.TopicAuthorizationFailedError,
    kafka_errors.GroupAuthorizationFailedError,
    kafka_errors.ClusterAuthorizationFailedError,
)
_VERSION_ERRORS = (kafka_errors.UnsupportedVersionError, kafka_errors.IncompatibleBrokerVersion)
_TIMEOUT_ERRORS = (kafka_errors.KafkaTimeoutError, kafka_errors.RequestTimedOutError, TimeoutError)
_UNAVAILABLE_ERRORS = (
    ClosedError,
    ConnectionError,
    kafka_errors.KafkaConnectionError,
    kafka_errors.NodeNotReadyError,
    kafka_errors.UnknownBrokerIdError,
    kafka_errors.BrokerNotAvailableError,
    kafka_errors.CoordinatorNotAvailableError,
    kafka_errors.CoordinatorLoadInProgressError,
)
_MAX_ERROR_LENGTH = 10_000  # characters of a broker's error message


class Reader:
    """A thread-safe, read-only client with a timeout per request.

    The constructor connects to the first bootstrap address and raises on failure. Apart from
    that address only `brokers` are contacted, regardless of later metadata.
    """

    def __init__(
        self,
        settings: Settings,
        deadline: float,
        call_seconds: float,
        brokers: Mapping[int, Address],
    ) -> None:
        self._settings = settings
        self._deadline = deadline
        self._call_seconds = call_seconds
        self.brokers = brokers
        self.confirmed: set[Address] = set()  # answered with the ID of this cluster
        self.of_other_clusters: set[Address] = set()
        self._first = Address.of_bootstrap(settings.bootstrap[0], settings)
        self._idle: defaultdict[Address, list[BrokerConnection]] = defaultdict(list)
        self._slots = {address: Semaphore(AT_ONCE) for address in (self._first, *brokers.values())}
        self._timeouts: Counter[tuple[Address, str]] = Counter()
        self._size = 0
        self._is_closed = False
        self._cluster_id: str | None = None
        wire = self._connected(self._first)
        self._versions = wire.versions
        self._idle[self._first].append(wire)

    def close(self) -> None:
        """End all connections, those that still wait for an answer as soon as they have it."""
        self._is_closed = True
        for idle in [*self._idle.values()]:
            while idle:
                idle.pop().close()

    @property
    def seconds_left(self) -> float:
        """The time until the overall deadline."""
        return max(0.05, self._deadline - time.monotonic())

    @property
    def _seconds_for_a_call(self) -> float:
        return min(self._call_seconds, self.seconds_left)

    def speaks(self, name: str, version: int = 0) -> bool:
        """Return whether the cluster supports an API in at least `version`."""
        return any(
            enum_name(ApiKey, key) == name and newest >= version
            for key, (_, newest) in self._versions.items()
        )

    def fetch(self, request: Any, broker: int | None = None) -> Any:
        """Send a request to `broker`, or to any broker; return the response or raise."""
        answer = self._answer(broker, request)
        if isinstance(answer, BaseException):
            raise answer
        return answer

    def fetch_all(self, requests: Sequence[tuple[int | None, Any]]) -> list[Any]:
        """Send requests concurrently; return their responses or exceptions in order."""
        if not requests:
            return []
        targets = {broker for broker, _ in requests}
        at_once = AT_ONCE * len(self.brokers if None in targets else targets)
        with ThreadPoolExecutor(min(THREADS, max(1, at_once))) as pool:
            return list(pool.map(self._answer, *zip(*requests, strict=True), count()))

    def fetch_from_controller(self, request: Any) -> Any:
        """Send a request that brokers forward to the controller; return the first response.

        A broker waits for a controller that is gone, so several are asked at once.
        """
        if not self.speaks(_name_of(request)):
            raise kafka_errors.UnsupportedVersionError
        error: BaseException = kafka_errors.NodeNotReadyError()
        pool = ThreadPoolExecutor(MEDIATORS)
        try:
            addresses = self._addresses(None)[:MEDIATORS]
            futures = [pool.submit(self._fetch_at, address, request) for address in addresses]
            for finished in as_completed(futures):
                if (problem := finished.exception()) is None:
                    return finished.result()
                error = problem
        finally:
            abandon(pool)
        raise error

    def _addresses(self, broker: int | None, turn: int = 0) -> list[Address]:
        """Return the broker's address, or round-robin candidates if `broker` is None."""
        if broker is not None:
            return [self.brokers[broker]] if broker in self.brokers else []
        known = list(dict.fromkeys((self._first, *self.brokers.values())))
        return [known[(turn + more) % len(known)] for more in range(min(TRIED, len(known)))]

    def _answer(self, broker: int | None, request: Any, turn: int = 0) -> Any:
        """Return the response or exception, trying other brokers if `broker` is None."""
        name = _name_of(request)
        error: Exception = kafka_errors.NodeNotReadyError()
        for address in self._addresses(broker, turn):
            if self._timeouts[address, name] >= GIVE_UP:
                error = TimeoutError()
                continue
            if not self._slots[address].acquire(timeout=self.seconds_left):
                return TimeoutError()
            try:
                return self._fetch_at(address, request)
            except kafka_errors.IncompatibleBrokerVersion as problem:
                return problem
            except TimeoutError as problem:
                self._timeouts[address, name] += 1
                error = problem
            except Exception as problem:  # malformed responses can raise any exception
                error = problem
            finally:
                self._slots[address].release()
        return error

    def _fetch_at(self, address: Address, request: Any) -> Any:
        if _name_of(request) not in READ_ONLY_APIS:
            raise ValueError(f"{_name_of(request)} is not a read-only request")
        with suppress(IndexError, ClosedError, ConnectionError):  # it may have ended meanwhile
            return self._exchange(self._idle[address].pop(), request)
        return self._exchange(self._connected(address), request)

    def _connected(self, address: Address) -> BrokerConnection:
        settings = self._settings
        seconds = self._seconds_for_a_call
        context = context_for(settings)
        wire = BrokerConnection(address, seconds, context, settings.client_id)
        try:
            wire.fetch_api_versions()
            if settings.sasl:
                wire.log_in(settings)
            cluster_id = wire.describe().cluster_id
            if address == self._first:
                self._cluster_id = cluster_id
            elif cluster_id != self._cluster_id:  # a hostile broker may advertise foreign brokers
                self.of_other_clusters.add(address)
                raise InvalidResponseError("from a broker of another cluster")
        except BaseException:
            wire.close()
            raise
        self.confirmed.add(address)
        return wire

    def _exchange(self, wire: BrokerConnection, request: Any) -> Any:
        """Send a request, returning the connection to the pool on success."""
        request = copy(request)
        try:
            request.API_VERSION = BrokerVersionData((0,), wire.versions).api_version(request)
            wire.allow(self._seconds_for_a_call)
            before = wire.size
            answer = wire.fetch(request)
            self._size += wire.size - before
            if self._size > MAX_BYTES:
                raise InvalidResponseError(f"the cluster describes more than {MAX_BYTES >> 20} MiB")
        except BaseException:
            wire.close()
            raise
        if sum(map(len, [*self._idle.values()])) < MAX_IDLE:
            self._idle[wire.address].append(wire)
        else:
            wire.close()
        if self._is_closed:
            self.close()
        return answer


def _name_of(request: Any) -> str:
    return type(request).__name__.removesuffix("Request")


def enum_name(kind: type[IntEnum], number: int) -> str:
    """Return the enum name of a protocol code, or the number as text if it is unknown."""
    try:
        return kind(number).name
    except ValueError:
        return "TWO_PHASE_COMMIT" if (kind, number) == (ACLOperation, 15) else str(number)


class ApiError(Exception):
    """An error that a broker answered with."""

    def __init__(self, code: int, message: str | None = None) -> None:
        self.cause = kafka_errors.for_code(code)
        name = self.cause.message or self.cause.__name__
        if issubclass(self.cause, _PERMISSION_ERRORS) or len(message or "") > _MAX_ERROR_LENGTH:
            message = ""  # brokers quote the whole request where they refuse it
        super().__init__(f"{name}: {message}" if message else name)


def check(code: int, message: str | None = None) -> None:
    """Raise ApiError if the error code is not zero."""
    if code:
        raise ApiError(code, message)


def refusal(call: str, scope: str, error: BaseException | None, count: int = 1) -> Refusal:
    """Classify a failed request, recording the permission or version that it needs."""
    kind = _error_kind(error)
    needs = ""
    permission = None
    if call in NEEDS and kind == "permission":
        needs = NEEDS[call].description
        permission = NEEDS[call].permission
        # The same request describes nodes and topics, whose ACLs are separate.
        if call == "DescribeConfigs" and not scope.startswith(("broker", "controller", "cluster")):
            resource = "topics" if count > 1 else scope
            needs = f"DescribeConfigs on the {resource}"
            permission = Permission("DescribeConfigs", "topic")
    elif call in NEEDS and kind == "version":
        needs = f"Kafka {NEEDS[call].version}"
    return Refusal(call, scope, kind, _error_text(error), needs, count, permission)


def combined_refusal(
    call: str, plural: str, errors: Iterable[tuple[str, BaseException]]
) -> list[Refusal]:
    """Return one refusal per distinct error, with `plural` as the scope of a group."""
    alike: dict[tuple[_ErrorKind, str], list[tuple[str, BaseException]]] = {}
    for scope, error in errors:
        alike.setdefault((_error_kind(error), _error_text(error)), []).append((scope, error))
    refusals = []
    for failures in alike.values():
        first_scope, error = failures[0]
        scope = first_scope if len(failures) == 1 else plural
        refusals.append(refusal(call, scope, error, len(failures)))
    return refusals


def _error_kind(error: BaseException | None) -> _ErrorKind:
    cause = error.cause if isinstance(error, ApiError) else type(error)
    if issubclass(cause, _PERMISSION_ERRORS):
        return "permission"
    if issubclass(cause, _VERSION_ERRORS):
        return "version"
    if issubclass(cause, _TIMEOUT_ERRORS):
        return "timeout"
    is_retriable = isinstance(error, ApiError) and error.cause.retriable
    if issubclass(cause, _UNAVAILABLE_ERRORS) or is_retriable:
        return "unavailable"
    return "error"


def _error_text(error: BaseException | None) -> str:
    """Describe an error, quoting brokers, Kerberos and OpenSSL but never other libraries."""
    if error is None or isinstance(error, (ApiError, KerberosProblem)):
        return str(error or "")
    if isinstance(error, ssl.SSLCertVerificationError):
        return f"its certificate is not valid ({error.verify_message})"
    if isinstance(error, SaslRefusedError):
        return "it rejects the credentials"
    if isinstance(error, InvalidResponseError):
        return f"unreadable response ({error})"
    return {
        "timeout": "timed out",
        "unavailable": "connection refused or lost",
        "version": "the brokers do not support this request",
    }.get(_error_kind(error), f"unreadable response ({type(error).__name__})")
