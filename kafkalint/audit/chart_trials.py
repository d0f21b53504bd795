"""The caveats for values that may be passed to a local chart, and that would change its answers."""

import posixpath
from collections.abc import Iterator
from dataclasses import replace
from functools import cache, partial

from kafkalint.audit.answers import (
    Answers,
    answers_of,
    is_production,
    narrowed_caveat,
    withdrawing,
)
from kafkalint.audit.linking import Linked, link
from kafkalint.audit.options import Inputs, Options
from kafkalint.audit.reading import read
from kafkalint.audit.units import AuditUnit
from kafkalint.core import crashes, log
from kafkalint.model import Cluster
from kafkalint.model.inputs import Caveat, PassedValues, notices_of
from kafkalint.workspace.tracked_files import TrackedFiles

_VALUES_FILE = "possible-values.yaml"


def with_passed_values(linked: Linked, options: Options) -> Linked:
    """Check each chart with and without passed values, and make the answers that differ unknown.

    The audit is incomplete if the known installation of a release changes them, or if they
    withdraw a high or critical finding in production.
    """
    clusters = []
    notices = list(linked.notices)
    tracked = TrackedFiles()
    for cluster in linked.clusters:
        if not cluster.gaps.passed_values:
            clusters.append(cluster)
            continue
        caveats = [passed.caveat for passed in cluster.gaps.passed_values if passed.is_open]
        with crashes.contained(notices, "checking it with other values", cluster.anchor.path):
            caveats += _tried_caveats(cluster, options, tracked)
        notices += notices_of(caveats)
        resolved = replace(cluster, gaps=replace(cluster.gaps, passed_values=()))
        clusters.append(resolved.with_caveats(caveats))
    return linked._replace(clusters=tuple(clusters), notices=tuple(dict.fromkeys(notices)))


def _tried_caveats(cluster: Cluster, options: Options, tracked: TrackedFiles) -> Iterator[Caveat]:
    candidates = [passed for passed in cluster.gaps.passed_values if not passed.is_open]
    answers = cache(partial(_answers, cluster, options=options, tracked=tracked))
    for passed in candidates:
        own = answers(candidates[0]._replace(values=candidates[0].own_values))
        caveat = _caveat(passed, own, answers(passed))
        if caveat is None:
            continue
        if passed.is_deployed:
            chart_file = posixpath.normpath(posixpath.join(passed.chart, "Chart.yaml"))
            path = passed.files[-1] if passed.files else chart_file
            yield replace(caveat, kind="deployed", audited_file=path)
        elif own and own.serious_problems & caveat.problems and is_production(cluster, options):
            yield withdrawing(caveat, cluster)
        else:
            yield caveat


def _caveat(passed: PassedValues, own: Answers | None, other: Answers | None) -> Caveat | None:
    """Return the caveat of passed values for only the answers that they change; None if none."""
    if other is None and passed.values is not None and not passed.is_certain:
        return None  # Values with which the chart has no such cluster are for another one.
    return narrowed_caveat(passed.caveat, own, other)


def _answers(
    cluster: Cluster, passed: PassedValues, options: Options, tracked: TrackedFiles
) -> Answers | None:
    """Check a chart with further values, as --values does; None if that shows no such cluster."""
    if passed.values is None:
        return None
    path = posixpath.normpath(posixpath.join(passed.chart, _VALUES_FILE))
    unit = AuditUnit(
        paths=(passed.chart,),
        inputs=Inputs(values=(*passed.files, path)),
        contents={path: passed.values.encode()},
        areas=(passed.chart, *passed.files),
    )
    with log.muted():
        linked = link([read(unit, options, tracked)], options)
    clusters = []
    for other in linked.clusters:
        if other.is_kafka and other.nodes and other.entry_point == passed.chart:
            clusters.append(other)
    namesakes = [other for other in clusters if other.name == cluster.name] or clusters
    return answers_of(namesakes[0]) if len(namesakes) == 1 else None
