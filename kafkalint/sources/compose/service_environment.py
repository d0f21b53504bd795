"""The environment of a service: its env files, and `environment` over them."""

from __future__ import annotations

import posixpath

from kafkalint.errors import InputError
from kafkalint.findings import Notice
from kafkalint.formats.placeholders import placeholder
from kafkalint.formats.tree_node import Entry, Mapping, Node, Scalar, Sequence
from kafkalint.sources.compose.compose_scalars import boolean, stringified
from kafkalint.sources.compose.projects import env_files
from kafkalint.sources.compose.projects.merge import pairs
from kafkalint.sources.compose.projects.project import Project, place
from kafkalint.values import Origin, Value, unknown


def read(project: Project, service: Entry) -> tuple[dict[str, Value[str]], str]:
    """Every variable of the container, in order, and why there may be more ("" where not).

    Unresolved variables stay in a text as `${X}`; a name without a value takes what the
    shell of `docker compose` holds, which is unknown.
    """
    node = service.value
    if not isinstance(node, Mapping):
        return {}, ""
    variables, missing = _env_files(project, service.key.text, node.get("env_file"))
    entry = node.entries.get("environment")
    if entry is not None:
        via = (*entry.via, *service.via)
        if not project.affords(len(pairs(entry.value).entries), entry.value):
            return variables, missing or "its environment takes too many steps to evaluate"
        logical = f"services.{service.key.text}.environment."
        for item in project.first(pairs(entry.value), "variables", entry.value):
            name = item.key.text
            value = _value(project, item, logical + name, via)
            variables[name] = _over_env_file(name, value, variables.pop(name, None))
    return variables, missing


def _over_env_file(name: str, value: Value[str], below: Value[str] | None) -> Value[str]:
    """Unknown where it asks for the line of an `env_file` that it replaces: Compose has none."""
    if below is None or not below.is_known or posixpath.basename(below.origins[0].path) == ".env":
        return value
    if below.origins[0][:2] not in (origin[:2] for origin in value.origins):
        return value
    reason = f"{name} comes from the shell or --env-file, not from the service's env_file"
    return unknown(reason, *value.origins)


def _value(project: Project, item: Entry, logical: str, via: tuple[Origin, ...]) -> Value[str]:
    value = item.value
    origins = (place(item, logical), *item.via, *via)
    if type(value) is Scalar and (value.text or value.style) and not value.is_null:
        return project.text(stringified(value), value, origins)
    return _inherited(project, item, origins)


def _inherited(project: Project, item: Entry, origins: tuple[Origin, ...]) -> Value[str]:
    name = item.key.text
    scope = project.scopes.get(item.key.path)
    value = scope.variables.get(name) if scope else None
    if value is not None:
        return Value(value.text, (*origins, *value.origins))
    return unknown(f"{name} comes from the shell that runs `docker compose`", *origins)


def _env_files(
    project: Project, service: str, node: Node | None
) -> tuple[dict[str, Value[str]], str]:
    variables: dict[str, Value[str]] = {}
    missing = ""
    items = node.items if isinstance(node, Sequence) else [node] if node is not None else []
    for item in items:
        path = item.get("path") if isinstance(item, Mapping) else item
        if not isinstance(path, Scalar) or path.is_null:
            continue
        missing = _one_file(project, service, item, path, variables) or missing
    return variables, missing


def _one_file(
    project: Project, service: str, item: Node, path: Scalar, variables: dict[str, Value[str]]
) -> str:
    """Adds what one env file gives to `variables`; says why it cannot, "" where it does."""
    written = project.plain(path)
    name = project.path(written, path)
    text = project.documents.text(name)
    if text is None:
        optional = (
            isinstance(item, Mapping) and boolean(project.plain(item.get("required"))) is False
        )
        where = "has no value here" if placeholder(written) else "does not exist"
        return "" if optional else f"its env file {written} {where}"
    file_variables = project.env_files.get(text.path)
    if file_variables is None:
        project.used.add(text.path)
        try:
            file_variables = env_files.read(project, text, project.scopes[path.path].variables)
        except InputError as problem:
            notice = Notice("unreadable", text.path, problem.line, problem.message)
            project.documents.notices.append(notice)
            return f"its env file {written} cannot be read"
        project.env_files[text.path] = file_variables
    if not project.affords(
        sum(2 + len(value.origins) for value in file_variables.values() if value), path
    ):
        return f"its env file {written} takes too many steps to evaluate"
    used_by = path.origin
    for key, value in project.first(file_variables.items(), "variables", path):
        logical = f"services.{service}.env_file.{key}"
        if value is None:
            reason = f"{key} comes from the shell that runs `docker compose`"
            variables[key] = unknown(reason, used_by)
            continue
        first, *rest = value.origins
        place = Origin(first.path, first.span, logical)
        variables[key] = Value(value.text, (place, *rest, used_by))
    return ""
