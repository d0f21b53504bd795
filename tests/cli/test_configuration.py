"""`.kafkalint.yaml`: how it is found, what its keys do, and how errors in it are reported."""

from pathlib import Path
from typing import Any

import pytest
from directories import Tree, commit, git
from invocation import Cli, run_cli
from jsonschema import Draft202012Validator

from kafkalint.audit.configuration import parse
from kafkalint.engine.rules import catalogue
from kafkalint.syntax import checked_yaml

pytestmark = pytest.mark.usefixtures("tree")


RULE = "min-isr-blocks-writes"
BROKER = """\
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
default.replication.factor=3
min.insync.replicas=3
"""
ALERTS = """\
groups:
  - name: kafka
    rules:
      - alert: OfflinePartitions
        expr: kafka_controller_kafkacontroller_offlinepartitionscount > 0
"""
FILE = {"kafka/server.properties": BROKER}


def json_report(*arguments: str) -> Any:
    return run_cli("check", "--format", "json", *arguments).json


def severities(report: Any) -> dict[str, str]:
    return {finding["rule"]: finding["severity"] for finding in report["findings"]}


def test_nearest_file_applies_whatever_its_extension(tree: Tree) -> None:
    outer = {".kafkalint.yaml": f"ignore: [{RULE}]\n"}
    tree({**FILE, **outer, "kafka/.kafkalint.yml": f"select: [{RULE}]\n"})
    assert severities(json_report("kafka")) == {RULE: "high"}


def test_both_extensions_are_a_usage_error(cli: Cli) -> None:
    result = cli("check", files={**FILE, ".kafkalint.yaml": "", ".kafkalint.yml": ""})
    assert result.status == 2
    assert "both .kafkalint.yaml and .kafkalint.yml exist" in result.stderr


def test_init_adds_no_second_file(tree: Tree, cli: Cli) -> None:
    directory = tree({**FILE, ".kafkalint.yml": ""})
    assert cli("init").status == 2
    assert not (directory / ".kafkalint.yaml").exists()


def test_schema_is_valid() -> None:
    Draft202012Validator.check_schema(checked_yaml.schema("config"))


def test_documented_example_has_every_key(checkout: Path) -> None:
    document = (checkout / "docs/reference/configuration.md").read_text(encoding="utf-8")
    example = document.partition("```yaml\n")[2].partition("```")[0]
    values = checked_yaml.validate("", example, "config")
    assert [*values] == [*checked_yaml.schema("config")["properties"]]
    parse("", str(checkout), example.encode()).validate_selectors(catalogue.built_in())


class TestLocation:
    CONFIG = f"select: [{RULE}]\n"

    @pytest.mark.parametrize("path", [".", "kafka", "kafka/server.properties"])
    def test_nearest_file_above_the_checked_path_counts(self, tree: Tree, path: str) -> None:
        tree({**FILE, ".kafkalint.yaml": self.CONFIG})
        assert severities(json_report(path)) == {RULE: "high"}

    def test_file_outside_the_repository_is_not_read(self, tree: Tree) -> None:
        directory = tree(FILE)
        git("init", "-q")
        (directory.parent / ".kafkalint.yaml").write_text(self.CONFIG)
        assert len(severities(json_report())) > 1

    def test_link_out_of_the_repository_is_refused(self, tree: Tree, cli: Cli) -> None:
        directory = tree(FILE)
        (directory.parent / "elsewhere.yaml").write_text(self.CONFIG)
        (directory / ".kafkalint.yaml").symlink_to("../elsewhere.yaml")
        result = cli("check")
        assert result.status == 2
        assert "outside the checked directory" in result.stderr

    def test_no_config_and_config(self, tree: Tree) -> None:
        tree({**FILE, ".kafkalint.yaml": self.CONFIG, "ci.yaml": f"ignore: [{RULE}]\n"})
        assert len(severities(json_report("--no-config"))) > 1
        assert RULE not in severities(json_report("--config", "ci.yaml"))

    def test_config_file_is_not_audited_as_a_deployment(self, tree: Tree, cli: Cli) -> None:
        tree({".kafkalint.yaml": "clusters: {kafka: {live: {bootstrap: 'kafka:9092'}}}\n"})
        result = cli("check")
        assert result.status == 3
        assert "No Kafka cluster was found." in result.stdout


class TestKeys:
    def test_environment_by_path(self, tree: Tree) -> None:
        tree({**FILE, ".kafkalint.yaml": "environments: {test: [kafka/]}\n"})
        assert json_report()["clusters"][0]["environment"] == "test"
        assert json_report("--env", "production")["clusters"][0]["environment"] == "production"

    @pytest.mark.parametrize("name", [RULE, "durability"])
    def test_severity_of_a_rule_or_group(self, tree: Tree, name: str) -> None:
        tree({**FILE, ".kafkalint.yaml": f"severity: {{{name}: low}}\n"})
        assert severities(json_report("--select", RULE)) == {RULE: "low"}

    def test_exclude_starts_from_its_directory(self, tree: Tree) -> None:
        tree({**FILE, "old/server.properties": BROKER, ".kafkalint.yaml": "exclude: [/old/]\n"})
        assert [cluster["files"] for cluster in json_report()["clusters"]] == [[*FILE]]
        assert json_report("old/server.properties")["clusters"] == []

    @pytest.mark.slow
    def test_listed_files_are_one_whole_cluster(self, tree: Tree) -> None:
        solo = "process.roles=broker,controller\nnode.id={0}\nlisteners=PLAINTEXT://host-{0}:9092\n"
        files = {f"host-{each}/kafka/server.properties": solo.format(each) for each in "123"}
        tree({**files, ".kafkalint.yaml": "clusters: {orders: [host-*/]}\n"})
        assert len(json_report("--no-config")["clusters"]) == 3
        (cluster,) = json_report()["clusters"]
        assert (cluster["name"], len(cluster["files"])) == ("orders", 3)

    def test_cluster_without_files_is_reported(self, tree: Tree) -> None:
        tree({**FILE, ".kafkalint.yaml": "clusters:\n  orders: [kafca/]\n"})
        (notice,) = json_report()["notices"]
        message = "kafca of cluster 'orders' does not exist"
        assert (notice["line"], notice["message"]) == (2, message)

    def test_configured_zones_determine_zone_loss_outcome(self, tree: Tree) -> None:
        rule = "quorum-shared-failure-domain"
        directory = tree(FILE)
        assert rule not in severities(json_report())
        (directory / ".kafkalint.yaml").write_text("zones: {a: [kafka-1], b: [kafka-2, '*-3']}\n")
        (finding,) = (each for each in json_report()["findings"] if each["rule"] == rule)
        assert finding["message"].endswith("2 of 3 voters in zone b.")

    @pytest.mark.slow
    @pytest.mark.parametrize("place", ["ops/alerts", "ops/alerts/kafka.yml"])
    def test_alerts_watch_clusters_elsewhere(self, tree: Tree, place: str) -> None:
        directory = tree({**FILE, "ops/alerts/kafka.yml": ALERTS})
        git("init", "-q")
        assert "alert-missing-consumer-lag" not in severities(json_report("kafka"))
        (directory / ".kafkalint.yaml").write_text(f"alerts: [{place}]\n")
        assert "alert-missing-consumer-lag" in severities(json_report("kafka"))
        assert "alert-missing-offline-partitions" not in severities(json_report("kafka"))

    @pytest.mark.slow
    def test_alerts_elsewhere_are_fixed(self, tree: Tree, cli: Cli) -> None:
        directory = tree({**FILE, "ops/a.yml": ALERTS, ".kafkalint.yaml": "alerts: [ops]\n"})
        git("init", "-q")
        cli("fix", "kafka", "--write", "--select", "monitoring")
        assert "KafkaUnderReplicatedPartitions" in (directory / "ops/a.yml").read_text()

    def test_alerts_outside_the_repository_need_the_user(self, tree: Tree) -> None:
        directory = tree({**FILE, ".kafkalint.yaml": "alerts: [../monitoring]\n"})
        git("init", "-q")
        (directory.parent / "monitoring").mkdir()
        (directory.parent / "monitoring/kafka.yml").write_text(ALERTS)
        result = json_report("kafka")
        assert "alert-missing-consumer-lag" not in severities(result)
        assert [each["path"] for each in result["notices"]] == ["../monitoring"]
        assert "alert-missing-consumer-lag" in severities(json_report("kafka", "../monitoring"))

    def test_suppression_without_effect_is_reported(self, tree: Tree) -> None:
        tree({**FILE, ".kafkalint.yaml": "suppress: [{rule: log-dirs-in-tmp, reason: old}]\n"})
        assert severities(json_report("--select", "log-dirs-in-tmp"))
        entry = f"suppress: [{{rule: {RULE}, subject: topic old, reason: it goes}}]\n"
        tree({".kafkalint.yaml": entry})
        (notice,) = json_report()["notices"]
        assert notice["message"] == "suppression without effect: there is no such finding"
        assert json_report("kafka")["notices"] == []  # it may be for another directory

    def test_mandatory_rule_cannot_be_suppressed(self, tree: Tree) -> None:
        accepted = f"# kafkalint: ignore-file[{RULE}] load test\n{BROKER}"
        directory = tree({"server.properties": accepted})
        assert json_report("--select", RULE)["findings"][0]["suppressed"] == "load test"
        (directory / ".kafkalint.yaml").write_text(f"mandatory: [{RULE}]\n")
        assert json_report("--select", RULE)["findings"][0]["suppressed"] is None

    def test_own_rules_have_to_be_in_the_repository(self, cli: Cli) -> None:
        result = cli("check", files={**FILE, ".kafkalint.yaml": "rules: [../rules]\n"})
        assert result.status == 2
        assert ".kafkalint.yaml:1:9: '../rules' is outside" in result.stderr

    def test_running_cluster_by_name(self, tree: Tree, cli: Cli) -> None:
        tree(
            {
                ".kafkalint.yaml": "clusters:\n  orders:\n"
                "    live: {bootstrap: 'b:1', command-config: c.properties}"
            }
        )
        result = cli("live", "order")
        assert result.status == 2
        assert "it has orders" in result.stderr
        result = cli("live", "orders")
        assert result.status == 2
        assert "c.properties: cannot be read" in result.stderr


class TestPrecedence:
    """Options override environment variables, which override the configuration file."""

    @pytest.mark.slow
    def test_fail_on_precedence(
        self, tree: Tree, cli: Cli, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        tree({**FILE, ".kafkalint.yaml": f"fail-on: never\nselect: [{RULE}]\n"})
        assert cli("check").status == 0
        monkeypatch.setenv("KAFKALINT_FAIL_ON", "high")
        assert cli("check").status == 1
        assert cli("check", "--fail-on", "critical").status == 0


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("severty: {}\n", "1:1: unknown key 'severty'; did you mean 'severity'?"),
        ("select: min-isr\n", "1:9: expected a list"),
        ("severity:\n  messages: hihg\n", "2:13: 'hihg' must be one of critical, high"),
        (
            "ignore:\n  - min-isr-block-writes\n",
            "2:5: unknown rule or group 'min-isr-block-writes'",
        ),
        ("severity:\n  durabilty: low\n", "2:3: unknown rule or group 'durabilty'; did you mean"),
        ("kafka-version: 9.9\n", "1:16: '9.9' is not a known Apache Kafka version"),
        ("environments:\n  test: ['[z-a]']\n", "2:11: '[z-a]' is not a valid path pattern"),
        ("fail-on: low\nfail-on: high\n", "2:1: key 'fail-on' is set twice"),
        ("environments:\n  tset: []\n", "2:3: unknown key 'tset'; did you mean 'test'?"),
        ("kafka-version: [4]\n", "1:1: expected a text or a number"),
        ("exclude: [\n", "2:1: not valid YAML"),
        ("- exclude\n", "1:1: must be a YAML mapping"),
    ],
)
def test_mistake_is_shown_at_its_place(cli: Cli, text: str, message: str) -> None:
    result = cli("check", files={**FILE, ".kafkalint.yaml": text})
    assert result.status == 2
    assert f"kafkalint: .kafkalint.yaml:{message}" in result.stderr


@pytest.mark.slow
@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "cp949"])
@pytest.mark.parametrize("options", [(), ("--suppressions-from", "HEAD")], ids=["head", "base"])
def test_file_is_decoded_like_other_yaml(
    tree: Tree, encoding: str, options: tuple[str, ...]
) -> None:
    text = f"# 운영 클러스터\r\nselect: [{RULE}]\r\n"
    (tree(FILE) / ".kafkalint.yaml").write_bytes(text.encode(encoding))
    commit()
    assert severities(json_report(*options)) == {RULE: "high"}


def test_binary_file_is_a_usage_error(tree: Tree, cli: Cli) -> None:
    (tree(FILE) / ".kafkalint.yaml").write_bytes(b"select\0")
    result = cli("check")
    assert result.status == 2
    assert ".kafkalint.yaml:1: not text: it has a NUL byte" in result.stderr


class TestRevision:
    """A pull request is checked with the configuration of its base revision."""

    @pytest.fixture
    def base(self, tree: Tree) -> Path:
        directory = tree({**FILE, ".kafkalint.yaml": f"select: [{RULE}]\n"})
        commit()
        return directory

    @pytest.mark.slow
    @pytest.mark.parametrize(
        "path", [".kafkalint.yaml", "kafka/.kafkalint.yaml", "kafka/.kafkalint.yml"]
    )
    def test_changed_or_new_file_silences_nothing(self, base: Path, path: str) -> None:
        (base / path).write_text(f"ignore: [{RULE}]\n")
        assert RULE not in severities(json_report("kafka"))
        result = json_report("kafka", "--suppressions-from", "HEAD")
        assert severities(result) == {RULE: "high"}
        (notice,) = (each for each in result["notices"] if each["kind"] == "suppression")
        assert (notice["path"], notice["message"]) == (
            path,
            "changes of settings since HEAD are ignored",
        )

    def test_renamed_file_keeps_the_policy_of_the_base(self, base: Path) -> None:
        (base / ".kafkalint.yaml").unlink()
        (base / ".kafkalint.yml").write_text(f"ignore: [{RULE}]\n")
        assert severities(json_report("--suppressions-from", "HEAD")) == {RULE: "high"}

    @pytest.mark.slow
    @pytest.mark.parametrize("option", ["--since", "--suppressions-from"])
    def test_renamed_file_keeps_its_clusters(self, tree: Tree, option: str) -> None:
        tree({**FILE, ".kafkalint.yml": "clusters: {orders: {path: kafka}}\n"})
        commit()
        git("mv", ".kafkalint.yml", ".kafkalint.yaml")
        result = json_report(option, "HEAD")
        assert [(each["id"], each["affected"]) for each in result["clusters"]] == [
            ("orders", False)
        ]
        assert not result["notices"]

    def test_deleted_file_still_counts(self, base: Path) -> None:
        (base / ".kafkalint.yaml").unlink()
        assert severities(json_report("--suppressions-from", "HEAD")) == {RULE: "high"}

    @pytest.mark.slow
    def test_demoting_production_makes_the_check_incomplete(self, tree: Tree) -> None:
        kafka = "services:\n  kafka:\n    image: apache/kafka:4.1.0\n    environment:\n"
        address = "      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://{}:9092\n"
        port = "    ports: ['9092:9092']\n"
        directory = tree({"demo/compose.yml": kafka + address.format("kafka.example.com") + port})
        commit()
        (directory / "demo/compose.yml").write_text(kafka + address.format("localhost") + port)
        assert json_report()["clusters"][0]["environment"] == "development"
        (notice,) = json_report("--suppressions-from", "HEAD")["notices"]
        assert notice["kind"] == "unreadable"
        assert "is now checked for development" in notice["message"]

    @pytest.mark.slow
    def test_own_rule_cannot_be_weakened(self, base: Path, checkout: Path) -> None:
        document = (checkout / "docs/reference/rule-files.md").read_text(encoding="utf-8")
        rule = document.partition("```yaml\n")[2].partition("```")[0]
        file = base / "kafka-rules/topics-appear-by-accident.yaml"
        file.parent.mkdir()
        file.write_text(rule)
        broker = base / "kafka/server.properties"
        broker.write_text(f"{BROKER}auto.create.topics.enable=false\n")
        commit()
        broker.write_text(BROKER)
        options = ["--no-config", "--rules", "kafka-rules", "--select", file.stem]
        at_base = [*options, "--suppressions-from", "HEAD", "--since", "HEAD"]
        for change in ("true ||", "false &&"):  # the second would make the finding an old one
            file.write_text(rule.replace("require: broker", f"require: {change} broker"))
            assert [each["new"] for each in json_report(*at_base)["findings"]] == [True]
        file.write_text(rule.replace("require: broker", "require: true || broker"))
        assert severities(json_report(*options)) == {}

    def test_own_rules_may_be_a_submodule(self, base: Path, checkout: Path) -> None:
        """Rules in a submodule load, although the base revision has only an empty directory."""
        document = (checkout / "docs/reference/rule-files.md").read_text(encoding="utf-8")
        file = base / "kafka-rules/topics-appear-by-accident.yaml"
        file.parent.mkdir()
        file.write_text(document.partition("```yaml\n")[2].partition("```")[0])
        commit(file.parent)
        commit()
        options = ["--no-config", "--rules", "kafka-rules", "--select", file.stem]
        assert file.stem in severities(json_report(*options, "--suppressions-from", "HEAD"))
