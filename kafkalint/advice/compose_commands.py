"""Commands for a Compose project. All of them start in the directory in which kafkalint runs."""

import posixpath
from collections.abc import Iterable

from kafkalint.advice.credential_files import PASSWORD_VARIABLE
from kafkalint.core import shell_words
from kafkalint.core.regex import regex
from kafkalint.core.visible import visible
from kafkalint.knowledge.targets import fragment
from kafkalint.model import Cluster, Node, RelatedService
from kafkalint.model.facts import fact

_PLAIN_WORD = regex(r"(?:[A-Za-z]:/)?[\w./@+ -]+")
"""A file name that stays harmless in a sentence, where wrapping can separate its quotes."""


def command_for(processes: Iterable[Node | RelatedService]) -> str:
    """Return `docker compose` with the options that select the files of these services."""
    processes = list(processes)
    if any(has_template(process.cluster) for process in processes):
        return "docker compose -f DEPLOYED_FILE"
    selections = {process.container.compose_options for process in processes if process.container}
    options = next(iter(selections), ())
    if len(selections) > 1 or not all(map(_PLAIN_WORD.fullmatch, options)):
        return "docker compose -f FILE"
    return shell_words.join(("docker", "compose", *options))


@fact
def compose_command(cluster: Cluster) -> str:
    """Return `docker compose` with the options that select the files of its nodes."""
    return command_for(cluster.nodes or cluster.related_services)


@fact
def has_template(cluster: Cluster) -> bool:
    """Return whether another tool renders or copies one of its files before the start."""
    return bool(cluster.surroundings.template)


@fact
def has_tracked_env_file(cluster: Cluster) -> bool:
    """Return whether Git may track the .env beside its Compose file, which takes no password."""
    return cluster.surroundings.tracks_file(posixpath.join(_project_directory(cluster), ".env"))


@fact
def password_export(cluster: Cluster) -> str:
    """Return the commands that give Compose the stores' password without a .env."""
    path = posixpath.join(_project_directory(cluster), "tls/store.secret")
    quoted_path = visible(shell_words.quote(path))
    return fragment("brokers", "password-export", variable=PASSWORD_VARIABLE, path=quoted_path)


def in_project_directory(cluster: Cluster, commands: str) -> str:
    """Return lines of commands so that they run beside the cluster's Compose file, if any."""
    directory = _project_directory(cluster)
    if not (directory and commands):
        return commands
    return f"cd {visible(shell_words.quote(directory))}\n{commands}cd -\n"


def _project_directory(cluster: Cluster) -> str:
    nodes = (node for node in cluster.nodes if node.software == "kafka")
    node = next(nodes, None)
    if cluster.platform != "compose" or node is None:
        return ""
    return posixpath.dirname(node.anchor.path)
