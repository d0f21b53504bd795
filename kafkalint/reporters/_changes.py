"""The effects of a change in a few words."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from kafkalint.core.enumerations import enumeration
from kafkalint.core.phrases import phrase
from kafkalint.core.problems import Effect
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.model import Cluster
from kafkalint.reporters._locations import location
from kafkalint.reporters.localization import environment_name, listed, localize, say


@dataclass(frozen=True)
class EffectGroup:
    """The effects of one problem and state, in all clusters.

    Attributes:
        title: The only outcome, such as "deletes topic orders", or else the problem's title.
        note: "possible", "irreversible", why it is accepted, or "".
        clusters: The clusters, if all have the same outcomes. Otherwise each outcome has its own.
        outcomes: The outcomes, if there are several.
        assumptions: Sentences on the assumed environments that keep it from failing the check.
    """

    title: str
    note: str
    is_harmful: bool
    clusters: tuple[str, ...]
    outcomes: tuple[str, ...]
    assumptions: tuple[str, ...]


def title(report: Report) -> str:
    """Return the heading of the effects. A running cluster has files to deploy, but no change."""
    is_running = any(cluster.described for cluster in report.clusters)
    return say("change.deployment-title" if is_running else "change.title")


def effect_groups(report: Report, names: Mapping[Cluster, str]) -> list[EffectGroup]:
    """Return each effect once, starting with harm that is not accepted."""
    counted = _by_state(finding for finding in report.active if finding.effect)
    changes = sorted(
        _listed(report), key=lambda change: (not change.is_harmful, bool(change.suppressed))
    )
    groups = counted | _by_state(changes)
    effects = [_effect_group(report, group, names) for group in groups.values()]
    repeated = (finding for finding in report.findings if finding.comparison.repeating_subjects)
    return effects + [_repetition(report, finding, names) for finding in repeated]


def _repetition(report: Report, finding: Finding, names: Mapping[Cluster, str]) -> EffectGroup:
    subjects = enumeration(finding.comparison.repeating_subjects, shorten=True)
    generated = phrase("subject.generated", subject=subjects)
    return EffectGroup(
        title=say("change.repeats", subjects=generated, rule=finding.rule.id),
        note="",
        is_harmful=False,
        clusters=tuple(cluster_title(report, cluster, names) for cluster in finding.clusters),
        outcomes=(),
        assumptions=(),
    )


def _outcome(change: Finding) -> str:
    """Describe an effect, after its location if only a reviewer can evaluate it."""
    outcome = change.comparison.outcome or change.message.removesuffix(".")
    needs_review = change.effect is Effect.UNCHECKED or (change.effect and change.is_possible)
    if not needs_review or not change.locations[0].path:
        return outcome
    place = location(change.locations[0], with_column=False)
    return outcome if f"({place})" in outcome else f"{place}: {outcome}"


def _by_state(changes: Iterable[Finding]) -> dict[tuple[str, str, bool], list[Finding]]:
    groups: dict[tuple[str, str, bool], list[Finding]] = {}
    for change in changes:
        groups.setdefault((change.name, _note(change), change.is_harmful), []).append(change)
    return groups


def _effect_group(
    report: Report, changes: Sequence[Finding], names: Mapping[Cluster, str]
) -> EffectGroup:
    by_outcome: dict[str, set[str]] = {}
    for change in changes:
        outcome = _outcome(change)
        titles = (cluster_title(report, cluster, names) for cluster in change.clusters)
        by_outcome.setdefault(outcome, set()).update(titles)
    outcomes = list(by_outcome)
    clusters = by_outcome[outcomes[0]]
    if any(others != clusters for others in by_outcome.values()):
        clusters = set()
        outcomes = [
            say("change.outcome-in", outcome=outcome, names=listed(sorted(outcome_effects)))
            for outcome, outcome_effects in by_outcome.items()
        ]
    first = changes[0]
    has_several = len(outcomes) > 1
    return EffectGroup(
        title=first.problem.title if has_several else outcomes[0],
        note=_note(first),
        is_harmful=first.is_harmful,
        clusters=tuple(sorted(clusters)),
        outcomes=tuple(outcomes) if has_several else (),
        assumptions=tuple(map(report.hide, _assumptions(changes))),
    )


def cluster_title(report: Report, cluster: Cluster, names: Mapping[Cluster, str]) -> str:
    """Return the name of a cluster, with its environment unless the change removes it."""
    name = report.hide(names[cluster])
    if cluster not in report.clusters:
        return name
    return f"{name} ({environment_name(report.environment_of(cluster).name)})"


def _assumptions(changes: Sequence[Finding]) -> list[str]:
    """Return an assumption for each environment, unless a production cluster has the effect too."""
    by_environment: dict[str, str] = {}
    for change in changes:
        environment = change.comparison.environment
        if environment and environment.is_production:
            return []
        if environment and (assumption := _assumption(change)):
            by_environment.setdefault(environment.name, assumption)
    return [*by_environment.values(), say("detection.how-to-change")] if by_environment else []


def remarks(report: Report) -> list[Finding]:
    """Return the effects that fail no check, each with its class and state in the message."""
    return [
        change._replace(message=f"{change.message} ({listed(filter(None, labels))})")
        for change in _listed(report)
        if change.suppressed or change.is_listed_only
        for labels in [(change.effect, _note(change), _assumption(change))]
    ]


def _listed(report: Report) -> list[Finding]:
    """Return the effects, and the other findings that the change accepts."""
    others = (finding for finding in report.findings if not finding.effect)
    return [*report.changes, *(finding for finding in others if finding.comparison.is_accepted)]


def _assumption(change: Finding) -> str:
    """Return the assumed environment that makes a harmful effect less severe, or ""."""
    environment = change.comparison.environment
    if not environment or not environment.is_assumed or environment.is_production:
        return ""
    if not change.is_harmful or change.suppressed:
        return ""
    name = environment_name(environment.name)
    reason = localize(environment.reason)
    return say("change.assumed-environment", environment=name, reason=reason)


def _note(change: Finding) -> str:
    if change.suppressed:
        return f"{say('finding.accepted')}: {change.suppressed}"
    if change.is_possible:
        return say("change.possible")
    return say("effect.irreversible") if change.effect is Effect.IRREVERSIBLE else ""
