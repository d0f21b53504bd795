"""No import runs back: each package imports only the ones before it."""

from __future__ import annotations

import ast
from collections.abc import Iterator
from pathlib import Path

import pytest

import kafkalint

PACKAGE = Path(kafkalint.__file__).parent
BASICS = {
    "__version__",
    "checklist",
    "errors",
    "files.environment_files",
    "files.package_data",
    "files.submodules",
    "formats.numbers",
    "model.hosts",
    "linked",
    "problems",
    "record",
    "regex",
    "safety.bounded_patterns",
    "safety.budget",
    "safety.process_limits",
    "safety.shell_words",
    "safety.visible",
    "sentences",
    "values",
}
KNOWLEDGE = BASICS | {"formats", "model", "kafka"}
READING = KNOWLEDGE | {"source_interface", "findings", "property_files"}
KUBERNETES_DATA = {"kubernetes.declared", "kubernetes.fields", "kubernetes.objects"}
MAY_IMPORT = {
    "formats": BASICS,
    "model": BASICS,
    "kafka": KNOWLEDGE,
    "containers": KNOWLEDGE | {"findings"},
    "property_files": KNOWLEDGE | {"source_interface"},
    "kubernetes": READING,
    "cloud": READING,
    "sources": READING | {"cloud", "kubernetes", "containers"},
    "facts": KNOWLEDGE | {"containers"},
    "checks": KNOWLEDGE | KUBERNETES_DATA | {"containers", "facts"},
    "expression": BASICS | {"model", "facts", "kafka"},
    "live": KNOWLEDGE | {"source_interface", "findings", "cloud", "facts", "safety.bugs"},
    "reporters": KNOWLEDGE
    | {"findings", "containers", "facts", "rules", "files", "safety.bugs", "safety.redaction"},
}


def imported_names(path: Path) -> Iterator[tuple[int, str]]:
    """Line and dotted name of each import from kafkalint in `path`, without those for types."""
    tree = ast.parse(path.read_text(encoding="utf-8"))
    for node in ast.walk(tree):
        if isinstance(node, ast.If) and ast.unparse(node.test) == "TYPE_CHECKING":
            node.body = []
    for node in ast.walk(tree):
        if isinstance(node, ast.ImportFrom) and node.module and node.level == 0:
            names = [f"{node.module}.{alias.name}" for alias in node.names]
        elif isinstance(node, ast.Import):
            names = [alias.name for alias in node.names]
        else:
            continue
        for name in names:
            if name.startswith("kafkalint."):
                yield node.lineno, name.removeprefix("kafkalint.")


@pytest.mark.parametrize("package", MAY_IMPORT)
def test_package_imports_only_the_ones_before_it(package: str) -> None:
    allowed = tuple(f"{name}." for name in MAY_IMPORT[package] | {package})
    wrong = [
        f"{path.relative_to(PACKAGE)}:{line} imports {name}"
        for path in sorted((PACKAGE / package).rglob("*.py"))
        for line, name in imported_names(path)
        if not f"{name}.".startswith(allowed)
    ]
    assert wrong == []
