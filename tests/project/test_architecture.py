"""The code is where docs/dev/architecture.md says, and the tests mirror its directories."""

import ast
import re
from pathlib import Path

NOT_FOR_ONE_PACKAGE = {"kafka", "project", "rules", "stored", "readers/malformed"}


def test_named_functions_exist(checkout: Path) -> None:
    page = (checkout / "docs/dev/architecture.md").read_text(encoding="utf-8")
    references = re.findall(r"`([\w/]+\.py):(\w+)`", page)
    assert references

    for module, name in references:
        tree = ast.parse((checkout / "kafkalint" / module).read_text(encoding="utf-8"))
        functions = {node.name for node in ast.walk(tree) if isinstance(node, ast.FunctionDef)}
        assert name in functions, module


def test_table_of_readers_has_their_imports(checkout: Path) -> None:
    page = (checkout / "docs/dev/architecture.md").read_text(encoding="utf-8")
    section = page.partition("### Readers")[2].partition("###")[0]
    rows = re.findall(r"(?m)^\| `(\w+)` \|[^|]*\|(.*)\|$", section)
    documented = {reader: set(re.findall(r"`(\w+)`", imports)) for reader, imports in rows}

    actual = {}
    for package in (checkout / "kafkalint/readers").glob("*/__init__.py"):
        code = "".join(path.read_text(encoding="utf-8") for path in package.parent.rglob("*.py"))
        imports = re.findall(r"from kafkalint\.readers(\.\w+| import .*)", code)
        names = set(re.findall(r"\w+", " ".join(imports)))
        actual[package.parent.name] = (names & documented.keys()) - {package.parent.name}
    assert actual == documented | {"alerts": set(), "unsupported_formats": set()}


def test_each_directory_of_tests_names_a_package(checkout: Path) -> None:
    tests = checkout / "tests"
    directories = {path.parent.relative_to(tests).as_posix() for path in tests.rglob("test_*.py")}

    others = {
        directory
        for directory in directories
        if not (checkout / "kafkalint" / directory / "__init__.py").exists()
    }
    assert others == NOT_FOR_ONE_PACKAGE
