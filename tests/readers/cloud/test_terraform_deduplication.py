"""A Terraform configuration, its plan and its state in one directory are audited only once."""

import shutil
from pathlib import Path

import pytest
from directories import Tree
from invocation import Audit

from kafkalint.engine.report import Report

DEPLOYMENT = Path(__file__).parent / "deployments" / "public"


@pytest.fixture(autouse=True)
def _configuration(tree: Tree) -> None:
    shutil.copytree(DEPLOYMENT / "module", ".", dirs_exist_ok=True)


def copy_files_of(form: str) -> None:
    for file in (DEPLOYMENT / f"{form}-of-module").iterdir():
        shutil.copy(file, ".")


def primary_locations(report: Report) -> dict[str, tuple[str, int]]:
    """Return the path and line of each finding's primary location, by rule id."""
    return {
        finding.rule.id: (finding.locations[0].path, finding.locations[0].line)
        for finding in report.findings
    }


def test_plan_supersedes_configuration_and_points_into_it(audit: Audit) -> None:
    before = primary_locations(audit())
    copy_files_of("plan")
    report = audit()

    (cluster,) = report.clusters
    assert "plan.json" in cluster.files
    assert primary_locations(report) == before
    assert any(
        location.path == "plan.json" and location.logical.startswith("module.kafka.aws_msk_cluster")
        for finding in report.findings
        for location in finding.locations
    )


def test_configuration_supersedes_its_plan_and_state(audit: Audit) -> None:
    copy_files_of("state")
    (cluster,) = audit().clusters

    assert "terraform.tfstate" not in cluster.files


def test_plan_supersedes_state(audit: Audit) -> None:
    copy_files_of("plan")
    copy_files_of("state")
    report = audit()

    (cluster,) = report.clusters
    assert "plan.json" in cluster.files
    assert "terraform.tfstate" not in cluster.files


@pytest.mark.slow
@pytest.mark.parametrize("name", ["terraform.tfstate", "plan.json", "main.tf"])
def test_explicit_path_is_audited_regardless_of_siblings(audit: Audit, name: str) -> None:
    copy_files_of("plan")
    copy_files_of("state")
    report = audit(paths=[name])

    (cluster,) = report.clusters
    assert name in cluster.files
    assert "msk-public-access" in primary_locations(report)
