"""A configuration, its plan and its state in one directory are one deployment, judged once."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from kafkalint.audit import Options, audit_paths
from kafkalint.engine.findings import Report

DEPLOYMENT = Path(__file__).parent / "deployments" / "public"


@pytest.fixture
def directory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    shutil.copytree(DEPLOYMENT / "module", tmp_path, dirs_exist_ok=True)
    monkeypatch.chdir(tmp_path)
    return tmp_path


def add(directory: Path, form: str) -> None:
    for file in (DEPLOYMENT / f"{form}-of-module").iterdir():
        shutil.copy(file, directory)


def primary(report: Report) -> dict[str, tuple[str, int]]:
    """Where each rule's first finding points."""
    return {
        finding.rule.id: (finding.locations[0].path, finding.locations[0].line)
        for finding in report.findings
    }


def test_plan_supersedes_configuration_and_points_into_it(directory: Path) -> None:
    before = primary(audit_paths(["."], Options()))
    add(directory, "plan")
    report = audit_paths(["."], Options())

    (cluster,) = report.clusters
    assert "plan.json" in cluster.files
    assert primary(report) == before
    assert any(
        location.path == "plan.json" and location.logical.startswith("module.kafka.aws_msk_cluster")
        for finding in report.findings
        for location in finding.locations
    )


def test_configuration_supersedes_its_plan_and_state(directory: Path) -> None:
    add(directory, "state")
    (cluster,) = audit_paths(["."], Options()).clusters

    assert "terraform.tfstate" not in cluster.files


def test_plan_supersedes_state(directory: Path) -> None:
    add(directory, "plan")
    add(directory, "state")
    report = audit_paths(["."], Options())

    (cluster,) = report.clusters
    assert "plan.json" in cluster.files
    assert "terraform.tfstate" not in cluster.files


@pytest.mark.parametrize("name", ["terraform.tfstate", "plan.json", "main.tf"])
def test_explicit_path_is_audited_regardless_of_siblings(directory: Path, name: str) -> None:
    add(directory, "plan")
    add(directory, "state")
    report = audit_paths([name], Options())

    (cluster,) = report.clusters
    assert name in cluster.files
    assert "msk-public-access" in primary(report)
