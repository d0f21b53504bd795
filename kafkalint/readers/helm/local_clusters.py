"""The parts of a script, Makefile or CI job that certainly run on a local Kubernetes cluster.

kind, minikube and k3d make the cluster that they create the current context, so the Helm commands
that follow install into it.

https://kind.sigs.k8s.io/docs/user/quick-start/#interacting-with-your-cluster
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import groupby
from posixpath import basename
from typing import NamedTuple

from kafkalint.readers.commands import embedded
from kafkalint.syntax import shell
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Node, Scalar, Sequence

_START_COMMANDS = (("kind", "create"), ("minikube", "start"), ("k3d", "cluster", "create"))
_START_ACTIONS = ("helm/kind-action@", "medyagh/setup-minikube@", "absaoss/k3d-action@")
_SCRIPT_KEYS = ("run", "script", "bash", "shell", "command", "cmd")
_CONDITION_KEYS = ("if", "when", "condition")
_CONTEXT_SWITCHES = ("kube-context", "use-context", "kubectx", "kubeconfig", "get-credentials")
_SHELL_SUFFIXES = (".sh", ".bash")


class _Script(NamedTuple):
    """Commands that begin at `first_line`, and whose context lasts until `last_line`."""

    content: str
    first_line: int
    last_line: int


def local_lines(text: Text) -> set[int]:
    """Return the numbers of the lines that run only after a local cluster has been created.

    That is the rest of a script, recipe or list of steps, up to a line that may select another
    cluster. A cluster that is created under a condition proves nothing.
    """
    lines = text.code.lower().split("\n")
    local = set()
    for script in _scripts(text):
        start = _start_line(script)
        if start is None:
            continue
        for number, line in enumerate(lines[start : script.last_line], start + 1):
            if any(switch in line for switch in _CONTEXT_SWITCHES):
                break
            local.add(number)
    return local


def _start_line(script: _Script) -> int | None:
    """Return the last line of the first unconditional command that creates a local cluster."""
    for command in shell.commands(script.content):
        if _creates_cluster(command) and not command.is_conditional:
            return script.first_line + script.content.count("\n", 0, command.end)
    return None


def _creates_cluster(command: shell.Command) -> bool:
    words = (basename(command.program), *command.words[1:])
    return any(words[: len(start)] == start for start in _START_COMMANDS)


def _scripts(text: Text) -> Iterator[_Script]:
    if text.path.endswith(_SHELL_SUFFIXES):
        yield _Script(text.content, 1, text.content.count("\n") + 1)
    elif embedded.is_makefile(text.path):
        yield from _recipes(text)
    for document in embedded.documents(text):
        for node in document.all():
            if isinstance(node, Sequence):
                yield from _steps(node)


def _recipes(makefile: Text) -> Iterator[_Script]:
    numbered = enumerate(makefile.code.split("\n"), 1)
    for is_recipe, group in groupby(numbered, key=lambda line: not line[1][:1].strip()):
        lines = dict(group)
        if is_recipe:
            content = "\n".join(line.lstrip("\t @+-") for line in lines.values())
            yield _Script(content, min(lines), max(lines))


def _steps(steps: Sequence) -> Iterator[_Script]:
    for step in steps:
        is_conditional = any(step.get(key) is not None for key in _CONDITION_KEYS)
        last_line = _last_line(step if is_conditional else steps)
        if _is_cluster_action(step):
            yield _Script("kind create cluster", _last_line(step), last_line)
        for node in (step, *map(step.get, _SCRIPT_KEYS)):
            if isinstance(node, Scalar):
                yield _Script(node.text, node.embedded_text().line, last_line)


def _is_cluster_action(step: Node) -> bool:
    only_installs = step.word("with", "install_only") == "true"
    return step.word("uses").lower().startswith(_START_ACTIONS) and not only_installs


def _last_line(node: Node) -> int:
    """Return the last line with a value. The span of a block ends where the next one begins."""
    values = (part for part in node.all() if isinstance(part, Scalar))
    ends = (value.span.end_line - (value.span.end_column == 1) for value in values)
    return max(ends, default=node.span.line)
