"""Looking up a resource's nested arguments by path, including absent and unknown ones."""

from typing import Any

import pytest

from kafkalint.core.phrases import NO_REASON, Reason, verbatim
from kafkalint.core.values import Origin, Span, Value, unknown
from kafkalint.interpreters.stacks.resource import Reference, Resource, wrap

ANCHOR = Origin("main.tf", Span(1, 1, 1, 10))
INNER = Origin("main.tf", Span(3, 1, 3, 10))


def resource(arguments: dict[str, Value[Any]], incomplete_reason: Reason = NO_REASON) -> Resource:
    return Resource(
        "aws_msk_cluster", "aws_msk_cluster.orders", ANCHOR, arguments, incomplete_reason
    )


def test_an_argument_of_a_block() -> None:
    cluster = resource({"client_authentication": wrap([{"sasl": [{"iam": True}]}], INNER)})

    value = cluster.value("client_authentication", "sasl", "iam")
    assert (value.data, value.origins) == (True, (INNER,))


@pytest.mark.parametrize(
    "argument",
    [
        wrap([{}], INNER),
        wrap([], INNER),
        wrap([{"sasl": None}], INNER),
        wrap([{"sasl": []}], INNER),
    ],
)
def test_missing_attribute_is_absent_at_its_parent(argument: Value[Any]) -> None:
    value = resource({"client_authentication": argument}).value("client_authentication", "sasl")

    assert value.is_absent or value.data == ()
    assert value.origins == (INNER,)


def test_without_a_block_it_is_absent_at_the_resource() -> None:
    value = resource({}).value("client_authentication", "sasl", "iam")

    assert (value.is_absent, value.origins) == (True, (ANCHOR,))


@pytest.mark.parametrize(
    "argument",
    [
        unknown(verbatim("a variable"), INNER),
        Value(Reference("local.authentication"), (INNER,)),
        Value((unknown(verbatim("a variable"), INNER),), (INNER,)),
        Value((Value(Reference("data.x", "y"), (INNER,)),), (INNER,)),
    ],
)
def test_children_of_unknown_value_are_unknown(argument: Value[Any]) -> None:
    value = resource({"client_authentication": argument}).value(
        "client_authentication", "sasl", "iam"
    )

    assert value.is_unknown
    assert value.origins == (INNER,)


def test_attribute_possibly_set_elsewhere_is_unknown() -> None:
    value = resource({}, incomplete_reason=verbatim("the file breaks off")).value("storage_mode")

    assert "the file breaks off" in str(value.reason)


@pytest.mark.parametrize("data", ["text", 3, Reference("local.x")])
def test_non_block_value_is_an_unknown_block(data: Any) -> None:
    cluster = resource({"ingress": Value((Value(data, (INNER,)),), (INNER,))})

    (block,) = cluster.blocks("ingress")
    assert block.is_unknown
