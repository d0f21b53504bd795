"""Checks of Strimzi API versions and field names."""

from __future__ import annotations

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.kubernetes.strimzi_schema import violations
from kafkalint.knowledge.strimzi_operator import api_removed_in
from kafkalint.model import DeclaredResource
from kafkalint.model.kubernetes.strimzi import StrimziKafka, StrimziResource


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
    if isinstance(resource, StrimziResource):
        yield from _api_version(resource, "version-removed", is_removed=True)


def _api_version(resource: StrimziResource, code: str, is_removed: bool) -> Problems:
    version, operator = resource.manifest.version, resource.operator
    release = api_removed_in(resource.manifest.kind, version)
    if release and operator.is_at_least(release) == is_removed:
        origins = (resource.get("apiVersion").place, *(operator.pins if is_removed else ()))
        yield Problem(code, origins, version=version, release=release)


@check
def unknown_fields(resource: DeclaredResource) -> Problems:
    """Yield the fields that no CRD defines at their position."""
    yield from violations(resource, "field-misplaced", "field-misspelt", "field-unknown")
