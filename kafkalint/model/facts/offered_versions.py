"""The Kafka versions that a cluster's platform offers, in the platform's own spelling.

All advice that names a version takes it from here, so that it fits the installed operator, chart,
image or service.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Literal

from kafkalint.knowledge import charts, images, platforms, strimzi_operator, versions
from kafkalint.knowledge.images.family import Family, family
from kafkalint.knowledge.strimzi_operator import Operator
from kafkalint.knowledge.upgrade_steps import BRIDGE_RELEASE, OLDEST_UPGRADABLE
from kafkalint.model import Cluster, Node, platform_of
from kafkalint.model.facts import fact, managed
from kafkalint.model.facts.nodes import brokers, chart_name, is_kraft, operator_of

_APACHE = "Kafka"
_CONFLUENT = "Confluent Platform"
_CONFLUENT_IMAGE = "cp-kafka"
_LAST_OF_BITNAMI = "4.0"
"""In chart 32.4.3 and its image, with which the public releases ended."""

type UpgradeKind = Literal[
    "version",  # the installed platform offers the version
    "operator-if-older",  # only some of the operator releases that the files allow offer it
    "operator-first",  # a later operator offers it, and also runs the present version
    "operator-in-turns",  # a later operator offers it, but rejects the present version
    "other-image",  # the image gets no new releases
    "other-chart",  # the chart and its images get no new releases
    "unknown",  # there is no data about a release that offers it
]
"""What has to change so that a cluster can run a wanted version."""

type IsWanted = Callable[[str], bool]
"""A test of an Apache Kafka release, such as "4.3.2", or "3.9" if the vendor patches it."""


@dataclass(frozen=True)
class Upgrade:
    """The way to a wanted version.

    Attributes:
        product: What `version` is a version of: "Kafka" or "Confluent Platform".
        version: As the platform spells it; "" if none is known to be offered.
        operator: The first Strimzi release that offers `version`, if the installed one may not.
        tag: The tag of the present image with that version; "" if it is not known.
        needs_conversion: Whether the way to `operator` may pass from Strimzi 0.x to 1.0, whose CRDs
            Kubernetes rejects while it stores resources in v1beta2.
    """

    step: UpgradeKind
    product: str = _APACHE
    version: str = ""
    operator: str = ""
    tag: str = ""
    needs_conversion: bool = False


def upgrade_for(node: Node, is_wanted: IsWanted) -> Upgrade:
    """Return the way to the nearest wanted version that the platform of a node offers.

    The files of a running cluster, if they are given, show its platform.
    """
    described = node.cluster.described
    if described is not None and brokers(described):
        node = brokers(described)[0]
    cluster = node.cluster
    if cluster.managed is not None:
        return _managed_upgrade(cluster, is_wanted)
    operator = operator_of(cluster)
    if operator is not None and cluster.platform == "strimzi":
        return _strimzi_upgrade(node, operator, is_wanted)
    if is_confluent_build(node):
        return _confluent_upgrade(node, is_wanted)
    if chart_name(cluster) == charts.BITNAMI:
        return Upgrade("other-chart")
    return _apache_upgrade(node, is_wanted)


def _apache_upgrade(node: Node, is_wanted: IsWanted) -> Upgrade:
    """Return the upgrade of a node that runs Apache Kafka from an archive or an image."""
    image = _image_family(node)
    if image is not None and (image.newest or not image.maintained):
        return Upgrade("other-image")
    is_apache_image = image is not None and image.behaviour == "apache"
    is_repackaged = image is not None and image.is_known and not is_apache_image
    if is_repackaged or node.cluster.platform == "koperator":
        return Upgrade("unknown")
    release = next(filter(is_wanted, versions.notable_releases()), "")
    if not release:
        return Upgrade("unknown")
    return Upgrade("version", version=release, tag=release if is_apache_image else "")


def final_release(cluster: Cluster) -> str:
    """Return the last minor release of an image or chart that gets no new ones, or else ""."""
    if not brokers(cluster) or cluster.managed is not None:
        return ""
    node = brokers(cluster)[0]
    image = _image_family(node)
    is_discontinued = image is not None and not image.maintained
    is_bitnami_image = is_discontinued and image is not None and image.behaviour == "bitnami"
    if is_bitnami_image or chart_name(cluster) == charts.BITNAMI:
        return _LAST_OF_BITNAMI
    if image is not None and image.newest:
        return image.newest
    return node.version.or_else(versions.OLDEST) if is_discontinued else ""


def upgrade_to_at_least(node: Node, minimum: str) -> Upgrade:
    """Return the way to the Kafka release `minimum` or a later one, avoiding data-loss bugs."""
    lowest = versions.release_numbers(minimum)

    def is_wanted(release: str) -> bool:
        return versions.release_numbers(release) >= lowest and not _has_unconditional_bug(release)

    return upgrade_for(node, is_wanted)


def _has_unconditional_bug(release: str) -> bool:
    if not versions.has_patch_level(release):
        return False  # The vendor supplies the fixes.
    return any(bug.affects(release) for bug in versions.known_bugs() if not bug.needs)


def is_confluent_build(node: Node) -> bool:
    """Return whether a node runs Confluent Platform, which has its own patches and support."""
    if node.cluster.platform == "cfk" or node.version.reason.find("version.of-confluent"):
        return True
    if any(key.startswith("confluent.") for key in node.defaults or ()):
        return True
    image = node.container.image if node.container else None
    return bool(image and image.family.startswith(("cp-", "confluent")))


def can_upgrade_to_kafka_4(node: Node) -> bool:
    """Return whether a node is known to need no intermediate version or migration for that."""
    is_recent = versions.at_least(node.version, OLDEST_UPGRADABLE).or_else(False)
    return bool(is_recent and is_kraft(node).or_else(False))


@fact
def offered_versions(cluster: Cluster) -> tuple[str, ...]:
    """Return the supported versions of a managed service, as it spells them, such as "3.9.x".

    Empty if kafkalint has no list for the platform.
    """
    platform = platform_of(cluster)
    minors = managed.supported_minors(cluster)
    if platform.versions:
        minors = tuple(minor for minor in minors if minor in platform.versions)
    is_kraft_version = "kraft" in managed.managed_settings(cluster).release.or_else("")
    releases = tuple(platforms.msk_release(minor, is_kraft_version) for minor in minors)
    # Moving from ZooKeeper to KRaft is a migration, and so a step of its own.
    same_mode = tuple(release for release in releases if ("kraft" in release) == is_kraft_version)
    return same_mode or releases


@fact
def version_names(cluster: Cluster) -> dict[str, str]:
    """Return the name of each minor Kafka version for its users: "Confluent Platform 7.9"."""
    names = {minor: f"{_APACHE} {minor}" for minor in versions.released()}
    if any(map(is_confluent_build, brokers(cluster))):
        for line, minor in family(_CONFLUENT_IMAGE).tag_versions.items():
            names[minor] = f"{_CONFLUENT} {line}"
    return names


def _image_family(node: Node) -> Family | None:
    image = node.container.image if node.container else None
    return images.recognise(image.repository) if image else None


def _managed_upgrade(cluster: Cluster, is_wanted: IsWanted) -> Upgrade:
    for release in offered_versions(cluster):
        if is_wanted(versions.minor(release)):
            return Upgrade("version", version=release)
    return Upgrade("unknown")


def _confluent_upgrade(node: Node, is_wanted: IsWanted) -> Upgrade:
    """Prefer the newest line, which has the longest support, if the node can reach it directly."""
    image = _image_family(node)
    has_own_tags = image is not None and bool(image.tag_versions)
    if image is None or not has_own_tags:
        image = family(_CONFLUENT_IMAGE)
    lines = [line for line in reversed([*image.tag_versions]) if image.covers(line)]
    if not can_upgrade_to_kafka_4(node):
        lines.sort(key=lambda line: image.tag_versions[line] != BRIDGE_RELEASE)
    for line in lines:
        if is_wanted(image.tag_versions[line]):
            return Upgrade("version", _CONFLUENT, line, tag=f"{line}.0" if has_own_tags else "")
    return Upgrade("unknown", _CONFLUENT)


def _strimzi_upgrade(node: Node, operator: Operator, is_wanted: IsWanted) -> Upgrade:
    known_releases = strimzi_operator.releases()
    installed = [name for name in operator.releases if name in known_releases]
    if installed:
        common = _common_kafka_releases(installed)
        version = next(filter(is_wanted, common), "")
        needs_patch = any(version in known_releases[name].required_patch for name in installed)
        if version and not needs_patch:
            return Upgrade("version", version=version)

    present = node.patch_release.or_else("")
    for name, release in known_releases.items():
        version = next(filter(is_wanted, release.kafka), "")
        is_older = name not in operator.releases and operator.is_at_least(name)
        if not version or is_older:
            continue
        step: UpgradeKind = "operator-in-turns"
        if name in operator.releases:
            step = "operator-if-older"
        elif present in release.kafka:
            step = "operator-first"
        return Upgrade(
            step,
            version=version,
            operator=release.required_patch.get(version, name),
            needs_conversion=not name.startswith("0.") and not operator.is_at_least("1.0"),
        )
    return Upgrade("unknown")


def _common_kafka_releases(operator_releases: Sequence[str]) -> list[str]:
    """Return the Kafka releases that all of these Strimzi releases run, oldest first."""
    first, *others = (strimzi_operator.releases()[name].kafka for name in operator_releases)
    common = set(first).intersection(*others)
    return [version for version in first if version in common]
