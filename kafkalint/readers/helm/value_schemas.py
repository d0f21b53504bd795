"""The check of values against `values.schema.json`, without which Helm renders nothing.

References to other documents, which Helm would download, `format`, `multipleOf` and patterns that
could be slow accept any value.

Source: https://helm.sh/docs/topics/charts/#schema-files, and `helm template` of Helm 4.2.
"""

import json
import posixpath
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, Any

from kafkalint.core.bounded_patterns import matches_part
from kafkalint.core.limits import Budget
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Span
from kafkalint.model.inputs import Caveat
from kafkalint.readers.helm import local_charts
from kafkalint.readers.helm.chart_values import merged
from kafkalint.readers.helm.dependencies import chart_index
from kafkalint.readers.helm.installers import Installer
from kafkalint.readers.helm.releases import Release
from kafkalint.syntax.go_templates.data import DependencyValues
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.tree_node import Mapping
from kafkalint.workspace.workspace import Files

if TYPE_CHECKING:
    from jsonschema import ValidationError

_FILE = "values.schema.json"
_SKIPPED = regex(r"(?i)(?:skip|disable)[-_]?schema[-_]?validation(?![\"':= ]{1,9}false)")
"""The option of Helm, helmfile, Argo CD and Flux that turns the check off."""
_LENIENT = regex(r'"(?:pattern(?:Properties)?|format|multipleOf)"|[rR]ef"\s*+:\s*+"[^#]')
_BY_PATTERN = "boundedPatternProperties"
_IDENTIFIERS = ("$schema", "$id", "id")
_REFERENCES = ("$ref", "$dynamicRef")


def caveats(
    release: Release, defaults: Mapping, installers: Sequence[Installer], files: Files
) -> Iterator[Caveat]:
    """Yield the first rejected value for each schema of a local chart and its enabled subcharts.

    `installers` are those that may create the release. Raises BudgetExceeded.
    """
    index = chart_index(files)
    directory = release.chart.directory or ""
    charts = (directory, *index.used_by(directory))
    if not any(posixpath.join(chart, _FILE) in index.files(chart) for chart in charts):
        return
    paths = (release.origin.path, *(installer.path for installer in installers))
    if any(_SKIPPED.search(text.code) for text in filter(None, map(index.read, paths))):
        return
    written = merged(defaults, release.values)
    for chart, parents, values in local_charts.chart_values(
        directory, files, release.values, replaces_defaults=release.replaces_defaults
    ):
        path = posixpath.join(chart, _FILE)
        text = index.read(path) if path in index.files(chart) else None
        if text is None:
            continue
        start = Origin(path, Span(1, 1, 1, 1))
        try:
            errors = _errors(text.content, values)
            error = next((item for item in errors if _is_certain(item, bool(installers))), None)
        except Exception:  # jsonschema raises anything for an invalid schema.
            yield Caveat(_FILE, start)
            continue
        if error is not None:
            yield _rejection([*parents, *_keys(error)], written, start)


def _keys(error: Any) -> list[str]:
    """Return the keys that lead to the rejected or missing value of a `ValidationError`."""
    keys = list(map(str, error.absolute_path))
    if error.validator == "required":
        keys.append(next(key for key in error.validator_value if key not in error.instance))
    return keys


def _rejection(keys: Sequence[str], written: Mapping, schema: Origin) -> Caveat:
    """Return the caveat at the value, or at the nearest key above it that is written."""
    entries = (written.entry(*keys[:length]) for length in range(len(keys), 0, -1))
    origin = next((entry.value.origin for entry in entries if entry), schema)
    name = ".".join((".Values", *keys))
    cause = phrase(
        "chart.rejected-by-schema", schema=schema.path, key=name, path=origin.path, line=origin.line
    )
    return Caveat(_FILE, origin, cause=cause, advice=phrase("advice.match-schema"))


def _is_certain(error: ValidationError, has_installer: bool) -> bool:
    """Return False if the value is unknown, or if it is unset and something else may supply it."""
    value = error.instance
    if isinstance(value, str) and placeholder(value):
        return False
    if error.validator == "required" and isinstance(value, DependencyValues):
        return False
    # The credentials and images that a command passes are not among the values of its release.
    return not has_installer or not (error.validator == "required" or value == "")


def _errors(content: str, values: dict[str, Any]) -> Iterator[ValidationError]:
    """Yield the violations of a schema, within a budget and with linear regular expressions."""
    from jsonschema import Draft7Validator, validators  # It takes 0.1 s.

    budget = Budget()

    def counted(keyword: Any) -> Any:
        def check(*arguments: Any) -> Any:
            budget.spend()
            return keyword(*arguments)

        return check

    draft = validators.validator_for(json.loads(content), default=Draft7Validator)
    keywords = {**draft.VALIDATORS, "pattern": _pattern, _BY_PATTERN: _properties_by_pattern}
    keywords["multipleOf"] = lambda *_: ()  # Helm divides exactly, and jsonschema with floats.
    validator = validators.extend(  # type: ignore[no-untyped-call]
        draft,
        {name: counted(keyword) for name, keyword in keywords.items()},
        type_checker=Draft7Validator.TYPE_CHECKER,  # Helm parses every number as a float.
    )
    errors = validator(json.loads(content, object_hook=_self_contained)).iter_errors(values)
    is_lenient = _LENIENT.search(content) is not None
    return (error for error in errors if not (is_lenient and _follows_from_match(error)))


def _follows_from_match(error: ValidationError) -> bool:
    """Return whether a value is rejected because it matches, which a lenient keyword can cause."""
    matches_several = error.validator == "oneOf" and not error.context
    return matches_several or not {"not", "then"}.isdisjoint(error.absolute_schema_path)


def _pattern(_validator: Any, expression: str, value: Any, _schema: Any) -> Iterator[Any]:
    from jsonschema import ValidationError

    if isinstance(value, str) and matches_part(expression, value) is False:
        yield ValidationError("pattern")


def _properties_by_pattern(validator: Any, schemas: Any, value: Any, _schema: Any) -> Iterator[Any]:
    for key in value if isinstance(value, dict) else ():
        for expression, schema in schemas.items():
            if matches_part(expression, key):
                yield from validator.descend(value[key], schema, path=key)


def _self_contained(schema: dict[str, Any]) -> dict[str, Any]:
    """Return an object without the keywords for which jsonschema downloads or runs a pattern."""
    if "patternProperties" in schema:
        schema[_BY_PATTERN] = schema.pop("patternProperties")
        schema["additionalProperties"] = True
    for key in (*_IDENTIFIERS, *_REFERENCES):
        value = schema.get(key)
        if isinstance(value, str) and not value.startswith("#"):
            del schema[key]
    return schema
