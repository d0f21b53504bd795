"""The functions that configurations of Kafka use.

What any other function gives is unknown: never a failure, which `try` would pass over.
"""

from __future__ import annotations

from collections.abc import Iterable
from functools import cache
from typing import Any

from kafkalint.core.values import Value
from kafkalint.readers.cloud.resource import inside, plain, wrap
from kafkalint.readers.cloud.terraform.evaluation import values as tf
from kafkalint.readers.cloud.terraform.evaluation.expression_scope import Scope
from kafkalint.syntax.hcl import tree

_SHOWS = frozenset({"nonsensitive", "length"})
_WRITES = frozenset({"jsonencode", "yamlencode", "join", "format", "templatefile"})
"""Functions that make one text of all that is inside their arguments."""
_TAKES_APART = frozenset(
    {
        *("basename", "dirname", "format", "jsondecode", "lower", "regex", "regexall"),
        *("replace", "split", "startswith", "trimspace", "upper", "yamldecode"),
        *("jsonencode", "yamlencode"),  # where they escape a character
    }
)
"""Functions after which the pieces of a secret cannot be recognised."""


@cache
def table() -> dict[str, tuple[str, Any]]:
    """The functions that are evaluated, by name, each with the kind of arguments that it takes.

    "texts" and "data" are plain ones, known all the way down, "known" are Values that are known,
    but may hold some that are not, and "any" are the scope and Values as they are.
    """
    from kafkalint.readers.cloud.terraform.evaluation.functions import collections as of_collections
    from kafkalint.readers.cloud.terraform.evaluation.functions import texts as of_texts

    tables = {
        "texts": of_texts.TEXTS,
        "data": of_collections.DATA,
        "known": {**of_collections.KNOWN, **of_texts.KNOWN},
        "any": {**of_collections.ANY, **of_texts.ANY},
    }
    return {name: (kind, work) for kind, held in tables.items() for name, work in held.items()}


def call(expression: tree.Call, scope: Scope) -> Value[Any]:
    """What a call comes to. Raises EvaluationError where nothing runs with it."""
    from kafkalint.readers.cloud.terraform.evaluation.evaluator import evaluate

    name = expression.name.removeprefix("core::")
    if name in ("try", "can"):
        return _attempt(expression, scope, only_test=name == "can")
    arguments = [evaluate(argument, scope) for argument in expression.arguments]
    if expression.expands:
        last = arguments.pop()
        tf.require_known(last)
        arguments += tf.to_list(last.data)
    budget = scope.world.budget
    budget.spend(1 + sum(budget.weigh(argument) for argument in arguments) // 4)
    if name not in table():
        own = scope.world.function(name, arguments)
        return own or tf.unknown_from(f"{name}() is not evaluated", *arguments)
    try:
        result = _applied(*table()[name], arguments, scope)
    except tf.NotKnown as stopped:
        result = stopped.value
    except (LookupError, TypeError, ValueError, OverflowError):
        raise tf.EvaluationError(f"{name}() has invalid arguments") from None
    hides = any(argument.sensitive for argument in arguments)
    value = wrap(result, *tf.places(arguments), sensitive=hides and name not in _SHOWS)
    if name in _TAKES_APART or name == "base64encode":
        secrets = scope.world.secrets_in(_texts(arguments))
        if any(secret not in text for secret in secrets for text in _texts([value]) or [""]):
            if name in _TAKES_APART:
                return tf.unknown_from("made of a secret", *arguments)
            scope.world.conceal(value)
    budget.spend(budget.weigh(value) // 4)
    budget.write(len(value.data) if isinstance(value.data, str) else 0)
    if name in _WRITES:
        hides = hides or any(held.sensitive for each in arguments for held in inside(each))
    return value.as_secret() if hides and name not in _SHOWS else value


def _texts(values: Iterable[Value[Any]]) -> list[str]:
    return [held.data for each in values for held in inside(each) if isinstance(held.data, str)]


def _applied(kind: str, work: Any, arguments: list[Value[Any]], scope: Scope) -> Any:
    if kind == "any":
        return work(scope, *arguments)
    if kind == "data":
        for argument in arguments:
            undecided = tf.unknown_inside(argument)
            if undecided is not None:
                raise tf.NotKnown(tf.unknown_from(undecided.reason, undecided))
        return work(*map(plain, arguments))
    tf.require_known(*arguments)
    return work(*([tf.to_text(each.data) for each in arguments] if kind == "texts" else arguments))


def _attempt(expression: tree.Call, scope: Scope, only_test: bool) -> Value[Any]:
    """`try`: the first argument that something runs with; `can`: whether it is such a one."""
    from kafkalint.readers.cloud.terraform.evaluation.evaluator import evaluate

    last = "try() has no arguments"
    for argument in expression.arguments:
        try:
            value = evaluate(argument, scope)
        except tf.EvaluationError as failure:
            last = str(failure)
            continue
        return value if value.is_unknown or not only_test else tf.known_from(True, value)
    if only_test:
        return tf.known_from(False)
    raise tf.EvaluationError(last)
