"""Evaluation of shell commands that derive a node ID or address from the pod name.

Only assignments and common ways to extract the ordinal are evaluated. Other text is left
unchanged, and values that depend on it are unknown.
"""

from __future__ import annotations

import re

from kafkalint.core.regex import regex
from kafkalint.syntax import shell
from kafkalint.syntax.numbers import whole_number

MAX_SCRIPT = 100_000

_ASSIGNMENT = regex(
    r"(?P<export>(?:export\s+)?)"
    r"(?P<name>[A-Za-z_]\w*)=(?P<text>\"[^\"]*\"|'[^']*'|\S*)(?P<command>\s+\S.*)?\s*\Z",
    re.DOTALL,
)
_HOST = r"hostname(?:\s+-s)?"
_COMMAND = regex(rf"\$\(\s*{_HOST}\s*\)|`\s*{_HOST}\s*`")
_PIPED = regex(
    rf"\$\(\s*(?:{_HOST}|echo\s+\"?\$\{{?(?P<name>\w+)\}}?\"?)\s*\|(?P<program>(?:'[^']*'|[^()'])*)\)"
)
_LAST_PART = regex(
    r"awk\s+-F\s*['\"]?-['\"]?\s+'\{\s*print\s+\$NF;?\s*\}'|grep\s+-\w*o\w*\s+['\"]\[0-9\][*+]\$?['\"]"
    r"|sed\s+(?:-\w+\s+)?['\"]s/\.\*-//g?['\"]|rev\s*\|\s*cut\s+-d\s*['\"]?-['\"]?\s+-f\s*1\s*\|\s*rev"
    r"|tail\s+-c\s*2"
)
_PART = regex(r"\s*cut\s+-d\s*['\"]?-['\"]?\s+-f\s*(\d)\s*\Z")
_VARIABLE = regex(
    r"\$(?:(?P<plain>[A-Za-z_]\w*)|\{(?P<name>[A-Za-z_]\w*)(?P<cut>##\*-|##\*\[\^0-9\]|%-\*)?\})"
)
_SUM = regex(r"\$\(\(\s*\$?(?P<one>\w+)\s*(?P<sign>[+-])\s*\$?(?P<other>\w+)\s*\)\)")


class Shell:
    """The variables of a container's shell during startup.

    `exported` holds those passed to the final program, and `unset` those removed.
    """

    def __init__(self, variables: dict[str, str], hostname: str) -> None:
        self._known = dict(variables)
        self._hostname = hostname
        if hostname:
            self._known.setdefault("HOSTNAME", hostname)
        self._from_outside = frozenset(variables)
        self._room = MAX_SCRIPT  # remaining characters for variable expansion
        self.exported: dict[str, str] = {}
        self.unset: set[str] = set()

    def run(self, script: str) -> str:
        """Return the script with known expansions substituted, and record its assignments."""
        if len(script) > MAX_SCRIPT or ("$" not in script and "unset" not in script):
            return script
        pieces, end = [], 0
        for command in shell.commands(script):
            if not command.is_substituted and command.start >= end:
                pieces += [self._expand(script[end : command.start]), self._step(command)]
                end = command.start + len(command.text)
        return "".join(pieces) + self._expand(script[end:])

    def _step(self, command: shell.Command) -> str:
        text = self._expand(command.text)
        if assignment := _ASSIGNMENT.match(text):
            self._assign(assignment, command.is_conditional)
        elif command.program == "unset" and not command.is_conditional:
            self.unset.update(filter(str.isidentifier, text.split()[1:]))
        return text

    def _assign(self, assignment: re.Match[str], is_conditional: bool) -> None:
        name, text = assignment["name"], assignment["text"]
        value = text.strip("\"'")
        if is_conditional or "$" in value or "`" in value:
            self._known.pop(name, None)
            self.exported.pop(name, None)
            return
        self._known[name] = value
        if "export" in assignment["export"] or assignment["command"] or name in self._from_outside:
            self.exported[name] = value

    def _expand(self, piece: str) -> str:
        if "$" not in piece and "`" not in piece:
            return piece
        if self._hostname:
            piece = _COMMAND.sub(lambda _: self._hostname, piece)
        piece = _PIPED.sub(self._piped, piece)
        piece = _SUM.sub(self._sum, piece)
        return _VARIABLE.sub(self._variable, piece)

    def _piped(self, match: re.Match[str]) -> str:
        text = self._known.get(match["name"], "") if match["name"] else self._hostname
        part = _PART.match(match["program"])
        if not text:
            return match[0]
        if part:
            parts = text.split("-")
            return parts[int(part[1]) - 1] if 0 < int(part[1]) <= len(parts) else ""
        return _ordinal(text) if _LAST_PART.search(match["program"]) else match[0]

    def _sum(self, match: re.Match[str]) -> str:
        left = whole_number(self._known.get(match["one"], match["one"]))
        right = whole_number(self._known.get(match["other"], match["other"]))
        if left is None or right is None:
            return match[0]
        return str(left + right if match["sign"] == "+" else left - right)

    def _variable(self, match: re.Match[str]) -> str:
        text = self._known.get(match["plain"] or match["name"])
        if text is None or len(text) > self._room:
            return match[0]
        self._room -= len(text)
        if not match["cut"]:
            return text
        return text.rpartition("-")[0] if match["cut"] == "%-*" else _ordinal(text)


def _ordinal(name: str) -> str:
    return name.rpartition("-")[2]
