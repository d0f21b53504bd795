"""Find misspelt members of closed sets (`Literal` types and enums) that mypy accepts.

mypy checks neither the strings of an `in` test nor the comparison of a `StrEnum` with a string.
Run this script with the paths to check.
"""

import os
import sys
from collections.abc import Iterator
from pathlib import Path

from mypy import build, nodes, types
from mypy.main import process_options
from mypy.server.subexpr import get_subexpressions

type TypeMap = dict[nodes.Expression, types.Type]
_COLLECTION_LITERALS = (nodes.TupleExpr, nodes.SetExpr, nodes.ListExpr)


def analyse(*paths: str) -> build.BuildResult:
    """Run mypy, and keep the type of every expression."""
    sources, options = process_options(list(paths))
    options.incremental = False
    options.cache_dir = os.devnull
    options.preserve_asts = True
    options.export_types = True
    return build.build(sources, options)


def comparison_errors(result: build.BuildResult, *packages: str) -> Iterator[str]:
    """Yield a message for each comparison that could hide a misspelt `Literal` or enum member."""
    for name, module in result.files.items():
        if name.partition(".")[0] not in packages:
            continue
        for node in get_subexpressions(module):
            if isinstance(node, nodes.ComparisonExpr):
                for message in _check(node, result.types):
                    yield f"{module.path}:{node.line}: {message}"


def _check(comparison: nodes.ComparisonExpr, type_map: TypeMap) -> Iterator[str]:
    for operator, left, right in comparison.pairwise():
        if operator in ("in", "not in"):
            yield from _check_in(left, right, type_map)
        if _is_enum(type_map.get(left)) and _strings(right):
            yield "an enum is compared with a bare string"


def _strings(node: nodes.Expression) -> list[str]:
    """Return the value of a string literal, or the string literals in a tuple, set or list."""
    items = node.items if isinstance(node, _COLLECTION_LITERALS) else [node]
    return [item.value for item in items if isinstance(item, nodes.StrExpr)]


def _is_enum(type_: types.Type | None) -> bool:
    instances = [member for member in _union_members(type_) if isinstance(member, types.Instance)]
    return any(instance.type.is_enum for instance in instances)


def _check_in(
    item: nodes.Expression, container: nodes.Expression, type_map: TypeMap
) -> Iterator[str]:
    element_strings = _literal_strings(_element_type(type_map.get(container)))
    if isinstance(item, nodes.StrExpr):
        if element_strings and item.value not in element_strings:
            yield f"{item.value!r} is not a member"
        return
    allowed = _literal_strings(type_map.get(item))
    if not allowed:
        return
    if isinstance(container, _COLLECTION_LITERALS):
        for string in _strings(container):
            if string not in allowed:
                yield f"{string!r} is not a member"
    elif isinstance(container, nodes.RefExpr) and container.name.isupper() and not element_strings:
        yield f"{container.name} needs the type of its members"


def _union_members(type_: types.Type | None) -> list[types.ProperType]:
    if type_ is None:
        return []
    return types.get_proper_types(types.flatten_nested_unions([type_]))


def _literal_strings(type_: types.Type | None) -> set[str]:
    """Return the strings of a `Literal` type, which may be optional; empty for any other type."""
    strings = set()
    for alternative in _union_members(type_):
        if isinstance(alternative, types.LiteralType) and isinstance(alternative.value, str):
            strings.add(alternative.value)
        elif not isinstance(alternative, types.NoneType | types.UninhabitedType):
            return set()
    return strings


def _element_type(container: types.Type | None) -> types.Type:
    elements = []
    for alternative in _union_members(container):
        if isinstance(alternative, types.TupleType):
            elements += alternative.items
        elif isinstance(alternative, types.Instance):
            elements += alternative.args[:1]
    return types.UnionType.make_union(elements)


if __name__ == "__main__":
    analysis = analyse(*sys.argv[1:])
    names = [Path(path).stem for path in sys.argv[1:]]
    print(*analysis.errors, *comparison_errors(analysis, *names), sep="\n")
