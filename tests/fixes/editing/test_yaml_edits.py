"""The YAML editor changes the addressed value and nothing else."""

import pytest

from kafkalint.fixes.editing.draft import Draft, EditError
from kafkalint.fixes.editing.source_text import SourceText
from kafkalint.fixes.editing.yaml_edits import KeyPath, YamlDocument, documents


def draft_of(text: str) -> Draft:
    return Draft({}, lambda path: SourceText(path, text.encode()), is_new=True)


def key_path(dotted: str) -> KeyPath:
    return tuple(int(key) if key.isdigit() else key for key in dotted.split("."))


BASE = "x: &x\n  e: &e\n    k: 1\n  l: [a]\n"
EDITS = [
    ("a:   1  # é😀\nb: 2\n", "set b", 3, "a:   1  # é😀\nb: 3\n"),
    ("a:   1  # why\n", "set a", 3, "a:   3  # why\n"),
    ("a: 'x'\n", "set a", "z", "a: 'z'\n"),
    ("a: x\n", "set a", "true", 'a: "true"\n'),
    ("a:  # why\nb: 1\n", "set a.c", 1, "a:  # why\n  c: 1\nb: 1\n"),
    ("a: {}\n", "set a.b", None, "a:\n  b:\n"),
    ("a:\n    b: 1", "set a.c.d", [1], "a:\n    b: 1\n    c:\n        d:\n            - 1\n"),
    ("a:\n- b: 1\n", "set a.0.c", [{"d": 1, "e": 2}], "a:\n- b: 1\n  c:\n  - d: 1\n    e: 2\n"),
    ("a: >-\n  x\n  z\n\nb: 1\n", "set a", "w", "a: w\n\nb: 1\n"),
    ("a: |\n  x\n", "set b", "p\n  q\n", "a: |\n  x\nb: |\n  p\n    q\n"),
    ("a:\n  b: 1\n  # c\n# end\n", "set d", 1, "a:\n  b: 1\n  # c\nd: 1\n# end\n"),
    ("a: 1\n\nb: 1\n", "set c.d", 1, "a: 1\n\nb: 1\n\nc:\n  d: 1\n"),
    ("a: {b: 1}  # why\n", "set a.c.d", "x,z", 'a: {b: 1, c: {d: "x,z"}}  # why\n'),
    ("a: [\n  x  # why\n]\n", "append a", "z", "a: [\n  x,  # why\n  z\n]\n"),
    ("a:\n- x  # why\nb: 1\n", "append a", "22:22", 'a:\n- x  # why\n- "22:22"\nb: 1\n'),
    ("a: [x]\n", "append a", "x", "a: [x]\n"),
    ("a: 1\n", "append b", "x", "a: 1\nb:\n  - x\n"),
    ("a: &a\n  - A=1\n  # - c\n  - B=1\n", "set a.1", "B=2", "a: &a\n  - A=1\n  # - c\n  - B=2\n"),
    ("a:\n  b: {c: 1}\n", "merge a", {"b": {"d": 2}, "e": 3}, "a:\n  b: {c: 1, d: 2}\n  e: 3\n"),
    (f"{BASE}s: *e\n", "set s.k", 2, f"{BASE}s:\n  <<: *e\n  k: 2\n"),
    (f"{BASE}s: {{<<: *x}}\n", "set s.e.j", 2, f"{BASE}s: {{<<: *x, e: {{<<: *e, j: 2}}}}\n"),
    (
        f"{BASE}s:\n  <<: [*x]\n",
        "append s.l",
        "b",
        f"{BASE}s:\n  <<: [*x]\n  l:\n    - a\n    - b\n",
    ),
    (f"{BASE}s: *x\n", "set s.e.k", 1, f"{BASE}s: *x\n"),
    ("a: &a [0440, 3.10]\nb: *a\n", "set b.1", 1, "a: &a [0440, 3.10]\nb:\n  - 0440\n  - 1\n"),
    ("a: &one 1\nb: *one\n", "set a", 3, "a: 3\nb: 1\n"),
    ("a: 1\nb:\n  c: 1\nd: 1\n", "remove b", ..., "a: 1\nd: 1\n"),
    ("a: 1  # why\nb: 1\n", "remove a", ..., "# why\nb: 1\n"),
    ("- a: 1\n  b: 1\n", "remove 0.a", ..., "- b: 1\n"),
    ("a: [x, z]\n", "remove a.0", ..., "a: [z]\n"),
    ("a: {b: 1, c: 1}\n", "remove a.c", ..., "a: {b: 1}\n"),
    ("a:\n- x\n", "remove a.0", ..., "a:\n  []\n"),
]


@pytest.mark.parametrize("line_break", ["\n", "\r\n"])
@pytest.mark.parametrize(("before", "command", "value", "after"), EDITS)
def test_edit(before: str, command: str, value: object, after: str, line_break: str) -> None:
    draft = draft_of(before.replace("\n", line_break))
    method, path = command.split()
    getattr(YamlDocument(draft, "a.yaml"), method)(key_path(path), *[value][: value is not ...])
    assert draft.source("a.yaml").content == after.replace("\n", line_break)


def test_documents_of_one_file_are_edited_independently() -> None:
    draft = draft_of("a: 1\n---\na: 2\n")
    first, second = documents(draft, "a.yaml")
    first.set(("b",), 1)
    second.set(("a",), 3)
    assert draft.contents == {"a.yaml": b"a: 1\nb: 1\n---\na: 3\n"}


def test_inherited_key_is_removed_at_its_definition() -> None:
    document = YamlDocument(draft_of(f"{BASE}s:\n  <<: *x\n"), "a.yaml")
    with pytest.raises(EditError):
        document.remove(("s", "l"))
    document.remove(document.definition(("s", "l")))
    assert document.get(("s",)) == {"e": {"k": 1}}


def test_json_stays_json() -> None:
    draft = draft_of('{\n  "a": 1\n}\n')
    YamlDocument(draft, "a.json").set(("b", "c"), "x")
    assert draft.contents["a.json"] == b'{\n  "a": 1,\n  "b": {"c": "x"}\n}\n'


@pytest.mark.parametrize(
    "text", ["a: text\n", "a: [1]\n", "a: {{ .Values.a }}\n", "", "a: {b: [&c 1]}\nd: *c\n"]
)
def test_impossible_edit_is_rejected(text: str) -> None:
    draft = draft_of(text)
    with pytest.raises(EditError, match=r"a\.yaml"):
        YamlDocument(draft, "a.yaml").set(("a", "b"), 1)
    assert not draft.contents
