"""What the loss of a broker, machine or zone does to a cluster, in words."""

from collections.abc import Hashable, Iterable, Iterator, Sequence
from typing import NamedTuple

from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.requirement_ids import RequirementId
from kafkalint.core.values import all_of, unknown
from kafkalint.core.visible import visible
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.engine.requirements import Checklist, Status
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.model import Cluster
from kafkalint.model.facts.availability.failure_outcomes import Outcome, outcomes, unseen_topics
from kafkalint.model.facts.availability.running_losses import Loss, losses
from kafkalint.model.facts.health.partition_state import stale_metadata_reason
from kafkalint.model.facts.nodes import broker_id, brokers, serving_brokers
from kafkalint.reporters.localization import listed, localize, say

_LABEL = {
    "any broker": phrase("failure.broker"),
    "any voter": phrase("failure.voter"),
    "the machine": phrase("failure.machine"),
    "any zone": phrase("failure.zone"),
}
_LABEL_WITH_BROKER = {
    "the machine": phrase("failure.broker-or-machine"),
    "any zone": phrase("failure.broker-or-zone"),
}
_ORDER = (Status.NOT_MET, Status.UNKNOWN, Status.MET)

type _Effect = tuple[Status, str]
"""Whether the cluster survives a loss, and what happens in words."""

MAX_TABLE_ROWS = 3
"""The maximum number of rows for harmful losses of one kind."""

TABLE_HEAD = (
    phrase("table.lost"),
    phrase("table.offline"),
    phrase("table.rejects"),
    phrase("table.quorum"),
)


def summary(report: Report, cluster: Cluster) -> list[tuple[str, Status, str]]:
    """Return a label, a status and the worst effect for the loss of a broker, and of a zone.

    Unknown effects are left out, and two losses with the same effect share an item.
    """
    if not brokers(cluster):
        return []
    effects = dict(_worst_effects(cluster, report.checklist_of(cluster)))
    unproven = {Status.UNKNOWN}
    if cluster.running and any(map(_is_broken_listener, report.findings_of(cluster))):
        unproven.add(Status.MET)  # Its broker is in sync, but may be of no use as a leader.
    known = {name: effect for name, effect in effects.items() if effect[0] not in unproven}
    if len(known) == len(effects) and len(set(known.values())) == 1:
        _, wider_failure = known
        return [(localize(_LABEL_WITH_BROKER[wider_failure]), *known[wider_failure])]
    return [(localize(_LABEL[name]), *effect) for name, effect in known.items()]


def _is_broken_listener(finding: Finding) -> bool:
    is_about_listener = finding.rule.kind == "endpoint" or finding.rule.group == "listeners"
    return is_about_listener and finding.impact == "broken" and finding.severity >= Severity.HIGH


def _worst_effects(cluster: Cluster, checklist: Checklist) -> Iterator[tuple[str, _Effect]]:
    if cluster.running is not None:
        for failure, kind in (("any broker", "broker"), ("any zone", "rack")):
            of_kind = [loss for loss in losses(cluster) if loss.kind == kind]
            status, effect = _observed_effect(cluster, of_kind)
            has_zones = "zones" in checklist and checklist["zones"].status is Status.MET
            if kind == "rack" and status is Status.MET and cluster.described and not has_zones:
                yield failure, (Status.UNKNOWN, say("status.unknown"))  # Racks may not be zones.
            else:
                yield failure, (status, effect)
        return
    groups = _grouped(cluster, checklist)
    for failure in ("any broker", "the machine" if "the machine" in groups else "any zone"):
        # A machine or zone takes at least one broker with it.
        group = [*groups.get(failure, ()), *groups.get("any broker", ())]
        yield failure, _predicted_effect(group)


def _predicted_effect(group: Sequence[Outcome]) -> _Effect:
    """Return the worst effect that follows from the configuration."""
    topics = [outcome for outcome in group if outcome.topic is not None]
    quorums = [outcome for outcome in group if outcome.topic is None]
    is_avoided = {  # the worst first
        say("loss.cluster-stops"): all_of(outcome.writes for outcome in quorums),
        say("loss.offline"): all_of(outcome.reads for outcome in topics),
        say("loss.writes-stop"): all_of(outcome.writes for outcome in topics),
    }
    for effect, avoided in is_avoided.items():
        if avoided.is_false:
            return Status.NOT_MET, effect

    is_available = all_of(is_avoided.values())
    is_durable = all_of(outcome.durable for outcome in topics)
    if not (topics and is_available.is_known and is_durable.is_known):
        return Status.UNKNOWN, say("status.unknown")
    if is_durable.data:
        return Status.MET, say("loss.harmless")
    return Status.NOT_MET, say("loss.not-durable")


def _observed_effect(cluster: Cluster, group: Sequence[Loss]) -> _Effect:
    """Return the worst effect that follows from the replicas of a running cluster."""
    if any(loss.quorum.is_false for loss in group):
        return Status.NOT_MET, say("loss.quorum")
    doubts = [loss.quorum.reason for loss in group if loss.quorum.is_unknown]
    for doubt in doubts:
        if doubt.find("quorum.doubtful-voter") or doubt.find("quorum.silent-zookeeper"):
            return Status.NOT_MET, say("loss.quorum-needs-missing-voter")
    status, effect = _partition_effect(cluster, group, may_lose_quorum=bool(doubts))
    may_fence = any(doubt.find("quorum.no-listed-voter-left") for doubt in doubts)
    if may_fence and status is Status.UNKNOWN:
        return Status.NOT_MET, say("loss.controller-not-found")
    return status, effect


def _partition_effect(cluster: Cluster, group: Sequence[Loss], *, may_lose_quorum: bool) -> _Effect:
    if harmful := [loss for loss in group if not loss.is_harmless]:
        worst = max(harmful, key=lambda loss: (loss.offline, loss.refusing))
        effect = _affected_partitions(worst)
        if may_lose_quorum and stale_metadata_reason(cluster):
            effect = say("loss.maybe-quorum", effect=effect)
        return Status.NOT_MET, effect
    serving = {broker_id(node) for node in serving_brokers(cluster)}
    if any(serving.issubset(loss.brokers) for loss in group):  # even without partitions
        return Status.NOT_MET, say("loss.cluster-stops")
    is_unclear = may_lose_quorum or any(loss.uncounted for loss in group)
    if not group or is_unclear or cluster.gaps.unknown_topics_reason:
        return Status.UNKNOWN, say("status.unknown")
    return Status.MET, say("loss.harmless")


def _affected_partitions(loss: Loss) -> str:
    shares = []
    if loss.offline:
        shares.append(say("loss.offline-share", count=loss.offline, total=loss.partitions))
    if loss.refusing:
        shares.append(say("loss.rejecting-share", count=loss.refusing, total=loss.partitions))
    return ", ".join(shares)


def _grouped(cluster: Cluster, checklist: Checklist) -> dict[str, list[Outcome]]:
    if cluster.published_metrics and cluster.published_metrics.is_degraded:
        return {}  # The predictions assume that all replicas are in sync.
    if cluster.unread_values:
        return {}  # The model has defaults that the deployment may replace.
    groups: dict[str, list[Outcome]] = {}
    for outcome in outcomes(cluster):
        groups.setdefault(outcome.failure, []).append(_with_caveats(outcome, cluster, checklist))
    return groups


def _with_caveats(outcome: Outcome, cluster: Cluster, checklist: Checklist) -> Outcome:
    """Return an outcome that promises no writes unless its premises are proven."""
    premises: set[RequirementId] = {"quorum", "replication", "min-isr"}
    if outcome.failure == "any zone":
        premises.add("zones")
    if outcome.writes.is_true and (unseen := unseen_topics(cluster)):
        return outcome._replace(writes=unseen[0])
    for caveat in cluster.gaps.caveats:
        if outcome.writes.is_true and not premises.isdisjoint(caveat.requirements):
            return outcome._replace(writes=unknown(caveat.reason))
    has_quorum = "quorum" in checklist and checklist["quorum"].status is Status.MET
    if outcome.writes.is_true and outcome.topic and outcome.durable.is_true and not has_quorum:
        return outcome._replace(writes=unknown(phrase("loss.quorum-unproven")))
    return outcome


def by_failure(cluster: Cluster, checklist: Checklist) -> Iterator[tuple[str, list[_Effect]]]:
    """Yield each failure with its effects on the topics and the quorum, the worst first."""
    for failure, group in _grouped(cluster, checklist).items():
        yield localize(_LABEL[failure]), [*_effects(group)]


def _effects(group: Iterable[Outcome]) -> Iterator[_Effect]:
    subjects: dict[_Effect, list[Reason]] = {}
    for outcome in group:
        subjects.setdefault(_effect(outcome), []).append(outcome.subject)
    for status, text in sorted(subjects, key=lambda effect: _ORDER.index(effect[0])):
        is_all = status is Status.MET and len(subjects) == 1
        yield (
            status,
            text if is_all else f"{_join_subjects(subjects[status, text])}: {text}",
        )


def _join_subjects(subjects: list[Reason]) -> str:
    """Join subject names, merging their "topic" prefixes: "topics a, b, c"."""
    if len(subjects) > 1 and all(subject.key == "subject.topic" for subject in subjects):
        names = [str(subject.value("name")) for subject in subjects]
        return say("subject.topics", names=listed(names, 3))
    return listed(list(map(localize, subjects)), 3)


def _effect(outcome: Outcome) -> _Effect:
    parts = (outcome.writes, outcome.reads, outcome.durable)
    if not (outcome.writes.or_else(True) and outcome.reads.or_else(True)):
        return Status.NOT_MET, localize(outcome.cause) or _worst(outcome)
    for part in parts:
        if not part.is_known:
            return Status.UNKNOWN, say(
                "unknown.with-reason", reason=part.reason or say("unknown.not-set")
            )
    if not outcome.durable.data:
        return Status.NOT_MET, localize(outcome.cause) or say("loss.not-durable")
    return Status.MET, say("loss.majority-left") if outcome.topic is None else say("loss.harmless")


def _worst(outcome: Outcome) -> str:
    return say("loss.writes-stop") if outcome.reads.or_else(True) else say("loss.offline")


class TableRow(NamedTuple):
    """The cells below `TABLE_HEAD`, and whether the cluster survives that loss."""

    cells: tuple[str, str, str, str]
    status: Status


def table_rows(cluster: Cluster) -> list[TableRow]:
    """Return the rows below `TABLE_HEAD`: what is unavailable after each kind of loss."""
    all_losses = distinct_losses(losses(cluster))
    has_hidden_topics = bool(cluster.gaps.unknown_topics_reason)
    rows: list[TableRow] = []
    for kind in ("broker", "host", "rack"):
        of_kind = [loss for loss in all_losses if loss.kind == kind]
        harmful = [loss for loss in of_kind if not loss.is_harmless]
        harmless = [loss for loss in of_kind if loss.is_harmless]
        rows += _harmful_rows(harmful)
        if harmless:
            name = say(f"lost-other.{kind}" if harmful else f"lost-any.{kind}")
            rows.append(_harmless_row(name, harmless, has_hidden_topics))
    return rows


def distinct_losses(all_losses: Sequence[Loss]) -> list[Loss]:
    """Drop host losses if they all duplicate single-broker losses."""
    of_brokers = {_extent(loss) for loss in all_losses if loss.kind == "broker"}
    of_hosts = {_extent(loss) for loss in all_losses if loss.kind == "host"}
    if of_hosts <= of_brokers:
        return [loss for loss in all_losses if loss.kind != "host"]
    return list(all_losses)


def _extent(loss: Loss) -> Hashable:
    return loss.brokers, loss.quorum.is_false


def _harmful_rows(harmful: Sequence[Loss]) -> Iterator[TableRow]:
    """Yield a row for each of the worst losses, and one for all others."""
    worst_first = sorted(
        harmful, key=lambda loss: (loss.quorum.or_else(True), -loss.offline, -loss.refusing)
    )
    for loss in worst_first[:MAX_TABLE_ROWS]:
        yield TableRow(_cells(loss_name(loss), loss), Status.NOT_MET)
    if others := worst_first[MAX_TABLE_ROWS:]:
        name = say(f"lost-more.{others[0].kind}", count=len(others))
        yield TableRow(_cells(name, others[0]), Status.NOT_MET)


def _harmless_row(name: str, harmless: Sequence[Loss], has_hidden_topics: bool) -> TableRow:
    """Return one row for losses without a known harm, which hidden topics could still suffer."""
    unknown_quorum = [loss for loss in harmless if loss.quorum.is_unknown]
    uncounted = max(loss.uncounted for loss in harmless)
    sees_no_partition = has_hidden_topics and not harmless[0].partitions
    offline = say("status.unknown") if sees_no_partition else "0"
    refusing = say("table.uncounted", count=uncounted) if uncounted else offline
    quorum = _quorum_cell((unknown_quorum or harmless)[0])
    is_certain = not (has_hidden_topics or uncounted or unknown_quorum)
    return TableRow((name, offline, refusing, quorum), Status.MET if is_certain else Status.UNKNOWN)


def _cells(name: str, loss: Loss) -> tuple[str, str, str, str]:
    return (
        name,
        _share(loss.offline, loss.partitions),
        _share(loss.refusing, loss.partitions),
        _quorum_cell(loss),
    )


def loss_name(loss: Loss) -> str:
    return say(f"lost.{loss.kind}", name=visible(loss.name))


def _share(number: int, partitions: int) -> str:
    return say("count.share", count=number, total=partitions) if number else "0"


def _quorum_cell(loss: Loss) -> str:
    if not loss.quorum.is_known:
        return "–" if loss.quorum.is_absent else say("status.unknown")
    return say("table.kept") if loss.quorum.data else say("table.lost")
