"""How `check --since` treats downloaded Terraform modules and untracked generated files."""

import json
from pathlib import Path

import pytest
from checked_changes import CheckChange
from directories import Tree, commit, write
from invocation import Cli
from machine_stacks import instance_values, plan, terraform

SOURCE = "git::https://git.example.com/msk.git?ref=v2"
CALL = f'module "kafka" {{\n  source = "{SOURCE}"\n  name = "orders"\n}}\n'
MODULE = """\
variable "name" { default = "kafka" }
resource "aws_msk_cluster" "this" {
  cluster_name           = var.name
  number_of_broker_nodes = 2
}
"""
ENTRY = {"Key": "kafka", "Source": SOURCE, "Dir": ".terraform/modules/kafka"}
FETCHED = {
    ".terraform/modules/modules.json": json.dumps({"Modules": [ENTRY]}),
    ".terraform/modules/kafka/main.tf": MODULE,
}
MOVED = "moved {\n  from = module.old_kafka\n  to = module.kafka\n}\n"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("base", "effects", "status"),
    [
        (CALL, set(), 0),
        (CALL.replace('"kafka"', '"old_kafka"'), set(), 0),
        (CALL.replace("orders", "shop"), {"deletes-data"}, 1),
        (CALL.replace("v2", "v1"), {"unchecked"}, 0),
        (CALL.replace("v2", "v1").replace("name", "prefix"), {"unchecked", "deletes-data"}, 0),
    ],
    ids=["same", "moved call", "renamed cluster", "other release", "renamed input"],
)
def test_fetched_module_serves_the_base(
    check_change: CheckChange, base: str, effects: set[str], status: int
) -> None:
    files = {".gitignore": ".terraform", "main.tf": base}

    result = check_change(files, {"main.tf": CALL + MOVED, **FETCHED})

    assert (set(dict(result.effects)), result.status) == (effects, status)


def test_module_that_the_change_commits_does_not_serve_the_base(check_change: CheckChange) -> None:
    assert "new cluster" in check_change({"main.tf": CALL}, FETCHED).comment


@pytest.mark.parametrize("is_ignored", [True, False])
def test_untracked_file_is_generated_only_if_git_ignores_it(
    tree: Tree, cli: Cli, is_ignored: bool
) -> None:
    tree({".gitignore": "out" if is_ignored else ""})
    commit()
    write(Path("out"), terraform())

    result = cli("check", "out", "--no-gitignore", "--since", "HEAD", "--format=markdown")

    assert result.status == 1
    assert ("was not compared" in result.stdout) is is_ignored
    assert ("new cluster" in result.stdout) is not is_ignored


def test_effect_of_a_generated_plan_is_new_although_its_sources_are_unchanged(
    tree: Tree, cli: Cli
) -> None:
    tree({path: text.replace('"node"', '"kafka"') for path, text in terraform().items()})
    commit()
    tree(plan(instance_values(), instance_values(), ["delete", "create"]))

    assert cli("check", "--select=changes", "--since=HEAD", "--suppressions-from=HEAD").status == 1
