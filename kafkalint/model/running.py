"""What only a running cluster tells: replicas, consumer groups, its quorum, what it answers."""

from __future__ import annotations

from typing import NamedTuple

from kafkalint.core.record import Record, field
from kafkalint.core.values import Value, absent
from kafkalint.model.entity import Part


class Partition(NamedTuple):
    """One partition; replicas are brokers' ids, the preferred leader first.

    `leader` is -1 where it has none. `eligible` are eligible leader replicas (KIP-966).
    `settled` is false where its health changed while it was looked at: a moment, not a state.
    `is_stuck`: a replica that is gone still counts as in sync, as no controller can take it out.
    """

    id: int
    leader: int
    replicas: tuple[int, ...]
    in_sync: tuple[int, ...]
    eligible: tuple[int, ...] = ()
    offline: tuple[int, ...] = ()
    reassigning: bool = False
    adding: tuple[int, ...] = ()
    removing: tuple[int, ...] = ()
    settled: bool = True
    is_stuck: bool = False


class ConsumerGroup(Part):
    """One group; `lag` is topic to records that it has not committed, over all partitions.

    `written` is topic to all records that were ever written to the partitions that it reads;
    `near_start` is topic to unread records in partitions whose oldest records are deleted already,
    and of whose rest the group has read less than a quarter. `growing` tells whether the lag grew
    between two looks.
    """

    state: Value[str] = absent()  # "stable", "empty", "dead"…
    protocol: Value[str] = absent()  # "consumer", "classic", "share"
    members: Value[int] = absent()
    lag: dict[str, Value[int]] = field(default_factory=dict)
    written: dict[str, Value[int]] = field(default_factory=dict)
    near_start: dict[str, Value[int]] = field(default_factory=dict)
    growing: Value[bool] = absent()


class Feature(NamedTuple):
    """A feature of the cluster as levels; `finalized` is None where it is not in use.

    `oldest` and `newest` are those that the nodes can work at, None where not reported.
    """

    finalized: int | None
    oldest: int | None = None
    newest: int | None = None


class Member(Part):
    """A voter or an observer of the metadata quorum; `name` is its id.

    `lag` is in records behind the leader; `silent` and `behind` are seconds since it last
    fetched, and since it last had all. They are absent where it never did, unknown where the
    version of Kafka does not report them. `host` and `port` are where it listens.
    """

    id: int = -1
    is_voter: bool = True
    is_leader: bool = False
    lag: Value[int] = absent()
    silent: Value[float] = absent()
    behind: Value[float] = absent()
    host: Value[str] = absent()
    port: Value[int] = absent()


class Certificate(NamedTuple):
    """A certificate that a listener shows; times are seconds since 1970."""

    subject: str
    issuer: str
    names: tuple[str, ...] = ()
    not_before: float | None = None
    not_after: float | None = None
    key: str = ""  # "RSA 2048", "EC secp256r1"
    signature: str = ""  # "sha256"
    self_signed: bool = False


class Endpoint(Part):
    """An advertised listener, as it answers from where the audit runs; `name` is host:port.

    Absent is what was not tried or does not apply, as TLS on a plain listener.
    """

    broker: int = -1
    listener: str = ""
    protocol: Value[str] = absent()
    is_reachable: Value[bool] = absent()
    error: str = ""
    serves_anonymous: Value[bool] = absent()
    client_certificate: Value[str] = absent()  # "none", "requested", "required"
    mechanisms: Value[tuple[str, ...]] = absent()
    tls_versions: Value[tuple[str, ...]] = absent()
    ciphers: Value[tuple[str, ...]] = absent()
    chain: Value[tuple[Certificate, ...]] = absent()
    trust_error: str = ""
    matches_host: Value[bool] = absent()
    anonymous_operations: Value[tuple[str, ...]] = absent()


class OpenPort(Part):
    """A port for operators: `service` is "zookeeper" or "jmx"; `name` is host:port."""

    service: str = ""
    answers: Value[bool] = absent()
    detail: str = ""


class Running(Record):
    """What a running cluster reports about itself.

    `authorizer` is whether it has one. `scram_users` are the users whose credentials it keeps.
    `operations` are what the auditor (`principal`, by `protocol`) may do to the cluster.
    `bootstrap` and `command_config` are what it was reached with.
    `taken_at` is in seconds since 1970; `members` is empty and `has_quorum` false in
    ZooKeeper mode and where the quorum could not be asked. `has_controller` is false where no
    controller answers the brokers: their view of each other is then stale. `moving` is how
    many partitions a reassignment is moving.
    """

    taken_at: float | None = None
    authorizer: Value[bool] = absent()
    scram_users: Value[tuple[str, ...]] = absent()
    has_quotas: Value[bool] = absent()  # of any kind, for any client
    features: dict[str, Feature] = field(default_factory=dict)
    has_quorum: bool = False
    has_controller: Value[bool] = absent()
    moving: Value[int] = absent()
    members: tuple[Member, ...] = ()
    endpoints: tuple[Endpoint, ...] = ()
    ports: tuple[OpenPort, ...] = ()
    principal: str = ""
    protocol: str = ""
    operations: Value[tuple[str, ...]] = absent()
    bootstrap: tuple[str, ...] = ()
    command_config: str = ""
