"""Checks of a cluster's Kafka release: end of support, data-loss bugs and vulnerabilities.

One upgrade resolves all three, so each check yields only its most serious problem, and
`about-release` keeps the more severe of the two.
"""

from collections.abc import Sequence
from functools import partial

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.phrases import NO_REASON, phrase
from kafkalint.core.values import Value, absent, all_origins, known, unknown
from kafkalint.knowledge import versions
from kafkalint.knowledge.versions import Defect, known_bugs, known_vulnerabilities
from kafkalint.model import Cluster, Node
from kafkalint.model.facts import fact, managed
from kafkalint.model.facts.listeners.container_ports import exposure
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.migration import migration_phase
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.facts.offered_versions import (
    can_upgrade_to_kafka_4,
    is_confluent_build,
    upgrade_for,
)
from kafkalint.model.facts.releases import exact_release
from kafkalint.model.facts.settings import effective

_OLDEST_OF_CONFLUENT = "3.6"
"""In Confluent Platform 7.6. All support for 7.5 ended on 2026-08-25 (docs.confluent.io, Supported
Versions and Interoperability)."""


@check
def support(cluster: Cluster) -> Problems:
    """Yield a problem if a broker's release has a data-loss bug or is out of support."""
    nodes = [node for node in _oldest_first(cluster) if node.version.is_known]
    unsupported = [node for node in nodes if _is_unsupported(node)]
    # A managed service patches the releases that it still supports.
    unpatched = unsupported if cluster.managed else nodes
    bugs = _bugs_of_apache_builds(unpatched)
    affected = [node for node in bugs if bugs[node].or_else(())]
    at_risk = [node for node in affected if _routine_bugs(node)]
    if at_risk:
        yield _problem("data-loss-bug", at_risk, _routine_bugs(at_risk[0]))
    elif unsupported:
        oldest = unsupported[0]
        defects = _vulnerabilities(oldest).or_else(()) + _bugs(oldest).or_else(())
        yield _problem("end-of-support", unsupported, defects)
    elif affected:
        yield _problem("power-loss-bug", affected, bugs[affected[0]].need())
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
    descriptions = tuple(defect.description for defect in defects)
    upgrade = upgrade_for(oldest, partial(_is_sound_successor, oldest))
    return Problem(
        code,
        all_origins(releases) or [node.anchor for node in nodes],
        release=releases[0],
        defects=descriptions,
        first_defect=descriptions[0] if descriptions else NO_REASON,
        step=upgrade.step,
        phase=migration_phase(oldest.cluster).or_else(None) or "unknown",
        product=upgrade.product,
        target=upgrade.version,
        operator=upgrade.operator,
        needs_conversion=upgrade.needs_conversion,
        image=_upgraded_image(oldest.cluster, upgrade.tag),
    )


def _is_sound_successor(node: Node, candidate: str) -> bool:
    """Return whether a release is later than the node's, in support and without known defects."""
    present = _shown_release(node).need()
    if versions.release_numbers(candidate) <= versions.release_numbers(present):
        return False
    if versions.minor(candidate) == candidate:
        return True  # A vendor offers it without a patch level, and supplies the fixes.
    defects = (*known_vulnerabilities(), *_applicable_bugs(node))
    is_affected = any(defect.affects(candidate) for defect in defects)
    return versions.minor(candidate) in versions.supported() and not is_affected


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
    if is_confluent_build(node):
        return unknown(phrase("version.confluent-patches"), node.anchor)
    return exact_release(node)


def _is_unsupported(node: Node) -> bool:
    if is_confluent_build(node):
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


def _bugs_of_apache_builds(nodes: Sequence[Node]) -> dict[Node, Value[tuple[Defect, ...]]]:
    return {node: _bugs(node) for node in nodes if not is_confluent_build(node)}


def _routine_bugs(node: Node) -> list[Defect]:
    """Return the bugs of the node's release that occur without a power loss."""
    return [bug for bug in _bugs(node).or_else(()) if not bug.needs_power_loss]


def _applicable_bugs(node: Node) -> tuple[Defect, ...]:
    """Return the known bugs whose preconditions the node's settings meet."""
    return tuple(bug for bug in known_bugs() if _meets_preconditions(node, bug))


def _meets_preconditions(node: Node, bug: Defect) -> bool:
    return all(effective(node, key).or_else(None) == data for key, data in bug.needs.items())


def _affecting(node: Node, defects: tuple[Defect, ...]) -> Value[tuple[Defect, ...]]:
    node_release = release(node)
    if not node_release.is_known:
        return unknown(node_release.reason or phrase("unknown.version"), *node_release.origins)
    answers = [defect.affects(node_release.data) for defect in defects]
    affecting = tuple(defect for defect, answer in zip(defects, answers, strict=True) if answer)
    if not affecting and None in answers:
        return unknown(
            phrase("version.patch-level", version=node_release.data), *node_release.origins
        )
    return node_release.map(lambda _: affecting)


def _upgraded_image(cluster: Cluster, tag: str) -> Value[str]:
    """Return the nodes' image with another tag; absent unless all of them can run it."""
    first = cluster.nodes[0]
    image = first.container.image if first.container else None
    if not tag or image is None or not image.reference.is_known:
        return absent(cluster.anchor)
    if migration_phase(cluster).or_else(None) != "kraft":
        return absent(cluster.anchor)  # A controller of Kafka 4 stops writing to ZooKeeper.
    reference = image.reference.need()
    if not all(_can_upgrade_from(node, reference) for node in cluster.nodes):
        return absent(cluster.anchor)
    registry, slash, tagged_name = reference.rpartition("/")
    name = tagged_name.partition("@")[0].partition(":")[0]
    return known(f"{registry}{slash}{name}:{tag}", cluster.anchor)


def _can_upgrade_from(node: Node, reference: str) -> bool:
    image = node.container.image if node.container else None
    if image is None or image.reference.or_else("") != reference:
        return False
    return can_upgrade_to_kafka_4(node)
