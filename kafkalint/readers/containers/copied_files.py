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
"""The literal prefix of a sed pattern."""
_SED_SCRIPT_FILE = regex(r"\bsed\s+(?:-\w+\s+)*-f\s")
_ASSIGNED = regex(r"(?<![\w.-])([a-z]+(?:\.[a-z0-9]+)+)=")
_APPENDED = regex(r"(?:>>|\btee\s+-a)\s*[\"']?([\w./${}-]+)")
_LINKED = regex(r"\bln\s+-\w+\s+([\w./-]+)\s+([\w./-]+)")
_MOVED = regex(r"\bmv\s+([\w./-]+)\s+([\w./-]+)")
_PLACEHOLDER = "${filled in when the container starts}"


def with_moves_applied(script: str) -> str:
    """Return the script with the path of every moved file replaced by its destination."""
    for before, after in _MOVED.findall(script):
        script = script.replace(before, after)
    return script


def links(script: str) -> list[tuple[str, str]]:
    """Return the (target, link name) pairs of a script's `ln` commands."""
    return _LINKED.findall(script)


def copied(script: str, target: str, text_at: Callable[[str], Text | None]) -> Text | None:
    """Return the file that a script copies to `target`, with its sed substitutions applied.

    Return None if the source is missing or an edit cannot be evaluated.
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


def is_appended_to(script: str, target: str) -> bool:
    """Return whether a script may append lines to the file at `target`."""
    name = posixpath.basename(target)
    return any("$" in path or path.endswith(name) for path in _APPENDED.findall(script))


def targets(script: str, present: Collection[str]) -> Iterator[str]:
    """Yield the destination paths of a script's copies, expanding `*` against `present`."""
    for source, to in _copies(script):
        folder, name = posixpath.split(source)
        if name == "*":
            names = [path for path in present if posixpath.dirname(path) == folder]
            yield from (posixpath.join(to, posixpath.basename(path)) for path in names)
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
        if _SED_SCRIPT_FILE.match(
            edit
        ):  # A generated sed program may change any key in the script.
            keys = dict.fromkeys(_ASSIGNED.findall(script))
            content = "\n".join([content, *(f"{key}={_PLACEHOLDER}" for key in keys)])
            continue
        if not substitutions:
            return None
        for _, pattern, replacement in substitutions:
            if not _LITERAL.match(pattern):
                beginning = _BEGINNING.match(pattern)
                if beginning is None:
                    return None
                content = _with_unknown_values(content, beginning["text"].replace("\\", ""))
                continue
            is_computed = re.search(r"[$`&\\]", replacement)
            content = content.replace(pattern, _PLACEHOLDER if is_computed else replacement)
    return text._replace(content=content)


def _with_unknown_values(content: str, text: str) -> str:
    """Replace the value with a placeholder in every settings line that contains `text`."""
    lines = content.splitlines(keepends=True)
    return "".join(
        f"{line.partition('=')[0]}={_PLACEHOLDER}\n" if text in line and "=" in line else line
        for line in lines
    )
