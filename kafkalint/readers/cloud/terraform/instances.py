"""Expansion of `count` and `for_each` into block instances."""

from __future__ import annotations

from typing import Any, NamedTuple

from kafkalint.core.values import Value
from kafkalint.readers.cloud.resource import used_at
from kafkalint.readers.cloud.terraform.evaluation import values as tf
from kafkalint.readers.cloud.terraform.evaluation.evaluator import evaluate_or_unknown
from kafkalint.readers.cloud.terraform.evaluation.scope import Scope
from kafkalint.syntax.hcl.tree import Body

MAX_INSTANCES = 1_000


class Instance(NamedTuple):
    """A block instance: its address suffix, key, and `count` or `each` binding."""

    suffix: str  # "", "[0]", '["a"]', "[*]"
    key: str | int | None
    names: dict[str, Value[Any]]


class Expansion(NamedTuple):
    """The instances of a block.

    If they are unknown, `uncertain` holds the reason and one instance represents them all.
    """

    kind: str  # "", "count", "for_each"
    instances: tuple[Instance, ...]
    uncertain: Value[Any] | None = None


def expand(body: Body, scope: Scope) -> Expansion:
    """Return the instances of a block with this body. Raises BudgetExceeded."""
    kind = next((name for name in ("count", "for_each") if name in body.attributes), "")
    if not kind:
        return Expansion("", (Instance("", None, {}),))
    attribute = body.attributes[kind]
    value = used_at(evaluate_or_unknown(attribute.value, scope), attribute.origin)
    try:
        tf.require_known(value)
        instances = _counted(value) if kind == "count" else _keyed(value)
        return Expansion(kind, instances)
    except tf.NotKnown as stopped:
        why = stopped.value
    except tf.EvaluationError as failure:
        why = tf.unknown_from(str(failure), value)
    names = {"index": why} if kind == "count" else {"key": why, "value": why}
    root = "count" if kind == "count" else "each"
    any_of_them = Instance(tf.ANY_INSTANCE, None, {root: tf.known_from(names)})
    return Expansion(kind, (any_of_them,), why)


def _counted(value: Value[Any]) -> tuple[Instance, ...]:
    number = tf.to_integer(value.data)
    _limit(number)
    return tuple(
        Instance(f"[{index}]", index, {"count": tf.known_from({"index": Value(index)}, value)})
        for index in range(number)
    )


def _keyed(value: Value[Any]) -> tuple[Instance, ...]:
    data = value.data
    if isinstance(data, dict):
        pairs = [(tf.known_from(key, held), held) for key, held in sorted(data.items())]
    elif isinstance(data, tf.Set) or data == ():
        tf.require_known(*data)
        pairs = [(item.map(tf.to_text), item) for item in data]
    else:
        raise tf.EvaluationError("for_each is not a map or set")
    _limit(len(pairs))
    return tuple(
        Instance(f'["{key.data}"]', key.data, {"each": tf.known_from({"key": key, "value": held})})
        for key, held in pairs
    )


def _limit(count: int) -> None:
    if count > MAX_INSTANCES:
        raise tf.EvaluationError(f"more than {MAX_INSTANCES:,} instances")
