"""The findings that a cluster would get with the releases of its remaining steps."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from kafkalint.assembly.join import with_version
from kafkalint.core.values import Origin, Value, unknown
from kafkalint.engine.evaluation import Evaluation, evaluate
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report, UndecidedRule
from kafkalint.engine.rules import catalogue
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.knowledge import versions
from kafkalint.knowledge.definitions.settings import definition
from kafkalint.knowledge.upgrade_steps import (
    BRIDGE_RELEASE,
    ZOOKEEPER_ONLY_PREFIXES,
    StepId,
    UpgradeStep,
)
from kafkalint.model import Cluster, Node
from kafkalint.model.facts.authorization import ACL, AUTHORIZER_KEY, STANDARD, authorizer
from kafkalint.model.facts.migration import migration_phase
from kafkalint.model.facts.nodes import kafka_nodes
from kafkalint.model.facts.settings import SYNONYMS, is_set
from kafkalint.model.facts.upgrade import present_release, upgrade_target
from kafkalint.syntax.placeholders import literal

PRECONDITIONS = "upgrade-blocked"
_ABOUT_VERSIONS = (
    "key-not-in-version",
    "invalid-value",
    "authorizer-misplaced",
    "topic-definition-invalid",
    "msk-config-key-unsupported",
)
"""Other rules would report what the release only makes decidable, or assume today's image."""


class StepFinding(NamedTuple):
    """A redacted finding, and the step before which it must be fixed."""

    step: StepId
    finding: Finding

    @property
    def blocks(self) -> bool:
        """Whether it is more than a note. What is left over from ZooKeeper has no effect today."""
        is_removed = self.step == "release" and self.finding.rule.id == "key-not-in-version"
        is_leftover = is_removed and self.finding.item.startswith("zookeeper.")
        return self.finding.severity > Severity.LOW and not is_leftover


class Forecast(NamedTuple):
    """The findings of the remaining steps, and the unknown values that may hide further ones."""

    findings: list[StepFinding]
    undecided: list[Value[object]]


def forecast(report: Report, cluster: Cluster, steps: Sequence[UpgradeStep]) -> Forecast:
    """Evaluate the preconditions, and the rules about versions for each release to be installed.

    The user's selection, severities and suppressions do not apply.
    """
    today = _evaluate(report, cluster, (PRECONDITIONS, *_ABOUT_VERSIONS))
    findings = []
    for finding in today.findings:
        if finding.rule.id == PRECONDITIONS:
            findings.append(StepFinding(finding.subjects[0]["step"], finding))
    undecided = [check for check in today.undecided if check.rule.id == PRECONDITIONS]

    step_ids = [step.id for step in steps]
    reported = {_position(item.finding.origin) for item in findings}
    earlier = [today]
    for step_id, variant in _variants(cluster, step_ids):
        later = _evaluate(report, variant, _ABOUT_VERSIONS)
        for finding in _new_findings(later, earlier):
            if _position(finding.origin) not in reported:
                findings.append(StepFinding(_resolving_step(finding, step_id, step_ids), finding))
        undecided += _newly_undecided(later, today)
        earlier.append(later)

    redacted = [item._replace(finding=report.hide_finding(item.finding)) for item in findings]
    values: list[Value[object]] = [unknown(check.reason, *check.locations) for check in undecided]
    return Forecast(redacted, [*values, *_unresolved_settings(cluster)])


def _new_findings(later: Evaluation, earlier: Sequence[Evaluation]) -> list[Finding]:
    seen: set[tuple[str, str, Origin]] = set()
    for results in earlier:
        seen.update(*map(_keys, results.findings))
    return [finding for finding in later.findings if not _keys(finding) <= seen]


def _newly_undecided(later: Evaluation, today: Evaluation) -> list[UndecidedRule]:
    seen = {(check.rule.id, check.reason) for check in today.undecided}
    return [check for check in later.undecided if (check.rule.id, check.reason) not in seen]


def _evaluate(report: Report, cluster: Cluster, rule_ids: Sequence[str]) -> Evaluation:
    rules = [rule for rule in catalogue.built_in() if rule.id in rule_ids]
    # A setting that stops a node does so in every environment.
    results = evaluate([cluster], rules, "production", is_in_repository=report.is_in_repository)
    report.notices.extend(notice.sanitized(report.hide) for notice in results.notices)
    return results


def _position(origin: Origin) -> tuple[str, int, str]:
    return origin.path, origin.line, "" if origin.path else origin.logical


def _keys(finding: Finding) -> set[tuple[str, str, Origin]]:
    """Return what identifies its failures in every release, in which their code may differ."""
    origins = finding.origins or finding.locations
    return {(finding.rule.id, finding.item, origin.plain) for origin in origins}


def _resolving_step(finding: Finding, installing: StepId, remaining: Sequence[StepId]) -> StepId:
    """Return the step that installs the release, unless an earlier one replaces the authorizer."""
    is_replaced = installing == "release" and finding.rule.id == "authorizer-misplaced"
    return "brokers-to-kraft" if is_replaced and "brokers-to-kraft" in remaining else installing


def _variants(cluster: Cluster, remaining: Sequence[StepId]) -> Iterator[tuple[StepId, Cluster]]:
    """Yield each step that installs a release, with the cluster as it would run that release."""
    has_bridge = versions.at_least(present_release(cluster), BRIDGE_RELEASE).is_true
    if "release-3.9" in remaining and not has_bridge:
        bridge = cluster.with_copied_parts()
        yield "release-3.9", with_version(bridge, BRIDGE_RELEASE, overrides=True)
    if "release" in remaining:
        final = cluster.with_copied_parts()
        if migration_phase(cluster).or_else(None) != "kraft":
            final = replace(final, nodes=tuple(map(_migrated, final.nodes)))
        yield "release", with_version(final, upgrade_target(cluster), overrides=True)


def _migrated(node: Node) -> Node:
    """Return a node without the settings that the migration or its platform replaces anyway."""
    settings = {
        key: value
        for key, value in node.settings.items()
        if not key.startswith(ZOOKEEPER_ONLY_PREFIXES)
    }
    class_name = settings.get(AUTHORIZER_KEY)
    if class_name and class_name.or_else("") == ACL and not is_set(node, AUTHORIZER_KEY):
        settings[AUTHORIZER_KEY] = class_name.with_data(STANDARD)
    return replace(node, settings=settings)


def _unresolved_settings(cluster: Cluster) -> Iterator[Value[object]]:
    """Yield the unknown values that the present release may accept, and the target may not."""
    release = present_release(cluster).or_else(BRIDGE_RELEASE)
    target = upgrade_target(cluster)
    for node in kafka_nodes(cluster):
        if authorizer(node).is_unknown:
            yield authorizer(node)
        for key, value in node.settings.items():
            before = definition(key, release)
            after = definition(key, target)
            is_stricter = before and after and before.valid != after.valid and before.type != "list"
            if is_stricter and key not in SYNONYMS and literal(value).is_unknown:
                yield literal(value)
