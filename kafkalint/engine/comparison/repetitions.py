"""The added topics and listeners that only repeat a problem which their cluster already has."""

from collections.abc import Container, Iterable
from dataclasses import replace

from kafkalint.core.hosts import is_address, is_local, is_private
from kafkalint.core.requirement_ids import RequirementId
from kafkalint.engine.comparison import Comparison
from kafkalint.engine.evaluation.subjects import describe_subject
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.model import Cluster, Listener, Topic, platform_of
from kafkalint.model.facts.listeners.container_ports import exposure, has_own_network
from kafkalint.model.facts.listeners.resolution import all_listeners
from kafkalint.model.facts.nodes import broker_count
from kafkalint.model.facts.topics import min_isr, replication_factor

_DURABILITY = frozenset({"replication", "min-isr"})
_TOO_FEW_BROKERS = (1, 2)
_ALL_ADDRESSES = ("0.0.0.0", "::", "[::]")


def repeating_subjects(comparison: Comparison, finding: Finding) -> list[Topic | Listener]:
    """Return those subjects of a violation in one cluster of the head."""
    base = comparison.base_of(finding.cluster)
    if base is None or not finding.requirements or finding.impact == "broken":
        return []
    topics = _fully_replicated_topics(finding, base)
    return [*topics, *_no_worse_listeners(comparison, finding, base)]


def with_repetitions(comparison: Comparison, finding: Finding) -> Finding:
    """Return an old finding with the redacted subjects that the change adds to it."""
    if finding.new or finding.suppressed is not None:
        return finding
    names: set[str] = set()
    for member in finding.per_cluster():
        for entity in repeating_subjects(comparison, member):
            names.add(comparison.head.hide(describe_subject(finding.rule.kind, entity)))
    details = replace(finding.comparison, repeating_subjects=tuple(sorted(names)))
    return finding._replace(comparison=details)


def may_be_public(listener: Listener) -> bool:
    """Return whether a listener may be reachable from outside."""
    return exposure(listener).or_else("public") == "public"


def _fully_replicated_topics(finding: Finding, base: Cluster) -> list[Topic]:
    """Return the added topics that have a replica on every broker, if those are too few."""
    if not _DURABILITY.issuperset(finding.requirements):
        return []
    count = broker_count(finding.cluster).or_else(0)
    if count not in _TOO_FEW_BROKERS:
        return []
    declared = {topic.name for topic in finding.cluster.declared_topics}
    added = declared - {topic.name for topic in base.declared_topics}
    topics = [topic for topic in finding.entities("topic") if topic.name in added]
    return [topic for topic in topics if _fits_brokers(topic, count)]


def _fits_brokers(topic: Topic, count: int) -> bool:
    may_reject_writes = min_isr(topic).or_else(count) > count
    return replication_factor(topic).or_else(None) == count and not may_reject_writes


def _no_worse_listeners(comparison: Comparison, finding: Finding, base: Cluster) -> list[Listener]:
    """Return the added private listeners, if kept ones violate the same requirements."""
    base_names = {listener.name for listener in all_listeners(base)}
    added = [item for item in finding.entities("listener") if item.name not in base_names]
    if not added:
        return []
    base_hosts = []
    for requirement in finding.requirements:
        before = _violating_listeners(comparison.base, base, requirement)
        after = _violating_listeners(comparison.head, finding.cluster, requirement)
        if _names(before).isdisjoint(_names(after)):
            return []
        hosts = (listener.advertised_host for listener in before)
        base_hosts.append({host.data for host in hosts if host.is_known})
    return [item for item in added if _is_private(item, set.intersection(*base_hosts))]


def _is_private(listener: Listener, base_hosts: Container[str]) -> bool:
    """Return whether a listener is proven private, or advertises one of `base_hosts`."""
    if may_be_public(listener):
        return False
    advertised = listener.advertised_host.or_else("")
    bound = listener.host.or_else("")
    is_bound_to_address = is_address(bound) and bound not in _ALL_ADDRESSES
    hosts = [advertised] if advertised else []
    if is_bound_to_address:
        hosts.append(bound)
    if not all(host in base_hosts or is_private(host) or is_local(host) for host in hosts):
        return False
    if advertised or (is_bound_to_address and not listener.advertised_host.is_unknown):
        return True
    return _is_kept_private_by_platform(listener)


def _is_kept_private_by_platform(listener: Listener) -> bool:
    platform = platform_of(listener.node.cluster)
    is_in_own_network = has_own_network(listener.node.container) and platform.runs_on_docker
    is_managed = listener.node.cluster.managed is not None
    return is_in_own_network or is_managed or listener.is_external.is_false


def _violating_listeners(
    report: Report, cluster: Cluster, requirement: RequirementId
) -> list[Listener]:
    listeners: list[Listener] = []
    for violation in report.violations_of(cluster, requirement):
        for listener in violation.entities("listener"):
            if not listener.is_controller.is_true:  # It serves no clients.
                listeners.append(listener)
    return listeners


def _names(listeners: Iterable[Listener]) -> set[str]:
    return {listener.name for listener in listeners}
