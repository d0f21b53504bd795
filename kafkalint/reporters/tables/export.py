"""A view as JSON or CSV."""

import csv
import json
from collections.abc import Iterator, Sequence
from typing import Any, TextIO

from kafkalint.core.regex import regex
from kafkalint.core.values import HIDDEN
from kafkalint.core.visible import visible, visible_json
from kafkalint.reporters.tables.cells import NOT_SET, Cell
from kafkalint.reporters.tables.document import Document
from kafkalint.reporters.tables.topics import COLUMNS, TopicRow

VERSION = 1

_NUMBER = regex(r"-?\d+(?:\.\d+)?")
_WITHOUT_VALUE = {"not-set": "", "unknown": "?", "hidden": HIDDEN}
_RISK_COLUMNS = ("status", "severity", "impact", "rules", "risk", "location")


def write_json(document: Document, stream: TextIO) -> None:
    """Write one line of JSON. The fields of the rows' classes are its keys."""
    clusters = []
    for cluster in document.clusters:
        entry: dict[str, Any] = {"name": cluster.name, "environment": cluster.environment}
        if document.view == "topics":
            entry |= cluster.topics._asdict()
        elif document.view == "settings":
            entry["settings"] = cluster.settings
        clusters.append(entry)
    data: dict[str, Any] = {
        "version": VERSION,
        "view": document.view,
        "complete": document.is_complete,
        "notes": document.notes,
        "clusters": clusters,
    }
    if document.view == "diff":
        data["differences"] = document.differences
    print(visible_json(json.dumps(data, ensure_ascii=False, default=vars)), file=stream)


def write_csv(document: Document, stream: TextIO) -> None:
    """Write one table, in which no text can become a formula of a spreadsheet."""
    rows = {"topics": _topic_rows, "settings": _setting_rows, "diff": _difference_rows}
    writer = csv.writer(stream, lineterminator="\n")
    for row in rows[document.view](document):
        writer.writerow(map(_without_formula, row))


def _without_formula(text: str) -> str:
    is_formula = text.lstrip().startswith(("=", "+", "-", "@")) and not _NUMBER.fullmatch(text)
    return f"'{visible(text)}" if is_formula else visible(text)


def cell_text(cell: Cell) -> str:
    """Return the value as Kafka spells it, or a sign for its state; "" if it is not set."""
    if cell.state != "known":
        return _WITHOUT_VALUE[cell.state]
    return str(cell.value).lower() if isinstance(cell.value, bool) else str(cell.value)


def _topic_rows(document: Document) -> Iterator[Sequence[str]]:
    yield "cluster", "topic", *COLUMNS, *_RISK_COLUMNS, *(f"{key} from" for key in COLUMNS)
    no_values = dict.fromkeys(COLUMNS, NOT_SET)
    for cluster in document.clusters:
        for risk in cluster.topics.risks:
            shared = TopicRow("(whole cluster)", "", risk.location, "at-risk", [risk], no_values)
            yield cluster.name, *_topic_fields(shared)
        for row in cluster.topics.topics:
            yield cluster.name, *_topic_fields(row)


def _topic_fields(row: TopicRow) -> Iterator[str]:
    yield row.name
    yield from map(cell_text, row.values.values())
    yield row.status
    yield row.risks[0].severity if row.risks else ""
    yield row.risks[0].impact if row.risks else ""
    yield " ".join(dict.fromkeys(risk.rule for risk in row.risks))
    yield "; ".join(f"{it.title} (accepted)" if it.accepted else it.title for it in row.risks)
    yield row.location
    yield from (cell.reason or cell.source for cell in row.values.values())


def _setting_rows(document: Document) -> Iterator[Sequence[str]]:
    yield "cluster", "scope", "names", "key", "value", "source", "reason"
    for cluster in document.clusters:
        for row in cluster.settings:
            cell = row.cell
            names = "; ".join(row.names)
            yield cluster.name, row.scope, names, row.key, cell_text(cell), cell.source, cell.reason


def _difference_rows(document: Document) -> Iterator[Sequence[str]]:
    yield "scope", "name", "key", "status", *(cluster.name for cluster in document.clusters)
    for row in document.differences:
        values = (" | ".join(map(cell_text, side)) for side in row.values)
        yield row.scope, row.name, row.key, row.status, *values
