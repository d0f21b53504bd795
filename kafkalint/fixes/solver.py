"""Finds the edits and commands that cure findings, and proves each edit by reading it again."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cached_property
from itertools import islice
from typing import NamedTuple

from kafkalint.core import shell_words
from kafkalint.core.errors import InputError, KafkalintError
from kafkalint.engine.findings import Finding, Solution
from kafkalint.fixes import cluster_commands, edits, proof
from kafkalint.fixes.changes import Change, changes
from kafkalint.fixes.source_text import Replacement, SourceText, Way
from kafkalint.fixes.source_text import edits as edits_of
from kafkalint.model import Cluster
from kafkalint.model.facts import once

Read = Callable[[Sequence[str], Mapping[str, bytes]], Sequence[Cluster]]
"""The clusters that the files at some paths describe, with other contents for some of them."""

Plan = Mapping[Change, Way]
"""How each of some changes is written."""

MOST_READS = 150
"""How often the same files are read again before the rest is left to people."""
MOST_BYTES = 2_000_000
"""How much one report reads again in all. Larger ones say the rest in words; `fix` has no limit."""
MOST_IN_VAIN = 200_000
"""How much of that may prove nothing for the same files."""
_LEAST_BYTES = 5_000
"""What reading anything counts for, where many small files describe a cluster each."""
_MOST_WAYS = 8
_FEW_CLUSTERS = 5
_BYTES_A_CLUSTER = 10_000
"""What reading a cluster counts for, where small files describe many."""


class Solver:
    """Solves the findings of one report, all those of a cluster when the first one is asked for.

    Clusters that share files are solved together. These files are read again for each proof: at
    most MOST_BYTES in all, unless it `is_unlimited`.
    """

    def __init__(
        self,
        read: Read,
        content: Callable[[str], bytes],
        hide: Callable[[str, str], str] = lambda path, line: line,
        is_unlimited: bool = False,
    ) -> None:
        self._read = read
        self._content = content
        self._hide = hide
        self.is_unlimited = is_unlimited
        self.bytes_read = 0
        self._findings: tuple[Finding, ...] = ()
        self._solutions: dict[str, Solution] = {}
        self._provers: dict[Sequence[str], EditProver] = {}
        self._sources: dict[str, SourceText | None] = {}
        self._changes: dict[str, Sequence[Change]] = {}

    def take(self, findings: Iterable[Finding]) -> tuple[Finding, ...]:
        """The findings, which from now on can say how they are cured."""
        self._findings = tuple([finding._replace(solver=self) for finding in findings])
        return self._findings

    def solve(self, finding: Finding) -> Solution:
        """How to cure a finding, as people may see it; each format of a report asks again."""
        if finding.identity not in self._solutions:
            self._solutions[finding.identity] = self._solution([finding])
        return self._solutions[finding.identity]

    def solve_together(self, findings: Sequence[Finding]) -> Sequence[Solution]:
        """How to cure findings of one rule: with one set of edits, or else one after another.

        Edits are proven together, as two may add the same key or change the same line. Where that
        fails, only those of the first finding are given.
        """
        first = findings[0]
        if len(findings) == 1 or first.fix_template.is_text or first.cluster.running:
            return [*dict.fromkeys(map(self.solve, findings))]
        prover = self._prover_of(first)
        ways = prover.ways_for(*findings)
        is_proven = prover.were_proven_at_once(ways) or prover.proves(ways)
        return [self._solution(findings) if is_proven else self.solve(first)]

    def changes(self, finding: Finding) -> Sequence[Change]:
        """What the fix of a finding asks for, worked out once."""
        if finding.identity not in self._changes:
            self._changes[finding.identity] = changes(finding)
        return self._changes[finding.identity]

    def _solution(self, findings: Sequence[Finding]) -> Solution:
        finding = findings[0]
        if finding.fix_template.is_text:
            return Solution()
        if finding.cluster.running is not None:
            by_command = cluster_commands.solution(finding)
            # Taking a secret out of a command can take a quotation mark with it.
            whole = [line for line in by_command.commands if self._hide("", line) == line]
            return Solution(commands=tuple(whole), manual=self._hidden("", by_command.manual))
        ways = self._prover_of(finding).ways_for(*findings)
        shown = [
            edit._replace(old=self._hidden(path, edit.old), new=self._hidden(path, edit.new))
            for path, group in sorted(_by_path(parts(ways.values())).items())
            if (source := self.source(path)) is not None
            for edit in edits_of(source, group)
        ]
        left = [one for each in findings for one in self.changes(each) if one not in ways]
        if left and self.is_spent:
            path = shell_words.quote(left[0].anchor.path)
            return Solution(manual=(f"`kafkalint fix {path}` shows the lines to change",))
        names: dict[str, dict[str, None]] = {}
        for change in left:
            names.setdefault(change.assignment, {})[change.name] = None
        by_hand = [f"{what} on {', '.join(where)}" for what, where in names.items()]
        if finding.fix_template.shows_configuration:
            by_hand = []  # which says it in the platform's own words
        return Solution(tuple(shown), manual=self._hidden("", by_hand))

    def _prover_of(self, finding: Finding) -> EditProver:
        """What proves the edits for the finding, and for all about the same files."""
        paths = self._files_around(finding)
        if paths not in self._provers:
            self._provers[paths] = EditProver(self, paths)
            self._provers[paths].prove(self._groups[paths])
        return self._provers[paths]

    @cached_property
    def _groups(self) -> dict[Sequence[str], list[Finding]]:
        return self._by_files(self._findings)

    def _by_files(self, findings: Iterable[Finding]) -> dict[Sequence[str], list[Finding]]:
        groups: dict[Sequence[str], list[Finding]] = {}
        for finding in findings:
            groups.setdefault(self._files_around(finding), []).append(finding)
        return groups

    def provers(self, findings: Iterable[Finding]) -> Iterator[tuple[EditProver, list[Finding]]]:
        """What proves the edits for just these findings, for each group of files."""
        for paths, group in self._by_files(findings).items():
            prover = EditProver(self, paths)
            prover.prove(group)
            yield prover, group

    def source(self, path: str) -> SourceText | None:
        """The text of a file that may be edited, None for any other."""
        if path not in self._sources:
            self._sources[path] = None
            with suppress(InputError, OSError):
                text = SourceText(path, self._content(path)) if path else None
                self._sources[path] = None if text is None or text.is_generated else text
        return self._sources[path]

    def read(self, paths: Sequence[str], contents: Mapping[str, bytes]) -> Sequence[Cluster]:
        """The clusters as edited files describe them; none where these cannot be read."""
        texts = [source.content for path in paths if (source := self.source(path))]
        self.bytes_read += max(_LEAST_BYTES, sum(map(len, texts)))
        clusters: Sequence[Cluster] = ()
        with suppress(KafkalintError):  # such as a name that can be shown but not opened
            clusters = self._read(paths, contents)
        self.bytes_read += _BYTES_A_CLUSTER * max(0, len(clusters) - _FEW_CLUSTERS)
        return clusters

    @property
    def is_spent(self) -> bool:
        """Whether no more files are read again."""
        return self.bytes_read > MOST_BYTES and not self.is_unlimited

    def _files_around(self, finding: Finding) -> Sequence[str]:
        """The files of its cluster, of those that share one with it, and so on.

        Alerts that watch several clusters are read with each, and connect none.
        """
        own, shared = _own_files(finding.cluster)
        connected = next((self._connected[path] for path in own), ())
        return (*connected, *sorted(shared))

    @cached_property
    def _connected(self) -> Mapping[str, Sequence[str]]:
        """Each file to all that clusters connect it with."""
        connected: dict[str, frozenset[str]] = {}
        for files in {_own_files(finding.cluster)[0]: None for finding in self._findings}:
            joined = frozenset(files).union(*(connected.get(path, ()) for path in files))
            connected |= dict.fromkeys(joined, joined)
        groups = {group: tuple(sorted(group)) for group in {*connected.values()}}
        return {path: groups[group] for path, group in connected.items()}

    def _hidden(self, path: str, lines: Iterable[str]) -> tuple[str, ...]:
        return tuple(self._hide(path, line) for line in lines)


class _Task(NamedTuple):
    """Changes that are tried together, and the plans that are left for them, best first."""

    wanted: Sequence[Change]
    plans: Sequence[Plan]


def _best_plan(tasks: Sequence[_Task]) -> Plan:
    return {change: way for task in tasks for change, way in (*task.plans, {})[0].items()}


class EditProver:
    """Proves edits for the changes in some files, as many as possible with each reading."""

    def __init__(self, solver: Solver, paths: Sequence[str]) -> None:
        self.ways: dict[Change, Way] = {}
        self._solver = solver
        self._paths = paths
        self._reads = 0
        self._in_vain = 0
        self._proven: list[Plan] = [{}]
        self._suspects: frozenset[Change] = frozenset()  # at the last reading

    def prove(self, findings: Sequence[Finding]) -> None:
        """Find the `ways` for all changes that the fixes of `findings` ask for."""
        wanted = dict.fromkeys(
            change
            for finding in findings
            if not finding.fix_template.is_text
            for change in self._solver.changes(finding)
        )
        if not wanted or self._solver.is_spent:
            return
        clusters = self._solver.read(self._paths, {})
        self._places = proof.Places(clusters)
        self._before = proof.facts(clusters)
        groups: dict[tuple[object, ...], list[Change]] = {}
        for change in wanted:
            if self._places.of(change):
                what = (change.target, change.key, change.new, change.old)
                groups.setdefault(what, []).append(change)
        self._try([self._task(group) for group in groups.values()])

    def ways_for(self, *findings: Finding) -> Mapping[Change, Way]:
        """The proven edits by the change that they make: for each finding, all of them or none.

        A setting that goes without the one that replaces it, data that moves without its volume,
        or a value that only some brokers get does harm.
        """
        of_each = map(self._solver.changes, findings)
        whole = (wanted for wanted in of_each if {*wanted} <= self.ways.keys())
        return {change: self.ways[change] for wanted in whole for change in wanted}

    def _task(self, wanted: Sequence[Change]) -> _Task:
        """First what writes all of the changes at one place, then each at its own."""
        each = [self._ways_of(change) for change in wanted]
        if not all(each):
            return _Task(wanted, ())
        shared = [[way] * len(each) for way in each[0] if all(way in ways for ways in each)]
        apart = [
            [ways[min(number, len(ways) - 1)] for ways in each]
            for number in range(max(map(len, each)))
        ]
        plans = [dict(zip(wanted, ways, strict=True)) for ways in (*shared, *apart)]
        return _Task(wanted, [plan for n, plan in enumerate(plans) if plan not in plans[:n]])

    def _ways_of(self, change: Change) -> list[Way]:
        entity = self._places.of(change)[0].entity
        ways = edits.possible_edits(change, entity, self._solver.source)
        return list(dict.fromkeys(islice(ways, _MOST_WAYS)))

    def _try(self, tasks: Sequence[_Task]) -> None:
        """Prove all tasks at once; where that fails, a part of them, down to single plans.

        Arguments of a resource are proven one by one: which of them had an effect, and which had
        none, does not show otherwise.
        """
        arguments = [task for task in tasks if task.wanted[0].target == "argument"]
        plan = _best_plan(tasks)
        if len(arguments) < 2 and self.proves(plan):
            self.ways |= plan
        elif len(tasks) > 1:
            first = self._first_part(tasks)
            taken = {*map(id, first)}
            self._try(first)
            self._try([task for task in tasks if id(task) not in taken])
        elif len(tasks[0].plans) > 1:
            self._try([_Task(tasks[0].wanted, tasks[0].plans[1:])])
        elif len(tasks[0].wanted) > 1:
            for change in tasks[0].wanted:
                self._try([self._task([change])])

    def _first_part(self, tasks: Sequence[_Task]) -> Sequence[_Task]:
        """Of tasks that fail together: those that did as planned, that fit, or else half."""
        part: Sequence[_Task] = [task for task in tasks if self._suspects.isdisjoint(task.wanted)]
        if not 0 < len(part) < len(tasks):
            part = self._fitting(tasks)
        return part if 0 < len(part) < len(tasks) else tasks[: len(tasks) // 2]

    def _fitting(self, tasks: Sequence[_Task], beside: Sequence[_Task] = ()) -> Sequence[_Task]:
        """The tasks whose edits are in the way of no earlier ones, which takes no reading."""
        if edited(parts(_best_plan([*beside, *tasks]).values()), self._solver.source) is not None:
            return tasks
        middle = len(tasks) // 2
        first = self._fitting(tasks[:middle], beside) if middle else ()
        return [*first, *self._fitting(tasks[middle:], [*beside, *first])] if middle else ()

    def proves(self, plan: Plan) -> bool:
        """Whether the edits, made at the same time, have their effects and no others."""
        values = {(*change[:2], change.key, change.old): change.new for change in plan}
        if any(values[*change[:2], change.key, change.old] != change.new for change in plan):
            return False  # two values for one key
        if plan in self._proven:
            return True
        is_futile = self._in_vain > MOST_IN_VAIN and not self._solver.is_unlimited
        if self._reads >= MOST_READS or self._solver.is_spent or is_futile:
            return False
        contents = edited(parts(plan.values()), self._solver.source)
        if contents is None:
            return False
        self._reads += bool(contents)
        begun = self._solver.bytes_read
        after = proof.facts(self._solver.read(self._paths, contents)) if contents else self._before
        is_proven, self._suspects = proof.verdict(plan, self._places, self._before, after)
        self._proven += [plan] if is_proven else []
        self._in_vain += 0 if is_proven else self._solver.bytes_read - begun
        return is_proven

    def were_proven_at_once(self, plan: Plan) -> bool:
        """Whether one reading had all of these edits: none is in another's way then."""
        return any(plan.items() <= each.items() for each in self._proven)

    def together(self, wanted: Sequence[Change]) -> Sequence[Change]:
        """Those of some changes, each proven, that can be made at the same time."""
        if len(wanted) < 2 or self.proves({change: self.ways[change] for change in wanted}):
            return wanted
        middle = len(wanted) // 2
        first, second = self.together(wanted[:middle]), self.together(wanted[middle:])
        both = [*first, *second]
        return both if self.proves({change: self.ways[change] for change in both}) else first


@once
def _own_files(cluster: Cluster) -> tuple[tuple[str, ...], frozenset[str]]:
    """Its files without those of alerts that watch other clusters too, and these."""
    shared = frozenset(alert.anchor.path for alert in cluster.alerts if alert.is_shared)
    return tuple(path for path in cluster.files if path not in shared), shared


def parts(ways: Iterable[Way]) -> list[Replacement]:
    """All replacements of some ways, each once.

    Those that ways begin with come first: below a new mount at the end of a file stands what
    declares its volume.
    """
    ways = list(ways)
    first = [part for way in ways for part in way[:1]]
    return list(dict.fromkeys([*first, *(part for way in ways for part in way)]))


def edited(
    replacements: Iterable[Replacement], source: Callable[[str], SourceText | None]
) -> dict[str, bytes] | None:
    """The content of each file with its replacements made; None where two of them overlap."""
    contents = {}
    for path, group in _by_path(replacements).items():
        text = source(path)
        content = text.replaced(group) if text is not None else None
        if content is None:
            return None
        contents[path] = content
    return contents


def _by_path(replacements: Iterable[Replacement]) -> dict[str, list[Replacement]]:
    by_path: dict[str, list[Replacement]] = {}
    for each in replacements:
        by_path.setdefault(each.path, []).append(each)
    return by_path
