"""An entry is fixed only if the run had its files and the inputs on which it may rest."""

import json
import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from directories import Tree, commit, git
from invocation import CommandResult, run_cli

from kafkalint.knowledge import versions

pytestmark = pytest.mark.usefixtures("tree")

FILE = "accepted.json"
CHECK = ("check", "--env", "production")
PRUNE = ("--baseline", FILE, "--prune-baseline")
WRITE = ("--write-baseline", FILE)
REPLICAS = "replication-factor-below-two"

BROKER = "broker.id=1\nzookeeper.connect=zk.example.org:2181\nlog.dirs=/tmp/kafka\n"
COMPOSE = """\
services:
  kafka:
    image: apache/kafka:${TAG:-NEWEST}
    environment:
      KAFKA_LOG_DIRS: ${DATA:-/srv}/kafka
      KAFKA_DEFAULT_REPLICATION_FACTOR: ${COPIES:-3}
      KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE: "true"
""".replace("NEWEST", versions.patch_releases(versions.NEWEST)[-1])
STACK = """\
provider "kafka" { bootstrap_servers = ["kafka.example.org:9093"] }
variable "copies" { default = 3 }
resource "kafka_topic" "orders" {
  name               = "orders"
  partitions         = 3
  replication_factor = var.copies
}
"""
TOPIC = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: orders, labels: {strimzi.io/cluster: main}}
spec:
  replicas: 1
"""
CHART = {
    "chart/Chart.yaml": "apiVersion: v2\nname: topics\nversion: 1.0.0\n",
    "chart/values.yaml": "copies: 3\n",
    "chart/templates/topic.yaml": TOPIC.replace(": 1", ": {{ .Values.copies }}"),
}
TEMPLATE = """\
Parameters:
  Wire: {Type: String, Default: TLS}
Resources:
  Bus:
    Type: AWS::MSK::Cluster
    Properties:
      KafkaVersion: 3.9.x
      NumberOfBrokerNodes: 3
      EncryptionInfo: {EncryptionInTransit: {ClientBroker: !Ref Wire}}
"""

type Update = Callable[..., CommandResult]


class Case(NamedTuple):
    """Files in which a rule fails only with the options of one run."""

    files: dict[str, str]
    options: str
    rule: str


def with_env_file(path: str, text: str, variable: str, rule: str) -> Case:
    return Case({path: text, "given/vars": variable}, "--var-file given/vars", rule)


CASES = {
    "release": Case(
        {"server.properties": BROKER}, "--kafka-version 3.5", "kafka-version-unsupported"
    ),
    "version": Case(
        {"server.properties": BROKER}, "--kafka-version 1.1", "offsets-retention-short"
    ),
    "value": with_env_file("compose.yml", COMPOSE, "COPIES=1", REPLICAS),
    "subject": with_env_file("compose.yml", COMPOSE, "DATA=/tmp", "data-not-persistent"),
    "image": with_env_file("compose.yml", COMPOSE, "TAG=3.7.0", "kafka-version-unsupported"),
    "parameter": with_env_file("msk.yaml", TEMPLATE, "Wire=PLAINTEXT", "client-listener-plaintext"),
    "tfvars": Case(
        {"a/main.tf": STACK, "given/x.tfvars": "copies = 1"}, "--var-file given/x.tfvars", REPLICAS
    ),
    "environment": Case({"a/main.tf": STACK}, "--tf-var-env", REPLICAS),
    "values": Case(CHART | {"given/x.yaml": "copies: 1"}, "--values given/x.yaml", REPLICAS),
    "configuration": Case(
        {"a/main.tf": STACK, "x.yaml": "clusters: {a: {path: a, variables: {copies: 1}}}"},
        "--config x.yaml",
        REPLICAS,
    ),
}


def entries(rule: str) -> list[dict[str, Any]]:
    return [item for item in json.loads(Path(FILE).read_text())["findings"] if item["rule"] == rule]


def forget_inputs() -> None:
    """Make the baseline one of a release that recorded no inputs."""
    content = json.loads(Path(FILE).read_text())
    for entry in content["findings"]:
        del entry["inputs"]
    Path(FILE).write_text(json.dumps(content))


@pytest.fixture(params=[PRUNE, WRITE], ids=["prune", "write"])
def update(request: pytest.FixtureRequest) -> Update:
    """Return a function that runs `check` with one of the options that change a baseline."""
    return lambda *arguments: run_cli(*CHECK, *arguments, *request.param)


@pytest.fixture(params=[True, False], ids=["recorded", "unrecorded"])
def accept(request: pytest.FixtureRequest) -> Callable[..., None]:
    """Return a function that writes the baseline, with or without the inputs of its entries."""

    def write(*arguments: str) -> None:
        run_cli(*CHECK, *arguments, *WRITE)
        if not request.param:
            forget_inputs()

    return write


@pytest.mark.slow
@pytest.mark.parametrize("name", CASES)
def test_entry_of_an_input_that_is_not_given_is_kept(
    tree: Tree,
    accept: Callable[..., None],
    update: Update,
    monkeypatch: pytest.MonkeyPatch,
    name: str,
) -> None:
    case = CASES[name]
    tree(case.files)
    monkeypatch.setenv("TF_VAR_copies", "1")
    accept(*case.options.split())
    before = entries(case.rule)
    assert "no longer exist" not in run_cli(*CHECK, "--baseline", FILE).stdout

    update()

    assert before
    assert all(entry in entries(case.rule) for entry in before)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "fix", "options"),
    [
        ("release", {}, f"--kafka-version {versions.NEWEST}"),
        ("value", {"given/vars": "COPIES=3"}, ""),
        ("tfvars", {"given/x.tfvars": "copies = 3"}, ""),
        ("values", {"given/x.yaml": "copies: 3"}, ""),
    ],
)
def test_entry_is_removed_by_a_run_with_its_input(
    tree: Tree,
    accept: Callable[..., None],
    update: Update,
    name: str,
    fix: dict[str, str],
    options: str,
) -> None:
    case = CASES[name]
    tree(case.files)
    accept(*case.options.split())
    tree(fix)

    update(*(options or case.options).split())

    assert entries(case.rule) == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "text", "old", "new", "rule"),
    [
        ("server.properties", BROKER, "/tmp", "/srv", "log-dirs-in-tmp"),
        ("compose.yml", COMPOSE, '"true"', '"false"', "unclean-leader-election-enabled"),
        ("main.tf", STACK.replace("var.copies", "1"), "= 1", "= 3", REPLICAS),
    ],
)
def test_fix_that_no_input_can_undo_is_removed(
    tree: Tree, accept: Callable[..., None], path: str, text: str, old: str, new: str, rule: str
) -> None:
    tree({path: text})
    accept()
    assert entries(rule)
    tree({path: text.replace(old, new)})

    run_cli(*CHECK, *PRUNE)

    assert entries(rule) == []


@pytest.mark.slow
def test_input_that_hides_a_finding_does_not_fix_it(
    tree: Tree, accept: Callable[..., None], update: Update
) -> None:
    tree({"compose.yml": COMPOSE.replace(":-3", ":-1"), "given/vars": "COPIES=3"})
    accept()

    update("--var-file", "given/vars")

    assert entries(REPLICAS)


@pytest.mark.slow
def test_entry_of_two_runs_stays_until_both_have_fixed_it(tree: Tree, update: Update) -> None:
    tree({"compose.yml": COMPOSE, "given/eu": "COPIES=1", "given/us": "COPIES=1"})
    for region in ("eu", "us"):
        run_cli(*CHECK, "--var-file", f"given/{region}", *WRITE)
    (entry,) = entries(REPLICAS)
    assert entry["inputs"] == ["--var-file given/eu", "--var-file given/us"]
    tree({"given/eu": "COPIES=3", "given/us": "COPIES=3"})

    update("--var-file", "given/us")
    assert [entry["inputs"] for entry in entries(REPLICAS)] == [["--var-file given/eu"]]

    update("--var-file", "given/eu")
    assert entries(REPLICAS) == []


def test_entry_that_only_a_given_policy_causes_is_kept(tree: Tree, update: Update) -> None:
    topic = TOPIC.replace(": 1", ": 3\n  config: {min.insync.replicas: 1}")
    tree({"topic.yaml": topic, ".kafkalint.yaml": "min-isr: 1", "policy.yaml": "min-isr: 2"})
    run_cli(*CHECK, "--policy", "policy.yaml", *WRITE)

    update()

    assert entries("min-isr-too-low")


def test_entry_is_kept_if_its_declaration_does_not_apply(tree: Tree, update: Update) -> None:
    declaration = "clusters: {orders: {path: ., variables: {copies: 1}}}"
    tree({"a/main.tf": STACK, "a/.kafkalint.yaml": declaration})
    run_cli(*CHECK, "a", *WRITE)
    (entry,) = entries(REPLICAS)

    update(".")

    assert entries(REPLICAS) == [entry]


def test_entry_of_another_value_in_the_environment_is_kept(
    tree: Tree, monkeypatch: pytest.MonkeyPatch
) -> None:
    tree({"main.tf": STACK})
    monkeypatch.setenv("TF_VAR_copies", "1")
    run_cli(*CHECK, "--tf-var-env", *WRITE)
    before = entries(REPLICAS)
    monkeypatch.setenv("TF_VAR_copies", "3")

    run_cli(*CHECK, "--tf-var-env", "--baseline", FILE, "--prune-baseline")

    assert before
    assert entries(REPLICAS) == before


def test_no_value_is_recorded(tree: Tree, monkeypatch: pytest.MonkeyPatch) -> None:
    tree({"main.tf": STACK, "given/vars": "copies=1\npassword=first-secret\n"})
    monkeypatch.setenv("TF_VAR_token", "second-secret")

    run_cli(*CHECK, "--var-file", "given/vars", "--tf-var-env", *WRITE)

    assert entries(REPLICAS)[0]["inputs"] == ["--var-file given/vars TF_VAR_token"]
    assert "secret" not in Path(FILE).read_text()


class TestPartialCheckout:
    @pytest.fixture(params=["sparse", "submodule"], autouse=True)
    def checkout(self, request: pytest.FixtureRequest, tree: Tree) -> None:
        """Accept the findings of two directories, and then leave out the second."""
        stack = STACK.replace("var.copies", "1")
        tree({"here/main.tf": stack, "away/stack/main.tf": stack, "away/topic.yaml": TOPIC})
        run_cli(*CHECK, *WRITE)
        revision = commit()
        if request.param == "sparse":
            git("sparse-checkout", "set", "here", "copy")
        else:
            git("rm", "-rq", "away")
            Path("away").mkdir()
            git("update-index", "--add", "--cacheinfo", f"160000,{revision.strip()},away")

    def places(self) -> list[str]:
        return [entry["place"] for entry in entries(REPLICAS)]

    @pytest.mark.slow
    def test_only_entries_within_it_are_removed(self, tree: Tree, update: Update) -> None:
        tree({"here/main.tf": STACK})

        update()

        assert self.places() == ["away/stack/main.tf", "away/topic.yaml"]

    @pytest.mark.slow
    def test_deleted_file_is_still_recognized(self, tree: Tree, update: Update) -> None:
        shutil.rmtree("here")
        tree({"copy/main.tf": STACK})

        update()

        assert self.places() == ["away/stack/main.tf", "away/topic.yaml"]

    def test_omitted_file_is_not_renamed(self, tree: Tree) -> None:
        tree({"copy/topic.yaml": TOPIC})

        assert run_cli(*CHECK, "--baseline", FILE).status == 1
