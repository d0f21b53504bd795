"""Images, charts and operators in versions for which kafkalint has no data."""

from __future__ import annotations

from kafkalint.knowledge.images.family import family
from kafkalint.model import Entity, Node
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
    return ""
