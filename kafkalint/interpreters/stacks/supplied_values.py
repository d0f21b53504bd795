"""Format-independent selection of variable values from files near a template."""

from collections.abc import Callable, Iterable, Mapping
from typing import Any, NamedTuple

from kafkalint.core.errors import InputError
from kafkalint.core.missing_inputs import InputKind
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import lacking
from kafkalint.core.values import Value, unknown
from kafkalint.interpreters.stacks.resource import plain, snake
from kafkalint.model.inputs import invalid_file_reason
from kafkalint.workspace import environment_files
from kafkalint.workspace.access import Workspace
from kafkalint.workspace.workspace import error_origin

_CONFLICT_REASON = phrase("stack.conflicting-files")
_MAYBE_NOT_PRODUCTION = phrase("stack.other-environment")
"""The reason that marks a value of `others`."""
# Conventional variable names; the tools have no standard one for the environment.
_ENVIRONMENT = regex(r"(?:deploy(?:ment)?_)?(?:environment|env|stage)(?:_name|_type)?")

type Values = dict[str, Value[Any]]


class SuppliedValues(NamedTuple):
    """Variable values by precedence.

    `production` overrides the template's values and defaults; `others` only fills gaps. `files`
    holds the values of every file, including those for other environments.
    """

    production: Values
    others: Values
    files: Mapping[str, Values]


def load_nearby(
    directory: str, workspace: Workspace, read: Callable[[str], Mapping[str, Values]]
) -> SuppliedValues:
    """Load the variable files in and near a directory with `read`, grouped by environment."""
    files: dict[str, Values] = {}
    for path in environment_files.candidate_files(directory, workspace.list, workspace.directories):
        files.update(read(path))
    return select_by_environment(directory, files)


def select_by_environment(directory: str, files: Mapping[str, Values]) -> SuppliedValues:
    """Select the values of production files and of environment-neutral files."""
    others = merge_alternative_files(
        files[path] for path in environment_files.without_environment(files, directory)
    )
    return SuppliedValues(
        merge_alternative_files(
            files[path] for path in environment_files.for_production(files, directory)
        ),
        {name: _with_reason(value, _MAYBE_NOT_PRODUCTION) for name, value in others.items()},
        files,
    )


def unknown_values(names: Iterable[str], problem: InputError) -> Values:
    """Return an unknown value for each variable that an invalid file may set."""
    return dict.fromkeys(names, unknown(invalid_file_reason(error_origin(problem, problem.path))))


def declared_environment(names: Iterable[str], value_of: Callable[[str], Value[Any]]) -> str:
    """Return the value of a variable such as `environment`, or ""; production wins a conflict."""
    values = (value_of(name) for name in names if _ENVIRONMENT.fullmatch(snake(name)))
    visible = (value.data for value in values if value.is_known and not value.sensitive)
    words = [str(data) for data in visible if isinstance(data, str) and data]
    return (*environment_files.for_production(words, ""), *words, "")[0]


def reconcile_with_default(name: str, value: Value[Any], default: Value[Any] | None) -> Value[Any]:
    """Return a supplied value, or unknown if production might use a different default."""
    if value.reason != _MAYBE_NOT_PRODUCTION:
        return value
    if default is None or str(_plain(value)).lower() == str(_plain(default)).lower():
        return _with_reason(value, NO_REASON)
    reason = phrase("stack.default-replaced")
    return unknown(
        lacking(reason, InputKind.PARAMETER, name), *default.origins[:1], *value.origins[:1]
    )


def _with_reason(value: Value[Any], reason: Reason) -> Value[Any]:
    if not value.is_known:
        return value
    return Value(value.data, value.origins, value.provenance, reason, value.sensitive)


def merge_alternative_files(alternatives: Iterable[Values]) -> Values:
    """Merge the values of alternative files; conflicting values become unknown."""
    result: Values = {}
    for values in alternatives:
        for name, value in values.items():
            other = result.setdefault(name, value)
            if _plain(other) != _plain(value):
                reason = lacking(_CONFLICT_REASON, InputKind.PARAMETER, name)
                result[name] = unknown(reason, *other.origins[:1], *value.origins[:1])
    return result


def _plain(value: Value[Any]) -> Any:
    """Convert a value to plain data, or return it unchanged if that fails."""
    try:
        return plain(value)
    except ValueError:
        return value


def opposite(default: object) -> bool | int | str | None:
    """Return the other position of a switch, or None if the default is not that of a switch."""
    if isinstance(default, bool):
        return not default
    if isinstance(default, str):
        word = {"false": "true", "true": "false", "no": "yes", "yes": "no"}.get(default.lower())
        return word.title() if word and default.istitle() else word
    return 1 if default == 0 else None
