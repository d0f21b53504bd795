"""Finds the production clusters of which the head checks less than the base.

That makes the check of a pull request incomplete: the absence of findings proves nothing.
"""

import posixpath
from collections.abc import Iterator
from pathlib import PurePath
from typing import NamedTuple

from kafkalint.core.missing_inputs import MissingInput
from kafkalint.core.notices import NO_CLUSTER, UNCHECKED_EDIT, Notice
from kafkalint.core.phrases import NO_REASON, Reason, joined, phrase
from kafkalint.core.requirement_ids import RequirementId
from kafkalint.core.visible import visible
from kafkalint.engine.cluster_names import display_names
from kafkalint.engine.comparison import Comparison, input_paths, is_switched_off, leaves_gitops
from kafkalint.engine.report import Report, UncheckedPart
from kafkalint.engine.requirements import Assessment, Checklist, Status
from kafkalint.model import Cluster
from kafkalint.model.facts.nodes import is_sample
from kafkalint.model.inputs import Caveat
from kafkalint.model.kubernetes.strimzi import described_kafka


class _Loss(NamedTuple):
    """Why less of a cluster is checked, and how to restore that.

    Attributes:
        cause: The end of the sentence "NAME is a production cluster in BASE, but ...".
    """

    cause: Reason
    fix: Reason


def lost_coverage(comparison: Comparison) -> Iterator[UncheckedPart]:
    """Yield, redacted, every production cluster that is gone, demoted or less decided."""
    names = display_names(comparison.base.clusters) | display_names(comparison.head.clusters)
    for base in comparison.base.clusters:
        if base in comparison.pairing.not_removed or not comparison.deployment(base).exists:
            continue
        if not comparison.base.environment_of(base).is_production:
            continue
        head = comparison.head_of(base)
        if head is None and is_sample(base):
            continue  # It became a reference copy beside a real cluster, or was deleted.
        loss = _find_loss(comparison, base, head)
        if loss is None:
            continue

        cluster = head or base
        name = names[cluster]
        cause = phrase(
            "comparison.production-cluster-lost",
            name=name,
            revision=comparison.revision,
            cause=loss.cause,
        )
        paths = input_paths(base)
        if path := unchecked_input(comparison, base):
            paths.add(path)
        yield UncheckedPart(
            path=cluster.anchor.path,
            line=head.anchor.line if head else 0,
            cause=_printable(comparison, cause),
            fix=_printable(comparison, loss.fix),
            cluster=cluster,
            paths=frozenset(paths),
        )


def _find_loss(comparison: Comparison, base: Cluster, head: Cluster | None) -> _Loss | None:
    if path := unchecked_input(comparison, base):
        return _Loss(
            cause=phrase("comparison.file-not-checked", path=path),
            fix=phrase("comparison.correct-file"),
        )
    if head is None or is_switched_off(base, head):
        return _Loss(
            cause=phrase("comparison.not-found"),
            fix=phrase("comparison.restore-cluster"),
        )
    for path in sorted(input_paths(base) - input_paths(head)):
        if comparison.is_left_behind(base, path):
            return _Loss(
                cause=phrase("comparison.path-dropped", path=path),
                fix=phrase("comparison.restore-entry"),
            )
    if leaves_gitops(base, head):
        return _Loss(
            cause=phrase("comparison.left-gitops"),
            fix=phrase("comparison.restore-gitops"),
        )
    environment = comparison.demoted.get(head.id) or comparison.head.environment_of(head)
    if not environment.is_production:
        return _Loss(
            cause=phrase("comparison.demoted", environment=environment.name),
            fix=phrase("comparison.set-environment"),
        )
    if caveat := _lost_reference(base, head):
        return _Loss(cause=caveat.reason, fix=phrase("comparison.restore-reference"))
    if comparison.is_stopped(base, head):
        return None  # Without brokers more is unknown, and the stop has an effect.
    for change in comparison.head.changes:
        if change.cluster.id == head.id and change.is_unchecked_version_step:
            return None  # The effect reports that kafkalint has no data for the new version.
    return _loss_of_requirements(comparison, base, head)


def _lost_reference(base: Cluster, head: Cluster) -> Caveat | None:
    """Return the caveat about a metrics ConfigMap that only the files of the base have."""
    kafka = described_kafka(base)
    if kafka is None or not kafka.metrics_reference.get("name").word:
        return None
    if any(caveat.is_reference for caveat in base.gaps.caveats):
        return None
    return next((caveat for caveat in head.gaps.caveats if caveat.is_reference), None)


def _loss_of_requirements(comparison: Comparison, base: Cluster, head: Cluster) -> _Loss | None:
    requirement_ids = []
    fix = phrase("comparison.supply-values")
    for requirement_id, assessment in _newly_unknown_requirements(comparison, base, head).items():
        caveat = assessment.caveat
        if caveat and not caveat.blocks_pull_request:
            continue
        requirement_ids.append(requirement_id)
        if caveat and caveat.advice:
            fix = joined(": ", (caveat.reason, caveat.advice))
        elif caveat:
            location = f"{caveat.origin.path}:{caveat.origin.line}"
            fix = phrase("comparison.remove-key", name=caveat.name, location=location)
        elif scripted := _pipeline_assignment(assessment):
            fix = joined(": ", (scripted, phrase("comparison.supply-values")))
        elif requirement_ids == ["monitoring"]:
            fix = phrase("comparison.restore-alerts")
    if not requirement_ids:
        return None
    return _Loss(
        phrase("comparison.requirements-lost", requirements=", ".join(requirement_ids)), fix
    )


def _pipeline_assignment(assessment: Assessment) -> Reason:
    reason = assessment.values.get("reason")
    return reason.find("terraform.set-by-pipeline") if isinstance(reason, Reason) else NO_REASON


def new_caveat_notices(comparison: Comparison) -> Iterator[Notice]:
    """Yield a redacted notice for each caveat that costs a met requirement, and fails no check."""
    names = display_names(comparison.head.clusters)
    for head in comparison.head.clusters:
        base = comparison.base_of(head)
        if base is None:
            continue
        yield from _edited_caveat_notices(comparison, base, head)
        yield from _edited_variable_notices(comparison, base, head)
        lost_by_caveat: dict[Caveat, list[RequirementId]] = {}
        for requirement_id, in_head in _newly_unknown_requirements(comparison, base, head).items():
            if in_head.caveat and not in_head.caveat.blocks_pull_request:
                lost_by_caveat.setdefault(in_head.caveat, []).append(requirement_id)

        for caveat, requirement_ids in lost_by_caveat.items():
            message = phrase(
                "comparison.open-key",
                name=caveat.name,
                names=names[head],
                requirements=", ".join(requirement_ids),
            )
            origin = caveat.origin
            yield Notice("compared", origin.path, origin.line, _printable(comparison, message))


def _edited_caveat_notices(
    comparison: Comparison, base: Cluster, head: Cluster
) -> Iterator[Notice]:
    """Yield a notice for each unevaluated input that both revisions have, with other values."""
    paths = {caveat.origin.path for caveat in base.gaps.caveats if caveat.digest}
    digests = {caveat.digest for caveat in base.gaps.caveats}
    for caveat in head.gaps.caveats:
        origin = caveat.origin
        is_edited = origin.path in comparison.changes and caveat.digest not in digests
        if caveat.digest and origin.path in paths and is_edited:
            message = joined(": ", (UNCHECKED_EDIT, caveat.reason, caveat.advice))
            yield Notice("compared", origin.path, origin.line, _printable(comparison, message))


def _edited_variable_notices(
    comparison: Comparison, base: Cluster, head: Cluster
) -> Iterator[Notice]:
    """Yield a notice for each variable that a pipeline sets in both revisions, to other values."""
    before = {item.name: item.digest for item in _scripted(comparison.base.checklist_of(base))}
    for item in _scripted(comparison.head.checklist_of(head)):
        if before.get(item.name, item.digest) != item.digest:
            path, _, line = item.set_at.rpartition(":")
            cause = phrase("terraform.set-by-pipeline", name=item.name, location=item.set_at)
            message = joined(": ", (UNCHECKED_EDIT, cause))
            yield Notice("compared", path, int(line), _printable(comparison, message))


def _scripted(checklist: Checklist) -> list[MissingInput]:
    """Return the variables that a pipeline sets, and that leave a requirement unknown."""
    reasons = (assessment.values.get("reason") for assessment in checklist.values())
    inputs = [item for reason in reasons if isinstance(reason, Reason) for item in reason.inputs]
    return [item for item in dict.fromkeys(inputs) if item.set_at]


def _printable(comparison: Comparison, reason: Reason) -> Reason:
    return reason.sanitized(lambda text: visible(comparison.head.hide(comparison.base.hide(text))))


def _newly_unknown_requirements(comparison: Comparison, base: Cluster, head: Cluster) -> Checklist:
    base_checklist = comparison.base.checklist_of(base)
    assessments = {}
    for requirement_id, in_head in comparison.head.checklist_of(head).items():
        in_base = base_checklist.get(requirement_id)
        was_met = in_base is not None and in_base.status is Status.MET
        if was_met and in_head.status is Status.UNKNOWN:
            assessments[requirement_id] = in_head
    return assessments


def unchecked_input(comparison: Comparison, base: Cluster) -> str:
    """Return a file that the head does not check, although it may still describe a cluster.

    Args:
        comparison: The two revisions.
        base: The cluster in the base.

    Returns:
        The path in the head of a file that was moved out of the checked paths, that the cluster's
        declaration no longer finds, or that is now unreadable or skipped; "" if there is none.
    """
    if path := moved_input(comparison, base):
        return path

    if _has_wrong_declaration(comparison, base):
        for head_path, base_path in comparison.changes.items():
            if base_path == base.anchor.path:
                return head_path
        return base.anchor.path

    return _unreadable_or_skipped_input(comparison, base, input_paths(base))


def moved_input(comparison: Comparison, base: Cluster) -> str:
    """Return the new path of a cluster's file that was moved out of the checked paths, or ""."""
    inputs = input_paths(base)
    for head_path, base_path in comparison.changes.items():
        if head_path == base_path or base_path not in inputs:
            continue
        has_same_type = PurePath(head_path).suffix == PurePath(base_path).suffix
        if has_same_type and head_path not in comparison.head.inputs:
            return head_path
    return ""


def _has_wrong_declaration(comparison: Comparison, base: Cluster) -> bool:
    """Return whether a declared cluster is lost to a missing path, but no file was deleted."""
    if base in comparison.heads:
        return False
    for notice in comparison.head.notices:
        missing_path = notice.find("input.missing-path")
        if missing_path and missing_path.value("cluster") == base.configured.declaration:
            kept_paths = {*comparison.head.inputs, *comparison.changes.values()}
            return kept_paths.issuperset(comparison.base.inputs)
    return False


def _unreadable_or_skipped_input(comparison: Comparison, base: Cluster, inputs: set[str]) -> str:
    directories = {posixpath.dirname(path) for path in inputs}
    others = selecting_files(comparison.base) - inputs
    # A file is often skipped only because another one is unreadable.
    for notice in sorted(comparison.head.notices, key=lambda notice: notice.kind == "skipped"):
        if not notice.path:
            continue
        base_path = comparison.base_path(notice.path)
        creates_no_cluster = bool(notice.find(NO_CLUSTER.key))
        is_evaluated = creates_no_cluster or is_used(comparison.head, notice.path)
        is_beside_input = posixpath.dirname(base_path) in directories and base_path not in others
        is_unreadable = notice.kind in ("unreadable", "bug") and is_beside_input
        is_skipped = notice.kind == "skipped" and base_path in base.files and not is_evaluated
        if not is_unreadable and not is_skipped:
            continue

        is_lost_input = base_path in inputs and not is_evaluated
        if is_lost_input or not counterparts_in_base(comparison, notice):
            return notice.path
    return ""


def selecting_files(report: Report) -> set[str]:
    """Return the variable files and values files that each select one deployment."""
    units = [cluster.unit for cluster in report.clusters if cluster.unit]
    return {path for unit in units for path in unit.var_files + unit.values}


def counterparts_in_base(comparison: Comparison, notice: Notice) -> list[Notice]:
    """Return the notices of the base with the same kind and file as one of the head."""
    base_path = comparison.base_path(notice.path)
    counterparts = []
    for candidate in comparison.base.notices:
        if candidate.kind == notice.kind and candidate.path == base_path:
            counterparts.append(candidate)
    return counterparts


def is_used(report: Report, path: str) -> bool:
    """Return whether a file describes a cluster of a report."""
    return any(path in cluster.files for cluster in report.clusters)
