"""Managed clusters: platform defaults, version support and firewall exposure."""

from __future__ import annotations

from kafkalint.core.values import Value, known, unknown
from kafkalint.knowledge import platforms, versions
from kafkalint.model import Cluster, Managed, Topic
from kafkalint.model.facts import fact
from kafkalint.model.facts.nodes.roles import brokers


@fact
def sizes_itself(cluster: Cluster) -> bool:
    """Return whether the platform decides on the number of brokers."""
    return cluster.managed is not None and cluster.managed.brokers.is_absent


@fact
def spreads_itself(cluster: Cluster) -> bool:
    """Return whether the platform decides on the zones of the brokers."""
    return cluster.managed is not None and cluster.managed.zones.is_absent


def of(cluster: Cluster) -> Managed:
    """Return the platform's settings for the cluster; all absent if it is not managed."""
    return cluster.managed if cluster.managed is not None else Managed("")


def platform_of(cluster: Cluster) -> platforms.Platform:
    """Return the description of the managing platform, which is empty if self-managed."""
    return platforms.described(of(cluster).service)


def is_in_support(cluster: Cluster, version: Value[str]) -> Value[bool] | None:
    """Return whether the platform still supports `version`; None if the cluster is not managed."""
    platform = platform_of(cluster)
    if cluster.managed is None:
        return None
    if not version.is_known:
        return unknown(version.reason or "the Kafka version is not known", *version.origins)
    if not platform.end_of_support:
        return unknown(
            "the platform's end of support for this version is not known", *version.origins
        )
    return version.map(lambda text: _is_current(platform.end_of_support.get(text, "")))


def _is_current(last_day: str) -> bool:
    return not last_day or last_day >= versions.AS_OF.isoformat()


def supported(platform: platforms.Platform) -> tuple[str, ...]:
    """Return the Kafka versions that the platform still supports."""
    return tuple(version for version, last in platform.end_of_support.items() if _is_current(last))


@fact
def uses_platform_partition_count(topic: Topic) -> bool:
    """Return whether the default number of partitions is the platform's."""
    if topic.kind != "default" or topic.cluster.managed is None:
        return False
    return all(
        "num.partitions" not in node.settings or node.settings["num.partitions"].is_default
        for node in brokers(topic.cluster)
    )


@fact
def uses_platform_leader_election(topic: Topic) -> bool:
    """Return whether the platform's default decides on unclean leader election."""
    key = "unclean.leader.election.enable"
    if topic.cluster.managed is None or key in topic.settings:
        return False
    return all(
        key in node.settings and node.settings[key].is_default for node in brokers(topic.cluster)
    )


@fact
def is_public(cluster: Cluster) -> Value[bool]:
    """Return whether the cluster's brokers are reachable from the internet."""
    value = of(cluster).public
    return known(False, cluster.anchor) if value.is_absent else value
