"""The rows of one cluster's checklist."""

from collections.abc import Iterator, Sequence

from rich.text import Text

from kafkalint.reporters._outline import ChecklistRow
from kafkalint.reporters.readiness import MARKS
from kafkalint.reporters.text.paint import Paint, padded

_LABEL_WIDTH = len("authentication ")
_SENTENCE_INDENT = len("✗ ") + _LABEL_WIDTH + 1
_NARROW_INDENT = 4
_MIN_WIDTH_FOR_TWO_COLUMNS = 60


def lines(rows: Sequence[ChecklistRow], paint: Paint, *, is_required: bool) -> Iterator[str]:
    """Yield the mark and the label of each row beside its sentence, and its hint below."""
    has_two_columns = paint.width >= _MIN_WIDTH_FOR_TWO_COLUMNS
    indent = _SENTENCE_INDENT if has_two_columns else _NARROW_INDENT
    for row in rows:
        name = padded(row.label, _LABEL_WIDTH) if has_two_columns else row.label
        style = row.status if is_required or row.is_other else "dim"
        label = Text.assemble((MARKS[row.status], style), " ", (name, "bold"), " ")
        yield from paint.wrap(label + paint.text(row.sentence), 0, indent)
        yield from paint.wrap(paint.text(row.hint, "dim"), indent)
