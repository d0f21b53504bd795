"""An edit that `ignore_changes` hides has no effect, and a note says that it is not applied."""

import pytest
from checked_changes import ChangeResult, CheckChange
from invocation import run_cli
from machine_stacks import terraform

NOTE = "ℹ️ kafkalint: passed, with an edit that will not be applied"
SIZE = "[broker_node_group_info[0].storage_info[0].ebs_storage_info[0].volume_size]"
MSK = """\
resource "aws_msk_cluster" "orders" {
  cluster_name = "orders"
  broker_node_group_info {
    storage_info {
      ebs_storage_info { volume_size = 100 }
    }
  }
  configuration_info {
    arn      = aws_msk_configuration.orders.arn
    revision = aws_msk_configuration.orders.latest_revision
  }
  lifecycle { ignore_changes = IGNORED }
}
resource "aws_msk_configuration" "orders" { server_properties = "num.io.threads=8" }
"""
MODULE = """\
module "orders" {
  source  = "terraform-aws-modules/msk-kafka-cluster/aws"
  version = "3.3.0"
  name    = "orders"
  broker_node_storage_info = { ebs_storage_info = { volume_size = 100 } }
}
"""


def edit(check_change: CheckChange, text: str, old: str, new: str) -> ChangeResult:
    return check_change({"main.tf": text}, {"main.tf": text.replace(old, new)})


@pytest.mark.slow
@pytest.mark.parametrize(
    "text",
    [MSK.replace("IGNORED", SIZE), MSK.replace("IGNORED", "all"), MODULE],
    ids=["listed", "all", "public module"],
)
def test_larger_volume_is_not_applied(check_change: CheckChange, text: str) -> None:
    result = edit(check_change, text, "100", "500")

    assert (result.status, result.effects) == (0, [])
    assert NOTE in result.comment
    assert r"main.tf:<!-- -->5: the edit of volume\_size will not be applied" in result.comment


def test_json_marks_the_notice_for_the_action(check_change: CheckChange) -> None:
    edit(check_change, MODULE, "100", "500")

    notices = run_cli("check", "--since", "HEAD~1", "--format=json").json["notices"]

    assert [notice["line"] for notice in notices if notice.get("ignored")] == [5]


def test_setting_is_not_applied_if_the_revision_is_ignored(check_change: CheckChange) -> None:
    result = edit(check_change, MSK.replace("IGNORED", "[configuration_info]"), "=8", "=16")

    assert NOTE in result.comment


def test_image_of_machines_is_reported_once(check_change: CheckChange) -> None:
    base, head = (
        terraform(placement=f'ami = "{image}"\nlifecycle {{ ignore_changes = [ami] }}')
        for image in ("ami-1", "ami-2")
    )

    assert check_change(base, head).comment.count("the edit of ami will not be applied") == 1


@pytest.mark.slow
@pytest.mark.parametrize(
    ("ignored", "old", "new"),
    [("[tags]", "100", "500"), (SIZE, "=8", "=16"), (SIZE, "100", "50 * 2")],
    ids=["not ignored", "another argument", "same value"],
)
def test_other_edits_get_no_note(
    check_change: CheckChange, ignored: str, old: str, new: str
) -> None:
    result = edit(check_change, MSK.replace("IGNORED", ignored), old, new)

    assert "will not be applied" not in result.comment


def test_replacement_applies_ignored_arguments(check_change: CheckChange) -> None:
    base = MSK.replace("IGNORED", SIZE)
    head = base.replace("100", "500").replace('= "orders"', '= "events"')

    result = check_change({"main.tf": base}, {"main.tf": head})

    assert "deletes-data" in dict(result.effects)
    assert "will not be applied" not in result.comment
