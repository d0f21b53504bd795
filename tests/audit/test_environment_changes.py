"""A pull request is checked for the stricter environment, and cannot release a cluster itself."""

from pathlib import Path

import pytest
from deployed_examples import APPLY, STACK
from directories import commit, git
from invocation import run_cli
from ready_clusters import example

CONFIGURATION = ".kafkalint.yaml"
PRODUCTION = example("strimzi", "prod")
LOW_MIN_ISR = PRODUCTION["prod/kafka.yaml"].replace("insync.replicas: 2", "insync.replicas: 1")
POLICY = {"policy.yaml": "mandatory: [min-isr]\n"}
RELEASE = "suppress: [{rule: min-isr, reason: it becomes a staging cluster}]\n"
TRAILER = "Kafkalint-Accept: incomplete cluster events: it is not live yet"
LAPTOP = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    ports: ["9092:9092"]
"""
DEMOTIONS = {
    "declaration": "clusters: {orders: {path: prod, environment: staging}}\n",
    "environments": "environments: {staging: [prod/]}\n",
    "exclude": "exclude: [prod/]\n",
    "discover": "discover: false\nclusters: {other: {path: other}}\n",
}


@pytest.fixture
def check(tree):
    def commit_and_check(base, head, *options, trailer=""):
        tree(base)
        commit()
        tree(head)
        commit()
        if trailer:
            git("commit", "--amend", "-m", f"Change\n\n{trailer}")
        return check_again(*options)

    return commit_and_check


def check_again(*options):
    revisions = ("--since=HEAD~1", "--suppressions-from=HEAD~1")
    return run_cli("check", *revisions, "--format=markdown", *options)


@pytest.mark.parametrize("settings", DEMOTIONS.values(), ids=DEMOTIONS)
class TestDemotion:
    BASE = PRODUCTION | example("msk", "other")

    @pytest.mark.slow
    def test_is_checked_for_production(self, check, settings):
        head = {CONFIGURATION: settings, "prod/kafka.yaml": LOW_MIN_ISR}
        result = check(self.BASE, head, trailer=TRAILER)
        assert result.status == 1

    @pytest.mark.slow
    def test_gets_no_tick(self, check, settings):
        assert "✅" not in check(self.BASE, {CONFIGURATION: settings}).stdout

    @pytest.mark.slow
    def test_needs_the_policy(self, check, settings):
        head = {CONFIGURATION: settings}
        result = check(self.BASE | POLICY, head, "--policy=policy.yaml", trailer=TRAILER)
        assert result.status == 3
        assert "--trailer" not in result.stdout

    @pytest.mark.slow
    def test_passes_with_an_entry_of_the_policy(self, check, settings):
        base = self.BASE | {"policy.yaml": POLICY["policy.yaml"] + RELEASE}
        result = check(base, {CONFIGURATION: settings}, "--policy=policy.yaml")
        assert (result.status, "ℹ️" in result.stdout) == (0, True)


def test_environments_is_not_offered_for_evident_production(check):
    result = check(PRODUCTION, {"prod/kafka.yaml": LOW_MIN_ISR})
    assert (result.status, "`environments`" in result.stdout) == (1, False)


@pytest.mark.slow
def test_move_into_an_excluded_directory_needs_the_policy(tree):
    tree(PRODUCTION | POLICY | {CONFIGURATION: "exclude: [old/]\n"})
    commit()
    git("mv", "prod", "old")
    git("commit", "-m", f"Move\n\n{TRAILER}")
    assert check_again().status == 0
    assert check_again("--policy=policy.yaml").status == 3


@pytest.mark.slow
@pytest.mark.parametrize("key", ["declaration", "environments"])
def test_promotion_makes_the_findings_new(check, key):
    base = PRODUCTION | {"prod/kafka.yaml": LOW_MIN_ISR, CONFIGURATION: DEMOTIONS[key]}
    result = check(base, {CONFIGURATION: DEMOTIONS[key].replace("staging", "production")})
    assert result.status == 1


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "before", "after"),
    [
        ("Makefile", f"apply:\n\t{APPLY}\n", f"apply:\n\t{APPLY} -var copies=1\n"),
        ("ci.yml", "env: {}\n", "env:\n  TF_VAR_copies: 1\n"),
        ("infra/bus/terraform.tfvars", "copies = 3\n", "copies = 1\n"),
    ],
)
def test_first_declaration_does_not_make_an_override_old(check, path, before, after):
    declaration = "clusters: {bus: {path: infra/bus, variables: {copies: 1}}}\n"
    assert check(STACK | {path: before}, {path: after, CONFIGURATION: declaration}).status == 1


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "before", "after"),
    [
        ("Makefile", f"a:\n\t{APPLY} -var copies=1\n", f"a:\n\t{APPLY} -lock -var copies=1\n"),
        ("ci.yml", "name: a\n", "name: Check for copies below 1\n"),
    ],
)
def test_first_declaration_describes_what_the_base_passed(check, path, before, after):
    declaration = "clusters: {bus: {path: infra/bus, variables: {copies: 1}}}\n"
    assert check(STACK | {path: before}, {path: after, CONFIGURATION: declaration}).status == 0


@pytest.mark.slow
@pytest.mark.parametrize("key", ["exclude", "discover"])
def test_cluster_that_comes_into_the_check_is_checked(check, key):
    base = TestDemotion.BASE | {"prod/kafka.yaml": LOW_MIN_ISR, CONFIGURATION: DEMOTIONS[key]}
    assert check(base, {CONFIGURATION: "clusters: {other: {path: other}}\n"}).status == 1


@pytest.mark.slow
def test_another_cluster_does_not_take_compose_out_of_the_policy(check):
    base = POLICY | {"compose.yml": LAPTOP}
    assert check(base, example("msk", "infra"), "--policy=policy.yaml").status == 3


@pytest.mark.slow
def test_old_entry_for_staging_does_not_reach_a_chosen_cluster(check):
    topic = (
        "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nspec: {partitions: 1, replicas: 1}\n"
        "metadata: {name: drafts, namespace: kafka, labels: {strimzi.io/cluster: events}}\n"
    )
    settings = (
        "clusters: {main: {path: prod}, trial: {path: staging}}\n"
        "suppress: [{rule: guide, subject: topic drafts, reason: nobody needs the drafts}]\n"
    )
    base = PRODUCTION | example("strimzi", "staging")
    base |= {"staging/drafts.yaml": topic, CONFIGURATION: settings}
    assert check(base, {"prod/drafts.yaml": topic}, "--cluster=main").status == 1


@pytest.mark.slow
@pytest.mark.parametrize("path", ["compose.yml", "tools/docker compose.yaml"])
def test_offered_declaration_passes_a_new_compose_file(check, path):
    result = check({"README.md": "A shop.\n"}, {path: LAPTOP})
    assert result.status == 1
    offer = result.stdout.partition("in this change:\n\n")[2].partition("\n\n")[0]
    Path(CONFIGURATION).write_text(offer, encoding="utf-8")
    git("add", CONFIGURATION)
    git("commit", "--amend", "--no-edit")
    assert check_again().status == 0
