"""Edits beside a deployment that kafkalint cannot read are reported as unchecked, except docs."""

from __future__ import annotations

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
