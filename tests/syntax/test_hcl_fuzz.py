"""For any input, the HCL parser returns nodes with valid locations or an error with the path."""

from collections.abc import Iterator

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st
from spans import text_at

from kafkalint.core.errors import InputError
from kafkalint.syntax import hcl
from kafkalint.syntax.hcl import tree
from kafkalint.syntax.text import Text

pytestmark = pytest.mark.conformance

pieces = st.sampled_from(
    [
        *"\n\n\n\r\t  {}[]()=<>!&|?:.,*/%+-~\"'#$\\_09aéß😀\u2028\ufeff\x00",
        *("\r\n", "//", "/*", "*/", "&&", "||", "==", "=>", "...", "::"),
        *("a = ", "b {\n", "}\n", 'resource "a" "b" {\n', "for x in y : ", "if ", "1.5e3"),
        *("${", "%{ if a }", "%{ else }", "%{ endif }", "%{ for x in y }", "%{ endfor ~}", "$${"),
        *("<<EOT\n", "<<-EOT\n", "EOT\n", "<<é\n", "é\n", "[*].a", ".0", 'f("x")', "null", "true"),
    ]
)
texts = st.lists(pieces, max_size=40).map("".join) | st.text(max_size=80)
LABELS = {"resource": 2, "locals": 0}


def descendants(root: object) -> Iterator[tree.Piece]:
    """Yield every node of an HCL syntax tree."""
    stack = [root]
    while stack:
        here = stack.pop()
        if isinstance(here, tree.Body):
            stack += [*here.attributes.values(), *here.blocks]
        elif isinstance(here, list):
            stack += here
        elif isinstance(here, tree.Piece):
            yield here
            for cls in type(here).__mro__:
                stack += [getattr(here, name) for name in getattr(cls, "__slots__", ())]


@given(texts)
@settings(max_examples=500)
@example("a = <<EOT")
@example("a = <<EOT\n${b}EOT")
@example('a = "${"${"${b}"}"}"')
@example("a = <<é\nb\né\n c = 1\n")
def test_pieces_lie_inside_the_text(content: str) -> None:
    try:
        body = hcl.read(Text("main.tf", content))
    except InputError as problem:
        assert problem.path == "main.tf" and problem.line >= 0
        return
    for piece in descendants(body):
        text_at(content, piece.span)
        assert piece.source == content[piece.start : piece.end]


@given(texts)
@settings(max_examples=200)
def test_templates_and_expressions_lie_inside_the_text(content: str) -> None:
    for read in (hcl.read_template, hcl.read_expression):
        try:
            found = read(Text("t", content))
        except InputError as problem:
            assert problem.path == "t"
            continue
        for piece in descendants(found):
            text_at(content, piece.span)
