"""Compare the rule language with the C++ implementation of the Common Expression Language (CEL).

Known inputs give the same result in both. Where CEL returns an error, kafkalint returns unknown.
"""

import math
from typing import Any

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from kafkalint.core.phrases import verbatim
from kafkalint.core.values import unknown
from kafkalint.engine.expression import Expression, ExpressionError

cel = pytest.importorskip("cel_expr_python.cel")

pytestmark = pytest.mark.conformance

NAMES = ("i", "j", "d", "e", "s", "t", "p", "q", "l", "m", "any")
CEL = cel.NewEnv(variables=dict.fromkeys(NAMES, cel.Type.DYN))
ERROR = object()

INTS = st.integers(-3, 3) | st.sampled_from([2**63 - 1, -(2**63), 2**62, 10])
DOUBLES = st.sampled_from([0.0, -0.0, 1.0, -1.5, 2.5, 1e308, math.inf, math.nan])
TEXTS = st.text(alphabet="ab.é😀", max_size=3)
SCALARS = INTS | DOUBLES | TEXTS | st.booleans() | st.none()
VARIABLES = st.fixed_dictionaries(
    {
        "i": INTS,
        "j": INTS,
        "d": DOUBLES,
        "e": DOUBLES,
        "s": TEXTS,
        "t": TEXTS,
        "p": st.booleans(),
        "q": st.booleans(),
        "l": st.lists(SCALARS, max_size=4).map(tuple),
        "m": st.fixed_dictionaries({"k": SCALARS, "n": SCALARS}),
        "any": SCALARS,
    }
)
# These operands have a random type, so they also exercise type errors.
ANY_TYPE = st.sampled_from(["any", "m.k", 'm["n"]', "l[1]"])


def expressions(leaves: list[str], *compound: st.SearchStrategy[str]) -> st.SearchStrategy[str]:
    simple = st.sampled_from(leaves)
    return st.one_of(simple, simple, ANY_TYPE, *compound)


def formatted(template: str, *parts: st.SearchStrategy[str]) -> st.SearchStrategy[str]:
    return st.builds(template.format, *parts)


BOOLS = st.deferred(lambda: _BOOLS)
NUMBERS = st.deferred(lambda: _NUMBERS)
STRINGS = st.deferred(lambda: _STRINGS)
LISTS = st.deferred(lambda: _LISTS)
OVER_X = st.sampled_from(
    ["x == i", "x > 0", "x != 'a'", "x == null", "p && x < d", "1 / x > 0", "x"]
)
EQUALITY = st.sampled_from(["==", "!="])
ORDER = st.sampled_from(["<", "<=", ">", ">="])
_BOOLS = expressions(
    ["p", "q", "true", "false"],
    formatted("({} {} {})", BOOLS, st.sampled_from(["&&", "||"]), BOOLS),
    formatted("{} {} {}", BOOLS, st.sampled_from(["&&", "||"]), BOOLS),
    formatted("!({})", BOOLS),
    *(formatted("({} {} {})", one, EQUALITY, one) for one in (BOOLS, NUMBERS, STRINGS, LISTS)),
    *(formatted("({} {} {})", one, ORDER, one) for one in (BOOLS, NUMBERS, STRINGS)),
    *(formatted("({} in {})", one, LISTS) for one in (NUMBERS, STRINGS)),
    formatted("({} in m)", STRINGS),
    formatted(
        "({}).{}({})", STRINGS, st.sampled_from(["startsWith", "endsWith", "contains"]), STRINGS
    ),
    formatted("({}).matches({})", STRINGS, st.sampled_from(["'^a+$'", "'a.?b'", "'[^.]$'"])),
    formatted("{}.{}(x, {})", LISTS, st.sampled_from(["all", "exists", "exists_one"]), OVER_X),
    formatted("({} ? {} : {})", BOOLS, BOOLS, BOOLS),
)
_NUMBERS = expressions(
    ["i", "j", "d", "e", "0", "1", "-7", "9223372036854775807", "2.5", "1e3", "0x1F"],
    formatted("({} {} {})", NUMBERS, st.sampled_from("+-*/%"), NUMBERS),
    formatted("{} {} {}", NUMBERS, st.sampled_from("+-*/%"), NUMBERS),
    formatted("-({})", NUMBERS),
    formatted("size({})", st.one_of(LISTS, STRINGS)),
    formatted("({} ? {} : {})", BOOLS, NUMBERS, NUMBERS),
)
_STRINGS = expressions(
    ["s", "t", "'a'", '"\\u00e9"', "r'a\\b'"],
    formatted("({} + {})", STRINGS, STRINGS),
    formatted("({} ? {} : {})", BOOLS, STRINGS, STRINGS),
)
_LISTS = expressions(
    ["l", "l", "[]", "[1, 'a', any]", "[i, j, d]"],
    formatted("({} + {})", LISTS, LISTS),
    formatted("{}.filter(x, {})", LISTS, OVER_X),
    formatted("{}.map(x, {})", LISTS, OVER_X),
)
LONGEST = 200
EXPRESSIONS = st.one_of(BOOLS, NUMBERS, STRINGS, LISTS).map(
    lambda text: text if len(text) < LONGEST else "p"
)


def evaluate_with_cel(text: str, variables: dict[str, Any]) -> Any:
    """Return CEL's result, or `ERROR`; raise RuntimeError if the text does not compile."""
    given = {name: list(v) if isinstance(v, tuple) else v for name, v in variables.items()}
    result = CEL.compile(text).eval(data=given)
    return ERROR if result.type() == cel.Type.ERROR else freeze(result.plain_value())


def freeze(data: Any) -> Any:
    """Return the data tagged with its types, so that 1, 1.0 and true differ and NaN equals NaN."""
    if isinstance(data, (list, tuple)):
        return ("list", *map(freeze, data))
    if isinstance(data, dict):
        return ("map", *sorted((key, freeze(value)) for key, value in data.items()))
    return (type(data).__name__, repr(data))


@settings(max_examples=400)
@given(EXPRESSIONS, VARIABLES)
@example("false && 1 / 0 > 1", dict.fromkeys(NAMES, 0))
@example("1 / 0 > 1 || true", dict.fromkeys(NAMES, 0))
@example("-7 / 2 == -3 && -7 % 3 == -1", dict.fromkeys(NAMES, 0))
@example("-(i % -1)", {**dict.fromkeys(NAMES, 0), "i": -(2**63)})
@example("i < d && any == 1.0", {**dict.fromkeys(NAMES, 0), "d": 0.5, "any": 1})
def test_results_match_cel(text: str, variables: dict[str, Any]) -> None:
    try:
        wanted = evaluate_with_cel(text, variables)
    except RuntimeError:
        return  # ill-typed for CEL's own checker
    result = Expression(text).evaluate(variables)
    if wanted is ERROR:
        assert result.is_unknown or may_hide_an_error(text)
    else:
        assert result.is_known, result
        assert freeze(result.data) == wanted


def may_hide_an_error(text: str) -> bool:
    """Return whether kafkalint may evaluate the expression to a value although CEL fails.

    kafkalint's `map` turns an error into an unknown element, so the list's size is still known.
    """
    return ".map(" in text


@settings(max_examples=200)
@given(EXPRESSIONS, VARIABLES, st.sampled_from(NAMES))
def test_result_independent_of_unknown_operand_is_known(
    text: str, variables: dict[str, Any], hidden: str
) -> None:
    """If a result is known despite an unknown variable, setting the variable cannot change it."""
    expression = Expression(text)
    with_unknown = expression.evaluate({**variables, hidden: unknown(verbatim("hidden from us"))})
    if with_unknown.is_known:
        with_value = expression.evaluate(variables)
        assert with_value.is_known
        assert freeze(with_value.data) == freeze(with_unknown.data)


@settings(max_examples=400)
@given(
    st.text(alphabet="ab.*+?|()[]^$\\\\dw{1,}-", max_size=8),
    st.text(alphabet="ab1]- \n", max_size=6),
)
def test_supported_patterns_match_like_re2(pattern: str, text: str) -> None:
    result = Expression("s.matches(t)").evaluate({"s": text, "t": pattern})
    if result.is_known:
        assert evaluate_with_cel("s.matches(t)", {"s": text, "t": pattern}) == freeze(result.data)


@settings(max_examples=300)
@given(st.text(alphabet="ab1.\"'()[]&|!=<>+-*/%?:, \\", max_size=25))
def test_accepted_syntax_is_valid_cel(text: str) -> None:
    try:
        Expression(text)
    except ExpressionError:
        return
    try:
        CEL.compile(text)
    except RuntimeError as error:
        assert "Syntax error" not in str(error)


@pytest.mark.parametrize(
    "text",
    ["1 +", "a.", "(1", "[1", "a ? b", "1 2", "'a", "for", "a && ", "x.all(x)", "f(", "a = b"],
)
def test_invalid_cel_is_rejected(text: str) -> None:
    with pytest.raises(RuntimeError):
        CEL.compile(text)
    with pytest.raises(ExpressionError):
        Expression(text)
