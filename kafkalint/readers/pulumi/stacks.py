"""Selection of the reader for each Pulumi file, and conversion of the stacks to clusters."""

import posixpath
from collections.abc import Iterator, Sequence
from itertools import chain
from typing import NamedTuple

from kafkalint.core import render_commands
from kafkalint.core.errors import InputError
from kafkalint.core.limits import BudgetExceeded
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import joined, phrase
from kafkalint.interpreters.stacks.resource import Stack
from kafkalint.readers.cloud import mentions_kafka, platforms
from kafkalint.readers.interface import Reading, SourceFile
from kafkalint.readers.pulumi import exports, is_project, programs
from kafkalint.syntax import yaml
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping
from kafkalint.workspace.access import Workspace, read_or_none
from kafkalint.workspace.pulumi_previews import production_preview

_SOURCE_ENDINGS = (".ts", ".js", ".mjs", ".py", ".go", ".cs", ".fs", ".java")


class _UnevaluatedProject(NamedTuple):
    """A project whose program is in a language other than YAML."""

    path: str
    runtime: str


def read_files(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Load clusters from Pulumi files, with notices for unreadable input."""
    reading = Reading()
    for stack in read_stacks(files, workspace, reading.notices):
        described = platforms.clusters(stack)
        reading.clusters.extend(described.clusters)
        reading.alerts.extend(described.alerts)
        reading.notices.extend(described.notices)
        reading.script_edits.update(described.script_edits)
        if described.clusters:
            reading.consumed.update(stack.files)
            if stack.incomplete_reason.key in (
                "stack.unchanged-omitted",
                exports.FAILED_PREVIEW.key,
            ):
                reading.notices.append(_partial_preview_notice(stack))
    return reading


def read_stacks(
    files: Sequence[SourceFile], workspace: Workspace, notices: list[Notice]
) -> Iterator[Stack]:
    """Yield a stack for each YAML program, preview and export, appending to `notices`."""
    export_directories: set[str] = set()
    unevaluated: list[_UnevaluatedProject] = []
    for file in files:
        result: Stack | _UnevaluatedProject | None = None
        try:
            if _is_json(file.text):
                result = exports.load_stack(file.text)
                export_directories.add(posixpath.dirname(file.path))
            elif is_project(file.path):
                result = _load_project(file.text, workspace)
        except InputError as problem:
            notices.append(Notice("unreadable", file.path, problem.line, problem.reason))
        except BudgetExceeded as problem:
            notices.append(Notice("unreadable", file.path, 0, problem.reason))
        if isinstance(result, _UnevaluatedProject):
            unevaluated.append(result)
        elif result is not None:
            yield result

    for project in unevaluated:
        if posixpath.dirname(project.path) not in export_directories:
            notices.append(_preview_notice(project, workspace))


def _partial_preview_notice(stack: Stack) -> Notice:
    message = joined(
        "; ", (stack.incomplete_reason, render_commands.run(render_commands.PULUMI_PREVIEW))
    )
    return Notice("unreadable", stack.anchor.path, 0, message)


def _is_json(text: Text) -> bool:
    return text.content.lstrip("\ufeff \t\r\n").startswith("{")


def _load_project(text: Text, workspace: Workspace) -> Stack | _UnevaluatedProject | None:
    """Load a project file; None if it has no supported resources or does not concern Kafka."""
    documents = yaml.read(text)
    project = documents[0].root if documents else None
    if not isinstance(project, Mapping):
        return None
    runtime = project.word("runtime") or project.word("runtime", "name")
    if runtime in ("", "yaml"):
        return programs.load_stack(text.path, project, workspace)
    if _project_mentions_kafka(text, workspace):
        return _UnevaluatedProject(text.path, runtime)
    return None


def _project_mentions_kafka(project: Text, workspace: Workspace) -> bool:
    """Return whether the project or an adjacent program mentions Kafka or a Kafka service."""
    paths = workspace.list(posixpath.dirname(project.path))
    sources = (read_or_none(workspace, path) for path in paths if path.endswith(_SOURCE_ENDINGS))
    return any(mentions_kafka(text.plain.encode()) for text in chain([project], sources) if text)


def _preview_notice(project: _UnevaluatedProject, workspace: Workspace) -> Notice:
    directory = posixpath.dirname(project.path)
    advice = render_commands.run(production_preview(workspace.list(directory)), directory)
    message = joined(": ", (phrase("stack.pulumi-program", runtime=project.runtime), advice))
    return Notice("skipped", project.path, 1, message)
