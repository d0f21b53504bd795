"""The order of the parts of the terminal report: the entries by cluster, and then the summary."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain, starmap, takewhile

from kafkalint.core.crashes import contained, until_crash
from kafkalint.engine.report import Report
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.model import Cluster
from kafkalint.reporters import (
    Style,
    _changes,
    _conclusion,
    _copies,
    _outline,
    _state,
    acceptance,
    readiness,
)
from kafkalint.reporters._copies import SectionWithCopies
from kafkalint.reporters._outline import Outline
from kafkalint.reporters.localization import say
from kafkalint.reporters.text import checklist, footer, matrix, overview
from kafkalint.reporters.text.diagnostics import Diagnostics
from kafkalint.reporters.text.paint import Paint

_MAX_OUTCOMES = 10

type _Block = Iterable[str]
"""Lines that a blank line separates from the next block."""


class Layout:
    """Arranges one report as lines."""

    def __init__(self, report: Report, style: Style) -> None:
        self._report = report
        self._style = style
        self._paint = Paint(style, report.hide)

    def lines(self) -> Iterator[str]:
        """Yield all lines, without their newlines. A crash loses only the block that it is in."""
        findings: list[list[str]] = []
        summary: list[list[str]] = []
        sections: list[SectionWithCopies] = []
        with contained(self._report.notices, "writing the report"):
            outline = _outline.outline(self._report, self._style)
            sections = _copies.text_sections(outline.sections, self._style)
            findings = self._rendered(self._findings(outline, sections))
            summary = [] if self._style.quiet else self._rendered(self._summary(outline))
        ending = self._rendered(self._ending(sections))
        # The notices are written last, so that they include the crashes of the other parts.
        blocks = [*findings, *self._notices(), *summary, *ending]
        for number, block in enumerate(filter(None, blocks)):
            yield from ([""] if number else []) + block

    def _rendered(self, blocks: Iterable[_Block]) -> list[list[str]]:
        notices = self._report.notices
        rendered = []
        for block in until_crash(blocks, notices, "writing the report"):
            rendered.append(list(until_crash(block, notices, "writing the report")))
        return rendered

    def _findings(
        self, outline: Outline, sections: Sequence[SectionWithCopies]
    ) -> Iterator[_Block]:
        report = self._report
        style = self._style
        diagnostics = Diagnostics(report, outline.names, self._paint)
        for section in sections:
            cluster = section.own.cluster
            if outline.needs_titles:
                yield overview.title(report, cluster, outline.names[cluster], self._paint)
            yield from self._entries(section, diagnostics)
        if style.show & {"unknown", "passed"} and not style.quiet:
            for part in report.by_cluster():
                yield self._other_checks(part, outline)

    def _entries(self, section: SectionWithCopies, diagnostics: Diagnostics) -> Iterator[_Block]:
        """Yield the blocks of one cluster. Its copies stand above its own milder entries."""
        own = section.own
        if self._style.quiet:
            yield chain.from_iterable(map(diagnostics.brief, own.entries))
        else:
            write = diagnostics.full if self._style.full else diagnostics.short
            serious = list(takewhile(lambda entry: entry.severity >= Severity.HIGH, own.entries))
            yield from map(write, serious)
            yield from starmap(diagnostics.copies, section.copies)
            yield from map(write, own.entries[len(serious) :])
        yield chain.from_iterable(map(diagnostics.minor, own.minor_entries))

    def _other_checks(self, part: Report, outline: Outline) -> _Block:
        """Yield the checks of one cluster that `--show` asks for."""
        paint = self._paint
        (cluster,) = part.clusters
        if cluster is not outline.cluster:
            yield from overview.title(part, cluster, outline.names[cluster], paint)
        if "unknown" in self._style.show:
            yield from footer.unknown_checks(part, paint)
        if "passed" in self._style.show:
            yield from footer.passed_checks(part, paint)

    def _notices(self) -> Iterator[list[str]]:
        report = self._report
        paint = self._paint
        if not report.all_clusters and not report.unread and not report.has_base:
            yield paint.wrap(paint.text(_conclusion.no_cluster(report), "bold"), 0)
        notices = report.notices_and_hints
        if self._style.quiet:
            notices = list(filter(footer.is_serious, notices))
        yield [*footer.notices(notices, self._style, paint), *footer.exclusion_hint(report, paint)]

    def _summary(self, outline: Outline) -> Iterator[_Block]:
        report = self._report
        paint = self._paint
        if outline.cluster:
            yield from self._current_state(outline.cluster)
        yield from self._histories()
        yield self._effects(outline)
        remarks = [paint.wrap(paint.text(remark, "dim"), 0, 2) for remark in outline.remarks]
        if outline.cluster:
            yield from self._cluster(outline, outline.cluster, chain.from_iterable(remarks))
            return
        if self._style.full:
            for cluster in readiness.summarized_clusters(report):
                if cluster.is_kafka:
                    yield from self._cluster(outline, cluster)
                    yield from self._current_state(cluster)
        yield chain(matrix.lines(report, outline, paint), *remarks)

    def _current_state(self, cluster: Cluster) -> Iterator[_Block]:
        yield overview.state(cluster, self._paint)
        yield overview.canary(cluster, self._paint)

    def _cluster(
        self, outline: Outline, cluster: Cluster, remarks: _Block = ()
    ) -> Iterator[_Block]:
        report = self._report
        paint = self._paint
        heading = overview.heading(report, cluster, outline.names[cluster], paint)
        rows = _outline.checklist(report, cluster, full=self._style.full)
        is_required = report.environment_of(cluster).is_production
        yield chain(heading, remarks, checklist.lines(rows, paint, is_required=is_required))
        exposure = paint.wrap(_outline.exposed_listeners(cluster), 0, 2)
        if self._style.full:
            yield exposure
            if losses := list(overview.losses_in_full(report, cluster, paint)):
                yield [paint(say("heading.failures"), "bold"), *losses]
        elif report.environment_of(cluster).is_production:
            yield chain(exposure, overview.loss_summary(report, cluster, paint))

    def _effects(self, outline: Outline) -> _Block:
        paint = self._paint
        groups = _changes.effect_groups(self._report, outline.names)
        if groups:
            yield paint(_changes.title(self._report), "bold")
        for group in groups:
            title = paint.text(f"- {group.title}", "critical" if group.is_harmful else "")
            yield from paint.wrap(title + paint.note(group.note), 0, 2)
            if group.clusters:
                yield from paint.wrap(say("change.in", names=", ".join(group.clusters)), 2)
            for text in group.assumptions:
                yield from paint.wrap(text, 2)
            for outcome in self._shortened(group.outcomes):
                yield from paint.wrap(f"· {outcome}", 2, 4)

    def _shortened(self, outcomes: Sequence[str]) -> Sequence[str]:
        hidden = len(outcomes) - _MAX_OUTCOMES
        if self._style.full or hidden <= 1:
            return outcomes
        return [*outcomes[:_MAX_OUTCOMES], say("finding.more", count=hidden)]

    def _histories(self) -> Iterator[_Block]:
        for title, items in _state.history_sections(self._report, self._style.full):
            lines = (line for item in items for line in self._paint.wrap(f"- {item}", 2, 4))
            yield [self._paint(title, "bold"), *lines]

    def _ending(self, sections: Sequence[SectionWithCopies]) -> Iterator[_Block]:
        if not self._style.quiet:
            yield self._acceptance()
        yield self._result(sections)

    def _acceptance(self) -> _Block:
        report = self._report
        for text, code in acceptance.steps(report, acceptance.failing_results(report)):
            yield from self._paint.wrap(text, 0)
            yield from (f"  {line}" for line in code)  # not wrapped, so that it can be copied

    def _result(self, sections: Sequence[SectionWithCopies]) -> _Block:
        report = self._report
        style = self._style
        paint = self._paint
        result = _conclusion.result(report, style)
        if result is None:
            return
        if not style.quiet:
            yield from footer.uncounted(report, style, paint)
            yield from footer.next_commands(style.next_commands, paint)
        has_details = bool(report.active) or len(report.kafka_clusters) > 1 or report.is_fleet
        offers_details = has_details and not (style.full or style.quiet)
        total = footer.total_of(report, style, sections)
        yield from footer.total_lines(total, paint, offers_details=offers_details)
        yield from footer.verdict(result, paint)
