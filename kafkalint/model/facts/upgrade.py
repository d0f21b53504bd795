"""The steps that are left between a cluster's present state and a Kafka release."""

from collections.abc import Iterable

from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.values import Undecided, Value, absent, known, unknown
from kafkalint.knowledge import strimzi_operator, upgrade_steps, versions
from kafkalint.knowledge.upgrade_steps import (
    BRIDGE_RELEASE,
    OLDEST_UPGRADABLE,
    PROTOCOL_KEY,
    Phase,
    StepId,
    UpgradeStep,
)
from kafkalint.model import Cluster, Node, platform_of
from kafkalint.model.addresses import QUORUM_KEYS
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.health.running_cluster import metadata_level, metadata_level_possible
from kafkalint.model.facts.migration import (
    is_migrating,
    migration_phase,
    needs_zookeeper,
    zookeeper_brokers,
)
from kafkalint.model.facts.nodes import (
    brokers,
    controllers,
    is_kraft,
    is_msk,
    kafka_nodes,
    serving_brokers,
)
from kafkalint.model.facts.offered_versions import final_release, version_names
from kafkalint.model.facts.settings import text_of
from kafkalint.model.kubernetes.strimzi import DescribedKafka, described_kafka

NEWEST_OFFERED = "newest"
"""The target that stands for the newest release of each cluster's platform."""

_BRIDGE_STEPS: tuple[StepId, ...] = ("release-3.9", "protocol-3.9")


def route(cluster: Cluster) -> tuple[UpgradeStep, ...]:
    """Return all steps of a cluster's platform; none if its vendor chooses the release."""
    if cluster.managed is not None:
        return upgrade_steps.route("msk") if is_msk(cluster) else ()
    return upgrade_steps.route("strimzi" if described_kafka(cluster) else "nodes")


def newest_offered(cluster: Cluster) -> str:
    """Return the newest minor release that a cluster's platform is known to offer."""
    if cluster.managed is not None:
        minors = platform_of(cluster).versions or platform_of(cluster).end_of_support
        return max(minors, key=versions.release_numbers)
    if described_kafka(cluster):
        *_, newest = strimzi_operator.releases().values()
        return versions.minor(newest.kafka[-1])
    return final_release(cluster) or versions.NEWEST


@fact
def upgrade_target(cluster: Cluster) -> str:
    """Return the minor release of `kafkalint upgrade`; "" in other commands, or without a route."""
    target = cluster.configured.upgrade_to
    if not target or not brokers(cluster) or not route(cluster):
        return ""
    if target != NEWEST_OFFERED:
        return target
    offered = newest_offered(cluster)
    if versions.is_later("4.0", than=offered):
        return versions.NEWEST
    return max(offered, newest_release(cluster), key=versions.release_numbers)


def format_version(node: Node) -> Value[str]:
    """Return the metadata or inter-broker protocol version, which defaults to the release."""
    if is_kraft(node).is_false:
        pinned = text_of(node, PROTOCOL_KEY)
    elif node.cluster.running is not None:
        level = metadata_level(node.cluster).or_else(0)
        releases = (
            name for name, newest in versions.METADATA_LEVELS.items() if 0 < level <= newest
        )
        is_current = level and level == metadata_level_possible(node.cluster).or_else(0)
        return next(map(known, releases), node.version if is_current else absent())
    else:
        kafka = described_kafka(node.cluster)
        pinned = kafka.kafka.get("metadataVersion").text() if kafka else absent()
    return node.version if pinned.is_absent else pinned


def sets_format_version(node: Node) -> bool:
    """Return whether deploying sets `format_version`; otherwise kafka-features.sh does."""
    return platform_of(node.cluster).sets_metadata_version or is_kraft(node).is_false


def _oldest(candidates: Iterable[Value[str]]) -> Value[str]:
    """Return the oldest minor version; unknown if one is not known."""
    minors = [versions.minor_of(candidate) for candidate in candidates]
    for minor in minors:
        if not minor.is_known:
            return unknown(minor.reason or phrase("version.missing"), *minor.origins)
    return min(minors, key=lambda minor: versions.release_numbers(minor.data), default=absent())


@once
def protocol_version(cluster: Cluster) -> Value[str]:
    """Return the oldest protocol version of the brokers that use ZooKeeper; absent without any."""
    return _oldest(map(format_version, zookeeper_brokers(cluster)))


@once
def present_release(cluster: Cluster) -> Value[str]:
    """Return the oldest minor release of the nodes."""
    # Running controllers do not report their release.
    nodes = serving_brokers(cluster) if cluster.running else kafka_nodes(cluster)
    oldest = _oldest(node.version for node in nodes)
    protocol = protocol_version(cluster)
    if not oldest.is_known and protocol.or_else("") == BRIDGE_RELEASE:
        return protocol  # No other release has both ZooKeeper and that protocol.
    return oldest


def newest_release(cluster: Cluster) -> str:
    """Return the newest minor release that a node is known to run, or ""."""
    minors = (versions.minor(node.version.or_else("")) for node in kafka_nodes(cluster))
    return max(minors, key=versions.release_numbers, default="")


@once
def metadata_version(cluster: Cluster) -> Value[str]:
    """Return a KRaft cluster's metadata version; absent if only the running cluster shows it."""
    nodes = serving_brokers(cluster)
    if cluster.managed is not None:
        return present_release(cluster)
    if cluster.running is None and not all(map(sets_format_version, nodes)):
        return absent(cluster.anchor)
    return _oldest(map(format_version, nodes))


@once
def has_outdated_protocol(cluster: Cluster) -> Value[bool]:
    """Return whether a ZooKeeper broker's protocol is older than its or a controller's release."""
    for node in zookeeper_brokers(cluster):
        protocol = format_version(node)
        is_pinned = not text_of(node, PROTOCOL_KEY).is_absent
        if is_pinned and versions.minor_of(protocol).need() != BRIDGE_RELEASE:
            node.version.need()
        if any(
            versions.is_older(protocol, other.version) for other in (node, *controllers(cluster))
        ):
            return protocol.with_data(True)
    return known(False, cluster.anchor)


def next_step(cluster: Cluster, target: str) -> Value[StepId]:
    """Return the first step that is left on the way to the minor release `target`.

    It is absent if no step is left, or if the cluster is in a state from which none is safe.
    """
    try:
        step_id = _next_step_id(cluster, target)
    except Undecided as undecided:
        return undecided.value
    return known(step_id, cluster.anchor) if step_id else absent(cluster.anchor)


def _next_step_id(cluster: Cluster, target: str) -> StepId | None:
    match migration_phase(cluster).need():
        case "conflict":
            return None
        case "kraft":
            return _next_step_in_kraft(cluster, target)
        case "zookeeper":
            return _next_step_with_zookeeper(cluster)
        case phase if kafka := described_kafka(cluster):
            return _next_step_of_operator(cluster, kafka, phase)
        case "dual-write":
            return "finalize"
        case phase:
            return _next_step_of_migration(cluster, phase)


def _next_step_of_operator(cluster: Cluster, kafka: DescribedKafka, phase: Phase) -> StepId | None:
    """Return what the annotation for Strimzi's migration still needs to take effect."""
    if kafka.has_inline_brokers:
        return "node-pools"
    if has_outdated_protocol(cluster).need():
        return None
    return "finalize" if phase == "dual-write" and controllers(cluster) else "migrate"


def _next_step_of_migration(cluster: Cluster, phase: Phase) -> StepId | None:
    """Return step 5 only if nothing shows that the metadata cannot have been copied."""
    if has_outdated_protocol(cluster).need():
        if phase == "hybrid":
            return None
        is_old = versions.at_least(present_release(cluster), BRIDGE_RELEASE).is_false
        return "release-3.9" if is_old else "protocol-3.9"
    members = zookeeper_brokers(cluster)
    if not controllers(cluster) and not any(map(names_quorum, members)):
        return "controllers"
    return "brokers-to-kraft" if all(map(has_joined, members)) else "copy-metadata"


def names_quorum(broker: Node) -> bool:
    """Return whether a broker has, or may have, the addresses of controllers."""
    return any(not text_of(broker, key).is_absent for key in QUORUM_KEYS)


def has_joined(broker: Node) -> bool:
    """Return whether a broker in ZooKeeper mode has what it needs to register with controllers."""
    return is_migrating(broker).is_true and names_quorum(broker)


def _next_step_with_zookeeper(cluster: Cluster) -> StepId:
    if present_release(cluster).need() != BRIDGE_RELEASE:
        return "release-3.9"
    if cluster.managed is not None:
        return "migrate"
    if protocol_version(cluster).need() != BRIDGE_RELEASE:
        return "protocol-3.9"
    if kafka := described_kafka(cluster):
        return "node-pools" if kafka.has_inline_brokers else "migrate"
    return "controllers"


def _next_step_in_kraft(cluster: Cluster, target: str) -> StepId | None:
    release = present_release(cluster).need()
    if versions.is_later(OLDEST_UPGRADABLE, than=release):
        return "release-3.9"
    metadata = metadata_version(cluster).get()
    if metadata and versions.is_later(OLDEST_UPGRADABLE, than=metadata):
        return "protocol-3.9"
    if versions.is_later(target, than=release):
        return "release"
    if not metadata or versions.is_later(target, than=metadata):
        return "metadata-version"
    return None


def remaining_steps(cluster: Cluster, target: str) -> list[UpgradeStep]:
    """Return the steps from the next one on; if that is not known, all that may be left."""
    steps = route(cluster)
    upcoming = next_step(cluster, target)
    phase = migration_phase(cluster).or_else("zookeeper")
    if phase == "kraft" and upcoming.is_absent:
        return []
    first_id = upcoming.or_else(None) or _earliest_possible_step(cluster)
    first = next((step for step in steps if step.id == first_id), steps[0])
    return [first, *(step for step in steps[first.number :] if not _is_skipped(step, phase))]


def _is_skipped(step: UpgradeStep, phase: Phase) -> bool:
    if phase == "kraft":
        return step.phase != "kraft" and step.id not in _BRIDGE_STEPS
    return phase == "controllers-waiting" and step.id == "controllers"


def _earliest_possible_step(cluster: Cluster) -> StepId:
    match migration_phase(cluster).or_else(None):
        case "kraft":
            return "release"
        case "conflict":
            return "controllers"
        case "hybrid" | "dual-write":
            return "migrate" if described_kafka(cluster) else "copy-metadata"
        case None if all(is_kraft(node).is_true for node in serving_brokers(cluster)):
            return "finalize"
        case _:
            return "release-3.9"


def step_title(cluster: Cluster, step: UpgradeStep, target: str) -> Reason:
    """Return the title of a step, with its release as the cluster's vendor names it."""
    minor = BRIDGE_RELEASE if step.id in _BRIDGE_STEPS else target
    is_installed = step.id in ("release-3.9", "release")
    return step.title(version_names(cluster).get(minor, minor) if is_installed else minor)


@fact
def has_upgrade_steps(cluster: Cluster) -> bool:
    """Return whether `kafkalint upgrade` leads the cluster away from its release or ZooKeeper."""
    if not route(cluster):
        return False
    is_supported = present_release(cluster).or_else("") in versions.supported()
    return needs_zookeeper(cluster) or not is_supported
