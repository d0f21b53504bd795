"""A Terraform workspace can be named. The one for production is suggested, but never assumed."""

import json
import shlex
from pathlib import Path

import pytest
from directories import commit, write
from invocation import Cli, audit_files

from kafkalint.engine.report import Report
from kafkalint.engine.requirements import Assessment, Status

pytestmark = pytest.mark.usefixtures("tree")

CLUSTER = """\
resource "aws_msk_cluster" "events" {
  cluster_name           = "events-${terraform.workspace}"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
  broker_node_group_info {
    instance_type  = "kafka.m7g.large"
    client_subnets = data.aws_subnets.private.ids
  }
  encryption_info {
    encryption_in_transit {
      client_broker = TRANSPORT
    }
  }
}
data "aws_subnets" "private" {}
"""
BY_WORKSPACE = 'terraform.workspace == "prod" ? "PLAINTEXT" : "TLS"'
TWO_ENTRIES = "clusters: {a: {path: msk, workspace: prod}, b: {path: msk, workspace: dev}}\n"


def module(transport: str = BY_WORKSPACE, rest: str = "") -> dict[str, str]:
    return {"msk/main.tf": CLUSTER.replace("TRANSPORT", transport) + rest}


def tls(report: Report) -> Assessment:
    (cluster,) = report.clusters
    return report.checklist_of(cluster)["tls"]


def suggestion(files: dict[str, str]) -> str:
    row = tls(audit_files(files))
    assert (row.status, row.hint) == (Status.UNKNOWN, "workspace")
    return str(row.values["command"]).split()[0].removeprefix("TF_WORKSPACE=")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("transport", "expected"),
    [
        (BY_WORKSPACE, "prod"),
        ('"eu-prd" != local.stage ? "TLS" : "PLAINTEXT"', "eu-prd"),
        ('{ nonprod = "PLAINTEXT", production = "TLS" }[local.stage]', "production"),
        ('lookup({ Prod = "TLS" }, "${terraform.workspace}", "PLAINTEXT")', "Prod"),
        ('contains(["staging", "prod"], tofu.workspace) ? "TLS" : "PLAINTEXT"', "prod"),
        ('trimspace(file("${path.module}/tls/${local.stage}.txt"))', "prod-ap"),
        ('{ prod-eu = "TLS", prod-us = "PLAINTEXT" }[local.stage]', "NAME"),
        ('terraform.workspace == "blue" ? "TLS" : "PLAINTEXT" # "prod"', "NAME"),
        ('split("-", terraform.workspace)[0] == "prod" ? "TLS" : "PLAINTEXT"', "NAME"),
        ('local.stage == "a" && local.tier == "prod" ? "TLS" : "PLAINTEXT"', "NAME"),
        ('local.stage == sensitive("prod-4f1c") ? "TLS" : "PLAINTEXT"', "NAME"),
        ('local.stage == "prod`id`" ? "TLS" : "PLAINTEXT"', "NAME"),
    ],
)
def test_hint_names_the_production_workspace(transport: str, expected: str) -> None:
    local_values = 'locals {\n  stage = terraform.workspace\n  tier = "prod"\n}\n'
    by_file = {"msk/tls/dev.txt": "PLAINTEXT\n", "msk/tls/prod-ap.txt": "TLS\n"}

    assert suggestion(module(transport, local_values) | by_file) == expected


def test_workspace_is_followed_into_a_module() -> None:
    files = module('var.stage == "prod" ? "TLS" : "PLAINTEXT"', 'variable "stage" {}\n')
    files["main.tf"] = 'module "msk" {\n  source = "./msk"\n  stage = terraform.workspace\n}\n'

    assert suggestion(files) == "prod"


def test_hint_keeps_the_variable_file_and_its_environment() -> None:
    files = module(rest='variable "size" {}\n')
    files |= {"msk/dev.tfvars": "size = 1\n", "msk/prod.tfvars": "size = 3\n"}
    report = audit_files(files)

    commands = [report.checklist_of(item)["tls"].values["command"] for item in report.clusters]
    assert sorted(map(str, commands)) == [
        "TF_WORKSPACE=NAME kafkalint check msk/dev.tfvars --tf-var-env",
        "TF_WORKSPACE=prod kafkalint check msk/prod.tfvars --tf-var-env",
    ]


def test_offered_command_decides(cli: Cli, monkeypatch: pytest.MonkeyPatch) -> None:
    assignment, _, *arguments = shlex.split(str(tls(audit_files(module())).values["command"]))
    monkeypatch.setenv(*assignment.split("="))

    decided = cli(*arguments).stdout
    assert "✗ tls" in decided
    assert "TF_WORKSPACE=prod kafkalint explain" in decided
    assert "? tls" in cli("check", "msk").stdout


def test_declared_cluster_is_offered_the_key() -> None:
    row = tls(audit_files(module() | {".kafkalint.yaml": "clusters: {a: {path: msk}}\n"}))

    assert (row.status, row.values["entry"]) == (Status.UNKNOWN, "workspace: prod")


def test_entries_outrank_other_workspaces(cli: Cli, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("TF_WORKSPACE", "qa")
    write(Path(), module() | {".kafkalint.yaml": TWO_ENTRIES, "msk/.terraform/environment": "uat"})

    report = json.loads(cli("check", "--tf-var-env", "--format", "json").stdout)
    clusters = [(item["name"], item["environment"]) for item in report["clusters"]]
    assert clusters == [("a", "production"), ("b", "development")]


@pytest.mark.parametrize(
    ("entry", "comparison", "prefix"),
    [
        ("workspace: blue", "prod", "TF_WORKSPACE=blue "),
        ("", "prod", "TF_WORKSPACE=prod "),
        ("", "blue", ""),
    ],
)
def test_only_the_plan_step_gets_the_workspace(entry: str, comparison: str, prefix: str) -> None:
    source = module("data.aws_ssm_parameter.tls.value", 'data "aws_ssm_parameter" "tls" {}\n')
    size = f'terraform.workspace == "{comparison}" ? 6 : 3'
    files = {path: text.replace("nodes = 3", f"nodes = {size}") for path, text in source.items()}
    files[".kafkalint.yaml"] = f"clusters: {{a: {{path: msk, {entry}}}}}\n"

    command = str(tls(audit_files(files)).values["command"])
    assert f"&& terraform init >&2 && {prefix}terraform plan " in command


def test_init_suggests_the_workspace_in_a_comment(cli: Cli) -> None:
    cli("init", files=module())

    assert "\n    # workspace: prod  # guess" in Path(".kafkalint.yaml").read_text()


def new_findings(cli: Cli, base: dict[str, str], head: dict[str, str]) -> set[tuple[str, str]]:
    write(Path(), base)
    revision = commit()
    write(Path(), head)
    commit()
    arguments = ("--since", revision, "--suppressions-from", revision, "--format", "json")
    report = json.loads(cli("check", *arguments).stdout)
    return {(item["cluster"], item["rule"]) for item in report["findings"] if item["new"]}


@pytest.mark.slow
def test_edit_affects_only_the_entry_of_its_workspace(cli: Cli) -> None:
    base = module('"TLS"') | {".kafkalint.yaml": TWO_ENTRIES}

    findings = new_findings(cli, base, module())
    assert ("a", "client-listener-plaintext") in findings
    assert {cluster for cluster, _ in findings} == {"a"}


def test_each_revision_has_its_own_workspace(cli: Cli) -> None:
    entry = "clusters: {a: {path: msk, workspace: NAME, environment: production}}\n"
    base = module() | {".kafkalint.yaml": entry.replace("NAME", "blue")}
    head = {".kafkalint.yaml": entry.replace("NAME", "prod")}

    assert ("a", "client-listener-plaintext") in new_findings(cli, base, head)


@pytest.mark.slow
def test_first_entries_describe_what_is_deployed(cli: Cli) -> None:
    assert not new_findings(cli, module(), {".kafkalint.yaml": TWO_ENTRIES})


@pytest.mark.slow
@pytest.mark.parametrize(
    ("before", "effects"), [(", workspace: prod", [("deletes-data", True)]), ("", [])]
)
def test_another_workspace_may_replace_the_cluster(
    cli: Cli, before: str, effects: list[tuple[str, bool]]
) -> None:
    entry = "clusters: {a: {path: msk, environment: production WORKSPACE}}\n"
    source = CLUSTER.replace("-${terraform.workspace}", "").replace("TRANSPORT", '"TLS"')
    write(Path(), {"msk/main.tf": source, ".kafkalint.yaml": entry.replace(" WORKSPACE", before)})
    revision = commit()
    write(Path(), {".kafkalint.yaml": entry.replace(" WORKSPACE", ", workspace: blue")})
    commit()

    report = json.loads(cli("check", "--since", revision, "--format", "json").stdout)

    assert [(item["effect"], item["possible"]) for item in report["changes"]] == effects
