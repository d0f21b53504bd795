"""The calls of deployment tools in a repository, and the inputs that any text passes to them."""

import posixpath
import re
from collections.abc import Iterator, Sequence, Set
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase
from functools import cache, lru_cache
from typing import NamedTuple

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.interpreters.commands import files, is_illustration, jobs
from kafkalint.interpreters.commands.calls import MESSAGE, PRINTERS, Argument, Call, as_pattern
from kafkalint.interpreters.commands.run import ANYWHERE, Script, program_name, within
from kafkalint.syntax import failures
from kafkalint.syntax.text import Text, limit_error
from kafkalint.workspace import file_search
from kafkalint.workspace.access import Workspace, read_or_none
from kafkalint.workspace.environment_files import environment_of_file

_MAX_CALLS = 10_000
"""Our limit for one file. Beyond it, the file counts as unreadable."""
_MAX_DATA = 1_000_000
"""Our limit on the bytes of a file that is no script. Larger ones are data, or are generated."""
OTHER_TOOLS = r"\b(?:docker|podman|nerdctl|oc|sed)\b"
"""These have an option `-e` of their own, so the rest of their command has no assignment."""
_OTHER_COMMAND = regex(rf"{OTHER_TOOLS} (?:\\\r?\n|[^\n;&|()`])*+")
_PAIR = regex(r"(?<![\w.\[\]*-])([\w.\[\]*-]++)=([^\s,]*)")
_PATH = regex(r"[\w./*-]+")
_DISPLAYED = regex(r"\A/dev/|SUMMARY|\.(?:log|md|txt)\Z")
_CHECKING_ACTION = regex(r"\A\./|(?i:setup|lint|valid|fmt|doc|test|plan|check|scan|push|publish)")
_HARMLESS_INPUT = regex(
    r"(?i)(?:.*[-_])?(?:name|release|namespace|path|chart|dir(?:ectory)?|version|token|timeout"
    r"|approve|wait|atomic|label|kubeconfig|key|subcommand|comment|playbook|inventory)=.*"
)


@dataclass(frozen=True)
class Tool:
    """A program that deploys something.

    Attributes:
        names: Matches its file name, and the variables that conventionally hold it.
        signs: A text can concern it only if one of these matches. Each starts with a literal,
            which makes the search many times as fast as that for an alternation.
        subcommands: Its usual subcommands, which tell it from a directory of its name.
        assignments: Matches the options that set its inputs; the last group has `NAME=value`.
        actions: Matches the names of the CI actions that run it.
        endings: Those of the files that can concern it.
        shared_option: Matches an option that is a sign too, except in a command of `OTHER_TOOLS`.
    """

    names: re.Pattern[str]
    signs: tuple[re.Pattern[str], ...]
    subcommands: tuple[str, ...] = ()
    assignments: re.Pattern[str] | None = None
    actions: re.Pattern[str] | None = None
    endings: tuple[str, ...] = ("",)
    shared_option: re.Pattern[str] | None = None

    def is_mentioned(self, text: str) -> bool:
        """Return whether a text is worth parsing."""
        if any(sign.search(text) for sign in self.signs):
            return True
        if self.shared_option is None or not self.shared_option.search(text):
            return False
        return self.shared_option.search(_OTHER_COMMAND.sub("", text)) is not None

    def call_in(self, call: Call) -> Call | None:
        """Return the call of this tool, which may be behind wrappers such as `docker run`."""
        if call.program in ("", jobs.ACTION) or call.program in PRINTERS:
            return None
        program = Argument(call.program, call.origin)
        words = (*call.prefix, program, *call.words)
        found: list[int] = []
        for index, word in enumerate(words):
            if found and word.likely in self.subcommands:
                found = found[-1:]
                break
            if "=" not in word.text and self.names.fullmatch(program_name(word)):
                found.append(index)
        if not found:
            return None
        start = found[0]
        name = program_name(words[start])
        return replace(call, program=name, prefix=words[:start], words=words[start + 1 :])


class Assignment(NamedTuple):
    """A value that a command gives an input. In `name` and `value`, * stands for any text.

    One without a name stands for a CI action, which deploys without the values of other commands.

    Attributes:
        value: It is only compared or evaluated, and never reported.
        is_literal: Whether the command has it in every run.
        is_open: Whether it stands for a word that may hold further options, or may be empty.
        environment: The one that the names around it show, or "".
    """

    name: str
    value: str
    origin: Origin
    call: Call
    is_literal: bool = False
    is_open: bool = False
    environment: str = ""

    @property
    def own_environment(self) -> str:
        """The environment that its branch, its job or its file is named for, or ""."""
        return self.environment or self.call.environment or environment_of_file(self.origin.path)

    @classmethod
    def of(cls, word: Argument, call: Call) -> Assignment:
        """Return the assignment of a word `NAME=value`."""
        name, equals, value = word.pattern.partition("=")
        if word.is_doubted or not equals or not (value or call.is_exact):
            value = "*"
        is_literal = word.is_literal and call.is_proof
        origin = word.origin if word.origin.path else call.origin
        return cls(name, value, origin, call, is_literal, False, word.environment)

    @classmethod
    def open(cls, word: Argument, call: Call) -> Assignment:
        """Return the assignment that stands for a word which may hold further options."""
        return cls("*", "*", call.origin, call, False, True, word.environment)


MAKE = Tool(
    regex(r"g?make|just|\$\{MAKE\}"),
    tuple(regex(rf"{name}[)}}]? (?:.|\\\n){{0,500}}?\w=") for name in ("make", "MAKE", "just")),
)


class CallIndex:
    """The calls in the repositories of a workspace.

    A file is evaluated once for each tool that is asked for, if it can concern it. Files that the
    user or Git excludes, and those that are private to a CI job, are left out.
    """

    def __init__(self, workspace: Workspace) -> None:
        self._workspace = workspace
        self.calls = cache(self._find_calls)
        """Returns the calls in one text that may pass a filter, each with its script."""
        self.texts = cache(self._find_texts)
        """Returns the files of a repository that can concern a tool."""
        self._named_paths = cache(self._find_named_paths)
        self._paths = cache(workspace.below)
        self.deployments = cache(self._find_deployments)
        """Returns the directories of a repository that have a file with one of some endings."""
        self.named = cache(self._find_named)
        """Returns the files of a repository whose names match a pattern."""
        self.in_file = cache(self._in_file)
        """Returns the calls of a tool in one text."""
        self.loose = cache(self._loose)
        """Returns the inputs that a repository passes to a tool without calling it."""

    def top(self, directory: str) -> str:
        """Return the root of the repository that holds a directory."""
        return file_search.repository_root(posixpath.join(directory, "_"), self._workspace)

    def of(self, tool: Tool, top: str) -> list[Call]:
        """Return the calls of a tool in the repository with the root `top`."""
        return [call for text in self.texts(tool, top) for call in self.in_file(tool, text)]

    def _find_texts(self, tool: Tool, top: str) -> list[Text]:
        workspace = self._workspace
        if (tool, top) not in workspace.searches:
            paths = (*self._paths(top), *workspace.script_programs(top))
            workspace.searches[tool, top] = [
                path for path in paths if self._may_concern(tool, path)
            ]
        texts = []
        for path in workspace.searches[tool, top]:
            if workspace.is_ignored(path):
                continue
            text = None if workspace.trust_group(path) else read_or_none(workspace, path)
            if text and tool.is_mentioned(text.code):
                texts.append(text)
        return texts

    def _may_concern(self, tool: Tool, path: str) -> bool:
        # An excluded file is not opened: a sparse checkout cannot supply those that it omits.
        if not path.endswith(tool.endings) or self._workspace.is_excluded(path):
            return False
        limit = None if files.is_script(path) else _MAX_DATA
        return file_search.mentions(path, tool.is_mentioned, self._workspace, limit)

    def scripts(self, text: Text, is_relevant: jobs.ScriptFilter) -> Iterator[Script]:
        """Yield the scripts in a file that pass `is_relevant`, except its tests."""
        return jobs.scripts(text, is_relevant, self._make_arguments(text))

    def _find_calls(self, text: Text, is_relevant: jobs.ScriptFilter) -> list[tuple[Script, Call]]:
        own = posixpath.dirname(text.path)
        is_makefile = posixpath.basename(text.path).lower() in ("makefile", "justfile")
        # People and CI jobs start a script in its own directory or in the repository's.
        starts = (own,) if is_makefile else (own, self.top(own))
        arguments = {} if is_relevant == MAKE.is_mentioned else self._make_arguments(text)
        calls: list[tuple[Script, Call]] = []
        for script in jobs.all_scripts(text, is_relevant, arguments):
            if len(calls) > _MAX_CALLS:
                failures.report(text, limit_error(text, phrase("limit.commands"), script.text.line))
                break
            for call in script.runs(is_relevant):
                paths = (resolved(start, path) for start in starts for path in call.directories)
                calls.append((script, replace(call, directories=tuple(dict.fromkeys(paths)))))
        return calls

    def _in_file(self, tool: Tool, text: Text) -> list[Call]:
        calls = (tool.call_in(call) for _, call in self.calls(text, tool.is_mentioned))
        return list(filter(None, calls))

    def _make_arguments(self, makefile: Text) -> jobs.Arguments:
        """Return the values that the calls of `make` may give the variables of a Makefile."""
        arguments: dict[str, list[Argument]] = {}
        if files.language(makefile.path) != "make" or "=" not in makefile.content:
            return arguments
        directory, file_name = posixpath.split(makefile.path)
        for call in self.of(MAKE, self.top(directory)):
            path = call.value("-C", "--directory") or "."
            is_here = matches(directory, [resolved(start, path) for start in call.directories])
            may_be_here = file_name != "Makefile" or "-f" in call.arguments or not call.is_exact
            if (is_here or may_be_here) and not is_illustration(call.origin.path, makefile.path):
                for word in call.words:
                    name = word.pattern.partition("=")[0]
                    value = word.after(len(name) + 1)._replace(names=call.names)
                    arguments.setdefault(name if "=" in word.pattern else "", []).append(value)
        return arguments

    def _loose(self, tool: Tool, top: str) -> list[Assignment]:
        found: list[Assignment] = []
        for text in self.texts(tool, top):
            if "/templates/" in f"/{text.path}" and "{{" in text.content:
                continue  # A chart only prints options, as advice.
            own = self.in_file(tool, text)
            words = (word for call in own for word in (*call.prefix, *call.words))
            explained = {pair for word in words for pair in _PAIR.findall(word.pattern)}
            for _, call in self.calls(text, tool.is_mentioned):
                if tool.call_in(call) is None:
                    items = _assignments(tool, call)
                    found += (item for item in items if (item.name, item.value) not in explained)
        return found

    def may_be_about(
        self, call: Call, directory: str, markers: tuple[str, ...], *, needs_name: bool = False
    ) -> bool:
        """Return whether a call, its file or its location names no other deployment.

        Args:
            call: A call whose own words do not show what it deploys.
            directory: The directory of a chart or a root module.
            markers: The endings of the files that make a directory such a deployment.
            needs_name: Whether only the name of `directory` counts.
        """
        own = posixpath.dirname(call.origin.path)
        top = self.top(own)
        deployments = self.deployments(top, markers)
        if call.program == "tfe_variable":  # Its own module only configures the workspaces.
            deployments = deployments - {own}
        for source in self._sources(call, (own, top), needs_name=needs_name):
            named = self._named_paths(source, own, top)
            if matches(directory, [path for path in named if path == directory or "*" in path]):
                return True
            if not named.isdisjoint(deployments):
                return False
        while own not in (top, directory, "", "/") and own not in deployments:
            own = posixpath.dirname(own)
        return own == directory or (own == top and not needs_name)

    def _sources(self, call: Call, starts: Sequence[str], *, needs_name: bool) -> Iterator[str]:
        """Yield the texts that may name the deployment of a call, the nearest first."""
        entered = [path for path in call.directories if path not in starts]
        yield " ".join((*entered, *(word.likely for word in call.words)))
        text = read_or_none(self._workspace, call.origin.path)
        if text and not (needs_name and call.program == jobs.ACTION):
            yield text.code

    def _find_deployments(self, top: str, markers: tuple[str, ...]) -> Set[str]:
        return {posixpath.dirname(path) for path in self._paths(top) if path.endswith(markers)}

    def _find_named(self, top: str, pattern: str) -> list[str]:
        return [path for path in self._paths(top) if fnmatchcase(posixpath.basename(path), pattern)]

    def _find_named_paths(self, text: str, own: str, top: str) -> set[str]:
        words = {word.removeprefix("*/") for word in _PATH.findall(as_pattern(text))}
        words = {word for word in words if word.strip("./*") and ("*" not in word or "/" in word)}
        return {file_search.resolve(start, word) for word in words for start in (own, top)}


def call_index(workspace: Workspace) -> CallIndex:
    """Return the index that all readers of a workspace share."""
    return _index_of(workspace.unscoped)


_index_of = lru_cache(maxsize=1)(CallIndex)


def resolved(directory: str, path: str) -> str:
    """Return the pattern of the report path that a word names in a working directory."""
    pattern = path if path.startswith(ANYWHERE) else within(".", path)
    if pattern.startswith(ANYWHERE):
        return pattern
    return within(directory, path) if "*" in directory else file_search.resolve(directory, pattern)


def matches(path: str, patterns: Sequence[str]) -> bool:
    """Return whether a report path matches a pattern, in which only `**` spans directories."""
    for pattern in patterns:
        if pattern.startswith((ANYWHERE, "../")) and fnmatchcase(f"/{path}", _anywhere(pattern)):
            return True
        has_same_depth = ANYWHERE in pattern or path.count("/") == pattern.count("/")
        if has_same_depth and fnmatchcase(path, pattern):
            return True
    return False


def _anywhere(pattern: str) -> str:
    rest = pattern.removeprefix(ANYWHERE).lstrip("./")
    return f"*/{rest}" if rest or pattern == ANYWHERE else pattern


def counts_for(item: Assignment, path: str, environment: str, named: str = "") -> bool:
    """Return whether an assignment is no test or example, and is not for another environment.

    Args:
        item: The assignment.
        path: A file of the deployment.
        environment: The environment that the deployment's names show, or "".
        named: The environment that the command's own words show, or "".
    """
    if is_illustration(item.origin.path, path):
        return False
    own = item.environment or named or item.own_environment
    return own in ("", environment or "production")


def _assignments(tool: Tool, call: Call) -> Iterator[Assignment]:
    """Yield the inputs in the words of a call of another program, or of a CI action."""
    is_message = MESSAGE.fullmatch(call.program) and all(map(_DISPLAYED.search, call.outputs))
    if is_message or tool.assignments is None:
        return
    words = (*call.prefix, Argument(call.program, call.origin), *call.words)
    for option in tool.assignments.finditer(" ".join(word.pattern for word in words)):
        for name, value in _PAIR.findall(option[option.lastindex or 0]):
            word = next((word for word in words if f"{name}=" in word.pattern), words[-1])
            origin = word.origin if word.origin.path else call.origin
            yield Assignment(name, value or "*", origin, call, environment=word.environment)
    if _is_deploying_action(tool, call):
        yield Assignment("", "", call.origin, call)
        if not all(map(_HARMLESS_INPUT.fullmatch, call.arguments[1:])):
            yield Assignment.open(call.words[0], call)


def _is_deploying_action(tool: Tool, call: Call) -> bool:
    if call.program != jobs.ACTION or tool.actions is None or not call.words:
        return False
    action = call.arguments[0]
    return bool(tool.actions.search(action)) and not _CHECKING_ACTION.search(action)
