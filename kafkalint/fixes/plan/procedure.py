"""The steps of a plan. Their order and wording are in `README.md.jinja`."""

import math
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Literal, NamedTuple

from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.requirement_ids import RequirementId
from kafkalint.engine.findings import Finding
from kafkalint.engine.requirements import Checklist, Status
from kafkalint.fixes.plan.growth import Growth, plan_growth
from kafkalint.fixes.plan.placement import REPLICATION_FACTOR, Move, Placement, place
from kafkalint.knowledge.platforms import PlatformName
from kafkalint.model import Cluster, Partition, Topic
from kafkalint.model.facts.availability.running_losses import enforced_min_isr
from kafkalint.model.facts.failure_formulas import ZoneSpread, writes_continue
from kafkalint.model.facts.health.running_cluster import uses_eligible_replicas
from kafkalint.model.facts.nodes import broker_id, brokers
from kafkalint.model.facts.racks import zone
from kafkalint.model.facts.settings import effective
from kafkalint.model.facts.storage.retention import LEGAL_NAME
from kafkalint.model.facts.topics import (
    INTERNAL,
    is_set_for_all_brokers,
    min_isr,
    min_isr_key,
    replication_factor,
    replication_key,
    used_topics,
)

# Our choices: they bound the extra load of one batch, and the work lost if it is rolled back.
BATCH_PARTITIONS = 200
BATCH_BYTES = 100 * 1024**3
_MANUAL_REQUIREMENTS: tuple[RequirementId, ...] = (
    "quorum",
    "zones",
    "tls",
    "authentication",
    "acls",
    "monitoring",
    "storage",
)
_UNCLEAN_RULE = "unclean-leader-election-enabled"
_FEW_BROKERS_RULE = "broker-count-below-three"
_OUTAGE_PROBLEMS = ("broker-down", "no-active-controller", "quorum-voter-behind/disconnected")
_LOOPBACK_PROBLEMS = (
    "quorum-config-invalid/controller-advertises-localhost",
    "quorum-config-invalid/quorum-stores-localhost",
)
_ZONE_PROBLEMS = ("cannot-lose-one-zone/writes-stop", "topic-replicas-not-rack-spread")
_VOTER_PLACEMENT_PROBLEMS = ("cannot-lose-one-zone/quorum-lost", "quorum-shared-failure-domain")
_REPLICATION_PROBLEMS = (
    "cannot-lose-one-broker/writes-stop",
    "internal-topic-durability",
    "min-isr-blocks-writes",
    "min-isr-too-low",
    "replication-factor-below-three",
    "replication-factor-below-two",
)

MIN_ISR = "min.insync.replicas"
UNCLEAN = "unclean.leader.election.enable"


@dataclass(frozen=True)
class Batch:
    """Moves that run at the same time; `number` is zero-padded, so that files sort by it.

    A batch that moves replicas off a broker that is down cannot be throttled: the tool would
    configure that broker too, and time out (ReassignPartitionsCommand.executeAssignment).
    """

    number: str
    moves: list[Move]
    is_throttled: bool

    @property
    def copies(self) -> int:
        """The number of new replicas."""
        return sum(len(move.added) for move in self.moves)

    @property
    def size(self) -> int:
        """The bytes to copy, excluding partitions of unknown size."""
        return sum((move.size or 0) * len(move.added) for move in self.moves)

    def minutes(self, throttle: int) -> int:
        """Return how long the busiest broker sends or receives, at `throttle` bytes per second."""
        traffic: Counter[tuple[str, int]] = Counter()
        for move in self.moves:
            for broker in move.added:
                traffic["out", move.partition.leader] += move.size or 0
                traffic["in", broker] += move.size or 0
        return max(1, math.ceil(max(traffic.values()) / throttle / 60))


@dataclass(frozen=True)
class SettingChange:
    """A change of a setting on some topics, or of the cluster default if there are none."""

    key: str
    old: Setting
    new: Setting
    topics: tuple[str, ...] = ()
    is_in_files: bool = False


@dataclass(frozen=True)
class Plan:
    """Everything that a plan changes.

    Attributes:
        declared: The topics that a tool manages from files, by name.
        lowered: The changes before the first batch.
        final: The changes after the last batch.
        unclean: The changes that disable unclean leader election.
        defaults: The broker settings to change manually.
        unmet: The requirements that need manual steps, by id, with their findings.
        incomplete: Why partitions may be missing from the plan, or "".
        postponed: The findings that are left to the next plan.
        uncovered: The other findings that the steps may leave unresolved.
    """

    cluster: Cluster
    platform: Literal[PlatformName, ""]
    placement: Placement
    batches: list[Batch]
    topics: list[TopicPlan]
    declared: Mapping[str, Topic]
    lowered: list[SettingChange]
    final: list[SettingChange]
    unclean: list[SettingChange]
    defaults: Mapping[str, int]
    unmet: Mapping[str, list[Finding]]
    unknown: list[str]
    incomplete: Reason
    growth: Growth
    postponed: Sequence[Finding] = ()
    uncovered: Sequence[Finding] = ()


def build(cluster: Cluster, checklist: Checklist, findings: Sequence[Finding]) -> Plan:
    """Return the plan for a running cluster with these statuses and high or critical findings."""
    placement = place(cluster)
    platform = _platform(cluster)
    declared = _topics_managed_from_files(cluster)
    incomplete = _incomplete_reason(cluster)

    durability = _plan_durability(cluster, placement, is_complete=not incomplete)
    if not platform:
        durability = _with_dynamic_min_isr(durability, cluster)
    topics = durability.topics
    before_moves = ((topic.name, topic.before, topic.during) for topic in topics)
    after_moves = ((topic.name, topic.during, topic.after) for topic in topics)

    internal_defaults = _internal_topic_defaults(cluster, placement)
    elections = _plan_elections(cluster, findings, declared, can_alter_brokers=not platform)
    unmet = _unmet_requirements(checklist, findings)
    quorum_rules = {finding.rule.id for finding in unmet.get("quorum", ())}
    growth = plan_growth(
        cluster,
        lacks_brokers=_FEW_BROKERS_RULE in quorum_rules,
        lacks_voters=bool(quorum_rules - {_FEW_BROKERS_RULE}),
        is_operated=bool(platform),
    )
    plan = Plan(
        cluster,
        platform,
        placement,
        _batches(placement),
        topics,
        declared,
        lowered=list(_grouped(MIN_ISR, before_moves, declared)),
        final=[*_grouped(MIN_ISR, after_moves, declared), *durability.dynamic_defaults],
        unclean=elections.changes,
        defaults=durability.manual_defaults | internal_defaults | elections.manual_defaults,
        unmet=unmet,
        unknown=[name for name, result in checklist.items() if result.status is Status.UNKNOWN],
        incomplete=incomplete,
        growth=growth,
    )
    if growth.precedes_topics:
        plan = _without_topic_steps(plan)
    fixes_defaults = durability.fixes_defaults
    if growth.last_step:
        plan = replace(plan, defaults={})
        fixes_defaults = fixes_defaults and bool(plan.final) and not durability.manual_defaults

    return _with_remaining_findings(plan, findings, fixes_defaults=fixes_defaults)


def _with_remaining_findings(
    plan: Plan, findings: Sequence[Finding], *, fixes_defaults: bool
) -> Plan:
    coverage = _Coverage(plan, fixes_defaults=fixes_defaults)
    remaining = [finding for finding in findings if not coverage.has(finding)]
    return replace(
        plan,
        postponed=[finding for finding in remaining if coverage.postpones(finding)],
        uncovered=[finding for finding in remaining if not coverage.postpones(finding)],
    )


def _without_topic_steps(plan: Plan) -> Plan:
    placement = replace(plan.placement, moves=[])
    return replace(
        plan, placement=placement, batches=[], topics=[], lowered=[], final=[], unclean=[]
    )


def _topics_managed_from_files(cluster: Cluster) -> dict[str, Topic]:
    if cluster.described is None:
        return {}
    return {topic.name: topic for topic in cluster.described.declared_topics if topic.manager}


def _incomplete_reason(cluster: Cluster) -> Reason:
    if cluster.running is None:  # The AWS API shows no replicas.
        return phrase("unknown.brokers")
    if cluster.running.zookeeper_error:
        return cluster.running.zookeeper_error
    if reason := cluster.gaps.unknown_nodes_reason or cluster.gaps.unknown_topics_reason:
        return reason
    for topic in cluster.declared_topics:
        if topic.placement.is_unknown:
            return topic.placement.reason
    return NO_REASON


@dataclass(frozen=True)
class _DurabilitySteps:
    """The changes of the min ISR of existing topics, and of the defaults for future ones.

    Attributes:
        manual_defaults: The broker settings to change manually.
        fixes_defaults: Whether defaults have to change, and the plan changes all of them.
        dynamic_defaults: The broker settings that kafka-configs.sh changes.
    """

    topics: list[TopicPlan]
    manual_defaults: dict[str, int]
    fixes_defaults: bool
    dynamic_defaults: tuple[SettingChange, ...] = ()


def _plan_durability(
    cluster: Cluster, placement: Placement, *, is_complete: bool
) -> _DurabilitySteps:
    topics = _topic_plans(cluster, placement)
    defaults = broker_defaults(cluster) if placement.has_enough_brokers else {}
    if MIN_ISR not in defaults:
        return _DurabilitySteps(topics, defaults, fixes_defaults=bool(defaults))

    # Existing topics inherit the new default too, unless they set their own min ISR.
    if not is_complete or not all(topic.is_ready or topic.after.is_set for topic in topics):
        del defaults[MIN_ISR]
        return _DurabilitySteps(topics, defaults, fixes_defaults=False)

    topics = [_keeping_higher_min_isr(topic, defaults[MIN_ISR]) for topic in topics]
    return _DurabilitySteps(topics, defaults, fixes_defaults=True)


def _keeping_higher_min_isr(topic: TopicPlan, new_default: int) -> TopicPlan:
    """Set the min ISR on the topic if a lower default would weaken it."""
    if topic.after.value > new_default:
        return replace(topic, after=Setting(topic.after.value))
    return topic


def _with_dynamic_min_isr(steps: _DurabilitySteps, cluster: Cluster) -> _DurabilitySteps:
    """Change the default min ISR by a command, if no restart would apply it."""
    # Before Kafka 3.7, a higher default stops writes to new topics that have too few replicas.
    is_only_default = list(steps.manual_defaults) == [MIN_ISR]
    ignores_files = MIN_ISR in steps.manual_defaults and uses_eligible_replicas(cluster)
    if not (is_only_default or ignores_files):
        return steps
    old = _dynamic_default(cluster, MIN_ISR)
    if old is None:
        return steps

    new = Setting(steps.manual_defaults[MIN_ISR])
    inherited = Setting(old.value, is_set=False)
    topics = []
    for topic in steps.topics:
        follows_default = topic.during == inherited and topic.after == new
        topics.append(replace(topic, after=inherited) if follows_default else topic)
    change = SettingChange(MIN_ISR, old, new)
    in_files = {} if is_only_default else steps.manual_defaults
    return replace(steps, topics=topics, manual_defaults=in_files, dynamic_defaults=(change,))


class _ElectionSteps(NamedTuple):
    """The changes that disable unclean leader election, by commands and manually."""

    changes: list[SettingChange]
    manual_defaults: dict[str, int]


def _plan_elections(
    cluster: Cluster,
    findings: Sequence[Finding],
    declared: Mapping[str, Topic],
    *,
    can_alter_brokers: bool,
) -> _ElectionSteps:
    exposed: list[Topic] = []
    for finding in findings:
        if finding.rule.id == _UNCLEAN_RULE and finding.source_cluster is not cluster.described:
            exposed += finding.entities("topic")

    enabled = Setting(True)
    disabled = Setting(False)
    overriding = sorted(topic.name for topic in exposed if UNCLEAN in topic.settings)
    changes = list(_grouped(UNCLEAN, ((name, enabled, disabled) for name in overriding), declared))
    manual_defaults: dict[str, int] = {}
    is_enabled_by_default = len(overriding) < len(exposed)
    if is_enabled_by_default:
        if can_alter_brokers and (old := _dynamic_default(cluster, UNCLEAN)):
            changes.append(SettingChange(UNCLEAN, old, disabled))
        elif not any(UNCLEAN in node.changed for node in brokers(cluster)):
            manual_defaults[UNCLEAN] = False
    return _ElectionSteps(changes, manual_defaults)


def _unmet_requirements(
    checklist: Checklist, findings: Sequence[Finding]
) -> dict[str, list[Finding]]:
    """Return the findings of each violated requirement that needs manual steps."""
    unmet: dict[str, list[Finding]] = {}
    for name, result in checklist.items():
        if name not in _MANUAL_REQUIREMENTS or result.status is not Status.NOT_MET:
            continue
        violations = [finding for finding in findings if name in finding.requirements]
        manual = [finding for finding in violations if _needs_manual_step(finding, name)]
        if manual or not violations:  # Its findings may be suppressed.
            unmet[name] = manual
    return unmet


def _needs_manual_step(finding: Finding, name: RequirementId) -> bool:
    """Return whether the requirement's manual step resolves a finding, and no other step does."""
    if finding.matches(_VOTER_PLACEMENT_PROBLEMS):
        return False
    if name == "storage":  # A pod or container may lose its data as soon as it stops.
        return finding.rule.id == "log-dirs-in-tmp"
    if name == "zones":
        return "quorum" not in finding.requirements and not finding.matches(_ZONE_PROBLEMS)
    return finding.rule.id != "no-active-controller"


class _Coverage:
    """The problems that the steps of a plan are known to resolve."""

    def __init__(self, plan: Plan, *, fixes_defaults: bool) -> None:
        self._plan = plan
        self._fixes_defaults = fixes_defaults
        self._manual_problems: set[str] = set()
        for findings in plan.unmet.values():
            self._manual_problems.update(finding.name for finding in findings)

        ready = {topic.name for topic in plan.topics if topic.is_ready and topic.after.value}
        for partitions in plan.placement.deferred.values():
            ready.difference_update(name for name, _ in partitions)
        self._replicated = ready
        self._spread = ready & {topic.name for topic in plan.topics if topic.survives_zone}

    def has(self, finding: Finding) -> bool:
        """Return whether a finding has a manual step, or is resolved for all of its topics."""
        if finding.matches(_OUTAGE_PROBLEMS):
            return self._plan.growth.last_step == "outage"
        if finding.matches(_LOOPBACK_PROBLEMS):
            return bool(self._plan.growth.addresses)
        if finding.name in self._manual_problems:
            return self._has_manual_step(finding)
        if finding.source_cluster is self._plan.cluster.described:
            return False  # Commands do not change the files.
        topics = finding.entities("topic") or self._plan.cluster.declared_topics
        if finding.rule.id == _UNCLEAN_RULE:
            return self._disables_unclean_elections(topics)
        if finding.matches(_ZONE_PROBLEMS):
            return self._fixes_replicas(topics, self._spread)
        if finding.matches(_REPLICATION_PROBLEMS):
            return self._fixes_replicas(topics, self._replicated)
        return False

    def postpones(self, finding: Finding) -> bool:
        """Return whether a new plan follows, and plans have steps for such a finding."""
        if not self._plan.growth.last_step:
            return False
        planned = (_UNCLEAN_RULE, *_LOOPBACK_PROBLEMS, *_ZONE_PROBLEMS, *_REPLICATION_PROBLEMS)
        return finding.name in self._manual_problems or finding.matches(planned)

    def _has_manual_step(self, finding: Finding) -> bool:
        last_step = self._plan.growth.last_step
        if last_step == "brokers":
            return finding.rule.id == _FEW_BROKERS_RULE
        if last_step in ("voters", "quorum"):
            return "quorum" in finding.requirements
        return not last_step

    def _disables_unclean_elections(self, topics: Iterable[Topic]) -> bool:
        changes = self._plan.unclean
        disabled = {name for change in changes for name in change.topics}
        has_dynamic_default = any(not change.topics for change in changes)
        disables_default = has_dynamic_default or UNCLEAN in self._plan.defaults
        for topic in topics:
            is_disabled = topic.name in disabled if UNCLEAN in topic.settings else disables_default
            if not is_disabled:
                return False
        return True

    def _fixes_replicas(self, topics: Iterable[Topic], fixed: set[str]) -> bool:
        if not (self._plan.batches or self._plan.final or self._fixes_defaults):
            return False
        for topic in topics:
            is_future_topic = topic.placement.is_absent
            is_fixed = self._fixes_defaults if is_future_topic else topic.name in fixed
            if not is_fixed:
                return False
        return True


def _platform(cluster: Cluster) -> Literal[PlatformName, ""]:
    """Return what owns the broker settings, or "" if kafka-configs.sh may change them."""
    if cluster.managed is not None:
        return cluster.platform
    # Strimzi's brokers reach each other through the headless service CLUSTER-kafka-brokers.
    if any("-kafka-brokers." in node.host.or_else("") for node in brokers(cluster)):
        return "strimzi"
    described = cluster.described.platform if cluster.described else ""
    return described if described in ("strimzi", "msk") else ""


def _grouped(
    key: str, changes: Iterable[tuple[str, Setting, Setting]], declared: Mapping[str, Topic]
) -> Iterator[SettingChange]:
    groups = defaultdict(list)
    for name, old, new in changes:
        if old != new and LEGAL_NAME.fullmatch(name):
            groups[old, new, name in declared].append(name)
    for (old, new, is_in_files), names in groups.items():
        yield SettingChange(key, old, new, tuple(names), is_in_files)


def _batches(placement: Placement) -> list[Batch]:
    def is_throttled(move: Move) -> bool:
        return placement.live_brokers.issuperset(move.partition.replicas)

    unthrottled = [move for move in placement.moves if not is_throttled(move)]
    throttled = [move for move in placement.moves if is_throttled(move)]
    groups = [*_limited_groups(unthrottled), *_limited_groups(throttled)]
    width = max(3, len(str(len(groups))))
    return [
        Batch(f"{number:0{width}}", moves, is_throttled(moves[0]))
        for number, moves in enumerate(groups, 1)
    ]


def _limited_groups(moves: Iterable[Move]) -> list[list[Move]]:
    groups: list[list[Move]] = []
    total = 0
    for move in sorted(moves, key=lambda move: len(move.partition.in_sync)):
        size = (move.size or 0) * len(move.added)
        if not groups or len(groups[-1]) == BATCH_PARTITIONS or total + size > BATCH_BYTES:
            groups.append([])
            total = 0
        groups[-1].append(move)
        total += size
    return groups


@dataclass(frozen=True)
class Setting:
    """A min ISR (0 if unknown) or a flag, and whether it is set or inherited."""

    value: int | bool
    is_set: bool = True


@dataclass(frozen=True)
class TopicPlan:
    """The min ISR of a topic before, during and after the moves.

    Attributes:
        replicas: The replication factor after the moves.
        is_ready: Whether it then has enough in-sync replicas for the required min ISR.
        survives_zone: Whether it then accepts writes after the loss of any rack.
    """

    name: str
    before: Setting
    during: Setting
    after: Setting
    replicas: int
    is_ready: bool
    survives_zone: bool


def _topic_plans(cluster: Cluster, placement: Placement) -> list[TopicPlan]:
    """Return the plan of each topic, in order of name."""
    moves: dict[str, dict[int, Move]] = defaultdict(dict)
    for move in placement.moves:
        moves[move.topic][move.partition.id] = move
    racks = {broker_id(node): zone(node).or_else("") for node in brokers(cluster)}
    topics = sorted(cluster.declared_topics, key=lambda topic: topic.name)
    return [_topic_plan(topic, moves[topic.name], racks) for topic in topics]


def _topic_plan(topic: Topic, moves: dict[int, Move], racks: dict[int, str]) -> TopicPlan:
    before = during = after = Setting(enforced_min_isr(topic) or 0, MIN_ISR in topic.settings)
    required = topic.cluster.configured.required_min_isr
    # Kafka caps min ISR at the number of assigned replicas, which includes those being added.
    fewest = min((len(move.partition.replicas) for move in moves.values()), default=0)
    if 0 < fewest < (before.value or 2):
        during = Setting(fewest)

    replicas, in_sync, survivors = _counts_after_moves(topic, moves, racks)
    is_ready = writes_continue(in_sync, required, 1)
    highest = survivors if survivors >= required else replicas - 1
    if is_ready and during.value and not required <= before.value <= highest:
        after = Setting(min(max(before.value, required), highest))
    survives = not after.value or writes_continue(replicas, after.value, replicas - survivors)
    return TopicPlan(topic.name, before, during, after, replicas, is_ready, survives)


class _ReplicaCounts(NamedTuple):
    """The lowest counts among a topic's partitions; `survivors` outlast the loss of any rack."""

    replicas: int
    in_sync: int
    survivors: int


def _counts_after_moves(
    topic: Topic, moves: dict[int, Move], racks: dict[int, str]
) -> _ReplicaCounts:
    spreads = []
    in_sync = []
    for partition in topic.placement.or_else(()):
        target = _final_replicas(partition, moves.get(partition.id))
        lagging = set(partition.replicas) - set(partition.in_sync)
        spreads.append(ZoneSpread.of(racks.get(broker) or broker for broker in target))
        in_sync.append(len(target - lagging) if partition.leader >= 0 else 0)
    return _ReplicaCounts(
        replicas=min((spread.replicas for spread in spreads), default=0),
        in_sync=min(in_sync, default=0),
        survivors=min((spread.survivors for spread in spreads), default=0),
    )


def _final_replicas(partition: Partition, move: Move | None) -> set[int]:
    assigned = partition.replicas if move is None else move.target
    return set(assigned) - set(partition.removing)


def broker_defaults(cluster: Cluster) -> dict[str, int]:
    """Return the broker settings that future topics need, with their new values."""
    settings = {}
    for topic in used_topics(cluster):
        if not topic.placement.is_absent:
            continue
        replicas = replication_factor(topic).or_else(REPLICATION_FACTOR)
        if replicas < REPLICATION_FACTOR:
            settings[replication_key(topic)] = replicas = REPLICATION_FACTOR
        required = cluster.configured.required_min_isr
        if not required <= min_isr(topic).or_else(required) < replicas:
            settings[min_isr_key(topic)] = required
    return settings


def _internal_topic_defaults(cluster: Cluster, placement: Placement) -> dict[str, int]:
    """Return the settings of internal topics that are too low, with their new values.

    They no longer affect a topic that exists, but they do if it or the cluster is created again.
    """
    if not placement.has_enough_brokers:
        return {}
    wanted = {}
    for keys in INTERNAL.values():
        wanted[keys.replication_factor] = REPLICATION_FACTOR
        wanted[keys.min_isr] = cluster.configured.required_min_isr
    del wanted[MIN_ISR]  # It applies to all topics, and so has steps of its own.

    settings = {}
    for key, minimum in wanted.items():
        if any(effective(node, key).or_else(minimum) < minimum for node in brokers(cluster)):
            settings[key] = minimum
    return settings


def _dynamic_default(cluster: Cluster, key: str) -> Setting | None:
    """Return the cluster-wide value, or None if brokers differ in it or override it."""
    states = set()
    is_stored = key == MIN_ISR and uses_eligible_replicas(cluster)
    for node in brokers(cluster):
        value = effective(node, key)
        is_dynamic = key in node.changed
        if not value.is_known or (is_dynamic and not is_set_for_all_brokers(value)):
            return None
        states.add(Setting(value.data, is_dynamic or is_stored))
    return states.pop() if len(states) == 1 else None
