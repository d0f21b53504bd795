"""The releases of the Strimzi operator that the files install."""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.model.kubernetes.fields import Field, root
from kafkalint.model.kubernetes.objects import KubernetesObject
from kafkalint.model.kubernetes.strimzi_index import StrimziIndex, distance

KINDS = ("Application", "Deployment", "HelmRelease", "Kustomization")
"""The resource kinds that can install the operator."""
_CHART = "strimzi-kafka-operator"
_IMAGE = regex(r"strimzi/operator:([\w.]+)")
_DOWNLOAD = regex(r"strimzi-kafka-operator/(?:releases/download/|\S*[?&]ref=)([\w.]+)")
_RELEASE = regex(r"v?(\d{1,3}\.\d{1,3})(?:\.(?:\d{1,3}|x|\*))?\Z")


def installed(resource: KubernetesObject, resources: StrimziIndex) -> dict[str, Origin]:
    """Return the operator releases ("0.45") installed nearest to `resource`, with locations."""
    releases = [
        (distance(installer, resource), release[1], field.place)
        for installer in resources.of_kind(*KINDS)
        for field, text in _operator_versions(installer)
        if (release := _RELEASE.match(text))
    ]
    nearest = min((apart for apart, _, _ in releases), default=0)
    return {release: place for apart, release, place in releases if apart == nearest}


def _operator_versions(resource: KubernetesObject) -> Iterator[tuple[Field, str]]:
    """Yield the field and text of each operator version that a resource installs."""
    spec = root(resource).get("spec")
    if resource.kind == "Deployment":
        for container in spec.get("template", "spec", "containers").items():
            field = container.get("image")
            if image := _IMAGE.search(field.word):
                yield field, image[1]
        return
    for item in root(resource).get("resources").items():
        if download := _DOWNLOAD.search(item.word):
            yield item, download[1]
    for chart in root(resource).get("helmCharts").items():
        if chart.get("name").word == _CHART:
            yield chart.get("version"), chart.get("version").word
    for source in (spec.get("chart", "spec"), spec.get("source"), *spec.get("sources").items()):
        if source.get("chart").word == _CHART:
            for key in ("version", "targetRevision"):
                yield source.get(key), source.get(key).word
