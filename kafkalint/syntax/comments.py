"""Removal of comments from text that is searched for words instead of being parsed."""

import re

from kafkalint.core.regex import regex

_QUOTED = r"""(?:"(?:[^"\\\r\n]|\\.)*+"|'[^'\r\n]*+')"""
_HASH = regex(rf"""(?<![^\r\n])(?!\A#!)(?P<code>(?:[^"'#\r\n]++|{_QUOTED}|(?<=\S)#)*+)#[^\r\n]*+""")
"""A line up to a `#` that begins a word outside quotes. An unclosed quote protects its line."""
_SLASHES = regex(rf"""(?<![^\r\n])(?P<code>(?:[^"'/\r\n]++|{_QUOTED}|(?<=\S)/)*+)//[^\r\n]*+""")
_BLOCK = regex(r"(?s)(?<![^\r\n])(?P<code>[ \t]*+)/\*.*?(?:\*/|\Z)")
"""Only a block that begins a line, because `/*` is also in the paths of embedded scripts."""
_SEMICOLON = regex(r"(?<![^\r\n])(?P<code>[ \t]*+);[^\r\n]*+")
_SPACED_MARKER = regex(r"(?<!\S)(?P<marker>#|//|/\*|;\s*\w)")
_UNQUOTED_MARKER = regex(rf"""(?:[^"'#/:]++|{_QUOTED}|:/*+|/(?![/*]))*+(?P<marker>#|//|/\*)""")
_IN_LINE = regex(r"[^\r\n]")

_SLASH_ENDINGS = (".tf", ".tofu", ".tfvars", ".hcl", "Jenkinsfile")
_INI_ENDINGS = (".ini", ".cfg", ".service")


def without_comments(content: str, path: str = "") -> str:
    """Replace comments with spaces, so that all positions stay the same.

    `#` begins a comment in every format, and the name in `path` selects the other markers. An
    interpreter line stays, and so does a comment with a statement that Jinja evaluates.

    Quotes are followed only within a line. The result is therefore for searches, and not for a
    parser; see `shell.without_comments` for that.
    """
    name = path.removesuffix(".j2")

    def blanked(match: re.Match[str]) -> str:
        comment = match[0].removeprefix(match["code"])
        if name != path and "{%" in comment:
            return match[0]
        if match.re.flags & re.DOTALL:  # Only a block has line breaks.
            return match["code"] + _IN_LINE.sub(" ", comment)
        return match["code"] + " " * len(comment)

    def blanked_line(line: str) -> str:
        if line.lstrip(" ").startswith("#") and "\r" not in line and "{%" not in line:
            return " " * len(line)
        return _HASH.sub(blanked, f"\n{line}")[1:]  # Only the first line names an interpreter.

    if name.endswith(_SLASH_ENDINGS):
        content = _SLASHES.sub(blanked, _BLOCK.sub(blanked, content))
    elif name.endswith(_INI_ENDINGS):
        content = _SEMICOLON.sub(blanked, content)
    if "#" not in content:
        return content
    first, *others = content.split("\n")
    lines = [blanked_line(line) if "#" in line else line for line in others]
    return "\n".join([_HASH.sub(blanked, first), *lines])


def possible_comment_start(line: str) -> int:
    """Return the first column at which a comment of any format may begin, or the line's length.

    This errs on the side of a comment, for text that must not be shown.
    """
    matches = (_SPACED_MARKER.search(line), _UNQUOTED_MARKER.match(line))
    return min((match.start("marker") for match in matches if match), default=len(line))
