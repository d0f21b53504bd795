"""The files that users stored with a release still open, and mean the same.

Each directory beside this file was written by that release, for `tests/deployments` and for a real
broker. Never regenerate one: a failure here means that an upgrade breaks the users' own files.
"""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import jsonschema
import pytest
from directories import CHECKOUT
from invocation import Cli, CommandResult

from kafkalint.readers.live.snapshot import from_json, to_json

RELEASE = Path(__file__).parent / "0.1.0"
DEPLOYMENTS = CHECKOUT / "tests" / "deployments"
PLATFORMS = sorted(path.stem for path in (RELEASE / "baselines").iterdir())
WITH_BASELINE = ("--baseline", "baseline.json", "--format", "json")


def assert_all_accepted(result: CommandResult) -> None:
    """Assert that every entry of the baseline still accepts a finding. Later rules may add some."""
    stored = json.loads(Path("baseline.json").read_text(encoding="utf-8"))
    stored_rules = {entry["rule"] for entry in stored["findings"]}
    findings = [finding for finding in result.json["findings"] if finding["rule"] in stored_rules]

    assert [finding["message"] for finding in findings if finding["new"]] == []
    assert {finding["rule"] for finding in findings} == stored_rules
    assert [notice for notice in result.json["notices"] if notice["kind"] == "suppression"] == []


@pytest.mark.parametrize("platform", PLATFORMS)
def test_baseline_still_accepts_its_findings(cli: Cli, platform: str) -> None:
    shutil.copytree(DEPLOYMENTS / platform, ".", dirs_exist_ok=True)
    shutil.copy(RELEASE / "baselines" / f"{platform}.json", "baseline.json")

    assert_all_accepted(cli("check", "--env", "production", "--pedantic", *WITH_BASELINE))


def test_configuration_from_init_still_declares_its_clusters(cli: Cli) -> None:
    for platform in PLATFORMS:
        shutil.copytree(DEPLOYMENTS / platform, platform)
    shutil.copy(RELEASE / "kafkalint.yaml", ".kafkalint.yaml")
    shutil.copy(RELEASE / "declared-baseline.json", "baseline.json")

    result = cli("check", *WITH_BASELINE)

    assert_all_accepted(result)
    declared = json.loads(Path("baseline.json").read_text(encoding="utf-8"))["clusters"]
    assert sorted(cluster["id"] for cluster in result.json["clusters"]) == declared


def test_snapshot_keeps_every_field() -> None:
    stored = (RELEASE / "snapshot.json").read_bytes()

    assert json.loads(to_json(from_json(stored))) == json.loads(stored)


def test_baseline_of_a_snapshot_accepts_built_in_and_custom_findings(cli: Cli) -> None:
    shutil.copytree(RELEASE / "rules", "rules")
    shutil.copy(RELEASE / "snapshot.json", ".")
    shutil.copy(RELEASE / "snapshot-baseline.json", "baseline.json")

    result = cli("live", "--from-snapshot", "snapshot.json", "--rules", "rules", *WITH_BASELINE)

    assert_all_accepted(result)
    assert "User:shop may use every topic." in [
        finding["message"] for finding in result.json["findings"]
    ]


def test_report_still_matches_the_schema() -> None:
    schema = json.loads((CHECKOUT / "schemas" / "report.schema.json").read_bytes())

    jsonschema.validate(json.loads((RELEASE / "report.json").read_bytes()), schema)
