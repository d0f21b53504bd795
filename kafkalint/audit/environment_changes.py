"""The clusters whose environment a pull request changes, or that it takes out of the check.

A cluster is checked for the stricter of its environments before and after the merge. Otherwise one
change could both relax the check and use that, or promote a cluster that no check has covered.
"""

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


class AfterMerge:
    """The clusters that checks find once the head's own settings apply, with their environments.

    Args:
        head: The first report of the head, which has the settings of the base.
        paths: The paths of that audit.
        options: The options of that audit.
    """

    def __init__(self, head: Report, paths: Sequence[str], options: Options) -> None:
        self._options = options
        self._environments = {cluster: head.environment_of(cluster) for cluster in head.clusters}
        own = options.configuration.head
        if own is not None and _selection(own) != _selection(options.configuration):
            with log.muted():
                linked = read_clusters(paths, replace(options, configuration=own, cluster=()))
            choice = environments.choose(linked.clusters, own.environment, options.inputs.env_files)
            for_all = options.environment != AUTO
            self._environments = {
                cluster: head.environment_of(cluster) if for_all else environment
                for cluster, environment in choice.by_cluster.items()
            }
        self._by_id = {cluster.source_id: value for cluster, value in self._environments.items()}
        self._by_id |= {cluster.id: value for cluster, value in self._environments.items()}

    def environment_of(self, cluster: Cluster) -> Environment | None:
        """Return the environment of a cluster of the head; None if later checks leave it out."""
        return self._by_id.get(cluster.id) or self._by_id.get(cluster.source_id)

    def widened(self, head: Report) -> Options:
        """Return options that also check the production which the change brings into the check."""
        trusted = self._options.configuration
        own = trusted.head
        known = {name for cluster in head.clusters for name in (cluster.id, cluster.source_id)}
        production = (item for item, value in self._environments.items() if value.is_production)
        if own is None or all({item.id, item.source_id} & known for item in production):
            return self._options
        old = trusted.values.exclude
        exclude = [line for line in own.values.exclude if line in old or line.startswith("!")]
        discover = "true" if own.discovers else trusted.values.discover
        values = replace(trusted.values, exclude=exclude, discover=discover)
        return replace(self._options, configuration=replace(trusted, values=values))


def find(comparison: Comparison, merged: AfterMerge) -> EnvironmentChanges:
    """Compare each cluster's environment in the base, in the head's audit and after the merge."""
    changes = EnvironmentChanges()
    for cluster in comparison.head.clusters:
        if cluster in comparison.pairing.leftovers:
            continue
        current = comparison.head.environment_of(cluster)
        after = merged.environment_of(cluster)
        candidates = [current]
        candidates += map(comparison.base.environment_of, comparison.pairing.bases.get(cluster, ()))
        if after and not after.is_compose_default:  # That follows from other clusters.
            candidates.append(after)
        strictest = max(candidates, key=_strictness)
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


def _selection(configuration: Configuration) -> list[str]:
    # As text, because the order of `environments` counts.
    return [repr(configuration.written.get(key)) for key in _SELECTING_KEYS]
