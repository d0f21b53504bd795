"""Compose files that were renamed to disable them or to keep a copy."""

from kafkalint.core.regex import regex
from kafkalint.interpreters.commands.files import may_be_pipeline
from kafkalint.workspace.access import Workspace
from kafkalint.workspace.nearby_files import mention_of, referring_files

_BACKUP = regex(
    r"(?i)\.ya?ml[._-](?:bac?k|backup|bkp?|deprecated|disabled?|off|old|orig|original|saved?|unused)"
    r"(?:[._-]?\d[\d._-]*)?\Z|[._-]disabled\.ya?ml\Z"
)
_FILE_COMMAND = regex(r"\b(?:cp|mv|rm)\s")
"""A command that switches a file on or off; Compose then reads it under its other name."""


def is_unused_backup(path: str, workspace: Workspace) -> bool:
    """Return whether a file is named like a backup, and neither user nor script uses it."""
    if not _BACKUP.search(path) or path in workspace.named_files:
        return False
    mention = mention_of(path)
    for text in referring_files(path, _may_start, workspace):
        lines = text.code.replace("\\\n", " ").splitlines()
        if any(mention.search(line) and not _FILE_COMMAND.search(line) for line in lines):
            return False
    return True


def _may_start(path: str) -> bool:
    return may_be_pipeline(path) or path.endswith((".env", ".service"))
