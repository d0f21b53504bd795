"""Checks of the images that nodes run, and of unfinished upgrades."""

from typing import Final

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.containers.startup import CONFLUENT_WITH_ZOOKEEPER, follows_latest
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, all_origins, known
from kafkalint.knowledge import versions
from kafkalint.knowledge.images.family import family
from kafkalint.model import Node
from kafkalint.model.facts import fact
from kafkalint.model.facts.listeners.container_ports import is_overridable
from kafkalint.model.facts.nodes import helm_release_of
from kafkalint.model.facts.settings import effective, is_set

_KEY: Final = "inter.broker.protocol.version"

_HUB = r"\A(?:(?:[\w-]+\.)?docker\.io/)?"
_CONFLUENT = regex(_HUB + r"confluentinc/[\w-]+:")
_MOVED = {
    regex(_HUB + r"bitnami/(?=(?:kafka|zookeeper)(?:[:@]|\Z))"): "bitnamilegacy/",
    regex(_HUB + r"debezium/zookeeper(?::latest)?\Z"): "quay.io/debezium/zookeeper:2.7",
}
"""Patterns of images removed from Docker Hub, with their replacements."""
_WITHDRAWN_FROM_CHART = regex(
    _HUB + r"bitnami/(?P<name>zookeeper|jmx-exporter|kafka-exporter|os-shell|bitnami-shell"
    r"|kubectl(?!:latest))(?:[:@]|\Z)"
)
_NOT_ARCHIVED = ("kafka-exporter", "bitnami-shell")
"""Bitnami retired these before bitnamilegacy was created (bitnami/containers#82512)."""


@check
def unfinished_upgrade(node: Node) -> Problems:
    """Yield a problem if inter.broker.protocol.version is older than the broker's release."""
    spoken = effective(node, _KEY)
    node_version = versions.parts(node.version.or_else(""))
    old = versions.parts(str(spoken.or_else("")))
    if node_version is None or old is None or not is_set(node, _KEY) or old >= node_version:
        return
    yield Problem("protocol-outdated", all_origins([spoken, node.version]), protocol=spoken)


@fact
def moved_image(node: Node) -> Value[str]:
    """Return the replacement for an image that Docker Hub does not have, or absent."""
    image = node.container.image if node.container else None
    reference = image.reference if image and not image.is_base else known("", node.anchor)
    text = reference.or_else("")
    if (
        image
        and image.family
        and family(image.family).is_discontinued(image.tag.or_else(""))
        and (name := _CONFLUENT.match(text))
    ):
        return known(f"{name[0]}{CONFLUENT_WITH_ZOOKEEPER}", *reference.origins)
    places = (
        pattern.sub(new, text, count=1) for pattern, new in _MOVED.items() if pattern.match(text)
    )
    moved = next(places, None)
    return known(moved, *(reference.origins or (node.anchor,))) if moved else absent(node.anchor)


def _withdrawn_chart_images(node: Node) -> dict[str, Value[str]]:
    """Return the names of the other withdrawn images of the node's chart, by their value's path."""
    release = helm_release_of(node.cluster)
    if release is None or node.software != "kafka":
        return {}
    names = {}
    for path, reference in release.other_images.items():
        if match := _WITHDRAWN_FROM_CHART.match(reference.or_else("")):
            names[f"{path}.repository"] = known(match["name"], *reference.origins)
    return names


@fact
def withdrawn_images(node: Node) -> Value[tuple[str, ...]]:
    """Return the images of the node and of its chart that Docker Hub does not have."""
    images = [name.map("bitnami/{}".format) for name in _withdrawn_chart_images(node).values()]
    if moved_image(node).is_known:
        images.insert(0, moved_image(node).with_data(image_name(node)))
    return known(tuple(image.data for image in images), *all_origins(images))


def _archived_repositories(node: Node) -> dict[str, str]:
    names: dict[str, str] = {}
    if moved_image(node).is_known:
        names["image.repository"] = node.software
    for path, name in _withdrawn_chart_images(node).items():
        names[path] = name.data
    return {
        path: f"MIRROR/{name}" if name in _NOT_ARCHIVED else f"bitnamilegacy/{name}"
        for path, name in names.items()
    }


@fact
def image_assignments(node: Node) -> tuple[str, ...]:
    """Return the values that replace the withdrawn images of Bitnami's chart, as "key: value"."""
    return tuple(f"{path}: {name}" for path, name in _archived_repositories(node).items())


@fact
def image_values(node: Node) -> str:
    """Return the values that replace the withdrawn images of Bitnami's chart, as YAML."""
    lines: dict[tuple[str, ...], str] = {}
    for path, name in _archived_repositories(node).items():
        keys = tuple(path.split("."))
        for depth, key in enumerate(keys):
            lines[keys[: depth + 1]] = f"{'  ' * depth}{key}:"
        lines[keys] += f" {name}"
    return "\n".join(lines.values())


@fact
def image_name(node: Node) -> str:
    """Return the reference of the node's image, or only the repository if the rest is unknown."""
    image = node.container.image if node.container else None
    return str(image.reference.or_else(image.repository)) if image else ""


@fact
def has_default_tag(node: Node) -> bool:
    """Return whether its image is `latest` only by a variable's default, as in `${TAG:-latest}`."""
    image = node.container.image if node.container else None
    return image is not None and follows_latest(node) and is_overridable(image.reference)
