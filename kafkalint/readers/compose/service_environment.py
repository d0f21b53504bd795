"""Resolve a service's variables from `env_file` and `environment`, which takes precedence."""

import posixpath
from typing import NamedTuple

from kafkalint.core import paths
from kafkalint.core.errors import InputError
from kafkalint.core.missing_inputs import InputKind, MissingInput
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, unknown
from kafkalint.knowledge.broker_markers import BROKER_VARIABLE
from kafkalint.readers.compose.interpolation import Variables, VariableValue
from kafkalint.readers.compose.project import Project, entry_origin, read_env_file
from kafkalint.readers.compose.trees import PERHAPS_RESET, boolean, pairs, stringified
from kafkalint.syntax.placeholders import placeholder, variables_in
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, MappingEntry, Node, Scalar, one_or_more

# Deliberately broad: a missing env file is disregarded only if nothing links it to Kafka.
_SERVER_HINT = regex(r"(?i)kafka|broker|controller|zoo|zk|confluent|cp-")
_BROKER_VARIABLE = regex(BROKER_VARIABLE)
_REFERENCE = regex(r"\$(?:\{[^${}]*+\}|\w+)")


class _EnvFileEntry(NamedTuple):
    """An item of a service's `env_file`: a path, or a mapping with `path` and options."""

    service: str
    item: Node
    path: Scalar


def read(project: Project, service: MappingEntry) -> tuple[dict[str, Value[str]], Reason]:
    """Return a container's variables in order, and why there may be more (or NO_REASON).

    Unresolved references remain as `${X}`. A name without a value is inherited from the shell
    that runs `docker compose`, and is unknown.
    """
    node = service.value
    if not isinstance(node, Mapping):
        return {}, NO_REASON
    entry = node.entries.get("environment")
    inline = dict[str, Value[str]]()
    declared = pairs(entry.value if entry else None)
    is_within_budget = project.affords(len(declared.entries), declared)
    if entry is not None and is_within_budget:
        via = (*entry.via, *service.via)
        logical = f"services.{service.key.text}.environment."
        for item in project.first(declared, phrase("compose.variables"), entry.value):
            name, value = _variable(project, item, logical, via)
            inline.pop(name, None)
            inline[name] = value
    variables, missing = _env_files(project, service.key.text, node.get("env_file"), inline)
    for name, value in inline.items():
        variables[name] = _over_env_file(name, value, variables.pop(name, None))
    if not is_within_budget and entry is not None:
        missing = missing or phrase("compose.environment-too-complex")
    return variables, missing


def _variable(
    project: Project, item: MappingEntry, logical: str, via: tuple[Origin, ...]
) -> tuple[str, Value[str]]:
    """Return a variable's name and value; list items are interpolated before being split."""
    name = item.key.text
    value = item.value
    if "$" in name and isinstance(value, Scalar) and value.span == item.key.span:
        origins = (entry_origin(item, logical + name), *item.via, *via)
        assignment = project.text(f"{name}={value.text}" if value.style else name, value, origins)
        expanded, equals, text = (assignment.data or "").partition("=")
        if equals and expanded and "$" not in expanded:
            return expanded, assignment.with_data(text)
        if expanded := _REFERENCE.sub("", expanded):  # The name if all references are unset.
            return expanded, unknown(phrase("container.depends-on-shell", name=name), *origins)
    return name, _value(project, item, logical + name, via)


def _over_env_file(name: str, value: Value[str], overridden: Value[str] | None) -> Value[str]:
    """Mark a value unknown if it refers to the `env_file` entry that it overrides.

    Compose does not use `env_file` for interpolation.
    """
    if (
        overridden is None
        or not overridden.is_known
        or posixpath.basename(overridden.origins[0].path) == ".env"
    ):
        return value
    if overridden.origins[0][:2] not in (origin[:2] for origin in value.origins):
        return value
    reason = phrase("container.not-from-env-file", name=name)
    return unknown(reason, *value.origins)


def _value(
    project: Project, item: MappingEntry, logical: str, via: tuple[Origin, ...]
) -> Value[str]:
    value = item.value
    origins = (entry_origin(item, logical), *item.via, *via)
    if value.tag == PERHAPS_RESET:
        return unknown(phrase("compose.reset"), *origins)
    if type(value) is Scalar and (value.text or value.style) and not value.is_null:
        return project.text(stringified(value), value, origins)
    return _inherited(project, item, origins)


def _inherited(project: Project, item: MappingEntry, origins: tuple[Origin, ...]) -> Value[str]:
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
    entries: dict[tuple[str, str], _EnvFileEntry] = {}
    for item in one_or_more(node):
        path = item.get("path") if isinstance(item, Mapping) else item
        if isinstance(path, Scalar) and not path.is_null:
            directory = project.scopes[path.path].directory
            entries[directory, project.plain(path)] = _EnvFileEntry(service, item, path)

    variables: dict[str, Value[str]] = {}
    missing = NO_REASON
    for entry in entries.values():
        missing = _load_env_file(project, entry, variables, inline) or missing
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
    entry: _EnvFileEntry,
    variables: dict[str, Value[str]],
    inline: dict[str, Value[str]],
) -> Reason:
    """Add an env file's variables to `variables`; return the reason on failure, or NO_REASON."""
    declared_path = project.plain(entry.path)
    path = project.path(declared_path, entry.path)
    text = None
    if not _is_unrelated_host_file(project, entry.service, path):
        text = project.documents.text(path)
    if text is None:
        is_optional = boolean(project.plain(entry.item.get("required"))) is False
        return NO_REASON if is_optional else _missing_file_reason(declared_path, path)

    try:
        file_variables = _parse_env_file(project, entry, text, variables, inline)
    except InputError as problem:
        notice = Notice("unreadable", text.path, problem.line, problem.reason)
        if _BROKER_VARIABLE.search(text.code):
            project.documents.notices.append(notice)
        else:
            project.env_file_errors.append((entry.service, notice))
        return phrase("container.env-file-unreadable", path=declared_path)

    steps = sum(2 + len(value.origins) for value in file_variables.values() if value)
    if not project.affords(steps, entry.path):
        return phrase("compose.env-file-too-complex", path=declared_path)
    for name, value in project.first(
        file_variables.items(), phrase("compose.variables"), entry.path
    ):
        variables[name] = _env_file_value(entry, name, value)
    return NO_REASON


def _missing_file_reason(declared_path: str, path: str) -> Reason:
    if placeholder(declared_path):
        reason = phrase("container.env-file-unresolved", path=declared_path)
    else:
        reason = phrase("container.env-file-missing", path=declared_path)
    inputs = variables_in(declared_path) or [MissingInput(InputKind.FILE, path or declared_path)]
    return reason.with_inputs(inputs)


def _parse_env_file(
    project: Project,
    entry: _EnvFileEntry,
    text: Text,
    earlier: dict[str, Value[str]],
    inline: dict[str, Value[str]],
) -> dict[str, VariableValue | None]:
    """Parse and interpolate an env file, once per project if it has no references.

    References resolve to the project's variables, then `inline`, then those of `earlier` env files
    (compose-go 2, `Project.WithServicesEnvironmentResolved`). Raises InputError.
    """
    is_raw = project.plain(entry.item.get("format")) == "raw"
    cached = project.env_files.get((text.path, is_raw))
    if cached is not None and "$" not in text.content:
        return cached

    project.used.add(text.path)
    project_variables = project.scopes[entry.path.path].variables
    certain = {name: value for name, value in project_variables.items() if not value.is_doubtful}
    outer = {**project_variables, **_as_variables(inline), **certain}
    variables = read_env_file(project, text, outer, _as_variables(earlier), is_raw)
    project.env_files[text.path, is_raw] = variables
    return variables


def _env_file_value(entry: _EnvFileEntry, name: str, variable: VariableValue | None) -> Value[str]:
    """Return a variable located at its line and at the `env_file` entry that loads it."""
    use = entry.path.origin
    if variable is None:
        return unknown(phrase("container.from-shell", name=name), use)
    line, *references = variable.origins
    logical = f"services.{entry.service}.env_file.{name}"
    return Value(variable.text, (line._replace(logical=logical).passed_to(use), *references, use))
