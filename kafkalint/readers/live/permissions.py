"""The permissions that requests need, and the lists that ACLs may have filtered.

Sources of the permissions: the table of operations and resources in Kafka's documentation
("Authorization and ACLs") and KafkaApis; of the versions: the KIPs that brought the calls.
"""

from collections import Counter
from collections.abc import Set
from typing import NamedTuple

from msgspec.structs import replace

from kafkalint.core.package_data import json_table
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.knowledge.platforms import platform
from kafkalint.model.authorizer import CLUSTER_RESOURCE, EVERY_CLIENT, Resource
from kafkalint.readers.live.snapshot import Acl, Broker, Permission, Refusal, Snapshot

ADMINISTRATES = frozenset({"ALL", "ALTER"})


class RequestRequirements(NamedTuple):
    """What a request needs, and what it returns.

    Attributes:
        permission: The permission to grant if it is denied.
        description: The permissions that it needs, as display text.
        version: The first version of Kafka that supports it.
        answer: The contents of its response: the end of a key `answer.*` of `phrases.yaml`.
    """

    permission: Permission
    description: str
    version: str
    answer: str


NEEDS = {
    call: RequestRequirements(
        Permission(entry["operation"], entry["resource_type"]),
        entry["description"],
        entry["version"],
        entry["answer"],
    )
    for call, entry in json_table("kafka", "permissions.json").items()
}

IAM_CONNECT = "kafka-cluster:Connect"
IAM_ACTIONS = {
    Permission("Describe", "cluster"): "kafka-cluster:DescribeCluster",
    Permission("DescribeConfigs", "cluster"): "kafka-cluster:DescribeClusterDynamicConfiguration",
    Permission("Describe", "group"): "kafka-cluster:DescribeGroup",
    Permission("Describe", "topic"): "kafka-cluster:DescribeTopic",
    Permission("DescribeConfigs", "topic"): "kafka-cluster:DescribeTopicDynamicConfiguration",
}
"""MSK's action for each permission of an audit. All of them also need `IAM_CONNECT`.

Source: "Semantics of IAM authorization policy actions and resources" in the MSK developer guide.
"""


def with_incomplete_lists(snapshot: Snapshot) -> Snapshot:
    """Return the snapshot with a refusal for each list that may be incomplete.

    Kafka silently omits resources that the principal may not describe.
    """
    operations = snapshot.authorized_operations
    failed = any(refusal.call == "DescribeCluster" for refusal in snapshot.refusals)
    if not snapshot.authorizer or failed or ADMINISTRATES.intersection(operations or ()):
        return snapshot
    refusals: list[Refusal] = []
    topics = snapshot.topics
    groups = snapshot.groups
    if topics is not None and (operations is None or not topics):
        refusals.append(_hidden("Metadata", "topics", bool(topics)))
        topics = topics or None
    if groups is not None and operations is None:
        refusals.append(_hidden("ListGroups", "groups", bool(groups)))
        groups = groups or None
    return replace(snapshot, topics=topics, groups=groups, refusals=(*snapshot.refusals, *refusals))


def _hidden(call: str, resources: str, are_some_visible: bool) -> Refusal:
    if are_some_visible:
        error = f"only {resources} that this user may describe are visible"
        permission = Permission("Describe", "cluster")  # It shows whether the list is complete.
    else:
        error = "none are visible"
        permission = NEEDS[call].permission
    needs = NEEDS[call].description
    return Refusal(
        call, resources, "permission", error, needs, permission=permission, inferred=True
    )


def missing_rights(snapshot: Snapshot) -> list[Permission]:
    """Return each permission that a complete audit needs and no ACL grants, sorted."""
    needed = {refusal.permission for refusal in snapshot.refusals if refusal.permission}
    filtered_lists = {refusal.call for refusal in snapshot.refusals if refusal.inferred}
    if "ListGroups" in filtered_lists:
        needed.add(NEEDS["ListGroups"].permission)
    describe_topics = NEEDS["Metadata"].permission
    sees_no_topic = describe_topics in needed and not snapshot.topics
    if sees_no_topic or "Metadata" in filtered_lists or hidden_topics_reason(snapshot):
        # No request could be tried on a hidden topic, and neither permission implies the other.
        needed.update((describe_topics, Permission("DescribeConfigs", "topic")))
    return sorted(
        permission
        for permission in needed
        if wildcard(permission.resource_type) not in granted_patterns(snapshot, permission)
    )


def wildcard(resource_type: str) -> Resource:
    """Return the pattern that matches all resources of a type."""
    name = CLUSTER_RESOURCE if resource_type == "cluster" else "*"
    return Resource(resource_type, name)


def pattern_of(acl: Acl) -> Resource:
    """Return the resource pattern of an ACL."""
    return Resource(acl.resource_type.lower(), acl.resource_name, acl.pattern_type.lower())


def granted_patterns(snapshot: Snapshot, permission: Permission) -> set[Resource]:
    """Return the patterns on which an ACL allows the auditing user the permission's operation."""
    return {
        pattern_of(acl)
        for acl in snapshot.acls or ()
        if acl.principal in (f"User:{snapshot.principal}", EVERY_CLIENT)
        and (acl.permission, acl.host) == ("ALLOW", "*")
        and acl.operation.replace("_", "") in ("ALL", permission.operation.upper())
    }


def hidden_topics_reason(snapshot: Snapshot) -> Reason:
    """Return the evidence that ACLs hide topics from the auditing principal, or NO_REASON.

    DescribeLogDirs needs only Describe on the cluster, and is not filtered by topic (Kafka:
    KafkaApis.handleDescribeLogDirsRequest). Deny ACLs decide where it was not answered.
    """
    if snapshot.authorizer is False:
        return NO_REASON
    visible = {topic.name for topic in snapshot.topics or ()}
    brokers = snapshot.brokers or ()
    for broker in brokers:
        if hidden := _stored_topics(broker) - visible:
            return phrase("live.hidden-topic", id=broker.id, name=min(hidden))
    if snapshot.authorizer and (broker_id := _broker_with_extra_replicas(snapshot)) is not None:
        return phrase("live.hidden-replicas", id=broker_id)
    if all(broker.log_dirs is not None for broker in brokers):
        return NO_REASON

    for acl in snapshot.acls or ():
        if _hides_topics(acl, snapshot.principal, visible):
            return phrase("live.describe-denied", principal=acl.principal, name=acl.resource_name)
    return NO_REASON


def _stored_topics(broker: Broker) -> set[str]:
    topics: set[str] = set()
    for log_dir in broker.log_dirs or ():
        topics.update(partition.rpartition("-")[0] for partition in log_dir.sizes)
    return {name for name in topics if not platform("msk").owns(name)}


def _broker_with_extra_replicas(snapshot: Snapshot) -> int | None:
    """Return the first broker that stores more replicas than the visible topics assign to it."""
    stored = _counts_of_truncated_replica_lists(snapshot)
    if not stored:
        return None

    assigned: Counter[int] = Counter()
    for topic in snapshot.topics or ():
        assigned.update(replica for partition in topic.partitions for replica in partition.replicas)
    for broker_id, count in stored.items():
        if count > assigned[broker_id]:
            return broker_id
    return None


def _counts_of_truncated_replica_lists(snapshot: Snapshot) -> dict[int, int]:
    """Return the replica count of each broker of which the snapshot lists only the largest."""
    counts = {}
    for broker in snapshot.brokers or ():
        log_dirs = broker.log_dirs or ()
        if any(len(log_dir.sizes) < (log_dir.replicas or 0) for log_dir in log_dirs):
            counts[broker.id] = sum(log_dir.replicas or 0 for log_dir in log_dirs)
    return counts


def _hides_topics(acl: Acl, principal: str, visible: Set[str]) -> bool:
    if (acl.resource_type, acl.permission) != ("TOPIC", "DENY"):
        return False
    # With a client certificate the principal is unknown, so any ACL may apply.
    may_apply = not principal or acl.principal in (f"User:{principal}", EVERY_CLIENT)
    pattern = pattern_of(acl)
    # A visible topic shows that the ACL does not apply, as for a super user.
    return (
        may_apply
        and acl.operation in ("ALL", "DESCRIBE")
        and not any(pattern in Resource("topic", name).matching_patterns() for name in visible)
    )
