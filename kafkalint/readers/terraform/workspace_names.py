"""The names of the workspaces that a root module's expressions distinguish."""

import posixpath
from collections.abc import Iterator
from contextlib import suppress

from kafkalint.core.limits import BudgetExceeded
from kafkalint.core.values import Value
from kafkalint.readers.terraform import bodies, branches
from kafkalint.readers.terraform.branches import Use
from kafkalint.readers.terraform.module import DeclaredBlock, RootModule
from kafkalint.syntax.hcl import tree

_FILE_FUNCTIONS = frozenset({"file", "templatefile"})
_NO_PATH = "<unknown>"


def workspace_names(root: RootModule) -> list[str]:
    """Return the texts that `terraform.workspace` is compared with, or selects as a key or file."""
    names: list[str] = []
    with suppress(BudgetExceeded):
        for use in branches.reachable(_arguments(root), branches.sources):
            names += _compared_names(use)
            names += _file_names(use, root)
    return names


def _arguments(root: RootModule) -> Iterator[Use]:
    for declared in list(root.registry.values()):
        if not isinstance(declared, DeclaredBlock):
            continue
        body = declared.block.body
        for _, expression in branches.expressions(body):
            yield Use(expression, declared.scope)
        if argument := bodies.expanding_argument(body):
            yield Use(argument.value, declared.scope)


def _compared_names(use: Use) -> Iterator[str]:
    match use.expression:
        case tree.Binary(operator="==" | "!=", left=left, right=right):
            pairs = [(left, right), (right, left)]
        case tree.Index(of=names, key=key):
            pairs = [(key, names)]
        case tree.Call(name="lookup" | "contains", arguments=[names, key, *_]):
            pairs = [(key, names)]
        case _:
            pairs = []
    for operand, other in pairs:
        if _is_workspace(use._replace(expression=operand)):
            yield from _texts(use.value_of(other))


def _texts(value: Value[object]) -> Iterator[str]:
    """Yield a string, the keys of a map or the strings of a list, unless they are sensitive."""
    if value.sensitive:
        return
    data = value.known_part
    if isinstance(data, dict):
        yield from data
    elif isinstance(data, tuple):
        for item in data:
            yield from _texts(item)
    elif isinstance(data, str) and value.is_known:
        yield str(data)


def _file_names(use: Use, root: RootModule) -> Iterator[str]:
    """Yield the workspaces for which a path such as "${terraform.workspace}.yaml" exists."""
    call = use.expression
    if not isinstance(call, tree.Call) or call.name not in _FILE_FUNCTIONS or not call.arguments:
        return
    template = call.arguments[0]
    if not isinstance(template, tree.Template):
        return
    pattern = "".join(_pattern(part, use) for part in template.parts)
    prefix, wildcard, suffix = posixpath.normpath(pattern).partition("*")
    if not wildcard:
        return
    for path in root.matching_files(".", f"{prefix}*{suffix}") or ():
        if path.startswith(prefix) and path.endswith(suffix):
            yield path.removeprefix(prefix).removesuffix(suffix)


def _pattern(part: tree.Part, use: Use) -> str:
    """Return the text of a part, "*" for the workspace, or else a text that is in no path."""
    if isinstance(part, tree.Chunk):
        return part.text
    if not isinstance(part, tree.Interpolation):
        return _NO_PATH
    if _is_workspace(use._replace(expression=part.expression)):
        return "*"
    return str(use.value_of(part.expression).or_else(_NO_PATH))


def _is_workspace(start: Use) -> bool:
    """Return whether an expression can be the workspace itself, rather than derived from it."""
    for use in branches.reachable([start], branches.passed_on):
        match use.expression:
            case tree.GetAttribute(of=tree.Name(name="terraform" | "tofu"), name="workspace"):
                return True
    return False
