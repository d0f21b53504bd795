"""The properties that `kafkalint fix --write` must have on any repository.

Every finding that it counts as fixed is gone, no finding of medium severity or above is new, and a
second run changes nothing.
"""

import json
import shutil
import tempfile
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

type Python = Callable[[Path, Sequence[str]], bytes]
"""Runs a build's interpreter with arguments in a directory, and returns its output."""

RECORDER = Path(__file__).resolve().with_name("fix_recorder.py")
MODES = {"--unsafe": (), "--new": ("--env", "production")}
"""The options of `fix`, each with the options of `check` that select the same environment."""
RANKS = {"medium": 1, "high": 2, "critical": 3}
NOT_FIXED, NEW, UNSTABLE = KINDS = ("not fixed", "new", "changed again")


@dataclass(frozen=True)
class Finding:
    clusters: tuple[str, ...]
    problem: str
    severity: str
    fingerprint: str
    text: str

    @property
    def rank(self) -> int:
        return RANKS.get(self.severity, 0)

    def __str__(self) -> str:
        return f"{self.problem} ({self.severity}) {self.text}"


@dataclass(frozen=True)
class Edits:
    """The files that one run wrote, and the cluster and fingerprint of each finding it fixed."""

    files: tuple[str, ...]
    fixed: frozenset[tuple[str, str]]


@dataclass(frozen=True)
class Trial:
    """The result of one mode on one repository, with the kind and text of each violation."""

    mode: str
    edits: Edits
    violations: tuple[tuple[str, str], ...] = ()


def try_fix(python: Python, tree: Path, mode: str) -> Trial:
    """Fix a copy of `tree`, and check it if anything was edited."""
    with tempfile.TemporaryDirectory() as scratch:
        copy = Path(scratch, tree.name)
        shutil.copytree(tree, copy, symlinks=True)
        edits = _fix(python, copy, mode)
        if not edits.files:
            return Trial(mode, edits)
        before = _check(python, tree, mode)
        after = _check(python, copy, mode)
        second = _fix(python, copy, mode)
    return Trial(mode, edits, tuple(violations(before, edits, after, second)))


def violations(
    before: Sequence[Finding], edits: Edits, after: Sequence[Finding], second: Edits
) -> Iterator[tuple[str, str]]:
    """Yield the kind and text of each violated property."""
    for finding in after:
        if any((cluster, finding.fingerprint) in edits.fixed for cluster in finding.clusters):
            yield NOT_FIXED, str(finding)
        elif finding.severity in RANKS and _is_new(finding, before):
            yield NEW, str(finding)
    for path in second.files:
        yield UNSTABLE, path


def _is_new(finding: Finding, before: Sequence[Finding]) -> bool:
    """Compare without subjects, because an edit can rename a listener or a directory."""
    same = (old for old in before if old.problem == finding.problem and old.rank >= finding.rank)
    affected = {cluster for old in same for cluster in old.clusters}
    return not affected.issuperset(finding.clusters)


def _fix(python: Python, tree: Path, mode: str) -> Edits:
    with tempfile.TemporaryDirectory() as scratch:
        path = Path(scratch, "record.json")
        python(tree, [str(RECORDER), str(path), "fix", ".", mode, "--write"])
        record = json.loads(path.read_bytes())
    return Edits(tuple(record["files"]), frozenset(map(tuple, record["fixed"])))


def _check(python: Python, tree: Path, mode: str) -> list[Finding]:
    output = python(tree, ["-m", "kafkalint", "check", ".", "--format", "json", *MODES[mode]])
    return [
        Finding(
            clusters=(finding["cluster"], *finding.get("also_in", ())),
            problem="/".join(filter(None, (finding["rule"], finding.get("problem")))),
            severity=finding["severity"],
            fingerprint=finding["fingerprint"],
            text=f"{finding['locations'][0].get('path')} {finding['message']}",
        )
        for finding in json.loads(output)["findings"]
    ]


def summary(trials: Sequence[Trial]) -> Iterator[str]:
    """Yield the counts of each mode."""
    for mode in MODES:
        edited = [trial for trial in trials if trial.mode == mode and trial.edits.files]
        fixed = sum(len(trial.edits.fixed) for trial in edited)
        kinds = [kind for trial in edited for kind, _ in trial.violations]
        counts = "; ".join(f"{kinds.count(kind)} {kind}" for kind in KINDS)
        yield f"fix {mode}: edits for {fixed} findings in {len(edited)} repositories; {counts}"
