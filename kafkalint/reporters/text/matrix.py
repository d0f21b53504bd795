"""The matrix of clusters and requirements."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence

from rich.cells import chop_cells, set_cell_size

from kafkalint.core.regex import regex
from kafkalint.core.visible import visible_name
from kafkalint.engine.outcome import Verdict, verdict_of
from kafkalint.engine.report import Report
from kafkalint.engine.requirements import Status
from kafkalint.model import Cluster
from kafkalint.reporters import readiness
from kafkalint.reporters._outline import Outline
from kafkalint.reporters.localization import say
from kafkalint.reporters.readiness import MARKS, VERDICT_MARKS
from kafkalint.reporters.text.paint import Paint, columns, fitted, padded

_MARK_WIDTH = 2
_MIN_NAME_WIDTH = 20
"""In fewer columns, a shortened name is hard to recognize."""
_OMISSION = "…"
_ADJACENT_OMISSIONS = regex(f"{_OMISSION}(?:/{_OMISSION})+")


def lines(report: Report, outline: Outline, paint: Paint) -> Iterator[str]:
    """Yield the clusters by environment, and then those that were not audited."""
    if outline.matrix:
        yield from _grid(report, outline, paint)
        yield from paint.wrap(paint.text(say("matrix.text-legend"), "dim"), 0, 2)
    if report.unread:
        yield paint(say("matrix.not-audited"), "bold")
    for unread in report.unread:
        state = paint.text(say(f"unread.{unread.state}"), "not-ready")
        yield from paint.wrap(paint.text(f"? {visible_name(unread.name)}  ") + state, 0, 2)


def _grid(report: Report, outline: Outline, paint: Paint) -> Iterator[str]:
    """Yield rows that fit the terminal. A name that cannot be shortened gets a line of its own."""
    clusters = [cluster for group in outline.matrix for cluster in group.clusters]
    names = {cluster: report.hide(outline.names[cluster]) for cluster in clusters}
    longest = max(map(columns, names.values()))
    headings = _headings(paint.width, longest, has_other=bool(outline.others))
    name_width = min(longest, paint.width - _width(headings))
    names = _short_names(names, name_width)
    margin = " " * (_MARK_WIDTH + name_width + 1)
    yield margin + paint(" ".join(headings).rstrip(), "dim")
    for group in outline.matrix:
        yield from paint.wrap(paint.text(group.title, "bold"), 0, 2)
        for cluster in group.clusters:
            mark = _mark(report, cluster, paint)
            cells = _cells(report, outline, cluster, headings, paint)
            if columns(names[cluster]) <= name_width:
                yield f"{mark} {padded(names[cluster], name_width)} {cells}"
                continue
            # The mark of a continuation keeps a part of the name from looking like a command.
            for number, part in enumerate(chop_cells(names[cluster], paint.width - _MARK_WIDTH)):
                yield f"{'…' if number else mark} {part}"
            yield margin + cells
        if group.folded:
            yield paint(f"  {say('matrix.folded', count=group.folded)}", "dim")


def _short_names(names: Mapping[Cluster, str], width: int) -> dict[Cluster, str]:
    """Return the names in at most `width` columns, except those that would become ambiguous."""
    if width < _MIN_NAME_WIDTH:
        return dict(names)
    paths_by_part: dict[str, set[str]] = {}
    for name in names.values():
        for part in name.split("/"):
            paths_by_part.setdefault(part, set()).add(name)
    shortened = {}
    for cluster, name in names.items():
        essential = _without_common_parts(name, paths_by_part, width)
        shortened[cluster] = _without_middle(essential, width)
    uses = Counter(shortened.values())
    return {
        cluster: name if uses[name] == 1 else names[cluster] for cluster, name in shortened.items()
    }


def _without_common_parts(path: str, paths_by_part: Mapping[str, set[str]], width: int) -> str:
    """Omit the most common parts of a path until it fits, except those that distinguish it."""

    def paths_with(parts: Sequence[str]) -> set[str]:
        matches = [paths_by_part[part] for part in parts if part != _OMISSION]
        return set.intersection(*matches) if matches else set()

    parts = path.split("/")
    # A directory usually identifies a cluster better than a file name such as server.properties.
    ranks = [(-len(paths_by_part[part]), "." not in part) for part in parts]
    for index in sorted(range(len(parts)), key=lambda index: ranks[index]):
        fewer = [*parts[:index], _OMISSION, *parts[index + 1 :]]
        if columns(path) > width and paths_with(fewer) == paths_with(parts):
            parts = fewer
            path = _ADJACENT_OMISSIONS.sub(_OMISSION, "/".join(parts))
    return path if columns(path) <= width else path.strip(f"{_OMISSION}/")


def _without_middle(name: str, width: int) -> str:
    if columns(name) <= width:
        return name
    start = fitted(name, width // 2)
    reversed_end = chop_cells(name[::-1], width - columns(start))[0]
    return start + reversed_end[::-1]


def _headings(width: int, name_width: int, *, has_other: bool) -> list[str]:
    """Return the titles of the columns, abbreviated as far as the names need the room."""
    requirements = readiness.all_requirements()
    titles = [f" {requirement.title}" for requirement in requirements]
    short = [requirement.abbreviation or requirement.title for requirement in requirements]
    if has_other:
        titles.append(f" {say('matrix.other')}")
        short.append(say("matrix.other"))
    if _width(titles) + name_width <= width:
        return titles
    return short if _width(short) < width else [set_cell_size(title, 3) for title in short]


def _width(headings: Sequence[str]) -> int:
    """Return the width of a row without its name."""
    return _MARK_WIDTH + 1 + columns(" ".join(headings))


def _mark(report: Report, cluster: Cluster, paint: Paint) -> str:
    verdict = verdict_of(report, cluster)
    if verdict is Verdict.READY and not report.environment_of(cluster).is_production:
        return paint("·", "dim")
    return paint(VERDICT_MARKS[verdict], verdict)


def _cells(
    report: Report, outline: Outline, cluster: Cluster, headings: Sequence[str], paint: Paint
) -> str:
    is_required = report.environment_of(cluster).is_production
    rows = report.checklist_of(cluster).values()
    marks = [(MARKS[row.status], row.status if is_required else "dim") for row in rows]
    if cluster in outline.others:
        marks.append((MARKS[Status.NOT_MET], Status.NOT_MET))
    cells = []
    for (mark, style), heading in zip(marks, headings, strict=False):
        cells.append(mark.center(columns(heading)).replace(mark, paint(mark, style)))
    return " ".join(cells).rstrip()
