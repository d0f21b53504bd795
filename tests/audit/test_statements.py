"""Under a policy, reviewers see each setting that kafkalint cannot verify."""

import pytest
from policies import CONFIGURATION, ENCRYPTED, check_change, commit_base

pytestmark = pytest.mark.usefixtures("subdirectory")

DECLARED = "clusters: {orders: {path: prod/kafka.yaml, environment: production}}\n"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("before", "after", "key"),
    [
        ("{}", "exclude: [prod/]", "exclude"),
        ("exclude: [a/]", "exclude: [a/, prod/]", "exclude"),
        ("{}", "discover: false", "discover"),
        ("{}", "environments: {dev: [prod/]}", "environments"),
        ("environments: {production: ['*']}", "{}", "environments"),
        ("{}", "declared: {monitoring: another team}", "declared"),
        ("{}", "kafka-version: '3.9'", "kafka"),
        (DECLARED, DECLARED.replace("production", "staging"), "clusters.orders.environment"),
        (DECLARED.replace("production", "staging"), DECLARED, "clusters.orders.environment"),
    ],
)
def test_changed_statement_is_listed(before: str, after: str, key: str) -> None:
    commit_base("{}", {"prod/kafka.yaml": ENCRYPTED, CONFIGURATION: before})

    result = check_change({CONFIGURATION: after}, "--fail-on=never")

    assert result.status == 0
    assert "✅" not in result.stdout
    assert f"this change edits {key}" in result.stdout


@pytest.mark.slow
@pytest.mark.parametrize("after", ["exclude: [a/]  # fixtures", "exclude: [a/]\n" + DECLARED])
def test_other_edits_are_not_listed(after: str) -> None:
    commit_base("mandatory: [tls]", {"prod/kafka.yaml": ENCRYPTED, CONFIGURATION: "exclude: [a/]"})

    assert "this change edits" not in check_change({CONFIGURATION: after}).stdout


def test_edit_of_the_policy_is_listed() -> None:
    commit_base("", {"prod/kafka.yaml": ENCRYPTED, "policy.yaml": "mandatory: [tls]"})

    result = check_change({"policy.yaml": "{}"}, "--policy=policy.yaml")

    assert "ℹ️" in result.stdout
    assert "this change edits policy" in result.stdout
