"""kafkalint audits large Terraform plans, and warns about oversized files and binary plans."""

import json
from io import BytesIO, TextIOWrapper
from pathlib import Path
from zipfile import ZipFile

import pytest
from directories import Tree
from invocation import Audit, Cli

from kafkalint.workspace import disk

PLAN = Path(__file__).parents[2] / "cloud" / "deployments" / "public" / "plan" / "plan.json"

pytestmark = pytest.mark.usefixtures("low_size_limit")


@pytest.fixture
def large_plan(tree: Tree) -> Path:
    """Write a plan of over 2 MB, mostly of unrelated EC2 instances, and return its path."""
    plan = json.loads(PLAN.read_text())
    values = {f"attribute_{number}": "value" * 5 for number in range(40)}
    for number in range(1200):
        address = f"aws_instance.web[{number}]"
        plan["planned_values"]["root_module"]["resources"].append(
            {
                "address": address,
                "mode": "managed",
                "type": "aws_instance",
                "name": "web",
                "index": number,
                "values": values,
            }
        )
    return tree({"plan.json": json.dumps(plan)}) / "plan.json"


@pytest.mark.slow
def test_large_plan_is_audited(audit: Audit, large_plan: Path) -> None:
    assert large_plan.stat().st_size > 2_000_000

    report = audit(paths=["plan.json"])

    assert "msk-public-access" in {finding.rule.id for finding in report.findings}
    assert not report.notices


def test_oversized_plan_is_reported(
    audit: Audit, large_plan: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(disk, "MAX_PLAN_BYTES", 2_000_000)

    (notice,) = audit(paths=["plan.json"]).notices

    assert notice.kind == "unreadable"
    assert notice.message.endswith("files up to 2 MB are read")


@pytest.mark.slow
@pytest.mark.parametrize("path", ["plan.json", "-"])
@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_size_limit_does_not_depend_on_the_encoding(
    cli: Cli, large_plan: Path, monkeypatch: pytest.MonkeyPatch, encoding: str, path: str
) -> None:
    text = large_plan.read_text()
    large_plan.write_text(text, encoding=encoding)

    def output_with(limit: int) -> str:
        monkeypatch.setattr(disk, "MAX_PLAN_BYTES", limit)
        monkeypatch.setattr("sys.stdin", TextIOWrapper(BytesIO(large_plan.read_bytes())))
        return cli("check", path, "--format", "json").stdout

    assert "msk-public-access" in output_with(limit=len(text))
    rejected = output_with(limit=len(text) - 1)
    assert "MB are read" in rejected
    assert "No cluster was found in this plan" not in rejected


@pytest.mark.slow
def test_other_file_in_utf16_may_have_twice_the_bytes(audit: Audit) -> None:
    comments = f"# {'-' * 97}\n" * 6_000
    compose = f"services:\n  kafka:\n    image: apache/kafka:4.1.0\n{comments}"
    Path("compose.yml").write_text(compose, encoding="utf-16")

    assert len(audit().clusters) == 1


def test_other_files_stay_small(audit: Audit) -> None:
    files = {"kafka.json": json.dumps({"kafka": "x" * 1_100_000})}

    (notice,) = audit(files, paths=["kafka.json"]).notices

    assert notice.message.endswith("files up to 1 MB are read")


def test_binary_plan_suggests_terraform_show(audit: Audit) -> None:
    archive = BytesIO()
    with ZipFile(archive, "w") as plan:
        plan.writestr("tfplan", b"\x00\x01\x02")
    Path("plan.out").write_bytes(archive.getvalue())

    report = audit(paths=["plan.out"])

    (notice,) = report.notices
    assert report.incomplete
    assert (notice.kind, notice.path) == ("unreadable", "plan.out")
    assert "terraform show -json" in notice.message
    (notice,) = audit().notices
    assert notice.kind == "skipped"  # it may have nothing to do with Kafka
