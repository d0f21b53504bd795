"""Finds the misuses of closed sets that mypy accepts: in `in` tests, and with a `StrEnum`."""

import os
import sys
from collections.abc import Iterator
from pathlib import Path

from mypy import build, nodes, types
from mypy.main import process_options
from mypy.server.subexpr import get_subexpressions

TypeMap = dict[nodes.Expression, types.Type]
_DISPLAYS = (nodes.TupleExpr, nodes.SetExpr, nodes.ListExpr)


def analyse(*paths: str) -> build.BuildResult:
    """Run mypy, and keep the type of every expression."""
    sources, options = process_options(list(paths))
    options.incremental = False
    options.cache_dir = os.devnull
    options.preserve_asts = True
    options.export_types = True
    return build.build(sources, options)


def mistakes(result: build.BuildResult, *packages: str) -> Iterator[str]:
    """Yield a message for each wrong or uncheckable comparison in the packages."""
    for name, module in result.files.items():
        if name.partition(".")[0] not in packages:
            continue
        for node in get_subexpressions(module):
            if isinstance(node, nodes.ComparisonExpr):
                for message in _check(node, result.types):
                    yield f"{module.path}:{node.line}: {message}"


def _check(comparison: nodes.ComparisonExpr, typed: TypeMap) -> Iterator[str]:
    for operator, left, right in comparison.pairwise():
        if operator in ("in", "not in"):
            yield from _check_in(left, right, typed)
        if _is_enum(typed.get(left)) and _strings(right):
            yield "an enum is compared with a bare string"


def _strings(node: nodes.Expression) -> list[str]:
    """Return the text of a string literal, or those in a tuple, set or list."""
    items = node.items if isinstance(node, _DISPLAYS) else [node]
    return [item.value for item in items if isinstance(item, nodes.StrExpr)]


def _is_enum(type_: types.Type | None) -> bool:
    instances = [each for each in _alternatives(type_) if isinstance(each, types.Instance)]
    return any(instance.type.is_enum for instance in instances)


def _check_in(item: nodes.Expression, container: nodes.Expression, typed: TypeMap) -> Iterator[str]:
    contained = _words(_element_type(typed.get(container)))
    if isinstance(item, nodes.StrExpr):
        if contained and item.value not in contained:
            yield f"{item.value!r} is not a member"
        return
    allowed = _words(typed.get(item))
    if not allowed:
        return
    if isinstance(container, _DISPLAYS):
        for word in _strings(container):
            if word not in allowed:
                yield f"{word!r} is not a member"
    elif isinstance(container, nodes.RefExpr) and container.name.isupper() and not contained:
        yield f"{container.name} needs the type of its members"


def _alternatives(type_: types.Type | None) -> list[types.ProperType]:
    if type_ is None:
        return []
    return types.get_proper_types(types.flatten_nested_unions([type_]))


def _words(type_: types.Type | None) -> set[str]:
    """Return the strings of a closed set, which may be optional; empty for any other type."""
    words = set()
    for alternative in _alternatives(type_):
        if isinstance(alternative, types.LiteralType) and isinstance(alternative.value, str):
            words.add(alternative.value)
        elif not isinstance(alternative, types.NoneType | types.UninhabitedType):
            return set()
    return words


def _element_type(container: types.Type | None) -> types.Type:
    elements = []
    for alternative in _alternatives(container):
        if isinstance(alternative, types.TupleType):
            elements += alternative.items
        elif isinstance(alternative, types.Instance):
            elements += alternative.args[:1]
    return types.UnionType.make_union(elements)


if __name__ == "__main__":
    analysis = analyse(*sys.argv[1:])
    names = [Path(path).stem for path in sys.argv[1:]]
    print(*analysis.errors, *mistakes(analysis, *names), sep="\n")
