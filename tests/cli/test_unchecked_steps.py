"""The comment for a major version step of which there is no record."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from directories import commit, write

from kafkalint.cli import run

UNIT = """\
terraform { source = "tfr:///terraform-aws-modules/msk-kafka-cluster/aws?version=3.1.0" }
inputs = { name = "orders", kafka_version = "3.9.x", number_of_broker_nodes = 3 }
"""


def test_unchecked_step_passes_and_links_to_the_upgrade_notes(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.chdir(tmp_path)
    write(tmp_path, {"prod/terragrunt.hcl": UNIT})
    commit()
    write(tmp_path, {"prod/terragrunt.hcl": UNIT.replace("3.1.0", "8.0.0")})
    assert run(["check", ".", "--since", "HEAD", "--format", "markdown"]) == 0
    assert "<https://github.com/terraform-aws-modules/" in capsys.readouterr().out


@pytest.mark.slow
@pytest.mark.parametrize(
    ("before", "after", "is_rejected"),
    [
        ("", "", False),
        ("size: 8Gi", "size: 8Gi", False),
        ("size: 20Gi", "size: 20Gi", False),
        ("size: 20Gi", "", True),
        ("", "size: 20Gi", True),
    ],
)
def test_unknown_defaults_of_a_chart_are_no_volume_change(
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
    before: str,
    after: str,
    is_rejected: bool,
) -> None:
    chart = (
        "name: shop\ndependencies:\n"
        "- {name: kafka, version: %s, repository: 'https://charts.bitnami.com/bitnami'}\n"
    )
    values = "kafka: {controller: {replicaCount: 3, persistence: {%s}}}\n"
    monkeypatch.chdir(tmp_path)
    for version, volume in (("32.4.3", before), ("33.0.0", after)):
        write(tmp_path, {"Chart.yaml": chart % version, "values.yaml": values % volume})
        commit()
    run(["check", "--since", "HEAD~", "--format", "json"])
    effects = {x["effect"] for x in json.loads(capsys.readouterr().out)["changes"]}
    assert effects - {"restarts"} == ({"unchecked", "refused"} if is_rejected else {"unchecked"})
