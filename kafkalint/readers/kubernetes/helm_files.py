"""The chart or helmfile to which a manifest belongs."""

import os

from kafkalint.core import paths as local_paths
from kafkalint.core.regex import regex
from kafkalint.readers.interface import SourceFile
from kafkalint.workspace.access import Workspace

_HELMFILE = regex(r"(?:^|/)(?:helmfile\.d/|(?:[^/]*[._-])?helmfile)[^/]*\.ya?ml(?:\.gotmpl)?\Z")


def is_helmfile(path: str) -> bool:
    """Return whether a file is named like a helmfile."""
    return "helmfile" in path and _HELMFILE.search(path) is not None


def helmfile_environment(file: SourceFile) -> tuple[str, str] | None:
    """Return the helmfile and the environment that a manifest was rendered for, if any."""
    if file.unit and is_helmfile(path := file.unit.path.partition(":")[0]):
        return path, file.unit.environment
    return None


def enclosing_chart(path: str, workspace: Workspace) -> str | None:
    """Return the directory of the outermost Helm chart that contains a file, or None."""
    directory = local_paths.parent(path)
    chart = None
    while True:
        if local_paths.join(directory, "Chart.yaml") in workspace.list(directory):
            chart = directory
        elif chart is not None and os.path.basename(directory) != "charts":
            return chart
        if directory == local_paths.parent(directory):
            return chart
        directory = local_paths.parent(directory)
