"""`fix --new` edits the value passed to a Terraform variable, not the code that reads it."""

from collections.abc import Mapping
from pathlib import Path

import pytest

from kafkalint.audit import Options
from kafkalint.cli.proposed_edits import fix_paths
from kafkalint.engine import requirements
from kafkalint.engine.outcome import Verdict, production_clusters, verdict_of
from kafkalint.engine.report import Report
from kafkalint.fixes.rounds import Consent, Outcome
from tests.fixes.targets.msk_attempts import ENCRYPTION, SUBNETS, cluster
from tests.support.directories import write

pytestmark = pytest.mark.usefixtures("tree")

SWITCH = 'var.open ? "TLS_PLAINTEXT" : "TLS"'
VARIABLE = 'variable "open" { default = true }\n'
ACCESS = """\
  client_authentication {
    unauthenticated = var.open
    sasl { iam = true }
  }
  encryption_info {
    encryption_in_transit { client_broker = %s }
  }
"""
MODULE = VARIABLE + cluster(ACCESS % SWITCH)


def call(argument: str, directory: str = "kafka") -> str:
    return f'module "kafka" {{\n  source = "../{directory}"\n  {argument}\n}}\n'


def fix(files: Mapping[str, str], *select: str) -> Outcome:
    write(Path(), {"kafka/main.tf": MODULE, **files})
    options = Options(environment="auto", is_new=True, select=select)
    return fix_paths(["."], options, Consent(unsafe=True), requirements.selected(select, ()))


FORWARDING = VARIABLE + call("open = var.open")
NESTED = {"prod/main.tf": call("open = true", "platform"), "platform/main.tf": FORWARDING}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("files", "edited"),
    [
        ({"prod/main.tf": call("open = true")}, "prod/main.tf"),
        ({"prod/main.tf": call("")}, "kafka/main.tf"),
        ({"prod/main.tf": FORWARDING}, "prod/main.tf"),
        (
            {"prod/main.tf": FORWARDING, "prod/terraform.tfvars": "open = true\n"},
            "prod/terraform.tfvars",
        ),
        (
            {
                "app/main.tf": FORWARDING,
                "app/prod.tfvars": "open = true\n",
                "app/dev.tfvars": "open = true\n",
            },
            "app/prod.tfvars",
        ),
        (NESTED, "prod/main.tf"),
        ({"prod/main.tf": call("open = true"), "dev/main.tf": call("open = true")}, "prod/main.tf"),
    ],
    ids=["call", "default", "root-default", "tfvars", "two-tfvars", "nested", "two-callers"],
)
def test_switch_is_turned_off_where_it_is_set(files: dict[str, str], edited: str) -> None:
    fixed = fix(files, "tls")
    assert fixed.contents == {edited: Path(edited).read_bytes().replace(b"true", b"false", 1)}


def test_negated_switch_is_turned_on() -> None:
    root = call("open = !var.secure") + 'variable "secure" { default = false }\n'
    fixed = fix({"prod/main.tf": root}, "tls")
    assert fixed.contents == {"prod/main.tf": root.replace("false", "true").encode()}


@pytest.mark.parametrize(
    "value", ["upper(var.mode)", "local.mode", 'var.mode == "tls" ? "TLS" : "PLAINTEXT"']
)
def test_computed_value_is_a_manual_step_that_names_the_variable(value: str) -> None:
    declarations = VARIABLE + 'variable "mode" {}\nlocals { mode = upper(var.mode) }\n'
    module = declarations + cluster(ACCESS % value)
    fixed = fix({"kafka/main.tf": module, "prod/main.tf": call('mode = "plaintext"')}, "tls")
    assert not fixed.contents
    assert "Change var.mode manually" in fixed.obstacles[0]


@pytest.mark.slow
def test_nested_module_becomes_ready() -> None:
    fixed = fix(NESTED)
    assert verdict_of(fixed.left, *fixed.left.kafka_clusters) is Verdict.READY
    for path in NESTED:
        assert b"= var.msk_alarm_topic_arn" in fixed.contents[path]


@pytest.mark.slow
def test_smaller_development_caller_keeps_working_without_edits() -> None:
    module = MODULE.replace("= 3", "= length(var.subnets)").replace(SUBNETS, "var.subnets")
    files = {
        "kafka/main.tf": module + 'variable "subnets" {}\n',
        "prod/main.tf": call(f"subnets = {SUBNETS}"),
        "dev/main.tf": call('subnets = ["subnet-1", "subnet-2"]'),
    }
    fixed = fix(files)
    assert not fixed.obstacles
    assert not any(path.startswith("dev/") for path in fixed.contents)
    assert verdict_of(fixed.left, *production_clusters(fixed.left)) is Verdict.READY


@pytest.mark.slow
def test_input_is_edited_although_shared_authentication_would_break_development() -> None:
    root = call('encryption = "PLAINTEXT"')
    module = cluster(ENCRYPTION) + 'variable "encryption" {}\n'
    mixed = call('encryption = "TLS_PLAINTEXT"')
    fixed = fix({"kafka/main.tf": module, "prod/main.tf": mixed, "dev/main.tf": root}, "tls")
    assert fixed.contents == {"prod/main.tf": call('encryption = "TLS"').encode()}
    assert "clients-unencrypted in dev." in fixed.obstacles[0]


DATABASE = 'resource "aws_db_instance" "old" { count = %s ? 1 : 0 }\n'
FLAGS = call("open = local.flags.open") + "locals { flags = { open = true, old = true } }\n"


@pytest.mark.slow
@pytest.mark.parametrize(
    "files",
    [
        {"prod/main.tf": call('open = terraform.workspace != "prod"')},
        {"prod/main.tf": call("open = local.open") + "locals { open = !local.open }"},
        {"prod/db.tf": DATABASE % "var.open"},
        {"kafka/db.tf": DATABASE % "var.open"},
        {"kafka/db.tf": "locals { old = var.open }\n" + DATABASE % "local.old"},
        {"kafka/db.tf.json": '{"output": {"old": {"value": "${var.open}"}}}'},
        {"kafka/main.tf": MODULE.replace('"rides"', 'var.open ? "old" : "new"')},
        {"prod/main.tf": FLAGS + DATABASE % 'local.flags["open"]'},
    ],
    ids=["computed", "cycle", "caller", "module", "local", "json", "name", "object"],
)
def test_computed_or_shared_switch_is_a_manual_step(files: dict[str, str]) -> None:
    fixed = fix({"prod/main.tf": FORWARDING, **files}, "tls", "authentication")
    assert not fixed.contents
    assert "evaluate to false manually" in fixed.obstacles[0]


def test_switch_is_edited_although_another_member_of_its_object_is_used() -> None:
    fixed = fix({"prod/main.tf": FLAGS + DATABASE % "local.flags.old"}, "tls")
    assert b"open = false, old = true" in fixed.contents["prod/main.tf"]


def test_manual_step_has_the_location_of_the_input() -> None:
    files = {
        "kafka/main.tf": VARIABLE + 'variable "cfg" {}\n' + cluster(ACCESS % "var.cfg.mode"),
        "prod/main.tf": 'variable "cfg" {}\n' + call("cfg = var.cfg"),
        "prod/terraform.tfvars": 'cfg = { mode = "TLS_PLAINTEXT" }\n',
    }
    assert "prod/terraform.tfvars:1" in fix(files, "tls").obstacles[0]


def test_default_that_development_uses_is_overridden_in_the_production_call() -> None:
    fixed = fix({"prod/main.tf": call(""), "dev/main.tf": call("")}, "tls", "authentication")
    assert fixed.contents.keys() == {"prod/main.tf"}
    assert b"open   = false" in fixed.contents["prod/main.tf"]


def alarm_counts(report: Report) -> list[int]:
    return [
        sum(alert.shares_stack_with(kafka) for alert in kafka.monitoring.alerts)
        for kafka in report.kafka_clusters
    ]


@pytest.mark.slow
def test_only_production_calls_enable_the_alarms_of_a_module() -> None:
    files = {f"{root}/main.tf": call("") for root in ("dev", "prod-eu", "prod-us")}
    files["kafka/main.tf"] = MODULE.replace('"rides"', "terraform.workspace")
    fixed = fix(files, "monitoring")
    alarms = fixed.contents["kafka/msk_main_alarms.tf"]
    assert alarms.count(b'variable "') == alarms.count(b"  default ")
    assert alarm_counts(fixed.left) == [0, 8, 8]


def test_alarms_of_a_shared_root_are_enabled_in_the_variable_file() -> None:
    files = {"kafka/dev.tfvars": "open = true\n", "kafka/prod.tfvars": "open = false\n"}
    fixed = fix(files, "monitoring")
    alarms = fixed.contents["kafka/msk_main_alarms.tf"].decode()
    assert alarms.count('variable "') == alarms.count("  default ")
    assert "msk_main_alarms_enabled = true" in fixed.instructions[-1]

    files["kafka/msk_main_alarms.tf"] = alarms
    files["kafka/prod.tfvars"] += "msk_main_alarms_enabled = true\n"
    for name in ("alarm_topic_arn", "main_consumer_group", "main_consumer_topic"):
        files["kafka/prod.tfvars"] += f'msk_{name} = "rides"\n'
    again = fix(files, "monitoring")
    assert not again.contents
    assert alarm_counts(again.left) == [0, 8]


def test_root_that_needs_no_variable_file_gets_no_required_variable() -> None:
    files = {f"prod/{region}.tfvars": "open = false\n" for region in ("eu", "us")}
    fixed = fix({"prod/main.tf": FORWARDING, **files}, "monitoring")
    assert not fixed.obstacles
    variables = fixed.contents["prod/msk_main_alarms.tf"]
    assert variables.count(b'variable "') == variables.count(b"  default ")
