"""Label selectors of Kubernetes."""

from __future__ import annotations

from collections.abc import Mapping

from kafkalint.core.values import Value, all_of, any_of, derive, known, negate, unknown
from kafkalint.model.kubernetes.objects import Field
from kafkalint.syntax.placeholders import literal
from kafkalint.syntax.tree_node import Scalar


def selects(selector: Field, labels: Mapping[str, str]) -> Value[bool]:
    """Return whether a selector matches the labels. An absent selector matches nothing."""
    if selector.is_absent:
        return known(False)
    wanted = selector.get("matchLabels").entries()
    return all_of(
        [
            *(_has_label(labels, key, field) for key, field in wanted),
            *(_holds(item, labels) for item in selector.get("matchExpressions").items()),
        ]
    )


def _has_label(labels: Mapping[str, str], key: str, wanted: Field) -> Value[bool]:
    if isinstance(wanted.node, Scalar) and wanted.node.text == labels.get(key):
        return known(True)  # The same placeholder has the same value.
    texts = (Value(key), Value(labels.get(key, "")), wanted.text())
    return derive(lambda _, actual, text: actual == text, *map(literal, texts))


def _holds(expression: Field, labels: Mapping[str, str]) -> Value[bool]:
    key = expression.get("key")
    values = expression.get("values")
    if reason := key.reason or values.reason or expression.get("operator").reason:
        return unknown(reason, expression.place)
    operator: str = expression.get("operator").text().or_else("In")
    if operator in ("Exists", "DoesNotExist"):
        return known((key.word in labels) == (operator == "Exists"))
    is_listed = any_of(_has_label(labels, key.word, item) for item in values.items())
    return is_listed if operator == "In" else negate(is_listed)
