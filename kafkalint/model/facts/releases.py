"""The patch releases of Kafka that a node runs or may run."""

from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value, absent, unknown
from kafkalint.knowledge import images, versions
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.knowledge.images.family import family
from kafkalint.model import Node
from kafkalint.model.facts import once
from kafkalint.model.facts.nodes import possible_versions


@once
def exact_release(node: Node) -> Value[str]:
    """Return the node's release, such as "4.3.1", or its version if no patch level is known."""
    for release in (node.patch_release, _image_release(node)):
        if not release.is_known or not versions.has_patch_level(release.data):
            continue
        # The files name another minor version if --kafka-version overrides it.
        minor = versions.minor(release.data)
        if node.version.or_else(minor) == minor:
            return release
    return node.version


def _image_release(node: Node) -> Value[str]:
    image = node.container.image if node.container else None
    if image is None or not image.family or not image.tag.is_known:
        return absent()
    release = images.kafka_release(family(image.family), image.tag.data)
    return Value(release, image.tag.origins) if release else absent()


def possible_releases(node: Node) -> tuple[str, ...]:
    """Return the patch releases that the node may run, oldest first; only one if it is known."""
    release = exact_release(node).or_else("")
    if versions.has_patch_level(release):
        return (versions.plain_release(release),)
    releases: list[str] = []
    for minor in possible_versions(node):
        releases.extend(versions.patch_releases(minor))
    return tuple(releases)


def possible_versions_for(node: Node, key: str, scope: str = "broker") -> tuple[str, ...]:
    """Return `possible_versions`, or the patch releases if one of them added the setting."""
    possible = possible_versions(node)
    if node.version.is_known and kafka_settings.adding_patch(key, possible[0], scope):
        return possible_releases(node)
    return possible


def possible_backport(node: Node, key: str, scope: str = "broker") -> Value[str]:
    """Return unknown if a patch newer than the data may have a later version's key, else absent."""
    release = exact_release(node)
    if not release.is_known or not versions.is_unread_patch(release.data):
        return absent()
    if not kafka_settings.added_after(key, release.data, scope):
        return absent()
    reason = phrase("version.patch-not-in-data", version=release.data, key=key)
    return unknown(reason, *release.origins)
