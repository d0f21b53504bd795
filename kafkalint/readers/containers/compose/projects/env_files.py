"""Variables from env files: the `.env` of a project and the `env_file` of a service."""

from __future__ import annotations

from collections.abc import Mapping

from kafkalint.core.errors import InputError
from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.readers.containers.compose.projects.interpolation import Variables, VariableValue
from kafkalint.readers.containers.compose.projects.project import Project
from kafkalint.readers.containers.files import join
from kafkalint.syntax import dotenv
from kafkalint.syntax.text import Text
from kafkalint.workspace import environment_files

_ENV_FILE = regex(r"(?:^|/)(?:[\w-]+\.env|\.env(?:\.[\w-]+)?)\Z")


def read(
    project: Project, text: Text, around: Variables, below: Variables, is_raw: bool = False
) -> dict[str, VariableValue | None]:
    """What an env file gives, in order; None for a name without a value.

    A line sees what is `around`, else earlier lines, else what is `below`; single-quoted values are
    taken as they are. Raises InputError where it is no env file.
    """
    variables: dict[str, VariableValue | None] = {}
    steps = len(around) + len(below) + text.content.count("\n")
    if not project.affords(steps, text.origin(1, 1, 1, 1)):
        return variables
    certain = {name: value for name, value in around.items() if not value.is_doubtful}
    known = {**around, **below, **certain}
    for entry in dotenv.read_raw(text) if is_raw else dotenv.read(text):
        if not entry.is_set:  # an earlier line stays unless there is another value around
            variables[entry.key] = None if entry.key in certain else variables.get(entry.key)
            continue
        variable = VariableValue(entry.value)
        if entry.quote != "'":
            variable = project.interpolate(entry.value, known, entry.origin)
        value = VariableValue(variable.text, (entry.origin, *variable.origins))
        variables[entry.key] = value
        known[entry.key] = certain.get(entry.key, value)
    return variables


def project_variables(project: Project, text: Text | None, around: Variables) -> Variables:
    """The variables of a project: those of its `.env`, under those that are `around`."""
    if text is None:
        return around
    try:
        variables = read(project, text, around, {})
    except InputError as problem:
        project.documents.workspace.leave_out(text.path, problem)
        return around
    if not variables:
        return around
    return {**{name: value for name, value in variables.items() if value is not None}, **around}


def supplied_variables(project: Project, folder: str, around: Variables) -> Variables:
    """Those of a project in `folder`: of its `.env`, and of files for `--env-file` beside it.

    Those for production come before its `.env`, which Compose does not read then.
    """
    documents, own = project.documents, join(folder, ".env")
    workspace = documents.workspace
    offered = [
        path
        for path in environment_files.alternatives(folder, workspace.list)
        if _ENV_FILE.search(path) and path != own
    ]
    if offered:
        from kafkalint.readers.cloud import supplied_values

        files = {path: project_variables(project, documents.perhaps(path), {}) for path in offered}
        supplied = supplied_values.chosen(
            folder,
            {
                path: {name: Value(each.text, each.origins) for name, each in variables.items()}
                for path, variables in files.items()
            },
        )
        around = {**_texts(supplied.production), **around}
    around = project_variables(project, documents.perhaps(own), around)
    return {**_texts(supplied.others, True), **around} if offered else around


def _texts(values: Mapping[str, Value[str]], is_doubtful: bool = False) -> dict[str, VariableValue]:
    """The values as Compose puts them into a text; one that is not known stays a reference."""
    return {
        name: VariableValue(value.or_else(f"${{{name}}}"), value.origins, is_doubtful)
        for name, value in values.items()
    }
