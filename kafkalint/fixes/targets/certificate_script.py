"""The shell script that creates a new cluster's certificates and passwords when it is run."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Sequence

from kafkalint.advice.credential_files import NODE_USER, PASSWORD_VARIABLE, certificate_command
from kafkalint.advice.security_plan import SecurityPlan
from kafkalint.core import shell_words
from kafkalint.core.regex import regex
from kafkalint.fixes.editing.draft import Draft, EditError
from kafkalint.fixes.editing.source_text import Replacement
from kafkalint.knowledge.targets import fragment
from kafkalint.model import Cluster

_STEM = "create-certificates"
NAME = f"{_STEM}.sh"
UNKNOWN_HOST = "DNS:<host>"
"""The name in a certificate that the user must replace."""
_PLAIN_NAME = regex(r"[\w.:-]+")
"""A name that needs no quotes in the script."""


def create(cluster: Cluster, plan: SecurityPlan, draft: Draft) -> str:
    """Write the script and return its path; "" if the plan needs no files.

    In a Compose project it creates ./tls beside the Compose file, which mounts it. Otherwise it
    uses the current directory, as the other steps do.
    """
    if not plan.setup_commands:
        return ""
    is_compose = cluster.platform == "compose"
    directories = [posixpath.dirname(node.anchor.path) for node in plan.nodes]
    directory = directories[0] if is_compose else posixpath.commonpath(directories)
    certificates = plan.node_certificate_commands

    parts = [fragment("brokers", "script-header")]
    if is_compose:
        parts.append(fragment("brokers", "script-directory"))
    parts.append(plan.setup_commands)
    if is_compose and not plan.files.uses_variable:  # The other services still need it.
        parts.append(fragment("brokers", "password-variable", variable=PASSWORD_VARIABLE))
    if certificates:
        parts += [fragment("brokers", "script-application"), certificates]
    return draft.create(posixpath.join(directory, NAME), "".join(parts))


def reopen(cluster: Cluster, draft: Draft) -> list[str]:
    """Return the paths of the scripts with a CA that an earlier run wrote beside the nodes."""
    nodes = (node for node in cluster.nodes if node.software == "kafka")
    directories = [posixpath.dirname(node.anchor.path) for node in nodes]
    scripts = []
    for directory in dict.fromkeys((*directories, posixpath.commonpath(directories))):
        for path in draft.files_in(directory):
            is_named = posixpath.basename(path).startswith(_STEM)
            if is_named and draft.reopen(path, fragment("brokers", "script-application")):
                scripts.append(path)
    return scripts


def of_plan(scripts: Sequence[str], plan: SecurityPlan, draft: Draft) -> str:
    """Return the script with most of the plan's certificates; each cluster has its own."""
    calls = plan.node_certificate_commands.splitlines()

    def coverage(path: str) -> tuple[int, int]:
        content = draft.source(path).content
        lines = content.splitlines()
        return sum(call in lines for call in calls), sum(call in content for call in calls)

    return max(scripts, key=coverage)


def add_nodes(path: str, plan: SecurityPlan, draft: Draft) -> None:
    """Make a script cover the nodes and host names that were added after it was written."""
    for node in plan.nodes.values():
        directory = node.directory_argument
        password_file = fragment("brokers", "password-file", directory=directory)
        if node.reads_password_file and password_file not in draft.source(path).content:
            draft.append(path, password_file)
        _add_names(path, directory, node.certificate_names.split(","), draft)


def _add_names(path: str, directory: str, names: Sequence[str], draft: Draft) -> None:
    call = re.escape(certificate_command(directory, NODE_USER).rstrip())
    argument = re.search(rf"""(?m)^{call} +['"]?([^\s'"]+)""", draft.source(path).content)
    if argument is None:
        draft.append(path, certificate_command(directory, NODE_USER, ",".join(names)))
        return
    present = (*argument[1].split(","), UNKNOWN_HOST)
    if missing := [name for name in names if name not in present]:
        if not all(map(_PLAIN_NAME.fullmatch, missing)):
            raise EditError(f"add the host names of the new nodes to {path} manually")
        addition = "".join(f",{name}" for name in missing)
        draft.replace([Replacement(path, argument.end(), argument.end(), addition)])


def command(path: str, *arguments: str) -> str:
    """Return the command that runs the script. A diff cannot make it executable everywhere."""
    return shell_words.join(("sh", path, *arguments))


def has_authority(path: str, draft: Draft) -> bool:
    """Return whether a step created the script at `path`, with a CA for further certificates."""
    if not draft.is_created(path):
        return False
    return fragment("brokers", "script-application") in draft.source(path).content
