"""The status of the readiness requirements.

A requirement is not met exactly when a finding violates it. The absence of a violation proves
nothing, so each function below proves from the model that its requirement is met, or explains why
that is unknown.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from typing import Any

from kafkalint.checks.authorization import lacks_working_authorizer
from kafkalint.checks.monitoring.alerts import working_alerts
from kafkalint.core import crashes
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.values import Undecided, Value, all_of, any_of, derive, negate
from kafkalint.engine.readiness_hints import general_hint, with_specific_hints
from kafkalint.engine.requirements import Assessment, Checklist, EvidenceValue, Status
from kafkalint.engine.violations import Violations, is_provided, lacks_brokers
from kafkalint.knowledge.platforms import is_undocumented_default
from kafkalint.model import Cluster, Listener, Topic, platform_of
from kafkalint.model.facts import authorization, nodes
from kafkalint.model.facts.authentication import must_authenticate, requires_authentication
from kafkalint.model.facts.authorization import grants_everything_to_all
from kafkalint.model.facts.availability import failure_outcomes, racks, running_losses
from kafkalint.model.facts.durability import mirrored_topics, two_zones_suffice
from kafkalint.model.facts.effective_access import anonymous_bypasses_acls
from kafkalint.model.facts.encryption import unencrypted_controller_listeners, uses_tls
from kafkalint.model.facts.health.running_cluster import has_active_controller
from kafkalint.model.facts.listeners.container_ports import is_exempt_loopback
from kafkalint.model.facts.listeners.resolution import all_listeners, listeners
from kafkalint.model.facts.managed import authenticates_only_by_iam
from kafkalint.model.facts.monitoring import has_metrics_pipeline
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.facts.quorum import quorum, serves_only_its_node
from kafkalint.model.facts.storage import data_directories
from kafkalint.model.facts.topics import broker_variants, min_isr, replication_factor, used_topics
from kafkalint.syntax.placeholders import is_filled_in

_MIN_NODES = 3


class UnreportedViolationError(AssertionError):
    """A proof met a violation that no rule reported: the rules or `violated-by` have a gap."""


def checklist(
    cluster: Cluster,
    violations: Violations | None,
    declared: Mapping[str, str],
    notices: list[Notice],
    directory: str = "",
) -> Checklist:
    """Return the status of every requirement; none for resources without their cluster.

    Args:
        cluster: The cluster to evaluate.
        violations: The violations that the rules found, or None if their evaluation crashed.
        declared: The user's reasons why requirements are met, by requirement id. They decide only
            those that would be unknown.
        notices: Receives a notice for each proof that crashes or meets an unreported violation.
        directory: The directory of the configuration file, for the paths in hints.
    """
    if not cluster.is_kafka:
        return {}
    assessments = dict.fromkeys(_PROOFS, _unknown("crashed", "bug"))
    if violations is None:
        return assessments
    for name in _PROOFS:
        with crashes.contained(notices, f"evaluating the requirement {name}", cluster.anchor.path):
            assessment = _assess(name, cluster, violations)
            if assessment.status is Status.UNKNOWN and is_filled_in(declared.get(name, "")):
                assessment = _met("declared", reason=declared[name])
            assessments[name] = assessment
    return with_specific_hints(assessments, cluster, directory)


def _assess(name: str, cluster: Cluster, violations: Violations) -> Assessment:
    if name in violations.certain:
        return Assessment(Status.NOT_MET)
    if name not in violations.possible:
        return _prove(name, cluster)
    # The proof has the more specific hint, if it finds an unknown value too.
    with suppress(UnreportedViolationError):
        assessment = _prove(name, cluster)
        if assessment.status is Status.UNKNOWN:
            return assessment
    return _unresolved(cluster, violations.possible[name])


def _prove(name: str, cluster: Cluster) -> Assessment:
    """Return the status met or unknown. Raises UnreportedViolationError."""
    if lacks_brokers(name, cluster):
        return _unknown("no-brokers", general_hint(cluster))
    if unread := cluster.unread_values:
        return _unresolved(cluster, unread.reason)
    if is_provided(name, cluster):
        return _met("provided", platform=platform_of(cluster).title)
    try:
        return _PROOFS[name](cluster)
    except Undecided as undecided:
        return _unresolved(cluster, undecided.value.reason)


def _rule_out(is_violated: bool) -> None:
    if is_violated:
        raise UnreportedViolationError


def _expect(conditions: Iterable[Value[bool]]) -> None:
    """Raise UnreportedViolationError if a condition is false; unknown ones are tolerated."""
    _rule_out(not all(condition.or_else(True) for condition in conditions))


def _require(conditions: Sequence[Value[bool]]) -> None:
    """Raise UnreportedViolationError if a condition is false, or Undecided if one is unknown."""
    _expect(conditions)
    _need(conditions)


def _quorum(cluster: Cluster) -> Assessment:
    _expect([has_active_controller(cluster)])
    votes = quorum(cluster)
    counts = [] if votes is None else [votes.size]
    if brokers(cluster):
        counts.insert(0, nodes.proven_broker_count(cluster))
    _rule_out(any(count.or_else(_MIN_NODES) < _MIN_NODES for count in counts))
    if not brokers(cluster):
        return _unknown("no-brokers", general_hint(cluster))
    _need(counts)

    broker_count = counts[0].need()
    if cluster.managed is not None:
        title = platform_of(cluster).title
        if cluster.source.outputs and not cluster.managed.brokers.is_known:
            return _met("min-brokers-of-platform", platform=title, brokers=broker_count)
        return _met("brokers-of-platform", platform=title, brokers=broker_count)
    if cluster.running and (left := running_losses.quorum_left(cluster, frozenset())).is_unknown:
        raise Undecided(left.reason)
    if votes is None:
        return _unknown("no-quorum", general_hint(cluster))
    voters = "zookeeper-servers" if votes.kind == "zookeeper" else "controllers"
    return _met(f"brokers-and-{voters}", brokers=broker_count, voters=votes.size.need())


def _zones(cluster: Cluster) -> Assessment:
    count = racks.zone_count(cluster)
    without_rack = racks.brokers_without_rack(cluster)
    votes = quorum(cluster)
    _rule_out(nodes.has_one_broker(cluster) or racks.is_on_one_machine(cluster))
    _rule_out(without_rack.or_else(0) > 0)
    _rule_out(count.or_else(3) == 1)
    _rule_out(count.or_else(3) == 2 and not two_zones_suffice(cluster))
    _rule_out(votes is not None and failure_outcomes.is_concentrated(votes))
    _expect(map(failure_outcomes.spreads_over_zones, used_topics(cluster)))
    tolerant = failure_outcomes.topics_surviving_broker_loss(cluster)
    _expect(map(failure_outcomes.writes_survive_zone_loss, tolerant))

    without_rack.need()
    if scheduled := _scheduled_zones(cluster):
        return scheduled
    if count.need() == 2:
        return _met("two-safe-zones")
    names = racks.possible_zones(brokers(cluster)).or_else(())
    if len(names) == count.data and (cluster.managed is None or cluster.running is not None):
        return _met("zone-names", count=count.data, zones=names)
    return _met("zone-count", count=count.data)


def _scheduled_zones(cluster: Cluster) -> Assessment | None:
    """Return the status if a scheduler chooses the zones; None if each broker has a fixed one."""
    if not platform_of(cluster).has_scheduler:
        return None
    members = brokers(cluster)
    for node in members:
        label = node.zone_placement.rack_label.get()
        if label and not racks.reads_rack_from_zone(node):
            return _unknown("rack-is-no-zone", "declare", label=label)
    movable = [
        node
        for node in members
        if len(racks.allowed_zones(node).get() or ()) != 1 and not node.host.is_known
    ]
    if not movable:
        return None
    nodes.process_count(movable).need()
    if not racks.are_spread(movable):
        return _unknown("spread-not-required", "spread")
    if not all(map(racks.reads_rack_from_zone, members)):
        return _unknown("rack-may-differ", "declare")
    return _met("spread-over-zones")


def _topics(cluster: Cluster) -> list[Topic]:
    """Return the topics that count, without internal ones that a platform replicates by itself."""
    return [
        topic
        for shared in (*used_topics(cluster), *mirrored_topics(cluster))
        for topic in (shared, *broker_variants(shared))
        if topic.kind != "internal" or not is_undocumented_default(replication_factor(topic).reason)
    ]


def _replication(cluster: Cluster) -> Assessment:
    topics = _topics(cluster)
    _rule_out(any(replication_factor(topic).or_else(2) < 2 for topic in topics))
    if not topics:
        return _unknown("no-topics", general_hint(cluster))
    _need(failure_outcomes.unseen_topics(cluster))
    factors = {replication_factor(topic).need() for topic in topics}
    evidence = "lowest-replication" if len(factors) == 1 else "lowest-replication-of-several"
    return _met(evidence, replicas=min(factors))


def _min_isr(cluster: Cluster) -> Assessment:
    topics = _topics(cluster)
    required = cluster.configured.required_min_isr
    for topic in topics:
        # An unknown number is given the most favourable value.
        least = min_isr(topic).or_else(required)
        replicas = replication_factor(topic).or_else(least + 1)
        _rule_out(not required <= least < replicas)
    if not topics:
        return _unknown("no-topics", general_hint(cluster))
    _need(failure_outcomes.unseen_topics(cluster))
    lowest = min((min_isr(topic).need(), replication_factor(topic).need()) for topic in topics)
    return _met("min-isr-with-spare", least=lowest[0], replicas=lowest[1])


def _tls(cluster: Cluster) -> Assessment:
    reachable = [
        listener
        for listener in all_listeners(cluster)
        if not serves_only_its_node(listener) and not is_exempt_loopback(listener)
    ]
    remote = [unencrypted_controller_listeners(node) for node in brokers(cluster)]
    _rule_out(any(names.or_else(()) for names in remote))
    _require([uses_tls(listener) for listener in reachable])
    _need(remote)
    if not reachable:
        return _unknown("no-listeners", general_hint(cluster))
    return _met("encrypted")


def _authentication(cluster: Cluster) -> Assessment:
    reachable = [
        listener
        for node in brokers(cluster)
        for listener in listeners(node)
        if must_authenticate(listener).or_else(True)
    ]

    def is_closed(listener: Listener) -> Value[bool]:
        return any_of([requires_authentication(listener), listener.is_controller])

    _require([is_closed(listener) for listener in reachable])
    for_clients = [
        listener for listener in reachable if listener.is_client.or_else(True)
    ] or reachable
    methods = {_method(listener) for listener in for_clients}
    if not methods:
        return _unknown("no-listeners", general_hint(cluster))
    return _met("authenticated", methods=tuple(sorted(methods)))


def _method(listener: Listener) -> str:
    if listener.protocol.data == "SSL":
        return "mTLS"
    return "IAM" if listener.node.cluster.managed and "IAM" in listener.name else "SASL"


def _acls(cluster: Cluster) -> Assessment:
    iam_only = authenticates_only_by_iam(cluster)
    if iam_only.or_else(False):
        return _met("iam-only")
    members = nodes.serving_brokers(cluster)
    enabled = [authorization.has_authorizer(node) for node in members]
    if cluster.running is not None:  # It shows its authorizer even if brokers hide their settings.
        enabled = [value for value in enabled if value.is_known]
    enabled.insert(0, authorization.is_authorizing(cluster))
    allows_everyone = any_of(map(authorization.allows_everyone, members))
    conditions = [
        all_of(enabled),
        any_of([negate(allows_everyone), iam_only]),
        negate(any_of(map(authorization.serves_anonymous_super_user, members))),
    ]
    _expect(conditions)
    _rule_out(anonymous_bypasses_acls(cluster))
    _rule_out(any(map(grants_everything_to_all, cluster.acls)))
    _rule_out(any(map(lacks_working_authorizer, cluster.nodes)))
    if cluster.running and any(map(authorization.hides_allow_everyone, members)):
        # The default of a platform may be true, so the setting must stay there.
        return _unknown("default-hidden", "not-reported" if cluster.managed else "remove-setting")
    _need(conditions)
    if cluster.running and cluster.gaps.unknown_acls_reason:
        raise Undecided(cluster.gaps.unknown_acls_reason)
    return _met("authorizer")


def _storage(cluster: Cluster) -> Assessment:
    directories = [
        directory
        for directory in data_directories.all_directories(cluster)
        if directory.node.software == "kafka"
    ]
    if cluster.running is not None:
        _expect(negate(data_directories.is_temporary(directory)) for directory in directories)
        return _from_files("storage", cluster, "storage-hidden")
    if not directories:
        raise Undecided("the log directories are not in these files")
    _require([data_directories.is_persistent(directory) for directory in directories])
    paths = (data_directories.shown_path(directory) or directory.name for directory in directories)
    return _met("persistent", paths=tuple(dict.fromkeys(paths)))


def _monitoring(cluster: Cluster) -> Assessment:
    _expect([has_metrics_pipeline(cluster)])
    if not cluster.monitoring.alerts:
        if cluster.running is not None:
            return _from_files("monitoring", cluster, "alerts-hidden")
        return _unknown("no-alerts", "alerts")
    coverage = working_alerts(cluster)
    _expect(coverage.values())
    covered = derive(lambda *_: True, *coverage.values())
    if not covered.is_known:
        return _unknown("unresolved", "alerts", reason=covered.reason)
    return _met("alerts", signals=_signal_names(coverage))


def _from_files(name: str, cluster: Cluster, otherwise: str) -> Assessment:
    """Return the status that the files of a running cluster give to what it does not show."""
    if cluster.described is None:
        return _unknown(otherwise, "against")
    return _prove(name, cluster.described)


def _need(values: Iterable[Value[Any]]) -> None:
    for value in values:
        value.need()


def _signal_names(signals: Iterable[str]) -> tuple[Reason, ...]:
    return tuple(phrase(f"signal.{signal.replace(' ', '-')}") for signal in signals)


def _met(evidence: str, **values: EvidenceValue) -> Assessment:
    return Assessment(Status.MET, evidence, values)


def _unresolved(cluster: Cluster, reason: Reason) -> Assessment:
    if outputs := cluster.source.outputs:
        commands = {"state": outputs.state_command, "live": outputs.live_command}
        return _unknown(
            "unresolved", "outputs", reason=phrase("unknown.not-in-outputs"), **commands
        )
    return _unknown("unresolved", general_hint(cluster), reason=reason)


def _unknown(evidence: str, hint: str, **values: EvidenceValue) -> Assessment:
    return Assessment(Status.UNKNOWN, evidence, values, hint)


_PROOFS: Mapping[str, Callable[[Cluster], Assessment]] = {
    "quorum": _quorum,
    "zones": _zones,
    "replication": _replication,
    "min-isr": _min_isr,
    "tls": _tls,
    "authentication": _authentication,
    "acls": _acls,
    "storage": _storage,
    "monitoring": _monitoring,
}
