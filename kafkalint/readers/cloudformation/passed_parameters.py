"""The parameters that commands pass to a template.

Sources: `aws cloudformation deploy`, `create-stack` and `update-stack`, and `sam deploy`.
"""

import posixpath
from collections.abc import Iterator
from fnmatch import fnmatchcase
from itertools import dropwhile, takewhile

from kafkalint.core.regex import regex
from kafkalint.interpreters.commands.calls import Call, as_pattern
from kafkalint.interpreters.commands.index import Assignment, CallIndex, call_index, counts_for
from kafkalint.interpreters.commands.tools import CLOUDFORMATION
from kafkalint.workspace.access import Workspace
from kafkalint.workspace.environment_files import environment_of_file

_DEPLOYING = frozenset({"deploy", "create-stack", "update-stack", "create-change-set"})
_LISTS = ("--parameter-overrides", "--parameters")
_TEMPLATE_OPTIONS = ("--template-file", "--template-body", "--template-url", "--template", "-t")
_PAIR = regex(
    r"ParameterKey\W+([\w*]+)\W+ParameterValue[\"':= ]+([^\s\"]*)|(?<![\w*])([\w*]++)=(\S*)"
)


def passed_to(path: str, workspace: Workspace) -> Iterator[Assignment]:
    """Yield the parameters of the commands that may deploy the template at `path`."""
    index = call_index(workspace)
    top = index.top(posixpath.dirname(path))
    found = list(index.loose(CLOUDFORMATION, top))
    for call in index.of(CLOUDFORMATION, top):
        name = posixpath.basename(call.value(*_TEMPLATE_OPTIONS))
        # `package` writes a template of its own, and a variable may be any.
        is_other = bool(index.named(top, name)) and not fnmatchcase(path, f"*{name}")
        if not is_other and not _DEPLOYING.isdisjoint(call.arguments):
            is_named = fnmatchcase(path, f"*{name}") and bool(name)
            found += (
                item
                for item in (*_of_call(call), *_of_missing_files(call, index, top))
                if is_named or not item.is_open
            )
    return (item for item in found if counts_for(item, path, environment_of_file(path)))


def _of_missing_files(call: Call, index: CallIndex, top: str) -> Iterator[Assignment]:
    """Yield the parameter files that are not in the repository, and so are not evaluated."""
    for word in (word for option in _LISTS for word in call.values(option)):
        if "file://" in word and not index.named(top, as_pattern(posixpath.basename(word))):
            yield Assignment("*", "*", call.origin, call, is_open=True)


def _of_call(call: Call) -> Iterator[Assignment]:
    rest = list(dropwhile(lambda word: not word.pattern.startswith(_LISTS), call.words))
    listed = [*rest[:1], *takewhile(lambda word: not word.pattern.startswith("-"), rest[1:])]
    for word in listed:
        text = word.pattern.partition("=")[2] if word.pattern.startswith("-") else word.pattern
        for pair in _PAIR.findall(text):
            name, value = pair[:2] if pair[0] else pair[2:]
            yield Assignment.of(word, call)._replace(name=name, value=value)
    for previous, word in zip(call.words, call.words[1:], strict=False):
        is_value = previous.pattern.startswith("-") and word not in listed
        if word.pattern == "*" and (not is_value or word.text == "${@}"):
            yield Assignment.open(word, call)
