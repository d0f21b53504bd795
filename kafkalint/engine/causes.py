"""What findings follow from: causes that reports show once, as `causes.yaml` lists them."""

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
    """A cause. Without a `title`, the finding whose rule comes first in `rules` speaks for all."""

    id: str
    impact: str
    rules: tuple[str, ...]
    when: Expression | None = None
    title: str = ""
    fix: str = ""
    is_reported_once: bool = False  # all its findings are about the same fault
    is_split_by_requirement: bool = False
    chosen: Expression | None = None
    """Whether those who run the cluster decided so: single faults come before it."""

    def holds_for(self, cluster: Cluster) -> bool:
        return self.when is None or self.when.run(environment(cluster=cluster)) is True

    def was_chosen_for(self, cluster: Cluster) -> bool:
        return self.chosen is not None and self.chosen.run(environment(cluster=cluster)) is True


@cache
def load() -> tuple[Cause, ...]:
    """Every cause, in the order in which they take findings."""
    written = rule_file.ours(read_data("schemas", "data", "causes.yaml").decode())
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
    """The ids of all rules whose findings may follow from a cause."""
    return frozenset(rule for cause in load() for rule in cause.rules)


def cause_of(finding: Finding) -> Cause | None:
    """The cause that `finding` follows from, None where it stands for itself."""
    for cause in load():
        if finding.rule.id in cause.rules and cause.holds_for(finding.cluster):
            return cause
    return None


def order(finding: Finding) -> tuple[object, ...]:
    """By impact and severity; explicit mistakes before omissions, single mistakes first.

    In a running cluster, which has no lines, what concerns most comes first.
    """
    place, kind = finding.locations[0], finding.rule.kind
    breadth = 0 if place.path or kind not in _BROADEST else _BROADEST.index(kind) - 2
    weight = (urgency(finding), -finding.severity, finding.is_default, finding.rule.id in rules())
    return (*weight, place.path, place.line, breadth, finding.rule.id)


def urgency(finding: Finding) -> int:
    """The place of its impact among the others. What is minor even in production can wait."""
    severities = (finding.severity, finding.problem.severity.get("production"))
    is_minor = all(severity is Severity.LOW for severity in severities)
    return IMPACTS.index("upkeep" if is_minor and finding.impact != "broken" else finding.impact)


def _needs_tapping(finding: Finding) -> bool:
    """Whether only an attacker on the network path gains by it: an open door is worse."""
    return finding.rule.group == "encryption" or finding.rule.id == "zk-client-plaintext"


def lead(findings: Iterable[Finding]) -> list[Finding]:
    """`findings`, which are sorted by impact, with what is new to the reader first.

    First comes what is broken, then what loses data, opens a door or stops the cluster because
    of an explicit setting, or is critical. After these outages comes what is general: what is only
    missing, apart from access control, or was chosen by those who run the cluster. Last comes what
    tells a fault again that was shown: a cluster without access control fails ten rules, and one
    of them says so.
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
                and (impact != exposure or _needs_tapping(finding))
            )
            delay = delay or int(is_chosen or is_missing)
            impact = outage if delay else impact
        places.setdefault((impact, delay), []).append(finding)
        if finding.suppressed is None:
            shown.add((id(finding.cluster), topic))
    return [finding for _, together in sorted(places.items()) for finding in together]
