"""Rule texts, help, messages, docs and comments avoid phrases that readers have to decode.

Only phrases are banned, never words with honest uses. Names in code say what they hold.
"""

from __future__ import annotations

import ast
import io
import re
import tokenize
from collections.abc import Iterator
from pathlib import Path

import click
import pytest

from kafkalint.cli.group import kafkalint

PHRASES = {
    r"whoever": "name the client, user or traffic",
    r"nobody|everybody|somebody|anybody": "name the client, user or setting",
    r"as whom": "name the user, principal or profile",
    r"(is|are) told( of)?": "reports, shows, is reported",
    r"tells? of|(does|do) not tell": "reports, does not say",
    r"what (was|is) said": "name what was written",
    r"mend(s|ed|ing)?": "fix",
    r"is ill|unwell": "name the fault",
    r"who [^.:;]{1,80} counts on": "name the setting, and write 'relies on'",
    r"comes? to terms": "fails, agrees",
    r"(has|have) heard of": "knows",
    r"(can|could) be talked to|was spoken to": "connect",
    r"is asked who|who (they|it) (are|is) on": "authenticate",
    r"finds? (themselves|itself)": "name what happens",
    r"that there (is|are) not": "does not exist",
    r"is nothing that": "cannot, never",
    r"that sets? nothing": "uses defaults",
    r"(is|are) filled in elsewhere": "has no value in these files",
    r"is no (version|address|port|number|pattern|class|setting)": "is not a …",
    r"of no use": "needs, has no effect",
    r"is not left": "is lost",
}
BANNED = re.compile(
    r"\b(?:" + "|".join(f"({phrase})" for phrase in PHRASES).replace(" ", r"\s+") + r")\b",
    re.IGNORECASE,
)
NAMES = re.compile(r"`[^`\n]*`|user(?:name)? nobody", re.IGNORECASE)
"""Code, and the Unix user of that name."""
VAGUE_NAME = re.compile(r"_*(is_)?(found|said|asked|told|given)_*", re.IGNORECASE)


def offences(text: str, place: str, first_line: int = 1) -> Iterator[str]:
    """Each banned phrase in `text` with its place and what to write instead."""
    text = NAMES.sub(lambda name: " " * len(name[0]), text)
    for match in BANNED.finditer(text):
        line = first_line + text.count("\n", 0, match.start())
        banned = next(
            phrase
            for phrase in PHRASES
            if re.fullmatch(phrase.replace(" ", r"\s+"), match[0], re.IGNORECASE)
        )
        yield f"{place}:{line}: '{' '.join(match[0].split())}' (instead: {PHRASES[banned]})"


def messages(path: Path) -> Iterator[tuple[int, str]]:
    """The string literals of a module that are not docstrings, with their lines."""
    tree = ast.parse(path.read_text(encoding="utf-8"))
    statements = {id(node.value) for node in ast.walk(tree) if isinstance(node, ast.Expr)}
    for node in ast.walk(tree):
        is_text = isinstance(node, ast.Constant) and isinstance(node.value, str)
        if is_text and id(node) not in statements:
            yield node.lineno, node.value


def explanations(source: str) -> Iterator[tuple[int, str]]:
    """The docstrings and comments of a module, with their lines."""
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant):
            yield node.lineno, str(node.value.value)
    for token in tokenize.generate_tokens(io.StringIO(source).readline):
        if token.type == tokenize.COMMENT:
            yield token.start[0], token.string


def vague_names(source: str) -> Iterator[tuple[int, str]]:
    """The names that a module defines and that do not say what they hold, with their lines."""
    for node in ast.walk(ast.parse(source)):
        match node:
            case (
                ast.Name(id=name, ctx=ast.Store())
                | ast.Attribute(attr=name, ctx=ast.Store())
                | ast.arg(arg=name)
                | ast.alias(asname=str(name))
                | ast.ExceptHandler(name=str(name))
                | ast.FunctionDef(name=name)
                | ast.ClassDef(name=name)
            ) if VAGUE_NAME.fullmatch(name):
                yield node.lineno, name


def test_rule_texts_are_plain(checkout: Path) -> None:
    found = [
        offence
        for path in sorted((checkout / "rules").rglob("*.yaml"))
        for offence in offences(
            path.read_text(encoding="utf-8").partition("\nexamples:")[0],
            str(path.relative_to(checkout)),
        )
    ]
    assert not found, "\n" + "\n".join(found)


def test_messages_and_help_are_plain(checkout: Path) -> None:
    found = [
        offence
        for path in sorted((checkout / "kafkalint").rglob("*.py"))
        for line, text in messages(path)
        for offence in offences(text, str(path.relative_to(checkout)), line)
    ]
    assert not found, "\n" + "\n".join(found)


def test_docstrings_and_comments_are_plain(checkout: Path) -> None:
    phrases = [
        offence
        for path in sorted((checkout / "kafkalint").rglob("*.py"))
        for line, text in explanations(path.read_text(encoding="utf-8"))
        for offence in offences(text, str(path.relative_to(checkout)), line)
    ]
    assert not phrases, "\n" + "\n".join(phrases)


def test_identifiers_are_descriptive(checkout: Path) -> None:
    paths = sorted((checkout / "kafkalint").rglob("*.py"))
    modules = [str(path.relative_to(checkout)) for path in paths if VAGUE_NAME.fullmatch(path.stem)]
    names = [
        f"{path.relative_to(checkout)}:{line}: '{name}' (instead: name what it holds)"
        for path in paths
        for line, name in vague_names(path.read_text(encoding="utf-8"))
    ]
    assert not modules + names, "\n" + "\n".join(modules + names)


def test_command_help_is_plain() -> None:
    context = click.Context(kafkalint)
    found = [
        offence
        for name in kafkalint.list_commands(context)
        if (command := kafkalint.get_command(context, name)) is not None
        for offence in offences(command.help or "", f"kafkalint {name} --help")
    ]
    assert not found, "\n" + "\n".join(found)


@pytest.mark.parametrize(
    "pattern",
    ["*.md", "docs/**/*.md", "bench/*.md", "action.yml", "schemas/data/kafka/meanings.json"],
)
def test_docs_are_plain(checkout: Path, pattern: str) -> None:
    paths = sorted(checkout.glob(pattern))
    assert paths
    found = [
        offence
        for path in paths
        for offence in offences(path.read_text(encoding="utf-8"), str(path.relative_to(checkout)))
    ]
    assert not found, "\n" + "\n".join(found)


def test_offence_names_place_phrase_and_replacement() -> None:
    assert list(offences("a\nthe topics are\ntold of", "x.yaml")) == [
        "x.yaml:2: 'are told of' (instead: reports, shows, is reported)"
    ]
    assert not list(offences("the user nobody may read `whoever`", "x.yaml"))


def test_explanations_are_docstrings_and_comments_but_not_messages() -> None:
    source = '"""Module."""\nLIMIT = "# text"  # reason\n"""Constant."""\n'
    assert sorted(explanations(source)) == [(1, "Module."), (2, "# reason"), (3, "Constant.")]


def test_vague_names_include_classes_parameters_and_attributes() -> None:
    source = "class _Found:\n def told(self, given):\n  self.is_asked = said = not_found = 1\n"
    names = {name for _, name in vague_names(source)}
    assert names == {"_Found", "told", "given", "is_asked", "said"}
