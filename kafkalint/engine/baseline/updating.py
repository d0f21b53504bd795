"""The content of a baseline after it is written or pruned."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import chain

from msgspec import structs

from kafkalint.engine.baseline.accepting import Baseline
from kafkalint.engine.baseline.coverage import Coverage
from kafkalint.engine.baseline.entries import (
    NO_INPUTS,
    Known,
    exposures_of,
    files_of,
    owner_of,
    owners_of,
    per_cluster,
    places_of,
)
from kafkalint.engine.baseline.matching import Key, Matcher
from kafkalint.engine.baseline.proof import Proof
from kafkalint.engine.baseline.scope import Scope
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report

_ID_LENGTH = 8


def known(report: Report, empty: Baseline, inputs: str = NO_INPUTS) -> Baseline:
    """Return the baseline `empty` with the active findings of a run that had these inputs."""
    entries: list[Known] = []
    occurrences: Counter[tuple[str, str]] = Counter()
    for finding in report.active:
        if empty.is_mandatory(finding):
            continue
        # A running number would change every later line of the file when a finding is fixed.
        prefix = finding.fingerprint[:_ID_LENGTH]
        place = places_of(finding, empty.directory)[0]
        occurrences[place, prefix] += 1
        finding_id = f"{prefix}-{occurrences[place, prefix]}"
        for member in finding.per_cluster():
            entries += _entries(member, finding_id, empty.directory, inputs)

    owners = owners_of(report, empty.directory).values()
    return replace(
        empty,
        findings=tuple(sorted(entries)),
        files=files_of(report, empty.directory),
        units=frozenset(owner.unit for owner in owners if owner.unit),
        clusters=frozenset(owner.name for owner in owners if owner.name),
    )


def _entries(finding: Finding, finding_id: str, directory: str, inputs: str) -> Iterator[Known]:
    owner = owner_of(finding.source_cluster, directory)
    place = places_of(finding, directory)[0]
    exposures = exposures_of(finding)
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
            inputs=(inputs,),
        )


def pruned(baseline: Baseline, report: Report, scope: Scope) -> Baseline:
    """Return a baseline without the entries that an audit shows to be fixed."""
    proof = Proof(Matcher(baseline, report, scope.declared_names), scope)
    fixed = proof.fixed_entries()
    kept: list[Known] = []
    for entry in baseline.findings:
        kept += _for_other_runs(entry, scope) if entry in fixed else [entry]
    return _with_only(baseline, kept, proof.coverage, scope)


def undecided_part(former: Baseline, report: Report, scope: Scope) -> Baseline:
    """Return the part of a baseline that the findings of an audit cannot replace."""
    matcher = Matcher(former, report, scope.declared_names)
    proof = Proof(matcher, scope)
    coverage = proof.coverage
    # Piped input and generated files only seem to be renamed.
    matcher.limit_renames(coverage.is_deleted)
    rewritten = _rewritten_keys(former, matcher)
    unreported = matcher.keys_of((*report.deselected, *report.implied))
    kept: list[Known] = []
    for entry in former.findings:
        key = matcher.key_of(entry)
        is_of_this_run = not entry.inputs or scope.inputs in entry.inputs
        if is_of_this_run and rewritten[key]:
            rewritten[key] -= 1
            kept += _for_other_runs(entry, scope)
        elif key in unreported or not proof.decides(entry):
            kept.append(entry)
        else:
            kept += _for_other_runs(entry, scope)
    renamed = [_with_current_names(entry, matcher, coverage) for entry in kept]
    return _with_only(former, renamed, coverage, scope)


def with_entries_of(current: Baseline, kept: Baseline) -> Baseline:
    """Return the baseline of an audit with the part of the former one that it did not decide."""
    files = current.files
    units = current.units
    if any(kept.is_gone(entry.place) for entry in kept.findings):
        # A file or a unit that is listed could no longer be recognized as the renamed one.
        files = files.intersection(entry.place for entry in current.findings)
        units = units.intersection(entry.unit for entry in current.findings)
    return replace(
        current,
        findings=tuple(sorted(_merged(current.findings, kept.findings))),
        files=files | kept.files,
        units=units | kept.units,
        clusters=current.clusters | kept.clusters,
    )


def _for_other_runs(entry: Known, scope: Scope) -> list[Known]:
    """Return an entry without the inputs of this run, unless no other run has accepted it."""
    others = tuple(inputs for inputs in entry.inputs if inputs != scope.inputs)
    return [structs.replace(entry, inputs=others)] if others else []


def _merged(current: Iterable[Known], kept: Iterable[Known]) -> Iterator[Known]:
    """Yield the entries, with one for a finding that both this run and another have accepted."""
    unpaired: defaultdict[Known, list[Known]] = defaultdict(list)
    for entry in current:
        unpaired[structs.replace(entry, inputs=(), finding="")].append(entry)
    for entry in kept:
        twins = unpaired[structs.replace(entry, inputs=(), finding="")]
        if twins and entry.inputs and twins[-1].inputs[0] not in entry.inputs:
            twin = twins.pop()
            yield structs.replace(twin, inputs=tuple(sorted((*twin.inputs, *entry.inputs))))
        else:
            yield entry
    yield from chain.from_iterable(unpaired.values())


def _rewritten_keys(former: Baseline, matcher: Matcher) -> Counter[Key]:
    """Count the subjects of the findings that a new baseline lists, by their former keys."""
    keys: Counter[Key] = Counter()
    for finding in per_cluster(matcher.report.active):
        if not former.is_mandatory(finding):
            keys.update(key.stored for key in chain(*matcher.keys_by_location(finding)))
    return keys


def _with_current_names(entry: Known, matcher: Matcher, coverage: Coverage) -> Known:
    """Return an entry with the file, unit and cluster name that the new baseline lists for it."""
    renamed = structs.replace(entry, place=matcher.current_place(entry.place))
    for cluster in coverage.clusters_of(entry):
        if renamed.place in matcher.owners.places_used_by(cluster):
            owner = owner_of(cluster, matcher.baseline.directory)
            name = owner.name or entry.cluster  # Another run may still have its declaration.
            if cluster in matcher.owners.successors_of(entry):
                # Its subject still has the names of a part, which go with the unit of that part.
                return structs.replace(renamed, cluster=name)
            return structs.replace(renamed, unit=owner.unit, cluster=name)
    return renamed


def _with_only(
    baseline: Baseline, entries: list[Known], coverage: Coverage, scope: Scope
) -> Baseline:
    """Return a baseline with these entries, and without the deleted names that they do not use."""
    files = {file for file in baseline.files if not coverage.is_deleted(file)}
    files |= baseline.files.intersection(entry.place for entry in entries)
    units = {unit for unit in baseline.units if not coverage.is_deleted(unit)}
    units.update(entry.unit for entry in entries if entry.unit)
    clusters = {name for name in baseline.clusters if name in scope.declared_names}
    clusters.update(entry.cluster for entry in entries if entry.cluster)
    return replace(
        baseline,
        findings=tuple(entries),
        files=frozenset(files),
        units=frozenset(units),
        clusters=frozenset(clusters),
    )
