"""Checks of Strimzi API versions and field names."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from kafkalint.checks import Problem, Problems, check
from kafkalint.knowledge import strimzi_operator
from kafkalint.model import DeclaredResource
from kafkalint.model.kubernetes.strimzi import StrimziKafka, StrimziResource

_CURRENT_VERSIONS = ("v1", "v1beta2")
_SERVED_LONGER = ("KafkaTopic", "KafkaUser")


@check
def outdated(resource: DeclaredResource) -> Problems:
    """Yield a `Kafka` of v1beta2; it stands for the other resources of its cluster."""
    if isinstance(resource, StrimziKafka) and resource.manifest.version == "v1beta2":
        yield Problem("version-outdated", [resource.get("apiVersion").place])


@check
def removed(resource: DeclaredResource) -> Problems:
    """Yield an API version that is no longer served, or the fields that v1 removed."""
    if not isinstance(resource, StrimziResource) or resource.kafka is None:
        return
    kind, version = resource.manifest.kind, resource.manifest.version
    if version not in _CURRENT_VERSIONS:
        release = "1.0" if kind in _SERVED_LONGER else "0.23"
        origins = [resource.get("apiVersion").place]
        yield Problem("version-removed", origins, version=version, release=release)
    elif version == "v1":
        for entry, replacement in strimzi_operator.removed_in_v1(kind).items():
            path, _, value = entry.partition("=")
            fields = resource.get().find(path)
            if origins := [
                field.place for field in fields if field.is_known and value in ("", field.word)
            ]:
                yield Problem("field-removed", origins, entry, replacement=replacement)


@check
def misplaced(resource: DeclaredResource) -> Problems:
    """Yield the fields that belong one level above or below their position."""
    if not isinstance(resource, StrimziResource) or resource.kafka is None:
        return
    kind, version = resource.manifest.kind, resource.manifest.version
    schema = strimzi_operator.fields(kind) if version in _CURRENT_VERSIONS else {}
    moved = strimzi_operator.removed_in_v1(kind) if version == "v1" else {}
    for path, names in schema.items():
        entries = [entry for parent in resource.get().find(path) for entry in parent.entries()]
        for key in dict.fromkeys(key for key, _ in entries if key not in names):
            origins = [field.place for name, field in entries if name == key and field.is_known]
            if origins and (parent := _correct_parent(path, key, schema)):
                target = moved.get(f"{parent}.{key}", f"{parent}.{key}")
                yield Problem("field-misplaced", origins, f"{path}.{key}", target=target)


def _correct_parent(path: str, key: str, schema: Mapping[str, Collection[str]]) -> str:
    if "." in key:  # Only Kafka settings have dots.
        return f"{path}.config" if "config" in schema[path] else ""
    above = path.rpartition(".")[0]
    below = [child for child in schema if child.rpartition(".")[0] == path]
    return next((parent for parent in (above, *below) if key in schema.get(parent, ())), "")
