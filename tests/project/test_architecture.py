"""The functions that docs/architecture.md mentions exist."""

import ast
import re
from pathlib import Path


def test_named_functions_exist(checkout: Path) -> None:
    page = (checkout / "docs/architecture.md").read_text(encoding="utf-8")
    references = re.findall(r"`([\w/]+\.py):(\w+)`", page)
    assert references

    for module, name in references:
        tree = ast.parse((checkout / "kafkalint" / module).read_text(encoding="utf-8"))
        functions = {node.name for node in ast.walk(tree) if isinstance(node, ast.FunctionDef)}
        assert name in functions, module
