"""Terraform's `lifecycle` block and the versions of its providers decide what a change does."""

import re

import pytest
from checked_changes import ChangeResult, CheckChange
from machine_stacks import terraform

STACK = """\
resource "terraform_data" "generation" { input = "first" }
resource "aws_vpc" "main" { cidr_block = "10.0.0.0/16" }
resource "aws_security_group" "web" {
  description = "Storefront"
  vpc_id      = aws_vpc.main.id
  tags        = { Team = "shop" }
  ingress { from_port = 443 }
}
resource "aws_msk_configuration" "orders" {
  name              = "settings"
  kafka_versions    = ["3.8.x"]
  server_properties = "num.io.threads=8"
  # configuration
}
resource "aws_msk_cluster" "orders" {
  cluster_name = "orders"
  configuration_info {
    arn      = aws_msk_configuration.orders.arn
    revision = aws_msk_configuration.orders.latest_revision
  }
  # cluster
}
"""
TOPIC = """\
resource "kafka_topic" "clicks" {
  for_each = toset(["clicks", "views"])
  name     = each.key
  # topic
}
"""
FORGET = "destroy = false"
CREATE_FIRST = "create_before_destroy = true"


def with_lifecycle(text: str, resource: str, argument: str) -> str:
    return text.replace(f"# {resource}", f"lifecycle {{ {argument} }}")


def effects(result: ChangeResult) -> str:
    """Return the effects, with a question mark after the possible ones."""
    names = (f"{item['effect']}{'?' if item.get('possible') else ''}" for item in result.changes)
    return " ".join(dict.fromkeys(names))


def step(check_change: CheckChange, before: str, after: str) -> ChangeResult:
    assert before != after
    return check_change({"prod/main.tf": before}, {"prod/main.tf": after})


@pytest.mark.slow
@pytest.mark.parametrize(
    ("trigger", "old", "new", "expected"),
    [
        ("terraform_data.generation", '"first"', '"second"', "deletes-data"),
        ("terraform_data.generation", '"first"', "var.unset", "deletes-data?"),
        ("terraform_data.generation.output", '"first"', '"second"', "deletes-data?"),
        ("terraform_data.generation", "Storefront", "Web", ""),
        ("aws_security_group.web", "443", "80", "deletes-data?"),
        ("aws_security_group.web", "shop", "web", "deletes-data"),
        ("aws_security_group.web.description", "Storefront", "Web", "deletes-data"),
        ("aws_security_group.web.description", "shop", "web", ""),
        ("aws_security_group.web.id", "Storefront", "Web", "deletes-data?"),
        ("aws_security_group.web.id", "10.0.0.0", "10.1.0.0", "deletes-data?"),
        ("aws_security_group.web.id", "shop", "web", ""),
        ("aws_security_group.web.id", "443", "80", "unchecked"),
    ],
)
def test_trigger_of_a_cluster(
    check_change: CheckChange, trigger: str, old: str, new: str, expected: str
) -> None:
    stack = with_lifecycle(STACK, "cluster", f"replace_triggered_by = [{trigger}]")

    result = step(check_change, stack, stack.replace(old, new))

    assert effects(result).removesuffix(" unchecked") == expected


@pytest.mark.slow
@pytest.mark.parametrize(("value", "expected"), [("first", ""), ("second", "deletes-data")])
@pytest.mark.parametrize("resource", ["cluster", "topic"])
def test_added_trigger_fires_only_with_an_edit(
    check_change: CheckChange, resource: str, value: str, expected: str
) -> None:
    trigger = "replace_triggered_by = [terraform_data.generation]"
    head = with_lifecycle(STACK + TOPIC, resource, trigger).replace("first", value)

    assert effects(step(check_change, STACK + TOPIC, head)) == expected


def test_trigger_of_a_protected_cluster_is_refused(check_change: CheckChange) -> None:
    arguments = "\nreplace_triggered_by = [terraform_data.generation]\nprevent_destroy = true\n"
    stack = with_lifecycle(STACK, "cluster", arguments)

    assert effects(step(check_change, stack, stack.replace("first", "second"))) == "refused"


def test_trigger_with_an_instance_key(check_change: CheckChange) -> None:
    lifecycle = "lifecycle { replace_triggered_by = [terraform_data.boot[count.index]] }"
    trigger = 'resource "terraform_data" "boot" {\n  count = 3\n  input = "first"\n}\n'
    base = terraform(placement=lifecycle, rest=trigger)

    result = check_change(base, {"main.tf": base["main.tf"].replace("first", "second")})

    assert effects(result) == "deletes-data"
    assert "terraform_data.boot.input" in str(result.changes[0]["message"])


def test_possible_replacement_shows_each_argument_with_its_line(check_change: CheckChange) -> None:
    stack = 'provider "aws" { region = "eu-west-1" }\n' + STACK + 'variable "name" {}\n'
    head = stack.replace("eu-west-1", "eu-west-2").replace('= "orders"', "= var.name")

    (change,) = step(check_change, stack, head).changes

    assert "cluster_name (prod/main.tf:17)" in str(change["message"])
    assert "provider.region (prod/main.tf:1)" in str(change["message"])
    assert re.findall(r"'line': (\d+)", str(change["locations"]))[0] == "17"


@pytest.mark.slow
@pytest.mark.parametrize("others", ["", STACK], ids=["alone", "with a cluster"])
@pytest.mark.parametrize("remaining", ['"views"', ""])
@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [(FORGET, FORGET, ""), ("", FORGET, ""), ("", "destroy = true", "deletes-data")],
)
def test_instance_of_a_forgetting_block_is_kept(
    check_change: CheckChange, others: str, remaining: str, before: str, after: str, expected: str
) -> None:
    head = with_lifecycle(TOPIC, "topic", after).replace('"clicks", "views"', remaining)

    result = step(check_change, others + with_lifecycle(TOPIC, "topic", before), others + head)

    assert effects(result) == expected


@pytest.mark.slow
@pytest.mark.parametrize(
    ("head", "expected"),
    [
        ("", "deletes-data?"),
        (TOPIC.replace('"clicks", ', ""), "deletes-data"),
        (TOPIC, "unchecked"),
    ],
    ids=["block removed", "instance and argument removed", "argument removed"],
)
def test_only_opentofu_remembers_to_forget(
    check_change: CheckChange, head: str, expected: str
) -> None:
    base = STACK + with_lifecycle(TOPIC, "topic", FORGET)

    assert effects(step(check_change, base, STACK + head)) == expected


def test_forgotten_cluster_is_still_replaced_by_an_empty_one(check_change: CheckChange) -> None:
    stack = with_lifecycle(STACK, "cluster", FORGET)

    result = step(check_change, stack, stack.replace('= "orders"', '= "shop"'))

    assert effects(result) == "deletes-data?"


RENAME = {'"settings"': '"tuned"'}
READDRESS = {'configuration" "orders"': 'configuration" "new"', "ration.orders": "ration.new"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("resource", "lifecycle", "edits", "expected"),
    [
        ("configuration", "", RENAME, "refused"),
        ("configuration", CREATE_FIRST, RENAME, "unchecked"),
        ("cluster", CREATE_FIRST, RENAME, "unchecked"),
        ("configuration", "ignore_changes = [name]", RENAME, ""),
        ("configuration", "", {'"settings"': "var.unset"}, "unchecked"),
        ("configuration", CREATE_FIRST, {"3.8.x": "3.9.x"}, "refused"),
        ("configuration", "", RENAME | {"3.8.x": "3.9.x"}, "refused"),
        ("configuration", CREATE_FIRST, READDRESS, "refused"),
        ("configuration", "", READDRESS | RENAME, "refused? restarts"),
        ("configuration", CREATE_FIRST, READDRESS | RENAME, "restarts"),
        ("configuration", "", {"threads=8": "threads=16"}, "restarts"),
    ],
)
def test_replaced_configuration(
    check_change: CheckChange, resource: str, lifecycle: str, edits: dict[str, str], expected: str
) -> None:
    base = head = with_lifecycle(STACK, resource, lifecycle)
    for old, new in edits.items():
        head = head.replace(old, new)

    assert effects(step(check_change, base, head)) == expected


def required(name: str, constraint: str) -> str:
    requirement = f'{name} = {{ source = "hashicorp/{name}", version = "{constraint}" }}'
    return f"terraform {{\n  required_providers {{\n    {requirement}\n  }}\n}}\n"


def locked(version: str) -> str:
    return f'provider "registry.terraform.io/hashicorp/aws" {{\n  version = "{version}"\n}}\n'


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "before", "after", "expected"),
    [
        ("aws", "~> 5.90", "~> 6.0", "unchecked"),
        ("aws", "~> 6.0", "~> 5.90", "unchecked"),
        ("aws", "~> 5.90", ">= 5.90", "unchecked"),
        ("aws", "6.20.0", "6.14.0", "unchecked"),
        ("aws", "6.14.0", "6.20.0", ""),
        ("aws", "~> 6.14", ">= 6.20, < 7.0", ""),
        ("cloudflare", "~> 4.0", "~> 5.0", ""),
    ],
)
def test_constraint_of_a_provider(
    check_change: CheckChange, name: str, before: str, after: str, expected: str
) -> None:
    result = step(check_change, required(name, before) + STACK, required(name, after) + STACK)

    assert effects(result) == expected


@pytest.mark.slow
@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        (locked("5.90.0"), locked("6.2.0"), "unchecked"),
        (locked("5.90.0"), locked("5.99.1"), ""),
        ("\n", locked("6.2.0"), ""),
        (locked("5.90.0"), "provider {{", ""),
    ],
)
def test_lock_file(check_change: CheckChange, before: str, after: str, expected: str) -> None:
    path = "prod/.terraform.lock.hcl"
    base = {"prod/main.tf": required("aws", ">= 5.0") + STACK, path: before}

    assert effects(check_change(base, {path: after})) == expected


@pytest.mark.parametrize(
    "text",
    [
        'provider "aws" { version = "~> 2.0" }\n',
        'terraform {\n  required_providers { aws = "~> 2.0" }\n}\n',
    ],
)
def test_former_notations_of_a_constraint(check_change: CheckChange, text: str) -> None:
    result = step(check_change, text + STACK, text.replace("2.0", "3.0") + STACK)

    assert effects(result) == "unchecked"
