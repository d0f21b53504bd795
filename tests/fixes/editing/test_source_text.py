"""kafkalint converts text replacements to line edits, and rejects overlaps and duplicate keys."""

import pytest

from kafkalint.fixes.editing.source_text import Replacement, SourceText, edits


@pytest.mark.parametrize("line_break", ["\n", "\r\n"])
@pytest.mark.parametrize("end", ["", "\n"])
@pytest.mark.parametrize(
    ("replaced", "lines"),
    [
        ([("b=2", "b=3")], ["a=1", "b=3", "c=1"]),
        ([("b=2\n", "")], ["a=1", "c=1"]),
        ([("a=1", "a=2"), ("c=1", "c=2")], ["a=2", "b=2", "c=2"]),
        ([("a=1", "a=2"), ("b=2", "b=3")], ["a=2", "b=3", "c=1"]),
        ([("c=1", "c=1\nd=1")], ["a=1", "b=2", "c=1", "d=1"]),
        ([("", "x=1\n"), ("a=1", "a=2")], ["x=1", "a=2", "b=2", "c=1"]),
    ],
)
def test_line_edits_and_text_replacements_give_the_same_content(
    replaced: list[tuple[str, str]], lines: list[str], end: str, line_break: str
) -> None:
    text = f"a=1\nb=2\nc=1{end}".replace("\n", line_break)
    source = SourceText("x", text.encode())
    replacements = []
    for old, new in replaced:
        old, new = old.replace("\n", line_break), new.replace("\n", line_break)
        start = text.index(old)
        replacements.append(Replacement("x", start, start + len(old), new))

    after = source.replaced(replacements)
    edited_lines = source.lines()
    for edit in reversed(edits(source, replacements)):
        assert edited_lines[edit.line - 1 : edit.end_line] == list(edit.old)
        edited_lines[edit.line - 1 : edit.end_line] = edit.new

    assert after == line_break.join(lines + [""] * bool(end)).encode()
    assert edited_lines == SourceText("x", after).lines()


def test_overlapping_replacements_are_refused() -> None:
    source = SourceText("x", b"a=1")

    assert source.replaced([Replacement("x", 0, 2, ""), Replacement("x", 1, 3, "")]) is None


@pytest.mark.parametrize(
    ("text", "added", "is_refused"),
    [
        ("a:\n  b: 1\nc: 2\n", "b: 1\n", False),
        ("a:\n  b: 1\nc: 2\n", "a:\n", True),
        ("- a: 1\n  b: 1\n- a: 2\n", "  b: 2\n", False),
        ("- a: 1\n  b: 1\n- a: 2\n", "  a: 3\n", True),
        ("a: 1\n---\n", "a: 1\n", False),
        ('x "a" {\n  b = 1\n}\nx "c" {\n', "  b = 1\n", False),
        ('x "a" {\n  b = 1\n', "  b = c\n", True),
        ("a=1\n# a=2\n", "a=3\n", True),
    ],
)
def test_edits_that_repeat_a_key_are_refused(text: str, added: str, is_refused: bool) -> None:
    source = SourceText("x", text.encode())

    after = source.replaced([Replacement("x", len(text), len(text), added)])

    assert (after is None) == is_refused
