"""The functions of the rule language, and the limits that keep regular expressions fast."""

from typing import Any

import pytest
from at import explicit
from backtracking import Matcher
from resource_usage import Steps

from kafkalint.core.bounded_patterns import PatternError, compile_bounded
from kafkalint.core.phrases import NO_REASON, Reason, verbatim
from kafkalint.core.values import Origin, Provenance, Value
from kafkalint.engine.expression import Expression
from kafkalint.model import Node


def value(text: str, **variables: Any) -> Any:
    return Expression(text).evaluate(variables).data


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("size('é😀')", 2),
        ("size([1, 2])", 2),
        ("[1, 2].size()", 2),
        ("distinct([1, 2, 1, 'a', 'a'])", (1, 2, "a")),
        ("distinct([1, true, 1.0])", (1, True, 1.0)),
        ("distinct([null, null])", (None,)),
        ("min([3, 1, 2])", 1),
        ("max([3, 1.5])", 3),
        ("max(['a', 'b'])", "b"),
        ("join(['a', 1, true, 2.0], '+')", "a+1+true+2"),
        ("lower('SASL_SSL')", "sasl_ssl"),
        ("at_least('3.7.1', '3.7')", True),
        ("at_least('3.6', '3.7')", False),
        ("at_least('3.10', '3.9')", True),
        ("'kafka'.contains('afk')", True),
    ],
)
def test_functions(text: str, expected: Any) -> None:
    found = value(text)
    assert found == expected
    assert type(found) is type(expected)


@pytest.mark.parametrize(
    ("pattern", "text", "expected"),
    [
        ("afk", "kafka", True),
        ("^afk", "kafka", False),
        ("a$", "kafka", True),
        ("a$", "kafka\n", False),
        (r"^\d+$", "123", True),
        (r"^\d+$", "١٢٣", False),
        ("^(ssl|sasl_ssl)$", "sasl_ssl", True),
        (r"^[a-z0-9]([a-z0-9-]*)\.local$", "b-1.local", True),
        (r"^kafka-\d{1,3}(\.example)?$", "kafka-12.example", True),
        (r"[^]x]", "]x", False),
    ],
)
def test_matches(pattern: str, text: str, expected: bool) -> None:
    assert value("s.matches(p)", s=text, p=pattern) is expected


@pytest.mark.parametrize(
    "pattern",
    [
        "(a+)+",
        "(a|b)*",
        "(a?){20}",
        "((a{1,9}){1,9}){1,9}",
        "(x*y)*",
        r"(a)\1",
        "(?=a)",
        "(?<!a)",
        "((a+))+",
        "(a|a)*",
        "(a?){40}",
        "(?i)a",
        "a++",
        "a*+",
        "a**",
        r"\pL",
        "[[:alpha:]]",
        "(a",
        "a)",
        "[a",
        "a{2,1}",
        "*a",
        "a" * 201,
        "a*b*c*d*e*f*",
        "a?" * 40,
    ],
)
def test_patterns_that_are_refused(pattern: str) -> None:
    with pytest.raises(PatternError):
        compile_bounded(pattern)


@pytest.mark.parametrize("pattern", ["a*a*a*b", ".*.*x", "^(a*)b$", "a?a?a?a?a*a*b", "[ab]+c"])
def test_admitted_patterns_are_fast_on_the_worst_text(pattern: str) -> None:
    admitted = compile_bounded(pattern)
    # The estimate leaves out a constant factor, and the longest text is too slow to count.
    steps = Steps(limit=3 * admitted.worst_case(16))

    assert not list(Matcher(admitted.regex, "a" * 16, steps.spend).spans())
    assert admitted.worst_case(admitted.longest) <= 20_000_000


def test_a_text_that_is_too_long_is_not_matched() -> None:
    result = Expression("t.matches('a')").evaluate({"t": "x" * 5000})
    assert result.is_unknown
    assert str(result.reason) == "longer than 4096 characters: not matched"


class TestIsSet:
    """`is_set` is true only for a setting that the user's files set explicitly."""

    @staticmethod
    def is_set(node: Node, key: str) -> Value[Any]:
        return Expression(f'is_set(node["{key}"])').evaluate({"node": node})

    def node(self, incomplete_reason: Reason = NO_REASON) -> Node:
        unresolved = Value(None, (), Provenance.UNKNOWN, verbatim("${RACK} is not resolved"))
        settings = {
            "node.id": explicit("1", 1),
            "broker.rack": unresolved,
            "log.dirs": Value("/data", (), Provenance.IMAGE, verbatim("the image writes it")),
        }
        return Node("kafka", Origin("x"), settings=settings, incomplete_reason=incomplete_reason)

    def test_explicit_value_is_set(self) -> None:
        assert self.is_set(self.node(), "node.id").data is True

    def test_explicit_unknown_value_is_set(self) -> None:
        assert self.is_set(self.node(), "broker.rack").data is True

    def test_image_and_kafka_defaults_are_not_set(self) -> None:
        assert self.is_set(self.node(), "log.dirs").data is False
        assert self.is_set(self.node(), "num.partitions").data is False

    def test_value_omitted_by_partial_source_may_be_set(self) -> None:
        found = self.is_set(self.node(verbatim("an overlay without its base")), "num.partitions")
        assert found.is_unknown
        assert str(found.reason) == "num.partitions is not set here: an overlay without its base"
