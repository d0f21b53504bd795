"""The releases of the Strimzi operator that the files install."""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.model.kubernetes.fields import Field, root
from kafkalint.model.kubernetes.objects import KubernetesObject
from kafkalint.model.kubernetes.strimzi_index import StrimziIndex, distance, shared_depth

KINDS = ("Application", "Deployment", "HelmRelease", "Kustomization", "Subscription")
"""The resource kinds that can install the operator."""
_CHART = "strimzi-kafka-operator"
_IMAGE = regex(r"strimzi/operator:([\w.]+)")
_DOWNLOAD = regex(r"strimzi-kafka-operator/(?:releases/download/|\S*[?&]ref=)([\w.]+)")
_NEWEST = "newest"
_RELEASE = regex(r"v?(\d{1,3}\.\d{1,3})(?:\.(?:\d{1,3}|x|\*))?\Z")


def installed(resource: KubernetesObject, resources: StrimziIndex) -> dict[str, Origin]:
    """Return the operator releases ("0.45") installed nearest to `resource`, with locations."""
    versions = _nearest_versions(resource, resources)
    releases = [
        (match[1], field.place) for field, text in versions if (match := _RELEASE.match(text))
    ]
    return dict(releases) if len(releases) == len(versions) else {}


def automatic_upgrades(resource: KubernetesObject, resources: StrimziIndex) -> tuple[Origin, ...]:
    """Return the OLM channels that upgrade the operator of `resource` to every new release."""
    versions = _nearest_versions(resource, resources)
    return (
        tuple(field.place for field, _ in versions)
        if all(text == _NEWEST for _, text in versions)
        else ()
    )


def _nearest_versions(resource: KubernetesObject, index: StrimziIndex) -> list[tuple[Field, str]]:
    versions = [
        (distance(installer, resource), field, text)
        for installer in index.of_kind(*KINDS)
        for field, text in _operator_versions(installer)
        if not _is_of_other_installation(installer, resource, index)
    ]
    nearest = min((apart for apart, _, _ in versions), default=0)
    return [(field, text) for apart, field, text in versions if apart == nearest]


def _is_of_other_installation(
    installer: KubernetesObject, resource: KubernetesObject, index: StrimziIndex
) -> bool:
    """Return whether a directory holds the installer and a `Kafka`, but not `resource`."""
    depth = shared_depth(installer, resource)
    return any(shared_depth(installer, kafka) > depth for kafka in index.clusters)


def _subscribed_version(spec: Field) -> tuple[Field, str]:
    channel, start, approval = map(spec.get, ("channel", "startingCSV", "installPlanApproval"))
    is_stable = channel.is_absent or channel.word == "stable"
    if not is_stable:
        return channel, channel.word.removeprefix("strimzi-")
    if approval.word == "Manual":
        return start, start.word.removeprefix("strimzi-cluster-operator.")
    return channel, "" if approval.reason else _NEWEST


def _operator_versions(resource: KubernetesObject) -> Iterator[tuple[Field, str]]:
    """Yield the field and text of each operator version that a resource installs."""
    spec = root(resource).get("spec")
    if resource.kind == "Subscription" and spec.get("name").word == _CHART:
        yield _subscribed_version(spec)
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
            version = source.get("targetRevision" if resource.kind == "Application" else "version")
            yield version, version.word
