"""What pull requests and plans do to the data on virtual machines."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from checked_changes import Check
from directories import write
from machine_stacks import SCRIPT, instance_values, plan, terraform

from kafkalint.cli import run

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


def test_changed_setting_is_compared(check: Check) -> None:
    result = check(terraform(), {"boot.sh": SCRIPT.replace("/var/lib/kafka", "/srv/kafka")})

    assert "from /var/lib/kafka to /srv/kafka" in result.comment


@pytest.mark.parametrize("head", [moved(terraform()), terraform(count="2"), renamed("")])
def test_removed_or_moved_machine_loses_its_data(check: Check, head: dict[str, str]) -> None:
    result = check(terraform(), head)

    assert "deletes-data" in dict(result.effects)
    assert result.status == 1


def test_moved_block_keeps_the_machines(check: Check) -> None:
    block = "moved {\n  from = aws_instance.node\n  to = aws_instance.bus\n}\n"

    assert check(terraform(), renamed(block)).effects == []


@pytest.mark.parametrize(
    ("rest", "is_possible"), [("", False), (VOLUME, True), (UNKNOWN_OWNER, True)]
)
def test_separate_volume_makes_the_loss_possible(
    check: Check, capsys: pytest.CaptureFixture[str], rest: str, is_possible: bool
) -> None:
    check(terraform(rest=rest), moved(terraform(rest=rest)))

    run(["check", "--since", "HEAD~", "--format=json"])

    changes = json.loads(capsys.readouterr().out)["changes"]
    losses = [change["possible"] for change in changes if change["effect"] == "deletes-data"]
    assert losses == [is_possible]


def test_machines_that_are_no_longer_read_are_not_removed(check: Check) -> None:
    result = check(terraform(), terraform(rest='resource "ansible_playbook" "site" {}'))

    assert result.effects == []
    assert result.status == 3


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
    tmp_path: Path, capsys: pytest.CaptureFixture[str], files: dict[str, str], loses_data: bool
) -> None:
    write(tmp_path, files)

    run(["check", str(tmp_path / "plan.json"), "--format=json"])

    changes = json.loads(capsys.readouterr().out).get("changes", ())
    assert any(change["effect"] == "deletes-data" for change in changes) is loses_data
