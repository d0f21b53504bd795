"""Resolve a service's variables from `env_file` and `environment`, which takes precedence."""

from __future__ import annotations

import posixpath

from kafkalint.core import paths
from kafkalint.core.errors import InputError
from kafkalint.core.missing_inputs import InputKind, MissingInput
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason, as_reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, unknown
from kafkalint.readers.compose.interpolation import Variables, VariableValue
from kafkalint.readers.compose.project import Project, entry_origin, read_env_file
from kafkalint.readers.compose.trees import PERHAPS_RESET, boolean, pairs, stringified
from kafkalint.syntax.placeholders import placeholder, variables_in
from kafkalint.syntax.tree_node import Entry, Mapping, Node, Scalar, Sequence

# Deliberately broad: a missing env file is disregarded only if nothing links it to Kafka.
_SERVER_HINT = regex(r"(?i)kafka|broker|controller|zoo|zk|confluent|cp-")
_REFERENCE = regex(r"\$(?:\{[^${}]*+\}|\w+)")


def read(project: Project, service: Entry) -> tuple[dict[str, Value[str]], Reason]:
    """Return a container's variables in order, and why there may be more (or "").

    Unresolved references remain as `${X}`. A name without a value is inherited from the shell
    that runs `docker compose`, and is unknown.
    """
    node = service.value
    if not isinstance(node, Mapping):
        return {}, NO_REASON
    entry = node.entries.get("environment")
    inline = dict[str, Value[str]]()
    written = pairs(entry.value if entry else None)
    is_afforded = project.affords(len(written.entries), written)
    if entry is not None and is_afforded:
        via = (*entry.via, *service.via)
        logical = f"services.{service.key.text}.environment."
        for item in project.first(written, "variables", entry.value):
            name, value = _variable(project, item, logical, via)
            inline.pop(name, None)
            inline[name] = value
    variables, missing = _env_files(project, service.key.text, node.get("env_file"), inline)
    for name, value in inline.items():
        variables[name] = _over_env_file(name, value, variables.pop(name, None))
    if not is_afforded and entry is not None:
        missing = missing or as_reason("its environment takes too many steps to evaluate")
    return variables, missing


def _variable(
    project: Project, item: Entry, logical: str, via: tuple[Origin, ...]
) -> tuple[str, Value[str]]:
    """Return a variable's name and value; list items are interpolated before being split."""
    name = item.key.text
    value = item.value
    if "$" in name and isinstance(value, Scalar) and value.span == item.key.span:
        origins = (entry_origin(item, logical + name), *item.via, *via)
        whole = project.text(f"{name}={value.text}" if value.style else name, value, origins)
        expanded, equals, text = (whole.data or "").partition("=")
        if equals and expanded and "$" not in expanded:
            return expanded, whole.with_data(text)
        if expanded := _REFERENCE.sub("", expanded):  # The name if all references are unset.
            return expanded, unknown(phrase("container.depends-on-shell", name=name), *origins)
    return name, _value(project, item, logical + name, via)


def _over_env_file(name: str, value: Value[str], below: Value[str] | None) -> Value[str]:
    """Mark a value unknown if it refers to the `env_file` entry that it overrides.

    Compose does not use `env_file` for interpolation.
    """
    if below is None or not below.is_known or posixpath.basename(below.origins[0].path) == ".env":
        return value
    if below.origins[0][:2] not in (origin[:2] for origin in value.origins):
        return value
    reason = phrase("container.not-from-env-file", name=name)
    return unknown(reason, *value.origins)


def _value(project: Project, item: Entry, logical: str, via: tuple[Origin, ...]) -> Value[str]:
    value = item.value
    origins = (entry_origin(item, logical), *item.via, *via)
    if value.tag == PERHAPS_RESET:
        return unknown("!reset may not remove a variable that is in a list or merged", *origins)
    if type(value) is Scalar and (value.text or value.style) and not value.is_null:
        return project.text(stringified(value), value, origins)
    return _inherited(project, item, origins)


def _inherited(project: Project, item: Entry, origins: tuple[Origin, ...]) -> Value[str]:
    name = item.key.text
    scope = project.scopes.get(item.key.path)
    value = scope.variables.get(name) if scope else None
    if value is not None:
        use = origins[0].supplied_by(value.origins)
        return Value(value.text, (use, *origins[1:], *value.origins))
    return unknown(phrase("container.from-shell", name=name), *origins)


def _env_files(
    project: Project, service: str, node: Node | None, inline: dict[str, Value[str]]
) -> tuple[dict[str, Value[str]], Reason]:
    """Return the variables of a service's env files, and why any are missing.

    A file that is listed twice is applied at its first position.
    """
    variables: dict[str, Value[str]] = {}
    missing = NO_REASON
    listed: dict[tuple[str, str], tuple[Node, Scalar]] = {}
    for item in node.items if isinstance(node, Sequence) else [node] if node is not None else []:
        path = item.get("path") if isinstance(item, Mapping) else item
        if isinstance(path, Scalar) and not path.is_null:
            listed[project.scopes[path.path].directory, project.plain(path)] = item, path
    for item, path in listed.values():
        missing = _load_env_file(project, service, item, path, variables, inline) or missing
    return variables, missing


def _as_variables(values: dict[str, Value[str]]) -> Variables:
    return {
        name: VariableValue(value.or_else(f"${{{name}}}"), value.origins[:1])
        for name, value in values.items()
    }


def _is_unrelated_host_file(project: Project, service: str, path: str) -> bool:
    """Return whether `path` is on the target host and nothing links its service to Kafka."""
    if not paths.is_absolute(path) or project.documents.has(path):
        return False
    node = project.services[service].value
    words = (service, path, project.plain(node.get("image")))
    if any(_SERVER_HINT.search(item.key.text) for item in pairs(node.get("environment"))):
        return False
    return node.get("build") is None and not any(map(_SERVER_HINT.search, words))


def _load_env_file(
    project: Project,
    service: str,
    item: Node,
    path: Scalar,
    variables: dict[str, Value[str]],
    inline: dict[str, Value[str]],
) -> Reason:
    """Add an env file's variables to `variables`; return the reason on failure, or NO_REASON.

    References resolve to the project's variables, then `inline`, then those of env files
    (compose-go 2, `Project.WithServicesEnvironmentResolved`).
    """
    written = project.plain(path)
    name = project.path(written, path)
    text = None if _is_unrelated_host_file(project, service, name) else project.documents.text(name)
    if text is None:
        optional = (
            isinstance(item, Mapping) and boolean(project.plain(item.get("required"))) is False
        )
        reason = (
            phrase("container.env-file-unresolved", path=written)
            if placeholder(written)
            else phrase("container.env-file-missing", path=written)
        )
        inputs = variables_in(written) or [MissingInput(InputKind.FILE, name or written)]
        return NO_REASON if optional else reason.with_inputs(inputs)
    is_raw = project.plain(item.get("format")) == "raw"
    file_variables = project.env_files.get((text.path, is_raw))
    if file_variables is None or "$" in text.content:
        project.used.add(text.path)
        outer = project.scopes[path.path].variables
        certain = {key: value for key, value in outer.items() if not value.is_doubtful}
        outer = {**outer, **_as_variables(inline), **certain}
        try:
            file_variables = read_env_file(project, text, outer, _as_variables(variables), is_raw)
        except InputError as problem:
            notice = Notice("unreadable", text.path, problem.line, problem.text)
            project.documents.notices.append(notice)
            return phrase("container.env-file-unreadable", path=written)
        project.env_files[text.path, is_raw] = file_variables
    if not project.affords(
        sum(2 + len(value.origins) for value in file_variables.values() if value), path
    ):
        return as_reason(f"its env file {written} takes too many steps to evaluate")
    used_by = path.origin
    for key, value in project.first(file_variables.items(), "variables", path):
        logical = f"services.{service}.env_file.{key}"
        if value is None:
            reason = phrase("container.from-shell", name=key)
            variables[key] = unknown(reason, used_by)
            continue
        first, *rest = value.origins
        entry_origin = first._replace(logical=logical).passed_to(used_by)
        variables[key] = Value(value.text, (entry_origin, *rest, used_by))
    return NO_REASON
