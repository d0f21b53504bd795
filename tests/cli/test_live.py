"""`kafkalint live`: its options, reports, snapshots and exit status."""

import json
from collections.abc import Iterator
from pathlib import Path
from unittest.mock import Mock

import pytest
from fake_cluster import GARBAGE, HANG, FakeCluster, configs_handler, response_class
from invocation import CommandResult, run_cli
from jsonschema import Draft202012Validator
from multitool import Multitool

from kafkalint.network import cluster_reading

pytestmark = pytest.mark.usefixtures("tree")


SECRET = "Xu7-planted-secret"


@pytest.fixture
def cluster() -> Iterator[FakeCluster]:
    fake = FakeCluster(size=2)
    yield fake
    fake.close()


def run_live(*arguments: str) -> CommandResult:
    result = run_cli("live", *arguments)
    assert "Traceback" not in result.stderr
    return result


def test_running_cluster_is_audited(cluster: FakeCluster) -> None:
    result = run_live("--bootstrap", ",".join(cluster.bootstrap), "--format", "json")

    report = result.json
    assert [(each["platform"], each["name"]) for each in report["clusters"]] == [
        ("live", "fake-cluster")
    ]
    assert result.status in (0, 1)
    locations = [location for finding in report["findings"] for location in finding["locations"]]
    assert locations
    assert {location["path"] for location in locations} == {""}
    assert all(location["logical"] for location in locations)


def test_text_report_locates_findings_in_the_cluster(cluster: FakeCluster) -> None:
    result = run_live("--bootstrap", cluster.bootstrap[0])

    assert " · live at " in result.stdout
    assert "topic orders" in result.stdout or "broker 1 · " in result.stdout
    assert "()" not in result.stdout


def test_failed_request_makes_the_audit_incomplete() -> None:
    fake = FakeCluster(handlers={"DescribeAcls": GARBAGE})
    result = run_live("--bootstrap", fake.bootstrap[0], "--fail-on", "never", "--format", "json")
    fake.close()

    report = result.json
    assert result.status == 3
    assert [(n["kind"], n["message"]) for n in report["notices"]] == [
        (
            "unreadable",
            "DescribeAcls failed: unreadable response (InvalidReceiveError)",
        )
    ]
    assert "incomplete" in result.stderr


def test_incomplete_may_be_allowed() -> None:
    fake = FakeCluster(handlers={"DescribeAcls": GARBAGE})
    result = run_live("--bootstrap", fake.bootstrap[0], "--fail-on", "never", "--allow-incomplete")
    fake.close()

    assert result.status == 0


def test_findings_take_precedence_over_incomplete_status() -> None:
    fake = FakeCluster(handlers={"DescribeQuorum": GARBAGE})
    result = run_live("--bootstrap", fake.bootstrap[0], "--fail-on", "low")
    fake.close()

    assert result.status == 1


def test_unsupported_apis_do_not_make_the_audit_incomplete() -> None:
    fake = FakeCluster(versions={"DescribeClientQuotas": None})
    result = run_live("--bootstrap", fake.bootstrap[0], "--fail-on", "never", "--format", "json")
    fake.close()

    assert result.status == 0
    notices = result.json["notices"]
    assert [(n["kind"], n["message"]) for n in notices] == [
        ("skipped", "DescribeClientQuotas needs Kafka 2.6")
    ]


def test_unreachable_cluster_reports_cause_and_hint() -> None:
    result = run_live("--bootstrap", "kafka.invalid:9092")

    assert result.status == 3
    assert result.stdout == ""
    assert "cannot resolve kafka.invalid" in result.stderr
    assert "spelling" in result.stderr


def test_machine_readable_report_is_also_written() -> None:
    result = run_live(
        "--bootstrap", "kafka.invalid:9092", "--format", "json", "--format", "sarif=a.sarif"
    )

    assert result.status == 3
    report = result.json
    assert (report["clusters"], report["findings"]) == ([], [])
    (notice,) = report["notices"]
    assert notice["kind"] == "unreadable"
    assert "cannot resolve kafka.invalid" in notice["message"]
    (run,) = json.loads(Path("a.sarif").read_text())["runs"]
    assert run["invocations"][0]["executionSuccessful"] is False
    assert "spelling" in result.stderr


def test_unreachable_cluster_can_be_allowed() -> None:
    assert run_live("--bootstrap", "kafka.invalid:9092", "--allow-incomplete").status == 0


@pytest.mark.slow
def test_the_timeout_holds(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(cluster_reading, "take", take := Mock(wraps=cluster_reading.take))
    silent = {"DescribeCluster": HANG, "DescribeConfigs": HANG, "ListGroups": HANG}
    fake = FakeCluster(handlers=silent)
    result = run_live("--bootstrap", fake.bootstrap[0], "--timeout", "2", "--fail-on", "never")
    fake.close()

    assert result.status == 3
    _, total_seconds, call_seconds = take.call_args.args
    assert (total_seconds, call_seconds) == (2, 1)


class TestSnapshots:
    def test_snapshot_is_audited_offline(self, cluster: FakeCluster) -> None:
        first = run_live("--bootstrap", cluster.bootstrap[0], "--snapshot", "taken.json")
        cluster.close()

        second = run_live("--from-snapshot", "taken.json")

        connection = f"--bootstrap {cluster.bootstrap[0]}"
        expected = first.stdout.replace(connection, "--from-snapshot taken.json")
        assert (second.status, second.stdout) == (first.status, expected)

    def test_snapshot_may_be_in_utf16(self, cluster: FakeCluster) -> None:
        run_live("--bootstrap", cluster.bootstrap[0], "--snapshot", "taken.json")
        expected = run_live("--from-snapshot", "taken.json")
        snapshot = Path("taken.json")
        snapshot.write_text(snapshot.read_text(), encoding="utf-16")

        assert run_live("--from-snapshot", "taken.json").stdout == expected.stdout

    @pytest.mark.parametrize("name", ["taken.json", "taken.snapshot"])
    def test_no_command_takes_it_for_the_settings_of_a_client(self, name: str) -> None:
        fake = FakeCluster(
            3, {"DescribeConfigs": configs_handler("true", "unclean.leader.election.enable")}
        )
        result = run_live("--bootstrap", fake.bootstrap[0], "--snapshot", name, "--format", "json")
        fake.close()

        assert f"--bootstrap-server {fake.bootstrap[0]}" in result.stdout
        assert f"--command-config {name}" not in result.stdout

    def test_only_its_owner_can_read_it(self, cluster: FakeCluster) -> None:
        Path("taken.json").write_text("{}")
        Path("taken.json").chmod(0o644)

        run_live("--bootstrap-server", cluster.bootstrap[0], "--snapshot", "taken.json")

        assert json.loads(Path("taken.json").read_text())["cluster_id"] == "fake-cluster"
        assert Path("taken.json").stat().st_mode & 0o777 == 0o600

    def test_snapshot_is_saved_despite_denied_requests(self) -> None:
        fake = FakeCluster(handlers={"DescribeCluster": GARBAGE})
        run_live("--bootstrap", fake.bootstrap[0], "--snapshot", "taken.json")
        fake.close()

        snapshot = json.loads(Path("taken.json").read_text())
        assert [refusal["call"] for refusal in snapshot["refusals"]] == ["DescribeCluster"]

    @pytest.mark.parametrize(
        ("content", "status"), [("{}", 3), ("nonsense", 3), ('{"version": 99}', 3), (None, 3)]
    )
    def test_invalid_snapshot_is_rejected(self, content: str | None, status: int) -> None:
        if content is not None:
            Path("taken.json").write_text(content)
        result = run_live("--from-snapshot", "taken.json")
        assert result.status == status
        assert "taken.json" in result.stderr

    def test_from_snapshot_conflicts_with_bootstrap(self) -> None:
        result = run_live("--from-snapshot", "taken.json", "--bootstrap", "a:1")
        assert result.status == 2

    def test_output_path_is_validated_before_connecting(self, cluster: FakeCluster) -> None:
        result = run_live("--bootstrap", cluster.bootstrap[0], "--snapshot", "nowhere/taken.json")
        assert result.status == 2
        assert cluster.requests == []


class TestSecrets:
    def test_password_on_the_command_line_is_rejected(self) -> None:
        result = run_live("--bootstrap", "a:1", "-X", f"sasl.password={SECRET}")
        assert result.status == 2
        assert "${env:NAME}" in result.stderr
        assert SECRET not in result.stderr

    def test_secret_echoed_by_a_broker_is_redacted(self) -> None:
        """The fake broker returns the client's password in an error message and in settings."""

        def repeat(request: object) -> object:
            return response_class("DescribeAcls")(
                error_code=-1, error_message=f"who is {SECRET}?", resources=[]
            )

        secret_settings = configs_handler(
            SECRET, "listener.name.x.ssl.keystore.password", "my.plugin.secret"
        )
        fake = FakeCluster(handlers={"DescribeAcls": repeat, "DescribeConfigs": secret_settings})
        Path("client.properties").write_text(f"sasl.password={SECRET}\nsasl.username=a\n")
        options = ("--bootstrap", fake.bootstrap[0], "--command-config", "client.properties")
        result = run_live(
            *options, "--snapshot", "taken.json", "--format", "json", "--show", "unknown"
        )
        fake.close()

        assert "DescribeAcls" in result.stdout
        snapshot = Path("taken.json").read_text()
        assert "my.plugin.secret" in snapshot
        assert SECRET not in result.stdout + result.stderr + snapshot


class TestSarif:
    def test_results_are_anchored_to_the_file_that_was_named(self, cluster: FakeCluster) -> None:
        Path("client.properties").write_text("client.id=audit\n")
        options = ("--bootstrap", cluster.bootstrap[0], "--command-config", "client.properties")
        result = run_live(*options, "--format", "sarif")

        (sarif,) = result.json["runs"]
        assert sarif["results"]
        for finding in sarif["results"]:
            (location,) = finding["locations"]
            physical = location["physicalLocation"]
            assert physical["artifactLocation"]["uri"] == "client.properties"
            assert physical["region"]["startLine"] == 1
            assert location["logicalLocations"]

    def test_results_can_point_to_the_snapshot_file(self, cluster: FakeCluster) -> None:
        options = ("--bootstrap", cluster.bootstrap[0], "--snapshot", "taken.json")
        result = run_live(*options, "--format", "sarif")

        (sarif,) = result.json["runs"]
        locations = [location for finding in sarif["results"] for location in finding["locations"]]
        uris = {location["physicalLocation"]["artifactLocation"]["uri"] for location in locations}
        assert uris == {"taken.json"}
        assert (
            run_live("--from-snapshot", "taken.json", "--format", "sarif").stdout == result.stdout
        )

    @pytest.mark.conformance
    def test_live_report_is_valid_sarif(self, cluster: FakeCluster, multitool: Multitool) -> None:
        Path("client.properties").write_text("client.id=audit\n")
        options = ("--bootstrap", cluster.bootstrap[0], "--command-config", "client.properties")
        run_live(*options, "--format", "sarif=report.sarif")

        sarif = json.loads(Path("report.sarif").read_text())
        assert list(Draft202012Validator(multitool.schema).iter_errors(sarif)) == []
        assert multitool.validate(Path("report.sarif")) == []
