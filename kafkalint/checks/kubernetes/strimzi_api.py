"""Checks of Strimzi API versions and field names."""

from __future__ import annotations

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.kubernetes.strimzi_schema import violations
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
    """Yield an API version that is no longer served, or the fields of other versions."""
    yield from violations(resource, "field-removed", "field-not-in-operator")
    if not isinstance(resource, StrimziResource) or resource.kafka is None:
        return
    kind, version = resource.manifest.kind, resource.manifest.version
    if version not in _CURRENT_VERSIONS:
        release = "1.0" if kind in _SERVED_LONGER else "0.23"
        origins = [resource.get("apiVersion").place]
        yield Problem("version-removed", origins, version=version, release=release)


@check
def unknown_fields(resource: DeclaredResource) -> Problems:
    """Yield the fields that no CRD defines at their position."""
    yield from violations(resource, "field-misplaced", "field-misspelt", "field-unknown")
