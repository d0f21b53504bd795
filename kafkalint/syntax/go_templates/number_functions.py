"""Template functions for arithmetic, comparisons and semantic versions."""

import math
from collections.abc import Callable
from decimal import ROUND_HALF_UP, Context, Decimal
from functools import reduce
from typing import Any

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.syntax import semver
from kafkalint.syntax.go_templates.data import Function, WholeNumber
from kafkalint.syntax.go_templates.map_functions import kind_of
from kafkalint.syntax.go_templates.syntax import TemplateError

_LEADING_SPACE_OR_ZERO = regex(r"\s|[-+]?0\d")
_DECIMALS = Context(prec=700, rounding=ROUND_HALF_UP)  # enough digits for any sum of floats
_QUOTIENT_STEP = Decimal("1e-16")


def whole(data: Any) -> int:
    """Convert a value to an integer like Sprig's `int`; invalid text gives 0."""
    if isinstance(data, str):
        if _LEADING_SPACE_OR_ZERO.match(data):
            raise TemplateError(phrase("go-template.ambiguous-number"))
        try:
            return int(data.strip(), 0) if data.strip("+-0") else 0
        except ValueError:
            return 0
    number = int(data or 0)
    mark = getattr(data, "marked", "")[:1]
    if not mark:
        return number
    marked_number = WholeNumber(number)
    marked_number.marked = f"{mark}{number}"
    return marked_number


def to_float(data: Any) -> float:
    """Convert a value to a float; invalid text gives 0."""
    if isinstance(data, str) and data != data.strip():
        return 0.0
    try:
        return float(data or 0)
    except ValueError:
        return 0.0


def float_sum(*values: object) -> float:
    """Add values as decimals, like `addf`."""
    return _reduce_decimals(_DECIMALS.add, (0, *values))


def float_difference(*values: object) -> float:
    """Subtract the other values from the first as decimals, like `subf`."""
    return _reduce_decimals(_DECIMALS.subtract, values)


def float_product(*values: object) -> float:
    """Multiply values as decimals, like `mulf`."""
    return _reduce_decimals(_DECIMALS.multiply, values)


def float_quotient(*values: object) -> float:
    """Divide the first value by the others, like `divf`.

    Each quotient has 16 decimal places, the `DivisionPrecision` of shopspring/decimal.
    """

    def divide(dividend: Decimal, divisor: Decimal) -> Decimal:
        return _DECIMALS.quantize(_DECIMALS.divide(dividend, divisor), _QUOTIENT_STEP)

    return _reduce_decimals(divide, values)


def _reduce_decimals(
    operation: Callable[[Decimal, Decimal], Decimal], values: tuple[object, ...]
) -> float:
    decimals = [Decimal(repr(to_float(value))) for value in values]
    result = reduce(operation, decimals)
    return float(result) if result else 0.0  # Sprig's decimals have no negative zero.


def sequence(*limits: Any) -> str:
    """Return an inclusive range as space-separated integers, like `seq`."""
    first = limits[0] if len(limits) > 1 else 1
    last = limits[-1]
    if len(limits) > 2:
        step = int(limits[1])
    elif first <= last:
        step = 1
    else:
        step = -1
    stop = int(last) + 1 if step > 0 else int(last) - 1
    return " ".join(map(str, range(int(first), stop, step)))


def rounded(data: Any, digits: int) -> float:
    """Round to `digits` decimals, with halves rounded up instead of to even."""
    scaled = to_float(data) * 10**digits
    whole_part = math.ceil(scaled) if scaled - int(scaled) >= 0.5 else math.floor(scaled)
    return float(whole_part / 10**digits)


def comparing(accept: Callable[[Any, Any], bool]) -> Function:
    """Wrap a comparison so that it rejects a string compared with another type."""

    def compare(one: Any, other: Any) -> bool:
        if isinstance(one, str) is not isinstance(other, str):
            raise TemplateError(phrase("go-template.different-types"))
        return accept(one, other)

    return compare


def is_equal(one: Any, *others: Any) -> bool:
    """Return whether the first value equals any other. Raises TemplateError for mixed kinds."""
    for other in others:
        if one is not None and other is not None:
            types = {kind_of(one), kind_of(other)}
            if len(types) > 1:
                raise TemplateError(phrase("go-template.different-types"))
        if one == other:
            return True
    return False


def semver_compare(constraint: str, version: str) -> bool:
    """Return whether a version satisfies a constraint, like `semverCompare`."""
    try:
        return semver.meets(constraint, version)
    except semver.PrereleaseError:
        raise TemplateError(phrase("go-template.prerelease")) from None


def semver_numbers(text: str) -> dict[str, int]:
    """Return the numbers of a version under the names that `semver` gives them."""
    version = semver.parse_version(text)
    return {"Major": version.major, "Minor": version.minor, "Patch": version.patch}
