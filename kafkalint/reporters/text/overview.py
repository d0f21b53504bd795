"""The parts of the terminal report that describe a cluster: its header, state and losses."""

from collections.abc import Iterator, Sequence

from rich.table import Table
from rich.text import Text

from kafkalint.advice.recommendations import remedies
from kafkalint.core.visible import visible
from kafkalint.engine.report import Report
from kafkalint.model import Cluster
from kafkalint.model.facts.availability.running_losses import Loss, losses
from kafkalint.reporters import _losses, _outline, _state
from kafkalint.reporters._losses import (
    MAX_TABLE_ROWS,
    TABLE_HEAD,
    TableRow,
    distinct_losses,
    loss_name,
    table_rows,
)
from kafkalint.reporters.localization import localize, say
from kafkalint.reporters.readiness import MARKS
from kafkalint.reporters.text.paint import Paint, columns, padded


def heading(report: Report, cluster: Cluster, name: str, paint: Paint) -> list[str]:
    """Return what the cluster is and its environment, above its checklist."""
    return _joined(paint.text(name, "bold"), _outline.description(report, cluster), paint)


def title(report: Report, cluster: Cluster, name: str, paint: Paint) -> list[str]:
    """Return the name and a short description of a cluster, above its entries."""
    start = paint.unbroken("── ", "dim") + paint.text(name, "bold")
    return _joined(start, _outline.short_description(report, cluster), paint)


def _joined(start: Text, details: Sequence[str], paint: Paint) -> list[str]:
    """Join parts with dots, and break lines between them."""
    lines = [start]
    for detail in map(paint.text, details):
        extended = Text(" · ").join([lines[-1], detail])
        if extended.cell_len <= paint.page:
            lines[-1] = extended
        else:
            lines.append(detail)
    return [wrapped for line in lines for wrapped in paint.wrap(line, 0, 2)]


def state(cluster: Cluster, paint: Paint) -> Iterator[str]:
    """Yield the current state of a running cluster."""
    rows = [*_state.rows(cluster)]
    width = max((columns(title) for title, _, _ in rows), default=0) + 2
    yield from [paint(say("state.title"), "bold")] if rows else ()
    for title, status, text in rows:
        mark = (MARKS[status], status) if status else ("·", "dim")
        label = Text.assemble(mark, " ", padded(title, width))
        yield from paint.wrap(label + paint.text(text), 2, width + 4)


def canary(cluster: Cluster, paint: Paint) -> Iterator[str]:
    """Yield the canary's results by broker."""
    for index, line in enumerate(_state.canary_lines(cluster)):
        yield from paint.wrap(line, 2, 4) if index else paint.wrap(paint.text(line, "bold"), 0)


def loss_summary(report: Report, cluster: Cluster, paint: Paint) -> Iterator[str]:
    """Yield what the loss of a broker and of a zone does, as far as it is known."""
    for label, status, effect in _losses.summary(report, cluster):
        yield from paint.wrap(Text(f"{label}: ") + paint.text(effect, status), 0, 2)


def losses_in_full(report: Report, cluster: Cluster, paint: Paint) -> Iterator[str]:
    """Yield the effect of each failure on each topic and on the quorum."""
    if cluster.running is not None:
        yield from running_losses(cluster, paint)
        return
    for failure, effects in _losses.by_failure(cluster, report.checklist_of(cluster)):
        yield f"  {failure}"
        for status, text in effects:
            yield from paint.wrap(
                Text.assemble((MARKS[status], status), " ", paint.text(text)), 4, 6
            )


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
