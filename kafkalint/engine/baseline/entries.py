"""The content of a baseline, and the fields of an entry for a finding."""

from collections.abc import Iterable, Iterator
from dataclasses import field
from itertools import chain
from typing import NamedTuple

import msgspec

from kafkalint.core import paths as local_paths
from kafkalint.core.record import Record
from kafkalint.engine.expression.expression import reset_budget
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.model import Cluster
from kafkalint.model.facts.listeners.container_ports import exposure
from kafkalint.workspace import disk
from kafkalint.workspace.sparse_checkout import Omissions

NO_INPUTS = "none"
"""The inputs of a run that got nothing but the files."""


class Owner(NamedTuple):
    """The cluster of an entry: the path of its unit and its declared name. Either may be ""."""

    unit: str
    name: str


class Known(msgspec.Struct, frozen=True, order=True, omit_defaults=True):
    """An entry of a baseline file: a subject that failed a rule.

    Attributes:
        place: The file of the finding, or the id of a running cluster.
        opens: The exposure that was accepted. A finding that exposes more is new.
        unit: The root module, overlay, project or input file that deploys its cluster, or "".
        cluster: The declared name of its cluster, or "".
        finding: An id that all entries of one finding share, used only to count findings.
        inputs: For each run that accepted it, the inputs that only that run was given, as in
            `Scope.inputs`. Releases up to 0.2.0 recorded none, so any input may have caused it.
    """

    place: str
    rule: str
    subject: str
    severity: str
    opens: tuple[str, ...] = ()
    problem: str = ""  # `Finding.problem_key`; without one, all problems of the rule are accepted
    unit: str = ""
    cluster: str = ""
    finding: str = ""
    inputs: tuple[str, ...] = ()


class Content(Record):
    """What a baseline file stores. Paths are relative to `directory`.

    Attributes:
        files: The files of the audited clusters, including those without a finding.
        units: Their units.
        clusters: Their declared names.
    """

    findings: tuple[Known, ...] = ()
    files: frozenset[str] = frozenset()
    units: frozenset[str] = frozenset()
    clusters: frozenset[str] = frozenset()
    directory: str = "."
    _omissions: Omissions = field(default_factory=Omissions, init=False)

    def path_of(self, place: str) -> str:
        """Return a stored path relative to the working directory."""
        return local_paths.relative(local_paths.join(self.directory, place))

    def is_gone(self, place: str) -> bool:
        """Return whether one of its files does not exist, even in a complete checkout."""
        if place not in self.files or disk.exists(self.path_of(place)):
            return False
        return not self.is_omitted(place)

    def is_omitted(self, place: str) -> bool:
        """Return whether a path is outside a sparse checkout, or in a submodule that is absent."""
        path = self.path_of(place)
        return not disk.exists(path) and self._omissions.may_omit(path)


def per_cluster(findings: Iterable[Finding]) -> Iterator[Finding]:
    """Yield each finding once for each of its clusters."""
    return chain.from_iterable(finding.per_cluster() for finding in findings)


def owner_of(cluster: Cluster, directory: str) -> Owner:
    """Return the unit of a cluster relative to `directory`, and its declared name."""
    unit = as_place(directory, cluster.unit.path) if cluster.unit else ""
    return Owner(unit, cluster.configured.declaration)


def owners_of(report: Report, directory: str) -> dict[Cluster, Owner]:
    """Return the owner of each cluster, and of the files with which a running one is compared."""
    described = (cluster.described for cluster in report.clusters if cluster.described)
    return {cluster: owner_of(cluster, directory) for cluster in (*report.clusters, *described)}


def places_of(finding: Finding, directory: str) -> list[str]:
    """Return the files of a finding's value relative to `directory`, the primary one first.

    A running cluster has its id instead.
    """
    if not finding.locations[0].path:
        return [finding.cluster.id]
    paths = dict.fromkeys(location.path for location in finding.value_locations)
    return [as_place(directory, path) for path in paths]


def files_of(report: Report, directory: str) -> frozenset[str]:
    """Return the files of the audited clusters relative to `directory`."""
    return frozenset(
        as_place(directory, file) for cluster in report.clusters for file in cluster.files
    )


def as_place(directory: str, path: str) -> str:
    """Return a path as a baseline in `directory` stores it."""
    return local_paths.relative(path, directory) if directory else path


def exposures_of(finding: Finding) -> tuple[str, ...]:
    """Return what a finding permits: "public", port ranges, actions, weak TLS, unsafe defaults."""
    permitted = set[str]()
    for listener in finding.entities("listener"):
        if exposure(listener).or_else("public") == "public":
            permitted.add("public")
    for ingress in finding.entities("ingress"):
        permitted.add(f"{ingress.from_port.or_else(0)}-{ingress.to_port.or_else(0)}")
    for grant in finding.entities("grant"):
        permitted.update(grant.actions.or_else(()))
    if permits := finding.rule.permits:
        for scope in finding.subjects:
            reset_budget(scope)
            items = permits.evaluate(scope).get()
            permitted.update(map(str, items) if isinstance(items, tuple) else ())
    return tuple(sorted(permitted))
