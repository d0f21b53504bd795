"""The top of the terminal report: the checklist and losses of a cluster, or the matrix."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from rich.cells import chop_cells, set_cell_size
from rich.table import Table
from rich.text import Text

from kafkalint.core.visible import visible
from kafkalint.engine.advice.recommendations import remedies
from kafkalint.engine.findings import Report
from kafkalint.engine.requirements import Status
from kafkalint.model import Cluster
from kafkalint.model.facts.availability.running_losses import Loss, losses
from kafkalint.reporters import Style, _losses, _readiness, _state
from kafkalint.reporters._entries import entries
from kafkalint.reporters._language import environment_name, listed, localize, say
from kafkalint.reporters._losses import (
    MAX_TABLE_ROWS,
    TABLE_HEAD,
    TableRow,
    distinct_losses,
    loss_name,
    table_rows,
)
from kafkalint.reporters._readiness import MARKS, VERDICT_MARKS
from kafkalint.reporters.text.paint import Paint, columns, padded

_MATRIX_INDENT = 4  # columns before a name, with the mark of the verdict


def heading(report: Report, cluster: Cluster, name: str, paint: Paint) -> Iterator[str]:
    """Yield what the cluster is, and why it is checked for its environment."""
    environment = report.environment_of(cluster)
    details = "".join(
        f" · {part}"
        for part in (*_readiness.cluster_details(cluster), environment_name(environment.name))
    )
    yield from paint.wrap(paint.text(name, "bold") + paint.text(details), 0, 2)
    if cluster.running is None:
        yield from paint.wrap(paint.text(_readiness.environment_reason(environment), "dim"), 0)
        if environment.is_assumed:
            yield from paint.wrap(paint.text(say("detection.how-to-change"), "dim"), 0)


def state(cluster: Cluster, paint: Paint) -> Iterator[str]:
    """Yield the current state of a running cluster."""
    rows = [*_state.rows(cluster)]
    width = max((columns(title) for title, _, _ in rows), default=0) + 2
    yield from [paint(say("state.title").upper(), "bold")] if rows else ()
    for title, status, text in rows:
        mark = (MARKS[status], status) if status else ("·", "dim")
        label = Text.assemble(mark, " ", padded(title, width))
        yield from paint.wrap(label + paint.text(text), 2, width + 4)


def verdict(report: Report, cluster: Cluster, paint: Paint) -> Iterator[str]:
    """Yield the verdict with the number of requirements that are met."""
    words = paint.text(
        _readiness.verdict_words(report, cluster).upper(), _readiness.verdict_style(report, cluster)
    )
    tally = paint.text(_readiness.tally(report, cluster))
    if report.environment_of(cluster).is_production:
        yield from paint.wrap(Text("  ").join([words, tally]), 0, 2)
    else:
        yield from (*paint.wrap(words, 0), *paint.wrap(tally, 0))


def checklist(report: Report, cluster: Cluster, paint: Paint) -> Iterator[str]:
    """Yield each requirement with its status and evidence, and how to decide unknown ones."""
    rows = _readiness.rows(report, cluster)
    width = max((columns(row.requirement.title) for row in rows), default=0) + 2
    titled = [(row.requirement.title, row) for row in rows]
    # Topics or clients without their cluster leave most requirements unknown for one reason.
    for evidence, number in Counter(row.evidence for row in rows if row.hint).most_common(1):
        if number > len(rows) / 2:
            last = [row for row in rows if row.evidence == evidence][-1]
            titled = [(title, row) for title, row in titled if row.evidence != evidence]
            titled.append(
                (say("checklist.others", count=number) if titled else say("checklist.all"), last)
            )
    last_with_hint = {row.hint: row for _, row in titled}  # equal hints are shown once
    for title, row in titled:
        label = Text.assemble((row.mark, row.status), " ", padded(title, width))
        note = paint.note(say("finding.accepted") if row.is_accepted else "")
        yield from paint.wrap(label + paint.text(row.evidence) + note, 2, width + 4)
        if row.hint and last_with_hint[row.hint] is row:
            hint = paint.text(say("checklist.hint", hint=row.hint), "dim")
            yield from paint.wrap(hint, width + 4)


def canary(cluster: Cluster, paint: Paint) -> Iterator[str]:
    """Yield the canary's results by broker."""
    for index, line in enumerate(_state.canary_lines(cluster)):
        yield from paint.wrap(line, 2, 4) if index else paint.wrap(paint.text(line, "bold"), 0)


def loss_summary(cluster: Cluster, paint: Paint) -> Iterator[str]:
    """Yield what the loss of a broker and of a zone does, one line each."""
    for label, status, effect in _losses.summary(cluster):
        yield from paint.wrap(Text(f"{label}: ") + paint.text(effect, status), 2, 4)


def losses_in_full(cluster: Cluster, paint: Paint) -> Iterator[str]:
    """Yield the effect of each failure on each topic and on the quorum."""
    if cluster.running is not None:
        yield from running_losses(cluster, paint)
        return
    for failure, effects in _losses.by_failure(cluster):
        yield f"  {failure}"
        for status, text in effects:
            yield from paint.wrap(
                Text.assemble((MARKS[status], status), " ", paint.text(text)), 4, 6
            )


def _environment_note(report: Report, cluster: Cluster) -> str:
    environment = report.environment_of(cluster)
    is_shown = report.is_fleet and not environment.is_production
    return f" ({environment_name(environment.name)})" if is_shown else ""


def matrix(
    report: Report, names: Mapping[Cluster, str], style: Style, paint: Paint
) -> Iterator[str]:
    """Yield a row for each production cluster, and a line for each other environment."""
    clusters = _readiness.matrix_clusters(report)
    worst = {}
    for cluster_report in report.by_cluster():
        counts = _readiness.severity_counts(
            entry.lead for entry in entries(style.problems(cluster_report.active))
        )
        worst[cluster_report.clusters[0]] = next(
            (Text(text, s.word) for s, text in counts.items()), Text()
        )
    # Under "For production", the verdict for another environment would read as ready.
    has_verdicts = report.is_fleet or bool(_readiness.production_clusters(report))
    if clusters and not has_verdicts:
        yield paint(say("matrix.title"), "bold")
    rows = [
        MatrixRow(
            "?",
            visible(report.hide(unread.name)),
            (),
            Text(say(f"unread.{unread.state}"), "not-ready"),
        )
        for unread in report.unread
    ]
    for cluster in clusters:
        symbol = VERDICT_MARKS[report.verdict_of(cluster)]
        mark = paint(symbol, _readiness.verdict_style(report, cluster)) if has_verdicts else " "
        name = report.hide(names[cluster]) + _environment_note(report, cluster)
        statuses = [item.status for item in report.checklist_of(cluster).values()]
        rows.append(MatrixRow(mark, name, statuses, worst[cluster]))
    if rows:
        yield from _matrix_lines(rows, paint)
    if clusters:
        hint = say("matrix.fleet-evidence" if report.is_fleet else "matrix.evidence")
        legend = f"{say('matrix.legend')} · {hint}"
        yield from paint.wrap(paint.text(legend, "dim"), 4)
    for line in _readiness.other_environments(report):
        yield from paint.wrap(line, 2, 4)
    yield from _assumptions(report, paint)


def _assumptions(report: Report, paint: Paint) -> Iterator[str]:
    environments = [report.environment_of(x) for x in report.clusters if x.running is None]
    if assumed := [environment for environment in environments if environment.is_assumed]:
        reasons = listed((localize(x.reason) for x in assumed if x.is_production), 2)
        note = f" ({say('environment.production')}: {reasons})" if reasons else ""
        for line in (
            f"{say('detection.assumed')}{note}.",
            say("detection.how-to-change"),
        ):
            yield from paint.wrap(paint.text(line, "dim"), 2, 4)


def running_losses(cluster: Cluster, paint: Paint) -> Iterator[str]:
    """Yield the failure table, the most affected topics and the cheapest fixes."""
    all_losses = distinct_losses(losses(cluster))
    if not all_losses:
        return
    yield from _loss_grid(table_rows(cluster), paint)
    if cluster.gaps.unknown_topics_reason:
        yield from paint.wrap(
            say("table.hidden-topics", reason=cluster.gaps.unknown_topics_reason), 4, 6
        )
    hit = max(all_losses, key=lambda loss: (loss.offline, loss.refusing))
    if hit.worst:
        yield from paint.wrap(
            say("table.worst-topics", lost=loss_name(hit), topics=_worst_topics(hit)), 4, 6
        )
    changes = remedies(cluster)
    if changes:
        yield f"    {say('table.remedies')}"
        for change in changes[: 2 * MAX_TABLE_ROWS]:
            cost = f" ({say('table.cost', count=change.moves)})" if change.moves else ""
            yield from paint.wrap(f"· {localize(change.text)}{cost}", 6, 8)


def _loss_grid(rows: Sequence[TableRow], paint: Paint) -> list[str]:
    grid = Table(box=None, pad_edge=False, padding=(0, 1), header_style="dim")
    for heading in ("", *TABLE_HEAD):
        grid.add_column(localize(heading), overflow="fold")
    for cells, status in rows:
        grid.add_row(Text(MARKS[status], status), *map(paint.text, cells))
    return paint.render(grid, 2)


def _worst_topics(loss: Loss) -> str:
    shown = [
        f"{visible(hit.topic)} ({_partition_counts(hit.offline, hit.refusing)})"
        for hit in loss.worst
    ]
    return ", ".join(shown)


def _partition_counts(offline: int, refusing: int) -> str:
    parts = [say("count.with-state", count=offline, state=say("table.offline"))] if offline else []
    parts += [say("table.rejecting", count=refusing)] if refusing else []
    return ", ".join(parts)


@dataclass(frozen=True)
class MatrixRow:
    """One cluster of the matrix.

    Attributes:
        mark: The painted symbol of the verdict, one column wide.
        statuses: One for each requirement; none if the cluster was not audited.
        note: The number of its worst problems, or why it was not audited.
    """

    mark: str
    name: str
    statuses: Sequence[Status]
    note: Text


def _matrix_lines(rows: Sequence[MatrixRow], paint: Paint) -> Iterator[str]:
    """Yield the heading and the rows, none wider than the terminal.

    To make room, the requirements are abbreviated, then the numbers of problems are omitted, and
    finally long names get a line of their own.
    """
    requirements = _readiness.all_requirements()
    titles = [requirement.title for requirement in requirements]
    spaced = [f" {title}" for title in titles]
    short = [requirement.abbreviation or requirement.title for requirement in requirements]
    if _matrix_width(short) >= paint.width:
        short = [set_cell_size(title, 3) for title in short]
    width = max(columns(row.name) for row in rows)
    note_width = max(row.note.cell_len + 1 if row.note else 0 for row in rows)
    room = paint.width - width - 1 - note_width
    headings = next((x for x in (spaced, titles) if _matrix_width(x) <= room), short)
    has_notes = _matrix_width(headings) <= room
    width = min(width, paint.width - _matrix_width(headings) - 1)
    margin = " " * (_MATRIX_INDENT + width + 1)
    yield margin + paint(" ".join(headings).rstrip(), "dim")
    for row in rows:
        cells = _matrix_cells(row, headings, paint)
        if columns(row.name) <= width and (has_notes or row.statuses):
            note = f" {''.join(paint.render(row.note))}" if has_notes else ""
            yield f"  {row.mark} {padded(row.name, width)} {cells}{note}".rstrip()
        else:
            yield from _name_lines(row, paint)
            yield (margin + cells).rstrip()


def _matrix_width(headings: Sequence[str]) -> int:
    return _MATRIX_INDENT + columns(" ".join(headings))


def _matrix_cells(row: MatrixRow, headings: Sequence[str], paint: Paint) -> str:
    statuses = row.statuses or [Status.UNKNOWN] * len(headings)
    return " ".join(
        paint(_readiness.MARKS[status].center(columns(heading)), status)
        for status, heading in zip(statuses, headings, strict=True)
    )


def _name_lines(row: MatrixRow, paint: Paint) -> Iterator[str]:
    room = paint.width - _MATRIX_INDENT
    note = "" if row.statuses else "".join(paint.render(row.note))
    if columns(row.name) + 2 + row.note.cell_len <= room:
        yield f"  {row.mark} {row.name}  {note}".rstrip()
        return
    # The mark of a continuation keeps a part of the name from looking like a command.
    for number, part in enumerate(chop_cells(row.name, room)):
        yield f"  {'…' if number else row.mark} {part}"
    if note:
        yield " " * _MATRIX_INDENT + note
