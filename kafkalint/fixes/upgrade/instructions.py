"""What to do for a step on each platform, and what the inputs of an upgrade cannot show."""

from collections.abc import Iterator

from kafkalint.core.phrases import Reason, phrase
from kafkalint.fixes.upgrade import nodes, strimzi
from kafkalint.fixes.upgrade.edit import Edit
from kafkalint.knowledge import charts, platforms, versions
from kafkalint.knowledge.upgrade_steps import BRIDGE_RELEASE, StepId, UpgradeStep
from kafkalint.model import Cluster, platform_of
from kafkalint.model.facts.nodes import chart_name, is_operated, kafka_nodes
from kafkalint.model.facts.upgrade import present_release
from kafkalint.model.kubernetes.strimzi import described_kafka

_VENDOR_GUIDES = {
    "cfk": "https://docs.confluent.io/operator/current/co-migrate-kraft.html",
    charts.BITNAMI: "https://github.com/bitnami/charts/tree/main/bitnami/kafka#upgrading",
}


def edits(cluster: Cluster, step: UpgradeStep, target: str) -> list[Edit]:
    """Return the instructions for a step, in the language of the cluster's platform."""
    if cluster.managed is not None:
        return list(_msk_edits(cluster, step.id, target))
    if kafka := described_kafka(cluster):
        return list(strimzi.edits(cluster, kafka, step.id, target))
    if not is_operated(cluster):
        return list(nodes.edits(cluster, step.id, target))
    if guide := _VENDOR_GUIDES.get(chart_name(cluster) or cluster.platform):
        return [Edit(phrase("upgrade-edit.vendor-guide", url=guide))]
    return [Edit(phrase("upgrade-edit.vendor-notes", platform=platform_of(cluster).title))]


def _msk_edits(cluster: Cluster, step: StepId, target: str) -> Iterator[Edit]:
    if step == "migrate":
        yield Edit(phrase("upgrade-edit.msk-prerequisites"))
    minor = target if step == "release" else BRIDGE_RELEASE
    name = platforms.msk_release(minor, is_kraft=step != "release-3.9")
    yield Edit(phrase("upgrade-edit.msk-version", release=name), nodes.release_locations(cluster))


def not_checked(cluster: Cluster) -> list[Reason]:
    """Return what the user has to check before the target is installed."""
    items = []
    if not versions.at_least(present_release(cluster), "4.0").is_true:
        items.append(phrase("upgrade-unchecked.clients"))
        if cluster.managed is None:
            items.append(phrase("upgrade-unchecked.logging"))
        has_images = all(node.container for node in kafka_nodes(cluster)) or is_operated(cluster)
        if cluster.managed is None and not has_images:
            items.append(phrase("upgrade-unchecked.java"))
    if cluster.managed is None:
        items.append(phrase("upgrade-unchecked.plugins"))
    if chart_name(cluster):
        items.append(phrase("upgrade-unchecked.chart"))
    if cluster.running is None:
        items.append(phrase("upgrade-unchecked.run-time"))
    return items
