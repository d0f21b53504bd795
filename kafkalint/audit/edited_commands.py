"""What the edit of a file changes in its lines and its commands, and which paths those name."""

import posixpath
import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property
from typing import NamedTuple

from kafkalint.audit.configuration import Configuration
from kafkalint.audit.declarations import Declaration
from kafkalint.core.regex import regex
from kafkalint.interpreters.commands import ADMIN_TOOLS, files, jobs, tools
from kafkalint.interpreters.commands.calls import MESSAGE, Call, as_pattern
from kafkalint.interpreters.commands.index import Tool, resolved
from kafkalint.syntax import failures
from kafkalint.syntax.text import Lines, Text
from kafkalint.workspace.changed_files import ChangedFiles, Versions
from kafkalint.workspace.exclusion import is_script_program, skips_file

_PATH = regex(r"(?<![\w.@-])[\w./-]+")
_CUE = regex(r"(?i)(?:\bcd |-[kf] |(?:dir|directory|path|folder)[\"']?(?: ?[:=] ?| ))[\"']?\Z")
"""The text before a word that shows it to be a path, such as `cd `."""
_MAX_CUE = 20
_START = regex(r"\A(?:\.{0,2}/)+")
_PASSES_INPUT = regex(
    r"(?<![\w-])(?:-var-file|-replace|--extra-vars|--env-file|--parameter-overrides"
    r"|-backend-config|TF_WORKSPACE|TF_CLI_ARGS\w*|workspace select)\b"
)
_SELECTS_STATE = regex(r"\bTF_(?:WORKSPACE|CLI_ARGS)")
"""The variables that select another state or add options, which no model compares."""
_READING = frozenset(
    "fmt validate lint show output version template diff dependency dep repo list ls status get "
    "history search package pull describe logs wait ps build config".split()
)
"""The subcommands of deployment tools that change no deployment."""
_CHANGING = frozenset("apply delete destroy down install replace uninstall up upgrade".split())
"""The usual other ones. After one of them, a word such as `config` is an operand."""
_INPUT_OPTION = regex(r"--?(?:var|e|extra-vars|set(?:-\w+)?|parameter-overrides)(?:=|\Z)")
_LINE = regex(r"(?:\\\n|[^\n])+")
_WINDOWS_SCRIPTS = (".ps1", ".psm1", ".bat", ".cmd")

_COMPOSE = Tool(regex(r"(?:docker-)?compose"), (regex("docker[ -]compose "),))
_KUBECTL = Tool(regex("kubectl|oc"), (regex("kubectl "), regex(r"oc (?:-n|apply|delete) ")))


class Statement(NamedTuple):
    """A line or a command.

    Attributes:
        text: Its words.
        line: Its number; 0 if the edit removes it.
        paths: Patterns for the report paths that it names.
        releases: For a call of Helm or kubectl, the words that may name a release or a cluster.
    """

    text: str
    line: int
    paths: frozenset[str] = frozenset()
    releases: frozenset[str] = frozenset()


class FileEdit:
    """The edit of a text file.

    Args:
        versions: The file before and after it.
        top: The root of the repository, as a report path.
        is_modelled: Whether a model took values from the file. Those are then left out.
        has_operations: Whether a model has its calls of Kafka's tools, which are left out too.
    """

    def __init__(
        self,
        versions: Versions,
        top: str,
        *,
        is_modelled: bool = False,
        has_operations: bool = False,
    ) -> None:
        self._versions = versions
        self._path = versions.after.path
        self._starts = (posixpath.dirname(self._path), top)
        self._is_modelled = is_modelled
        self._has_operations = has_operations
        is_program = files.language(self._path) == "program"
        self._is_source_code = is_program and not self._path.endswith(_WINDOWS_SCRIPTS)

    @cached_property
    def lines(self) -> tuple[list[Statement], list[Statement]]:
        """The lines of both versions, without comments. One that is continued counts once."""
        return _lines(self._versions.before), _lines(self._versions.after)

    @cached_property
    def changed_lines(self) -> list[Statement]:
        """The added lines, and then the removed ones."""
        return _changed(*self.lines)

    @cached_property
    def first_line(self) -> int | None:
        """The first edit that no model accounts for; 0 for a removal, and None without one."""
        before, after = self.lines
        if self._is_modelled and files.is_script(self._path):
            before, after = map(self._other_commands, self._versions)
        elif self._is_modelled or self._is_source_code:
            return None  # Only its calls of deployment tools count.
        if [item.text for item in before] == [item.text for item in after]:
            return None
        return next((item.line for item in _changed(before, after)), 0)

    @cached_property
    def references(self) -> list[Statement]:
        """The changed calls of deployment tools and the changed lines, with what they name."""
        found = _changed(*map(self._deploy_commands, self._versions))
        if self._is_source_code:
            return found
        if not self._is_modelled:
            found += (line._replace(paths=self._named_by([line])) for line in self.changed_lines)
        passes = _SELECTS_STATE if self._is_modelled else _PASSES_INPUT
        passing = [line for line in self.changed_lines if passes.search(line.text)]
        if passing:
            before, after = self.lines
            found.append(passing[0]._replace(paths=self._named_by([*before, *after])))
        return [item for item in found if item.paths or item.releases]

    def _other_commands(self, script: Text) -> list[Statement]:
        """Return the commands of a script, without the values and the topics that a model reads."""
        commands = []
        for call in _calls(script, bool):
            text = " ".join(_words(call, with_values=False))
            creates_topic = "--create" in call.arguments and "--topic" in call.arguments
            is_compared = self._has_operations and call.program in ADMIN_TOOLS
            if call.program and not (
                creates_topic or is_compared or MESSAGE.fullmatch(call.program)
            ):
                commands.append(Statement(text, call.origin.line))
        return commands

    def _named_by(self, lines: Iterable[Statement]) -> frozenset[str]:
        """Return the files and directories in lines of any format."""
        own, top = self._starts
        named: set[str] = set()
        for text in (as_pattern(line.text) for line in lines):
            for match in _PATH.finditer(text):
                word = match[0].rstrip(".")
                before = text[max(0, match.start() - _MAX_CUE) : match.start()]
                if "/" in word or "." in word or _CUE.search(before):
                    # A leading slash may follow a variable for either directory.
                    named.add(resolved(own, word.lstrip("/")))
                    named.add(resolved(top, _START.sub("", word)))
        return frozenset(named.difference(self._starts))

    def _deploy_commands(self, text: Text) -> list[Statement]:
        commands = []
        for tool in (*tools.DEPLOYING, _COMPOSE, _KUBECTL):
            calls = _calls(text, tool.is_mentioned) if tool.is_mentioned(text.content) else ()
            for call in filter(None, map(tool.call_in, calls)):
                operands = [word for word in call.arguments if not word.startswith("-")]
                if _CHANGING.intersection(operands[:3]) or _READING.isdisjoint(operands[:3]):
                    commands.append(self._deploy_command(call, tool))
        return commands

    def _deploy_command(self, call: Call, tool: Tool) -> Statement:
        entered = call.directories or (".",)
        directories = [resolved(start, path) for start in self._starts for path in entered]
        values = (word.likely.rpartition("=")[2] for word in call.words)
        words = [word for word in values if word.strip("*/") and not word.startswith("-")]
        named = {resolved(directory, word) for directory in directories for word in words}
        if tool in (tools.TERRAFORM, tools.HELMFILE) and not call.value("-chdir"):
            named.update(directories)  # These deploy their working directory.
        elif tool is _COMPOSE and not call.value("-f", "--file"):
            # In the root, it more often starts an application's tests.
            named.update(set(directories).difference(self._starts[1:]))
        text = " ".join((*entered, *_words(call, with_values=not self._is_modelled)))
        releases = _without_namespace(words, call) if tool in (tools.HELM, _KUBECTL) else []
        return Statement(text, call.origin.line, frozenset(named), frozenset(releases))


def passed_inputs(configuration: Configuration, changed: ChangedFiles) -> set[str]:
    """Return the declared variables, workspaces and input files that a change passes anew."""
    entries = configuration.clusters.values()
    patterns = dict(item for entry in entries for item in _input_patterns(entry))
    passed: set[str] = set()
    for path in (changed.paths() or ()) if patterns else ():
        is_read = is_script_program(path) or not (skips_file(path) or path.endswith(".tf"))
        if not is_read or path == configuration.file.path or changed.is_identical(path, path):
            continue
        versions = changed.versions(path, path)
        if versions is None:
            continue
        before, after = (text.code for text in versions)
        for name, pattern in patterns.items():
            if Counter(pattern.findall(before)) != Counter(pattern.findall(after)):
                passed.add(name)
    return passed


def _input_patterns(entry: Declaration) -> Iterator[tuple[str, re.Pattern[str]]]:
    """Yield each input of a declared cluster, with a pattern for the words that pass it."""
    for path in entry.input_files:
        yield path, regex(rf"(?<![\w.-]){re.escape(posixpath.basename(path))}(?![\w.-])")
    if entry.workspace:
        selection = r"(?:workspace select|TF_WORKSPACE)\W+"
        yield entry.workspace, regex(rf"{selection}{re.escape(entry.workspace)}\b")
    for name in entry.variables:
        key = re.escape(name)
        forms = [rf"\b{key}(?:=|,ParameterValue=)", rf"\bTF_VAR_{key}\W+", rf"^{key} += *"]
        if name.isupper():
            forms.append(rf"\b{key}: *")
        yield name, regex(rf"(?m)(?:{'|'.join(forms)})\S*")


def _without_namespace(words: Sequence[str], call: Call) -> list[str]:
    others = list(words)
    if (namespace := call.value("-n", "--namespace")) in others:
        others.remove(namespace)
    return others


def _lines(text: Text) -> list[Statement]:
    content = text.code.replace("\r\n", "\n")
    locate = Lines(text._replace(content=content)).origin
    matches = (match for match in _LINE.finditer(content) if match[0].strip())
    return [Statement(match[0].rstrip(), locate(*match.span()).line) for match in matches]


def _changed(before: Sequence[Statement], after: Sequence[Statement]) -> list[Statement]:
    removed = (item._replace(line=0) for item in _surplus(before, after))
    return [*_surplus(after, before), *removed]


def _surplus(items: Sequence[Statement], others: Sequence[Statement]) -> Iterator[Statement]:
    unmatched = Counter(other.text.strip() for other in others)
    for item in items:
        unmatched[item.text.strip()] -= 1
        if unmatched[item.text.strip()] < 0:
            yield item


def _calls(text: Text, is_relevant: jobs.ScriptFilter) -> list[Call]:
    """Return the calls in a file, except those of tests and of other environments."""
    with failures.probing():
        scripts = list(jobs.scripts(text, is_relevant))
        calls = [call for script in scripts for call in script.runs(is_relevant)]
    return [call for call in calls if call.environment in ("", "production")]


def _words(call: Call, *, with_values: bool) -> list[str]:
    """Return the words of a call, optionally without those that give an input its value."""
    words = [call.program]
    is_input = False
    for word in (word.guess(0) for word in call.words):
        if word.startswith("-"):
            is_input = _INPUT_OPTION.match(word) is not None
        elif "=" not in word:
            is_input = False
        if with_values or not is_input:
            words.append(word)
    return words
