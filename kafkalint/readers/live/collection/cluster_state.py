"""The cluster as such: its brokers, its controller, its features, and what moves in it."""

from __future__ import annotations

from typing import Any

import kafka.protocol.admin as messages
from kafka.admin import ACLOperation
from kafka.protocol.api_key import ApiKey
from kafka.protocol.metadata import ApiVersionsRequest, MetadataRequest

from kafkalint.readers.live.collection import of_each_broker
from kafkalint.readers.live.read_only_client import Reader, called
from kafkalint.readers.live.refused_calls import check
from kafkalint.readers.live.snapshot import (
    Broker,
    Endpoint,
    Feature,
    Quorum,
    QuorumMember,
    Reassignment,
    Snapshot,
)

METADATA_TOPIC = "__cluster_metadata"


def describe(reader: Reader) -> Snapshot:
    """The brokers and who controls them; raises kafka.errors.KafkaError and ApiError."""
    if reader.speaks("DescribeCluster"):
        answer = reader.fetch(
            messages.DescribeClusterRequest(
                include_cluster_authorized_operations=True, include_fenced_brokers=True
            )
        )
        check(answer.error_code, answer.error_message)
        tells_fenced = answer.API_VERSION >= 2
        brokers = [_broker(each, each.broker_id, tells_fenced) for each in answer.brokers]
        operations = answer.authorized_operations
    else:
        answer = reader.fetch(
            MetadataRequest(
                topics=[],
                allow_auto_topic_creation=False,
                include_cluster_authorized_operations=True,
                include_topic_authorized_operations=False,
            )
        )
        brokers = [_broker(each, each.node_id, False) for each in answer.brokers]
        operations = getattr(answer, "cluster_authorized_operations", None)
    return Snapshot(
        cluster_id=answer.cluster_id,
        controller_id=answer.controller_id,
        authorized_operations=operation_names(operations),
        brokers=tuple(sorted(brokers, key=lambda broker: broker.id)),
    )


def _broker(answer: Any, number: int, tells_fenced: bool) -> Broker:
    fenced = bool(answer.is_fenced) if tells_fenced else None
    return Broker(number, answer.host, answer.port, answer.rack or None, fenced)


def operation_names(answer: Any) -> tuple[str, ...] | None:
    """Names of what came as a set of numbers; None where the cluster does not say."""
    if not isinstance(answer, (set, frozenset, list, tuple)) or not answer:
        return None
    return tuple(called(ACLOperation, number) for number in sorted(answer))


def fetch_versions(reader: Reader, cluster: Snapshot) -> Snapshot:
    """What each broker speaks, and the features that all of them have agreed on."""
    request = ApiVersionsRequest(
        client_software_name="kafkalint", client_software_version="1", min_version=0
    )
    features: list[dict[str, Feature]] = []

    def read(broker: Broker, answer: Any) -> Broker:
        if answer.API_VERSION >= 3:
            features.append(_features(answer))
        spoken = {called(ApiKey, each.api_key): each for each in answer.api_keys}
        return Broker(
            broker.id,
            api_versions={
                name: (each.min_version, each.max_version) for name, each in spoken.items()
            },
        )

    brokers, refusals = of_each_broker(
        reader, cluster.brokers or (), "ApiVersions", lambda _: request, read
    )
    return Snapshot(
        brokers=tuple(brokers), features=features[0] if features else None, refusals=refusals
    )


def _features(answer: Any) -> dict[str, Feature]:
    finalized = {each.name: each.max_version_level for each in answer.finalized_features or ()}
    supported = {
        each.name: (each.min_version, each.max_version) for each in answer.supported_features or ()
    }
    return {
        name: Feature(finalized.get(name), supported.get(name))
        for name in sorted({*finalized, *supported})
    }


def fetch_quorum(reader: Reader, cluster: Snapshot) -> Snapshot:
    """The metadata quorum; nothing where ZooKeeper keeps the metadata."""
    if not reader.speaks("DescribeQuorum"):
        return Snapshot()
    topic = messages.DescribeQuorumRequest.TopicData
    partition = topic.PartitionData(partition_index=0)
    answer = reader.fetch_of_controller(
        messages.DescribeQuorumRequest(
            topics=[topic(topic_name=METADATA_TOPIC, partitions=[partition])]
        )
    )
    check(answer.error_code, getattr(answer, "error_message", None))
    metadata = answer.topics[0].partitions[0]
    check(metadata.error_code, getattr(metadata, "error_message", None))
    return Snapshot(quorum=_quorum(answer, metadata))


def _quorum(answer: Any, partition: Any) -> Quorum:
    endpoints = {
        node.node_id: tuple(Endpoint(each.name, each.host, each.port) for each in node.listeners)
        for node in (getattr(answer, "nodes", None) or ())
    }
    ends = [each.log_end_offset for each in partition.current_voters]
    end = max([*ends, partition.high_watermark], default=-1)

    def member(each: Any) -> QuorumMember:
        offset = each.log_end_offset
        return QuorumMember(
            each.replica_id,
            str(getattr(each, "replica_directory_id", None) or ""),
            offset,
            end - offset if offset >= 0 else None,
            _moment(getattr(each, "last_fetch_timestamp", None)),
            _moment(getattr(each, "last_caught_up_timestamp", None)),
            endpoints.get(each.replica_id, ()),
        )

    return Quorum(
        partition.leader_id,
        partition.leader_epoch,
        partition.high_watermark,
        tuple(map(member, partition.current_voters)),
        tuple(map(member, partition.observers)),
    )


def _moment(milliseconds: int | None) -> int | None:
    return milliseconds if milliseconds is not None and milliseconds >= 0 else None


def fetch_reassignments(reader: Reader, cluster: Snapshot) -> Snapshot:
    """The partitions that are being moved; in KRaft, any broker asks the controller for them."""
    request = messages.ListPartitionReassignmentsRequest(
        timeout_ms=int(reader.seconds_left * 1000), topics=None
    )
    if reader.speaks("DescribeQuorum"):
        answer = reader.fetch_of_controller(request)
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
