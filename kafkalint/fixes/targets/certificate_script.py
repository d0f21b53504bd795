"""The shell script that creates a new cluster's certificates and passwords when it is run."""

import posixpath
import re
from collections.abc import Sequence

from kafkalint.advice.compose_commands import has_tracked_env_file
from kafkalint.advice.credential_files import (
    CREATED_ADMIN_FILE,
    NODE_USER,
    PASSWORD_VARIABLE,
    certificate_command,
)
from kafkalint.advice.security_plan import SecurityPlan
from kafkalint.core import shell_words
from kafkalint.core.regex import regex
from kafkalint.fixes.editing.draft import Draft, EditError
from kafkalint.fixes.editing.source_text import Replacement
from kafkalint.knowledge.targets import fragment
from kafkalint.model import Cluster
from kafkalint.workspace import disk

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
    is_for_other_services = is_compose and not plan.files.uses_variable
    if is_for_other_services and not has_tracked_env_file(cluster):
        parts.append(_env_file_commands())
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


def writes_env_file(path: str, draft: Draft) -> bool:
    """Return whether a script adds the stores' password to .env."""
    return _env_file_commands() in draft.source(path).content


def spare_tracked_env_file(path: str, cluster: Cluster, draft: Draft) -> None:
    """Keep a script from adding the password to a .env that Git has begun to track."""
    if not (writes_env_file(path, draft) and has_tracked_env_file(cluster)):
        return
    env_file = posixpath.join(posixpath.dirname(path), ".env")
    if disk.file_matches(env_file, re.compile(PASSWORD_VARIABLE.lower().encode())):
        return  # The script has run already.
    start = draft.source(path).content.index(_env_file_commands())
    draft.replace([Replacement(path, start, start + len(_env_file_commands()), "")])


def _env_file_commands() -> str:
    return fragment("brokers", "password-variable", variable=PASSWORD_VARIABLE)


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


def creates_admin_file(cluster: Cluster, draft: Draft) -> bool:
    """Return whether a script of this run or an earlier one creates the administrator's file."""
    if draft.has_written(CREATED_ADMIN_FILE):
        return True
    return any(CREATED_ADMIN_FILE in draft.source(path).content for path in reopen(cluster, draft))


def has_authority(path: str, draft: Draft) -> bool:
    """Return whether a step created the script at `path`, with a CA for further certificates."""
    if not draft.is_created(path):
        return False
    return fragment("brokers", "script-application") in draft.source(path).content
