"""The commands that tasks run, with the variables of a host."""

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from functools import partial

from kafkalint.core import shell_words
from kafkalint.core.errors import InputError
from kafkalint.core.regex import regex
from kafkalint.interpreters.commands.effects import MEMORY_FILE_SYSTEM
from kafkalint.interpreters.commands.run import Script
from kafkalint.interpreters.jinja.ansible_tasks import EDITS, TRUE_WORDS, Step, Tasks, words
from kafkalint.interpreters.jinja.templates import render_script
from kafkalint.interpreters.jinja.variables import Variables
from kafkalint.model.commands import CommandEffect
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Node, Scalar
from kafkalint.workspace.access import read_or_none

_MAY_BE_RELEVANT = regex(
    r"(?i)kafka|--topic|--add|\.sh\b|\.properties|\bsed |\btee |\bmount |>>|\A\{\{[^{}]*\}\}\Z"
)
"""Other commands are not rendered, because that is repeated for every host and loop item."""
_FSTAB_ENTRY = regex(r"(?m)^[ \t]*+\w++[ \t]++((?:\{\{[^{}]*+\}\}|\S)++)[ \t]++(\w+)")
"""The mount point and the type of a file system without a device (fstab(5))."""


def relevant_command(step: Step) -> Node | None:
    """Return the command of a task, unless it cannot concern Kafka."""
    node = _command_node(step)
    if step.action == "script" or any(map(_MAY_BE_RELEVANT.search, words(node))):
        return node
    return None


def _command_node(step: Step) -> Node | None:
    """Return the command of a task: its free form, `cmd` or `argv`."""
    for arguments in (step.module, step.task.get("args")):
        if isinstance(arguments, Scalar) and not arguments.is_null:
            return arguments
        if arguments and (command := arguments.get("cmd") or arguments.get("argv")):
            return command
    return None


def task_scripts(step: Step, variables: Variables, tasks: Tasks) -> Iterator[Script]:
    """Yield the script of each possible run of a `command`, `shell`, `raw` or `script` task."""
    node = relevant_command(step)
    if node is None:
        return
    text = _command_text(node)
    runs_once = step.task.word("run_once").lower() in TRUE_WORDS
    for local, is_certain in step.passes(variables):
        scripts = []
        with suppress(InputError), variables.bound(local):
            scripts = [render_script(text, variables)]
        if scripts and step.action == "script":
            scripts = _local_scripts(step, scripts[0], tasks)
        for script in scripts:
            yield replace(
                script, is_certain=is_certain and script.is_certain, is_on_one_host=runs_once
            )


def memory_mounts(step: Step, variables: Variables) -> Iterator[CommandEffect]:
    """Yield the memory file systems that a task mounts, or adds to /etc/fstab."""
    edits_fstab = step.action in EDITS and step.argument("path", "dest") == "/etc/fstab"
    if step.action != "mount" and not edits_fstab:
        return
    for local, _ in step.passes(variables):
        text = partial(variables.text, local=local)
        if text(step.argument("state")).startswith(("absent", "unmounted")):
            continue
        entries = [(text(step.argument("path", "name")), text(step.argument("fstype")))]
        if edits_fstab:
            entries = _FSTAB_ENTRY.findall(text(step.argument("line", "block")))
        for path, file_system in entries:
            if MEMORY_FILE_SYSTEM.fullmatch(file_system):
                yield CommandEffect(f"mount -t {file_system}", step.task.origin, memory_path=path)


def _command_text(node: Node) -> Text:
    if isinstance(node, Scalar):
        return node.embedded_text()
    command = " ".join(_quote_unless_templated(word) for word in words(node))
    return Text(node.path, command, within=node.span)


def _quote_unless_templated(word: str) -> str:
    return word if "{{" in word else shell_words.quote(word)


def _local_scripts(step: Step, command: Script, tasks: Tasks) -> list[Script]:
    """Return the files that a `script` task may transfer and run."""
    name, _, _ = command.text.content.strip().partition(" ")
    texts = [read_or_none(tasks.workspace, path) for path in tasks.find(step, "files", name)]
    return [Script(text, is_certain=len(texts) == 1) for text in texts if text]
