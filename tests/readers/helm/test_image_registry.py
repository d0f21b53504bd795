"""The registry from which bitnami/kafka pulls its image."""

from __future__ import annotations

from pathlib import Path

import pytest
from directories import write

from kafkalint.audit import Options, audit_paths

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
def test_only_docker_hub_withdrew_the_image(
    tmp_path: Path, values: str, is_withdrawn: bool
) -> None:
    write(tmp_path, {"Chart.yaml": CHART, "values.yaml": values})

    report = audit_paths([str(tmp_path)], Options(select=("image-withdrawn",)))

    assert report.clusters
    assert bool(report.findings) == is_withdrawn
