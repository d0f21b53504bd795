"""Findings that were accepted in a file.

A finding is known again by its problem, its file and its subjects, never by its line. It counts as
new if one of these is new, if it is worse than before, or if there are more of its kind. A file
that has disappeared and a new one with the same findings are one file that was moved.
"""

from __future__ import annotations

import os
from collections import Counter, defaultdict
from collections.abc import Callable, Container, Iterable, Iterator, Mapping
from pathlib import Path

import msgspec

from kafkalint.core.errors import InputError, UsageError
from kafkalint.core.notices import Notice
from kafkalint.core.record import Record, replace
from kafkalint.core.visible import visible_json
from kafkalint.engine.findings import Finding, Report, Severity
from kafkalint.engine.worse_findings import openings
from kafkalint.workspace import disk

VERSION = 1

_Key = tuple[str, str, str, str]


class Known(msgspec.Struct, frozen=True, order=True, omit_defaults=True):
    """A subject that failed a rule. `place` is a file, or the id of a running cluster.

    `opens` is what its finding let in: one that lets in more is another one.
    """

    place: str
    rule: str
    subject: str
    severity: str
    opens: tuple[str, ...] = ()
    problem: str = ""  # `Finding.problem_key`; without one, all problems of the rule are accepted

    @property
    def key(self) -> _Key:
        return (self.place, self.rule, self.subject, self.problem)


class _File(msgspec.Struct):
    """What a baseline's file holds."""

    version: int
    files: frozenset[str]
    findings: tuple[Known, ...]


class Baseline(Record):
    """Known findings. Their files, and all `files` that were checked, start from `folder`.

    `source` says where they come from ("accepted in baseline.json"); `path` is their own file.
    Findings of `mandatory` rules and groups are always new.
    """

    source: str
    findings: tuple[Known, ...] = ()
    files: frozenset[str] = frozenset()
    folder: str = "."
    path: str = ""
    mandatory: Container[str] = ()
    notices: tuple[Notice, ...] = ()

    def apply(self, report: Report) -> Report:
        """`report`, in which known findings are not new. Says how many of its file are gone."""
        moved, rules, left = self._moved(report), {*report.rules}, _Remaining(self)
        report = without(
            report,
            lambda finding: not self.is_mandatory(finding) and left.take(finding, moved),
            self.source,
        )
        present = {*_files(report, self.folder), *(cluster.id for cluster in report.clusters)}
        gone = sum(
            len(severities)
            for (place, rule, *_), severities in left.severities.items()
            if rule in rules and (place in present or self._is_gone(place))
        )
        return replace(report, notices=[*report.notices, *self.notices, *self._stale(gone)])

    def is_mandatory(self, finding: Finding) -> bool:
        return finding.matches(self.mandatory)

    def _stale(self, number: int) -> Iterator[Notice]:
        if number and self.path:
            are = "finding no longer exists" if number == 1 else "findings no longer exist"
            message = f"{number} accepted {are}; update the file with --write-baseline"
            yield Notice("suppression", self.path, 0, message)

    def _is_gone(self, place: str) -> bool:
        return place in self.files and not disk.exists(str(Path(self.folder, place)))

    def _moved(self, report: Report) -> dict[str, str]:
        """New files to the ones that disappeared with the same findings, each at most once."""
        gone: defaultdict[tuple[str, str], set[str]] = defaultdict(set)
        for known in self.findings:
            if self._is_gone(known.place):
                gone[known.rule, known.subject].add(known.place)
        if not gone:
            return {}
        shared: defaultdict[str, Counter[str]] = defaultdict(Counter)
        for finding in report.findings:
            place = _place(finding, self.folder)
            if finding.locations[0].path and place not in self.files:
                for mark in finding.marks:
                    shared[place].update(gone.get((finding.rule.id, mark), ()))
        pairs = sorted(
            (-number, -_common_end(new, old), new, old)
            for new, olds in shared.items()
            for old, number in olds.items()
        )
        moved: dict[str, str] = {}
        for _, _, new, old in pairs:
            if new not in moved and old not in moved.values():
                moved[new] = old
        return moved


class _Remaining:
    """The findings of a baseline that have not been found again."""

    def __init__(self, baseline: Baseline) -> None:
        self._folder = baseline.folder
        self.severities: defaultdict[_Key, list[Severity]] = defaultdict(list)
        self._whole_rules: dict[_Key, list[Severity]] = {}
        self._opens: defaultdict[_Key, set[str]] = defaultdict(set)
        for known in baseline.findings:
            self.severities[known.key].append(Severity[known.severity.upper()])
            self._opens[known.key].update(known.opens)

    def take(self, finding: Finding, moved: Mapping[str, str]) -> bool:
        """Whether all subjects of `finding` are here, as badly wrong; they are not any more."""
        place, opened = _place(finding, self._folder), {*openings(finding)}
        place = moved.get(place, place)
        keys = [(place, finding.rule.id, mark, finding.problem_key) for mark in finding.marks]
        for key in keys if finding.code else ():
            self._inherit(key)
        for key, number in Counter(keys).items():
            alike = sum(each >= finding.severity for each in self.severities[key])
            if alike < number or not opened <= self._opens[key]:
                return False
        for key in keys:
            self.severities[key].remove(max(self.severities[key]))
        return bool(keys)

    def _inherit(self, key: _Key) -> None:
        """Apply the entries without a problem code to one problem of their rule and subject."""
        whole = (*key[:3], "")
        if key not in self.severities:
            accepted = self._whole_rules.setdefault(whole, self.severities.pop(whole, []))
            self.severities[key], self._opens[key] = [*accepted], self._opens[whole]


def without(report: Report, is_known: Callable[[Finding], bool], source: str) -> Report:
    """`report`, in which known findings are not new; `source` says where they are known from."""
    findings = [
        finding._replace(new=False)
        if finding.suppressed is None and finding.new and is_known(finding)
        else finding
        for finding in report.findings
    ]
    return replace(
        report,
        findings=tuple(findings),
        known_from=" or ".join(filter(None, (report.known_from, source))),
        environments={  # what another choice would change is not known for new findings
            cluster: environment._replace(other="", other_counts={})
            for cluster, environment in report.environments.items()
        },
    )


def known(report: Report, empty: Baseline) -> Baseline:
    """`empty` with all findings that count in `report`."""
    findings = [
        Known(
            _place(finding, empty.folder),
            finding.rule.id,
            mark,
            finding.severity.word,
            openings(finding),
            finding.problem_key,
        )
        for finding in report.active
        if not empty.is_mandatory(finding)
        for mark in finding.marks
    ]
    files = _files(report, empty.folder)
    return replace(empty, findings=tuple(sorted(findings)), files=files)


def empty(path: str, mandatory: Container[str] = ()) -> Baseline:
    """The baseline of the file `path`, before it has any findings."""
    name = path.replace(os.sep, "/")
    folder = str(Path(path).parent)
    return Baseline(f"accepted in {name}", folder=folder, path=name, mandatory=mandatory)


def write(baseline: Baseline) -> None:
    """Write it to its file, a finding on each line. Raises UsageError."""
    files = _listed(sorted(baseline.files))
    findings = _listed(baseline.findings)
    text = f'{{\n"version": {VERSION},\n"files": {files},\n"findings": {findings}\n}}\n'
    try:
        disk.write(baseline.path, text)
    except OSError as problem:
        raise UsageError(f"cannot be written: {disk.say(problem)}", path=baseline.path) from None


def _listed(items: Iterable[object]) -> str:
    lines = [visible_json(msgspec.json.encode(item).decode()) for item in items]
    return "[\n" + ",\n".join(lines) + "\n]" if lines else "[]"


def read(path: str, revision: str = "", mandatory: Container[str] = ()) -> Baseline:
    """The baseline in the file `path`, as it is in a Git `revision` if one is given.

    Raises UsageError for a file that is none.
    """
    known = empty(path, mandatory)
    content = _content(path)
    if revision:
        from kafkalint.workspace import git

        committed = git.committed(revision, path)
        if committed != content:
            message = f"changes since {revision} are ignored"
            known = replace(known, notices=(Notice("suppression", known.path, 0, message),))
        content = committed
    elif content is None:
        message = f"does not exist; accept today's findings with --write-baseline {known.path}"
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
        file = msgspec.json.decode(content, type=_File)
        severities = {known.severity for known in file.findings}
        if not severities <= {severity.word for severity in Severity}:
            raise msgspec.DecodeError("unknown severity")
    except msgspec.DecodeError as problem:
        raise UsageError(f"is not a baseline: {problem}", path=empty.path) from None
    if file.version != VERSION:
        raise UsageError("was written by another version of kafkalint", path=empty.path)
    return replace(empty, findings=file.findings, files=file.files)


def _place(finding: Finding, folder: str) -> str:
    """The file that a finding is in, from `folder`, or the id of the running cluster."""
    path = finding.locations[0].path
    return _from(folder, path) if path else finding.cluster.id


def _files(report: Report, folder: str) -> frozenset[str]:
    return frozenset(_from(folder, file) for cluster in report.clusters for file in cluster.files)


def _from(folder: str, path: str) -> str:
    return os.path.relpath(path, folder).replace(os.sep, "/") if folder else path


def _common_end(one: str, other: str) -> int:
    """How many parts two paths have in common at their ends."""
    pairs = zip(reversed(one.split("/")), reversed(other.split("/")), strict=False)
    return next((count for count, (a, b) in enumerate(pairs) if a != b), len(one))
