"""Writing or pruning a baseline removes only the entries that the run shows to be fixed."""

import json
import shutil
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from directories import CHECKOUT, Tree, git
from invocation import Cli, CommandResult, run_cli
from policies import ENCRYPTED

pytestmark = pytest.mark.usefixtures("tree")

FILE = "accepted.json"
RULE = "replication-factor-below-two"
PRUNE = ("--baseline", FILE, "--prune-baseline")
WRITE = ("--write-baseline", FILE)
SNAPSHOT = CHECKOUT / "tests" / "stored" / "0.1.0" / "snapshot.json"

PROVIDER = 'provider "kafka" {\n  bootstrap_servers = ["kafka.example.org:9093"]\n}\n'
BROKER = "broker.id=1\nzookeeper.connect=zk:2181\nlog.dirs=/tmp/kafka\n"
DECLARED = "clusters:\n  a: {path: a}\n  b: {path: b}\n"

type Update = Callable[..., CommandResult]


def topic(name: str, replicas: object = 1) -> str:
    return (
        f'resource "kafka_topic" "{name}" {{\n  name = "{name}"\n  partitions = 3\n'
        f"  replication_factor = {replicas}\n}}\n"
    )


def stack(name: str, replicas: object = 1) -> dict[str, str]:
    """Return a root module with one topic, both called `name`."""
    return {f"{name}/main.tf": PROVIDER.replace("kafka.", f"{name}.") + topic(name, replicas)}


def entries() -> list[dict[str, Any]]:
    stored: list[dict[str, Any]] = json.loads(Path(FILE).read_text())["findings"]
    return stored


def topics() -> list[str]:
    """Return the topics whose replication factor the baseline accepts."""
    return [entry["subject"].split()[1] for entry in entries() if entry["rule"] == RULE]


def new_rules(*arguments: str) -> set[str]:
    report = run_cli("check", *arguments, "--baseline", FILE, "--format=json").json
    return {finding["rule"] for finding in report["findings"] if finding["new"]}


@pytest.fixture(params=[PRUNE, WRITE], ids=["prune", "write"])
def update(request: pytest.FixtureRequest) -> Update:
    """Return a function that runs `check` with one of the options that change a baseline."""
    return lambda *arguments: run_cli("check", *arguments, *request.param)


@pytest.fixture
def stacks(tree: Tree) -> None:
    """Write the baseline of two root modules."""
    tree(stack("a") | stack("b"))
    run_cli("check", *WRITE)
    assert topics() == ["a", "b"]


@pytest.mark.usefixtures("stacks")
class TestScope:
    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("arguments", "configuration", "kept"),
        [
            ("", "{}", []),
            ("a", "{}", ["b"]),
            ("a/main.tf", "{}", ["b"]),
            ("--cluster a", DECLARED, ["b"]),
            (f"--select {RULE}", "{}", []),
            ("--select replication", "{}", []),
            ("--select tls", "{}", ["a", "b"]),
            (f"--ignore {RULE}", "{}", ["a", "b"]),
            ("--exclude b", "{}", ["b"]),
            ("--exclude b/main.tf", "{}", ["b"]),
            ("", "exclude: [b/]", ["b"]),
            ("", f"severity: {{{RULE}: 'off'}}", ["a", "b"]),
            ("", "discover: false\nclusters: {a: {path: a}}", ["b"]),
        ],
    )
    def test_only_fixed_entries_within_it_are_removed(
        self, tree: Tree, update: Update, arguments: str, configuration: str, kept: list[str]
    ) -> None:
        tree(stack("a", 3) | stack("b", 3) | {".kafkalint.yaml": configuration})

        assert update(*arguments.split()).status == 0

        assert topics() == kept

    @pytest.mark.slow
    @pytest.mark.parametrize("arguments", ["a", "--cluster a", "--select tls"])
    def test_kept_entries_match_after_the_clusters_are_named(
        self, tree: Tree, update: Update, arguments: str
    ) -> None:
        tree({".kafkalint.yaml": DECLARED})

        update(*arguments.split())

        assert topics() == ["a", "b"]
        assert new_rules() == set()

    @pytest.mark.slow
    @pytest.mark.parametrize("arguments", ["", "a", "--select tls"])
    def test_kept_entries_match_after_a_rename(self, update: Update, arguments: str) -> None:
        Path("b").rename("c")

        update(*arguments.split())

        assert new_rules() == set()

    def test_other_environment_loses_nothing(self, update: Update) -> None:
        update("--env", "development")

        assert topics() == ["a", "b"]

    def test_incomplete_run_removes_nothing(self, tree: Tree, update: Update) -> None:
        tree(stack("a", 3) | {"b/main.tf": topic("b") + "resource {{"})

        assert update().status == 3

        assert topics() == ["a", "b"]

    def test_unknown_value_is_not_fixed(self, tree: Tree, update: Update) -> None:
        tree(stack("a", 3) | stack("b", "var.copies") | {"b/inputs.tf": 'variable "copies" {}'})

        update()

        assert topics() == ["b"]

    def test_topics_of_an_unknown_list_are_not_fixed(self, tree: Tree, update: Update) -> None:
        looped = topic("b").replace('name = "b"', "for_each = var.names\n  name = each.key")
        tree({"b/main.tf": PROVIDER + 'variable "names" {}\n' + looped + topic("other", 3)})

        update()

        assert "b" in topics()

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("arguments", "kept"),
        [("", ["a"]), ("a", ["a", "b"]), ("--cluster a", ["a", "b"]), ("--exclude b/", ["a", "b"])],
    )
    def test_deleted_cluster_is_removed_by_a_run_that_covers_it(
        self, tree: Tree, update: Update, arguments: str, kept: list[str]
    ) -> None:
        tree({".kafkalint.yaml": "clusters: {a: {path: a}}"})
        shutil.rmtree("b")

        update(*arguments.split())

        assert topics() == kept
        assert ("b/main.tf" in Path(FILE).read_text()) == ("b" in kept)

    def test_cluster_may_be_deleted_from_its_file(self, tree: Tree, update: Update) -> None:
        tree({"b/main.tf": 'resource "aws_s3_bucket" "logs" {}\n'})

        update()

        assert topics() == ["a"]

    @pytest.mark.parametrize("exists", [True, False])
    def test_file_that_git_ignores_is_not_deleted(
        self, tree: Tree, update: Update, exists: bool
    ) -> None:
        git("init", "-q")
        tree({".gitignore": "b/\n"})
        if not exists:
            shutil.rmtree("b")

        update()

        assert topics() == ["a", "b"]


@pytest.mark.slow
def test_pedantic_rule_that_did_not_run_keeps_its_entries(tree: Tree, update: Update) -> None:
    tree({"server.properties": BROKER + "offsets.retention.minutes=60\n"})
    run_cli("check", *WRITE)
    ordinary = entries()
    run_cli("check", "--pedantic", *WRITE)
    pedantic = entries()

    update()

    assert entries() == pedantic != ordinary


@pytest.mark.slow
def test_piped_input_is_no_deleted_file(tree: Tree, update: Update) -> None:
    manifest = (
        "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\n"
        "metadata: {name: piped, labels: {strimzi.io/cluster: main}}\nspec: {replicas: 1}\n"
    )
    tree(stack("a"))
    command = [sys.executable, "-m", "kafkalint", "check", "-", *WRITE]
    subprocess.run(command, input=manifest, text=True, capture_output=True, check=True)

    update()

    assert "piped" in topics()


def test_given_inputs_decide_nothing_for_other_environments(tree: Tree, update: Update) -> None:
    module = stack("a", "var.copies") | {"a/inputs.tf": 'variable "copies" {}'}
    tree(module | {"a/prod.tfvars": "copies = 1\n", "a/staging.tfvars": "copies = 3\n"})
    run_cli("check", *WRITE)

    update("--var-file", "a/staging.tfvars")

    assert topics() == ["a"]
    assert new_rules() == set()


@pytest.mark.slow
@pytest.mark.parametrize("arguments", ["--exclude cluster/", "topics", "--exclude vm/1.properties"])
def test_finding_that_needs_an_unread_file_is_not_fixed(
    tree: Tree, update: Update, arguments: str
) -> None:
    too_many_replicas = (
        "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\n"
        "metadata: {name: wide, labels: {strimzi.io/cluster: orders}}\nspec: {replicas: 5}\n"
    )
    tree({"cluster/kafka.yaml": ENCRYPTED, "topics/wide.yaml": too_many_replicas})
    tree({"vm/1.properties": BROKER, "vm/2.properties": BROKER + "num.io.threads=4\n"})
    run_cli("check", *WRITE)

    update(*arguments.split())

    assert new_rules() == set()


class TestRunningCluster:
    @pytest.fixture(autouse=True)
    def both(self, tree: Tree) -> None:
        tree({"vm/server.properties": BROKER, "client.properties": "bootstrap.servers=k:9092\n"})
        run_cli("live", "--from-snapshot", str(SNAPSHOT), *WRITE)
        run_cli("check", *WRITE)

    def places(self) -> set[str]:
        return {entry["place"] for entry in entries() if entry["rule"] == "log-dirs-in-tmp"}

    @pytest.mark.slow
    def test_check_keeps_its_entries(self, tree: Tree, update: Update) -> None:
        before = self.places()
        tree({"vm/server.properties": BROKER.replace("/tmp", "/srv")})

        update()

        assert self.places() == before - {"vm/server.properties"} != set()

    def test_advice_removes_only_its_fixed_entries(self, cli: Cli) -> None:
        Path("fixed.json").write_text(SNAPSHOT.read_text().replace("/tmp/kafka", "/srv/kafka"))
        shutil.rmtree("vm")
        live = ("live", "--from-snapshot", "fixed.json", "--baseline", FILE, "--format=json")
        notices = [notice for notice in cli(*live).json["notices"] if notice["path"] == FILE]
        advice = notices[0]["message"].partition(" with ")[2]

        result = cli(*live, *advice.split())

        assert self.places() == {"vm/server.properties"}
        assert "no longer" not in result.stdout


@pytest.mark.usefixtures("stacks")
class TestPruning:
    def test_advice_removes_fixed_entries_and_adds_none(self, cli: Cli, tree: Tree) -> None:
        tree(stack("a", 3) | stack("c"))
        assert "remove it with --prune-baseline" in cli("check", "--baseline", FILE).stdout

        result = cli("check", *PRUNE)

        assert result.status == 1
        assert topics() == ["b"]
        assert "removed 1 entry of a fixed finding" in result.stdout
        assert "--prune-baseline" not in result.stdout

    def test_unchanged_file_is_not_written(self, cli: Cli) -> None:
        text = json.dumps(json.loads(Path(FILE).read_text()), indent=4)
        Path(FILE).write_text(text)

        assert "removed no entry" in cli("check", *PRUNE).stdout
        assert Path(FILE).read_text() == text

    def test_missing_file_is_not_created(self, cli: Cli) -> None:
        Path(FILE).unlink()

        assert "does not exist" in cli("check", *PRUNE).stdout
        assert not Path(FILE).exists()

    @pytest.mark.parametrize(
        "arguments", [("--prune-baseline",), (*PRUNE, *WRITE), (*PRUNE, "--suppressions-from=HEAD")]
    )
    def test_senseless_combination_is_rejected(self, cli: Cli, arguments: tuple[str, ...]) -> None:
        result = cli("check", *arguments)

        assert result.status == 2
        assert "--prune-baseline" in result.stderr


class TestExistingFile:
    @pytest.mark.parametrize(
        "text", ["<<<<<<< HEAD\n{}\n", '{"version": 2, "files": [], "findings": []}']
    )
    def test_unreadable_one_is_not_overwritten(self, tree: Tree, update: Update, text: str) -> None:
        tree(stack("a") | {FILE: text})

        assert update().status == 2
        assert Path(FILE).read_text() == text

    def test_empty_one_is_filled(self, cli: Cli, tree: Tree) -> None:
        tree(stack("a") | {FILE: ""})

        assert cli("check", *WRITE).status == 0
        assert topics() == ["a"]

    @pytest.mark.usefixtures("stacks")
    def test_writing_again_changes_nothing(self, cli: Cli) -> None:
        before = Path(FILE).read_text()

        assert "kept 1 entry" in cli("check", "a", *WRITE).stdout
        assert Path(FILE).read_text() == before
