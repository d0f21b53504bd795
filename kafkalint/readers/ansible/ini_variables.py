"""The variables in the lines of an INI inventory.

A value is a Python literal, or else text: `2  # note` is a number, and `false  # note` is a text
with its comment. Source: `_parse_value` in Ansible's plugins/inventory/ini.py.
"""

import ast
import shlex
import warnings

from kafkalint.core.regex import regex
from kafkalint.core.values import Span
from kafkalint.syntax.tree_node import Node, Scalar

_HOST_VARIABLE = regex(r"""#.*|\s(\w+)=((?:"(?:\\.|[^"\\])*+"|'[^']*+'|\\.|[^\s#"'\\])*+)""")
_GROUP_VARIABLE = regex(r"\s*(\w+)\s*=\s*(.*)")
_MAX_LENGTH = 10_000  # Our limit on the input of Python's parser and of shlex.


def of_host(path: str, number: int, line: str) -> dict[str, Node]:
    """Parse the variables after a host, from which Ansible first removes quotes like a shell."""
    variables: dict[str, Node] = {}
    for match in _HOST_VARIABLE.finditer(line):
        if match[1]:
            word = "".join(shlex.split(match[2])) if len(match[2]) <= _MAX_LENGTH else match[2]
            data, _ = _literal(word)
            span = Span(number, match.start(2) + 1, number, match.end(2) + 1)
            variables[match[1]] = _scalar(path, span, data)
    return variables


def of_group(path: str, number: int, line: str) -> dict[str, Node]:
    """Parse a line under `[group:vars]`."""
    match = _GROUP_VARIABLE.match(line.rstrip())
    if match is None:
        return {}
    data, source = _literal(match[2])
    column = line.index(source, match.start(2)) + 1
    return {match[1]: _scalar(path, Span(number, column, number, column + len(source)), data)}


def _literal(text: str) -> tuple[object, str]:
    """Return the value of a text, and the part of the text that spells it."""
    if len(text) > _MAX_LENGTH:
        return ..., text
    try:
        with warnings.catch_warnings(action="ignore"):  # about unknown escapes
            expression = ast.parse(text.lstrip(" \t"), mode="eval").body
        return ast.literal_eval(expression), ast.get_source_segment(text, expression) or text
    except SyntaxError, ValueError, TypeError, OverflowError, MemoryError, RecursionError:
        return text, text


def _scalar(path: str, span: Span, data: object) -> Scalar:
    if isinstance(data, str):
        return Scalar(path, span, data, '"')
    if isinstance(data, (int, float)) and abs(data) < 2**64:
        return Scalar(path, span, str(data), "")
    return Scalar(path, span, "", '"', tag="!unknown")
