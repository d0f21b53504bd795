"""Files that a shell command copies or fills in before a server reads them."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Callable, Collection, Iterator

from kafkalint.core.regex import regex
from kafkalint.syntax import shell
from kafkalint.syntax.text import Text

_COPY = regex(
    r"\b(?:cp|cat|sed|envsubst)\s.*?(?<![\w./*-])([\w./*-]+)[\"']?\s+(?:>\s*)?[\"']?"
    r"([\w./-]+)[\"']?\s*\Z"
)
_EDIT = regex(r"(?s)\bsed\s.*")
_SUBSTITUTION = regex(r"(?<![\w])s([/|#,%])((?:(?!\1)[^\n])+)\1((?:(?!\1)[^\n])*)\1")
_LITERAL = regex(r"[\w@{}%<>:=.,/ -]+\Z")
_BEGINNING = regex(r"\^?(?P<text>(?:[\w@%:/ -]|\\[.=/-]){4,})")
"""What each match of a pattern begins with."""
_BY_PROGRAM = regex(r"\bsed\s+(?:-\w+\s+)*-f\s")
_ASSIGNED = regex(r"(?<![\w.-])([a-z]+(?:\.[a-z0-9]+)+)=")
_LINKED = regex(r"\bln\s+-\w+\s+([\w./-]+)\s+([\w./-]+)")
_MOVED = regex(r"\bmv\s+([\w./-]+)\s+([\w./-]+)")
_OPEN = "${filled in when the container starts}"


def settled(script: str) -> str:
    """The script with the last name of each file that it moves."""
    for before, after in _MOVED.findall(script):
        script = script.replace(before, after)
    return script


def links(script: str) -> list[tuple[str, str]]:
    """Files with the other names that a script gives them."""
    return _LINKED.findall(script)


def copied(script: str, target: str, text_at: Callable[[str], Text | None]) -> Text | None:
    """The file that a script makes `target` of, with what it replaces there.

    None where it copies none that is here, or edits it in other ways.
    """
    folder, name = posixpath.split(target)
    for source, to in _copies(script):
        if to.rstrip("/") == folder and posixpath.basename(source) != name:
            source = posixpath.join(source.rstrip("*"), name)
        elif to != target and to.rstrip("/") != folder:
            continue
        text = text_at(source)
        if text is not None:
            return _edited(text, script)
    return None


def targets(script: str, present: Collection[str]) -> Iterator[str]:
    """The paths of the files that a script copies; `*` is those that are `present`."""
    for source, to in _copies(script):
        folder, name = posixpath.split(source)
        if name == "*":
            names = [each for each in present if posixpath.dirname(each) == folder]
            yield from (posixpath.join(to, posixpath.basename(each)) for each in names)
            continue
        is_folder = to.endswith("/") or "." not in posixpath.basename(to)
        yield posixpath.join(to, name) if is_folder and name != posixpath.basename(to) else to


def _search_commands(pattern: re.Pattern[str], script: str) -> Iterator[re.Match[str]]:
    return filter(None, (pattern.search(command.text) for command in shell.commands(script)))


def _copies(script: str) -> list[tuple[str, str]]:
    return [(match[1], match[2]) for match in _search_commands(_COPY, script)]


def _edited(text: Text, script: str) -> Text | None:
    content = text.content
    for edit in (match[0] for match in _search_commands(_EDIT, script)):
        substitutions = _SUBSTITUTION.findall(edit)
        if _BY_PROGRAM.match(edit):  # made by the script: it changes what the script names
            keys = dict.fromkeys(_ASSIGNED.findall(script))
            content = "\n".join([content, *(f"{key}={_OPEN}" for key in keys)])
            continue
        if not substitutions:
            return None
        for _, pattern, replacement in substitutions:
            if not _LITERAL.match(pattern):
                beginning = _BEGINNING.match(pattern)
                if beginning is None:
                    return None
                content = _opened(content, beginning["text"].replace("\\", ""))
                continue
            is_open = re.search(r"[$`&\\]", replacement)
            content = content.replace(pattern, _OPEN if is_open else replacement)
    return text._replace(content=content)


def _opened(content: str, text: str) -> str:
    """The settings, without the values in those lines that have `text`."""
    lines = content.splitlines(keepends=True)
    return "".join(
        f"{line.partition('=')[0]}={_OPEN}\n" if text in line and "=" in line else line
        for line in lines
    )
