"""Merging of the entries that have one cause: into one fix, or into an ordered plan."""

from collections.abc import Hashable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from operator import itemgetter

from kafkalint.core.values import Origin
from kafkalint.engine.expression.tree import Environment
from kafkalint.engine.findings import Finding
from kafkalint.engine.rules import fix_template
from kafkalint.model import Cluster, Directory, Listener
from kafkalint.model.facts.authentication import can_authenticate
from kafkalint.reporters._entries import Entry, by_edit

type _Changes = frozenset[fix_template.RequestedChange]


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


def with_steps(entries: Sequence[Entry]) -> list[Entry]:
    """Return the entries of one cluster, with those that wait for another one's fix below it."""
    by_rule = {entry.lead.rule.id: entry for entry in reversed(entries)}
    waiting: dict[str, list[tuple[int, Entry]]] = {}
    remaining = []
    for entry in entries:
        prerequisite = entry.lead.problem.prerequisite
        first = by_rule.get(prerequisite.rule) if prerequisite else None
        if prerequisite and first and _waits_for(entry, first):
            waiting.setdefault(prerequisite.rule, []).append((prerequisite.step, entry))
        else:
            remaining.append(entry)

    result = []
    for entry in remaining:
        numbered = sorted(waiting.pop(entry.lead.rule.id, ()), key=itemgetter(0))
        result.append(_with_followers(entry, [follower for _, follower in numbered]))
    return result


def _waits_for(entry: Entry, first: Entry) -> bool:
    if first.lead.problem.prerequisite:
        return False  # A plan has one level.
    if entry.severity > first.severity:
        return False
    members = [member for finding in entry.all_findings for member in finding.members or [finding]]
    return all(_finding_waits_for(member, first.lead.rule.id) for member in members)


def _finding_waits_for(finding: Finding, rule_id: str) -> bool:
    prerequisite = finding.problem.prerequisite
    if prerequisite is None or finding.impact == "broken":
        return False
    return prerequisite.rule == rule_id and prerequisite.holds_for(finding.subjects)


def _with_followers(first: Entry, followers: Sequence[Entry]) -> Entry:
    also = list(first.also)
    steps = []
    for follower in followers:
        is_resolved = all(map(_is_resolved_by_prerequisite, follower.findings))
        if is_resolved and set(follower.clusters) >= set(first.clusters):
            also += [replace(follower, also=()), *follower.also]
        else:
            steps += by_edit(follower)
    return replace(first, also=tuple(also), steps=tuple(steps))


def _is_resolved_by_prerequisite(finding: Finding) -> bool:
    prerequisite = finding.problem.prerequisite
    return prerequisite is not None and prerequisite.resolves(finding.subjects)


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
