"""Conversion of a snapshot to the cluster model.

Origins have a logical location instead of a file, such as "broker 1 · log.retention.ms".
"""

from collections.abc import Sequence

from msgspec import structs

from kafkalint.core.crashes import notice, skip_crash
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, phrase
from kafkalint.core.values import known
from kafkalint.knowledge import versions
from kafkalint.model import Cluster, Gaps, Monitoring
from kafkalint.readers.live.model import nodes as live_nodes
from kafkalint.readers.live.model import running_state, topics
from kafkalint.readers.live.model.liveness import assess
from kafkalint.readers.live.model.metrics import with_metrics
from kafkalint.readers.live.model.services import as_managed, service_of, with_service_limits
from kafkalint.readers.live.model.settings import logical_origin
from kafkalint.readers.live.permissions import NEEDS
from kafkalint.readers.live.snapshot import Broker, Snapshot

NOT_KAFKA = phrase("live.not-kafka")
_BASIC_REQUESTS = frozenset({"ListGroups", "DescribeConfigs", "DescribeLogDirs"})
"""Requests that Kafka has offered in both modes since their introduction."""
_MODE_KEYS = frozenset({"process.roles", "zookeeper.connect"})
"""Every release of Kafka lists at least one of these settings, even if it is not set."""


def readable_cluster(snapshot: Snapshot, notices: list[Notice]) -> Cluster:
    """Build the cluster, skipping and reporting snapshot fields whose conversion crashes."""

    def of(names: Sequence[str]) -> Cluster:
        return cluster(Snapshot(**{name: getattr(snapshot, name) for name in names}))

    def leave_out(error: BaseException, name: str) -> None:
        notices.append(notice(error, f"reading the cluster's {name.replace('_', ' ')}"))

    nothing = Cluster(
        "the cluster", logical_origin("the cluster"), id="the cluster", platform="live"
    )
    return skip_crash(of, snapshot.__struct_fields__, nothing, leave_out)


def cluster(snapshot: Snapshot) -> Cluster:
    """Build the cluster of a snapshot. Missing data becomes unknown values with a reason."""
    incomplete_reason = NOT_KAFKA if is_other_server(snapshot) else NO_REASON
    if incomplete_reason:
        snapshot = without_kafka_assumptions(snapshot)
    snapshot = with_service_limits(snapshot)
    name = snapshot.cluster_id or ",".join(snapshot.bootstrap) or "the cluster"
    identity = name
    if snapshot.cloudwatch:
        name = snapshot.cloudwatch.cluster
        identity = f"{snapshot.cloudwatch.region}/{name}"
    anchor = logical_origin(f"cluster {name}")
    shown = snapshot.acls is not None or snapshot.authorizer is False
    refused = running_state.refusal(snapshot, "DescribeAcls") or phrase("live.acls")
    liveness = assess(snapshot)
    from_brokers = Cluster(
        name,
        anchor,
        id=identity,
        platform="live",
        files=(snapshot.config_file,) if snapshot.config_file else (),
        nodes=live_nodes.nodes(snapshot, liveness, incomplete_reason),
        declared_topics=topics.topics(snapshot, liveness),
        gaps=Gaps(
            unknown_nodes_reason=NO_REASON
            if snapshot.brokers is not None
            else phrase("unknown.brokers"),
            unknown_topics_reason=topics.unknown_topics_reason(snapshot),
            unknown_acls_reason=NO_REASON if shown else refused,
        ),
        acls=topics.acls(snapshot),
        monitoring=Monitoring(unknown_alerts_reason=phrase("live.alerts")),
        quotas=dict(running_state.quotas(snapshot)),
        consumer_groups=topics.groups(snapshot),
        running=running_state.running(snapshot, liveness, anchor),
        metadata={"cluster.id": known(snapshot.cluster_id, anchor)} if snapshot.cluster_id else {},
    )
    if service := service_of(snapshot):
        from_brokers = as_managed(from_brokers, service, snapshot)
    return with_metrics(from_brokers, snapshot)


def is_other_server(snapshot: Snapshot) -> bool:
    """Return whether the responses fit neither a Kafka release nor a known managed service."""
    missing = _BASIC_REQUESTS & {r.call for r in snapshot.refusals if r.kind == "version"}
    differs = any(_differs_from_kafka(broker, missing) for broker in snapshot.brokers or ())
    return differs and not service_of(snapshot)


def _differs_from_kafka(broker: Broker, missing: frozenset[str]) -> bool:
    offered = NEEDS.keys() & (broker.api_versions or {}).keys()
    if not offered:
        return False
    has_mode = broker.configs is None or not _MODE_KEYS.isdisjoint(broker.configs)
    if not has_mode and "DescribeQuorum" not in offered:
        return True
    return any(_introduced(call) < max(map(_introduced, offered)) for call in missing - offered)


def _introduced(call: str) -> tuple[int, ...]:
    return versions.parts(NEEDS[call].version) or versions.FIRST


def without_kafka_assumptions(snapshot: Snapshot) -> Snapshot:
    """Return the snapshot of another server without the conclusions that hold only for Kafka."""
    refusals = []
    for refusal in snapshot.refusals:
        if refusal.kind == "version":
            refusals.append(structs.replace(refusal, kind="unsupported", needs=""))
        elif snapshot.acls != () or not refusal.inferred:
            refusals.append(refusal)
        elif refusal.scope == "topics":
            snapshot = structs.replace(snapshot, topics=snapshot.topics or ())
        else:
            snapshot = structs.replace(snapshot, groups=snapshot.groups or ())
    # Only Kafka is known to reject DescribeAcls when it does not enforce ACLs.
    authorizer = False if snapshot.authorizer is False else None
    return structs.replace(snapshot, refusals=tuple(refusals), authorizer=authorizer)
