"""Finds the entries of a baseline that are about a finding."""

from collections import Counter, defaultdict
from collections.abc import Callable, Container, Iterable, Iterator, Mapping
from functools import cached_property
from itertools import chain, product
from typing import NamedTuple

from kafkalint.engine.baseline.derived_names import Spellings
from kafkalint.engine.baseline.entries import Content, Known, Owner, per_cluster, places_of
from kafkalint.engine.baseline.former_clusters import matched_problem, other_places_of_node
from kafkalint.engine.baseline.owners import Owners
from kafkalint.engine.evaluation.subjects import Subject
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.model import Cluster, Entity


class Key(NamedTuple):
    """The fields by which a finding matches an entry.

    Attributes:
        heir: For the entry of a former cluster, the cluster and the subject that now take it. One
            entry can have several: a container that runs on three hosts was one node.
    """

    owner: Owner
    location: str
    rule: str
    subject: str
    problem: str
    heir: str = ""

    @property
    def stored(self) -> Key:
        """The key of the entry itself."""
        return self._replace(heir="")


class Matcher:
    """Gives the entries of a baseline and the findings of a report the same keys.

    Args:
        declared_names: The names of all declared clusters, including those not audited.
    """

    def __init__(self, baseline: Content, report: Report, declared_names: Container[str]) -> None:
        self.baseline = baseline
        self.report = report
        self.owners = Owners(baseline, report, declared_names)
        self._moved = _moved(baseline, report)
        self._current_places = {old: new for new, old in self._moved.items()}
        self._listed = set(map(self.key_of, baseline.findings))
        self._spellings: dict[tuple[Cluster, str], Spellings] = {}
        self._subjects: defaultdict[tuple[Owner, str], set[str]] = defaultdict(set)
        for key in self._listed:
            self._subjects[key.owner, key.location].add(key.subject)

    def key_of(self, entry: Known) -> Key:
        """Return the key of an entry."""
        owner = self.owners.of_entry(entry)
        problem = matched_problem(entry.rule, entry.problem)
        return Key(owner, entry.place, entry.rule, entry.subject, problem)

    def keys_by_location(self, finding: Finding) -> Iterator[list[Key]]:
        """Yield the keys of a finding's subjects, for each file at which entries may list it."""
        for keys in self._exact_keys(finding):
            if all(map(self._is_listed, keys)):
                yield keys
            else:
                entities = _entities(finding)
                yield [self._as_listed(key, finding, entities) for key in keys]

    def keys_of(self, findings: Iterable[Finding]) -> set[Key]:
        """Return the keys of all entries that may be about one of the findings."""
        keys: set[Key] = set()
        for finding in per_cluster(findings):
            for key in chain(*self.keys_by_location(finding), self._repeated_keys(finding)):
                keys.update((key.stored, key.stored._replace(problem="")))
        return keys

    def is_listed(self, finding: Finding) -> bool:
        """Return whether there are entries for all subjects of a finding, of any severity."""
        by_location = self.keys_by_location(finding)
        return any(all(self._is_listed(key.stored) for key in keys) for keys in by_location)

    @property
    def failures(self) -> Iterator[Finding]:
        """Everything that fails in each cluster, whether or not it is reported."""
        report = self.report
        return per_cluster((*report.findings, *report.deselected, *report.implied))

    def _exact_keys(self, finding: Finding) -> Iterator[list[Key]]:
        owner = self.owners.of_cluster(finding.source_cluster)
        problem = matched_problem(finding.rule.id, finding.problem_key)
        directory = self.baseline.directory
        locations = places_of(finding, directory)
        locations += other_places_of_node(finding.source_cluster, locations[0], directory)
        for location in dict.fromkeys(locations):
            listed_location = self._moved.get(location, location)
            yield [
                Key(owner, listed_location, finding.rule.id, subject, problem)
                for subject in finding.marks
            ]

    def _as_listed(self, key: Key, finding: Finding, entities: Mapping[str, Entity]) -> Key:
        """Return the key, or else that of an unused entry from another grouping of the files."""
        if self._is_listed(key):
            return key
        former = self._former_keys(key, finding, entities)
        for candidate in chain(former, self._respelled_keys(key, finding.source_cluster)):
            if self._is_listed(candidate.stored) and candidate.stored not in self._used:
                return candidate
        return key

    def _former_keys(
        self, key: Key, finding: Finding, entities: Mapping[str, Entity]
    ) -> Iterator[Key]:
        """Yield the keys that a subject has in the parts of its cluster."""
        if key.subject not in entities:
            return
        cluster = finding.source_cluster
        place = self.current_place(key.location)
        heir = f"{cluster.id}\n{key.subject}"
        for part in self.owners.parts_of(cluster):
            if part.may_have_entries_at(place):
                for subject in part.subjects_for(finding.rule.kind, entities[key.subject]):
                    yield key._replace(owner=part.owner, subject=subject, heir=heir)

    def _respelled_keys(self, key: Key, cluster: Cluster) -> Iterator[Key]:
        if (key.owner, key.location) in self._subjects:
            for subject in self._spellings_at(key, cluster).of(key.subject):
                yield key._replace(subject=subject)

    def _repeated_keys(self, finding: Finding) -> Iterator[Key]:
        """Yield the keys that each part had for a finding that the whole cluster has only once."""
        parts = self.owners.parts_of(finding.source_cluster)
        if not parts:
            return
        location = places_of(finding, self.baseline.directory)[0]
        is_in_node_file = any(location in part.places for part in parts if part.has_nodes)
        entities = [entity for entity in _entities(finding).values() if not entity.identity.owner]
        for part, entity in product(parts, entities):
            places = {location} if part.may_have_entries_at(location) else set()
            if is_in_node_file:
                places |= part.places
            for subject, place in product(part.subjects_for(finding.rule.kind, entity), places):
                yield Key(part.owner, place, finding.rule.id, subject, finding.problem_key)

    def _is_listed(self, key: Key) -> bool:
        return key in self._listed or key._replace(problem="") in self._listed

    @cached_property
    def _used(self) -> set[Key]:
        keys = chain.from_iterable(map(self._exact_keys, self.failures))
        return set(chain.from_iterable(keys))

    def _spellings_at(self, key: Key, cluster: Cluster) -> Spellings:
        if (cluster, key.location) not in self._spellings:
            place = self.current_place(key.location)
            neighbours = [
                other
                for other in self.owners.clusters_of(key.owner)
                if other is not cluster and place in self.owners.places_used_by(other)
            ]
            stored = self._subjects[key.owner, key.location]
            self._spellings[cluster, key.location] = Spellings(cluster, neighbours, stored)
        return self._spellings[cluster, key.location]

    def current_place(self, place: str) -> str:
        """Return the path that a listed file has now."""
        return self._current_places.get(place, place)

    def limit_renames(self, is_deleted: Callable[[str], bool]) -> None:
        """Count a listed file as renamed only if it is proven to be deleted."""
        self._moved = {new: old for new, old in self._moved.items() if is_deleted(old)}
        self._current_places = {old: new for new, old in self._moved.items()}


def _entities(finding: Finding) -> dict[str, Entity]:
    """Return the subjects of a finding by their stored form."""
    kind = finding.rule.kind
    if finding.effect is not None:  # No entry accepts it.
        return {}
    return {
        Subject(kind, entity, finding.source_cluster, {}).stable_id: entity
        for entity in finding.entities(kind)
    }


def _moved(baseline: Content, report: Report) -> dict[str, str]:
    """Map new files to deleted files that had the same findings."""
    gone: defaultdict[tuple[str, str], set[str]] = defaultdict(set)
    for known in baseline.findings:
        if baseline.is_gone(known.place):
            gone[known.rule, known.subject].add(known.place)
    if not gone:
        return {}
    shared: defaultdict[str, Counter[str]] = defaultdict(Counter)
    for finding in report.findings:
        locations = places_of(finding, baseline.directory) if finding.locations[0].path else ()
        for location in set(locations) - baseline.files:
            for mark in finding.marks:
                shared[location].update(gone.get((finding.rule.id, mark), ()))
    pairs = sorted(
        (-number, -_common_suffix_length(new, old), new, old)
        for new, olds in shared.items()
        for old, number in olds.items()
    )
    moved: dict[str, str] = {}
    for _, _, new, old in pairs:
        if new not in moved and old not in moved.values():
            moved[new] = old
    return moved


def _common_suffix_length(one: str, other: str) -> int:
    pairs = zip(reversed(one.split("/")), reversed(other.split("/")), strict=False)
    return next((count for count, (a, b) in enumerate(pairs) if a != b), len(one))
