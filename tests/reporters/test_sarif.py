"""The SARIF report is valid, and has the fields that GitHub code scanning needs."""

import json
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from directories import write
from invocation import Cli
from jsonschema import Draft202012Validator
from multitool import Multitool

from kafkalint.core.notices import Notice
from kafkalint.core.phrases import verbatim
from kafkalint.core.values import Origin
from kafkalint.engine.report import Report, UndecidedRule
from kafkalint.engine.rules import catalogue
from kafkalint.reporters.sarif import MOST_RESULTS
from tests.reporters.reports import COMPOSE, PATH, origin_at, render, report


def as_sarif(report: Report, show: tuple[str, ...] = ("suppressed",)) -> Any:
    return json.loads(render(report, "sarif", show=frozenset(show)))


def run_of(report: Report) -> Any:
    (run,) = as_sarif(report)["runs"]
    return run


def with_findings(number: int) -> Report:
    """Return a report with `number` findings, each on a different line."""
    whole = report()
    text = COMPOSE * (number // 10 + 1)
    findings = tuple(
        whole.findings[index % 4]._replace(
            identity=f"{index:016x}",
            message=f"{whole.findings[index % 4].message} ({index})",
            locations=(origin_at(index + 1, 1, 5), origin_at(1, 1, 9)),
        )
        for index in range(number)
    )
    return replace(whole, findings=findings, texts={PATH: text})


class TestIsValid:
    @pytest.mark.parametrize(
        "sample",
        [report(), with_findings(300), Report("test", "--env")],
        ids=["one of everything", "hundreds of findings", "nothing"],
    )
    @pytest.mark.conformance
    def test_against_the_schema_and_the_multitool(
        self, sample: Report, multitool: Multitool, tmp_path: Path
    ) -> None:
        data = as_sarif(sample)
        assert list(Draft202012Validator(multitool.schema).iter_errors(data)) == []
        path = tmp_path / "kafkalint.sarif"
        path.write_text(json.dumps(data), encoding="utf-8")
        assert multitool.validate(path) == []

    @pytest.mark.conformance
    def test_the_multitool_would_complain(self, multitool: Multitool, tmp_path: Path) -> None:
        data = as_sarif(report())
        data["runs"][0]["results"][0]["ruleIndex"] = 99
        path = tmp_path / "broken.sarif"
        path.write_text(json.dumps(data), encoding="utf-8")
        assert any("SARIF1009" in complaint for complaint in multitool.validate(path))


@pytest.mark.parametrize(
    ("urls", "expected"),
    [
        ([], None),
        (["Funding, https://a.example", "Repository, https://b.example"], "https://b.example"),
    ],
)
def test_tool_links_to_the_repository_only_if_it_is_known(
    urls: list[str], expected: str | None, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    fields = "".join(f"Project-URL: {url}\n" for url in urls)
    write(tmp_path, {"kafkalint-1.dist-info/METADATA": f"Name: kafkalint\n{fields}"})
    monkeypatch.syspath_prepend(tmp_path)

    assert run_of(report())["tool"]["driver"].get("informationUri") == expected


class TestResults:
    def test_every_result_has_a_region_in_a_file(self) -> None:
        for result in run_of(report())["results"]:
            (location,) = result["locations"]
            physical = location["physicalLocation"]
            assert physical["artifactLocation"]["uri"] == "infra/compose.yml"
            assert set(physical["region"]) >= {"startLine", "startColumn", "endLine", "endColumn"}

    def test_columns_are_code_points(self) -> None:
        run = run_of(report())
        assert run["columnKind"] == "unicodeCodePoints"
        region = run["results"][0]["locations"][0]["physicalLocation"]["region"]
        assert (region["startColumn"], region["endColumn"]) == (7, 60)

    def test_levels_follow_the_severity_of_the_finding(self) -> None:
        levels = [result["level"] for result in run_of(report())["results"]]
        assert levels == ["error", "error", "error", "warning"]

    def test_a_result_names_its_rule_by_id_and_index(self) -> None:
        run = run_of(report())
        for result in run["results"]:
            assert run["tool"]["driver"]["rules"][result["ruleIndex"]]["id"] == result["ruleId"]

    def test_fingerprint_uses_a_namespaced_key(self) -> None:
        whole = report()
        result = run_of(whole)["results"][0]
        assert result["partialFingerprints"] == {"kafkalint/v1": whole.findings[0].fingerprint}

    def test_further_places_are_related_locations(self) -> None:
        (related,) = run_of(report())["results"][0]["relatedLocations"]
        assert related["physicalLocation"]["region"]["startLine"] == 2
        assert related["message"]["text"]

    def test_location_has_a_logical_name(self) -> None:
        (location,) = run_of(report())["results"][0]["locations"]
        (logical,) = location["logicalLocations"]
        assert logical["fullyQualifiedName"] == "services.kafka1"
        assert logical["name"] == "listener kafka1/PLAINTEXT"

    @pytest.mark.parametrize(
        ("show", "expected"),
        [
            ((), ["new", "in base"]),
            (("accepted",), ["new", "in base", "in baseline"]),
            (("suppressed",), ["new", "in base", "in baseline", "suppressed"]),
        ],
    )
    def test_suppressed_results_are_listed_only_on_request(
        self, show: tuple[str, ...], expected: list[str]
    ) -> None:
        finding = report().findings[0]
        findings = (
            finding._replace(message="new"),
            finding._replace(message="in base", new=False),
            finding._replace(message="in baseline", new=False, is_in_baseline=True),
            finding._replace(message="suppressed", suppressed="load test"),
        )
        (run,) = as_sarif(replace(report(), findings=findings), show)["runs"]
        assert [result["message"]["text"].rstrip(".") for result in run["results"]] == expected

    def test_omitted_results_do_not_count_towards_the_limit(
        self, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr("kafkalint.reporters.sarif.MOST_RESULTS", len(report().active))
        (run,) = as_sarif(report(), show=())["runs"]
        notifications = run["invocations"][0]["toolExecutionNotifications"]
        assert "kafkalint/results-cut" not in {item["descriptor"]["id"] for item in notifications}

    def test_suppressions_are_on_every_result_or_on_none(self) -> None:
        *active, suppressed = run_of(report())["results"]
        assert suppressed["suppressions"] == [
            {"kind": "inSource", "justification": "the test suite needs it until March"}
        ]
        assert all(result["suppressions"] == [] for result in active)
        without = run_of(replace(report(), findings=report().findings[:2]))
        assert all("suppressions" not in result for result in without["results"])

    def test_a_finding_without_a_span_points_at_the_file(self) -> None:
        finding = report().findings[0]._replace(locations=(Origin("infra/compose.yml"),))
        (result,) = run_of(replace(report(), findings=(finding,)))["results"]
        region = result["locations"][0]["physicalLocation"]["region"]
        assert region["startLine"] == 1

    def test_a_finding_without_a_file_points_at_its_cluster(self) -> None:
        finding = report().findings[0]._replace(locations=(Origin("", None, "broker/3"),))
        (result,) = run_of(replace(report(), findings=(finding,)))["results"]
        (location,) = result["locations"]
        assert location["physicalLocation"]["artifactLocation"]["uri"] == "infra/compose.yml"
        assert location["logicalLocations"][0]["fullyQualifiedName"] == "broker/3"

    @pytest.mark.slow
    def test_the_most_severe_are_kept_where_there_are_too_many(self) -> None:
        run = run_of(with_findings(MOST_RESULTS + 3000))
        assert len(run["results"]) == MOST_RESULTS
        assert sum(result["level"] == "error" for result in run["results"]) == MOST_RESULTS
        (notification,) = (
            item
            for item in run["invocations"][0]["toolExecutionNotifications"]
            if item["descriptor"]["id"] == "kafkalint/results-cut"
        )
        assert "5000 most severe of 8000 findings" in notification["message"]["text"]


class TestMessages:
    @pytest.mark.parametrize(
        ("message", "text"),
        [
            ("topic [log in](https://evil.example)", r"topic \[log in\](https://evil.example)."),
            (r"a \[x](y) ](https://evil.example)", r"a \\\[x\](y) \](https://evil.example)."),
            ("topic {0} of {orders}", "topic {{0}} of {orders}."),
            ("listeners [::]:9092", "listeners [::]:9092."),
        ],
    )
    def test_a_value_makes_no_link_and_no_placeholder(self, message: str, text: str) -> None:
        whole = report()
        findings = (whole.findings[0]._replace(message=message),)
        notices = (Notice("unreadable", "", 0, message),)
        run = run_of(replace(whole, findings=findings, undecided=(), notices=notices))
        assert run["results"][0]["message"]["text"] == text
        (notification,) = run["invocations"][0]["toolExecutionNotifications"]
        assert notification["message"]["text"] == text


@pytest.mark.usefixtures("tree")
class TestPaths:
    def uri(self, path: str) -> str:
        finding = report().findings[0]._replace(locations=(Origin(path),))
        (result,) = run_of(replace(report(), findings=(finding,)))["results"]
        return str(result["locations"][0]["physicalLocation"]["artifactLocation"]["uri"])

    def test_uris_are_percent_encoded(self) -> None:
        assert self.uri("infra/été #1/a:b.yml") == "infra/%C3%A9t%C3%A9%20%231/a%3Ab.yml"

    def test_undecodable_names_are_encoded(self) -> None:
        assert self.uri("infra/\udcff.yml") == "infra/%FF.yml"

    def test_uris_start_at_the_repository(self, monkeypatch: pytest.MonkeyPatch) -> None:
        Path(".git").mkdir()
        Path("deploy/kafka").mkdir(parents=True)
        monkeypatch.chdir("deploy")
        assert self.uri("kafka/compose.yml") == "deploy/kafka/compose.yml"
        assert self.uri("../compose.yml") == "compose.yml"

    def test_links_are_resolved_within_the_repository(self) -> None:
        """Code scanning cannot show a result in a symbolic link."""
        Path(".git").mkdir()
        Path("shared").mkdir()
        Path("prod").symlink_to("shared")
        Path("compose.yml").symlink_to("shared/kafka.yml")
        Path("outside.yml").symlink_to("../private.yml")
        assert self.uri("compose.yml") == self.uri("prod/kafka.yml") == "shared/kafka.yml"
        assert self.uri("outside.yml") == "outside.yml"

    def test_a_file_outside_the_repository_has_its_whole_address(self) -> None:
        Path(".git").mkdir()
        assert self.uri("../other/compose.yml").startswith("file:///")


class TestRules:
    def test_a_rule_has_everything_that_code_scanning_shows(self) -> None:
        rules = {rule["id"]: rule for rule in run_of(report())["tool"]["driver"]["rules"]}
        rule_json = rules["client-listener-plaintext"]
        assert rule_json["shortDescription"]["text"]
        assert rule_json["fullDescription"]["text"]
        assert "KAFKA_LISTENERS" in rule_json["help"]["text"]
        assert "\n    KAFKA_LISTENERS" in rule_json["help"]["markdown"]
        assert rule_json["properties"]["precision"]
        assert "kafka" in rule_json["properties"]["tags"]

    def test_rules_that_are_only_undecided_are_there(self) -> None:
        rules = [rule["id"] for rule in run_of(report())["tool"]["driver"]["rules"]]
        assert "broker-rack-missing" in rules


class TestBuiltInRules:
    @pytest.fixture
    def sarif(self, cli: Cli) -> Any:
        files = {"server.properties": "broker.id=1\nzookeeper.connect=zk:2181\n"}
        return cli("check", "--format=sarif", files=files).json["runs"][0]

    def test_result_lists_the_requirements_that_it_violates(self, sarif: Any) -> None:
        results = {result["ruleId"]: result["properties"] for result in sarif["results"]}
        assert results["replication-factor-below-two"]["requirements"] == ["replication", "min-isr"]
        assert results["zookeeper-mode-deprecated"]["requirements"] == []

    def test_help_uri_is_the_first_reference(self, sarif: Any) -> None:
        references = {rule.id: rule.references[0] for rule in catalogue.built_in()}
        for rule in sarif["tool"]["driver"]["rules"]:
            assert rule["helpUri"] == references[rule["id"]]

    def test_only_security_rules_have_a_security_severity(self, sarif: Any) -> None:
        rules = {rule["id"]: rule["properties"] for rule in sarif["tool"]["driver"]["rules"]}
        assert rules["client-listener-plaintext"]["security-severity"] == "8.0"
        assert "security-severity" not in rules["replication-factor-below-two"]


class TestNotifications:
    def find_notification(self, sample: Report, kind: str) -> Any:
        (invocation,) = run_of(sample)["invocations"]
        (found,) = (
            notification
            for notification in invocation["toolExecutionNotifications"]
            if notification["descriptor"]["id"] == f"kafkalint/{kind}"
        )
        return invocation, found

    def test_undecided_check_has_rule_and_location(self) -> None:
        _, notification = self.find_notification(report(), "undecided")
        assert notification["level"] == "note"
        assert notification["associatedRule"]["id"] == "broker-rack-missing"
        assert "RACK is not set in any file here" in notification["message"]["text"]
        assert notification["locations"][0]["physicalLocation"]["region"]["startLine"] == 10

    def test_an_unreadable_file_is_an_error_of_the_run(self) -> None:
        invocation, notification = self.find_notification(report(), "unreadable")
        assert notification["level"] == "error"
        uri = notification["locations"][0]["physicalLocation"]["artifactLocation"]["uri"]
        assert uri == "infra/old.properties"
        assert invocation["executionSuccessful"] is False

    def test_skipped_file_is_not_an_error(self) -> None:
        notice = Notice("skipped", "chart/kafka.yaml", 0, verbatim("a Helm template"))
        invocation, notification = self.find_notification(report(notices=(notice,)), "skipped")
        assert notification["level"] == "note"
        assert invocation["executionSuccessful"] is True

    @pytest.mark.slow
    def test_undecided_checks_are_truncated(self) -> None:
        one = report().undecided[0]
        undecided = tuple(
            UndecidedRule(one.rule, one.cluster, f"topic t{n}", one.reason, one.locations)
            for n in range(MOST_RESULTS + 7)
        )
        _, notification = self.find_notification(
            replace(report(), undecided=undecided), "results-cut"
        )
        assert "Only 5000 of 5007 undecided checks" in notification["message"]["text"]


@pytest.mark.conformance
def test_the_example_deployment_is_valid_and_clean(
    cli: Cli, checkout: Path, multitool: Multitool, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(checkout)
    path = tmp_path / "webshop.sarif"
    cli("check", "examples/webshop", "--edits", "--format", f"sarif={path}")
    data = json.loads(path.read_text(encoding="utf-8"))
    assert any("fixes" in result for result in data["runs"][0]["results"])
    assert list(Draft202012Validator(multitool.schema).iter_errors(data)) == []
    assert multitool.validate(path) == []
    assert "winter-2023" not in path.read_text(encoding="utf-8")


@pytest.mark.conformance
def test_a_minimal_custom_rule_is_valid_and_clean(
    cli: Cli, multitool: Multitool, tmp_path: Path
) -> None:
    Path("server.properties").write_text("process.roles=broker,controller\nnode.id=1\n")
    Path("house").mkdir()
    Path("house/few-partitions.yaml").write_text(
        'id: few-partitions\nfor: broker\nrequire: broker["num.partitions"] > 2\nmessage: Few.\n'
    )
    path = tmp_path / "custom.sarif"

    cli("check", "--rules", "house", "--select", "house", "--format", f"sarif={path}")

    data = json.loads(path.read_text(encoding="utf-8"))
    assert [result["ruleId"] for result in data["runs"][0]["results"]] == ["few-partitions"]
    assert list(Draft202012Validator(multitool.schema).iter_errors(data)) == []
    assert multitool.validate(path) == []


@pytest.mark.parametrize("directory", ["kafka", "security"])
def test_tags_of_a_custom_rule_are_unique(cli: Cli, directory: str) -> None:
    """The schema requires it, and the upload to code scanning rejects an invalid file."""
    rule = 'id: few\nfor: broker\nrequire: broker["num.partitions"] > 2\nmessage: Few.\n'
    files = {
        "server.properties": "process.roles=broker,controller\nnode.id=1\n",
        f"{directory}/few.yaml": rule,
    }

    result = cli("check", "--rules", directory, "--select=few", "--format=sarif", files=files)

    (descriptor,) = json.loads(result.stdout)["runs"][0]["tool"]["driver"]["rules"]
    assert sorted(descriptor["properties"]["tags"]) == sorted({"kafka", directory})
