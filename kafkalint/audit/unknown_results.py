"""The mandatory requirements and rules of a policy that the files do not decide.

They make a check incomplete. Otherwise a repository could pass by hiding a value.
"""

from collections import defaultdict
from collections.abc import Hashable, Iterable, Iterator
from dataclasses import replace
from fnmatch import fnmatchcase
from typing import NamedTuple

from kafkalint.audit import policy
from kafkalint.audit.options import Options
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.values import Origin
from kafkalint.core.visible import visible
from kafkalint.engine import requirements
from kafkalint.engine.cluster_names import display_names
from kafkalint.engine.comparison import Comparison
from kafkalint.engine.evaluation.subjects import describe_subject
from kafkalint.engine.register import suppression_row
from kafkalint.engine.report import Report, UndecidedRule
from kafkalint.engine.requirements import GUIDE, Status
from kafkalint.engine.rules.rule import Rule
from kafkalint.engine.suppression import AuditedCluster, ConfiguredSuppression, Match
from kafkalint.engine.suppression.expiry import invalid_reason
from kafkalint.model import Cluster


class _Unknown(NamedTuple):
    """A requirement that is unknown for a cluster, or a rule that is for one subject.

    Attributes:
        name: The id of the requirement or the rule.
        identity: What identifies the subject in another revision.
        selectors: The names by which an entry of the policy accepts it.
        reason: Why a rule is unknown. The checklist shows that for a requirement.
    """

    name: str
    subject: str
    identity: Hashable
    selectors: frozenset[str]
    origin: Origin
    reason: Reason | None = None


def with_unknown_results(
    report: Report, options: Options, comparison: Comparison | None = None
) -> Report:
    """Return the report with a notice for each mandatory result that is unknown in production.

    Args:
        report: The report of the files.
        options: The options of that audit. Without a policy, the report stays as it is.
        comparison: The base of `--since`, whose unknown results do not count again.
    """
    if options.configuration.policy is None:
        return report
    entries = policy.suppressions(options.configuration) if options.suppressions else []
    in_base = _unknown_results(comparison.base, options) if comparison else {}
    names = display_names(report.all_clusters)
    notices = []
    rows = list(report.register.rows)
    for cluster, results in _unknown_results(report, options).items():
        environment = report.environment_of(cluster)
        if not environment.is_production:
            continue
        audited = AuditedCluster(cluster.configured.declaration, environment.name)
        bases = comparison.production_bases(cluster) if comparison else ()
        old = {(result.name, result.identity) for base in bases for result in in_base[base]}
        for result in results:
            if match := _accepting_entry(result, entries, audited):
                rows.append(suppression_row(match, result.name, cluster.id, result.subject))
            elif (result.name, result.identity) not in old:
                notices.append(_notice(result, names[cluster]).sanitized(report.hide))
    return replace(
        report,
        notices=[*report.notices, *dict.fromkeys(notices)],
        register=report.register._replace(rows=tuple(rows)),
    )


def _unknown_results(report: Report, options: Options) -> dict[Cluster, list[_Unknown]]:
    assert options.configuration.policy is not None
    mandatory = options.configuration.policy.values.mandatory
    selected = requirements.selected(options.select, options.ignore)
    required = [name for name in selected if name in mandatory or GUIDE in mandatory]
    results: defaultdict[Cluster, list[_Unknown]] = defaultdict(list)
    rules_of_unknown: defaultdict[Cluster, set[str]] = defaultdict(set)
    for cluster in report.kafka_clusters:
        subject = describe_subject("cluster", cluster)
        for name, assessment in report.checklist_of(cluster).items():
            if name not in required or assessment.status is not Status.UNKNOWN:
                continue
            if cluster.nodes:
                selectors = frozenset({name, GUIDE})
                results[cluster].append(_Unknown(name, subject, None, selectors, cluster.anchor))
            else:  # The repository answers for its topics, and another one for the brokers.
                rules_of_unknown[cluster].update(requirements.load()[name].rules)
    for check in report.undecided:
        rule = check.rule
        if rule.id in rules_of_unknown[check.cluster] or _names(rule).intersection(mandatory):
            results[check.cluster] += _unknown_subjects(check)
    return results


def _names(rule: Rule) -> set[str]:
    """Return the selectors of a rule. An unknown check may hide a problem of any of its codes."""
    return {rule.id, rule.group, *(f"{rule.id}/{code}" for code in rule.codes)}


def _unknown_subjects(check: UndecidedRule) -> Iterator[_Unknown]:
    rule = check.rule
    names = _names(rule)
    for requirement in requirements.of_rule(rule.id):
        names.update((requirement.id, GUIDE))
    origin = check.locations[0]
    for entity in check.entities:
        subject = describe_subject(rule.kind, entity)
        yield _Unknown(rule.id, subject, entity.identity, frozenset(names), origin, check.reason)


def _accepting_entry(
    result: _Unknown, entries: Iterable[ConfiguredSuppression], cluster: AuditedCluster
) -> Match | None:
    for entry in entries:
        if invalid_reason(entry.reason) or not entry.counts_in(cluster):
            continue
        if fnmatchcase(result.subject, entry.subject) and result.selectors.intersection(
            entry.rules
        ):
            return Match(entry.policy, entry)
    return None


def _notice(result: _Unknown, cluster_name: str) -> Notice:
    cluster = visible(cluster_name)
    message = phrase("policy.unknown-requirement", requirement=result.name, cluster=cluster)
    if result.reason is not None:
        message = phrase(
            "policy.unknown-rule",
            rule=result.name,
            subject=result.subject,
            cluster=cluster,
            reason=result.reason,
        )
    return Notice("mandatory", result.origin.path, result.origin.line, message)
