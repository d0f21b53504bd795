"""Checks of upgrades, downgrades and the migration from ZooKeeper to KRaft."""

from __future__ import annotations

from itertools import chain

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.changes.working_nodes import differs, strimzi_kafka, working_pairs
from kafkalint.checks.kubernetes.strimzi_validation import unsupported_version
from kafkalint.checks.settings.keys import missing_in_version
from kafkalint.core.values import Value, absent, any_of, known
from kafkalint.knowledge import versions
from kafkalint.knowledge.definitions.settings import definition
from kafkalint.model import Cluster, Node, Transition
from kafkalint.model.facts.health.running_cluster import metadata_level, metadata_level_possible
from kafkalint.model.facts.nodes import is_kraft
from kafkalint.model.facts.settings.ignored_keys import written_settings
from kafkalint.model.facts.settings.resolution import text_of
from kafkalint.model.facts.settings.validity import is_harmless_leftover, is_of_minor_importance
from kafkalint.model.kubernetes.strimzi import KRAFT


@check
def version_step(transition: Transition) -> Problems:
    """Yield why a version step is refused, or else its lasting consequences."""
    base, head, pairs = transition.base, transition.head, working_pairs(transition)
    if head.managed is not None or _is_unsupported(base):
        return
    refusals = chain.from_iterable(_refusals(old, new) for old, new in pairs)
    if refusal := next(refusals, None):
        yield refusal
        return
    for old, new in pairs:
        yield from _consequences(old, new)
    is_all_kraft = all(is_kraft(new).or_else(False) for _, new in pairs)
    if (
        pairs
        and is_all_kraft
        and _is_migrating(base).or_else(False)
        and not _is_migrating(head).or_else(True)
    ):
        yield Problem("migration-finalized")


def _is_unsupported(cluster: Cluster) -> bool:
    kafka = strimzi_kafka(cluster)
    return kafka is not None and any(
        unsupported_version(kafka, kafka.get("spec", "kafka", "version").text())
    )


def _is_migrating(cluster: Cluster) -> Value[bool]:
    if kafka := strimzi_kafka(cluster):
        return known(kafka.manifest.annotations.get(KRAFT) in ("migration", "rollback"))
    values = (node.settings.get("zookeeper.metadata.migration.enable") for node in cluster.nodes)
    return any_of(value.map(lambda text: text.lower() == "true") for value in values if value)


def _format_version(node: Node) -> Value[str]:
    """Return the metadata or inter-broker protocol version, which defaults to the release."""
    if not is_kraft(node).or_else(True):
        pinned = text_of(node, "inter.broker.protocol.version")
    elif node.cluster.running is not None:
        level = metadata_level(node.cluster).or_else(0)
        releases = (
            name for name, newest in versions.METADATA_LEVELS.items() if 0 < level <= newest
        )
        is_current = level and level == metadata_level_possible(node.cluster).or_else(0)
        return next(map(known, releases), node.version if is_current else absent())
    else:
        kafka = strimzi_kafka(node.cluster)
        pinned = kafka.get("spec", "kafka", "metadataVersion").text() if kafka else absent()
    return node.version if pinned.is_absent else pinned


def _sets_format(node: Node) -> bool:
    """Return whether deploying sets the format version; otherwise kafka-features.sh does."""
    return node.cluster.platform == "strimzi" or not is_kraft(node).or_else(True)


def _is_older(one: Value[str], other: Value[str]) -> bool:
    first, second = versions.parts(one.or_else("")), versions.parts(other.or_else(""))
    return first is not None and second is not None and first < second


def _lacks_zookeeper(node: Node) -> bool:
    kafka = strimzi_kafka(node.cluster)
    is_dropped = kafka is not None and kafka.operator.needs_node_pools
    return is_dropped or versions.at_least(node.version, "4.0").or_else(False)


def _refusals(old: Node, new: Node) -> Problems:
    if not is_kraft(old).or_else(True) and not _lacks_zookeeper(old):
        if _lacks_zookeeper(new):
            yield Problem("zookeeper-dropped", new.version.origins)
        if is_kraft(new).or_else(False) and not _is_migrating(old.cluster).or_else(True):
            yield Problem("migration-skipped", is_kraft(new).origins)
    if _is_unsupported(new.cluster):
        yield Problem("operator-unsupported", new.version.origins, version=new.version)
    before, after = _format_version(old), _format_version(new)
    if _is_older(old.version, before):
        return
    for needed in (before, after):
        if _is_older(new.version, needed):
            yield Problem(
                "release-too-old", new.version.origins, version=new.version, needed=needed.data
            )
    if _sets_format(new) and _is_older(after, before):
        yield Problem("format-lowered", after.origins, before=before.data, after=after.data)


def _consequences(old: Node, new: Node) -> Problems:
    before, after = _format_version(old), _format_version(new)
    if _sets_format(new) and _is_older(before, after):
        yield Problem("format-raised", after.origins, before=before.data, after=after.data)
    if not _is_older(old.version, new.version):
        return
    if differs(versions.at_least(old.version, "4.0"), versions.at_least(new.version, "4.0")):
        yield Problem("old-clients", new.version.origins)
    for setting in written_settings(new.cluster):
        was_read = setting.key in old.settings and definition(setting.key, old.version.data)
        if (
            setting.node is new
            and was_read
            and missing_in_version(setting).problems
            and not is_harmless_leftover(setting)
            and not is_of_minor_importance(setting)
        ):
            yield Problem(
                "setting-removed", setting.value.origins, setting.key, version=new.version
            )
