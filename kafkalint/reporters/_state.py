"""The current state, canary results and recent changes of a running cluster, in words."""

import sys
from collections.abc import Iterator
from operator import itemgetter

from kafkalint.core.comparison import SnapshotDifference
from kafkalint.core.visible import visible, visible_name
from kafkalint.engine.report import Report
from kafkalint.engine.requirements import Status
from kafkalint.model import Cluster
from kafkalint.model.facts.health.running_cluster import (
    ControllerState,
    State,
    current_state,
    has_state,
    leads_too_many,
)
from kafkalint.model.facts.migration import is_migrating, migration_phase
from kafkalint.model.facts.nodes import brokers, is_kraft, kafka_nodes
from kafkalint.reporters.localization import listed, localize, say

_FULL_PERCENT = 85  # as in the rule disk-nearly-full
type _Summary = tuple[str, bool]
"""A text, empty if nothing is known, and whether it shows a problem."""

_MAX_HISTORY_ITEMS = 20


def rows(cluster: Cluster) -> Iterator[tuple[str, Status | None, str]]:
    """Yield the title, status and text of each row; the status is None if nothing stands out."""
    if not has_state(cluster):
        return
    state = current_state(cluster)
    from_brokers = cluster.published_metrics is None
    if not from_brokers:
        yield say("state.source"), None, _source(state)
    for title, parts, (text, is_problem) in _summaries(state, from_brokers):
        reason = localize(next(filter(None, map(state.incomplete.get, parts.split())), ""))
        status = None
        if is_problem:
            status = Status.NOT_MET
        elif reason or not text:
            status = Status.UNKNOWN
        if reason and text:
            text += f" ({say('state.incomplete')}: {reason})"
        elif reason:
            text = say("unknown.with-reason", reason=reason)
        yield title, status, text or say("status.unknown")
    yield from _migration_row(cluster)


def _migration_row(cluster: Cluster) -> Iterator[tuple[str, Status | None, str]]:
    """Yield the phase of a migration that is under way, and how many brokers are done."""
    phase = migration_phase(cluster)
    members = brokers(cluster)
    if phase.is_unknown and any(is_migrating(node).is_true for node in kafka_nodes(cluster)):
        reason = say("unknown.with-reason", reason=localize(phase.reason))
        yield say("state.migration"), Status.UNKNOWN, reason
    elif phase.or_else(None) == "controllers-waiting":
        done = sum(is_migrating(node).is_true for node in members)
        text = say("state.brokers-migrating", phase=phase.data, done=done, total=len(members))
        yield say("state.migration"), None, text
    elif phase.or_else(None) in ("hybrid", "dual-write", "conflict"):
        done = sum(is_kraft(node).is_true for node in members)
        text = say("state.brokers-in-kraft", phase=phase.data, done=done, total=len(members))
        yield say("state.migration"), Status.NOT_MET if phase.data == "conflict" else None, text


def _summaries(state: State, from_brokers: bool) -> Iterator[tuple[str, str, _Summary]]:
    """Yield the title of each row, its keys in `State.incomplete`, and its summary."""
    if from_brokers:
        yield say("state.brokers"), "brokers", _brokers(state)
    yield say("state.controllers"), "controllers", _controllers(state.controllers)
    yield say("state.partitions"), "partitions min_isr", _partitions(state)
    if from_brokers:
        yield say("state.leaders"), "partitions", _leaders(state)
    yield say("state.fullest-disk"), "disks", _disks(state)
    yield say("state.worst-lag"), "lag", (_lag(state), False)
    if from_brokers:
        yield say("state.reassignments"), "reassignments", (_reassignments(state), False)


def _source(state: State) -> str:
    if state.age_seconds is None:
        return state.source
    minutes = max(1, round(state.age_seconds / 60))
    return say("state.source-age", source=state.source, count=minutes)


def _lag(state: State) -> str:
    if state.worst_lag:
        return say("state.lag", count=state.worst_lag, group=state.worst_lag_group)
    return "" if state.worst_lag is None else say("state.none")


def _reassignments(state: State) -> str:
    if state.reassignments:
        return say("state.moving", count=state.reassignments)
    return "" if state.reassignments is None else say("state.none")


def _brokers(state: State) -> _Summary:
    ids: dict[str, list[str]] = {}
    for broker in state.brokers:
        ids.setdefault(broker.status, []).append(say("subject.broker", id=broker.id))
    if ids.keys() <= {"unknown"}:
        return "", False
    up = say("state.brokers-up", up=len(ids.pop("up", ())), count=len(state.brokers))
    others = [
        f"{say(f'broker-status.{status}')}: {listed(names, 3)}" for status, names in ids.items()
    ]
    return "; ".join([up, *others]), bool(others)


def _controllers(state: ControllerState) -> _Summary:
    if state.has_active is None:
        return "", False
    texts = [say("state.active" if state.has_active else "state.no-controller")]
    if state.active is not None and state.voters:
        texts = [say("state.active-node", id=state.active)]
    if count := len(state.voters):
        texts.append(say("state.voters", count=count - len(state.missing), total=count))
    if state.missing:
        texts.append(f"{say('state.missing')}: {listed(map(str, state.missing))}")
    return "; ".join(texts), bool(state.missing) or not state.has_active


def _partitions(state: State) -> _Summary:
    counts = {
        say("state.offline"): state.offline,
        say("state.under-min-isr"): state.under_min_isr,
        say("state.under-replicated"): state.under_replicated,
    }
    has_counts = any(count is not None for count in counts.values())
    has_total = state.partitions is not None
    if not has_counts and not (has_total and state.source == "brokers"):
        return "", False
    texts = (_partition_count(name, count) for name, count in counts.items())
    total = f"{say('state.total', count=state.partitions)}: " if has_total else ""
    return total + ", ".join(texts), any(counts.values())


def _partition_count(state_name: str, count: int | None) -> str:
    if count is None:
        return f"{state_name} {say('status.unknown')}"
    return say("count.with-state", count=count, state=state_name)


def _leaders(state: State) -> _Summary:
    serving = (broker for broker in state.brokers if broker.status not in ("down", "fenced"))
    counts = {broker.id: broker.leaders for broker in serving if broker.leaders is not None}
    if not counts:
        return "", False
    busiest = max(counts, key=counts.__getitem__)
    least = min(counts.values())
    most = counts[busiest]
    spread = say("state.uneven-leaders", least=least, most=most, id=busiest)
    is_skewed = leads_too_many(most, sum(counts.values()) / len(counts))
    return say("state.even-leaders", count=most) if least == most else spread, is_skewed


def _disks(state: State) -> _Summary:
    percent_by_broker = {}
    for broker in state.brokers:
        if broker.disk_used_percent is not None:
            percent_by_broker[broker.id] = broker.disk_used_percent

    texts = []
    is_nearly_full = False
    if percent_by_broker:
        fullest, percent = max(percent_by_broker.items(), key=itemgetter(1))
        texts.append(say("state.disk-usage", percent=percent, id=fullest))
        is_nearly_full = percent > _FULL_PERCENT
    failed = [broker for broker in state.brokers if broker.offline_disks]
    texts += [say("state.disk-offline", id=broker.id) for broker in failed]
    return listed(texts), bool(failed) or is_nearly_full


def canary_lines(cluster: Cluster) -> Iterator[str]:
    """Yield a title and a line for each broker, if the canary ran."""
    if cluster.running and (canary := cluster.running.canary):
        yield say("canary.title", topic=visible_name(canary.topic))
        for broker in canary.brokers:
            parts = [say("canary.read", count=broker.read, total=broker.partitions), *broker.errors]
            if not broker.partitions:
                parts = [say("canary.no-partition"), say("canary.not-tested")]
            elif broker.latency_ms is not None:
                parts.insert(0, say("canary.written", latency=broker.latency_ms))
            elif not broker.errors:
                parts = [say("canary.not-tested")]
            name = say("subject.broker", id=broker.id) if broker.id >= 0 else say("state.offline")
            yield f"{name}: {', '.join(parts)}"


def history_sections(report: Report, is_full: bool) -> Iterator[tuple[str, list[str]]]:
    """Yield a title and its items for each compared cluster."""
    limit = sys.maxsize if is_full else _MAX_HISTORY_ITEMS
    for cluster, history in report.histories.items():
        items = list(map(_difference_text, history.differences)) or [say("history.no-changes")]
        if hidden := items[limit:]:
            items[limit:] = [f"{say('history.more', count=len(hidden))} (--full)"]
        lists = {
            say("history.idle"): history.idle_topics,
            say("history.unknown-activity"): history.unknown_activity,
            say("history.not-compared"): history.not_compared,
        }
        items += [f"{text}: {listed(names, limit)}" for text, names in lists.items() if names]
        title = say("history.title", cluster=cluster.name, time=history.taken_at or "the snapshot")
        yield visible(title), [visible(item) for item in items]


def _difference_text(difference: SnapshotDifference) -> str:
    if not difference.key:
        return say(f"difference.{difference.change}", subject=difference.subject)
    before = _setting_value(difference.before)
    after = _setting_value(difference.after)
    return f"{difference.subject}: {difference.key} {before} → {after}"


def _setting_value(value: str | None) -> str:
    return say("history.not-set") if value is None else value or '""'
