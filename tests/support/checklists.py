"""Audit files in the working directory, and return the status of each readiness requirement."""

from collections.abc import Mapping

from invocation import audit_files

from kafkalint.engine.requirements import Checklist


def checklists_of(files: Mapping[str, str]) -> list[Checklist]:
    """Write the files, and return the checklist of each cluster."""
    report = audit_files(files)
    return [report.checklist_of(cluster) for cluster in report.clusters]


def statuses_of(files: Mapping[str, str]) -> dict[str, str]:
    """Return the only cluster's status by requirement, with its cause if any: "unknown: plugin"."""
    (checklist,) = checklists_of(files)
    statuses = {}
    for requirement_id, assessment in checklist.items():
        cause = f": {assessment.caveat.name}" if assessment.caveat else ""
        statuses[requirement_id] = assessment.status.value + cause
    return statuses
