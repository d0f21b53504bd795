"""Pull requests against a cluster that a chart of Argo CD Applications installs."""

import pytest
from app_of_apps import DEFAULTS, REPOSITORY
from checked_changes import CheckChange


def test_pull_request_that_switches_tls_off_fails(check_change: CheckChange) -> None:
    result = check_change(REPOSITORY, {"apps/events/values.yaml": "encrypted: false\n"})

    assert "client-listener-plaintext" in result.new_rules


@pytest.mark.slow
@pytest.mark.parametrize("version", ["1.0.0", "1.1.0"])
@pytest.mark.parametrize(
    "changes",
    [{"apps/root/values-busan.yaml": "site: busan\n"}, {DEFAULTS: "site: seoul\napps: []\n"}],
)
def test_pull_request_that_ends_the_evaluation_is_incomplete(
    check_change: CheckChange, changes: dict[str, str], version: str
) -> None:
    description = f"apiVersion: v2\nname: root\nversion: {version}\n"

    result = check_change(REPOSITORY, {**changes, "apps/root/Chart.yaml": description})

    assert result.status == 3
