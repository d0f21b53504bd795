"""Root causes that group and order related findings, loaded from `causes.yaml`."""

from __future__ import annotations

from collections.abc import Iterable
from functools import cache
from typing import NamedTuple

from kafkalint.core.package_data import read_data
from kafkalint.engine import rule_file
from kafkalint.engine.expression import Expression
from kafkalint.engine.expression.expression import environment
from kafkalint.engine.findings import Finding, Severity
from kafkalint.engine.problem_type import IMPACTS
from kafkalint.model import Cluster

_BROADEST = ("cluster", "partition-problem")


class Cause(NamedTuple):
    """A root cause. Without a `title`, the finding of the first of its `rules` represents it."""

    id: str
    impact: str
    rules: tuple[str, ...]
    when: Expression | None = None
    title: str = ""
    fix: str = ""
    is_reported_once: bool = False  # all its findings describe the same problem
    is_split_by_requirement: bool = False
    chosen: Expression | None = None
    """The condition under which it looks deliberate, and is therefore reported later."""

    def holds_for(self, cluster: Cluster) -> bool:
        """Return whether the cause applies to a cluster."""
        return self.when is None or self.when.run(environment(cluster=cluster)) is True

    def was_chosen_for(self, cluster: Cluster) -> bool:
        """Return whether the cause looks deliberate in a cluster."""
        return self.chosen is not None and self.chosen.run(environment(cluster=cluster)) is True


@cache
def load() -> tuple[Cause, ...]:
    """Return all causes in order of precedence."""
    written = rule_file.parse_packaged(read_data("schemas", "data", "causes.yaml").decode())
    return tuple(
        Cause(
            id=name,
            impact=rule_file.text(entry, "impact"),
            rules=rule_file.texts(entry, "rules"),
            when=Expression(entry["when"]) if "when" in entry else None,
            title=rule_file.text(entry, "title"),
            fix=rule_file.text(entry, "fix"),
            is_reported_once="once" in entry,
            is_split_by_requirement="by-requirement" in entry,
            chosen=Expression(entry["chosen"]) if "chosen" in entry else None,
        )
        for name, entry in written.items()
    )


@cache
def rules() -> frozenset[str]:
    """Return the ids of all rules that belong to a cause."""
    return frozenset(rule for cause in load() for rule in cause.rules)


def cause_of(finding: Finding) -> Cause | None:
    """Return the root cause of a finding, or None if it is independent."""
    for cause in load():
        if finding.rule.id in cause.rules and cause.holds_for(finding.cluster):
            return cause
    return None


def sort_key(finding: Finding) -> tuple[object, ...]:
    """Return the sort key: impact, severity, explicit before default, then location.

    In a running cluster, cluster-wide findings come first.
    """
    place, kind = finding.locations[0], finding.rule.kind
    breadth = 0 if place.path or kind not in _BROADEST else _BROADEST.index(kind) - 2
    weight = (urgency(finding), -finding.severity, finding.is_default, finding.rule.id in rules())
    return (*weight, place.path, place.line, breadth, finding.rule.id)


def urgency(finding: Finding) -> int:
    """Return the index of a finding's impact; suggestions count as maintenance."""
    severities = (finding.severity, finding.problem.severity.get("production"))
    is_minor = all(severity is Severity.LOW for severity in severities)
    return IMPACTS.index("upkeep" if is_minor and finding.impact != "broken" else finding.impact)


def _requires_eavesdropping(finding: Finding) -> bool:
    return finding.rule.group == "encryption" or finding.rule.id == "zk-client-plaintext"


def report_order(findings: Iterable[Finding]) -> list[Finding]:
    """Reorder findings that are sorted by impact into the order of the report.

    Broken components come first, then critical or explicitly configured risks, then omissions and
    deliberate choices. Repetitions of an earlier cause follow these.
    """
    places: dict[tuple[int, int], list[Finding]] = {}
    shown: set[tuple[int, str]] = set()
    broken, exposure, outage, upkeep = map(
        IMPACTS.index, ("broken", "exposure", "outage", "upkeep")
    )
    for finding in findings:
        cause, impact = cause_of(finding), urgency(finding)
        topic = cause.id if cause is not None and cause.is_reported_once else finding.rule.id
        delay = 2 * ((id(finding.cluster), topic) in shown)
        if impact != upkeep and (impact != broken or finding.severity is Severity.LOW):
            is_chosen = cause is not None and cause.was_chosen_for(finding.cluster)
            is_missing = (
                finding.is_default
                and finding.severity is not Severity.CRITICAL
                and impact != broken
                and (impact != exposure or _requires_eavesdropping(finding))
            )
            delay = delay or int(is_chosen or is_missing)
            impact = outage if delay else impact
        places.setdefault((impact, delay), []).append(finding)
        if finding.suppressed is None:
            shown.add((id(finding.cluster), topic))
    return [finding for _, together in sorted(places.items()) for finding in together]
