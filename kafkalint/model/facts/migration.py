"""The phase of a cluster's migration from ZooKeeper to KRaft.

Source: https://kafka.apache.org/39/operations/kraft/#zookeeper-to-kraft-migration
"""

from collections.abc import Sequence
from itertools import filterfalse
from operator import ne

from kafkalint.core.phrases import phrase
from kafkalint.core.values import Origin, Value, absent, all_of, all_origins, derive, known, unknown
from kafkalint.knowledge import platforms, versions
from kafkalint.knowledge.upgrade_steps import MIGRATION_KEY, Phase
from kafkalint.model import Cluster, Node
from kafkalint.model.addresses import VOTERS_KEY
from kafkalint.model.facts import fact
from kafkalint.model.facts.nodes import (
    anchors_of,
    brokers,
    controllers,
    described_process_count,
    helm_release_of,
    is_combined,
    is_kraft,
    is_operated,
    serving_brokers,
)
from kafkalint.model.facts.settings import setting_text, text_of
from kafkalint.model.kubernetes.objects import root
from kafkalint.model.kubernetes.strimzi import (
    KRAFT,
    DescribedKafka,
    annotated_mode,
    described_kafka,
)
from kafkalint.syntax.placeholders import split_list

_FIRST_WITH_MIGRATION = "3.4"  # KIP-866


@fact
def is_migrating(node: Node) -> Value[bool]:
    """Return whether the node has zookeeper.metadata.migration.enable=true."""
    setting = text_of(node, MIGRATION_KEY)
    # An operator migrates by a resource of its own, and changes the files only when it is done.
    is_left_to_operator = MIGRATION_KEY not in node.settings and is_operated(node.cluster)
    is_too_old = versions.at_least(node.version, _FIRST_WITH_MIGRATION).is_false
    if setting.is_absent or is_left_to_operator or is_too_old:
        return known(False, node.anchor)
    return setting.map(lambda text: text.lower() == "true")


def zookeeper_brokers(cluster: Cluster) -> list[Node]:
    """Return the brokers that are known to run in ZooKeeper mode."""
    return [node for node in serving_brokers(cluster) if is_kraft(node).is_false]


@fact
def migration_phase(cluster: Cluster) -> Value[Phase]:
    """Return how far the migration from ZooKeeper is; absent if the cluster has no brokers.

    The phases are "zookeeper", "controllers-waiting", "hybrid", "dual-write" and "kraft". In
    "conflict", the nodes are in a state that no migration passes through.
    """
    if cluster.managed is not None:
        return cluster.managed.release.map(_phase_of_msk_release)
    if kafka := described_kafka(cluster):
        return _strimzi_phase(kafka)
    if not brokers(cluster):
        return absent(cluster.anchor)

    if origin := _migration_mode_of_chart(cluster):
        return unknown(phrase("migration.set-by-platform"), origin)

    for node in serving_brokers(cluster):
        is_kraft(node).need()
    if zookeeper_brokers(cluster):
        phase = _phase_with_zookeeper_brokers(cluster)
    else:
        phase = _phase_with_kraft_brokers(cluster)

    # These phases are claims about every broker, and a step that relies on them can lose data.
    down = [node for node in brokers(cluster) if node.is_up.is_false]
    if down and phase.or_else(None) in ("hybrid", "dual-write"):
        return unknown(phrase("migration.broker-down", node=down[0].name), down[0].anchor)
    return phase


def _migration_mode_of_chart(cluster: Cluster) -> Origin | None:
    """Return where the values of Bitnami's chart may put nodes in migration mode."""
    release = helm_release_of(cluster)
    if release is None:
        return None
    for role in ("controller", "broker"):
        field = release.values.get(role, "zookeeperMigrationMode")
        if field.node is not None and not field.boolean().is_false:
            return field.place
    return None


@fact
def needs_zookeeper(cluster: Cluster) -> bool:
    """Return whether the cluster is known to use ZooKeeper, until a migration is finalized."""
    return migration_phase(cluster).or_else("kraft") != "kraft"


def _phase_of_msk_release(release: str) -> Phase:
    return "zookeeper" if platforms.msk_uses_zookeeper(release) else "kraft"


def _strimzi_phase(kafka: DescribedKafka) -> Value[Phase]:
    """Return the phase in which the operator stops for the annotation."""
    annotation = root(kafka.resource).get("metadata", "annotations", KRAFT).place
    mode = annotated_mode(kafka.resource, KRAFT)
    if mode == "migration":
        return known("dual-write", annotation)
    if mode == "rollback":
        return known("hybrid", annotation)
    if kafka.is_kraft:
        return known("kraft", annotation)
    if not mode:
        return unknown(phrase("migration.annotation-unresolved"), annotation)
    return known("zookeeper", kafka.spec.get("zookeeper").place)


def _phase_with_zookeeper_brokers(cluster: Cluster) -> Value[Phase]:
    members = zookeeper_brokers(cluster)
    # A running cluster's controllers are read only on request, and its brokers suffice here.
    read = list(filterfalse(_is_unread, controllers(cluster)))
    flags = list(map(is_migrating, (*members, *read)))
    for flag in flags:
        flag.need()

    has_kraft_brokers = len(members) < len(serving_brokers(cluster))
    needing_flag = [*read, *members] if has_kraft_brokers else read
    outsiders = [node for node in needing_flag if is_migrating(node).is_false]
    outsiders += [node for node in read if _cannot_migrate(node, members[0])]
    if outsiders and is_operated(cluster):
        return unknown(phrase("migration.set-by-platform"), *anchors_of(outsiders))
    if outsiders:
        return known("conflict", *anchors_of(outsiders))

    enabled = all_origins(flag for flag in flags if flag.is_true)
    if all_of(map(is_migrating, members)).is_true:
        return known("hybrid", *enabled)
    if enabled:
        return known("controllers-waiting", *enabled)
    return known("zookeeper", *all_origins(map(is_kraft, members)))


def _cannot_migrate(controller: Node, broker: Node) -> bool:
    """Return whether a controller ignores its migration mode, or reads another cluster's path."""
    has_other_path = derive(ne, _zookeeper_path(controller), _zookeeper_path(broker)).is_true
    return has_other_path or versions.at_least(controller.version, "4.0").is_true


def _zookeeper_path(node: Node) -> Value[str]:
    return text_of(node, "zookeeper.connect").map(lambda text: text.partition("/")[2].strip("/"))


def _is_unread(node: Node) -> bool:
    return node.cluster.running is not None and bool(node.incomplete_reason)


def _phase_with_kraft_brokers(cluster: Cluster) -> Value[Phase]:
    members = serving_brokers(cluster)
    finalized: Value[Phase] = known("kraft", *all_origins(map(is_kraft, members)))
    migrating = [node for node in controllers(cluster) if is_migrating(node).is_true]
    is_kafka_4 = all(versions.at_least(node.version, "4.0").is_true for node in members)
    # A controller of Kafka 4 ignores the setting.
    is_writing = any(versions.at_least(node.version, "4.0").is_false for node in migrating)
    if is_writing or (migrating and not is_kafka_4):
        return known("dual-write", *all_origins(map(is_migrating, migrating)))

    predates_migration = all(
        versions.at_least(node.version, _FIRST_WITH_MIGRATION).is_false for node in members
    )
    if is_kafka_4 or predates_migration:
        return finalized
    return _unread_controller(cluster, members) or finalized


def _unread_controller(cluster: Cluster, members: Sequence[Node]) -> Value[Phase] | None:
    """Return unknown if a controller may be in migration mode, which no KRaft broker shows."""
    read = controllers(cluster)
    if any(is_combined(node).is_true for node in read):
        return None  # A migration needs dedicated controllers.
    not_read = unknown(phrase("migration.controllers-unread"), members[0].anchor)
    if not read or any(map(_is_unread, read)):
        return not_read
    for node in read:
        if is_migrating(node).is_unknown:
            return is_migrating(node).propagate()
    voters = split_list(setting_text(read[0], VOTERS_KEY))
    if len(voters) > described_process_count(read) and not is_operated(cluster):
        return not_read
    return None
