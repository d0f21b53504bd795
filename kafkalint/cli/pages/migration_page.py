"""The part of `explain REQUIREMENT PATH` for a cluster that is already running.

It has no advice of its own. It puts the rules' fixes and runbooks in an order that is safe.
"""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass

from kafkalint.cli.invocation import Invocation
from kafkalint.core.requirement_ids import RequirementId
from kafkalint.core.visible import visible
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.engine.requirements import Status
from kafkalint.engine.rules import runbook
from kafkalint.engine.rules.rule import Rule
from kafkalint.model import Cluster
from kafkalint.model.facts.nodes import broker_count
from kafkalint.reporters import localization
from kafkalint.reporters.localization import say
from kafkalint.reporters.text.paint import Paint

type _Advice = str | tuple[runbook.RunbookStep, ...]
"""The text of a fix, or the runbook to which it refers."""

_SAFE_ORDER: tuple[RequirementId, ...] = (
    "storage",  # All other changes restart nodes.
    "quorum",
    "zones",  # Replicas are then copied only once, to the right zones.
    "replication",
    "min-isr",
    "authentication",  # Its new listener is encrypted too, so clients move only once.
    "tls",
    "acls",
    "monitoring",  # Exporters connect to the final listeners.
)
_REPLICAS = 3
_RULE_REFERENCE = re.compile(r"kafkalint explain (?P<rule>[\w/-]+) PATH")


@dataclass(frozen=True)
class Migration:
    """The way of one cluster to some requirements.

    Attributes:
        report: The localized report, with the violations of `requirements`.
        rules: All rules, by id.
        invocation: The paths and options for the commands that it suggests.
    """

    report: Report
    cluster: Cluster
    requirements: Collection[RequirementId]
    rules: Mapping[str, Rule]
    invocation: Invocation

    @property
    def violations(self) -> list[Finding]:
        """The findings that violate its requirements, in the order in which to fix them."""
        findings = self.report.findings_of(self.cluster)
        wanted = (found for found in findings if set(found.requirements) & set(self.requirements))
        return sorted(wanted, key=lambda found: min(map(_SAFE_ORDER.index, found.requirements)))


def lines(migration: Migration, paint: Paint) -> Iterator[str]:
    """Yield the requirements to meet first, and then each distinct fix or runbook once."""
    parts = _findings_by_advice(migration)
    has_runbook = any(isinstance(advice, tuple) for advice in parts)
    for name in _prerequisites(migration, has_runbook=has_runbook):
        yield from ("", *paint.wrap(say(f"explain.first-{name}"), 0))
        yield f"  {visible(migration.report.hide(migration.invocation.explaining(name)))}"
    if any(isinstance(advice, str) for advice in parts):
        yield from ("", *paint.wrap(say("explain.final-state"), 0))

    for advice, findings in parts.items():
        yield ""
        for message in dict.fromkeys(finding.message for finding in findings):
            yield from paint.wrap(paint.text(message, "bold"), 0)
        if isinstance(advice, str):
            yield from paint.prose(_with_paths(advice, migration), 2)
        else:
            yield from runbook_lines(advice, migration.report, paint)


def shows_settings(migration: Migration) -> bool:
    """Return whether the steps show the settings for every requirement that is not yet met."""
    checklist = migration.report.checklist_of(migration.cluster)
    if any(checklist[name].status is Status.UNKNOWN for name in migration.requirements):
        return False  # An unknown requirement has no steps.
    if any("zones" in finding.requirements for finding in migration.violations):
        return False  # The steps set the racks, but only a new cluster can choose its placement.
    for advice, findings in _findings_by_advice(migration).items():
        has_block = any(found.fix_template.has_block(found.subjects) for found in findings)
        if isinstance(advice, str) and not has_block:
            return False
    return True


def runbook_lines(
    steps: Sequence[runbook.RunbookStep], report: Report, paint: Paint
) -> Iterator[str]:
    """Yield the numbered steps of a runbook, without the secrets of `report`."""
    restarts = {number: step.title for number, step in enumerate(steps, 1) if step.restarts}
    if restarts:
        yield from ("", *paint.wrap(say("explain.restarts", restarts=len(restarts)), 0))
    for number, title in restarts.items():
        yield from paint.wrap(say("explain.restart-step", number=number, title=title), 2)
    for number, step in enumerate(steps, 1):
        yield from ("", paint(f"{number}. {step.title}", "bold"))
        for paragraph in step.paragraphs:
            yield from ("", *paint.prose(report.hide(paragraph), 2))


def _findings_by_advice(migration: Migration) -> dict[_Advice, list[Finding]]:
    violations = migration.violations
    parts: dict[_Advice, list[Finding]] = {}
    for finding in violations:
        # The fix of one rule can be that of another with a further step.
        extensions = (other.fix for other in violations if other.fix.startswith(finding.fix))
        longest = max(extensions, key=len)
        parts.setdefault(_runbook(migration, finding) or longest, []).append(finding)
    return parts


def _runbook(migration: Migration, finding: Finding) -> tuple[runbook.RunbookStep, ...]:
    """Return the steps of the runbook to which a fix refers, if the files suffice for them."""
    for reference in _RULE_REFERENCE.finditer(finding.fix):
        if rule := migration.rules.get(reference["rule"]):
            steps = tuple(runbook.steps(rule, migration.cluster, localization.current()))
            if steps and not any(step.stops for step in steps):
                return steps
    return ()


def _prerequisites(migration: Migration, *, has_runbook: bool) -> list[RequirementId]:
    """Return the unmet requirements on which the steps depend, unless the steps include them."""
    wanted = set(migration.requirements)
    needed: list[RequirementId] = ["storage"]
    lacks_brokers = broker_count(migration.cluster).or_else(_REPLICAS) < _REPLICAS
    if lacks_brokers and wanted & {"replication", "min-isr"}:
        needed.append("quorum")
    if "acls" in wanted and not has_runbook:
        needed.append("authentication")
    checklist = migration.report.checklist_of(migration.cluster)
    unmet = (name for name in needed if checklist[name].status is Status.NOT_MET)
    return [name for name in unmet if name not in wanted]


def _with_paths(fix: str, migration: Migration) -> str:
    """Make the references to other rules commands that can be pasted."""

    def command(reference: re.Match[str]) -> str:
        return migration.report.hide(migration.invocation.explaining(reference["rule"]))

    return _RULE_REFERENCE.sub(command, fix)
