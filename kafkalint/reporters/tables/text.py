"""A view for a terminal, in the report language."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence

from rich.table import Table

from kafkalint.core.prefixes import common_prefix
from kafkalint.core.visible import visible, visible_name
from kafkalint.model.facts.storage.amounts import format_bytes, format_duration
from kafkalint.reporters import Style
from kafkalint.reporters.localization import environment_name, listed, say
from kafkalint.reporters.tables.cells import Cell
from kafkalint.reporters.tables.document import ClusterView, Document
from kafkalint.reporters.tables.export import cell_text
from kafkalint.reporters.tables.settings import SettingRow
from kafkalint.reporters.tables.topics import COLUMNS, Risk, TopicRow
from kafkalint.reporters.text.paint import Paint, columns, padded

_MAX_LISTED_TOPICS = 50
_NARROW_COLUMN = 28
_MAX_NAMES = 2
_MAX_REASONS = 10
_UNLIMITED = 2**62  # Kafka's defaults write "never" as the largest number.
_INDENT = "  "


def lines(document: Document, style: Style) -> Iterator[str]:
    """Yield the tables. The notes are not among them."""
    paint = Paint(style)
    if document.view == "diff":
        yield from _difference_lines(document, paint)
        return
    for number, cluster in enumerate(document.clusters):
        if number:
            yield ""
        yield paint(
            f"{visible_name(cluster.name)} ({environment_name(cluster.environment)})", "bold"
        )
        if document.view == "topics":
            yield from _topic_lines(cluster, paint, lists_all=style.full)
        else:
            yield from _setting_lines(cluster, paint)


def _omitted_directory(rows: Sequence[Sequence[str]], directory: str, paint: Paint) -> str:
    """Return the directory that the paths of a table lose, which is only to make it fit."""
    return directory if _total_width(_column_sizes(rows)) > paint.width else ""


def _aligned(rows: Sequence[Sequence[str]], directory: str, paint: Paint) -> Iterator[str]:
    """Yield a heading and its rows, whose paths start at `directory`."""
    if directory:
        yield _INDENT + paint(say("show.below", directory=visible(directory)), "dim")
    sizes = _column_sizes(rows)
    # The longest cells push only their own rows out of line.
    while _total_width(sizes) > paint.width:
        wide = [column for column in sizes if len(column) > 1 and column[-1] > _NARROW_COLUMN]
        if not wide:
            break
        max(wide, key=max).pop()
    widths = [column[-1] for column in sizes]
    for number, row in enumerate(rows):
        for line in _row_lines(row, widths, paint.width):
            shown = _INDENT + visible_name(line)
            yield shown if number else paint(shown, "dim")


def _column_sizes(rows: Sequence[Sequence[str]]) -> list[list[int]]:
    """Return the ascending widths that each column may have: those from its median cell on."""
    sizes = []
    for heading, *cells in zip(*rows, strict=True):
        all_sizes = sorted(columns(cell.partition(": ")[0]) for cell in cells)
        least = max(columns(heading), all_sizes[len(all_sizes) // 2])
        sizes.append(sorted({max(size, least) for size in all_sizes}))
    return sizes


def _total_width(sizes: Sequence[Sequence[int]]) -> int:
    return sum(column[-1] + len(_INDENT) for column in sizes) + len(":")


def _row_lines(row: Sequence[str], widths: Sequence[int], limit: int) -> Iterator[str]:
    """Yield a row, and below it the cells that do not fit, so that no path is broken."""
    label, colon, title = row[-1].partition(": ")
    cells = [padded(cell, width) + "  " for cell, width in zip(row[:-1], widths, strict=False)]
    line = ""
    for cell in (*cells, label + colon, title):
        if line and cell and columns(_INDENT + line + cell.rstrip()) > limit:
            yield line.rstrip()
            line = _INDENT * 2
        line += cell
    yield line.rstrip()


def _value(key: str, cell: Cell) -> str:
    """Return a value, with a duration or a size also in a unit that people can read."""
    number = cell.value
    if type(number) is int and 1000 <= number < _UNLIMITED:
        if key.endswith(".ms") and number % 1000 == 0:
            return f"{number} ({_duration(number)})"
        if key.endswith(".bytes") and number >= 1024:
            return f"{number} ({_size(number)})"
    return "-" if cell.state == "not-set" else cell_text(cell) or '""'


def _size(size: int) -> str:
    return format_bytes(size).replace(".0 ", " ")


def _duration(milliseconds: int) -> str:
    number, _, unit = format_duration(milliseconds).partition(" ")
    if unit == "ms":
        return f"{number} ms"
    return say(f"show-duration.{unit.removesuffix('s')}", count=int(number))


def _retention(row: TopicRow) -> str:
    """Return the cleanup policy and the limits of a topic: "7 days", "compact" or "forever"."""
    age, size, policy = (row.values[key] for key in COLUMNS[3:])
    policies = str(policy.value).split(",") if policy.state == "known" else []
    if policy.state == "not-set" or (policies and "delete" not in policies):
        return _value("", policy)

    limits = []
    for cell, format_limit in ((age, _duration), (size, _size)):
        if not isinstance(cell.value, int):
            limits.append(_value("", cell))
        elif 0 <= cell.value < _UNLIMITED:
            limits.append(format_limit(cell.value))
    text = " / ".join(dict.fromkeys(limits)) or say("show.forever")
    if not policies and text != cell_text(policy):
        return f"{cell_text(policy)}, {text}"
    return f"compact, {text}" if "compact" in policies else text


def risk_text(risk: Risk) -> str:
    """Return the severity, the impact and the title of a risk."""
    text = f"{risk.severity} {risk.impact}: {risk.title}"
    return say("show.accepted", risk=text) if risk.accepted else text


def _reasons(keyed_cells: Iterable[tuple[str, Cell]], paint: Paint) -> Iterator[str]:
    """Yield each reason for an unknown value once, with its keys."""
    keys_by_reason: dict[str, list[str]] = {}
    for key, cell in keyed_cells:
        if cell.state == "unknown":
            keys_by_reason.setdefault(cell.reason, []).append(key)
    for reason, keys in list(keys_by_reason.items())[:_MAX_REASONS]:
        yield from paint.wrap(f"? {listed(keys, _MAX_NAMES)}: {reason}", 2, 4)
    if len(keys_by_reason) > _MAX_REASONS:
        yield f"{_INDENT}? " + say("show.more-reasons", count=len(keys_by_reason) - _MAX_REASONS)


def _topic_lines(cluster: ClusterView, paint: Paint, *, lists_all: bool) -> Iterator[str]:
    table = cluster.topics
    rows = table.topics
    if len(rows) > _MAX_LISTED_TOPICS and not lists_all:
        rows = [row for row in rows if row.status != "no-finding"]
    directory = ""
    if rows:
        headings = say("show.topic-columns").split("|")
        directory = _omitted_directory(
            [headings, *map(topic_cells, rows)], cluster.directory, paint
        )
        yield from _aligned(
            [headings, *(topic_cells(row, directory) for row in rows)], directory, paint
        )
    if folded := len(table.topics) - len(rows):
        yield _INDENT + paint(say("show.folded", count=folded), "dim")
    yield from _reasons((item for row in rows for item in row.values.items()), paint)
    for risk in table.risks:
        text = say("show.whole-cluster", risk=risk_text(risk))
        location = paint.unbroken(risk.location.removeprefix(directory))
        yield from paint.wrap(paint.text(f"{text}  ") + location, 2, 6)

    counts = Counter(row.status for row in table.topics)
    total = len(table.topics)
    summary = say("show.total", risks=counts["at-risk"], total=total, unknown=counts["unknown"])
    if table.risks:
        summary = say("show.total-with-cluster", total=summary, count=len(table.risks))
    yield _INDENT + paint(summary, "bold")


def topic_cells(row: TopicRow, directory: str = "") -> list[str]:
    """Return the text of each column of the phrase `show.topic-columns`."""
    risk = "?" if row.status == "unknown" else "-"
    if row.risks:
        risk = risk_text(row.risks[0])
    if len(row.risks) > 1:
        risk += f" (+{len(row.risks) - 1})"
    name = say("show.defaults") if row.kind == "default" else row.name
    counts = [_value(key, row.values[key]) for key in COLUMNS[:3]]
    return [visible(name), *counts, _retention(row), row.location.removeprefix(directory), risk]


def _owner(scope: str, names: Sequence[str]) -> str:
    if scope == "topic":
        return say("show.topic", names=listed(names, _MAX_NAMES))
    return listed(names, _MAX_NAMES) or say(f"show-scope.{scope}")


def _setting_lines(cluster: ClusterView, paint: Paint) -> Iterator[str]:
    rows = cluster.settings
    if not rows:
        yield _INDENT + say("show.no-setting")
        return
    headings = say("show.setting-columns").split("|")
    directory = _omitted_directory([headings, *map(_setting_cells, rows)], cluster.directory, paint)
    table = [headings, *(_setting_cells(row, directory) for row in rows)]
    yield from _aligned(table, directory, paint)
    yield from _reasons(((row.key, row.cell) for row in rows), paint)


def _setting_cells(row: SettingRow, directory: str = "") -> list[str]:
    cell = row.cell
    source = cell.source.removeprefix(directory)
    if cell.reason and cell.state == "known":
        source += f": {cell.reason}"
    names = [name.removesuffix("/server.properties") for name in row.names]
    return [_owner(row.scope, names), row.key, _value(row.key, cell), source]


def _difference_lines(document: Document, paint: Paint) -> Iterator[str]:
    rows = sorted(document.differences, key=lambda row: row.status)
    names_by_row: dict[tuple[str, ...], list[str]] = {}  # Many topics differ in the same way.
    for row in rows:
        values = (" | ".join(_value(row.key, cell) for cell in side) for side in row.values)
        names_by_row.setdefault((row.scope, row.key, *values), []).append(row.name)

    table = Table(box=None, pad_edge=False, header_style="dim")
    owner_heading, key_heading, *_ = say("show.setting-columns").split("|")
    for heading in (owner_heading, key_heading, *_short_names(document)):
        table.add_column(paint.text(heading), overflow="fold")
    for (scope, *texts), names in names_by_row.items():
        table.add_row(*map(paint.text, (_owner(scope, list(filter(None, names))), *texts)))
    if rows:
        yield from paint.render(table, len(_INDENT))

    keyed_cells = ((row.key, cell) for row in rows for side in row.values for cell in side)
    yield from _reasons(keyed_cells, paint)
    different = sum(row.status == "different" for row in rows)
    summary = say("show.differences", different=different, unknown=len(rows) - different)
    yield _INDENT + paint(summary, "bold")
    yield from paint.wrap(paint.text(say("show.not-compared"), "dim"), 2, 4)


def _short_names(document: Document) -> list[str]:
    """Return the names of the clusters without the directories that all of them share."""
    paths = [cluster.name.split("/") for cluster in document.clusters]
    shared = len(common_prefix([path[:-1] for path in paths]))
    return ["/".join(path[shared:]) for path in paths]
