"""Concurrent collection of a cluster snapshot under a deadline."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Iterable, Iterator
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from datetime import UTC, datetime
from functools import cache, partial
from typing import Any

from msgspec.structs import fields, replace

from kafkalint import __version__
from kafkalint.core.errors import InputError
from kafkalint.core.limits import limited_memory
from kafkalint.network import connection, credential_redaction, probing
from kafkalint.network.client.connection_settings import Settings
from kafkalint.network.collection import (
    cluster_state,
    controller_settings,
    group_lag,
    security,
    topic_metadata,
)
from kafkalint.network.read_only_client import Reader, refusal
from kafkalint.readers.live.permissions import with_incomplete_lists
from kafkalint.readers.live.snapshot import Broker, Plain, Refusal, Snapshot, storable

THREADS = 12
# Lets requests that time out at the deadline return their partial results.
GRACE_SECONDS = 1.0
_LONGEST = 2000  # characters of a connection error
LATE = "the time limit was reached (--timeout)"

Progress = Callable[[str], None]
Fetch = Callable[..., Any]
"""Returns partial snapshots, given a Reader, the cluster and its prerequisites' results."""


class UnreachableCluster(InputError):
    """Could not connect to any broker."""


def take(
    settings: Settings,
    seconds: float,
    call_seconds: float,
    *,
    connect_seconds: float = connection.SECONDS,
    probe: bool = True,
    tasks: Collection[str] = (),
    progress: Progress = lambda text: None,
) -> Snapshot:
    """Take a possibly partial snapshot of a cluster.

    Args:
        settings: The bootstrap servers and credentials.
        seconds: The time limit for the whole snapshot.
        call_seconds: The time limit for one request.
        connect_seconds: The time limit for connecting.
        probe: Whether to probe the brokers' listeners and other ports.
        tasks: The names of `_TASKS` to run, including their prerequisites; all if empty.
        progress: Receives the names of the pending tasks.

    Raises:
        UnreachableCluster: No broker responds.
    """
    credential_redaction.redact_log(settings)
    begun = Snapshot(
        tool=f"kafkalint {__version__}",
        taken_at=datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ"),
        bootstrap=settings.bootstrap,
        config_file=settings.file,
        security_protocol=settings.protocol,
        principal=settings.principal,
    )
    deadline = time.monotonic() + seconds
    pool = ThreadPoolExecutor(THREADS)
    # A probe has many steps, and each port behind a firewall uses up the limit of one.
    probe_seconds = max(probing.SECONDS, seconds / 20) if probe else 0
    reading = _Reading(settings, deadline, call_seconds, probe_seconds, pool, tasks)
    try:
        with limited_memory():
            beginning = pool.submit(reading.begin, connect_seconds)
            pending: dict[Future[Any], str] = {beginning: "connection"}
            while pending:
                left = max(0.0, deadline + GRACE_SECONDS - time.monotonic())
                ended = wait(pending, left, FIRST_COMPLETED).done
                if not ended:
                    break
                pending = {future: task for future, task in pending.items() if future not in ended}
                if beginning in ended:
                    pending = beginning.result()
                progress(", ".join(pending.values()))
    finally:
        pool.shutdown(wait=False, cancel_futures=True)
        reading.close()
    if not reading.pieces:
        raise UnreachableCluster(f"{', '.join(settings.bootstrap)}: {LATE}")
    late = (Refusal(task, "cluster", "timeout", LATE) for task in pending.values())
    end = Snapshot(complete=not pending, refusals=tuple(late))
    whole = merge_snapshots([begun, *reading.pieces, end])
    return with_incomplete_lists(credential_redaction.redact_snapshot(whole, settings))


_TASKS: tuple[tuple[str, str, Fetch, tuple[str, ...]], ...] = (
    ("topics", "Metadata", topic_metadata.fetch_placement, ()),
    ("groups", "ListGroups", group_lag.fetch_groups, ()),
    ("brokers", "DescribeConfigs", cluster_state.fetch_configs, ()),
    ("versions", "ApiVersions", cluster_state.fetch_versions, ()),
    ("quorum", "DescribeQuorum", cluster_state.fetch_quorum, ()),
    ("log directories", "DescribeLogDirs", cluster_state.fetch_log_dirs, ()),
    ("ACLs", "DescribeAcls", security.fetch_acls, ()),
    ("quotas", "DescribeClientQuotas", security.fetch_quotas, ()),
    ("reassignments", "ListPartitionReassignments", cluster_state.fetch_reassignments, ()),
    ("topic settings", "DescribeConfigs", topic_metadata.fetch_configs, ("topics",)),
    ("second look", "Metadata", topic_metadata.recheck_health, ("topics",)),
    ("members", "DescribeGroups", group_lag.fetch_members, ("groups",)),
    ("offsets", "OffsetFetch", group_lag.fetch_offsets, ("groups", "topics")),
    ("end offsets", "ListOffsets", group_lag.fetch_end_offsets, ("topics",)),
)
"""The name, request, function and prerequisites of each task."""


class _Reading:
    """One collection run; `pieces` holds the partial snapshots so far."""

    def __init__(
        self,
        settings: Settings,
        deadline: float,
        call_seconds: float,
        probe_seconds: float,
        pool: ThreadPoolExecutor,
        tasks: Collection[str],
    ) -> None:
        self.pieces: list[Snapshot] = []
        self._settings = settings
        self._deadline = deadline
        self._call_seconds = call_seconds
        self._probe_seconds = probe_seconds
        self._pool = pool
        self._tasks = [task for task in _TASKS if not tasks or task[0] in tasks]
        self._reader: Reader | None = None

    def close(self) -> None:
        if self._reader is not None:
            self._reader.close()

    def begin(self, connect_seconds: float) -> dict[Future[Any], str]:
        """Connect, and start all tasks; raises UnreachableCluster."""
        settings = self._settings
        left = self._deadline - time.monotonic()
        seconds = min(left, self._call_seconds, connect_seconds)
        try:
            reached = connection.connect(settings, seconds)
        except connection.ConnectionProblem as problem:
            message = credential_redaction.redact_error(problem.message, settings)
            if len(message) > _LONGEST:
                message = f"{message[:_LONGEST]}…"
            remedy = credential_redaction.redact_error(problem.remedy, settings)
            raise UnreachableCluster(message, remedy=remedy) from None
        brokers = [
            Broker(number, place.host, place.port) for number, place in reached.brokers.items()
        ]
        self.pieces.append(Snapshot(brokers=tuple(brokers), refusals=tuple(_unreached(reached))))
        call = "Connect"
        try:
            settings = replace(settings, bootstrap=(str(reached.first),))
            reader = Reader(settings, self._deadline, self._call_seconds, reached.reachable)
            self._reader, call = reader, "DescribeCluster"
            cluster = storable(cluster_state.describe(reader))
        except Exception as error:
            self.pieces.append(Snapshot(refusals=(refusal(call, "cluster", error),)))
            if call == "Connect":
                return {}
            cluster = self.pieces[0]
        fenced = [broker.id for broker in cluster.brokers or () if broker.fenced]
        refusals = (
            Refusal("Connect", f"broker {number}", "unavailable", "the broker is fenced")
            for number in fenced
        )
        self.pieces.append(replace(cluster, refusals=tuple(refusals)))
        serving = tuple(  # deduplicate and keep the vetted addresses: the response may differ
            replace(broker, host=place.host, port=place.port)
            for number, broker in {b.id: b for b in cluster.brokers or ()}.items()
            if number not in fenced and (place := reached.reachable.get(number))
        )
        reader.brokers = {broker.id: reached.reachable[broker.id] for broker in serving}
        unreached = tuple(_unreached(reached))
        return self._submit_tasks(reader, replace(cluster, brokers=serving, refusals=unreached))

    def _submit_tasks(self, reader: Reader, cluster: Snapshot) -> dict[Future[Any], str]:
        """Submit all tasks and return their futures with their names."""
        tasks: dict[str, Future[Snapshot]] = {}
        selected = [*self._tasks]
        if self._probe_seconds:
            selected.append(("listeners", "Probe", self._probed, ("brokers",)))
        if self._settings.controllers:
            read = partial(self._read_controllers, self._settings.controllers)
            selected.append(("controllers", "DescribeConfigs", read, ("brokers", "quorum")))
        for task, call, fetch, before in selected:
            prerequisites = [tasks[name] for name in before]
            tasks[task] = self._pool.submit(
                self._run_task, call, fetch, reader, cluster, prerequisites
            )
        return {future: task for task, future in tasks.items()}

    def _run_task(
        self,
        call: str,
        fetch: Fetch,
        reader: Reader,
        cluster: Snapshot,
        prerequisites: Iterable[Future[Snapshot]],
    ) -> Snapshot:
        """Run a task, store its partial snapshots and return the last one.

        An exception is recorded as a refusal and does not affect other tasks.
        """
        inputs = [future.result() for future in prerequisites]
        piece = Snapshot()
        try:
            learned = fetch(reader, cluster, *inputs)
            for piece in (learned,) if isinstance(learned, Snapshot) else learned:
                self.pieces.append(storable(piece))
        except Exception as error:
            piece = Snapshot(refusals=(refusal(call, "cluster", error),))
            self.pieces.append(piece)
        return piece

    def _read_controllers(self, settings: Settings, reader: Reader, *known: Snapshot) -> Snapshot:
        # The given controllers are asked first, and then the others.
        seconds = min(self._call_seconds, reader.seconds_left / 2)
        return controller_settings.fetch_controllers(settings, merge_snapshots(known), seconds)

    def _probed(self, reader: Reader, cluster: Snapshot, configured: Snapshot) -> Snapshot:
        """Probe the listeners found in the broker settings."""
        configs = {broker.id: broker.configs for broker in configured.brokers or ()}
        listening = tuple(
            replace(broker, configs=configs.get(broker.id))
            for broker in cluster.brokers or ()
            if reader.brokers[broker.id] not in reader.of_other_clusters
        )
        seconds = min(self._probe_seconds, self._call_seconds, reader.seconds_left)
        return probing.probe(listening, self._settings, seconds, tuple(reader.confirmed))


def _unreached(reached: connection.ReachableBrokers) -> Iterator[Refusal]:
    for number, problem in reached.unreachable.items():
        yield Refusal("Connect", f"broker {number}", problem.kind, problem.message)
    if reached.omitted:
        reason = "not contacted: too many addresses are advertised or do not answer as Kafka"
        scope = f"{reached.omitted} more brokers"
        yield Refusal("Connect", scope, "unavailable", reason, count=reached.omitted)


_PARTS = {"brokers": "id", "topics": "name", "groups": "id"}
"""The fields that are merged item by item, with their key attributes."""
_fields = cache(fields)  # it reads all annotations of a class each time


def merge_snapshots(pieces: Iterable[Snapshot]) -> Snapshot:
    """Merge partial snapshots, matching brokers by ID and topics and groups by name."""
    whole: dict[str, Any] = {}
    parts: dict[str, dict[Any, Any]] = {}
    refusals: set[Refusal] = set()
    for piece in pieces:
        changes = _non_default_fields(piece)
        refusals.update(changes.pop("refusals", ()))
        for name in _PARTS.keys() & changes.keys():
            members = parts.setdefault(name, {})
            for part in changes.pop(name):
                key = getattr(part, _PARTS[name])
                members[key] = (
                    replace(members[key], **_non_default_fields(part)) if key in members else part
                )
        whole |= changes
    for name, members in parts.items():
        whole[name] = tuple(members[key] for key in sorted(members))
    ordered = sorted(refusals, key=lambda failure: (failure.scope, failure.call, failure.error))
    return Snapshot(**whole, refusals=tuple(ordered))


def _non_default_fields(piece: Plain) -> dict[str, Any]:
    return {
        field.name: value
        for field in _fields(type(piece))
        if (value := getattr(piece, field.name)) != field.default
    }
