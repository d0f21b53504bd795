"""Images, charts and operators in versions for which kafkalint has no data."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.values import Origin
from kafkalint.knowledge import versions
from kafkalint.knowledge.images.family import family
from kafkalint.model import Cluster, Entity, Node, Setting
from kafkalint.model.kubernetes.resources import HelmRelease
from kafkalint.model.kubernetes.strimzi import OperatedResource


def uncovered_program(entity: Entity) -> str:
    """Return the program that runs a subject if its version is outside the data, or else "".

    Such a version may behave differently, so the engine does not report the subject as broken.
    """
    if isinstance(entity, OperatedResource):
        return "" if entity.operator.is_covered else f"Strimzi {entity.operator}"
    if isinstance(entity, HelmRelease):
        return "" if entity.chart.is_covered else entity.chart.title
    node = getattr(entity, "node", entity)
    image = node.container.image if isinstance(node, Node) and node.container else None
    if image and image.family and not family(image.family).covers(image.tag.or_else("")):
        return f"{image.repository}:{image.tag.data}"
    if isinstance(entity, Setting) and _is_later(entity.node.version.or_else(""), versions.NEWEST):
        return f"Kafka {entity.node.version.data}"
    return ""


def unknown_definitions_reason(node: Node) -> Reason:
    """Return why the node may accept keys and values that the data lacks, or else no reason."""
    if not any(_newer_kafka(node)):
        return NO_REASON
    program = uncovered_program(node) or f"Kafka {node.version.data}"
    return phrase("version.outside-data", program=program)


def uncovered_version_notices(clusters: Iterable[Cluster]) -> list[Notice]:
    """Return one notice for each Kafka or Strimzi version beyond the data, at its first use.

    Their kind leaves the audit complete.
    """
    notices: dict[Reason, Notice] = {}
    for cluster in clusters:
        for text, origin in _uncovered_versions(cluster):
            notices.setdefault(text, Notice("unresolved", origin.path, origin.line, text))
    return list(notices.values())


def _uncovered_versions(cluster: Cluster) -> Iterator[tuple[Reason, Origin]]:
    for node in cluster.nodes:
        if node.software == "kafka":
            yield from _newer_kafka(node)
    for resource in cluster.resources:
        if not isinstance(resource, OperatedResource):
            continue
        operator = resource.operator
        if operator.pins and not operator.is_covered:
            yield phrase("version.outside-data", program=f"Strimzi {operator}"), operator.pins[0]


def _newer_kafka(node: Node) -> Iterator[tuple[Reason, Origin]]:
    version = node.version.or_else("")
    if _is_later(version, versions.NEWEST):
        newest = f"Kafka {versions.NEWEST}"
        text = phrase("version.newer-than-data", program=f"Kafka {version}", newest=newest)
        yield text, (node.version.origins or (node.anchor,))[0]
        return

    # The tags of a vendor show no Kafka version until they are in the data.
    image = node.container.image if node.container else None
    if version or image is None or not image.family:
        return
    covered_tags = family(image.family).covered_tags
    if covered_tags and _is_later(image.tag.or_else(""), covered_tags[-1]):
        text = phrase("version.outside-data", program=uncovered_program(node))
        yield text, (image.tag.origins or (node.anchor,))[0]


def _is_later(version: str, newest: str) -> bool:
    return (versions.parts(version) or ()) > (versions.parts(newest) or ())
