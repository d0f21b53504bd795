"""What a policy makes mandatory does not pass while it is unknown."""

from pathlib import Path

import pytest
from directories import git, write
from policies import CONFIGURATION, POLICY, UNKNOWN_TLS, check, check_change, commit_base, notices

pytestmark = pytest.mark.usefixtures("subdirectory")

TLS = "select: [tls]\nmandatory: [tls]\n"
KNOWN_TLS = UNKNOWN_TLS.replace("var.encryption", '"TLS"')
TOPIC = """\
variable "copies" {}
provider "kafka" {
  bootstrap_servers = ["kafka.example.org:9093"]
}
resource "kafka_topic" "orders" {
  name               = "orders"
  partitions         = 3
  replication_factor = var.copies
}
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("policy", "configuration", "status"),
    [
        (TLS, "{}", 3),
        (TLS, "suppress: [{rule: tls, reason: the pipeline sets it}]", 3),
        (TLS, "environments: {staging: ['*']}", 0),
        (TLS, "declared: {tls: the pipeline sets it}", 0),
        ("select: [tls]", "mandatory: [tls]", 0),
        (TLS + "suppress: [{rule: tls, reason: the pipeline sets it}]", "{}", 0),
        (TLS + "suppress: [{rule: tls, reason: it is old, until: 2020-01-01}]", "{}", 3),
        (TLS + "suppress: [{rule: tls, reason: ok until 2099-01-01, until: 2020-01-01}]", "{}", 3),
        (TLS + "suppress: [{rule: tls, reason: it is a test, environment: test}]", "{}", 3),
    ],
)
def test_unknown_requirement(policy: str, configuration: str, status: int) -> None:
    write(Path(), {POLICY: policy, CONFIGURATION: configuration, "main.tf": UNKNOWN_TLS})

    result = check()

    assert result.status == status
    assert ("the policy requires tls" in notices(result)) == (status == 3)


@pytest.mark.parametrize(("mandatory", "status"), [("tls", 0), ("replication", 3)])
def test_repository_of_topics_answers_only_for_them(mandatory: str, status: int) -> None:
    write(Path(), {POLICY: f"mandatory: [{mandatory}]", "main.tf": TOPIC})

    assert check().status == status


def test_change_that_hides_a_value_is_incomplete_despite_a_trailer() -> None:
    commit_base(TLS, {"main.tf": KNOWN_TLS})
    git("commit", "--allow-empty", "-m", "Hide it\n\nKafkalint-Accept: tls: the pipeline sets it")

    result = check_change({"main.tf": UNKNOWN_TLS})

    assert result.status == 3
    assert "the policy requires tls" in result.stdout


def test_result_that_the_base_has_as_unknown_does_not_count() -> None:
    commit_base(TLS, {"main.tf": UNKNOWN_TLS})

    assert check_change({"main.tf": "# The brokers.\n" + UNKNOWN_TLS}).status == 0


def test_promoted_cluster_has_no_old_unknown_results() -> None:
    commit_base(TLS, {"dev/main.tf": UNKNOWN_TLS})
    git("mv", "dev", "prod")

    assert "the policy requires tls" in check_change({}).stdout


@pytest.mark.parametrize("condition", ['topic.name.startsWith("a")', 'topic.name != "tmp"'])
def test_rule_about_an_unknown_name_is_unknown(condition: str) -> None:
    rule = f"id: named\nfor: topic\nseverity: high\nrequire: {condition}\nmessage: Bad name.\n"
    topic = TOPIC.replace("var.copies", "3").replace('= "orders"', "= var.copies")
    policy = "rules: [house]\nselect: [house]\nmandatory: [house]"
    write(Path(), {POLICY: policy, "../house/named.yaml": rule, "main.tf": topic})

    result = check()

    assert result.status == 3
    assert "the topic name is not known" in notices(result)
