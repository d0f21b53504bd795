"""Data loss on virtual machines, as reported for pull requests and Terraform plans."""

import pytest
from checked_changes import CheckChange
from invocation import Cli
from machine_stacks import SCRIPT, instance_values, plan, terraform

VOLUME = """
resource "aws_volume_attachment" "data" {
  count       = 3
  instance_id = aws_instance.node[count.index].id
}
"""
UNKNOWN_OWNER = """
variable "owner" {}
resource "aws_volume_attachment" "data" {
  instance_id = var.owner
}
"""


def moved(files: dict[str, str]) -> dict[str, str]:
    return {path: text.replace("eu-west-1c", "eu-west-1d") for path, text in files.items()}


def renamed(rest: str) -> dict[str, str]:
    return {"main.tf": terraform()["main.tf"].replace('"node"', '"bus"') + rest}


def test_changed_setting_is_compared(check_change: CheckChange) -> None:
    result = check_change(terraform(), {"boot.sh": SCRIPT.replace("/var/lib/kafka", "/srv/kafka")})

    assert "from /var/lib/kafka to /srv/kafka" in result.comment


@pytest.mark.slow
@pytest.mark.parametrize("head", [moved(terraform()), terraform(count="2"), renamed("")])
def test_removed_or_moved_machine_loses_its_data(
    check_change: CheckChange, head: dict[str, str]
) -> None:
    result = check_change(terraform(), head)

    assert "deletes-data" in dict(result.effects)
    assert result.status == 1


def test_moved_block_keeps_the_machines(check_change: CheckChange) -> None:
    block = "moved {\n  from = aws_instance.node\n  to = aws_instance.bus\n}\n"

    assert check_change(terraform(), renamed(block)).effects == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("rest", "is_possible"), [("", False), (VOLUME, True), (UNKNOWN_OWNER, True)]
)
def test_separate_volume_makes_the_loss_possible(
    cli: Cli, check_change: CheckChange, rest: str, is_possible: bool
) -> None:
    check_change(terraform(rest=rest), moved(terraform(rest=rest)))

    changes = cli("check", "--since", "HEAD~", "--format=json").json["changes"]
    losses = [change["possible"] for change in changes if change["effect"] == "deletes-data"]
    assert losses == [is_possible]


def test_machines_that_are_no_longer_read_are_not_removed(check_change: CheckChange) -> None:
    result = check_change(terraform(), terraform(rest='resource "ansible_playbook" "site" {}'))

    assert result.effects == []
    assert result.status == 3


@pytest.mark.slow
@pytest.mark.parametrize(
    ("files", "loses_data"),
    [
        (plan(instance_values(), instance_values()), False),
        (plan(instance_values(), instance_values(), ["delete", "create"]), True),
        (plan(instance_values()[:2], instance_values()), True),
        (plan([], instance_values()), True),
        (plan([{"user_data": "0a" * 20}] * 3, instance_values()), False),
    ],
)
def test_plan_shows_the_machines_that_lose_their_data(
    cli: Cli, files: dict[str, str], loses_data: bool
) -> None:
    changes = cli("check", "plan.json", "--format=json", files=files).json.get("changes", ())
    assert any(change["effect"] == "deletes-data" for change in changes) is loses_data
