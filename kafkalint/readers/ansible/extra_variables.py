"""The variables that commands pass with `-e`, which win over all others.

Source: the options of `ansible-playbook`.
"""

import posixpath
from collections.abc import Iterator
from fnmatch import fnmatchcase
from functools import cache, lru_cache
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.interpreters.commands.calls import Argument, Call
from kafkalint.interpreters.commands.files import is_for_secrets
from kafkalint.interpreters.commands.index import Assignment, call_index, counts_for, resolved
from kafkalint.interpreters.commands.tools import ANSIBLE
from kafkalint.interpreters.jinja.variables import definitions
from kafkalint.syntax import failures, yaml
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Scalar
from kafkalint.workspace.access import Workspace, read_or_none
from kafkalint.workspace.environment_files import environment_of_file

_TAKES_VALUE = regex(
    r"-[eiltucfTM]|--(?:extra-vars|inventory|limit|(?:skip-)?tags|[\w-]*user|forks|timeout"
    r"|connection|private-key|[\w-]+-(?:file|args|id|method)|start-at-task|module-path)"
).fullmatch
_ONLY_REPORTING = "-C --check --syntax-check --list-hosts --list-tags --list-tasks".split()
_PLAYBOOK = regex(r"\.ya?ml\Z|\A[\w*]+\.[\w*]+\.")


class _Command(NamedTuple):
    """Patterns for the inventories and playbooks of a command; none if it does not name them."""

    inventories: list[str]
    playbooks: list[str]
    assignments: list[Assignment]


class ExtraVariables:
    """The commands in the repositories of a workspace."""

    def __init__(self, workspace: Workspace) -> None:
        self._workspace = workspace
        self._index = call_index(workspace)
        self._commands = cache(lambda top: list(self._find_commands(top)))
        self.of = cache(self._of)
        """Returns what commands may pass with an inventory to a playbook, which may be ""."""

    def _of(self, inventory: str, playbook: str) -> list[Assignment]:
        found: list[Assignment] = []
        environment = environment_of_file(inventory)
        for command in self._commands(self._index.top(posixpath.dirname(inventory))):
            names = (name.lstrip("./*").rstrip("/") or "*" for name in command.inventories)
            is_named = any(fnmatchcase(f"/{inventory}/", f"*/{name}/*") for name in names)
            if (command.inventories and not is_named) or not self._runs(command, playbook):
                continue
            named = environment_of_file(" ".join(command.inventories))
            items = (item for item in command.assignments if playbook or not item.is_open)
            found += (item for item in items if counts_for(item, inventory, environment, named))
        return found

    def _runs(self, command: _Command, playbook: str) -> bool:
        """Return whether a command runs a playbook, or one that imports it."""
        directory, name = posixpath.split(playbook)
        if not playbook or not command.playbooks:
            return True
        for pattern in map(posixpath.basename, command.playbooks):
            paths = [] if "*" in pattern else self._index.named(self._index.top(directory), pattern)
            texts = (read_or_none(self._workspace, path) for path in paths)
            if fnmatchcase(name, pattern) or any(text and name in text.code for text in texts):
                return True
        return False

    def _find_commands(self, top: str) -> Iterator[_Command]:
        yield _Command([], [], self._index.loose(ANSIBLE, top))
        for call in self._index.of(ANSIBLE, top):
            count = sum(bool(_PLAYBOOK.search(word.likely)) for word in call.operands(_TAKES_VALUE))
            words = call.parsed(_TAKES_VALUE, max(count, 1))
            if not words.operands or words.has(*_ONLY_REPORTING):
                continue
            assignments = [Assignment.open(word, call) for word in words.open_words]
            for word in words.values("-e", "--extra-vars"):
                assignments += self._assignments(word, call)
            inventories = words.values("-i", "--inventory", "--inventory-file")
            playbooks = [word.likely for word in words.operands]
            yield _Command([word.pattern for word in inventories], playbooks, assignments)

    def _assignments(self, word: Argument, call: Call) -> Iterator[Assignment]:
        """Yield the variables of one `-e`: a file, YAML or JSON, or `name=value` pairs."""
        whole = Assignment.of(word, call)
        text: Text | None = Text(call.origin.path, word.pattern.replace("*", "_"))
        if word.pattern.startswith("@"):
            if is_for_secrets(word.pattern):
                return
            paths = [resolved(start, word.text[1:]) for start in call.directories]
            texts = (read_or_none(self._workspace, path) for path in paths if "*" not in path)
            text = next(filter(None, texts), None)
        elif not word.pattern.startswith("{"):
            pairs = [part.partition("=") for part in word.pattern.split()]
            for name, _, value in filter(lambda pair: pair[1], pairs):
                yield whole._replace(
                    name=name, value="*" if word.is_doubted else value.strip("\"'")
                )
            if word.pattern.strip() == "*":
                yield whole._replace(name="*", is_open=True)
            return
        with failures.probing():
            root = yaml.mapping(text)
        if root is None:
            yield whole._replace(name="*", value="*", is_open=True)
        for name, node in definitions(root).items():
            value = node.text if isinstance(node, Scalar) and node.text != "_" else "*"
            yield whole._replace(name=name, value=value)


extra_variables = lru_cache(maxsize=1)(ExtraVariables)
"""Returns the commands of a workspace, which all its hosts share."""
