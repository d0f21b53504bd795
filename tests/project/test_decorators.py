"""Decorators, such as those that add a cache, are where they take effect."""

import ast
from collections.abc import Iterator
from pathlib import Path


def decorated_overloads(source: str) -> Iterator[str]:
    """Yield the `@overload` stubs with another decorator, which never runs for a call."""
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.FunctionDef):
            decorators = {ast.unparse(decorator) for decorator in node.decorator_list}
            # Type checkers require these two on the stubs as well.
            decorators -= {"classmethod", "staticmethod"}
            if "overload" in decorators and len(decorators) > 1:
                yield node.name


def test_no_decorator_is_lost_on_an_overload(checkout: Path) -> None:
    sources = [path.read_text(encoding="utf-8") for path in checkout.glob("kafkalint/**/*.py")]
    overloading = [source for source in sources if "@overload" in source]
    assert overloading

    assert [name for source in overloading for name in decorated_overloads(source)] == []
