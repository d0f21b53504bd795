"""A baseline accepts its findings even after they move, and hides no new finding."""

import json
import os
import shutil
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
from directories import Tree, commit, git, write
from hypothesis import given
from hypothesis import strategies as st
from invocation import Audit, Cli, audit_files, run_cli

from kafkalint.engine import baseline
from kafkalint.engine.report import Report

FILE = "accepted.json"

BAD_SETTINGS = {
    "auto-create-topics-enabled": ("KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'true'", "'false'"),
    "log-dirs-in-tmp": ("KAFKA_LOG_DIRS: /tmp/kafka", "/var/lib/kafka/data"),
    "offsets-retention-short": ("KAFKA_OFFSETS_RETENTION_MINUTES: 60", "10080"),
}
"""For each rule id: a Compose variable that violates the rule, and a value that satisfies it."""

type Brokers = dict[str, frozenset[str]]
"""The brokers of a Compose file, and the rules that each one breaks."""

names = st.sampled_from([f"kafka{number}" for number in range(1, 5)])
rule_sets = st.frozensets(st.sampled_from(sorted(BAD_SETTINGS)))
clusters = st.dictionaries(names, rule_sets, min_size=1)
paths = st.sampled_from(["compose.yml", "docker-compose.yml", "infra/compose.yml", "b/c/kafka.yml"])


@contextmanager
def empty_directory() -> Iterator[None]:
    before = Path.cwd()
    with tempfile.TemporaryDirectory() as path:
        os.chdir(path)
        try:
            yield
        finally:
            os.chdir(before)


def compose(brokers: Brokers, order: Sequence[str], comment: str = "") -> str:
    """Return a Compose file with the brokers in `order`, and `comment` above each broker."""
    text = "services:\n"
    for name in order:
        text += f"{comment}  {name}:\n    image: apache/kafka:4.1.0\n    environment:\n"
        for rule, (setting, good) in BAD_SETTINGS.items():
            key = setting.partition(": ")[0]
            text += f"      {setting if rule in brokers[name] else f'{key}: {good}'}\n"
    return text


def audit_bad_settings() -> Report:
    return audit_files(select=tuple(BAD_SETTINGS))


def new_broker_findings(report: Report) -> set[tuple[str, str]]:
    """Return the broker name and rule id of each finding that the baseline does not accept."""
    return {
        (node.name, finding.rule.id)
        for finding in baseline.read(FILE).apply(report).active
        for node in finding.cluster.nodes
        if any(mark.endswith(node.name) for mark in finding.marks)
    }


@given(clusters, clusters, paths, paths, st.randoms(use_true_random=False))
@pytest.mark.conformance
def test_new_findings_are_reported_and_no_others(
    before: Brokers, added: Brokers, path: str, moved: str, random: Any
) -> None:
    """Moving lines, reordering services or renaming the file makes no finding new."""
    after = {
        name: before.get(name, frozenset()) | added.get(name, frozenset())
        for name in {**before, **added}
    }
    with empty_directory():
        write(Path(), {path: compose(before, sorted(before))})
        baseline.write(baseline.known(audit_bad_settings(), baseline.empty(FILE)))
        Path(path).unlink()
        order = sorted(after)
        random.shuffle(order)
        write(Path(), {moved: compose(after, order, "\n  # moved\n")})
        assert new_broker_findings(audit_bad_settings()) == {
            (name, rule) for name in after for rule in after[name] - before.get(name, frozenset())
        }


def test_baseline_has_no_characters_that_a_terminal_obeys() -> None:
    with empty_directory():
        entry = {"place": "a", "rule": "b", "subject": "broker \u202e\x9b", "severity": "low"}
        write(Path(), {FILE: json.dumps({"version": 1, "files": ["a"], "findings": [entry]})})
        baseline.write(baseline.read(FILE))
        assert r"broker \u202e\u009b" in Path(FILE).read_text()


@given(clusters, clusters)
@pytest.mark.conformance
def test_equal_findings_of_another_file_are_new(one: Brokers, other: Brokers) -> None:
    with empty_directory():
        write(Path(), {"a/compose.yml": compose(one, sorted(one))})
        write(Path(), {"b/compose.yml": compose(dict.fromkeys(other, frozenset()), sorted(other))})
        baseline.write(baseline.known(audit_bad_settings(), baseline.empty(FILE)))
        Path("a/compose.yml").unlink()
        write(Path(), {"b/compose.yml": compose(other, sorted(other))})
        assert new_broker_findings(audit_bad_settings()) == {
            (name, rule) for name in other for rule in other[name]
        }


class TestCommand:
    @pytest.fixture
    def project(self, tree: Tree) -> Path:
        brokers = {"kafka1": frozenset(BAD_SETTINGS)}
        return tree({"infra/compose.yml": compose(brokers, ["kafka1"])})

    def test_accepted_findings_do_not_fail_a_check(self, cli: Cli, project: Path) -> None:
        options = ["--select", "log-dirs-in-tmp", "--env", "production"]
        assert cli("check", *options).status == 1
        result = cli("check", *options, "--write-baseline", FILE)
        assert result.status == 0
        assert "1 finding accepted in accepted.json" in result.stdout
        result = cli("check", *options, "--baseline", FILE, "--show", "accepted")
        assert result.status == 0
        assert "· fails storage · accepted\n" in result.stdout

    def test_worse_finding_is_new(self, cli: Cli, project: Path) -> None:
        options = ["check", "--select", "log-dirs-in-tmp", "--fail-on", "low"]
        assert cli(*options, "--env", "test", "--write-baseline", FILE).status == 0
        assert cli(*options, "--env", "test", "--baseline", FILE).status == 0
        assert cli(*options, "--env", "production", "--baseline", FILE).status == 1

    def test_accepted_listener_is_new_when_it_opens_to_the_internet(
        self, cli: Cli, tree: Tree
    ) -> None:
        cluster = """
            apiVersion: kafka.strimzi.io/v1beta2
            kind: Kafka
            metadata: {name: orders}
            spec:
              kafka:
                listeners: [{name: plain, port: 9092, type: internal, tls: false}]
            """
        assert cli("check", "--write-baseline", FILE, files={"kafka.yaml": cluster}).status == 0

        tree({"kafka.yaml": cluster.replace("internal", "loadbalancer")})

        assert cli("check", "--baseline", FILE, "--select", "client-listener-plaintext").status == 1

    def test_second_cluster_of_a_module_is_new(self, cli: Cli, tree: Tree) -> None:
        cluster = 'resource "aws_msk_cluster" "kafka" {\n  kafka_version = "3.5.1"\n}\n'
        module = 'module "{}" {{\n  source = "./kafka"\n}}\n'
        directory = tree({"main.tf": module.format("orders"), "kafka/main.tf": cluster})
        options = ["check", "--fail-on", "medium", "--select", "kafka-version-unsupported"]
        assert cli(*options, "--write-baseline", FILE).status == 0
        with (directory / "main.tf").open("a") as file:
            file.write(module.format("payments"))
        assert cli(*options, "--baseline", FILE).status == 1

    def test_fixed_findings_are_counted(self, cli: Cli, project: Path) -> None:
        (project / ".kafkalint.yaml").write_text(
            "environments: {production: [infra]}\npedantic: true\n"
        )
        first_run = cli("check", "--write-baseline", FILE)
        fixed = {"kafka1": frozenset({"log-dirs-in-tmp"})}
        (project / "infra/compose.yml").write_text(compose(fixed, ["kafka1"]))
        one_rule = cli("check", "--baseline", FILE, "--select", "log-dirs-in-tmp")
        assert "no longer" not in first_run.stdout + one_rule.stdout
        result = cli("check", "--baseline", FILE)
        assert "2 accepted findings no longer exist" in result.stdout

    def test_configuration_names_it_from_its_own_directory(self, cli: Cli, project: Path) -> None:
        assert cli("check", "--write-baseline", FILE).status == 0
        (project / ".kafkalint.yaml").write_text(f"baseline: {FILE}\n")
        git("init", "-q")
        assert cli("check").status == 0
        os.chdir("infra")
        assert cli("check").status == 0

    @pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
    def test_file_may_have_a_byte_order_mark(self, cli: Cli, project: Path, encoding: str) -> None:
        options = ["check", "--env", "production", "--select", "log-dirs-in-tmp"]
        cli(*options, "--write-baseline", FILE)
        Path(FILE).write_text(Path(FILE).read_text(), encoding=encoding)
        assert cli(*options, "--baseline", FILE).status == 0

    def test_mandatory_rules_are_not_accepted(self, cli: Cli, project: Path) -> None:
        (project / ".kafkalint.yaml").write_text("mandatory: [log-dirs-in-tmp]\n")
        assert cli("check", "--env", "production", "--write-baseline", FILE).status == 1
        assert "log-dirs-in-tmp" not in Path(FILE).read_text()

    def test_pull_request_cannot_accept_its_own_findings(self, cli: Cli, project: Path) -> None:
        options = ["check", "--env", "production", "--select", "log-dirs-in-tmp"]
        commit()
        cli(*options, "--write-baseline", FILE)
        assert cli(*options, "--baseline", FILE).status == 0
        result = cli(*options, "--baseline", FILE, "--suppressions-from", "HEAD")
        assert result.status == 1
        assert "accepted.json: changes since HEAD are ignored" in result.stdout

    @pytest.mark.parametrize(
        ("text", "message"),
        [
            ("{}", "accepted.json: is not a baseline: "),
            ('{"version": 2, "files": [], "findings": []}', "by another version of kafkalint"),
        ],
    )
    def test_invalid_baseline_is_rejected(
        self, cli: Cli, project: Path, text: str | None, message: str
    ) -> None:
        if text is not None:
            Path(FILE).write_text(text)
        result = cli("check", "--baseline", FILE)
        assert result.status == 2
        assert message in result.stderr


MODULE = """\
variable "release" { default = "3.5.1" }
variable "brokers" { default = 3 }

resource "aws_msk_cluster" "kafka" {
  cluster_name           = "kafka"
  kafka_version          = var.release
  number_of_broker_nodes = var.brokers
}
"""
CALL = 'module "kafka" {\n  source = "../../msk"\n}\n'
TWO_CLUSTERS_OF_ONE_PATH = (
    "clusters:\n  eu: {path: msk}\n  us: {path: msk, variables: {brokers: 6}}\n"
)


def check_as_json(*arguments: str) -> Any:
    return run_cli("check", *arguments, "--quiet", "--format=json").json


def new_findings(*arguments: str) -> list[Any]:
    findings = check_as_json("--baseline", FILE, *arguments)["findings"]
    return [finding for finding in findings if finding["new"]]


def stale_notices(*arguments: str) -> list[str]:
    notices = check_as_json("--baseline", FILE, *arguments)["notices"]
    return [notice["message"] for notice in notices if notice["path"] == FILE]


class TestSeveralClusters:
    @pytest.fixture(autouse=True)
    def module(self, tree: Tree) -> None:
        tree({"msk/main.tf": MODULE})
        git("init", "-q")

    @pytest.mark.slow
    def test_init_keeps_accepted_findings_and_fingerprints(self, tree: Tree, cli: Cli) -> None:
        tree({"msk/eu.tfvars": "brokers = 3\n", "msk/us.tfvars": "brokers = 2\n"})
        tree({"prod/compose.yml": compose({"kafka1": frozenset(BAD_SETTINGS)}, ["kafka1"])})
        tree({"vm/server.properties": "broker.id=1\nzookeeper.connect=zk:2181\n"})
        before = check_as_json("--write-baseline", FILE)["findings"]

        assert cli("init").status == 0

        after = check_as_json()["findings"]
        fingerprints = {finding["fingerprint"] for finding in before}
        assert {finding["fingerprint"] for finding in after} == fingerprints
        assert new_findings() == []
        assert stale_notices() == []

    @pytest.mark.slow
    def test_init_configures_a_baseline_with_the_usual_name(self, cli: Cli) -> None:
        cli("check", "--write-baseline", "kafkalint-baseline.json")
        cli("init")

        assert cli("check").status == 0

    @pytest.mark.slow
    @pytest.mark.parametrize("configuration", ["clusters: {billing: {path: msk}}", "{}"])
    def test_cluster_may_change_or_lose_its_name(
        self, tree: Tree, cli: Cli, configuration: str
    ) -> None:
        tree({".kafkalint.yaml": "clusters: {orders: {path: msk}}"})
        cli("check", "--write-baseline", FILE)
        tree({".kafkalint.yaml": configuration})

        assert new_findings() == []

    def test_root_module_may_get_a_variable_file(self, tree: Tree, cli: Cli) -> None:
        cli("check", "--write-baseline", FILE)
        tree({"msk/prod.tfvars": "brokers = 3\n"})

        assert new_findings() == []

    def test_caller_of_a_shared_module_may_be_renamed(self, tree: Tree, cli: Cli) -> None:
        tree({"envs/eu/main.tf": CALL, "envs/us/main.tf": CALL})
        cli("check", "--write-baseline", FILE)
        Path("envs/us").rename("envs/america")

        assert new_findings() == []

    @pytest.mark.slow
    def test_entries_do_not_accept_another_caller_of_the_module(self, tree: Tree, cli: Cli) -> None:
        tree({"envs/eu/main.tf": CALL, "envs/us/main.tf": CALL})
        cli("check", "envs/eu", "--write-baseline", FILE)

        assert len(new_findings("envs/us")) == len(check_as_json("envs/us")["findings"])
        assert stale_notices("envs/us") == []
        assert {finding["cluster"].partition("#")[0] for finding in new_findings()} == {"envs/us"}

    @pytest.mark.slow
    def test_entries_do_not_accept_another_declaration_of_the_path(
        self, tree: Tree, cli: Cli
    ) -> None:
        tree({".kafkalint.yaml": TWO_CLUSTERS_OF_ONE_PATH})
        cli("check", "--cluster", "us", "--write-baseline", FILE)

        assert new_findings("--cluster", "us") == []
        assert cli("check", "--cluster", "eu", "--baseline", FILE).status == 1
        assert {finding["cluster"] for finding in new_findings()} == {"eu"}

    def test_resolved_findings_are_counted_as_the_report_counted_them(self, tree: Tree) -> None:
        tree({"envs/eu/main.tf": CALL, "envs/us/main.tf": CALL})
        count = len(check_as_json("--write-baseline", FILE)["findings"])
        shutil.rmtree("msk")
        shutil.rmtree("envs")
        tree({"compose.yml": compose({"kafka1": frozenset()}, ["kafka1"])})

        (message,) = stale_notices()

        assert message.startswith(f"{count} accepted findings no longer exist")


def test_sarif_fingerprints_survive_a_directory_rename(cli: Cli, tree: Tree) -> None:
    brokers = {"kafka1": frozenset(BAD_SETTINGS)}
    fingerprints = []
    directory = tree({"a/compose.yml": compose(brokers, ["kafka1"])})
    for _ in range(2):
        (sarif,) = cli("check", "--format=sarif", "--select", ",".join(BAD_SETTINGS)).json["runs"]
        fingerprints.append([result["partialFingerprints"] for result in sarif["results"]])
        if (directory / "a").exists():
            (directory / "a").rename(directory / "b")
    assert fingerprints[0] == fingerprints[1]


def test_entry_for_a_broker_accepts_a_problem_that_mentions_its_public_listener(
    audit: Audit, tree: Tree
) -> None:
    rule = "advertised-listener-unusable"
    entry = {"place": "compose.yml", "rule": rule, "subject": "broker kafka", "severity": "high"}
    tree(
        {
            "compose.yml": (
                "services:\n  kafka:\n    image: confluentinc/cp-kafka:7.6.1\n"
                "    ports: ['9092:9092']\n    environment:\n"
                "      KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181\n"
                "      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://127.0.0.1:9092\n"
            ),
            FILE: json.dumps({"version": 1, "files": ["compose.yml"], "findings": [entry]}),
        }
    )

    report = baseline.read(FILE).apply(audit(select=(rule,)))

    assert [finding.new for finding in report.findings] == [False]
