"""The command that previews the production stack of a Pulumi project."""

import posixpath
from collections.abc import Iterable

from kafkalint.core.regex import regex
from kafkalint.core.render_commands import ANY_STACK, preview_command
from kafkalint.workspace.environment_files import production_name

_STACK_SETTINGS = regex(r"Pulumi\.(.+)\.ya?ml")


def production_preview(project_files: Iterable[str]) -> str:
    """Return the preview command, given the files in the directory of a project.

    Each stack has a file Pulumi.NAME.yaml. Without `--stack`, Pulumi previews the selected stack.
    The option does not change that selection (`requireStack` in pkg/cmd/pulumi/util.go).
    """
    matches = (_STACK_SETTINGS.fullmatch(posixpath.basename(path)) for path in project_files)
    stacks = [match[1] for match in matches if match]
    return preview_command(production_name(stacks, ANY_STACK))
