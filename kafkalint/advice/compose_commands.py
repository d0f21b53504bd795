"""Commands for a Compose project. All of them start in the directory in which kafkalint runs."""

from __future__ import annotations

import posixpath
from collections.abc import Iterable

from kafkalint.core import shell_words
from kafkalint.core.regex import regex
from kafkalint.core.visible import visible
from kafkalint.model import Cluster, Node, RelatedService
from kafkalint.model.facts import fact

_PLAIN_WORD = regex(r"(?:[A-Za-z]:/)?[\w./@+ -]+")
"""A file name that stays harmless in a sentence, where wrapping can separate its quotes."""


def command_for(processes: Iterable[Node | RelatedService]) -> str:
    """Return `docker compose` with the options that select the files of these services."""
    selections = {process.container.compose_options for process in processes if process.container}
    options = next(iter(selections), ())
    if len(selections) > 1 or not all(map(_PLAIN_WORD.fullmatch, options)):
        return "docker compose -f FILE"
    return shell_words.join(("docker", "compose", *options))


@fact
def compose_command(cluster: Cluster) -> str:
    """Return `docker compose` with the options that select the files of its nodes."""
    return command_for(cluster.nodes or cluster.related_services)


def in_project_directory(cluster: Cluster, commands: str) -> str:
    """Return lines of commands so that they run beside the cluster's Compose file, if any."""
    if cluster.platform != "compose" or not commands:
        return commands
    node = next(node for node in cluster.nodes if node.software == "kafka")
    directory = posixpath.dirname(node.anchor.path)
    if not directory:
        return commands
    return f"cd {visible(shell_words.quote(directory))}\n{commands}cd -\n"
