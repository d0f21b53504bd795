"""Checks of a cluster's Kafka release: end of support, data-loss bugs and vulnerabilities.

One upgrade resolves all three, so each check yields only its most serious problem, and
`about-release` keeps the more severe of the two.
"""

from __future__ import annotations

from collections.abc import Sequence

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value, absent, all_origins, known, unknown
from kafkalint.knowledge import images, versions
from kafkalint.knowledge.versions import Defect, known_bugs, known_vulnerabilities
from kafkalint.model import Cluster, Node, platform_of
from kafkalint.model.facts import fact, managed
from kafkalint.model.facts.listeners.container_ports import exposure
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import brokers, is_kraft
from kafkalint.model.facts.settings import effective

_OLDEST_OF_CONFLUENT = "3.6"
"""In Confluent Platform 7.6. All support for 7.5 ended on 2026-08-25 (docs.confluent.io, Supported
Versions and Interoperability)."""
_OLDEST_UPGRADABLE = "3.3"
"""The oldest KRaft release from which Kafka 4 supports a rolling upgrade."""


@check
def support(cluster: Cluster) -> Problems:
    """Yield a problem if a broker's release has a data-loss bug or is out of support."""
    nodes = [node for node in _oldest_first(cluster) if node.version.is_known]
    unsupported = [node for node in nodes if _is_unsupported(node)]
    # A managed service patches the releases that it still supports.
    unpatched = unsupported if cluster.managed else nodes
    bugs = {node: _bugs(node) for node in unpatched if not _is_built_by_vendor(node)}
    faulty = [node for node in bugs if bugs[node].or_else(())]
    if faulty:
        yield _problem("data-loss-bug", faulty, bugs[faulty[0]].need())
    elif unsupported:
        oldest = unsupported[0]
        yield _problem("end-of-support", unsupported, _vulnerabilities(oldest).or_else(()))
    else:
        yield from (value for value in bugs.values() if value.is_unknown)


@check
def security(cluster: Cluster) -> Problems:
    """Yield a problem if a broker's release has a published vulnerability."""
    by_node = {node: _vulnerabilities(node) for node in _oldest_first(cluster)}
    vulnerable = [node for node in by_node if by_node[node].or_else(())]
    exposed = [node for node in vulnerable if _exposed_vulnerabilities(node)]
    if exposed:
        yield _problem("exposed", exposed, _exposed_vulnerabilities(exposed[0]))
    elif vulnerable:
        yield _problem("vulnerable", vulnerable, by_node[vulnerable[0]].need())
    else:
        yield from (value for value in by_node.values() if value.is_unknown)


def _problem(code: str, nodes: Sequence[Node], defects: Sequence[Defect]) -> Problem:
    oldest = nodes[0]
    releases = [_shown_release(node) for node in nodes]
    all_defects = (*known_vulnerabilities(), *_applicable_bugs(oldest))
    target = versions.nearest_fixed(releases[0].need(), all_defects)
    return Problem(
        code,
        all_origins(releases) or [node.anchor for node in nodes],
        release=releases[0],
        defects=tuple(defect.id for defect in defects),
        target=target,
        image=_upgraded_image(oldest.cluster, target),
    )


def _oldest_first(cluster: Cluster) -> list[Node]:
    def numbers(node: Node) -> versions.Release:
        return versions.release_numbers(_shown_release(node).or_else(""))

    return sorted(brokers(cluster), key=numbers)


def _shown_release(node: Node) -> Value[str]:
    exact = release(node)
    return exact if exact.is_known else node.version


@fact
def release(node: Node) -> Value[str]:
    """Return the Apache Kafka release, such as "4.3.1", or "4.3" if the patch level is unknown.

    Unknown for the builds of vendors, who fix vulnerabilities under version numbers of their own.
    """
    if _is_built_by_vendor(node):
        return unknown(phrase("version.confluent-patches"), node.anchor)
    image = node.container.image if node.container else None
    family = images.recognise(image.repository) if image and image.repository else None
    if image is not None and family is not None and image.tag.is_known:
        exact = images.kafka_release(family, image.tag.data)
        if exact is not None:
            return Value(exact, image.tag.origins)
    return node.patch_release if node.patch_release.is_known else node.version


def _is_unsupported(node: Node) -> bool:
    if _is_built_by_vendor(node):
        return not versions.at_least(node.version, _OLDEST_OF_CONFLUENT).or_else(True)
    return not managed.has_supported_version(node).or_else(True)


def _vulnerabilities(node: Node) -> Value[tuple[Defect, ...]]:
    if node.cluster.managed is not None:
        return unknown(phrase("version.managed-patches"), node.anchor)
    return _affecting(node, known_vulnerabilities())


def _exposed_vulnerabilities(node: Node) -> list[Defect]:
    """Return the vulnerabilities that need no credentials, if the node has a public listener."""
    if not any(exposure(listener).or_else(None) == "public" for listener in listeners(node)):
        return []
    return [defect for defect in _vulnerabilities(node).or_else(()) if defect.before_login]


def _bugs(node: Node) -> Value[tuple[Defect, ...]]:
    return _affecting(node, _applicable_bugs(node))


def _applicable_bugs(node: Node) -> tuple[Defect, ...]:
    """Return the known bugs whose preconditions the node's settings meet."""
    return tuple(
        fault
        for fault in known_bugs()
        if all(effective(node, key).or_else(None) == data for key, data in fault.needs.items())
    )


def _affecting(node: Node, defects: tuple[Defect, ...]) -> Value[tuple[Defect, ...]]:
    own = release(node)
    if not own.is_known:
        return unknown(own.reason or phrase("unknown.version"), *own.origins)
    answers = [defect.affects(own.data) for defect in defects]
    affecting = tuple(defect for defect, answer in zip(defects, answers, strict=True) if answer)
    if not affecting and None in answers:
        return unknown(phrase("version.patch-level", version=own.data), *own.origins)
    return own.map(lambda _: affecting)


def _upgraded_image(cluster: Cluster, target: str) -> Value[str]:
    """Return the nodes' image with the tag of a release; absent unless all of them can run it."""
    first = cluster.nodes[0]
    image = first.container.image if first.container else None
    if image is None or not image.reference.is_known:
        return absent(cluster.anchor)
    reference = image.reference.need()
    family = images.recognise(image.repository)
    tag = images.release_tag(family, target) if family else ""
    if not tag or not all(_can_upgrade_from(node, reference) for node in cluster.nodes):
        return absent(cluster.anchor)
    registry, slash, tagged_name = reference.rpartition("/")
    name = tagged_name.partition("@")[0].partition(":")[0]
    return known(f"{registry}{slash}{name}:{tag}", cluster.anchor)


def _can_upgrade_from(node: Node, reference: str) -> bool:
    image = node.container.image if node.container else None
    if image is None or image.reference.or_else("") != reference:
        return False
    is_recent = versions.at_least(node.version, _OLDEST_UPGRADABLE).or_else(False)
    return bool(is_recent and is_kraft(node).or_else(False))


def _is_built_by_vendor(node: Node) -> bool:
    """Return whether the node is Confluent's build of Kafka."""
    image = node.container.image if node.container else None
    return bool(image and image.family.startswith(("cp-", "confluent")))


@fact
def supported_versions(cluster: Cluster) -> Value[tuple[str, ...]]:
    """Return the minor releases that receive fixes on the cluster's platform."""
    platform = platform_of(cluster)
    if platform.end_of_support:
        return known(managed.supported(cluster))
    return known(tuple(versions.supported()))


@fact
def supported_versions_date(cluster: Cluster) -> str:
    """Return the date on which `supported_versions` was last updated."""
    platform = platform_of(cluster)
    return str(platform.as_of if platform.end_of_support else versions.AS_OF)
