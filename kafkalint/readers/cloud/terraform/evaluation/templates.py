"""Rendering of string templates, with the origin of each line.

Unknown values become placeholders, so that the surrounding lines stay known.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from kafkalint.core.values import Origin, Value
from kafkalint.readers.cloud.assembled_text import concatenate
from kafkalint.readers.cloud.resource import used_at
from kafkalint.readers.cloud.terraform.evaluation import values as tf
from kafkalint.readers.cloud.terraform.evaluation.scope import Scope
from kafkalint.syntax.hcl import tree

TextPart = tuple[Value[Any], str]
"""A value and the placeholder to use if it is unknown; "" for literal text."""


def render(template: tree.Template, scope: Scope) -> Value[Any]:
    """Render a string template. Raises EvaluationError and BudgetExceeded."""
    return text_of(_parts(template.parts, scope), scope, template.origin)


def text_of(parts: Iterable[TextPart], scope: Scope, *around: Origin) -> Value[Any]:
    """Concatenate parts, keeping only their origins that lie outside `around`."""
    text = concatenate(parts, around, *(around or (Origin(""),)))
    scope.world.budget.write(len(text.data or ""))
    return text.at(text.origins[len(around) :][: tf.MAX_ORIGINS])


def part(value: Value[Any], placeholder: str = "") -> TextPart:
    """Prepare a value for interpolation. Raises EvaluationError unless it is a scalar."""
    undecided = tf.unknown_inside(value)
    if undecided is None:
        return value.with_data(tf.to_text(value.data)), placeholder or "?"
    return undecided, placeholder or placeholder_of(undecided)


def placeholder_of(value: Value[Any]) -> str:
    """Return a `${...}` placeholder from the first word of an unknown value's reason."""
    words = "".join(c if c.isalnum() or c in "._-" else " " for c in value.reason).split()
    return "${" + (words[0] if words else "unknown") + "}"


def _parts(parts: list[tree.Part], scope: Scope) -> Iterator[TextPart]:
    from kafkalint.readers.cloud.terraform.evaluation.evaluator import evaluate, loop

    for piece in parts:
        scope.world.budget.spend()
        if isinstance(piece, tree.Chunk):
            yield Value(piece.text, (piece.line_origin,)), ""
            continue
        if isinstance(piece, tree.Interpolation):
            expression = piece.expression
        elif isinstance(piece, tree.IfDirective):
            expression = piece.condition
        else:
            expression = piece.loop.collection
        value = evaluate(expression, scope)
        undecided = tf.find_unknown(value)
        if undecided is not None or isinstance(piece, tree.Interpolation):
            source = " ".join(expression.source.split()).replace("}", ")").replace("{", "(")
            filled, placeholder = part(undecided or value, f"${{{source}}}")
            yield used_at(filled, piece.origin), placeholder
        elif isinstance(piece, tree.IfDirective):
            yield from _parts(piece.yes if tf.to_bool(value.data) else piece.no, scope)
        else:
            for inner in loop(piece.loop, value, scope):
                yield from _parts(piece.parts, inner)
