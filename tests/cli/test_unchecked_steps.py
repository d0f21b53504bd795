"""Upgrading a module or chart to a major version unknown to kafkalint is reported as unchecked."""

import pytest
from directories import Tree, commit
from invocation import Cli

UNIT = """\
terraform { source = "tfr:///terraform-aws-modules/msk-kafka-cluster/aws?version=3.1.0" }
inputs = { name = "orders", kafka_version = "3.9.x", number_of_broker_nodes = 3 }
"""


def test_unchecked_step_passes_and_links_to_the_upgrade_notes(tree: Tree, cli: Cli) -> None:
    tree({"prod/terragrunt.hcl": UNIT})
    commit()
    tree({"prod/terragrunt.hcl": UNIT.replace("3.1.0", "8.0.0")})
    result = cli("check", ".", "--since", "HEAD", "--format", "markdown")
    assert result.status == 0
    assert "<https://github.com/terraform-aws-modules/" in result.stdout


@pytest.mark.slow
@pytest.mark.parametrize(
    ("before", "after", "is_rejected"),
    [
        ("", "", False),
        ("size: 8Gi", "size: 8Gi", False),
        ("size: 20Gi", "size: 20Gi", False),
        ("size: 20Gi", "", True),
        ("", "size: 20Gi", True),
    ],
)
def test_unknown_defaults_of_a_chart_are_no_volume_change(
    tree: Tree, cli: Cli, before: str, after: str, is_rejected: bool
) -> None:
    chart = (
        "name: shop\ndependencies:\n"
        "- {name: kafka, version: %s, repository: 'https://charts.bitnami.com/bitnami'}\n"
    )
    values = "kafka: {controller: {replicaCount: 3, persistence: {%s}}}\n"
    for version, volume in (("32.4.3", before), ("33.0.0", after)):
        tree({"Chart.yaml": chart % version, "values.yaml": values % volume})
        commit()
    result = cli("check", "--since", "HEAD~", "--format", "json")
    effects = {x["effect"] for x in result.json["changes"]}
    assert effects - {"restarts"} == ({"unchecked", "refused"} if is_rejected else {"unchecked"})
