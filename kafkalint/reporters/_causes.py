"""Merging of the entries that have one cause, and therefore one fix."""

from __future__ import annotations

from collections.abc import Hashable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from kafkalint.core.values import Origin
from kafkalint.engine.expression.tree import Environment
from kafkalint.engine.findings import Finding
from kafkalint.engine.rules import fix_template
from kafkalint.model import Cluster, Directory, Listener
from kafkalint.model.facts.authentication import can_authenticate
from kafkalint.reporters._entries import Entry

_Changes = frozenset[fix_template.RequestedChange]


@dataclass(frozen=True)
class _Cause:
    """What the fix of an entry changes.

    Attributes:
        parts: The listeners or directories that violate a requirement, with the settings to change.
        assignments: The assignment of each finding with its location; empty if one has none.
    """

    clusters: frozenset[Cluster]
    parts: Mapping[Listener | Directory, _Changes]
    assignments: frozenset[Hashable]

    def includes(self, other: _Cause) -> bool:
        """Return whether removing this cause also removes the other."""
        if self.clusters != other.clusters:
            return False
        if other.assignments and other.assignments <= self.assignments:
            return True
        return bool(other.parts) and all(
            part in self.parts and changes <= self.parts[part]
            for part, changes in other.parts.items()
        )


def merged(entries: Sequence[Entry]) -> list[Entry]:
    """Return the entries of one cluster in their order, with those of one cause below the worst."""
    causes = [_cause(entry) for entry in entries]

    def rank(index: int) -> tuple[int, int]:
        return -entries[index].severity, -len(causes[index].parts)

    followers: dict[int, list[Entry]] = {}
    for index in sorted(range(len(entries)), key=rank):
        leads = [lead for lead in followers if causes[lead].includes(causes[index])]
        if leads:
            followers[leads[0]].append(entries[index])
        else:
            followers[index] = []
    return [replace(entries[lead], also=tuple(followers[lead])) for lead in sorted(followers)]


def _cause(entry: Entry) -> _Cause:
    parts: dict[Listener | Directory, _Changes] = {}
    for finding in entry.findings:
        parts.update(_parts(finding))
    return _Cause(frozenset(entry.clusters), parts, _assignments(entry))


def _parts(finding: Finding) -> Iterator[tuple[Listener | Directory, _Changes]]:
    if not finding.requirements:
        return
    for scope in finding.subjects:
        part = scope[finding.rule.variable]
        if isinstance(part, Directory) or _is_about_protocol(finding, part):
            yield part, _changes(finding, scope)


def _changes(finding: Finding, scope: Environment) -> _Changes:
    line = finding.fix_template.short_line(finding.subjects)
    return frozenset(line.changes(scope) if line else ())


def _is_about_protocol(finding: Finding, subject: object) -> bool:
    """Return whether a listener's protocol is the violation, rather than its token validation."""
    if not isinstance(subject, Listener):
        return False
    return "tls" in finding.requirements or can_authenticate(subject).is_false


def _assignments(entry: Entry) -> frozenset[Hashable]:
    assignments = set()
    for finding in entry.findings:
        if not finding.assignment:
            return frozenset()
        location = _edited_location(finding)
        assignments.add((str(finding.assignment), location.path, location.line))
    return frozenset(assignments)


def _edited_location(finding: Finding) -> Origin:
    """Return the cluster's resource for a change of its arguments, else the finding's location."""
    changes = _changes(finding, finding.subjects[0])
    if any(change.target == "argument" for change in changes):
        return finding.source_cluster.anchor
    return finding.locations[0]
