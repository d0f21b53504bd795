"""The part of an audit that `--cluster env:NAME` selects.

An environment can depend on the other clusters, so all are read and linked before any is left out.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from kafkalint.audit.declarations import Declaration, is_within
from kafkalint.audit.options import Options
from kafkalint.core.environments import EnvironmentName, without_detection
from kafkalint.core.notices import INCOMPLETE_KINDS, Notice
from kafkalint.core.phrases import joined, phrase
from kafkalint.engine.comparison import effects
from kafkalint.engine.environments import may_be_for_production
from kafkalint.engine.findings import AUTO, FOR_PRODUCTION, Environment
from kafkalint.engine.report import Report
from kafkalint.model import Cluster, Transition
from kafkalint.workspace.environment_files import environment_of, environment_word


class Selected(NamedTuple):
    """The clusters to evaluate, the notices that may concern them, and their environments."""

    clusters: tuple[Cluster, ...]
    notices: Sequence[Notice]
    environments: dict[Cluster, Environment] | None


def select(
    clusters: tuple[Cluster, ...],
    notices: Sequence[Notice],
    chosen: dict[Cluster, Environment] | None,
    options: Options,
) -> Selected:
    """Leave out the clusters of other environments, and the notices about them.

    Args:
        clusters: All linked clusters.
        notices: The notices of the earlier stages.
        chosen: The environment of each cluster, or None if `options` has one for all.
        options: The options of the audit.
    """
    selection = options.cluster_selection
    if not selection.environments:
        return Selected(clusters, notices, chosen)

    common = without_detection(options.environment)
    names = {cluster: chosen[cluster].name if chosen else common for cluster in clusters}
    selected = []
    for cluster in clusters:
        if selection.includes(cluster, names[cluster]) or cluster.id in options.retained.ids:
            selected.append(cluster)

    own_paths = options.retained.paths | _used_files(selected)
    other_paths = _used_files(clusters) - own_paths
    kept = [notice for notice in notices if _is_relevant(notice, own_paths, other_paths, options)]
    if clusters and not selected and not options.retained.ids:
        kept.append(_no_match_notice(names, options))
    if chosen is not None:
        chosen = {cluster: chosen[cluster] for cluster in selected}
    return Selected(tuple(selected), kept, chosen)


def planned_transitions(
    report: Report, checked: Sequence[Cluster], unchecked: Iterable[Cluster]
) -> Iterator[tuple[Transition, Environment]]:
    """Yield the planned changes of the reported clusters, and all planned removals.

    `checked` includes the unselected clusters, which a plan would otherwise appear to delete.
    """
    whole = replace(report, clusters=tuple(checked))
    unselected = {cluster.id for cluster in set(checked).difference(report.clusters)}
    for transition, environment in effects.planned_transitions(whole, unchecked):
        if transition.head.id not in unselected:
            yield transition, environment


def _used_files(clusters: Iterable[Cluster]) -> frozenset[str]:
    return frozenset(path for cluster in clusters for path in cluster.used_files)


def _is_relevant(
    notice: Notice, own_paths: frozenset[str], other_paths: frozenset[str], options: Options
) -> bool:
    if notice.kind == "bug" or not notice.path or notice.path in own_paths:
        return True
    is_unchecked = notice.kind in INCOMPLETE_KINDS or bool(notice.deployment)
    if not is_unchecked and notice.path in other_paths:
        return False
    return options.environment != AUTO or _may_be_selected(notice, options)


def _may_be_selected(notice: Notice, options: Options) -> bool:
    """Return False only if an entry or a path shows that a notice is about another environment.

    A path does not reliably distinguish test from development, so only production is told apart.
    """
    configuration = options.configuration
    selection = options.cluster_selection
    paths = [path for path in (notice.release or notice.deployment, notice.path) if path]
    entries = [entry for entry in configuration.clusters.values() if _concerns(entry, paths)]
    if any(entry.name in selection.names or not entry.environment for entry in entries):
        return True

    evidence = {entry.environment for entry in entries}
    if not entries or notice.path != configuration.path:
        # An undeclared cluster may use the same files.
        evidence.add(_environment_of_path(paths[0], options))
        evidence.update(filter(None, [_environment_of_path(notice.path, options)]))
    if None in evidence:
        return True
    wanted = {name in FOR_PRODUCTION for name in selection.environments}
    return any((name in FOR_PRODUCTION) in wanted for name in evidence)


def _concerns(entry: Declaration, paths: Sequence[str]) -> bool:
    own_paths = (*entry.files, *entry.alerts)
    if any(is_within(path, own_paths) for path in paths):
        return True
    if any(pattern.match(path) for pattern in entry.patterns.values() for path in paths):
        return True
    return any(is_within(path, paths) for path in own_paths)


def _environment_of_path(path: str, options: Options) -> EnvironmentName | None:
    configuration = options.configuration
    configured = configuration.environment_name(path) or configuration.environment_name(f"{path}/")
    if name := configured or environment_of(environment_word(f"{path}/")):
        return name
    return None if may_be_for_production(path) else "development"


def _no_match_notice(names: Mapping[Cluster, EnvironmentName], options: Options) -> Notice:
    values = ", ".join(options.cluster_selection.environment_values)
    found = joined(", ", [phrase(f"environment.{name}") for name in sorted(set(names.values()))])
    if options.environment == AUTO:
        text = phrase("selection.no-match", values=values, found=found)
    else:
        source = options.environment_chosen_by
        text = phrase("selection.no-match-chosen", values=values, found=found, source=source)
    return Notice("unreadable", "", 0, text)
