"""The preconditions of an upgrade to Kafka 4 that no rule about settings covers."""

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import absent, all_origins, unknown
from kafkalint.knowledge import strimzi_operator, versions
from kafkalint.knowledge.platforms import MAX_MSK_SUBNETS
from kafkalint.knowledge.upgrade_steps import BRIDGE_RELEASE
from kafkalint.model import Cluster, Managed, Node, platform_of
from kafkalint.model.facts.migration import migration_phase, zookeeper_brokers
from kafkalint.model.facts.nodes import anchors_of, is_operated, kafka_nodes
from kafkalint.model.facts.offered_versions import final_release
from kafkalint.model.facts.quorum import UNSET_ID
from kafkalint.model.facts.settings import effective, unread_reason
from kafkalint.model.facts.upgrade import (
    has_outdated_protocol,
    newest_offered,
    present_release,
    remaining_steps,
    upgrade_target,
)
from kafkalint.model.kubernetes.strimzi import DescribedKafka, described_kafka
from kafkalint.syntax.placeholders import literal
from kafkalint.syntax.scalar import whole_number

_REQUIRED_JAVA = 17  # for the servers of Kafka 4 (KIP-1013)
_JAVA_RELEASE = regex(
    r"(?i)(?:java|jdk|jre|temurin|corretto|zulu|semeru)[-_]?(?:1\.)?(\d{1,2})(?!\d)"
)
_MIN_SEGMENT_BYTES = 1024**2
_MIN_SEGMENT_BYTES_SINCE = "4.1"  # LogConfig (KIP-1030)
_SMALLEST_MSK_BROKER = "kafka.t3.small"


@check
def blockers(cluster: Cluster) -> Problems:
    """Yield what keeps a remaining step from succeeding, with the ID of that `step`."""
    target = upgrade_target(cluster)
    yield from _migration_blockers(cluster)
    if versions.at_least(present_release(cluster), target).is_true:
        return
    yield from _small_segments(cluster, target)
    yield from _old_java(cluster)
    yield from _missing_release(cluster, target)


def _migration_blockers(cluster: Cluster) -> Problems:
    phase = migration_phase(cluster)
    match phase.or_else(None):
        case "conflict":
            yield Problem("phases-conflict", phase.origins, step="controllers")
        case "hybrid" | "dual-write" if has_outdated_protocol(cluster).is_true:
            step = "migrate" if described_kafka(cluster) else "copy-metadata"
            yield Problem("old-protocol", has_outdated_protocol(cluster).origins, step=step)
        case "zookeeper" if cluster.managed is not None:
            yield from _msk_blockers(cluster, cluster.managed)
        case "zookeeper" | "controllers-waiting" if not is_operated(cluster):
            unnamed = list(filter(_has_generated_id, zookeeper_brokers(cluster)))
            if unnamed:
                yield Problem("generated-id", anchors_of(unnamed), step="copy-metadata")


def _has_generated_id(broker: Node) -> bool:
    return effective(broker, "broker.id").or_else(0) == UNSET_ID


def _msk_blockers(cluster: Cluster, managed: Managed) -> Problems:
    """Yield the unmet prerequisites of MSK's guide "Migrate from ZooKeeper to KRaft mode"."""
    if managed.tier.or_else("") == _SMALLEST_MSK_BROKER:
        yield Problem("broker-type", managed.tier.origins, step="migrate")
    if managed.subnets.or_else(MAX_MSK_SUBNETS) < MAX_MSK_SUBNETS and cluster.platform == "msk":
        yield Problem("two-zones", managed.subnets.origins, step="migrate")
    if managed.public.is_true and managed.open_monitoring.is_true:
        origins = all_origins((managed.public, managed.open_monitoring))
        yield Problem("public-monitoring", origins, step="migrate")


def _small_segments(cluster: Cluster, target: str) -> Problems:
    if versions.is_later(_MIN_SEGMENT_BYTES_SINCE, than=target):
        return
    if versions.at_least(present_release(cluster), _MIN_SEGMENT_BYTES_SINCE).is_true:
        return
    if cluster.gaps.unknown_topics_reason:
        yield unknown(cluster.gaps.unknown_topics_reason, cluster.anchor)
    for topic in cluster.declared_topics:
        size = literal(topic.settings.get("segment.bytes", absent()))
        if size.is_unknown:
            yield size
        elif size.is_absent and topic.incomplete_reason:
            yield unknown(unread_reason(topic, "segment.bytes"), topic.anchor)
        elif 0 < (whole_number(size.or_else("")) or 0) < _MIN_SEGMENT_BYTES:
            yield Problem("topic-setting", size.origins, topic.name, size=size, step="release")


def _old_java(cluster: Cluster) -> Problems:
    homes = [node.directives.get("env.JAVA_HOME", absent()) for node in kafka_nodes(cluster)]
    old_homes = [home for home in homes if _java_release(home.or_else("")) < _REQUIRED_JAVA]
    if old_homes:
        java = _java_release(old_homes[0].data)
        yield Problem("java", all_origins(old_homes), java=java, step="release")


def _java_release(home: str) -> int:
    """Return the release in a path such as /usr/lib/jvm/java-11; else the required one."""
    numbers = _JAVA_RELEASE.findall(home)
    return int(numbers[-1]) if numbers else _REQUIRED_JAVA


def _missing_release(cluster: Cluster, target: str) -> Problems:
    origins = present_release(cluster).origins
    if kafka := described_kafka(cluster):
        yield from _unsuitable_operator(cluster, kafka, target)
    elif final := final_release(cluster):
        if not versions.is_later(target, than=final):
            return
        needs_bridge = any(step.id == "release-3.9" for step in remaining_steps(cluster, target))
        if needs_bridge and versions.is_later(BRIDGE_RELEASE, than=final):
            yield Problem("not-offered", origins, wanted=BRIDGE_RELEASE, step="release-3.9")
        else:
            yield Problem("not-offered", origins, wanted=target, step="release")
    elif is_operated(cluster) or versions.is_later(target, than=newest_offered(cluster)):
        platform = platform_of(cluster).title
        yield unknown(phrase("upgrade.offer-unknown", platform=platform, release=target), *origins)


def _unsuitable_operator(cluster: Cluster, kafka: DescribedKafka, target: str) -> Problems:
    operator = kafka.operator
    origins = operator.pins or (cluster.anchor,)
    if not operator.may_run(f"{target}.0"):
        yield Problem("operator", origins, operator=str(operator), wanted=target, step="release")
        return
    known = strimzi_operator.releases()
    for name in operator.releases:
        if name not in known or target not in map(versions.minor, known[name].kafka):
            reason = phrase("upgrade.operator-unknown", operator=str(operator), release=target)
            yield unknown(reason, *origins)
