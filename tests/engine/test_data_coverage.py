"""Data for an image or chart applies only to the versions that it was read from."""

from __future__ import annotations

from pathlib import Path

import pytest
from directories import write

from kafkalint.audit import Options, audit_paths
from kafkalint.knowledge import images, versions
from kafkalint.knowledge.images.family import family


@pytest.mark.parametrize(
    ("tag", "is_covered"), [("3.2.0", False), ("7.6.1", True), ("20.0.0", False)]
)
def test_only_a_covered_image_is_said_to_fail(tmp_path: Path, tag: str, is_covered: bool) -> None:
    write(
        tmp_path, {"compose.yml": f"services:\n  kafka:\n    image: confluentinc/cp-kafka:{tag}\n"}
    )

    report = audit_paths([str(tmp_path)], Options(select=("image-refuses-to-start",)))

    assert bool(report.findings) == is_covered
    assert any("no data for" in str(check.reason) for check in report.undecided) != is_covered


@pytest.mark.parametrize("rule", ["helm-values-ignored", "broker-count-below-three"])
@pytest.mark.parametrize(
    ("version", "is_covered"), [("7.0.0", False), ("22.1.0", True), ("90.0.0", False)]
)
def test_chart_data_needs_a_covered_version(
    tmp_path: Path, rule: str, version: str, is_covered: bool
) -> None:
    values = "{controller: {heapOpts: -Xmx2g}, numPartitions: 3}"
    release = f"{{name: bus, chart: bitnami/kafka, version: {version}, values: [{values}]}}"
    write(tmp_path, {"helmfile.yaml": f"releases:\n  - {release}\n"})

    report = audit_paths([str(tmp_path)], Options(select=(rule,)))

    assert report.clusters
    assert bool(report.findings) == is_covered


@pytest.mark.parametrize("name", ["apache-kafka", "cp-kafka"])
def test_recommended_tag_is_covered(name: str) -> None:
    assert family(name).covers(images.release_tag(family(name), f"{versions.NEWEST}.0"))
