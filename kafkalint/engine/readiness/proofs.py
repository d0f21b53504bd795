"""The proof of each readiness requirement.

A requirement is not met exactly when a finding violates it. The absence of a violation proves
nothing, so each requirement has a proof: a function that shows from the model that the requirement
is met, or explains why that is unknown.

A proof has two steps. First it asserts that the known values show no violation, because a rule
would have reported one. Then it reads the values that it depends on with `Value.need`, which raises
`Undecided` for an unknown one.

The requirements, their sections of the guide, and the texts for the evidence and hint keys used
here are in `schemas/data/requirements.yaml`.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import NamedTuple

from kafkalint.checks.authorization.authorizers import lacks_working_authorizer
from kafkalint.checks.monitoring.alerts import has_partition_metrics, is_monitored, working_alerts
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.requirement_ids import RequirementId
from kafkalint.core.values import Undecided, Value, all_of, any_of, negate
from kafkalint.engine.readiness.hints import general_hint
from kafkalint.engine.readiness.sources import FROM_FILES, qualifiers
from kafkalint.engine.requirements import Assessment, EvidenceValue, Status
from kafkalint.engine.violations import Violations, is_provided, lacks_brokers
from kafkalint.knowledge.platforms import defaults_by_zones, is_undocumented_default
from kafkalint.model import Cluster, Listener, Node, Quorum, Topic, platform_of
from kafkalint.model.facts import authorization, nodes, racks
from kafkalint.model.facts.authentication import must_authenticate, requires_authentication
from kafkalint.model.facts.availability import failure_outcomes, running_losses
from kafkalint.model.facts.durability import mirrored_topics, two_zones_suffice
from kafkalint.model.facts.effective_access import anonymous_bypasses_acls
from kafkalint.model.facts.encryption import unencrypted_controller_listeners, uses_tls
from kafkalint.model.facts.health import running_cluster
from kafkalint.model.facts.listeners.container_ports import is_exempt_loopback
from kafkalint.model.facts.listeners.resolution import all_listeners, listeners
from kafkalint.model.facts.managed import authenticates_only_by_iam
from kafkalint.model.facts.monitoring import has_metrics_pipeline
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.facts.quorum import quorum, serves_only_its_node
from kafkalint.model.facts.storage import data_directories
from kafkalint.model.facts.storage.volumes import shared_with
from kafkalint.model.facts.super_user_logins import client_names, unrestricted_listeners
from kafkalint.model.facts.tokens import accepts_unsigned_tokens
from kafkalint.model.facts.topics import broker_variants, min_isr, replication_factor, used_topics
from kafkalint.model.inputs import Caveat

_MIN_NODES = 3
"""The required number of brokers, and of voters in the quorum."""

_MIN_REPLICAS = 2


class UnreportedViolationError(AssertionError):
    """A proof met a violation that no rule reported: the rules or `violated-by` have a gap."""


def assess(requirement_id: RequirementId, cluster: Cluster, violations: Violations) -> Assessment:
    """Return the status of a requirement, with a general hint if it is unknown.

    Raises:
        UnreportedViolationError: The model violates it, but `violations` does not list it.
    """
    if requirement_id in violations.certain:
        return Assessment(Status.NOT_MET)
    for error in cluster.gaps.invalid_files:
        if requirement_id in error.requirements:
            return _unresolved(cluster, error.reason)
    if requirement_id not in violations.possible:
        return _prove(requirement_id, cluster)
    for caveat in cluster.gaps.caveats:
        if caveat.problems and caveat.reason in violations.possible[requirement_id].walk():
            return _because_of(caveat)

    # The proof has the more specific hint, if it finds an unknown value too.
    with suppress(UnreportedViolationError):
        assessment = _prove_from_values(requirement_id, cluster)
        if assessment.status is Status.UNKNOWN:
            return assessment
    return _unresolved(cluster, violations.possible[requirement_id])


def _prove(requirement_id: RequirementId, cluster: Cluster) -> Assessment:
    """Return the status met or unknown. Raises UnreportedViolationError."""
    assessment = _prove_from_values(requirement_id, cluster)
    if assessment.status is not Status.MET:
        return assessment

    limits = () if is_provided(requirement_id, cluster) else qualifiers(requirement_id, cluster)
    all_caveats = cluster.gaps.caveats
    if cluster.described is not None and FROM_FILES in limits:
        all_caveats += cluster.described.gaps.caveats
    caveats = [caveat for caveat in all_caveats if requirement_id in caveat.requirements]
    if not caveats:
        return replace(assessment, qualifiers=limits)
    return _because_of(max(caveats, key=lambda caveat: caveat.blocks_pull_request))


def _because_of(caveat: Caveat) -> Assessment:
    values = {"reason": caveat.reason, "advice": caveat.advice}
    hint = "advice" if caveat.advice else "review"
    return Assessment(Status.UNKNOWN, "unresolved", values, hint, caveat)


def _prove_from_values(requirement_id: RequirementId, cluster: Cluster) -> Assessment:
    if lacks_brokers(requirement_id, cluster):
        return _unknown("no-brokers", hint=general_hint(cluster))
    if unread := cluster.unread_values:
        return _unresolved(cluster, unread.reason)
    if is_provided(requirement_id, cluster):
        return _met("provided", platform=platform_of(cluster).title)

    proof = _PROOFS[requirement_id]
    try:
        return proof(cluster)
    except Undecided as undecided:
        return _unresolved(cluster, undecided.value.reason)


def _met(evidence: str, **values: EvidenceValue) -> Assessment:
    return Assessment(Status.MET, evidence, values)


def _unknown(evidence: str, *, hint: str, **values: EvidenceValue) -> Assessment:
    return Assessment(Status.UNKNOWN, evidence, values, hint)


def _unresolved(cluster: Cluster, reason: Reason) -> Assessment:
    """Return the status of a requirement that depends on an unknown value."""
    return _unknown("unresolved", hint=general_hint(cluster), reason=cluster.gaps.explained(reason))


def _assert_not(is_violated: bool) -> None:
    if is_violated:
        raise UnreportedViolationError


def _assert_none_false(conditions: Iterable[Value[bool]]) -> None:
    """Raise UnreportedViolationError if a condition is false. Unknown ones are tolerated."""
    for condition in conditions:
        _assert_not(condition.is_false)


def _assert_at_least(count: Value[int], minimum: int) -> None:
    """Raise UnreportedViolationError if a count is too low. An unknown one is tolerated."""
    _assert_not(count.is_known and count.data < minimum)


def _need_all(values: Iterable[Value[object]]) -> None:
    """Raise Undecided for the first value that is not known."""
    for value in values:
        value.need()


def _prove_quorum(cluster: Cluster) -> Assessment:
    """Prove that the cluster has three brokers and three voters."""
    _assert_not(running_cluster.has_active_controller(cluster).is_false)
    voters = quorum(cluster)
    if voters is not None:
        _assert_at_least(voters.size, _MIN_NODES)
    if not brokers(cluster):
        return _unknown("no-brokers", hint=general_hint(cluster))
    proven_brokers = nodes.proven_broker_count(cluster)
    _assert_at_least(proven_brokers, _MIN_NODES)

    if voters is not None and (assessment := _quorum_of_one_file(proven_brokers, voters)):
        return replace(assessment, hint=general_hint(cluster))
    broker_count = proven_brokers.need()
    shown_brokers = _broker_evidence(cluster, broker_count)
    if voters is not None:
        voters.size.need()

    if cluster.running is not None and cluster.running.zookeeper_error:
        raise Undecided(cluster.running.zookeeper_error)
    if cluster.managed is not None:
        platform = platform_of(cluster).title
        if cluster.source.outputs and not cluster.managed.brokers.is_known:
            return _met("min-brokers-of-platform", platform=platform, brokers=broker_count)
        return _met("brokers-of-platform", platform=platform, brokers=shown_brokers)

    if cluster.running is not None:
        current_quorum = running_losses.quorum_left(cluster, frozenset())
        if current_quorum.is_unknown:
            raise Undecided(current_quorum.reason)

    if voters is None:
        return _unknown("no-quorum", hint=general_hint(cluster))
    return _met("brokers-and-voters", brokers=shown_brokers, voters=_voter_evidence(voters))


def _quorum_of_one_file(broker_count: Value[int], voters: Quorum) -> Assessment | None:
    """Return the status of a lone file with what it shows of the voters, or else None."""
    if not broker_count.reason.find("quorum.one-file"):
        return None
    values: dict[str, EvidenceValue] = {}
    if voters.size.is_known:
        values["voters"] = voters.size.data
        evidence = "one-file-zookeeper" if voters.kind == "zookeeper" else "one-file-controllers"
    elif voters.size.reason.find("quorum.one-zookeeper-address"):
        evidence = "one-file-zookeeper-address"
    elif voters.kind == "kraft-dynamic":
        evidence = "one-file-dynamic-quorum"
    else:
        return None
    return Assessment(Status.UNKNOWN, evidence, values)


def _broker_evidence(cluster: Cluster, count: int) -> Reason:
    """Return the number of brokers, and how many are up if one is known not to be."""
    statuses = [running_cluster.broker_status(broker) for broker in brokers(cluster)]
    if set(statuses) <= {"up", "unknown"}:
        return phrase("count.broker", count=count)
    return phrase("state.brokers-up", up=statuses.count("up"), count=count)


def _voter_evidence(voters: Quorum) -> Reason:
    """Return the number of voters, and how many are in sync if one is down or behind."""
    count = voters.size.need()
    if voters.kind == "zookeeper":
        return phrase("count.zookeeper-server", count=count)
    if voters.kind == "kraft-running":
        members = running_cluster.voters(voters.cluster)
        in_sync = sum(map(running_cluster.is_following, members))
        if in_sync < count:
            return phrase("quorum.controllers-in-sync", in_sync=in_sync, count=count)
    return phrase("count.controller", count=count)


def _prove_zones(cluster: Cluster) -> Assessment:
    """Prove that every broker has a rack, and that the cluster survives the loss of a zone."""
    if racks.spreads_itself(cluster):
        if cluster.described is not None:
            return _prove("zones", cluster.described)
        racks.zone_count(cluster).need()  # Its racks need not be zones, so no rule checks them.
    _assert_no_zone_violation(cluster)

    racks.brokers_without_rack(cluster).need()
    in_files = cluster.described or cluster
    if assessment := _with_racks_from_other_label(in_files):
        return assessment
    if assessment := _prove_scheduled_zones(cluster):
        return assessment

    zone_count = racks.zone_count(cluster).need()
    _need_separate_machines(cluster)
    if any(broker.machine for broker in brokers(cluster)):
        racks.need_racks_by_zone(cluster)
        _need_three_voters(cluster)
    if assessment := _with_racks_on_one_machine(in_files):
        return assessment
    return _proven_zones(cluster, zone_count)


def _proven_zones(cluster: Cluster, zone_count: int) -> Assessment:
    if zone_count == 2:
        return _met("two-safe-zones")

    names = racks.possible_zones(brokers(cluster)).or_else(())
    has_zone_names = cluster.managed is None or cluster.running is not None
    is_indexed = any("[" in name for name in names)  # an item of a region's list of zones
    if has_zone_names and len(names) == zone_count and not is_indexed:
        return _met("zone-names", count=zone_count, zones=names)
    return _met("zone-count", count=zone_count)


def _assert_no_zone_violation(cluster: Cluster) -> None:
    zone_count = racks.zone_count(cluster).or_else(None)
    brokers_without_rack = racks.brokers_without_rack(cluster).or_else(0)
    voters = quorum(cluster)

    _assert_not(nodes.has_one_broker(cluster))
    _assert_not(racks.is_on_one_machine(cluster))
    _assert_not(brokers_without_rack > 0)
    _assert_not(zone_count == 1)
    _assert_not(zone_count == 2 and not two_zones_suffice(cluster))
    if voters is not None:
        _assert_not(failure_outcomes.is_concentrated(voters))
    for topic in used_topics(cluster):
        _assert_not(failure_outcomes.spreads_over_zones(topic).is_false)
    for topic in failure_outcomes.topics_surviving_broker_loss(cluster):
        _assert_not(failure_outcomes.writes_survive_zone_loss(topic).is_false)


def _need_separate_machines(cluster: Cluster) -> None:
    """Stop unless the machines of a Compose file's brokers are known. Racks do not prove them."""
    members = brokers(cluster)
    files = {broker.anchor.path for broker in members}
    machines = {broker.host.data for broker in members if broker.host.is_known}
    is_one_project = platform_of(cluster).is_single_host and len(files) == 1
    if not is_one_project or len(machines) >= racks.REQUIRED_ZONES:
        return
    racks.host_count(cluster).need()  # An unknown machine is the more useful reason.
    raise Undecided(phrase("placement.few-machines"))


def _need_three_voters(cluster: Cluster) -> None:
    """Stop unless the requirement `quorum` is met."""
    voters = quorum(cluster)
    broker_count = nodes.proven_broker_count(cluster).need()
    if voters is None or min(voters.size.need(), broker_count) < _MIN_NODES:
        raise Undecided(phrase("machine.few-voters"))


def _with_racks_on_one_machine(cluster: Cluster) -> Assessment | None:
    """Return the status if brokers of different racks share a machine, or else None."""
    for group in racks.brokers_sharing_addresses(cluster):
        if len({racks.rack(broker).get() for broker in group}) > 1:
            sharing = tuple(broker.name for broker in group)
            return _unknown("racks-share-machine", hint="rack-per-machine", names=sharing)
    return None


def _with_racks_from_other_label(cluster: Cluster) -> Assessment | None:
    """Return the status if the racks come from another label than the zone, or else None."""
    for broker in brokers(cluster):
        label = broker.zone_placement.rack_label.get()
        if label and not racks.reads_rack_from_zone(broker):
            return _unknown("rack-is-no-zone", hint="declare", label=label)
    return None


def _prove_scheduled_zones(cluster: Cluster) -> Assessment | None:
    """Return the status if a scheduler chooses the zones; None if each broker has a fixed one."""
    if not platform_of(cluster).has_scheduler:
        return None

    movable = [broker for broker in brokers(cluster) if not _has_fixed_zone(broker)]
    if not movable:
        return None
    nodes.process_count(movable).need()
    if not racks.are_spread(movable):
        return _without_spread(cluster, movable)

    for broker in brokers(cluster):
        if not racks.reads_rack_from_zone(broker):
            return _unknown("rack-may-differ", hint="declare")
    return _met("spread-over-zones")


def _without_spread(cluster: Cluster, movable: Iterable[Node]) -> Assessment:
    """Return why the brokers are not known to be spread over zones."""
    for broker in movable:
        if origin := racks.spread_over_both_roles(broker):
            hint = "spread-by-role" if cluster.platform == "strimzi" else "spread-brokers"
            return _unknown("spread-over-both-roles", hint=hint, path=origin.path, line=origin.line)
        if broker.zone_placement.is_spread.is_unknown:
            return _unresolved(cluster, broker.zone_placement.is_spread.reason)
    return _unknown("spread-not-required", hint="spread")


def _has_fixed_zone(broker: Node) -> bool:
    allowed_zones = racks.allowed_zones(broker).get() or ()
    return len(allowed_zones) == 1 or broker.host.is_known


def _prove_replication(cluster: Cluster) -> Assessment:
    """Prove that every topic has at least two replicas."""
    topics = _relevant_topics(cluster)
    if not topics:
        return _unknown("no-topics", hint=general_hint(cluster))
    for topic in topics:
        _assert_at_least(replication_factor(topic), _MIN_REPLICAS)

    _need_all(failure_outcomes.unseen_topics(cluster))
    factors: set[int] = set()
    for topic in topics:
        factors.update(_possible_replication_factors(topic))
    if assessment := _too_few_brokers(cluster, topics):
        return assessment
    if len(factors) == 1:
        return _met("lowest-replication", replicas=min(factors))
    return _met("lowest-replication-of-several", replicas=min(factors))


def _possible_replication_factors(topic: Topic) -> set[int]:
    """Return the factor, or the platform's default for each number of zones. Raises Undecided."""
    replicas = replication_factor(topic)
    if topic.cluster.source.outputs:  # What outputs omit is unknown, never a default.
        return {replicas.need()}
    defaults = defaults_by_zones(platform_of(topic.cluster), replicas.reason)
    return set(map(int, defaults)) or {replicas.need()}


def _too_few_brokers(cluster: Cluster, topics: Iterable[Topic]) -> Assessment | None:
    """Return the status if a topic asks for more replicas than Kafka can place, or else None."""
    count = nodes.shown_broker_count(cluster)
    if not count.is_known or count.data == 0:  # A stopped cluster does not show its size.
        return None
    for topic in topics:
        replicas = min(_possible_replication_factors(topic))
        if replicas > count.data and not topic.placement.is_known:
            shown = phrase("count.broker", count=count.data)
            return _unknown("too-few-brokers", hint="add-brokers", replicas=replicas, brokers=shown)
    return None


class _Durability(NamedTuple):
    """The replica counts of a topic. The weakest sorts first."""

    min_isr: int
    replicas: int


def _prove_min_isr(cluster: Cluster) -> Assessment:
    """Prove that every topic has the required `min.insync.replicas`, and a spare replica."""
    topics = _relevant_topics(cluster)
    if not topics:
        return _unknown("no-topics", hint=general_hint(cluster))
    required = cluster.configured.required_min_isr
    for topic in topics:
        # An unknown setting is given the most favourable value.
        in_sync_replicas = min_isr(topic).or_else(required)
        _assert_not(in_sync_replicas < required)
        _assert_at_least(replication_factor(topic), in_sync_replicas + 1)

    _need_all(failure_outcomes.unseen_topics(cluster))
    weakest = min(_durability(topic) for topic in topics)
    if assessment := _too_few_brokers(cluster, topics):
        return assessment
    return _met("min-isr-with-spare", least=weakest.min_isr, replicas=weakest.replicas)


def _durability(topic: Topic) -> _Durability:
    return _Durability(min_isr(topic).need(), replication_factor(topic).need())


def _relevant_topics(cluster: Cluster) -> list[Topic]:
    """Return the topics whose replication the user controls, with the defaults of each broker."""
    relevant = []
    for topic in (*used_topics(cluster), *mirrored_topics(cluster)):
        for variant in (topic, *broker_variants(topic)):
            if not _has_implicit_replication(variant):
                relevant.append(variant)
    return relevant


def _has_implicit_replication(topic: Topic) -> bool:
    if topic.kind != "internal":
        return False
    if topic.cluster.source.outputs and replication_factor(topic).is_unknown:
        return True  # Outputs state one replication factor for the cluster.
    return is_undocumented_default(replication_factor(topic).reason)


def _prove_tls(cluster: Cluster) -> Assessment:
    """Prove that all reachable listeners, and the connections to controllers, use TLS."""
    listeners_use_tls = []
    exempt = set()
    for listener in all_listeners(cluster):
        is_private = serves_only_its_node(listener)
        if not (is_private.is_true or is_exempt_loopback(listener)):
            listeners_use_tls.append(any_of([uses_tls(listener), is_private]))
        elif not uses_tls(listener).is_true:
            exempt.add(listener.name)
    unencrypted = [unencrypted_controller_listeners(broker) for broker in brokers(cluster)]

    for names in unencrypted:
        _assert_not(bool(names.or_else(())))
    _assert_none_false(listeners_use_tls)

    _need_all(listeners_use_tls)
    _need_all(unencrypted)
    if not listeners_use_tls:
        return _unknown("no-listeners", hint=general_hint(cluster))
    if exempt:
        return _met("encrypted-except", exempt=tuple(sorted(exempt)))
    return _met("encrypted")


def _prove_authentication(cluster: Cluster) -> Assessment:
    """Prove that the brokers' listeners authenticate, except those for controllers."""
    reachable = []
    for broker in brokers(cluster):
        for listener in listeners(broker):
            if not must_authenticate(listener).is_false:
                reachable.append(listener)
    if not reachable:
        return _unknown("no-listeners", hint=general_hint(cluster))

    conditions = []
    for listener in reachable:
        verifies_tokens = negate(accepts_unsigned_tokens(listener))
        authenticates = all_of([requires_authentication(listener), verifies_tokens])
        conditions.append(any_of([authenticates, listener.is_controller]))
    _assert_none_false(conditions)
    _need_all(conditions)

    for_clients = [listener for listener in reachable if not listener.is_client.is_false]
    shown = for_clients or reachable
    methods = tuple(sorted({_authentication_method(listener) for listener in shown}))
    if exempt := _anonymous_loopback_listeners(cluster):
        return _met("authenticated-except", methods=methods, exempt=exempt)
    return _met("authenticated", methods=methods)


def _anonymous_loopback_listeners(cluster: Cluster) -> tuple[str, ...]:
    """Return the names of the exempt broker listeners that may need no credentials."""
    names = set()
    for broker in brokers(cluster):
        for listener in listeners(broker):
            if listener.is_controller.is_true or not is_exempt_loopback(listener):
                continue
            if not requires_authentication(listener).is_true:
                names.add(listener.name)
    return tuple(sorted(names))


def _authentication_method(listener: Listener) -> str:
    if listener.protocol.or_else(None) == "SSL":
        return "mTLS"
    if listener.node.cluster.managed and "IAM" in listener.name:
        return "IAM"
    return "SASL"


def _prove_acls(cluster: Cluster) -> Assessment:
    """Prove that IAM or an authorizer denies access by default."""
    is_iam_only = authenticates_only_by_iam(cluster)
    if is_iam_only.is_true:
        return _met("iam-only")

    serving = nodes.serving_brokers(cluster)
    has_authorizer = _all_have_authorizer(cluster, serving)
    # The active controller authorizes the changes that brokers forward to it.
    controllers = filter(authorization.sets_allow_everyone, nodes.dedicated_controllers(cluster))
    deciding = (*serving, *controllers)
    allows_everyone = any_of(map(authorization.allows_everyone, deciding))
    denies_by_default = any_of([negate(allows_everyone), is_iam_only])
    has_anonymous_super_user = any_of(map(authorization.serves_anonymous_super_user, serving))
    conditions = [has_authorizer, denies_by_default, negate(has_anonymous_super_user)]

    _assert_none_false(conditions)
    _assert_not(anonymous_bypasses_acls(cluster))
    for acl in cluster.acls:
        _assert_not(authorization.opens_cluster_to_all(acl).is_true)
    for node in cluster.nodes:
        _assert_not(lacks_working_authorizer(node))

    if cluster.running and any(map(authorization.hides_allow_everyone, deciding)):
        return _unknown("default-hidden", hint=_hidden_default_hint(cluster))
    _need_all(conditions)
    if running_cluster.has_state(cluster) and cluster.gaps.unknown_acls_reason:
        raise Undecided(cluster.gaps.unknown_acls_reason)
    return (
        _with_unknown_authorizer(cluster) or _with_only_super_users(cluster) or _met("authorizer")
    )


def _with_only_super_users(cluster: Cluster) -> Assessment | None:
    """Return the status if every client that can authenticate is a super user, or else None."""
    unrestricted = unrestricted_listeners(cluster)
    if not unrestricted:
        return None
    origins = client_names(unrestricted[0]).origins
    origin = next((origin for origin in origins if origin.line), None)
    if origin is None:
        return _unknown("only-super-users", hint="client-users")
    return _unknown("only-super-users-at", hint="client-users", path=origin.path, line=origin.line)


def _with_unknown_authorizer(cluster: Cluster) -> Assessment | None:
    """Return the status if a node's authorizer may allow access by default, or else None."""
    for node in nodes.kafka_nodes(cluster):
        class_name = authorization.authorizer(node)
        if class_name.or_else("") in ("", *authorization.DENYING_AUTHORIZERS):
            continue
        origin = class_name.origins[0] if class_name.origins else node.anchor
        if not origin.line:
            return _unknown("other-authorizer", hint="authorizer")
        return _unknown(
            "other-authorizer-at", hint="authorizer", path=origin.path, line=origin.line
        )
    return None


def _hidden_default_hint(cluster: Cluster) -> str:
    has_files = cluster.described is not None
    if cluster.managed:
        # The default of a platform may be true, so the setting must stay there.
        return "not-reported" if has_files else "against"
    return "remove-setting" if has_files else "against-or-remove"


def _all_have_authorizer(cluster: Cluster, serving: Sequence[Node]) -> Value[bool]:
    conditions = [authorization.is_authorizing(cluster)]
    for broker in serving:
        has_authorizer = authorization.has_authorizer(broker)
        if cluster.running is not None and not has_authorizer.is_known:
            continue  # A running cluster shows its authorizer even if brokers hide their settings.
        conditions.append(has_authorizer)
    return all_of(conditions)


def _prove_storage(cluster: Cluster) -> Assessment:
    """Prove that Kafka's log directories and ZooKeeper's data are persistent."""
    with_zookeeper = list(data_directories.all_directories(cluster))
    directories = [directory for directory in with_zookeeper if directory.node.software == "kafka"]

    if cluster.running is not None:
        for directory in directories:
            _assert_not(data_directories.is_temporary(directory).is_true)
        return _prove_from_files("storage", cluster, without_files="storage-hidden")

    if not directories:
        raise Undecided(phrase("unknown.log-dirs-missing"))
    conditions = [data_directories.is_persistent(directory) for directory in with_zookeeper]
    _assert_none_false(conditions)
    _need_all(conditions)
    for directory in directories:
        if directory.node.pod is not None:  # The scheduler may put two brokers on one host.
            shared_with(directory).need()

    paths = []
    for directory in directories:
        path = data_directories.shown_path(directory) or phrase(
            "subject.generated", subject=directory.name
        )
        if path not in paths:
            paths.append(path)
    kinds = {data_directories.storage_kind(directory).need() for directory in directories}
    return _met("on-volume" if "volume" in kinds else "on-disk", paths=tuple(paths))


def _prove_monitoring(cluster: Cluster) -> Assessment:
    """Prove that every required signal has a working alert."""
    if cluster.configured.declares_monitoring and not is_monitored(cluster):
        # No rule reports what the declaration answers.
        return _unknown("unresolved", hint="alerts", reason=phrase("monitoring.incomplete"))
    _assert_not(has_metrics_pipeline(cluster).is_false)
    if not cluster.monitoring.alerts:
        if cluster.running is not None:
            return _prove_from_files("monitoring", cluster, without_files="alerts-hidden")
        if unread := cluster.monitoring.unread_alerts_reason:
            reason = phrase("monitoring.maybe-elsewhere", reason=unread)
            return _unknown("unresolved", hint="alerts", reason=reason)
        evidence = "no-alerts" if has_partition_metrics(cluster) else "no-lag-alert"
        return _unknown(evidence, hint="alerts")

    has_alert_by_signal = working_alerts(cluster)
    _assert_none_false(has_alert_by_signal.values())

    signal_names = []
    for signal, has_alert in has_alert_by_signal.items():
        if has_alert.is_absent:
            return _unknown("unresolved", hint="alerts", reason=phrase("unknown.not-set"))
        if has_alert.is_unknown:
            may_be_elsewhere = has_alert.reason == cluster.monitoring.unknown_alerts_reason
            hint = "alerts" if may_be_elsewhere else "alert-chain"
            return _unknown("unresolved", hint=hint, reason=has_alert.reason)
        signal_names.append(phrase(f"signal.{signal.replace(' ', '-')}"))
    return _met("alerts", signals=tuple(signal_names))


def _prove_from_files(
    requirement_id: RequirementId, cluster: Cluster, without_files: str
) -> Assessment:
    """Prove a requirement that a running cluster does not show, from the files that describe it.

    `without_files` is the key of the evidence if the user gave no files.
    """
    if cluster.described is None:
        return _unknown(without_files, hint="against")
    return _prove(requirement_id, cluster.described)


_PROOFS: Mapping[RequirementId, Callable[[Cluster], Assessment]] = {
    "quorum": _prove_quorum,
    "zones": _prove_zones,
    "replication": _prove_replication,
    "min-isr": _prove_min_isr,
    "tls": _prove_tls,
    "authentication": _prove_authentication,
    "acls": _prove_acls,
    "storage": _prove_storage,
    "monitoring": _prove_monitoring,
}
