"""The next commands that a text report suggests can be pasted, and each makes progress."""

import re
import shlex
import shutil
from pathlib import Path
from unittest.mock import Mock

import pytest
from directories import Tree, commit, git
from invocation import Cli
from msgspec.structs import replace
from ready_clusters import example
from transcripts import output_of

from kafkalint.fixes import rounds
from kafkalint.readers.live.snapshot import Refusal, to_json
from tests.reporters import running

NEXT_COMMAND = re.compile(r"^\S.*[:?]\n?  +(kafkalint .*|.* kafkalint check -)$", re.M)
COMPOSE = """\
services:
  kafka:
    image: apache/kafka:4.4.0
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://kafka:9092,CONTROLLER://kafka:9093
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
"""
MSK = """\
variable "encryption" {}

resource "aws_msk_cluster" "orders" {
  cluster_name           = "orders"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
  broker_node_group_info {
    instance_type  = "kafka.m5.large"
    client_subnets = ["subnet-a", "subnet-b", "subnet-c"]
  }
  encryption_info {
    encryption_in_transit {
      client_broker = var.encryption
    }
  }
}
"""
PULUMI = """\
import * as aws from "@pulumi/aws";
new aws.msk.Cluster("bus", {numberOfBrokerNodes: 3});
"""
STATE = """\
{
  "version": 4,
  "terraform_version": "1.9.0",
  "resources": [{
    "mode": "managed", "type": "aws_msk_cluster", "name": "orders",
    "instances": [{"attributes": {
      "cluster_name": "orders", "kafka_version": "3.9.x", "number_of_broker_nodes": 2
    }}]
  }]
}
"""
TRAILING_COMMENT = """\
broker.id=1
zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
log.dirs=/srv/kafka
num.network.threads=3 # the default
"""


def offered_commands(arguments: str) -> list[str]:
    return NEXT_COMMAND.findall(output_of(arguments))


@pytest.mark.slow
def test_guessed_production_offers_development_and_both_ways_to_ready(tree: Tree) -> None:
    tree({"my infra/compose.yml": COMPOSE})

    assert offered_commands("check 'my infra' --format text --color never") == [
        "kafkalint check 'my infra' --env development",
        "kafkalint fix --new 'my infra'",
        "kafkalint explain storage 'my infra'",
    ]


@pytest.mark.slow
@pytest.mark.parametrize("arguments", ["prod", "prod/compose.yml", "laptop --env production"])
def test_evidence_for_production_leaves_no_way_out(tree: Tree, arguments: str) -> None:
    tree({"prod/compose.yml": COMPOSE, "laptop/compose.yml": COMPOSE})

    command, _ = offered_commands(f"check {arguments}")

    assert command.startswith("kafkalint fix ")


@pytest.mark.slow
def test_fix_gets_the_inputs_of_the_check_and_edits_them(tree: Tree) -> None:
    tree({"msk/main.tf": MSK, "values/orders.tfvars": 'encryption = "PLAINTEXT"\n'})

    command, steps = offered_commands(
        "check msk --var-file values/orders.tfvars --no-config --require-ready"
    )

    assert command == "kafkalint fix --new msk --var-file values/orders.tfvars --no-config"
    assert steps.endswith(" msk --var-file values/orders.tfvars --no-config")
    output_of(f"{command.removeprefix('kafkalint ')} --write")
    assert Path("values/orders.tfvars").read_text() == 'encryption = "TLS"\n'


@pytest.mark.slow
def test_fix_of_one_root_module_also_writes_the_module_that_it_calls(tree: Tree) -> None:
    call = 'module "kafka" {\n  source     = "../../modules/msk"\n  encryption = "PLAINTEXT"\n}\n'
    tree({"modules/msk/main.tf": MSK, "envs/prod/main.tf": call})
    git("init", "-q")

    command, _ = offered_commands("check envs/prod")
    output = output_of(f"{command.removeprefix('kafkalint ')} --write")

    assert "fixed modules/msk/main.tf" in output
    assert output_of("check envs/prod").endswith("\nREADY: 9 of 9 requirements met\n")


def test_state_is_not_edited_so_the_requirement_is_explained(tree: Tree) -> None:
    tree({"terraform.tfstate": STATE})

    assert offered_commands("check") == ["kafkalint explain min-isr ."]
    assert "kafka-reassign-partitions" in output_of("explain min-isr .")


def test_files_do_not_show_whether_the_cluster_runs_so_both_are_asked(tree: Tree) -> None:
    tree({"main.tf": MSK})

    assert (
        "Not running yet?  kafkalint fix --new\nAlready running?  kafkalint explain acls .\n"
    ) in output_of("check")


@pytest.mark.slow
def test_new_is_not_offered_once_it_has_no_edit_left(tree: Tree) -> None:
    tree({"prod/compose.yml": COMPOSE})
    output_of("fix --new --write prod")

    (command,) = offered_commands("check prod")

    assert command.startswith("kafkalint explain ")
    assert "kafkalint fix --new prod" not in offered_commands("fix prod")
    assert offered_commands("fix --new prod") == []


@pytest.mark.slow
def test_new_speaks_of_edits_only_if_it_has_some(tree: Tree) -> None:
    tree({"prod/compose.yml": COMPOSE})

    assert "compose.yml with these edits: " in output_of("fix --new --write prod")
    assert "compose.yml as it is: " in output_of("fix --new prod")


def test_new_is_not_offered_if_the_selection_leaves_it_no_edit(tree: Tree) -> None:
    tree({"prod/compose.yml": COMPOSE})

    assert offered_commands("check prod --select single-host-deployment") == [
        "kafkalint explain zones prod"
    ]


def fail_in_the_fixer(monkeypatch: pytest.MonkeyPatch) -> Mock:
    fixer = Mock(side_effect=RuntimeError)
    monkeypatch.setattr(rounds, "has_draft", fixer)
    return fixer


def test_crash_in_the_fixer_loses_only_the_offer(
    tree: Tree, cli: Cli, monkeypatch: pytest.MonkeyPatch
) -> None:
    tree({"main.tf": MSK, "dev/server.properties": TRAILING_COMMENT})
    arguments = ["check", "dev", "--fail-on", "never"]
    result = cli(*arguments)
    assert result.status == 0
    with_offer = result.stdout
    fail_in_the_fixer(monkeypatch)

    result = cli(*arguments)
    assert result.status == 0
    assert (result.stdout, result.stderr) == (
        with_offer.replace("Possible edits:  kafkalint fix dev --fail-on never\n", ""),
        "",
    )
    assert offered_commands("check main.tf") == ["kafkalint explain acls main.tf"]


@pytest.mark.parametrize("option", ["--format json", "--format markdown", "--quiet"])
def test_report_without_commands_does_not_ask_the_fixer(
    tree: Tree, monkeypatch: pytest.MonkeyPatch, option: str
) -> None:
    tree({"main.tf": MSK})
    fixer = fail_in_the_fixer(monkeypatch)

    output_of(f"check {option}")

    fixer.assert_not_called()


def test_worst_of_several_clusters_is_checked_alone(tree: Tree, checkout: Path) -> None:
    ready = (checkout / "examples/msk/main.tf").read_text()
    tree({"billing/main.tf": ready, "orders/main.tf": MSK, "compose.yml": COMPOSE})

    assert offered_commands("check --pedantic") == [
        "kafkalint init",
        "kafkalint check orders --pedantic",
    ]


def test_declared_cluster_is_selected_by_name(tree: Tree) -> None:
    declaration = "clusters: {orders: {path: msk}}\n"
    tree({"msk/main.tf": MSK, "compose.yml": COMPOSE, ".kafkalint.yaml": declaration})

    assert offered_commands("check") == ["kafkalint check --cluster orders"]


def test_clusters_that_share_their_path_are_shown_in_full(tree: Tree) -> None:
    second = MSK.partition("\n\n")[2].replace("orders", "billing")
    tree({"main.tf": MSK + second})

    assert offered_commands("check") == ["kafkalint init", "kafkalint check --full"]


PLAINTEXT_MSK = MSK.replace("var.encryption", '"PLAINTEXT"')
TLS_MSK = MSK.replace("var.encryption", '"TLS"')


@pytest.mark.slow
@pytest.mark.parametrize(
    ("configuration", "selection"),
    [("{}", "orders"), ("clusters: {eu: {path: orders}}", "--cluster eu")],
)
def test_change_offers_commands_only_for_its_cluster(
    tree: Tree, configuration: str, selection: str
) -> None:
    tree({"orders/main.tf": TLS_MSK, "billing/main.tf": TLS_MSK, ".kafkalint.yaml": configuration})
    commit()
    tree({"orders/main.tf": PLAINTEXT_MSK})

    edits, steps = offered_commands("check --since HEAD")

    assert edits == f"kafkalint fix --new {selection}"
    assert steps.endswith(f" {selection}")


@pytest.mark.slow
def test_change_offers_edits_for_each_affected_cluster(tree: Tree) -> None:
    tree({f"dev/{name}/compose.yml": COMPOSE for name in "abc"})
    commit()
    tree({f"dev/{name}/server.properties": TRAILING_COMMENT for name in "de"})

    assert offered_commands("check --since HEAD --full") == [
        "kafkalint fix dev/d/server.properties dev/e/server.properties"
    ]


def test_added_cluster_gets_no_edits_to_a_module_that_others_use(tree: Tree) -> None:
    call = 'provider "aws" {}\nmodule "kafka" { source = "../modules/kafka" }\n'
    tree({"modules/kafka/main.tf": PLAINTEXT_MSK, "eu/main.tf": call})
    commit()
    tree({"us/main.tf": call})

    (command,) = offered_commands("check --since HEAD")

    assert re.fullmatch(r"kafkalint explain [\w-]+ us", command)


def test_change_offers_no_edits_if_its_cluster_cannot_be_selected(tree: Tree) -> None:
    billing = TLS_MSK.partition("\n\n")[2].replace("orders", "billing")
    tree({"main.tf": TLS_MSK + billing})
    commit()
    tree({"main.tf": PLAINTEXT_MSK + billing})

    (command,) = offered_commands("check --since HEAD")

    assert re.fullmatch(r"kafkalint explain [\w-]+", command)


def test_harmless_change_offers_fix(tree: Tree) -> None:
    tree({"dev/server.properties": TRAILING_COMMENT})

    assert offered_commands("check dev") == ["kafkalint fix dev"]
    assert "\n+num.network.threads=3\n" in output_of("fix dev")


def test_change_that_recreates_a_container_with_its_data_is_only_explained(tree: Tree) -> None:
    tree({"dev/compose.yml": COMPOSE.replace("FACTOR: 1", "FACTOR: 3")})

    assert "[rf-exceeds-brokers/used-topic]" in output_of("check dev")
    assert offered_commands("check dev") == ["kafkalint explain rf-exceeds-brokers dev"]


@pytest.mark.slow
def test_failure_beyond_the_requirements_offers_new_if_it_has_an_edit(
    tree: Tree, checkout: Path
) -> None:
    shutil.copytree(checkout / "examples/vms", tree({}), dirs_exist_ok=True)
    for path in Path().glob("*/server.properties"):
        setting = "rlmm.config.remote.log.metadata.topic.replication.factor=1\n"
        path.write_text(path.read_text() + setting)

    assert "all 9 requirements are met" in output_of("check")
    assert offered_commands("check") == ["kafkalint fix --new"]


@pytest.mark.slow
@pytest.mark.parametrize(
    "other",
    [
        {"staging/main.tf": MSK},
        {"staging/Pulumi.yaml": "name: bus\nruntime: nodejs\n", "staging/index.ts": PULUMI},
        {"infra/Pulumi.yaml": "name: bus\nruntime: nodejs\n", "infra/index.ts": PULUMI},
    ],
    ids=["checked", "not checked", "production that is not checked"],
)
def test_compose_beside_another_deployment_is_neither_offered_nor_edited(
    tree: Tree, cli: Cli, other: dict[str, str]
) -> None:
    tree({"compose.yml": COMPOSE, **other})

    result = cli("check", "--full")
    assert "Not running yet?" not in result.stdout
    result = cli("fix", "--new", "--write")
    assert Path("compose.yml").read_text() == COMPOSE
    assert "--env production` includes them)\n  compose.yml\n" in result.stderr


def test_accepted_violations_need_no_command(tree: Tree) -> None:
    tree({"main.tf": MSK})
    output_of("check --write-baseline baseline.json")

    assert offered_commands("check --baseline baseline.json") == [
        "kafkalint fix --select monitoring"
    ]
    assert offered_commands("check --baseline baseline.json --ignore monitoring") == []


def test_incomplete_audit_offers_the_command_of_its_notice(tree: Tree, cli: Cli) -> None:
    program = 'import * as aws from "@pulumi/aws";\nnew aws.msk.Cluster("orders", {});\n'
    project = "name: orders\nruntime: nodejs\n"
    tree({"dev/compose.yml": COMPOSE, "msk/Pulumi.yaml": project, "msk/index.ts": program})

    result = cli("check")
    assert result.status == 3

    (command,) = NEXT_COMMAND.findall(result.stdout)
    assert command.startswith("(cd msk && pulumi preview ")


def test_running_cluster_offers_a_plan_with_its_connection(tree: Tree, cli: Cli) -> None:
    tree({"cluster.json": to_json(running.snapshot()).decode()})

    (command,) = offered_commands("live --from-snapshot cluster.json --no-probe")

    assert command == "kafkalint plan --from-snapshot cluster.json --no-probe --out kafka-plan"
    assert cli(*shlex.split(command)[1:]).status == 0


@pytest.mark.parametrize(
    ("call", "scope"), [("Connect", "broker 1"), ("DescribeQuorum", "cluster")]
)
def test_no_plan_is_offered_during_an_outage(tree: Tree, call: str, scope: str) -> None:
    timeout = Refusal(call, scope, "timeout", "no answer")
    snapshot = replace(running.snapshot(), quorum=None, refusals=(timeout,))
    tree({"cluster.json": to_json(snapshot).decode()})

    assert offered_commands("live --from-snapshot cluster.json --no-probe") == []


def test_fix_names_new_for_what_it_leaves_to_the_user(tree: Tree) -> None:
    tree({"msk/main.tf": MSK})

    assert offered_commands("fix msk --write") == ["kafkalint fix --new msk"]


def test_fix_does_not_name_new_outside_production(tree: Tree) -> None:
    tree({"dev/server.properties": TRAILING_COMMENT})

    assert offered_commands("fix dev") == ["kafkalint fix --write dev"]


TWO_GUESSES = {"msk/main.tf": MSK, "notes/server.properties": TRAILING_COMMENT}


@pytest.mark.slow
def test_several_guesses_offer_init_whose_file_says_how_to_drop_a_cluster(tree: Tree) -> None:
    tree(TWO_GUESSES)
    assert offered_commands("check") == [
        "kafkalint init",
        "kafkalint check msk",
        "kafkalint upgrade",
    ]

    output_of("init")
    file = Path(".kafkalint.yaml")
    assert "delete its entry and set `discover: false`" in file.read_text()
    without_notes = re.sub(r"  notes:\n(    .*\n)+", "", file.read_text())
    file.write_text(without_notes.replace("# discover: false", "discover: false"))

    assert "notes" not in output_of("check")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("arguments", "configuration"),
    [("msk notes", None), ("--env production", None), ("", "{}"), ("--no-config", "{}")],
)
def test_init_is_not_offered_where_it_would_not_help(
    tree: Tree, arguments: str, configuration: str | None
) -> None:
    tree(TWO_GUESSES | ({".kafkalint.yaml": configuration} if configuration else {}))

    assert "kafkalint init" not in offered_commands(f"check {arguments}")


@pytest.mark.slow
def test_cluster_that_lacks_only_alerts_is_offered_the_command_that_writes_them(tree: Tree) -> None:
    tree({path: text for path, text in example("vms").items() if path.endswith(".properties")})

    (command,) = offered_commands("check")

    assert command == "kafkalint fix --select monitoring"
    assert "to decide: set `alerts:" in output_of("check")
    assert "+++ b/" in output_of(command.removeprefix("kafkalint "))
    assert offered_commands("check --ignore monitoring") == []
