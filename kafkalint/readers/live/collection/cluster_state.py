"""Requests for brokers, features, the quorum and reassignments."""

from __future__ import annotations

from typing import Any

import kafka.protocol.admin as messages
from kafka.admin import ACLOperation
from kafka.protocol.api_key import ApiKey
from kafka.protocol.metadata import ApiVersionsRequest, MetadataRequest

from kafkalint.readers.live.collection import query_brokers
from kafkalint.readers.live.read_only_client import Reader, enum_name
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
        brokers = [_broker(node, node.node_id, False) for node in answer.brokers]
        operations = getattr(answer, "cluster_authorized_operations", None)
    return Snapshot(
        cluster_id=answer.cluster_id,
        controller_id=answer.controller_id,
        authorized_operations=operation_names(operations),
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
        spoken = {enum_name(ApiKey, api.api_key): api for api in answer.api_keys}
        return Broker(
            broker.id,
            api_versions={name: (api.min_version, api.max_version) for name, api in spoken.items()},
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
    topic = messages.DescribeQuorumRequest.TopicData
    partition = topic.PartitionData(partition_index=0)
    answer = reader.fetch_from_controller(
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
        node.node_id: tuple(
            Endpoint(listener.name, listener.host, listener.port) for listener in node.listeners
        )
        for node in (getattr(answer, "nodes", None) or ())
    }
    ends = [voter.log_end_offset for voter in partition.current_voters]
    end = max([*ends, partition.high_watermark], default=-1)

    def member(replica: Any) -> QuorumMember:
        offset = replica.log_end_offset
        return QuorumMember(
            replica.replica_id,
            str(getattr(replica, "replica_directory_id", None) or ""),
            offset,
            end - offset if offset >= 0 else None,
            _moment(getattr(replica, "last_fetch_timestamp", None)),
            _moment(getattr(replica, "last_caught_up_timestamp", None)),
            endpoints.get(replica.replica_id, ()),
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
