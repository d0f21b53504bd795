"""Images, charts and operators in versions for which kafkalint has no data."""

from collections.abc import Iterable, Iterator

from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.values import Origin
from kafkalint.knowledge import strimzi_operator, versions
from kafkalint.knowledge.charts import Chart
from kafkalint.knowledge.images.family import family
from kafkalint.knowledge.strimzi_operator import Operator
from kafkalint.model import Cluster, Entity, Node, Setting
from kafkalint.model.facts.releases import exact_release
from kafkalint.model.kubernetes.resources import HelmRelease
from kafkalint.model.kubernetes.strimzi import OperatedResource


def uncovered_program(entity: Entity) -> str:
    """Return the program that runs a subject if its version is outside the data, or else "".

    Such a version may behave differently, so the engine reports the subject as broken only if it
    needs something that the last known release had already removed.
    """
    if isinstance(entity, OperatedResource):
        return "" if entity.operator.is_covered else f"Strimzi {entity.operator}"
    if isinstance(entity, HelmRelease):
        return "" if entity.chart.is_covered else entity.chart.title
    node = getattr(entity, "node", entity)
    image = node.container.image if isinstance(node, Node) and node.container else None
    if image and image.family and not family(image.family).covers(image.tag.or_else("")):
        return f"{image.repository}:{image.tag.data}"
    if isinstance(entity, Setting) and _has_later_kafka(entity.node):
        return f"Kafka {entity.node.version.data}"
    return ""


def unknown_definitions_reason(node: Node) -> Reason:
    """Return why the node may accept keys and values that the data lacks, or else no reason."""
    if not _newer_kafka(node):
        return NO_REASON
    return phrase("version.outside-data", program=_later_image_or_kafka(node))


def later_releases(cluster: Cluster) -> dict[str, Origin]:
    """Return the names of a cluster's programs that are later than the data, and their locations.

    The names have versions: "Strimzi 7.0", "confluentinc/cp-kafka:12.0.0".
    """
    releases: dict[str, Origin] = {}
    for resource in cluster.resources:
        if isinstance(resource, HelmRelease) and (program := _later_chart(resource.chart)):
            releases.setdefault(program, resource.anchor)
        if isinstance(resource, OperatedResource) and _is_later_operator(resource.operator):
            releases.setdefault(f"Strimzi {resource.operator}", resource.operator.pins[0])
    for node in cluster.nodes:
        if program := _later_image_or_kafka(node):
            releases.setdefault(program, _version_origin(node))
    return releases


def _later_chart(chart: Chart) -> str:
    return chart.title if chart.is_later_than_data else chart.later_parent


def _is_later_operator(operator: Operator) -> bool:
    newest = [*strimzi_operator.releases()][-1]
    return bool(operator.pins) and versions.is_later(operator.releases[0], than=newest)


def _later_image_or_kafka(node: Node) -> str:
    if versions.lower_bound(node.version):
        return str(node.version.reason.value("program"))
    image = node.container.image if node.container else None
    if image and image.family:
        tag = image.tag.or_else("")
        if family(image.family).is_later_than_data(tag) and not family(image.family).covers(tag):
            return f"{image.repository}:{tag}"
    return f"Kafka {exact_release(node).data}" if _has_later_kafka(node) else ""


def _has_later_kafka(node: Node) -> bool:
    version = node.version.or_else("")
    return node.software == "kafka" and versions.is_later(version, than=versions.NEWEST)


def _version_origin(node: Node) -> Origin:
    return (node.version.origins or (node.anchor,))[0]


def uncovered_version_notices(clusters: Iterable[Cluster]) -> list[Notice]:
    """Return one notice for each version beyond the data, at its first use.

    Their kind leaves the audit complete.
    """
    notices: dict[Reason, Notice] = {}
    for cluster in clusters:
        for text, origin in _uncovered_versions(cluster):
            notices.setdefault(text, Notice("unresolved", origin.path, origin.line, text))
    return list(notices.values())


def _uncovered_versions(cluster: Cluster) -> Iterator[tuple[Reason, Origin]]:
    for node in cluster.nodes:
        if text := _newer_kafka(node):
            yield text, _version_origin(node)
    for resource in cluster.resources:
        if isinstance(resource, HelmRelease) and (parent := resource.chart.later_parent):
            yield phrase("version.outside-data", program=parent), resource.anchor
        if not isinstance(resource, OperatedResource):
            continue
        operator = resource.operator
        if operator.pins and not operator.is_covered:
            yield phrase("version.outside-data", program=f"Strimzi {operator}"), operator.pins[0]


def _newer_kafka(node: Node) -> Reason:
    if _has_later_kafka(node):
        program = f"Kafka {node.version.data}"
        newest = f"Kafka {versions.NEWEST}"
        return phrase("version.newer-than-data", program=program, newest=newest)
    if node.software == "kafka" and versions.lower_bound(node.version):
        return phrase("version.outside-data", program=_later_image_or_kafka(node))
    return NO_REASON
