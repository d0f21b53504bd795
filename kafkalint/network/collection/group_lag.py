"""Consumer groups: their members and their lag.

The broker that lists a group is its coordinator and is queried for it, many groups at a time.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from time import sleep
from typing import Any

import kafka.protocol.admin as messages
from kafka.protocol.api_message import ApiMessage
from kafka.protocol.consumer import (
    ConsumerProtocolAssignment,
    ListOffsetsRequest,
    OffsetFetchRequest,
)

from kafkalint.network.collection import query_brokers
from kafkalint.network.read_only_client import Reader, check, combined_refusal, refusal
from kafkalint.readers.live.snapshot import Broker, Group, Member, Offset, Refusal, Snapshot, Topic

AT_ONCE = 100
# Our wait before the only retry, while a new coordinator loads its groups.
LOADING_SECONDS = 2
_LOADING = "COORDINATOR_LOAD_IN_PROGRESS"
"""The transient error after a coordinator failover."""
LATEST, EARLIEST, NEWEST = -1, -2, -3
"""Special ListOffsets timestamps: log end, log start and maximum timestamp."""
# The ListOffsets version that added the maximum timestamp (KIP-734).
_WITH_NEWEST = 7
_COMMITTING = ("consumer", "streams", "")

type Key = tuple[str, int]
"""A partition: its topic and its number."""
type Batch = tuple[Sequence[Group], Any]
"""Groups of one coordinator, with the request for them."""


class ConsumerGroupDescribeRequest(ApiMessage, load_json=__package__):  # type: ignore[misc, call-arg]
    """A request to a coordinator to describe consumer groups.

    kafka-python has no messages for the consumer protocol (KIP-848), so their fields are in the
    JSON files beside this module.
    """


class ConsumerGroupDescribeResponse(ApiMessage, load_json=__package__):  # type: ignore[misc, call-arg]
    """Consumer groups with their members and assignments."""


def fetch_groups(reader: Reader, cluster: Snapshot) -> Snapshot:
    """List the groups visible to the principal."""

    def read(broker: Broker, answer: Any) -> Snapshot:
        check(answer.error_code)
        groups = (
            Group(
                group.group_id,
                _upper_snake_case(group.group_state or ""),
                (group.group_type or "").lower(),
                group.protocol_type or "",
                coordinator=broker.id,
            )
            for group in answer.groups
        )
        return Snapshot(groups=tuple(groups))

    def ask() -> tuple[list[Snapshot], tuple[Refusal, ...]]:
        request = messages.ListGroupsRequest()
        return query_brokers(reader, cluster.brokers or (), "ListGroups", lambda _: request, read)

    lists, refusals = ask()
    is_loading = any(failure.error == _LOADING for failure in refusals)
    if is_loading and reader.seconds_left > LOADING_SECONDS:
        sleep(LOADING_SECONDS)
        lists, refusals = ask()
    groups = tuple({group.id: group for part in lists for group in part.groups or ()}.values())
    # An empty list proves nothing if some brokers failed.
    return Snapshot(groups=groups if groups or not refusals else None, refusals=refusals)


def _upper_snake_case(state: str) -> str:
    """Convert "PreparingRebalance" to "PREPARING_REBALANCE"."""
    letters = []
    for letter in state:
        if letter.isupper():
            letters.append("_")
        letters.append(letter)
    return "".join(letters).lstrip("_").upper()


def fetch_members(reader: Reader, cluster: Snapshot, listing: Snapshot) -> Iterator[Snapshot]:
    """Fetch the members of classic groups, then of consumer-protocol groups."""
    groups = listing.groups or ()
    classic = [group for group in groups if group.type in ("classic", "")]
    yield _fetch_batches(
        reader,
        "DescribeGroups",
        _batches(classic, lambda names: messages.DescribeGroupsRequest(groups=names)),
        lambda name, answer: Group(
            name,
            _upper_snake_case(answer.group_state or ""),
            protocol_type=answer.protocol_type or "",
            protocol=answer.protocol_data or "",
            members=tuple(
                _classic_member(member, answer.protocol_type) for member in answer.members
            ),
        ),
    )
    yield _fetch_batches(
        reader,
        "ConsumerGroupDescribe",
        _batches([group for group in groups if group.type == "consumer"], _consumer_group_request),
        lambda name, answer: Group(
            name,
            _upper_snake_case(answer.group_state),
            "consumer",
            protocol=answer.assignor_name,
            members=tuple(map(_consumer_member, answer.members)),
        ),
    )


def _batches(groups: Iterable[Group], request: Callable[[list[str]], Any]) -> Iterator[Batch]:
    """Yield batches of at most AT_ONCE groups of one coordinator, with their requests."""
    by_coordinator: dict[int | None, list[Group]] = {}
    for group in groups:
        by_coordinator.setdefault(group.coordinator, []).append(group)
    for coordinated in by_coordinator.values():
        for start in range(0, len(coordinated), AT_ONCE):
            batch = coordinated[start : start + AT_ONCE]
            yield batch, request([group.id for group in batch])


def _fetch_batches(
    reader: Reader, call: str, batches: Iterable[Batch], read: Callable[[str, Any], Group]
) -> Snapshot:
    """Send the batched requests and parse each group's response with `read`."""
    batches = [*batches]
    answers = reader.fetch_all([(batch[0].coordinator, request) for batch, request in batches])
    failed: list[tuple[str, BaseException]] = []
    groups = []
    for (batch, _), answer in zip(batches, answers, strict=True):
        if isinstance(answer, BaseException):
            failed += [(f"group {group.id}", answer) for group in batch]
            continue
        results = {result.group_id: result for result in answer.groups or ()}
        # Before version 8, OffsetFetch answers for one group, at the top level.
        for name, result in (results or {batch[0].id: answer}).items():
            try:
                has_message = call != "OffsetFetch"
                check(result.error_code, result.error_message if has_message else None)
                groups.append(read(name, result))
            except Exception as error:
                failed.append((f"group {name}", error))
    refusals = combined_refusal(call, f"{len(failed)} groups", failed)
    return Snapshot(groups=tuple(groups) or None, refusals=tuple(refusals))


def _classic_member(answer: Any, protocol_type: str) -> Member:
    return Member(
        answer.member_id,
        answer.client_id,
        answer.client_host,
        answer.group_instance_id,
        _assignment(answer.member_assignment) if protocol_type == "consumer" else {},
    )


def _assignment(data: bytes) -> dict[str, tuple[int, ...]]:
    """Decode a consumer's assignment; return {} for a custom format."""
    try:
        decoded = ConsumerProtocolAssignment.decode(data) if data else None
        partitions = decoded.assigned_partitions if decoded else ()
        return {entry.topic: tuple(entry.partitions) for entry in partitions}
    except Exception:
        return {}


def fetch_offsets(
    reader: Reader, cluster: Snapshot, listing: Snapshot, placed: Snapshot
) -> Snapshot:
    """Fetch the committed offsets and lag of each group."""
    groups = listing.groups or ()
    topics = placed.topics
    committing = [
        group for group in groups if group.protocol_type in _COMMITTING and group.type != "share"
    ]
    requests = [*_offset_requests(committing, reader.speaks("OffsetFetch", 8))]
    committed = _fetch_batches(reader, "OffsetFetch", requests, _committed)
    if topics is None or not committed.groups:
        return committed
    wanted = {
        (offset.topic, offset.partition)
        for group in committed.groups
        for offset in group.offsets or ()
    }
    times = [LATEST, EARLIEST]
    if reader.speaks("ListOffsets", _WITH_NEWEST):
        times.append(NEWEST)
    records, refusals = _records_at(times, reader, wanted, topics)

    def with_lag(offset: Offset) -> Offset:
        end, start, last = (
            records.get((time, offset.topic, offset.partition))
            for time in (LATEST, EARLIEST, NEWEST)
        )
        if not end:
            return offset
        return Offset(
            offset.topic,
            offset.partition,
            offset.committed,
            end.offset,
            max(0, end.offset - offset.committed),
            start.offset if start else None,
            last.timestamp if last and last.timestamp >= 0 else None,
        )

    measured = [
        Group(group.id, offsets=tuple(map(with_lag, group.offsets or ())))
        for group in committed.groups
    ]
    return Snapshot(groups=tuple(measured), refusals=(*committed.refusals, *refusals))


def fetch_end_offsets(reader: Reader, cluster: Snapshot, placed: Snapshot) -> Snapshot:
    """Fetch the end offsets of all topics. No rule needs them, so a failure is no refusal."""
    topics = (placed.topics or ()) if reader.speaks("ListOffsets") else ()
    wanted = {
        (topic.name, partition.id)
        for topic in topics
        if not topic.internal
        for partition in topic.partitions
    }
    ends: dict[str, dict[int, int]] = {}
    records, _refusals = _records_at([LATEST], reader, wanted, topics)
    for (_, name, number), record in records.items():
        if (name, number) in wanted and record.offset >= 0:
            ends.setdefault(name, {})[number] = record.offset
    return Snapshot(topics=tuple(Topic(name, end_offsets=ends[name]) for name in ends) or None)


def _offset_requests(groups: Sequence[Group], is_batched: bool) -> Iterator[Batch]:
    """Yield OffsetFetch requests: batched since Kafka 3.0, otherwise one per group."""
    if is_batched:
        request_group = OffsetFetchRequest.OffsetFetchRequestGroup
        yield from _batches(
            groups,
            lambda names: OffsetFetchRequest(
                groups=[request_group(group_id=name, topics=None) for name in names],
                min_version=8,
                max_version=8,
            ),
        )
    else:
        for group in groups:
            request = OffsetFetchRequest(
                group_id=group.id, topics=None, min_version=2, max_version=7
            )
            yield [group], request


def _committed(name: str, answer: Any) -> Group:
    offsets = [
        Offset(topic.name, partition.partition_index, partition.committed_offset)
        for topic in answer.topics
        for partition in topic.partitions
        if not partition.error_code and partition.committed_offset >= 0
    ]
    return Group(name, offsets=tuple(offsets))


def _records_at(
    times: Sequence[int], reader: Reader, wanted: Collection[Key], topics: Sequence[Topic]
) -> tuple[dict[tuple[int, str, int], Any], tuple[Refusal, ...]]:
    """Fetch partition offsets at each timestamp, skipping partitions without a leader."""
    by_leader: dict[int, dict[str, list[int]]] = {}
    for topic in topics:
        for partition in topic.partitions:
            if partition.leader >= 0 and (topic.name, partition.id) in wanted:
                by_topic = by_leader.setdefault(partition.leader, {})
                by_topic.setdefault(topic.name, []).append(partition.id)
    queries = [(time, leader) for time in times for leader in by_leader]
    answers = reader.fetch_all(
        [(leader, _list_offsets_request(by_leader[leader], time)) for time, leader in queries]
    )
    refusals = []
    records: dict[tuple[int, str, int], Any] = {}
    for (time, leader), answer in zip(queries, answers, strict=True):
        if isinstance(answer, BaseException):
            if time == LATEST:
                refusals.append(refusal("ListOffsets", f"broker {leader}", answer))
            continue
        for topic_answer in answer.topics:
            for result in topic_answer.partitions:
                if not result.error_code:  # its leader moved meanwhile, or it may not be seen
                    records[time, topic_answer.name, result.partition_index] = result
    return records, tuple(refusals)


def _list_offsets_request(partitions_by_topic: dict[str, list[int]], time: int) -> Any:
    topic = ListOffsetsRequest.ListOffsetsTopic
    partition = topic.ListOffsetsPartition
    topics = []
    for name, numbers in partitions_by_topic.items():
        partitions = [
            partition(partition_index=number, current_leader_epoch=-1, timestamp=time)
            for number in numbers
        ]
        topics.append(topic(name=name, partitions=partitions))
    return ListOffsetsRequest(
        replica_id=-1,
        isolation_level=0,
        topics=topics,
        min_version=_WITH_NEWEST if time == NEWEST else 1,
    )


def _consumer_group_request(names: Sequence[str]) -> Any:
    """Return a request for the members of the groups called `names`."""
    return ConsumerGroupDescribeRequest(group_ids=names, include_authorized_operations=False)


def _consumer_member(described: Any) -> Member:
    """Convert a member of a ConsumerGroupDescribe response."""
    assigned = described.assignment.topic_partitions
    return Member(
        described.member_id,
        described.client_id,
        described.client_host,
        described.instance_id,
        {topic.topic_name: tuple(sorted(topic.partitions)) for topic in assigned},
    )
