"""The Helm commands of a script, Makefile or CI job that certainly reach a local cluster.

kind, minikube and k3d make the Kubernetes cluster that they create the current context, unless
an option such as `minikube start --keep-context` prevents that.

https://kind.sigs.k8s.io/docs/user/quick-start/#interacting-with-your-cluster
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import groupby
from posixpath import basename
from typing import Literal, NamedTuple

from kafkalint.core.regex import regex
from kafkalint.interpreters.commands import embedded
from kafkalint.syntax import shell
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Node, Scalar, Sequence

MENTION = regex(r"\b(?:kind create|kind-action|minikube|k3d)\b")
"""A use of a local cluster, which by itself proves nothing about the other commands of a file."""

_START_COMMANDS = (("kind", "create"), ("minikube", "start"), ("k3d", "cluster", "create"))
_START_ACTIONS = ("helm/kind-action@", "medyagh/setup-minikube@", "absaoss/k3d-action@")
# Any other command or action may select another cluster. An assignment has no program.
_NEUTRAL_PROGRAMS = frozenset(
    {"", *"helm kubectl kind minikube k3d ct docker cd echo printf set sleep test [ [[".split()}
)
_NEUTRAL_ACTIONS = ("actions/", "azure/setup-", "docker/", "helm/")
_CONTEXT_OPTIONS = ("--kube-", "--kubeconfig", "--keep-context")
_SWITCHING_WORDS = frozenset({"config", "delete", "stop"})
_SCRIPT_KEYS = ("run", "script", "bash", "shell", "command", "cmd")
_CONDITION_KEYS = ("if", "when", "condition", "tags")


class _Step(NamedTuple):
    """The first line of a command or an action, and what it does to the current context."""

    line: int
    effect: Literal["creates", "keeps", "may-switch"]


def local_lines(text: Text) -> set[int]:
    """Return the numbers of the lines whose commands run only on a local cluster.

    The same script, recipe or list of steps must have created that cluster, unconditionally.
    """
    local: set[int] = set()
    for steps in _sequences(text):
        is_local = False
        for step in steps:
            if step.effect != "keeps":
                is_local = step.effect == "creates"
            if is_local:
                local.add(step.line)
            else:
                local.discard(step.line)
    return local


def _sequences(text: Text) -> Iterator[Iterator[_Step]]:
    if text.path.endswith((".sh", ".bash")):
        yield _commands(text.content, 1)
    elif embedded.is_makefile(text.path):
        yield from _recipes(text)
    for document in embedded.documents(text):
        for node in document.all():
            if isinstance(node, Sequence):
                yield _job_steps(node)


def _recipes(makefile: Text) -> Iterator[Iterator[_Step]]:
    numbered = enumerate(makefile.code.split("\n"), 1)
    for is_recipe, group in groupby(numbered, key=lambda line: not line[1][:1].strip()):
        lines = dict(group)
        if is_recipe:
            script = "\n".join(line.lstrip("\t @+-") for line in lines.values())
            yield _commands(script, min(lines))


def _job_steps(job: Sequence) -> Iterator[_Step]:
    for item in job:
        is_conditional = any(item.get(key) is not None for key in _CONDITION_KEYS)
        for step in _item_steps(item):
            if is_conditional and step.effect == "creates":
                yield step._replace(effect="keeps")
            else:
                yield step


def _item_steps(item: Node) -> Iterator[_Step]:
    nodes = (item, *map(item.get, _SCRIPT_KEYS))
    scripts = [node.embedded_text() for node in nodes if isinstance(node, Scalar)]
    for script in scripts:
        yield from _commands(script.content, script.line)
    if scripts:
        return

    action = item.word("uses").lower()
    if action.startswith(_START_ACTIONS) and item.word("with", "install_only") != "true":
        yield _Step(item.span.line, "creates")
    elif not action.startswith(_NEUTRAL_ACTIONS):
        yield _Step(item.span.line, "may-switch")


def _commands(script: str, first_line: int) -> Iterator[_Step]:
    for command in shell.commands(script):
        line = first_line + script.count("\n", 0, command.start)
        words = (basename(command.program), *command.words[1:])
        creates = any(words[: len(start)] == start for start in _START_COMMANDS)
        if words[0] not in _NEUTRAL_PROGRAMS or _may_select_cluster(command):
            yield _Step(line, "may-switch")
        elif creates and not command.is_conditional:
            yield _Step(line, "creates")
        else:
            yield _Step(line, "keeps")


def _may_select_cluster(command: shell.Command) -> bool:
    if any(word.startswith(_CONTEXT_OPTIONS) for word in command.words):
        return True
    if any("KUBE" in assignment.partition("=")[0] for assignment in command.assignments):
        return True
    return not _SWITCHING_WORDS.isdisjoint(command.words)
