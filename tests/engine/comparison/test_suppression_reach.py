"""An exception for one cluster does not accept a finding in another."""

from pathlib import Path

import pytest
from directories import commit, git, write
from policies import CONFIGURATION, POLICY, check, check_change, commit_base
from suggested_entries import apply_suggestions, suggested_suppressions

pytestmark = pytest.mark.usefixtures("subdirectory")

RULE = "replication-factor-below-two"
SELECTION = f"select: [{RULE}]\n"
DECLARED = """\
clusters:
  live: {path: live, environment: large-scale}
  trial: {path: trial, environment: staging}
"""
MODULE = """\
variable "topics" {}
resource "kafka_topic" "all" {
  for_each   = var.topics
  name       = each.key
  partitions = 3
  COMMENT
  replication_factor = each.value
}
"""


def stack(name: str, topics: str) -> dict[str, str]:
    provider = f'provider "kafka" {{\n  bootstrap_servers = ["{name}.example.org:9093"]\n}}\n'
    call = f'module "topics" {{\n  source = "../module"\n  topics = {{ {topics} }}\n}}\n'
    return {f"{name}/main.tf": provider + call}


def repository(entry: str = "", comment: str = "", live: str = "orders = 3") -> dict[str, str]:
    """Return two clusters that share a module, of which `trial` has one replica of `orders`."""
    configuration = DECLARED
    if entry:
        configuration += f"suppress:\n  - {{rule: {RULE}, reason: only test data, {entry}}}\n"
    shared = {CONFIGURATION: configuration, "module/main.tf": MODULE.replace("COMMENT", comment)}
    return shared | stack("live", live) | stack("trial", "orders = 1")


@pytest.mark.parametrize(
    ("scope", "accepted"),
    [
        ("owner: search", {"live", "trial"}),
        ("cluster: trial", {"trial"}),
        ("cluster: [live, trial]", {"live", "trial"}),
        ("environment: staging", {"trial"}),
        ("environment: production", {"live"}),
        ("environment: production, cluster: trial", set()),
    ],
)
def test_entry_counts_where_every_field_matches(scope: str, accepted: set[str]) -> None:
    write(Path(), {POLICY: SELECTION, **repository(scope, live="orders = 1")})

    rows = check().json["exceptions"]

    assert {row["cluster"] for row in rows if row["kind"] == "entry"} == accepted


@pytest.mark.slow
@pytest.mark.parametrize(
    ("entry", "comment"),
    [("subject: topic orders", ""), ("", f"# kafkalint: ignore[{RULE}] only test data")],
)
def test_old_suppression_does_not_reach_production(entry: str, comment: str) -> None:
    commit_base(SELECTION, repository(entry, comment))

    result = check_change(stack("live", "orders = 1"))

    assert result.status == 1
    assert 'cluster: ["live"]' in suggested_suppressions(result.stdout)[0]
    apply_suggestions(result.stdout)
    assert check_change({}).status == 0


@pytest.mark.slow
@pytest.mark.parametrize("scope", ["cluster: [live, trial]", "environment: [prod, staging]"])
def test_old_entry_that_names_the_cluster_reaches_it(scope: str) -> None:
    commit_base(SELECTION, repository(scope))

    assert check_change(stack("live", "orders = 1")).status == 0


def test_promoted_cluster_loses_the_suppressions_of_staging() -> None:
    comment = f"# kafkalint: ignore[{RULE}] only test data"
    module = {"module/main.tf": MODULE.replace("COMMENT", comment)}
    commit_base(SELECTION, module | stack("staging", "orders = 1"))
    git("mv", "staging", "prod")

    assert check_change({}).status == 1


def test_old_entry_covers_a_future_topic() -> None:
    commit_base(SELECTION, repository("subject: topic *"))

    assert check_change(stack("live", "orders = 3, clicks = 1")).status == 0


@pytest.mark.slow
def test_offered_entry_accepts_only_the_bad_topic() -> None:
    commit_base(SELECTION, repository() | stack("trial", "orders = 3"))
    apply_suggestions(check_change(stack("live", "orders = 3, clicks = 1")).stdout)
    commit()
    assert check().status == 0

    write(Path(), stack("live", "orders = 1, clicks = 1"))

    assert check().status == 1
