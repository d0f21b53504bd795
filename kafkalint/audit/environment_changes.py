"""The clusters whose environment a pull request changes, or that it takes out of the check.

A cluster is checked for the stricter of its environments before and after the merge. Otherwise one
change could both relax the check and use that, or promote a cluster that no check has covered.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from fnmatch import fnmatchcase

from kafkalint.audit import policy
from kafkalint.audit.configuration import Configuration
from kafkalint.audit.options import Options
from kafkalint.audit.pipeline import read_clusters
from kafkalint.core import log
from kafkalint.core.environments import EnvironmentName
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import phrase
from kafkalint.core.visible import visible
from kafkalint.engine import environments
from kafkalint.engine.comparison import Comparison
from kafkalint.engine.comparison.coverage import moved_input
from kafkalint.engine.evaluation.subjects import describe_subject
from kafkalint.engine.findings import AUTO, Environment
from kafkalint.engine.report import Report
from kafkalint.engine.suppression import AuditedCluster
from kafkalint.engine.suppression.expiry import invalid_reason
from kafkalint.model import Cluster

_STRICTEST_LAST: tuple[EnvironmentName, ...] = ("development", "test", "production", "large-scale")
_SELECTING_KEYS = ("environments", "exclude", "discover", "clusters")


@dataclass
class EnvironmentChanges:
    """What a pull request does to environments.

    Attributes:
        stricter: The environments that replace those of the head's audit, by cluster id.
        demoted: The new environment of each production cluster that the head's audit demoted.
        leaving: The production clusters that later checks do not check for production, each with
            the environment that it leaves.
    """

    stricter: dict[str, Environment] = field(default_factory=dict)
    demoted: dict[str, Environment] = field(default_factory=dict)
    leaving: dict[Cluster, Environment] = field(default_factory=dict)


def find(comparison: Comparison, paths: Sequence[str], options: Options) -> EnvironmentChanges:
    """Compare each cluster's environment in the base, in the head's audit and after the merge."""
    changes = EnvironmentChanges()
    for cluster, after in _after_merge(comparison.head, paths, options).items():
        if cluster in comparison.pairing.leftovers:
            continue
        current = comparison.head.environment_of(cluster)
        bases = comparison.pairing.bases.get(cluster, ())
        before = map(comparison.base.environment_of, bases)
        strictest = max((current, *before, after or current), key=_strictness)
        if strictest is not current:
            changes.stricter[cluster.id] = strictest
        if not comparison.production_bases(cluster):
            continue
        if not current.is_production:
            changes.demoted[cluster.id] = current
        if after is None or not after.is_production:
            changes.leaving[cluster] = strictest

    for base in comparison.base.clusters:
        environment = comparison.base.environment_of(base)
        is_lost = base not in comparison.heads and base not in comparison.pairing.not_removed
        if environment.is_production and is_lost and moved_input(comparison, base):
            changes.leaving[base] = environment
    return changes


def policy_notices(
    report: Report, leaving: Mapping[Cluster, Environment], options: Options
) -> Iterator[Notice]:
    """Yield a notice for each cluster that leaves the check of a policy's mandatory rules."""
    for cluster, environment in leaving.items():
        name = visible(report.hide(cluster.label))
        anchor = cluster.anchor
        if _is_released(cluster, environment, options):
            yield Notice("compared", anchor.path, 0, phrase("policy.released", cluster=name))
        else:
            yield Notice("mandatory", anchor.path, 0, phrase("policy.leaves-check", cluster=name))


def _is_released(cluster: Cluster, environment: Environment, options: Options) -> bool:
    """Return whether the policy's entries accept everything mandatory for a cluster."""
    configuration = options.configuration
    assert configuration.policy is not None
    audited = AuditedCluster(cluster.configured.declaration, environment.name)
    subject = describe_subject("cluster", cluster)
    accepted: set[str] = set()
    for entry in policy.suppressions(configuration) if options.suppressions else ():
        is_valid = not invalid_reason(entry.reason) and entry.counts_in(audited)
        if is_valid and fnmatchcase(subject, entry.subject):
            accepted.update(entry.rules)
    return accepted.issuperset(configuration.policy.values.mandatory)


def _strictness(environment: Environment) -> int:
    return _STRICTEST_LAST.index(environment.name)


def _after_merge(
    head: Report, paths: Sequence[str], options: Options
) -> dict[Cluster, Environment | None]:
    """Return each cluster's environment under the head's own settings; None if it is left out."""
    own = options.configuration.head
    if own is None or _selection(own) == _selection(options.configuration):
        return {cluster: head.environment_of(cluster) for cluster in head.clusters}
    with log.muted():
        clusters = read_clusters(paths, replace(options, configuration=own, cluster=())).clusters
    choice = environments.choose(
        clusters, own.environment, options.inputs.env_files, head.compose_default
    )
    by_source = {cluster.source_id: choice.by_cluster[cluster] for cluster in clusters}
    by_id = {cluster.id: choice.by_cluster[cluster] for cluster in clusters}

    merged: dict[Cluster, Environment | None] = {}
    for cluster in head.clusters:
        environment = by_id.get(cluster.id) or by_source.get(cluster.source_id)
        is_chosen = environment is not None and options.environment != AUTO
        merged[cluster] = head.environment_of(cluster) if is_chosen else environment
    return merged


def _selection(configuration: Configuration) -> list[str]:
    # As text, because the order of `environments` counts.
    return [repr(configuration.written.get(key)) for key in _SELECTING_KEYS]
