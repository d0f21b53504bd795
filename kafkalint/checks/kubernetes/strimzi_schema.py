"""Checks of Strimzi resources against the APIs and CRDs of the releases that may run them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, unknown
from kafkalint.knowledge import strimzi_operator
from kafkalint.knowledge.definitions.unknown_keys import edit_distance
from kafkalint.knowledge.strimzi_operator import ANY, ITEMS, Schema, api_removed_in
from kafkalint.model import DeclaredResource
from kafkalint.model.facts import fact, once
from kafkalint.model.kubernetes.objects import Field
from kafkalint.model.kubernetes.resources import KubernetesResource
from kafkalint.model.kubernetes.strimzi import OperatedResource, StrimziKafka
from kafkalint.syntax import scalar
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.tree_node import Mapping, Node, Scalar

_Path = tuple[str, ...]
_TYPES = {str: "string", bool: "boolean", int: "integer", float: "number"}
_LITERAL = regex(r"[\w./ -]+")
_TOKEN = regex(r"[A-Z0-9_-]+|(?i:.*(?:placeholder|replace|change.?me).*)")
"""Text that a deployment script is likely to replace."""
_SKIPPED_BY_FLUX = {
    "kustomize.toolkit.fluxcd.io/reconcile": ("disabled",),
    "kustomize.toolkit.fluxcd.io/ssa": ("ignore", "ifnotpresent"),
}
"""The annotations with which Flux does not apply a resource that exists."""


@check
def outdated(resource: DeclaredResource) -> Problems:
    """Yield an API version that only a later operator rejects.

    A `Kafka` stands for the other resources of its cluster.
    """
    if isinstance(resource, StrimziKafka):
        yield from _api_version(resource, "version-outdated", is_removed=False)


@check
def removed(resource: DeclaredResource) -> Problems:
    """Yield an API version that no possible operator serves, or the fields of other versions."""
    yield from violations(resource, "field-removed", "field-not-in-operator")
    if isinstance(resource, OperatedResource):
        yield from _api_version(resource, "version-removed", is_removed=True)


def _api_version(resource: OperatedResource, code: str, is_removed: bool) -> Problems:
    version = resource.manifest.version
    operator = resource.operator
    release = api_removed_in(resource.manifest.kind, version)
    if release and operator.is_at_least(release) == is_removed:
        origins = (resource.get("apiVersion").place, *(operator.pins if is_removed else ()))
        yield Problem(code, origins, version=version, release=release)


@check
def unknown_fields(resource: DeclaredResource) -> Problems:
    """Yield the fields that no CRD defines at their position."""
    yield from violations(resource, "field-misplaced", "field-misspelt", "field-unknown")


@fact
def is_applied_by_flux(resource: DeclaredResource) -> bool:
    """Return whether a Flux Kustomization applies it, which fails if it has an unknown field.

    Flux uses server-side apply (fluxcd/kustomize-controller, issue 699).
    """
    if not isinstance(resource, KubernetesResource):
        return False
    for key, values in _SKIPPED_BY_FLUX.items():
        if resource.manifest.annotations.get(key, "").lower() in values:
            return False
    return resource.is_in_flux


def violations(resource: DeclaredResource, *codes: str) -> Problems:
    """Yield the schema violations with these codes, or unknown if a newer release may differ."""
    if isinstance(resource, OperatedResource):
        yield from (result for (code, _), result in _violations(resource).items() if code in codes)


@once
def _violations(resource: OperatedResource) -> dict[tuple[str, str], Problem | Value[object]]:
    schema = strimzi_operator.spec_schema(resource.manifest.kind, resource.manifest.version)
    if schema is None:
        return {}
    newest = strimzi_operator.schema_releases()[-1]
    may_be_newer = newest in schema.releases and not resource.operator.is_at_most(newest)
    if possible := schema.releases.intersection(resource.operator.releases):
        schema = replace(schema, releases=possible)
    merged: dict[tuple[str, str], list[Problem]] = {}
    validator = _Validator(resource, schema)
    for problem in validator.validate(resource.get("spec"), schema, (), resource.get()):
        merged.setdefault((problem.code, problem.item), []).append(problem)
    results: dict[tuple[str, str], Problem | Value[object]] = {}
    for (code, item), problems in merged.items():
        origins = [origin for problem in problems for origin in problem.origins]
        if may_be_newer and problems[0].values.get("may_be_new"):
            reason = f"Strimzi {newest} has no {item}, but a later release may"
            results[code, item] = unknown(reason, *origins)
        else:
            results[code, item] = Problem(code, origins, item, **problems[0].values)
    return results


@dataclass(frozen=True)
class _Validator:
    resource: OperatedResource
    spec: Schema

    def validate(
        self, field: Field, schema: Schema, path: _Path, enclosing: Field
    ) -> Iterator[Problem]:
        """Yield the violations in a field and below it.

        `enclosing` is the nearest mapping above the field, in which a misplaced key may belong.
        """
        node = field.node
        if node is None or not field.is_known or _is_unrendered(node) or ANY in schema.types:
            return
        if actual := _wrong_type(node, schema.types):
            item = _dotted(path)
            yield Problem("type-invalid", [field.place], item, actual=actual, expected=schema.types)
            return
        if schema.values and _LITERAL.fullmatch(field.word) and field.word not in schema.values:
            yield from self._invalid_value(field, schema, path)
        yield from self._validate_children(field, schema, path, enclosing)

    def _validate_children(
        self, field: Field, schema: Schema, path: _Path, enclosing: Field
    ) -> Iterator[Problem]:
        children = list(field.entries())
        children += [(ITEMS, item) for item in field.items()]
        for key, child in children:
            if child_schema := _at(schema, (key,)):
                child_enclosing = enclosing if key == ITEMS else field
                yield from self.validate(child, child_schema, (*path, key), child_enclosing)
            elif child.is_known and _LITERAL.fullmatch(key) and not placeholder(key):
                yield self._invalid_field(child, schema, (*path, key), enclosing)

    def _invalid_value(self, field: Field, schema: Schema, path: _Path) -> Iterator[Problem]:
        item = f"{_dotted(path)}={field.word}"
        similar = _similar(field.word, schema.values)
        if problem := self._of_other_version(field, path, item, field.word):
            yield problem
        elif similar or not _TOKEN.fullmatch(field.word):
            yield Problem(
                "value-invalid",
                [field.place],
                item,
                allowed=schema.values,
                may_be_new=not (similar or schema.has_fixed_values),
            )

    def _invalid_field(
        self, field: Field, parent: Schema, path: _Path, enclosing: Field
    ) -> Problem:
        item = _dotted(path)
        origins = [field.place]
        if problem := self._of_other_version(field, path, item):
            return problem
        if similar := _similar(path[-1], parent.fields):
            return Problem("field-misspelt", origins, item, similar=similar)
        if target := self._correct_path(parent, path, enclosing):
            return Problem("field-misplaced", origins, item, target=target)
        return Problem("field-unknown", origins, item, may_be_new=True)

    def _of_other_version(
        self, field: Field, path: _Path, item: str, value: str = ""
    ) -> Problem | None:
        kind = self.resource.manifest.kind
        operator = self.resource.operator
        for api in (self.spec.api, "v1beta2"):
            other = _at(strimzi_operator.spec_schema(kind, api), path)
            if other is None or (value and value not in other.values):
                continue
            if api == self.spec.api:
                origins = (field.place, *operator.pins)
                return Problem("field-not-in-operator", origins, item, releases=str(operator))
            replacement = strimzi_operator.v1_replacement(kind, item)
            return Problem("field-removed", [field.place], item, replacement=replacement)
        return None

    def _correct_path(self, parent: Schema, path: _Path, enclosing: Field) -> str:
        *parent_path, key = path
        if "." in key:  # Only Kafka settings have dots.
            return _dotted((*parent_path, "config", key)) if "config" in parent.fields else ""
        owners = [[*parent_path, name] for name in parent.fields] + [
            [*parent_path, "template", "pod"]
        ]
        if enclosing.get(key).is_absent:
            owners.insert(0, parent_path[: -2 if parent_path[-1:] == [ITEMS] else -1])
        for owner in owners:
            schema = _at(self.spec, owner)
            target = _dotted((*owner, key))
            if schema and key in schema.fields:
                return target
            if moved := strimzi_operator.v1_replacement(self.resource.manifest.kind, target):
                return moved
        return ""


def _at(schema: Schema | None, path: Iterable[str]) -> Schema | None:
    for key in path:
        if schema is not None:
            schema = schema.fields.get(key) or schema.fields.get(ANY)
    return schema


def _dotted(path: _Path) -> str:
    return ".".join(("spec", *path)).replace(f".{ITEMS}", ITEMS)


def _is_unrendered(node: Node) -> bool:
    if node.tag:
        return True
    if isinstance(node, Mapping):  # YAML parses `{{ name }}` as a mapping with a complex key.
        return any(entry.key.style == "?" for entry in node)
    return isinstance(node, Scalar) and placeholder(node.text) is not None


def _wrong_type(node: Node, expected: tuple[str, ...]) -> str:
    if not isinstance(node, Scalar):
        actual = "object" if isinstance(node, Mapping) else "array"
        return "" if actual in expected else actual
    actual = _TYPES[type(scalar.data(node))]
    if actual in expected or (actual == "integer" and "number" in expected):
        return ""
    if actual != "string" or scalar.number(node) is not None:
        return actual
    return actual if _LITERAL.fullmatch(node.text) and not _TOKEN.fullmatch(node.text) else ""


def _similar(word: str, names: Iterable[str]) -> str:
    letters = _letters(word)
    # Our choice: two edits easily turn a short name into an unrelated one.
    limit = 1 if len(letters) < 8 else 2
    distances = ((edit_distance(letters, _letters(name), limit), name) for name in names)
    distance, name = min(distances, default=(0, ""))
    return name if distance <= limit else ""


def _letters(word: str) -> str:
    return "".join(filter(str.isalnum, word.lower()))
