"""What a script, a Makefile or a CI job shows about the command on one of its lines."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from functools import cached_property
from typing import NamedTuple

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.interpreters.commands import embedded, is_test_or_documentation
from kafkalint.syntax import failures
from kafkalint.syntax.text import Text, limit_error, split_lines
from kafkalint.syntax.tree_node import Mapping, MappingEntry, Node, Scalar, Sequence
from kafkalint.workspace.environment_files import environment_of, environment_word

_TARGET = regex(r"([\w.%/-][^:=]*):(?!=)")
_RULE = regex(r"(?!if|else\b|endif\b)\S")
"""A line that ends a recipe, unlike the conditions of Make."""
_FUNCTION = regex(r"(?:function +)?([\w:-]+) *\(\) *\{?\s*\Z")
_BRANCH = regex(r"""\s*+(?:["']?([\w|"'-]++)\)|(?:el)?if .*? ==? ["']?([\w-]++))""")
"""The label of a `case`, or the word with which an `if` compares a variable."""
_BRANCH_END = regex(r"^\s*+(?:fi|else|elif)\b")
_ARRAY = regex(r"=\(\s[^()]{0,2000}\)")
_STAGE = regex(r"""\s*stage ?\(["']([^"']*)""")
_ASSIGNMENT = regex(r"\s*+(?:export +|local +)?(\w++) *+(?:[:?+]?=|: ) *+(.*)")
_VARIABLE = regex(
    r"\$?\{\{ *(?:\w*\.)*+([^{}]{0,200}?) *\}\}|\$\{([^{}]{0,200})\}|\$\(([^()]{0,200})\)|\$(\w+)"
)
_MAX_REFERENCE_DEPTH = 3
_MAX_VALUE = 500
_MAX_CONTEXT_LINES = 500_000
"""Our limit for all contexts of a file, whose total size is quadratic in its length."""

_NAME_KEYS = ("name", "environment", "stage", "displayName", "job")
_SETTING_KEYS = frozenset(
    "env variables defaults default before_script with environment "
    "working-directory workingDirectory working_directory dir".split()
)
"""The keys with which GitHub, GitLab, Azure, CircleCI and Task set variables or a directory."""
_TRIAL = regex(r"(?i)(?<![a-z])(?:lint|validate|kind|minikube|k3d|preview)(?![a-z])")
_DEPLOYMENT = regex(r"(?i)(?:and|&)[ _-](?:deploy|apply|release)|(?:deploy|apply)[ _-](?:and|&)")
"""A name such as "Test and deploy", which is no evidence of a test."""


class Context(NamedTuple):
    """The surroundings of a line. Lines are given by number, the nearest first.

    Attributes:
        names: Those of its branch, target, function, step and job, the innermost first.
        shell: The lines that may set its working directory.
        scope: The lines that may set its environment variables.
    """

    names: tuple[str, ...] = ()
    shell: tuple[int, ...] = ()
    scope: tuple[int, ...] = ()


class Pipeline:
    """A file with commands.

    Attributes:
        lines: Its lines without comments, by number.
    """

    def __init__(self, text: Text) -> None:
        self.text = text
        self.lines = dict(enumerate(split_lines(text.code), 1))
        self._contexts: dict[int, Context] = {}
        self._remaining_lines = _MAX_CONTEXT_LINES

    def environment(self, number: int, *, counts_trials: bool = True) -> str:
        """Return the environment that the names around a line show, or "". Production wins.

        With `counts_trials`, a test or a trial counts as development.
        """
        environments: list[str] = []
        for name in self.context(number).names:
            is_trial = is_test_or_documentation(name) or _TRIAL.search(name)
            environment = environment_of(environment_word(name.replace("/", " ")))
            if is_trial and environment != "production":
                if counts_trials and not _DEPLOYMENT.search(name):
                    environments.append(environment or "development")
            elif environment:
                environments.append(environment)
        return "production" if "production" in environments else next(iter(environments), "")

    def context(self, number: int) -> Context:
        """Return the surroundings of a line. Beyond our limit, the file counts as invalid."""
        if number in self._contexts or self._remaining_lines < 0:
            return self._contexts.get(number, Context())
        context = self._contexts[number] = self._find_context(number)
        self._remaining_lines -= len(context.scope) + len(context.shell)
        if self._remaining_lines < 0:
            failures.report(self.text, limit_error(self.text, phrase("limit.commands"), number))
        return context

    def _find_context(self, number: int) -> Context:
        if self._documents:
            return self._yaml_context(number)
        if embedded.is_makefile(self.text.path):
            return self._recipe_context(number)
        return self._script_context(number)

    def expanded(self, source: str, depth: int = _MAX_REFERENCE_DEPTH) -> str:
        """Replace each variable with its value if the file gives it only one, or else with *."""

        def value(reference: re.Match[str]) -> str:
            values = set(self._assignments.get(_name(reference), {}).values())
            if not depth or len(values) != 1 or " " in min(values):
                return "*"
            return self.expanded(values.pop(), depth - 1)[:_MAX_VALUE]

        return _VARIABLE.sub(value, source)

    def stored_options(self, command: str, option: str) -> dict[int, str]:
        """Return the values with an option, by line, of the variables that a command uses."""
        stored = {}
        for reference in _VARIABLE.finditer(command):
            for number, value in self._assignments.get(_name(reference), {}).items():
                if option in value:
                    stored[number] = value
        return stored

    @cached_property
    def _assignments(self) -> dict[str, dict[int, str]]:
        values: dict[str, dict[int, str]] = {}
        code = _ARRAY.sub(lambda array: array[0].replace("\n", "\\\n"), self.text.code)
        for line in embedded.logical_lines(self.text._replace(content=code)):
            if assignment := _ASSIGNMENT.match(line.content.replace("\\\n", " ")):
                value = assignment[2].strip().removeprefix("(").strip("\"'")
                values.setdefault(assignment[1], {})[line.line] = value
        return values

    def _recipe_context(self, number: int) -> Context:
        shared = [row for row, line in self.lines.items() if not line.startswith(("\t", " "))]
        rules = (row for row in shared if row <= number and _RULE.match(self.lines[row]))
        start = max(rules, default=0)
        target = _TARGET.match(self.lines.get(start, ""))
        recipe = range(number, start, -1)
        is_one_shell = ".ONESHELL" in self.text.content
        return Context(
            names=(target[1],) if target else (),
            shell=tuple(recipe) if is_one_shell else (),
            scope=(*recipe, *shared),
        )

    def _script_context(self, number: int) -> Context:
        earlier = tuple(range(number, 0, -1))
        names = []
        is_in_branch = True
        for row in earlier:
            line = self.lines.get(row, "")
            is_in_branch &= row == number or ";;" not in line
            if is_in_branch and (branch := _BRANCH.match(line)):
                names.append(branch[1] or branch[2])
            is_in_branch &= row == number or not _BRANCH_END.search(line)
            if block := _FUNCTION.match(line) or _STAGE.match(line):
                names.append(block[1])
            if block or line.startswith("}"):
                break
        return Context(tuple(names), earlier[1:], earlier)

    @cached_property
    def _documents(self) -> list[Node]:
        with failures.probing():
            return embedded.documents(self.text)

    def _yaml_context(self, number: int) -> Context:
        names: list[str] = []
        shell: list[int] = []
        scope: list[int] = []
        path = list(_enclosing(self._documents, number))
        for mapping, entry in reversed(path):
            names.append(entry.key.text)
            if mapping is not path[0][0]:  # A workflow's title covers jobs of several kinds.
                names += [mapping.word(key) or mapping.word(key, "name") for key in _NAME_KEYS]
            earlier = range(number, entry.key.span.line - 1, -1)
            if entry is path[-1][1]:
                shell += earlier[1:]
            if entry is path[-1][1] or entry.key.text == "steps":  # A step may export a variable.
                scope += (row for row in earlier if "=" in self.lines.get(row, ""))
            settings = list(_setting_lines(mapping))
            shell += settings
            scope += settings
        if path and path[0][1].key.text.startswith("."):
            scope += self._lines_of_heirs(*path[0])
        return Context(tuple(filter(None, names)), tuple(shell), tuple(scope))

    def _lines_of_heirs(self, root: Mapping, template: MappingEntry) -> Iterator[int]:
        """Yield the settings of the GitLab jobs that extend a hidden one."""
        for job in root:
            lines = (self.lines.get(row, "") for row in _lines(job))
            if any(template.key.text[1:] in line for line in lines):
                yield from _setting_lines(job.value)


def _name(reference: re.Match[str]) -> str:
    return next(filter(None, reference.groups()), "").removesuffix("[@]")


def _enclosing(nodes: Iterable[Node], number: int) -> Iterator[tuple[Mapping, MappingEntry]]:
    """Yield the mappings around a line with the entry that holds it, the outermost first."""
    started = [node for node in nodes if node.span.line <= number]
    node = max(started, key=lambda node: node.span.line, default=None)
    if isinstance(node, Sequence):
        yield from _enclosing(node, number)
    elif isinstance(node, Mapping):
        entries = [entry for entry in node if entry.key.span.line <= number]
        if entries:
            entry = max(entries, key=lambda entry: entry.key.span.line)
            yield node, entry
            yield from _enclosing([entry.value], number)


def _setting_lines(node: Node) -> Iterator[int]:
    for entry in node if isinstance(node, Mapping) else ():
        if entry.key.text in _SETTING_KEYS:
            yield from _lines(entry)


def _lines(entry: MappingEntry) -> Iterator[int]:
    """Yield the lines of an entry's texts. Those of an alias stand at its anchor."""
    for node in entry.value.all():
        if isinstance(node, Scalar):
            yield from range(node.span.line, node.span.end_line + 1)
