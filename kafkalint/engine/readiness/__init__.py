"""The checklist of a cluster: the status of each readiness requirement.

`proofs` decides the status, `sources` records what a met one rests on, and `hints` chooses how to
decide an unknown one.
"""

from collections.abc import Mapping, Sequence

from kafkalint.core import crashes
from kafkalint.core.notices import Notice
from kafkalint.core.requirement_ids import REQUIREMENT_IDS
from kafkalint.engine.readiness.hints import distant_alerts_hint, with_specific_hints
from kafkalint.engine.readiness.proofs import assess
from kafkalint.engine.readiness.sources import with_output_names
from kafkalint.engine.requirements import Assessment, Checklist, Status
from kafkalint.engine.violations import Violations
from kafkalint.model import Cluster
from kafkalint.syntax.placeholders import is_filled_in


def checklist(
    cluster: Cluster,
    violations: Violations | None,
    declared: Mapping[str, str],
    notices: list[Notice],
    directory: str = "",
    unattached_alerts: Sequence[str] = (),
) -> Checklist:
    """Return the status of every requirement.

    Args:
        cluster: The cluster to evaluate.
        violations: The violations that the rules found, or None if their evaluation crashed.
        declared: The user's reasons why requirements are met, by requirement id. They decide only
            those that would be unknown.
        notices: Receives a notice for each proof that crashes or meets an unreported violation.
            The status of that requirement is unknown.
        directory: The directory of the configuration file, for the paths in hints.
        unattached_alerts: The paths of the alerts on Kafka that belong to no cluster.

    Returns:
        The assessments by requirement id; empty for resources without their cluster.
    """
    if not cluster.is_kafka:
        return {}

    assessments = dict.fromkeys(REQUIREMENT_IDS, Assessment(Status.UNKNOWN, "crashed", hint="bug"))
    if violations is None:
        return assessments

    for requirement_id in REQUIREMENT_IDS:
        activity = f"evaluating the requirement {requirement_id}"
        with crashes.contained(notices, activity, cluster.anchor.path):
            assessment = assess(requirement_id, cluster, violations)
            declaration = declared.get(requirement_id, "")
            if assessment.status is Status.UNKNOWN and is_filled_in(declaration):
                assessment = Assessment(Status.MET, "declared", {"reason": declaration})
            assessments[requirement_id] = with_output_names(requirement_id, assessment, cluster)
    if unattached_alerts and assessments["monitoring"].lacks_alerts:
        assessments["monitoring"] = distant_alerts_hint(unattached_alerts, directory)
    return with_specific_hints(assessments, cluster, directory)
