"""The code is where docs/architecture.md says, and the tests mirror its directories."""

import ast
import re
from pathlib import Path

NOT_FOR_ONE_PACKAGE = {"kafka", "project", "rules", "stored", "readers/malformed"}


def test_named_functions_exist(checkout: Path) -> None:
    page = (checkout / "docs/architecture.md").read_text(encoding="utf-8")
    references = re.findall(r"`([\w/]+\.py):(\w+)`", page)
    assert references

    for module, name in references:
        tree = ast.parse((checkout / "kafkalint" / module).read_text(encoding="utf-8"))
        functions = {node.name for node in ast.walk(tree) if isinstance(node, ast.FunctionDef)}
        assert name in functions, module


def test_each_directory_of_tests_names_a_package(checkout: Path) -> None:
    tests = checkout / "tests"
    directories = {path.parent.relative_to(tests).as_posix() for path in tests.rglob("test_*.py")}

    others = {
        directory
        for directory in directories
        if not (checkout / "kafkalint" / directory / "__init__.py").exists()
    }
    assert others == NOT_FOR_ONE_PACKAGE
