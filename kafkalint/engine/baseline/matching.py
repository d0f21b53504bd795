"""Finds the entries of a baseline that are about a finding."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Container, Iterable, Iterator
from functools import cached_property
from itertools import chain
from typing import NamedTuple

from kafkalint.engine.baseline.derived_names import Spellings
from kafkalint.engine.baseline.entries import Content, Known, Owner, per_cluster, places_of
from kafkalint.engine.baseline.owners import Owners
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.model import Cluster


class Key(NamedTuple):
    """The fields by which a finding matches an entry."""

    owner: Owner
    location: str
    rule: str
    subject: str
    problem: str


class Matcher:
    """Gives the entries of a baseline and the findings of a report the same keys.

    Args:
        declared_names: The names of all declared clusters, including those not audited.

    Attributes:
        moved: The deleted file that each renamed one replaces.
    """

    def __init__(self, baseline: Content, report: Report, declared_names: Container[str]) -> None:
        self.baseline = baseline
        self.report = report
        self.owners = Owners(baseline, report, declared_names)
        self.moved = _moved(baseline, report)
        self._listed = set(map(self.key_of, baseline.findings))
        self._spellings: dict[tuple[Cluster, str], Spellings] = {}
        self._subjects: defaultdict[tuple[Owner, str], set[str]] = defaultdict(set)
        for key in self._listed:
            self._subjects[key.owner, key.location].add(key.subject)

    def key_of(self, entry: Known) -> Key:
        """Return the key of an entry."""
        owner = self.owners.of_entry(entry)
        return Key(owner, entry.place, entry.rule, entry.subject, entry.problem)

    def keys_by_location(self, finding: Finding) -> Iterator[list[Key]]:
        """Yield the keys of a finding's subjects, for each file at which entries may list it."""
        for keys in self._exact_keys(finding):
            yield [self._as_listed(key, finding.source_cluster) for key in keys]

    def keys_of(self, findings: Iterable[Finding]) -> set[Key]:
        """Return the keys of all entries that may be about one of the findings."""
        keys: set[Key] = set()
        for finding in per_cluster(findings):
            for key in chain.from_iterable(self.keys_by_location(finding)):
                keys.update((key, key._replace(problem="")))
        return keys

    @property
    def failures(self) -> Iterator[Finding]:
        """Everything that fails in each cluster, whether or not it is reported."""
        report = self.report
        return per_cluster((*report.findings, *report.deselected, *report.implied))

    def _exact_keys(self, finding: Finding) -> Iterator[list[Key]]:
        owner = self.owners.of_cluster(finding.source_cluster)
        for location in places_of(finding, self.baseline.directory):
            listed_location = self.moved.get(location, location)
            yield [
                Key(owner, listed_location, finding.rule.id, subject, finding.problem_key)
                for subject in finding.marks
            ]

    def _as_listed(self, key: Key, cluster: Cluster) -> Key:
        """Return the key, or else that of an unused entry which differs only in derived names."""
        if self._is_listed(key) or (key.owner, key.location) not in self._subjects:
            return key
        for subject in self._spellings_at(key, cluster).of(key.subject):
            candidate = key._replace(subject=subject)
            if self._is_listed(candidate) and candidate not in self._used:
                return candidate
        return key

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
        return next((new for new, old in self.moved.items() if old == place), place)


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
