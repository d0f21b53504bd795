"""Compare kafkalint's HCL parser with HashiCorp's (pygohcl) on blocks, attributes and literals."""

from pathlib import Path
from typing import Any

import pytest
from directories import CHECKOUT

from kafkalint.core.errors import SyntaxProblem
from kafkalint.syntax import hcl
from kafkalint.syntax.hcl import tree
from kafkalint.syntax.text import decode

pytestmark = pytest.mark.conformance

pygohcl = pytest.importorskip("pygohcl")

DIRECTORIES = [
    CHECKOUT / "tests" / "readers",
    CHECKOUT / "schemas" / "data" / "modules",
]
FILES = sorted(
    path
    for directory in DIRECTORIES
    for pattern in ("*.tf", "*.tfvars", "*.tofu")
    for path in directory.rglob(pattern)
)
COMPUTED = object()  # An expression that is not compared, because pygohcl reformats it.


def to_pygohcl_format(body: tree.Body) -> dict[str, Any]:
    """Convert a parsed HCL body to the nested dicts that pygohcl returns."""
    found: dict[str, Any] = {
        name: plain(attribute.value) for name, attribute in body.attributes.items()
    }
    for block in body.blocks:
        here = found
        for name in (block.type, *block.labels[:-1]):
            here = here.setdefault(name, {}) if block.labels else here
        name = block.labels[-1] if block.labels else block.type
        inside = to_pygohcl_format(block.body)
        if name not in here:
            here[name] = inside
        elif isinstance(here[name], list):
            here[name].append(inside)
        else:
            here[name] = [here[name], inside]
    return found


def plain(value: tree.Expression) -> Any:
    if isinstance(value, tree.Literal):
        return value.value
    if isinstance(value, tree.List):
        return [plain(item) for item in value.items]
    if isinstance(value, tree.Object):
        if not all(isinstance(e.key, tree.Literal) for e in value.elements):
            return COMPUTED
        return {e.key.value: plain(e.value) for e in value.elements}  # type: ignore[attr-defined]
    if isinstance(value, tree.Template) and all(isinstance(p, tree.Chunk) for p in value.parts):
        return "".join(part.text for part in value.parts if isinstance(part, tree.Chunk))
    return COMPUTED


def differences(ours: Any, theirs: Any, at: str = "") -> list[str]:
    if ours is COMPUTED:
        return []
    if isinstance(ours, dict) and isinstance(theirs, dict):
        names = {str(key) for key in ours} ^ {str(key) for key in theirs}
        found = [f"{at}.{name}" for name in sorted(names)]
        table = {str(key): value for key, value in ours.items()}
        for name in table.keys() & theirs.keys():
            found += differences(table[name], theirs[name], f"{at}.{name}")
        return found
    if isinstance(ours, list) and isinstance(theirs, list) and len(ours) == len(theirs):
        return [
            difference
            for number, (one, other) in enumerate(zip(ours, theirs, strict=True))
            for difference in differences(one, other, f"{at}[{number}]")
        ]
    return [] if ours == theirs else [f"{at}: {ours!r} is {theirs!r}"]


def test_oracle_corpus_is_not_empty() -> None:
    assert len(FILES) >= 20


@pytest.mark.parametrize("path", FILES, ids=lambda path: "/".join(path.parts[-3:]))
def test_a_file_has_the_blocks_attributes_and_literals_that_its_own_parser_finds(
    path: Path,
) -> None:
    data = path.read_bytes()
    try:
        theirs = pygohcl.loads(data.decode())
    except pygohcl.HCLParseError:
        with pytest.raises(SyntaxProblem):
            hcl.read(decode(path.name, data))
        return

    assert differences(to_pygohcl_format(hcl.read(decode(path.name, data))), theirs) == []
