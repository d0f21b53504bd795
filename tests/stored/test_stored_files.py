"""The files that users stored with a release still open, and mean the same.

The files in each numbered directory were written or accepted by that release, for a real broker,
for `tests/deployments` and for the `deployments` beside this file. Never regenerate or edit one: a
failure here means that an upgrade breaks the users' own files.
"""

import json
import shutil
from collections.abc import Iterator
from pathlib import Path

import jsonschema
import pytest
from directories import CHECKOUT
from invocation import Cli, CommandResult

from kafkalint.knowledge import versions
from kafkalint.readers.live.snapshot import from_json, to_json

STORED = Path(__file__).parent
RELEASE = STORED / "0.1.0"
POLICY_RELEASE = STORED / "0.2.0"
MIGRATION_RELEASE = STORED / "0.3.0"
DEPLOYMENTS = CHECKOUT / "tests" / "deployments"
PLATFORMS = sorted(path.stem for path in (RELEASE / "baselines").iterdir())
WITH_BASELINE = ("--baseline", "baseline.json", "--format", "json")

REGROUPED = {
    "ensemble-compose": {"broker-count-below-three", "rf-exceeds-brokers"},
    "ensemble-files": {"zk-connect-incomplete", "zk-no-authentication"},
    "mounted-file": {"single-host-deployment"},
    "topic-stack": set(),
}
"""The deployments that were several clusters in 0.1.0, with the problems of only their parts."""

RUNS_WITH_INPUTS = {
    "broker --kafka-version 3.5": "kafka-version-unsupported",
    "compose --var-file given/east": "unclean-leader-election-enabled",
    "compose --var-file given/west": "unclean-leader-election-enabled",
    "chart --values given/small.yaml": "replication-factor-below-two",
    "stack --tf-var-env": "replication-factor-below-two",
}
"""The runs that wrote the baseline of `given-inputs`, with the rule that each one selected."""

OUTPUTS = {
    "show-topics": "show topics topic-stack",
    "show-settings": "show settings topic-stack --key min.insync.replicas",
    "show-diff": "show diff topic-stack/brokers given-inputs/compose",
    "upgrade": "upgrade given-inputs/broker --kafka-version 3.9",
}


def assert_all_accepted(result: CommandResult) -> None:
    """Assert that every entry of the baseline still accepts a finding. Later rules may add some."""
    stored = json.loads(Path("baseline.json").read_text(encoding="utf-8"))
    stored_rules = {entry["rule"] for entry in stored["findings"]}
    findings = [finding for finding in result.json["findings"] if finding["rule"] in stored_rules]

    assert [finding["message"] for finding in findings if finding["new"]] == []
    assert {finding["rule"] for finding in findings} == stored_rules
    assert [notice for notice in result.json["notices"] if notice["kind"] == "suppression"] == []


@pytest.mark.slow
@pytest.mark.parametrize("platform", PLATFORMS)
def test_baseline_still_accepts_its_findings(cli: Cli, platform: str) -> None:
    shutil.copytree(DEPLOYMENTS / platform, ".", dirs_exist_ok=True)
    shutil.copy(RELEASE / "baselines" / f"{platform}.json", "baseline.json")

    assert_all_accepted(cli("check", "--env", "production", "--pedantic", *WITH_BASELINE))


@pytest.mark.slow
def test_configuration_from_init_still_declares_its_clusters(cli: Cli) -> None:
    for platform in PLATFORMS:
        shutil.copytree(DEPLOYMENTS / platform, platform)
    shutil.copy(RELEASE / "kafkalint.yaml", ".kafkalint.yaml")
    shutil.copy(RELEASE / "declared-baseline.json", "baseline.json")

    result = cli("check", *WITH_BASELINE)

    assert_all_accepted(result)
    declared = json.loads(Path("baseline.json").read_text(encoding="utf-8"))["clusters"]
    assert sorted(cluster["id"] for cluster in result.json["clusters"]) == declared


def stored_entries() -> list[dict[str, str]]:
    entries: list[dict[str, str]] = json.loads(Path("baseline.json").read_bytes())["findings"]
    return entries


@pytest.mark.slow
@pytest.mark.parametrize("deployment", REGROUPED)
@pytest.mark.parametrize("release", ["0.1.0", "0.2.0"])
def test_baseline_holds_however_clusters_are_grouped(
    cli: Cli, release: str, deployment: str
) -> None:
    shutil.copytree(STORED / "deployments" / deployment, ".", dirs_exist_ok=True)
    shutil.copy(STORED / release / "regrouped" / f"{deployment}.json", "baseline.json")
    obsolete = REGROUPED[deployment] if release == "0.1.0" else set()
    valid = [entry for entry in stored_entries() if entry["rule"] not in obsolete]

    result = cli("check", "--env", "production", *WITH_BASELINE, "--prune-baseline")

    assert stored_entries() == valid
    accepted = {(entry["rule"], entry["place"]) for entry in valid}
    new = [finding for finding in result.json["findings"] if finding["new"]]
    assert accepted.isdisjoint((item["rule"], item["locations"][0]["path"]) for item in new)


def test_policy_and_scoped_suppressions_mean_the_same(cli: Cli) -> None:
    for deployment in ("topic-stack", "ensemble-compose"):
        shutil.copytree(STORED / "deployments" / deployment, deployment)
    shutil.copy(POLICY_RELEASE / "policy.yaml", ".")
    shutil.copy(POLICY_RELEASE / "kafkalint.yaml", ".kafkalint.yaml")
    shutil.copy(POLICY_RELEASE / "declared-baseline.json", "baseline.json")
    stored_rules = {entry["rule"] for entry in stored_entries()}

    report = cli("check", *WITH_BASELINE).json

    rows = [row for row in report["exceptions"] if row["kind"] in ("entry", "policy")]
    assert {(row["kind"], row["rule"], row["cluster"], row["owner"]) for row in rows} == {
        ("policy", "replication-factor-below-two", "ledger", "platform team"),
        ("entry", "authorizer-missing", "ledger", "security team"),
        ("entry", "no-client-authentication", "rehearsal", "test team"),
    }
    active = [item for item in report["findings"] if item["new"] and not item["suppressed"]]
    active_rules = {finding["rule"] for finding in active}
    assert active_rules >= {"log-dirs-in-tmp", "replication-factor-below-two"}  # mandatory
    assert active_rules.isdisjoint(stored_rules)
    severities = {finding["rule"]: finding["severity"] for finding in report["findings"]}
    assert severities["unclean-leader-election-enabled"] == "critical"
    versions = {cluster["id"]: cluster["kafka_version"] for cluster in report["clusters"]}
    assert versions == {"ledger": "3.9", "rehearsal": "3.6"}


class TestBaselineWithInputs:
    @pytest.fixture(autouse=True)
    def deployment(self, cli: Cli, monkeypatch: pytest.MonkeyPatch) -> None:
        shutil.copytree(STORED / "deployments" / "given-inputs", ".", dirs_exist_ok=True)
        shutil.copy(MIGRATION_RELEASE / "baseline-with-inputs.json", "baseline.json")
        monkeypatch.setenv("TF_VAR_copies", "1")

    @pytest.mark.parametrize("run", RUNS_WITH_INPUTS)
    def test_it_accepts_the_finding_of_each_run(self, cli: Cli, run: str) -> None:
        report = cli("check", "--env", "production", *run.split(), *WITH_BASELINE).json

        accepted = [finding["rule"] for finding in report["findings"] if not finding["new"]]
        assert accepted == [RUNS_WITH_INPUTS[run]]

    def test_run_without_the_inputs_prunes_nothing(self, cli: Cli) -> None:
        stored = stored_entries()

        cli("check", "--env", "production", *WITH_BASELINE, "--prune-baseline")

        assert stored_entries() == stored

    @pytest.mark.slow
    def test_runs_with_the_same_inputs_prune_what_is_fixed(self, cli: Cli) -> None:
        Path("given/east").write_text("UNCLEAN=false\n")
        Path("given/west").write_text("UNCLEAN=false\n")
        Path("given/small.yaml").write_text("copies: 3\n")
        stack = Path("stack/main.tf")
        stack.write_text(stack.read_text().replace("var.copies", "var.copies + 2"))

        for run in RUNS_WITH_INPUTS:
            _path, *options = run.replace("3.5", versions.NEWEST).split()
            cli("check", "--env", "production", *options, *WITH_BASELINE, "--prune-baseline")

        assert stored_entries() == []


@pytest.mark.parametrize(
    "path",
    [RELEASE / "snapshot.json", MIGRATION_RELEASE / "migration-snapshot.json"],
    ids=lambda path: path.name,
)
def test_snapshot_keeps_every_field(path: Path) -> None:
    stored = path.read_bytes()

    assert json.loads(to_json(from_json(stored))) == json.loads(stored)


def test_snapshot_of_a_migration_has_the_same_next_step(cli: Cli) -> None:
    shutil.copy(MIGRATION_RELEASE / "migration-snapshot.json", "snapshot.json")

    [cluster] = cli("upgrade", "--from-snapshot=snapshot.json", "--format=json").json["clusters"]

    assert (cluster["phase"], cluster["next"]) == ("hybrid", "brokers-to-kraft")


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


def fields(value: object, path: str = "") -> Iterator[str]:
    """Yield the path of each key in a JSON value, without the indexes of lists."""
    if isinstance(value, list):
        for item in value:
            yield from fields(item, path)
    elif isinstance(value, dict):
        for key, item in value.items():
            yield f"{path}/{key}"
            yield from fields(item, f"{path}/{key}")


@pytest.mark.parametrize(
    "path", sorted((MIGRATION_RELEASE / "outputs").iterdir()), ids=lambda path: path.name
)
def test_output_keeps_its_fields_and_columns(cli: Cli, path: Path) -> None:
    shutil.copytree(STORED / "deployments", ".", dirs_exist_ok=True)
    stored = path.read_text(encoding="utf-8")

    result = cli(*OUTPUTS[path.stem].split(), "--format", path.suffix.removeprefix("."))

    if path.suffix == ".csv":
        assert result.stdout.startswith(stored.splitlines()[0])
    else:
        assert set(fields(json.loads(stored))) <= set(fields(result.json))
