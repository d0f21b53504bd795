"""kafkalint reports bitnami/kafka's images as withdrawn only if they come from Docker Hub."""

import pytest
from invocation import Audit

CHART = """name: shop
dependencies: [{name: kafka, version: 30.1.8, repository: "https://charts.bitnami.com/bitnami"}]
"""


@pytest.mark.parametrize(
    ("values", "is_withdrawn"),
    [
        ("kafka: {image: {registry: docker.io}}", True),
        ("kafka: {image: {registry: images.example.com}}", False),
        ("kafka: {global: {imageRegistry: images.example.com}}", False),
        (
            "global: {imageRegistry: images.example.com}\nkafka: {image: {registry: docker.io}}",
            False,
        ),
    ],
)
def test_only_docker_hub_withdrew_the_image(audit: Audit, values: str, is_withdrawn: bool) -> None:

    report = audit({"Chart.yaml": CHART, "values.yaml": values}, select=("image-withdrawn",))

    assert report.clusters
    assert bool(report.findings) == is_withdrawn


@pytest.mark.parametrize(
    ("values", "advice"),
    [
        ("zookeeper: {enabled: true}", "zookeeper.image.repository: bitnamilegacy/zookeeper"),
        ("metrics: {jmx: {enabled: true}}", "jmx.image.repository: bitnamilegacy/jmx-exporter"),
        ("volumePermissions: {enabled: true}", "image.repository: bitnamilegacy/os-shell"),
        ("metrics: {jmx: {enabled: true, image: {registry: images.example.com}}}", ""),
        ("volumePermissions: {enabled: true}, controller: {persistence: {enabled: false}}", ""),
        ("externalAccess: {autoDiscovery: {enabled: true}}", ""),
        ("metrics: {kafka: {enabled: true}}", ""),  # Chart 29 removed it.
    ],
)
def test_each_enabled_image_has_its_own_value(audit: Audit, values: str, advice: str) -> None:
    values = f"kafka: {{image: {{repository: bitnamilegacy/kafka}}, {values}}}"

    report = audit({"Chart.yaml": CHART, "values.yaml": values}, select=("image-withdrawn",))

    assert bool(report.findings) == bool(advice)
    assert all(advice in finding.short_fix for finding in report.findings)
