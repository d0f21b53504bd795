"""The way of each cluster to Kafka 4: its remaining steps, their blockers and the next edit.

`model/facts/upgrade.py` decides the steps. `blockers` finds what fails in the later releases, and
`nodes`, `controllers` and `strimzi` word the next step for a platform. Nothing is written.

A cluster is ready only if nothing that could block it is unknown. While an input is unread, no step
is offered that can lose data if it is taken too early.
"""

from collections.abc import Iterator, Sequence
from typing import Literal, NamedTuple

from kafkalint.core.exit_status import ExitStatus
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.values import Value, unknown
from kafkalint.engine.report import Report
from kafkalint.fixes.upgrade import instructions
from kafkalint.fixes.upgrade.blockers import StepFinding, forecast
from kafkalint.fixes.upgrade.edit import Edit
from kafkalint.interpreters.commands import shared_depth
from kafkalint.knowledge import versions
from kafkalint.knowledge.upgrade_steps import UpgradeStep
from kafkalint.model import Cluster
from kafkalint.model.facts.migration import migration_phase, zookeeper_brokers
from kafkalint.model.facts.nodes import brokers, kafka_nodes
from kafkalint.model.facts.upgrade import (
    next_step,
    present_release,
    remaining_steps,
    upgrade_target,
)

Result = Literal["ready", "blocked", "unknown"]


class ClusterUpgrade(NamedTuple):
    """The way of one cluster to the minor release `target`.

    Attributes:
        steps: Those that are left, or that may be left.
        next: The step to take now; None if none is left, known or safe.
        doubts: The unknown values that could change the result.
        not_checked: What no input shows.
    """

    cluster: Cluster
    target: str
    result: Result
    steps: list[UpgradeStep]
    next: UpgradeStep | None
    edits: list[Edit]
    findings: list[StepFinding]
    doubts: list[Value[object]]
    not_checked: list[Reason]


def plan_upgrades(report: Report) -> list[ClusterUpgrade]:
    """Return the upgrade of each cluster of an audit with `upgrade_to`, whose release is its own.

    Crashes are added to the notices of the report.
    """
    clusters = list(filter(upgrade_target, report.kafka_clusters))
    with_unread_file = {cluster for cluster in clusters if cluster.gaps.invalid_files}
    for notice in report.notices:
        if notice.kind == "unreadable" and notice.path and report.is_incomplete_for(notice):
            with_unread_file.update(_nearest(notice.path, clusters))
    return [_upgrade(report, cluster, cluster in with_unread_file) for cluster in clusters]


def _nearest(path: str, clusters: Sequence[Cluster]) -> list[Cluster]:
    """Return the clusters of files to which an unread file may belong."""
    depths = {}
    for cluster in clusters:
        files = (cluster.path, *cluster.files)
        if cluster.running is None:
            depths[cluster] = max(shared_depth(path, file) for file in files)
    return [cluster for cluster in depths if depths[cluster] == max(depths.values())]


def exit_status(report: Report, upgrades: list[ClusterUpgrade]) -> ExitStatus:
    """Return the status of the worst cluster, in the order of precedence that `check` has."""
    results = {upgrade.result for upgrade in upgrades}
    if "blocked" in results:
        return ExitStatus.FAILED
    if report.crashes:
        return ExitStatus.BUG
    return ExitStatus.OK if results == {"ready"} else ExitStatus.INCOMPLETE


def _upgrade(report: Report, cluster: Cluster, has_unread_file: bool) -> ClusterUpgrade:
    target = upgrade_target(cluster)
    steps = remaining_steps(cluster, target)
    upcoming = next_step(cluster, target)
    findings, undecided = forecast(report, cluster, steps)
    unread = _unread_inputs(cluster)
    is_installed = versions.at_least(present_release(cluster), target).is_true
    about_settings = [] if is_installed else [*_incomplete_settings(cluster), *undecided]
    doubts = [*unread, *_unknown_step(cluster, upcoming)] or about_settings

    step = steps[0] if upcoming.is_known else None
    result: Result = "ready"
    if has_unread_file:
        result = "unknown"
    elif _has_earlier_step(cluster, step) or any(finding.blocks for finding in findings):
        result = "blocked"
    elif doubts or report.incomplete or report.crashes:
        result = "unknown"

    if has_unread_file or unread:
        step = _if_harmless(step)
    edits = instructions.edits(cluster, step, target) if step else []
    not_checked = [] if is_installed else instructions.not_checked(cluster)
    return ClusterUpgrade(
        cluster, target, result, steps, step, edits, findings, doubts, not_checked
    )


def _if_harmless(step: UpgradeStep | None) -> UpgradeStep | None:
    """Return a step only if taking it too early can be undone."""
    if step is None or step.is_irreversible:
        return None
    return step if step.phase in ("zookeeper", "controllers-waiting") else None


def _has_earlier_step(cluster: Cluster, upcoming: UpgradeStep | None) -> bool:
    """Return whether a step is proven to be left before the target can be installed."""
    if upcoming is not None:
        return upcoming.phase != "kraft"
    if cluster.managed is None and zookeeper_brokers(cluster):
        return True
    return migration_phase(cluster).or_else("kraft") != "kraft"


def _unread_inputs(cluster: Cluster) -> list[Value[object]]:
    """Return an unknown for each unread node, and each input that could change a node."""
    doubts: list[Value[object]] = [unknown(unread.reason) for unread in cluster.gaps.unread]
    for caveat in cluster.gaps.caveats:
        if caveat.is_invalid_file or "quorum" in caveat.requirements:
            doubts.append(unknown(caveat.reason))
    for node in brokers(cluster):
        if node.is_up.is_false:
            doubts.append(unknown(phrase("migration.broker-down", node=node.name), node.anchor))
    return doubts


def _unknown_step(cluster: Cluster, upcoming: Value[object]) -> Iterator[Value[object]]:
    """Yield why the next step is unknown, with the input that would decide it."""
    if not upcoming.is_unknown:
        return
    release = present_release(cluster)
    if upcoming.reason.find("migration.controllers-unread"):
        is_running = cluster.running is not None
        advice = phrase("upgrade.read-controllers" if is_running else "upgrade.add-controllers")
        yield _with_advice(upcoming, advice)
    elif upcoming.reason != release.reason and not migration_phase(cluster).is_absent:
        yield upcoming
    if release.is_unknown:
        yield _with_advice(release, phrase("upgrade.state-release"))


def _with_advice(doubt: Value[object], advice: Reason) -> Value[object]:
    reason = phrase("upgrade.with-advice", reason=doubt.reason, advice=advice)
    return unknown(reason, *doubt.origins)


def _incomplete_settings(cluster: Cluster) -> list[Value[object]]:
    incomplete = (node for node in kafka_nodes(cluster) if node.incomplete_reason)
    return [unknown(node.incomplete_reason, node.anchor) for node in incomplete]
