"""Plans that are large are read; what is too large, or only Terraform reads, is told apart."""

from __future__ import annotations

import json
from io import BytesIO, TextIOWrapper
from pathlib import Path
from zipfile import ZipFile

import pytest

from kafkalint.audit import Options, audit_paths
from kafkalint.cli import run
from kafkalint.workspace import disk

PLAN = Path(__file__).parents[2] / "cloud" / "deployments" / "public" / "plan" / "plan.json"


@pytest.fixture
def large(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A directory with a plan of 12 MB, nearly all of it other people's instances."""
    monkeypatch.chdir(tmp_path)
    plan = json.loads(PLAN.read_text())
    values = {f"attribute_{number}": "value" * 5 for number in range(40)}
    for number in range(6000):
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
    (tmp_path / "plan.json").write_text(json.dumps(plan))
    return tmp_path / "plan.json"


@pytest.mark.slow
def test_large_plan_is_audited(large: Path) -> None:
    assert large.stat().st_size > 10_000_000

    report = audit_paths(["plan.json"], Options())

    assert "msk-public-access" in {finding.rule.id for finding in report.findings}
    assert not report.notices


def test_oversized_plan_is_reported(large: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(disk, "MAX_PLAN_BYTES", 11_000_000)

    (notice,) = audit_paths(["plan.json"], Options()).notices

    assert notice.kind == "unreadable"
    assert notice.message.endswith("files up to 11 MB are read")


@pytest.mark.slow
@pytest.mark.parametrize("path", ["plan.json", "-"])
@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_size_limit_does_not_depend_on_the_encoding(
    large: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
    encoding: str,
    path: str,
) -> None:
    text = large.read_text()
    large.write_text(text, encoding=encoding)

    def check(limit: int) -> str:
        monkeypatch.setattr(disk, "MAX_PLAN_BYTES", limit)
        monkeypatch.setattr("sys.stdin", TextIOWrapper(BytesIO(large.read_bytes())))
        run(["check", path, "--format", "json"])
        return capsys.readouterr().out

    assert "msk-public-access" in check(limit=len(text))
    rejected = check(limit=len(text) - 1)
    assert "MB are read" in rejected
    assert "No cluster was found in this plan" not in rejected


@pytest.mark.slow
def test_other_file_in_utf16_may_have_twice_the_bytes(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    comments = f"# {'-' * 97}\n" * 60_000
    compose = f"services:\n  kafka:\n    image: apache/kafka:4.1.0\n{comments}"
    (tmp_path / "compose.yml").write_text(compose, encoding="utf-16")

    assert len(audit_paths(["."], Options()).clusters) == 1


def test_other_files_stay_small(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    (tmp_path / "kafka.json").write_text(json.dumps({"kafka": "x" * 11_000_000}))

    (notice,) = audit_paths(["kafka.json"], Options()).notices

    assert notice.message.endswith("files up to 10 MB are read")


def test_binary_plan_suggests_terraform_show(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    archive = BytesIO()
    with ZipFile(archive, "w") as plan:
        plan.writestr("tfplan", b"\x00\x01\x02")
    (tmp_path / "plan.out").write_bytes(archive.getvalue())

    report = audit_paths(["plan.out"], Options())

    (notice,) = report.notices
    assert report.incomplete
    assert (notice.kind, notice.path) == ("unreadable", "plan.out")
    assert "terraform show -json" in notice.message
    (notice,) = audit_paths(["."], Options()).notices
    assert notice.kind == "skipped"  # it may have nothing to do with Kafka
