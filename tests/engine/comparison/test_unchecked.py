"""Edits beside a deployment that kafkalint cannot read are reported as unchecked, except docs."""

import pytest
from checked_changes import CheckChange

UNREAD = {"infra/main.tf": 'resource "google_managed_kafka_cluster" "bus" { cluster_id = "a" }\n'}
NOT_CHECKED = "this edit was not checked"


@pytest.mark.parametrize(
    "path", ["infra/README.md", "infra/LICENSE", "infra/docs/zones.png", "docs/kafka.rst"]
)
def test_documentation_is_not_an_unchecked_edit(check_change: CheckChange, path: str) -> None:
    result = check_change(UNREAD | {path: "before\n"}, {path: "after\n"})
    assert result.status == 0
    assert NOT_CHECKED not in result.comment


@pytest.mark.parametrize("path", ["infra/prod.tfvars", "infra/topics.txt", "infra/docs/main.tf"])
def test_possible_input_is_an_unchecked_edit(check_change: CheckChange, path: str) -> None:
    head = {path: "# after\n", "infra/README.md": "after\n"}
    assert NOT_CHECKED in check_change(UNREAD | {path: "# before\n"}, head).comment


def deployments(count: int) -> dict[str, str]:
    return {f"site{number:02}/main.tf": UNREAD["infra/main.tf"] for number in range(count)}


def notice_lines(comment: str) -> list[str]:
    return [line for line in comment.splitlines() if line.startswith("- not checked")]


def test_untouched_deployments_share_one_line(check_change: CheckChange) -> None:
    result = check_change(deployments(12), {"README.md": "after\n"})

    assert result.comment.startswith("### ✅")
    assert notice_lines(result.comment) == [
        "- not checked: 12 deployments that this change does not edit"
        " \\(site00, site01, site02 and 9 more\\). See the text report."
    ]


def test_edited_deployment_keeps_its_notice(check_change: CheckChange) -> None:
    result = check_change(deployments(3), {"site01/prod.tfvars": "size = 3\n"})

    edited, untouched = notice_lines(result.comment)
    assert "site01/main.tf" in edited
    assert NOT_CHECKED in edited
    assert "2 deployments that this change does not edit \\(site00, site02\\)" in untouched


def test_single_untouched_deployment_keeps_its_notice(check_change: CheckChange) -> None:
    (line,) = notice_lines(check_change(UNREAD, {"README.md": "after\n"}).comment)

    assert "infra/main.tf" in line
