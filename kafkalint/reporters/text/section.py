"""What the report says of one cluster."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator

from kafkalint.facts.nodes.platform_names import PLATFORMS
from kafkalint.findings import Finding, Report
from kafkalint.reporters import Style
from kafkalint.reporters._language import say
from kafkalint.reporters.text import outcome_list, summary
from kafkalint.reporters.text.blocks import Blocks, fold, listed, where
from kafkalint.reporters.text.headlines import judged_for, members, version
from kafkalint.reporters.text.paint import Paint
from kafkalint.safety.bugs import up_to_crash
from kafkalint.safety.visible import visible_name


class Section:
    """Writes one cluster: who it is, what is wrong, what it survives; `report` is on it alone."""

    def __init__(self, report: Report, blocks: Blocks) -> None:
        self.report = report
        self.cluster = report.clusters[0]
        self.paint = blocks.paint
        self.blocks = blocks

    def lines(self, show: Collection[str], closing: bool) -> Iterator[str]:
        """The section; `show` as in `Style`, `closing` adds the cluster's own counts."""
        yield from self._part("the heading", self._head())
        yield ""
        yield from self._findings(self.report.active)
        survived = list(self._part("what it survives", self._survived()))
        if survived:
            yield from (self.paint(say("What happens when"), "bold"), *survived, "")
        yield from self.listed(show)
        if closing:
            yield from summary.verdicts(self.report, self.paint)

    def listed(self, show: Collection[str]) -> Iterator[str]:
        """What is only shown on demand."""
        if "suppressed" in show:
            yield from self._findings(self.report.suppressed)
        if "accepted" in show:
            yield from self._findings(self.report.accepted)
        if "undecided" in show and self.report.undecided:
            yield from (*self._undecided(), "")
        if "passed" in show and self.report.passed:
            yield from (*self._passed(), "")

    def _findings(self, findings: Iterable[Finding]) -> Iterator[str]:
        for block in fold(findings):
            yield from self._part(block.findings[0].rule.id, self.blocks.lines(block))
            yield ""

    def _part(self, name: str, lines: Iterable[str]) -> Iterator[str]:
        """The lines of a part that the rest of the section can do without."""
        part = f"writing {name} in the report on {self.cluster.name}"
        return up_to_crash(lines, self.report.notices, part)

    def _survived(self) -> Iterator[str]:
        """By reasoning over what is written, or by where the replicas of a running cluster are."""
        if self.cluster.running is None:
            return outcome_list.lines(self.cluster, self.paint)
        from kafkalint.reporters.text import loss_table

        return loss_table.lines(self.cluster, self.paint)

    def _head(self) -> Iterator[str]:
        cluster, paint = self.cluster, self.paint
        parts = [say(PLATFORMS.get(cluster.platform, cluster.platform)), *version(cluster)]
        parts += members(cluster)
        name = visible_name(cluster.name)
        first, *rest = paint.wrap(f"{name} · {' · '.join(parts)}", 0)
        yield paint(first[: len(name)], "bold") + first[len(name) :]
        yield from rest
        files = [visible_name(path) for path in cluster.files]
        if files != [name]:
            yield from (paint(line, "dim") for line in paint.wrap(listed(files, 8), 0))
        environment = self.report.environment_of(cluster)
        yield from paint.wrap(judged_for(environment, self.report.findings, paint), 0)

    def _undecided(self) -> Iterator[str]:
        for verdict in self.report.undecided:
            yield f"{self.paint(say('undecided'), 'dim')}  {self.paint(verdict.rule.id, 'bold')}"
            place = f" ({where(verdict.locations[0])})" if verdict.locations else ""
            subject = visible_name(verdict.subject)
            yield from self.paint.wrap(f"{subject}: {say(verdict.reason)}{place}", 2)

    def _passed(self) -> Iterator[str]:
        groups: dict[str, list[str]] = {}
        for verdict in self.report.passed:
            groups.setdefault(verdict.rule.id, []).append(verdict.subject)
        for rule, subjects in groups.items():
            first, *rest = self.paint.wrap(f"passed  {rule}: {listed(subjects, 3)}", 0, 2)
            yield self.paint("passed", "good") + first[len("passed") :]
            yield from rest


def full_report(report: Report, style: Style) -> Iterator[str]:
    """Every finding of each cluster with its source, reason and fix, then a summary."""
    paint = Paint(style, report.hide)
    blocks = Blocks(report, paint)
    for own in report.by_cluster():
        written = Section(own, blocks).lines(style.show, closing=len(report.clusters) > 1)
        part = f"writing the report on {own.clusters[0].name}"
        yield from up_to_crash(written, report.notices, part)
        yield paint.rule()
    yield from summary.lines(report, paint)
