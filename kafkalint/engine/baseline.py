"""Baselines: files of accepted findings.

A finding matches by problem, file and subject, never by line. It is new if it does not match, is
more severe, or occurs more often. A new file with the findings of a deleted one counts as renamed.
The file may be that of the input which supplies the offending value, or that of its use.

Clusters can share a file, so an entry also records the unit and the declared name of its cluster.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import chain
from typing import NamedTuple

import msgspec

from kafkalint.core import paths as local_paths
from kafkalint.core.errors import InputError, UsageError
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import Reason, joined, phrase
from kafkalint.core.record import Record
from kafkalint.core.visible import visible_json
from kafkalint.engine.expression.expression import reset_budget
from kafkalint.engine.findings import Finding, Report
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.engine.rules.rule import Rule
from kafkalint.model import Cluster
from kafkalint.model.facts.listeners.container_ports import exposure
from kafkalint.workspace import commits, disk, writing
from kafkalint.workspace.text_cache import decode_file

VERSION = 1

_ID_LENGTH = 8


class _Owner(NamedTuple):
    """The cluster of an entry: the path of its unit and its declared name. Either may be ""."""

    unit: str
    name: str


class _Key(NamedTuple):
    """The fields by which a finding matches an entry."""

    owner: _Owner
    location: str
    rule: str
    subject: str
    problem: str


class Known(msgspec.Struct, frozen=True, order=True, omit_defaults=True):
    """An entry of a baseline file: a subject that failed a rule.

    Attributes:
        place: The file of the finding, or the id of a running cluster.
        opens: The exposure that was accepted. A finding that exposes more is new.
        unit: The root module, overlay, project or input file that deploys its cluster, or "".
        cluster: The declared name of its cluster, or "".
        finding: An id that all entries of one finding share, used only to count findings.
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


class _File(msgspec.Struct):
    """The JSON structure of a baseline file."""

    version: int
    files: frozenset[str]
    findings: tuple[Known, ...]
    units: frozenset[str] = frozenset()
    clusters: frozenset[str] = frozenset()


class Baseline(Record):
    """A set of accepted findings. Paths are relative to `directory`.

    Attributes:
        source: The label in reports: "accepted in baseline.json".
        units: The units of the audited clusters, including those without a finding.
        clusters: Their declared names.
        mandatory: The rules and groups whose findings cannot be accepted.
    """

    source: Reason
    findings: tuple[Known, ...] = ()
    files: frozenset[str] = frozenset()
    units: frozenset[str] = frozenset()
    clusters: frozenset[str] = frozenset()
    directory: str = "."
    path: str = ""
    mandatory: Container[str] = ()
    notices: tuple[Notice, ...] = ()

    def apply(self, report: Report, declared_names: Container[str] = ()) -> Report:
        """Return the report with accepted findings marked as old, and a notice for stale ones.

        Args:
            report: The result of an audit.
            declared_names: The names of all declared clusters, including those not audited.
        """
        remaining = _Remaining(self, _Owners(self, report, declared_names), self._moved(report))
        accepted = set()
        for finding in _per_cluster(report.active):
            if not self.is_mandatory(finding) and remaining.take(finding):
                accepted.add(finding.identity)

        def is_accepted(finding: Finding) -> bool:
            return finding.identity in accepted

        parts = (part for finding in report.findings for part in finding.split(is_accepted))
        stale = self._stale(self._count_resolved(report, remaining))
        notices = [*report.notices, *self.notices, *stale]
        report = replace(report, findings=tuple(parts), notices=notices)
        return mark_known(report, is_accepted, self.source, is_in_baseline=True)

    def is_mandatory(self, finding: Finding) -> bool:
        """Return whether no baseline may accept a finding: it is an effect or mandatory."""
        return finding.effect is not None or finding.matches(self.mandatory)

    def _count_resolved(self, report: Report, remaining: _Remaining) -> int:
        """Count the accepted findings that the audit looked for, and of which no subject fails."""
        failing: set[_Key] = set()
        for finding in _per_cluster((*report.findings, *report.deselected, *report.implied)):
            for key in chain.from_iterable(remaining.keys_by_location(finding)):
                failing.update((key, key._replace(problem="")))

        rules = {rule.id: rule for rule in report.rules}
        present = {*_files(report, self.directory), *(cluster.id for cluster in report.clusters)}
        results: defaultdict[tuple[str, ...], list[bool]] = defaultdict(list)
        for entry in self.findings:
            key = remaining.key_of(entry)
            is_covered = entry.place in present or self._is_gone(entry.place)
            was_checked = (
                is_covered
                and remaining.owners.is_audited(key.owner)
                and _was_checked(rules.get(entry.rule), entry.problem)
            )
            finding_id = (entry.place, entry.rule, entry.problem, entry.finding)
            results[finding_id].append(was_checked and key not in failing)
        return sum(map(all, results.values()))

    def _stale(self, number: int) -> Iterator[Notice]:
        if number and self.path:
            message = phrase("suppression.stale-baseline", count=number)
            yield Notice("suppression", self.path, 0, message)

    def _is_gone(self, location: str) -> bool:
        path = local_paths.join(self.directory, location)
        return location in self.files and not disk.exists(path)

    def _moved(self, report: Report) -> dict[str, str]:
        """Map new files to deleted files that had the same findings."""
        gone: defaultdict[tuple[str, str], set[str]] = defaultdict(set)
        for known in self.findings:
            if self._is_gone(known.place):
                gone[known.rule, known.subject].add(known.place)
        if not gone:
            return {}
        shared: defaultdict[str, Counter[str]] = defaultdict(Counter)
        for finding in report.findings:
            locations = _locations(finding, self.directory) if finding.locations[0].path else ()
            for location in set(locations) - self.files:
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


def _was_checked(rule: Rule | None, problem_key: str) -> bool:
    if rule is None:
        return False
    code = problem_key.partition(" ")[0]
    return code not in rule.codes or rule.reports(code)


class _Owners:
    """Matches the clusters of a baseline with those of a report, by unit and by declared name.

    A unit or a name that is no longer in use counts as "", and so does one that the baseline does
    not list. So a cluster keeps its entries if it is named, renamed, moved or given an input file,
    and it never gets those of a cluster that still exists.
    """

    def __init__(self, baseline: Baseline, report: Report, declared_names: Container[str]) -> None:
        self._baseline = baseline
        self._declared_names = declared_names
        self._audited = _owners(report, baseline.directory)
        self._audited_units = {owner.unit for owner in self._audited.values()}
        self._audited_names = {owner.name for owner in self._audited.values()}
        self._former_units = set(filter(self._is_former_unit, baseline.units))

    def of_entry(self, entry: Known) -> _Owner:
        unit = "" if entry.unit in self._former_units else entry.unit
        name = entry.cluster if entry.cluster in self._declared_names else ""
        return _Owner(unit, name)

    def of_finding(self, finding: Finding) -> _Owner:
        owner = _owner(finding.source_cluster, self._baseline.directory)
        unit = owner.unit if owner.unit in self._baseline.units else ""
        name = owner.name if owner.name in self._baseline.clusters else ""
        return _Owner(unit, name)

    def is_audited(self, owner: _Owner) -> bool:
        """Return whether the report covers the cluster of an entry, if that still exists."""
        has_unit = not owner.unit or owner.unit in self._audited_units
        return has_unit and (not owner.name or owner.name in self._audited_names)

    def _is_former_unit(self, unit: str) -> bool:
        """Return whether a unit was deleted, or has become a part of a new one."""
        if unit in self._audited_units:
            return False
        path = local_paths.relative(local_paths.join(self._baseline.directory, unit))
        if not disk.exists(path):
            return True
        for cluster, owner in self._audited.items():
            if owner.unit in self._baseline.units:
                continue
            directories = {local_paths.parent(file) or "." for file in cluster.files}
            if path in cluster.files or path in directories:
                return True
        return False


class _Remaining:
    """The findings of a baseline that have not been found again."""

    def __init__(self, baseline: Baseline, owners: _Owners, moved: Mapping[str, str]) -> None:
        self.owners = owners
        self._directory = baseline.directory
        self._moved = moved
        self._severities: defaultdict[_Key, list[Severity]] = defaultdict(list)
        self._whole_rules: dict[_Key, list[Severity]] = {}
        self._opens: defaultdict[_Key, set[str]] = defaultdict(set)
        for entry in baseline.findings:
            key = self.key_of(entry)
            self._severities[key].append(Severity[entry.severity.upper()])
            self._opens[key].update(entry.opens)

    def key_of(self, entry: Known) -> _Key:
        owner = self.owners.of_entry(entry)
        return _Key(owner, entry.place, entry.rule, entry.subject, entry.problem)

    def keys_by_location(self, finding: Finding) -> Iterator[list[_Key]]:
        """Yield the keys of a finding's subjects, for each file at which entries may list it."""
        owner = self.owners.of_finding(finding)
        for location in _locations(finding, self._directory):
            listed_location = self._moved.get(location, location)
            yield [
                _Key(owner, listed_location, finding.rule.id, subject, finding.problem_key)
                for subject in finding.marks
            ]

    def take(self, finding: Finding) -> bool:
        """Consume the entries that accept all subjects of a finding; return whether they exist."""
        return any(self._take(keys, finding) for keys in self.keys_by_location(finding))

    def _take(self, keys: Sequence[_Key], finding: Finding) -> bool:
        exposures = set(_exposures(finding))
        if finding.code:
            for key in keys:
                self._inherit(key)
        for key, needed in Counter(keys).items():
            available = sum(severity >= finding.severity for severity in self._severities[key])
            if available < needed or not exposures <= self._opens[key]:
                return False
        for key in keys:
            self._severities[key].remove(max(self._severities[key]))
        return bool(keys)

    def _inherit(self, key: _Key) -> None:
        """Apply the entries without a problem code to one problem of their rule and subject."""
        if key in self._severities:
            return
        whole_rule = key._replace(problem="")
        accepted = self._whole_rules.setdefault(whole_rule, self._severities.pop(whole_rule, []))
        self._severities[key] = list(accepted)
        self._opens[key] = self._opens[whole_rule]


def mark_known(
    report: Report,
    is_known: Callable[[Finding], bool],
    source: Reason,
    is_in_baseline: bool = False,
) -> Report:
    """Return the report with known findings marked as old, labelled with `source`.

    `is_in_baseline` records that they are known from a baseline file rather than a revision.
    """
    findings = []
    for finding in report.findings:
        if finding.is_active and is_known(finding):
            is_listed = is_in_baseline or finding.is_in_baseline
            finding = finding._replace(new=False, is_in_baseline=is_listed)
        findings.append(finding)
    return replace(
        report,
        findings=tuple(findings),
        known_from=joined(" or ", filter(None, (report.known_from, source))),
    )


def known(report: Report, empty: Baseline) -> Baseline:
    """Return the baseline `empty` filled with the active findings of a report."""
    entries: list[Known] = []
    occurrences: Counter[tuple[str, str]] = Counter()
    for finding in report.active:
        if empty.is_mandatory(finding):
            continue
        # A running number would change every later line of the file when a finding is fixed.
        prefix = finding.fingerprint[:_ID_LENGTH]
        place = _locations(finding, empty.directory)[0]
        occurrences[place, prefix] += 1
        finding_id = f"{prefix}-{occurrences[place, prefix]}"
        for member in finding.per_cluster():
            entries += _entries(member, finding_id, empty.directory)

    owners = _owners(report, empty.directory).values()
    return replace(
        empty,
        findings=tuple(sorted(entries)),
        files=_files(report, empty.directory),
        units=frozenset(owner.unit for owner in owners if owner.unit),
        clusters=frozenset(owner.name for owner in owners if owner.name),
    )


def _entries(finding: Finding, finding_id: str, directory: str) -> Iterator[Known]:
    owner = _owner(finding.source_cluster, directory)
    place = _locations(finding, directory)[0]
    exposures = _exposures(finding)
    for mark in finding.marks:
        yield Known(
            place=place,
            rule=finding.rule.id,
            subject=mark,
            severity=finding.severity.word,
            opens=exposures,
            problem=finding.problem_key,
            unit=owner.unit,
            cluster=owner.name,
            finding=finding_id,
        )


def empty(path: str, mandatory: Container[str] = ()) -> Baseline:
    """Return a baseline without findings for the file at `path`."""
    directory = local_paths.parent(path) or "."
    return Baseline(
        phrase("finding.in-baseline", path=path),
        directory=directory,
        path=path,
        mandatory=mandatory,
    )


def write(baseline: Baseline) -> None:
    """Write a baseline to its file, one entry per line. Raises UsageError."""
    sections = {
        "version": str(VERSION),
        "files": _listed(sorted(baseline.files)),
        "units": _listed(sorted(baseline.units)),
        "clusters": _listed(sorted(baseline.clusters)),
        "findings": _listed(baseline.findings),
    }
    members = ",\n".join(f'"{name}": {value}' for name, value in sections.items())
    text = f"{{\n{members}\n}}\n"
    try:
        writing.write(baseline.path, text)
    except OSError as problem:
        raise UsageError(
            f"cannot be written: {disk.error_message(problem)}", path=baseline.path
        ) from None


def _listed(items: Iterable[object]) -> str:
    lines = [visible_json(msgspec.json.encode(item).decode()) for item in items]
    return "[\n" + ",\n".join(lines) + "\n]" if lines else "[]"


def read(path: str, revision: str = "", mandatory: Container[str] = ()) -> Baseline:
    """Load a baseline file, from a Git `revision` if given. Raises UsageError if it is invalid."""
    known = empty(path, mandatory)
    content = _content(path)
    if revision:
        committed = commits.committed(revision, path)
        if committed != content:
            message = phrase("comparison.baseline-changes-ignored", revision=revision)
            known = replace(known, notices=(Notice("suppression", known.path, 0, message),))
        content = committed
    elif content is None:
        message = phrase("suppression.baseline-missing", path=known.path)
        known = replace(known, notices=(Notice("suppression", known.path, 0, message),))
    if content is None:
        return known
    return _parsed(content, known)


def _content(path: str) -> bytes | None:
    try:
        return disk.content(path)
    except FileNotFoundError:
        return None
    except InputError as problem:
        raise UsageError(problem.message, path=path) from None


def _parsed(content: bytes, empty: Baseline) -> Baseline:
    try:
        text = decode_file(empty.path, content)
        file = msgspec.json.decode(text.content, type=_File)
        severities = {known.severity for known in file.findings}
        if not severities <= {severity.word for severity in Severity}:
            raise msgspec.DecodeError("unknown severity")
    except InputError as problem:
        raise UsageError(f"is not a baseline: {problem.message}", path=empty.path) from None
    except msgspec.DecodeError as problem:
        raise UsageError(f"is not a baseline: {problem}", path=empty.path) from None
    if file.version != VERSION:
        raise UsageError("was written by another version of kafkalint", path=empty.path)
    return replace(
        empty, findings=file.findings, files=file.files, units=file.units, clusters=file.clusters
    )


def _per_cluster(findings: Iterable[Finding]) -> Iterator[Finding]:
    return chain.from_iterable(finding.per_cluster() for finding in findings)


def _owner(cluster: Cluster, directory: str) -> _Owner:
    unit = _relative(directory, cluster.unit.path) if cluster.unit else ""
    return _Owner(unit, cluster.configured.declaration)


def _owners(report: Report, directory: str) -> dict[Cluster, _Owner]:
    """Return the owner of each cluster, and of the files with which a running one is compared."""
    described = (cluster.described for cluster in report.clusters if cluster.described)
    return {cluster: _owner(cluster, directory) for cluster in (*report.clusters, *described)}


def _locations(finding: Finding, directory: str) -> list[str]:
    """Return the files of a finding's value relative to `directory`, the primary one first.

    A running cluster has its id instead.
    """
    if not finding.locations[0].path:
        return [finding.cluster.id]
    paths = dict.fromkeys(location.path for location in finding.value_locations)
    return [_relative(directory, path) for path in paths]


def _files(report: Report, directory: str) -> frozenset[str]:
    return frozenset(
        _relative(directory, file) for cluster in report.clusters for file in cluster.files
    )


def _relative(directory: str, path: str) -> str:
    return local_paths.relative(path, directory) if directory else path


def _common_suffix_length(one: str, other: str) -> int:
    pairs = zip(reversed(one.split("/")), reversed(other.split("/")), strict=False)
    return next((count for count, (a, b) in enumerate(pairs) if a != b), len(one))


def _exposures(finding: Finding) -> tuple[str, ...]:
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
