"""The outcome of a run: the verdicts, the exit status and the heading of the report.

They follow from a report and its `PassConditions`, and are decided nowhere else. Reporters choose
the words for them. docs/reference/report.md describes them for users. The first that applies wins:

- Verdict: not ready for a serious finding, or for a requirement that is not met in production;
  unconfirmed for one that is unknown in production; ready.
- Exit status: a shallow clone without a merge base; a failing finding, or a cluster that
  `require_ready` finds not ready; a crash; an incomplete audit, or readiness that `require_ready`
  cannot confirm; success.
- Heading of an audit: no cluster; a cluster that is not ready, of production if there is any; a
  failing finding; an incomplete audit, even if that is allowed; a deployment that was omitted
  outside production; a failure of `require_ready`; the worst verdict.
- Heading of a change: a status other than 0; harm; a part that was not evaluated; notes; passed.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from enum import Enum, StrEnum, auto
from typing import Final, Literal

from kafkalint.core.exit_status import ExitStatus
from kafkalint.core.problems import Effect
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.engine.requirements import Status
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.model import Cluster

FailOn = Literal["critical", "high", "medium", "low", "never"]
"""The lowest severity that fails a command."""

NEVER: Final = "never"


@dataclass(frozen=True)
class PassConditions:
    """The options that decide whether a run passes.

    Attributes:
        fail_on: The lowest severity that fails it.
        require_ready: Whether it needs a production cluster, and every cluster to be ready.
        allow_incomplete: Whether it passes although something could not be checked.
    """

    fail_on: FailOn = "high"
    require_ready: bool = False
    allow_incomplete: bool = False

    def fails(self, finding: Finding) -> bool:
        """Return whether an active finding fails the run."""
        if self.fail_on == NEVER or finding.rule.is_preview:
            return False
        return finding.severity >= Severity[self.fail_on.upper()]

    @property
    def fails_on_low(self) -> bool:
        """Whether even findings of severity low fail the run."""
        return self.fail_on == Severity.LOW.word

    @property
    def status_if_incomplete(self) -> ExitStatus:
        """The exit status of a run that is incomplete, and that nothing else fails."""
        return ExitStatus.OK if self.allow_incomplete else ExitStatus.INCOMPLETE


class Verdict(StrEnum):
    """Whether a cluster is fit for its environment, from worst to best."""

    NOT_READY = "not-ready"
    UNCONFIRMED = "unconfirmed"
    READY = "ready"


class Heading(Enum):
    """What the last line of a text report and the heading of a comment begin with."""

    FAILED = auto()
    INCOMPLETE = auto()
    VERDICT = auto()
    """The audit has nothing worse to report than the verdict of its worst cluster."""
    HARM = auto()
    """The change passes, but has a harmful effect or a serious finding."""
    NOT_FULLY_CHECKED = auto()
    """The change passes, but a part of it was not evaluated."""
    NOTES = auto()
    """The change passes, with something that deserves a reviewer's look."""
    PASSED = auto()
    """The change has no known harm, or the audit omitted only deployments that it may omit."""
    NOTHING_CHECKED = auto()
    """The audit found neither a cluster nor a deployment that it could not evaluate."""


class Note(StrEnum):
    """Something in a passing change that deserves a reviewer's look."""

    ACCEPTED_EFFECT = "accepted-effect"
    REVOKED = "revoked"
    IRREVERSIBLE = "irreversible"
    UNCHECKED = "unchecked"
    OUTSIDE_PRODUCTION = "outside-production"
    IGNORED_EDIT = "ignored-edit"
    ACCEPTED_UNCHECKED = "accepted-unchecked"
    ACCEPTED_FINDING = "accepted-finding"
    ADDED_SUPPRESSION = "added-suppression"
    CHANGED_STATEMENT = "changed-statement"
    MEDIUM_FINDINGS = "medium-findings"
    LOST_REQUIREMENT = "lost-requirement"
    REPEATED_PROBLEM = "repeated-problem"


def verdict_of(report: Report, cluster: Cluster) -> Verdict:
    """Return whether a cluster of a report is fit for its environment."""
    statuses = set()
    if report.environment_of(cluster).is_production:
        statuses = {row.status for row in report.checklist_of(cluster).values()}
    if Status.NOT_MET in statuses or serious_findings_of(report, cluster):
        return Verdict.NOT_READY
    return Verdict.UNCONFIRMED if Status.UNKNOWN in statuses else Verdict.READY


def serious_findings_of(report: Report, cluster: Cluster) -> list[Finding]:
    """Return the high and critical findings of a cluster that are not suppressed.

    Those of a baseline or a base revision are included: they are postponed, not resolved.
    """
    findings = (finding for finding in report.findings_of(cluster) if finding.suppressed is None)
    return [finding for finding in findings if finding.alarm >= Severity.HIGH]


def exit_status(report: Report, conditions: PassConditions) -> ExitStatus:
    """Return the exit status. Findings outrank crashes, and those an incomplete audit."""
    required = _required_verdicts(report) if conditions.require_ready else set()
    lacks_history = any(notice.find("git.no-merge-base") for notice in report.notices)
    if lacks_history and not conditions.allow_incomplete:
        return ExitStatus.INCOMPLETE  # Nothing shows that the change caused a finding.
    if failures(report, conditions) or Verdict.NOT_READY in required:
        return ExitStatus.FAILED
    if report.crashes:
        return ExitStatus.BUG
    if report.incomplete or Verdict.UNCONFIRMED in required:
        return conditions.status_if_incomplete
    return ExitStatus.OK


def failures(report: Report, conditions: PassConditions) -> list[Finding]:
    """Return the findings that fail the run."""
    return list(filter(conditions.fails, report.active))


def _required_verdicts(report: Report) -> set[Verdict]:
    verdicts = {verdict_of(report, cluster) for cluster in report.kafka_clusters}
    if not production_clusters(report):
        verdicts.add(Verdict.UNCONFIRMED)
    return verdicts


def production_clusters(report: Report) -> list[Cluster]:
    """Return the Kafka clusters that must meet the requirements."""
    clusters = report.kafka_clusters
    return [cluster for cluster in clusters if report.environment_of(cluster).is_production]


def heading(report: Report, conditions: PassConditions) -> Heading:
    """Return the worst thing that is known about an audit, or about a change."""
    if report.affected is None:
        return _heading_of_audit(report, conditions)
    return _heading_of_change(report, conditions)


def _heading_of_audit(report: Report, conditions: PassConditions) -> Heading:
    if not report.clusters and not report.unread:
        return Heading.INCOMPLETE if report.unchecked_deployments else Heading.NOTHING_CHECKED

    deciding = production_clusters(report) or report.kafka_clusters
    if any(verdict_of(report, cluster) is Verdict.NOT_READY for cluster in deciding):
        return Heading.VERDICT
    if failures(report, conditions):
        return Heading.FAILED
    if report.incomplete or report.crashes:
        return Heading.INCOMPLETE  # also with `allow_incomplete`, which changes only the status

    status = exit_status(report, conditions)
    if report.unchecked_deployments:
        return Heading.PASSED if status is ExitStatus.OK else Heading.INCOMPLETE
    if status is ExitStatus.OK:
        return Heading.VERDICT
    return Heading.FAILED if status is ExitStatus.FAILED else Heading.INCOMPLETE


def _heading_of_change(report: Report, conditions: PassConditions) -> Heading:
    status = exit_status(report, conditions)
    if status is ExitStatus.FAILED:
        return Heading.FAILED
    if status is not ExitStatus.OK:
        return Heading.INCOMPLETE
    if harmful_effects(report) or serious_new_findings(report):
        return Heading.HARM
    if report.incomplete or report.has_unchecked_edits:
        return Heading.NOT_FULLY_CHECKED
    return Heading.NOTES if any(notes(report)) else Heading.PASSED


def harmful_effects(report: Report) -> list[Finding]:
    """Return the effects, even possible ones, that harm production and are not accepted."""
    return list(filter(_is_open_harm, report.changes))


def _is_open_harm(change: Finding) -> bool:
    if change.suppressed or change.is_revocation:
        return False
    environment = change.comparison.environment
    is_production = environment is None or environment.is_production
    return is_production and change.effect is not None and change.effect.is_harmful


def serious_new_findings(report: Report) -> list[Finding]:
    """Return the high and critical findings of a change, whether or not they fail the run."""
    return [finding for finding in report.active if finding.severity >= Severity.HIGH]


def notes(report: Report) -> Iterator[Note]:
    """Yield what deserves a look in a change without harmful effects in production."""
    yield from filter(None, map(_note_on_effect, report.changes))
    if any(notice.is_ignored_edit for notice in report.notices):
        yield Note.IGNORED_EDIT
    if any(part.is_accepted for part in report.unchecked_parts):
        yield Note.ACCEPTED_UNCHECKED
    if any(finding.comparison.is_accepted and not finding.effect for finding in report.findings):
        yield Note.ACCEPTED_FINDING
    elif any(notice.is_added_suppression for notice in report.notices):
        yield Note.ADDED_SUPPRESSION
    if any(notice.is_changed_statement for notice in report.notices):
        yield Note.CHANGED_STATEMENT
    yield from _notes_on_problems(report)


def _notes_on_problems(report: Report) -> Iterator[Note]:
    if medium_findings_in_production(report):
        yield Note.MEDIUM_FINDINGS
    if _loses_requirement(report):
        yield Note.LOST_REQUIREMENT
    if any(finding.comparison.repeating_subjects for finding in report.findings):
        yield Note.REPEATED_PROBLEM


def _loses_requirement(report: Report) -> bool:
    """Return whether a requirement that a production cluster met becomes unknown."""
    for cluster, before in (report.affected or {}).items():
        if not before or not report.environment_of(cluster).is_production:
            continue
        for name, row in report.checklist_of(cluster).items():
            if row.status is Status.UNKNOWN and before[name].status is Status.MET:
                return True
    return False


def _note_on_effect(change: Finding) -> Note | None:
    if change.suppressed:
        return Note.ACCEPTED_EFFECT
    if change.is_revocation:
        return Note.REVOKED
    if change.effect is Effect.IRREVERSIBLE:
        return Note.IRREVERSIBLE
    if change.effect is Effect.UNCHECKED:
        return Note.UNCHECKED
    if change.effect is Effect.RESTARTS:
        return None
    return Note.OUTSIDE_PRODUCTION


def medium_findings_in_production(report: Report) -> list[Finding]:
    """Return the new medium findings that at least one production cluster has."""
    return [finding for finding in report.active if _is_medium_in_production(report, finding)]


def _is_medium_in_production(report: Report, finding: Finding) -> bool:
    if finding.effect or finding.severity is not Severity.MEDIUM:
        return False
    return any(report.environment_of(cluster).is_production for cluster in finding.clusters)
