"""Type conversions of variables, and module outputs, have the same values as in Terraform."""

from pathlib import Path

import pytest
import terraform_installed
from directories import Tree

from kafkalint.interpreters.stacks.resource import plain
from kafkalint.readers.terraform.module import Module, RootModule
from kafkalint.readers.terraform.module_files import ModuleLoader
from kafkalint.readers.terraform.supplied_variables import SuppliedVariables
from kafkalint.workspace.workspace import Files

ROOT = """\
variable "clusters" {
  type = map(object({
    brokers = optional(number, 3)
    zones   = optional(list(string), ["a", "b"])
    tags    = optional(map(string))
    nested  = optional(object({ x = optional(string, "dx"), y = optional(bool) }), {})
  }))
  default = { one = {}, two = { brokers = "6", zones = ["c"], nested = { y = "true" } } }
}
variable "t" {
  type = tuple([string, number])
  default = [1, "2"]
}
variable "s" {
  type = set(number)
  default = ["3", 1, "3"]
}
variable "m" {
  type = map(any)
  default = { a = 1, b = "x" }
}
variable "o" {
  type = object({ a = string })
  default = { a = 1, b = 2 }
}
module "m" {
  source   = "./m"
  for_each = var.clusters
  name     = each.key
  cfg      = each.value
}
module "c" {
  source = "./m"
  count  = 2
  name   = "c${count.index}"
  cfg    = { brokers = count.index }
}
locals {
  all = { for k, v in module.m : k => v.text }
  cs  = module.c[*].cfg
  sp  = [for m in values(module.m) : m.cfg.brokers]
}
"""
INNER = """\
variable "name" {}
variable "cfg" { type = any }
locals { text = "${var.name}=${jsonencode(var.cfg)}" }
output "text" { value = local.text }
output "cfg" { value = var.cfg }
"""
LOCALS = ("all", "cs", "sp")
VARIABLES = ("clusters", "t", "s", "m", "o")
EXPECTED = [
    {
        "one": 'one={"brokers":3,"nested":{"x":"dx","y":null},"tags":null,"zones":["a","b"]}',
        "two": 'two={"brokers":6,"nested":{"x":"dx","y":true},"tags":null,"zones":["c"]}',
    },
    [{"brokers": 0}, {"brokers": 1}],
    [3, 6],
    {
        "one": {"brokers": 3, "nested": {"x": "dx", "y": None}, "tags": None, "zones": ["a", "b"]},
        "two": {"brokers": 6, "nested": {"x": "dx", "y": True}, "tags": None, "zones": ["c"]},
    },
    ["1", 2],
    [1, 3],
    {"a": "1", "b": "x"},
    {"a": "1"},
]


@pytest.fixture
def directory(tree: Tree) -> Path:
    return tree({"main.tf": ROOT, "m/main.tf": INNER})


def test_module_results_match_terraform(directory: Path) -> None:
    loader = ModuleLoader(Files())
    module = Module(RootModule("", loader, SuppliedVariables({}, {})), loader.load(""))
    ours = [module.local(name) for name in LOCALS]
    ours += [module.variable(name) for name in VARIABLES]

    assert [plain(value) for value in ours] == EXPECTED


@terraform_installed.needed
def test_recorded_results_match_installed_terraform(directory: Path) -> None:
    terraform_installed.run(directory, "init", "-backend=false")
    expressions = [f"local.{name}" for name in LOCALS] + [f"var.{name}" for name in VARIABLES]

    assert terraform_installed.values(directory, expressions) == EXPECTED
