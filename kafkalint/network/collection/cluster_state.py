"""Requests for brokers and their settings, logs and producers, the quorum and reassignments."""

import time
from collections.abc import Set
from heapq import nlargest
from typing import Any

import kafka.errors as kafka_errors
import kafka.protocol.admin as messages
from kafka.admin import ACLOperation
from kafka.protocol.api_key import ApiKey
from kafka.protocol.metadata import ApiVersionsRequest, MetadataRequest

from kafkalint.model.facts.health.running_cluster import FETCH_TIMEOUT_SECONDS
from kafkalint.network.collection import BROKER, configs_request, described_setting, query_brokers
from kafkalint.network.read_only_client import ApiError, Reader, check, enum_name, refusal
from kafkalint.readers.live.model.liveness import last_fetch_times
from kafkalint.readers.live.snapshot import (
    Broker,
    Config,
    Endpoint,
    Feature,
    LogDir,
    Quorum,
    QuorumMember,
    Reassignment,
    Snapshot,
)

FETCH_WAIT_MS = 500
"""How long the leader holds a fetch, and may still count it (KafkaRaftClient.MAX_FETCH_WAIT_MS)."""
QUORUM_RECHECK_SECONDS = FETCH_TIMEOUT_SECONDS + 2 * FETCH_WAIT_MS / 1000
QUORUM_POLL_SECONDS = 0.25
METADATA_TOPIC = "__cluster_metadata"

LARGEST_REPLICAS = 1000
"""The number of replica sizes kept for a log directory, besides those of internal topics."""


def describe(reader: Reader) -> Snapshot:
    """Fetch the brokers and the controller ID. Raises KafkaError or ApiError."""
    if reader.speaks("DescribeCluster"):
        answer = reader.fetch(
            messages.DescribeClusterRequest(
                include_cluster_authorized_operations=True, include_fenced_brokers=True
            )
        )
        check(answer.error_code, answer.error_message)
        reports_fenced = answer.API_VERSION >= 2
        brokers = [_broker(node, node.broker_id, reports_fenced) for node in answer.brokers]
    else:
        answer = reader.fetch(
            MetadataRequest(
                topics=[],
                allow_auto_topic_creation=False,
                include_cluster_authorized_operations=True,
                include_topic_authorized_operations=False,
            )
        )
        brokers = [_broker(node, node.node_id, False) for node in answer.brokers]
    return Snapshot(
        cluster_id=answer.cluster_id,
        controller_id=answer.controller_id,
        authorized_operations=operation_names(answer.authorized_operations),
        brokers=tuple(sorted(brokers, key=lambda broker: broker.id)),
    )


def _broker(answer: Any, number: int, reports_fenced: bool) -> Broker:
    fenced = bool(answer.is_fenced) if reports_fenced else None
    return Broker(number, answer.host, answer.port, answer.rack or None, fenced)


def operation_names(answer: Any) -> tuple[str, ...] | None:
    """Convert ACL operation codes to names; return None if none were reported."""
    if not isinstance(answer, (set, frozenset, list, tuple)) or not answer:
        return None
    return tuple(enum_name(ACLOperation, number) for number in sorted(answer))


def fetch_versions(reader: Reader, cluster: Snapshot) -> Snapshot:
    """Fetch each broker's API versions and the cluster's feature levels."""
    request = ApiVersionsRequest(
        client_software_name="kafkalint", client_software_version="1", min_version=0
    )
    features: list[dict[str, Feature]] = []

    def read(broker: Broker, answer: Any) -> Broker:
        if answer.API_VERSION >= 3:
            features.append(_features(answer))
        supported = {enum_name(ApiKey, api.api_key): api for api in answer.api_keys}
        return Broker(
            broker.id,
            api_versions={
                name: (api.min_version, api.max_version) for name, api in supported.items()
            },
        )

    brokers, refusals = query_brokers(
        reader, cluster.brokers or (), "ApiVersions", lambda _: request, read
    )
    return Snapshot(
        brokers=tuple(brokers), features=features[0] if features else None, refusals=refusals
    )


def _features(answer: Any) -> dict[str, Feature]:
    finalized = {
        feature.name: feature.max_version_level for feature in answer.finalized_features or ()
    }
    supported = {
        feature.name: (feature.min_version, feature.max_version)
        for feature in answer.supported_features or ()
    }
    return {
        name: Feature(finalized.get(name), supported.get(name))
        for name in sorted({*finalized, *supported})
    }


def fetch_quorum(reader: Reader, cluster: Snapshot) -> Snapshot:
    """Fetch the KRaft quorum; the snapshot is empty in ZooKeeper mode."""
    if not reader.speaks("DescribeQuorum"):
        return Snapshot()
    quorum = _describe_quorum(reader)
    if reader.seconds_left > 2 * QUORUM_RECHECK_SECONDS:
        reached = {broker.id for broker in cluster.brokers or ()}
        quorum = _with_confirmed_voters(reader, quorum, reached)
        quorum = _with_listed_brokers(reader, quorum, reached)
    return Snapshot(quorum=quorum)


def _with_confirmed_voters(reader: Reader, quorum: Quorum, reached: Set[int]) -> Quorum:
    """Describe the quorum until each voter that was not reached has fetched again, or is overdue.

    The last fetch of a voter that has just crashed is still recent, and nothing else shows the
    crash of a dedicated controller.
    """
    start_ms = max((voter.last_fetch_ms or 0 for voter in quorum.voters), default=0)
    oldest_recent_ms = start_ms - FETCH_TIMEOUT_SECONDS * 1000
    unconfirmed = set()
    for voter in quorum.voters:
        if voter.last_fetch_ms and voter.last_fetch_ms >= oldest_recent_ms:
            unconfirmed.add(voter.id)
    unconfirmed -= {quorum.leader, *reached}

    deadline = time.monotonic() + QUORUM_RECHECK_SECONDS
    while unconfirmed and time.monotonic() < deadline:
        time.sleep(QUORUM_POLL_SECONDS)
        quorum = _describe_quorum(reader)
        for voter in quorum.voters:
            if (voter.last_fetch_ms or 0) > start_ms + FETCH_WAIT_MS:
                unconfirmed.discard(voter.id)
    return quorum


def _with_listed_brokers(reader: Reader, quorum: Quorum, reached: Set[int]) -> Quorum:
    """Describe the quorum until it lists every reached broker, or they are overdue.

    A new leader knows no observers until each has found it.
    """
    deadline = time.monotonic() + QUORUM_RECHECK_SECONDS
    while quorum.observers and time.monotonic() < deadline:
        if reached <= last_fetch_times(quorum).keys():
            break
        time.sleep(QUORUM_POLL_SECONDS)
        quorum = _describe_quorum(reader)
    return quorum


def _describe_quorum(reader: Reader) -> Quorum:
    topic = messages.DescribeQuorumRequest.TopicData
    partition = topic.PartitionData(partition_index=0)
    answer = reader.fetch_from_controller(
        messages.DescribeQuorumRequest(
            topics=[topic(topic_name=METADATA_TOPIC, partitions=[partition])]
        )
    )
    check(answer.error_code, answer.error_message)
    metadata = answer.topics[0].partitions[0]
    check(metadata.error_code, metadata.error_message)
    return _quorum(answer, metadata)


def _quorum(answer: Any, partition: Any) -> Quorum:
    endpoints = {}
    for node in answer.nodes or ():
        endpoints[node.node_id] = tuple(
            Endpoint(listener.name, listener.host, listener.port) for listener in node.listeners
        )
    ends = [voter.log_end_offset for voter in partition.current_voters]
    end = max([*ends, partition.high_watermark], default=-1)

    def member(replica: Any) -> QuorumMember:
        offset = replica.log_end_offset
        return QuorumMember(
            replica.replica_id,
            str(replica.replica_directory_id or ""),
            offset,
            end - offset if offset >= 0 else None,
            _if_reported(replica.last_fetch_timestamp),
            _if_reported(replica.last_caught_up_timestamp),
            endpoints.get(replica.replica_id, ()),
        )

    return Quorum(
        partition.leader_id,
        partition.leader_epoch,
        partition.high_watermark,
        tuple(map(member, partition.current_voters)),
        tuple(map(member, partition.observers)),
    )


def _if_reported(number: int | None) -> int | None:
    """Return a time or a size; None for the negative number that stands for an unknown one."""
    return number if number is not None and number >= 0 else None


def fetch_reassignments(reader: Reader, cluster: Snapshot) -> Snapshot:
    """Fetch the ongoing reassignments; KRaft brokers forward the request to the controller."""
    request = messages.ListPartitionReassignmentsRequest(
        timeout_ms=int(reader.seconds_left * 1000), topics=None
    )
    if reader.speaks("DescribeQuorum"):
        answer = reader.fetch_from_controller(request)
    else:
        answer = reader.fetch(request, cluster.controller_id)
    check(answer.error_code, answer.error_message)
    moving = [
        Reassignment(
            topic.name,
            partition.partition_index,
            tuple(partition.replicas),
            tuple(partition.adding_replicas),
            tuple(partition.removing_replicas),
        )
        for topic in answer.topics
        for partition in topic.partitions
    ]
    return Snapshot(reassignments=tuple(moving))


def fetch_configs(reader: Reader, cluster: Snapshot) -> Snapshot:
    """Fetch each broker's settings and the dynamic cluster-wide defaults."""
    brokers, refusals = query_brokers(
        reader,
        cluster.brokers or (),
        "DescribeConfigs",
        lambda broker: configs_request(BROKER, [str(broker.id)], include_synonyms=True),
        lambda broker, answer: Broker(broker.id, configs=_only_configs(answer)),
    )
    defaults = None
    try:
        defaults = _only_configs(reader.fetch(configs_request(BROKER, [""], include_synonyms=True)))
    except Exception as error:
        refusals += (refusal("DescribeConfigs", "cluster", error),)
    return Snapshot(brokers=tuple(brokers), broker_defaults=defaults, refusals=refusals)


def _only_configs(answer: Any) -> dict[str, Config]:
    (result,) = answer.results
    check(result.error_code, result.error_message)
    return {entry.name: described_setting(entry) for entry in result.configs}


def fetch_log_dirs(reader: Reader, cluster: Snapshot) -> Snapshot:
    """Fetch each broker's log directories and replica sizes."""
    request = messages.DescribeLogDirsRequest(topics=None)

    def read(broker: Broker, answer: Any) -> Broker:
        if answer.API_VERSION >= 3:
            check(answer.error_code)
        elif not answer.results:  # before version 3, an empty result means access denied
            raise kafka_errors.ClusterAuthorizationFailedError
        log_dirs = tuple(_log_dir(result, answer.API_VERSION >= 4) for result in answer.results)
        return Broker(broker.id, log_dirs=log_dirs)

    brokers, refusals = query_brokers(
        reader, cluster.brokers or (), "DescribeLogDirs", lambda _: request, read
    )
    return Snapshot(brokers=tuple(brokers), refusals=refusals)


def _log_dir(answer: Any, has_disk_sizes: bool) -> LogDir:
    name = str(ApiError(answer.error_code)) if answer.error_code else ""
    total = _if_reported(answer.total_bytes) if has_disk_sizes else None
    usable = _if_reported(answer.usable_bytes) if has_disk_sizes else None
    if name:
        return LogDir(answer.log_dir, name, total, usable)
    sizes = {
        f"{topic.name}-{partition.partition_index}": partition.partition_size
        for topic in answer.topics
        for partition in topic.partitions
    }
    largest = {*nlargest(LARGEST_REPLICAS, sizes, key=sizes.__getitem__)}
    kept = {
        directory: size
        for directory, size in sizes.items()
        if directory in largest or directory.startswith("__")
    }
    return LogDir(answer.log_dir, name, total, usable, sum(sizes.values()), len(sizes), kept)
