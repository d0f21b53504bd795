"""The Terraform functions that Kafka configurations use.

Other functions return unknown rather than raise an error, which `try` would swallow.
"""

from __future__ import annotations

from collections.abc import Iterable
from functools import cache
from typing import Any

from kafkalint.core.values import Value
from kafkalint.readers.cloud.resource import plain, walk_values, wrap
from kafkalint.readers.cloud.terraform.evaluation import values as tf
from kafkalint.readers.cloud.terraform.evaluation.scope import Scope
from kafkalint.syntax.hcl import tree

_NONSENSITIVE = frozenset({"nonsensitive", "length"})
_SERIALIZERS = frozenset({"jsonencode", "yamlencode", "join", "format", "templatefile"})
"""Functions that serialize nested arguments into one string."""
_DEFEATS_REDACTION = frozenset(
    {
        *("basename", "dirname", "format", "jsondecode", "lower", "regex", "regexall"),
        *("replace", "split", "startswith", "trimspace", "upper", "yamldecode"),
        *("jsonencode", "yamlencode"),  # where they escape a character
    }
)
"""Functions that transform a secret so that it can no longer be redacted."""


@cache
def table() -> dict[str, tuple[str, Any]]:
    """Return the argument kind and implementation of each supported function, by name.

    "texts" and "data" take fully known plain data. "known" takes known Values that may contain
    unknown ones. "any" takes the scope and unchecked Values.
    """
    from kafkalint.readers.cloud.terraform.evaluation.functions import collections as of_collections
    from kafkalint.readers.cloud.terraform.evaluation.functions import texts as of_texts

    tables = {
        "texts": of_texts.TEXTS,
        "data": of_collections.DATA,
        "known": {**of_collections.KNOWN, **of_texts.KNOWN},
        "any": {**of_collections.ANY, **of_texts.ANY},
    }
    return {
        name: (kind, implementation)
        for kind, held in tables.items()
        for name, implementation in held.items()
    }


def call(expression: tree.Call, scope: Scope) -> Value[Any]:
    """Evaluate a function call. Raises EvaluationError for invalid arguments."""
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
        custom = scope.world.function(name, arguments)
        return custom or tf.unknown_from(f"{name}() is not evaluated", *arguments)
    try:
        result = _apply(*table()[name], arguments, scope)
    except tf.NotKnown as stopped:
        result = stopped.value
    except (LookupError, TypeError, ValueError, OverflowError):
        raise tf.EvaluationError(f"{name}() has invalid arguments") from None
    is_sensitive = any(argument.sensitive for argument in arguments)
    value = wrap(
        result, *tf.places(arguments), sensitive=is_sensitive and name not in _NONSENSITIVE
    )
    if name in _DEFEATS_REDACTION or name == "base64encode":
        secrets = scope.world.secrets_in(_texts(arguments))
        if any(secret not in text for secret in secrets for text in _texts([value]) or [""]):
            if name in _DEFEATS_REDACTION:
                return tf.unknown_from("made of a secret", *arguments)
            scope.world.conceal(value)
    budget.spend(budget.weigh(value) // 4)
    budget.write(len(value.data) if isinstance(value.data, str) else 0)
    if name in _SERIALIZERS:
        is_sensitive = is_sensitive or any(
            held.sensitive for argument in arguments for held in walk_values(argument)
        )
    return value.as_secret() if is_sensitive and name not in _NONSENSITIVE else value


def _texts(values: Iterable[Value[Any]]) -> list[str]:
    return [
        held.data for value in values for held in walk_values(value) if isinstance(held.data, str)
    ]


def _apply(kind: str, implementation: Any, arguments: list[Value[Any]], scope: Scope) -> Any:
    if kind == "any":
        return implementation(scope, *arguments)
    if kind == "data":
        for argument in arguments:
            undecided = tf.unknown_inside(argument)
            if undecided is not None:
                raise tf.NotKnown(tf.unknown_from(undecided.reason, undecided))
        return implementation(*map(plain, arguments))
    tf.require_known(*arguments)
    return implementation(
        *([tf.to_text(value.data) for value in arguments] if kind == "texts" else arguments)
    )


def _attempt(expression: tree.Call, scope: Scope, only_test: bool) -> Value[Any]:
    """Evaluate `try`, or `can` if `only_test` is set."""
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
