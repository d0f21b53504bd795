"""The clusters that a pull request moves into or out of the environments of `--cluster`."""

from collections.abc import Sequence
from dataclasses import replace

from kafkalint.audit import Options, audit_paths
from kafkalint.audit.base_revision import BaseAuditor
from kafkalint.audit.cluster_selection import ClusterSelection, Retained
from kafkalint.core import log
from kafkalint.core.environments import ENVIRONMENTS
from kafkalint.engine.comparison import Comparison
from kafkalint.engine.comparison.takeovers import takeovers_by_cluster
from kafkalint.engine.report import Report
from kafkalint.model import Cluster
from kafkalint.workspace import git


def with_both_selections(
    head: Report,
    paths: Sequence[str],
    options: Options,
    revision: str,
    var_files: Sequence[str],
    *,
    tf_var_env: bool,
) -> tuple[Report, Options]:
    """Return the report of the head and the options that audit what either revision selects.

    Otherwise a demoted cluster would appear to be removed, and a promoted one to be new, without
    the effects of its change. The other arguments are those of `BaseAuditor`.
    """
    selection = options.cluster_selection
    if not selection.environments:
        return head, options

    everywhere = selection._replace(environments=ENVIRONMENTS)
    unfiltered = replace(options, cluster=(*selection.names, *everywhere.environment_values))
    commit = git.merge_base(revision)
    with log.muted():
        base = BaseAuditor(paths, unfiltered, var_files, tf_var_env).audit(commit, head).report
        if base is None or base is head:  # The commit is missing, or the change has no effect.
            return head, options
        whole_head = audit_paths(paths, unfiltered)

    comparison = Comparison(base, whole_head, revision, git.changes(commit) or {})
    clusters = _concerned_clusters(comparison, selection)
    ids = frozenset(cluster.id for cluster in clusters)
    files = frozenset(path for cluster in clusters for path in cluster.used_files)
    options = replace(options, retained=Retained(ids, files))
    if ids != {cluster.id for cluster in head.clusters}:
        head = audit_paths(paths, options)
    return head, options


def _concerned_clusters(comparison: Comparison, selection: ClusterSelection) -> set[Cluster]:
    """Return both versions of the selected clusters, and of those that would overwrite one."""
    selected = _selected(comparison.base, selection) | _selected(comparison.head, selection)
    overwriting_paths: set[str] = set()
    for base, takeovers in takeovers_by_cluster(comparison).items():
        if base in selected:
            overwriting_paths.update(takeover.path for takeover in takeovers)
    for head in comparison.head.clusters:
        if (head.unit.path if head.unit else head.path) in overwriting_paths:
            selected.add(head)

    concerned = set(selected)
    for head, bases in comparison.pairing.bases.items():
        if not selected.isdisjoint((head, *bases)):
            concerned.update((head, *bases))
    return concerned


def _selected(report: Report, selection: ClusterSelection) -> set[Cluster]:
    return {
        cluster
        for cluster in report.clusters
        if selection.includes(cluster, report.environment_of(cluster).name)
    }
